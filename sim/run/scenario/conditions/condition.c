/* condition.c - compares the cluster with what a scenario expects. */
#include "condition.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/common/node_set.h"
#include "check/describe/action_text.h"
#include "check/describe/log_text.h"
#include "cluster/liveness/liveness.h"
#include "cluster/world/presumed_leader.h"
#include "key_value/scenario/kv_commands.h"
#include "key_value/scenario/kv_statement.h"
#include "list_condition.h"
#include "node/machine/excerpt.h"
#include "node/machine/replicas.h"
#include "run/scenario/packets/packet_type.h"
#include "run/scenario/player_alias.h"
#include "run/scenario/syntax/argument.h"

typedef unsigned long long ull; /* For printf. */

/* A condition that is evaluated. `is` gets a description of the present state, unless it is nullptr.
 */
struct query {
    const struct player *player;
    const struct cluster *cluster;
    const struct statement *statement;
    node_id node; /* The first one that the condition names; 0: none. */
    struct text *is;
};
#define SAY(q, ...)                                                                                \
    do {                                                                                           \
        if ((q)->is != nullptr) text_add((q)->is, __VA_ARGS__);                                    \
    } while (0)

static const struct node_view *view_of(const struct query *q) {
    return cluster_view(q->cluster, q->node);
}

/* Of a commit index, only two bounds may be known. */
static bool relates(enum relation relation, uint64_t least, uint64_t most, uint64_t wanted) {
    switch (relation) {
    case RELATION_UNEQUAL: return least > wanted || most < wanted;
    case RELATION_AT_LEAST: return most >= wanted;
    case RELATION_AT_MOST: return least <= wanted;
    case RELATION_ABOVE: return most > wanted;
    case RELATION_BELOW: return least < wanted;
    default: return least <= wanted && most >= wanted;
    }
}

static bool compare(const struct query *q, uint64_t number, uint64_t wanted) {
    return relates(q->statement->relation, number, number, wanted);
}

/* ---- leaders, terms and votes ---- */

static bool is_leader(const struct query *q) {
    node_id leader = leader_reported(q->cluster, cluster_ids(q->cluster));
    if (leader == 0) SAY(q, "no live node leads");
    else if (q->cluster->level < LEVEL_ROLE) SAY(q, "n%u leads", leader);
    else SAY(q, "n%u leads term %llu", leader, (ull)cluster_view(q->cluster, leader)->term);
    if (q->statement->form == FORM_LEADER_NONE) return leader == 0;
    if (q->statement->form == FORM_LEADER_OTHER) return leader != 0 && leader != q->node;
    return leader != 0 && (q->statement->form == FORM_LEADER_ANY || leader == q->node);
}

static bool is_role(const struct query *q) {
    int role = (int)view_of(q)->role + 1; /* The first word of the list is none. */
    SAY(q, "n%u is a %s", q->node, argument_roles[role]);
    return role == q->statement->word;
}

static bool is_term(const struct query *q) {
    SAY(q, "n%u is in term %llu", q->node, (ull)view_of(q)->term);
    return compare(q, view_of(q)->term, q->statement->term);
}

static bool is_vote(const struct query *q) {
    node_id vote = view_of(q)->vote;
    if (vote == 0) SAY(q, "n%u has no vote in term %llu", q->node, (ull)view_of(q)->term);
    else SAY(q, "n%u votes for n%u in term %llu", q->node, vote, (ull)view_of(q)->term);
    return vote == q->statement->source;
}

/* ---- logs ---- */

static bool is_commit(const struct query *q) {
    uint64_t commit = view_of(q)->commit, wanted = q->statement->index;
    SAY(q, "n%u has commit index %llu", q->node, (ull)commit);
    return relates(q->statement->relation, commit, cluster_commit_bound(q->cluster, q->node),
                   wanted);
}

