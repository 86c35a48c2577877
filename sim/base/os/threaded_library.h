/* threaded_library.h - loads a library of raftsim/threaded.h.
 *
 * The program contains the runtime of sim/linux as the bytes of a shared library. That becomes the
 * first object of a new namespace of the dynamic linker, so its functions replace those of the C
 * library for the library under test and all its dependencies, and for nobody else. */
#ifndef THREADED_LIBRARY_H
#define THREADED_LIBRARY_H

#include <link.h>
#include <signal.h>
#include <stddef.h>

#include "base/common/usage.h"

/* True if the file defines `raftsim_threaded`. It is not loaded. */
bool threaded_library_is(const char *path);

/* Loads the library until the process ends, and returns the implementation that runs its `symbol`
 * under the runtime. Otherwise returns nullptr, and writes the reason. `symbol` is borrowed for ever. */
const void *threaded_library_open(const char *path, const char *symbol, char *error, size_t size);

usage_measure threaded_library_measure;

/* The path of a library whose runs so far, in any worker, have had several threads and almost no
 * preemption points; nullptr if there is none. */
const char *threaded_library_without_preemption(void);
/* The path of each loaded library, counted from 0; nullptr after the last one. */
const char *threaded_library_path(size_t number);
/* The dynamic linker's list of that library and its dependencies; nullptr after the last one. */
const struct link_map *threaded_library_files(size_t number);

/* For the handler of a fatal signal, which must have SA_NODEFER. If a simulated thread has caused the
 * signal, this does not return: its node reports a panic, and the process continues. */
void threaded_library_offer_signal(int number, siginfo_t *, void *context);

/* For a process whose handlers of faults are not raftsim's: offers each fault before they get it. Does
 * nothing if no such library is loaded. Call it once. */
void threaded_library_intercept_faults(void);

#endif
