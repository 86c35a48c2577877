/* campaign_record.c - saves and loads the record of a campaign. */
#include "campaign_record.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "app/output/claims_output.h"
#include "app/output/differential_output.h"
#include "app/output/finding_advice.h"
#include "app/output/format.h"
#include "app/output/text/finding_output.h"
#include "app/output/text/summary_output.h"
#include "base/common/encoding/json_reader.h"
#include "base/os/path.h"

static const char *path_of(const char *directory, char path[PATH_MAX]) {
    snprintf(path, PATH_MAX, "%s/campaign.summary", directory);
    return path;
}

/* ---- the signatures ---- */

struct record {
    struct json_writer json;
    const char *directory;
    const struct finding_table *groups;
};

static void begin_row(struct record *r, const char *signature, const char *status, uint64_t seeds) {
    json_begin_object(&r->json, nullptr);
    json_put_string(&r->json, "signature", signature);
    json_put_string(&r->json, "status", status);
    json_put_uint(&r->json, "seeds", seeds);
}

static void put_example(struct record *r, const char *signature) {
    const struct finding_row *e = finding_table_find(r->groups, signature);
    char report[PATH_MAX];
    if (e == nullptr) return;
    json_put_string(&r->json, "verdict", outcome_kind_name(e->kind));
    json_put_string(&r->json, "message", e->message);
    json_put_string(&r->json, "cause",
                    e->violation != nullptr ? advice_cause(e->violation) : nullptr);
    json_put_string(&r->json, "again", e->again);
    if (e->report != nullptr && path_from(r->directory, e->report, report, sizeof report))
        json_put_string(&r->json, "report", report);
    char *actions = e->scenario != nullptr ? finding_actions(e->scenario) : nullptr;
    json_put_string(&r->json, "scenario", actions);
    free(actions);
}

static bool is_compared(const struct differential *d, const char *signature) {
    for (size_t i = 0; d != nullptr && i < d->count; i++)
        if (strcmp(d->rows[i].signature, signature) == 0 && !differential_is_empty(&d->rows[i]))
            return true;
    return false;
}

/* With a base, the groups hold only the examined seeds, and the comparison has the counts. */
static void put_failed(struct record *r, const struct differential *d) {
    for (size_t i = 0; i < r->groups->count; i++) {
        const struct finding_row *row = &r->groups->rows[i];
        if (is_compared(d, row->signature)) continue;
        begin_row(r, row->signature, "failed", row->findings);
        put_example(r, row->signature);
        json_close(&r->json);
    }
}

static void put_compared(struct record *r, const struct differential *d, enum diff_status status) {
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (differential_is_empty(row) || row->decision.status != status) continue;
        begin_row(r, row->signature, differential_status_text(row), seed_counts_node(&row->all));
        json_put_uint(&r->json, "base_seeds", seed_counts_base(&row->all));
        put_example(r, row->signature);
        json_close(&r->json);
    }
}

static void record_known(struct record *r, const struct known_list *list) {
    for (size_t i = 0; list != nullptr && i < list->count; i++) {
        const struct known_entry *e = &list->entries[i];
        if (e->count == 0) continue;
        begin_row(r, e->name, "known", e->count);
        json_put_string(&r->json, "message", e->reason);
        json_close(&r->json);
    }
}

static void put_signatures(struct record *r, const struct summary *s) {
    const struct differential *d = s != nullptr ? s->differential : nullptr;
    json_begin_array(&r->json, "signatures");
    put_failed(r, d);
    for (enum diff_status status = 0; d != nullptr && status < DIFF_COUNT; status++)
        put_compared(r, d, status);
    if (s != nullptr) record_known(r, s->campaign->known);
    json_close(&r->json);
}

/* ---- the totals ---- */

static void put_buffer(struct json_writer *w, const char *key, struct output_buffer *b) {
    char *text = output_buffer_end(b);
    json_put_string(w, key, text);
    free(text);
}

/* A page has no option -v. Its section "What was not checked" has those details. */
static void put_caveats(struct json_writer *w, struct output_buffer *b) {
    static const char hint[] = " (see -v)";
    char *text = output_buffer_end(b);
    for (char *at = text; (at = strstr(at, hint)) != nullptr;)
        memmove(at, at + strlen(hint), strlen(at + strlen(hint)) + 1);
    json_put_string(w, "caveats", text);
    free(text);
}

