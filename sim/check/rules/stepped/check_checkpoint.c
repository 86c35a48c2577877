/* check_checkpoint.c - saves and loads the shadows, the chain and the leaders. */
#include "check_checkpoint.h"

#include <assert.h>
#include <string.h>

#include "check/log_tree/tree_bytes.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/leaders.h"
#include "node/catalog/node_bytes.h"

/* ---- records ---- */

/* The record of the last entry that a snapshot covers; of an older one than the tree knows, nobody
 * asks. */
static void put_record(const struct checks *k, uint64_t index, tree_id id, struct bytes_writer *w) {
    if (index > 0 && index >= k->tree.base) bytes_put(w, tree_position(&k->tree, id));
}

static tree_id get_record(const struct checks *k, uint64_t index, struct bytes_reader *r) {
    if (index == 0 || index < k->tree.base) return TREE_ROOT;
    tree_id id = tree_find(&k->tree, index, bytes_get(r, TREE_RECORDS_MAX));
    return id != 0 ? id : (tree_id)bytes_fail(r);
}

static tree_id next_record(const struct checks *k, uint64_t index, struct position_reader *p) {
    tree_id id = tree_find(&k->tree, index, position_get(p));
    return id != 0 ? id : (tree_id)bytes_fail(p->bytes);
}

static void save_key(struct log_key key, struct bytes_writer *w) {
    bytes_put(w, key.term);
    bytes_put(w, key.index);
}

static struct log_key load_key(struct bytes_reader *r) {
    uint64_t term = bytes_get(r, NODE_BYTES_MAX);
    return (struct log_key){term, bytes_get(r, NODE_BYTES_MAX)};
}

/* ---- logs ---- */

static void save_log(const struct checks *k, const struct log_shadow *log, struct bytes_writer *w) {
    struct position_writer p = {.bytes = w};
    bytes_put(w, log->base);
    put_record(k, log->base, log->base_record, w);
    bytes_put(w, log->last - log->base);
    for (uint64_t i = log->base + 1; i <= log->last; i++)
        position_put(&p, tree_position(&k->tree, shadow_at(log, i)));
    position_end(&p);
}

static void load_log(const struct checks *k, struct log_shadow *log, struct bytes_reader *r) {
    log->base = bytes_get(r, NODE_BYTES_MAX);
    log->base_record = get_record(k, log->base, r);
    log->last = log->base + bytes_get(r, NODE_LOG_MAX);
    struct position_reader p = position_begin(r);
    for (uint64_t i = log->base + 1; i <= log->last && !r->has_failed; i++)
        log->records[i % NODE_LOG_MAX] = next_record(k, i, &p);
}

/* ---- pending writes ---- */

static void save_write(const struct checks *k, const struct pending_write *write,
                       struct bytes_writer *w) {
    struct position_writer p = {.bytes = w};
    bytes_put(w, write->has_vote | (uint32_t)write->has_snapshot << 1 |
                     (uint32_t)write->is_recovering << 2);
    if (write->has_vote) {
        bytes_put(w, write->term);
        bytes_put(w, write->vote);
    }
    if (write->has_snapshot) {
        node_put_snapshot(w, &write->snapshot);
        put_record(k, write->snapshot.index, write->snapshot_record, w);
    }
    bytes_put(w, write->from);
    if (write->from == 0) return;
    bytes_put(w, write->count);
    for (uint32_t i = 0; i < write->count; i++)
        position_put(&p, tree_position(&k->tree, write->records[i]));
    position_end(&p);
}

static void load_write(const struct checks *k, struct pending_write *write,
                       struct bytes_reader *r) {
    uint64_t flags = bytes_get(r, 7);
    *write = (struct pending_write){
        .has_vote = flags & 1, .has_snapshot = flags & 2, .is_recovering = flags & 4};
    if (write->has_vote) {
        write->term = bytes_get(r, NODE_BYTES_MAX);
        write->vote = (node_id)bytes_get(r, NODE_MAX);
    }
    if (write->has_snapshot) {
        node_get_snapshot(r, &write->snapshot);
        write->snapshot_record = get_record(k, write->snapshot.index, r);
    }
    write->from = bytes_get(r, NODE_BYTES_MAX);
    if (write->from == 0) return;
    write->count = (uint32_t)bytes_get(r, NODE_WRITE_MAX);
    struct position_reader p = position_begin(r);
    for (uint32_t i = 0; i < write->count && !r->has_failed; i++)
        write->records[i] = next_record(k, write->from + i, &p);
}

