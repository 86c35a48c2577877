/* scenario_report.c - prints one line per scenario, and the details of each failure. */
#include "scenario_report.h"

#include <inttypes.h>
#include <string.h>

#include "base/common/json_writer.h"
#include "claims_output.h"
#include "explanation.h"
#include "finding_advice.h"
#include "finding_json.h"
#include "finding_output.h"
#include "run/scenario/kept/kept_test.h"
#include "run/scenario/scenario_print.h"

constexpr int STATEMENT_MAX = 8300;

/* ---- text ---- */

static void print_seconds(uint64_t time_us) {
    printf("%" PRIu64 ".%03" PRIu64 " s", time_us / 1000000, time_us / 1000 % 1000);
}

/* A bare "pass" would suggest that the node is correct. */
static void print_expected(const struct job *job) {
    const struct statement *violation = scenario_find(job->scenario, FORM_VIOLATION);
    if (job->verdict == JOB_PASSED) return;
    if (job->verdict == JOB_VIOLATED || violation != nullptr)
        printf("reproduced the expected violation of %s; ",
               check_table[job->verdict == JOB_VIOLATED ? job->check : violation->word - 1u].name);
    else if (scenario_find(job->scenario, FORM_DEATH) != nullptr)
        printf("reproduced the expected crash; ");
}

/* True if the run has ended without the failure that the file expects. A fix may also make one of
 * the actions impossible. */
static bool is_no_longer_reproduced(const struct scenario_report *report) {
    const struct job_result *r = report->result->failure;
    if (r == nullptr || r->has_died || report->job->verdict != JOB_AS_WRITTEN) return false;
    if (!scenario_expects_failure(report->job->scenario)) return false;
    const enum form form = scenario_failed_statement(report)->form;
    if (r->play.outcome == PLAY_IMPOSSIBLE) return grammar_table[form].kind == KIND_ACTION;
    return r->play.outcome == PLAY_UNMET && (form == FORM_VIOLATION || form == FORM_DEATH);
}

/* Says so if a kept test has failed in the way that it was kept for. */
static void print_reproduced(const struct job *job, const struct job_result *r) {
    const char *signature = kept_test_signature(job->scenario), *name = outcome_name(&r->outcome);
    if (signature == nullptr || !r->has_finding || !kept_test_covers(name, signature)) return;
    if (r->play.outcome == PLAY_VIOLATED) printf("reproduced the violation of %s; ", name);
    else if (r->has_died) printf("reproduced the crash; ");
}

static void print_line(const struct scenario_report *report) {
    const struct batch_result *r = report->result;
    printf("%s%s%s  ", output_style(stdout, r->failure == nullptr ? STYLE_GOOD : STYLE_BAD),
           r->failure == nullptr ? "pass" : "FAIL", output_style(stdout, STYLE_PLAIN));
    output_printable(stdout, report->path);
    printf(": ");
    if (r->failure == nullptr) print_expected(report->job);
    else print_reproduced(report->job, r->failure);
    if (is_no_longer_reproduced(report)) printf("the finding no longer reproduces; ");
    if (report->job->first != report->job->last)
        printf("%" PRIu64 " seed%s, ", r->runs, r->runs == 1 ? "" : "s");
    if (r->failure == nullptr && r->skipped > 0)
        printf("%u impossible action%s skipped, ", r->skipped, plural(r->skipped));
    printf("%" PRIu64 " step%s, ", r->steps, plural(r->steps));
    print_seconds(r->clock_us);
    printf(" of virtual time, %.3f s\n", r->seconds);
}

/* A failure without a violation or a crash is explained by its outcome. */
static void write_topic(const struct job_result *r, char topic[OUTCOME_SIGNATURE_MAX]) {
    if (r->has_finding) outcome_signature(&r->outcome, topic);
    else snprintf(topic, OUTCOME_SIGNATURE_MAX, "%s", scenario_outcome(r));
}

