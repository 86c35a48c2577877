/* thread_pool.h - threads that share a batch of numbered work items with the caller.
 *
 *     thread_pool_start  --> the threads take items, while the caller does something else
 *     thread_pool_finish --> the caller takes items too, and returns when all are finished
 *
 * In a pool without threads, thread_pool_finish() runs all items. */
#ifndef THREAD_POOL_H
#define THREAD_POOL_H

#include <pthread.h>
#include <stdint.h>

constexpr int THREAD_POOL_MAX = 255;

struct thread_pool {
    uint32_t count; /* Threads, not counting the caller. */
    pthread_t threads[THREAD_POOL_MAX];
    pthread_mutex_t lock;
    pthread_cond_t has_items, is_finished;
    void (*work)(void *context, uint32_t item);
    void *context;
    uint32_t items, next, finished;
    bool is_stopping;
};

/* Starts fewer threads if the system refuses to create that many. */
void thread_pool_begin(struct thread_pool *pool, uint32_t threads);
void thread_pool_end(struct thread_pool *pool);

/* Items are taken in ascending order. */
void thread_pool_start(struct thread_pool *pool, void (*work)(void *context, uint32_t item),
                       void *context, uint32_t items);
void thread_pool_finish(struct thread_pool *pool);

#endif
