/* report_run.c - replays a saved run or a scenario for the writer of a report. */
#include "report_run.h"

#include <stdio.h>
#include <string.h>

#include "app/output/finding_advice.h"
#include "app/output/finding_output.h"
#include "app/output/scenario_report.h"
#include "base/os/os_error.h"
#include "base/os/shared_memory.h"
#include "search/campaign/single_run.h"

/* A cluster in its liveness phase always waits for something, but that explains only a stall. */
static void take_violation(const struct violation *v, const struct description *description,
                           struct report_about *about) {
    bool is_stall = v->is_found && v->check == CHECK_PROGRESS;
    snprintf(about->waits, sizeof about->waits, "%s", is_stall ? description->waits_for : "");
    snprintf(about->backtrace, sizeof about->backtrace, "%s", description->backtrace);
    if (!v->is_found) return;
    about->check = check_table[v->check].name;
    about->violation = *v;
    const char *cause = advice_cause(v);
    if (cause != NULL) snprintf(about->cause, sizeof about->cause, CAUSE_LABEL "%s", cause);
}

/* ---- a recorded run ---- */

static bool replay_choices(const struct shrink_input *run, struct observer *observer,
                           struct report_about *about) {
    struct single_run single = shrink_input_run(run);
    struct finding finding;
    static struct description description;
    single.description = &description;
    single.observer = observer;
    single.machines = about->machines;
    if (!single_run_execute(&single, &finding, &about->has_failed)) return false;
    struct finding_text text = finding_describe(about->has_failed ? &finding : NULL);
    snprintf(about->outcome, sizeof about->outcome, "%s", text.outcome);
    snprintf(about->text, sizeof about->text, "%s", text.message);
    take_violation(&finding.result.violation, &description, about);
    bool has_died = finding.kind == FINDING_ABORTED || finding.kind == FINDING_HUNG;
    if (about->has_failed && has_died) about->crashed_node = finding.place.node;
    about->step = finding.result.steps;
    about->digest = finding.result.digest;
    return true;
}

/* ---- a scenario ---- */

static void describe_scenario(const struct scenario_job *job, struct scenario_job_result *result,
                              struct report_about *about) {
    bool has_failed = scenario_job_has_failed(result);
    struct batch_result batch = {.failure = has_failed ? result : NULL};
    struct scenario_report report = {.path = "", .job = job, .result = &batch};
    struct text text = text_begin(about->text, sizeof about->text);
    about->has_failed = has_failed;
    about->step = result->play.steps;
    about->digest = result->play.digest;
    take_violation(&result->play.violation, &result->description, about);
    if (result->has_died) about->crashed_node = result->finding.place.node;
    struct text outcome = text_begin(about->outcome, sizeof about->outcome);
    /* A violation may be what the scenario expects; it is what the report is about all the same. */
    if (about->check != NULL) {
        text_add(&outcome, "violation %s", about->check);
        text_add(&text, "%s", result->play.violation.text);
        return;
    }
    text_add(&outcome, "%s", scenario_outcome(batch.failure));
    if (has_failed) scenario_explain(&report, &text);
}

/* If the scenario expects a crash, its expectations are skipped, so that the report shows the crash. */
static bool checks_expectations(const struct report_run *r) {
    return !r->is_lenient && scenario_find(r->run.scenario, FORM_DEATH) == NULL;
}

static bool replay_scenario(struct report_run *r, struct observer *observer,
                            struct report_about *about) {
    struct scenario_job job = {.scenario = r->run.scenario,
                               .impl = r->run.impl,
                               .enabled = r->run.enabled,
                               .verdict = checks_expectations(r) ? JOB_AS_WRITTEN : JOB_PASSED,
                               .first = r->run.seed,
                               .last = r->run.seed,
                               .hang_seconds = CAMPAIGN_HANG_SECONDS,
                               .is_quiet = true,
                               .observer = observer,
                               .machines = about->machines};
    if (!scenario_job_run_shared(&job, r->result)) return false;
    describe_scenario(&job, r->result, about);
    return true;
}

bool report_run_replay(struct report_run *r, struct observer *observer,
                       struct report_about *about) {
    bool is_scenario = r->run.scenario != NULL;
    if (is_scenario && r->result == NULL) r->result = shared_memory_new(sizeof *r->result);
    bool is_played = is_scenario ? r->result != NULL && replay_scenario(r, observer, about)
                                 : replay_choices(&r->run, observer, about);
    if (!is_played) os_error_print("replay the run");
    return is_played;
}
