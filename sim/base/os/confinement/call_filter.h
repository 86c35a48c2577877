/* call_filter.h - the part of confine.h that speaks to Linux. A seccomp filter stops the calls of guarded_call.h until
 * a listener answers them, and Landlock refuses any other change of a file. */
#ifndef CALL_FILTER_H
#define CALL_FILTER_H

#include "guarded_call.h"

/* Confines the calling thread. `writable` is the only directory that Landlock leaves to it, or "". Returns the listener. If
 * Linux cannot confine the thread, returns -1 and sets os_error. */
int call_filter_install(const char *writable, bool has_landlock);

/* Waits for the next call. Returns false if no confined thread is left. */
bool call_filter_receive(int listener, struct guarded_call *out);
/* False if the caller has died or was interrupted. What was read from its memory then means nothing. */
bool call_filter_is_waiting(int listener, const struct guarded_call *call);
void call_filter_answer(int listener, const struct guarded_call *call,
                        struct guarded_answer answer);

#endif
