/* live_quorum.c - begins the liveness phase: chooses the live quorum, and places the other nodes. */
#include "liveness.h"

#include "cluster/faults/fault.h"
#include "cluster/world/active_members.h"
#include "cluster/world/perform.h"
#include "cluster/world/presumed_leader.h"
#include "cluster/world/schedule.h"
#include "goal.h"

/* ---- the live quorum ---- */

/* A packet in flight may hold a configuration that is in no log any more because its sender has
 * crashed. A node that adopted it could need votes from outside the live quorum. A late packet,
 * such as an old leader's request to start an election, could also depose a leader that has to
 * stay. A run in which neither can happen keeps its packets, because a correct node converges in
 * spite of them. */
static void drop_disturbing_packets(struct cluster *c) {
    for (uint32_t position = c->queue.count; position-- > 0;) {
        if (event_type(queue_at(&c->queue, position)) != EVENT_PACKET) continue;
        queue_take(&c->queue, position);
        cluster_cover(c, COVERAGE_LOSS);
    }
    action_perform(c, &(struct action){.type = ACTION_DROP_ALL});
}

/* Any active configuration may be the one that prevails, so progress needs a quorum of each. A node
 * that has lost entries does not count, because it does not vote until a leader has restored them. */
static bool can_progress(const struct cluster *c, node_set nodes) {
    return active_members_find(c, nodes & cluster_electors(c)).is_quorum;
}

/* A leader and a follower that returns to it may have to do without the others. */
static bool is_wanted(struct cluster *c, node_id id) {
    return choice_take(c->choices, CHOICE_ONE_FOLLOWER, id, 2) != 0 &&
           (!c->processes[id].is_alive || id == leader_presumed(c, cluster_ids(c)));
}

static void choose_live_quorum(struct cluster *c) {
    node_set members = active_members_find(c, 0).named & cluster_ids(c);
    /* A node was stopped for good while the others were a quorum, but a later configuration may
     * need it. The stopped members then return, unless their disks are unrecoverable. */
    if (!can_progress(c, members)) c->gone &= ~(members & ~c->unrecoverable);
    c->live_quorum = members & ~c->gone;
    FOR_EACH_NODE (id, c->live_quorum) {
        node_set others = c->live_quorum & ~node_bit(id);
        bool is_left_out =
            choice_take(c->choices, CHOICE_LIVE_QUORUM, id, 2) != 0 && !is_wanted(c, id);
        if (c->processes[id].shutdown == SHUTDOWN_BEGUN) /* It must exit even if it is alone. */
            is_left_out |= choice_take(c->choices, CHOICE_SHUTDOWN, id, 2) != 0;
        if (is_left_out && can_progress(c, others)) c->live_quorum = others;
    }
    /* If corruption has left no quorum, a correct Raft elects nobody, and only safety is checked. */
    if (!can_progress(c, c->live_quorum)) c->goal.stage = GOAL_REACHED;
    if (c->live_quorum != members) cluster_cover(c, COVERAGE_PARTIAL_LIVE_QUORUM);
}

static node_set find_missing(const struct cluster *c, struct node_members m) {
    if (cluster_is_working_quorum(c, &m, c->live_quorum & cluster_electors(c))) return 0;
    return members_voting(&m) & cluster_ids(c) & ~c->live_quorum;
}

/* The live quorum was chosen for the configurations in the logs, and for the last requested one.
 * Others can appear later. A node may have queued several requests, or may combine them into a
 * configuration that nobody asked for. And the log of a node that was down was unknown: if it acts
 * only on applied configurations and has lost its commit index, it restarts with an earlier
 * configuration than the others have. */
node_set liveness_missing_voters(const struct cluster *c) {
    if (!c->has_changed || !node_facts(c->impl)->has_long_events) return 0;
    node_id newest = liveness_newest_log(c);
    if (newest == 0) return 0;
    node_set missing = find_missing(c, active_members_latest(c, newest));
    if (node_varies(c->impl, HOST_MEMBERS_ON_APPLY) && cluster_leader(c, c->live_quorum) == 0)
        missing |= find_missing(c, active_members_committed(c, newest));
    return missing;
}

/* ---- the nodes outside ---- */

/* Once an upgrade has changed any option of any node, the setting may no longer describe all
 * nodes. */
bool liveness_all_have_option(const struct cluster *c, capability_set feature, uint32_t setting) {
    FOR_EACH_NODE (id, cluster_ids(c))
        if ((c->processes[id].changed & ~(1u << OPTION_NONE)) != 0) return false;
    return node_has(c->impl, feature) && setting == CONFIG_OPTION_ALL;
}

static void join(struct cluster *c, node_id source, node_id target) {
    action_perform(c, &(struct action){.type = ACTION_JOIN, .source = source, .node = target});
}

/* Gives the node a link to one node of the live quorum. Without pre-vote its rising terms would
 * depose every leader, and without check-quorum it could remain a leader and keep that node from
 * voting (D 6.2, 9.6). With both it is harmless, unless the two nodes are a quorum: it could then
 * lead while the rest of the live quorum never hears of it. */
