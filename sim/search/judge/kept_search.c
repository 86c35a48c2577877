/* kept_search.c - groups the kept tests by their campaigns, runs each campaign, and weighs the evidence. */
#include "kept_search.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/interrupt.h"
#include "node/catalog/needs.h"
#include "run/scenario/kept/kept_test.h"
#include "search/triage/repro_command.h"
#include "search/triage/seed_findings.h"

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
    FAILURES_MAX = 10,
    /* The second campaign has so many times the seeds that found the bug, but at most so many times those of the first. */
    FOUND_FACTOR = 3,
    USUAL_FACTOR_MAX = 10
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

struct kept_claim kept_claim_of(const struct job *job, const struct job_result *result) {
    struct kept_claim claim = {.job = job, .result = exit_if_null(malloc(sizeof *result))};
    *claim.result = *result;
    return claim;
}

/* The known finding of another bug has ended its run, which then shows nothing about its own. */
static bool is_ended_by_other_bug(const struct job *job, const struct job_result *r,
                                  const struct known_list *known) {
    return r->has_finding && known_find(known, &r->outcome) != nullptr &&
           !kept_test_is_for(job->scenario, outcome_run_end(&r->outcome, true).signature);
}

bool kept_search_is_needed(const struct common_options *o, const struct job *job,
                           const struct job_result *result) {
    const struct scenario *s = job->scenario;
    const char *signature = kept_test_signature(s);
    if (job->verdict != JOB_AS_WRITTEN) return false;
    if (result->has_failed && !is_ended_by_other_bug(job, result, o->campaign.known)) return false;
    if (signature == nullptr || strcmp(signature, "unknown") == 0) return false;
    if (!scenario_is_regression_test(s)) return false;
    const bool is_examined =
        o->has_trace || o->no_fork || (o->has_seeds && job->first == job->last);
    return !is_examined || find_missed_case(s, &result->judged.cases) != nullptr;
}

/* The failure is at the line `expect no violation`. Returns its reason, for the caller to write. */
static struct text fail(struct kept_claim *claim, const struct outcome *outcome) {
    const struct scenario *s = claim->job->scenario;
    struct job_result *r = claim->result;
    r->has_failed = true;
    r->has_died = false;
    r->has_finding = outcome->kind != OUTCOME_UNDECIDED;
    r->outcome = *outcome;
    r->play.statement = (size_t)(scenario_find(s, FORM_NO_VIOLATION) - s->statements);
    memset(&r->description, 0, sizeof r->description);
    struct text t = text_begin(claim->reason, sizeof claim->reason);
    text_add(&t, "%s: ", outcome_kind_name(outcome->kind));
    return t;
}

/* Some rules have cases only in a wrong node, so the campaigns need no more than a case of the check. */
static void weigh(struct kept_claim *claim) {
    const bool is_complete = !claim->is_incomplete;
    claim->missed_case = find_missed_case(claim->job->scenario, &claim->result->judged.cases);
    if (claim->reason[0] != 0 || claim->missed_case == nullptr) return;
    if (is_complete && claim->seeds > 0 && claim->has_case) return;
    struct text t = fail(claim, &(struct outcome){.kind = OUTCOME_UNDECIDED});
    text_add(&t, "its run has no case in which %s, and ", claim->missed_case);
    if (!is_complete) text_add(&t, "other findings have ended the campaign that looks for its bug");
    else
        text_add(&t, "no run of a campaign has passed its check, so the test is out of date; keep "
                     "a new finding of a build with the bug, or delete the test");
}

/* ---- the campaigns of a test ---- */

struct kept_search {
    const struct common_options *options;
    bool (*read_options)(char *options, struct campaign *campaign);
    struct verdict *verdict;
    int round; /* 0: the first campaign of each test; 1: that of its kind of run. */
};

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

