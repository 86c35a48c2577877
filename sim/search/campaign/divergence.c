/* divergence.c - chooses the trials, and draws the conclusions from them. */
#include "divergence.h"

#include <string.h>

#include "base/os/clock.h"

enum {
    /* If the node has two equally likely outcomes, 8 runs all agree in one diagnosis of 128. */
    FRESH_RUNS = 8,
    FRESH_RUNS_MIN = 3, /* Slow nodes get only these, so that time is left for the earlier seeds. */
    CONFIRMATIONS = 3
};

struct investigation {
    const struct diagnosis_input *input;
    struct diagnosis *out;
    const struct run_end
        *failure;    /* nullptr: both runs passed, so their difference is the finding. */
    bool needs_step; /* A trial must also fail in the same step. */
    double start_time;
    uint32_t exact_matches; /* The fresh runs that reproduced the finding exactly. */
};

static const struct seed_list no_seeds;

/* ---- one trial ---- */

static bool has_spent(const struct investigation *v, double share) {
    return clock_seconds() > v->start_time + share * v->input->seconds;
}

static bool run_trial(struct investigation *v, const struct seed_list *after, bool is_traced,
                      struct trial_result *out) {
    const struct trial_request request = {after, is_traced, v->start_time + v->input->seconds};
    if (!v->out->is_cut_short)
        v->out->is_cut_short = !v->input->run_trial(v->input->context, &request, out);
    return !v->out->is_cut_short;
}

static bool is_failure(const struct investigation *v, const struct run_end *end, bool is_exact) {
    return strcmp(end->signature, v->failure->signature) == 0 &&
           (!is_exact || !v->needs_step || end->steps == v->failure->steps);
}

/* If a trial runs the seed twice, its finding is that of the first run that fails. The second run
 * therefore counts only if the first has passed. */
static bool reproduces(const struct investigation *v, const struct trial_result *t, bool is_exact) {
    if (!t->has_run) return false;
    if (v->failure == nullptr) return !run_end_equals(&t->first, &t->second);
    return is_failure(v, t->first.signature[0] != 0 ? &t->first : &t->second, is_exact);
}

/* ---- the seed alone ---- */

static void note_difference(struct diagnosis *d, const struct trial_result *t) {
    if (t->difference_step != 0 &&
        (d->difference_step == 0 || t->difference_step < d->difference_step))
        d->difference_step = t->difference_step;
}

static void run_fresh(struct investigation *v) {
    struct diagnosis *d = v->out;
    struct trial_result t;
    while (d->fresh_runs < (has_spent(v, 0.25) ? FRESH_RUNS_MIN : FRESH_RUNS) &&
           run_trial(v, &no_seeds, false, &t)) {
        if (d->fresh_runs++ == 0) d->fresh = t.first;
        d->do_fresh_runs_differ |= !run_end_equals(&d->fresh, &t.first);
        d->fresh_matches += reproduces(v, &t, false);
        v->exact_matches += reproduces(v, &t, true);
        note_difference(d, &t);
    }
    d->trials = d->fresh_runs;
    d->reproductions = d->fresh_matches;
}

/* The fresh runs agree with the campaign's run, so it is the repetition that deviates. The
 * repetition differs from them only in being traced. If traced trials end as it did, tracing is the
 * cause; otherwise the node depends on chance. */
static void try_tracing(struct investigation *v) {
    struct trial_result t;
    for (int i = 0; i < CONFIRMATIONS; i++) {
        if (!run_trial(v, &no_seeds, true, &t)) return;
        if (run_end_equals(&t.first, &v->input->divergence->second)) continue;
        v->out->cause = CAUSE_PROCESS;
        return;
    }
    v->out->cause = CAUSE_TRACING;
    v->out->is_reliable = true;
}

/* ---- earlier seeds ---- */

/* Keeps the seeds if the finding comes back after them. */
static bool try_seeds(struct investigation *v, struct seed_list seeds) {
    struct trial_result t;
    if (!run_trial(v, &seeds, false, &t) || !reproduces(v, &t, true)) return false;
    v->out->after = seeds;
    return true;
}

/* Tries ever longer suffixes of the earlier seeds. A short one is often enough: if the cause is a
 * lazy initialisation, any one earlier run will do. */
static bool find_suffix(struct investigation *v) {
    constexpr int GROWTH =
        4; /* All shorter suffixes together cost little more than the whole list. */
    const struct seed_list *earlier = v->input->earlier;
    const uint64_t count = seed_list_count(earlier);
    for (uint64_t length = 1; length < count && !has_spent(v, 0.4); length *= GROWTH)
        if (try_seeds(v, seed_list_slice(earlier, count - length, count))) return true;
    return count > 0 && try_seeds(v, seed_list_slice(earlier, 0, count));
}

