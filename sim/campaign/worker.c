/* worker.c - runs the seeds of a chunk and records the results in shared memory. */
#include "worker.h"

#include <assert.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#include "gcov.h"
#include "known.h"

bool worker_stops_at(const struct campaign *campaign, const struct finding *finding) {
    return !campaign->keep_going && known_find(campaign->known, finding) == NULL;
}

/* ---- in the worker ---- */

static void run_seed(const struct campaign *campaign, struct simulator *s, uint64_t seed,
                     struct finding *out) {
    struct choices choices;
    struct cluster_config config;
    campaign_draw(campaign, seed, NULL, &config, &choices);
    run_execute(s, &config, &choices, &out->result);
    out->seed = seed;
    out->nodes = config.nodes;
    checks_stop_machines(s->checks); /* The parent kills this process after its last run. */
}

/* The second run must produce the same sequence of digests as the first. */
static bool differs_when_repeated(const struct campaign *campaign, struct simulator *s,
                                  struct finding *finding) {
    struct finding again = {0};
    s->watch->is_repeat = true;
    subprocess_set_quiet(true);
    run_seed(campaign, s, finding->seed, &again);
    subprocess_set_quiet(false);
    s->watch->is_repeat = false;
    if (again.result.digest == finding->result.digest && !s->watch->has_difference) return false;
    finding->kind = FINDING_NONDETERMINISTIC;
    uint64_t step = s->watch->has_difference ? s->watch->step : again.result.steps;
    snprintf(finding->result.reason, sizeof finding->result.reason,
             "two runs differ from step %llu on", (unsigned long long)step);
    return true;
}

/* `sequences` observes the runs; it may be NULL. */
static void run_chunk(const struct campaign *campaign, struct simulator *s,
                      struct sequence_watch *sequences, struct worker_slot *slot) {
    struct chunk *chunk = &slot->chunk;
    for (uint64_t seed = chunk->first;; seed += campaign->shards) {
        slot->seed = seed;
        slot->progress.heartbeat++;
        struct finding *finding = &chunk->findings[chunk->finding_count];
        *finding = (struct finding){0};
        if (sequences != NULL) sequence_watch_begin(sequences);
        run_seed(campaign, s, seed, finding);
        if (sequences != NULL)
            tally_add_sequences(&chunk->tally, sequences->completions, sequences->most);
        bool is_found = finding_classify(finding);
        tally_add_run(&chunk->tally, &finding->result, is_found);
        if (campaign->check_determinism && differs_when_repeated(campaign, s, finding)) {
            chunk->tally.failures += !is_found;
            is_found = true;
        }
        chunk->finding_count += is_found;
        if (seed == chunk->last || (is_found && worker_stops_at(campaign, finding))) break;
    }
    chunk->is_done = true;
}

struct worker_arguments {
    const struct worker *worker;
    int parent_socket, socket;
};

static void serve(void *context) {
    static struct run_watch watch;
    static struct sequence_watch sequences;
    const struct worker_arguments *a = context;
    const struct campaign *campaign = a->worker->campaign;
    struct worker_slot *slot = a->worker->slot;
    close(a->parent_socket);
    struct simulator s;
    supervisor_simulator_new(&s, campaign->impl, campaign->enabled, &slot->place);
    s.watch = campaign->check_determinism ? &watch : NULL;
    if (campaign->has_sequences) s.cluster->observer = &sequences.observer;
    char byte;
    while (read(a->socket, &byte, 1) == 1) {
        run_chunk(campaign, &s, campaign->has_sequences ? &sequences : NULL, slot);
        gcov_flush(); /* The parent may kill this process as soon as it has the reply. */
        if (write(a->socket, &byte, 1) != 1) break;
    }
    simulator_free(&s);
}

/* ---- in the parent ---- */

bool worker_start(struct worker *w) {
    int ends[2];
    assert(!w->is_started);
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return os_fail("socketpair");
    struct worker_arguments arguments = {.worker = w, .parent_socket = ends[0], .socket = ends[1]};
    w->slot->place = (struct cluster_place){0};
    w->process = (struct subprocess){.work = serve,
                                     .context = &arguments,
                                     .progress = &w->slot->progress,
                                     .hang_seconds = w->campaign->hang_seconds};
    w->socket = ends[0];
    w->is_started = supervisor_start(&w->process);
    if (!w->is_started) close(ends[0]);
    close(ends[1]);
    return w->is_started;
}

void worker_send_chunk(struct worker *w) {
    assert(!w->is_busy);
    w->is_busy = true;
    w->slot->chunk.is_done = false;
    w->slot->seed = w->slot->chunk.first;
    w->slot->progress.heartbeat++;        /* Idle time does not count toward a hang. */
    send(w->socket, "", 1, MSG_NOSIGNAL); /* If the worker is gone, the next read detects it. */
}

void worker_stop(struct worker *w) {
    subprocess_kill(&w->process);
    if (w->is_started) close(w->socket);
    w->is_started = w->is_busy = false;
}
