/* verdict.c - collects the notices of a campaign. */
#include "verdict.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/catalog/node_facts.h"

/* A correct node can fail all attempts of one run, for example while it has no quorum. Even if that
 * happened in every second run, 30 runs would cause a false warning once in 10^9 campaigns. */
enum { ATTEMPTED_RUNS_MIN = 30 };

void verdict_add(struct verdict *v, enum exit_code code, const char *kind, const char *format,
                 ...) {
    struct notice notice = {.kind = kind, .code = code};
    va_list args;
    va_start(args, format);
    if (vasprintf(&notice.text, format, args) < 0) exit_if_null(NULL);
    va_end(args);
    v->notices = exit_if_null(realloc(v->notices, (v->notice_count + 1) * sizeof notice));
    v->notices[v->notice_count++] = notice;
    /* The shards of released versions report a stale entry as a known-scenario. */
    bool is_stale = strcmp(kind, "stale-entry") == 0 ||
                    (code == EXIT_USAGE && strcmp(kind, "known-scenario") == 0);
    if (!is_stale) v->code = exit_code_worse(code, v->code);
}

void verdict_fail_stale_entries(struct verdict *v) {
    for (size_t i = 0; i < v->notice_count; i++)
        if (strcmp(v->notices[i].kind, "stale-entry") == 0) v->notices[i].code = EXIT_USAGE;
}

void verdict_conclude(struct verdict *v) {
    for (size_t i = 0; i < v->notice_count && v->code == EXIT_PASSED; i++)
        v->code = v->notices[i].code;
}

void verdict_add_finding(struct verdict *v, const struct finding *finding) {
    v->code = exit_code_worse(v->code, exit_code_of(finding->kind));
}

void verdict_check_known(struct verdict *v, const struct campaign_result *result) {
    if (result->known > 0 && result->known == result->tally.runs)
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

/* The campaigns of servers are short, so a few runs are enough for a warning, but not for an error. */
static void check_operations(struct verdict *v, const struct tally *tally, bool is_error) {
    enum { FAILURES_MIN = 10 };
    const uint64_t passed = tally->runs - tally->failures;
    for (uint32_t i = 0; i < tally->results.count && passed > 0; i++) {
        const struct result_count *r = &tally->results.items[i];
        if (r->successes > 0 || r->failures < FAILURES_MIN || result_is_warning(r)) continue;
        verdict_add(v, is_error && passed >= ATTEMPTED_RUNS_MIN ? EXIT_UNREACHED : EXIT_PASSED,
                    "capability", "%s never succeeded in %" PRIu64 " attempts%s%s", r->name,
                    r->failures, r->errors[0].count > 0 ? "; its commonest error: " : "",
                    r->errors[0].text);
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

void verdict_check_capabilities(struct verdict *v, uint32_t supports, const struct tally *tally,
                                bool is_error) {
    for (size_t i = 0; i < CAPABILITY_COUNT; i++) {
        const struct capability *c = &capability_table[i];
        if (!(supports & c->flag) || tally->attempted[i] < ATTEMPTED_RUNS_MIN) continue;
        if (capability_has_worked(c, tally->counts)) continue;
        verdict_add(v, is_error ? EXIT_UNREACHED : EXIT_PASSED, "capability",
                    "%s never worked: the node declares it, and %" PRIu64 " runs attempted it",
                    c->name, tally->attempted[i]);
    }
    check_operations(v, tally, is_error);
    check_clients(v, &tally->results);
    if (tally->counts[COVERAGE_SHUTDOWN_KILLED] > 0)
        verdict_add(v, EXIT_PASSED, "shutdown",
                    "%" PRIu64 " shutdowns had to be killed, because the node had not exited after "
                    "four election timeouts",
                    tally->counts[COVERAGE_SHUTDOWN_KILLED]);
}

/* The rarest of these faults is in about one seed of 100, and other profiles leave some out by design.
 * The options may rule a fault out on purpose, so this is never an error. */
void verdict_check_faults(struct verdict *v, const struct campaign *c, const struct tally *tally) {
    enum { RUNS_MIN = 1000 };
    if (tally->runs - tally->failures < RUNS_MIN || c->request.profile != PROFILE_DEFAULT) return;
    const uint32_t missed = node_declarations(c->impl)->capabilities & ~tally->opt_in_faults;
    for (const struct declared_fault *fault = declared_faults; fault->flag != 0; fault++)
        if (missed & fault->flag)
            verdict_add(v, EXIT_PASSED, "fault",
                        "the node declares %s, but this fault never happened", fault->name);
}

/* The file may be only a log, so this is never an error. */
void verdict_check_real_files(struct verdict *v, const struct campaign_result *result) {
    if (result->real_file[0] == 0) return;
    char path[REAL_FILE_PATH_SIZE];
    struct text t = text_begin(path, sizeof path);
    text_add_printable(&t, result->real_file);
    verdict_add(v, EXIT_PASSED, "real-file",
                "the code under test has the real file %s open for writing; no crash affects that "
                "file, so unless it is only a log, use the files of the host",
                path);
}

void verdict_check_packet_bytes(struct verdict *v, const struct campaign_result *result) {
    if (!result->has_other_bytes) return;
    verdict_add(v, EXIT_PASSED, "packet-bytes",
                "two runs of a seed took the same steps, but the bytes of their packets differ; "
                "unless that is only the padding of a struct, the node is nondeterministic, as by "
                "the instruction rdrand");
}

/* A correct node may need an exemption in every case, so this is never an error. */
void verdict_check_exemptions(struct verdict *v, const struct exemption_counts *counts,
                              bool names_them) {
    enum { CASES_MIN = 100, PERCENT_MIN = 95 };
    FOR_EACH_MESSAGE (m) {
        const uint64_t cases = counts->cases[m];
        const struct exempted_cases exempted = exemption_cases_of(counts, m, EFFECT_SAFE);
        if (cases < CASES_MIN || exempted.count < cases / 100 * PERCENT_MIN) continue;
        char detail[160] = " (see -v)";
        if (names_them)
            snprintf(detail, sizeof detail, ", most often by %s; see 'raftsim list exemptions'",
                     exempted.most_used->name);
        verdict_add(v, EXIT_PASSED, "exemption",
                    "the rule %s was exempted in nearly all of its %" PRIu64 " cases%s",
                    message_signature(m).text, cases, detail);
    }
}

void verdict_free(struct verdict *v) {
    for (size_t i = 0; i < v->notice_count; i++) free(v->notices[i].text);
    free(v->notices);
}
