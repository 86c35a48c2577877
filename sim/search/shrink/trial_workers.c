/* trial_workers.c - a socket carries the number of a slot to the worker and back, and reports the
 * worker's death by its end. Everything else is in shared memory. */
#include "trial_workers.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/common/shortage.h"
#include "base/os/clock.h"
#include "base/os/shared_memory.h"
#include "node/catalog/node_cost.h"
#include "search/campaign/campaign_parameters.h"
#include "search/campaign/crash_trap.h"
#include "search/campaign/supervisor.h"

enum { HANG_SECONDS = 5 };

struct worker {
    struct trial_workers *all;
    struct subprocess process;
    int socket, child_socket;
    bool is_fresh;     /* It has finished no trial. */
    struct slot *slot; /* NULL: it is idle. */
};

struct slot {
    struct trial *trial;
    const struct signature *wanted; /* NULL: the trial is released. */
    bool is_running;
    uint32_t repeats;
};

struct shared {
    struct subprocess_progress progress[TRIAL_WORKERS_MAX];
    struct trial trials[TRIAL_SLOTS_MAX];
    max_align_t data[]; /* Those of each trial. */
};

struct trial_workers {
    struct simulator *simulator;
    uint32_t count, slot_count;
    size_t data_size, shared_size;
    struct shared *shared;
    struct worker workers[TRIAL_WORKERS_MAX];
    struct slot slots[TRIAL_SLOTS_MAX];
};

/* ---- one trial ---- */

struct execution {
    struct trial *trial;
    struct simulator *simulator;
};

static void execute(void *context) {
    const struct execution *e = context;
    struct simulator *s = e->simulator;
    struct trial *t = e->trial;
    s->screens_stalls = t->screens_stalls;
    s->events_max = &t->events_max;
    t->place = (struct cluster_place){0};
    s->place = s->cluster->place = &t->place;
    s->skips_liveness = t->skips_liveness;
    t->has_begun = true;
    t->failure = signature_of(s, t->run(s, t->data), 0, NULL);
    t->events = s->cluster->events;
    t->steps = s->cluster->steps;
    t->has_ended = true;
}

static void execute_here(struct simulator *s, struct trial *t, const struct signature *wanted) {
    struct crash crash;
    struct execution e = {t, s};
    struct cluster_place *place = s->place;
    int signal_number = signature_trap(wanted, s, execute, &e, HANG_SECONDS, &crash);
    s->events_max = NULL;
    s->skips_liveness = false;
    s->place = s->cluster->place = place;
    if (signal_number == 0) return;
    t->failure = signature_of_death(signal_number, &crash, &t->place);
    t->events = t->steps = t->place.step;
}

/* ---- in a worker ---- */

static bool receive_byte(int socket, uint8_t *byte) {
    ssize_t size;
    do size = recv(socket, byte, 1, 0);
    while (size < 0 && errno == EINTR);
    return size == 1;
}

/* A failure means that the other side has died, which the next poll shows. */
static void send_byte(int socket, uint8_t byte) {
    while (send(socket, &byte, 1, MSG_NOSIGNAL) < 0 && errno == EINTR) continue;
}

/* The nodes stop after their own trial, so that a crash there cannot be blamed on the next one. */
static void serve(void *context) {
    const struct worker *self = context;
    const struct simulator *model = self->all->simulator;
    struct simulator s;
    supervisor_simulator_new(&s, model->cluster->impl, model->enabled, NULL);
    for (uint8_t slot; receive_byte(self->child_socket, &slot);) {
        execute(&(struct execution){&self->all->shared->trials[slot], &s});
        cluster_stop(s.cluster);
        checks_stop_machines(s.checks);
        send_byte(self->child_socket, slot);
    }
}

/* ---- supervising ---- */

