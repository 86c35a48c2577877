/* queue.c - a job queue, to use as a template for a state machine in raftsim.
 *
 *     headers=$(raftsim list paths | sed -n 's,^headers *,,p')
 *     cc -shared -fPIC -I"$headers" queue.c -o libqueue.so
 *     raftsim check-machine ./libqueue.so
 *     raftsim run --machine ./libqueue.so
 *
 * To inject a bug, delete the line marked (1): a queue that loads a snapshot then
 * forgets which job is next. raftsim/machine.h explains the interface. */
#include <raftsim/machine.h>
#include <stdio.h>
#include <string.h>

enum { JOBS_MAX = 16 };

/* All bytes are 0 when a machine starts. */
struct queue {
    uint32_t first, count; /* The oldest job is jobs[first]. */
    uint32_t jobs[JOBS_MAX];
};

static void start(void *machine) { (void)machine; }

/* "push 7" or "pop" */
static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    struct queue *q = machine;
    unsigned job;
    /* NOLINTNEXTLINE(cert-err34-c): nine digits cannot overflow. */
    if (sscanf(c->text, "push %9u", &job) == 1) {
        if (q->count == JOBS_MAX) return (size_t)snprintf(reply, max, "full");
        q->jobs[(q->first + q->count++) % JOBS_MAX] = job;
        return (size_t)snprintf(reply, max, "%u jobs", q->count);
    }
    if (q->count == 0) return (size_t)snprintf(reply, max, "empty");
    job = q->jobs[q->first];
    q->first = (q->first + 1) % JOBS_MAX;
    q->count--;
    return (size_t)snprintf(reply, max, "job %u", job);
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    (void)question; /* There is only one. */
    return (size_t)snprintf(reply, max, "%u jobs", ((struct queue *)machine)->count);
}

/* The number of jobs, and the jobs from the oldest one on. */
static size_t save(void *machine, void *bytes, size_t max) {
    const struct queue *q = machine;
    uint32_t words[1 + JOBS_MAX] = {q->count};
    size_t size = (1 + q->count) * sizeof words[0];
    for (uint32_t i = 0; i < q->count; i++) words[1 + i] = q->jobs[(q->first + i) % JOBS_MAX];
    if (size <= max) memcpy(bytes, words, size);
    return size;
}

static bool load(void *machine, const void *bytes, size_t size) {
    struct queue *q = machine;
    if (size < sizeof q->count || size > sizeof q->count + sizeof q->jobs) return false;
    memcpy(&q->count, bytes, sizeof q->count);
    memcpy(q->jobs, (const char *)bytes + sizeof q->count, size - sizeof q->count);
    q->first = 0; /* (1) */
    return true;
}

/* Generates a client's command or query. If all random numbers are 0, it is "push 0". */
static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    if (is_question) snprintf(text, max, "count");
    else if (machine_roll(dice, 5) < 3) snprintf(text, max, "push %u", machine_roll(dice, 100));
    else snprintf(text, max, "pop");
}

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .size = sizeof(struct queue),
    .start = start,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
};
