/* verdict.c - collects the notices of a command. */
#include "verdict.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/interrupt.h"
#include "base/os/warning.h"
#include "known.h"
#include "node/catalog/node_facts.h"

/* A correct node can fail all attempts of one run, for example while it has no quorum. Even if that
 * happened in every second run, 30 runs would cause a false warning once in 10^9 campaigns. */
constexpr int ATTEMPTED_RUNS_MIN = 30;

__attribute__((format(printf, 1, 0))) static char *format_text(const char *format, va_list args) {
    char *text;
    if (vasprintf(&text, format, args) < 0) exit_if_null(nullptr);
    return text;
}

/* A new bug may be the reason why the scenario of an entry no longer shows its finding, so such an error sets the
 * exit code only if nothing else has failed. */
static bool is_stale(const struct notice *n) { return strcmp(n->kind, "stale-entry") == 0; }

static void append(struct verdict *v, struct notice notice) {
    v->notices = exit_if_null(realloc(v->notices, (v->notice_count + 1) * sizeof notice));
    notice.is_of_totals = v->is_summing;
    v->notices[v->notice_count++] = notice;
    if (!is_stale(&notice)) v->code = exit_code_worse(notice.code, v->code);
}

void verdict_add(struct verdict *v, enum exit_code code, const char *kind, const char *format,
                 ...) {
    va_list args;
    va_start(args, format);
    append(v,
           (struct notice){kind, code, format_text(format, args), .strict_code = EXIT_UNREACHED});
    va_end(args);
}

void verdict_add_warning(struct verdict *v, enum exit_code strict_code, const char *kind,
                         const char *format, ...) {
    va_list args;
    va_start(args, format);
    append(v, (struct notice){kind, EXIT_PASSED, format_text(format, args),
                              .strict_code = strict_code});
    va_end(args);
}

void verdict_note_briefly(struct verdict *v, const char *text, const char *brief) {
    for (size_t i = 0; i < v->note_count; i++)
        if (strcmp(v->notes[i].text, text) == 0) return;
    v->notes = exit_if_null(realloc(v->notes, (v->note_count + 1) * sizeof *v->notes));
    v->notes[v->note_count++] = (struct verdict_note){
        exit_if_null(strdup(text)), brief != nullptr ? exit_if_null(strdup(brief)) : nullptr};
    if (!v->is_summing) v->own_note_count = v->note_count;
}

void verdict_note(struct verdict *v, const char *format, ...) {
    va_list args;
    va_start(args, format);
    char *text = format_text(format, args);
    va_end(args);
    verdict_note_briefly(v, text, nullptr);
    free(text);
}

bool verdict_has_notice(const struct verdict *v, const char *text) {
    for (size_t i = 0; i < v->notice_count; i++)
        if (strcmp(v->notices[i].text, text) == 0) return true;
    return false;
}

void verdict_conclude(struct verdict *v, bool warnings_are_errors) {
    const struct warning *w;
    if (v->failed_option != nullptr && v->code == EXIT_PASSED &&
        v->counts.known + v->counts.skipped == 0)
        verdict_add(v, EXIT_NONDETERMINISTIC, "unrepeated",
                    "nondeterminism: the run for %s failed, and passed when it was run again",
                    v->failed_option);
    for (size_t i = 0; (w = warning_at(i)) != nullptr; i++)
        if (!verdict_has_notice(v, w->text))
            append(v, (struct notice){w->kind, EXIT_PASSED, exit_if_null(strdup(w->text)),
                                      EXIT_UNREACHED, .is_shown = true});
    for (size_t i = 0; i < v->notice_count && warnings_are_errors; i++) {
        struct notice *n = &v->notices[i];
        if (n->code != EXIT_PASSED) continue;
        n->code = is_stale(n) ? EXIT_USAGE : n->strict_code;
        if (!is_stale(n)) v->code = exit_code_worse(n->code, v->code);
    }
    for (size_t i = 0; i < v->notice_count && v->code == EXIT_PASSED; i++)
        v->code = v->notices[i].code;
}

void verdict_add_failure(struct verdict *v, enum exit_code code) {
    v->counts.failed++;
    v->code = exit_code_worse(v->code, code);
}

