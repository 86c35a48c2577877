/* confine.h - keeps the code under test from changing real files and from using real sockets. This guards
 * against accidents, and not against hostile code.
 *
 * Linux confines a thread for good, together with all threads and processes that it starts. raftsim's main thread must
 * save findings, so it stays free, and leaves the code under test to a child or to a second thread:
 *
 *     confined thread, or a descendant            its guard (guard.h), a free thread
 *     unlink("data/log")  ---- seccomp ---->      reads the path, and asks writable.h
 *                                                 denied: records the call, and ends the run as a failed assertion would
 *
 * The guard only lets a call continue to the node's temporary directory, which Landlock enforces as well. It makes the
 * calls for the files of runtimes and tools itself (guarded_call.h).
 *
 * Nothing is confined until confine_load() is called. The built-in core needs no confinement, and threaded
 * libraries and executables run on a simulated Linux. */
#ifndef CONFINE_H
#define CONFINE_H

/* The thread that has loaded a library must also run its nodes: the runtime of Go's goroutine mode serves only the first thread
 * that calls it, and makes any other wait forever. */
enum confine_loader {
    CONFINE_LOADER_SECOND_THREAD, /* The default. Nodes run in confine_call(), or in a child. */
    CONFINE_LOADER_CALLER, /* Nodes run after confine_enter(). The first load confines the caller. */
    CONFINE_LOADER_FREE_CALLER, /* Nodes are loaded and run by the caller, which is never confined. */
};
void confine_set_loader(enum confine_loader);

/* Calls a function that loads a library or starts a program, confined. From now on, the functions below confine too. If
 * a library is denied a call outside of a run, this process prints that and exits with status 2. If Linux cannot
 * confine, this prints one warning, and nothing is confined. */
void confine_load(void (*load)(void *context), void *context);
/* Calls a function that runs nodes in this process, confined. Signals interrupt it as they would the caller. */
void confine_call(void (*work)(void *context), void *context);
/* Confines the calling thread, which runs nodes from now on. A denied call sends it SIGABRT.
 * REQUIRES: this process is a child, or its loader is CONFINE_LOADER_CALLER. */
void confine_enter(void);

#endif