/* The heartbeat of a run comes every 1,024 events, and a loaded machine is many times slower. */
static uint32_t hang_seconds_of(const struct trial_workers *w) {
    enum { US_PER_SECOND = 1000000, ALLOWED_EVENTS = 100 * 1024 };
    uint32_t event_us = node_event_cost_us(w->simulator->cluster->impl);
    return HANG_SECONDS + ALLOWED_EVENTS * event_us / US_PER_SECOND;
}

static void spawn(struct trial_workers *w, struct worker *worker) {
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
        os_fail("socketpair");
        subprocess_fail();
    }
    *worker = (struct worker){.all = w,
                              .process = {.work = serve,
                                          .context = worker,
                                          .progress = &w->shared->progress[worker - w->workers],
                                          .hang_seconds = hang_seconds_of(w),
                                          .is_quiet = true},
                              .socket = ends[0],
                              .child_socket = ends[1],
                              .is_fresh = true};
    if (!supervisor_start(&worker->process)) subprocess_fail();
    close(ends[1]);
}

static void assign(struct trial_workers *w, struct worker *worker, struct slot *slot) {
    if (worker->process.state != SUBPROCESS_RUNNING) spawn(w, worker);
    worker->slot = slot;
    worker->process.progress->heartbeat++; /* Its idle time is not part of a hang. */
    slot->is_running = true;
    slot->trial->has_begun = slot->trial->has_ended = false;
    send_byte(worker->socket, (uint8_t)(slot - w->slots));
}

static struct signature failure_of(const struct subprocess *p, const struct cluster_place *place) {
    struct crash crash = p->progress->crash;
    if (p->state == SUBPROCESS_HUNG)
        return signature_of_death(SIGVTALRM, &(struct crash){0}, place);
    crash.exit_status = p->exit_status;
    /* The node may have overwritten the terminators. */
    crash.site[sizeof crash.site - 1] = crash.assertion[sizeof crash.assertion - 1] = 0;
    return signature_of_death(p->signal != 0 ? p->signal : CRASH_TRAP_EXITED, &crash, place);
}

/* The trial is repeated if its death may have another cause: a signal from outside, or what earlier
 * trials have left in the worker, which depends on the number of workers. */
static void handle_death(struct trial_workers *w, struct worker *worker) {
    struct slot *slot = worker->slot;
    struct trial *t = slot->trial;
    close(worker->socket);
    if (worker->process.state == SUBPROCESS_FAILED) subprocess_fail();
    worker->slot = NULL;
    slot->is_running = false;
    if (t->has_ended || slot->wanted == NULL) return;
    t->failure = failure_of(&worker->process, &t->place);
    t->events = t->steps = t->place.step;
    bool is_expected = t->has_begun && signature_matches(&t->failure, slot->wanted);
    bool is_doubtful =
        supervisor_was_killed_externally(&worker->process) ||
        (!worker->is_fresh && !is_expected && worker->process.state != SUBPROCESS_HUNG);
    if (is_doubtful && slot->repeats++ < CAMPAIGN_KILLS_MAX) assign(w, worker, slot);
}

/* A node may close the socket and live on, so its end does not prove a death. */
static void check_worker(struct trial_workers *w, struct worker *worker, bool is_readable) {
    uint8_t byte;
    if (is_readable && receive_byte(worker->socket, &byte)) {
        worker->slot->is_running = false;
        worker->slot = NULL;
        worker->is_fresh = false;
        return;
    }
    uint32_t pause_us = 0;
    if (is_readable) subprocess_backoff(&pause_us);
    if (subprocess_poll(&worker->process) != SUBPROCESS_RUNNING) handle_death(w, worker);
}

void trial_workers_wait(struct trial_workers *w) {
    enum { POLL_MS = 100 };
    struct pollfd sockets[TRIAL_WORKERS_MAX];
    for (uint32_t i = 0; i < w->count; i++)
        sockets[i] = (struct pollfd){.fd = w->workers[i].slot != NULL ? w->workers[i].socket : -1,
                                     .events = POLLIN};
    poll(sockets, w->count, POLL_MS);
    subprocess_beat(); /* A worker that hangs has a watchdog of its own. */
    for (uint32_t i = 0; i < w->count; i++)
        if (w->workers[i].slot != NULL) check_worker(w, &w->workers[i], sockets[i].revents != 0);
}