static void save_disk(const struct checks *k, const struct node_shadow *n, struct bytes_writer *w) {
    bytes_put(w, n->term);
    bytes_put(w, n->vote);
    node_put_snapshot(w, &n->snapshot);
    save_log(k, &n->disk, w);
    bytes_put(w, n->pending);
    for (uint32_t i = 0; i < n->pending; i++)
        save_write(k, &n->writes[(n->first + i) % DISK_WRITES_MAX], w);
}

static void load_disk(const struct checks *k, struct node_shadow *n, uint64_t sequence,
                      struct bytes_reader *r) {
    n->term = bytes_get(r, NODE_BYTES_MAX);
    n->vote = (node_id)bytes_get(r, NODE_MAX);
    node_get_snapshot(r, &n->snapshot);
    load_log(k, &n->disk, r);
    n->first = 0;
    n->pending = (uint32_t)bytes_get(r, DISK_WRITES_MAX);
    for (uint32_t i = 0; i < n->pending && !r->has_failed; i++) {
        load_write(k, &n->writes[i], r);
        n->writes[i].sequence = sequence + i;
    }
}

/* ---- nodes ---- */

static void save_elections(const struct node_shadow *n, struct bytes_writer *w) {
    bytes_put(w, n->prevote.term);
    save_key(n->prevote.best, w);
    bytes_put(w, n->prevote.granted);
    bytes_put(w, n->prevote.received);
    bytes_put(w, n->prevote.requested_term);
    bytes_put(w, n->candidacy.term);
    save_key(n->candidacy.first, w);
    bytes_put(w, n->candidacy.is_weaker | (uint32_t)n->grant.asker << 1);
    if (n->grant.asker != 0) bytes_put(w, n->grant.term);
}

static void load_elections(struct node_shadow *n, struct bytes_reader *r) {
    n->prevote.term = bytes_get(r, NODE_BYTES_MAX);
    n->prevote.best = load_key(r);
    n->prevote.granted = bytes_get(r, UINT64_MAX);
    n->prevote.received = bytes_get(r, UINT64_MAX);
    n->prevote.requested_term = bytes_get(r, NODE_BYTES_MAX);
    n->candidacy.term = bytes_get(r, NODE_BYTES_MAX);
    n->candidacy.first = load_key(r);
    uint64_t flags = bytes_get(r, NODE_MAX << 1 | 1);
    n->candidacy.is_weaker = flags & 1;
    n->grant.asker = (node_id)(flags >> 1);
    if (n->grant.asker != 0) n->grant.term = bytes_get(r, NODE_BYTES_MAX);
}

/* The match indexes of a node matter only while it leads. */
static bool is_leading(const struct checks *k, const struct cluster *c, node_id id) {
    return k->nodes[id].is_alive && cluster_view(c, id)->role == NODE_LEADER;
}

static void save_revealing_write(uint64_t write, const struct process *p, struct bytes_writer *w) {
    bytes_put(w, write == UINT64_MAX ? 0 : write - p->reported);
}

static uint64_t load_revealing_write(struct bytes_reader *r) {
    uint64_t write = bytes_get(r, NODE_BYTES_MAX);
    return write == 0 ? UINT64_MAX : write;
}

/* A leadership is no longer tentative once it is durable, or others may have heard of it. */
static void save_tentative(const struct node_shadow *n, const struct process *p,
                           struct bytes_writer *w) {
    const struct tentative_leadership *last = &n->tentative, *first = &n->first_tentative;
    bool is_tentative = last->term > n->term && last->revealing_write > p->durable;
    bytes_put(w, is_tentative ? last->term : 0);
    if (!is_tentative) return;
    if (first->revealing_write <= p->durable) first = last;
    save_revealing_write(last->revealing_write, p, w);
    bytes_put(w, last->term - first->term);
    save_revealing_write(first->revealing_write, p, w);
}

static void load_tentative(struct node_shadow *n, struct bytes_reader *r) {
    n->tentative.term = bytes_get(r, NODE_BYTES_MAX);
    if (n->tentative.term == 0) return;
    n->tentative.revealing_write = load_revealing_write(r);
    n->first_tentative.term = n->tentative.term - bytes_get(r, n->tentative.term);
    n->first_tentative.revealing_write = load_revealing_write(r);
}

