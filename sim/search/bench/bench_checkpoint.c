/* bench_checkpoint.c - measures checkpoints in the middle of runs. */
#include "bench_checkpoint.h"

#include <assert.h>

#include "base/os/clock.h"
#include "check/rules/stepped/check_checkpoint.h"
#include "cluster/engine/engine.h"
#include "run/plan/profile.h"

constexpr int STEPS = 10000;
constexpr int STEPS_BETWEEN = 250;
constexpr int TIMINGS = 5;
constexpr int BYTES_MAX = 4 << 20;

static unsigned char data[BYTES_MAX];

static double now_us(void) { return clock_seconds() * 1e6; }

static double smaller(double a, double b) { return a < b ? a : b; }

/* Saves the cluster and its checks, and loads both in place: the run goes on as if nothing had
 * happened. The times are added, in microseconds. */
static void measure_once(struct simulator *s, struct choices *choices,
                         struct checkpoint_cost *cluster, struct checkpoint_cost *checks) {
    struct cluster *c = s->cluster;
    struct cluster_config config = c->config;
    struct bytes_writer w = bytes_begin(data, sizeof data);
    double start = now_us();
    cluster_save(c, CHECKPOINT_EXACT, &w);
    double middle = now_us();
    size_t size = w.size;
    checks_save(s->checks, c, CHECKPOINT_EXACT, &w);
    double end = now_us();
    assert(!w.is_full);
    *cluster = (struct checkpoint_cost){.bytes = (double)size, .save_us = middle - start};
    *checks = (struct checkpoint_cost){.bytes = (double)(w.size - size), .save_us = end - middle};
    struct bytes_reader r = bytes_open(data, w.size);
    start = now_us();
    bool is_loaded = cluster_load(c, &config, choices, &r);
    middle = now_us();
    is_loaded = is_loaded && checks_load(s->checks, s->enabled, c, &r);
    end = now_us();
    assert(is_loaded);
    cluster->load_us = middle - start;
    checks->load_us = end - middle;
}

static void add_cost(struct checkpoint_cost *sum, const struct checkpoint_cost *timings) {
    struct checkpoint_cost best = timings[0];
    for (uint32_t i = 1; i < TIMINGS; i++) {
        best.save_us = smaller(best.save_us, timings[i].save_us);
        best.load_us = smaller(best.load_us, timings[i].load_us);
    }
    sum->bytes += best.bytes;
    sum->save_us += best.save_us;
    sum->load_us += best.load_us;
}

/* The best timing counts: a busy machine only adds time. */
static void measure_best(struct simulator *s, struct choices *choices,
                         struct checkpoint_measure *m) {
    struct checkpoint_cost cluster[TIMINGS], checks[TIMINGS];
    for (uint32_t i = 0; i < TIMINGS; i++) measure_once(s, choices, &cluster[i], &checks[i]);
    add_cost(&m->cluster, cluster);
    add_cost(&m->checks, checks);
    m->count++;
}

static void measure_seed(struct simulator *s, uint64_t seed, struct checkpoint_measure *m) {
    struct profile_request request = {.profile = PROFILE_SWARM,
                                      .nodes_min = m->nodes,
                                      .nodes_max = m->nodes,
                                      .steps = STEPS,
                                      .log_max = s->cluster->impl->log_max};
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices choices;
    profile_draw(&request, seed, &config, &probabilities);
    choices_random(&choices, seed, &probabilities, nullptr);
    checks_reset(s->checks, s->enabled, &config);
    checks_observe(s->checks, s->cluster, cluster_reset(s->cluster, &config, &choices));
    for (uint64_t due = STEPS_BETWEEN; due <= STEPS; due += STEPS_BETWEEN) {
        while (s->cluster->steps < due)
            checks_observe(s->checks, s->cluster, cluster_step(s->cluster));
        if (checks_violation(s->checks) != nullptr || checks_undecided(s->checks) != nullptr)
            return;
        measure_best(s, &choices, m);
    }
}

static void divide_cost(struct checkpoint_cost *cost, uint32_t count) {
    cost->bytes /= count;
    cost->save_us /= count;
    cost->load_us /= count;
}

void checkpoint_measure(struct simulator *s, uint32_t nodes, bool quick,
                        struct checkpoint_measure *out) {
    uint64_t seeds = quick ? 4 : 24;
    *out = (struct checkpoint_measure){.nodes = nodes};
    for (uint64_t seed = 1; seed <= seeds; seed++) measure_seed(s, seed, out);
    assert(out->count > 0);
    divide_cost(&out->cluster, out->count);
    divide_cost(&out->checks, out->count);
}
