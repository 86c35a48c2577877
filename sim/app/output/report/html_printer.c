/* html_printer.c - decides which pages a command writes, and names them. */
#include "html_printer.h"

#include <json-c/json_object.h>
#include <string.h>

#include "app/output/format.h"
#include "base/os/interrupt.h"
#include "base/os/path.h"
#include "base/os/warning.h"
#include "campaign_page.h"
#include "campaign_record.h"
#include "report_html.h"
#include "run/scenario/file_list.h"
#include "search/judge/shard_merge.h"
#include "search/triage/finding_files.h"

void html_draw_finding(struct finding *f) {
    char path[PATH_MAX];
    struct html_report report = {.run = {.run = f->run,
                                         .program = f->options->program,
                                         .file = finding_file(f),
                                         .search = f->search,
                                         .knows_end = true},
                                 .shrunk = f->shrunk,
                                 .shrunk_file = f->scenario,
                                 .is_of_finding = true};
    path_beside(finding_file(f), ".html", path, sizeof path);
    if (!interrupt_signal && html_report_save(&report, path)) finding_set(&f->report, path);
}

static void warn_of_lost_record(const struct store_error *error, struct verdict *v) {
    warning_print("output", "--out: %s", error->text);
    verdict_conclude(v, printing.options->warnings_are_errors);
}

/* A campaign that has saved nothing creates no directory. The run of one seed usually reproduces a
 * finding of the recorded campaign, and so leaves that record alone. */
static const char *save_campaign_record(const struct summary *s, struct verdict *v) {
    const char *directory = printing.options->out_dir;
    struct store_error error;
    if (s->campaign->first == s->campaign->last || !path_is_directory(directory)) return nullptr;
    if (campaign_record_save(directory, s, s->groups, v, &error)) return directory;
    warn_of_lost_record(&error, v);
    return nullptr;
}

/* A merge without findings creates no directory, but it replaces the record that a shard has left. */
static const char *save_merged_page(const struct summary *s, struct verdict *v) {
    static const struct store_name names[] = {{".html", STORE_OVERVIEW}, {0}};
    static char path[PATH_MAX];
    const char *directory = printing.options->out_dir;
    const bool has_findings = s->merge->finding_count > 0;
    struct store_error error;
    struct json_object *record = nullptr;
    if (!has_findings && !campaign_record_exists(directory)) return nullptr;
    if (shard_merge_stem(directory, "", path, &error) && store_choose_stem(path, names, &error) &&
        campaign_record_save(directory, s->is_empty ? nullptr : s, s->groups, v, &error))
        record = campaign_record_load(directory, &error);
    struct campaign_page page = {.directory = directory, .record = record, .site = directory};
    if (record != nullptr) {
        memcpy(path + strlen(path), ".html", sizeof ".html"); /* A free name fits. */
        page.name = strrchr(path, '/') + 1;
    }
    const bool is_saved = record != nullptr && campaign_page_save(&page, &error);
    json_object_put(record);
    if (!is_saved && has_findings) verdict_add(v, EXIT_INTERNAL, "output", "--out: %s", error.text);
    else if (!is_saved) warn_of_lost_record(&error, v);
    return is_saved && has_findings ? path : nullptr;
}

const char *html_save_overview(const struct summary *s, struct verdict *v) {
    if (s->kind == SUMMARY_SEEDS) return save_campaign_record(s, v);
    return s->merge != nullptr ? save_merged_page(s, v) : nullptr;
}
