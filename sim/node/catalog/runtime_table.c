/* runtime_table.c - one row for each runtime. */
#include "runtime_table.h"

/* The events of the adapters take 3 to 10 us in C and Rust, 20 to 50 us in Go, and over 100 us through a pipe. */
/* clang-format off */
const struct runtime runtime_table[RUNTIME_COUNT] = {
    [RUNTIME_BUILT_IN] = {.event_cost_us = {1, 1}},
    [RUNTIME_LIBRARY] = {.event_cost_us = {6, 12}},
    [RUNTIME_GO] = {.event_cost_us = {25, 25}, .names_stall_places = true, .has_rare_stalls = true},
    [RUNTIME_PIPE] = {.event_cost_us = {150, 150}, .is_program = true},
    [RUNTIME_EXECUTABLE] = {.event_cost_us = {150, 150}, .start_steps = 250, .is_program = true, .names_stall_places = true,
        .has_description = true, .has_kernel = true, .is_supervised = true, .answers_at_timeout = true, .is_slow = true}};
/* clang-format on */
