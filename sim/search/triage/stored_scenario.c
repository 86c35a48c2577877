/* stored_scenario.c - the job and the command that replay a stored scenario. */
#include "stored_scenario.h"

#include <stdlib.h>

#include "base/common/store.h"
#include "base/os/interrupt.h"

#include "node/catalog/programs.h"
#include "repro_command.h"
#include "run/scenario/check_list.h"
#include "run/scenario/scenario_print.h"
#include "search/campaign/harmless.h"

struct job stored_scenario_job(const struct common_options *o, const struct scenario *s,
                               const struct node_impl *impl) {
    struct job job = job_of_scenario(s, impl);
    job.verdict = JOB_PASSED;
    job.enabled = o->campaign.enabled;
    job.named = o->campaign.named;
    job.ignored = &o->campaign.ignored;
    job.known = o->campaign.known;
    job.hang_seconds = o->campaign.hang_seconds;
    return job;
}

/* Only --expect makes `replay` skip impossible actions and exit with the status of the failure. */
void stored_scenario_add_command(const struct common_options *o, const char *path,
                                 const struct node_impl *impl, struct text *out) {
    text_add_quoted(out, o->program);
    text_add(out, " replay ");
    text_add_quoted(out, path);
    if (impl != nullptr) repro_add_node(impl, out);
    else program_add_option(out);
    text_add(out, " --expect pass");
    repro_add_checks(&o->campaign, out);
}
