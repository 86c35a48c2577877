/* c11_threads.c - <threads.h> on the replaced pthreads, whose types it shares. glibc's own version
 * would call its internal ones. Functions that need no conversion are aliases beside their twins. */
#include <errno.h>
#include <pthread.h>
#include <threads.h>

#include "linux/kernel/threads/scheduler.h"

static int result_of(int error) {
    switch (error) {
    case 0: return thrd_success;
    case EBUSY: return thrd_busy;
    case ETIMEDOUT: return thrd_timedout;
    default: return thrd_error;
    }
}

/* ---- threads ---- */

static void *call_start(void *argument) {
    const thrd_start_t start = *(thrd_start_t *)scheduler_current->extra;
    return (void *)(intptr_t)start(argument);
}

REPLACES int thrd_create(thrd_t *out, thrd_start_t start, void *argument) {
    struct thread *thread = scheduler_spawn(call_start, argument, sizeof start);
    *(thrd_start_t *)thread->extra = start;
    *out = (thrd_t)thread;
    return thrd_success;
}

REPLACES int thrd_join(thrd_t thread, int *out) {
    void *result = nullptr;
    const int error = pthread_join(thread, &result);
    if (out != nullptr) *out = (int)(intptr_t)result;
    return result_of(error);
}

REPLACES int thrd_detach(thrd_t thread) { return result_of(pthread_detach(thread)); }
REPLACES void thrd_exit(int result) { pthread_exit((void *)(intptr_t)result); }

/* ---- mutexes ---- */

static pthread_mutex_t *mutex_of(mtx_t *mutex) { return (pthread_mutex_t *)mutex; }

REPLACES int mtx_init(mtx_t *mutex, int type) {
    pthread_mutexattr_t attributes;
    pthread_mutexattr_init(&attributes);
    if (type & mtx_recursive) pthread_mutexattr_settype(&attributes, PTHREAD_MUTEX_RECURSIVE);
    return result_of(pthread_mutex_init(mutex_of(mutex), &attributes));
}

REPLACES void mtx_destroy(mtx_t *mutex) { pthread_mutex_destroy(mutex_of(mutex)); }
REPLACES int mtx_lock(mtx_t *mutex) { return result_of(pthread_mutex_lock(mutex_of(mutex))); }
REPLACES int mtx_trylock(mtx_t *mutex) { return result_of(pthread_mutex_trylock(mutex_of(mutex))); }
REPLACES int mtx_unlock(mtx_t *mutex) { return result_of(pthread_mutex_unlock(mutex_of(mutex))); }

REPLACES int mtx_timedlock(mtx_t *mutex, const struct timespec *time) {
    return result_of(pthread_mutex_timedlock(mutex_of(mutex), time));
}

/* ---- condition variables ---- */

static pthread_cond_t *condition_of(cnd_t *condition) { return (pthread_cond_t *)condition; }

REPLACES int cnd_init(cnd_t *c) { return result_of(pthread_cond_init(condition_of(c), nullptr)); }
REPLACES void cnd_destroy(cnd_t *c) { pthread_cond_destroy(condition_of(c)); }
REPLACES int cnd_signal(cnd_t *c) { return result_of(pthread_cond_signal(condition_of(c))); }
REPLACES int cnd_broadcast(cnd_t *c) { return result_of(pthread_cond_broadcast(condition_of(c))); }

REPLACES int cnd_wait(cnd_t *c, mtx_t *mutex) {
    return result_of(pthread_cond_wait(condition_of(c), mutex_of(mutex)));
}

REPLACES int cnd_timedwait(cnd_t *c, mtx_t *mutex, const struct timespec *time) {
    return result_of(pthread_cond_timedwait(condition_of(c), mutex_of(mutex), time));
}

/* ---- keys ---- */

REPLACES int tss_create(tss_t *key, tss_dtor_t destructor) {
    return result_of(pthread_key_create(key, destructor));
}

REPLACES void tss_delete(tss_t key) { pthread_key_delete(key); }
REPLACES void *tss_get(tss_t key) { return pthread_getspecific(key); }
REPLACES int tss_set(tss_t key, void *value) { return result_of(pthread_setspecific(key, value)); }