static void print_commands(const struct scenario_report *report, const char *topic) {
    if (report->again != nullptr) {
        printf("  reproduce: %s\n", report->again);
        puts("             add --trace to see every step, and --logs for the logs of the nodes");
    }
    if (report->report_command != nullptr) printf("  draw it:   %s\n", report->report_command);
    advice_print_explain(report->program, topic);
}

/* Another signature may be that of another bug. */
static void print_kept_signature(const struct scenario *s, const char *topic) {
    const char *signature = kept_test_signature(s);
    if (signature != nullptr && strchr(signature, '/') != nullptr && strcmp(signature, topic) != 0)
        output_line(stdout, "  the test was kept for another signature: ", signature);
}

static void print_failure(const struct scenario_report *report) {
    const struct job_result *r = report->result->failure;
    const struct violation *v = report->traced != nullptr ? report->traced : &r->play.violation;
    enum wording wording = wording_of(report->job->impl->name);
    char line[STATEMENT_MAX], topic[OUTCOME_SIGNATURE_MAX];
    write_topic(r, topic);
    struct text t = text_begin(line, sizeof line);
    scenario_place(report, &t);
    output_line(stdout, "", line);
    t = text_begin(line, sizeof line);
    scenario_explain(report, &t);
    advice_print_line(wording, "  ", line);
    if (r->play.outcome == PLAY_VIOLATED) advice_print_evidence(wording, v, report->is_verbose);
    advice_print_log_lines(wording, report->log_lines);
    const struct advice_context advice = {
        .wording = wording, .signature = topic, .is_verbose = report->is_verbose};
    if (r->has_died || r->play.outcome == PLAY_VIOLATED) advice_print_cause(&advice, v);
    if (r->has_finding) print_kept_signature(report->job->scenario, topic);
    advice_print_creation_crash(wording, &r->place.circumstances);
    advice_print_peer_names(wording);
    advice_print_logs(wording, report->logs);
    finding_print_backtrace(r->description.backtrace, report->is_verbose);
    printf("  seed %" PRIu64 ", node %s, step %" PRIu64 "\n", r->seed, report->job->impl->name,
           r->play.steps);
    if (report->nondeterminism != nullptr) nondeterminism_print(report->nondeterminism);
    if (report->is_verbose && report->trace != nullptr && report->trace->count > 0) {
        printf("  last actions (--trace prints all of them):\n");
        trace_ring_print(report->trace, stdout);
    }
    if (job_has_stalled(r)) advice_print_lines(wording, "waits for", r->description.waits_for);
    /* An unmet expectation has no evidence, so the states of the nodes must show what went wrong. */
    if (report->is_verbose || r->play.outcome == PLAY_UNMET)
        output_lines(stdout, "nodes", r->table);
    print_commands(report, topic);
}

/* ---- JSON ---- */

void scenario_put_signature(struct json_writer *w, const struct job_result *r) {
    finding_put_signature(w, r != nullptr && r->has_finding ? &r->outcome : nullptr);
}

static void put_failure(struct json_writer *w, const struct scenario_report *report) {
    const struct job_result *r = report->result->failure;
    const struct violation *v = &r->play.violation;
    char line[STATEMENT_MAX];
    struct text t = text_begin(line, sizeof line);
    json_put_uint(w, "line", scenario_failed_statement(report)->line);
    json_put_uint(w, "column", scenario_failed_statement(report)->column);
    scenario_print_statement(report->job->scenario, scenario_failed_statement(report), &t);
    json_put_string(w, "statement", line);
    t = text_begin(line, sizeof line);
    scenario_explain(report, &t);
    json_put_string(w, "text", line);
    json_put_string(w, "check", v->is_found ? check_table[v->check].name : nullptr);
    scenario_put_signature(w, r);
    json_put_string(w, "cause",
                    explanation_cause_name(report->traced != nullptr ? report->traced : v));
    json_put_string(w, "again", report->again);
    if (report->nondeterminism != nullptr) nondeterminism_put(w, report->nondeterminism);
    json_put_lines(w, "state", r->description.state);
    if (report->logs != nullptr && report->logs[0] != 0) json_put_lines(w, "logs", report->logs);
    finding_put_node_output(w, r->description.backtrace, report->log_lines);
    if (job_has_stalled(r)) json_put_lines(w, "waits_for", r->description.waits_for);
    if (report->trace != nullptr) trace_ring_put(report->trace, w, "trace");
}

