/* command_report.c - raftsim report: writes a run as an HTML report, or as a file for another tool. */
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "app/output/report/campaign_page.h"
#include "app/output/report/campaign_record.h"
#include "app/output/report/report_formats.h"
#include "app/output/report/report_gallery.h"
#include "app/output/report/report_html.h"
#include "base/common/encoding/json_reader.h"
#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "commands.h"
#include "run/scenario/file_list.h"
#include "search/triage/known_policy.h"
#include "search/triage/run_file.h"

static struct report_run describe_run(const struct options *o, const char *path,
                                      const struct shrink_input *run) {
    return (struct report_run){.run = *run,
                               .program = o->common.program,
                               .file = path,
                               .options = &o->common,
                               .has_node = run->scenario != nullptr && o->common.has_node,
                               .has_seed = run->scenario != nullptr && o->common.has_seeds,
                               .may_shrink = !o->common.no_shrink};
}

static bool prepare_scenario(const void *options, const char *path, const struct scenario *scenario,
                             struct report_run *out) {
    const struct options *o = options;
    struct shrink_input run;
    if (!run_file_use_scenario(&o->common, path, scenario, &run)) return false;

    *out = describe_run(o, path, &run);
    return true;
}

static enum exit_code write_gallery(const struct options *o, const char *index) {
    return report_gallery(&(struct gallery_input){.directory = o->file,
                                                  .output = o->output,
                                                  .index = index,
                                                  .prepare = prepare_scenario,
                                                  .context = o});
}

/* A directory without scenarios is listed as itself. */
static bool has_scenarios(const struct options *o) {
    struct file_list list;
    if (!file_list_make(&list, o->files, 1)) return true; /* The gallery reports the error. */
    const bool has_any = list.count > 1 || !path_is_directory(list.paths[0]);
    file_list_free(&list);
    return has_any;
}

/* Without --output, the page links to the reports that the campaign has saved, and needs no node. */
static enum exit_code report_campaign(const struct options *o) {
    static const char gallery[] = "all-scenarios.html";
    const char *site = o->output != nullptr ? o->output : o->file;
    char index[PATH_MAX];
    struct store_error error;
    snprintf(index, sizeof index, "%s/index.html", site);
    if (!store_may_replace(index, STORE_OVERVIEW, &error)) {
        output_remark("%s", error.text);
        return EXIT_USAGE;
    }
    struct json_object *record = campaign_record_load(o->file, &error);
    if (record == nullptr) {
        output_remark("%s", error.text);
        return EXIT_USAGE;
    }
    const bool has_gallery = o->output != nullptr && has_scenarios(o);
    const enum exit_code code = has_gallery ? write_gallery(o, gallery) : EXIT_PASSED;
    const struct campaign_page page = {.directory = o->file,
                                       .record = record,
                                       .site = site,
                                       .name = "index.html",
                                       .gallery =
                                           has_gallery && code == EXIT_PASSED ? gallery : nullptr};
    const bool is_saved = campaign_page_save(&page, &error) || output_fail("%s", error.text);
    json_object_put(record);
    if (is_saved) printf("%s/%s\n", page.site, page.name);
    return is_saved ? code : EXIT_INTERNAL;
}

static enum exit_code report_directory(const struct options *o) {
    const bool is_campaign = campaign_record_exists(o->file);
    const char *problem = o->output == nullptr && !is_campaign
                              ? "without a campaign needs --output DIR for its reports"
                          : o->report > &report_formats[0] ? "supports only --format html"
                                                           : nullptr;
    if (problem != nullptr) {
        fprintf(stderr, "raftsim: %s: a directory %s\n", o->file, problem);
        return EXIT_USAGE;
    }
    interrupt_catch();
    return is_campaign ? report_campaign(o) : write_gallery(o, "index.html");
}

/* On another build the choices of a run may ask for what it never recorded. */
static bool has_diverged(const struct report_run *run) {
    const char *name = outcome_kind_name(OUTCOME_NONDETERMINISTIC);
    struct report_run first = *run;
    struct report_about about = {0};
    if (run->run.scenario != nullptr || !report_run_replay(&first, nullptr, &about)) return false;
    return strcmp(about.outcome, name) == 0;
}

static bool probe(const struct report_format *format, const char *path) {
    struct store_error error;
    return store_probe_file(path, format->kind, &error) || output_fail("--output: %s", error.text);
}

static enum exit_code report_file(const struct options *o, const struct run_file *file) {
    const struct report_format *format = o->report != nullptr ? o->report : &report_formats[0];
    struct report_run run = describe_run(o, o->file, &file->run);
    char path[PATH_MAX];
    run.is_lenient = run.knows_end = !file->is_scenario;
    const char *refusal = format->refusal != nullptr ? format->refusal(&run) : nullptr;
    if (refusal != nullptr) {
        fprintf(stderr, "raftsim: %s: %s\n", o->file, refusal);
        return EXIT_USAGE;
    }
    if (o->output != nullptr) snprintf(path, sizeof path, "%s", o->output);
    else path_beside(o->file, format->ending, path, sizeof path);
    if (!probe(format, path)) return EXIT_USAGE;
    if (has_diverged(&run)) {
        fprintf(stderr,
                "raftsim: %s: cannot write a report: this build does not reproduce the run\n",
                o->file);
        return EXIT_UNREACHED;
    }
    interrupt_catch();
    bool is_written = format->write(&run, path);
    if (run.has_kept_page && o->output == nullptr && !interrupt_signal) {
        output_remark("note: %s was not replaced, because %s", path, html_report_why_kept(path));
        snprintf(path, sizeof path, "%s%s", o->file, format->ending);
        if (!probe(format, path)) return EXIT_USAGE;
        is_written = format->write(&run, path);
    }
    if (run.has_kept_page)
        output_remark("--output: cannot replace %s: %s; delete it, or choose another name", path,
                      html_report_why_kept(path));
    else if (is_written && !store_is_stream(path)) printf("%s\n", path);
    if (interrupt_signal) return EXIT_INTERRUPTED;
    return run.has_kept_page ? EXIT_USAGE : is_written ? EXIT_PASSED : EXIT_INTERNAL;
}

static enum exit_code report_path(const struct options *o) {
    struct run_file file;
    const bool is_directory = path_is_directory(o->file);
    if (is_directory && (o->common.known != nullptr || o->common.campaign.ignored.count > 0)) {
        output_remark("%s: --known and --ignore need a single file", o->file);
        return EXIT_USAGE;
    }
    if (is_directory) return report_directory(o);
    if (!run_file_open(&file, &o->common, o->file)) return EXIT_USAGE;
    if (file.is_scenario) run_file_relax(&file, &o->common);
    else run_file_find_end(&file, &o->common);
    const enum exit_code code = report_file(o, &file);
    run_file_close(&file);
    return code;
}

enum exit_code command_report(const struct options *given) {
    struct options o = *given;
    struct known_list known;
    if (!known_policy_load(&o.common, &known)) return EXIT_USAGE;
    o.common.campaign.known = &known;
    const enum exit_code code = report_path(&o);
    known_free(&known);
    return code;
}
