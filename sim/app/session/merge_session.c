/* merge_session.c - shows the findings of all shards by signature, and concludes with their totals. */
#include "merge_session.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "app/output/differential_output.h"
#include "app/output/finding_advice.h"
#include "app/output/github.h"
#include "app/output/report/campaign_page.h"
#include "app/output/report/campaign_record.h"
#include "app/output/results.h"
#include "app/output/summary_output.h"
#include "base/common/encoding/json_reader.h"
#include "base/os/warning.h"
#include "search/campaign/merge.h"
#include "search/compare/differential_merge.h"
#include "search/judge/conclusion.h"
#include "search/triage/known_policy.h"
#include "search/triage/repro_command.h"

static void report_error(struct merge *m, const char *option, const struct store_error *error) {
    verdict_add(&m->verdict, EXIT_INTERNAL, "output", "%s: %s", option, error->text);
}

/* Writes the stem of a file in --out. Returns false if the path is too long or the directory cannot be made. */
static bool stem_in(const struct common_options *o, const char *name, char *path,
                    struct store_error *error) {
    struct text t = text_begin(path, PATH_MAX);
    text_add(&t, "%s/merged%s%s", o->out_dir, name[0] != 0 ? "-" : "", name);
    if (!t.is_cut && store_make_directories(path)) return true;
    snprintf(error->text, sizeof error->text, "cannot create %.200s: %s", o->out_dir,
             strerror(t.is_cut ? ENAMETOOLONG : errno));
    return false;
}

/* Only the shard had the shrunk scenario, from which it has proposed conditions. */
static void relate(const struct merge *m, const struct merged_finding *f,
                   struct finding_known *out) {
    finding_relate(m->input->known, f->signature, &f->outcome.result.circumstances, nullptr, out);
    if (f->known_line != nullptr) snprintf(out->line, sizeof out->line, "%s", f->known_line);
}

/* Shows one finding for a group of `count`, and saves its scenario. */
static void show_group(const struct common_options *o, struct merge *m,
                       const struct merged_finding *f, const char *stem, size_t count) {
    char path[PATH_MAX];
    struct store_error error;
    bool is_text = o->format == OUTPUT_TEXT;
    if (is_text) {
        printf("\n%s", output_style(stdout, STYLE_BAD));
        output_printable(stdout, f->signature);
        printf("%s in %zu %s, such as seed %" PRIu64 "\n", output_style(stdout, STYLE_PLAIN), count,
               count == 1 ? "run" : "runs", f->outcome.seed);
        output_line(stdout, "  ", f->text);
        output_line(stdout, "  saved run: ", f->saved_run);
        output_line(stdout, "  reproduce: ", f->again);
        output_line(stdout, "  report:    ", f->report);
        struct finding_known known;
        relate(m, f, &known);
        if (finding_has_known_file(m->input->known)) finding_print_known("  ", &known);
        advice_print_explain(o->program, f->signature);
    }
    /* Without a base, the shard has annotated it. With one, only the merge has the verdict. */
    if (merge_has_base(m) && github_is_wanted(o->is_github))
        github_show_merged(o->format, f->signature, f->text != nullptr ? f->text : "", f->again);
    if (f->scenario == nullptr) return;
    if (!stem_in(o, stem, path, &error) || !store_scenario(path, f->scenario, &error))
        report_error(m, "--out", &error);
    else if (is_text) output_line(stdout, "  scenario:  ", path);
    if (is_text) finding_print_scenario(f->scenario);
}

static void print_record(const struct listed_finding *p) {
    char *line = listed_finding_line(p);
    puts(line);
    free(line);
}

static void show_findings(const struct common_options *o, struct merge *m,
                          struct finding_table *groups) {
    for (size_t i = 0, count; i < m->finding_count; i += count) {
        const struct listed_finding *shortest;
        struct merged_finding example;
        count = merge_group(m, i, &shortest);
        merged_finding_load(&example, shortest);
        show_group(o, m, &example, shortest->stem, count);
        for (const struct listed_finding *f = m->findings + i; f < m->findings + i + count; f++) {
            finding_table_add(groups, shortest->signature, f->seed);
            if (o->format == OUTPUT_JSON) print_record(f);
        }
        struct finding_row *row = finding_table_find(groups, shortest->signature);
        row->verdict = merge_group_verdict(m->findings + i, count);
        finding_set(&row->message, example.text);
        finding_set(&row->again, example.again);
        finding_set(&row->report, example.report);
        finding_set(&row->scenario, example.scenario);
        merged_finding_free(&example);
    }
    finding_table_sort(groups);
    if (o->format == OUTPUT_TEXT && !merge_has_base(m)) summary_print_groups(groups);
}

