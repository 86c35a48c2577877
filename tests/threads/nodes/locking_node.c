/* locking_node.c - the Raft of the C template behind a lock, which it holds during its syncs and a short
 * sleep. Its term looks too high meanwhile. The words of CASE select the lock, and who takes it. */
#define raftsim_host sample_raft
#include "../../../sdk/c/template/node.c"
#undef raftsim_host

#include <linux/futex.h>
#include <pthread.h>
#include <raftsim/threaded.h>
#include <sys/syscall.h>
#include <unistd.h>

struct lock {
    pthread_mutex_t mutex;
    pthread_rwlock_t rwlock;
    uint32_t word;
};

static struct lock raft_lock, outer_lock;
static bool is_changing;
static const char *words;

__attribute__((constructor)) static void read_case(void) { words = getenv("CASE"); }

static bool has(const char *word) { return strstr(words, word) != NULL; }

static void take_lock(struct lock *lock, bool is_writer) {
    if (has("mutex")) pthread_mutex_lock(&lock->mutex);
    if (has("rwlock")) (is_writer ? pthread_rwlock_wrlock : pthread_rwlock_rdlock)(&lock->rwlock);
    while (has("futex") && __atomic_exchange_n(&lock->word, 1, __ATOMIC_ACQUIRE) != 0)
        syscall(SYS_futex, &lock->word, FUTEX_WAIT_PRIVATE, 1, NULL);
}

static void release_lock(struct lock *lock) {
    if (has("mutex")) pthread_mutex_unlock(&lock->mutex);
    if (has("rwlock")) pthread_rwlock_unlock(&lock->rwlock);
    if (!has("futex")) return;
    __atomic_store_n(&lock->word, 0, __ATOMIC_RELEASE);
    syscall(SYS_futex, &lock->word, FUTEX_WAKE_PRIVATE, 1);
}

/* A status that waits for the inner lock holds the outer one, which the next event needs. */
static void begin_change(void) {
    if (has("nested")) take_lock(&outer_lock, true);
    if (has("nested")) release_lock(&outer_lock);
    take_lock(&raft_lock, true);
    is_changing = true;
    if (has("sleeps")) usleep(100);
}

static void end_change(void) {
    is_changing = false;
    release_lock(&raft_lock);
}

#define CHANGE(call) (begin_change(), call, end_change())

static void locked_receive(void *node, uint32_t from, const void *bytes, size_t size) {
    CHANGE(receive(node, from, bytes, size));
}

static void locked_timer(void *node, uint64_t id) {
    static bool has_forgotten;
    if (has("forgets") && !has_forgotten) {
        has_forgotten = true;
        take_lock(&outer_lock, true);
    }
    CHANGE(timer(node, id));
}

static void locked_propose(void *node, uint64_t request, const void *command, size_t size) {
    CHANGE(propose(node, request, command, size));
}

static void locked_status(void *node, struct host_status *out) {
    bool takes_outer = has("nested") || has("forgets");
    if (takes_outer) take_lock(&outer_lock, false);
    if (has("status")) take_lock(&raft_lock, false);
    if (has("asserts") && is_changing) abort();
    status(node, out);
    out->term += is_changing && (!has("entry") || out->last > out->base);
    if (has("status")) release_lock(&raft_lock);
    if (takes_outer) release_lock(&outer_lock);
}

static void locked_entry(void *node, uint64_t index, struct host_entry *out) {
    if (has("entry")) take_lock(&raft_lock, false);
    entry(node, index, out);
    if (has("entry")) release_lock(&raft_lock);
}

THREADED_LIBRARY;

__attribute__((visibility("default"))) const struct host_impl raftsim_host = {
    .version = HOST_VERSION,
    .level = 2,
    .command_max = COMMAND_MAX,
    .start = start,
    .receive = locked_receive,
    .timer = locked_timer,
    .propose = locked_propose,
    .status = locked_status,
    .entry = locked_entry,
};
