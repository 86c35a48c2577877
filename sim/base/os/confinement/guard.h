/* guard.h - the free thread that answers the calls of confined code (confine.h), and that ends the run at a denied one.
 *
 * One guard serves a confined thread and all its descendants. Those that run a node say so with guard_own(), and a denied
 * call counts against the nearest of them. */
#ifndef GUARD_H
#define GUARD_H

#include "guarded_call.h"

struct guard;

/* On failure, returns NULL and sets os_error. */
struct guard *guard_new(void);
/* The function of the guard's thread. It waits for guard_begin(). */
void *guard_serve(void *guard);
/* The calling thread is now confined, with this listener of call_filter.h. Returns false if that is negative. */
bool guard_begin(struct guard *guard, int listener);
/* True if the calling thread is confined. Otherwise the functions below do nothing. */
bool guard_is_on(void);

/* What a denied call does. */
enum guard_role {
    GUARD_LOADER, /* No run is in progress. The process prints the denial, and exits with status 2. */
    GUARD_RUNNER, /* The denial is printed, and the thread gets SIGABRT. */
    GUARD_CHILD,  /* The thread gets SIGABRT, and the parent reports that crash. */
    GUARD_PROGRAM /* The process group that this process leads is killed. */
};
void guard_own(enum guard_role role);

/* While this is set, the guard makes the file calls of this process, which are raftsim's own. */
void guard_trust(bool is_trusted);

/* Returns the denial that has ended the run of this process, or the program with this id, and forgets it. Returns NULL
 * if there is none. This is safe in a signal handler. */
const struct denial *guard_take_denial(pid_t process);

#endif
