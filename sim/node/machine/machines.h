/* machines.h - the state machines, by name: those of this program, and those in shared libraries.
 */
#ifndef MACHINES_H
#define MACHINES_H

#include "raftsim/machine.h"
#include "shared_object.h"

struct machine_info {
    const char *name, *holds;
    const struct machine_impl *impl;
};
constexpr int MACHINE_COUNT = 3; /* The first one is the default. */
extern const struct machine_info machine_table[MACHINE_COUNT];

/* "kv" or another name of the table, or the path of a shared library that exports
 * `raftsim_machine`. nullptr: `error` has the reason. */
const struct machine_impl *machine_open(const char *name, struct shared_error *error);
/* Likewise for --model, which needs fewer functions. */
const struct machine_impl *machine_open_model(const char *name, struct shared_error *error);
/* For a process that was forked (shared_object.h). */
void machines_renew(void);
/* True for a library without threads of its own, whose machines stay valid in a forked process. */
bool machine_is_forkable_library(const struct machine_impl *impl);
/* True for a library of raftsim/threaded.h. */
bool machine_is_threaded(const struct machine_impl *impl);
/* A hash of the library's bytes; 0: the machine is one of this program. */
uint64_t machine_hash(const struct machine_impl *impl);
/* Returns nullptr for a built-in machine. */
const struct shared_object *machine_library(const struct machine_impl *impl);

#endif
