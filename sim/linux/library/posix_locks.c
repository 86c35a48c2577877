/* posix_locks.c - mutexes, read-write locks and spin locks. Each attempt is a preemption point.
 *
 * They use the fields that glibc declares, so its static initializers work. An observer takes no
 * lock: it runs only while all threads are suspended. */
#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <string.h>

#include "linux/kernel/threads/clocks.h"
#include "process_failure.h"
#include "process_heap.h"
#include "threaded_status.h"

/* The deadline of a try-lock. Unlike one that has merely passed, it makes an observer fail, too. */
#define DEADLINE_TRY (DEADLINE_NEVER - 1)

/* Returns 0 if the lock may have become free. */
static int wait_for_lock(struct wait wait) {
    if (heap_is_filled(*wait.owner))
        failure_raise(SITE_INNERMOST, "use after free", "a thread takes a lock in freed memory");
    if (wait.deadline_us != DEADLINE_TRY) return clocks_wait(wait) ? 0 : ETIMEDOUT;
    scheduler_poll();
    return EBUSY;
}

static int observe_lock(const int *writer, bool is_free, uint64_t deadline_us) {
    if (deadline_us == DEADLINE_TRY) return is_free ? 0 : EBUSY;
    threaded_status_pass_lock(writer);
    return 0;
}

/* ---- mutexes ---- */

REPLACES int pthread_mutex_init(pthread_mutex_t *mutex, const pthread_mutexattr_t *attributes) {
    memset(mutex, 0, sizeof(pthread_mutex_t));
    return attributes != nullptr ? pthread_mutexattr_gettype(attributes, &mutex->__data.__kind) : 0;
}

REPLACES int pthread_mutex_destroy(pthread_mutex_t *mutex) {
    return mutex->__data.__owner != 0 ? EBUSY : 0;
}

static int lock_mutex(pthread_mutex_t *mutex, uint64_t deadline_us) {
    struct __pthread_mutex_s *m = &mutex->__data;
    if (scheduler_is_observing()) return observe_lock(&m->__owner, m->__owner == 0, deadline_us);
    scheduler_lock_point();
    const int self = scheduler_current->id;
    if (m->__owner == self && m->__kind == PTHREAD_MUTEX_RECURSIVE) {
        m->__count++;
        return 0;
    }
    if (m->__owner == self && m->__kind == PTHREAD_MUTEX_ERRORCHECK && deadline_us != DEADLINE_TRY)
        return EDEADLK;
    while (m->__owner != 0) {
        m->__nusers++; /* The waiting threads. */
        const int error = wait_for_lock((struct wait){WAIT_MUTEX, mutex, deadline_us, &m->__owner});
        m->__nusers--;
        if (error != 0) return error;
    }
    m->__owner = self;
    m->__count = 1;
    return 0;
}

REPLACES int pthread_mutex_lock(pthread_mutex_t *mutex) {
    return lock_mutex(mutex, DEADLINE_NEVER);
}

REPLACES int pthread_mutex_trylock(pthread_mutex_t *mutex) {
    return lock_mutex(mutex, DEADLINE_TRY);
}

REPLACES int pthread_mutex_clocklock(pthread_mutex_t *mutex, clockid_t clock,
                                     const struct timespec *time) {
    if (!clocks_is_valid_timeout(clock, nullptr)) return EINVAL;
    if (clocks_is_valid_timeout(clock, time))
        return lock_mutex(mutex, clocks_deadline_at(clock, time));
    return lock_mutex(mutex, DEADLINE_TRY) == 0 ? 0 : EINVAL; /* A free mutex needs no timeout. */
}

REPLACES int pthread_mutex_timedlock(pthread_mutex_t *mutex, const struct timespec *time) {
    return pthread_mutex_clocklock(mutex, CLOCK_REALTIME, time);
}

/* With a schedule, any of the waiting threads may get the mutex. */
REPLACES int pthread_mutex_unlock(pthread_mutex_t *mutex) {
    struct __pthread_mutex_s *m = &mutex->__data;
    if (scheduler_is_observing()) return 0;
    if (m->__owner != scheduler_current->id) {
        if (m->__kind == PTHREAD_MUTEX_RECURSIVE || m->__kind == PTHREAD_MUTEX_ERRORCHECK)
            return EPERM;
        threaded_panic("invalid unlock", "a thread unlocks a mutex that it does not hold");
    }
    if (--m->__count > 0) return 0;
    m->__owner = 0;
    if (m->__nusers > 0) scheduler_wake(mutex, kernel_host->schedule.seed != 0 ? INT_MAX : 1);
    return 0;
}

