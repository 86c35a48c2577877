/* junit.c - writes test cases for scenarios and seeds, and the document around them. */
#include "junit.h"

#include <inttypes.h>
#include <search.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "backtrace_places.h"
#include "finding_advice.h"
#include "search/campaign/known.h"

void junit_begin(struct junit *j, const char *suite) {
    *j = (struct junit){.suite = suite};
    j->cases = exit_if_null(open_memstream(&j->text, &j->size));
}

/* Bytes that XML does not allow become U+FFFD. */
static void write_xml_text(FILE *out, const char *text) {
    for (size_t length; *text != 0; text += length > 0 ? length : 1) {
        const unsigned char *at = (const unsigned char *)text;
        length = text_utf8_length(text);
        bool is_control = text_is_control(text) && *at != '\t' && *at != '\n';
        /* U+FFFE and U+FFFF. */
        bool is_excluded = length == 3 && at[0] == 0xef && at[1] == 0xbf && at[2] >= 0xbe;
        if (length == 0 || is_control || is_excluded) fputs("&#xfffd;", out);
        else if (strchr("<>&\"", *at) != nullptr) fprintf(out, "&#%u;", *at);
        else fwrite(at, 1, length, out);
    }
}

/* ---- a test case ---- */

static void begin_case(struct junit *j, const char *type, const char *name, double seconds) {
    fprintf(j->cases, "  <testcase classname=\"raftsim.%s\" name=\"", type);
    write_xml_text(j->cases, name);
    fprintf(j->cases, "\" time=\"%.3f\">", seconds);
    j->tests++;
    j->seconds += seconds;
}

static void end_case(struct junit *j) { fputs("</testcase>\n", j->cases); }

struct case_failure {
    bool is_error;
    const char *type, *message;
    const struct violation *unproved;  /* Its verdict begins the message; may be nullptr. */
    const char *place;                 /* The line before the message; nullptr: none. */
    const char *again;                 /* The command that repeats it; nullptr: none. */
    const struct violation *violation; /* Its evidence follows the message; may be nullptr. */
    const char *backtrace, *log_lines; /* May be nullptr. */
    const struct nondeterminism *nondeterminism; /* May be nullptr. */
    const char *unmet;                           /* As in struct finding_known; may be nullptr. */
    const char *shrunk_message; /* The details are those of this shrunk run; may be nullptr. */
    const char *scenario;       /* The text of the shrunk scenario; may be nullptr. */
};

static void add_lines(struct text *t, const char *heading, const char *lines) {
    if (lines != nullptr && lines[0] != 0)
        text_add(t, "\n%s:\n%.*s", heading, (int)strlen(lines) - 1, lines);
}

static void write_line(FILE *out, const char *label, const char *text) {
    if (text == nullptr) return;
    fprintf(out, "\n%s", label);
    write_xml_text(out, text);
}

static void write_scenario(FILE *out, const char *scenario) {
    if (scenario == nullptr) return;
    char *actions = finding_actions(scenario);
    write_line(out, "shrunk scenario:\n", actions);
    free(actions);
}

/* Some readers show only the text of the element, so it contains the message. */
static void add_case_failure(struct junit *j, const struct case_failure *f) {
    const char *element = f->is_error ? "error" : "failure";
    fprintf(j->cases, "\n   <%s type=\"", element);
    write_xml_text(j->cases, f->type);
    fputs("\" message=\"", j->cases);
    if (f->unproved != nullptr) fprintf(j->cases, "%s: ", violation_verdict(f->unproved));
    write_xml_text(j->cases, f->message);
    fputs("\">", j->cases);
    if (f->place != nullptr) write_xml_text(j->cases, f->place);
    if (f->place != nullptr) fputc('\n', j->cases);
    write_xml_text(j->cases, f->shrunk_message != nullptr ? f->shrunk_message : f->message);
    char details[3 * OUTPUT_COMMAND_MAX];
    struct text t = text_begin(details, sizeof details);
    if (f->violation != nullptr) finding_add_evidence(&t, f->violation);
    add_lines(&t, "last log lines", f->log_lines);
    char *backtrace = f->backtrace != nullptr ? backtrace_with_places(f->backtrace) : nullptr;
    add_lines(&t, "backtrace", backtrace);
    free(backtrace);
    if (f->nondeterminism != nullptr) nondeterminism_add_lines(&t, f->nondeterminism, "\n");
    if (f->unmet != nullptr && f->unmet[0] != 0)
        text_add(&t, "\nnot the known finding: %.*s", (int)strlen(f->unmet) - 1, f->unmet);
    write_xml_text(j->cases, details);
    if (f->violation != nullptr) write_line(j->cases, CAUSE_LABEL, advice_cause(f->violation));
    write_scenario(j->cases, f->scenario);
    if (f->shrunk_message != nullptr)
        write_line(j->cases, "before shrinking (other node numbers): ", f->message);
    write_line(j->cases, "again: ", f->again);
    fprintf(j->cases, "\n</%s>\n  ", element);
    j->errors += f->is_error;
    j->failures += !f->is_error;
}

