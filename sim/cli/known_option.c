/* known_option.c - replays the scenarios of known findings before a command relies on them, and
 * applies their rates after it. */
#include "known_option.h"

#include <inttypes.h>

#include "check_list.h"
#include "finding_output.h"
#include "interrupt.h"
#include "known_rate.h"
#include "option_table.h"
#include "os_error.h"
#include "pattern.h"
#include "repro_command.h"
#include "scenario_file.h"
#include "scenario_report.h"
#include "setup.h"
#include "single_run.h"
#include "store.h"
#include "summary.h"

/* ---- loading ---- */

static bool may_update(const struct options *o) {
    struct store_error error;
    if (o->known == NULL) return output_fail("--update-rates needs --known");
    if (o->campaign.shards > 1)
        return output_fail("--update-rates cannot be used with --shard; use it with 'merge'");
    return store_probe_file(o->known, &error) || output_fail("--update-rates: %s", error.text);
}

bool known_option_load(const struct options *o, struct known_list *out) {
    char message[OUTPUT_COMMAND_MAX];
    struct text error = text_begin(message, sizeof message);
    *out = (struct known_list){0};
    bool is_loaded = o->known == NULL || known_load(out, o->known, &error) ||
                     output_fail("--known: %s", message);
    if (is_loaded && (!o->updates_rates || may_update(o))) return true;
    known_free(out);
    return false;
}

/* ---- harmless findings ---- */

static bool has_harmless(const struct known_list *list) {
    for (size_t i = 0; i < list->count; i++)
        if (list->entries[i].is_harmless) return true;
    return false;
}

struct ignored known_option_ignored(const struct campaign *c, uint64_t seed,
                                    const struct known_entry *until) {
    struct single_run run = {
        .impl = c->impl, .enabled = c->enabled, .hang_seconds = c->hang_seconds, .is_quiet = true};
    struct finding finding;
    bool has_failed;
    campaign_draw(c, seed, NULL, &run.config, &run.choices);
    if (config_problem(&run.config) != NULL || !has_harmless(c->known)) return c->ignored;
    while (single_run_execute(&run, &finding, &has_failed) && has_failed) {
        const struct known_entry *entry = known_find_harmless(c->known, &finding);
        if (entry == NULL || entry == until) break;
        if (!ignored_add(&run.config.ignored, &finding.result.violation)) break;
    }
    return run.config.ignored;
}

/* Returns true if the scenario has met the harmless finding of another entry, and now ignores it. */
static bool pass_other_entry(const struct known_list *list, const struct known_entry *entry,
                             const struct scenario_job_result *result, struct scenario *scenario) {
    struct finding finding;
    char signature[FINDING_SIGNATURE_MAX];
    if (!scenario_finding(result, &finding)) return false;
    finding_signature(&finding, signature);
    return !known_accepts(entry, signature, &finding.result.circumstances) &&
           known_find_harmless(list, &finding) != NULL &&
           check_list_ignore(scenario, &finding.result.violation);
}

/* ---- scenarios ---- */

