/* other_landlock.c - a library for LD_PRELOAD. Landlock reports the version $LANDLOCK_VERSION. Without that variable, it restricts
 * nothing, and raftsim does not notice. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <sys/syscall.h>

long syscall(long number, long a, long b, long c, long d, long e, long f) {
    static long (*real)(long, ...);
    if (number == SYS_landlock_restrict_self && getenv("LANDLOCK_VERSION") == NULL) return 0;
    if (number == SYS_landlock_create_ruleset && a == 0 && getenv("LANDLOCK_VERSION") != NULL) return atoi(getenv("LANDLOCK_VERSION"));
    if (real == NULL) real = dlsym(RTLD_NEXT, "syscall");
    return real(number, a, b, c, d, e, f);
}
