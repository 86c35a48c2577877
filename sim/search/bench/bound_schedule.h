/* bound_schedule.h - repeats the model checker with growing bounds, to find a bug whose bounds are
 * unknown.
 *
 *     sum 1: 1 timeout
 *     sum 2: 2 timeouts; 1 timeout, 1 heartbeat; 1 timeout, 1 proposal; ... 1 timeout, pre-votes
 *     sum 3: 3 timeouts; 2 timeouts, 1 heartbeat; ...
 *
 * Each search has different bounds, in the order of their sum. A search stops after
 * SCHEDULE_TRANSITIONS_MAX transitions, because many small bounds find more than a few large ones in
 * the same time. */
#ifndef BOUND_SCHEDULE_H
#define BOUND_SCHEDULE_H

#include "search/explore/explore.h"

constexpr int SCHEDULE_TRANSITIONS_MAX = 50 * 1000;

/* The terms of the sum: the bounds of a search, and whether it uses pre-votes. */
enum { SCHEDULE_PRE_VOTE = BOUND_COUNT, SCHEDULE_PARTS };

struct bound_schedule {
    struct simulator *simulator;
    uint32_t nodes;
    double seconds; /* The limit on the CPU time of this process. */
    uint8_t parts[SCHEDULE_PARTS];
    uint64_t searches, performed; /* `performed`: transitions that missed the cache. */
    bool is_over, is_found, has_no_memory;
    enum check_id check; /* The check that fired; CHECK_COUNT: the node crashed or hung. */
};

/* Searches until a check fires or the time is up. REQUIRES: the fields after `seconds` are zero,
 * and the caller is a child process, because this function sets interrupt_signal to stop a search. */
void bound_schedule_run(struct bound_schedule *b);

#endif
