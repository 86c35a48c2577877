/* test_divergence.c - the conclusions of a diagnosis, and its cost. A function stands for the node: it
 * decides whether a trial fails. */
#include "search/campaign/divergence.h"

#include <criterion/criterion.h>

#include "node/catalog/nodes.h"

static const struct run_end passed = {"", 100, 1}, failed = {"vote-once/second-vote", 50, 2};

static bool (*fails)(const struct trial_request *);
static uint32_t trials, trials_max = UINT32_MAX;

static bool run_trial(void *context, const struct trial_request *request,
                      struct trial_result *out) {
    (void)context;
    if (++trials > trials_max) return false;
    const struct run_end end = fails(request) ? failed : passed;
    *out = (struct trial_result){.has_run = true, .first = end, .second = end};
    return true;
}

/* The worker has run every other slice of 100 seeds. */
static struct diagnosis diagnose(bool (*node)(const struct trial_request *)) {
    const struct divergence divergence = {.is_found = true, .first = failed, .second = passed};
    struct seed_list earlier;
    struct diagnosis d;
    cr_assert(seed_list_parse("1..100,201..300,401..450", &earlier));
    fails = node;
    trials = 0;
    divergence_diagnose(&(struct diagnosis_input){&divergence, &earlier, 1e6, run_trial, nullptr},
                        &d);
    cr_expect_leq(trials, 35);
    return d;
}

static void expect(const struct diagnosis *d, enum divergence_cause cause, bool is_reliable,
                   const char *after) {
    char text[200];
    struct text t = text_begin(text, sizeof text);
    seed_list_print(&d->after, &t);
    cr_expect_eq(d->cause, cause);
    cr_expect_eq(d->is_reliable, is_reliable);
    cr_expect_str_eq(text, after);
}

static uint64_t count(const struct trial_request *r) { return seed_list_count(r->after); }

static bool has(const struct trial_request *r, uint64_t seed) {
    for (uint64_t i = 0; i < count(r); i++)
        if (seed_list_at(r->after, i) == seed) return true;
    return false;
}

static bool after_any_run(const struct trial_request *r) { return count(r) > 0; }
static bool after_seed_222(const struct trial_request *r) { return has(r, 222); }
static bool after_250_runs(const struct trial_request *r) { return count(r) >= 250; }
/* No range without a gap reproduces this one. */
static bool across_a_gap(const struct trial_request *r) {
    return has(r, 99) && has(r, 202) && !has(r, 101);
}

Test(divergence, reduces_the_earlier_seeds) {
    struct diagnosis d = diagnose(after_any_run);
    expect(&d, CAUSE_EARLIER_RUNS, true, "450");
    d = diagnose(after_seed_222);
    expect(&d, CAUSE_EARLIER_RUNS, true, "222");
    d = diagnose(after_250_runs);
    expect(&d, CAUSE_EARLIER_RUNS, true, "1..250");
    d = diagnose(across_a_gap);
    expect(&d, CAUSE_EARLIER_RUNS, true, "99..100,201..202");
}

static bool sometimes(const struct trial_request *r) { return count(r) == 0 && trials % 4 == 0; }
static bool once_by_luck(const struct trial_request *r) { return count(r) > 0 && trials == 9; }
static bool mostly(const struct trial_request *r) { return count(r) == 0; }

/* Goal: a command is never reliable if the node depends on chance, however well it has done. */
Test(divergence, does_not_trust_luck) {
    struct diagnosis d = diagnose(sometimes);
    expect(&d, CAUSE_PROCESS, false, "");
    cr_expect(d.trials == 8 && d.reproductions == 2);
    d = diagnose(once_by_luck);
    expect(&d, CAUSE_PROCESS, false, "450");
    cr_expect(d.trials == 3 && d.reproductions == 1);
    d = diagnose(mostly);
    expect(&d, CAUSE_PROCESS, false, "");
}

static bool never(const struct trial_request *r) { return r->is_traced && count(r) > 0; }
static bool untraced(const struct trial_request *r) { return !r->is_traced; }

Test(divergence, blames_tracing_only_if_trials_show_it) {
    struct diagnosis d = diagnose(untraced);
    expect(&d, CAUSE_TRACING, true, "");
    d = diagnose(never);
    expect(&d, CAUSE_UNKNOWN, false, "1..100,201..300,401..450");
    cr_expect(d.trials == 1 && d.reproductions == 0);
}

/* Goal: wherever the trials are cut short, a reliable command is one that reproduces the failure. */
Test(divergence, claims_nothing_untested_when_it_is_cut_short) {
    for (trials_max = 0; trials_max < 35; trials_max++) {
        struct diagnosis d = diagnose(after_seed_222);
        cr_expect(after_seed_222(&(struct trial_request){.after = &d.after}));
        cr_expect_eq(d.is_reliable, d.reproductions > 0);
        cr_expect_eq(d.cause, d.is_reliable ? CAUSE_EARLIER_RUNS : CAUSE_UNKNOWN);
    }
}
