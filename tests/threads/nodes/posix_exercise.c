/* posix_exercise.c - uses what C programs use, and requires what POSIX and C11 promise. A stall may
 * delay any thread, so no duration has an upper bound. */
#include <errno.h>
#include <malloc.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <threads.h>
#include <time.h>
#include <unistd.h>

#include "exercise.h"

enum { WORKERS = 3, MS = 1000 };

static void run_workers(void *(*function)(void *)) {
    pthread_t workers[WORKERS];
    for (size_t i = 0; i < WORKERS; i++)
        REQUIRE(pthread_create(&workers[i], NULL, function, (void *)(i + 1)) == 0);
    for (size_t i = 0; i < WORKERS; i++) {
        void *result;
        REQUIRE(pthread_join(workers[i], &result) == 0 && result == (void *)(i + 1));
    }
}

static struct timespec in_two_ms(clockid_t clock) {
    struct timespec time;
    clock_gettime(clock, &time);
    const long nanoseconds = time.tv_nsec + 2000000;
    return (struct timespec){time.tv_sec + nanoseconds / 1000000000, nanoseconds % 1000000000};
}

/* ---- locks ---- */

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_rwlock_t rwlock = PTHREAD_RWLOCK_INITIALIZER;
static pthread_spinlock_t spin;
static pthread_barrier_t barrier;
static int counters[3], serial_count;

static void add_slowly(int *counter) {
    const int before = *counter;
    sched_yield();
    *counter = before + 1;
}

static void *count(void *id) {
    pthread_mutex_lock(&mutex);
    add_slowly(&counters[0]);
    pthread_mutex_unlock(&mutex);
    pthread_rwlock_wrlock(&rwlock);
    add_slowly(&counters[1]);
    pthread_rwlock_unlock(&rwlock);
    pthread_spin_lock(&spin);
    add_slowly(&counters[2]);
    pthread_spin_unlock(&spin);
    if (pthread_barrier_wait(&barrier) == PTHREAD_BARRIER_SERIAL_THREAD) serial_count++;
    pthread_rwlock_rdlock(&rwlock); /* All workers hold it at the next barrier. */
    REQUIRE(pthread_rwlock_trywrlock(&rwlock) == EBUSY);
    pthread_barrier_wait(&barrier);
    pthread_rwlock_unlock(&rwlock);
    REQUIRE(counters[0] == WORKERS && counters[1] == WORKERS && counters[2] == WORKERS);
    return id;
}

static void *meet_held_mutex(void *id) {
    const struct timespec deadline = in_two_ms(CLOCK_REALTIME);
    REQUIRE(pthread_mutex_trylock(&mutex) == EBUSY);
    REQUIRE(pthread_mutex_timedlock(&mutex, &deadline) == ETIMEDOUT);
    return id;
}

static void check_locks(void) {
    memset(counters, 0, sizeof counters);
    serial_count = 0;
    pthread_spin_init(&spin, 0);
    pthread_barrier_init(&barrier, NULL, WORKERS);
    run_workers(count);
    REQUIRE(serial_count == 1);
    pthread_mutex_lock(&mutex);
    run_workers(meet_held_mutex);
    pthread_mutex_unlock(&mutex);

    pthread_mutex_t recursive = PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP, checked;
    REQUIRE(pthread_mutex_lock(&recursive) == 0 && pthread_mutex_trylock(&recursive) == 0);
    REQUIRE(pthread_mutex_unlock(&recursive) == 0 && pthread_mutex_unlock(&recursive) == 0);
    REQUIRE(pthread_mutex_unlock(&recursive) == EPERM);
    pthread_mutexattr_t attributes;
    pthread_mutexattr_init(&attributes);
    pthread_mutexattr_settype(&attributes, PTHREAD_MUTEX_ERRORCHECK);
    pthread_mutex_init(&checked, &attributes);
    REQUIRE(pthread_mutex_lock(&checked) == 0 && pthread_mutex_lock(&checked) == EDEADLK);
}

/* ---- waits and time ---- */

static sem_t semaphore;
static pthread_cond_t condition;
static size_t turn;
static volatile bool has_slept;

static void *take_turn(void *id) {
    pthread_mutex_lock(&mutex);
    while (turn != (size_t)id) pthread_cond_wait(&condition, &mutex);
    turn--;
    pthread_cond_broadcast(&condition);
    pthread_mutex_unlock(&mutex);
    sem_post(&semaphore);
    return id;
}

