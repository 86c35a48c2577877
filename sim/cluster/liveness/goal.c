/* goal.c - the agenda of the liveness phase, the table of its stages, and their order. A step record
 * has room for one step of one node, so a stage cannot send a request while it observes a step. It
 * schedules a tick of the operator, which sends the request. */
#include "goal.h"

#include <assert.h>

#include "cluster/faults/fault.h"
#include "cluster/workload/client.h"
#include "cluster/world/schedule.h"
#include "liveness.h"
#include "stage.h"

constexpr int DEADLINE_US = 60 * 1000 * 1000;

/* Only a node's own deadline reveals a silent connection, and a minute is a common one. */
static uint64_t silence_us(const struct cluster *c) { return c->has_silence ? DEADLINE_US : 0; }

/* ---- the agenda ---- */

/* Both writes and their absence can hide a stall, so some seeds have a load and others have idle
 * clients. A new entry makes a leader send to every follower, even to one that it has forgotten.
 * Only the logs show such a follower, so idle clients need level 2. Conversely, a follower that
 * starves under load catches up as soon as the writes stop. A store does not show how far a node is. */
static void choose_workload(struct cluster *c) {
    struct goal *g = &c->goal;
    if (c->config.client_us == 0 || !c->workload->shows_progress) return;
    if (c->config.liveness_load != 0) {
        FOR_EACH_NODE (id, cluster_ids(c))
            if (liveness_progress(c, id) >= g->load_index)
                g->load_index = liveness_progress(c, id) + 1;
    } else if (c->level >= LEVEL_LOG && choice_take(c->choices, CHOICE_IDLE, 0, 2) != 0) {
        g->is_idle = true;
        cluster_cover(c, COVERAGE_IDLE);
    }
}

static node_id choose_node(struct cluster *c, enum choice_label label) {
    return (node_id)choice_take(c->choices, label, 0, cluster_count(c) + 1);
}

void goal_begin(struct cluster *c) {
    struct goal_agenda agenda = {.has_stay = choice_take(c->choices, CHOICE_STAY, 0, 2) != 0};
    if (node_has(c->impl, HOST_TRANSFERS)) agenda.target = choose_node(c, CHOICE_FINAL_TRANSFER);
    /* Both stages need to know the leader. */
    if (c->level == LEVEL_CALLS) agenda = (struct goal_agenda){0};
    c->goal = (struct goal){.agenda = agenda,
                            .has_stay = agenda.has_stay,
                            .has_transfer = agenda.target != 0,
                            .unanswered.number = c->clients[0].number};
    if (c->has_silence) c->goal.silence_end_us = c->clock_us + silence_us(c);
    choose_workload(c);
    c->goal.stage = c->goal.load_index != 0 ? GOAL_LOAD : GOAL_SETTLE;
    stage_extend(c);
}

/* A leader that is deposed during a membership change must forget that change. A failure to do so
 * shows only if the node leads again, and is asked for another change. True if the present leader
 * is such a node. */
static bool has_abandoned_change(const struct cluster *c) {
    const struct process *p = &c->processes[cluster_leader(c, c->live_quorum)];
    return p->change_term != 0 && p->change_term != p->view.term;
}

static bool can_remove(const struct cluster *c) {
    return node_has(c->impl, HOST_MEMBERSHIP) && c->level >= LEVEL_LOG;
}

/* The first read of a new leader is tested after a transfer. If the node serves reads but has no
 * transfers, a seed that restarts a follower therefore also restarts the leader, so that this read
 * is tested about as often. */
static void choose_rounds(struct cluster *c) {
    struct goal_agenda *agenda = &c->goal.agenda;
    agenda->round_count = choice_take(c->choices, CHOICE_FINAL_ROUNDS, 0, GOAL_ROUNDS_MAX + 1);
    for (uint16_t i = 0; i < agenda->round_count; i++)
        agenda->rounds[i] =
            (enum round_kind)choice_take(c->choices, CHOICE_FINAL_ROUND, i, ROUND_KIND_COUNT);
    if (agenda->round_count != 0) {
        agenda->away = choose_node(c, CHOICE_FINAL_AWAY);
        agenda->has_bursts = choice_take(c->choices, CHOICE_FINAL_BURSTS, 0, 2) != 0;
    } else if (agenda->follower != 0 && stage_has_reads(c) && !node_has(c->impl, HOST_TRANSFERS)) {
        agenda->rounds[agenda->round_count++] = ROUND_RESTART;
    }
}

