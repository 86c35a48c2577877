/* report_gallery.c - writes the report of each scenario in a directory, and then the index. */
#include "report_gallery.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "base/os/path.h"
#include "base/os/shared_memory.h"
#include "base/os/terminal/output.h"
#include "gallery_guide.h"
#include "report_html.h"
#include "reports/gallery.h"
#include "reports/picture.h"
#include "run/scenario/file_list.h"
#include "run/scenario/scenario_file.h"

/* All strings are owned. */
struct gallery_item {
    char *file; /* The scenario. */
    char *path, *group,
        *name; /* From the directory: "election/a.html", "election", "election/a.scn" */
    char *title, *reference, *covers, *outcome, *picture;
};

struct site {
    const struct gallery_input *input;
    struct gallery_guide guide;
    struct picture *picture; /* Shared with the child that replays. */
    struct gallery_item *entries;
    size_t count;
    size_t unreadable; /* Files that were left out, each with an error message. */
};

/* ---- the entries ---- */

static char *head_of(const struct scenario *s, enum form form, const char *otherwise) {
    const struct statement *statement = scenario_find(s, form);
    return strdup(statement == nullptr ? otherwise : scenario_text(s, statement->name));
}

static char *covers_of(const struct scenario *s) {
    const struct statement *covers = scenario_find(s, FORM_COVERS);
    char words[4096] = "";
    struct text text = text_begin(words, sizeof words);
    for (uint32_t i = 0; covers != nullptr && i < covers->item_count; i++)
        text_add(&text, "%s ", scenario_text(s, scenario_items(s, covers)[i].name));
    return strdup(words);
}

static bool read_entry(const struct site *site, const char *file, const struct scenario *scenario,
                       struct gallery_item *out) {
    const char *name = file + strlen(site->input->directory);
    char path[PATH_MAX];
    name += strspn(name, "/");
    path_beside(name, strcmp(name, "index.scn") == 0 ? "-story.html" : ".html", path, sizeof path);
    const char *slash = strrchr(name, '/');
    *out =
        (struct gallery_item){.file = strdup(file),
                              .path = strdup(path),
                              .group = strndup(name, slash == nullptr ? 0 : (size_t)(slash - name)),
                              .name = strdup(name),
                              .title = head_of(scenario, FORM_TITLE, name),
                              .reference = head_of(scenario, FORM_REFERENCE, ""),
                              .covers = covers_of(scenario)};
    return out->file != nullptr && out->path != nullptr && out->group != nullptr &&
           out->name != nullptr && out->title != nullptr && out->reference != nullptr &&
           out->covers != nullptr;
}

/* On success the caller frees the scenario, from which the run borrows. */
static bool open_entry(const struct site *site, const char *file, struct scenario *scenario,
                       struct report_run *run) {
    if (!scenario_load(file, scenario, stderr)) return false;
    if (site->input->prepare(site->input->context, file, scenario, run)) return true;
    scenario_free(scenario);
    return false;
}

/* A file that is unreadable, or whose node does not exist, is counted and left out. */
static bool add_entry(struct site *site, const char *file) {
    struct scenario scenario;
    struct report_run run;
    if (!open_entry(site, file, &scenario, &run)) {
        site->unreadable++;
        return true;
    }
    bool is_good = read_entry(site, file, &scenario, &site->entries[site->count++]);
    scenario_free(&scenario);
    return is_good;
}

static void free_site(struct site *site) {
    for (size_t i = 0; i < site->count; i++) {
        struct gallery_item *s = &site->entries[i];
        free(s->file), free(s->path), free(s->group), free(s->name), free(s->title);
        free(s->reference), free(s->covers), free(s->outcome), free(s->picture);
    }
    free(site->entries);
    gallery_guide_free(&site->guide);
    shared_memory_free(site->picture, sizeof *site->picture);
}

static size_t stem_length(const char *name) {
    return strlen(name) - (path_has_suffix(name, ".scn") ? strlen(".scn") : 0);
}

/* Without the extension, "figure-8.scn" comes before its variant "figure-8-safe.scn". */
static int compare_gallery_names(const char *a, const char *b) {
    const size_t length_a = stem_length(a), length_b = stem_length(b);
    const int order = strncmp(a, b, length_a < length_b ? length_a : length_b);
    if (order != 0) return order;
    return length_a == length_b ? strcmp(a, b) : length_a < length_b ? -1 : 1;
}

static int compare_places(const struct gallery_guide *g, const char *a, const char *b) {
    size_t place_a = gallery_guide_place(g, a, strlen(a));
    size_t place_b = gallery_guide_place(g, b, strlen(b));
    if (place_a != place_b) return place_a < place_b ? -1 : 1;
    return compare_gallery_names(a, b);
}

static int compare_entries(const void *a, const void *b, void *guide) {
    const struct gallery_item *left = a, *right = b;
    int order = compare_places(guide, left->group, right->group);
    return order != 0 ? order : compare_places(guide, left->name, right->name);
}

static bool read_entries(struct site *site) {
    struct file_list list;
    char *directory = strdup(site->input->directory);
    bool is_listed = directory != nullptr && file_list_make(&list, &directory, 1);
    free(directory);
    if (!is_listed) {
        os_error_print("list the scenarios");
        return false;
    }
    site->entries = calloc(list.count, sizeof *site->entries);
    bool is_good = site->entries != nullptr;
    for (size_t i = 0; i < list.count && is_good; i++) is_good = add_entry(site, list.paths[i]);
    file_list_free(&list);
    gallery_guide_read(&site->guide, site->input->directory);
    if (is_good)
        qsort_r(site->entries, site->count, sizeof *site->entries, compare_entries, &site->guide);
    return is_good;
}

