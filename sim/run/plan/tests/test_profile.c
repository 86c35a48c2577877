/* test_profile.c - seeds give valid configurations and all kinds of faults; and the table of
 * configuration fields. */
#include "run/plan/draw.h"
#include "run/plan/profile.h"

#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/node_facts.h"

constexpr int SEEDS = 10000;

/* ---- profiles ---- */

static struct profile_request request(enum profile profile, uint32_t min, uint32_t max) {
    return (struct profile_request){
        .profile = profile, .nodes_min = min, .nodes_max = max, .steps = 1000, .log_max = 256};
}

/* Goal: every seed may run unchecked. Method: every profile, ranges of nodes of all kinds,
 * nodes with short and long logs: the configuration is valid and is what was asked for. */
Test(profile, every_draw_is_valid) {
    static const uint32_t log_max[] = {8, 16, 32, 256, 1024};
    for (uint32_t seed = 0; seed < SEEDS; seed++)
        for (uint32_t p = 0; p < PROFILE_COUNT; p++) {
            uint32_t a = seed % 63 + 1, b = seed / 63 % 63 + 1;
            struct profile_request r = request((enum profile)p, a < b ? a : b, a < b ? b : a);
            r.steps = seed;
            r.log_max = log_max[seed % 5];
            struct cluster_config config;
            struct choice_probabilities probabilities;
            profile_draw(&r, seed, &config, &probabilities);
            const char *problem = config_problem(&config);
            cr_assert(problem == nullptr, "%s, seed %u: %s", profile_table[p].name, seed, problem);
            cr_assert(config.nodes >= r.nodes_min && config.nodes <= r.nodes_max);
            cr_assert(config.steps == seed);
            cr_assert(config.compact_after < r.log_max,
                      "a log that is full before it is compacted");
        }
}

/* Goal: every number of nodes in a range occurs. Method: each is drawn, and none is rare. */
Test(profile, every_node_count_comes) {
    for (uint32_t max = 1; max <= 63; max += 31) {
        uint32_t hits[64] = {0};
        struct profile_request r = request(PROFILE_SWARM, 1, max);
        for (uint32_t seed = 0; seed < SEEDS; seed++) {
            struct cluster_config config;
            struct choice_probabilities probabilities;
            profile_draw(&r, seed, &config, &probabilities);
            hits[config.nodes]++;
        }
        for (uint32_t n = 1; n <= max; n++)
            cr_assert(hits[n] > SEEDS / max / 2, "%u nodes: %u times", n, hits[n]);
    }
}

/* Goal: short runs are as frequent as long ones, and the length changes nothing else. Method: each
 * doubling is drawn about as often; the same seed with that length fixed has the same configuration. */
Test(profile, every_length_comes) {
    static const uint32_t least[] = {250, 500, 1000};
    uint32_t hits[3] = {0};
    struct profile_request range = request(PROFILE_MIXED, 3, 5), one = range;
    range.steps_min = 250;
    range.steps = 2000;
    for (uint32_t seed = 0; seed < SEEDS; seed++) {
        struct cluster_config drawn, fixed;
        struct choice_probabilities probabilities;
        profile_draw(&range, seed, &drawn, &probabilities);
        const enum profile kind = profile_of(&range, seed);
        cr_assert_geq(drawn.steps, range.steps_min);
        cr_assert_leq(drawn.steps, range.steps * PROFILE_LOAD_LENGTH);
        if (drawn.warm_up != 0) continue; /* A fixed length has none. */
        if (kind != PROFILE_LOAD) cr_assert_leq(drawn.steps, range.steps);
        if (kind != PROFILE_MOVES) /* Its range is narrower. */
            hits[(drawn.steps >= least[1]) + (drawn.steps >= least[2])]++;
        one.steps = drawn.steps;
        profile_draw(&one, seed, &fixed, &probabilities);
        cr_assert_arr_eq(&drawn, &fixed, sizeof drawn);
    }
    for (int i = 0; i < 3; i++)
        cr_assert(hits[i] > (hits[0] + hits[1] + hits[2]) / 4, "%u steps or more: %u times",
                  least[i], hits[i]);
}