/* ---- slots ---- */

static struct worker *idle_worker(struct trial_workers *w) {
    for (uint32_t i = 0; i < w->count; i++)
        if (w->workers[i].slot == NULL) return &w->workers[i];
    return NULL;
}

struct trial *trial_workers_vacancy(struct trial_workers *w) {
    if (w->count > 0 && idle_worker(w) == NULL) return NULL;
    for (uint32_t i = 0; i < w->slot_count; i++)
        if (w->slots[i].wanted == NULL && !w->slots[i].is_running) return w->slots[i].trial;
    return NULL;
}

void trial_workers_start(struct trial_workers *w, struct trial *t, const struct signature *wanted) {
    struct slot *slot = &w->slots[t - w->shared->trials];
    *slot = (struct slot){.trial = t, .wanted = wanted};
    if (w->count == 0) execute_here(w->simulator, t, wanted);
    else assign(w, idle_worker(w), slot);
}

bool trial_workers_is_done(const struct trial_workers *w, const struct trial *t) {
    return !w->slots[t - w->shared->trials].is_running;
}

void trial_workers_release(struct trial_workers *w, struct trial *t) {
    w->slots[t - w->shared->trials].wanted = NULL;
    t->events_max = 0;
}

/* ---- memory ---- */

static struct trial_workers *create(struct simulator *s, uint32_t count, size_t data_size) {
    struct trial_workers *w = calloc(1, sizeof *w);
    if (w == NULL) shortage_exit("start the workers of the shrinker");
    w->simulator = s;
    w->count = count < TRIAL_WORKERS_MAX ? count : TRIAL_WORKERS_MAX;
    w->slot_count = w->count > 1 ? w->count * TRIAL_SLOTS_PER_WORKER : 1;
    w->data_size = data_size;
    w->shared_size = sizeof *w->shared + data_size * w->slot_count;
    w->shared = shared_memory_new(w->shared_size);
    if (w->shared == NULL) shortage_exit("start the workers of the shrinker");
    for (uint32_t i = 0; i < w->slot_count; i++) {
        w->slots[i].trial = &w->shared->trials[i];
        w->slots[i].trial->data = (char *)w->shared->data + data_size * i;
    }
    return w;
}

/* A worker sees only the memory that was mapped before it started, so there is room to spare. */
void trial_workers_reserve(struct trial_workers **w, struct simulator *s, uint32_t count,
                           size_t data_size) {
    enum { UNIT = 1 << 20 };
    if (*w != NULL && (*w)->data_size >= data_size && (*w)->simulator == s) return;
    trial_workers_free(*w);
    *w = create(s, count, (2 * data_size / UNIT + 1) * UNIT);
}

/* A worker exits by itself after its cancelled trial, and has then stopped every node and machine that
 * it started. One that does not is in a step that hangs. */
static void end_worker(struct worker *worker, double until) {
    uint32_t pause_us = 0;
    shutdown(worker->socket, SHUT_RDWR);
    while (subprocess_poll(&worker->process) == SUBPROCESS_RUNNING && clock_seconds() < until)
        subprocess_backoff(&pause_us);
    subprocess_kill(&worker->process);
    close(worker->socket);
}

void trial_workers_free(struct trial_workers *w) {
    const double patience_seconds = 1, until = clock_seconds() + patience_seconds;
    if (w == NULL) return;
    for (uint32_t i = 0; i < w->count; i++)
        if (w->workers[i].process.state == SUBPROCESS_RUNNING) end_worker(&w->workers[i], until);
    shared_memory_free(w->shared, w->shared_size);
    free(w);
}