/* Of two last entries, the greater one is that of the more up-to-date log (5.4.1). */
static bool compare_last(const struct query *q, uint64_t term, uint64_t index) {
    const struct node_view *v = view_of(q);
    return v->last_term != term ? compare(q, v->last_term, term) : compare(q, v->last, index);
}

static bool is_last(const struct query *q) {
    const struct node_view *v = view_of(q);
    const struct scenario_item *entry = scenario_items(q->player->scenario, q->statement);
    SAY(q, "the last entry of n%u is %llu/%llu", q->node, (ull)v->last_term, (ull)v->last);
    return compare_last(q, entry->term, entry->index);
}

/* The term of an entry above the snapshot; 0: there is none. */
static uint64_t term_at(const struct cluster *c, node_id id, uint64_t index) {
    const struct node_view *v = cluster_view(c, id);
    if (index <= v->snapshot.index || index > v->last) return 0;
    return c->impl->entry(cluster_node(c, id), index).term;
}

static void say_log(const struct query *q, node_id id) {
    if (q->is != nullptr) log_text_held(q->cluster, id, q->is);
}

static void say_content(const struct query *q, uint64_t index) {
    const struct operation_names names = player_operation_names(q->player);
    struct node_entry entry = q->cluster->impl->entry(cluster_node(q->cluster, q->node), index);
    if (q->is != nullptr) log_text_content(&names, &entry, q->is);
}

static bool is_command(const struct query *q, uint64_t index, text_id name) {
    struct node_entry entry = q->cluster->impl->entry(cluster_node(q->cluster, q->node), index);
    return entry.type == NODE_COMMAND &&
           client_history_has_name(&q->player->history, q->player->scenario, entry.command, name);
}

/* Whether the entry holds the command or the configuration that the statement gives it, if any. */
static bool has_content(const struct query *q, const struct scenario_item *item) {
    struct node_entry entry =
        q->cluster->impl->entry(cluster_node(q->cluster, q->node), item->index);
    bool is_it = item->name == 0 || is_command(q, item->index, item->name);
    struct statement voters = {.set = item->voters, .set_aliases = item->voter_aliases};
    if (voters.set != 0 || voters.set_aliases != 0)
        is_it = player_resolve(q->player, &voters) == nullptr && entry.type == NODE_MEMBERS &&
                entry.members.voters == voters.set;
    if (is_it) return true;
    SAY(q, "; entry %llu is ", (ull)item->index);
    say_content(q, item->index);
    return false;
}

static bool is_log(const struct query *q) {
    const struct scenario_item *items = scenario_items(q->player->scenario, q->statement);
    uint64_t next = view_of(q)->snapshot.index + 1;
    say_log(q, q->node);
    for (uint32_t i = 0; i < q->statement->item_count; i++) {
        if (items[i].index != next) return false;
        for (; next <= items[i].index_last; next++) {
            uint64_t term = term_at(q->cluster, q->node, next);
            if (term == items[i].term) continue;
            if (term != 0) SAY(q, "; entry %llu is of term %llu", (ull)next, (ull)term);
            return false;
        }
        if (!has_content(q, &items[i])) return false;
    }
    return next == view_of(q)->last + 1;
}

/* Compares what both hold above their snapshots; entries of equal index and term are equal, as the
 * checks make sure. Says only how they differ, after `before`. */
static bool have_same_log(const struct query *q, node_id a, node_id b, const char *before) {
    const struct node_view *v = cluster_view(q->cluster, a), *w = cluster_view(q->cluster, b);
    uint64_t base = v->snapshot.index > w->snapshot.index ? v->snapshot.index : w->snapshot.index;
    if (v->last != w->last || v->last_term != w->last_term) {
        SAY(q, "%sthe last entry of n%u is %llu/%llu, and that of n%u is %llu/%llu", before, a,
            (ull)v->last_term, (ull)v->last, b, (ull)w->last_term, (ull)w->last);
        return false;
    }
    for (uint64_t i = base + 1; i <= v->last; i++) {
        uint64_t term = term_at(q->cluster, a, i), other = term_at(q->cluster, b, i);
        if (term == other) continue;
        SAY(q, "%sentry %llu is of term %llu in n%u, and of term %llu in n%u", before, (ull)i,
            (ull)term, a, (ull)other, b);
        return false;
    }
    return true;
}

