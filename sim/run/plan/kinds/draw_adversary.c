/* draw_adversary.c - the kinds of the profile `adversary`, whose fault phase consists of moves or of
 * rounds (cluster/adversary/adversary.h). Each seed has its own weights of moves, and lacks some of them. */
#include "node/catalog/node_facts.h"
#include "run/plan/draw.h"

/* A seed has one of these probabilities for each label, in percent. */
struct rate {
    enum choice_label label;
    uint8_t levels[CHOICE_LEVELS];
};

static const struct rate move_rates[] = {
    {CHOICE_MOVE_WAIT, {0, 1, 2, 5}},
    {CHOICE_MOVE_ELECT, {10, 18, 18, 36}},
    {CHOICE_MOVE_STAND, {0, 5, 5, 15}},
    {CHOICE_MOVE_WRITE, {30, 30, 30, 60}},
    {CHOICE_MOVE_FORWARD, {0, 10, 30, 90}},
    {CHOICE_MOVE_HEARTBEAT, {15, 30, 30, 60}},
    {CHOICE_MOVE_READ, {0, 5, 15, 45}},
    {CHOICE_MOVE_SESSIONS, {0, 5, 5, 25}},
    {CHOICE_MOVE_CHANGE, {0, 5, 30, 90}},
    {CHOICE_MOVE_TRANSFER, {0, 8, 16, 40}},
    {CHOICE_MOVE_COMPACT, {5, 20, 40, 80}},
    {CHOICE_MOVE_RESTART, {0, 10, 10, 30}},
    {CHOICE_CHALLENGE, {0, 5, 15, 50}},
    {CHOICE_BURST, {0, 30, 55, 80}},
    {CHOICE_PREFER, {40, 40, 80, 80}},
    {CHOICE_NEW_PREFERRED, {0, 100, 100, 100}},
    {CHOICE_STOP_AT_RARE, {20, 40, 70, 70}},
    {CHOICE_STOP_AT_COMMON, {0, 0, 5, 20}},
    {CHOICE_SLOW_DISK, {0, 0, 5, 25}},
    {CHOICE_HOLD_PACKET, {0, 0, 2, 10}},
    {CHOICE_HOLD_LEFTOVER, {0, 0, 10, 50}},
    {CHOICE_OUTLIVE, {0, 0, 10, 40}},
    {CHOICE_LATE_TRANSFER, {0, 0, 15, 50}},
    {CHOICE_REPEAT_REPLY, {0, 0, 10, 40}},
    {CHOICE_END_AFTER_LATE, {0, 0, 0, 40}},
    {CHOICE_SPLIT, {0, 0, 10, 90}},
    {CHOICE_SPLIT_SYNCS, {0, 5, 20, 70}},
    {CHOICE_SPLIT_POINT, {0, 5, 20, 70}},
    {CHOICE_SPLIT_WRITES, {0, 0, 3, 15}},
    {CHOICE_SPLIT_CHANGE, {0, 20, 50, 90}},
    {CHOICE_ELECT_SURVIVOR, {0, 50, 90, 90}},
    {CHOICE_FEW_VOTERS, {0, 10, 30, 100}},
    {CHOICE_LINGER, {0, 0, 15, 40}},
    /* A delayed task lets time pass, in which leaders lose their leases and followers time out. */
    {CHOICE_STALL, {0, 0, 3, 15}},
};

/* Each of the two kinds with rounds has these rates, and those of one of the next two tables. */
static const struct rate round_rates[] = {
    {CHOICE_ROUND_MUTE, {0, 0, 10, 40}},   {CHOICE_ROUND_OUTAGE, {0, 0, 5, 20}},
    {CHOICE_ROUND_CRASH, {0, 0, 15, 40}},  {CHOICE_ROUND_HASTE, {0, 10, 20, 60}},
    {CHOICE_ROUND_TAIL, {0, 30, 50, 70}},  {CHOICE_ROUND_POKE, {0, 5, 15, 30}},
    {CHOICE_MOVE_COMPACT, {0, 0, 15, 50}}, {CHOICE_KV_NEW_KEY, {100, 100, 80, 40}},
    {CHOICE_STALL, {0, 0, 0, 3}},
};

