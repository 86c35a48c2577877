/* thread_pool.c - one mutex protects the whole pool, because an item takes far longer than locking.
 * The caller never waits for a thread that has taken no item: on a busy machine it may wake late. */
#include "thread_pool.h"

#include <signal.h>

/* Runs one item, if any is left. The lock is held before and after. */
static bool run_item(struct thread_pool *pool) {
    if (pool->next == pool->items) return false;
    uint32_t item = pool->next++;
    pthread_mutex_unlock(&pool->lock);
    pool->work(pool->context, item);
    pthread_mutex_lock(&pool->lock);
    if (++pool->finished == pool->items) pthread_cond_signal(&pool->is_finished);
    return true;
}

static void *run_thread(void *context) {
    struct thread_pool *pool = context;
    pthread_mutex_lock(&pool->lock);
    while (!pool->is_stopping)
        if (!run_item(pool)) pthread_cond_wait(&pool->has_items, &pool->lock);
    pthread_mutex_unlock(&pool->lock);
    return nullptr;
}

/* The threads block all signals, because signal handlers may jump into the stack of the caller. */
void thread_pool_begin(struct thread_pool *pool, uint32_t threads) {
    sigset_t all, before;
    pool->count = pool->items = pool->next = pool->finished = 0;
    pool->is_stopping = false;
    pthread_mutex_init(&pool->lock, nullptr);
    pthread_cond_init(&pool->has_items, nullptr);
    pthread_cond_init(&pool->is_finished, nullptr);
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    while (pool->count < threads &&
           pthread_create(&pool->threads[pool->count], nullptr, run_thread, pool) == 0)
        pool->count++;
    pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

void thread_pool_start(struct thread_pool *pool, void (*work)(void *context, uint32_t item),
                       void *context, uint32_t items) {
    pthread_mutex_lock(&pool->lock);
    pool->work = work;
    pool->context = context;
    pool->items = items;
    pool->next = pool->finished = 0;
    pthread_cond_broadcast(&pool->has_items);
    pthread_mutex_unlock(&pool->lock);
}

void thread_pool_finish(struct thread_pool *pool) {
    pthread_mutex_lock(&pool->lock);
    while (run_item(pool)) {
    }
    while (pool->finished < pool->items) pthread_cond_wait(&pool->is_finished, &pool->lock);
    pthread_mutex_unlock(&pool->lock);
}

void thread_pool_end(struct thread_pool *pool) {
    pthread_mutex_lock(&pool->lock);
    pool->is_stopping = true;
    pthread_cond_broadcast(&pool->has_items);
    pthread_mutex_unlock(&pool->lock);
    for (uint32_t i = 0; i < pool->count; i++) pthread_join(pool->threads[i], nullptr);
    pthread_cond_destroy(&pool->has_items);
    pthread_cond_destroy(&pool->is_finished);
    pthread_mutex_destroy(&pool->lock);
}
