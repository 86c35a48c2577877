/* service.c - computes the limits of a cell, and runs the seeds that decide whether it exceeds them. */
#include "service.h"

#include <math.h>

/* ---- the reference ---- */

static bool counts(const struct benchmark_run *run) {
    return !run->is_at_limit && !run->has_failed;
}

/* Returns the completed run with the median of that figure, or the worse of two middle runs. Elections and unserved requests are
 * so few that the worst run is taken instead. Returns nullptr if no run was completed. */
static const struct benchmark_run *typical_run(const struct benchmark *b, enum figure figure) {
    const struct benchmark_run *sorted[BENCHMARK_SEEDS_MAX];
    uint32_t count = 0;
    for (const struct benchmark_run *run = b->runs; run < b->runs + b->run_count; run++) {
        if (!counts(run) || !run->has_recovered) continue;
        uint32_t place = count++;
        for (; place > 0 && sorted[place - 1]->figures[figure] > run->figures[figure]; place--)
            sorted[place] = sorted[place - 1];
        sorted[place] = run;
    }
    return count == 0 ? nullptr : sorted[figure >= FIGURE_ELECTIONS ? count - 1 : count / 2];
}

static size_t reference_of(size_t cell) {
    return cell == benchmark_healthy(cell) ? BENCHMARK_WRITES : benchmark_healthy(cell);
}

/* ---- the limits ---- */

/* One run of a cell, and what its limit in one figure depends on. */
struct service_comparison {
    const struct benchmark *benchmarks;
    const struct benchmark_timing *timing;
    const struct benchmark_activity *activity;
    const struct benchmark_condition *condition;
    enum figure figure;
    const struct benchmark_run *run, *reference;
};

/* A correct node may take twice as long, for example if it sends at each reply, and gets half as many. */
static const double time_margin = 2.5;

static double larger(double a, double b) { return a > b ? a : b; }

/* This is twice the number of packets that the activity loses on average, if it sends no more than in a healthy cluster. The real
 * losses would excuse a node that starts all over at each of them. */
static double losses(const struct service_comparison *c) {
    return 2.0 * (double)c->reference->figures[FIGURE_PACKETS] * c->condition->loss_percent / 100;
}

/* A node that waits for its next heartbeat loses half of that interval on average. Half as much for each request is no such wait. */
static double add_margin(const struct service_comparison *c, double usual_us, uint32_t requests) {
    const double heartbeats = larger(2, requests / 4.0);
    return larger(time_margin * usual_us, usual_us + heartbeats * (double)c->timing->heartbeat_us) +
           (double)(c->activity->timeouts * c->timing->election_us_max);
}

/* Each lost packet may cost a timeout. */
static double time_limit(const struct service_comparison *c) {
    const uint32_t slowdown =
        c->activity->has_fast_links ? c->condition->fast_slowdown : c->condition->slowdown;
    const double usual_us = (double)c->reference->figures[FIGURE_TIME] * larger(1, slowdown);
    return add_margin(c, usual_us, c->reference->requests) +
           losses(c) * (double)c->timing->election_us_max;
}

constexpr int PACKETS_FACTOR = 4;

/* A leader may send again what a member has not acknowledged, which adds more bytes than packets. A longer run also has more
 * heartbeats, and a cluster of five has twice as many as the idle one of three. */
static double traffic_limit(const struct service_comparison *c) {
    constexpr int BYTES_FACTOR = 10;
    const struct benchmark_run *idle = typical_run(&c->benchmarks[BENCHMARK_IDLE], c->figure);
    if (idle == nullptr) return INFINITY;
    const double longer_us = larger((double)c->run->elapsed_us - (double)c->reference->elapsed_us,
                                    (double)c->timing->election_us_max);
    const double heartbeats = (double)idle->figures[c->figure] * longer_us /
                              (double)idle->elapsed_us * (c->activity->has_spare_voters ? 2 : 1);
    return ((double)c->reference->figures[c->figure] + heartbeats) *
           (c->figure == FIGURE_PACKETS ? PACKETS_FACTOR : BYTES_FACTOR);
}

static bool is_overloaded(const struct service_comparison *c) {
    return c->activity->may_overload && (c->condition->slowdown > 0 || losses(c) > 0);
}

static double excused_requests(const struct service_comparison *c) {
    if (is_overloaded(c)) return INFINITY;
    return c->activity->is_forwarded && losses(c) > 0 ? (uint32_t)losses(c) + 1 : 0;
}

static double limit_under_condition(const struct service_comparison *c) {
    const double usual = (double)c->reference->figures[c->figure];
    switch (c->figure) {
    case FIGURE_ELECTIONS:
        return is_overloaded(c) ? INFINITY : larger(usual, 100 * c->activity->elections);
    case FIGURE_UNSERVED: return usual + 100 * excused_requests(c);
    case FIGURE_TIME: return time_limit(c);
    case FIGURE_PACKETS:
    case FIGURE_BYTES: return traffic_limit(c);
    default: return INFINITY;
    }
}