/* ---- scenarios ---- */

static bool is_error(const struct job_result *r) {
    return r->has_died || r->play.outcome == PLAY_UNDECIDED;
}

static void add_scenario_failure(struct junit *j, const struct scenario_report *report) {
    const struct job_result *r = report->result->failure;
    bool is_of_check = !is_error(r) && r->play.outcome == PLAY_VIOLATED;
    char message[4 * OUTPUT_TEXT_MAX], place[8400];
    struct text t = text_begin(message, sizeof message);
    scenario_explain(report, &t);
    t = text_begin(place, sizeof place);
    scenario_place(report, &t);
    add_case_failure(
        j, &(struct case_failure){.is_error = is_error(r),
                                  .type = is_of_check ? check_table[r->play.violation.check].name
                                                      : scenario_outcome(r),
                                  .message = message,
                                  .place = place,
                                  .again = report->again,
                                  .backtrace = r->description.backtrace,
                                  .log_lines = report->log_lines,
                                  .nondeterminism = report->nondeterminism,
                                  .violation = is_of_check ? &r->play.violation : nullptr});
}

void junit_add_scenario(struct junit *j, const struct scenario_report *report) {
    begin_case(j, "scenario", report->path, report->result->seconds);
    if (report->result->failure != nullptr) add_scenario_failure(j, report);
    end_case(j);
}

void junit_add_unreadable(struct junit *j, const char *path, const char *errors) {
    begin_case(j, "scenario", path, 0);
    add_case_failure(
        j, &(struct case_failure){.is_error = true, .type = "unreadable", .message = errors});
    end_case(j);
}

void junit_add_skipped(struct junit *j, const char *path, const char *missing) {
    begin_case(j, "scenario", path, 0);
    fputs("<skipped message=\"needs ", j->cases);
    write_xml_text(j->cases, missing);
    fputs("\"/>", j->cases);
    j->skipped++;
    end_case(j);
}

/* ---- seeds and saved runs ---- */

static bool is_of_check(const struct outcome *outcome) {
    return outcome->kind == OUTCOME_VIOLATED || outcome->kind == OUTCOME_STALLED;
}

static const struct violation *unproved_of(const struct outcome *outcome) {
    const struct violation *v = outcome_violation(outcome);
    return violation_is_unproved(v) ? v : nullptr;
}

/* The text describes the shrunk run, as the terminal does. The attributes describe the original run. */
static void add_finding(struct junit *j, const struct finding *f) {
    const struct signature *shrunk = f->shrunk.failure;
    const struct description *description = finding_description(f);
    struct outcome_text text = outcome_describe(&f->outcome);
    struct finding_known known;
    finding_relate_in(f->known, &f->outcome, f, &known);
    char place[80];
    snprintf(place, sizeof place, "step %" PRIu64 ", %u nodes", f->outcome.result.steps,
             f->outcome.nodes);
    add_case_failure(
        j, &(struct case_failure){.is_error = !is_of_check(&f->outcome),
                                  .type = outcome_name(&f->outcome),
                                  .message = text.message,
                                  .unproved = unproved_of(&f->outcome),
                                  .place = shrunk != nullptr ? nullptr : place,
                                  .shrunk_message = shrunk != nullptr ? shrunk->sentence : nullptr,
                                  .scenario = f->shrunk.text,
                                  .again = f->again,
                                  .violation = finding_violation(f),
                                  .backtrace = description->backtrace,
                                  .log_lines = description->log_lines,
                                  .unmet = known.unmet,
                                  .nondeterminism = finding_nondeterminism(f)});
}

