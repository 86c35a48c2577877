/* junit.c - writes the test cases, and the document around them. */
#include "junit.h"

#include <inttypes.h>
#include <search.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "app/output/text/finding_output.h"
#include "backtrace_places.h"
#include "finding_advice.h"
#include "finding_details.h"
#include "search/campaign/known.h"
#include "search/judge/shard_merge.h"
#include "search/judge/summary.h"
#include "search/triage/finding_known.h"
#include "search/triage/test.h"

struct junit {
    const char *suite;
    FILE *cases; /* Writes to `text`. */
    char *text;  /* Owned: an element for each test case. */
    size_t size;
    uint64_t tests, failures, skipped;
    uint64_t errors; /* The node died or hung, nothing was decided, or a file is unreadable. */
    void *seeds;     /* Owned: the names of the cases of seeds, as a tree of tsearch(). */
    double seconds;
};

static struct junit *document(void) {
    static struct junit j = {.suite = "raftsim"};
    if (j.cases == nullptr) j.cases = exit_if_null(open_memstream(&j.text, &j.size));
    return &j;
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
    /* These may be nullptr. */
    const char *word;  /* It begins the message. */
    const char *place; /* The line before the message. */
    const struct finding *finding;
    const char *warnings; /* Lines that take the place of that finding's details. */
    const char *unmet;    /* As in struct finding_known. */
    const char *scenario; /* The text of the shrunk scenario. */
    const char *again;    /* The command that repeats it. */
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

static void add_finding_lines(struct text *t, const struct finding *f) {
    const struct account run = finding_account(f);
    finding_add_details(t, f, &run, true);
    add_lines(t, "last log lines", run.description->log_lines);
    char *backtrace = backtrace_with_places(run.description->backtrace);
    add_lines(t, "backtrace", backtrace);
    free(backtrace);
    if (finding_nondeterminism(f) != nullptr)
        nondeterminism_add_lines(t, finding_nondeterminism(f), "\n");
    if (advice_cause(run.violation) != nullptr)
        text_add(t, "\n" CAUSE_LABEL "%s", advice_cause(run.violation));
}

/* Some readers show only the text of the element, so it contains the message. */
static void add_case_failure(struct junit *j, const struct case_failure *f) {
    static char details[2 * DETAILS_SIZE];
    const char *element = f->is_error ? "error" : "failure";
    fprintf(j->cases, "\n   <%s type=\"", element);
    write_xml_text(j->cases, f->type);
    fputs("\" message=\"", j->cases);
    if (f->word != nullptr) fprintf(j->cases, "%s: ", f->word);
    write_xml_text(j->cases, f->message);
    fputs("\">", j->cases);
    if (f->place != nullptr) write_xml_text(j->cases, f->place);
    if (f->place != nullptr) fputc('\n', j->cases);
    write_xml_text(j->cases, f->message);
    struct text t = text_begin(details, sizeof details);
    if (f->finding != nullptr) add_finding_lines(&t, f->finding);
    add_lines(&t, "earlier steps that may explain it", f->warnings);
    if (f->unmet != nullptr && f->unmet[0] != 0)
        text_add(&t, "\nnot the known finding: %.*s", (int)strlen(f->unmet) - 1, f->unmet);
    write_xml_text(j->cases, details);
    write_scenario(j->cases, f->scenario);
    write_line(j->cases, "again: ", f->again);
    fprintf(j->cases, "\n</%s>\n  ", element);
    j->errors += f->is_error;
    j->failures += !f->is_error;
}

static void skip_case(struct junit *j, const char *label, const char *reason) {
    fprintf(j->cases, "<skipped message=\"%s", label);
    write_xml_text(j->cases, reason);
    fputs("\"/>", j->cases);
    j->skipped++;
}

/* ---- findings ---- */

static bool is_error(enum outcome_kind kind) {
    return kind == OUTCOME_ABORTED || kind == OUTCOME_HUNG || kind == OUTCOME_UNDECIDED ||
           kind == OUTCOME_NONDETERMINISTIC;
}

static void add_finding(struct junit *j, const struct finding *f) {
    const struct account run = finding_account(f);
    struct finding_known known;
    finding_relate_in(f, &known);
    char place[OUTPUT_TEXT_MAX];
    struct text t = text_begin(place, sizeof place);
    text_add(&t, "step %" PRIu64, run.step);
    if (f->shrunk.failure == nullptr) text_add(&t, ", %u nodes", f->outcome.nodes);
    if (finding_preface(f) != nullptr) text_add(&t, "; %s", finding_preface(f));
    add_case_failure(j, &(struct case_failure){.is_error = is_error(f->outcome.kind),
                                               .type = outcome_name(&f->outcome),
                                               .message = run.text,
                                               .word = outcome_kind_name(f->outcome.kind),
                                               .place = place,
                                               .finding = f,
                                               .unmet = known.unmet,
                                               .scenario = f->shrunk.text,
                                               .again = f->again});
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

/* A run that no seed has is named by its signature. */
static void junit_put_finding(const struct finding *f) {
    struct junit *j = document();
    if (f->is_of_seed) begin_seed(j, f->outcome.seed);
    else
        begin_case(j, f->is_random_run || f->is_irreplaceable ? "fuzzed" : "benchmark",
                   outcome_run_end(&f->outcome, true).signature, 0);
    add_finding(j, f);
    end_seed(j, f->report != nullptr ? f->report : f->saved_run);
}

static void junit_put_merged(const struct merged_group *group) {
    struct junit *j = document();
    for (const struct listed_finding *listed = group->findings;
         listed < group->findings + group->count; listed++) {
        struct finding_known known;
        struct merged_finding f;
        if (listed->is_listed) continue;
        merged_finding_load(&f, listed);
        merged_finding_relate(group->merge, &f, &known);
        begin_seed(j, f.outcome.seed);
        add_case_failure(j,
                         &(struct case_failure){.is_error = is_error(f.outcome.kind),
                                                .type = outcome_name(&f.outcome),
                                                .message = f.text != nullptr ? f.text : f.signature,
                                                .word = outcome_kind_name(f.outcome.kind),
                                                .warnings = f.warnings,
                                                .unmet = known.unmet,
                                                .scenario = f.scenario,
                                                .again = f.again});
        end_seed(j, f.report != nullptr ? f.report : f.saved_run);
        merged_finding_free(&f);
    }
}

/* ---- tests ---- */

static void add_test_failure(struct junit *j, const struct test *test) {
    const struct finding *f = test->finding;
    char message[OUTPUT_COMMAND_MAX], place[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(message, sizeof message);
    test_explain(test, &t);
    t = text_begin(place, sizeof place);
    if (test->kind == TEST_SCENARIO || test->reason == nullptr) test_place(test, &t);
    add_case_failure(
        j, &(struct case_failure){.is_error = is_error(f->outcome.kind),
                                  .type = outcome_name(&f->outcome),
                                  .message = message,
                                  .place = t.length > 0 ? place : nullptr,
                                  .finding = test->reason == nullptr ? f : nullptr,
                                  .again = test->again != nullptr ? test->again : f->again});
}

static void junit_put_test(const struct test *test) {
    static const char *const classes[] = {[TEST_SCENARIO] = "scenario",
                                          [TEST_CONFORMANCE] = "conformance",
                                          [TEST_KNOWN_BUG] = "bug",
                                          [TEST_SAVED_RUN] = "saved"};
    struct junit *j = document();
    begin_case(j, classes[test->kind], test->title != nullptr ? test->title : test->path,
               test->result != nullptr ? test->result->seconds : 0);
    switch (test->end) {
    case TEST_PASSED: break;
    case TEST_KNOWN: skip_case(j, "known finding: ", test->known->reason); break;
    case TEST_SKIPPED:
        skip_case(j, "needs ",
                  test->missing != nullptr ? test->missing : "the precondition of its bug");
        break;
    case TEST_UNREADABLE:
        add_case_failure(j, &(struct case_failure){
                                .is_error = true, .type = "unreadable", .message = test->reason});
        break;
    case TEST_FAILED:
        if (test->kind == TEST_SAVED_RUN) add_finding(j, test->finding);
        else add_test_failure(j, test);
        break;
    }
    end_case(j);
}

/* ---- totals ---- */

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

static void junit_add_campaign(struct junit *j, const struct campaign *campaign,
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

static void junit_add_fuzzing(struct junit *j, const struct known_list *known, uint64_t passed,
                              double seconds) {
    for (size_t i = 0; i < known->count; i++)
        if (known->entries[i].count > 0) add_known(j, &known->entries[i]);
    begin_case(j, "fuzzed", "runs without a finding", seconds);
    if (passed == 0) fputs("<skipped/>", j->cases);
    j->skipped += passed == 0;
    end_case(j);
}

static void junit_add_differential(struct junit *j, const struct differential *d) {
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

static void junit_put_totals(const struct summary *s, const struct verdict *v,
                             const char *overview) {
    static const char *const suites[] = {
        [SUMMARY_SEEDS] = "seeds",     [SUMMARY_MERGE] = "seeds",
        [SUMMARY_FUZZING] = "fuzzing", [SUMMARY_SCENARIOS] = "scenarios",
        [SUMMARY_SAVED_RUN] = "runs",  [SUMMARY_CONFORMANCE] = "conformance",
        [SUMMARY_KNOWN_BUGS] = "bugs", [SUMMARY_EXPLORATION] = "exploration"};
    struct junit *j = document();
    (void)overview;
    j->suite = suites[s->kind];
    if (s->kind == SUMMARY_SEEDS || (s->kind == SUMMARY_MERGE && !s->is_empty))
        junit_add_campaign(j, s->campaign, s->result, s->seconds);
    if (s->differential != nullptr) junit_add_differential(j, s->differential);
    if (s->kind == SUMMARY_FUZZING)
        junit_add_fuzzing(j, s->campaign->known, v->counts.passed, v->counts.seconds);
}

const struct format junit_format = {.test = junit_put_test,
                                    .finding = junit_put_finding,
                                    .merged = junit_put_merged,
                                    .totals = junit_put_totals};

static void junit_add_notices(struct junit *j, const struct verdict *verdict) {
    for (size_t i = 0; i < verdict->notice_count; i++) {
        const struct notice *n = &verdict->notices[i];
        begin_case(j, "campaign", n->text, 0);
        if (n->code == EXIT_PASSED) {
            skip_case(j, "warning: ", n->text);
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

bool junit_save(const struct verdict *verdict, struct store_error *error) {
    const char *path = printing.options->junit;
    struct store store;
    if (path == nullptr) return true;
    struct junit *j = document();
    junit_add_notices(j, verdict);
    if (fclose(j->cases) != 0) exit_if_null(nullptr);
    FILE *out = store_open(&store, path, STORE_JUNIT, error);
    if (out != nullptr) write_document(j, out);
    free(j->text);
    tdestroy(j->seeds, free);
    return out != nullptr && store_close(&store, out, true, error);
}