static void save_node(const struct checks *k, const struct cluster *c, node_id id,
                      struct bytes_writer *w) {
    const struct node_shadow *n = &k->nodes[id];
    bytes_put(w, n->is_alive | (uint32_t)n->has_lost_first_members << 1 |
                     (uint32_t)n->is_recovering << 2 | (uint32_t)(n->corrupted_in != 0) << 3);
    if (n->corrupted_in != 0) bytes_put(w, n->corrupted_in);
    bytes_put(w, n->torn_term);
    save_elections(n, w);
    bytes_put(w, n->promised_term);
    bytes_put(w, n->promised_candidate);
    bytes_put(w, n->election_config_index);
    save_disk(k, n, w);
    if (!n->is_alive) return;
    bytes_put(w, n->applied);
    bytes_put(w, n->config_index + 1); /* INDEX_NONE becomes 0. */
    save_tentative(n, &c->processes[id], w);
    save_log(k, &n->memory, w);
    if (!is_leading(k, c, id)) return;
    for (node_id peer = 1; peer <= k->node_count; peer++) bytes_put(w, n->match[peer]);
}

static void load_node(struct checks *k, const struct cluster *c, node_id id,
                      struct bytes_reader *r) {
    struct node_shadow *n = &k->nodes[id];
    uint64_t flags = bytes_get(r, 15);
    n->is_alive = n->unseen.is_current = flags & 1;
    n->has_lost_first_members = flags & 2;
    n->is_recovering = flags & 4;
    n->corrupted_in = flags & 8 ? bytes_get(r, NODE_BYTES_MAX) : 0;
    n->torn_term = bytes_get(r, NODE_BYTES_MAX);
    n->contact.term = 0;
    load_elections(n, r);
    n->promised_term = bytes_get(r, NODE_BYTES_MAX);
    n->promised_candidate = (node_id)bytes_get(r, NODE_MAX);
    n->election_config_index = bytes_get(r, NODE_BYTES_MAX);
    load_disk(k, n, c->processes[id].durable + 1, r);
    n->last_contact = (struct last_contact){0};
    n->applied = 0;
    shadow_clear(&n->memory);
    if (!n->is_alive) return;
    n->applied = bytes_get(r, NODE_BYTES_MAX);
    n->config_index = bytes_get(r, NODE_BYTES_MAX) - 1;
    load_tentative(n, r);
    load_log(k, &n->memory, r);
    if (!is_leading(k, c, id)) return;
    for (node_id peer = 1; peer <= k->node_count; peer++)
        n->match[peer] = bytes_get(r, NODE_BYTES_MAX);
}

void checks_save_projection(const struct checks *k, const struct cluster *c, node_id id,
                            struct bytes_writer *w) {
    const struct node_shadow *n = &k->nodes[id];
    bytes_put(w, n->is_alive | (uint32_t)n->has_lost_first_members << 1 |
                     (uint32_t)n->is_recovering << 2 | (uint32_t)n->candidacy.is_weaker << 3);
    bytes_put(w, n->corrupted_in);
    bytes_put(w, n->torn_term);
    bytes_put(w, n->election_config_index);
    bytes_put(w, n->promised_term);
    bytes_put(w, n->promised_candidate);
    bytes_put(w, n->candidacy.term);
    save_key(n->candidacy.first, w);
    bytes_put(w, n->term);
    save_log(k, &n->disk, w);
    if (!n->is_alive) return;
    bytes_put(w, n->config_index + 1);
    save_log(k, &n->memory, w);
    if (!is_leading(k, c, id)) return;
    bytes_put(w, cluster_view(c, id)->term);
    for (node_id peer = 1; peer <= k->node_count; peer++) bytes_put(w, n->match[peer]);
}

/* ---- the committed chain ---- */

/* A state is written where it differs from the one before it. */
static void save_applied(const struct checks *k, uint64_t index, struct bytes_writer *w) {
    const struct chain_entry *e = chain_at(&k->chain, index);
    bool is_new = index == k->tree.base || e->state != chain_at(&k->chain, index - 1)->state;
    bytes_put(w, is_new | (uint32_t)e->verdict << 1);
    if (is_new) bytes_put_word(w, e->state);
}

