/* goal.c - the stages of the liveness phase. */
#include "goal.h"

#include <assert.h>

#include "command.h"
#include "fault.h"
#include "liveness.h"
#include "perform.h"
#include "schedule.h"

/* How long the liveness phase may take. The live quorum must settle within this many of the longest
 * election timeouts and of the times after which clients retry: for a session, a command and a
 * read. The first number is high because a node with an outdated configuration and no pre-vote may
 * start elections again and again, and depose the only node that can win. In one such run, the
 * latter had a chance of 7 % in each timeout. It then needs more than 120 timeouts in 0.02 % of the
 * cases, which is too often, and more than 360 in none that will ever run. */
enum { SETTLE_ELECTIONS = 360, SETTLE_RETRIES = 4 };
/* A client asks the nodes in turn, and may need this many of its intervals for each node until it has
 * found the leader and got its reply. */
enum { SEARCH_INTERVALS = 20 };
/* The number of longest election timeouts through which a leader must stay, and within which it
 * must transfer leadership. */
enum { STAY_ELECTIONS = 8, TRANSFER_ELECTIONS = 2 };
/* The commands that the old leader gets during a transfer: see schedule_proposal(). */
enum { TRANSFER_PROPOSALS = 16 };

/* Slow clocks and their timers take longer by up to `drift` per mille. */
static uint64_t elections_us(const struct cluster *c, uint32_t count) {
    enum { PER_MILLE = 1000 };
    return count * schedule_longest_election_us(c) * (PER_MILLE + c->config.drift) / PER_MILLE;
}

/* The longest delay of an event from before the liveness phase: its node was paused or blocked by its
 * disk, or its packet was delayed. */
static uint64_t lateness_us(const struct cluster *c) {
    return (uint64_t)c->config.pause_us_max + c->config.hang_us_max + c->config.delay_us_max +
           c->config.latency_us_max;
}

static void begin_settle(struct cluster *c) {
    uint64_t search_us = (uint64_t)SEARCH_INTERVALS * cluster_count(c) * c->config.client_us;
    c->goal.stage = GOAL_SETTLE;
    c->goal.due_us = c->clock_us + elections_us(c, SETTLE_ELECTIONS >> c->limit_halvings) +
                     (uint64_t)SETTLE_RETRIES * c->config.retry_us + search_us + lateness_us(c);
}

static uint64_t highest_commit(const struct cluster *c) {
    uint64_t commit = 0;
    for (node_id id = 1; id <= cluster_count(c); id++)
        if (cluster_progress(c, id) > commit) commit = cluster_progress(c, id);
    return commit;
}

void goal_begin(struct cluster *c) {
    struct goal *g = &c->goal;
    bool has_transfers = (c->impl->supports & NODE_HAS_TRANSFERS) != 0;
    *g = (struct goal){0};
    g->has_stay = choice_take(c->choices, CHOICE_STAY, 0, 2) != 0;
    if (has_transfers)
        g->target =
            (node_id)choice_take(c->choices, CHOICE_FINAL_TRANSFER, 0, cluster_count(c) + 1);
    if (c->level == LEVEL_CALLS) *g = (struct goal){0}; /* Both stages are about roles. */
    g->has_transfer = g->target != 0;
    if (c->config.liveness_load != 0 && c->config.client_us != 0)
        g->load_index = highest_commit(c) + 1;
    /* A new entry makes a leader send to every follower, which hides a follower that it has forgotten.
     * Only the logs show that. */
    else if (c->config.client_us != 0 && c->level >= LEVEL_LOG)
        g->is_idle = choice_take(c->choices, CHOICE_IDLE, 0, 2) != 0;
    if (g->is_idle) cluster_cover(c, COVERAGE_IDLE);
    begin_settle(c);
}

/* The target of the transfer; 0: none. The target must be a voter in the live quorum; otherwise another
 * such voter takes its place. The logs must have room for the no-op of the new leader. */
