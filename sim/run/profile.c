/* profile.c - draws configurations and probabilities from a seed. */
#include "profile.h"

#include <assert.h>
#include <string.h>

const struct profile_info profile_table[PROFILE_COUNT] = {
    [PROFILE_CALM] = {"calm", "no faults; latencies and timeouts vary"},
    [PROFILE_LOSSY] = {"lossy", "packets are lost, duplicated and delayed"},
    [PROFILE_SPLIT] = {"split", "partitions of all shapes form and heal"},
    [PROFILE_CRASHY] = {"crashy",
                        "nodes crash, pause and stop, and disks hang, fail and are corrupted"},
    [PROFILE_SWARM] = {"swarm", "each seed picks its own faults, probabilities and settings; some "
                                "have no clients, because commands can hide missing heartbeats"},
    [PROFILE_READS] = {"reads", "leaders are cut off from the other nodes while clients read; a "
                                "quarter of the seeds each add membership changes, restarts of "
                                "voters, or late and duplicated packets without leases"},
    [PROFILE_CHANGES] = {"changes", "membership changes overlap with frequent leader changes and "
                                    "snapshots, long isolations or held replies"},
    [PROFILE_LOAD] = {"load",
                      "fast clients fill logs, in runs four times as long, while nodes crash or "
                      "hang as they write snapshots; in a quarter of the seeds, a snapshot of 100 "
                      "to 400 chunks takes longer to send than the interval between compactions"},
    [PROFILE_INDEPENDENT] =
        {"independent",
         "all settings and fault rates vary independently, so that every fault meets every "
         "feature; one seed in 32 uses all 63 ids, unless --set spares=3 prevents that"},
    [PROFILE_MIXED] =
        {"mixed", "the default: 4/16 swarm, 4/16 reads, 3/16 changes, 3/16 independent, 2/16 load"},
};

bool profile_find(const char *name, enum profile *out) {
    for (int i = 0; i < PROFILE_COUNT; i++) {
        if (strcmp(profile_table[i].name, name) != 0) continue;
        *out = (enum profile)i;
        return true;
    }
    return false;
}

enum { MS = 1000, SPARES_MAX = 3 };

/* A number in [low, high]. */
static uint32_t between(uint64_t *random, uint32_t low, uint32_t high) {
    assert(low <= high);
    return low + (uint32_t)((random_next(random) >> 32) * ((uint64_t)high - low + 1) >> 32);
}

/* A number in [low, high]; each doubling is equally likely. */
static uint32_t scaled(uint64_t *random, uint32_t low, uint32_t high) {
    assert(low >= 1 && low <= high);
    uint32_t doublings = 0;
    while ((uint64_t)low << (doublings + 1) <= high) doublings++;
    uint32_t from = low << between(random, 0, doublings);
    uint64_t to = (uint64_t)from * 2 - 1;
    return between(random, from, to < high ? (uint32_t)to : high);
}

static bool coin(uint64_t *random) { return between(random, 0, 1) == 1; }

static void limit(uint32_t *value, uint32_t most) {
    if (*value > most) *value = most;
}

static bool has_default_steps(const struct profile_request *request) {
    return request->steps_min == PROFILE_STEPS_MIN && request->steps == PROFILE_STEPS_MAX;
}

/* The length has a stream of its own: a seed is the same run where it is fixed to that length. Each
 * doubling from the least length on is equally likely. */
static uint32_t draw_steps(const struct profile_request *request, uint64_t seed) {
    uint64_t random = seed ^ 0x7374657073u, from = request->steps_min;
    if (from == 0) return request->steps;
    uint32_t doublings = 0;
    while (from << (doublings + 1) < request->steps) doublings++;
    random_next(&random);
    from <<= between(&random, 0, doublings);
    return between(&random, (uint32_t)from,
                   from * 2 < request->steps ? (uint32_t)from * 2 : request->steps);
}

static void set_plain(const struct profile_request *request, uint32_t nodes, uint64_t seed,
                      struct cluster_config *config) {
    uint32_t spread = nodes * 10 * MS; /* With many nodes, timeouts must spread further. */
    if (spread < 150 * MS) spread = 150 * MS;
    *config = (struct cluster_config){
        .nodes = nodes,
        .steps = draw_steps(request, seed),
        .batch_max = 8,
        .compact_after = request->log_max / 8,
        .slack_us = 0,
        .latency_us_min = 1 * MS,
        .latency_us_max = 10 * MS,
        .delay_us_max = 300 * MS,
        .sync_us_min = 100,
        .sync_us_max = 2 * MS,
        .election_us_min = 150 * MS,
        .election_us_max = 150 * MS + spread,
        .heartbeat_us = 50 * MS,
        .client_us = 20 * MS,
        .fault_us = 50 * MS,
        .down_us_max = 300 * MS,
        .pause_us_max = 400 * MS,
        .window = 32,
        .chunk = 1000,
        .snapshot = 3000,
        .clients = 2,
        .retry_us = 300 * MS,
        .pre_vote = CONFIG_OPTION_ALL,
        .check_quorum = CONFIG_OPTION_ALL,
        .hang_us_max = 1000 * MS,
    };
}

