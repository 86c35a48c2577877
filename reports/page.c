/* page.c - fills the template of the viewer. */
#include "page.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "base/common/json_writer.h"
#include "packed.h"
#include "page_template.h"

/* ---- texts ---- */

void page_add_html(FILE *out, const char *text) {
    for (; text != nullptr && *text != 0; text++) {
        if (strchr("<>&\"", *text) != nullptr) fprintf(out, "&#%d;", *text);
        else fputc(*text, out);
    }
}

void page_add_link(FILE *out, const char *path) {
    for (; *path != 0; path++) {
        unsigned char byte = (unsigned char)*path;
        bool is_plain = (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z') ||
                        (byte >= '0' && byte <= '9') || strchr("/.-_~", byte) != nullptr;
        if (is_plain) fputc(byte, out);
        else fprintf(out, "%%%02X", byte);
    }
}

/* ---- what is read without scripts ---- */

static const char *const labels[] = {[PAGE_ORIGINAL] = "Original run",
                                     [PAGE_SHRUNK] = "Shrunk run",
                                     [PAGE_REFERENCE] = "Correct node",
                                     [PAGE_RULE] = "Rule example"};

static const char *outcome_of(const struct report_about *a) {
    return a->has_failed || a->check != nullptr ? a->outcome : "passed";
}

static void write_time(FILE *out, uint64_t time_us) {
    fprintf(out, "%" PRIu64 ".%06" PRIu64, time_us / 1000000, time_us % 1000000);
}

static void write_lines(FILE *out, const struct timeline *t) {
    uint64_t first = t->row_count > TIMELINE_LINES_MAX ? t->row_count - TIMELINE_LINES_MAX : 0;
    fputs("<table><caption>Last events</caption><tr><th>step<th>time<th>event and effects\n", out);
    for (uint64_t i = first; i < t->row_count; i++) {
        const struct timeline_line *line = &t->lines[i % TIMELINE_LINES_MAX];
        fprintf(out, "<tr><td>%" PRIu64 "<td>", line->step);
        write_time(out, line->time_us);
        fputs("<td>", out);
        page_add_html(out, line->text);
        fputc('\n', out);
    }
    fputs("</table>\n", out);
}

static void write_block(FILE *out, const char *name, const char *text) {
    if (text == nullptr || *text == 0) return;
    fprintf(out, "<p>%s<pre>", name);
    page_add_html(out, text);
    fputs("</pre>\n", out);
}

static void write_evidence(FILE *out, const char *heading, const struct violation *v) {
    if (v->evidence_count == 0) return;
    fprintf(out, "<p>%s<ol>", heading);
    for (uint32_t i = 0; i < v->evidence_count; i++) {
        char line[EVIDENCE_TEXT_SIZE + EVIDENCE_LABEL_SIZE];
        struct text t = text_begin(line, sizeof line);
        evidence_add_line(&t, &v->evidence[i]);
        fputs("<li>", out);
        page_add_html(out, line);
        t = text_begin(line, sizeof line);
        evidence_add_packet(&t, &v->evidence[i]);
        if (t.length > 0) fputs("<br>", out);
        page_add_html(out, line);
    }
    fputs("</ol>\n", out);
}

static void write_warnings(FILE *out, const struct report_about *a) {
    for (uint32_t i = 0; i < a->warnings.list.count; i++) {
        const struct violation v = cited_warning(&a->warnings, i);
        fprintf(out, "<p>An earlier step that may explain it: step %llu: suspect ",
                (unsigned long long)v.step);
        page_add_html(out, a->warnings.list.items[i].signature);
        fputs(": ", out);
        page_add_html(out, v.text);
        write_evidence(out, "Why it is a suspect:", &v);
        if (a->warning_causes[i] == nullptr) continue;
        fputs("<p>Its usual cause: ", out);
        page_add_html(out, a->warning_causes[i]);
    }
}

static void write_summary(FILE *out, const struct page_run *run) {
    const struct report_about *a = run->about;
    fputs("<section><h2>", out);
    page_add_html(out, labels[run->role]);
    fputs("</h2><p>", out);
    page_add_html(out, a->title);
    fputs("<p><strong>", out);
    page_add_html(out, outcome_of(a));
    fputs("</strong> ", out);
    page_add_html(out, a->text);
    if (a->violation.is_found) {
        fputs("<p>Rule: ", out);
        page_add_html(out, check_table[a->violation.check].holds);
    }
    if (a->observation[0] != 0) fputs("<p>", out);
    page_add_html(out, a->observation);
    if (a->cause[0] != 0) fputs("<p>", out);
    page_add_html(out, a->cause);
    write_block(out, "Reproduce:", a->replay);
    write_block(out, "In the directory:", a->directory);
    write_evidence(out, "Why the run failed:", &a->violation);
    if (a->search[0] != 0) fputs("<p>", out);
    page_add_html(out, a->search);
    write_warnings(out, a);
    write_block(out, "Waiting for:", a->waits);
    write_block(out, "Last log lines:", a->log_lines);
    write_block(out, "Backtrace:", a->backtrace);
    write_block(out, "Scenario:", a->scenario);
    write_lines(out, run->timeline);
    fputs("</section>\n", out);
}

/* ---- data ---- */

/* The viewer expects a string in every text field. */
static void put_text(struct json_writer *w, const char *key, const char *text) {
    json_put_string(w, key, text != nullptr ? text : "");
}

/* For each item, the members that the viewer needs beyond those of --format json. */
static void write_evidence_details(struct json_writer *w, const struct violation *v) {
    json_begin_array(w, "evidenceDetails");
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++) {
        json_begin_object(w, nullptr);
        json_put_bool(w, "isAside", e->is_aside);
        json_put_uint(w, "receivedStep", e->packet.source != 0 ? e->packet.delivered_step : 0);
        json_put_uint(w, "restarted", e->packet.restarted);
        json_close(w);
    }
    json_close(w);
}