/* A node that is down is compared by the log that it had last. */
static bool is_log_of(const struct query *q) {
    node_id other = q->statement->source;
    say_log(q, q->node);
    SAY(q, ", ");
    if (q->cluster->processes[other].is_alive) say_log(q, other);
    else SAY(q, "n%u is down", other);
    return have_same_log(q, q->node, other, "; ");
}

static bool is_snapshot(const struct query *q) {
    SAY(q, "the snapshot of n%u ends at %llu", q->node, (ull)view_of(q)->snapshot.index);
    return compare(q, view_of(q)->snapshot.index, q->statement->index);
}

static bool has_writes(const struct query *q) {
    uint32_t pending = q->cluster->disks[q->node].pending;
    SAY(q, "n%u has %u pending writes", q->node, pending);
    return compare(q, pending, q->statement->count);
}

static bool leads_peer(const struct query *q) {
    struct node_members m = cluster_members(q->cluster, q->node);
    node_set peers = node_members_all(&m) & ~node_bit(q->node);
    return view_of(q)->role == NODE_LEADER && node_set_has(peers, q->statement->source);
}

/* What a leader knows of another member. */
static bool is_progress(const struct query *q) {
    node_id peer = q->statement->source;
    const void *node = cluster_node(q->cluster, q->node);
    if (!leads_peer(q)) {
        SAY(q, "n%u %s", q->node,
            view_of(q)->role == NODE_LEADER ? "has no such peer" : "does not lead");
        return false;
    }
    struct node_progress is = q->cluster->impl->progress(node, peer);
    SAY(q, "n%u knows that n%u holds its log up to %llu, and sends %llu next", q->node, peer,
        (ull)is.match, (ull)is.next);
    return compare(q, q->statement->form == FORM_MATCH ? is.match : is.next, q->statement->index);
}

/* ---- two nodes ---- */

/* Returns the number that the condition compares. A node that hides its commit index counts with the highest possible one. */
static uint64_t value_of(const struct query *q, node_id id) {
    const struct node_view *v = cluster_view(q->cluster, id);
    switch (q->statement->form) {
    case FORM_TERM_SAME: SAY(q, "n%u is in term %llu", id, (ull)v->term); return v->term;
    case FORM_COMMIT_SAME:
        SAY(q, "n%u has commit index %llu", id, (ull)v->commit);
        return cluster_commit_bound(q->cluster, id);
    case FORM_LAST_SAME:
        SAY(q, "the last entry of n%u is %llu/%llu", id, (ull)v->last_term, (ull)v->last);
        return v->last;
    case FORM_SNAPSHOT_SAME:
        SAY(q, "the snapshot of n%u ends at %llu", id, (ull)v->snapshot.index);
        return v->snapshot.index;
    case FORM_WRITES_SAME:
        SAY(q, "n%u has %u pending writes", id, q->cluster->disks[id].pending);
        return q->cluster->disks[id].pending;
    default: assert(false); return 0;
    }
}

static bool compare_nodes(const struct query *q) {
    const node_id other = q->statement->source;
    const uint64_t own = value_of(q, q->node);
    SAY(q, ", and ");
    if (!q->cluster->processes[other].is_alive) {
        SAY(q, "n%u is down", other);
        return false;
    }
    const uint64_t wanted = value_of(q, other);
    if (q->statement->form != FORM_LAST_SAME) return compare(q, own, wanted);
    return compare_last(q, cluster_view(q->cluster, other)->last_term, wanted);
}

/* ---- clients ---- */