/* The probabilities that the rows of choice_table give to a profile, without their ranges. */
static void set_fixed(enum profile profile, struct choice_probabilities *probabilities) {
    *probabilities = (struct choice_probabilities){0};
    for (int i = 0; i < CHOICE_LABEL_COUNT; i++) {
        const struct choice_row *row = &choice_table[i];
        uint32_t percent = profile == PROFILE_LOSSY    ? row->lossy
                           : profile == PROFILE_SPLIT  ? row->split
                           : profile == PROFILE_CRASHY ? row->crashy
                                                       : 0;
        if (percent == 0) percent = row->percent;
        probabilities->by_label[i] = row->is_uniform ? CHOICE_UNIFORM : choice_percent(percent);
    }
}

void profile_uniform(struct choice_probabilities *probabilities) {
    set_fixed(PROFILE_CALM, probabilities);
}

static bool draw_is_on(uint64_t *random, enum choice_label label) {
    uint32_t one_in = choice_table[label].range.one_in;
    return one_in == 1 || between(random, 1, one_in) == 1;
}

static uint32_t draw_level(uint64_t *random, enum choice_label label) {
    return choice_percent(choice_table[label].range.levels[between(random, 0, CHOICE_LEVELS - 1)]);
}

static uint32_t draw_range(uint64_t *random, enum choice_label label) {
    bool is_on = draw_is_on(random, label);
    uint32_t level = draw_level(random, label);
    return is_on ? level : CHOICE_NEVER;
}

void profile_draw_ranges(uint64_t seed, struct choice_probabilities *probabilities) {
    for (int i = 0; i < CHOICE_LABEL_COUNT; i++) {
        if (choice_table[i].range.one_in == 0) continue;
        uint64_t random = seed ^ 0x72616e6765u ^ (uint64_t)i << 56;
        probabilities->by_label[i] = draw_range(&random, (enum choice_label)i);
    }
}

/* Draws the probabilities of requests by clients and by the operator, in all general profiles. */
static void draw_requests(uint64_t *random, struct choice_probabilities *probabilities) {
    static const enum choice_label labels[] = {
        CHOICE_CHANGE,      CHOICE_TRANSFER, CHOICE_OPERATOR_TARGET, CHOICE_CLIENT_FORGET,
        CHOICE_CLIENT_STAY, CHOICE_RENEW,    CHOICE_CLIENT_READ,     CHOICE_CLIENT_PAUSE};
    for (size_t i = 0; i < sizeof labels / sizeof labels[0]; i++)
        probabilities->by_label[labels[i]] = draw_range(random, labels[i]);
    probabilities->by_label[CHOICE_CLIENT_AHEAD] = choice_percent(5);
}

static void draw_swarm_probabilities(uint64_t seed, uint64_t *random,
                                     struct choice_probabilities *probabilities) {
    profile_draw_ranges(seed, probabilities);
    probabilities->by_label[CHOICE_HEAL] = choice_percent(between(random, 5, 40));
    if (coin(random)) probabilities->by_label[CHOICE_EVENT] = choice_percent(20);
}

static uint32_t draw_slack(uint64_t *random) {
    switch (between(random, 0, 7)) {
    case 0: return coin(random) ? UINT32_MAX : 0; /* Any pending event may be next. */
    case 1: return scaled(random, 10 * MS, 200 * MS);
    case 2:
    case 3: return scaled(random, 1, 10 * MS);
    default: return 0;
    }
}

static void draw_swarm_config(uint64_t *random, uint32_t log_max, struct cluster_config *config) {
    config->batch_max = 1u << between(random, 0, 3);
    /* A run commits few entries: if it kept more of them, most runs would have no snapshot. */
    config->compact_after = scaled(random, 1, log_max < 64 ? log_max / 8 : 8);
    config->slack_us = draw_slack(random);
    config->latency_us_min = scaled(random, 10, 2 * MS);
    config->latency_us_max = scaled(random, 2 * MS, 40 * MS);
    bool outlives = coin(random); /* A delayed packet may outlive a leadership or two. */
    config->delay_us_max =
        outlives ? scaled(random, 2000 * MS, 20000 * MS) : scaled(random, 20 * MS, 2000 * MS);
    config->sync_us_max = scaled(random, 200, 40 * MS);
    config->heartbeat_us = between(random, 20 * MS, 75 * MS);
    config->client_us = scaled(random, 5 * MS, 40 * MS);
    config->fault_us = scaled(random, 20 * MS, 160 * MS);
    config->down_us_max = scaled(random, 10 * MS, 1000 * MS);
    config->pause_us_max = scaled(random, 10 * MS, 1000 * MS);
    config->hang_us_max = scaled(random, 10 * MS, 4000 * MS);
}