static int compare_names(const void *a, const void *b) { return strcmp(a, b); }

/* The duration of a single run is not measured. With --base, a seed may have several findings, whose
 * names must differ. */
static void begin_seed(struct junit *j, uint64_t seed) {
    char name[64];
    struct text t = text_begin(name, sizeof name);
    text_add(&t, "seed=%" PRIu64, seed);
    if (tfind(name, &j->seeds, compare_names) != nullptr)
        text_add(&t, " (case %" PRIu64 ")", j->tests + 1);
    else exit_if_null(tsearch(exit_if_null(strdup(name)), &j->seeds, compare_names));
    begin_case(j, "random", name, 0);
}

static void end_seed(struct junit *j, const char *attached) {
    if (attached != nullptr) {
        fputs(" <system-out>[[ATTACHMENT|", j->cases);
        write_xml_text(j->cases, attached);
        fputs("]]</system-out>\n  ", j->cases);
    }
    end_case(j);
}

void junit_add_finding(struct junit *j, const struct finding *f) {
    begin_seed(j, f->outcome.seed);
    add_finding(j, f);
    end_seed(j, f->report != nullptr ? f->report : f->saved_run);
}

void junit_add_merged(struct junit *j, const struct merged_finding *f, const char *unmet) {
    begin_seed(j, f->outcome.seed);
    add_case_failure(j,
                     &(struct case_failure){.is_error = !is_of_check(&f->outcome),
                                            .type = outcome_name(&f->outcome),
                                            .message = f->text != nullptr ? f->text : f->signature,
                                            .unproved = unproved_of(&f->outcome),
                                            .scenario = f->scenario,
                                            .unmet = unmet,
                                            .again = f->again});
    end_seed(j, f->report != nullptr ? f->report : f->saved_run);
}

void junit_add_replay(struct junit *j, const char *path, const struct finding *f, double seconds) {
    begin_case(j, "saved", path, seconds);
    if (f != nullptr) add_finding(j, f);
    end_case(j);
}

/* One case per entry, because a known bug may end thousands of runs. */
static void add_known(struct junit *j, const struct known_entry *entry) {
    begin_case(j, "known", entry->name, 0);
    fprintf(j->cases,
            "<skipped message=\"known finding in %" PRIu64 " of the runs: ", entry->count);
    write_xml_text(j->cases, entry->reason);
    fputs("\"/>", j->cases);
    j->skipped++;
    end_case(j);
}

static void add_undecided(struct junit *j, const struct campaign_result *result) {
    begin_case(j, "random", "undecided", 0);
    fprintf(j->cases,
            "<skipped message=\"%" PRIu64
            " of the runs ended at a limit of raftsim, first at seed %" PRIu64 ": ",
            result->undecided, result->undecided_seed);
    write_xml_text(j->cases, result->undecided_reason);
    fputs("\"/>", j->cases);
    j->skipped++;
    end_case(j);
}

void junit_add_campaign(struct junit *j, const struct campaign *campaign,
                        const struct campaign_result *result, double seconds) {
    char name[200];
    struct text t = text_begin(name, sizeof name);
    text_add(&t, "seeds %" PRIu64 "..%" PRIu64, campaign->first, result->seed_last);
    if (campaign->shards > 1) text_add(&t, ", shard %u/%u", campaign->shard, campaign->shards);
    if (result->findings + result->known + result->undecided > 0) text_add(&t, ", all others");
    if (result->gaps > 0) text_add(&t, ", except %" PRIu64 " unfinished", result->gaps);
    for (size_t i = 0; campaign->known != nullptr && i < campaign->known->count; i++)
        if (campaign->known->entries[i].count > 0) add_known(j, &campaign->known->entries[i]);
    if (result->undecided > 0) add_undecided(j, result);
    begin_case(j, "random", name, seconds);
    if (result->tally.runs == result->has_trial) fputs("<skipped/>", j->cases);
    j->skipped += result->tally.runs == result->has_trial;
    end_case(j);
}