/* The number of named commands that the node has executed. */
static uint32_t count_executed(const struct query *q) {
    const struct client_history *l = &q->player->history;
    uint32_t least = 0;
    for (uint32_t most = l->executed_count; least < most;) {
        const uint32_t middle = (least + most) / 2;
        if (l->executed[middle].index <= q->cluster->processes[q->node].applied) least = middle + 1;
        else most = middle;
    }
    return least;
}

static const char *executed_name(const struct query *q, uint32_t i) {
    return scenario_text(q->player->scenario, q->player->history.executed[i].name);
}

/* Of a long list, the part around the first difference is shown. */
static bool has_history(const struct query *q) {
    constexpr int SHOWN_BEFORE = 4;
    constexpr int SHOWN_MAX = 12;
    const struct scenario *s = q->player->scenario;
    const uint32_t count = count_executed(q), wanted = statement_command_count(q->statement);
    if (q->is == nullptr && count != wanted) return false;
    uint32_t same = 0;
    while (same < count && same < wanted &&
           strcmp(executed_name(q, same),
                  scenario_text(s, scenario_command(s, q->statement, same))) == 0)
        same++;
    const uint32_t first = same > 2 * SHOWN_BEFORE ? same - SHOWN_BEFORE : 0;
    SAY(q, "n%u has executed", q->node);
    if (count == 0) SAY(q, " no named command");
    if (first > 0) SAY(q, " the first %u of them, and then", first);
    for (uint32_t i = first; i < count && i <= first + SHOWN_MAX; i++)
        SAY(q, " %s", i < first + SHOWN_MAX ? executed_name(q, i) : "...");
    if (wanted > 0 && same < count)
        SAY(q, "; this line compares the whole history: to allow other commands, put `has` "
               "before the list");
    return same == count && count == wanted;
}

static const struct client_history_request *request_of(const struct query *q) {
    const struct client_history *l = &q->player->history;
    return q->statement->form == FORM_REFUSED_CHANGE ? &l->change : &l->transfer;
}

static bool is_request_refused(const struct query *q) {
    const struct client_history_request *request = request_of(q);
    const bool is_change = q->statement->form == FORM_REFUSED_CHANGE;
    if (request->step == 0)
        SAY(q, "no %s was requested", is_change ? "membership change" : "leadership transfer");
    else SAY(q, "the last request was %s", request->is_refused ? "refused" : "accepted");
    return request->is_refused;
}

/* Returns nullptr if the read was not requested. */
static const struct client_history_read *read_of(const struct query *q) {
    const struct client_history_read *read =
        client_history_find_read(&q->player->history, q->player->scenario, q->statement->value);
    return read != nullptr && read->is_requested ? read : nullptr;
}

/* The name of the last command that had been executed up to that index; 0: none. */
static text_id value_at(const struct client_history *l, uint64_t index) {
    text_id value = 0;
    for (uint32_t i = 0; i < l->executed_count && l->executed[i].index <= index; i++)
        value = l->executed[i].name;
    return value;
}

static bool has_read(const struct query *q) {
    const struct scenario *s = q->player->scenario;
    const struct client_history_read *read = read_of(q);
    if (read == nullptr) {
        SAY(q, "the read was not requested");
        return false;
    }
    if (read->state != CLIENT_HISTORY_READ_SERVED) {
        bool is_pending = read->state == CLIENT_HISTORY_READ_PENDING;
        SAY(q, "the read is %s", is_pending ? "pending" : "refused");
        return q->statement->form == (is_pending ? FORM_READ_PENDING : FORM_READ_REFUSED);
    }
    text_id value = value_at(&q->player->history, read->index);
    SAY(q, "the read was served at index %llu and gave %s", (ull)read->index,
        value == 0 ? "nothing" : scenario_text(s, value));
    if (q->statement->form == FORM_READ_SERVED) return true;
    if (value == 0) return q->statement->form == FORM_READ_NOTHING;
    return q->statement->form == FORM_READ_VALUE &&
           strcmp(scenario_text(s, value), scenario_text(s, q->statement->name)) == 0;
}