static void load_applied(struct checks *k, uint64_t index, struct bytes_reader *r) {
    struct chain_entry *e = &k->chain.entries[index % TREE_INDEXES_MAX];
    uint64_t flags = bytes_get(r, (NODE_EXPIRED << 1) | 1);
    e->verdict = (uint8_t)(flags >> 1);
    if (flags & 1) e->state = bytes_get_word(r);
    else if (index == k->tree.base) bytes_fail(r);
    else e->state = chain_at(&k->chain, index - 1)->state;
}

/* Entry 0, which nobody has applied, has neither a verdict nor a term. */
static void save_chain(const struct checks *k, struct bytes_writer *w) {
    const struct chain *chain = &k->chain;
    struct position_writer p = {.bytes = w};
    bytes_put(w, chain->last);
    bytes_put(w, chain->applied);
    for (uint64_t i = k->tree.base; i <= chain->last; i++)
        position_put(&p, tree_position(&k->tree, chain_at(chain, i)->record));
    position_end(&p);
    for (uint64_t i = k->tree.base; i <= chain->last; i++) {
        if (i > 0) bytes_put(w, chain_at(chain, i)->term);
        if (i > 0 && i <= chain->applied) save_applied(k, i, w);
    }
    if (chain->applied < k->tree.base) bytes_put_word(w, chain_at(chain, chain->applied)->state);
}

static void load_entries(struct checks *k, struct bytes_reader *r) {
    struct position_reader p = position_begin(r);
    for (uint64_t i = k->tree.base; i <= k->chain.last && !r->has_failed; i++)
        k->chain.entries[i % TREE_INDEXES_MAX] =
            (struct chain_entry){.record = next_record(k, i, &p)};
    for (uint64_t i = k->tree.base; i <= k->chain.last && !r->has_failed; i++) {
        if (i > 0) k->chain.entries[i % TREE_INDEXES_MAX].term = bytes_get(r, NODE_BYTES_MAX);
        if (i > 0 && i <= k->chain.applied) load_applied(k, i, r);
    }
}

static void load_chain(struct checks *k, struct bytes_reader *r) {
    struct chain *chain = &k->chain;
    chain->last = bytes_get(r, k->tree.top);
    chain->applied = bytes_get(r, chain->last);
    load_entries(k, r);
    if (chain->applied < k->tree.base)
        chain->entries[chain->applied % TREE_INDEXES_MAX].state = bytes_get_word(r);
}

/* ---- leaders ---- */

uint64_t checks_next_leader(const struct checks *k, uint64_t term) {
    uint64_t held = k->term_max >= CHECK_TERMS_MAX ? k->term_max - CHECK_TERMS_MAX + 1 : 0;
    for (uint64_t t = term > held ? term : held; t <= k->term_max; t++)
        if (leader_of(k, t) != nullptr) return t;
    return UINT64_MAX;
}

static void save_leaders(const struct checks *k, uint64_t oldest, struct bytes_writer *w) {
    uint64_t first = checks_next_leader(k, oldest);
    uint64_t from = first != UINT64_MAX ? first : k->term_max + 1;
    bytes_put(w, k->term_max + 1 - from);
    for (uint64_t term = from; term <= k->term_max; term++) {
        const struct leader_record *l = leader_of(k, term);
        bytes_put(w, l != nullptr ? l->leader : 0);
        if (l == nullptr) continue;
        bytes_put(w, l->last);
        put_record(k, l->last, l->record, w);
    }
}

static void load_leaders(struct checks *k, struct bytes_reader *r) {
    uint64_t most = k->term_max < CHECK_TERMS_MAX ? k->term_max + 1 : CHECK_TERMS_MAX;
    uint64_t from = k->term_max + 1 - bytes_get(r, most);
    for (uint64_t term = from; term <= k->term_max && !r->has_failed; term++) {
        struct leader_record l = {.term = term, .leader = (node_id)bytes_get(r, NODE_MAX)};
        if (l.leader == 0) continue;
        l.last = bytes_get(r, NODE_BYTES_MAX);
        l.record = get_record(k, l.last, r);
        k->leaders[term % CHECK_TERMS_MAX] = l;
    }
}

/* ---- clients ---- */

/* No acknowledgement of a stepped node is open, so a floor is only a position. */
static uint64_t floor_after(const struct checks *k, uint64_t replies) {
    const struct client_reply *floor = client_checker_floor(&k->outcomes, replies);
    return floor != nullptr ? floor->position : 0;
}

