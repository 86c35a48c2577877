/* posix_waits.c - condition variables, semaphores, barriers and pthread_once(). The scheduler knows
 * who waits for each, so they hold only a few words, which are 0 after a static initializer. */
#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <semaphore.h>

#include "linux/kernel/threads/clocks.h"

/* These have nothing to free. */
REPLACES int pthread_cond_destroy(pthread_cond_t *condition) {
    (void)condition;
    return 0;
}
REPLACES_ALSO(pthread_cond_destroy, pthread_rwlock_destroy);
REPLACES_ALSO(pthread_cond_destroy, pthread_spin_destroy);
REPLACES_ALSO(pthread_cond_destroy, pthread_barrier_destroy);
REPLACES_ALSO(pthread_cond_destroy, sem_destroy);

/* ---- condition variables ---- */

static clockid_t *clock_of(pthread_cond_t *condition) { return (clockid_t *)condition; }

REPLACES int pthread_cond_init(pthread_cond_t *condition, const pthread_condattr_t *attributes) {
    *clock_of(condition) = CLOCK_REALTIME;
    return attributes != nullptr ? pthread_condattr_getclock(attributes, clock_of(condition)) : 0;
}

static int wait_until(pthread_cond_t *condition, pthread_mutex_t *mutex, uint64_t deadline_us) {
    const bool is_held = mutex->__data.__owner == scheduler_current->id;
    if (is_held && !clocks_has_passed(deadline_us) && scheduler_wakes_spuriously()) return 0;
    const int error = pthread_mutex_unlock(mutex);
    if (error != 0) return error;
    const bool is_woken =
        clocks_wait((struct wait){WAIT_CONDITION, condition, deadline_us, nullptr});
    pthread_mutex_lock(mutex);
    return is_woken ? 0 : ETIMEDOUT;
}

REPLACES int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) {
    return wait_until(condition, mutex, DEADLINE_NEVER);
}

REPLACES int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
                                    clockid_t clock, const struct timespec *time) {
    if (!clocks_is_valid_timeout(clock, time)) return EINVAL;
    return wait_until(condition, mutex, clocks_deadline_at(clock, time));
}

REPLACES int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
                                    const struct timespec *time) {
    return pthread_cond_clockwait(condition, mutex, *clock_of(condition), time);
}

REPLACES int pthread_cond_signal(pthread_cond_t *condition) {
    scheduler_wake(condition, 1);
    return 0;
}

REPLACES int pthread_cond_broadcast(pthread_cond_t *condition) {
    scheduler_wake(condition, INT_MAX);
    return 0;
}

/* ---- semaphores ---- */

static unsigned *value_of(sem_t *semaphore) { return (unsigned *)semaphore; }

REPLACES int sem_init(sem_t *semaphore, int is_shared, unsigned value) {
    (void)is_shared;
    *value_of(semaphore) = value;
    return 0;
}

REPLACES int sem_getvalue(sem_t *semaphore, int *out) {
    *out = (int)*value_of(semaphore);
    return 0;
}

REPLACES int sem_post(sem_t *semaphore) {
    ++*value_of(semaphore);
    scheduler_wake(semaphore, 1);
    return 0;
}

static int take_until(sem_t *semaphore, uint64_t deadline_us, int error) {
    scheduler_lock_point();
    while (*value_of(semaphore) == 0) {
        if (clocks_wait((struct wait){WAIT_SEMAPHORE, semaphore, deadline_us, nullptr})) continue;
        errno = error;
        return -1;
    }
    --*value_of(semaphore);
    return 0;
}

REPLACES int sem_wait(sem_t *semaphore) { return take_until(semaphore, DEADLINE_NEVER, 0); }
REPLACES int sem_trywait(sem_t *semaphore) { return take_until(semaphore, 0, EAGAIN); }

REPLACES int sem_clockwait(sem_t *semaphore, clockid_t clock, const struct timespec *time) {
    if (!clocks_is_valid_timeout(clock, time)) {
        errno = EINVAL;
        return -1;
    }
    return take_until(semaphore, clocks_deadline_at(clock, time), ETIMEDOUT);
}

REPLACES int sem_timedwait(sem_t *semaphore, const struct timespec *time) {
    return sem_clockwait(semaphore, CLOCK_REALTIME, time);
}

/* ---- barriers ---- */

struct barrier {
    unsigned count, arrived;
};

REPLACES int pthread_barrier_init(pthread_barrier_t *barrier,
                                  const pthread_barrierattr_t *attributes, unsigned count) {
    (void)attributes;
    *(struct barrier *)barrier = (struct barrier){.count = count};
    return count > 0 ? 0 : EINVAL;
}

REPLACES int pthread_barrier_wait(pthread_barrier_t *barrier) {
    struct barrier *b = (struct barrier *)barrier;
    scheduler_preemption_point();
    if (++b->arrived < b->count) {
        scheduler_wait((struct wait){WAIT_BARRIER, barrier, DEADLINE_NEVER, nullptr});
        return 0;
    }
    b->arrived = 0;
    scheduler_wake(barrier, INT_MAX);
    return PTHREAD_BARRIER_SERIAL_THREAD;
}

/* ---- pthread_once(), whose word is 0, the id of the thread in the function, or ONCE_DONE ---- */

constexpr int ONCE_DONE = -1;

/* After an exception, another thread must try again. */
static void end_attempt(pthread_once_t *const *once) {
    if (**once != ONCE_DONE) **once = 0;
    scheduler_wake(*once, INT_MAX);
}

REPLACES int pthread_once(pthread_once_t *once, void (*function)(void)) {
    while (*once > 0) scheduler_wait((struct wait){WAIT_ONCE, once, DEADLINE_NEVER, once});
    if (*once == ONCE_DONE) return 0;
    __attribute__((cleanup(end_attempt))) pthread_once_t *const attempt = once;
    *attempt = scheduler_current->id;
    function();
    *attempt = ONCE_DONE;
    return 0;
}
REPLACES_ALSO(pthread_once, call_once);