/* A scenario may state only a long reply as findings print it: its beginning, and "...". */
static bool is_abbreviation(const char *expected, const char *reply, size_t size) {
    constexpr int DOTS = 3;
    size_t length = strlen(expected);
    return length >= EXCERPT_WIDTH + DOTS && strcmp(expected + length - DOTS, "...") == 0 &&
           size > length - DOTS && memcmp(reply, expected, length - DOTS) == 0;
}

static bool is_reply(const struct query *q) {
    const struct player *p = q->player;
    const struct statement *s = q->statement;
    bool is_read = s->form == FORM_REPLY_READ;
    char quoted[REPLICA_REPLY_SIZE];
    const char *expected = scenario_text(p->scenario, is_read ? s->name : s->value);
    uint64_t operation = client_history_operation(&p->history, p->scenario, s->name);
    if (is_read) operation = read_of(q) == nullptr ? 0 : read_of(q)->handle;
    if (!checks_reply(p->simulator->checks, operation, quoted, sizeof quoted)) {
        SAY(q, "the state machine has answered nothing");
        return false;
    }
    const char *reply = quoted + 1;
    size_t size = strlen(reply) - 1, expected_size = strlen(expected);
    bool is_equal = request_notations_agree(reply, size, expected, expected_size);
    struct excerpt_pair shown = excerpt_difference(reply, size, expected, expected_size);
    SAY(q, "the state machine has answered \"%s\"", shown.actual.text);
    if (!is_equal && strncmp(shown.expected.text, "...", 3) == 0)
        SAY(q, " instead of \"%s\"", shown.expected.text);
    return is_equal || is_abbreviation(expected, reply, size);
}

/* ---- configurations ---- */

static void say_set(const struct query *q, node_set set) {
    if (q->is != nullptr) action_text_set(set, q->is);
}

static bool is_config(const struct query *q) {
    const struct statement *s = q->statement;
    struct node_members m = cluster_members(q->cluster, q->node);
    SAY(q, "n%u has ", q->node);
    if (m.outgoing != 0) say_set(q, m.outgoing);
    if (m.outgoing != 0) SAY(q, " + ");
    say_set(q, m.voters);
    SAY(q, " and the learners ");
    say_set(q, m.learners);
    node_set first = s->set, second = s->other;
    if (s->form == FORM_LEARNERS) return m.learners == first;
    if (s->form == FORM_CONFIG) return m.outgoing == 0 && m.voters == first;
    return m.outgoing == first && m.voters == second;
}

/* ---- packets and nodes ---- */

static bool has_packets(const struct query *q) {
    const struct statement *s = q->statement;
    struct packet_name name = {s->source, q->node, s->word, 1};
    uint32_t count = 0;
    while (packet_find(q->cluster, &name) != 0) count++, name.nth++;
    SAY(q, "%u such packets are in flight", count);
    return compare(q, count, s->count);
}

static bool is_alive(const struct query *q) {
    bool is_up = q->cluster->processes[q->node].is_alive;
    SAY(q, "n%u is %s", q->node, is_up ? "alive" : "down");
    return is_up == (q->statement->form == FORM_ALIVE);
}

static bool has_lost_disk(const struct query *q) {
    bool is_lost = q->player->history.lost_disks >> q->node & 1;
    SAY(q, "%s leader has reported that of n%u", is_lost ? "a" : "no", q->node);
    return is_lost;
}

/* Says only how they differ. */
static bool have_same_term(const struct query *q, node_id a, node_id b) {
    uint64_t term = cluster_view(q->cluster, a)->term, other = cluster_view(q->cluster, b)->term;
    if (term != other)
        SAY(q, "n%u is in term %llu, and n%u in term %llu", a, (ull)term, b, (ull)other);
    return term == other;
}