static node_id find_target(const struct cluster *c) {
    const struct goal *g = &c->goal;
    struct node_members m;
    c->impl->members(cluster_node_const(c, g->leader), &m);
    node_set able = m.voters & c->live_quorum & cluster_electors(c) & ~node_bit(g->leader);
    const struct node_view *v = cluster_view(c, g->leader);
    if (able == 0 || v->last - v->snapshot.index >= c->log_max[g->leader] / 2) return 0;
    return able >> g->target & 1 ? g->target : node_set_first(able);
}

static void begin_transfer(struct cluster *c) {
    struct goal *g = &c->goal;
    g->target = g->has_transfer ? find_target(c) : 0;
    g->has_stay = g->has_transfer = false;
    g->stage = g->target != 0 ? GOAL_TRANSFER : GOAL_REACHED;
    if (g->target == 0) return;
    g->due_us = c->clock_us + elections_us(c, TRANSFER_ELECTIONS);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

static bool has_reads(const struct cluster *c) {
    return (c->impl->supports & NODE_HAS_READS) != 0 && cluster_has_clients(c);
}

static void begin_stay(struct cluster *c) {
    struct goal *g = &c->goal;
    g->leader = cluster_leader(c, c->live_quorum);
    g->term = cluster_view(c, g->leader)->term;
    if (!g->has_stay) {
        begin_transfer(c);
        return;
    }
    g->stage = GOAL_STAY;
    g->due_us = c->clock_us + elections_us(c, STAY_ELECTIONS);
    schedule_again(c, 0, EVENT_FAULT, 0);
    if (!has_reads(c)) return;
    struct node_members m;
    c->impl->members(cluster_node_const(c, g->leader), &m);
    g->unread = c->live_quorum & node_members_all(&m);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* The target has just won, so it gets a read before it has committed an entry of its term. It must
 * keep that read or refuse it (D 6.4). */
static void end_transfer(struct cluster *c) {
    struct goal *g = &c->goal;
    cluster_cover(c, COVERAGE_FINAL_TRANSFER);
    begin_settle(c);
    if (!has_reads(c)) return;
    g->unread = node_bit(g->target);
    g->quiet_us = c->clock_us + elections_us(c, STAY_ELECTIONS);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* The wait ends with the read, or when the check `read-completion` has had its time. */
static bool awaits_read(struct cluster *c) {
    struct goal *g = &c->goal;
    for (uint32_t i = 0; c->record.has_answers && i < c->effects.read_count; i++)
        if (c->effects.reads[i].handle == g->read) g->read = 0;
    return (g->unread != 0 || g->read != 0) && c->clock_us <= g->quiet_us;
}

/* Some nodes only catch up once the writes stop, for example because each new snapshot restarts
 * their transfer. The load therefore ends only when all have advanced. Settling then gets its full
 * time again. */
static void handle_load(struct cluster *c) {
    node_set members = cluster_live_members(c);
    if (members == 0 || cluster_behind_load(c, members) != 0) return;
    c->goal.load_index = 0;
    begin_settle(c);
}

/* A live quorum that has settled goes on to the next stage only after a quiet time, in which
 * removed nodes are shut down and late packets arrive. */
static void handle_settle(struct cluster *c) {
    struct goal *g = &c->goal;
    if (c->clock_us > g->due_us && liveness_is_blocked(c)) {
        begin_settle(c);
        schedule_again(c, 0, EVENT_OPERATOR, 0); /* See goal_occasion(). */
    }
    if (g->load_index != 0) handle_load(c);
    if (g->load_index != 0 || awaits_read(c) || !liveness_has_converged(c)) return;
    bool has_more = g->has_stay || g->has_transfer;
    if (!has_more) {
        g->stage = GOAL_REACHED;
        return;
    }
    if (!g->has_settled) {
        /* Followers time out until a heartbeat that a fault has delayed is sent. */
        const struct process *leader = &c->processes[cluster_leader(c, c->live_quorum)];
        if (leader->is_timer_late && leader->timer != NODE_TIMER_KEEP) return;
        g->has_settled = true;
        g->quiet_us = c->clock_us + elections_us(c, 1);
        schedule_again(c, 0, EVENT_OPERATOR, 0);
    } else if (c->clock_us >= g->quiet_us) {
        begin_stay(c);
    }
}

void goal_advance(struct cluster *c) {
    struct goal *g = &c->goal;
    switch (g->stage) {
    case GOAL_SETTLE: handle_settle(c); return;
    case GOAL_STAY:
        if (c->clock_us <= g->due_us) return;
        cluster_cover(c, COVERAGE_STAY);
        begin_transfer(c);
        return;
    case GOAL_TRANSFER:
        if (g->is_asked && cluster_view(c, g->target)->role == NODE_LEADER) end_transfer(c);
        return;
    case GOAL_REACHED: return;
    }
    assert(false);
}

/* In this phase every packet and every sync takes its shortest time, and a transfer takes a few of
 * each. Two commands arrive in the time of one of each. */
static void schedule_proposal(struct cluster *c) {
    uint64_t trip_us = (uint64_t)c->config.latency_us_min + c->config.sync_us_min;
    schedule_event(c, 0, EVENT_OPERATOR, trip_us / 2);
}

static void ask_for_transfer(struct cluster *c) {
    struct goal *g = &c->goal;
    const struct node_view *v = cluster_view(c, g->leader);
    const void *node = cluster_node_const(c, g->leader);
    if (v->role != NODE_LEADER) return; /* The check `stability` reports that. */
    bool reveals_match = c->impl->host == NULL || c->impl->host->level >= LEVEL_REPLICATION;
    if (reveals_match && c->impl->progress(node, g->target).match < v->last) {
        schedule_event(c, 0, EVENT_OPERATOR, c->config.heartbeat_us);
        return;
    }
    struct action transfer = {.type = ACTION_TRANSFER, .source = g->leader, .node = g->target};
    g->is_asked = true;
    g->due_us = c->clock_us + elections_us(c, TRANSFER_ELECTIONS);
    g->is_refused = action_perform(c, &transfer) && c->effects.refused;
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

/* Clients read where they have written, at the leader. While the leader stays, each member therefore
 * gets one read. They come one by one, because an event has room for only one step. */
static void ask_for_read(struct cluster *c) {
    struct goal *g = &c->goal;
    struct action read = {.type = ACTION_READ, .node = node_set_first(g->unread)};
    read.u.request.command = command_of(0, ++c->clients[0].number);
    g->unread &= g->unread - 1;
    if (g->stage == GOAL_SETTLE) g->read = read.u.request.command;
    if (g->unread != 0) schedule_event(c, 0, EVENT_OPERATOR, c->config.latency_us_max);
    action_perform(c, &read);
}

/* Raft measures time only with monotonic clocks, so a jump of a wall clock must not depose a leader.
 * The ticks also happen without jumps, so that a seed has the same events with and without them. */
void goal_tick(struct cluster *c) {
    if (c->goal.stage != GOAL_STAY) return;
    fault_move_wall(c);
    schedule_event(c, 0, EVENT_FAULT, c->config.heartbeat_us);
}

void goal_occasion(struct cluster *c) {
    struct goal *g = &c->goal;
    if (g->stage == GOAL_TRANSFER) {
        if (g->is_asked) propose_in_transfer(c);
        else ask_for_transfer(c);
    } else if (g->unread != 0) {
        ask_for_read(c);
    } else if (g->stage == GOAL_SETTLE) {
        liveness_unblock(c);
        if (liveness_has_converged(c)) liveness_retire_others(c);
        else
            g->has_settled = false; /* A live quorum that was disturbed needs another quiet time. */
    }
}