/* Goal: a seed is always the same run. Method: drawn twice into memory with different garbage, the
 * configuration and probabilities are the same to the last byte; those of the next seed are not. */
Test(profile, same_seed_same_weather) {
    struct profile_request r = request(PROFILE_SWARM, 3, 5);
    for (uint32_t seed = 0; seed < SEEDS; seed++) {
        struct weather {
            struct cluster_config config;
            struct choice_probabilities probabilities;
        } a, b, other;
        memset(&a, 0x55, sizeof a);
        memset(&b, 0xaa, sizeof b);
        profile_draw(&r, seed, &a.config, &a.probabilities);
        profile_draw(&r, seed, &b.config, &b.probabilities);
        profile_draw(&r, seed + 1, &other.config, &other.probabilities);
        cr_assert(memcmp(&a, &b, sizeof a) == 0, "seed %u", seed);
        cr_assert(memcmp(&a, &other, sizeof a) != 0, "seed %u", seed);
    }
}

/* Faults, and requests that may go wrong, as sets of labels. */
static uint64_t set_of(const enum choice_label *labels, size_t count) {
    uint64_t set = 0;
    for (size_t i = 0; i < count; i++) set |= (uint64_t)1 << labels[i];
    return set;
}
#define SET(...)                                                                                   \
    set_of((const enum choice_label[]){__VA_ARGS__},                                               \
           sizeof((const enum choice_label[]){__VA_ARGS__}) / sizeof(enum choice_label))

static uint64_t lossy(void) { return SET(CHOICE_LOSS, CHOICE_DUPLICATE, CHOICE_DELAY); }
static uint64_t split(void) { return SET(CHOICE_PARTITION, CHOICE_HEAL); }
static uint64_t crashy(void) {
    return SET(CHOICE_CRASH, CHOICE_PAUSE, CHOICE_SYNC_LEFT, CHOICE_HANG, CHOICE_STOP, CHOICE_FAIL,
               CHOICE_CORRUPT);
}
static uint64_t swarm(void) {
    return lossy() | crashy() | SET(CHOICE_PARTITION, CHOICE_MOMENT, CHOICE_CLIENT_TARGET);
}
static uint64_t requests(void) {
    return SET(CHOICE_CHANGE, CHOICE_TRANSFER, CHOICE_OPERATOR_TARGET, CHOICE_CLIENT_FORGET,
               CHOICE_CLIENT_STAY, CHOICE_RENEW);
}

/* The sets of this file hold the first 64 labels, which include all that it names. */
constexpr int SET_LABELS = CHOICE_LABEL_COUNT < 64 ? CHOICE_LABEL_COUNT : 64;

static uint64_t labels_on(const struct choice_probabilities *probabilities) {
    uint64_t set = 0;
    for (uint32_t i = 0; i < SET_LABELS; i++)
        if (probabilities->by_label[i] != CHOICE_NEVER) set |= (uint64_t)1 << i;
    return set;
}

/* Goal: a profile has the faults that its help promises. Method: the faults that its probabilities
 * allow, in every seed; choices that do no harm vary in all profiles. */
Test(profile, faults_are_those_of_the_name) {
    const uint64_t faults[] = {[PROFILE_CALM] = 0,
                               [PROFILE_LOSSY] = lossy(),
                               [PROFILE_SPLIT] = split(),
                               [PROFILE_CRASHY] = crashy()};
    const uint64_t all = swarm() | split() |
                         SET(CHOICE_SNAPSHOT_FAULT, CHOICE_CRASH_NEW_LEADER, CHOICE_LATE_AT_READ);
    for (uint32_t p = PROFILE_CALM; p <= PROFILE_CRASHY; p++)
        for (uint32_t seed = 0; seed < 1000; seed++) {
            struct profile_request r = request((enum profile)p, 1, 9);
            struct cluster_config config;
            struct choice_probabilities probabilities;
            profile_draw(&r, seed, &config, &probabilities);
            uint64_t on = labels_on(&probabilities);
            cr_assert((on & all) == faults[p], "%s", profile_table[p].name);
            for (uint32_t i = 0; i < CHOICE_LABEL_COUNT; i++) {
                if (i < SET_LABELS && (all >> i & 1))
                    cr_assert(probabilities.by_label[i] <= 1u << 31, "label %u", i);
                else if (choice_table[i].kind == CHOICE_KIND_DISTURBANCE &&
                         choice_table[i].range.one_in == 0 && choice_table[i].percent == 0)
                    cr_assert_eq(probabilities.by_label[i], CHOICE_NEVER);
                else if (choice_table[i].range.one_in == 0 && i < CHOICE_LATE_WARM_UP)
                    cr_assert(probabilities.by_label[i] != CHOICE_NEVER, "label %u", i);
            }
        }
}

