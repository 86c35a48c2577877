/* known_policy.c - replays the scenarios of known findings before a command relies on them, and
 * applies their rates after it. */
#include "known_policy.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "base/os/warning.h"
#include "later_failure.h"
#include "named_outputs.h"
#include "outcome_text.h"
#include "repro_command.h"
#include "run/scenario/scenario_file.h"
#include "search/campaign/harmless.h"
#include "search/campaign/job.h"
#include "search/campaign/known_rate.h"
#include "search/campaign/pattern.h"
#include "stored_scenario.h"

/* ---- loading ---- */

static bool may_update(const struct common_options *o) {
    struct store_error error;
    if (o->known == nullptr) return output_fail("--update-rates needs --known");
    if (o->campaign.shards > 1)
        return output_fail("--update-rates cannot be used with --shard; use it with 'merge'");
    return store_probe_file(o->known, STORE_UPDATE, &error) ||
           output_fail("--update-rates: %s", error.text);
}

static void warn_of_reasons(const struct known_list *list) {
    for (size_t i = 0; i < list->count; i++)
        if (list->entries[i].has_doubtful_reason)
            warning_print("known",
                          "%s:%u: '%s' is no list of conditions, so it counts as the reason, and "
                          "the entry accepts every finding of its pattern",
                          list->path, list->entries[i].line, list->entries[i].reason);
}

/* The scenario of an entry is often the file of an earlier finding. */
static bool spare_scenarios(const struct common_options *o, const struct known_list *list) {
    for (size_t i = 0; i < list->count; i++)
        if (list->entries[i].scenario != nullptr) store_spare(list->entries[i].scenario);
    return list->count == 0 || named_outputs_probe(o);
}

bool known_policy_load(const struct common_options *o, struct known_list *out) {
    char message[OUTPUT_COMMAND_MAX];
    struct text error = text_begin(message, sizeof message);
    *out = (struct known_list){0};
    bool is_loaded = o->known == nullptr || known_load(out, o->known, &error) ||
                     output_fail("--known: %s", message);
    if (is_loaded) warn_of_reasons(out);
    if (is_loaded && spare_scenarios(o, out) && (!o->updates_rates || may_update(o))) return true;
    known_free(out);
    return false;
}

/* ---- harmless findings ---- */

struct ignored known_policy_ignored(const struct campaign *c, uint64_t seed,
                                    const struct known_entry *until) {
    struct job job = job_of_seed(c, seed, nullptr);
    job.until = until;
    return config_problem(&job.config) != nullptr ? c->ignored : job_find_ignored(job, c->known);
}

/* ---- scenarios ---- */

