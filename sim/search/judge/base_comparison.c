/* base_comparison.c - alternates batches of seeds with the examination of the signatures that look new. */
#include "base_comparison.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "node/catalog/node_facts.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "search/campaign/job.h"
#include "search/compare/base_replay.h"
#include "search/compare/base_search.h"
#include "search/compare/benchmark_notices.h"
#include "search/triage/benchmark_file.h"
#include "search/triage/outcome_text.h"
#include "search/triage/repro_command.h"

struct comparer {
    struct triage *findings;
    struct paired_campaign *paired;
    const struct campaign_watcher *outer;
    uint64_t nondeterministic; /* The findings of that kind that were shown. */
    /* The work of the examinations, as in trial.h. Stalls shrink slowly, and must not use up the budget of
     * the findings about safety. */
    uint64_t safety_work, other_work;
    struct finding *
        *examples; /* By row: each waits for the verdict on its signature, or is nullptr. */
    size_t example_count;
    bool has_failed; /* An error has ended the examination. */
};

static bool has_ended(const struct comparer *c) {
    const struct triage *s = c->findings;
    if (c->has_failed || interrupt_signal) return true;
    return s->verdict->code != EXIT_PASSED && !s->options->campaign.keep_going;
}

/* ---- the budget ---- */

/* Once an examination has begun, its seed is shrunk as in any campaign. As long as the job passes, a signature that could
 * fail it by its counts does not depend on the budget. */
static bool can_afford(const struct comparer *c, const struct decision_evidence *e) {
    const bool passes = c->findings->verdict->code == EXIT_PASSED;
    if (e->is_hang || e->gain == GAIN_DOUBLE || (passes && e->is_about_safety && !e->is_in_base))
        return true;
    return e->is_about_safety ? c->safety_work < 2 * SHRINK_BUDGET : c->other_work < SHRINK_BUDGET;
}

static void count_work(struct comparer *c, const struct compared *row, uint64_t work) {
    if (differential_evidence(&c->paired->differential, row).is_about_safety)
        c->safety_work += work;
    else c->other_work += work;
}

/* Besides the shrinker's replays, the seed has run to its verdict, to be saved, and twice for its recording. */
static void count_examination(struct comparer *c, const struct compared *row,
                              const struct finding *f) {
    const uint32_t step_us = node_facts(c->paired->campaign->impl)->event_cost_us;
    count_work(c, row, 4 * f->outcome.result.steps * step_us);
    if (f->shrunk.state != nullptr) count_work(c, row, f->shrunk.state->work);
}

/* ---- examples ---- */

/* Shrinks the seed's finding, with the node's options unchanged. Returns nullptr if the run passes, or is interrupted. */
static struct finding *new_example(struct triage *s, const struct occurrence *o) {
    const struct shrink_effort effort = {.budget = SHRINK_BUDGET, .keeps_options = true};
    struct finding *f = exit_if_null(malloc(sizeof *f));
    if (seed_findings_examine(s, o->seed, &o->ignored, effort, f)) return f;
    free(f);
    return nullptr;
}

static void free_example(struct finding *f) {
    if (f != nullptr) finding_free(f);
    free(f);
}

/* ---- examining a seed ---- */

static void fail_comparison(struct comparer *c, const char *operation) {
    c->has_failed = true;
    if (interrupt_signal) return;
    os_error_print("%s", operation);
    c->findings->verdict->code = exit_code_worse(c->findings->verdict->code, EXIT_INTERNAL);
}

static struct base_replay_result replay_on_base(struct comparer *c, const struct finding *e) {
    struct base_replay_result result = {.outcome = BASE_UNTESTED};
    static struct scenario_errors errors;
    const char *text = e->shrunk.text;
    struct scenario scenario;
    if (text != nullptr && scenario_parse(text, strlen(text), &scenario, &errors)) {
        const struct base_replay replay = {
            .base = c->paired->base_campaign, .scenario = &scenario, .outcome = &e->outcome};
        if (!base_replay_run(&replay, &result)) fail_comparison(c, "replay a scenario on the base");
        scenario_free(&scenario);
    }
    return result;
}

