/* scenario_harm.c - runs the scenario again, past its warning. */
#include "scenario_harm.h"

#include "outcome_text.h"

struct job scenario_harm_job(const struct job *job, uint64_t seed) {
    struct job past = *job;
    past.passes_warning = past.is_quiet = true;
    past.is_unforked = past.finds_leaks = past.is_repeated = past.screens_stalls = false;
    past.verdict = JOB_PASSED;
    past.first = past.last = seed;
    past.trace = nullptr;
    past.observer = nullptr;
    past.machines = nullptr;
    past.conclude = nullptr;
    return past;
}

bool scenario_harm_add(const struct job *job, struct job_result *result) {
    static struct job_result end;
    struct violation *v = &result->play.violation;
    const struct violation *passed = &end.warning.violation;
    if (result->has_died || result->play.outcome != PLAY_VIOLATED ||
        !message_needs_harm(v->message))
        return false;
    const struct job past = scenario_harm_job(job, result->seed);
    if (!job_run(&past, &end) || !end.has_finding) return false;
    if (!passed->is_found || passed->message != v->message || passed->step != v->step) return false;
    v->harm = outcome_as_harm(&end.outcome);
    struct text t = text_begin(v->harm.text, sizeof v->harm.text);
    text_add(&t, "%s", outcome_describe(&end.outcome).message);
    result->outcome.result.violation.harm = v->harm;
    return v->harm.kind != HARM_NONE;
}