/* ---- read-write locks, which prefer readers, as those of glibc do ---- */

REPLACES int pthread_rwlock_init(pthread_rwlock_t *lock, const pthread_rwlockattr_t *attributes) {
    (void)attributes;
    memset(lock, 0, sizeof *lock);
    return 0;
}

static bool is_available(const pthread_rwlock_t *lock, bool is_writer) {
    return lock->__data.__cur_writer == 0 && (!is_writer || lock->__data.__readers == 0);
}

static int lock_rwlock(pthread_rwlock_t *lock, bool is_writer, uint64_t deadline_us) {
    int *writer = &lock->__data.__cur_writer;
    if (scheduler_is_observing())
        return observe_lock(writer, is_available(lock, is_writer), deadline_us);
    scheduler_lock_point();
    if (*writer == scheduler_current->id && deadline_us != DEADLINE_TRY) return EDEADLK;
    while (!is_available(lock, is_writer)) {
        const int error = wait_for_lock((struct wait){WAIT_RWLOCK, lock, deadline_us, writer});
        if (error != 0) return error;
    }
    if (is_writer) *writer = scheduler_current->id;
    else lock->__data.__readers++;
    return 0;
}

#define DEFINE_RWLOCK_FUNCTIONS(kind, is_writer)                                                   \
    REPLACES int pthread_rwlock_##kind(pthread_rwlock_t *lock) {                                   \
        return lock_rwlock(lock, is_writer, DEADLINE_NEVER);                                       \
    }                                                                                              \
    REPLACES int pthread_rwlock_try##kind(pthread_rwlock_t *lock) {                                \
        return lock_rwlock(lock, is_writer, DEADLINE_TRY);                                         \
    }                                                                                              \
    REPLACES int pthread_rwlock_clock##kind(pthread_rwlock_t *lock, clockid_t clock,               \
                                            const struct timespec *time) {                         \
        if (!clocks_is_valid_timeout(clock, time)) return EINVAL;                                  \
        return lock_rwlock(lock, is_writer, clocks_deadline_at(clock, time));                      \
    }                                                                                              \
    REPLACES int pthread_rwlock_timed##kind(pthread_rwlock_t *lock, const struct timespec *time) { \
        return pthread_rwlock_clock##kind(lock, CLOCK_REALTIME, time);                             \
    }

DEFINE_RWLOCK_FUNCTIONS(rdlock, false)
DEFINE_RWLOCK_FUNCTIONS(wrlock, true)

REPLACES int pthread_rwlock_unlock(pthread_rwlock_t *lock) {
    if (scheduler_is_observing()) return 0;
    if (lock->__data.__cur_writer == scheduler_current->id) lock->__data.__cur_writer = 0;
    else if (lock->__data.__readers > 0) lock->__data.__readers--;
    else threaded_panic("invalid unlock", "a thread unlocks an rwlock that it does not hold");
    if (lock->__data.__readers == 0) scheduler_wake(lock, INT_MAX);
    return 0;
}

/* ---- spin locks, which hold the id of their owner, and wait like mutexes ---- */

static int *owner_of(pthread_spinlock_t *lock) { return (int *)(uintptr_t)lock; }

REPLACES int pthread_spin_init(pthread_spinlock_t *lock, int is_shared) {
    (void)is_shared;
    *lock = 0;
    return 0;
}

static int lock_spin(int *owner, uint64_t deadline_us) {
    if (scheduler_is_observing()) return observe_lock(owner, *owner == 0, deadline_us);
    scheduler_lock_point();
    while (*owner != 0) {
        const int error = wait_for_lock((struct wait){WAIT_MUTEX, owner, deadline_us, owner});
        if (error != 0) return error;
    }
    *owner = scheduler_current->id;
    return 0;
}

REPLACES int pthread_spin_lock(pthread_spinlock_t *lock) {
    return lock_spin(owner_of(lock), DEADLINE_NEVER);
}

REPLACES int pthread_spin_trylock(pthread_spinlock_t *lock) {
    return lock_spin(owner_of(lock), DEADLINE_TRY);
}

REPLACES int pthread_spin_unlock(pthread_spinlock_t *lock) {
    if (scheduler_is_observing()) return 0;
    *lock = 0;
    scheduler_wake(owner_of(lock), 1);
    return 0;
}