static void write_shown_evidence(struct json_writer *w, const struct violation *v) {
    struct violation shown = *v;
    shown.evidence_count = 0;
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (!e->is_detail) shown.evidence[shown.evidence_count++] = *e;
    violation_put_evidence(w, "evidence", &shown);
    write_evidence_details(w, &shown);
    json_put_uint(w, "step", v->step);
}

static void write_violation(struct json_writer *w, const struct report_about *a) {
    const struct violation *v = &a->violation;
    put_text(w, "section", v->is_found ? check_table[v->check].section : nullptr);
    put_text(w, "holds", v->is_found ? check_table[v->check].holds : nullptr);
    put_text(w, "search", a->search);
    json_begin_object(w, "violation");
    put_text(w, "message", v->is_found ? message_table[v->message].id : nullptr);
    violation_put_fields(w, "fields", v);
    violation_put_nodes(w, "nodes", v);
    write_shown_evidence(w, v);
    json_close(w);
    json_begin_array(w, "warnings");
    for (uint32_t i = 0; i < a->warnings.list.count; i++) {
        const struct violation warning = cited_warning(&a->warnings, i);
        json_begin_object(w, nullptr);
        put_text(w, "signature", a->warnings.list.items[i].signature);
        put_text(w, "text", warning.text);
        put_text(w, "cause", a->warning_causes[i]);
        write_shown_evidence(w, &warning);
        json_close(w);
    }
    json_close(w);
}

static void write_machines(struct json_writer *w, const struct replica_states *states) {
    json_begin_array(w, "machines");
    for (uint32_t node = 0; states != nullptr && node < REPLICAS_MAX; node++) {
        const struct replica_state *s = &states->nodes[node];
        if (!s->is_known) continue;
        json_begin_object(w, nullptr);
        json_put_uint(w, "node", node);
        json_put_uint(w, "index", s->index);
        json_put_bool(w, "differs", s->differs);
        json_put_bool(w, "isLatest", s->is_latest);
        put_text(w, "text", s->text);
        json_close(w);
    }
    json_close(w);
}

static void write_store_crashes(struct json_writer *w, const struct replica_states *states) {
    json_begin_array(w, "storeCrashes");
    for (uint32_t i = 0; states != nullptr && i < states->crashes.count; i++)
        put_text(w, nullptr, states->crashes.texts[i]);
    json_close(w);
}