/* Goal: every profile without a subject of its own tries the whole core. Method: over its seeds,
 * each has operators with spare nodes and nodes in reserve, clients with sessions, leases, options
 * on, off and mixed; and each request is on in some and off in others. */
Test(profile, general_profiles_try_the_whole_core) {
    for (uint32_t p = 0; p <= PROFILE_SWARM; p++) {
        uint32_t spares = 0, reserves = 0, clients = 0, leases = 0, mixed = 0;
        uint64_t ever = 0, always = UINT64_MAX;
        for (uint32_t seed = 0; seed < 1000; seed++) {
            struct profile_request r = request((enum profile)p, 1, 9);
            struct cluster_config config;
            struct choice_probabilities probabilities;
            profile_draw(&r, seed, &config, &probabilities);
            spares += config.spares > 0 && config.operator_us > 0;
            reserves += config.reserve > 0;
            clients += config.clients > 0;
            leases += config.lease_us > 0;
            mixed += config.pre_vote != 0 && config.pre_vote != CONFIG_OPTION_ALL;
            ever |= labels_on(&probabilities);
            always &= labels_on(&probabilities);
        }
        cr_assert(spares > 500 && reserves > 250 && clients > 500 && leases > 150 && mixed > 100,
                  "%s: %u %u %u %u %u", profile_table[p].name, spares, reserves, clients, leases,
                  mixed);
        cr_assert((ever & requests()) == requests() && (always & requests()) == 0);
    }
}

/* Goal: a profile with a subject keeps to it. Method: reads has leases and partitions, and no faults
 * of packets, except in the quarter of its seeds that has late packets instead; another quarter has
 * membership changes, and another restarts voters. changes has an operator who asks for changes, and
 * neither leases nor faults of packets. */
Test(profile, subjects_are_kept) {
    uint32_t transfers = 0, late = 0, changes = 0, restarts = 0, duplicates = 0;
    for (uint32_t seed = 0; seed < 1000; seed++) {
        struct profile_request r = request(PROFILE_READS, 1, 63);
        struct cluster_config config;
        struct choice_probabilities probabilities;
        profile_draw(&r, seed, &config, &probabilities);
        uint64_t on = labels_on(&probabilities);
        bool has_transfers = (on & SET(CHOICE_TRANSFER)) != 0;
        bool has_changes = (on & SET(CHOICE_CHANGE)) != 0,
             is_late = probabilities.by_label[CHOICE_ECHO] > 0;
        bool has_comebacks = config.check_quorum == 0;
        cr_assert((config.lease_us > 0) == (!is_late && !has_comebacks) && config.clients >= 2);
        cr_assert((config.operator_us > 0) == (has_transfers || has_changes));
        if (is_late) cr_assert(has_transfers && probabilities.by_label[CHOICE_DELAY] > 0);
        else cr_assert(probabilities.by_label[CHOICE_PARTITION] > 0 && (on & lossy()) == 0);
        transfers += has_transfers && !is_late;
        late += is_late;
        changes += has_changes;
        restarts += probabilities.by_label[CHOICE_RESTART_VOTERS] > 0;
        duplicates += probabilities.by_label[CHOICE_DUPLICATE] > 0;
        r.profile = PROFILE_CHANGES;
        profile_draw(&r, seed, &config, &probabilities);
        cr_assert(config.lease_us == 0 && config.operator_us > 0);
        cr_assert(probabilities.by_label[CHOICE_CHANGE] > 1u << 30 &&
                  (labels_on(&probabilities) & lossy()) == 0);
    }
    cr_assert(transfers > 190 && transfers < 375, "%u", transfers);
    cr_assert(late > 200 && changes > 200 && restarts > 200 && late + changes + restarts < 800);
    cr_assert(duplicates > 150, "%u", duplicates);
}