/* A merge without findings creates no directory, but it replaces the record that a shard has left. */
static void save_page(const struct common_options *o, struct merge *m,
                      const struct summary *summary, const struct finding_table *groups) {
    static const struct store_name names[] = {{".html", STORE_OVERVIEW}, {0}};
    struct store_error error;
    char path[PATH_MAX];
    struct json_object *record = nullptr;
    if (m->finding_count == 0 && !campaign_record_exists(o->out_dir)) return;
    if (stem_in(o, "", path, &error) && store_choose_stem(path, names, &error) &&
        campaign_record_save(o->out_dir, summary, groups, &m->verdict, &error))
        record = campaign_record_load(o->out_dir, &error);
    struct campaign_page page = {.directory = o->out_dir, .record = record, .site = o->out_dir};
    if (record != nullptr) {
        memcpy(path + strlen(path), ".html", sizeof ".html"); /* A free name fits. */
        page.name = strrchr(path, '/') + 1;
    }
    const bool is_saved = record != nullptr && campaign_page_save(&page, &error);
    json_object_put(record);
    if (m->finding_count == 0 && !is_saved) warning_print("output", "--out: %s", error.text);
    if (m->finding_count == 0) return;
    if (!is_saved) report_error(m, "--out", &error);
    else if (o->format == OUTPUT_TEXT) output_line(stdout, "report of all findings: ", path);
}

static void add_junit_cases(const struct merge *m) {
    for (size_t i = 0; i < m->finding_count && results_junit() != nullptr; i++) {
        struct finding_known known;
        struct merged_finding f;
        merged_finding_load(&f, &m->findings[i]);
        relate(m, &f, &known);
        junit_add_merged(results_junit(), &f, known.unmet);
        merged_finding_free(&f);
    }
}

struct advice {
    const struct common_options *options;
    const struct merge *merge;
};

/* A merge loads no node, so it cannot shrink. */
static void advise(void *context, const struct known_entry *entry, struct text *out) {
    const struct advice *a = context;
    known_policy_advise(a->options->program, &a->merge->campaign, entry, out);
}

enum exit_code merge_session_run(const struct common_options *o, char **files, size_t file_count,
                                 bool (*read_options)(char *words, struct campaign *c)) {
    struct merge m;
    struct known_list known;
    if (!known_policy_load(o, &known)) return EXIT_USAGE;
    struct merge_input input = {.files = files,
                                .known = &known,
                                .file_count = file_count,
                                .read_options = read_options,
                                .warn = output_remark};
    bool is_merged = merge_read(&m, &input);
    struct differential counts = {0};
    if (is_merged && merge_has_base(&m)) is_merged = differential_merge(&counts, &m);
    bool has_totals = is_merged && m.shard_count > 0;
    const struct differential *differential = has_totals && merge_has_base(&m) ? &counts : nullptr;
    if (has_totals)
        known_policy_apply_rates(o, &m.campaign, &m.result, &m.verdict, advise,
                                 &(struct advice){o, &m});
    struct finding_table groups = {0};
    if (is_merged) show_findings(o, &m, &groups);
    struct summary summary = {.campaign = &m.campaign,
                              .result = &m.result,
                              .groups = &groups,
                              .differential = differential,
                              .build = m.build,
                              .options = has_totals ? repro_options(&m.campaign) : nullptr,
                              .seconds = m.seconds,
                              .has_counts = o->has_coverage,
                              .is_verbose = o->is_verbose};
    if (has_totals) conclusion_draw(o, &summary, &m.verdict);
    if (is_merged) save_page(o, &m, has_totals ? &summary : nullptr, &groups);
    verdict_conclude(&m.verdict, o->warnings_are_errors);
    results_begin(o, "seeds");
    add_junit_cases(&m);
    if (has_totals) {
        summary_print(&summary, &m.verdict, o);
    } else {
        results_add_notices(o, &m.verdict);
        results_print_last_line(o, &m.verdict);
    }
    enum exit_code code = m.verdict.code;
    known_free(&known);
    differential_free(&counts);
    finding_table_free(&groups);
    merge_free(&m);
    return code;
}