/* The nodes that have an option: none, all or some. */
static uint32_t draw_option(uint64_t *random) {
    switch (between(random, 0, 3)) {
    case 0: return CONFIG_OPTION_ALL;
    case 1: return between(random, 0, CONFIG_OPTION_ALL);
    default: return 0; /* Most bugs need elections, which these options make rarer. */
    }
}

/* Leases need check-quorum. A read by a stale lease needs all of this at once: the old leader is
 * cut off for longer than an election takes, the other nodes have elected a new leader although
 * voters stick to a live one, and one client has found the new leader while another still asks
 * the old one. Therefore the network is fast here compared with elections, faults last long, and
 * clients ask seldom but give up soon: otherwise a run spends its steps before that time is over.
 */
static void draw_lease(uint64_t *random, struct cluster_config *config) {
    uint32_t spread = config->election_us_max - config->election_us_min;
    config->check_quorum = CONFIG_OPTION_ALL;
    if (coin(random)) config->pre_vote = CONFIG_OPTION_ALL;
    config->election_us_min = between(random, config->election_us_min, 2 * config->election_us_min);
    config->election_us_max = config->election_us_min + spread;
    config->fault_us = scaled(random, 50 * MS, 400 * MS);
    config->client_us = scaled(random, 10 * MS, 80 * MS);
    config->retry_us = scaled(random, 20 * MS, 80 * MS);
    config->latency_us_min = scaled(random, 10, 1 * MS);
    config->latency_us_max = scaled(random, 1 * MS, 8 * MS);
    uint32_t fifth_us = config->election_us_min / 5;
    config->lease_us = between(random, fifth_us, 4 * fifth_us + fifth_us / 2);
}

/* Draws the values of everything beyond the basic Raft. */
static void draw_extensions(uint64_t *random, struct cluster_config *config) {
    enum { CHUNKS_MAX = 8 };
    uint32_t room = CONFIG_NODES_MAX - config->nodes;
    config->spares = between(random, 0, room < SPARES_MAX ? room : SPARES_MAX);
    config->reserve = between(random, 0, config->spares);
    config->window = scaled(random, 1, 64);
    config->chunk = between(random, 1, 1000);
    bool is_whole = between(random, 0, 3) != 0; /* Snapshots of more chunks are installed less. */
    config->snapshot = config->chunk * (is_whole ? 1 : between(random, 2, CHUNKS_MAX));
    config->clients = between(random, 1, 4);
    config->retry_us = scaled(random, 20 * MS, 320 * MS);
    config->operator_us = scaled(random, 5 * MS, 160 * MS);
    config->pre_vote = draw_option(random);
    config->check_quorum = draw_option(random);
    if (coin(random)) config->drift = between(random, 1, 100);
    if (between(random, 0, 5) == 0) draw_lease(random, config);
}

/* Most bugs need several leaderships in the few steps of a run. Therefore there are many partitions
 * and transfers, and few heartbeats. In some bugs an acknowledgement arrives after its sender has
 * truncated its log, and its receiver leads again. Therefore packets are fast or very late, and
 * disks slow. (A cluster of three has no such acknowledgement: an entry that one follower
 * acknowledges is committed there.) */
static void draw_turnover(uint64_t *random, struct cluster_config *config,
                          struct choice_probabilities *probabilities) {
    if (coin(random))
        probabilities->by_label[CHOICE_LOSS] = probabilities->by_label[CHOICE_CRASH] =
            probabilities->by_label[CHOICE_PAUSE] = 0;
    probabilities->by_label[CHOICE_DELAY] = choice_percent(between(random, 10, 30));
    probabilities->by_label[CHOICE_LATE] = choice_percent(between(random, 20, 50));
    probabilities->by_label[CHOICE_PARTITION] = choice_percent(between(random, 20, 40));
    probabilities->by_label[CHOICE_HEAL] = choice_percent(between(random, 20, 40));
    probabilities->by_label[CHOICE_TRANSFER] = choice_percent(40);
    config->delay_us_max = scaled(random, 100 * MS, 20000 * MS);
    config->latency_us_min = scaled(random, 10, 1 * MS);
    config->latency_us_max = scaled(random, 1 * MS, 8 * MS);
    config->sync_us_max = scaled(random, 5 * MS, 40 * MS);
    config->heartbeat_us = 75 * MS;
}

/* In a seed with a bit of everything, stale leases need more than comes together (draw_lease). Here
 * they come without other faults; in every third seed leaders also transfer leadership, which ends
 * a lease. */