static const struct rate election_rates[] = {
    {CHOICE_ROUND_KEEP, {5, 15, 15, 40}},    {CHOICE_ROUND_EARLY_END, {20, 50, 80, 80}},
    {CHOICE_ROUND_OLD_LINKS, {0, 0, 0, 50}}, {CHOICE_ROUND_PAUSE, {0, 0, 30, 80}},
    {CHOICE_HOLD_VOTE, {0, 10, 25, 50}},     {CHOICE_HOLD_ACKNOWLEDGEMENT, {0, 10, 20, 40}},
    {CHOICE_ROUND_REELECT, {0, 0, 50, 90}},  {CHOICE_BURST, {0, 25, 25, 60}},
};

/* A pair needs a write that reaches a follower, so fewer of these rounds end early or need an election. A
 * recovery that destroys older entries does harm only if earlier writes of the round depend on its node, and it
 * repairs a file only after a tear. */
static const struct rate pair_rates[] = {
    {CHOICE_ROUND_KEEP, {15, 50, 50, 80}},   {CHOICE_ROUND_EARLY_END, {0, 10, 20, 50}},
    {CHOICE_BURST, {25, 60, 80, 80}},        {CHOICE_CRASH_KIND, {50, 80, 100, 100}},
    {CHOICE_PAIR, {15, 30, 30, 50}},         {CHOICE_PAIR_ODD, {0, 1, 3, 8}},
    {CHOICE_PAIR_SKIP, {0, 30, 50, 70}},     {CHOICE_PAIR_KILL, {20, 50, 50, 80}},
    {CHOICE_SPLIT_WRITES, {50, 90, 90, 90}},
};

static void draw_rates(struct draw *d, const struct rate *rates, size_t count) {
    for (size_t i = 0; i < count; i++)
        set_percent(d, rates[i].label, rates[i].levels[between(d, 0, CHOICE_LEVELS - 1)]);
}

/* The faults of single packets and writes also happen during moves, but would spoil most if they were
 * as frequent as in other kinds. */
static void draw_other_faults(struct draw *d) {
    set_percent(d, CHOICE_INTERRUPT, 15);
    draw_rate(d, CHOICE_INTERRUPT_WRITES);
    draw_rate(d, CHOICE_SYNC_LEFT);
    if (coin(d)) draw_rate(d, CHOICE_DUPLICATE);
    if (between(d, 0, 7) == 0) draw_rate(d, CHOICE_CORRUPT); /* Most nodes never return from it. */
    if (coin(d)) draw_rate(d, CHOICE_FAIL);
    d->config->hang_us_max = 50 * MS;
}

/* The cluster must still converge. Skip the stages after convergence; other kinds cover them. */
static void shorten_liveness_phase(struct draw *d) {
    d->config->liveness_load = 0;
    set_percent(d, CHOICE_STAY, 0);
    set_percent(d, CHOICE_FINAL_ROUNDS, 0);
}

static void draw_adversary(struct draw *d) {
    struct cluster_config *config = d->config;
    draw_features(d);
    draw_snapshots(d);
    set_percent(d, CHOICE_ADVERSARY, 100);
    set_percent(d, CHOICE_CHANGE, 100);
    draw_rates(d, move_rates, sizeof move_rates / sizeof move_rates[0]);
    draw_other_faults(d);
    shorten_liveness_phase(d);
    /* Logs can hardly conflict in a cluster of one or two. */
    if (config->nodes < PLAN_USUAL_NODES) config->nodes = profile_usual_nodes(d->request);
    /* The quorums of an even cluster overlap in two nodes, which hides most mistakes of one. */
    if (config->nodes % 2 == 0 && config->nodes > d->request->nodes_min &&
        config->nodes < d->request->nodes_max && between(d, 0, 3) != 0)
        config->nodes = coin(d) ? config->nodes - 1 : config->nodes + 1;
    config->reserve = 0;
    config->batch_max = 1u << between(d, 0, 3);
    if (between(d, 0, 3) == 0) limit(&config->compact_after, scaled(d, 1, 8));
    /* A move takes little time, so that a node which reads its clock times out only when it is meant to. */
    config->latency_us_min = config->sync_us_min = 10;
    config->latency_us_max = 500;
    config->sync_us_max = scaled(d, 20, 1 * MS);
    config->down_us_max = 2 * MS;
    set_percent(d, CHOICE_SNAPSHOT_TIME, 0);
    if (profile_node(d->request, node_is_server))
        set_percent(d, CHOICE_CLIENT_READ, between(d, 10, 40));
}