static void report_other_failure(const struct common_options *o, const struct known_list *list,
                                 const struct known_entry *entry, const struct node_impl *impl,
                                 const struct outcome *outcome, struct verdict *v) {
    char signature[OUTCOME_SIGNATURE_MAX], details[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(details, sizeof details);
    const struct circumstances *run = &outcome->result.circumstances;
    const struct condition *unmet = conditions_unmet(&entry->conditions, run);
    outcome_signature(outcome, signature);
    if (known_matches(entry, signature)) {
        text_add(&t, ", but without '%s' (", unmet->text);
        condition_explain(unmet, run, &t);
        text_add(&t, ")");
    }
    text_add(&t, ": %s; reproduce: ", outcome_describe(outcome).message);
    stored_scenario_add_command(o, entry->scenario, impl, &t);
    verdict_add(v, exit_code_of(outcome), "known-scenario",
                "%s:%u: new finding: %s now fails with %s%s", list->path, entry->line,
                entry->scenario, signature, details);
}

/* A misspelt clause is taken for a scenario, so the error names the entry. */
static bool load_scenario(const struct known_list *list, const struct known_entry *entry,
                          struct scenario *out) {
    if (access(entry->scenario, R_OK) != 0)
        return output_fail("--known: %s:%u: cannot read the scenario %s: %s", list->path,
                           entry->line, entry->scenario, strerror(errno));
    return scenario_load(entry->scenario, out, stderr) ||
           output_fail("--known: %s:%u: its scenario is invalid", list->path, entry->line);
}

/* After a change of timing, a scenario passes because its packets are not in flight. That says nothing
 * about its bug. */
static void report_stale(const struct known_list *list, const struct known_entry *entry,
                         const struct play_result *play, struct verdict *v) {
    if (play->skipped == 0)
        verdict_add(v, EXIT_PASSED, "stale-entry",
                    "%s:%u: stale entry: %s no longer fails; remove the entry if the bug is fixed",
                    list->path, entry->line, entry->scenario);
    else
        verdict_add(
            v, EXIT_PASSED, "stale-entry",
            "%s:%u: %s no longer applies: %u of its actions %s impossible, so it cannot show "
            "whether the bug is fixed; replace the scenario, or remove the entry",
            list->path, entry->line, entry->scenario, play->skipped,
            play->skipped == 1 ? "is" : "are");
}

static bool is_of_entry(const struct known_entry *entry, const struct outcome *outcome) {
    return known_accepts(entry, outcome_run_end(outcome, true).signature,
                         &outcome->result.circumstances);
}

/* A stall that the entry accepts is only screened (run.h). Any other failure that screening shows is a new finding only at the full
 * limit. The entry may also be that of the failure to which the scenario leads after an early warning. */
static bool play_for_entry(const struct common_options *o, struct job job, struct job_result *out) {
    static struct job_result later;
    const struct known_entry *entry = job.until;
    job.screens_stalls =
        !o->warnings_are_errors && scenario_find(job.scenario, FORM_LIVENESS) != nullptr;
    if (!job_run(&job, out)) return false;
    if (!out->has_finding || out->has_died || is_of_entry(entry, &out->outcome)) return true;
    const bool was_screened = job.screens_stalls;
    job.screens_stalls = false;
    if (was_screened && !job_run(&job, out)) return false;
    if (later_failure_follow(&job, out, nullptr, nullptr, &later) &&
        is_of_entry(entry, &later.outcome))
        *out = later;
    return true;
}

/* With its own rule ignored, the scenario of an entry would seem to be stale. */
static struct ignored ignored_beside(const struct ignored *all, const struct known_entry *entry) {
    struct ignored others = {0};
    for (const struct ignored_signature *s = all->items; s < all->items + all->count; s++)
        if (s->message != IGNORED_OUTSIDE_PAPER &&
            !(pattern_check(entry->pattern) & check_bit(message_table[s->message].check)))
            others.items[others.count++] = *s;
    return others;
}

static enum exit_code check_entry(const struct common_options *o, const struct known_list *list,
                                  struct known_entry *entry, const struct node_impl *impl,
                                  struct verdict *v) {
    static struct job_result r;
    struct scenario scenario;
    if (!load_scenario(list, entry, &scenario)) return EXIT_USAGE;
    struct job job = stored_scenario_job(o, &scenario, impl);
    const struct ignored ignored = ignored_beside(&o->campaign.ignored, entry);
    job.ignored = &ignored;
    job.known = list;
    job.until = entry;
    const bool is_done = play_for_entry(o, job, &r);
    scenario_free(&scenario);
    if (interrupt_signal) return EXIT_INTERRUPTED;
    if (!is_done) {
        os_error_print("replay %s", entry->scenario);
        return EXIT_INTERNAL;
    }
    if (r.play.broken != 0) {
        verdict_add(v, EXIT_PASSED, "known-scenario",
                    "%s:%u: %s was skipped: it needs %s, which the node rules out", list->path,
                    entry->line, entry->scenario, guarantees_rule_out(r.play.broken));
        return EXIT_PASSED;
    }
    if (!r.has_finding && r.play.outcome != PLAY_UNDECIDED) {
        /* Without its check, the scenario would seem to be stale. */
        if (!(pattern_check(entry->pattern) & ~o->campaign.enabled))
            report_stale(list, entry, &r.play, v);
        return EXIT_PASSED;
    }
    struct known_entry *accepting = nullptr;
    if (is_of_entry(entry, &r.outcome)) accepting = entry;
    else if (entry->migration.may_meet_other_bug) accepting = known_find(list, &r.outcome);
    if (accepting != nullptr) accepting->is_reproduced = true;
    else report_other_failure(o, list, entry, impl, &r.outcome, v);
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

enum exit_code known_policy_replay(const struct common_options *o, const struct known_list *list,
                                   const struct node_impl *impl, struct verdict *v) {
    enum exit_code code = EXIT_PASSED;
    if (!fits_node(list, impl)) return EXIT_USAGE;
    for (size_t i = 0; i < list->count && code != EXIT_INTERRUPTED; i++)
        if (list->entries[i].scenario != nullptr)
            code = exit_code_worse(code, check_entry(o, list, &list->entries[i], impl, v));
    return code;
}

/* ---- rates ---- */

void known_policy_apply_rates(const struct common_options *o, const struct campaign *c,
                              const struct campaign_result *r, struct verdict *v,
                              void (*investigate)(void *context, const struct known_entry *entry,
                                                  struct text *advice),
                              void *context) {
    const struct known_list *list = c->known;
    if (o->updates_rates) {
        known_rates_update(c, r, v);
        return;
    }
    const struct known_sample sample = known_rate_sample(c, &r->tally);
    const bool is_testable = known_rates_are_testable(c, r, v);
    for (size_t i = 0; i < list->count; i++) {
        struct known_entry *entry = &list->entries[i];
        char advice[2 * OUTPUT_COMMAND_MAX];
        struct text t = text_begin(advice, sizeof advice);
        entry->is_excessive = is_testable && known_rate_is_exceeded(list, entry, sample);
        if (!entry->is_excessive && !known_rate_is_surprising(entry)) continue;
        investigate(context, entry, &t);
        v->is_summing = true;
        known_rate_report(list, entry, sample, advice, v);
        v->is_summing = false;
    }
    if (is_testable) known_rates_note_unrated(list, v);
}

void known_policy_advise(const char *program, const struct campaign *c,
                         const struct known_entry *entry, struct text *advice) {
    if (entry->is_excessive && entry->unrated > 0 && !entry->rate.has_adversary)
        text_add(advice,
                 "With the adversary's seeds, which its rate leaves out, it accepted %" PRIu64 ". ",
                 entry->count);
    text_add(advice, entry->count == 1 ? "Its seed is" : "Its first seeds are");
    for (uint32_t i = 0; i < entry->seed_count; i++)
        text_add(advice, "%s %" PRIu64, i > 0 ? "," : "", entry->seeds[i]);
    text_add(advice, "; shrink %s with: ", entry->count == 1 ? "it" : "one");
    repro_command(c, program, entry->seeds[0], advice);
}

/* ---- the limits of raftsim ---- */

void known_policy_check_undecided(const struct common_options *o, const struct campaign *c,
                                  const struct campaign_result *r, struct verdict *v) {
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    if (r->undecided == 0 || c->shards > 1) return;
    repro_command(c, o->program, r->undecided_seed, &t);
    if (o->known != nullptr) {
        text_add(&t, " --known ");
        text_add_quoted(&t, o->known);
    }
    verdict_check_undecided(v, r, o->campaign.undecided_percent, command);
}
