/* replay_session.c - prints each scenario and the totals, or the end of a saved run. */
#include "replay_session.h"

#include <inttypes.h>
#include <string.h>

#include "app/output/claims_output.h"
#include "app/output/github.h"
#include "app/output/last_line.h"
#include "app/output/results.h"
#include "search/judge/saved_replay.h"

/* ---- scenarios ---- */

static void print_unreadable(const struct common_options *o, const char *path, const char *errors) {
    struct verdict own = {0};
    verdict_add(&own, EXIT_USAGE, "input", "%s", errors);
    if (o->format == OUTPUT_JSON) results_print_notice_json(own.notices);
    verdict_free(&own);
    if (results_junit() != nullptr) junit_add_unreadable(results_junit(), path, errors);
}

static void print_skipped(const struct common_options *o, const char *path,
                          const struct node_impl *impl, const char *missing) {
    if (!o->is_quiet || o->format == OUTPUT_JSON)
        scenario_skip_print(o->format, path, impl->name, missing);
    if (results_junit() != nullptr) junit_add_skipped(results_junit(), path, missing);
}

static void print_finished(const struct common_options *o, const struct scenario_report *report,
                           const struct verdict *v) {
    const bool has_failed = report->result->failure != nullptr;
    if (!o->is_quiet || has_failed) scenario_report_print(o->format, report);
    if (results_junit() != nullptr) junit_add_scenario(results_junit(), report);
    if (has_failed && github_is_wanted(o->is_github))
        github_show_scenario(o->format, v->counts.failed, report);
}

enum exit_code replay_session_scenarios(const struct common_options *o,
                                        const struct scenario_options *own, struct verdict *v) {
    static const struct scenario_printer printer = {.unreadable = print_unreadable,
                                                    .skipped = print_skipped,
                                                    .finished = print_finished,
                                                    .findings = &results_of_seeds};
    uint64_t runs = 0;
    results_begin(o, "scenarios");
    const bool has_run = scenario_replay_run(o, own, &printer, v, &runs);
    claims_print_notes(o->format == OUTPUT_TEXT ? stdout : stderr, v);
    results_add_notices(o, v);
    /* A single scenario has no summary in JSON. */
    const uint64_t read = v->counts.passed + v->counts.failed + v->counts.skipped;
    const bool has_totals =
        read + v->counts.unreadable > 1 || (o->format == OUTPUT_TEXT && read > 0);
    if ((has_run && has_totals && !o->is_quiet) || v->code == EXIT_INTERRUPTED) {
        if (o->format == OUTPUT_JSON) scenario_totals_print_json(v, runs);
        else last_line_print(v);
    }
    verdict_free(v);
    return v->code;
}

/* ---- a saved run ---- */

static void print_pass(const struct common_options *o, const struct run_result *result) {
    if (o->format == OUTPUT_TEXT) {
        printf("no violation: %" PRIu64 " steps, digest %016" PRIx64 "\n", result->steps,
               result->digest);
        return;
    }
    struct json_writer w = json_begin_line(stdout, "held");
    json_put_uint(&w, "step", result->steps);
    json_put_digest(&w, "digest", result->digest);
    json_end_line(&w);
}

enum exit_code replay_session_saved_run(const struct common_options *o, const char *path,
                                        struct verdict *v) {
    struct run_file file;
    struct finding f;
    if (!run_file_open(&file, o, path)) return EXIT_USAGE;
    results_begin(o, "runs");
    saved_replay_run(o, path, &file, v, &f);
    const bool has_failed = v->counts.failed > 0, has_passed = v->counts.passed > 0;
    if (has_passed) print_pass(o, &f.outcome.result);
    if (has_failed) finding_print(&f);
    if (has_failed && o->format == OUTPUT_TEXT && !o->is_quiet &&
        strcmp(outcome_describe(&f.outcome).outcome, file.saved_run.outcome) == 0)
        puts("reproduced the finding of the saved run");
    if ((has_failed || has_passed) && results_junit() != nullptr)
        junit_add_replay(results_junit(), path, has_failed ? &f : nullptr, v->counts.seconds);
    finding_free(&f);
    run_file_close(&file);
    return results_end(o, v);
}
