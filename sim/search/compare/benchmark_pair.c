/* benchmark_pair.c - a figure is worse if its mean has grown by 30 %, by an amount that matters, and not by chance. */
#include "benchmark_pair.h"

#include <stdlib.h>
#include <string.h>

#include "base/os/exit_code.h"

/* ---- one figure ---- */

static double larger_figure(double a, double b) { return a > b ? a : b; }

/* Returns the largest factor by which a timeout of `a` exceeds that of `b`, and at least 1. */
static double timeout_factor(const struct benchmark_timing *a, const struct benchmark_timing *b) {
    const double election = larger_figure((double)a->election_us_min / (double)b->election_us_min,
                                          (double)a->election_us_max / (double)b->election_us_max);
    return larger_figure(
        1, larger_figure(election, (double)a->heartbeat_us / (double)b->heartbeat_us));
}

/* Returns the factor that other declared timeouts explain. Longer ones make a run take longer, and shorter
 * ones put more heartbeats into that time. */
static double explained_factor(const struct benchmark_builds *b, enum figure figure) {
    const double longer = timeout_factor(&b->node.timing, &b->base.timing);
    return figure == FIGURE_TIME ? longer
                                 : longer * timeout_factor(&b->base.timing, &b->node.timing);
}

/* Returns the smallest increase that matters. A wait for the next heartbeat costs less. */
static double increase_min(const struct benchmark_builds *b, enum figure figure) {
    static const double counts[FIGURE_COUNT] = {[FIGURE_PACKETS] = 100,   [FIGURE_BYTES] = 16000,
                                                [FIGURE_SYNCS] = 50,      [FIGURE_DISK] = 8000,
                                                [FIGURE_DISK_MAX] = 4000, [FIGURE_ELECTIONS] = 50,
                                                [FIGURE_UNANSWERED] = 50, [FIGURE_UNSERVED] = 25};
    return figure == FIGURE_TIME ? (double)b->node.timing.heartbeat_us : counts[figure];
}

struct estimate {
    double mean, variance; /* The variance is that of the mean. */
};

/* REQUIRES: the benchmark has a run. */
static struct estimate estimate(const struct benchmark *b, enum figure figure, double factor) {
    const double count = b->run_count;
    struct estimate e = {.mean = factor * (double)benchmark_figures(b).means[figure]};
    for (uint32_t i = 0; i < b->run_count && b->run_count > 1; i++) {
        const double deviation = factor * (double)b->runs[i].figures[figure] - e.mean;
        e.variance += deviation * deviation / (count * (count - 1));
    }
    return e;
}

/* About a hundred figures of a job vary enough to matter, and chance exceeds 3.5 standard deviations once in 4,000. */
static bool is_significant_change(double excess, double variance) {
    return excess > 0 && excess * excess > 3.5 * 3.5 * variance;
}

/* The Mann-Whitney test: true if a run of the node usually exceeds one of the base by that factor. */
static bool usually_exceeds(const struct benchmark *node, const struct benchmark *base,
                            enum figure figure, double factor) {
    const double pairs = (double)node->run_count * base->run_count;
    uint32_t exceeding = 0;
    for (uint32_t i = 0; i < node->run_count; i++)
        for (uint32_t j = 0; j < base->run_count; j++)
            exceeding += (double)node->runs[i].figures[figure] >
                         factor * (double)base->runs[j].figures[figure];
    return is_significant_change(exceeding - pairs / 2,
                                 pairs * (node->run_count + base->run_count + 1) / 12);
}

enum change { CHANGE_NONE, CHANGE_SUSPECTED, CHANGE_WORSE };

/* Half of the increase is enough for a suspicion. Welch's test keeps a rare old stall, which dominates the mean
 * of whichever build meets it, from counting as a change. Such a stall would also hide that all other runs
 * have become slower, which their ranks show. */