/* Says only how they differ. */
static bool have_same_machine(const struct query *q, node_id a, node_id b) {
    const struct process *p = &q->cluster->processes[a], *other = &q->cluster->processes[b];
    if (p->state == other->state) return true;
    SAY(q, "the state machines differ%s: ",
        q->cluster->level >= LEVEL_LOG ? ", although the logs agree" : "");
    if (p->applied == other->applied)
        SAY(q, "n%u and n%u have applied different commands up to index %llu", a, b,
            (ull)p->applied);
    else
        SAY(q, "n%u has applied commands up to index %llu, and n%u up to %llu", a, (ull)p->applied,
            b, (ull)other->applied);
    return false;
}

/* Without their logs, nodes are compared by their state machines and, from level 1, their terms. */
static bool have_same_state(const struct query *q) {
    const struct cluster *c = q->cluster;
    node_id first = 0;
    FOR_EACH_NODE (id, liveness_members(c)) {
        if (!c->processes[id].is_alive) continue;
        if (first == 0) first = id;
        if (c->level >= LEVEL_ROLE && !have_same_term(q, first, id)) return false;
        if (!have_same_machine(q, first, id)) return false;
    }
    SAY(q, first == 0 ? "no member is alive" : "all live members have applied the same commands");
    return first != 0;
}

static bool lacks_only_noops(const struct cluster *c, node_id id, node_id leader) {
    return liveness_final_entry(c, leader) < cluster_view(c, leader)->last &&
           liveness_lag(c, id, leader) == LAG_NONE;
}

static bool agrees_with_leader(const struct query *q, node_id id, node_id leader) {
    if (lacks_only_noops(q->cluster, id, leader)) return have_same_machine(q, id, leader);
    uint64_t commit = cluster_view(q->cluster, id)->commit;
    uint64_t leader_commit = cluster_view(q->cluster, leader)->commit;
    if (!have_same_term(q, id, leader) || !have_same_log(q, id, leader, "")) return false;
    if (cluster_commit_bound(q->cluster, id) == cluster_commit_bound(q->cluster, leader))
        return have_same_machine(q, id, leader);
    SAY(q, "n%u has commit index %llu, and the leader n%u has %llu", id, (ull)commit, leader,
        (ull)leader_commit);
    return false;
}

/* The members are those of the leader's configuration. A member that lags comes first, because it may
 * be why the leader has not committed its log. */
static bool has_converged(const struct query *q) {
    const struct cluster *c = q->cluster;
    if (c->level < LEVEL_LOG) return have_same_state(q);
    node_id leader = cluster_leader(c, cluster_ids(c));
    if (leader == 0) {
        SAY(q, "no live node leads");
        return false;
    }
    struct node_members m = cluster_members(c, leader);
    FOR_EACH_NODE (id, node_members_all(&m) & ~node_bit(leader))
        if (c->processes[id].is_alive && !agrees_with_leader(q, id, leader)) return false;
    const struct node_view *v = cluster_view(c, leader);
    SAY(q, "the leader n%u has committed %llu of %llu entries, and all live members agree with it",
        leader, (ull)v->commit, (ull)v->last);
    return cluster_commit_bound(c, leader) >= liveness_final_entry(c, leader);
}

/* ---- all of them ---- */

