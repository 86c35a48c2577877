/* report_run.c - replays a saved run or a scenario for the writer of a report. */
#include "report_run.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/output/backtrace_places.h"
#include "app/output/finding_advice.h"
#include "app/output/text/finding_output.h"
#include "base/os/os_error.h"
#include "base/os/shared_memory.h"
#include "check/describe/run_history.h"
#include "search/triage/later_failure.h"
#include "search/triage/outcome_text.h"
#include "search/triage/test.h"

/* A cluster in its liveness phase always waits for something, but that explains only a stall. */
static void take_violation(const struct violation *v, const struct description *description,
                           struct report_about *about) {
    bool is_stall = v->is_found && v->check == CHECK_PROGRESS;
    snprintf(about->waits, sizeof about->waits, "%s", is_stall ? description->waits_for : "");
    char *backtrace = backtrace_with_places(description->backtrace);
    snprintf(about->backtrace, sizeof about->backtrace, "%s", backtrace);
    free(backtrace);
    snprintf(about->log_lines, sizeof about->log_lines, "%s", description->log_lines);
    struct text observation = text_begin(about->observation, sizeof about->observation);
    advice_add_observation(&observation, v);
    if (!v->is_found) return;
    about->check = check_table[v->check].name;
    about->violation = *v;
    const char *cause = advice_cause(v);
    if (cause != nullptr) snprintf(about->cause, sizeof about->cause, CAUSE_LABEL "%s", cause);
}

static void describe_choices(const struct job_result *result, struct report_about *about) {
    struct outcome_text text = outcome_describe(result->has_failed ? &result->outcome : nullptr);
    snprintf(about->outcome, sizeof about->outcome, "%s", text.outcome);
    snprintf(about->text, sizeof about->text, "%s", text.message);
}

static void describe_scenario(const struct job *job, const struct job_result *result,
                              struct report_about *about) {
    struct text text = text_begin(about->text, sizeof about->text);
    struct text outcome = text_begin(about->outcome, sizeof about->outcome);
    /* A violation may be what the scenario expects; it is what the report is about all the same. */
    if (about->check != nullptr) {
        text_add(&outcome, "%s %s", outcome_kind_name(outcome_kind_of(about->violation.message)),
                 about->check);
        text_add(&text, "%s", result->play.violation.text);
        return;
    }
    text_add(&outcome, "%s", result->has_failed ? outcome_kind_name(result->outcome.kind) : "held");
    if (result->has_died) text_add(&text, "%s", outcome_describe(&result->outcome).message);
    else if (result->has_failed) scenario_explain(job, &result->play, &result->outcome, &text);
}

static void take_warnings(const struct report_run *r, struct report_about *about) {
    about->warnings.list = r->result->passed;
    known_drop_harmless(r->run.known, &about->warnings.list);
    for (uint32_t i = 0; i < about->warnings.list.count; i++) {
        const struct violation warning = cited_warning(&about->warnings, i);
        about->warning_causes[i] = advice_cause(&warning);
    }
    if (r->result->has_failed)
        snprintf(about->search, sizeof about->search, "%s",
                 search_line_of(&r->result->outcome, &r->search).text);
}

static void describe_end(const struct job *job, const struct job_result *result,
                         struct report_about *about) {
    const struct outcome *end = &result->outcome;
    about->has_failed = result->has_failed;
    about->step = end->result.steps;
    about->digest = end->result.digest;
    if (result->has_died) about->crashed_node = end->place.node;
    take_violation(&end->result.violation, &result->description, about);
    if (job->scenario != nullptr) describe_scenario(job, result, about);
    else describe_choices(result, about);
}

/* It adds the same packets and faults to the evidence as the terminal has. */
struct evidence_observer {
    struct observer observer; /* First: the observer is this. */
    struct report_run *run;
    struct run_history history;
};

static void observe_evidence(struct observer *self, const struct cluster *c,
                             const struct performed *p) {
    run_history_add(&((struct evidence_observer *)self)->history, c, p);
}

static void cite_evidence(struct observer *self, const struct cluster *c,
                          const struct run_result *result) {
    const struct evidence_observer *o = (struct evidence_observer *)self;
    if (result->violation.is_found)
        run_history_cite(&o->history, c, &o->run->result->outcome.result.violation);
}

/* If a crash is expected, the expectations are skipped, so that the report shows that crash. */
static struct job job_of_report(const struct report_run *r) {
    struct job job = shrink_input_job(&r->run);
    if (r->options != nullptr) job.named = r->options->campaign.named;
    if (job.scenario != nullptr && !r->is_lenient && !job.passes_warnings &&
        scenario_find(job.scenario, FORM_DEATH) == nullptr)
        job.verdict = JOB_AS_WRITTEN;
    return job;
}

static bool run_with_evidence(struct report_run *r, struct job job, struct observer *observer) {
    struct evidence_observer evidence = {{observe_evidence, observer}, .run = r};
    job.conclude = cite_evidence;
    job.observer = &evidence.observer;
    return job_run_shared(&job, r->result);
}

/* The evidence of the first warning needs a run that ends there. */
static bool find_first_warning(struct report_run *r, struct report_about *about) {
    static struct job_result later;
    if (r->run.scenario == nullptr ||
        (r->knows_end && (!r->run.passes_warnings || about->warnings.first.is_found)))
        return true;
    struct job job = job_of_report(r);
    job.passes_warnings = false;
    job.screens_stalls = true;
    if (!run_with_evidence(r, job, nullptr)) return false;
    about->warnings.first = r->result->outcome.result.violation;
    if (!r->knows_end && !r->run.passes_warnings &&
        known_find(r->run.known, &r->result->outcome) == nullptr)
        r->run.passes_warnings =
            later_failure_follow(&job, r->result, r->run.known, nullptr, &later);
    r->knows_end = true;
    return true;
}

bool report_run_replay(struct report_run *r, struct observer *observer,
                       struct report_about *about) {
    r->result = shared_memory_new(sizeof *r->result);
    bool is_played = r->result != nullptr && find_first_warning(r, about);
    struct job job = job_of_report(r);
    job.machines = about->machines;
    is_played = is_played && run_with_evidence(r, job, observer);
    if (is_played) describe_end(&job, r->result, about);
    if (is_played) take_warnings(r, about);
    else os_error_print("replay the run");
    shared_memory_free(r->result, sizeof *r->result);
    return is_played;
}