/* Goal: the profile load reaches what the others do not. Method: all of its seeds keep the load on,
 * many are long and compact late, and many others have snapshots of at least 100 chunks. */
Test(profile, load_fills_logs_and_sends_large_snapshots) {
    uint32_t late = 0, large = 0;
    struct profile_request r = request(PROFILE_LOAD, 3, 5);
    r.steps_min = PROFILE_STEPS_MIN;
    r.steps = PROFILE_STEPS_MAX;
    for (uint32_t seed = 0; seed < 1000; seed++) {
        struct cluster_config config;
        struct choice_probabilities probabilities;
        profile_draw(&r, seed, &config, &probabilities);
        cr_assert(config.liveness_load && config.compact_late == 0);
        late += config.compact_after >= r.log_max / 4 && config.steps > PROFILE_STEPS_MAX;
        large += config.snapshot / config.chunk >= 100;
    }
    cr_assert(late > 400 && large > 200, "%u, %u", late, large);
}

/* Goal: in swarm, a fault that is off lets other faults go far. Method: over all seeds, each fault
 * is on in about half of them at several levels, and for any two faults all four cases of on and
 * off occur. */
Test(profile, swarm_turns_each_fault_on_and_off) {
    static uint32_t pairs[CHOICE_LABEL_COUNT][CHOICE_LABEL_COUNT][4];
    uint32_t levels[CHOICE_LABEL_COUNT][4] = {{0}};
    struct profile_request r = request(PROFILE_SWARM, 3, 5);
    for (uint32_t seed = 0; seed < SEEDS; seed++) {
        struct cluster_config config;
        struct choice_probabilities probabilities;
        profile_draw(&r, seed, &config, &probabilities);
        uint64_t on = labels_on(&probabilities);
        cr_assert(on >> CHOICE_HEAL & 1, "without healing, all partitions stay");
        for (uint32_t i = 0; i < SET_LABELS; i++) {
            for (uint32_t j = 0; j < i; j++) pairs[i][j][(on >> i & 1) * 2 + (on >> j & 1)]++;
            uint32_t of_100 =
                (uint32_t)(((uint64_t)probabilities.by_label[i] * 100 + (1u << 31)) >> 32);
            levels[i][of_100 > 20 ? 3 : of_100 > 6 ? 2 : of_100 > 2 ? 1 : 0]++;
        }
    }
    const uint64_t set = (swarm() | requests()) & ~SET(CHOICE_PARTITION);
    for (uint32_t i = 0; i < SET_LABELS; i++) {
        if (!(set >> i & 1)) continue;
        uint32_t level_count = 0;
        for (uint32_t k = 0; k < 4; k++) level_count += levels[i][k] > SEEDS / 16;
        cr_assert(level_count >= 1, "label %u", i);
        for (uint32_t j = 0; j < i; j++)
            for (uint32_t k = 0; k < 4 && (set >> j & 1); k++)
                cr_assert(pairs[i][j][k] > SEEDS / 32, "labels %u and %u: %u times", i, j,
                          pairs[i][j][k]);
    }
}

static bool is_level(const struct choice_range *range, uint32_t probability) {
    for (int i = 0; i < CHOICE_LEVELS; i++)
        if (probability == choice_percent(range->levels[i])) return true;
    return false;
}

/* Goal: the row of a label is all that its probability needs. Method: each label with a range is on
 * as often as the row says, at one of its levels, and independently of the label `loss`. */
