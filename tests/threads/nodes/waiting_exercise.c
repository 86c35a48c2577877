/* waiting_exercise.c - timed waits across a jump of the wall clock, invalid timeouts, and waits that
 * trust a wake-up. With -DAS_PROGRAM, it checks the invalid timeouts on the real C library. */
#include <errno.h>
#include <linux/futex.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "exercise.h"

enum way { CONDITION, SEMAPHORE, MUTEX, RWLOCK, FUTEX, JOIN, SLEEP, WAYS };

static pthread_mutex_t held_mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_rwlock_t held_rwlock = PTHREAD_RWLOCK_INITIALIZER;
static pthread_t holder;

static void *hold(void *unused) {
    pthread_mutex_lock(&held_mutex);
    pthread_rwlock_wrlock(&held_rwlock);
    pause();
    return unused;
}

static void start_holder(void) {
    pthread_create(&holder, NULL, hold, NULL);
    while (pthread_rwlock_tryrdlock(&held_rwlock) == 0) {
        pthread_rwlock_unlock(&held_rwlock);
        usleep(100);
    }
}

static int error_of(long result) { return result == 0 ? 0 : errno; }

/* Waits for something that never comes, and returns the error. */
static int wait_until(enum way way, clockid_t clock, const struct timespec *time) {
    pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
    const int operation = FUTEX_WAIT_BITSET | (clock == CLOCK_REALTIME ? FUTEX_CLOCK_REALTIME : 0);
    sem_t semaphore;
    sem_init(&semaphore, 0, 0);
    switch (way) {
    case CONDITION:
        pthread_mutex_lock(&mutex);
        return pthread_cond_clockwait(&condition, &mutex, clock, time);
    case SEMAPHORE: return error_of(sem_clockwait(&semaphore, clock, time));
    case MUTEX: return pthread_mutex_clocklock(&held_mutex, clock, time);
    case RWLOCK: return pthread_rwlock_clockrdlock(&held_rwlock, clock, time);
    case FUTEX: return error_of(syscall(SYS_futex, &(int){0}, operation, 0, time, NULL, -1));
    case JOIN: return pthread_clockjoin_np(holder, NULL, clock, time);
    default: return clock_nanosleep(clock, TIMER_ABSTIME, time, NULL);
    }
}

static void check_invalid_timeouts(void) {
    enum { NO_CLOCK = 99 };
    struct timespec time = {0};
    for (enum way way = 0; way < WAYS; way++) {
        if (way != FUTEX) REQUIRE(wait_until(way, NO_CLOCK, &time) == EINVAL);
        if (way == JOIN) continue; /* glibc ignores such a timeout, although its manual does not. */
        REQUIRE(wait_until(way, CLOCK_REALTIME, &(struct timespec){1, 1000000000}) == EINVAL);
        REQUIRE(wait_until(way, CLOCK_MONOTONIC, &(struct timespec){1, -1}) == EINVAL);
        REQUIRE(wait_until(way, CLOCK_REALTIME, &(struct timespec){-1, 0}) ==
                (way == FUTEX || way == SLEEP ? EINVAL : ETIMEDOUT));
    }
    pthread_mutex_t free_mutex = PTHREAD_MUTEX_INITIALIZER;
    REQUIRE(pthread_mutex_timedlock(&free_mutex, &(struct timespec){1, -1}) == 0);
    REQUIRE(clock_nanosleep(CLOCK_MONOTONIC_RAW, 0, &time, NULL) == ENOTSUP);
    REQUIRE(error_of(clock_gettime(NO_CLOCK, &time)) == EINVAL);
    REQUIRE(error_of(clock_getres(NO_CLOCK, &time)) == EINVAL);
    REQUIRE(error_of(syscall(SYS_clock_gettime, NO_CLOCK, &time)) == EINVAL);
}

#ifdef AS_PROGRAM

void threaded_panic(const char *kind, const char *message) {
    printf("%s: %s\n", kind, message);
    exit(1);
}

int main(void) {
    start_holder();
    check_invalid_timeouts();
}

#else

static void *wait_three_seconds(void *argument) {
    const intptr_t number = (intptr_t)argument;
    const clockid_t clock = number < WAYS ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    const uint64_t before_us = exercise_host->now_us;
    struct timespec time;
    clock_gettime(clock, &time);
    time.tv_sec += 3;
    wait_until((enum way)(number % WAYS), clock, &time);
    printf("%s wait of %d s\n", clock == CLOCK_REALTIME ? "wall" : "monotonic",
           (int)((exercise_host->now_us - before_us + 500000) / 1000000));
    fflush(stdout);
    return NULL;
}

static void trust_condition(void) {
    pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    time.tv_sec++;
    pthread_mutex_lock(&mutex);
    REQUIRE(pthread_cond_clockwait(&condition, &mutex, CLOCK_MONOTONIC, &time) == ETIMEDOUT);
}

static void trust_futex(void) {
    REQUIRE(syscall(SYS_futex, &(int){0}, FUTEX_WAIT, 0, &(struct timespec){0, 1000}) == -1);
}

void exercise(const char *name) {
    if (strcmp(name, "condition") == 0) trust_condition();
    if (strcmp(name, "futex") == 0) trust_futex();
    if (strcmp(name, "timeouts") != 0 || holder != 0) return;
    start_holder();
    check_invalid_timeouts();
    for (intptr_t number = 0; number < 2 * WAYS; number++)
        pthread_create(&(pthread_t){0}, NULL, wait_three_seconds, (void *)number);
}

#endif
