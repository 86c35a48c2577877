/* test_intercept.c - the functions of the C library are simulated only within a call of the code under
 * test, and only in its thread. */
#include <criterion/criterion.h>
#include <pthread.h>
#include <sys/random.h>
#include <sys/time.h>

#include "base/common/simulated_libc.h"
#include "base/os/clock.h"
#include "base/os/intercept.h"

/* No real wall clock shows a time in the first day of 1970. */
constexpr int DAY = 86400;
static struct simulated_libc libc = {.monotonic_us = 1000002, .wall_us = 3000004, .random = 1};

Test(intercept, clocks) {
    struct timespec monotonic, wall;
    struct timeval day;
    time_t stored;
    simulated_libc_current = &libc;
    clock_gettime(CLOCK_BOOTTIME, &monotonic);
    clock_gettime(CLOCK_REALTIME, &wall);
    gettimeofday(&day, nullptr);
    time_t returned = time(&stored);
    simulated_libc_current = nullptr;
    cr_assert(monotonic.tv_sec == 1 && monotonic.tv_nsec == 2000);
    cr_assert(wall.tv_sec == 3 && wall.tv_nsec == 4000 && day.tv_sec == 3 && day.tv_usec == 4);
    cr_assert(returned == 3 && stored == 3);
    cr_assert_str_eq(libc.called, "time");
    cr_assert(clock_gettime(CLOCK_REALTIME, &wall) == 0 && wall.tv_sec > DAY);
    cr_assert(gettimeofday(&day, nullptr) == 0 && day.tv_sec > DAY && time(nullptr) > DAY);
}

static uint64_t random_from(struct simulated_libc *a) {
    uint64_t number;
    simulated_libc_current = a;
    ssize_t size = getrandom(&number, sizeof number, 0);
    simulated_libc_current = nullptr;
    cr_assert_eq(size, sizeof number);
    return number;
}

Test(intercept, random_bytes) {
    struct simulated_libc twin = libc;
    uint64_t first = random_from(&libc);
    cr_assert_eq(random_from(&twin), first);
    cr_assert_neq(random_from(&libc), first);
    cr_assert_neq(random_from(nullptr), random_from(nullptr));
}

static void *read_time(void *out) {
    time(out);
    return nullptr;
}

Test(intercept, spares_other_threads_and_raftsim) {
    pthread_t thread;
    time_t other = 0;
    double before = clock_seconds();
    simulated_libc_current = &libc;
    if (pthread_create(&thread, nullptr, read_time, &other) == 0) pthread_join(thread, nullptr);
    double own = clock_seconds();
    simulated_libc_current = nullptr;
    cr_assert(other > DAY && own >= before && libc.called == nullptr);
}
