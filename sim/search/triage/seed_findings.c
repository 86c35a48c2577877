/* seed_findings.c - turns the failed seeds of a campaign into findings. */
#include "seed_findings.h"

#include <inttypes.h>
#include <string.h>

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "known_policy.h"
#include "node/catalog/nodes.h"
#include "repro_command.h"
#include "search/campaign/job.h"
#include "search/campaign/known_rate.h"
#include "search/campaign/pattern.h"
#include "shrink_progress.h"

/* ---- one seed ---- */

/* The command that reproduces a seed must give the same test, and a campaign begins at seed 1 by default. */
static struct kept_origin origin_of_seed(const struct campaign *c, uint64_t seed) {
    const uint64_t count = c->first == c->last || seed < c->first ? seed : seed - c->first + 1;
    struct kept_origin origin = {.seeds = count == 0               ? 1
                                          : count < KEPT_SEEDS_MAX ? (uint32_t)count
                                                                   : KEPT_SEEDS_MAX};
    snprintf(origin.kind, sizeof origin.kind, "%s", profile_table[campaign_kind(c, seed)].name);
    char options[sizeof origin.options];
    struct text t = text_begin(options, sizeof options);
    repro_add_selection(c, &t);
    if (!t.is_cut)
        snprintf(origin.options, sizeof origin.options, "%s", options + strspn(options, " "));
    return origin;
}

static void begin_seed_finding(struct finding *f, const struct common_options *o,
                               const struct campaign *c, const struct outcome *outcome,
                               const struct outcome_origin *of_worker) {
    char command[OUTPUT_COMMAND_MAX];
    struct text with_paper = text_begin(command, sizeof command);
    finding_begin(f, o, c->impl, "");
    repetition_write_origin(c, outcome->seed, f->origin, sizeof f->origin);
    f->is_of_seed = true;
    f->is_of_trial = campaign_is_trial(c, outcome->seed);
    f->worker = of_worker;
    f->outcome = *outcome;
    f->profile = profile_table[campaign_kind(c, outcome->seed)].name;
    f->campaign = *c;
    f->campaign.ignored = outcome->ignored;
    f->run = repetition_input(&f->campaign, outcome->seed);
    f->run.reference = shrink_reference_for(c->impl);
    f->run.workers = o->shrink_workers;
    f->run.seed = outcome->seed;
    f->run.campaign = &f->campaign;
    f->run.origin = origin_of_seed(c, outcome->seed);
    shrink_input_expect(&f->run, outcome);
    repro_with_paper(&o->campaign, o->program, &with_paper);
    if (!with_paper.is_cut) finding_set(&f->with_paper, command);
}

void seed_findings_take(void *context, const struct campaign *c, const struct outcome *outcome,
                        const struct outcome_origin *of_worker) {
    static struct finding f;
    struct triage *t = context;
    begin_seed_finding(&f, t->options, c, outcome, of_worker);
    triage_take(t, &f);
    finding_free(&f);
}

bool seed_findings_examine(struct triage *t, uint64_t seed, const struct ignored *ignored,
                           struct shrink_effort effort, struct finding *out) {
    static const struct outcome_origin unknown;
    static struct job_result result;
    struct campaign c = t->options->campaign;
    c.ignored = *ignored;
    const double start = clock_seconds();
    const struct job job = job_of_seed(&c, seed, nullptr);
    const bool has_run = job_run(&job, &result);
    t->time_use.seconds[TIME_REPETITIONS] += clock_seconds() - start;
    if (!has_run || !result.has_failed) return false;
    result.outcome.seed = seed;
    begin_seed_finding(out, t->options, &c, &result.outcome, &unknown);
    out->run.keeps_options = effort.keeps_options;
    triage_repeat(t, out, true);
    struct shrink_input run = out->run;
    run.campaign = nullptr;
    run.budget = effort.budget;
    if (out->stem[0] != 0) triage_shrink(t, out, run);
    return true;
}

/* ---- the runs of a known finding ---- */

/* The finding gets the circumstances of its scenario. The campaign has counted its run as known, so an
 * error must explain the failure, as that of an exceeded rate does. */
