/* goal.c - runs the stages of the liveness phase. A step record has room for one step of one node, so
 * goal_advance() never makes a request itself: it schedules a tick of the operator. */
#include "goal.h"

#include <assert.h>
#include <string.h>

#include "active_members.h"
#include "command.h"
#include "fault.h"
#include "liveness.h"
#include "maintenance.h"
#include "perform.h"
#include "schedule.h"

/* ---- limits ---- */

/* A limit that is too short gives false positives, while a generous one only costs time in runs that
 * stall. Elections are counted in the longest election timeouts. */
enum {
    /* A node with an outdated configuration and no pre-vote may start elections again and again, and
     * depose the only node that can win. In the worst run measured, the latter had a chance of 7 %
     * per timeout. It then needs more than 120 timeouts in 2 of 10^4 runs, and more than 360 in 5 of
     * 10^12. */
    SETTLE_ELECTIONS = 360,
    /* A client may time out on the request that was pending when the faults ended, and then on its
     * session, its command and its read. */
    SETTLE_RETRIES = 4,
    /* A client that searches for the leader spends 8 of its intervals on each node, and one on a
     * redirect (client.c). The leader may change meanwhile, so this allows for two searches. */
    SEARCH_INTERVALS = 20,
    /* Missing heartbeats show after one timeout, and a faulty check-quorum after two. A read has
     * half of the stage to complete (check_read.c). */
    STAY_ELECTIONS = 8,
    /* A restarted follower is down for half of that stage, so that a leader's backoff has grown. */
    DOWN_ELECTIONS = STAY_ELECTIONS / 2,
    /* A removal takes one or two round trips, and so does a read. */
    REMOVAL_READS = 8,
    /* The leader gives up a transfer after one timeout (D 3.10); the second is for the election. */
    TRANSFER_ELECTIONS = 2,
    /* These last for 8 packets and syncs in a row, which is more than a transfer takes. */
    TRANSFER_PROPOSALS = 16
};

/* Slow clocks and their timers take longer by up to `drift` per mille. */
static uint64_t elections_us(const struct cluster *c, uint32_t count) {
    enum { PER_MILLE = 1000 };
    return count * schedule_longest_election_us(c) * (PER_MILLE + c->config.drift) / PER_MILLE;
}

uint64_t goal_election_us(const struct cluster *c) { return elections_us(c, 1); }

uint64_t goal_clients_us(const struct cluster *c) {
    const struct cluster_config *config = &c->config;
    uint64_t retries_us = (uint64_t)SETTLE_RETRIES * config->retry_us;
    return retries_us + (uint64_t)SEARCH_INTERVALS * cluster_count(c) * config->client_us;
}

static uint64_t settle_us(const struct cluster *c) {
    const struct cluster_config *config = &c->config;
    /* An event of the fault phase may still be on its way: its packet was delayed, and its node was
     * paused or blocked by its disk. */
    uint64_t late_us = (uint64_t)config->latency_us_max + config->delay_us_max +
                       config->pause_us_max + config->hang_us_max;
    return elections_us(c, SETTLE_ELECTIONS) + goal_clients_us(c) + late_us;
}

/* ---- the beginnings of the stages ---- */

static void begin_settle(struct cluster *c) {
    c->goal.stage = GOAL_SETTLE;
    c->goal.due_us = c->clock_us + settle_us(c);
}

/* Both writes and their absence can hide a stall. A new entry makes a leader send to every follower,
 * which hides a follower that it has forgotten; only the logs show that. A follower that starves
 * under load catches up as soon as the writes stop. */
static void choose_workload(struct cluster *c) {
    struct goal *g = &c->goal;
    if (c->config.client_us == 0) return;
    if (c->config.liveness_load != 0) {
        FOR_EACH_NODE (id, cluster_ids(c))
            if (liveness_progress(c, id) >= g->load_index)
                g->load_index = liveness_progress(c, id) + 1;
    } else if (c->level >= LEVEL_LOG && choice_take(c->choices, CHOICE_IDLE, 0, 2) != 0) {
        g->is_idle = true;
        cluster_cover(c, COVERAGE_IDLE);
    }
}