static void draw_reads(uint64_t *random, struct cluster_config *config,
                       struct choice_probabilities *probabilities) {
    uint32_t spread = config->nodes * 10 * MS;
    profile_uniform(probabilities);
    probabilities->by_label[CHOICE_PARTITION] = choice_percent(between(random, 20, 60));
    probabilities->by_label[CHOICE_HEAL] = choice_percent(between(random, 5, 30));
    probabilities->by_label[CHOICE_CLIENT_READ] = choice_percent(between(random, 60, 95));
    probabilities->by_label[CHOICE_CLIENT_STAY] = choice_percent(between(random, 10, 80));
    config->pre_vote = coin(random) ? CONFIG_OPTION_ALL : 0;
    config->check_quorum = CONFIG_OPTION_ALL;
    config->election_us_min = between(random, 100 * MS, 300 * MS);
    config->election_us_max = config->election_us_min + between(random, spread / 2, 2 * spread);
    config->heartbeat_us = config->election_us_min / between(random, 2, 4);
    config->lease_us = config->election_us_min / 10 * between(random, 5, 9);
    config->fault_us = between(random, config->election_us_min, 2 * config->election_us_min);
    config->client_us = between(random, 3 * MS, 20 * MS);
    config->retry_us = between(random, 10 * MS, 50 * MS);
    config->latency_us_min = 100;
    config->latency_us_max = between(random, 1 * MS, 8 * MS);
    config->clients = between(random, 2, 4);
    config->spares = config->reserve = 0;
    config->operator_us = 0;
    probabilities->by_label[CHOICE_CLIENT_PAUSE] = choice_percent(between(random, 0, 3));
    if (between(random, 0, 2) != 0) return;
    config->operator_us = between(random, 50 * MS, 400 * MS);
    probabilities->by_label[CHOICE_TRANSFER] = probabilities->by_label[CHOICE_SUCCESSION] =
        choice_percent(80);
}

/* Each read needs a round trip here, while requests and replies come late or twice, even from an
 * earlier term of the same leader. Frequent snapshots put chunks among those packets. */
static void draw_late_replies(uint64_t *random, struct cluster_config *config,
                              struct choice_probabilities *probabilities) {
    config->lease_us = 0;
    config->operator_us = between(random, 20 * MS, 100 * MS);
    config->latency_us_max = between(random, 1 * MS, 3 * MS);
    config->delay_us_max = 10000 * MS;
    config->compact_after = 1;
    config->snapshot = 3 * config->chunk;
    probabilities->by_label[CHOICE_TRANSFER] = probabilities->by_label[CHOICE_ECHO] =
        choice_percent(90);
    probabilities->by_label[CHOICE_SUCCESSION] = probabilities->by_label[CHOICE_SNAPSHOT_TIME] =
        CHOICE_NEVER;
    probabilities->by_label[CHOICE_DELAY] = choice_percent(between(random, 20, 35));
    probabilities->by_label[CHOICE_DUPLICATE] = choice_percent(between(random, 0, 10));
    probabilities->by_label[CHOICE_CLIENT_READ] = probabilities->by_label[CHOICE_REPEAT] =
        choice_percent(50);
    if (coin(random)) probabilities->by_label[CHOICE_PARTITION] = CHOICE_NEVER;
    if (between(random, 0, 2) != 0) return;
    /* Followers forward many reads, and the late copies of those requests meet newer reads. */
    probabilities->by_label[CHOICE_CLIENT_TARGET] = choice_percent(50);
    probabilities->by_label[CHOICE_DUPLICATE] = probabilities->by_label[CHOICE_LATE_AT_READ] =
        choice_percent(30);
    probabilities->by_label[CHOICE_TRANSFER] = choice_percent(10);
}

/* Three of four seeds of the profile `reads` aim at a further cause of stale reads. The draws have a
 * stream of their own, so that they change nothing else in a seed. */
static void draw_read_faults(uint64_t seed, struct cluster_config *config,
                             struct choice_probabilities *probabilities) {
    enum { STEP_DOWN, LATE_REPLIES, RESTARTS, PLAIN };
    uint64_t random = seed ^ 0x61696d6564u;
    random_next(&random);
    uint32_t aim = between(&random, 0, PLAIN);
    if (aim == STEP_DOWN) { /* A leader that removes itself steps down while its lease is valid. */
        config->operator_us = between(&random, 20 * MS, 100 * MS);
        probabilities->by_label[CHOICE_CHANGE] = choice_percent(80);
    } else if (aim == LATE_REPLIES) {
        draw_late_replies(&random, config, probabilities);
    } else if (aim == RESTARTS) { /* Slow clients leave more of the steps to elections. */
        config->client_us = between(&random, 20 * MS, 50 * MS);
        config->fault_us = config->election_us_min / 2;
        probabilities->by_label[CHOICE_RESTART_VOTERS] = choice_percent(90);
    }
}