Test(profile, ranges_follow_their_rows) {
    uint32_t on[CHOICE_LABEL_COUNT] = {0}, with_loss[CHOICE_LABEL_COUNT] = {0};
    for (uint32_t seed = 0; seed < SEEDS; seed++) {
        struct choice_probabilities probabilities = {0};
        struct draw d = {.random = (uint64_t)seed << 32, .probabilities = &probabilities};
        for (int i = 0; i < CHOICE_LABEL_COUNT; i++)
            if (choice_table[i].range.one_in != 0) draw_rate(&d, (enum choice_label)i);
        for (int i = 0; i < CHOICE_LABEL_COUNT; i++) {
            const struct choice_range *range = &choice_table[i].range;
            uint32_t drawn = probabilities.by_label[i];
            if (drawn != 0 && !is_level(range, drawn))
                cr_assert_fail("%s, seed %u: %u", choice_table[i].name, seed, drawn);
            on[i] += drawn != 0;
            with_loss[i] += drawn != 0 && probabilities.by_label[CHOICE_LOSS] != 0;
        }
    }
    for (int i = 0; i < CHOICE_LABEL_COUNT; i++) {
        const struct choice_row *row = &choice_table[i];
        if (row->range.one_in == 0) continue;
        uint32_t levels = 0;
        for (int k = 0; k < CHOICE_LEVELS; k++) levels += row->range.levels[k] != 0;
        double expected = (double)SEEDS * levels / CHOICE_LEVELS / row->range.one_in;
        cr_expect_float_eq(on[i], expected, SEEDS * 0.025, "%s: %u", row->name, on[i]);
        if (i == CHOICE_LOSS) continue;
        expected *= (double)on[CHOICE_LOSS] / SEEDS;
        cr_expect_float_eq(with_loss[i], expected, SEEDS * 0.025, "%s", row->name);
    }
}

/* Goal: swarm moves every limit up and down. Method: each field takes many values over the seeds;
 * the slack is none, some and infinite. Times on which others depend stay. */
Test(profile, swarm_moves_every_limit) {
    static const char *const fixed[] = {"steps",
                                        "sync-min",
                                        "wipe-same-id",
                                        "links",
                                        "excess-corruption",
                                        "ids",
                                        "voters-min",
                                        "disk",
                                        "observe",
                                        "command-size",
                                        "strict-names",
                                        "garbage",
                                        "file-errors",
                                        "file-corruption",
                                        "schedules",
                                        "warm-up",
                                        "byte-time",
                                        "large-sectors",
                                        "stall-limit",
                                        "range-syncs",
                                        "directory-order",
                                        "tcp-model",
                                        "rare-stalls",
                                        "split-writes",
                                        "socket-buffer",
                                        "tcp-timers",
                                        "pause-model",
                                        "stall-calls",
                                        "dial-model",
                                        "kernel-model",
                                        "space-model",
                                        "fast-links",
                                        "final-requests"};
    struct profile_request r = request(PROFILE_SWARM, 3, 5);
    r.has_node_seed = true;
    uint32_t slack_none = 0, slack_all = 0;
    uint32_t changes[CONFIG_FIELD_COUNT] = {0};
    struct cluster_config before = {0}, config;
    for (uint32_t seed = 0; seed < SEEDS; seed++, before = config) {
        struct choice_probabilities probabilities;
        profile_draw(&r, seed, &config, &probabilities);
        slack_none += config.slack_us == 0;
        slack_all += config.slack_us == UINT32_MAX;
        for (uint32_t i = 0; i < CONFIG_FIELD_COUNT; i++)
            changes[i] +=
                config_get(&config, &config_fields[i]) != config_get(&before, &config_fields[i]);
    }
    cr_assert(slack_none > SEEDS / 4 && slack_all > SEEDS / 32);
    cr_assert(slack_none + slack_all < SEEDS * 3 / 4);
    for (uint32_t i = 0; i < CONFIG_FIELD_COUNT; i++) {
        bool is_fixed = false;
        for (size_t k = 0; k < sizeof fixed / sizeof fixed[0]; k++)
            is_fixed |= strcmp(fixed[k], config_fields[i].name) == 0;
        /* Only an eighth of the seeds have slow installations. */
        uint32_t least = strcmp(config_fields[i].name, "install-time") == 0 ? SEEDS / 8 : SEEDS / 4;
        cr_assert(is_fixed || changes[i] > least, "%s changed %u times", config_fields[i].name,
                  changes[i]);
    }
}

