/* stage_transfer.c - the three stages of a leadership transfer (D 3.10). */
#include "stage.h"

#include "cluster/workload/client.h"
#include "cluster/world/perform.h"
#include "cluster/world/schedule.h"
#include "liveness.h"

/* Only a voter of the live quorum can win. A node that acts only on applied configurations may not know
 * yet that it votes, or may refuse to start an election while a change waits for its state machine. A
 * node with a full log cannot append the no-op of its term. */
static node_id find_target(const struct cluster *c) {
    const struct goal *g = &c->goal;
    node_set voters = cluster_members(c, g->leader).voters;
    node_set eligible = voters & c->live_quorum & cluster_electors(c) & ~node_bit(g->leader);
    eligible &= ~stage_find_unapplied(c, eligible);
    if (eligible == 0 || !stage_has_log_space(c)) return 0;
    return node_set_has(eligible, g->agenda.target) ? g->agenda.target : node_set_first(eligible);
}

bool transfer_is_possible(const struct cluster *c) {
    return c->goal.has_transfer && find_target(c) != 0;
}

/* ---- the leader learns that the target is up to date ---- */

void match_begin(struct cluster *c) {
    c->goal.transfer.target = find_target(c);
    c->goal.has_transfer = false;
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* A leader may refuse a target that it believes to be behind, so the operator waits until the
 * target's match index is the leader's last index, if the node reports match indexes. With periodic
 * no-ops, that is so only between two heartbeats, or never. */
void match_tick(struct cluster *c) {
    constexpr int TICKS_PER_HEARTBEAT = 8;
    const struct goal *g = &c->goal;
    const struct node_view *v = cluster_view(c, g->leader);
    const void *node = cluster_node(c, g->leader);
    if (v->role != NODE_LEADER) return; /* The check `stability` reports that. */
    bool reveals_match = node_level(c->impl) >= LEVEL_REPLICATION;
    uint64_t match = reveals_match ? c->impl->progress(node, g->transfer.target).match : v->last;
    if (match < (c->level >= LEVEL_LOG ? liveness_final_entry(c, g->leader) : v->last))
        schedule_event(c, 0, EVENT_OPERATOR, c->config.heartbeat_us);
    else if (match < v->last && c->clock_us + stage_elections_us(c, 1) < g->due_us)
        schedule_event(c, 0, EVENT_OPERATOR, 1 + c->config.heartbeat_us / TICKS_PER_HEARTBEAT);
    else stage_end(c);
}

/* ---- the transfer ---- */

/* In this phase every packet and every sync takes its shortest time. The leader gets two commands
 * in the time that one packet and one sync take. */
static void schedule_proposal(struct cluster *c) {
    uint64_t trip_us = (uint64_t)c->config.latency_us_min + c->config.sync_us_min;
    schedule_event(c, 0, EVENT_OPERATOR, trip_us / 2);
}

/* This stage begins in a tick, so it can make its request at once. */
void transfer_begin(struct cluster *c) {
    /* The commands thus keep arriving for 8 packets and syncs in a row, which is more than a
     * transfer takes. */
    constexpr int PROPOSALS = 16;
    struct goal *g = &c->goal;
    struct action a = {.type = ACTION_TRANSFER, .source = g->leader, .node = g->transfer.target};
    g->transfer.is_refused = action_perform(c, &a) == ACTION_OK && c->effects.refused;
    if (!cluster_has_clients(c)) return;
    g->transfer.proposals_left = PROPOSALS;
    schedule_proposal(c);
}

/* "The prior leader stops accepting new client requests" (D 3.10). If it does not, the target falls
 * behind again and loses its election. */
void transfer_tick(struct cluster *c) {
    struct goal *g = &c->goal;
    if (g->transfer.proposals_left == 0 || cluster_view(c, g->leader)->role != NODE_LEADER) return;
    if (--g->transfer.proposals_left > 0) schedule_proposal(c);
    c->workload->send(c, ACTION_PROPOSE, g->leader);
}

bool transfer_is_done(const struct cluster *c) {
    return cluster_view(c, c->goal.transfer.target)->role == NODE_LEADER;
}

/* Further elections are forbidden, unless one of two legitimate causes is possible. First, a
 * follower that was not asked for its vote may hear no leader for two heartbeat intervals, one
 * before the election and one after it. Second, a node outside the live quorum may have a later
 * term, which only the new leader gets to see. */
void transfer_end(struct cluster *c) {
    cluster_cover(c, COVERAGE_FINAL_TRANSFER);
    if (stage_slack_us(c, 2) != 0 && !stage_hears_outside(c, c->live_quorum))
        c->goal.no_election_us = UINT64_MAX;
}

/* ---- the new leader ---- */

/* As soon as a node has won, it gets a read, before it has committed an entry of its term. It must
 * delay that read until then, or refuse it (D 6.4). */
void new_leader_begin(struct cluster *c) {
    stage_note_leader(c);
    /* Below level 2, client 0 writes again if convergence takes long. This restarts its wait. */
    if (c->level < LEVEL_LOG) c->clients[0].retry_us = c->clock_us;
    if (!stage_has_reads(c)) return;
    c->goal.unread = node_bit(c->goal.leader);
    stage_allow_read(c);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}