static bool answer(const struct query *q) {
    if (kv_commands_translates(q->cluster, q->statement))
        return kv_commands_holds(q->player, q->statement, q->is);
    switch (q->statement->form) {
    case FORM_LEADER_ANY:
    case FORM_LEADER_NONE:
    case FORM_LEADER_OTHER:
    case FORM_LEADER: return is_leader(q);
    case FORM_ROLE: return is_role(q);
    case FORM_TERM_SAME:
    case FORM_COMMIT_SAME:
    case FORM_LAST_SAME:
    case FORM_SNAPSHOT_SAME:
    case FORM_WRITES_SAME: return compare_nodes(q);
    case FORM_TERM_LEAST:
    case FORM_TERM: return is_term(q);
    case FORM_VOTE_NONE:
    case FORM_VOTE: return is_vote(q);
    case FORM_COMMIT_LEAST:
    case FORM_COMMIT: return is_commit(q);
    case FORM_LAST: return is_last(q);
    case FORM_LOG_SAME: return is_log_of(q);
    case FORM_LOG_EMPTY:
    case FORM_LOG: return is_log(q);
    case FORM_SNAPSHOT_AT: return is_snapshot(q);
    case FORM_WRITES: return has_writes(q);
    case FORM_MATCH:
    case FORM_NEXT: return is_progress(q);
    case FORM_APPLIED_NONE:
    case FORM_APPLIED: return has_history(q);
    case FORM_REFUSED_CHANGE:
    case FORM_REFUSED_TRANSFER: return is_request_refused(q);
    case FORM_CONFIG_JOINT:
    case FORM_CONFIG:
    case FORM_LEARNERS: return is_config(q);
    case FORM_WAITING: return has_packets(q);
    case FORM_REPLY_READ:
    case FORM_REPLY: return is_reply(q);
    case FORM_READ_PENDING:
    case FORM_READ_REFUSED:
    case FORM_READ_SERVED:
    case FORM_READ_NOTHING:
    case FORM_READ_VALUE: return has_read(q);
    case FORM_ALIVE:
    case FORM_DOWN: return is_alive(q);
    case FORM_KV_RESULT:
    case FORM_KV_RETURNED:
    case FORM_KV_WATCHED:
        return kv_statement_holds(&q->cluster->kv_history, q->statement, q->node, q->is);
    case FORM_LOST_DISK: return has_lost_disk(q);
    case FORM_CONVERGED: return has_converged(q);
    case FORM_NO_VIOLATION: SAY(q, "every check held"); return true;
    case FORM_DEATH: SAY(q, "no node has died"); return false;
    default: break; /* A violation ends the run, and the others are no conditions. */
    }
    SAY(q, "every check held");
    return false;
}

/* A condition that does not hold is false only if all that it is about exists. */
static bool has_subject(const struct query *q) {
    const struct player *p = q->player;
    const struct statement *s = q->statement;
    if (kv_commands_translates(q->cluster, s)) return kv_commands_has_subject(p, s);
    if (statement_has(s, TRAIT_KV_CONDITION))
        return kv_statement_has_subject(&q->cluster->kv_history, s, q->node);
    switch (s->form) {
    case FORM_TERM_SAME:
    case FORM_COMMIT_SAME:
    case FORM_LAST_SAME:
    case FORM_SNAPSHOT_SAME:
    case FORM_WRITES_SAME: return q->cluster->processes[s->source].is_alive;
    case FORM_MATCH:
    case FORM_NEXT: return leads_peer(q);
    case FORM_REFUSED_CHANGE:
    case FORM_REFUSED_TRANSFER: return request_of(q)->step != 0;
    case FORM_REPLY: return list_condition_count(p, s) > 0;
    case FORM_REPLY_READ:
    case FORM_READ_PENDING:
    case FORM_READ_REFUSED:
    case FORM_READ_SERVED:
    case FORM_READ_NOTHING:
    case FORM_READ_VALUE: return read_of(q) != nullptr;
    default: return true;
    }
}

static enum truth truth_of(const struct statement *s, bool holds) {
    return holds != s->is_negated ? TRUTH_TRUE : TRUTH_FALSE;
}

static bool is_down(const struct cluster *c, const struct statement *s) {
    return s->node != 0 && !statement_has(s, TRAIT_ALSO_DOWN) && !c->processes[s->node].is_alive;
}

/* A node that is down has no role, but its other state is only hidden. */
static enum truth evaluate_resolved(struct player *p, const struct query *q) {
    const struct statement *s = q->statement;
    if (is_down(q->cluster, s)) {
        SAY(q, "n%u is down", s->node);
        return s->form == FORM_ROLE ? truth_of(s, false) : TRUTH_NO_SUBJECT;
    }
    if (statement_has(s, TRAIT_EACH_COMMAND)) return list_condition_evaluate(p, s, q->is);
    const bool holds = answer(q);
    return holds || has_subject(q) ? truth_of(s, holds) : TRUTH_NO_SUBJECT;
}