/* Goal: profiles are found by name. Method: every name is found; other names are not. */
Test(profile, names_are_found) {
    for (uint32_t p = 0; p < PROFILE_COUNT; p++) {
        enum profile found = PROFILE_COUNT;
        cr_assert(profile_find(profile_table[p].name, &found) && found == p);
        cr_assert(profile_table[p].help[0] != '\0');
    }
    enum profile found = PROFILE_COUNT;
    cr_assert(!profile_find("", &found) && !profile_find("swarms", &found));
    cr_assert(found == PROFILE_COUNT);
}

/* ---- the table of configuration fields ---- */

/* Goal: the text of a configuration is complete. Method: there are as many fields as words in the
 * struct; no two share a word or a name, and each is found by its name. */
Test(config, table_covers_the_struct) {
    cr_assert(sizeof(struct cluster_config) == CONFIG_FIELD_COUNT * sizeof(uint32_t) +
                                                   sizeof(struct option_values) +
                                                   sizeof(struct ignored));
    bool is_taken[CONFIG_FIELD_COUNT] = {false};
    for (uint32_t i = 0; i < CONFIG_FIELD_COUNT; i++) {
        const struct config_field *f = &config_fields[i];
        cr_assert(f->offset % 4 == 0 && f->offset < sizeof(struct cluster_config), "%s", f->name);
        cr_assert(!is_taken[f->offset / 4], "%s", f->name);
        is_taken[f->offset / 4] = true;
        cr_assert(f->min <= f->max && f->help[0] != '\0', "%s", f->name);
        cr_assert(config_find(f->name) == f, "%s", f->name);
    }
    cr_assert(config_find("no such field") == nullptr && config_find("") == nullptr);
}

static struct cluster_config good_config(void) {
    struct profile_request r = request(PROFILE_CALM, 3, 3);
    struct cluster_config config;
    struct choice_probabilities probabilities;
    profile_draw(&r, 1, &config, &probabilities);
    config.lease_us = 0; /* A drawn lease would limit the times that the tests set. */
    return config;
}

/* True if the text names the value of that field as the problem. */
static bool is_blamed(const struct cluster_config *config, const struct config_field *field) {
    const char *problem = config_problem(config);
    size_t length = strlen(field->name);
    return problem != nullptr && strncmp(problem, field->name, length) == 0 &&
           strncmp(problem + length, " is ", 4) == 0 && strstr(problem, ", expected ") != nullptr;
}

/* Goal: a configuration that cannot run is refused with the field's name. Method: each field just
 * below and just above its range, and at both of its ends. */
Test(config, each_field_out_of_range_is_reported) {
    for (uint32_t i = 0; i < CONFIG_FIELD_COUNT; i++) {
        const struct config_field *f = &config_fields[i];
        struct cluster_config config = good_config();
        cr_assert(config_problem(&config) == nullptr);
        config_set(&config, f, f->min);
        cr_assert(!is_blamed(&config, f), "%s at its least", f->name);
        config_set(&config, f, f->max);
        cr_assert(!is_blamed(&config, f), "%s at its most", f->name);
        config_set(&config, f, f->min - 1);
        cr_assert(f->min == 0 || is_blamed(&config, f), "%s below its range", f->name);
        config_set(&config, f, f->max + 1);
        cr_assert(f->max == UINT32_MAX || is_blamed(&config, f), "%s above its range", f->name);
    }
}

/* Goal: a range that is reversed is refused. Method: each pair of limits, just reversed, equal and
 * in order; election timeouts must differ, the others may be equal. */