/* Bugs of configuration changes need several leaders that each begin a change and are cut off
 * before it is committed. Steps for clients and heartbeats would be wasted. */
static void draw_changes(uint64_t *random, struct cluster_config *config,
                         struct choice_probabilities *probabilities) {
    profile_uniform(probabilities);
    probabilities->by_label[CHOICE_MOMENT] = choice_percent(between(random, 10, 60));
    probabilities->by_label[CHOICE_PARTITION] = choice_percent(between(random, 0, 40));
    probabilities->by_label[CHOICE_HEAL] = choice_percent(between(random, 20, 80));
    probabilities->by_label[CHOICE_CHANGE] = choice_percent(between(random, 40, 95));
    probabilities->by_label[CHOICE_RUSH] =
        choice_percent(25); /* Slow clients would miss the short terms. */
    probabilities->by_label[CHOICE_TRANSFER] =
        choice_percent(coin(random) ? between(random, 5, 40) : 0);
    probabilities->by_label[CHOICE_OPERATOR_TARGET] =
        choice_percent(coin(random) ? between(random, 5, 40) : 0);
    config->pre_vote = config->check_quorum = 0;
    config->lease_us = 0;
    config->heartbeat_us = 75 * MS;
    config->fault_us = between(random, 20 * MS, 150 * MS);
    config->client_us = between(random, 20 * MS, 200 * MS);
    config->latency_us_min = 100;
    config->latency_us_max = between(random, 1 * MS, 8 * MS);
    config->operator_us = between(random, 5 * MS, 80 * MS);
    /* So few entries are committed that only early snapshots ever carry a configuration. */
    if (coin(random)) config->compact_after = between(random, 1, 2);
}

/* A log fills up only if clients are fast, snapshots are late and slow, and the run is long. The logs
 * of two nodes then differ by most of their length if one of them loses a snapshot in a crash. A
 * stall shows only if the liveness phase needs that node, so nearly all have a bare quorum. */
static void draw_full_logs(uint64_t *random, const struct profile_request *request,
                           struct cluster_config *config,
                           struct choice_probabilities *probabilities) {
    profile_uniform(probabilities);
    probabilities->by_label[CHOICE_SNAPSHOT_TIME] = probabilities->by_label[CHOICE_STORE] =
        choice_percent(90);
    probabilities->by_label[CHOICE_SNAPSHOT_FAULT] = choice_percent(between(random, 30, 70));
    probabilities->by_label[CHOICE_CRASH] = choice_percent(between(random, 15, 40));
    probabilities->by_label[CHOICE_VICTIM] = choice_percent(80);
    probabilities->by_label[CHOICE_STOP] = choice_percent(3);
    uint32_t seldom = choice_percent(10); /* A gap in the log would shorten it again. */
    probabilities->by_label[CHOICE_TEAR] = probabilities->by_label[CHOICE_TEAR_AGAIN] = seldom;
    probabilities->by_label[CHOICE_CRASH_KIND] = seldom;
    probabilities->by_label[CHOICE_INTERRUPT_SAVE] = seldom;
    probabilities->by_label[CHOICE_LIVE_QUORUM] = choice_percent(95);
    probabilities->by_label[CHOICE_CLIENT_READ] = probabilities->by_label[CHOICE_STAY] =
        probabilities->by_label[CHOICE_FINAL_TRANSFER] =
            probabilities->by_label[CHOICE_FINAL_REMOVALS] = 0;
    config->spares = config->reserve = config->operator_us = config->lease_us = 0;
    config->clients = between(random, 0, 1);
    config->client_us = between(random, 200, 600);
    config->retry_us = 50 * MS;
    config->window = 64;
    config->latency_us_min = 100;
    config->latency_us_max = between(random, 500, 1500);
    config->compact_after = between(random, request->log_max / 4, request->log_max / 2);
    config->fault_us = between(random, 20 * MS, 80 * MS);
    config->down_us_max = 600 * MS;
    config->hang_us_max = 3000 * MS;
    /* Commands fill three quarters of a log, and the no-ops of falling leaders some of the rest. */
    if (between(random, 0, 3) == 0)
        probabilities->by_label[CHOICE_CRASH_NEW_LEADER] = choice_percent(between(random, 40, 80));
    if (has_default_steps(request)) config->steps *= PROFILE_LOAD_LENGTH;
}

/* The transfer of a snapshot takes longer than the clients need to make the leader compact again. The
 * chunks are small, so that `--set chunk=1` still ends in time. */
