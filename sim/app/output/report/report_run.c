/* report_run.c - replays a saved run or a scenario for the writer of a report. */
#include "report_run.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/output/backtrace_places.h"
#include "app/output/finding_advice.h"
#include "app/output/finding_output.h"
#include "app/output/scenario_report.h"
#include "base/os/os_error.h"
#include "base/os/shared_memory.h"
#include "check/describe/run_history.h"
#include "search/triage/scenario_harm.h"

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
    struct batch_result batch = {.failure = result->has_failed ? result : nullptr};
    struct scenario_report report = {.path = "", .job = job, .result = &batch};
    struct text text = text_begin(about->text, sizeof about->text);
    struct text outcome = text_begin(about->outcome, sizeof about->outcome);
    /* A violation may be what the scenario expects; it is what the report is about all the same. */
    if (about->check != nullptr) {
        text_add(&outcome, "%s %s", violation_verdict(&about->violation), about->check);
        text_add(&text, "%s", result->play.violation.text);
        return;
    }
    text_add(&outcome, "%s", scenario_outcome(batch.failure));
    if (result->has_failed) scenario_explain(&report, &text);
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

bool report_run_replay(struct report_run *r, struct observer *observer,
                       struct report_about *about) {
    struct job job = shrink_input_job(&r->run);
    struct evidence_observer evidence = {{observe_evidence, observer}, .run = r};
    job.conclude = cite_evidence;
    job.observer = &evidence.observer;
    job.machines = about->machines;
    /* If a crash is expected, the expectations are skipped, so that the report shows that crash. */
    if (job.scenario != nullptr && !r->is_lenient &&
        scenario_find(job.scenario, FORM_DEATH) == nullptr)
        job.verdict = JOB_AS_WRITTEN;
    const bool has_harm = job.scenario != nullptr && about->violation.harm.kind != HARM_NONE;
    if (has_harm) job = scenario_harm_job(&job, job.first);
    if (has_harm) job.observer = observer;
    r->result = shared_memory_new(sizeof *r->result);
    const bool is_played = r->result != nullptr && job_run_shared(&job, r->result);
    if (is_played && !has_harm && job.scenario != nullptr) scenario_harm_add(&job, r->result);
    if (is_played && !has_harm) describe_end(&job, r->result, about);
    if (!is_played) os_error_print("replay the run");
    shared_memory_free(r->result, sizeof *r->result);
    return is_played;
}