/* Adds the result to the row's outcomes. */
static enum base_answer ask_base(struct comparer *c, struct compared *row,
                                 const struct finding *e) {
    const struct base_replay_result result = replay_on_base(c, e);
    count_work(c, row, result.steps * node_facts(c->paired->base_campaign->impl)->event_cost_us);
    if (!c->has_failed) row->outcomes[result.outcome]++;
    return result.answer;
}

static char *copy(const char *text) {
    return text != nullptr ? exit_if_null(strdup(text)) : nullptr;
}

static struct finding *example_of(const struct comparer *c, size_t row) {
    return row < c->example_count ? c->examples[row] : nullptr;
}

/* Discards the row's previous example, and takes this one, which may be nullptr. */
static void set_example(struct comparer *c, size_t index, struct finding *e,
                        enum base_answer answer) {
    const struct differential *d = &c->paired->differential;
    struct compared *row = &d->rows[index];
    c->examples = (struct finding **)exit_if_null(
        realloc((void *)c->examples, d->count * sizeof(struct finding *)));
    while (c->example_count < d->count) c->examples[c->example_count++] = nullptr;
    free_example(c->examples[index]);
    c->examples[index] = e;
    free(row->again);
    row->again = nullptr;
    row->answer = answer;
    if (e == nullptr) return;
    row->seed = e->outcome.seed;
    row->again = copy(e->again);
}

/* The repetition of a crash may have another site, and so another signature. Takes the example, and keeps it
 * if it is the best one of that signature. */
static void compare_example(struct comparer *c, struct occurrence *o, struct finding *e) {
    paired_campaign_correct(c->paired, o, &e->outcome);
    o->is_examined = true;
    struct compared *row = &c->paired->differential.rows[o->row];
    const bool counts = o->is_unmatched && !row->is_shown;
    const enum base_answer answer = counts ? ask_base(c, row, e) : ANSWER_NONE;
    if (counts && !c->has_failed && (example_of(c, o->row) == nullptr || answer > row->answer))
        set_example(c, o->row, e, answer);
    else free_example(e);
}

static void examine(struct comparer *c, struct occurrence *o) {
    struct triage *s = c->findings;
    progress_line_clear(&s->line);
    const struct compared *row = &c->paired->differential.rows[o->row];
    struct finding *e = new_example(s, o);
    if (e != nullptr) count_examination(c, row, e);
    if (interrupt_signal || s->verdict->code == EXIT_INTERNAL) {
        c->has_failed = true;
        if (e != nullptr) triage_save(s, e); /* It may be a new finding. */
    } else if (e == nullptr) {
        verdict_add(s->verdict, EXIT_NONDETERMINISTIC, "unrepeated",
                    "nondeterminism: seed %" PRIu64
                    " failed, and passed when it was run again; run the "
                    "campaign without --base to find the cause",
                    o->seed);
        paired_campaign_correct(c->paired, o, nullptr);
    } else if (e->outcome.kind == OUTCOME_NONDETERMINISTIC) {
        c->nondeterministic++;
        triage_report(s, e);
        paired_campaign_correct(c->paired, o, nullptr);
    } else {
        compare_example(c, o, e);
        return;
    }
    free_example(e);
}

/* ---- concluding a signature ---- */

static void search_base(struct comparer *c, struct compared *row) {
    bool is_found = false;
    uint64_t work = 0;
    const struct option_values options = paired_campaign_options(c->paired, row->seed);
    if (!base_search_run(c->paired->base_campaign, row->seed, &options, row->signature, &is_found,
                         &work))
        fail_comparison(c, "search the base");
    count_work(c, row, work);
    row->searches += !c->has_failed;
    row->search_hits += is_found;
}

/* A run continues past what it can ignore, so its finding may be a late symptom of an earlier violation
 * that the base lacks too. */