static void draw_large_snapshots(uint64_t *random, uint32_t log_max, struct cluster_config *config,
                                 struct choice_probabilities *probabilities) {
    probabilities->by_label[CHOICE_CRASH] = choice_percent(between(random, 2, 10));
    probabilities->by_label[CHOICE_LOSS] = choice_percent(between(random, 0, 3));
    probabilities->by_label[CHOICE_LIVE_QUORUM] =
        choice_percent(10); /* A bare quorum would wait for the transfer. */
    config->chunk = between(random, 1, 10);
    config->snapshot = config->chunk * between(random, 100, 400);
    config->compact_after = scaled(random, 1, log_max < 64 ? log_max / 8 : 8);
    config->client_us = between(random, 2 * MS, 10 * MS);
    config->down_us_max = 2000 * MS;
    config->latency_us_min = between(random, 2 * MS, 6 * MS);
    config->latency_us_max = 2 * config->latency_us_min;
}

/* A small log fills up in the other profiles, too, and a follower can only fall behind among three
 * voters or more. In the other cases the no-ops of so many leaders would merely use up the log, after
 * which no bounded log can make progress (check_goal.c). */
static void draw_load(uint64_t *random, const struct profile_request *request,
                      struct cluster_config *config, struct choice_probabilities *probabilities) {
    bool may_fill = request->log_max >= 256 && config->nodes >= 3;
    config->liveness_load = 1;
    if (between(random, 0, 3) != 0 && may_fill)
        draw_full_logs(random, request, config, probabilities);
    else draw_large_snapshots(random, request->log_max, config, probabilities);
}

/* Bugs of recovery need a node that loses entries which it has acknowledged, and that is back while
 * the same leader still leads. Therefore crashes are frequent and short, and mostly hit followers.
 * Snapshots are rare, because they repair a follower whatever its leader believes about it. */
static void draw_recoveries(uint64_t *random, uint32_t log_max, struct cluster_config *config,
                            struct choice_probabilities *probabilities) {
    probabilities->by_label[CHOICE_CRASH] = choice_percent(between(random, 20, 50));
    probabilities->by_label[CHOICE_CORRUPT] = choice_percent(between(random, 40, 80));
    probabilities->by_label[CHOICE_VICTIM] = choice_percent(20);
    config->down_us_max = scaled(random, 5 * MS, 160 * MS);
    config->compact_after = log_max / 4;
}

/* One seed in eight runs the node's storage code on files, where a step takes about twice as long. A
 * node without a format keeps its disk of records (needs_apply). */
static void draw_swarm_modes(uint64_t *random, uint32_t log_max, struct cluster_config *config,
                             struct choice_probabilities *probabilities) {
    uint32_t mode = between(random, 0, 7);
    if (mode < 4) draw_turnover(random, config, probabilities);
    else if (mode < 6) draw_recoveries(random, log_max, config, probabilities);
    config->liveness_load = between(random, 0, 3) == 0;
    if (between(random, 0, 7) == 0) config->disk = DISK_FILES;
}

/* Each command makes a leader send, and often restarts its timer, which hides one that would send no
 * heartbeats by itself. The liveness phase alone does not show that, since its leader needs a command
 * to commit the entries of earlier terms. So one seed in four has no clients at all, and its leader must
 * stay. The draw has a stream of its own, so that the other seeds are the same for all nodes. */
static void draw_no_clients(uint64_t seed, struct cluster_config *config,
                            struct choice_probabilities *probabilities) {
    uint64_t random = seed ^ 0x69646c65u;
    random_next(&random);
    if (between(&random, 0, 3) != 0) return;
    config->client_us = 0;
    probabilities->by_label[CHOICE_STAY] = choice_percent(100);
}

static void draw_corruption(uint64_t *random, struct choice_probabilities *probabilities) {
    static const enum choice_label labels[] = {CHOICE_CORRUPT, CHOICE_CORRUPT_AGAIN,
                                               CHOICE_RELAPSE};
    for (size_t i = 0; i < sizeof labels / sizeof labels[0]; i++)
        probabilities->by_label[labels[i]] = draw_range(random, labels[i]);
}

/* With one threshold for all nodes, a leader compacts whatever its followers have compacted, and its
 * snapshot ends any stall that their compaction has caused. An installation that outlasts the leader's
 * timeouts needs a follower to lag, and so few seeds have it. */
static void draw_snapshots(uint64_t seed, enum profile profile, struct cluster_config *config) {
    uint64_t random = seed ^ 0x736e617073u;
    random_next(&random);
    if (between(&random, 0, 3) == 0 && profile != PROFILE_LOAD) {
        config->compact_late = between(&random, 1, CONFIG_OPTION_ALL);
        config->compact_after = between(&random, 1, 2);
    }
    if (between(&random, 0, 7) == 0) config->install_us = scaled(&random, 30 * MS, 2000 * MS);
}

/* A snapshot must be much larger than what an event may read at once (hosted_options.c). Reading all of
 * it then takes from half an election timeout to several. */
