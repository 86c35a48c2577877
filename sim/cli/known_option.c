/* known_option.c - replays the scenarios of known findings before a command relies on them. */
#include "known_option.h"

#include "interrupt.h"
#include "os_error.h"
#include "scenario_file.h"
#include "scenario_report.h"
#include "setup.h"

/* The node that the scenario names is ignored, because a data file must not load a library. */
static enum exit_code check_entry(const struct known_list *list, const struct known_entry *entry,
                                  const struct node_impl *impl) {
    static struct scenario_job_result result;
    struct scenario scenario;
    struct finding finding;
    char signature[FINDING_SIGNATURE_MAX] = "";
    if (!scenario_load(entry->scenario, &scenario, stderr)) return EXIT_USAGE;
    struct scenario_job job = {.scenario = &scenario,
                               .impl = impl,
                               .first = setup_seed(&scenario),
                               .last = setup_seed(&scenario),
                               .verdict = JOB_PASSED,
                               .hang_seconds = CAMPAIGN_HANG_SECONDS,
                               .is_quiet = true};
    bool is_done = scenario_job_run(&job, &result);
    scenario_free(&scenario);
    if (interrupt_signal) return EXIT_INTERRUPTED;
    if (!is_done) {
        os_error_print("replay %s", entry->scenario);
        return EXIT_INTERNAL;
    }
    if (scenario_finding(&result, &finding)) finding_signature(&finding, signature);
    if (known_matches(entry, signature)) return EXIT_PASSED;
    output_remark("%s:%u: stale entry: %s %s%s; remove the entry if the bug is fixed", list->path,
                  entry->line, entry->scenario,
                  signature[0] == 0 ? "no longer fails" : "now fails with ", signature);
    return EXIT_USAGE;
}

enum exit_code known_option_load(const struct options *o, const struct node_impl *impl,
                                 struct known_list *out) {
    char message[OUTPUT_COMMAND_MAX];
    struct text error = text_begin(message, sizeof message);
    enum exit_code code = EXIT_PASSED;
    *out = (struct known_list){0};
    if (o->known == NULL) return code;
    if (!known_load(out, o->known, &error)) {
        output_remark("--known: %s", message);
        return EXIT_USAGE;
    }
    for (size_t i = 0; i < out->count && impl != NULL && code != EXIT_INTERRUPTED; i++)
        if (out->entries[i].scenario != NULL)
            code = exit_code_worse(code, check_entry(out, &out->entries[i], impl));
    return code;
}