void junit_add_fuzzed(struct junit *j, const struct finding *f) {
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(&f->outcome, signature);
    begin_case(j, "fuzzed", signature, 0);
    add_finding(j, f);
    end_seed(j, f->report != nullptr ? f->report : f->saved_run);
}

void junit_add_fuzzing(struct junit *j, const struct known_list *known, uint64_t passed,
                       double seconds) {
    for (size_t i = 0; i < known->count; i++)
        if (known->entries[i].count > 0) add_known(j, &known->entries[i]);
    begin_case(j, "fuzzed", "runs without a finding", seconds);
    if (passed == 0) fputs("<skipped/>", j->cases);
    j->skipped += passed == 0;
    end_case(j);
}

void junit_add_differential(struct junit *j, const struct differential *d) {
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        enum diff_status status = row->decision.status;
        if (differential_is_empty(row) || status == DIFF_NEW || status == DIFF_UNDECIDED) continue;
        begin_case(j, diff_status_name(status), row->signature, 0);
        if (status == DIFF_OLD)
            fprintf(j->cases,
                    "<skipped message=\"old finding in %" PRIu64 " of the runs, and %" PRIu64
                    " of the base\"/>",
                    seed_counts_node(&row->all), seed_counts_base(&row->all));
        if (status == DIFF_UNSEEN)
            fputs("<skipped message=\"not seen in the new build\"/>", j->cases);
        j->skipped += status != DIFF_FIXED;
        end_case(j);
    }
}

void junit_add_notices(struct junit *j, const struct verdict *verdict) {
    for (size_t i = 0; i < verdict->notice_count; i++) {
        const struct notice *n = &verdict->notices[i];
        begin_case(j, "campaign", n->text, 0);
        if (n->code == EXIT_PASSED) {
            fputs("<skipped message=\"warning: ", j->cases);
            write_xml_text(j->cases, n->text);
            fputs("\"/>", j->cases);
            j->skipped++;
        } else {
            add_case_failure(j, &(struct case_failure){.type = n->kind, .message = n->text});
        }
        end_case(j);
    }
    if (verdict->code == EXIT_PASSED || j->failures + j->errors > 0) return;
    begin_case(j, "campaign", "exit status", 0);
    add_case_failure(j, &(struct case_failure){.is_error = true,
                                               .type = "unfinished",
                                               .message = "raftsim has printed an error"});
    end_case(j);
}

/* ---- the document ---- */

static void write_document(const struct junit *j, FILE *out) {
    char counts[200], stamp[32] = "";
    time_t now = time(nullptr);
    struct tm utc;
    if (gmtime_r(&now, &utc) != nullptr) strftime(stamp, sizeof stamp, "%Y-%m-%dT%H:%M:%S", &utc);
    snprintf(counts, sizeof counts,
             "tests=\"%" PRIu64 "\" failures=\"%" PRIu64 "\" errors=\"%" PRIu64 "\"", j->tests,
             j->failures, j->errors);
    fprintf(out,
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
            "<testsuites name=\"raftsim\" %s time=\"%.3f\">\n"
            " <testsuite name=\"%s\" %s skipped=\"%" PRIu64 "\" time=\"%.3f\" timestamp=\"%s\">\n"
            "%s </testsuite>\n</testsuites>\n",
            counts, j->seconds, j->suite, counts, j->skipped, j->seconds, stamp, j->text);
}

bool junit_end(struct junit *j, const char *path, struct store_error *error) {
    struct store store;
    if (fclose(j->cases) != 0) exit_if_null(nullptr);
    FILE *out = store_open(&store, path, STORE_JUNIT, error);
    if (out != nullptr) write_document(j, out);
    free(j->text);
    tdestroy(j->seeds, free);
    return out != nullptr && store_close(&store, out, true, error);
}
