/* confirmation.c - compares two failures of a job by their signatures. */
#include "confirmation.h"

#include <stdio.h>
#include <string.h>

#include "node/catalog/programs.h"

/* A scenario must not depend on what another one has left in the globals or the heap of a library,
 * for example by a crash that it expects. A new process costs a library little. */
bool jobs_share_process(const struct job *jobs, size_t count) {
    for (const struct job *job = jobs; job < jobs + count; job++)
        if (job->scenario != nullptr && !program_holds_all_code(job->impl)) return false;
    return true;
}

/* A scenario may fail without a signature. Its statement then stands for one. */
static void name_failure(const struct job *job, const struct job_result *r,
                         char out[OUTCOME_SIGNATURE_MAX]) {
    out[0] = 0;
    if (!r->has_failed) return;
    if (r->has_finding) outcome_signature(&r->outcome, out);
    else if (r->play.statement < job->scenario->statement_count)
        snprintf(out, OUTCOME_SIGNATURE_MAX, "line %u",
                 job->scenario->statements[r->play.statement].line);
    else snprintf(out, OUTCOME_SIGNATURE_MAX, "its end");
}

bool confirmation_begin(const struct job *job, const struct job_result *first,
                        struct job_result *repetition) {
    name_failure(job, first, repetition->first_failure);
    return first->has_failed;
}

bool confirmation_has_failed(const struct job *job, const struct job_result *result,
                             char out[CONFIRMATION_TEXT_SIZE]) {
    char second[OUTCOME_SIGNATURE_MAX];
    name_failure(job, result, second);
    if (result->first_failure[0] == 0 || strcmp(result->first_failure, second) == 0) return false;
    snprintf(out, CONFIRMATION_TEXT_SIZE,
             "it failed (%s) in a process that had run other scenarios, but %s in a new one; state "
             "probably leaks from one run into the next",
             result->first_failure, result->has_failed ? "failed differently" : "passed");
    return true;
}
