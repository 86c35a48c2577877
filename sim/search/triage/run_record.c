/* run_record.c - builds a saved run from a finding, and the records of its choices and actions. */
#include "run_record.h"

#include <stdlib.h>
#include <string.h>

#include "base/os/shared_memory.h"
#include "node/catalog/nodes.h"
#include "node/host/real_inputs.h"
#include "outcome_text.h"
#include "run/scenario/check_list.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "run/scenario/setup.h"
#include "shrink_progress.h"

/* ---- choices ---- */

static size_t size_of(size_t capacity) {
    return sizeof(struct choice_list) + sizeof(struct choice) * capacity;
}

/* Memory that is not used is only reserved. */
struct choice_list *run_record_new(uint32_t nodes, uint32_t steps) {
    const size_t most = (size_t)1 << 26; /* The limit of the reader of saved runs. */
    /* Generous guesses. */
    constexpr int LIVENESS_STEPS = 100000;
    constexpr int STEP_CHOICES = 16;
    constexpr int NODE_CHOICES = 8;
    size_t capacity =
        ((size_t)steps + LIVENESS_STEPS) * (STEP_CHOICES + NODE_CHOICES * (size_t)nodes);
    if (capacity > most) capacity = most;
    struct choice_list *record = shared_memory_new(size_of(capacity));
    if (record == nullptr) return nullptr;
    record->items = (struct choice *)(record + 1);
    record->capacity = capacity;
    real_inputs_keep_list(true);
    return record;
}

void run_record_free(struct choice_list *record) {
    if (record == nullptr) return;
    shared_memory_free(record, size_of(record->capacity));
    real_inputs_keep_list(false);
}

/* ---- actions ---- */

struct recorded_text {
    bool is_complete;
    bool is_doubtful; /* Its liveness phase or its final crash may differ from that of the run. */
    char text[SHRINK_TEXT_MAX];
};

/* The scenario of a stall leaves out the actions of its liveness phase, which are most of them. Other
 * findings come early in that phase. */
static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    constexpr int LIVENESS_STATEMENTS_MAX = 20000;
    constexpr int STATEMENTS_MAX = 1000000;
    struct scenario_record *a = (struct scenario_record *)self;
    const size_t count = a->scenario.statement_count, from = a->recorder.liveness_from;
    a->is_cut = count >= STATEMENTS_MAX || (from > 0 && count >= from + LIVENESS_STATEMENTS_MAX);
    if (!a->is_cut) a->recorder.observer.observe(&a->recorder.observer, c, p);
}

static void write_actions(struct observer *observer, const struct cluster *c,
                          const struct run_result *result) {
    struct scenario_record *a = (struct scenario_record *)observer;
    if (!result->violation.is_found) return;
    recorder_end(&a->recorder, c, (int)result->violation.check);
    const bool has_liveness = scenario_find(&a->scenario, FORM_LIVENESS) != nullptr;
    if (a->scenario.has_failed || (a->is_cut && !has_liveness)) return;
    a->shared->is_doubtful = has_liveness || recorder_ends_in_crash(c);
    FILE *out = fmemopen(a->shared->text, sizeof a->shared->text - 1, "w");
    if (out == nullptr) return;
    scenario_print(&a->scenario, out);
    bool is_written = !ferror(out);
    a->shared->is_complete = fclose(out) == 0 && is_written;
}

void scenario_record_attach(struct scenario_record *a, const char *title, struct job *run) {
    a->shared = shared_memory_new(sizeof *a->shared);
    if (a->shared == nullptr) return;
    recorder_begin(&a->recorder, &a->scenario, title, run->impl->name, &run->config);
    check_list_add(&a->scenario, run->enabled);
    a->observer = (struct observer){.observe = observe};
    run->observer = &a->observer;
    run->conclude = write_actions;
}

/* The run has already reached the limit of its stall, so screening is enough here. */
static bool reproduces(const char *text, const struct campaign *c, const struct outcome *outcome) {
    static struct scenario_errors errors;
    static struct job_result result;
    struct scenario scenario;
    if (!scenario_parse(text, strlen(text), &scenario, &errors)) return false;
    struct job job = job_of_scenario(&scenario, c->impl);
    job.verdict = JOB_PASSED;
    job.enabled = c->enabled;
    job.hang_seconds = c->hang_seconds;
    job.screens_stalls = true;
    bool has_failed = job_run(&job, &result) && result.has_finding;
    scenario_free(&scenario);
    return has_failed && strcmp(outcome_run_end(&result.outcome, true).signature,
                                outcome_run_end(outcome, true).signature) == 0;
}

const char *scenario_record_text(const struct scenario_record *a, const struct campaign *c,
                                 const struct outcome *outcome) {
    if (a->shared == nullptr || !a->shared->is_complete) return nullptr;
    return !a->shared->is_doubtful || reproduces(a->shared->text, c, outcome) ? a->shared->text
                                                                              : nullptr;
}

void scenario_record_free(struct scenario_record *a) {
    if (a->shared == nullptr) return;
    scenario_free(&a->scenario);
    shared_memory_free(a->shared, sizeof *a->shared);
    a->shared = nullptr;
}

/* Returns the run as a scenario, from which other builds replay it. Returns nullptr if it is too long,
 * or has no end to which its actions could lead. */
static char *record_actions(struct shrink_input run, const struct outcome *outcome) {
    struct shrink_result recorded;
    if (outcome->kind == OUTCOME_HUNG) return nullptr;
    run.is_recorded_only = run.is_for_saved_run = true;
    shrink_input_expect(&run, outcome);
    (void)shrink_and_save(&run, nullptr, &recorded);
    char *text = recorded.text != nullptr ? strdup(recorded.text) : nullptr;
    shrink_result_free(&recorded);
    return text;
}

/* ---- the saved run ---- */

static struct saved_run describe_end(const struct shrink_input *run, const struct outcome *outcome,
                                     const char *origin) {
    struct saved_run a = {.enabled = run->enabled,
                          .config = run->config,
                          .at_step = outcome->result.steps,
                          .digest = outcome->result.digest};
    const struct outcome_text text = outcome_describe(outcome);
    snprintf(a.build, sizeof a.build, "%s", node_build_id(run->impl));
    snprintf(a.node, sizeof a.node, "%s", run->impl->name);
    snprintf(a.origin, sizeof a.origin, "%s", origin);
    snprintf(a.outcome, sizeof a.outcome, "%s", text.outcome);
    struct text message = text_begin(a.text, sizeof a.text);
    text_add(&message, "%s", text.message);
    return a;
}

bool run_record_describe(const struct choice_list *record, const char *actions,
                         const struct shrink_input *run, const struct outcome *outcome,
                         const char *origin, struct saved_run *out) {
    if (record->count > record->capacity)
        return output_fail("cannot save the run: too many choices");
    *out = describe_end(run, outcome, origin);
    struct choice *items = exit_if_null(calloc(record->count + 1, sizeof *items));
    out->choices.items = memcpy(items, record->items, record->count * sizeof *items);
    out->choices.count = out->choices.capacity = record->count;
    out->actions = actions != nullptr ? strdup(actions) : record_actions(*run, outcome);
    const char *inputs = real_inputs_list();
    out->inputs = inputs != nullptr ? exit_if_null(strdup(inputs)) : nullptr;
    return true;
}

void run_record_describe_actions(const struct shrink_input *run, const struct outcome *outcome,
                                 const char *origin, struct saved_run *out) {
    *out = describe_end(run, outcome, origin);
    out->config = setup_read(run->scenario, run->seed).settings.config;
    out->actions = exit_if_null(scenario_to_text(run->scenario));
}
