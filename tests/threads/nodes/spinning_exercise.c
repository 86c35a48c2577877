/* spinning_exercise.c - threads that poll for each other, correctly except in the last two cases. */
#include <pthread.h>
#include <stdatomic.h>
#include <string.h>
#include <unistd.h>

#include "exercise.h"

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static atomic_bool is_ready, is_taken;
static atomic_ulong laps;

static void *become_ready(void *unused) {
    usleep(5000);
    is_ready = true;
    return unused;
}

static void *become_ready_late(void *unused) {
    sleep(3);
    return become_ready(unused);
}

static void *poll_under_lock(void *unused) {
    for (bool has_seen = false; !has_seen;) {
        pthread_mutex_lock(&mutex);
        has_seen = is_ready;
        pthread_mutex_unlock(&mutex);
    }
    return unused;
}

/* The number of its laps shows in the run, which then repeats only if that number does. */
static void *poll_and_count(void *unused) {
    while (!is_ready) laps++;
    usleep((useconds_t)(laps % 1000));
    return unused;
}

/* Its loop has two exits, so the run repeats only if it is always suspended at the same place. */
static void *poll_twice(void *unused) {
    useconds_t exit = 0;
    while (exit == 0) {
        if (is_ready) exit = 100;
        else if (is_ready) exit = 900;
    }
    usleep(exit);
    return unused;
}

static void *lock_under_spin_lock(void *unused) {
    for (int i = 0; i < 3; i++) {
        while (atomic_exchange(&is_taken, true)) continue;
        pthread_mutex_lock(&mutex);
        pthread_mutex_unlock(&mutex);
        is_taken = false;
    }
    return unused;
}

/* The counter stays in memory, so all laps have the same registers. */
static void *compute(void *unused) {
    const uint64_t before_us = exercise_host->now_us;
    for (int i = 0; i < 200 * 1000 * 1000; i++) continue;
    REQUIRE(exercise_host->now_us == before_us);
    return unused;
}

/* No time passes in this loop, unless the thread stalls between two blocks. */
static void trust_clock(void) {
    const uint64_t before_us = exercise_host->now_us;
    for (int i = 0; i < 10; i++) laps++;
    REQUIRE(exercise_host->now_us == before_us);
}

static void run_both(void *(*first)(void *), void *(*second)(void *)) {
    pthread_t threads[2];
    pthread_create(&threads[0], NULL, first, NULL);
    pthread_create(&threads[1], NULL, second, NULL);
    for (int i = 0; i < 2; i++) pthread_join(threads[i], NULL);
}

void exercise(const char *name) {
    is_ready = false;
    if (strcmp(name, "lock") == 0) run_both(poll_under_lock, become_ready);
    if (strcmp(name, "long") == 0) run_both(poll_under_lock, become_ready_late);
    if (strcmp(name, "count") == 0) run_both(poll_and_count, become_ready);
    if (strcmp(name, "flag") == 0) run_both(poll_twice, become_ready);
    if (strcmp(name, "spin-lock") == 0) run_both(lock_under_spin_lock, lock_under_spin_lock);
    if (strcmp(name, "compute") == 0) run_both(compute, become_ready);
    if (strcmp(name, "race") == 0) trust_clock();
    if (strcmp(name, "endless") == 0) poll_and_count(NULL);
}