static void keep_link(struct cluster *c, node_id id) {
    if (!liveness_all_have_option(c, HOST_PRE_VOTE, c->config.pre_vote)) return;
    if (!liveness_all_have_option(c, HOST_CHECK_QUORUM, c->config.check_quorum)) return;
    if (c->live_quorum == 0) return;
    uint32_t nth = choice_take(c->choices, CHOICE_OUTSIDE_LINK, id, node_set_count(c->live_quorum));
    node_set rest = c->live_quorum;
    for (; nth > 0; nth--) rest &= ~node_bit(node_set_first(rest));
    node_id peer = node_set_first(rest);
    if (active_members_find(c, node_bit(id) | node_bit(peer)).is_any_quorum) return;
    join(c, id, peer);
    cluster_cover(c, COVERAGE_OUTSIDE_LINKED);
}

/* The node keeps its links and gets requests of clients, but its disk hangs. It may be the leader
 * at first, and must step down when check-quorum finds that none of its writes becomes durable.
 * That needs clients that write: a leader without writes cannot notice the hang, and some notice it
 * only once writes pile up. */
static void keep_hung(struct cluster *c, node_id id) {
    bool will_write = c->config.client_us != 0 || c->disks[id].pending != 0;
    if (c->goal.is_idle || !will_write) return;
    if (!liveness_all_have_option(c, HOST_CHECK_QUORUM, c->config.check_quorum)) return;
    /* Raft does not require a leader to notice a hung disk. A campaign therefore requires it only
     * of a node that declares it; a scenario may require it of any node. */
    bool must_notice = c->is_scripted || node_has(c->impl, HOST_HUNG_DISKS);
    if (!must_notice || !c->processes[id].is_alive) return;
    bool has_hung_node = c->reach != c->live_quorum;
    if (has_hung_node) return; /* Only one node can be the leader that blocks the others. */
    FOR_EACH_NODE (peer, c->live_quorum) join(c, id, peer);
    c->reach |= node_bit(id);
    struct action hang = {.type = ACTION_HANG, .node = id, .u.until_us = UINT64_MAX};
    action_perform(c, &hang);
    cluster_cover(c, COVERAGE_OUTSIDE_HUNG);
    c->circumstances.opt_in_faults |= HOST_HUNG_DISKS;
}

/* The node stays cut off if a correct Raft could stall with it in the chosen place. */
static void place_outside(struct cluster *c, node_id id) {
    fault_partition(c, &(struct partition){.shape = PARTITION_ISOLATE, .first = id, .second = id});
    if (node_set_has(c->gone, id)) return;
    uint32_t place = choice_take(c->choices, CHOICE_OUTSIDE, id, OUTSIDE_PLACE_COUNT);
    if (place == OUTSIDE_LINKED) keep_link(c, id);
    if (place == OUTSIDE_HUNG) keep_hung(c, id);
}

/* Only a restart repairs a disk that hangs for ever. */
void liveness_admit(struct cluster *c, node_id id) {
    FOR_EACH_NODE (peer, c->live_quorum & ~node_bit(id)) join(c, id, peer);
    c->live_quorum |= node_bit(id);
    c->reach |= node_bit(id);
    c->gone &= ~node_bit(id);
    c->goal.absent &= ~node_bit(id);
    if (!c->processes[id].is_alive) schedule_again(c, id, EVENT_RESTART, 0);
    else if (c->processes[id].hung_us == UINT64_MAX) fault_crash(c, id);
}

/* ---- the beginning ---- */

/* A sync or a restart that a fault has scheduled far ahead happens now. */
static void recover(struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    if (p->is_alive && p->is_syncing) schedule_again(c, id, EVENT_SYNC, c->config.sync_us_min);
    if (!p->is_alive && !node_set_has(c->gone, id)) schedule_again(c, id, EVENT_RESTART, 0);
}

void liveness_begin(struct cluster *c) {
    action_perform(c, &(struct action){.type = ACTION_END_FAULTS});
    bool drops_packets = c->has_changed || c->goal.has_stay || c->goal.has_transfer;
    if (drops_packets) drop_disturbing_packets(c);
    choose_live_quorum(c);
    c->reach = c->live_quorum;
    FOR_EACH_NODE (id, cluster_ids(c)) {
        recover(c, id);
        if (!node_set_has(c->live_quorum, id)) place_outside(c, id);
    }
    goal_choose_maintenance(c);
    bool has_removal = c->goal.agenda.removals != 0 || c->goal.agenda.removes_leader;
    if (has_removal && !drops_packets) drop_disturbing_packets(c);
    c->is_liveness_phase = true;
    choice_end_faults(c->choices);
    queue_remove(&c->queue, event_key(EVENT_FAULT, 0));
    queue_remove(&c->queue, event_key(EVENT_OPERATOR, 0));
}
