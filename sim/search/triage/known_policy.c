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
#include "named_outputs.h"
#include "outcome_text.h"
#include "repro_command.h"
#include "run/scenario/scenario_file.h"
#include "search/campaign/harmless.h"
#include "search/campaign/job.h"
#include "search/campaign/known_rate.h"
#include "search/campaign/pattern.h"
#include "stored_finding.h"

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

struct seed_run {
    struct job run;
    const struct known_list *known;
    const struct known_entry *until;
    struct job_result result;
};

static bool has_harmless(const struct known_list *list) {
    for (size_t i = 0; i < list->count; i++)
        if (list->entries[i].is_harmless) return true;
    return false;
}

static const struct outcome *run_seed(void *context) {
    struct seed_run *s = context;
    if (!job_run(&s->run, &s->result) || !s->result.has_failed) return nullptr;
    return known_find(s->known, &s->result.outcome) != s->until ? &s->result.outcome : nullptr;
}

struct ignored known_policy_ignored(const struct campaign *c, uint64_t seed,
                                    const struct known_entry *until) {
    struct seed_run s = {.run = job_of_seed(c, seed, nullptr), .known = c->known, .until = until};
    if (config_problem(&s.run.config) != nullptr || !has_harmless(c->known)) return c->ignored;
    harmless_loop_run(&(struct harmless_loop){
        .known = c->known, .ignored = &s.run.config.ignored, .run = run_seed, .context = &s});
    return s.run.config.ignored;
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
    stored_finding_add_command(o, entry->scenario, impl, &t);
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

static enum exit_code check_entry(const struct common_options *o, const struct known_list *list,
                                  struct known_entry *entry, const struct node_impl *impl,
                                  struct verdict *v) {
    struct scenario scenario;
    struct stored_finding stored = {.scenario = &scenario,
                                    .impl = impl,
                                    .known = list,
                                    .entry = entry,
                                    .trusts_entry = !o->warnings_are_errors};
    char signature[OUTCOME_SIGNATURE_MAX];
    if (!load_scenario(list, entry, &scenario)) return EXIT_USAGE;
    bool is_done = stored_finding_replay(&stored, o);
    scenario_free(&scenario);
    if (interrupt_signal) return EXIT_INTERRUPTED;
    if (!is_done) {
        os_error_print("replay %s", entry->scenario);
        return EXIT_INTERNAL;
    }
    if (stored.is_ruled_out) {
        verdict_add(v, EXIT_PASSED, "known-scenario",
                    "%s:%u: %s was skipped: it needs %s, which the node rules out", list->path,
                    entry->line, entry->scenario, guarantees_rule_out(stored.result->play.broken));
        return EXIT_PASSED;
    }
    if (!stored.has_failed && stored.result->play.outcome != PLAY_UNDECIDED) {
        /* Without its check, the scenario would seem to be stale. */
        if (!(pattern_check(entry->pattern) & ~o->campaign.enabled))
            report_stale(list, entry, &stored.result->play, v);
        return EXIT_PASSED;
    }
    outcome_signature(&stored.outcome, signature);
    const struct circumstances *run = &stored.outcome.result.circumstances;
    struct known_entry *accepting = nullptr;
    if (known_accepts(entry, signature, run)) accepting = entry;
    else if (entry->migration.may_meet_other_bug)
        accepting = known_find_signature(list, signature, run);
    if (accepting != nullptr) accepting->is_reproduced = true;
    else report_other_failure(o, list, entry, impl, &stored.outcome, v);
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