/* ---- a page ---- */

static char *draw_picture(const struct picture *picture) {
    char *text = nullptr;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    if (out == nullptr) return nullptr;
    picture_write(out, picture);
    fclose(out);
    return text;
}

static struct page_link link_to(const struct site *site, size_t i) {
    if (i >= site->count) return (struct page_link){nullptr, nullptr};
    return (struct page_link){site->entries[i].path, site->entries[i].title};
}

static void note_kept_page(const char *path) {
    output_remark("note: %s was not replaced, because %s", path, html_report_why_kept(path));
}

static bool copy_page(const char *from, const char *path) {
    struct store_error error;
    if (path_is_same(from, path)) return true;
    if (html_report_count_runs(path) <= html_report_count_runs(from))
        return store_copy(from, path, STORE_REPORT, &error) || output_fail("%s", error.text);
    note_kept_page(path);
    return true;
}

/* The report beside a finding's scenario also has the original run, so the site gets that one. */
static bool write_entry(struct site *site, size_t i) {
    struct gallery_item *entry = &site->entries[i];
    struct scenario scenario;
    char path[PATH_MAX], beside[PATH_MAX];
    struct page_place place = {.path = entry->path,
                               .gallery = {site->input->index, "All scenarios"},
                               .previous = link_to(site, i - 1),
                               .next = link_to(site, i + 1)};
    struct html_report report = {.place = &place, .picture = site->picture};
    snprintf(path, sizeof path, "%s/%s", site->input->output, entry->path);
    if (!store_make_directories(path))
        return output_fail("cannot create the directory of %s: %s", path, strerror(errno));
    if (!open_entry(site, entry->file, &scenario, &report.run)) return false;
    path_beside(entry->file, ".html", beside, sizeof beside);
    const bool is_copied =
        !report.run.has_node && !report.run.has_seed && html_report_has_shrunk_run(beside);
    const bool is_saved = html_report_save(&report, is_copied ? nullptr : path) &&
                          (!is_copied || copy_page(beside, path));
    if (report.run.has_kept_page) note_kept_page(path);
    scenario_free(&scenario);
    entry->outcome = strdup(report.outcome);
    entry->picture = draw_picture(site->picture);
    return is_saved;
}

/* ---- the list of pages ---- */

static const char *about_group(const void *context, const char *group) {
    return gallery_guide_about(context, group);
}

static bool write_index(const struct site *site) {
    struct gallery_entry *entries = exit_if_null(calloc(site->count, sizeof *entries));
    for (size_t i = 0; i < site->count; i++) {
        const struct gallery_item *s = &site->entries[i];
        entries[i] = (struct gallery_entry){.group = s->group,
                                            .path = s->path,
                                            .title = s->title,
                                            .reference = s->reference,
                                            .covers = s->covers,
                                            .outcome = s->outcome,
                                            .picture = s->picture};
    }
    const char *about = gallery_guide_about(&site->guide, ".");
    struct gallery gallery = {.title =
                                  about != nullptr ? "Raft by example" : site->input->directory,
                              .about = about,
                              .entries = entries,
                              .count = site->count,
                              .about_group = about_group,
                              .context = &site->guide};
    struct store store;
    struct store_error error;
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/%s", site->input->output, site->input->index);
    FILE *out = store_open(&store, path, STORE_GALLERY, &error);
    if (out != nullptr) gallery_write(out, &gallery);
    free(entries);
    return (out != nullptr && store_close(&store, out, true, &error)) ||
           output_fail("--output: %s", error.text);
}

/* ---- the site ---- */

static bool may_write(const struct site *site, const char *name, enum store_kind kind) {
    char path[PATH_MAX];
    struct store_error error;
    snprintf(path, sizeof path, "%s/%s", site->input->output, name);
    return store_may_replace(path, kind, &error) || output_fail("--output: %s", error.text);
}

static bool may_write_all(const struct site *site) {
    for (size_t i = 0; i < site->count; i++)
        if (!may_write(site, site->entries[i].path, STORE_REPORT)) return false;
    return may_write(site, site->input->index, STORE_GALLERY);
}

enum exit_code report_gallery(const struct gallery_input *input) {
    struct site site = {.input = input};
    bool is_read = read_entries(&site) && site.count > 0 && may_write_all(&site);
    bool is_good = is_read;
    if (is_read) site.picture = shared_memory_new(sizeof *site.picture);
    is_good = is_good && site.picture != nullptr;
    for (size_t i = 0; i < site.count && is_good && !interrupt_signal; i++)
        is_good = write_entry(&site, i);
    is_good = is_good && !interrupt_signal && write_index(&site);
    if (is_good)
        printf("%s/%s: %zu scenario%s\n", input->output, input->index, site.count,
               site.count == 1 ? "" : "s");
    if (is_good && site.unreadable > 0)
        fprintf(stderr, "raftsim: %zu of %zu scenarios could not be read and were left out\n",
                site.unreadable, site.unreadable + site.count);
    bool is_whole = is_read && site.unreadable == 0;
    free_site(&site);
    if (interrupt_signal) return EXIT_INTERRUPTED;
    if (is_read && !is_good) return EXIT_INTERNAL;
    return is_whole ? EXIT_PASSED : EXIT_USAGE;
}
