/* kv_commands.c - remembers the operation of each named request, and asks nodes for their copies. */
#include "kv_commands.h"

#include <string.h>

#include "key_value/requests/kv_state.h"
#include "kv_statement.h"

bool kv_commands_translates(const struct cluster *c, const struct statement *s) {
    return statement_has(s, TRAIT_AS_KV) && node_has_kv(c->impl, KV_PUT) &&
           !(node_takes_commands(c->impl) && c->has_scripted_commands);
}

/* ---- names ---- */

static const struct kv_name *name_at(const struct player *p, uint32_t number) {
    return &p->kv_names[number % PLAYER_KV_NAMES_MAX];
}

/* Returns the number of the newest recent request with that name, from this one on in its bucket; 0: there is none. */
static uint32_t find_from(const struct player *p, text_id name, uint32_t number) {
    const char *text = scenario_text(p->scenario, name);
    for (; number != 0 && p->kv_name_count - number < PLAYER_KV_NAMES_MAX;
         number = name_at(p, number)->previous)
        if (strcmp(scenario_text(p->scenario, name_at(p, number)->name), text) == 0) return number;
    return 0;
}

static uint32_t find_last(const struct player *p, text_id name) {
    return find_from(p, name, p->kv_buckets[scenario_bucket(p->scenario, name)]);
}

static uint32_t find_earlier(const struct player *p, uint32_t number) {
    return find_from(p, name_at(p, number)->name, name_at(p, number)->previous);
}

/* Returns the next proposal that the condition is about. A read may have seen any proposal of its command. */
static uint32_t find_next(const struct player *p, const struct statement *s, uint32_t number) {
    const bool counts_all = statement_denies_all_proposals(s) || s->form == FORM_READ_VALUE;
    if (s->form == FORM_REFUSED || (name_at(p, number)->starts_over && !counts_all)) return 0;
    return find_earlier(p, number);
}

/* Returns nullptr for the number 0. */
static const struct kv_operation *operation_at(const struct player *p, uint32_t number) {
    if (number == 0) return nullptr;
    return kv_at(&p->simulator->cluster->kv_history, name_at(p, number)->operation);
}

/* Returns nullptr if no recent request has that name. */
static const struct kv_operation *find_operation(const struct player *p, text_id name) {
    return operation_at(p, find_last(p, name));
}

uint32_t kv_commands_count(const struct player *p, text_id name) {
    uint32_t count = 0;
    for (uint32_t number = find_last(p, name); number != 0; number = find_earlier(p, number))
        count++;
    return count;
}

void kv_commands_count_all(struct player *p, text_id name) {
    for (uint32_t number = find_last(p, name); number != 0; number = find_earlier(p, number))
        p->kv_names[number % PLAYER_KV_NAMES_MAX].starts_over = false;
}

static void add_name(struct player *p, text_id name, kv_id operation) {
    const bool starts_over =
        kv_commands_holds(p, &(struct statement){.form = FORM_COMMITTED, .name = name}, nullptr);
    uint32_t *bucket = &p->kv_buckets[scenario_bucket(p->scenario, name)];
    p->kv_names[++p->kv_name_count % PLAYER_KV_NAMES_MAX] =
        (struct kv_name){name, operation, *bucket, starts_over};
    *bucket = p->kv_name_count;
}

/* ---- requests ---- */

enum action_status kv_commands_send(struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    const struct kv_history *h = &c->kv_history;
    const text_id name = s->form == FORM_READ ? s->value : s->name;
    const kv_id operation = h->last + 1;
    struct kv_request r = {.type = s->form == FORM_READ ? KV_GET : KV_PUT, .key = h->key_max + 1};
    if (r.type == KV_PUT) r.value = h->value_max + 1;
    else if (c->kv->last_write != 0) r.key = kv_at(h, c->kv->last_write)->key;
    const enum action_status status =
        player_act(p, &(struct action){.type = ACTION_KV, .node = s->node, .u.kv = r});
    if (status == ACTION_OK && name != 0) add_name(p, name, operation);
    return status;
}

bool kv_commands_is_pending(const struct player *p, text_id name) {
    const struct kv_operation *o = find_operation(p, name);
    return o != nullptr && o->result == KV_PENDING;
}

/* ---- the copies of the nodes ---- */