/* Time must pass for each kind of polling loop. */
static void *poll_for_sleeper(void *id) {
    const uint64_t end_us = exercise_host->now_us + 2 * MS;
    struct timespec now = {0};
    if ((size_t)id == 1) has_slept = usleep(2 * MS) == 0;
    while ((size_t)id == 2 && !has_slept) sched_yield();
    while ((size_t)id == 3 &&
           (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000 < end_us)
        clock_gettime(CLOCK_MONOTONIC, &now);
    return id;
}

static void check_waits(void) {
    pthread_condattr_t attributes;
    pthread_condattr_init(&attributes);
    pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    pthread_cond_init(&condition, &attributes);
    sem_init(&semaphore, 0, 0);
    turn = WORKERS;
    run_workers(take_turn);
    for (int i = 0; i < WORKERS; i++) REQUIRE(sem_wait(&semaphore) == 0);
    REQUIRE(sem_trywait(&semaphore) == -1 && errno == EAGAIN);

    const uint64_t before_us = exercise_host->now_us;
    const struct timespec deadline = in_two_ms(CLOCK_MONOTONIC);
    pthread_mutex_lock(&mutex);
    int error = 0;
    while (error == 0) error = pthread_cond_timedwait(&condition, &mutex, &deadline);
    REQUIRE(error == ETIMEDOUT);
    pthread_mutex_unlock(&mutex);
    REQUIRE(exercise_host->now_us >= before_us + 2 * MS);
    REQUIRE(time(NULL) == (time_t)(exercise_host->wall_us / 1000000));
    has_slept = false;
    run_workers(poll_for_sleeper);
}

/* ---- the storage and the end of a thread ---- */

static _Thread_local size_t own_number = 7;
static _Thread_local _Alignas(64) char own_bytes[100];
static pthread_key_t key;
static pthread_once_t key_once = PTHREAD_ONCE_INIT;
static int destroyed, cleaned, keys_made;

static void add_one(void *counter) { ++*(int *)counter; }

static void make_key(void) {
    sched_yield();
    keys_made += pthread_key_create(&key, add_one) == 0;
}

static void *keep_own_values(void *id) {
    pthread_once(&key_once, make_key);
    REQUIRE(own_number == 7 && own_bytes[99] == 0 && pthread_getspecific(key) == NULL);
    char *volatile address = own_bytes;
    REQUIRE((uintptr_t)address % 64 == 0);
    own_number = (size_t)id;
    own_bytes[99] = 1;
    errno = (int)own_number;
    pthread_setspecific(key, &destroyed);
    usleep(MS);
    REQUIRE(own_number == (size_t)id && errno == (int)own_number);
    pthread_cleanup_push(add_one, &cleaned);
    pthread_cleanup_push(add_one, &cleaned);
    pthread_exit(id);
    pthread_cleanup_pop(0);
    pthread_cleanup_pop(0);
    return NULL;
}

static void check_storage(void) {
    destroyed = cleaned = 0;
    run_workers(keep_own_values);
    REQUIRE(keys_made == 1 && destroyed == WORKERS && cleaned == 2 * WORKERS && own_number == 7);
}

/* ---- C11 ---- */

static mtx_t c11_mutex;
static cnd_t c11_condition;

static int answer(void *out) {
    thrd_sleep(&(struct timespec){.tv_nsec = 1000}, NULL);
    mtx_lock(&c11_mutex);
    *(thrd_t *)out = thrd_current();
    cnd_signal(&c11_condition);
    mtx_unlock(&c11_mutex);
    thrd_exit(42);
}

static void check_c11(void) {
    thrd_t thread, seen = 0;
    int result;
    mtx_init(&c11_mutex, mtx_plain);
    cnd_init(&c11_condition);
    REQUIRE(thrd_create(&thread, answer, &seen) == thrd_success);
    mtx_lock(&c11_mutex);
    while (seen == 0) cnd_wait(&c11_condition, &c11_mutex);
    REQUIRE(mtx_trylock(&c11_mutex) == thrd_busy);
    mtx_unlock(&c11_mutex);
    REQUIRE(thrd_equal(seen, thread) && thrd_join(thread, &result) == thrd_success && result == 42);
}

/* ---- globals and the heap ---- */

static char *made_by_constructor;
static bool has_background_thread;

static void *note_background_thread(void *unused) {
    has_background_thread = true;
    return unused;
}

__attribute__((constructor)) static void construct(void) {
    pthread_t thread;
    made_by_constructor = strdup("first");
    pthread_create(&thread, NULL, note_background_thread, NULL);
}

/* Other nodes run during the sleep, and must not see or change any of this. */
static void check_isolation(void) {
    static unsigned char large[40000];
    static bool is_first = true;
    unsigned char mark;
    getrandom(&mark, sizeof mark, 0);
    REQUIRE(has_background_thread && (strcmp(made_by_constructor, "first") == 0) == is_first);
    for (size_t i = 0; is_first && i < sizeof large; i += 100) REQUIRE(large[i] == 0);
    is_first = false;
    made_by_constructor[0] = (char)(mark | 0x80);
    large[mark * 100] = mark;
    srand(mark);
    const int expected = rand();
    srand(mark);
    usleep(MS);
    REQUIRE(made_by_constructor[0] == (char)(mark | 0x80) && large[mark * 100] == mark);
    REQUIRE(rand() == expected);
}

static void check_heap(void) {
    char *block = NULL;
    for (size_t size = 1; size < 100000; size = size * 3 + 1) {
        block = realloc(block, size);
        REQUIRE(malloc_usable_size(block) >= size && (size == 1 || block[size / 3 - 1] == 'x'));
        memset(block, 'x', size);
    }
    const size_t size = malloc_usable_size(block);
    free(block);
    char *volatile zeros = calloc(1, size), *volatile aligned = aligned_alloc(4096, 10);
    REQUIRE(zeros[0] == 0 && zeros[size / 2] == 0 && (uintptr_t)aligned % 4096 == 0);
    free(zeros);
    free(aligned);
    void *volatile impossible = malloc(SIZE_MAX / 4);
    REQUIRE(impossible == NULL);
    block = malloc(1 << 20); /* A crash must reclaim it. */
    *(volatile char *)block = 1;
}

/* The duration of a sleep enters the digest, which then shows if any of these values varies. Code
 * that runs only in a traced run must not change them. */
static void expose_values(void) {
    threaded_quiet_begin();
    if (getenv("NOISE") != NULL) {
        void *volatile noise = malloc(100);
        getrandom(noise, 100, 0);
        pthread_mutex_lock(&mutex);
        pthread_mutex_unlock(&mutex);
    }
    threaded_quiet_end();
    uintptr_t random;
    char *block = malloc(100);
    getrandom(&random, sizeof random, 0);
    usleep((useconds_t)(MS + ((uintptr_t)block + (uintptr_t)&random + random) % 997));
    free(block);
}

void exercise(const char *name) {
    (void)name;
    check_locks();
    check_waits();
    check_storage();
    check_c11();
    check_isolation();
    check_heap();
    expose_values();
}
