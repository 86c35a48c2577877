/* early_commit.c - tests the cheap conditions first, because the last one needs a probe. */
#include "early_commit.h"

#include "cluster/world/probe.h"

/* The write may wait for a delayed task or a short timer. The bound exposes a node that polls, and never syncs. */
static bool may_write_soon(const struct cluster *c, const struct instance *in) {
    enum { EVENTS_MAX = 64, TIMERS_PER_HEARTBEAT = 4 };
    if (in->calls.host.now_us < in->stall_end_us) return true;
    return in->status.deferred_count < EVENTS_MAX &&
           (in->has_waiting_timer ||
            instance_timer_us(in) <= in->clock_us + c->config.heartbeat_us / TIMERS_PER_HEARTBEAT);
}

static bool syncs_in_silence(const struct cluster *c, node_id id, const struct instance *in) {
    const struct calls *calls = &in->calls;
    bool is_syncing = c->disks[id].pending > 0 || may_write_soon(c, in);
    for (const struct call *call = calls->items; call < calls->items + calls->count; call++) {
        if (call->type == CALL_SEND) return false;
        if (call->type == CALL_SYNC && !call->u.sync.is_blocking) is_syncing = true;
    }
    return is_syncing;
}

static bool needs_own_copy(const struct cluster *c, node_id id, const struct status *r) {
    node_set copies = 0;
    FOR_EACH_NODE (peer, cluster_ids(c) & ~node_bit(id)) {
        const bool is_alive = c->processes[peer].is_alive;
        const uint64_t last = cluster_view(c, peer)->last;
        if (is_alive && last >= r->given.commit && probe_is_synced(c, peer, r->given.commit))
            copies |= node_bit(peer);
    }
    return !cluster_is_quorum(c, QUORUM_COMMIT, &r->members, copies);
}

bool early_commit_is_pending(const struct cluster *c, node_id id, const struct instance *in) {
    const struct status *r = &in->status;
    const struct host_status *s = &r->given;
    const uint64_t used = in->calls.applied > s->base ? in->calls.applied : s->base;
    if (s->commit <= r->view.commit || s->commit <= used || s->commit > s->last) return false;
    if (c->level < LEVEL_LOG || !r->has_reported || !node_may_crash(c->impl)) return false;
    if (s->role != HOST_LEADER && (r->view.role != NODE_LEADER || r->view.term != s->term))
        return false;
    if (!syncs_in_silence(c, id, in) || !needs_own_copy(c, id, r)) return false;
    const struct probe *durable = probe_durable(c, id);
    const uint64_t safe = durable->view.last > r->view.commit ? durable->view.last : r->view.commit;
    return !durable->has_failed && used <= safe && safe < s->commit;
}
