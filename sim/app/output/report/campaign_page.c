/* campaign_page.c - fills reports/viewer/campaign.html from a record. A member that is missing, or has
 * another type, is left out. */
#include "campaign_page.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "app/output/finding_advice.h"
#include "base/common/encoding/json_reader.h"
#include "base/os/path.h"
#include "recovery_plot.h"
#include "reports/page.h"
#include "reports/page_template.h"

static void write_text(FILE *out, const char *before, struct json_object *value,
                       const char *after) {
    const char *text = json_text(value);
    if (text != nullptr && text[0] != 0) {
        fputs(before, out);
        page_add_html(out, text);
        fputs(after, out);
    }
}

/* A report within the site is preferred, so that the site can be published alone. */
static bool find_report(const struct campaign_page *page, struct json_object *row,
                        char link[PATH_MAX]) {
    const char *const places[] = {page->site, page->directory};
    const char *report = json_member_text(row, "report");
    char path[PATH_MAX];
    bool is_found = false;
    for (size_t i = 0; report != nullptr && !is_found && i < sizeof places / sizeof places[0];
         i++) {
        snprintf(path, sizeof path, "%s/%s", places[i], report);
        is_found = path_from(page->site, path, link, PATH_MAX);
    }
    return is_found;
}

static void write_count(FILE *out, struct json_object *row, uint64_t runs) {
    uint64_t seeds = 0;
    json_number(json_member(row, "seeds"), &seeds);
    const char *status = json_member_text(row, "status");
    const bool is_failed = status != nullptr && strcmp(status, "failed") == 0;
    fputs("<div class=\"count\">", out);
    if (is_failed && seeds == 0) fputs("found by a <b>search</b>", out);
    else fprintf(out, "<b>%" PRIu64 "</b> seed%s", seeds, seeds == 1 ? "" : "s");
    if (runs > 0 && seeds > 0 && seeds <= runs)
        fprintf(out, "<div class=\"share\"><div style=\"width:%.1f%%\"></div></div>",
                100.0 * (double)seeds / (double)runs);
    /* A verdict replaces the word "failed". It is optional. */
    write_text(out, "<p>", json_member(row, "verdict"), "</p>");
    if (!is_failed || json_member_text(row, "verdict") == nullptr)
        write_text(out, "<p>", json_member(row, "status"), "</p>");
    if (json_number(json_member(row, "base_seeds"), &seeds))
        fprintf(out, "<p>base: %" PRIu64 "</p>", seeds);
    fputs("</div>\n", out);
}

/* A row without a command, such as that of a known finding, has no example. */
static void write_report_link(FILE *out, const struct campaign_page *page,
                              struct json_object *row) {
    char link[PATH_MAX];
    if (find_report(page, row, link)) {
        fputs("<a href=\"", out);
        page_add_link(out, link);
        fputs("\">Open the report</a>\n", out);
    } else if (json_member_text(row, "report") != nullptr) {
        write_text(out, "<p class=\"absent\">The report ", json_member(row, "report"),
                   " is missing.</p>\n");
    } else if (json_member_text(row, "again") != nullptr) {
        fputs("<p class=\"absent\">There is no report, because the run was not shrunk. "
              "<code>raftsim report</code> writes one from its saved run.</p>\n",
              out);
    }
}

static void write_example(FILE *out, const struct campaign_page *page, struct json_object *row) {
    write_text(out, "<h3>", json_member(row, "signature"), "</h3>\n");
    write_text(out, "<p>", json_member(row, "message"), "</p>\n");
    write_text(out, "<p class=\"cause\">" CAUSE_LABEL, json_member(row, "cause"), "</p>\n");
    fputs("<div class=\"more\">", out);
    write_report_link(out, page, row);
    write_text(out, "<details><summary>Reproduce</summary><pre>", json_member(row, "again"),
               "</pre></details>\n");
    write_text(out, "<details><summary>Scenario</summary><pre>", json_member(row, "scenario"),
               "</pre></details>\n");
    fputs("</div>", out);
}

static void write_signatures(FILE *out, const struct campaign_page *page) {
    struct json_object *rows = json_member(page->record, "signatures");
    uint64_t runs = 0;
    json_number(json_member(page->record, "runs"), &runs);
    fputs("<section id=\"findings\"><h2>Findings</h2>\n", out);
    if (json_length(rows) == 0) fputs("<p>No seed has a finding.</p>\n", out);
    for (size_t i = 0; i < json_length(rows); i++) {
        struct json_object *row = json_element(rows, i);
        fputs("<article", out);
        write_text(out, " data-status=\"", json_member(row, "status"), "\"");
        write_text(out, " data-verdict=\"", json_member(row, "verdict"), "\"");
        fputc('>', out);
        write_count(out, row, runs);
        fputs("<div>", out);
        write_example(out, page, row);
        fputs("</div></article>\n", out);
    }
    if (page->gallery != nullptr)
        fprintf(out, "<p><a href=\"%s\">All scenarios of the directory</a></p>\n", page->gallery);
    fputs("</section>\n", out);
}

static void write_faults(FILE *out, struct json_object *record) {
    struct json_object *rows = json_member(record, "faults");
    if (json_length(rows) == 0) return;
    fputs("<section id=\"faults\"><h2>Faults exercised</h2>\n<dl>", out);
    for (size_t i = 0; i < json_length(rows); i++) {
        struct json_object *row = json_element(rows, i);
        uint64_t count = 0;
        json_number(json_member(row, "count"), &count);
        fputs("<div>", out);
        write_text(out, "<dt>", json_member(row, "name"), "</dt>");
        fprintf(out, "<dd>%" PRIu64 "</dd></div>\n", count);
    }
    fputs("</dl></section>\n", out);
}

static void write_page(FILE *out, const struct campaign_page *page) {
    struct json_object *record = page->record, *verdict = json_member(record, "verdict");
    const bool has_failed = json_is_true(json_member(record, "has_failed"));
    struct recovery_times recovery = {0};
    const char *rest = page_write_until(out, (const char *)campaign_template, "@title@");
    write_text(out, "", verdict, "");
    rest = page_write_until(out, rest, "@header@");
    write_text(out, has_failed ? "<h1 class=\"wrong\">" : "<h1>", verdict, "</h1>\n");
    write_text(out, "<p>", json_member(record, "settings"), "</p>\n");
    write_text(out, "<p>", json_member(record, "achieved"), "</p>\n");
    write_text(out, "<p class=\"quiet\">build ", json_member(record, "build"), "</p>\n");
    write_text(out, "<p id=\"caveats\">", json_member(record, "caveats"), "</p>\n");
    rest = page_write_until(out, rest, "@sections@");
    write_signatures(out, page);
    if (recovery_times_add_json(&recovery, json_member(record, "recovery")))
        recovery_plot_write(out, &recovery);
    write_faults(out, record);
    write_text(out, "<section class=\"wide\"><details><summary>What was not checked</summary><pre>",
               json_member(record, "unchecked"), "</pre></details></section>\n");
    write_text(out, "<section class=\"wide\"><details><summary>All counts</summary><pre>",
               json_member(record, "coverage"), "</pre></details></section>\n");
    fputs(rest, out);
}

bool campaign_page_save(const struct campaign_page *page, struct store_error *error) {
    struct store store;
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/%s", page->site, page->name);
    if (!store_make_directories(path)) {
        snprintf(error->text, sizeof error->text, "cannot create %.200s: %s", path,
                 strerror(errno));
        return false;
    }
    FILE *out = store_open(&store, path, STORE_OVERVIEW, error);
    if (out == nullptr) return false;
    write_page(out, page);
    return store_close(&store, out, true, error);
}
