/* plan.c - the value that each byte of a knob stands for. */
#include "plan.h"

#include <assert.h>

#include "fit.h"

constexpr int MILLISECOND = 1000;
constexpr int KNOB_MAX = 255;

/* The later bytes of a plan belong to the node's options, so the later settings can have no knob. */
constexpr int SETTING_KNOBS = PLAN_OPTIONS_FIRST;

/* `off` percent of a knob's values, the lowest ones, mean 0. The others run from `low` to `high`, and
 * each doubling gets as many of them, unless the knob is linear. */
struct knob {
    uint32_t off, low, high;
    bool is_linear;
};

/* Maps a fraction of 2^16 to [low, high]. */
static uint32_t interpolate(uint32_t fraction, uint64_t low, uint64_t high) {
    return (uint32_t)(low + ((high - low + 1) * fraction >> 16));
}

static uint32_t knob_value(struct knob k, uint8_t byte) {
    assert(byte != 0 && k.low <= k.high);
    uint32_t off = KNOB_MAX * k.off / 100;
    if (byte <= off) return 0;
    /* The middle of the byte's share of the range. */
    uint32_t fraction = ((2 * (byte - off) - 1) << 15) / (KNOB_MAX - off);
    if (k.is_linear) return interpolate(fraction, k.low, k.high);
    uint32_t doublings = 1;
    while ((uint64_t)k.low << doublings < k.high) doublings++;
    uint64_t from = (uint64_t)k.low << (fraction * doublings >> 16);
    return interpolate(fraction * doublings & 0xffff, from, from * 2 < k.high ? from * 2 : k.high);
}

/* Most bugs need three nodes, and those of smaller clusters show in their first runs. */
uint32_t plan_cluster_size(uint32_t fraction, uint32_t min, uint32_t max) {
    constexpr int SMALL_SHARE = (PLAN_FRACTION_MAX + 1) / 20;
    if (min >= PLAN_USUAL_NODES || max < PLAN_USUAL_NODES) return interpolate(fraction, min, max);
    uint32_t small = (PLAN_USUAL_NODES - min) * SMALL_SHARE;
    if (fraction < small) return min + fraction / SMALL_SHARE;
    return interpolate(((fraction - small) << 16) / (PLAN_FRACTION_MAX + 1 - small),
                       PLAN_USUAL_NODES, max);
}

/* ---- probabilities ---- */

/* The range, in percent, follows from the label's row in choice_table.h. This table has the labels
 * whose row has no range, or one that the focused profiles exceed by far. */
static struct knob rate_knob(uint32_t label) {
    static const struct knob special[PLAN_LABELS] = {
        [CHOICE_EVENT] = {0, 12, 99, false},
        [CHOICE_CRASH] = {55, 2, 60, false},
        [CHOICE_PARTITION] = {20, 10, 80, false},
        [CHOICE_HEAL] = {0, 5, 80, false},
        [CHOICE_CLIENT_READ] = {20, 24, 95, false},
        [CHOICE_VICTIM] = {12, 20, 80, false},
        [CHOICE_MOMENT] = {60, 1, 60, false},
        [CHOICE_CLIENT_AHEAD] = {25, 2, 8, false},
        [CHOICE_LIVE_QUORUM] = {0, 30, 95, true},
        [CHOICE_SNAPSHOT_FAULT] = {80, 2, 64, false},
        [CHOICE_CRASH_NEW_LEADER] = {88, 70, 99, true},
    };
    if (label >= PLAN_LABELS) return (struct knob){0};
    const struct choice_range *range = &choice_table[label].range;
    if (special[label].high != 0 || range->one_in == 0) return special[label];
    uint32_t zeros = 0;
    while (range->levels[zeros] == 0) zeros++;
    uint32_t on = 100 * (CHOICE_LEVELS - zeros) / CHOICE_LEVELS / range->one_in;
    return (struct knob){100 - on, range->levels[zeros], range->levels[CHOICE_LEVELS - 1], false};
}

static bool plan_has_rate(uint32_t label) { return rate_knob(label).high != 0; }

/* The no-ops of leaders that fall in series would merely use up a small log, after which no bounded
 * log can make progress (check_goal.c). */
static uint32_t rate_value(uint32_t label, uint8_t byte, const struct plan_limits *limits) {
    if (label == CHOICE_CRASH_NEW_LEADER && limits->log_max < 256) return CHOICE_NEVER;
    return choice_percent(knob_value(rate_knob(label), byte));
}