void goal_choose_maintenance(struct cluster *c) {
    struct goal *g = &c->goal;
    g->agenda.outside = cluster_ids(c) & ~c->live_quorum;
    if (c->level == LEVEL_CALLS) return;
    /* A follower that relays heartbeats is needed by other followers. */
    bool may_restart = node_may_crash(c->impl) && !node_varies(c->impl, HOST_RELAYS);
    if (g->has_stay && may_restart) g->agenda.follower = choose_node(c, CHOICE_FINAL_RESTART);
    if (can_remove(c)) {
        g->agenda.removals =
            choice_take(c->choices, CHOICE_FINAL_REMOVALS, 0, cluster_count(c) + 1);
        if (g->agenda.removals == 0 && has_abandoned_change(c))
            g->agenda.removals = choice_take(c->choices, CHOICE_FINAL_RETURN, 0, 2);
        g->agenda.removes_leader = choice_take(c->choices, CHOICE_FINAL_LEADER_REMOVAL, 0, 2) != 0;
    }
    if (g->has_stay && cluster_has_clients(c)) g->agenda.slow = choose_node(c, CHOICE_FINAL_SLOW);
    choose_rounds(c);
    g->removals_left = g->agenda.removals;
    g->has_leader_removal = g->agenda.removes_leader;
    /* A run has no rounds if a node keeps its links while its disk hangs for ever, because that
     * node could disturb the elections that the rounds cause. */
    g->rounds_left = c->reach == c->live_quorum ? g->agenda.round_count : 0;
}

/* ---- time limits ---- */

/* A limit that is too short gives false positives, while a generous one only costs time in runs
 * that stall. The unit of each constant that ends in _ELECTIONS is the longest election timeout. */
enum {
    /* A client may time out on the request that was pending when the faults ended, and then on its
     * session, its command and its read. */
    SETTLE_RETRIES = 4,
    /* A client that searches for the leader spends 8 of its intervals on each node, and one on a
     * redirect (client.c). The leader may change meanwhile, so this allows for two searches. */
    SEARCH_INTERVALS = 20,
    /* The leader gives up a transfer after one timeout (D 3.10); the second is for the election. */
    TRANSFER_ELECTIONS = 2,
    /* A converged cluster has decided every request, but a library may end one only at a timeout of its
     * own, such as that for a new member that does not catch up. */
    REPLY_ELECTIONS = 100
};

/* Slow clocks and their timers take longer by up to `drift` per mille. */
uint64_t stage_elections_us(const struct cluster *c, uint32_t count) {
    constexpr int PER_MILLE = 1000;
    return count * schedule_longest_election_us(c) * (PER_MILLE + c->config.drift) / PER_MILLE;
}

uint64_t goal_election_us(const struct cluster *c) { return stage_elections_us(c, 1); }

uint64_t goal_clients_us(const struct cluster *c) {
    const struct cluster_config *config = &c->config;
    uint64_t retries_us = (uint64_t)SETTLE_RETRIES * config->retry_us;
    return retries_us + (uint64_t)SEARCH_INTERVALS * cluster_count(c) * config->client_us;
}

uint32_t goal_stable_elections(const struct cluster *c) {
    return c->config.stall_limit != 0 ? c->config.stall_limit : GOAL_STABLE_ELECTIONS;
}

uint32_t goal_deadline_elections(const struct cluster *c) {
    return goal_stable_elections(c) * (GOAL_ELECTIONS / GOAL_STABLE_ELECTIONS);
}

/* An event of the fault phase may still be on its way: its packet was delayed, and its node was paused
 * or blocked by its disk. */
static uint64_t late_us(const struct cluster *c) {
    const struct cluster_config *config = &c->config;
    return (uint64_t)config->latency_us_max + config->delay_us_max + config->pause_us_max +
           config->hang_us_max + silence_us(c);
}

