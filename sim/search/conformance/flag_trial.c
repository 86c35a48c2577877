/* flag_trial.c - runs a redeclared node, and lists what fails. */
#include "flag_trial.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/os/interrupt.h"
#include "node/catalog/node_redeclared.h"
#include "node_suite.h"
#include "search/campaign/known.h"

static void add_finding(struct flag_trial *t, const char *signature, uint64_t seed) {
    if (!known_has_signature(t->setup->campaign->known, signature))
        finding_table_add(&t->findings, signature, seed);
}

static void on_finding(void *context, const struct campaign *c, const struct outcome *outcome,
                       const struct outcome_origin *origin) {
    struct flag_trial *t = context;
    char signature[OUTCOME_SIGNATURE_MAX];
    (void)c, (void)origin;
    t->flawed_runs += outcome->ignored.count == 0;  /* Otherwise on_ignored() counts it. */
    if (outcome->kind == OUTCOME_UNDECIDED) return; /* It says nothing about a flag. */
    outcome_signature(outcome, signature);
    add_finding(t, signature, outcome->seed);
}

static void on_ignored(void *context, uint64_t seed, const struct ignored *ignored) {
    struct flag_trial *t = context;
    t->flawed_runs++;
    for (uint32_t i = 0; i < ignored->count; i++) {
        char signature[OUTCOME_SIGNATURE_MAX];
        struct text text = text_begin(signature, sizeof signature);
        ignored_add_signature(&text, ignored->items[i]);
        add_finding(t, signature, seed);
    }
}

static void show_progress(const struct flag_trial *t, const char *unit, uint64_t done,
                          uint64_t all) {
    char line[200];
    snprintf(line, sizeof line, "%s: %" PRIu64 " of %" PRIu64 " %s", t->purpose, done, all, unit);
    t->setup->progress(t->setup->context, line);
}

static void on_progress(void *context, const struct campaign *c, const struct tally *tally,
                        double seconds) {
    const struct flag_trial *t = context;
    (void)c, (void)seconds;
    show_progress(t, "seeds", t->tally.runs + tally->runs, t->seeds);
}

bool flag_trial_has_seeds_left(const struct flag_trial *t) { return t->tally.runs < t->seeds; }

bool flag_trial_run_seeds(struct flag_trial *t) {
    constexpr int FIRST_SEEDS = 4;
    struct campaign c = *t->setup->campaign;
    struct campaign_result result;
    uint64_t count = t->tally.runs > FIRST_SEEDS ? t->tally.runs : FIRST_SEEDS;
    if (count > t->seeds - t->tally.runs) count = t->seeds - t->tally.runs;
    campaign_set_node(&c, node_redeclare(c.impl, t->flags));
    c.first += t->skipped + t->tally.runs;
    c.last = c.first + count - 1;
    c.lists_signatures = c.keep_going = true;
    c.undecided_percent = 100; /* A run that ends at a limit of raftsim has not failed. */
    const struct campaign_watcher watcher = {
        .failed = on_finding, .ignored = on_ignored, .progress = on_progress, .context = t};
    campaign_run(&c, &watcher, &result);
    tally_merge(&t->tally, &result.tally);
    if (result.is_failed) os_error = result.error;
    return !result.is_failed && !interrupt_signal;
}

static bool note_test(void *context, struct node_test *test) {
    struct flag_trial *t = context;
    uint64_t number = 0, count = 0;
    while (node_suite[count].name != nullptr) count++;
    while (node_suite[number].name != test->name) number++;
    const struct job_result *r = &test->result;
    const bool is_known =
        r->has_finding && known_find(t->setup->campaign->known, &r->outcome) != nullptr;
    struct finding_row *row = test->verdict == NODE_TEST_FAILED && !is_known
                                  ? finding_table_add(&t->tests, test->description, number)
                                  : nullptr;
    if (row != nullptr)
        row->kind = test->difference != nullptr ? OUTCOME_NONDETERMINISTIC : r->outcome.kind;
    show_progress(t, "tests", number + 1, count);
    return true;
}

bool flag_trial_run_tests(struct flag_trial *t, uint64_t number) {
    constexpr int TESTS_MAX = 64;
    struct embedded_text sources[TESTS_MAX + 1] = {0};
    const struct subject node = {.impl = node_redeclare(t->setup->campaign->impl, t->flags),
                                 .observe = t->setup->observe,
                                 .ignored = &t->setup->campaign->ignored,
                                 .must_be_tested = true};
    for (uint64_t i = 0, count = 0; node_suite[i].name != nullptr; i++) {
        const char *name = node_suite[i].name;
        if (number != FLAG_TRIAL_ALL_TESTS && number != i) continue;
        if (strcmp(name, "memory") == 0 || strcmp(name, "determinism") == 0) continue;
        assert(count < TESTS_MAX);
        sources[count++] = node_suite[i];
    }
    return node_tests_run(sources, &node, t->setup->campaign, note_test, t);
}

void flag_trial_free(struct flag_trial *t) {
    finding_table_free(&t->findings);
    finding_table_free(&t->tests);
}
