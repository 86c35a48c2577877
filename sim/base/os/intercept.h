/* intercept.h - replaces time(), gettimeofday(), clock_gettime() and getrandom() in the process.
 *
 * The dynamic linker prefers the definitions of the program, so they serve every library that is
 * loaded, and its dependencies. They answer from simulated_libc_current (simulated_libc.h) if that
 * is set, and otherwise call the next definition: that of a sanitizer, or of the C library. */
#ifndef INTERCEPT_H
#define INTERCEPT_H

#include <time.h>

/* Reads the real clock, even within a call of a node or in a signal handler that interrupts one. */
int intercept_real_clock(clockid_t clock, struct timespec *out);

#endif