void verdict_add_abort(struct verdict *v, const char *purpose) {
    if (interrupt_signal)
        verdict_add(v, EXIT_INTERRUPTED, "interrupted", "the command was interrupted");
    else
        verdict_add(v, os_error.number == OS_ERROR_DESCRIPTION ? EXIT_USAGE : EXIT_INTERNAL,
                    "worker", "cannot %s: %s: %s", purpose, os_error.operation,
                    os_error_cause(&os_error));
}

uint64_t verdict_count_errors(const struct verdict *v) {
    uint64_t count = v->counts.unreadable;
    for (size_t i = 0; i < v->notice_count; i++)
        count += v->notices[i].code != EXIT_PASSED && v->notices[i].code != EXIT_INTERRUPTED;
    const bool has_failed = v->code != EXIT_PASSED && v->code != EXIT_INTERRUPTED;
    return has_failed && count + v->counts.failed == 0 ? 1 : count;
}

void verdict_add_other_cause(struct verdict *v, const struct known_list *list,
                             const struct known_entry *entry, const struct outcome *outcome,
                             const char *shown_by) {
    verdict_add(v, exit_code_of(outcome), "known-conditions",
                "%s:%u: new finding: seed %" PRIu64
                " meets the conditions of %s, but its shrunk run does not: see %s",
                list->path, entry->line, outcome->seed, entry->name,
                shown_by != nullptr ? shown_by : "above");
}

/* A few seeds may all have a known finding by chance, or because the user reproduces it. The libraries with the most
 * known bugs still pass two runs in five, and so one of ten in 99 % of their campaigns. */
void verdict_check_known(struct verdict *v, const struct campaign *c,
                         const struct campaign_result *r, uint64_t passed) {
    constexpr int SEEDS_MIN = 10;
    constexpr int PASSED_ONE_IN = 20;
    if (r->known == 0 || c->shards > 1 || passed * PASSED_ONE_IN > r->tally.runs) return;
    if (campaign_seeds(c) >= SEEDS_MIN && v->code == EXIT_PASSED)
        verdict_add(v, EXIT_UNREACHED, "inconclusive",
                    "the campaign is inconclusive: %" PRIu64 " of %" PRIu64
                    " runs ended at a known finding, which hides any later bug; fix the most "
                    "frequent one, or mark it as harmless",
                    r->known, r->tally.runs);
    else if (r->known > 1 && r->known == r->tally.runs)
        verdict_add(v, EXIT_PASSED, "known", "every run ended early, at a known finding");
}

void verdict_check_undecided(struct verdict *v, const struct campaign_result *r, uint32_t percent,
                             const char *again) {
    if (r->undecided * 100 <= r->tally.runs * percent) return;
    verdict_add(v, EXIT_UNREACHED, "undecided",
                "%" PRIu64 " of %" PRIu64
                " runs ended at a limit of raftsim, more than the %u %% of "
                "--max-undecided; the reason of the first: %s; reproduce: %s",
                r->undecided, r->tally.runs, percent, r->undecided_reason, again);
}

/* The campaigns of servers are short, so a few runs are enough for a note, but not for a warning. */
static void check_operations(struct verdict *v, const struct tally *tally) {
    constexpr int FAILURES_MIN = 10;
    const uint64_t passed = tally->runs - tally->failures;
    for (uint32_t i = 0; i < tally->results.count && passed > 0; i++) {
        const struct result_count *r = &tally->results.items[i];
        if (r->successes > 0 || r->failures < FAILURES_MIN || result_is_warning(r)) continue;
        char line[RESULT_WARNING_SIZE];
        snprintf(line, sizeof line, "%s never succeeded in %" PRIu64 " attempts%s%s", r->name,
                 r->failures, r->errors[0].count > 0 ? "; its commonest error: " : "",
                 r->errors[0].text);
        if (passed >= ATTEMPTED_RUNS_MIN) verdict_add(v, EXIT_PASSED, "capability", "%s", line);
        else verdict_note(v, "%s", line);
    }
}

