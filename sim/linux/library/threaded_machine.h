/* threaded_machine.h - runs each state machine of a library as a process. */
#ifndef THREADED_MACHINE_H
#define THREADED_MACHINE_H

#include <raftsim/machine.h>

/* Returns the implementation that raftsim calls. It lacks the functions that `impl` lacks. */
const struct machine_impl *threaded_machine_wrap(const struct machine_impl *impl);
/* Lets the report of a power loss name a call of sync_file_range(). False: the process is no store. */
[[nodiscard]] bool threaded_machine_note_range_sync(int file);

#endif