/* Removes seeds from one end of the list, in ever smaller pieces. */
static void trim(struct investigation *v, bool is_front) {
    const struct seed_list *after = &v->out->after;
    for (uint64_t piece = seed_list_count(after); piece > 1 && !has_spent(v, 0.5);) {
        uint64_t count = seed_list_count(after);
        piece = (piece + 1) / 2;
        if (piece >= count) continue;
        try_seeds(v, is_front ? seed_list_slice(after, piece, count)
                              : seed_list_slice(after, 0, count - piece));
    }
}

/* The seeds of a worker form many ranges. If only their number matters, a single range of the same
 * length gives a shorter command. */
static void join_ranges(struct investigation *v) {
    const struct seed_list *after = &v->out->after;
    if (after->range_count < 2 || has_spent(v, 0.5)) return;
    const struct seed_range range = {after->ranges[0].first, seed_list_count(after), 1};
    try_seeds(v, (struct seed_list){.range_count = 1, .ranges = {range}});
}

/* Runs the seed after those of d->after, until that way to reproduce the finding has been tried
 * CONFIRMATIONS times. */
static void confirm(struct investigation *v, bool is_exact) {
    struct diagnosis *d = v->out;
    struct trial_result t;
    while (d->trials < CONFIRMATIONS && run_trial(v, &d->after, false, &t)) {
        d->trials++;
        d->reproductions += reproduces(v, &t, is_exact);
        if (is_exact) note_difference(d, &t);
    }
}

static void choose_all_earlier_seeds(struct investigation *v) {
    v->out->after = *v->input->earlier;
    v->out->trials = v->out->reproductions = 0;
}

static void try_earlier_seeds(struct investigation *v) {
    struct diagnosis *d = v->out;
    if (!find_suffix(v)) {
        /* The seed alone may fail in the same way, though in another step. */
        d->is_reliable = d->fresh_matches == d->fresh_runs;
        if (d->is_reliable || seed_list_count(v->input->earlier) == 0) return;
        choose_all_earlier_seeds(v);
        d->trials = !d->is_cut_short;
        return;
    }
    trim(v, true);
    trim(v, false);
    join_ranges(v);
    d->trials = d->reproductions = 1;
    confirm(v, true);
    d->is_reliable = d->reproductions == d->trials;
    d->cause = d->is_reliable ? CAUSE_EARLIER_RUNS : CAUSE_PROCESS;
}

/* A node that depends on chance may depend on earlier runs as well. They are tried if no fresh run
 * has reproduced the finding. */
static void try_earlier_seeds_by_chance(struct investigation *v) {
    struct diagnosis *d = v->out;
    if (d->fresh_matches > 0 || seed_list_count(v->input->earlier) == 0) return;
    choose_all_earlier_seeds(v);
    confirm(v, false);
    if (d->reproductions > 0) return;
    d->after = no_seeds;
    d->trials = d->fresh_runs;
}

void divergence_diagnose(const struct diagnosis_input *input, struct diagnosis *out) {
    const struct divergence *divergence = input->divergence;
    struct investigation v = {.input = input, .out = out, .start_time = clock_seconds()};
    if (divergence->second.signature[0] != 0) v.failure = &divergence->second;
    if (divergence->first.signature[0] != 0) v.failure = &divergence->first;
    /* The step of a stall only says when the run was stopped, so it need not match. */
    v.needs_step = divergence->failure_kind != OUTCOME_STALLED;
    *out = (struct diagnosis){0};
    run_fresh(&v);
    if (out->do_fresh_runs_differ) {
        out->cause = CAUSE_PROCESS;
        try_earlier_seeds_by_chance(&v);
    } else if (out->is_cut_short) {
        if (out->fresh_matches == 0) choose_all_earlier_seeds(&v);
    } else if (v.exact_matches == 0) {
        try_earlier_seeds(&v);
    } else if (v.exact_matches < out->fresh_runs) {
        out->cause = CAUSE_PROCESS; /* The second runs of the trials differ. */
    } else if (divergence->is_in_one_process) {
        out->cause = CAUSE_EARLIER_RUNS;
        out->is_reliable = true;
    } else if (run_end_equals(&out->fresh, &divergence->second)) {
        out->is_reliable = true; /* Both runs failed alike, and differ only on the way there. */
    } else {
        try_tracing(&v);
    }
}
