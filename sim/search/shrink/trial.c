/* trial.c - keeps the workers busy, and decides on their results in order. */
#include "trial.h"

#include <signal.h>
#include <string.h>

#include "base/common/limit.h"
#include "base/os/clock.h"
#include "node/catalog/node_cost.h"

/* ---- work ---- */

void trials_count(struct trials *t, uint64_t steps) {
    /* Starting and stopping a cluster takes about as long as so many steps. */
    enum { START_STEPS = 40, SERVER_START_STEPS = 600 };
    const struct node_impl *impl = t->simulator->cluster->impl;
    steps += node_requires(impl, HOST_SETUP_PHASE) ? SERVER_START_STEPS : START_STEPS;
    t->replays++;
    t->work += steps * node_event_cost_us(impl);
    if (t->progress != NULL) t->progress(t->context);
}

/* A worker that has died must be replaced. */
static void count_trial(struct trials *t, const struct trial *trial) {
    enum { DEATH_US = 3000, HANG_US = 3000000 };
    int signal_number = trial->failure.signal_number;
    if (signal_number == SIGVTALRM) t->work += HANG_US;
    else if (signal_number != 0 && t->worker_count > 0) t->work += DEATH_US;
    trials_count(t, trial->steps);
}

bool trials_are_over(const struct trials *t) {
    if (t->is_ending) return false;
    if (t->has_given_up) return true;
    return (t->work_max > 0 && t->work >= t->work_max) || (t->stops != NULL && *t->stops) ||
           (t->until > 0 && clock_seconds() > t->until);
}

/* ---- rejected candidates ---- */

static uint64_t *place_of(struct trials *t, uint64_t hash) {
    size_t i = hash % TRIAL_REJECTED_MAX;
    while (t->rejected[i] != 0 && t->rejected[i] != hash) i = (i + 1) % TRIAL_REJECTED_MAX;
    return &t->rejected[i];
}

/* Nothing is evicted, because a candidate is looked up both ahead of time and in its turn. */
static void reject(struct trials *t, uint64_t hash) {
    if (t->rejected_count == (size_t)TRIAL_REJECTED_MAX / 4 * 3) return;
    *place_of(t, hash) = hash;
    t->rejected_count++;
}

void trials_forget(struct trials *t) {
    if (t->rejected_count > 0) memset(t->rejected, 0, sizeof t->rejected);
    t->rejected_count = 0;
}

/* ---- the search ---- */

/* The candidates that have started, and are not decided yet. */
struct window {
    struct started {
        struct trial *trial;
        size_t index;
        uint64_t hash;
    } items[TRIAL_SLOTS_MAX];
    size_t count;
};

/* A candidate that runs much longer than the best one has usually fallen into a storm of messages.
 * The slack lets a short scenario trade its statements for an election or a `settle`. */
static uint64_t events_max_of(const struct trial_series *s) {
    enum { FACTOR = 2, SLACK = 1000 };
    return s->events == 0 ? UINT64_MAX : FACTOR * s->events + SLACK;
}

static void start(struct trials *t, const struct trial_series *s, size_t index, struct trial *trial,
                  struct window *w) {
    trial->events_max = events_max_of(s);
    trial->skips_liveness = false;
    uint64_t hash = s->prepare(s->context, index, trial);
    if (hash == 0 || *place_of(t, hash) != 0) return;
    trial->run = s->run;
    trial->screens_stalls = t->simulator->screens_stalls;
    w->items[w->count++] = (struct started){trial, index, hash};
    trial_workers_start(t->workers, trial, s->wanted);
}

/* A node fails over a limit of its files as over any other error. All other limits of raftsim leave
 * a run undecided, or have a signature of their own. */
static bool is_at_file_limit(const struct signature *f) {
    return strstr(f->sentence, LIMIT_WORDS) != NULL;
}

static bool is_accepted(struct trials *t, const struct trial_series *s, const struct started *c) {
    if (*place_of(t, c->hash) != 0) return false; /* An equal candidate was in the window. */
    bool is_wanted = signature_matches(&c->trial->failure, s->wanted) &&
                     (!is_at_file_limit(&c->trial->failure) || is_at_file_limit(s->wanted));
    bool is_best = is_wanted && s->accept(s->context, c->trial);
    if (!is_best) reject(t, c->hash);
    count_trial(t, c->trial);
    return is_best;
}

size_t trials_search(struct trials *t, const struct trial_series *s, size_t first, size_t end) {
    struct window w = {0};
    size_t next = first, accepted = end;
    if (trials_are_over(t)) return end;
    trial_workers_reserve(&t->workers, t->simulator, t->worker_count, s->data_size);
    while (accepted == end && (next < end || w.count > 0) && !trials_are_over(t)) {
        struct started oldest = w.items[0];
        if (w.count > 0 && trial_workers_is_done(t->workers, oldest.trial)) {
            if (is_accepted(t, s, &oldest)) accepted = oldest.index;
            trial_workers_release(t->workers, oldest.trial);
            memmove(w.items, w.items + 1, --w.count * sizeof w.items[0]);
            continue;
        }
        struct trial *trial = next < end ? trial_workers_vacancy(t->workers) : NULL;
        if (trial != NULL) start(t, s, next++, trial, &w);
        else trial_workers_wait(t->workers);
    }
    for (size_t i = 0; i < w.count; i++) trial_workers_release(t->workers, w.items[i].trial);
    return accepted;
}

void trials_close(struct trials *t) {
    trial_workers_free(t->workers);
    t->workers = NULL;
}