static void report_other_cause(struct triage *t, const struct known_entry *entry,
                               struct finding *f) {
    f->outcome.result.circumstances = f->shrunk_circumstances;
    f->has_other_cause = true;
    triage_save(t, f);
    triage_report(t, f);
    if (!entry->is_excessive)
        verdict_add_other_cause(t->verdict, f->run.known, entry, &f->outcome, f->scenario);
}

struct examination {
    const uint64_t *other; /* The seed of a run with another cause, or nullptr. */
    bool has_shrunk_run;
};

/* Stops at the first run that has another cause. Without `scenarios`, the other runs leave no files. Otherwise it
 * gets the path of that run, or else of all. */
static struct examination shrink_known_runs(struct triage *t, const struct known_entry *entry,
                                            uint64_t work_max, struct text *scenarios) {
    static struct finding f;
    struct examination result = {0};
    uint64_t work = 0;
    for (uint32_t i = 0; i < entry->seed_count && work < work_max && result.other == nullptr; i++) {
        if (interrupt_signal) break;
        const struct ignored ignored =
            known_policy_ignored(&t->options->campaign, entry->seeds[i], entry);
        const struct shrink_effort effort = {.budget = work_max < SHRINK_BUDGET ? work_max - work
                                                                                : SHRINK_BUDGET};
        if (!seed_findings_examine(t, entry->seeds[i], &ignored, effort, &f)) continue;
        if (f.shrunk.state != nullptr) work += f.shrunk.state->work;
        result.has_shrunk_run |= f.shrunk_circumstances.involved != 0;
        if (known_has_other_cause(f.run.known, entry, outcome_run_end(&f.outcome, true).signature,
                                  &f.outcome.result.circumstances, &f.shrunk_circumstances)) {
            result.other = &entry->seeds[i];
            report_other_cause(t, entry, &f);
        } else if (scenarios != nullptr) {
            triage_save_example(t, &f);
        }
        if (scenarios != nullptr && f.scenario != nullptr) {
            if (result.other != nullptr) *scenarios = text_begin(scenarios->out, scenarios->size);
            text_add(scenarios, " %s", f.scenario);
        }
        finding_free(&f);
    }
    return result;
}

static void report_untested_conditions(struct triage *t, const struct known_entry *entry) {
    if (!known_needs_shrinking(entry) || interrupt_is_external()) return;
    verdict_add(t->verdict, EXIT_UNREACHED, "known-conditions",
                "%s:%u: no run of %s was shrunk, so a new bug may have met its conditions by "
                "accident, as in seed %" PRIu64,
                t->options->campaign.known->path, entry->line, entry->name, entry->seeds[0]);
}

void seed_findings_investigate(void *context, const struct known_entry *entry,
                               struct text *advice) {
    struct triage *t = context;
    char paths[OUTPUT_COMMAND_MAX];
    struct text scenarios = text_begin(paths, sizeof paths);
    struct examination e = {0};
    if (!t->options->no_shrink) {
        e = shrink_known_runs(t, entry, 4 * (uint64_t)SHRINK_BUDGET, &scenarios);
        if (!e.has_shrunk_run && !entry->is_excessive) report_untested_conditions(t, entry);
    }
    if (e.other != nullptr)
        text_add(advice, "Seed %" PRIu64 " has another cause: see%s", *e.other, paths);
    else if (scenarios.length > 0)
        text_add(advice, "Compare these shrunk runs with the known bug:%s", paths);
    else known_policy_advise(t->options->program, &t->options->campaign, entry, advice);
}

/* The verdict depends on this, so --no-shrink does not turn it off. */
void seed_findings_test_conditions(struct triage *t) {
    const struct campaign *c = &t->options->campaign;
    for (size_t i = 0; i < c->known->count && (t->count == 0 || c->keep_going); i++) {
        const struct known_entry *entry = &c->known->entries[i];
        const bool is_investigated = known_rate_is_surprising(entry) && !t->options->no_shrink;
        if (entry->seed_count == 0 || !known_needs_shrinking(entry) || entry->is_excessive ||
            is_investigated)
            continue;
        if (!shrink_known_runs(t, entry, CONDITIONS_BUDGET, nullptr).has_shrunk_run)
            report_untested_conditions(t, entry);
    }
}