void goal_begin(struct cluster *c) {
    struct goal *g = &c->goal;
    *g = (struct goal){.has_stay = choice_take(c->choices, CHOICE_STAY, 0, 2) != 0};
    if ((c->impl->supports & NODE_HAS_TRANSFERS) != 0)
        g->target =
            (node_id)choice_take(c->choices, CHOICE_FINAL_TRANSFER, 0, cluster_count(c) + 1);
    if (c->level == LEVEL_CALLS) *g = (struct goal){0}; /* Both stages are about roles. */
    g->has_transfer = g->target != 0;
    g->unanswered.number = c->clients[0].number;
    choose_workload(c);
    begin_settle(c);
}

/* A node that acts only on applied configurations may not know yet that it votes, or may refuse to
 * start an election while a change waits for its state machine. */
static node_set find_unapplied(const struct cluster *c, node_set nodes) {
    node_set unapplied = 0;
    if ((c->impl->supports & NODE_APPLIES_MEMBERS) == 0) return 0;
    FOR_EACH_NODE (id, nodes) {
        struct node_members acting = cluster_members(c, id), latest = active_members_latest(c, id);
        if (memcmp(&acting, &latest, sizeof acting) != 0) unapplied |= node_bit(id);
    }
    return unapplied;
}

/* Only a voter of the live quorum can win, so another one replaces an unsuitable target. A node with
 * a full log cannot append the no-op of its term, so the logs must be at most half full. Returns 0 if
 * no transfer can be required. */
static node_id find_target(const struct cluster *c) {
    const struct goal *g = &c->goal;
    const struct node_view *v = cluster_view(c, g->leader);
    struct node_members m = cluster_members(c, g->leader);
    node_set eligible = m.voters & c->live_quorum & cluster_electors(c) & ~node_bit(g->leader);
    eligible &= ~find_unapplied(c, eligible);
    if (eligible == 0 || v->last - v->snapshot.index >= c->log_max[g->leader] / 2) return 0;
    return node_set_has(eligible, g->target) ? g->target : node_set_first(eligible);
}

/* The next stage waits for another quiet time. */
static void settle_again(struct cluster *c) {
    c->goal.has_settled = false;
    begin_settle(c);
}

