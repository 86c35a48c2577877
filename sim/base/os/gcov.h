/* gcov.h - saves the line coverage counters of users' libraries from a child process.
 *
 * A library that is built with `--coverage` writes its counters when the process exits normally.
 * The children of raftsim are killed or call _exit(), so they must write the counters themselves.
 * The same holds for Go's `-cover`, for which the SDK exports raftsim_write_counters. */
#ifndef GCOV_H
#define GCOV_H

/* Registers a library from dlopen(), if it exports __gcov_dump and __gcov_reset, or
 * raftsim_write_counters. One with a runtime of its own is called only by this process, because a
 * child lacks the threads of that runtime. */
void gcov_register(void *library, bool has_runtime);
/* Brings the files of the registered libraries up to date. */
void gcov_flush(void);

#endif