static void report_first_violation(struct comparer *c, size_t row) {
    static struct job_result result;
    const struct compared *rows = c->paired->differential.rows;
    const struct occurrence *first = c->paired->of_node.items;
    while (first->seed != rows[row].seed || !first->is_unmatched) first++;
    if (first->row == row) return;
    struct campaign campaign = *c->paired->campaign;
    campaign.ignored = first->ignored;
    const struct job job = job_of_seed(&campaign, first->seed, nullptr);
    if (!job_run(&job, &result) || !result.has_failed) return;
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    repro_command(&campaign, c->findings->options->program, first->seed, &t);
    verdict_add(c->findings->verdict, EXIT_PASSED, "first-violation",
                "before %s, seed %" PRIu64 " has %s at step %" PRIu64 ": %s; shrink it with: %s",
                rows[row].signature, first->seed, rows[first->row].signature,
                result.outcome.result.steps, outcome_describe(&result.outcome).message, command);
}

/* The search after a new warning passes over these. The base may have that warning too, from another bug. */
static struct known_list list_old_signatures(const struct differential *d, const char *warning) {
    struct known_list list = {0};
    const char **old = differential_base_signatures(d);
    for (const char **signature = old; *signature != nullptr; signature++) {
        if (strcmp(*signature, warning) == 0) continue;
        struct known_entry *entry = known_add(&list, *signature, "old");
        if (entry == nullptr) break;
        entry->pattern = copy(*signature);
        entry->is_harmless = true;
    }
    free((void *)old);
    return list;
}

/* That search may still meet an old bug that is too rare for the campaign. */
static bool has_base_failure(void *context, const struct finding *later) {
    const enum base_outcome outcome = replay_on_base(context, later).outcome;
    return outcome == BASE_FAILS || outcome == BASE_FAILS_VARIED;
}

/* REQUIRES: the signature is new. It has then been examined, and has an example. */
static void show(struct comparer *c, size_t index) {
    const struct differential *d = &c->paired->differential;
    struct compared *row = &d->rows[index];
    progress_line_clear(&c->findings->line);
    row->decision = differential_decide(d, row);
    row->is_shown = true;
    struct finding *example = example_of(c, index);
    struct known_list old = list_old_signatures(d, row->signature);
    c->findings->old = &old;
    triage_report(c->findings, example);
    c->findings->old = nullptr;
    known_free(&old);
    /* The base has answered for the scenario of the warning, and not for the one that is shown. */
    if (example->is_listed) {
        row->scenario = copy(example->later_scenario);
        row->answer = ANSWER_NONE;
    }
    report_first_violation(c, index);
}

/* An old finding gets files only if a warning names them. */
static void save_and_free_examples(struct comparer *c) {
    const struct differential *d = &c->paired->differential;
    for (size_t i = 0; i < c->example_count; i++) {
        const struct decision decision = differential_decide(d, &d->rows[i]);
        if (decision.status == DIFF_OLD && !decision.warns) set_example(c, i, nullptr, ANSWER_NONE);
        struct finding *e = c->examples[i];
        if (e == nullptr) continue;
        if (!e->is_listed) triage_save(c->findings, e);
        if (!e->is_listed) d->rows[i].scenario = copy(e->scenario);
        free_example(e);
    }
    free((void *)c->examples);
}

/* ---- choosing the seeds to examine ---- */

/* While seeds remain, only a significant gain or a hang is worth an examination. */
static bool wants_scenario(const struct comparer *c, const struct compared *row) {
    const struct differential *d = &c->paired->differential;
    const struct decision_evidence e = differential_evidence(d, row);
    if (d->has_more_seeds && e.gain < GAIN_SIGNIFICANT && !(e.is_hang && !e.is_in_base))
        return false;
    return !row->is_shown && decision_need(&e) == NEEDS_SCENARIO && can_afford(c, &e);
}