/* A healthy cluster may refuse requests that arrive at once, and may batch them by its own timer. But it answers each, accepts
 * one write after another, keeps its leader, and needs no longer for a round trip than a write does. Only the last of these has a reference. */
static double limit_when_healthy(const struct service_comparison *c) {
    const struct benchmark_activity *activity = c->activity;
    if (c->figure == FIGURE_ELECTIONS) return 100 * activity->elections;
    if (c->figure == FIGURE_UNANSWERED) return c->run->figures[FIGURE_UNSERVED] > 0 ? 0 : INFINITY;
    if (c->figure == FIGURE_UNSERVED && activity->refusals > 0) return 100 * activity->refusals;
    if (c->figure != FIGURE_TIME || activity->round_trips == 0) return INFINITY;
    /* The writes have fast links, without which they would take three times as long. */
    const double write_us = (double)c->reference->figures[FIGURE_TIME] / c->reference->requests *
                            (activity->has_fast_links ? 1 : 3);
    return add_margin(c, activity->round_trips * write_us, c->run->requests);
}

/* ---- one cell ---- */

/* An election explains unserved requests, those explain a long time, and that explains traffic. */
static const enum figure causes_first[] = {FIGURE_ELECTIONS, FIGURE_UNANSWERED, FIGURE_UNSERVED,
                                           FIGURE_TIME,      FIGURE_PACKETS,    FIGURE_BYTES};

bool service_judge(const struct benchmark benchmarks[BENCHMARK_COUNT], size_t cell,
                   const struct benchmark_timing *timing, double share, struct poor_service *out) {
    const struct benchmark *b = &benchmarks[cell];
    const bool is_healthy = cell == benchmark_healthy(cell);
    struct service_comparison c = {.benchmarks = benchmarks,
                                   .timing = timing,
                                   .activity = benchmark_activity(cell),
                                   .condition = benchmark_condition(cell)};
    for (size_t i = 0; i < sizeof causes_first / sizeof causes_first[0]; i++) {
        c.figure = causes_first[i];
        c.reference = typical_run(&benchmarks[reference_of(cell)], c.figure);
        if (c.reference == nullptr) return false;
        uint32_t exceeding = 0;
        for (c.run = b->runs; c.run < b->runs + b->run_count; c.run++) {
            const double limit = is_healthy ? limit_when_healthy(&c) : limit_under_condition(&c);
            if (!counts(c.run) || (double)c.run->figures[c.figure] <= limit || exceeding++ > 0)
                continue;
            const bool has_reference = !is_healthy || c.figure == FIGURE_TIME;
            *out = (struct poor_service){cell,     reference_of(cell),
                                         c.run,    has_reference ? c.reference : nullptr,
                                         c.figure, limit};
        }
        if (exceeding > share * b->seeds) return true;
    }
    return false;
}

/* ---- all cells ---- */

bool service_run_cells(const struct campaign *c, struct benchmark benchmarks[BENCHMARK_COUNT]) {
    const uint32_t seeds = benchmark_is_costly(c->impl) ? 1 : 2;
    for (size_t i = 0; i < BENCHMARK_CELL_COUNT; i += BENCHMARK_CONDITION_COUNT)
        benchmarks[i].seeds_wanted = seeds;
    if (!benchmarks_run(c, benchmarks)) return false;
    for (size_t i = 0; i < BENCHMARK_CELL_COUNT; i++)
        if (benchmark_is_selected(c->impl, i) &&
            typical_run(&benchmarks[benchmark_healthy(i)], FIGURE_TIME) != nullptr)
            benchmarks[i].seeds_wanted = seeds;
    return benchmarks_run(c, benchmarks);
}

/* Every activity needs writes, so the other cells say nothing about a cluster that does not serve them. */
static bool is_explained(const struct service_result *found, size_t cell) {
    for (const struct poor_service *s = found->poor; s < found->poor + found->count; s++) {
        if (s->benchmark == BENCHMARK_WRITES && s->figure == FIGURE_UNSERVED) return true;
        const bool is_related =
            benchmark_condition(s->benchmark)->symptom == benchmark_condition(cell)->symptom;
        if (benchmark_healthy(s->benchmark) == benchmark_healthy(cell) ||
            (is_related && cell != benchmark_healthy(cell)))
            return true;
    }
    return false;
}

bool service_find_poor(const struct campaign *c, struct benchmark benchmarks[BENCHMARK_COUNT],
                       struct service_result *out) {
    const struct benchmark_timing timing = benchmark_timing(c->impl);
    const uint32_t seeds = benchmark_is_costly(c->impl) ? 5 : 9;
    out->count = 0;
    for (size_t i = 0; i < BENCHMARK_CELL_COUNT; i++) {
        struct poor_service poor;
        if (is_explained(out, i) || !service_judge(benchmarks, i, &timing, 0, &poor)) continue;
        benchmarks[i].seeds_wanted = benchmarks[reference_of(i)].seeds_wanted = seeds;
        if (!benchmarks_run(c, benchmarks)) return false;
        if (service_judge(benchmarks, i, &timing, 0.5, &poor)) out->poor[out->count++] = poor;
    }
    return true;
}
