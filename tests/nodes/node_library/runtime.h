/* runtime.h - for the end of a node's source: the node gets a runtime, as one in Go has it. Each step
 * is done by a thread that the library starts when it is loaded. */
#include <pthread.h>
#include <semaphore.h>

static struct {
    void *node;
    const struct node_event *event;
    struct node_effects *out;
    sem_t begin, end;
} job;

static void *serve_steps(void *unused) {
    (void)unused;
    for (;;) {
        sem_wait(&job.begin);
        step(job.node, job.event, job.out);
        sem_post(&job.end);
    }
    return NULL;
}

static void step_in_thread(void *node, const struct node_event *event, struct node_effects *out) {
    job.node = node;
    job.event = event;
    job.out = out;
    sem_post(&job.begin);
    sem_wait(&job.end);
}

__attribute__((constructor)) static void begin_runtime(void) {
    pthread_t thread;
    sem_init(&job.begin, 0, 0);
    sem_init(&job.end, 0, 0);
    pthread_create(&thread, NULL, serve_steps, NULL);
}