/* Returns a seed of those by which the row is judged, or nullptr if all are examined. */
static struct occurrence *next_seed(const struct comparer *c, size_t index) {
    const struct differential *d = &c->paired->differential;
    const struct compared *row = &d->rows[index];
    const bool needs_defaults = differential_judged_seeds(d, row) == &row->defaults;
    for (size_t i = 0; i < c->paired->of_node.count; i++) {
        struct occurrence *o = &c->paired->of_node.items[i];
        if (o->row != index || !o->is_unmatched || o->is_examined) continue;
        if (o->has_default_options || !needs_defaults) return o;
    }
    return nullptr;
}

/* Of the signatures with a small gain, each gets a scenario before any gets another. The signature with the most
 * seeds comes first, because the others often follow from its bug. */
static bool precedes(const struct differential *d, const struct compared *a,
                     const struct compared *b) {
    const struct decision_evidence x = differential_evidence(d, a), y = differential_evidence(d, b);
    if (x.gain != y.gain) return x.gain > y.gain;
    if (x.gain == GAIN_SOME && differential_is_examined(a) != differential_is_examined(b))
        return differential_is_examined(b);
    return x.gained_seeds > y.gained_seeds;
}

static struct occurrence *next_to_examine(const struct comparer *c) {
    const struct differential *d = &c->paired->differential;
    struct occurrence *best = nullptr;
    for (size_t i = 0; i < d->count; i++) {
        struct occurrence *o = wants_scenario(c, &d->rows[i]) ? next_seed(c, i) : nullptr;
        if (o != nullptr && (best == nullptr || precedes(d, &d->rows[i], &d->rows[best->row])))
            best = o;
    }
    return best;
}

/* A signature may also become new through the counts of later seeds. Returns false if none is ready. */
static bool conclude_next(struct comparer *c) {
    const struct differential *d = &c->paired->differential;
    for (size_t i = 0; i < d->count; i++) {
        struct compared *row = &d->rows[i];
        const struct decision_evidence e = differential_evidence(d, row);
        if (row->is_shown) continue;
        if (decision_need(&e) == NEEDS_SEARCH) search_base(c, row);
        else if (decision_make(&e).status == DIFF_NEW) show(c, i);
        else continue;
        return true;
    }
    return false;
}

static void examine_all(struct comparer *c) {
    while (!has_ended(c)) {
        if (conclude_next(c)) continue;
        struct occurrence *o = next_to_examine(c);
        if (o == nullptr) return;
        examine(c, o);
    }
}

/* ---- the recovery benchmarks ---- */

/* The figures of a nondeterministic node mean nothing, and one that hangs could do so in each benchmark. */
static bool wants_benchmarks(const struct comparer *c) {
    if (!has_ended(c)) return true;
    return !c->has_failed && !interrupt_signal &&
           c->findings->verdict->code != EXIT_NONDETERMINISTIC &&
           !differential_has_new_hang(&c->paired->differential);
}

static void compare_benchmarks(struct comparer *c) {
    struct triage *s = c->findings;
    struct paired_campaign *paired = c->paired;
    struct benchmark_pairs *pairs = &paired->differential.benchmarks;
    if (!s->options->is_quiet && progress_line_is_due(&s->line))
        progress_line_show(&s->line, "running the recovery benchmarks");
    const char **old = differential_base_signatures(&paired->differential);
    if (!benchmark_pairs_run(paired->campaign, paired->base_campaign, paired->seeds, has_ended(c),
                             old, pairs))
        fail_comparison(c, "run the recovery benchmarks");
    free((void *)old);
    for (size_t i = 0; i < pairs->count; i++) {
        struct benchmark_pair *p = &pairs->items[i];
        if (p->is_worse || p->crash != nullptr)
            p->again = benchmark_save(s->options, &(struct benchmark_choice){p->index, p->seed}, 1,
                                      p->is_checked);
    }
    if (pairs->count > 0) benchmark_add_selection(paired->campaign->impl, s->verdict);
}

/* ---- batches ---- */

