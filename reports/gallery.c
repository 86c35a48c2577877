/* gallery.c - fills the template of the gallery. */
#include "gallery.h"

#include <string.h>

#include "page.h"
#include "page_template.h"

static bool is_first(const struct gallery *g, size_t i) {
    return i == 0 || strcmp(g->entries[i].group, g->entries[i - 1].group) != 0;
}

static size_t group_size(const struct gallery *g, size_t first) {
    size_t size = 1;
    while (first + size < g->count && !is_first(g, first + size)) size++;
    return size;
}

static void write_name(FILE *out, const char *group) {
    page_add_html(out, *group == 0 ? "scenarios" : group);
}

static void write_groups(FILE *out, const struct gallery *g) {
    for (size_t i = 0; i < g->count; i += group_size(g, i)) {
        fputs("<li><a href=\"#", out);
        write_name(out, g->entries[i].group);
        fputs("\">", out);
        write_name(out, g->entries[i].group);
        fprintf(out, "</a> <small>%zu</small>\n", group_size(g, i));
    }
}

static void write_entry(FILE *out, const struct gallery_entry *s) {
    fputs("<li data-words=\"", out);
    page_add_html(out, s->covers);
    fputc(' ', out);
    page_add_html(out, s->path);
    fputs("\"><a href=\"", out);
    page_add_link(out, s->path);
    fprintf(out, "\">%s<strong>", s->picture != nullptr ? s->picture : "");
    page_add_html(out, s->title);
    fputs("</strong></a><span>", out);
    page_add_html(out, s->reference);
    fputs("</span>", out);
    if (s->outcome != nullptr && *s->outcome != 0) fputs("<span class=\"wrong\">violates ", out);
    page_add_html(out, s->outcome);
    if (s->outcome != nullptr && *s->outcome != 0) fputs("</span>", out);
    fputc('\n', out);
}

static void write_entries(FILE *out, const struct gallery *g) {
    for (size_t i = 0; i < g->count; i++) {
        const char *group = g->entries[i].group;
        if (is_first(g, i)) {
            fputs(i > 0 ? "</ol></section>\n<section id=\"" : "<section id=\"", out);
            write_name(out, group);
            fputs("\"><h2>", out);
            write_name(out, group);
            fputs("</h2><p>", out);
            page_add_html(out, g->about_group(g->context, group));
            fputs("</p><ol>\n", out);
        }
        write_entry(out, &g->entries[i]);
    }
    if (g->count > 0) fputs("</ol></section>\n", out);
}

void gallery_write(FILE *out, const struct gallery *g) {
    const char *rest = page_write_until(out, (const char *)gallery_template, "@title@");
    page_add_html(out, g->title);
    rest = page_write_until(out, rest, "@heading@");
    page_add_html(out, g->title);
    rest = page_write_until(out, rest, "@about@");
    page_add_html(out, g->about);
    rest = page_write_until(out, rest, "@groups@");
    write_groups(out, g);
    rest = page_write_until(out, rest, "@stories@");
    write_entries(out, g);
    fputs(rest, out);
}