/* A larger cluster spends its steps on heartbeats. */
static void prefer_usual_size(struct draw *d) {
    if (between(d, 0, 7) != 0) d->config->nodes = profile_usual_nodes(d->request);
}

/* A node that catches up is interrupted at its writes, and meets the faults at critical moments. */
static void draw_timed_moves(struct draw *d) {
    static const uint8_t weights[] = {0, 5, 20, 60};
    set_percent(d, CHOICE_MOVE_LEAVE_BEHIND, weights[between(d, 0, sizeof weights - 1)]);
    set_percent(d, CHOICE_STOP_AT_COMMON, scaled(d, 2, 32));
    if (coin(d)) draw_rate(d, CHOICE_MOMENT);
}

constexpr int SERVER_LENGTH = 3;

/* The first moves of a run only lead to logs that differ, so no run is short. Heartbeats and segments take
 * most of a server's steps, and it needs a snapshot only after dozens of writes. Its snapshots lead into most
 * of its rare code. */
void draw_moves(struct draw *d) {
    constexpr int REQUESTS_PER_ELECTION = 20;
    draw_adversary(d);
    const uint32_t steps =
        between(d, 800, 1700) * (profile_node(d->request, node_is_server) ? SERVER_LENGTH : 1);
    if (has_default_steps(d->request)) d->config->steps = steps;
    if (d->request->hides_logs) draw_timed_moves(d);
    draw_rare_stalls(d, 3);
    if (!profile_node(d->request, node_is_server)) return;
    prefer_usual_size(d);
    limit(&d->config->client_us, d->config->election_us_min / REQUESTS_PER_ELECTION);
}

/* Syncs and packets take long enough for other events to come between them. */
static void draw_any_rounds(struct draw *d) {
    draw_adversary(d);
    set_percent(d, CHOICE_LEADER_ROUNDS, 100);
    draw_rates(d, round_rates, sizeof round_rates / sizeof round_rates[0]);
    set_percent(d, CHOICE_CORRUPT, 0);
    d->config->latency_us_max = scaled(d, 50, 3 * MS);
    d->config->sync_us_max = scaled(d, 50, 12 * MS);
    prefer_usual_size(d);
    if (has_default_steps(d->request)) d->config->steps = PROFILE_STEPS_MAX;
}

void draw_rounds(struct draw *d) {
    draw_any_rounds(d);
    draw_rates(d, election_rates, sizeof election_rates / sizeof election_rates[0]);
    /* A failed send would end the connection that waits for a late reply. */
    if (d->request->has_tcp_faults) set_percent(d, CHOICE_FAILED_SEND, 0);
    /* A server has the time for only a few comebacks, and sends far fewer votes than acknowledgements. */
    if (!profile_node(d->request, node_is_server)) return;
    const bool holds_replies = between(d, 0, 3) != 0;
    set_percent(d, CHOICE_HOLD_VOTE, holds_replies ? 80 : 0);
    set_percent(d, CHOICE_HOLD_ACKNOWLEDGEMENT, holds_replies ? 20 : 0);
}

void draw_pairs(struct draw *d) {
    draw_any_rounds(d);
    draw_rates(d, pair_rates, sizeof pair_rates / sizeof pair_rates[0]);
}
