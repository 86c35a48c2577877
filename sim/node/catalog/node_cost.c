/* node_cost.c - the figures are those of the adapters, whose events take 3 to 10 us in C and Rust,
 * 20 to 50 us in Go, and over 100 us through a pipe. */
#include "node_cost.h"

#include "library.h"
#include "node/machine/machines.h"
#include "node_pair.h"
#include "node_traits.h"
#include "programs.h"

uint32_t node_event_cost_us(const struct node_impl *impl) {
    enum { BUILT_IN_US = 1, LIBRARY_US = 6, TASKS_US = 12, RUNTIME_US = 25, PROGRAM_US = 150 };
    if (programs_are_open()) return PROGRAM_US;
    if (!node_is_external(impl)) return BUILT_IN_US;
    if (shared_runtime_handles_faults()) return RUNTIME_US;
    return node_has_tasks(impl) ? TASKS_US : LIBRARY_US;
}

bool node_starts_slowly(const struct node_impl *impl) {
    return node_requires(impl, HOST_SETUP_PHASE) || node_is_store(impl);
}

bool node_is_external(const struct node_impl *impl) {
    return programs_are_open() || library_may_be_called(impl) ||
           machine_hash(node_machine(impl)) != 0;
}
