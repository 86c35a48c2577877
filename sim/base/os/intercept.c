/* intercept.c - the replacements of the C library's functions. */
#include "intercept.h"

#include <dlfcn.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/random.h>

#include "base/common/choice.h"
#include "base/common/simulated_libc.h"

/* <sys/time.h> is not included, because the type of `zone` varies with the C library. */
int gettimeofday(struct timeval *out, void *zone);

constexpr int MILLION = 1000 * 1000;

/* ---- the real functions ---- */

enum function { TIME, GETTIMEOFDAY, CLOCK_GETTIME, GETRANDOM, FUNCTION_COUNT };
static const char *const names[FUNCTION_COUNT] = {"time", "gettimeofday", "clock_gettime",
                                                  "getrandom"};

union definition {
    void *symbol;
    time_t (*time)(time_t *);
    int (*gettimeofday)(struct timeval *, void *);
    int (*clock_gettime)(clockid_t, struct timespec *);
    ssize_t (*getrandom)(void *, size_t, unsigned);
};

/* The constructor of a library may call a function before find_all() has run. */
static union definition real(enum function function) {
    static _Atomic(void *) symbols[FUNCTION_COUNT];
    if (symbols[function] == nullptr) symbols[function] = dlsym(RTLD_NEXT, names[function]);
    return (union definition){symbols[function]};
}

/* A signal handler may read the clock, but must not call dlsym(). */
__attribute__((constructor)) static void find_all(void) {
    for (int i = 0; i < FUNCTION_COUNT; i++) real((enum function)i);
}

int intercept_real_clock(clockid_t clock, struct timespec *out) {
    return real(CLOCK_GETTIME).clock_gettime(clock, out);
}

/* ---- the replacements ---- */

static struct simulated_libc *simulated(enum function function) {
    if (simulated_libc_current != nullptr) simulated_libc_current->called = names[function];
    return simulated_libc_current;
}

__attribute__((used)) time_t time(time_t *out) {
    const struct simulated_libc *a = simulated(TIME);
    if (a == nullptr) return real(TIME).time(out);
    time_t now = (time_t)(a->wall_us / MILLION);
    if (out != nullptr) *out = now;
    return now;
}

__attribute__((used)) int gettimeofday(struct timeval *out, void *zone) {
    const struct simulated_libc *a = simulated(GETTIMEOFDAY);
    if (a == nullptr) return real(GETTIMEOFDAY).gettimeofday(out, zone);
    if (out != nullptr)
        *out =
            (struct timeval){(time_t)(a->wall_us / MILLION), (suseconds_t)(a->wall_us % MILLION)};
    if (zone != nullptr) memset(zone, 0, 2 * sizeof(int)); /* A struct timezone for UTC. */
    return 0;
}

/* All other clocks, including those of CPU time, follow the monotonic one. */
__attribute__((used)) int clock_gettime(clockid_t clock, struct timespec *out) {
    const struct simulated_libc *a = simulated(CLOCK_GETTIME);
    if (a == nullptr) return intercept_real_clock(clock, out);
    bool is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
                   clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
    uint64_t us = is_wall ? a->wall_us : a->monotonic_us;
    *out = (struct timespec){(time_t)(us / MILLION), (long)(us % MILLION * 1000)};
    return 0;
}

__attribute__((used)) ssize_t getrandom(void *bytes, size_t size, unsigned flags) {
    struct simulated_libc *a = simulated(GETRANDOM);
    if (a == nullptr) return real(GETRANDOM).getrandom(bytes, size, flags);
    for (size_t i = 0; i < size; i++) ((uint8_t *)bytes)[i] = (uint8_t)random_next(&a->random);
    return (ssize_t)size;
}
