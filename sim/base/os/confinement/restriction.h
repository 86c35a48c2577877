/* restriction.h - the part of confine.h that speaks to Linux.
 *
 * Landlock refuses to create, change or delete a file outside the allowed places. It knows neither the attributes of a
 * file nor every kind of socket, so a seccomp filter answers those calls. */
#ifndef RESTRICTION_H
#define RESTRICTION_H

#include "base/os/os_error.h"

/* Threads that are restricted from now on may change this file, or anything below this directory. */
void restriction_allow(const char *path);

/* Each mechanism works without the other. The `number` of one that is in force is 0. */
struct restriction {
    struct os_error landlock, seccomp;
};

/* Restricts the calling thread for good, with the threads and processes that it starts. A JVM may listen on a socket in
 * /tmp, through which jstack and jcmd reach it. */
struct restriction restriction_apply(bool is_jvm);

#endif