/* A snapshot shows no progress until it is installed, and a follower may need a few of them. */
uint64_t goal_stable_limit_us(const struct cluster *c) {
    constexpr int SNAPSHOTS = 4;
    return stage_elections_us(c, goal_stable_elections(c)) + goal_clients_us(c) + late_us(c) +
           SNAPSHOTS * (config_snapshot_us(&c->config) + c->config.install_us);
}

static uint64_t settle_us(const struct cluster *c) {
    return stage_elections_us(c, goal_deadline_elections(c)) + goal_clients_us(c) + late_us(c);
}

static uint64_t stay_us(const struct cluster *c) { return stage_elections_us(c, STAY_ELECTIONS); }

static uint64_t transfer_us(const struct cluster *c) {
    return stage_elections_us(c, TRANSFER_ELECTIONS);
}

static uint64_t replies_us(const struct cluster *c) {
    return stage_elections_us(c, REPLY_ELECTIONS);
}

/* ---- the order of the stages ---- */

static bool has_stay(const struct cluster *c) { return c->goal.has_stay; }

static bool has_removal(const struct cluster *c) {
    return c->goal.removals_left != 0 || c->goal.has_leader_removal;
}

/* The members outside the live quorum rejoin it before the first round. A member that was sent away
 * during the rounds rejoins it after the last one. */
static bool has_return(const struct cluster *c) {
    const struct goal *g = &c->goal;
    if (g->rounds_left == 0 && g->absent != 0) return true;
    return g->rounds_left + g->rounds_begun != 0 && !g->has_recalled;
}

/* The disturbance of a round may excuse a node from the replies that it owes, so those come
 * first. */
static bool can_begin_round(const struct cluster *c) {
    return c->goal.rounds_left != 0 && !stage_awaits_replies(c);
}

/* A ban on elections is tested only once every timer has expired, which takes a quiet time. */
bool stage_has_more(const struct cluster *c) {
    const struct goal *g = &c->goal;
    return g->has_stay || g->has_transfer || has_removal(c) || has_return(c) ||
           g->rounds_left != 0 || g->no_election_us == UINT64_MAX;
}

static bool is_unsettled(const struct cluster *c) { return !liveness_has_converged(c); }

/* When a stage ends, the first of its rows whose condition holds names the next stage. If none
 * does, GOAL_REPLIES follows if a node owes a reply, and otherwise the goal is reached.
 *
 * The quiet time shares its deadline with the wait for convergence. Otherwise a cluster that is disturbed
 * in every quiet time would never be overdue. */
static const struct transition {
    enum goal_stage from, to;
    bool (*applies)(const struct cluster *c); /* nullptr: always. */
    enum { NEW_DEADLINE, SAME_DEADLINE } deadline;
} transitions[] = {
    /* clang-format off */
    {GOAL_LOAD,       GOAL_SETTLE,     nullptr,                 NEW_DEADLINE},
    {GOAL_SETTLE,     GOAL_QUIET,      stage_has_more,       SAME_DEADLINE},
    {GOAL_QUIET,      GOAL_SETTLE,     is_unsettled,         SAME_DEADLINE},
    {GOAL_QUIET,      GOAL_STAY,       has_stay,             NEW_DEADLINE},
    {GOAL_QUIET,      GOAL_MATCH,      transfer_is_possible, NEW_DEADLINE},
    {GOAL_QUIET,      GOAL_REMOVAL,    has_removal,          NEW_DEADLINE},
    {GOAL_QUIET,      GOAL_RETURN,     has_return,           NEW_DEADLINE},
    {GOAL_QUIET,      GOAL_ROUND,      can_begin_round,      NEW_DEADLINE},
    {GOAL_STAY,       GOAL_SETTLE,     stay_has_disturbance, NEW_DEADLINE},
    {GOAL_STAY,       GOAL_MATCH,      transfer_is_possible, NEW_DEADLINE},
    {GOAL_STAY,       GOAL_SETTLE,     stage_has_more,       NEW_DEADLINE},
    {GOAL_MATCH,      GOAL_TRANSFER,   nullptr,                 NEW_DEADLINE},
    {GOAL_TRANSFER,   GOAL_NEW_LEADER, nullptr,                 NEW_DEADLINE},
    {GOAL_NEW_LEADER, GOAL_QUIET,      stage_has_more,       SAME_DEADLINE},
    {GOAL_REMOVAL,    GOAL_QUIET,      stage_has_more,       SAME_DEADLINE},
    {GOAL_RETURN,     GOAL_SETTLE,     nullptr,                 NEW_DEADLINE},
    {GOAL_ROUND,      GOAL_NEW_LEADER, round_has_equal_logs, NEW_DEADLINE},
    {GOAL_ROUND,      GOAL_SETTLE,     nullptr,                 NEW_DEADLINE},
    {GOAL_REPLIES,    GOAL_REACHED,    stage_awaits_replies, SAME_DEADLINE},
    {GOAL_REPLIES,    GOAL_SETTLE,     stage_has_more,       NEW_DEADLINE},
    /* clang-format on */
};

