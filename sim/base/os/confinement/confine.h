/* confine.h - keeps the code under test from changing real files and from using real sockets. Such a call fails, as on a
 * read-only machine without a network. This guards against accidents, and not against hostile code.
 *
 * Linux restricts a thread for good (restriction.h). raftsim's main thread must save findings, so it stays free, and
 * leaves the code under test to a child or to a second thread. That code may write in its TMPDIR (temporary.h), and its
 * tools may write their own files (tool_files.h).
 *
 * The built-in core needs no confinement, and executables run on a simulated Linux. */
#ifndef CONFINE_H
#define CONFINE_H

#include "tool_files.h"

/* Precedes the loading of any code under test. If Linux cannot confine that code, this prints one warning. */
void confine_prepare(void);

/* The thread that has loaded a library must also run its nodes: the runtime of Go's goroutine mode serves only the first thread
 * that calls it, and makes any other wait forever. */
enum confine_loader {
    CONFINE_LOADER_SECOND_THREAD, /* The default. Nodes run in confine_call(), or in a child. */
    CONFINE_LOADER_CALLER, /* Nodes are loaded and run by the caller, which the first load confines. */
    CONFINE_LOADER_FREE_CALLER, /* Nodes are loaded and run by the caller, which is never confined. */
};
void confine_set_loader(enum confine_loader);

/* Calls a function that loads a library, confined. From now on, the next two functions confine too. */
void confine_load(void (*load)(void *context), void *context);
/* Confines only the children, for a library with threads. Its few calls that miss the simulated Linux then fail. */
void confine_children(void);
/* Calls a function that runs nodes in this process, confined. Signals interrupt it as they would the caller. */
void confine_call(void (*work)(void *context), void *context);
/* Confines a new child, which runs nodes from now on. */
void confine_enter(void);

/* Confines a child that is about to execute a program. */
void confine_enter_program(struct confined_program);

#endif