static void draw_slow_reads(uint64_t *random, struct cluster_config *config) {
    config->byte_us = scaled(random, 16, 127);
    config->chunk = between(random, 500, 1000);
    config->snapshot = between(random, 16000, 20000);
    config->command_size = 1; /* The smallest commands. */
    limit(&config->window, 8);
}

/* Slow snapshots matter only while a follower needs one, and most of all if its leader is busy. Here a
 * long isolation leaves a follower behind, and half of the seeds keep writing while it catches up. The
 * draws have a stream of their own, so that they change no other seed. */
static void draw_slow_catch_up(const struct profile_request *request, uint64_t seed,
                               struct cluster_config *config,
                               struct choice_probabilities *probabilities) {
    enum { SLOW_INSTALL, SLOW_READS, ONE_IN = 8 };
    uint64_t random = seed ^ 0x6c616767u;
    random_next(&random);
    uint32_t kind = between(&random, 0, ONE_IN - 1);
    if (config->client_us == 0) return;
    if (kind == SLOW_INSTALL && request->has_slow_installs)
        config->install_us = between(&random, 300 * MS, 2000 * MS);
    else if (kind == SLOW_READS && request->has_slow_reads) draw_slow_reads(&random, config);
    else return;
    probabilities->by_label[CHOICE_ISOLATION] = choice_percent(between(&random, 40, 80));
    probabilities->by_label[CHOICE_PARTITION] = CHOICE_NEVER;
    config->compact_late = 0;
    limit(&config->compact_after, 8);
    config->liveness_load = coin(&random);
}

/* The profile `changes` has the operator that a long isolation needs. Other partitions would keep
 * the remaining nodes from committing, or a leader whose replies are held from winning again. The
 * draws have a stream of their own, so that they change no seed without these faults. */
static void draw_lasting_faults(uint64_t seed, const struct cluster_config *config,
                                struct choice_probabilities *probabilities) {
    enum { REELECTION_VOTERS = 5 }; /* A quorum must remain without a leader and one follower. */
    uint64_t random = seed ^ 0x6c617374u;
    random_next(&random);
    probabilities->by_label[CHOICE_HOLD] = draw_range(&random, CHOICE_HOLD);
    uint32_t third = between(&random, 0, 2);
    if (third == 0)
        probabilities->by_label[CHOICE_ISOLATION] = choice_percent(between(&random, 20, 60));
    else if (third == 1 && config->nodes >= REELECTION_VOTERS)
        probabilities->by_label[CHOICE_HOLD] = choice_percent(between(&random, 40, 80));
    else return;
    probabilities->by_label[CHOICE_PARTITION] = CHOICE_NEVER;
    probabilities->by_label[CHOICE_MOMENT] = CHOICE_NEVER;
}

/* What a profile draws before the knobs of a plan apply. The knobs of the profile `independent`
 * replace nearly all of it. */
static void draw_base(const struct profile_request *request, enum profile profile, uint64_t seed,
                      struct cluster_config *config, struct choice_probabilities *probabilities) {
    assert(profile < PROFILE_MIXED);
    assert(request->nodes_min >= 1 && request->nodes_min <= request->nodes_max);
    uint64_t random = seed ^ 0x70726f66696c65u; /* A stream other than that of the choices. */
    random_next(&random);
    uint32_t fraction = between(&random, 0, PLAN_FRACTION_MAX);
    set_plain(request, plan_cluster_size(fraction, request->nodes_min, request->nodes_max), seed,
              config);
    set_fixed(profile, probabilities);
    if (profile == PROFILE_SWARM) {
        draw_swarm_probabilities(seed, &random, probabilities);
        draw_swarm_config(&random, request->log_max, config);
    }
    draw_requests(&random, probabilities);
    draw_extensions(&random, config);
    if (profile == PROFILE_READS) draw_reads(&random, config, probabilities);
    if (profile == PROFILE_READS) draw_read_faults(seed, config, probabilities);
    if (profile == PROFILE_CHANGES) draw_changes(&random, config, probabilities);
    if (profile == PROFILE_CHANGES) draw_corruption(&random, probabilities);
    if (profile == PROFILE_CHANGES) draw_lasting_faults(seed, config, probabilities);
    if (profile == PROFILE_LOAD) draw_load(&random, request, config, probabilities);
    if (profile == PROFILE_SWARM)
        draw_swarm_modes(&random, request->log_max, config, probabilities);
    if (profile == PROFILE_SWARM && request->may_lack_clients)
        draw_no_clients(seed, config, probabilities);
    if (profile == PROFILE_READS || profile == PROFILE_CHANGES)
        probabilities->by_label[CHOICE_REELECT] = draw_range(&random, CHOICE_REELECT);
    draw_snapshots(seed, profile, config);
    if (profile == PROFILE_SWARM) draw_slow_catch_up(request, seed, config, probabilities);
    if (profile >= PROFILE_SWARM && profile != PROFILE_LOAD && has_default_steps(request))
        probabilities->by_label[CHOICE_EPISODE] = choice_percent(25);
    probabilities->by_label[CHOICE_UPGRADE] =
        choice_percent(20); /* Asked only if there are two builds. */
    probabilities->by_label[CHOICE_OPTION] = choice_percent(50);
    /* The node seed comes last: what a seed means does not depend on who needs it. */
    if (request->has_node_seed || seed % PROFILE_MACHINE_EVERY == 0)
        config->node_seed = between(&random, 1, UINT32_MAX);
    /* No built-in node reads a wall clock. */
    if (request->has_node_seed && profile != PROFILE_CALM && coin(&random))
        config->wall_jump_us = scaled(&random, 125 * MS, 4000 * MS);
}

