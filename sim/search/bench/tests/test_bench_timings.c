/* test_bench_timings.c - a measurement is trusted only if its timings agree, and get no better. */
#include "search/bench/bench_timings.h"

#include <criterion/criterion.h>

static struct timings timings_of(const double times[5]) {
    struct timings r = {0};
    for (int i = 0; i < 5; i++) timings_add(&r, times[i]);
    return r;
}

/* Goal: a cold first timing and small differences raise no doubt. */
Test(bench_timings, a_quiet_machine_settles) {
    struct timings r = timings_of((const double[]){225, 205, 207, 204, 206});
    cr_assert_eq(r.best, 204);
    cr_assert(timings_are_settled(&r, 3));
}

/* Goal: a best timing that the others stay far from is not trusted, however long it stands. */
Test(bench_timings, scattered_timings_do_not_settle) {
    struct timings r = timings_of((const double[]){360, 480, 395, 640, 420});
    cr_assert_eq(r.idle, 4);
    cr_assert_not(timings_are_settled(&r, 3));
}

/* Goal: timings that agree are not trusted while they still get better. */
Test(bench_timings, falling_timings_do_not_settle) {
    struct timings r = timings_of((const double[]){212, 209, 206, 203, 200});
    cr_assert_not(timings_are_settled(&r, 1));
}