static void save_clients(const struct checks *k, struct bytes_writer *w) {
    bytes_put(w, floor_after(k, k->outcomes.reply_count));
    for (uint32_t i = 0; i <= CONFIG_CLIENTS_MAX; i++) {
        const struct client_shadow *s = &k->clients[i];
        const struct client_operation *read =
            s->read != 0 ? operations_find(&k->outcomes.operations, OPERATION_READ, s->read)
                         : nullptr;
        const bool is_pending = read != nullptr && !read->is_answered;
        bytes_put(w, s->number);
        if (s->number != 0) bytes_put_word(w, s->executed);
        bytes_put(w, is_pending ? s->read : 0);
        if (is_pending) bytes_put(w, floor_after(k, read->replies));
    }
}

static void load_clients(struct checks *k, struct bytes_reader *r) {
    const uint64_t shown = bytes_get(r, UINT64_MAX);
    client_checker_reset(&k->outcomes);
    for (uint32_t i = 0; i <= CONFIG_CLIENTS_MAX; i++) {
        struct client_shadow *s = &k->clients[i];
        *s = (struct client_shadow){.number = bytes_get(r, UINT64_MAX)};
        if (s->number != 0) s->executed = bytes_get_word(r);
        s->read = bytes_get(r, UINT64_MAX);
        if (s->read == 0) continue;
        client_checker_set_floor(&k->outcomes, bytes_get(r, UINT64_MAX));
        client_checker_request(&k->outcomes, OPERATION_READ, s->read, (struct origin){0});
    }
    client_checker_set_floor(&k->outcomes, shown);
}

/* ---- the parts ---- */

/* The last part belongs to no node, and refers to the tree. */
void checks_save_rest(const struct checks *k, uint64_t oldest, struct bytes_writer *w) {
    save_chain(k, w);
    bytes_put(w, k->term_max);
    save_leaders(k, oldest, w);
    save_clients(k, w);
}

/* Leaders of terms that are not in the bytes are forgotten. */
static void load_rest(struct checks *k, struct bytes_reader *r) {
    uint64_t terms = k->term_max < CHECK_TERMS_MAX ? k->term_max + 1 : CHECK_TERMS_MAX;
    memset(k->leaders, 0, terms * sizeof k->leaders[0]);
    load_chain(k, r);
    k->term_max = bytes_get(r, NODE_BYTES_MAX);
    load_leaders(k, r);
    load_clients(k, r);
}

void checks_save_part(const struct checks *k, const struct cluster *c, node_id part,
                      struct bytes_writer *w) {
    assert(checks_violation(k) == nullptr && checks_undecided(k) == nullptr);
    if (part == 0) tree_save(&k->tree, w);
    else if (part <= k->node_count) save_node(k, c, part, w);
    else checks_save_rest(k, leaders_oldest_term(k), w);
}

bool checks_load_part(struct checks *k, const struct cluster *c, node_id part,
                      struct bytes_reader *r) {
    struct node_members first = {.voters = cluster_voters(c)};
    k->electable_in = (struct node_members){0}; /* It only saves time, and is found anew. */
    k->has_machine = false; /* State machines are no part of a checkpoint: they are left behind. */
    k->found.enabled &= ~CHECK_OF_READ_HISTORY;
    k->has_history = false;
    if (part == 0) tree_load(&k->tree, &first, r);
    else if (part <= k->node_count) load_node(k, c, part, r);
    else load_rest(k, r);
    if (part != 0 && part <= k->node_count && !r->has_failed) provenance_reset(&k->nodes[part]);
    return !r->has_failed;
}

uint64_t checks_electing_term(const struct checks *k, node_id id) {
    return leaders_oldest_term_of(k, id);
}

/* ---- all checks ---- */

void checks_save(const struct checks *k, const struct cluster *c, enum checkpoint_detail detail,
                 struct bytes_writer *w) {
    bytes_put(w, detail == CHECKPOINT_EXACT ? k->compare_at : 0);
    for (node_id part = 0; part < checks_parts(c); part++) checks_save_part(k, c, part, w);
}

bool checks_load(struct checks *k, check_set enabled, const struct cluster *c,
                 struct bytes_reader *r) {
    checks_reset(k, enabled, &c->config);
    k->compare_at = bytes_get(r, UINT64_MAX);
    for (node_id part = 0; part < checks_parts(c); part++)
        if (!checks_load_part(k, c, part, r)) return false;
    return true;
}