/* A later build of the node may lack an option, or some of its values. */
static bool apply_recorded_options(const struct kept_search *k, const struct kept_origin *origin,
                                   struct campaign *c) {
    char words[sizeof origin->options];
    struct campaign read = {.request = c->request}; /* The record has only the unusual options. */
    if (origin->options[0] == 0) return true;
    if (!k->read_options(memcpy(words, origin->options, sizeof words), &read)) return false;
    const struct profile_request *r = &read.request;
    if (k->round > 0 || !node_facts(c->impl)->is_slow) {
        c->request.nodes_min = r->nodes_min;
        c->request.nodes_max = r->nodes_max;
        c->request.steps_min = r->steps_min;
        c->request.steps = r->steps;
    }
    c->request.profile = r->profile;
    for (uint32_t i = 0; i < read.override_count; i++)
        override(c, read.overrides[i].field->name, read.overrides[i].value);
    for (uint32_t i = 0; i < read.option_overrides.count; i++) {
        char unused[OUTPUT_TEXT_MAX];
        struct text problem = text_begin(unused, sizeof unused);
        if (declared_options_accept(c->impl, read.option_overrides.items[i].name,
                                    read.option_overrides.items[i].value, &problem))
            c->option_overrides.items[c->option_overrides.count++] = read.option_overrides.items[i];
    }
    return true;
}

/* The first campaign of an executable has short runs of a small cluster, whatever the test records. */
static void choose_seeds(const struct kept_search *k, const struct kept_origin *origin,
                         struct campaign *c) {
    const bool is_slow = node_facts(c->impl)->is_slow;
    const uint64_t affordable = WORK_MAX / (SEED_STEPS * node_facts(c->impl)->event_cost_us);
    const uint64_t usual = is_slow ? SLOW_SEEDS : affordable < SEEDS_MAX ? affordable : SEEDS_MAX;
    const uint64_t wanted = (uint64_t)FOUND_FACTOR * origin->seeds,
                   most = (is_slow ? 1 : USUAL_FACTOR_MAX) * usual;
    c->first = k->round == 0 ? 1 : usual + 1;
    c->last = k->round == 0 ? usual : usual + (wanted < most ? wanted : most);
    if (!is_slow || k->round > 0) return;
    c->request.steps = SLOW_STEPS;
    if (node_fits_cluster(c->impl, SLOW_NODES))
        c->request.nodes_min = c->request.nodes_max = SLOW_NODES;
}

/* It is the default campaign, with the options of the test, its level, its ignored signatures and its optional faults.
 * Returns false if the test records something that no campaign has. */
static bool campaign_of(const struct kept_search *k, const struct kept_claim *claim,
                        struct campaign *c) {
    const struct scenario *s = claim->job->scenario;
    const struct cluster_config config = setup_read(s, setup_seed(s)).settings.config;
    const struct kept_origin origin = kept_test_origin(s);
    *c = k->options->campaign;
    campaign_set_node(c, claim->job->impl);
    choose_seeds(k, &origin, c);
    c->after = (struct seed_list){0};
    c->enabled = check_bit(check_of(s)) |
                 (c->enabled & (kept_test_warning_checks(s) | check_bit(CHECK_PANIC)));
    c->ignored = claim->result->judged.ignored;
    c->keep_going = c->stops_at_hang = true;
    if (config.observe != OBSERVE_ALL) override(c, "observe", config.observe);
    if (!apply_recorded_options(k, &origin, c)) return false;
    for (const struct opt_in_fault *fault = opt_in_faults; fault->field != nullptr; fault++)
        if (campaign_omits_fault(c, fault) && has_fault(s, &config, fault))
            override(c, fault->field, 1);
    return k->round == 0 || profile_find(origin.kind, &c->request.profile);
}

static bool have_same_runs(const struct campaign *a, const struct campaign *b) {
    if (strcmp(a->impl->name, b->impl->name) != 0 ||
        memcmp(&a->ignored, &b->ignored, sizeof a->ignored) != 0)
        return false;
    char own[OUTPUT_COMMAND_MAX], other[OUTPUT_COMMAND_MAX];
    struct text of_a = text_begin(own, sizeof own), of_b = text_begin(other, sizeof other);
    repro_add_selection(a, &of_a);
    repro_add_selection(b, &of_b);
    return strcmp(own, other) == 0;
}

/* ---- one campaign ---- */

struct search {
    struct common_options options; /* With this campaign. */
    struct kept_claim **claims;
    size_t count, found, failures;
    struct triage findings;
};