Test(config, reversed_ranges_are_reported) {
    static const struct {
        const char *min, *max;
        bool may_be_equal;
    } ranges[] = {{"latency-min", "latency-max", true},
                  {"sync-min", "sync-max", true},
                  {"election-min", "election-max", false}};
    for (uint32_t i = 0; i < 3; i++) {
        struct cluster_config config = good_config();
        const struct config_field *min = config_find(ranges[i].min);
        config.heartbeat_us = 1000;
        config_set(&config, config_find(ranges[i].max), 5000);
        config_set(&config, min, 5001);
        const char *problem = config_problem(&config);
        cr_assert(problem != nullptr && strstr(problem, ranges[i].min) == problem);
        cr_assert(strstr(problem, ranges[i].max) != nullptr);
        config_set(&config, min, 5000);
        cr_assert((config_problem(&config) == nullptr) == ranges[i].may_be_equal, "%s", min->name);
        config_set(&config, min, 4999);
        cr_assert(config_problem(&config) == nullptr, "%s", min->name);
    }
}

/* Goal: a configuration that would be unsafe is refused, and a late heartbeat is recognised.
 * Method: a heartbeat and a lease as long as the clocks allow, longer, and with a node that does not
 * wait; as many nodes as there are ids, and more. */
Test(config, times_and_ids_have_their_limits) {
    struct cluster_config config = good_config();
    config.check_quorum = CONFIG_OPTION_ALL;
    config.election_us_min = 110000;
    config.drift = 0;
    config.latency_us_max = config.latency_us_min + 1000;
    config.heartbeat_us = 108999;
    cr_assert_null(config_liveness_problem(&config));
    config.heartbeat_us = 109000;
    cr_assert_not_null(config_liveness_problem(&config));
    config.drift = 100;
    config.heartbeat_us = 99999;
    cr_assert_null(config_liveness_problem(&config));
    config.heartbeat_us = 100000;
    cr_assert_not_null(config_liveness_problem(&config));
    config.heartbeat_us = CONFIG_TIME_MAX_US;
    cr_assert(config_problem(&config) == nullptr, "%s", config_problem(&config));
    config.heartbeat_us = 50000;
    config.lease_us = 99999;
    cr_assert(config_problem(&config) == nullptr, "%s", config_problem(&config));
    config.lease_us = 100000;
    cr_assert(strstr(config_problem(&config), "lease") != nullptr);
    config.lease_us = 1;
    config.check_quorum = CONFIG_OPTION_ALL - 1;
    cr_assert(strstr(config_problem(&config), "check-quorum") != nullptr);
    config.check_quorum = CONFIG_OPTION_ALL;
    config.lease_us = 0;
    config.reserve = config.spares + 1;
    cr_assert(strstr(config_problem(&config), "reserve") != nullptr);
    config.reserve = 0;
    config.nodes = 60;
    config.spares = 3;
    cr_assert(config_problem(&config) == nullptr);
    config.spares = 4;
    cr_assert(strstr(config_problem(&config), "spares") != nullptr);
}

/* Goal: missing heartbeats show soon, and cost few seeds. Method: count the default seeds without
 * clients, whose leader must stay; no other seed changes. */
Test(profile, some_seeds_have_no_clients_if_the_node_allows_it) {
    uint32_t count = 0;
    for (uint32_t seed = 0; seed < SEEDS; seed++) {
        struct profile_request r = request(PROFILE_MIXED, 3, 5);
        struct cluster_config usual, config;
        struct choice_probabilities probabilities;
        struct node_facts facts = {.level = LEVEL_CALLS};
        const struct node_impl impl = {.facts = &facts};
        r.impl = &impl;
        profile_draw(&r, seed, &usual, &probabilities);
        facts.level = LEVEL_ROLE;
        profile_draw(&r, seed, &config, &probabilities);
        if (config.client_us == usual.client_us) continue;
        cr_assert_eq(config.client_us, 0);
        cr_assert_eq(probabilities.by_label[CHOICE_STAY], choice_percent(100));
        count++;
    }
    cr_assert(count > SEEDS / 32 && count < SEEDS / 20, "%u", count);
}
