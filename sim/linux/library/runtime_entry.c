/* runtime_entry.c - what the program calls (sim/base/os/threaded_entry.h).
 *
 *     1. The program loads the runtime, and calls prepare().
 *     2. It loads the library under test, whose constructors run on the real stack.
 *     3. adopt() redirects thread-local storage, wraps the library's implementation, and freezes all
 *        globals as the state in which each process starts. */
#include <stdio.h>
#include <string.h>

#include "coverage_hooks.h"
#include "imports.h"
#include "preemption_census.h"
#include "process_constructors.h"
#include "process_failure.h"
#include "runtime_services.h"
#include "simulated_process.h"
#include "spin_loops.h"
#include "thread_storage.h"
#include "threaded_machine.h"
#include "threaded_node.h"

const struct threaded_services *runtime_services;

static void prepare(const struct threaded_services *services) { runtime_services = services; }

static const void *refuse(const char *reason, char *error, size_t size) {
    snprintf(error, size, "%s", reason);
    return nullptr;
}

static const void *adopt(const struct threaded_exports *exports, char *error, size_t size) {
    const struct threaded_library *declaration = exports->declaration;
    const bool is_node = strcmp(exports->name, "raftsim_host") == 0;
    if (declaration->version != THREADED_VERSION)
        return refuse("it was built for another version of raftsim/threaded.h", error, size);
    constructors_end();
    imports_check(); /* It also lists the libraries. */
    coverage_scan();
    census_prepare();
    spin_loops_prepare();
    storage_adopt();
    const void *impl = is_node ? (const void *)threaded_node_wrap(exports->symbol)
                               : threaded_machine_wrap(exports->symbol);
    if (simulated_process_prepare(is_node)) return impl;
    return refuse("the addresses from 32 TiB, which nodes with threads need, are not available",
                  error, size);
}

static void on_signal(int number, const siginfo_t *info, void *context) {
    if (!spin_loops_on_signal(number, context)) failure_on_signal(number, info, context);
}

REPLACES const struct threaded_entry raftsim_runtime = {.prepare = prepare,
                                                        .adopt = adopt,
                                                        .signal = on_signal,
                                                        .unload = simulated_process_unload,
                                                        .measure = threaded_node_measure,
                                                        .lacks_preemption_points =
                                                            census_lacks_points};
