/* runtime_table.h - all that differs between the places in which a node's code runs. Other modules ask for a column,
 * and thereby say why the nodes differ (test `modules`). */
#ifndef RUNTIME_TABLE_H
#define RUNTIME_TABLE_H

#include <stdbool.h>
#include <stdint.h>

/* They are in the order of their cost. */
enum runtime_id {
    RUNTIME_BUILT_IN,
    RUNTIME_LIBRARY,
    RUNTIME_GO,
    RUNTIME_PIPE,
    RUNTIME_EXECUTABLE,
    RUNTIME_COUNT
};

struct runtime {
    /* The usual CPU time of one event in microseconds, with the simulator's share, without and with tasks. It is
     * never measured, because budgets must not depend on a clock. */
    uint32_t event_cost_us[2];
    uint32_t start_steps; /* Starting a node takes about as long as so many steps. */
    bool is_program; /* It runs in processes of its own, which only the command line may start. */
    bool names_stall_places; /* It says in which function it has delayed a task. */
    bool has_rare_stalls;    /* It can stall the places that its tasks seldom reach. */
    bool
        has_description; /* A description, which may be wrong, says how to start it. It implies a setup phase. */
    /* It runs on the simulated kernel, which has its timers, its sockets and its threads, and which lives on while the
     * node is paused. The node recovers its files in later events than its start. */
    bool has_kernel;
    bool is_supervised; /* It is restarted after a growing pause whenever it quits. */
    bool
        answers_at_timeout; /* Its client ends each request, at the latest with an error that says why. */
    bool is_slow;           /* A search affords only about a hundred runs of it. */
};

extern const struct runtime runtime_table[RUNTIME_COUNT];

#endif