static void put_verdict(struct json_writer *w, const struct summary *s, const struct verdict *v) {
    struct output_buffer b;
    json_put_bool(w, "has_failed", v->code != EXIT_PASSED);
    FILE *out = output_buffer_begin(&b);
    if (s != nullptr) last_line_print_counts(out, v);
    else fputs("No shard has finished", out);
    put_buffer(w, "verdict", &b);
    out = output_buffer_begin(&b);
    for (size_t i = 0; i < v->notice_count; i++)
        output_line(
            out, v->notices[i].code == EXIT_PASSED ? "warning: " : "error: ", v->notices[i].text);
    claims_print_unchecked(out, &v->claims, false);
    claims_print_notes(out, v, printing.is_verbose);
    put_caveats(w, &b);
}

static void record_faults(struct json_writer *w, const struct tally *t) {
    static const struct {
        const char *name;
        enum coverage_point first, last;
    } rows[] = {{"crashes", COVERAGE_CRASH, COVERAGE_CRASH},
                {"pauses", COVERAGE_PAUSE, COVERAGE_PAUSE},
                {"partitions", COVERAGE_HALVES, COVERAGE_ONE_WAY},
                {"lost packets", COVERAGE_LOSS, COVERAGE_LOSS},
                {"delayed packets", COVERAGE_DELAY, COVERAGE_DELAY},
                {"duplicates", COVERAGE_DUPLICATE, COVERAGE_DUPLICATE},
                {"lost writes", COVERAGE_WRITE_LOST, COVERAGE_WRITE_LOST},
                {"failed writes", COVERAGE_WRITE_FAILED, COVERAGE_WRITE_FAILED},
                {"hung disks", COVERAGE_HANG, COVERAGE_HANG},
                {"full disks", COVERAGE_DISK_FULL, COVERAGE_DISK_FULL}};
    json_begin_array(w, "faults");
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        uint64_t count = 0;
        for (enum coverage_point p = rows[i].first; p <= rows[i].last; p++) count += t->counts[p];
        json_begin_object(w, nullptr);
        json_put_string(w, "name", rows[i].name);
        json_put_uint(w, "count", count);
        json_close(w);
    }
    json_close(w);
}

static void put_totals(struct json_writer *w, const struct summary *s, const struct verdict *v) {
    struct output_buffer b;
    summary_print_settings(output_buffer_begin(&b), s);
    put_buffer(w, "settings", &b);
    summary_print_achieved(output_buffer_begin(&b), &s->result->tally);
    put_buffer(w, "achieved", &b);
    summary_print_coverage(output_buffer_begin(&b), s->result);
    put_buffer(w, "coverage", &b);
    claims_print_unchecked(output_buffer_begin(&b), &v->claims, true);
    put_buffer(w, "unchecked", &b);
    record_faults(w, &s->result->tally);
    json_put_string(w, "build", s->build);
    json_put_uint(w, "runs", s->result->tally.runs);
    recovery_times_put(w, &s->result->tally.recovery);
}

/* ---- the file ---- */

bool campaign_record_save(const char *directory, const struct summary *summary,
                          const struct finding_table *groups, const struct verdict *verdict,
                          struct store_error *error) {
    struct store store;
    char path[PATH_MAX];
    FILE *out = store_open(&store, path_of(directory, path), STORE_SUMMARY, error);
    if (out == nullptr) return false;
    struct record r = {json_begin_line(out, nullptr), directory, groups};
    put_verdict(&r.json, summary, verdict);
    if (summary != nullptr) put_totals(&r.json, summary, verdict);
    put_signatures(&r, summary);
    json_end_line(&r.json);
    return store_close(&store, out, true, error);
}

bool campaign_record_exists(const char *directory) {
    char path[PATH_MAX];
    struct stat status;
    return stat(path_of(directory, path), &status) == 0 && S_ISREG(status.st_mode);
}

struct json_object *campaign_record_load(const char *directory, struct store_error *error) {
    char path[PATH_MAX], *text = nullptr;
    size_t capacity = 0;
    FILE *in = fopen(path_of(directory, path), "r");
    snprintf(error->text, sizeof error->text, "cannot read %.200s: %s", path,
             in == nullptr ? strerror(errno) : "it is truncated or malformed");
    if (in == nullptr) return nullptr;
    const ssize_t size = getdelim(&text, &capacity, 0, in);
    fclose(in);
    size_t end;
    struct json_object *record = size > 0 ? json_parse(text, (size_t)size, &end) : nullptr;
    free(text);
    if (json_object_object_get_ex(record, "verdict", nullptr)) return record;
    json_object_put(record);
    return nullptr;
}