static void on_finding(void *context, const struct campaign *campaign,
                       const struct outcome *outcome, const struct outcome_origin *origin) {
    struct comparer *c = context;
    if (has_ended(c)) return;
    c->nondeterministic++;
    seed_findings_take(c->findings, campaign, outcome, origin);
}

static void on_pair_killed(void *context, uint64_t seed, int signal_number) {
    const struct campaign_watcher *w = ((const struct comparer *)context)->outer;
    w->killed(w->context, seed, signal_number);
}

static void on_pair_progress(void *context, const struct campaign *campaign,
                             const struct tally *tally, double seconds) {
    const struct comparer *c = context;
    struct progress_line *line = &c->findings->line;
    uint64_t done = c->paired->seeds;
    (void)seconds;
    if (c->findings->options->is_quiet || !progress_line_is_due(line)) return;
    if (campaign->picks == nullptr)
        progress_line_show(line, "%" PRIu64 " seeds", done + tally->runs);
    else
        progress_line_show(line, "the base has run %" PRIu64 " of %" PRIu64 " seeds", tally->runs,
                           campaign_seeds(campaign));
}

/* Batches double, so that a frequent bug is reported soon, and workers are seldom restarted. No run is
 * cut off, so a batch must fit into the time that is left. Returns 0 if none does. */
static uint64_t batch_seeds(const struct paired_campaign *v, double seconds) {
    constexpr int FIRST_SEEDS = 128;
    constexpr int FIRST_TIMED_SEEDS = 8;
    const double limit = v->campaign->seconds;
    if (v->seeds == campaign_seeds(v->campaign)) return 0;
    if (v->seeds == 0) return limit > 0 ? FIRST_TIMED_SEEDS : FIRST_SEEDS;
    if (limit == 0 || 2 * seconds < limit) return v->seeds;
    if (seconds >= limit) return 0;
    const uint64_t fit = (uint64_t)((double)v->seeds * (limit - seconds) / seconds);
    return fit >= FIRST_TIMED_SEEDS ? fit : 0;
}

void base_comparison_run(struct triage *s, const struct node_impl *base_node,
                         const struct campaign_watcher *watcher, struct paired_campaign *out) {
    const struct common_options *o = s->options;
    struct campaign base = o->campaign;
    campaign_set_node(&base, base_node);
    struct comparer c = {.findings = s, .paired = out, .outer = watcher};
    s->is_old = has_base_failure;
    s->context = &c;
    const struct campaign_watcher inner = {.failed = on_finding,
                                           .killed = on_pair_killed,
                                           .progress = on_pair_progress,
                                           .context = &c,
                                           .begins_with_trial = watcher->begins_with_trial};
    *out = (struct paired_campaign){.campaign = &o->campaign,
                                    .base_campaign = &base,
                                    .watcher = &inner,
                                    .differential = {.base = copy(base_node->name),
                                                     .build = copy(node_build_id(base_node)),
                                                     .has_more_seeds = true},
                                    .result.seed_last = o->campaign.first};
    const double start = clock_seconds();
    bool is_complete = true;
    for (uint64_t seeds; is_complete && !has_ended(&c) &&
                         (seeds = batch_seeds(out, clock_seconds() - start)) > 0;) {
        is_complete = paired_campaign_run(out, seeds);
        const bool is_last = out->seeds == campaign_seeds(&o->campaign);
        if (is_complete && !is_last && !o->campaign.keep_going) examine_all(&c);
    }
    if (is_complete && !has_ended(&c)) {
        out->differential.has_more_seeds = false;
        examine_all(&c);
    }
    save_and_free_examples(&c);
    if (is_complete && wants_benchmarks(&c)) compare_benchmarks(&c);
    out->result.is_interrupted = interrupt_is_external();
    out->result.findings = s->count;
    differential_conclude(&out->differential, c.nondeterministic, &out->result);
    out->base_campaign = nullptr;
    out->watcher = nullptr;
    s->is_old = nullptr;
    s->context = nullptr;
}