static void take_failure(void *context, const struct campaign *c, const struct outcome *outcome,
                         const struct outcome_origin *origin) {
    struct search *s = context;
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(outcome, signature);
    bool is_explained = finding_table_has(&s->findings.groups, signature);
    seed_findings_take(&s->findings, c, outcome, origin);
    for (size_t i = 0; i < s->count; i++) {
        struct kept_claim *claim = s->claims[i];
        if (!kept_test_is_for(claim->job->scenario, signature)) continue;
        is_explained = true;
        if (claim->reason[0] != 0) continue;
        struct text t = fail(claim, outcome);
        text_add(&t,
                 "seed %" PRIu64 " of a campaign fails with %s; the run of this test misses that "
                 "bug, so replace the test by keeping that finding",
                 outcome->seed, signature);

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

static bool search(struct search *s, struct verdict *verdict) {
    static struct campaign_result result;
    const struct campaign *c = &s->options.campaign;
    const uint64_t failed = verdict->counts.failed;
    for (size_t i = 0; c->known != nullptr && i < c->known->count; i++)
        c->known->entries[i].seed_count = 0; /* They are those of another campaign. */
    triage_begin(&s->findings, &s->options, verdict);
    s->findings.skips_search = true;
    const struct campaign_watcher watcher = {
        .failed = take_failure, .progress = show_search_progress, .context = s};
    campaign_run(c, &watcher, &result);
    progress_line_clear(&s->findings.line);
    if (c->known != nullptr) seed_findings_test_conditions(&s->findings);
    triage_free(&s->findings);
    verdict->counts.failed =
        failed; /* A replay counts files. Each finding has its test, or a notice. */
    if (result.is_failed) os_error = result.error;
    if (result.is_failed || interrupt_signal) return false;
    for (size_t i = 0; i < s->count; i++) {
        struct kept_claim *claim = s->claims[i];
        claim->seeds += result.tally.runs - result.tally.failures - result.known - result.undecided;
        claim->has_case |= has_case_of_check(&result.tally.cases, check_of(claim->job->scenario));
        claim->is_incomplete |= result.tally.runs < campaign_seeds(c);
    }
    if (result.has_invalid_seed)
        verdict_add(verdict, EXIT_UNREACHED, "kept-test",
                    "the options of a kept test conflict with seed %" PRIu64 " of its campaign: %s",
                    result.invalid_seed, result.invalid_reason);
    return true;
}

/* ---- all campaigns ---- */

/* Returns false if the claim has had its campaign of this round, or needs none. */
static bool next_campaign(const struct kept_search *k, struct kept_claim *claim,
                          struct campaign *out) {
    if (claim->campaigns > k->round || claim->reason[0] != 0) return false;
    if (k->round > 0 && kept_test_origin(claim->job->scenario).seeds == 0) return false;
    if (campaign_of(k, claim, out)) return true;
    struct text t = fail(claim, &(struct outcome){.kind = OUTCOME_UNDECIDED});
    text_add(&t, "its line 'kept from' has an unknown kind of run or invalid options; correct or "
                 "delete that line");
    return false;
}

static bool run_round(const struct kept_search *k, struct kept_claim *claims, size_t count) {
    static struct search s;
    struct kept_claim **group =
        (struct kept_claim **)exit_if_null(calloc(count + 1, sizeof *group));
    struct campaign *shared = &s.options.campaign, own;
    bool is_done = true;
    for (size_t first = 0; first < count && is_done; first++) {
        s = (struct search){.options = *k->options, .claims = group};
        s.options.has_trace = s.options.no_fork = false;
        if (!next_campaign(k, &claims[first], shared)) continue;
        for (size_t i = first; i < count; i++) {
            if (!next_campaign(k, &claims[i], &own) || !have_same_runs(&own, shared)) continue;
            shared->enabled |= own.enabled;
            if (own.last > shared->last) shared->last = own.last;
            claims[i].campaigns = k->round + 1;
            group[s.count++] = &claims[i];
        }
        is_done = search(&s, k->verdict);
    }
    free((void *)group);
    return is_done;
}

bool kept_search_run(const struct common_options *o, struct kept_claim *claims, size_t count,
                     bool (*read_options)(char *options, struct campaign *campaign),
                     struct verdict *verdict) {
    for (struct kept_search k = {o, read_options, verdict, 0}; k.round < 2; k.round++)
        if (!run_round(&k, claims, count)) return false;
    for (size_t i = 0; i < count; i++) weigh(&claims[i]);
    return true;
}