/* The last local get of the key since the node has started, or nullptr. */
static const struct kv_operation *last_local_get(const struct cluster *c, node_id id,
                                                 uint32_t key) {
    FOR_EACH_OF_KEY (request, &c->kv_history, key) {
        const struct kv_operation *o = kv_at(&c->kv_history, request);
        if (o->type == KV_LOCAL_GET && o->node == id)
            return request > c->kv->crashed_at[id] ? o : nullptr;
    }
    return nullptr;
}

static bool has_copy(const struct cluster *c, node_id id, const struct kv_operation *write) {
    const struct kv_operation *get = write != nullptr ? last_local_get(c, id, write->key) : nullptr;
    return get != nullptr && get->result == KV_OK && get->value == write->value;
}

/* Returns a node that is not known to have a write of `applied` or `converged`, or 0. The write is nullptr if it was
 * never sent. */
static node_id find_lacking(const struct player *p, const struct statement *s,
                            const struct kv_operation **write) {
    const struct cluster *c = p->simulator->cluster;
    for (uint32_t i = 0; s->node != 0 && i < statement_command_count(s); i++) {
        *write = find_operation(p, scenario_command(p->scenario, s, i));
        if (!has_copy(c, s->node, *write)) return s->node;
    }
    if (s->form != FORM_CONVERGED || c->kv->last_write == 0) return 0;
    *write = kv_at(&c->kv_history, c->kv->last_write);
    FOR_EACH_NODE (id, cluster_voters(c))
        if (c->processes[id].is_alive && !has_copy(c, id, *write)) return id;
    return 0;
}

/* Returns false if the node cannot be asked, or was asked too recently. This poll began after `steps`. */
static bool ask(struct player *p, node_id id, uint32_t key, uint64_t steps) {
    constexpr int POLLS_PER_HEARTBEAT = 4;
    const struct cluster *c = p->simulator->cluster;
    const struct kv_operation *get = last_local_get(c, id, key);
    const bool is_pending = get != nullptr && get->result == KV_PENDING;
    const uint32_t wait_us =
        is_pending ? c->config.election_us_max : c->config.heartbeat_us / POLLS_PER_HEARTBEAT;
    if (get != nullptr && c->clock_us <= get->begun.at_us + wait_us &&
        (!c->is_manual || get->begun.step > steps))
        return false;
    struct action a = {.type = ACTION_KV, .node = id, .u.kv = {.type = KV_LOCAL_GET, .key = key}};
    return !p->has_ended && cluster_listens(c, id) && player_act(p, &a) == ACTION_OK;
}

/* A client has seen the value, in the reply to its put or to a read. */
static bool is_operation_committed(const struct kv_history *h, const struct kv_operation *write) {
    FOR_EACH_OF_KEY (id, h, write->key)
        if (kv_at(h, id)->result == KV_OK && kv_at(h, id)->value == write->value) return true;
    return false;
}

bool kv_commands_needs_polls(const struct cluster *c, const struct statement *s) {
    return (kv_statement_needs_copies(s) || s->form == FORM_COMMITTED) &&
           node_has_kv(c->impl, KV_LOCAL_GET) && kv_commands_translates(c, s);
}

/* `write` is a proposal of the condition's command, or nullptr. `o` is its read if it has one, and otherwise that proposal. */
static bool holds_for_operation(const struct cluster *c, const struct statement *s,
                                const struct kv_operation *write, const struct kv_operation *o) {
    switch (s->form) {
    case FORM_APPLIED_HAS: return has_copy(c, s->node, o);
    case FORM_COMMITTED: return is_operation_committed(&c->kv_history, o);
    case FORM_READ_SERVED:
    case FORM_ACKNOWLEDGED: return o->result == KV_OK;
    case FORM_READ_PENDING: return o->result == KV_PENDING;
    case FORM_READ_NOTHING: return o->result == KV_OK && o->value == KV_ABSENT;
    case FORM_READ_VALUE: return o->result == KV_OK && write != nullptr && o->value == write->value;
    default: return o->result >= KV_REFUSED;
    }
}

/* A get may move the operations, so each use looks the proposal up again. */
static bool poll_proposal(struct player *p, const struct statement *s, uint32_t number) {
    const struct cluster *c = p->simulator->cluster;
    const uint64_t steps = c->steps;
    const uint32_t key = operation_at(p, number)->key;
    if (holds_for_operation(c, s, nullptr, operation_at(p, number))) return true;
    FOR_EACH_NODE (id, s->node != 0 ? node_bit(s->node) : cluster_voters(c)) ask(p, id, key, steps);
    return holds_for_operation(c, s, nullptr, operation_at(p, number));
}