static void report_other_failure(const struct options *o, const struct known_list *list,
                                 const struct known_entry *entry, const struct node_impl *impl,
                                 const struct finding *finding, struct verdict *v) {
    char signature[FINDING_SIGNATURE_MAX], details[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(details, sizeof details);
    const struct circumstances *run = &finding->result.circumstances;
    const struct condition *unmet = conditions_unmet(&entry->conditions, run);
    struct campaign campaign = {.impl = impl};
    finding_signature(finding, signature);
    if (pattern_matches(entry->pattern, signature)) {
        text_add(&t, ", but without '%s' (", unmet->text);
        condition_explain(unmet, run, &t);
        text_add(&t, ")");
    }
    text_add(&t, ": %s; reproduce: ", finding_describe(finding).message);
    text_add_quoted(&t, o->program);
    text_add(&t, " replay ");
    text_add_quoted(&t, entry->scenario);
    option_print_node(&campaign, &t);
    verdict_add(v, exit_code_of(finding->kind), "known-scenario",
                "%s:%u: new finding: %s now fails with %s%s --expect pass", list->path, entry->line,
                entry->scenario, signature, details);
}

/* The node that the scenario names is ignored, because a data file must not load a library. */
static enum exit_code check_entry(const struct options *o, const struct known_list *list,
                                  const struct known_entry *entry, const struct node_impl *impl,
                                  struct verdict *v) {
    static struct scenario_job_result result;
    struct scenario scenario;
    struct finding finding;
    char signature[FINDING_SIGNATURE_MAX];
    if (!scenario_load(entry->scenario, &scenario, stderr)) return EXIT_USAGE;
    struct scenario_job job = {.scenario = &scenario,
                               .impl = impl,
                               .first = setup_seed(&scenario),
                               .last = setup_seed(&scenario),
                               .verdict = JOB_PASSED,
                               .hang_seconds = CAMPAIGN_HANG_SECONDS,
                               .is_quiet = true};
    bool is_done = scenario_job_run(&job, &result);
    while (is_done && pass_other_entry(list, entry, &result, &scenario))
        is_done = scenario_job_run(&job, &result);
    scenario_free(&scenario);
    if (interrupt_signal) return EXIT_INTERRUPTED;
    if (!is_done) {
        os_error_print("replay %s", entry->scenario);
        return EXIT_INTERNAL;
    }
    if (!scenario_finding(&result, &finding)) {
        verdict_add(v, EXIT_USAGE, "known-scenario",
                    "%s:%u: stale entry: %s no longer fails; remove the entry if the bug is fixed",
                    list->path, entry->line, entry->scenario);
        return EXIT_PASSED;
    }
    finding_signature(&finding, signature);
    if (!known_accepts(entry, signature, &finding.result.circumstances))
        report_other_failure(o, list, entry, impl, &finding, v);
    return EXIT_PASSED;
}

static bool fits_node(const struct known_list *list, const struct node_impl *impl) {
    char cause[OUTPUT_COMMAND_MAX];
    struct text error = text_begin(cause, sizeof cause);
    for (size_t i = 0; i < list->count; i++)
        if (!conditions_fit_node(&list->entries[i].conditions, impl, &error))
            return output_fail("--known: %s:%u: %s", list->path, list->entries[i].line, cause);
    return true;
}

enum exit_code known_option_replay(const struct options *o, const struct known_list *list,
                                   const struct node_impl *impl, struct verdict *v) {
    enum exit_code code = EXIT_PASSED;
    if (!fits_node(list, impl)) return EXIT_USAGE;
    for (size_t i = 0; i < list->count && code != EXIT_INTERRUPTED; i++)
        if (list->entries[i].scenario != NULL)
            code = exit_code_worse(code, check_entry(o, list, &list->entries[i], impl, v));
    return code;
}

enum exit_code known_option_verify(const struct options *o, const struct known_list *list,
                                   const struct node_impl *impl) {
    struct verdict v = {0};
    enum exit_code code = known_option_replay(o, list, impl, &v);
    verdict_conclude(&v);
    summary_print(NULL, &v, &(struct summary_options){.format = o->format, .is_quiet = true});
    code = exit_code_worse(code, v.code);
    verdict_free(&v);
    return code;
}

/* ---- rates ---- */

void known_option_apply_rates(const struct options *o, const struct campaign *c,
                              const struct campaign_result *r, struct verdict *v,
                              void (*investigate)(void *context, const struct known_entry *entry,
                                                  struct text *advice),
                              void *context) {
    const struct known_list *list = c->known;
    if (o->updates_rates) {
        known_rates_update(c, r, v);
        return;
    }
    if (!known_rates_are_testable(c, r, v)) return;
    for (size_t i = 0; i < list->count; i++) {
        char advice[2 * OUTPUT_COMMAND_MAX];
        struct text t = text_begin(advice, sizeof advice);
        if (!known_rate_is_exceeded(list, &list->entries[i], r->tally.runs)) continue;
        investigate(context, &list->entries[i], &t);
        known_rate_report(list, &list->entries[i], r->tally.runs, advice, v);
    }
}

void known_option_advise(const char *program, const struct campaign *c,
                         const struct known_entry *entry, struct text *advice) {
    text_add(advice, "Its first seeds are");
    for (uint32_t i = 0; i < entry->seed_count; i++)
        text_add(advice, "%s %" PRIu64, i > 0 ? "," : "", entry->seeds[i]);
    text_add(advice, "; shrink one with: ");
    repro_command(c, program, entry->seeds[0], advice);
}

/* ---- the limits of raftsim ---- */

void known_option_check_undecided(const struct options *o, const struct campaign *c,
                                  const struct campaign_result *r, struct verdict *v) {
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    if (r->undecided == 0 || c->shards > 1) return;
    repro_command(c, o->program, r->undecided_seed, &t);
    if (o->known != NULL) {
        text_add(&t, " --known ");
        text_add_quoted(&t, o->known);
    }
    verdict_check_undecided(v, r, o->campaign.undecided_percent, command);
}
