/* bound_schedule.c - enumerates all bounds in the order of their sums. */
#include "bound_schedule.h"

#include "base/common/setting.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "cluster/engine/engine.h"

/* ---- one search ---- */

static void check_limits(void *context, const struct explorer *x) {
    struct bound_schedule *b = context;
    if (b->simulator->heartbeat != nullptr) atomic_fetch_add(b->simulator->heartbeat, 1);
    b->is_over = clock_cpu_seconds(0) >= b->seconds;
    interrupt_signal = b->is_over || x->transitions >= SCHEDULE_TRANSITIONS_MAX;
}

static void reset_cluster(const struct bound_schedule *b) {
    struct simulator *s = b->simulator;
    struct cluster_config config = setting_defaults().config;
    config.nodes = b->nodes;
    config.pre_vote = b->parts[SCHEDULE_PRE_VOTE] > 0 ? CONFIG_OPTION_ALL : 0;
    checks_reset(s->checks, s->enabled, &config);
    checks_observe(s->checks, s->cluster, cluster_reset_manual(s->cluster, &config));
}

static void record_result(struct bound_schedule *b, const struct explorer *x,
                          enum explore_end end) {
    b->searches++;
    b->performed += x->cache.codec.performed;
    b->is_found = end == EXPLORE_VIOLATED || end == EXPLORE_DIED;
    b->has_no_memory = end == EXPLORE_MEMORY;
    b->is_over |= b->is_found || b->has_no_memory;
    b->check =
        end == EXPLORE_VIOLATED ? checks_violation(b->simulator->checks)->check : CHECK_COUNT;
}

static void search_within(struct bound_schedule *b) {
    static const struct explore_limits limits = {0};
    struct explorer x;
    struct bounds bounds = {.command_first = 1};
    memcpy(bounds.most, b->parts, sizeof bounds.most);
    reset_cluster(b);
    bool has_begun = explore_begin(&x, b->simulator, &bounds, true);
    x.progress = check_limits;
    x.context = b;
    interrupt_signal = false;
    record_result(b, &x, has_begun ? explore_run(&x, &limits) : EXPLORE_MEMORY);
    explore_free(&x);
}

/* ---- the schedule ---- */

/* Without a timeout nothing happens. */
static uint32_t minimum_of(uint32_t part) { return part == BOUND_TIMEOUTS; }

/* Disk corruption would take time from the search for all other bugs. */
static uint32_t maximum_of(uint32_t part, uint32_t left) {
    if (part == BOUND_CORRUPTIONS) return 0;
    uint32_t most = part == SCHEDULE_PRE_VOTE ? 1 : BOUND_MAX;
    return left < most ? left : most;
}

/* Tries every distribution of the remaining sum over this part and the later ones. */
static void distribute_sum(struct bound_schedule *b, uint32_t part, uint32_t left) {
    if (part == SCHEDULE_PARTS) {
        if (left == 0) search_within(b);
        return;
    }
    for (uint32_t n = maximum_of(part, left) + 1; n-- > minimum_of(part) && !b->is_over;) {
        b->parts[part] = (uint8_t)n;
        distribute_sum(b, part + 1, left - n);
    }
}

void bound_schedule_run(struct bound_schedule *b) {
    for (uint32_t sum = 1; !b->is_over; sum++) distribute_sum(b, 0, sum);
}
