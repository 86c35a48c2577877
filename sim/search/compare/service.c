/* service.c - compares the median runs, so that one unlucky seed causes no warning. */
#include "service.h"

#include <string.h>

static const char minority[] = "the loss of a minority slows the cluster down";
static const char concurrency[] = "a healthy cluster leaves concurrent requests unanswered";

static const struct comparison {
    const char *benchmark, *reference;
    enum figure figure;
    const char *symptom;
} comparisons[SERVICE_COMPARISON_COUNT] = {
    {"recovered-writes", "serial-writes", FIGURE_TIME, minority},
    {"recovered-reads", "serial-reads", FIGURE_TIME, minority},
    {"failed-transfer", "recovered-writes", FIGURE_ELECTIONS,
     "a failed leadership transfer interrupts the service"},
    {"concurrent-writes", "serial-writes", FIGURE_UNANSWERED, concurrency},
    {"concurrent-reads", "serial-reads", FIGURE_UNANSWERED, concurrency},
    {"follower-writes", "serial-writes", FIGURE_UNANSWERED, concurrency},
    {"follower-reads", "serial-reads", FIGURE_UNANSWERED, concurrency},
};

static size_t index_of(const char *name) {
    size_t index = 0;
    while (strcmp(benchmark_texts[index].name, name) != 0) index++;
    return index;
}

void service_want_seeds(struct benchmark benchmarks[BENCHMARK_COUNT], uint32_t seeds) {
    for (const struct comparison *c = comparisons; c < comparisons + SERVICE_COMPARISON_COUNT; c++)
        benchmarks[index_of(c->benchmark)].seeds_wanted =
            benchmarks[index_of(c->reference)].seeds_wanted = seeds;
}

static double value_of(const struct benchmark_run *run, enum figure figure) {
    const double value = (double)run->figures[figure];
    return figure == FIGURE_TIME && run->requests > 0 ? value / run->requests : value;
}

/* A run that has not recovered is worse than any that has. */
static bool is_better(const struct benchmark_run *a, const struct benchmark_run *b,
                      enum figure figure) {
    if (a->has_recovered != b->has_recovered) return a->has_recovered;
    return value_of(a, figure) < value_of(b, figure);
}

/* Of two middle runs, this returns the better one. REQUIRES: the benchmark has a run. */
static const struct benchmark_run *median_run(const struct benchmark *b, enum figure figure) {
    const struct benchmark_run *median = NULL;
    for (const struct benchmark_run *run = b->runs; run < b->runs + b->run_count; run++) {
        uint32_t better = 0;
        for (uint32_t i = 0; i < b->run_count; i++) better += is_better(&b->runs[i], run, figure);
        if (2 * better < b->run_count && (median == NULL || is_better(median, run, figure)))
            median = run;
    }
    return median;
}

/* A request waits for the faster of two followers, so it takes a little longer with one. A node that waits for its next
 * heartbeat instead loses half of that interval on average. */
static bool exceeds(const struct poor_service *s, uint64_t heartbeat_us) {
    if (s->figure != FIGURE_TIME) return s->value > s->reference_value;
    return s->value > 2 * s->reference_value &&
           4 * (s->value - s->reference_value) > (double)heartbeat_us;
}

bool service_is_poor(const struct benchmark benchmarks[BENCHMARK_COUNT], size_t comparison,
                     uint64_t heartbeat_us, struct poor_service *out) {
    const struct comparison *c = &comparisons[comparison];
    const size_t benchmark = index_of(c->benchmark), reference = index_of(c->reference);
    if (benchmarks[benchmark].run_count == 0 || benchmarks[reference].run_count == 0) return false;
    const struct benchmark_run *run = median_run(&benchmarks[benchmark], c->figure),
                               *reference_run = median_run(&benchmarks[reference], c->figure);
    if (!reference_run->has_recovered || run->is_at_limit) return false;
    *out = (struct poor_service){.symptom = c->symptom,
                                 .benchmark = benchmark,
                                 .reference = reference,
                                 .figure = c->figure,
                                 .value = value_of(run, c->figure),
                                 .reference_value = value_of(reference_run, c->figure),
                                 .seed = run->seed,
                                 .has_recovered = run->has_recovered};
    return exceeds(out, heartbeat_us) || (!run->has_recovered && c->figure != FIGURE_UNANSWERED);
}
