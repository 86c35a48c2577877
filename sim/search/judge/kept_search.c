/* kept_search.c - groups the kept tests by their campaigns, runs each campaign, and weighs the evidence. */
#include "kept_search.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/interrupt.h"
#include "node/catalog/needs.h"
#include "run/scenario/kept/kept_test.h"
#include "search/triage/run_findings.h"

enum {
    SEEDS_MAX = 300,
    /* Work is counted in estimated microseconds, which are the same on every machine. */
    WORK_MAX = 10 * 1000 * 1000,
    SEED_STEPS = 1300, /* The mean of a seed, with its liveness phase. */
    /* Each start of an executable costs as much as hundreds of steps, so it gets a few short runs of a small cluster. */
    SLOW_SEEDS = 10,
    SLOW_STEPS = 500,
    SLOW_NODES = 3,
    /* A failed run may be a stall, which takes as long as a hundred others. */
    FAILURES_MAX = 10
};

/* ---- evidence ---- */

/* A crash breaks no rule. It is a panic in a node that reports it. */
static enum check_id check_of(const struct scenario *s) {
    enum check_id check;
    return kept_test_check(s, &check) ? check : CHECK_PANIC;
}

static bool has_case_of_check(const struct case_counts *cases, enum check_id check) {
    FOR_EACH_MESSAGE (m)
        if (message_table[m].check == check && case_count_of(cases, m) > 0) return true;
    return false;
}

/* A test that names no rule of today needs a case of any rule of its check. */
static const char *find_missed_case(const struct scenario *s, const struct case_counts *cases) {
    FOR_EACH_MESSAGE (m)
        if (kept_test_covers(message_signature(m).text, kept_test_signature(s)))
            return case_count_of(cases, m) > 0 ? nullptr
                                               : case_table[message_table[m].judges].meaning;
    return has_case_of_check(cases, check_of(s)) ? nullptr : "its check applies";
}

bool kept_search_is_needed(const struct common_options *o, const struct job *job,
                           const struct batch_result *result) {
    const struct scenario *s = job->scenario;
    const char *signature = kept_test_signature(s);
    if (result->failure != nullptr || job->verdict != JOB_AS_WRITTEN) return false;
    if (signature == nullptr || strcmp(signature, "unknown") == 0) return false;
    if (!scenario_is_regression_test(s)) return false;
    const bool is_examined =
        o->has_trace || o->no_fork || (o->has_seeds && job->first == job->last);
    return !is_examined || find_missed_case(s, &result->judged.cases) != nullptr;
}

/* The failure is at the line `expect no violation`. Returns its text, for the caller to write. */
static struct text fail(struct kept_claim *claim, enum play_outcome outcome) {
    const struct scenario *s = claim->job->scenario;
    struct job_result *r = claim->failure = exit_if_null(calloc(1, sizeof *r));
    r->has_failed = true;
    r->seed = claim->job->last;
    r->play.outcome = outcome;
    r->play.statement = (size_t)(scenario_find(s, FORM_NO_VIOLATION) - s->statements);
    claim->result.failure = r;
    return text_begin(r->play.text, sizeof r->play.text);
}

/* Some rules have cases only in a wrong node, so the campaign needs no more than a case of the check. */
static void weigh(struct kept_claim *claim, const struct campaign_result *r, bool is_complete) {
    const struct scenario *s = claim->job->scenario;
    claim->is_decided = true;
    claim->seeds = r->tally.runs - r->tally.failures - r->known - r->undecided;
    claim->missed_case = find_missed_case(s, &claim->result.judged.cases);
    if (claim->failure != nullptr || claim->missed_case == nullptr) return;
    if (is_complete && claim->seeds > 0 && has_case_of_check(&r->tally.cases, check_of(s))) return;
    struct text t = fail(claim, PLAY_UNDECIDED);
    text_add(&t, "its run has no case in which %s, and ", claim->missed_case);
    if (!is_complete) text_add(&t, "other findings have ended the campaign that looks for its bug");
    else
        text_add(&t, "no run of a campaign has passed its check, so the test is out of date; keep "
                     "a new finding of a build with the bug, or delete the test");
}

/* ---- the campaign of a test ---- */

static void override(struct campaign *c, const char *setting, uint32_t value) {
    const struct config_field *field = config_find(setting);
    if (campaign_override_of(c, field) == nullptr)
        c->overrides[c->override_count++] = (struct campaign_override){field, value};
}

static bool has_fault(const struct scenario *s, const struct cluster_config *config,
                      const struct opt_in_fault *fault) {
    for (const struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++) {
        const enum action_type type = grammar_table[line->form].action;
        if (grammar_table[line->form].kind == KIND_ACTION && type != ACTION_TYPE_COUNT &&
            action_table[type].opt_in == fault->capability)
            return true;
    }
    return config_get(config, config_find(fault->field)) != 0;
}

/* It is the default campaign, with the level of the test, its ignored signatures and its optional faults. */
static struct campaign campaign_of(const struct common_options *o, const struct kept_claim *claim) {
    const struct scenario *s = claim->job->scenario;
    const struct cluster_config config = setup_read(s, setup_seed(s)).settings.config;
    const uint64_t seeds = WORK_MAX / (SEED_STEPS * node_facts(claim->job->impl)->event_cost_us);
    struct campaign c = o->campaign;
    campaign_set_node(&c, claim->job->impl);
    c.first = 1;
    c.last = seeds < SEEDS_MAX ? seeds : SEEDS_MAX;
    if (node_facts(c.impl)->is_slow) {
        c.last = SLOW_SEEDS;
        c.request.steps = SLOW_STEPS;
        if (node_fits_cluster(c.impl, SLOW_NODES))
            c.request.nodes_min = c.request.nodes_max = SLOW_NODES;
    }
    c.after = (struct seed_list){0};
    c.enabled = check_bit(check_of(s)) | (o->campaign.enabled & check_bit(CHECK_PANIC));
    c.named = c.enabled;
    c.ignored = claim->result.judged.ignored;
    c.keep_going = c.stops_at_hang = true;
    if (config.observe != OBSERVE_ALL) override(&c, "observe", config.observe);
    for (const struct opt_in_fault *fault = opt_in_faults; fault->field != nullptr; fault++)
        if (campaign_omits_fault(&c, fault) && has_fault(s, &config, fault))
            override(&c, fault->field, 1);
    return c;
}