static void say_alias(const struct query *q, node_id alias, node_id id) {
    if (alias > NODE_MAX) SAY(q, " (%s is n%u)", scenario_alias(q->player->scenario, alias), id);
}

/* `alive candidate` asks whether some node has that role. */
static bool asks_for_role(const struct statement *s) {
    return s->form == FORM_ALIVE && s->node >= SCENARIO_LEADER && s->node <= SCENARIO_CANDIDATE;
}

/* A store shows no history, so there `applied` is about each of its commands. */
static struct statement line_for(const struct player *p, const struct statement *written,
                                 node_id id) {
    struct statement s = player_for_node(written, id);
    if (s.form == FORM_APPLIED && !s.is_negated &&
        kv_commands_translates(p->simulator->cluster, &s))
        s.form = FORM_APPLIED_HAS;
    return s;
}

static enum truth evaluate_for(struct player *p, const struct statement *written, node_id id,
                               struct text *is) {
    struct statement s = line_for(p, written, id);
    const node_id node = s.node;
    const char *problem = player_resolve(p, &s);
    const struct query q = {
        .player = p, .cluster = p->simulator->cluster, .statement = &s, .node = s.node, .is = is};
    if (problem != nullptr) {
        SAY(&q, "%s", problem);
        return asks_for_role(written) ? truth_of(written, false) : TRUTH_NO_SUBJECT;
    }
    const enum truth truth = evaluate_resolved(p, &q);
    say_alias(&q, node, s.node);
    say_alias(&q, written->source, s.source);
    return truth;
}

/* The whole line applies to each node of a set. With `not`, it passes over the nodes that are down, as long as one is left.
 * The text describes the first node that fails the line. */
enum truth condition_evaluate(struct player *p, const struct statement *written, struct text *is) {
    const node_set nodes = player_each_node(p, written);
    bool has_held = false;
    FOR_EACH_NODE (id, nodes) {
        const enum truth truth = evaluate_for(p, written, id, nullptr);
        has_held |= truth == TRUTH_TRUE;
        if (truth == TRUTH_TRUE || (truth == TRUTH_NO_SUBJECT && written->is_negated)) continue;
        return is != nullptr ? evaluate_for(p, written, id, is) : truth;
    }
    if (has_held) return TRUTH_TRUE;
    return is != nullptr ? evaluate_for(p, written, node_set_first(nodes), is) : TRUTH_NO_SUBJECT;
}

void condition_poll(struct player *p, const struct statement *written) {
    if (!kv_commands_needs_polls(p->simulator->cluster, written)) return;
    FOR_EACH_NODE (id, player_each_node(p, written)) {
        struct statement s = line_for(p, written, id);
        if (player_resolve(p, &s) != nullptr || is_down(p->simulator->cluster, &s)) continue;
        if (statement_has(&s, TRAIT_EACH_COMMAND)) list_condition_poll(p, &s);
        else kv_commands_poll(p, &s);
    }
}

static bool states_absence(const struct scenario *scenario, const struct statement *s) {
    switch (s->form) {
    case FORM_LEADER_NONE:
    case FORM_VOTE_NONE:
    case FORM_LOG_EMPTY:
    case FORM_APPLIED_NONE:
    case FORM_READ_PENDING:
    case FORM_NO_VIOLATION: return true;
    case FORM_KV_RESULT: return s->word == 1 + KV_PENDING;
    case FORM_TERM_LEAST:
    case FORM_TERM:
    case FORM_COMMIT_LEAST:
    case FORM_COMMIT:
    case FORM_SNAPSHOT_AT: return relates(s->relation, 0, 0, s->count);
    case FORM_LAST: return relates(s->relation, 0, 0, scenario_items(scenario, s)->index);
    default: return false;
    }
}

bool condition_denies(const struct scenario *scenario, const struct statement *s) {
    return states_absence(scenario, s) != s->is_negated;
}