static enum change compare_figure(const struct benchmark_builds *b, size_t index,
                                  enum figure figure) {
    const double growth_min = 0.3, explained = explained_factor(b, figure);
    const struct benchmark *node = &b->node.benchmarks[index], *base = &b->base.benchmarks[index];
    /* A run that never recovers also lacks the election that its recovery takes. */
    if (figure == FIGURE_ELECTIONS &&
        benchmark_figures(base).unrecovered > benchmark_figures(node).unrecovered)
        return CHANGE_NONE;
    const struct estimate of_node = estimate(node, figure, 1),
                          of_base = estimate(base, figure, explained);
    const double increase = of_node.mean - of_base.mean,
                 needed = larger_figure(growth_min * of_base.mean, increase_min(b, figure));
    if (2 * increase < needed) return CHANGE_NONE;
    const bool is_real = is_significant_change(increase, of_node.variance + of_base.variance) ||
                         usually_exceeds(node, base, figure, explained * (1 + growth_min / 2));
    return increase > needed && is_real ? CHANGE_WORSE : CHANGE_SUSPECTED;
}

/* ---- failures ---- */

/* Another timing moves an old failure to other seeds and benchmarks, so any run of the base counts. */
static bool base_has_failure(const struct benchmark_builds *b, const char *signature) {
    for (size_t i = 0; i < BENCHMARK_COUNT; i++) {
        const struct benchmark *base = &b->base.benchmarks[i];
        for (uint32_t j = 0; j < base->failure_count; j++)
            if (strcmp(base->failures[j].signature, signature) == 0) return true;
    }
    for (const char *const *old = b->old_signatures; *old != nullptr; old++)
        if (strcmp(*old, signature) == 0) return true;
    return false;
}

static const struct benchmark_failure *find_new_failure(const struct benchmark_builds *b,
                                                        size_t index) {
    const struct benchmark *node = &b->node.benchmarks[index];
    for (uint32_t i = 0; i < node->failure_count; i++)
        if (!base_has_failure(b, node->failures[i].signature)) return &node->failures[i];
    return nullptr;
}

/* ---- one benchmark ---- */

static bool is_set_up(const struct benchmark *b) { return b->run_count > b->seeds / 4; }

static bool is_suspicious(const struct benchmark_builds *b, size_t index) {
    if (find_new_failure(b, index) != nullptr) return true;
    const bool has_node = is_set_up(&b->node.benchmarks[index]);
    if (has_node != is_set_up(&b->base.benchmarks[index])) return true;
    for (enum figure figure = 0; figure < FIGURE_COUNT && has_node; figure++)
        if (compare_figure(b, index, figure) != CHANGE_NONE) return true;
    return false;
}

/* Returns false if the benchmark has had that many seeds, or all that it can have. After a hang of the
 * node the base continues, because it may hang in another seed. */
static bool want_seeds(struct benchmark_builds *b, size_t index, uint64_t seeds) {
    struct benchmark *node = &b->node.benchmarks[index], *base = &b->base.benchmarks[index];
    if ((node->is_impossible && node->failure_count == 0) || base->is_impossible) return false;
    node->seeds_wanted = base->seeds_wanted = seeds < b->seeds_max ? (uint32_t)seeds : b->seeds_max;
    return base->seeds_wanted > base->seeds;
}

static uint64_t worst_seed(const struct benchmark *b, enum figure figure) {
    const struct benchmark_run *worst = b->runs;
    for (const struct benchmark_run *run = b->runs; run < b->runs + b->run_count; run++)
        if (run->figures[figure] > worst->figures[figure]) worst = run;
    return worst->seed;
}

void benchmark_pair_judge(const struct benchmark_builds *b, size_t index,
                          struct benchmark_pair *out) {
    const struct benchmark *node = &b->node.benchmarks[index], *base = &b->base.benchmarks[index];
    *out = (struct benchmark_pair){.name = benchmark_name(index),
                                   .index = index,
                                   .node = benchmark_figures(node),
                                   .base = benchmark_figures(base)};
    if (!is_set_up(node) || !is_set_up(base))
        out->needs = exit_if_null(strdup(is_set_up(node) ? base->needs : node->needs));
    const struct benchmark_failure *crash = find_new_failure(b, index);
    if (crash != nullptr) {
        out->crash = exit_if_null(strdup(crash->signature));
        out->seed = crash->seed;
        out->is_checked = crash->is_checked;
    }
    if (out->needs != nullptr || crash != nullptr) return;
    for (enum figure figure = 0; figure < FIGURE_COUNT && !out->is_worse; figure++) {
        if (compare_figure(b, index, figure) != CHANGE_WORSE) continue;
        out->is_worse = true;
        out->figure = figure;
        out->seed = worst_seed(node, figure);
    }
    const bool has_recovery =
        out->node.unrecovered < out->node.runs || out->base.unrecovered < out->base.runs;
    if (has_recovery || out->is_worse) return;
    const bool is_at_limit = node->runs[0].is_at_limit && base->runs[0].is_at_limit;
    out->needs = exit_if_null(
        strdup(is_at_limit ? "a run within the limits of raftsim" : "a build that recovers"));
}

