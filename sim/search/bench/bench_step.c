/* bench_step.c - times swarm runs and a reference heap in turns. */
#include "bench_step.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/clock.h"
#include "base/os/instruction_counter.h"
#include "base/os/process_group.h"
#include "bench_heap.h"
#include "bench_timings.h"
#include "cluster/engine/engine.h"
#include "run/plan/profile.h"

constexpr int STEPS_LONG = 20000;
constexpr int STEPS_SHORT = 500;

/* ---- the heap ---- */

/* The nanoseconds of one pop and push with that many pending events. */
static double measure_heap(uint32_t pending) {
    constexpr int ITERATIONS = 200000;
    constexpr int SPREAD = 10000;
    static struct heap heap;
    uint64_t sum = 0; /* Uses every popped item, so that the compiler cannot leave pops out. */
    uint64_t random = 1, sequence = 0;
    heap.count = 0;
    for (uint32_t i = 0; i < pending; i++)
        heap_push(&heap, (struct heap_item){random_next(&random) % SPREAD, sequence++, i});
    double start = process_groups_cpu_seconds();
    for (uint32_t i = 0; i < ITERATIONS; i++) {
        struct heap_item top = heap_pop(&heap);
        sum += top.payload;
        top.due += random_next(&random) % SPREAD;
        top.sequence = sequence++;
        heap_push(&heap, top);
    }
    static volatile uint64_t sink;
    sink = sum + sink;
    return (process_groups_cpu_seconds() - start) * 1e9 / (double)ITERATIONS;
}

/* ---- the simulator ---- */

static void draw(const struct simulator *s, uint32_t nodes, uint32_t steps, uint64_t seed,
                 struct cluster_config *config, struct choices *choices) {
    struct profile_request request = {.profile = PROFILE_SWARM,
                                      .nodes_min = nodes,
                                      .nodes_max = nodes,
                                      .steps = steps,
                                      .log_max = s->cluster->impl->log_max};
    struct choice_probabilities probabilities;
    profile_draw(&request, seed, config, &probabilities);
    choices_random(choices, seed, &probabilities, nullptr);
}

static void run_seed(struct simulator *s, struct step_measure *m, uint32_t steps, uint64_t seed,
                     struct run_result *result) {
    struct cluster_config config;
    struct choices choices;
    draw(s, m->nodes, steps, seed, &config, &choices);
    run_execute(s, &config, &choices, result);
    if (result->violation.is_found && !m->violation.is_found) m->violation = result->violation;
}

/* The nanoseconds of a step, over the same seeds in each timing. */
static double measure_steps(struct simulator *s, struct step_measure *m, uint64_t seeds) {
    struct run_result result;
    uint64_t steps = 0, commits = 0;
    double start = process_groups_cpu_seconds();
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        run_seed(s, m, STEPS_LONG, seed, &result);
        steps += result.steps;
        commits += result.counts[COVERAGE_COMMIT];
    }
    m->commits_per_1000 = (double)commits * 1000 / (double)steps;
    return (process_groups_cpu_seconds() - start) * 1e9 / (double)steps;
}

static void measure_pending(struct simulator *s, struct step_measure *m, uint64_t seeds) {
    struct cluster_config config;
    struct choices choices;
    uint64_t sum = 0, events = 0;
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        draw(s, m->nodes, STEPS_LONG, seed, &config, &choices);
        cluster_reset(s->cluster, &config, &choices);
        for (; s->cluster->steps < STEPS_LONG; events++) {
            sum += s->cluster->queue.count;
            cluster_step(s->cluster);
        }
    }
    assert(events > 0); /* REQUIRES: there is a seed. */
    m->pending_mean_x100 = (uint32_t)(sum * 100 / events);
}

/* The cost of a reset after a short run, in steps, and the rate of short runs. */
static void measure_short(struct simulator *s, struct step_measure *m, uint64_t seeds) {
    struct run_result result;
    double reset = 0, start = process_groups_cpu_seconds();
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        run_seed(s, m, STEPS_SHORT, seed, &result);
        struct cluster_config config;
        struct choices choices;
        draw(s, m->nodes, STEPS_SHORT, seed, &config, &choices);
        double before = process_groups_cpu_seconds();
        checks_reset(s->checks, CHECK_ALL, &config);
        checks_observe(s->checks, s->cluster, cluster_reset(s->cluster, &config, &choices));
        reset += process_groups_cpu_seconds() - before;
    }
    m->runs_per_second = (double)seeds / (process_groups_cpu_seconds() - start - reset);
    m->reset_steps = reset * 1e9 / (double)seeds / m->step_ns;
}

static void measure_instructions(struct simulator *s, struct step_measure *m) {
    struct run_result result;
    int counter = instruction_counter_start();
    if (counter < 0) return;
    run_seed(s, m, STEPS_LONG, 1, &result);
    m->instructions = (double)instruction_counter_stop(counter) / (double)result.steps;
}

/* The simulator and the heap alternate until neither has improved for several timings. The share of
 * CPU time is checked too, because a busy machine may slow all timings equally. */
static void measure_timings(struct simulator *s, struct step_measure *m, uint64_t seeds,
                            bool quick) {
    const uint32_t idle = quick ? 2 : 10, timings_max = quick ? 5 : 100;
    struct timings queue = {0}, step = {0};
    double clock = clock_seconds(), cpu = process_groups_cpu_seconds();
    while ((queue.idle < idle || step.idle < idle) && step.count < timings_max) {
        timings_add(&queue, measure_heap((m->pending_mean_x100 + 50) / 100));
        timings_add(&step, measure_steps(s, m, seeds));
    }
    double share = (process_groups_cpu_seconds() - cpu) / (clock_seconds() - clock);
    m->queue_ns = queue.best;
    m->step_ns = step.best;
    m->is_settled =
        timings_are_settled(&queue, idle) && timings_are_settled(&step, idle) && share > 0.95;
}

void step_measure(struct simulator *s, uint32_t nodes, bool quick, struct step_measure *m) {
    uint64_t seeds = quick ? 4 : 24;
    *m = (struct step_measure){.nodes = nodes};
    measure_pending(s, m, seeds);
    measure_timings(s, m, seeds, quick);
    m->step_per_queue = m->step_ns / m->queue_ns;
    measure_short(s, m, quick ? 200 : 2000);
    measure_instructions(s, m);
    m->bytes = sizeof(struct cluster) + s->cluster->stride * (NODE_MAX + 1);
}

double step_measure_copy(size_t size) {
    constexpr int ITERATIONS = 20000;
    constexpr int NODES = 16;
    unsigned char *nodes = calloc(NODES, size);
    if (nodes == nullptr) return 0;
    double start = process_groups_cpu_seconds();
    for (uint32_t i = 0; i < ITERATIONS; i++) {
        memcpy(nodes + size * (i % NODES), nodes + size * ((i + 1) % NODES), size);
        /* Keeps the compiler from skipping copies. */
        __asm__ volatile("" : : "r"(nodes) : "memory");
    }
    double ns = (process_groups_cpu_seconds() - start) * 1e9 / (double)ITERATIONS;
    free(nodes);
    return ns;
}
