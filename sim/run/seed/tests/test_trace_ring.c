/* test_trace_ring.c - the last entries of a trace stay whole if their process is killed. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/seed/run.h"
#include "run/seed/trace.h"

constexpr int CAPACITY = 3;

static char *print(const struct trace_ring *ring) {
    char *text = nullptr;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    trace_ring_print(ring, out);
    fclose(out);
    return text;
}

/* Traces seed 1 from that step on. Returns the last entries, and counts all that were formatted. */
static char *trace_from(uint64_t from, uint64_t *count) {
    struct profile_request request = {
        .nodes_min = 3, .nodes_max = 3, .steps = 300, .log_max = node_raft.log_max};
    struct simulator s;
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices choices;
    struct run_result result;
    struct trace trace;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    trace_begin(&trace);
    trace.from = from;
    trace.ring = calloc(1, trace_ring_size(CAPACITY));
    trace.ring->capacity = CAPACITY;
    s.cluster->observer = &trace.observer;
    profile_draw(&request, 1, &config, &probabilities);
    choices_random(&choices, 1, &probabilities, nullptr);
    run_execute(&s, &config, &choices, &result);
    char *text = print(trace.ring);
    *count = trace.ring->count;
    free(trace.ring);
    simulator_free(&s);
    return text;
}

/* Goal: a trace that begins late skips the earlier actions, and has the same last entries. */
Test(trace_ring, a_late_trace_has_the_same_end) {
    uint64_t whole_count, late_count;
    char *whole = trace_from(0, &whole_count), *late = trace_from(250, &late_count);
    cr_assert_str_eq(late, whole);
    cr_assert_leq(late_count + 200, whole_count);
    free(whole);
    free(late);
}

/* Goal: an entry that was being copied is not printed, and destroys none that is. Method: a second ring
 * gets one more action than the first. Its bytes, with the count of the first, must print the same. */
Test(trace_ring, a_partial_entry_is_not_printed) {
    struct profile_request request = {
        .nodes_min = 3, .nodes_max = 3, .steps = 50, .log_max = node_raft.log_max};
    struct trace_ring *rings[2];
    struct simulator s;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    for (int i = 0; i < 2; i++) {
        struct cluster_config config;
        struct choice_probabilities probabilities;
        struct choices choices;
        struct run_result result;
        struct trace trace;
        trace_begin(&trace);
        trace.until = 20 + (uint64_t)i;
        trace.ring = rings[i] = calloc(1, trace_ring_size(CAPACITY));
        rings[i]->capacity = CAPACITY;
        s.cluster->observer = &trace.observer;
        profile_draw(&request, 1, &config, &probabilities);
        choices_random(&choices, 1, &probabilities, nullptr);
        run_execute(&s, &config, &choices, &result);
    }
    cr_assert_eq(rings[1]->count--, rings[0]->count + 1);
    char *whole = print(rings[0]), *killed = print(rings[1]);
    cr_assert_str_eq(killed, whole);
    free(whole);
    free(killed);
    free(rings[0]);
    free(rings[1]);
    simulator_free(&s);
}