/* ---- all of them ---- */

void benchmark_pairs_add(struct benchmark_pairs *pairs, const struct benchmark_pair *pair) {
    pairs->items = exit_if_null(realloc(pairs->items, (pairs->count + 1) * sizeof *pair));
    struct benchmark_pair *place = pairs->items + pairs->count++;
    for (; place > pairs->items && strcmp(place[-1].name.text, pair->name.text) > 0; place--)
        *place = place[-1];
    *place = *pair;
}

void benchmark_pairs_free(struct benchmark_pairs *pairs) {
    for (size_t i = 0; i < pairs->count; i++)
        free(pairs->items[i].needs), free(pairs->items[i].crash), free(pairs->items[i].again);
    free(pairs->items);
    *pairs = (struct benchmark_pairs){0};
}

/* A campaign that a finding has stopped gets one seed, if it would have had any. */
static uint64_t first_seeds(const struct campaign *c, uint64_t seeds, bool is_stopped) {
    const uint64_t planned = (c->last - c->first + 1) / CAMPAIGN_SEEDS_PER_BENCHMARK_SEED;
    if (seeds == campaign_seeds(c)) return planned;
    const uint64_t earned = seeds * c->shards / CAMPAIGN_SEEDS_PER_BENCHMARK_SEED;
    return is_stopped && earned == 0 && planned > 0 ? 1 : earned;
}

/* Returns false after Ctrl-C, or with os_error set. */
static bool run_rounds(const struct campaign *node, const struct campaign *base, uint64_t seeds,
                       struct benchmark_builds *b) {
    bool has_more = false;
    for (size_t i = node->shard - 1; i < BENCHMARK_COUNT; i += node->shards)
        if (benchmark_is_selected(node->impl, i)) has_more |= want_seeds(b, i, seeds);
    while (has_more) {
        if (!benchmarks_run(node, b->node.benchmarks) || !benchmarks_run(base, b->base.benchmarks))
            return false;
        has_more = false;
        for (size_t i = 0; i < BENCHMARK_COUNT; i++)
            if (is_suspicious(b, i))
                has_more |= want_seeds(b, i, 2 * (uint64_t)b->base.benchmarks[i].seeds);
    }
    return true;
}

constexpr int STOPPED_SEEDS_MAX = 8;

bool benchmark_pairs_run(const struct campaign *node, const struct campaign *base, uint64_t seeds,
                         bool is_stopped, const char *const *old_signatures,
                         struct benchmark_pairs *out) {
    /* A node with a new bug may run each benchmark to its limit, and its job has already failed. */
    struct benchmark_builds *b = exit_if_null(calloc(1, sizeof *b));
    b->seeds_max = is_stopped ? STOPPED_SEEDS_MAX : BENCHMARK_SEEDS_MAX;
    b->node.timing = benchmark_timing(node->impl);
    b->base.timing = benchmark_timing(base->impl);
    b->old_signatures = old_signatures;
    const bool is_done = run_rounds(node, base, first_seeds(node, seeds, is_stopped), b);
    for (size_t i = 0; i < BENCHMARK_COUNT && is_done; i++) {
        if (b->node.benchmarks[i].seeds == 0) continue;
        struct benchmark_pair pair;
        benchmark_pair_judge(b, i, &pair);
        benchmark_pairs_add(out, &pair);
    }
    free(b);
    return is_done;
}