static void print_json(const struct scenario_report *report) {
    const struct batch_result *r = report->result;
    struct json_writer w = json_begin_line(stdout, "scenario");
    json_put_string(&w, "file", report->path);
    json_put_string(&w, "outcome", scenario_outcome(r->failure));
    json_put_uint(&w, "seeds", r->runs);
    json_put_uint(&w, "seed", r->failure != nullptr ? r->failure->seed : report->job->last);
    json_put_uint(&w, "steps", r->steps);
    json_put_uint(&w, "time_us", r->clock_us);
    json_put_double(&w, "seconds", r->seconds, 3);
    json_put_string(&w, "node", report->job->impl->name);
    if (report->campaign_seeds > 0) json_put_uint(&w, "campaign_seeds", report->campaign_seeds);
    if (report->missed_case != nullptr) json_put_string(&w, "missed_case", report->missed_case);
    if (r->failure != nullptr) put_failure(&w, report);
    if (report->verdict != nullptr) claims_put(&w, report->verdict, &r->judged.cases);
    json_end_line(&w);
}

static void print_campaign(const struct scenario_report *report) {
    char line[OUTPUT_TEXT_MAX];
    struct text t = text_begin(line, sizeof line);
    if (report->campaign_seeds == 0) return;
    text_add(&t, "a campaign of %" PRIu64 " seed%s does not find its bug either",
             report->campaign_seeds, plural(report->campaign_seeds));
    output_line(stdout, "  ", line);
    if (report->missed_case == nullptr) return;
    t = text_begin(line, sizeof line);
    text_add(&t,
             "its run has no case in which %s; unless the fix prevents that, the test is out of "
             "date: keep a new finding of a build with the bug",
             report->missed_case);
    output_line(stdout, "  ", line);
}

static void print_claims(const struct scenario_report *report) {
    struct output_buffer lines;
    FILE *out = output_buffer_begin(&lines);
    if (report->is_verbose) claims_print_held(out, &report->verdict->claims, true);
    if (report->names_unchecked) claims_print_unchecked(out, &report->verdict->claims, false);
    output_buffer_print(&lines, stdout);
}

void scenario_report_print(enum output_format format, const struct scenario_report *report) {
    if (format == OUTPUT_JSON) {
        print_json(report);
    } else {
        print_line(report);
        if (report->result->failure == nullptr) print_campaign(report);
        if (report->result->failure != nullptr) print_failure(report);
        else if (report->verdict != nullptr) print_claims(report);
    }
    fflush(stdout);
}

void scenario_skip_print(enum output_format format, const char *path, const char *node,
                         const char *missing) {
    if (format == OUTPUT_JSON) {
        struct json_writer w = json_begin_line(stdout, "scenario");
        json_put_string(&w, "file", path);
        json_put_string(&w, "outcome", "skipped");
        json_put_string(&w, "needs", missing);
        json_put_string(&w, "node", node);
        json_end_line(&w);
    } else {
        printf("skip  ");
        output_printable(stdout, path);
        printf(": needs ");
        output_printable(stdout, missing);
        printf(" (node %s)\n", node);
    }
}

/* ---- totals ---- */

void scenario_totals_print_json(const struct verdict *v, uint64_t runs) {
    const struct verdict_counts *t = &v->counts;
    struct json_writer w = json_begin_line(stdout, "summary");
    json_put_uint(&w, "files", t->passed + t->failed);
    json_put_uint(&w, "failures", t->failed);
    json_put_uint(&w, "runs", runs);
    json_put_uint(&w, "steps", t->steps);
    json_put_double(&w, "seconds", t->seconds, 3);
    json_put_bool(&w, "interrupted", v->code == EXIT_INTERRUPTED);
    json_put_uint(&w, "unreadable", t->unreadable);
    json_put_uint(&w, "skipped", t->skipped);
    json_end_line(&w);
}
