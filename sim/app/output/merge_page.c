/* merge_page.c - plain HTML with the totals, and a section for each group of findings. */
#include "merge_page.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "reports/page.h"

static const char head[] =
    "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
    "<meta name=\"viewport\" content=\"width=device-width\">\n<title>raftsim: findings</title>\n"
    "<style>\n"
    ":root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif }\n"
    "body { max-width: 60rem; margin: 2rem auto; padding: 0 1rem }\n"
    "pre { overflow-x: auto; padding: .5rem 1rem; border: 1px solid; border-radius: .3rem }\n"
    "</style>\n";

/* Both paths are relative to the working directory. The link is relative too, unless a path is
 * absolute or the page lies above that directory. */
static void add_link(FILE *out, const char *page, const char *file, const char *words) {
    char full[PATH_MAX];
    bool is_plain = page[0] != '/' && file[0] != '/' && strstr(page, "..") == NULL;
    fputs("<a href=\"", out);
    for (const char *at = page; is_plain && *at != 0; at++)
        if (*at == '/' && at[1] != '/') fputs("../", out);
    page_add_link(out, !is_plain && realpath(file, full) != NULL ? full : file);
    fprintf(out, "\">%s</a>\n", words);
}

static void write_group(FILE *out, const char *page, const struct merged_finding *f, size_t count) {
    fprintf(out, "<section id=\"%s\"><h2>", f->stem);
    page_add_html(out, f->signature);
    fputs("</h2>\n<p>", out);
    page_add_html(out, f->text != NULL ? f->text : "");
    fprintf(out, "</p>\n<p>%zu %s; example: seed %" PRIu64 ".\n", count,
            count == 1 ? "seed" : "seeds", f->finding.seed);
    if (f->report != NULL) add_link(out, page, f->report, "HTML report");
    fputs("</p>\n", out);
    if (f->scenario != NULL) fputs("<pre tabindex=\"0\">", out);
    if (f->scenario != NULL) page_add_html(out, f->scenario);
    if (f->scenario != NULL) fputs("</pre>\n", out);
    if (f->again != NULL) fputs("<p>Reproduce: <code>", out);
    if (f->again != NULL) page_add_html(out, f->again);
    fputs(f->again != NULL ? "</code></p></section>\n" : "</section>\n", out);
}

static void write_totals(FILE *out, const struct merge *m) {
    const struct tally *t = &m->result.tally;
    fprintf(out, "<p>%" PRIu64 " run%s, seeds %" PRIu64 "..%" PRIu64 ", node ", t->runs,
            t->runs == 1 ? "" : "s", m->campaign.first, m->result.seed_last);
    page_add_html(out, m->node_name);
    fputs(", build ", out);
    page_add_html(out, m->build);
    fprintf(out, ", digest %016" PRIx64 "</p>\n", t->digest);
}

static void write_page(FILE *out, const struct merge *m, const char *page) {
    const struct merged_finding *shortest;
    fprintf(out, "%s<main><h1>Failed runs: %zu</h1>\n", head, m->finding_count);
    if (m->shard_count > 0) write_totals(out, m);
    for (size_t i = 0; i < m->verdict.notice_count; i++) {
        const struct notice *n = &m->verdict.notices[i];
        fprintf(out, "<p><strong>%s:</strong> ", n->code == EXIT_PASSED ? "Warning" : "Error");
        page_add_html(out, n->text);
        fputs("</p>\n", out);
    }
    for (size_t i = 0, count; i < m->finding_count; i += count) {
        count = merge_group(m, i, &shortest);
        write_group(out, page, shortest, count);
    }
    fputs("</main>\n</html>\n", out);
}

bool merge_page_save(const struct merge *m, const char *path, struct store_error *error) {
    struct store store;
    FILE *out = store_open(&store, path, error);
    if (out == NULL) return false;
    write_page(out, m, path);
    return store_close(&store, out, true, error);
}
