/* recovering_node.c - its start leaves a long computation to a thread. With CASE=spin, that thread
 * afterwards spins until the first event. */
#include <pthread.h>
#include <raftsim/host.h>
#include <raftsim/threaded.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static volatile uint64_t sum;
static atomic_bool has_had_event;

static void *recover(void *unused) {
    pthread_mutex_lock(&mutex);
    while (sum < 1000 * 1000) sum++;
    pthread_mutex_unlock(&mutex);
    while (strcmp(getenv("CASE"), "spin") == 0 && !has_had_event) continue;
    return unused;
}

static void *start(struct host *host, const struct host_config *config) {
    pthread_t thread;
    pthread_create(&thread, NULL, recover, NULL);
    host->set_timer(host, 0, 100 * 1000);
    return host;
}

static void status(void *node, struct host_status *out) {
    pthread_mutex_lock(&mutex);
    if (sum < 1000 * 1000) threaded_panic("half done", "the status has seen the computation");
    pthread_mutex_unlock(&mutex);
}

static void receive(void *node, uint32_t from, const void *bytes, size_t size) {}
static void timer(void *node, uint64_t id) { has_had_event = true; }
static void propose(void *node, uint64_t request, const void *command, size_t size) {}

THREADED_LIBRARY;
const struct host_impl raftsim_host = {.version = HOST_VERSION,
                                       .level = 1,
                                       .start = start,
                                       .receive = receive,
                                       .timer = timer,
                                       .propose = propose,
                                       .status = status};