static void write_about(struct json_writer *w, const struct page_run *run) {
    const struct report_about *a = run->about;
    const struct timeline *t = run->timeline;
    static const char *const roles[] = {[PAGE_ORIGINAL] = "original",
                                        [PAGE_SHRUNK] = "shrunk",
                                        [PAGE_REFERENCE] = "reference",
                                        [PAGE_RULE] = "rule"};
    json_begin_object(w, nullptr);
    put_text(w, "role", roles[run->role]);
    put_text(w, "label", labels[run->role]);
    put_text(w, "title", a->title);
    put_text(w, "node", a->node);
    put_text(w, "build", a->build);
    put_text(w, "file", a->file);
    put_text(w, "replay", a->replay);
    put_text(w, "directory", a->directory);
    put_text(w, "scenario", a->scenario);
    put_text(w, "outcome", outcome_of(a));
    put_text(w, "text", a->text);
    put_text(w, "cause", a->cause);
    put_text(w, "observation", a->observation);
    put_text(w, "logLines", a->log_lines);
    put_text(w, "waits", a->waits);
    put_text(w, "backtrace", a->backtrace);
    put_text(w, "check", a->check);
    write_violation(w, a);
    write_machines(w, a->machines);
    write_store_crashes(w, a->machines);
    if (a->is_of_finding) json_put_bool(w, "isOfFinding", true);
    json_put_uint(w, "crashedNode", a->crashed_node);
    json_put_bool(w, "failed", a->has_failed);
    json_put_uint(w, "step", a->step);
    json_put_digest(w, "digest", a->digest);
    json_put_uint(w, "nodes", t->node_count);
    json_put_uint(w, "level", t->level);
    json_put_uint(w, "checkedLevel", t->checked_level);
    json_put_bool(w, "hasRoles", t->has_roles);
    json_put_bool(w, "isStore", t->is_store);
    if (t->index_origin != 0) json_put_uint(w, "indexOrigin", t->index_origin);
    json_put_uint(w, "calmRow", t->liveness_row);
    json_put_uint(w, "gapRow", t->gap_row);
    json_put_bool(w, "isCut", t->columns.is_full);
    json_begin_array(w, "fields");
    for (unsigned i = 0; i < TIMELINE_FIELD_COUNT; i++)
        put_text(w, nullptr, timeline_field_names[i]);
    json_close(w);
    json_begin_object(w, "columns");
    for (unsigned i = 0; i < TIMELINE_COLUMN_COUNT; i++) {
        json_begin_array(w, timeline_column_names[i]);
        json_put_uint(w, nullptr, t->columns.columns[i].size);
        json_put_uint(w, nullptr, t->columns.columns[i].count);
        json_close(w);
    }
    json_close(w);
    json_close(w);
}

static void take_bytes(void *context, const void *bytes, size_t size) {
    packed_add(context, bytes, size);
}

/* The columns of all runs, one after the other. */
static bool write_columns(FILE *out, const struct page_run *runs, size_t count) {
    struct packed packed;
    if (!packed_begin(&packed, out)) return false;
    for (size_t i = 0; i < count; i++)
        for (unsigned column = 0; column < TIMELINE_COLUMN_COUNT; column++)
            column_read(&runs[i].timeline->columns, column, take_bytes, &packed);
    packed_end(&packed);
    return true;
}

/* ---- the way to other pages ---- */

/* The link leads from one page of the gallery to another one. */
static void write_link(FILE *out, const struct page_place *place, const struct page_link *link,
                       const char *relation) {
    if (link->path == nullptr) return;
    fprintf(out, "<a rel=\"%s\" href=\"", relation);
    for (const char *at = place->path; (at = strchr(at, '/')) != nullptr; at++) fputs("../", out);
    page_add_link(out, link->path);
    fputs("\">", out);
    page_add_html(out, link->title);
    fputs("</a>\n", out);
}

static void write_place(FILE *out, const struct page_place *place) {
    if (place == nullptr) return;
    fputs("<nav id=\"stories\" aria-label=\"Other scenarios\">\n", out);
    write_link(out, place, &place->gallery, "up");
    write_link(out, place, &place->previous, "prev");
    write_link(out, place, &place->next, "next");
    fputs("</nav>", out);
}

/* ---- the page ---- */

const char *page_write_until(FILE *out, const char *template, const char *mark) {
    const char *at = strstr(template, mark);
    assert(at != nullptr);
    fwrite(template, 1, (size_t)(at - template), out);
    return at + strlen(mark);
}

bool page_write(FILE *out, const struct page_run *runs, size_t count,
                const struct page_place *place) {
    const char *rest = page_write_until(out, (const char *)page_template, "@title@");
    page_add_html(out, outcome_of(runs[0].about));
    fputs(" - ", out);
    page_add_html(out, runs[0].about->title);
    rest = page_write_until(out, rest, "@place@");
    write_place(out, place);
    rest = page_write_until(out, rest, "@summary@");
    for (size_t i = 0; i < count; i++)
        if (runs[i].role != PAGE_REFERENCE && runs[i].role != PAGE_RULE)
            write_summary(out, &runs[i]);
    rest = page_write_until(out, rest, "@about@");
    struct json_writer w = {.file = out, .is_in_html = true};
    json_begin_array(&w, nullptr);
    for (size_t i = 0; i < count; i++) write_about(&w, &runs[i]);
    json_close(&w);
    rest = page_write_until(out, rest, "@columns@");
    bool is_written = write_columns(out, runs, count);
    fputs(rest, out);
    return is_written;
}