static struct transition find_transition(const struct cluster *c) {
    for (size_t i = 0; i < sizeof transitions / sizeof transitions[0]; i++) {
        const struct transition *t = &transitions[i];
        if (t->from == c->goal.stage && (t->applies == nullptr || t->applies(c))) return *t;
    }
    return (struct transition){.to = stage_awaits_replies(c) ? GOAL_REPLIES : GOAL_REACHED};
}

/* ---- the stages ---- */

static void recall(struct cluster *c) {
    if (!c->goal.has_recalled) c->goal.absent |= return_find_outside(c);
    c->goal.has_recalled = true;
    return_begin(c);
}

static const struct stage {
    void (*begin)(struct cluster *c);         /* nullptr: there is nothing to prepare. */
    void (*observe)(struct cluster *c);       /* Follows each step; may be nullptr. */
    void (*tick)(struct cluster *c);          /* Acts as the operator; may be nullptr. */
    bool (*is_done)(const struct cluster *c); /* nullptr: a tick ends the stage. */
    void (*end)(struct cluster *c); /* Precedes the choice of the next stage; may be nullptr. */
    uint64_t (*limit_us)(const struct cluster *c);
    /* The finding for a missed deadline; MESSAGE_COUNT: the stage just ends at its deadline. */
    enum message_id overdue;
} stages[GOAL_REACHED] = {
    /* clang-format off */
    [GOAL_LOAD]       = {nullptr,             load_observe,    settle_tick,   load_is_done,
                         nullptr,             settle_us,       MESSAGE_NOT_CONVERGED},
    [GOAL_SETTLE]     = {nullptr,             settle_observe,  settle_tick,   settle_is_done,
                         nullptr,             settle_us,       MESSAGE_NOT_CONVERGED},
    [GOAL_QUIET]      = {quiet_begin,      quiet_observe,   quiet_tick,    quiet_is_done,
                         quiet_end,        settle_us,       MESSAGE_NOT_CONVERGED},
    [GOAL_STAY]       = {stay_begin,       nullptr,            stay_tick,     stay_is_done,
                         stay_end,         stay_us,         MESSAGE_COUNT},
    [GOAL_MATCH]      = {match_begin,      nullptr,            match_tick,    nullptr,
                         nullptr,             transfer_us,     MESSAGE_MATCH_UNKNOWN},
    [GOAL_TRANSFER]   = {transfer_begin,   nullptr,            transfer_tick, transfer_is_done,
                         transfer_end,     transfer_us,     MESSAGE_TRANSFER_TIMED_OUT},
    [GOAL_NEW_LEADER] = {new_leader_begin, settle_observe,  settle_tick,   settle_is_done,
                         nullptr,             settle_us,       MESSAGE_NOT_CONVERGED},
    [GOAL_REMOVAL]    = {removal_begin,    removal_observe, removal_tick,  removal_is_done,
                         removal_end,      settle_us,       MESSAGE_REMOVAL_NOT_MADE},
    [GOAL_RETURN]     = {recall,           nullptr,            return_tick,   return_is_done,
                         nullptr,             settle_us,       MESSAGE_NOT_CONVERGED},
    [GOAL_ROUND]      = {round_begin,      round_observe,   round_tick,    round_is_done,
                         nullptr,             settle_us,       MESSAGE_NOT_CONVERGED},
    [GOAL_REPLIES]    = {nullptr,             nullptr,            nullptr,          replies_is_done,
                         replies_end,      replies_us,      MESSAGE_COUNT},
    /* clang-format on */
};

