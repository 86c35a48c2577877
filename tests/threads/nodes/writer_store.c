/* writer_store.c - a state machine that adds numbers. It keeps its state in global variables, and a
 * thread writes it to a file. Each macro that the code tests is a variant, most of them a mistake. */
#include <fcntl.h>
#include <pthread.h>
#include <raftsim/machine.h>
#include <raftsim/threaded.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

THREADED_LIBRARY;

/* It fits in a sector, so a write of it is atomic. */
static struct state {
    uint64_t index, sum;
} state;

static uint64_t changes, synced_changes;
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t progress = PTHREAD_COND_INITIALIZER;
static int file;

static void *write_changes(void *unused) {
    (void)unused;
    for (;;) {
        pthread_mutex_lock(&mutex);
        while (synced_changes == changes) pthread_cond_wait(&progress, &mutex);
        const struct state copy = state;
        const uint64_t count = changes;
        pthread_mutex_unlock(&mutex);
#ifdef WRITER_ABORTS
        if (count == 5) abort();
#endif
        if (pwrite(file, &copy, sizeof copy, 0) != sizeof copy || fsync(file) != 0) abort();
        pthread_mutex_lock(&mutex);
        synced_changes = count;
        pthread_cond_broadcast(&progress);
        pthread_mutex_unlock(&mutex);
    }
}

/* It would never catch up with a monotonic clock that leaps by weeks. */
static void *tick(void *unused) {
    (void)unused;
    struct timespec next;
    clock_gettime(CLOCK_MONOTONIC, &next);
    for (;; next.tv_sec++) clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &next, NULL);
}

static void change(struct state next) {
    pthread_mutex_lock(&mutex);
    state = next;
    changes++;
#ifndef FORGETS_TO_SIGNAL
    pthread_cond_broadcast(&progress);
#endif
#ifndef RETURNS_EARLY
    while (synced_changes < changes) pthread_cond_wait(&progress, &mutex);
#endif
    pthread_mutex_unlock(&mutex);
}

static const char *open_store(void *machine, struct machine_host *host) {
    (void)machine, (void)host;
    pthread_t writer, ticker;
    file = open("state", O_RDWR | O_CREAT, 0666);
    if (file < 0 || read(file, &state, sizeof state) < 0 || fsync(file) != 0) return "no file";
    const int directory = open(".", O_RDONLY);
    if (directory < 0 || fsync(directory) != 0 || close(directory) != 0) return "no directory";
    pthread_create(&writer, NULL, write_changes, NULL);
    pthread_create(&ticker, NULL, tick, NULL);
    return NULL;
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    (void)machine, (void)question;
    return (size_t)snprintf(reply, max, "%llu", (unsigned long long)state.sum);
}

static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    uint64_t number = strtoull(c->text, NULL, 10);
#ifdef READS_THE_CLOCK
    number += (uint64_t)time(NULL);
#endif
    change((struct state){c->index, state.sum + number});
    return query(machine, "", reply, max);
}

static uint64_t applied(void *machine) {
    (void)machine;
    return state.index;
}

static size_t save(void *machine, void *bytes, size_t max) {
    (void)machine, (void)max;
    memcpy(bytes, &state, sizeof state);
    return sizeof state;
}

static bool load(void *machine, const void *bytes, size_t size) {
    (void)machine;
    struct state next;
    if (size != sizeof next) return false;
    memcpy(&next, bytes, size);
    change(next);
    return true;
}

static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
#ifdef DRAW_ABORTS
    abort();
#endif
#ifdef DRAW_IS_SLOW
    for (volatile uint64_t x = 1, i = 0; i < 100 * 1000 * 1000; i++) x = x * x + 1;
#endif
    snprintf(text, max, is_question ? "sum" : "%u", 1 + machine_roll(dice, 9));
}

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .supports = MACHINE_IS_DURABLE,
    .open = open_store,
    .applied = applied,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
};