/* ---- plans ---- */

/* The seeds of PROFILE_MIXED take turns: each is the same run as in the profile that it has. */
static enum profile profile_of(enum profile asked, uint64_t seed) {
    static const enum profile turns[] = {
        PROFILE_SWARM, PROFILE_INDEPENDENT, PROFILE_READS, PROFILE_CHANGES,
        PROFILE_LOAD,  PROFILE_SWARM,       PROFILE_READS, PROFILE_CHANGES,
        PROFILE_SWARM, PROFILE_INDEPENDENT, PROFILE_READS, PROFILE_CHANGES,
        PROFILE_LOAD,  PROFILE_SWARM,       PROFILE_READS, PROFILE_INDEPENDENT};
    return asked == PROFILE_MIXED ? turns[seed % (sizeof turns / sizeof turns[0])] : asked;
}

/* A state that one mix of faults builds up, such as a long log on an isolated node, often breaks
 * something only under another mix. Each phase begins in an equal share of the run. */
static void draw_phases(uint64_t *random, struct plan *plan) {
    enum { PHASES_MAX = 3 };
    uint32_t count = between(random, 1, PHASES_MAX), share = plan->steps / (count + 1);
    for (uint32_t i = 0; i < count && share > 0; i++) {
        uint32_t step = share / 2 + i * share + between(random, 0, share - 1);
        plan_add_phase(plan, step, CHOICE_PHASE_CHANGES_MAX, random);
    }
}

void profile_plan(const struct profile_request *request, uint64_t seed, struct plan *plan) {
    enum profile profile = profile_of(request->profile, seed);
    struct cluster_config config;
    struct choice_probabilities probabilities;
    draw_base(request, profile, seed, &config,
              &probabilities); /* The length depends on the profile. */
    *plan = (struct plan){.seed = seed, .profile = profile, .steps = config.steps};
    uint64_t random = seed ^ 0x706c616eu;
    random_next(&random);
    if (profile == PROFILE_INDEPENDENT) plan_draw_knobs(plan, &random);
    uint32_t quarters = profile == PROFILE_INDEPENDENT ? 3 : profile == PROFILE_SWARM ? 1 : 0;
    if (between(&random, 0, 3) < quarters) draw_phases(&random, plan);
}

/* Such a seed costs as much as about twenty others, and more with many nodes. Slow clients would add many
 * heartbeats to each command, and slow snapshots would depose the leader. */
static void draw_warm_up(const struct profile_request *request, uint64_t seed,
                         struct cluster_config *config) {
    enum { NODES_MAX = 7, ENTRIES_MIN = 1100, ENTRIES_MAX = 4 * ENTRIES_MIN - 1 };
    if (seed % PROFILE_WARM_UP_EVERY != PROFILE_WARM_UP_FIRST || !has_default_steps(request))
        return;
    if (config->nodes > NODES_MAX || config->spares > SPARES_MAX || config->byte_us != 0) return;
    uint64_t random = seed ^ 0x7761726du;
    random_next(&random);
    config->warm_up = scaled(&random, ENTRIES_MIN, ENTRIES_MAX);
    limit(&config->client_us, 10 * MS);
}

void profile_expand(const struct profile_request *request, const struct plan *plan,
                    struct cluster_config *config, struct choice_probabilities *probabilities) {
    struct plan_limits limits = {.nodes_min = request->nodes_min,
                                 .nodes_max = request->nodes_max,
                                 .spares_max =
                                     request->has_fixed_members ? SPARES_MAX : CONFIG_NODES_MAX,
                                 .log_max = request->log_max};
    draw_base(request, (enum profile)plan->profile, plan->seed, config, probabilities);
    plan_apply(plan, &limits, config, probabilities);
    draw_warm_up(request, plan->seed, config);
    assert(config_problem(config) == NULL);
}

void profile_draw(const struct profile_request *request, uint64_t seed,
                  struct cluster_config *config, struct choice_probabilities *probabilities) {
    struct plan plan;
    profile_plan(request, seed, &plan);
    profile_expand(request, &plan, config, probabilities);
}