static bool have_same_runs(const struct campaign *a, const struct campaign *b) {
    if (strcmp(a->impl->name, b->impl->name) != 0 || a->override_count != b->override_count ||
        memcmp(&a->ignored, &b->ignored, sizeof a->ignored) != 0)
        return false;
    for (uint32_t i = 0; i < a->override_count; i++)
        if (a->overrides[i].field != b->overrides[i].field ||
            a->overrides[i].value != b->overrides[i].value)
            return false;
    return true;
}

/* ---- one campaign ---- */

struct search {
    struct common_options options; /* With this campaign. */
    struct kept_claim **claims;
    size_t count, found, failures;
    struct run_findings findings;
};

/* One bug can have several variants. */
static bool is_kept_for(const struct kept_claim *claim, const char *signature) {
    char base[OUTCOME_SIGNATURE_MAX];
    const char *kept = kept_test_signature(claim->job->scenario);
    snprintf(base, sizeof base, "%.*s", (int)signature_base_length(kept), kept);
    return kept_test_covers(base, signature);
}

static void take_failure(void *context, const struct campaign *c, const struct outcome *outcome,
                         const struct outcome_origin *origin) {
    struct search *s = context;
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(outcome, signature);
    bool is_explained = finding_table_has(&s->findings.groups, signature);
    run_findings_take(&s->findings, c, outcome, origin);
    for (size_t i = 0; i < s->count; i++) {
        struct kept_claim *claim = s->claims[i];
        if (!is_kept_for(claim, signature)) continue;
        is_explained = true;
        if (claim->failure != nullptr) continue;
        struct text t = fail(claim, PLAY_UNMET);
        text_add(&t,
                 "seed %" PRIu64 " of a campaign fails with %s; the run of this test misses that "
                 "bug, so replace the test by keeping that finding",
                 outcome->seed, signature);
        claim->failure->has_finding = true;
        claim->failure->outcome = *outcome;
        s->found++;
    }
    if (!is_explained)
        verdict_add(s->findings.verdict, exit_code_of(outcome), "kept-test",
                    "the campaign of the kept tests has found another failure, %s, at seed %" PRIu64
                    "; fix it, or accept it with --known",
                    signature, outcome->seed);
    s->failures++;
    s->options.campaign.keep_going = s->found < s->count && s->failures < FAILURES_MAX;
}

static void show_search_progress(void *context, const struct campaign *c, const struct tally *tally,
                                 double seconds) {
    struct search *s = context;
    (void)seconds;
    if (!s->options.is_quiet && progress_line_is_due(&s->findings.line))
        progress_line_show(&s->findings.line,
                           "looking for the bugs of kept tests: %" PRIu64 " of %" PRIu64 " seeds",
                           tally->runs, campaign_seeds(c));
}

static bool search(struct search *s, const struct finding_printer *printer,
                   struct verdict *verdict) {
    static struct campaign_result result;
    const struct campaign *c = &s->options.campaign;
    const uint64_t failed = verdict->counts.failed;
    for (size_t i = 0; c->known != nullptr && i < c->known->count; i++)
        c->known->entries[i].seed_count = 0; /* They are those of another campaign. */
    run_findings_begin(&s->findings, &s->options, printer, verdict);
    const struct campaign_watcher watcher = {
        .failed = take_failure, .progress = show_search_progress, .context = s};
    campaign_run(c, &watcher, &result);
    progress_line_clear(&s->findings.line);
    if (c->known != nullptr) run_findings_test_conditions(&s->findings);
    run_findings_free(&s->findings);
    verdict->counts.failed =
        failed; /* A replay counts files. Each finding has its test, or a notice. */
    if (result.is_failed) os_error = result.error;
    if (result.is_failed || interrupt_signal) return false;
    for (size_t i = 0; i < s->count; i++)
        weigh(s->claims[i], &result, result.tally.runs == campaign_seeds(c));
    return true;
}

bool kept_search_run(const struct common_options *o, struct kept_claim *claims, size_t count,
                     const struct finding_printer *printer, struct verdict *verdict) {
    static struct search s;
    struct kept_claim **group =
        (struct kept_claim **)exit_if_null(calloc(count + 1, sizeof *group));
    bool is_done = true;
    for (size_t first = 0; first < count && is_done; first++) {
        if (claims[first].is_decided) continue;
        s = (struct search){.options = *o, .claims = group};
        s.options.campaign = campaign_of(o, &claims[first]);
        s.options.has_trace = s.options.no_fork = false;
        for (size_t i = first; i < count; i++) {
            const struct campaign own = campaign_of(o, &claims[i]);
            if (!have_same_runs(&own, &s.options.campaign)) continue;
            s.options.campaign.named = s.options.campaign.enabled |= own.enabled;
            group[s.count++] = &claims[i];
        }
        is_done = search(&s, printer, verdict);
    }
    free((void *)group);
    return is_done;
}
