/* outages.c - dialects that handle reset connections, clean shutdowns and wiped peers. */
#include "hooks.h"

/* ---- reset connections ---- */

static bool is_member(const struct raft *r, uint32_t id) {
    return ((r->members.voters | r->members.outgoing | r->members.learners) & bit_of(id)) != 0;
}

static void send_again(struct layer *l, uint32_t peer) {
    struct raft_progress *p = &raft_of(l)->peers[peer];
    if (p->flow == RAFT_REPLICATE) {
        p->flow = RAFT_PROBE;
        p->next = p->match + 1;
    }
    p->is_paused = p->is_quiet = false;
    raft_of(l)->due |= bit_of(peer);
    layer_wake_leader(l);
}

static bool take_reset(struct layer *l, struct item *item) {
    if (item->type != EVENT_DISCONNECTED) return false;
    const struct raft *r = raft_of(l);
    if (r->role == RAFT_LEADER && is_member(r, item->peer)) send_again(l, item->peer);
    else if (r->role == RAFT_FOLLOWER && r->leader == item->peer && config_of(l)->lease_us == 0)
        layer_pass(l, &(struct item){CALL_SET_TIMER, .value = config_of(l)->heartbeat_us});
    return true;
}

static void declare_disconnects(struct host_impl *impl) { impl->capabilities |= HOST_DISCONNECTS; }
const struct hooks hears_resets = {.take = take_reset, .declare = declare_disconnects};

/* ---- clean shutdowns ---- */

/* No request of the host has this id. */
static const uint64_t OWN_REQUEST = UINT64_MAX;

static void exit_now(struct layer *l) {
    host_of(l)->exit(host_of(l));
    l->wrapper->has_exited = true;
}

/* Returns the other voter that has most of the leader's log; 0: there is none. */
static uint32_t find_successor(const struct raft *r) {
    uint32_t best = 0;
    for (uint32_t id = 1; id <= HOST_NODE_MAX; id++) {
        if (id == r->config.self || !(r->members.voters & bit_of(id))) continue;
        if (best == 0 || r->peers[id].match > r->peers[best].match) best = id;
    }
    return best;
}

/* A follower exits at once, whatever it is still writing. A leader gives its successor some time. */
static bool take_shutdown(struct layer *l, struct item *item) {
    if (item->type == CALL_REPLY) return item->id == OWN_REQUEST;
    if (item->type != EVENT_SHUTDOWN) return false;
    uint32_t capabilities = config_of(l)->impl->capabilities;
    if (capabilities & HOST_SNAPSHOTS) layer_pass(l, &(struct item){.type = EVENT_COMPACT});
    bool may_transfer = raft_of(l)->role == RAFT_LEADER && (capabilities & HOST_TRANSFERS) != 0;
    uint32_t successor = may_transfer ? find_successor(raft_of(l)) : 0;
    if (successor == 0) {
        exit_now(l);
        return true;
    }
    layer_pass(l, &(struct item){EVENT_TRANSFER, successor, .id = OWN_REQUEST});
    layer_set_alarm(l, config_of(l)->heartbeat_us);
    return true;
}

static void declare_shutdowns(struct host_impl *impl) { impl->capabilities |= HOST_SHUTDOWNS; }
const struct hooks shuts_down = {
    .take = take_shutdown, .alarm = exit_now, .declare = declare_shutdowns};

/* ---- wiped peers ---- */

/* The core then takes the rejection for the reply to a probe, and backs off as after an election. A late
 * rejection has the same effect. */
static bool forget_match(struct layer *l, struct item *item) {
    const struct raft_message *m = message_of(item, EVENT_PACKET, RAFT_APPEND_REPLY);
    if (m == nullptr || m->accepted) return false;
    struct raft *r = raft_of(l);
    if (r->role != RAFT_LEADER || m->term != r->term || m->index > r->last) return false;
    if (m->hint < r->peers[m->source].match && is_member(r, m->source))
        r->peers[m->source] = (struct raft_progress){.next = m->index + 1, .flow = RAFT_PROBE};
    return false;
}

static void declare_wipes(struct host_impl *impl) { impl->capabilities |= HOST_WIPES; }
const struct hooks repairs_wipes = {.take = forget_match, .declare = declare_wipes};