static const struct stage *stage_of(const struct cluster *c) {
    assert(c->goal.stage < GOAL_REACHED);
    return &stages[c->goal.stage];
}

void stage_extend(struct cluster *c) { c->goal.due_us = c->clock_us + stage_of(c)->limit_us(c); }

uint64_t stage_elapsed_us(const struct cluster *c) {
    return c->clock_us + stage_of(c)->limit_us(c) - c->goal.due_us;
}

/* No-ops may never stop coming, so the members must commit those that the leader has now. That is required
 * before the final requests, which could repair a stall, and again after them. */
static bool require_noops(struct cluster *c) {
    const node_id leader = cluster_leader(c, c->live_quorum);
    const struct node_view *v = cluster_view(c, leader);
    if (c->level < LEVEL_LOG || leader == 0 || c->goal.noop_index != 0 ||
        liveness_final_entry(c, leader) == v->last)
        return false;
    c->goal.noop_index = v->last;
    c->goal.noop_term = v->term;
    return true;
}

/* A cluster that serves nobody breaks no rule, so a pass needs successes. They come last, because a write can
 * end a stall, and any stage can break a node. Returns false if none is left to wait for. */
static bool require_successes(struct cluster *c) {
    struct goal *g = &c->goal;
    /* Only the final reads show whether the nodes of a store have converged. */
    const bool is_of_store = c->kv_history.last != 0 || !node_takes_commands(c->impl);
    const bool is_required = c->config.final_requests != 0 || (c->is_scripted && is_of_store);
    if (!is_required || goal_has_final_requests(g)) return false;
    g->no_election_us = g->read = g->noop_index = 0;
    g->unanswered = (struct unanswered){.number = c->clients[0].number};
    client_begin_final_requests(c);
    return true;
}

void stage_end(struct cluster *c) {
    if (stage_of(c)->end != nullptr) stage_of(c)->end(c);
    struct transition t = find_transition(c);
    if (t.to == GOAL_REACHED && !c->goal.has_missed_replies &&
        (require_noops(c) || require_successes(c)))
        t = (struct transition){.to = GOAL_SETTLE};
    c->goal.stage = t.to;
    if (t.to == GOAL_REACHED) return;
    if (t.deadline == NEW_DEADLINE) {
        stage_extend(c);
        c->goal.established.count = 0;
    }
    if (stage_of(c)->begin != nullptr) stage_of(c)->begin(c);
}

void goal_advance(struct cluster *c) {
    if (c->goal.stage == GOAL_REACHED) return;
    const struct stage *stage = stage_of(c);
    if (stage->observe != nullptr) stage->observe(c);
    if (stage->is_done == nullptr || !stage->is_done(c)) return;
    stage_end(c);
    if (c->goal.stage == GOAL_SETTLE) goal_advance(c); /* It may have converged already. */
}

/* A scenario without final requests gets them here, or it could pass without any success. */
void goal_skip_stages(struct cluster *c) {
    struct goal *g = &c->goal;
    g->stage = GOAL_SETTLE;
    g->unread = g->load_index = g->final.first = 0;
    c->clients[0].has_read = false;
    c->config.final_requests = 1;
    require_successes(c);
    stage_extend(c);
}

void goal_operator_tick(struct cluster *c) {
    if (c->goal.stage != GOAL_REACHED && stage_of(c)->tick != nullptr) stage_of(c)->tick(c);
}

/* Raft measures time only with monotonic clocks, so a jump of a wall clock must not depose a leader.
 * The ticks also happen without jumps, so that a seed has the same events with and without them. */
void goal_fault_tick(struct cluster *c) {
    if (c->goal.stage != GOAL_STAY) return;
    fault_move_wall(c);
    schedule_event(c, 0, EVENT_FAULT, c->config.heartbeat_us);
}

enum message_id goal_overdue_message(const struct cluster *c) {
    bool is_settling = c->goal.stage == GOAL_REMOVAL && !goal_awaits_only_removal(c);
    return is_settling ? MESSAGE_NOT_CONVERGED : stage_of(c)->overdue;
}

bool goal_awaits_only_removal(const struct cluster *c) {
    return c->goal.stage == GOAL_REMOVAL && removal_is_outstanding(c) && liveness_has_converged(c);
}