static void check_clients(struct verdict *v, const struct result_counts *results) {
    for (const struct result_count *r = results->items; r < results->items + results->count; r++) {
        if (!result_is_warning(r)) continue;
        char line[RESULT_WARNING_SIZE];
        struct text t = text_begin(line, sizeof line);
        result_add_warning(&t, r);
        verdict_add(v, EXIT_PASSED, "client", "%s", line);
    }
}

void verdict_check_capabilities(struct verdict *v, uint32_t declared, const struct tally *tally) {
    for (size_t i = 0; i < CAPABILITY_COUNT; i++) {
        const struct capability *c = &capability_table[i];
        if (!(declared & c->flag) || tally->attempted[i] < ATTEMPTED_RUNS_MIN) continue;
        if (capability_has_worked(c, tally->counts)) continue;
        verdict_add(v, EXIT_PASSED, "capability",
                    "%s never worked: the node declares it, and %" PRIu64 " runs attempted it",
                    c->name, tally->attempted[i]);
    }
    check_operations(v, tally);
    check_clients(v, &tally->results);
    if (tally->counts[COVERAGE_SHUTDOWN_KILLED] > 0)
        verdict_add(v, EXIT_PASSED, "shutdown",
                    "%" PRIu64 " shutdowns had to be killed, because the node had not exited after "
                    "four election timeouts",
                    tally->counts[COVERAGE_SHUTDOWN_KILLED]);
}

#define NEVER_HAPPENED "the node declares %s, but this fault never happened"

/* The rarest of these faults is in about one seed of 100, and other profiles leave some out by design.
 * An option may rule a fault out on purpose. */
void verdict_check_faults(struct verdict *v, const struct campaign *c, const struct tally *tally) {
    constexpr int RUNS_MIN = 1000;
    if (tally->runs - tally->failures < RUNS_MIN || c->request.profile != PROFILE_DEFAULT) return;
    const uint32_t missed =
        node_facts(c->impl)->written.bits[FLAG_CAPABILITY] & ~tally->opt_in_faults;
    for (const struct declared_fault *fault = declared_faults; fault->flag != 0; fault++)
        if ((missed & fault->flag) && c->override_count > 0)
            verdict_note(v, NEVER_HAPPENED, fault->name);
        else if (missed & fault->flag)
            verdict_add(v, EXIT_PASSED, "fault", NEVER_HAPPENED, fault->name);
}

void verdict_check_packet_bytes(struct verdict *v, const struct campaign_result *result) {
    if (!result->has_other_bytes) return;
    verdict_add(v, EXIT_PASSED, "packet-bytes",
                "two runs of a seed took the same steps, but the bytes of their packets differ; "
                "unless that is only the padding of a struct, the node is nondeterministic, as by "
                "the instruction rdrand");
}

/* A server may put several writes into one entry, and a short run need have no election. */
void verdict_check_decoder(struct verdict *v, const struct case_counts *counts, uint64_t runs) {
    constexpr int WRITES_MIN = 10;
    constexpr int WRITES_PER_ENTRY_MAX = 10;
    constexpr int RUNS_MIN = 5;
    const uint64_t writes = counts->decoded[DECODED_WRITES], votes = counts->of[CASE_WIRE_VOTE];
    const uint64_t entries = counts->decoded[DECODED_ENTRIES],
                   commits = counts->decoded[DECODED_COMMITS];
    const bool lacks_entries =
        (entries < commits ? entries : commits) * WRITES_PER_ENTRY_MAX < writes;
    if (writes < WRITES_MIN || !(lacks_entries || (votes == 0 && runs >= RUNS_MIN))) return;
    verdict_add(v, EXIT_PASSED, "decoder",
                "%" PRIu64 " writes succeeded, but the decoder has found %" PRIu64
                " entries, %" PRIu64 " committed entries and %" PRIu64
                " votes; it may skip some messages, or follow another Raft group",
                writes, entries, commits, votes);
}

void verdict_free(struct verdict *v) {
    for (size_t i = 0; i < v->notice_count; i++) free(v->notices[i].text);
    free(v->notices);
    for (size_t i = 0; i < v->note_count; i++) free(v->notes[i].text), free(v->notes[i].brief);
    free(v->notes);
    claims_free(&v->claims);
}
