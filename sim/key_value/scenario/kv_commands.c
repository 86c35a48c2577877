/* kv_commands.c - remembers the operation of each named request, and asks nodes for their copies. */
#include "kv_commands.h"

#include <string.h>

#include "key_value/requests/kv_state.h"
#include "kv_statement.h"
#include "run/scenario/player_alias.h"

bool kv_commands_translates(const struct cluster *c, const struct statement *s) {
    return statement_has(s, TRAIT_AS_KV) && node_has_kv(c->impl, KV_PUT) &&
           !(node_takes_commands(c->impl) && c->has_scripted_commands);
}

/* Returns NULL if no recent request has that name. */
static const struct kv_operation *find(const struct player *p, text_id name) {
    for (uint32_t age = 1; age <= p->kv_name_count && age <= PLAYER_KV_NAMES_MAX; age++) {
        const struct kv_name *n = &p->kv_names[(p->kv_name_count - age) % PLAYER_KV_NAMES_MAX];
        if (strcmp(scenario_text(p->scenario, n->name), scenario_text(p->scenario, name)) == 0)
            return kv_at(&p->simulator->cluster->kv_history, n->operation);
    }
    return NULL;
}

enum action_status kv_commands_send(struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    const struct kv_history *h = &c->kv_history;
    const struct kv_name named = {s->form == FORM_READ ? s->value : s->name, h->last + 1};
    struct kv_request r = {.type = s->form == FORM_READ ? KV_GET : KV_PUT, .key = h->key_max + 1};
    if (r.type == KV_PUT) r.value = h->value_max + 1;
    else if (c->kv->last_write != 0) r.key = kv_at(h, c->kv->last_write)->key;
    const enum action_status status =
        player_act(p, &(struct action){.type = ACTION_KV, .node = s->node, .u.kv = r});
    if (status == ACTION_OK && named.name != 0)
        p->kv_names[p->kv_name_count++ % PLAYER_KV_NAMES_MAX] = named;
    return status;
}

bool kv_commands_is_pending(const struct player *p, text_id name) {
    const struct kv_operation *o = find(p, name);
    return o != NULL && o->result == KV_PENDING;
}

/* ---- the copies of the nodes ---- */

/* The last local get of the key since the node has started, or NULL. */
static const struct kv_operation *last_local_get(const struct cluster *c, node_id id,
                                                 uint32_t key) {
    FOR_EACH_OF_KEY (request, &c->kv_history, key) {
        const struct kv_operation *o = kv_at(&c->kv_history, request);
        if (o->type == KV_LOCAL_GET && o->node == id)
            return request > c->kv->crashed_at[id] ? o : NULL;
    }
    return NULL;
}

static bool has_copy(const struct cluster *c, node_id id, const struct kv_operation *write) {
    const struct kv_operation *get = write != NULL ? last_local_get(c, id, write->key) : NULL;
    return get != NULL && get->result == KV_OK && get->value == write->value;
}

/* Returns a node that is not known to have a write of the condition, or 0. The write is NULL if it was
 * never sent. */
static node_id find_lacking(const struct player *p, const struct statement *s,
                            const struct kv_operation **write) {
    const struct cluster *c = p->simulator->cluster;
    for (uint32_t i = 0; s->node != 0 && i < statement_command_count(s); i++) {
        *write = find(p, scenario_command(p->scenario, s, i));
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
    enum { POLLS_PER_HEARTBEAT = 4 };
    const struct cluster *c = p->simulator->cluster;
    const struct kv_operation *get = last_local_get(c, id, key);
    const bool is_pending = get != NULL && get->result == KV_PENDING;
    const uint32_t wait_us =
        is_pending ? c->config.election_us_max : c->config.heartbeat_us / POLLS_PER_HEARTBEAT;
    if (get != NULL && c->clock_us <= get->begun.at_us + wait_us &&
        (!c->is_manual || get->begun.step > steps))
        return false;
    struct action a = {.type = ACTION_KV, .node = id, .u.kv = {.type = KV_LOCAL_GET, .key = key}};
    return !p->has_ended && cluster_listens(c, id) && player_act(p, &a) == ACTION_OK;
}

/* A client has seen the value, in the reply to its put or to a read. */
static bool is_committed(const struct kv_history *h, const struct kv_operation *write) {
    FOR_EACH_OF_KEY (id, h, write->key)
        if (kv_at(h, id)->result == KV_OK && kv_at(h, id)->value == write->value) return true;
    return false;
}

/* A node that answers at once is asked for one key after the other. Returns false if a write is still
 * missing. */
static bool poll_once(struct player *p, const struct statement *written) {
    const struct cluster *c = p->simulator->cluster;
    const uint64_t steps = c->steps;
    struct statement s = *written;
    if (player_resolve(p, &s) != NULL) return false;
    const struct kv_operation *write = s.form == FORM_COMMITTED ? find(p, s.name) : NULL;
    if (write != NULL && !is_committed(&c->kv_history, write)) {
        const uint32_t key = write->key;
        FOR_EACH_NODE (id, cluster_voters(c)) ask(p, id, key, steps);
        return is_committed(&c->kv_history, find(p, s.name));
    }
    node_id id;
    do id = find_lacking(p, &s, &write);
    while (id != 0 && write != NULL && ask(p, id, write->key, steps));
    return id == 0;
}

/* While a node lacks one command of a list, the later ones matter only to a line with `not`. */
void kv_commands_poll(struct player *p, const struct statement *written) {
    const struct cluster *c = p->simulator->cluster;
    if (!node_has_kv(c->impl, KV_LOCAL_GET) || !kv_commands_translates(c, written)) return;
    struct statement one;
    int lacking = -1;
    for (struct case_cursor at = {0}; player_next_case(p, written, &at, &one);)
        if (one.node != lacking && !poll_once(p, &one) && !written->is_negated) lacking = one.node;
}

/* ---- conditions ---- */

static bool have_copies(const struct player *p, const struct statement *s, struct text *is) {
    const struct kv_operation *write = NULL;
    const node_id id = find_lacking(p, s, &write);
    if (is == NULL) return id == 0;
    if (id == 0 || write == NULL) {
        text_add(is, id == 0 ? "local gets have returned those writes"
                             : "a command was never proposed");
    } else {
        kv_add_operation(is, write);
        text_add(is, ", and no local get at n%u has shown that write", id);
    }
    return id == 0;
}

bool kv_commands_holds(const struct player *p, const struct statement *s, struct text *is) {
    if (kv_statement_needs_copies(s)) return have_copies(p, s, is);
    const struct kv_operation *write = find(p, s->name),
                              *o = s->value != 0 ? find(p, s->value) : write;
    if (is != NULL && o != NULL) kv_add_operation(is, o);
    if (is != NULL && o == NULL) text_add(is, "no recent request has that name");
    if (o == NULL) return false;
    switch (s->form) {
    case FORM_COMMITTED: return is_committed(&p->simulator->cluster->kv_history, o);
    case FORM_READ_SERVED:
    case FORM_ACKNOWLEDGED: return o->result == KV_OK;
    case FORM_READ_PENDING: return o->result == KV_PENDING;
    case FORM_READ_NOTHING: return o->result == KV_OK && o->value == KV_ABSENT;
    case FORM_READ_VALUE: return o->result == KV_OK && write != NULL && o->value == write->value;
    default: return o->result >= KV_REFUSED;
    }
}