static void apply_rates(const struct plan *plan, const struct plan_limits *limits,
                        struct choice_probabilities *probabilities) {
    for (uint32_t label = 0; label < PLAN_LABELS; label++)
        if (plan->rates[label] != 0 && plan_has_rate(label))
            probabilities->by_label[label] = rate_value(label, plan->rates[label], limits);
    assert(plan->phase_count <= CHOICE_PHASES_MAX);
    probabilities->phase_count = plan->phase_count;
    for (uint32_t i = 0; i < plan->phase_count; i++) {
        struct choice_phase *phase = &probabilities->phases[i];
        *phase = (struct choice_phase){.step = plan->phases[i].step, .seed = plan->phases[i].seed};
        for (uint32_t k = 0; k < CHOICE_PHASE_CHANGES_MAX; k++) {
            struct plan_change change = plan->phases[i].changes[k];
            if (change.knob == 0 || !plan_has_rate(change.label)) continue;
            phase->changes[phase->change_count++] =
                (struct choice_change){change.label, rate_value(change.label, change.knob, limits)};
        }
    }
}

/* ---- settings ---- */

#define INDEX(member) (offsetof(struct cluster_config, member) / sizeof(uint32_t))

/* A setting without a row has no knob, because it leaves Raft's fault model or restricts the run.
 * setting_value() converts the values of the rows that have a comment. */
static const struct knob setting_knobs[SETTING_KNOBS] = {
    [INDEX(nodes)] = {0, 0, PLAN_FRACTION_MAX, true}, /* A fraction of the requested range. */
    [INDEX(batch_max)] = {0, 0, 3, true},             /* The exponent. */
    [INDEX(compact_after)] = {0, 1, 8, false},        /* The highest bytes: up to half the log. */
    [INDEX(slack_us)] = {58, 100, 400 * MILLISECOND, false}, /* The last doubling: no limit. */
    [INDEX(latency_us_min)] = {0, 10, 1 * MILLISECOND, false},
    [INDEX(latency_us_max)] = {0, 1 * MILLISECOND, 32 * MILLISECOND, false},
    [INDEX(delay_us_max)] = {0, 40 * MILLISECOND, 20000 * MILLISECOND, false},
    [INDEX(sync_us_max)] = {0, 200, 40 * MILLISECOND, false},
    [INDEX(election_us_min)] = {0, 100 * MILLISECOND, 300 * MILLISECOND, true},
    [INDEX(election_us_max)] = {0, 50, 100, true}, /* The spread, in percent of the minimum. */
    [INDEX(heartbeat_us)] = {0, 15, 50, true},     /* Percent of the shortest timeout. */
    [INDEX(client_us)] = {0, 3 * MILLISECOND, 192 * MILLISECOND,
                          false}, /* The lowest bytes: enough to fill a log. */
    [INDEX(fault_us)] = {0, 20 * MILLISECOND, 320 * MILLISECOND, false},
    [INDEX(down_us_max)] = {0, 4 * MILLISECOND, 1000 * MILLISECOND, false},
    [INDEX(pause_us_max)] = {0, 10 * MILLISECOND, 1000 * MILLISECOND, false},
    [INDEX(spares)] = {0, 0, 3, true}, /* The highest bytes: all ids. */
    [INDEX(window)] = {0, 1, 64, false},
    [INDEX(chunk)] = {0, 1, 1000, true},
    [INDEX(snapshot)] = {66, 1, 7, false}, /* The chunks after the first. */
    [INDEX(clients)] = {0, 1, 4, true},
    [INDEX(retry_us)] = {0, 10 * MILLISECOND, 320 * MILLISECOND, false},
    [INDEX(operator_us)] = {0, 5 * MILLISECOND, 320 * MILLISECOND, false},
    [INDEX(pre_vote)] = {50, 1, 2 * CONFIG_OPTION_ALL, true}, /* Half of the masks: all nodes. */
    [INDEX(check_quorum)] = {50, 1, 2 * CONFIG_OPTION_ALL, true}, /* Likewise. */
    [INDEX(drift)] = {50, 1, 100, false},
    [INDEX(lease_us)] = {70, 30, 90, true}, /* Percent of the shortest timeout. */
    [INDEX(hang_us_max)] = {0, 10 * MILLISECOND, 4000 * MILLISECOND, false},
    [INDEX(reserve)] = {0, 0, 3, true},
    [INDEX(links)] = {94, LINKS_TCP, LINKS_TCP, true},
    [INDEX(disk)] = {88, DISK_FILES, DISK_FILES, true},
    [INDEX(liveness_load)] = {75, 1, 1, true},
};

static bool plan_has_setting(uint32_t index) {
    return index < SETTING_KNOBS && setting_knobs[index].high != 0;
}

static uint32_t at_most(uint32_t value, uint32_t most) { return value < most ? value : most; }

/* `c` holds the final values of the earlier settings. The extremes get few bytes: runs that fill a log
 * see few elections, and a step among 63 nodes costs several times as much. */