/* A node that answers at once is asked for one key after the other. */
static bool poll_copies(struct player *p, const struct statement *s) {
    const uint64_t steps = p->simulator->cluster->steps;
    const struct kv_operation *write = nullptr;
    node_id id;
    do id = find_lacking(p, s, &write);
    while (id != 0 && write != nullptr && ask(p, id, write->key, steps));
    return id == 0;
}

bool kv_commands_poll(struct player *p, const struct statement *s) {
    if (!statement_has(s, TRAIT_EACH_COMMAND)) return poll_copies(p, s);
    bool holds = false;
    for (uint32_t number = find_last(p, s->name); number != 0; number = find_next(p, s, number))
        holds |= poll_proposal(p, s, number);
    return holds;
}

/* ---- conditions ---- */

/* A line with `not` needs a reason only if the node has the write, or has not answered. */
static void describe_copy(const struct statement *s, const struct kv_operation *write, node_id id,
                          bool has_it, struct text *is) {
    if (s->is_negated && !has_it) {
        text_add(is, "n%u has answered no local get; that may need the time of a 'for'", id);
        return;
    }
    kv_add_operation(is, write);
    text_add(is, ", and %s local get at n%u has shown that write", has_it ? "a" : "no", id);
}

/* A get that is pending or has failed does not show that the node lacks the value. */
static bool has_recent_answer(const struct cluster *c, node_id id, uint32_t key) {
    FOR_EACH_OF_KEY (request, &c->kv_history, key) {
        const struct kv_operation *o = kv_at(&c->kv_history, request);
        if (request <= c->kv->crashed_at[id]) break;
        if (o->type == KV_LOCAL_GET && o->node == id && o->result == KV_OK)
            return c->clock_us <= o->ended.at_us + c->config.election_us_max;
    }
    return false;
}

bool kv_commands_has_subject(const struct player *p, const struct statement *s) {
    const text_id name = s->value != 0 ? s->value : s->name;
    if (name != 0 && find_last(p, name) == 0) return false;
    if (!s->is_negated || !kv_statement_needs_copies(s)) return true;
    const struct kv_operation *write = nullptr;
    const node_id id = find_lacking(p, s, &write);
    return id == 0 ||
           (write != nullptr && has_recent_answer(p->simulator->cluster, id, write->key));
}

static bool have_copies(const struct player *p, const struct statement *s, struct text *is) {
    const struct kv_operation *write = nullptr;
    const node_id id = find_lacking(p, s, &write);
    if (is == nullptr) return id == 0;
    if (id == 0) text_add(is, "local gets have returned those writes");
    else if (write == nullptr) text_add(is, "a command was never proposed");
    else describe_copy(s, write, id, false, is);
    return id == 0;
}

/* Returns the proposal for which the condition holds, or else the last one, or nullptr. */
static const struct kv_operation *choose_write(const struct player *p, const struct statement *s,
                                               const struct kv_operation *read) {
    const uint32_t last = find_last(p, s->name);
    for (uint32_t number = last; number != 0; number = find_next(p, s, number)) {
        const struct kv_operation *write = operation_at(p, number);
        if (holds_for_operation(p->simulator->cluster, s, write, read != nullptr ? read : write))
            return write;
    }
    return operation_at(p, last);
}

bool kv_commands_holds(const struct player *p, const struct statement *s, struct text *is) {
    if (s->form == FORM_APPLIED || s->form == FORM_CONVERGED) return have_copies(p, s, is);
    const struct kv_operation *read = s->value != 0 ? find_operation(p, s->value) : nullptr;
    const struct kv_operation *write = choose_write(p, s, read), *o = s->value != 0 ? read : write;
    if (is != nullptr && o == nullptr) text_add(is, "no recent request has that name");
    if (o == nullptr) return false;
    const bool holds = holds_for_operation(p->simulator->cluster, s, write, o);
    if (is != nullptr && s->form == FORM_APPLIED_HAS) describe_copy(s, o, s->node, holds, is);
    else if (is != nullptr) kv_add_operation(is, o);
    return holds;
}