static void begin_transfer(struct cluster *c) {
    struct goal *g = &c->goal;
    g->target = g->has_transfer ? find_target(c) : 0;
    g->has_transfer = g->is_asked = false;
    g->stage = g->target != 0 ? GOAL_TRANSFER : GOAL_REACHED;
    if (g->target == 0 && g->removals_left != 0) begin_settle(c);
    if (g->target == 0) return;
    g->due_us = c->clock_us + elections_us(c, TRANSFER_ELECTIONS);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

static bool has_reads(const struct cluster *c) {
    return (c->impl->supports & NODE_HAS_READS) != 0 && cluster_has_clients(c);
}

/* Clients read where they have written, at the leader. While the leader stays, each member therefore
 * gets one read. */
static void begin_stay(struct cluster *c) {
    struct goal *g = &c->goal;
    g->stage = GOAL_STAY;
    g->due_us = c->clock_us + elections_us(c, STAY_ELECTIONS);
    g->is_asked = false;
    g->restarted = g->to_restart != 0 ? maintenance_find_follower(c) : 0;
    schedule_again(c, 0, EVENT_FAULT, 0);
    if (g->restarted != 0) schedule_again(c, 0, EVENT_OPERATOR, 0);
    if (!has_reads(c)) return;
    struct node_members m = cluster_members(c, g->leader);
    g->unread = c->live_quorum & node_members_all(&m) & ~node_bit(g->restarted);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* ---- the ends of the stages ---- */

/* Some nodes only catch up once the writes stop, for example because each new snapshot restarts
 * their transfer. The load therefore ends only when all have advanced. Settling then gets its full
 * time again. */
static bool awaits_load(struct cluster *c) {
    if (c->goal.load_index == 0) return false;
    node_set members = liveness_members(c);
    if (members == 0 || liveness_behind_load(c, members) != 0) return true;
    c->goal.load_index = 0;
    begin_settle(c);
    return false;
}

/* The leader gets one read after the other during a removal, so that one is pending when the quorum
 * changes. */
static void read_during_removal(struct cluster *c) {
    struct goal *g = &c->goal;
    if (g->reads_left == 0 || !maintenance_is_removing(c)) return;
    g->reads_left--;
    g->unread = node_bit(g->leader);
    g->quiet_us = c->clock_us + elections_us(c, STAY_ELECTIONS);
    schedule_again(c, 0, EVENT_OPERATOR, c->config.latency_us_min / 2);
}

/* The wait ends with the read, or when the check `read-completion` has had its time. */
static bool awaits_read(struct cluster *c) {
    struct goal *g = &c->goal;
    for (uint32_t i = 0; c->record.has_answers && i < c->effects.read_count; i++)
        if (c->effects.reads[i].handle == g->read) g->read = 0;
    if (g->unread == 0 && g->read == 0) read_during_removal(c);
    return (g->unread != 0 || g->read != 0) && c->clock_us <= g->quiet_us;
}

/* The later stages forbid any unexpected election. Before them, the operator shuts down removed
 * nodes, and the live quorum must remain converged for one timeout, in which every timer that was
 * set before it converged expires. */
static void begin_quiet_time(struct cluster *c) {
    /* Followers time out until a heartbeat that a fault has delayed is sent. */
    const struct process *leader = &c->processes[cluster_leader(c, c->live_quorum)];
    if (leader->is_timer_late && leader->timer != NODE_TIMER_KEEP) return;
    c->goal.has_settled = true;
    c->goal.read = c->goal.reads_left = 0;
    c->goal.quiet_us = c->clock_us + elections_us(c, 1);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* A node may carry out a membership change in several steps, between which the cluster converges. A
 * step after the operator's tick can remove a node, which then needs another tick and quiet time. */
static bool has_unretired_node(const struct cluster *c) {
    return c->clock_us >= c->goal.quiet_us && (c->live_quorum & ~liveness_members(c)) != 0;
}

/* A change that the leader has yet to apply may remove a follower, or the leader itself. */
static bool has_unapplied_change(const struct cluster *c) {
    return c->has_changed && c->clock_us >= c->goal.quiet_us &&
           find_unapplied(c, node_bit(cluster_leader(c, c->live_quorum))) != 0;
}

/* A pre-vote changes no term, so a node whose timer has expired in the quiet time still counts as
 * converged. It gets one more timeout to follow its leader again; after that, `stability` reports it. */
static bool has_quiet_time_ended(const struct cluster *c) {
    if (c->clock_us < c->goal.quiet_us) return false;
    FOR_EACH_NODE (id, c->live_quorum)
        if (cluster_view(c, id)->role == NODE_PRECANDIDATE)
            return c->clock_us >= c->goal.quiet_us + elections_us(c, 1);
    return true;
}

static void count_unanswered(struct cluster *c) {
    struct unanswered *u = &c->goal.unanswered;
    if (c->clients[0].has_written) {
        *u = (struct unanswered){.number = c->clients[0].number};
        return;
    }
    for (const struct fact *f = c->record.facts; f < c->record.facts + c->record.fact_count; f++) {
        if (f->type != FACT_APPLY || f->u.applied.entry.type != NODE_COMMAND) continue;
        uint64_t command = f->u.applied.entry.command;
        if (client_of(command) != 0 || number_of(command) <= u->number) continue;
        u->number = number_of(command);
        if (__builtin_popcountll(++u->count) != 1) continue;
        u->older_index = u->newer_index;
        u->newer_index = f->u.applied.index;
    }
}

static bool is_removal_next(const struct goal *g) {
    return g->removals_left != 0 && !g->has_stay && !g->has_transfer;
}

/* A sole voter may have no timer, so that the quiet time has lasted until the limit. */
static void plan_removal(struct cluster *c) {
    begin_settle(c);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

static void advance_settle(struct cluster *c) {
    struct goal *g = &c->goal;
    count_unanswered(c);
    /* The operator intervenes only at the limit, so that it cannot hide a stall that the nodes
     * should have ended by themselves in that time. */
    if (c->clock_us > g->due_us && liveness_is_blocked(c)) {
        begin_settle(c);
        schedule_again(c, 0, EVENT_OPERATOR, 0);
    }
    if (awaits_load(c) || awaits_read(c) || !liveness_has_converged(c)) return;
    if (!g->has_stay && !g->has_transfer && g->removals_left == 0) {
        g->stage = GOAL_REACHED;
    } else if (!g->has_settled || has_unretired_node(c) || has_unapplied_change(c)) {
        begin_quiet_time(c);
    } else if (has_quiet_time_ended(c)) {
        g->leader = cluster_leader(c, c->live_quorum);
        g->term = cluster_view(c, g->leader)->term;
        if (is_removal_next(g)) plan_removal(c);
        else if (g->has_stay) begin_stay(c);
        else begin_transfer(c);
    }
}

static void advance_stay(struct cluster *c) {
    if (c->clock_us <= c->goal.due_us) return;
    cluster_cover(c, COVERAGE_STAY);
    c->goal.has_stay = false;
    if (c->goal.restarted != 0) settle_again(c);
    else begin_transfer(c);
}

/* As soon as the target has won, it gets a read, before it has committed an entry of its term. It must
 * keep that read or refuse it (D 6.4). */
static void advance_transfer(struct cluster *c) {
    struct goal *g = &c->goal;
    if (!g->is_asked || cluster_view(c, g->target)->role != NODE_LEADER) return;
    cluster_cover(c, COVERAGE_FINAL_TRANSFER);
    if (g->removals_left != 0) settle_again(c);
    else begin_settle(c);
    if (!has_reads(c)) return;
    g->unread = node_bit(g->target);
    g->quiet_us = c->clock_us + elections_us(c, STAY_ELECTIONS);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

void goal_advance(struct cluster *c) {
    switch (c->goal.stage) {
    case GOAL_SETTLE: advance_settle(c); return;
    case GOAL_STAY: advance_stay(c); return;
    case GOAL_TRANSFER: advance_transfer(c); return;
    case GOAL_REACHED: return;
    }
    assert(false);
}

/* ---- ticks ---- */

/* In this phase every packet and every sync takes its shortest time. Two commands arrive in the time
 * of one of each. */
static void schedule_proposal(struct cluster *c) {
    uint64_t trip_us = (uint64_t)c->config.latency_us_min + c->config.sync_us_min;
    schedule_event(c, 0, EVENT_OPERATOR, trip_us / 2);
}

/* A leader may refuse a target that it believes to be behind, so the request waits for its match
 * index, if the node reveals that. */
static void request_transfer(struct cluster *c) {
    struct goal *g = &c->goal;
    const struct node_view *v = cluster_view(c, g->leader);
    const void *node = cluster_node(c, g->leader);
    if (v->role != NODE_LEADER) return; /* The check `stability` reports that. */
    bool reveals_match = node_level(c->impl) >= LEVEL_REPLICATION;
    if (reveals_match && c->impl->progress(node, g->target).match < v->last) {
        schedule_event(c, 0, EVENT_OPERATOR, c->config.heartbeat_us);
        return;
    }
    struct action transfer = {.type = ACTION_TRANSFER, .source = g->leader, .node = g->target};
    g->is_asked = true;
    g->due_us = c->clock_us + elections_us(c, TRANSFER_ELECTIONS);
    g->is_refused = action_perform(c, &transfer) == ACTION_OK && c->effects.refused;
    if (!cluster_has_clients(c)) return;
    g->proposals_left = TRANSFER_PROPOSALS;
    schedule_proposal(c);
}

/* "The prior leader stops accepting new client requests" (D 3.10). If it does not, the target falls
 * behind again and loses its election. */
static void propose_in_transfer(struct cluster *c) {
    struct goal *g = &c->goal;
    if (g->proposals_left == 0 || cluster_view(c, g->leader)->role != NODE_LEADER) return;
    struct action proposal = {.type = ACTION_PROPOSE, .node = g->leader};
    proposal.u.request.command = command_of(0, ++c->clients[0].number);
    if (--g->proposals_left > 0) schedule_proposal(c);
    action_perform(c, &proposal);
}

static void request_read(struct cluster *c) {
    struct goal *g = &c->goal;
    struct action read = {.type = ACTION_READ, .node = node_set_first(g->unread)};
    read.u.request.command = command_of(0, ++c->clients[0].number);
    g->unread &= ~node_bit(read.node);
    if (g->stage == GOAL_SETTLE) g->read = read.u.request.command;
    if (g->unread != 0) schedule_event(c, 0, EVENT_OPERATOR, c->config.latency_us_max);
    action_perform(c, &read);
}

/* A task of the leader may still wait for a reply that was lost while the follower was down. A real
 * network would reset that connection, and this one does not. Such a follower therefore returns only
 * after the stage, when it may start an election. */
static void restart_follower(struct cluster *c) {
    uint32_t down = node_has_tasks(c->impl) ? STAY_ELECTIONS + 1 : DOWN_ELECTIONS;
    c->goal.is_asked = true;
    if (c->goal.unread != 0) schedule_event(c, 0, EVENT_OPERATOR, 0);
    maintenance_restart(c, elections_us(c, down));
}

static void remove_voter(struct cluster *c) {
    struct goal *g = &c->goal;
    g->is_removal_due = false;
    if (!c->processes[g->leader].is_alive || !maintenance_remove(c)) {
        g->removals_left = 0;
        return;
    }
    g->removals_left--;
    g->reads_left = has_reads(c) ? REMOVAL_READS : 0;
    g->quiet_us = c->clock_us + elections_us(c, STAY_ELECTIONS);
    settle_again(c);
}

/* The first read comes just before the request, because most leaders act on a change at once. */
static void begin_removal(struct cluster *c) {
    c->goal.is_removal_due = true;
    schedule_again(c, 0, EVENT_OPERATOR, 0);
    if (!has_reads(c)) return;
    c->goal.unread = node_bit(c->goal.leader);
    request_read(c);
}

/* A live quorum that was disturbed since it converged needs another quiet time. */
static void intervene(struct cluster *c) {
    struct goal *g = &c->goal;
    liveness_unblock(c);
    bool is_quiet = g->has_settled && c->clock_us >= g->quiet_us;
    if (!liveness_has_converged(c)) g->has_settled = false;
    else if (!is_quiet || !is_removal_next(g)) liveness_retire_others(c);
    else if (g->leader == cluster_leader(c, c->live_quorum)) begin_removal(c);
}

void goal_operator_tick(struct cluster *c) {
    const struct goal *g = &c->goal;
    if (g->stage == GOAL_TRANSFER && !g->is_asked) request_transfer(c);
    else if (g->stage == GOAL_TRANSFER) propose_in_transfer(c);
    else if (g->stage == GOAL_STAY && g->restarted != 0 && !g->is_asked) restart_follower(c);
    else if (g->is_removal_due) remove_voter(c);
    else if (g->unread != 0) request_read(c);
    else if (g->stage == GOAL_SETTLE) intervene(c);
}

/* Raft measures time only with monotonic clocks, so a jump of a wall clock must not depose a leader.
 * The ticks also happen without jumps, so that a seed has the same events with and without them. */
void goal_fault_tick(struct cluster *c) {
    if (c->goal.stage != GOAL_STAY) return;
    fault_move_wall(c);
    schedule_event(c, 0, EVENT_FAULT, c->config.heartbeat_us);
}