static uint32_t setting_value(uint32_t index, uint8_t byte, const struct plan_limits *limits,
                              const struct cluster_config *c) {
    constexpr int LATE_COMPACTION_FROM = 208;
    constexpr int FAST_CLIENTS_BELOW = 16;
    constexpr int ALL_IDS_FROM = 248;
    uint32_t value = knob_value(setting_knobs[index], byte);
    switch (index) {
    case INDEX(nodes): return plan_cluster_size(value, limits->nodes_min, limits->nodes_max);
    case INDEX(batch_max): return 1u << value;
    case INDEX(compact_after):
        if (byte < LATE_COMPACTION_FROM) return at_most(value, limits->log_max / 8);
        return 1 + (at_most(limits->log_max / 2, config_fields[index].max) - 1) *
                       (uint32_t)(byte - LATE_COMPACTION_FROM) / (KNOB_MAX - LATE_COMPACTION_FROM);
    case INDEX(slack_us): return value > 200 * MILLISECOND ? UINT32_MAX : value;
    case INDEX(election_us_max): /* With many nodes, timeouts must spread further. */
        return c->election_us_min + c->election_us_min / 100 * value + c->nodes * 5 * MILLISECOND;
    case INDEX(heartbeat_us):
    case INDEX(lease_us): return c->election_us_min / 100 * value;
    case INDEX(client_us): return byte < FAST_CLIENTS_BELOW ? 200u * byte : value;
    case INDEX(spares):
        return at_most(byte < ALL_IDS_FROM ? value : limits->spares_max,
                       CONFIG_NODES_MAX - c->nodes);
    case INDEX(snapshot): return c->chunk * (1 + value);
    case INDEX(pre_vote):
    case INDEX(check_quorum): return at_most(value, CONFIG_OPTION_ALL);
    default: return value;
    }
}

/* A setting that keeps the profile's value may not go with those that change. Two of them keep their
 * proportions here, and config_fit() resolves the other conflicts. */
static void apply_settings(const struct plan *plan, const struct plan_limits *limits,
                           struct cluster_config *c) {
    const struct cluster_config drawn = *c;
    for (uint32_t i = 0; i < SETTING_KNOBS; i++)
        if (plan->settings[i] != 0 && plan_has_setting(i))
            config_set(c, &config_fields[i], setting_value(i, plan->settings[i], limits, c));
    if (plan->settings[INDEX(election_us_max)] == 0)
        c->election_us_max = c->election_us_min + (drawn.election_us_max - drawn.election_us_min);
    if (plan->settings[INDEX(snapshot)] == 0) c->snapshot = drawn.snapshot / drawn.chunk * c->chunk;
    const struct cluster_config turned = *c;
    config_fit(c, &turned, &(struct cluster_config){0});
}

void plan_apply(const struct plan *plan, const struct plan_limits *limits,
                struct cluster_config *config, struct choice_probabilities *probabilities) {
    config->steps = plan->steps;
    apply_settings(plan, limits, config);
    apply_rates(plan, limits, probabilities);
}

/* ---- random plans ---- */

static uint8_t draw_byte(uint64_t *random) { return (uint8_t)(1 + random_below(random, KNOB_MAX)); }

void plan_draw_knobs(struct plan *plan, uint64_t *random) {
    for (uint32_t i = 0; i < SETTING_KNOBS; i++)
        plan->settings[i] = plan_has_setting(i) ? draw_byte(random) : 0;
    for (uint32_t i = 0; i < PLAN_LABELS; i++)
        plan->rates[i] = plan_has_rate(i) ? draw_byte(random) : 0;
}

void plan_add_phase(struct plan *plan, uint32_t step, uint32_t change_count, uint64_t *random) {
    assert(plan->phase_count < CHOICE_PHASES_MAX && change_count <= CHOICE_PHASE_CHANGES_MAX);
    struct plan_phase *phase = &plan->phases[plan->phase_count++];
    *phase = (struct plan_phase){.step = step, .seed = (uint32_t)random_next(random)};
    for (uint32_t i = 0; i < change_count; i++) {
        uint32_t label = random_below(random, PLAN_LABELS);
        while (!plan_has_rate(label)) label = random_below(random, PLAN_LABELS);
        phase->changes[i].label = (uint8_t)label;
        phase->changes[i].knob = draw_byte(random);
    }
}

void plan_reseed(struct plan *plan, uint64_t *random) {
    if (plan->phase_count == 0 || plan->phases[0].step != 0) {
        if (plan->phase_count < CHOICE_PHASES_MAX) plan->phase_count++;
        for (uint32_t i = plan->phase_count - 1; i > 0; i--) plan->phases[i] = plan->phases[i - 1];
        plan->phases[0] = (struct plan_phase){0};
    }
    for (uint32_t i = 0; i < plan->phase_count; i++)
        plan->phases[i].seed = (uint32_t)random_next(random);
}
