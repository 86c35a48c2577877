/* detect_table.c - prints one row per mutant and method, and counts the mutants found in every trial. */
#include "detect_table.h"

#include "app/output/text/last_line.h"
#include "base/common/json_writer.h"
#include "base/common/text.h"
#include "node/catalog/nodes.h"

static const char *check_name(uint32_t check) {
    return check < CHECK_COUNT ? check_table[check].name : "died";
}

static const char *interface_name(bool is_hosted) { return is_hosted ? "host.h" : "node.h"; }

/* ---- text ---- */

constexpr int NUMBER_SIZE = 16;

/* Three digits are enough to compare: 1.23, 12.3, 123, 1.23k. A dash: too few trials found it. */
static const char *number_text(double value, char out[NUMBER_SIZE]) {
    static const char *const units[] = {"", "k", "M", "G", "T"};
    struct text t = text_begin(out, NUMBER_SIZE);
    size_t unit = 0;
    for (; value >= 1000 && unit + 1 < sizeof units / sizeof units[0]; unit++) value /= 1000;
    if (value < 0) text_add(&t, "-");
    else
        text_add(&t, "%.*f%s",
                 value < 1     ? 3
                 : value < 10  ? 2
                 : value < 100 ? 1
                               : 0,
                 value, units[unit]);
    return out;
}

static void print_detection_range(const struct detect_range *range) {
    char median[NUMBER_SIZE], p90[NUMBER_SIZE];
    printf(" %6s | %6s |", number_text(range->median, median), number_text(range->p90, p90));
}

/* The checks that ended trials, the most frequent one first. */
static void print_checks(const struct detect_summary *s) {
    const char *before = " ";
    for (uint32_t count = s->detected; count > 0; count--)
        for (uint32_t i = 0; i <= CHECK_COUNT; i++) {
            if (s->by_check[i] != count) continue;
            printf("%s%s %u", before, i < CHECK_COUNT ? check_name(i) : "crash", count);
            before = ", ";
        }
    printf(" |\n");
}

static void print_detection_row(const struct detection *d, uint32_t row,
                                enum detect_oracle oracle) {
    struct detect_summary s;
    char statements[NUMBER_SIZE];
    detect_summarize(d, row, oracle, &s);
    if (s.trials == 0) return;
    printf("| %-11s | %-7s | %4u of %-4u |", d->rows[row].campaign.impl->name,
           method_name(d->rows[row].method), s.detected, s.trials);
    print_detection_range(&s.steps);
    print_detection_range(&s.seconds);
    if (d->shrunk_trials > 0 && oracle == ORACLE_ANY)
        printf(" %6s |", number_text(s.statements, statements));
    print_checks(&s);
}

static void print_rows(const struct detection *d, enum detect_oracle oracle) {
    bool has_statements = d->shrunk_trials > 0 && oracle == ORACLE_ANY;
    printf(
        "| node        | method  | detected     |  steps |    p90 |  CPU s |    p90 |%s checks |\n",
        has_statements ? " shrunk |" : "");
    printf(
        "|-------------|---------|--------------|-------:|-------:|-------:|-------:|%s--------|\n",
        has_statements ? "-------:|" : "");
    for (uint32_t row = 0; row < d->row_count; row++) print_detection_row(d, row, oracle);
}

/* Counts the bugs that were found in every trial, and those whose median is short. */
static void print_method(const struct detection *d, uint32_t method, bool is_hosted) {
    const double short_seconds = 10;
    uint32_t bugs = 0, always = 0, soon = 0;
    for (uint32_t row = 0; row < d->row_count; row++) {
        struct detect_summary s;
        const struct detect_experiment *experiment = &d->rows[row];
        detect_summarize(d, row, ORACLE_ANY, &s);
        if (experiment->method != method || experiment->is_hosted != is_hosted) continue;
        if (mutant_is_correct(experiment->mutant) || s.trials == 0) continue;
        bugs++;
        always += s.detected == s.trials;
        soon += s.seconds.median >= 0 && s.seconds.median < short_seconds;
    }
    if (bugs == 0) return;
    printf("- %s: %u of %u mutant%s detected in every trial, %u with a median below %.0f s (%s)\n",
           method_name(method), always, bugs, plural(bugs), soon, short_seconds,
           interface_name(is_hosted));
}

static void print_detection_text(const struct detection *d) {
    printf("All checks:\n\n");
    print_rows(d, ORACLE_ANY);
    if (d->has_client) {
        printf("\nOnly violations that a client can observe:\n\n");
        print_rows(d, ORACLE_CLIENT);
    }
    putchar('\n');
    for (uint32_t i = 0; i < METHOD_COUNT; i++) {
        print_method(d, i, true);
        print_method(d, i, false);
    }
}

/* ---- JSON ---- */

/* A negative value is unknown. */
static void put_measure(struct json_writer *w, const char *key, double value) {
    if (value < 0) json_put_string(w, key, nullptr);
    else json_put_raw(w, key, "%.6g", value);
}

static void put_trials(struct json_writer *w, const struct detection *d, uint32_t row,
                       enum detect_oracle oracle) {
    json_begin_array(w, "tries");
    for (uint32_t trial = 0; trial < d->trials; trial++) {
        const struct detect_sample *s = detect_sample_at(d, row, trial, oracle);
        if (!s->is_done) continue;
        json_begin_object(w, nullptr);
        json_put_uint(w, "seed", s->seed);
        if (d->rows[row].method != METHOD_FUZZ) {
            json_put_uint(w, "runs", s->runs);
            json_put_uint(w, "steps", s->steps);
        }
        json_put_double(w, "cpu_seconds", s->seconds, 3);
        json_put_string(w, "check", s->is_detected ? check_name(s->check) : nullptr);
        json_close(w);
    }
    json_close(w);
}

static void print_detection_json(const struct detection *d, uint32_t row,
                                 enum detect_oracle oracle) {
    struct detect_summary s;
    detect_summarize(d, row, oracle, &s);
    if (s.trials == 0) return;
    struct json_writer w = json_begin_line(stdout, "detection");
    json_put_string(&w, "node", mutant_name(d->rows[row].mutant));
    json_put_string(&w, "interface", interface_name(d->rows[row].is_hosted));
    json_put_string(&w, "run_as", d->rows[row].campaign.impl->name);
    json_put_string(&w, "method", method_name(d->rows[row].method));
    json_put_string(&w, "seen_by", oracle == ORACLE_CLIENT ? "client" : "any");
    json_put_uint(&w, "found", s.detected);
    json_put_uint(&w, "of", s.trials);
    put_measure(&w, "steps_median", s.steps.median);
    put_measure(&w, "steps_p90", s.steps.p90);
    put_measure(&w, "cpu_seconds_median", s.seconds.median);
    put_measure(&w, "cpu_seconds_p90", s.seconds.p90);
    put_measure(&w, "statements_median", s.statements);
    put_trials(&w, d, row, oracle);
    json_end_line(&w);
}

void detect_table_print(const struct detection *d, enum output_format format) {
    if (format == OUTPUT_TEXT) print_detection_text(d);
    else
        for (uint32_t row = 0; row < d->row_count; row++)
            for (int oracle = 0; oracle <= (int)d->has_client; oracle++)
                print_detection_json(d, row, (enum detect_oracle)oracle);
}
