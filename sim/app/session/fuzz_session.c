/* fuzz_session.c - prints the skipped scenarios and the summary of raftsim fuzz. */
#include "fuzz_session.h"

#include <inttypes.h>

#include "app/output/claims_output.h"
#include "app/output/results.h"
#include "app/output/summary_output.h"
#include "base/common/setting.h"
#include "search/judge/fuzz_campaign.h"

static void print_skipped_start(const struct common_options *o, const struct fuzz_starts *starts) {
    results_begin(o, "fuzzing");
    for (size_t i = 0; i < starts->files.count; i++) {
        const char *path = starts->files.paths[i], *missing = starts->items[i].missing;
        if (missing == nullptr) continue;
        scenario_skip_print(o->format, path, o->campaign.impl->name, missing);
        if (results_junit() != nullptr) junit_add_skipped(results_junit(), path, missing);
    }
}

static void print_settings(const struct common_options *o, const struct fuzz_summary *f,
                           const struct verdict *v) {
    const struct campaign *c = &o->campaign;
    if (v->counts.failed > 0) putchar('\n');
    for (size_t i = 0; i < f->groups->count && v->counts.failed > 1; i++) {
        printf("failed: %" PRIu64 " x", f->groups->rows[i].findings);
        output_line(stdout, " ", f->groups->rows[i].signature);
    }
    struct output_buffer lines;
    FILE *out = output_buffer_begin(&lines);
    fprintf(out, "seed %" PRIu64 ", node ", f->seed);
    output_printable(out, c->impl->name);
    if (f->starts->files.count > 0)
        fprintf(out, ", near %zu scenario%s", f->starts->fitting, plural(f->starts->fitting));
    if (f->has_random_runs) {
        fprintf(out, ", random runs of %u", c->request.nodes_min);
        if (c->request.nodes_max > c->request.nodes_min) fprintf(out, "..%u", c->request.nodes_max);
        fprintf(out, " node%s", plural(c->request.nodes_max));
    }
    for (const struct campaign_override *set = c->overrides; set < c->overrides + c->override_count;
         set++)
        fprintf(out, ", %s=%s", set->field->name, setting_show(set->field, set->value));
    for (uint32_t i = 0; i < c->option_overrides.count; i++)
        fprintf(out, ", %s=%u", c->option_overrides.items[i].name,
                c->option_overrides.items[i].value);
    fprintf(out, ", %" PRIu64 " input%s", f->inputs, plural(f->inputs));
    output_line(out, " in ", f->corpus);
    summary_print_known(out, f->known);
    claims_print(out, v, o->is_verbose);
    output_buffer_print(&lines, stdout);
}

static void print_json(const struct common_options *o, const struct fuzz_summary *f,
                       const struct verdict *v) {
    const struct verdict_counts *line = &v->counts;
    const struct node_impl *impl = o->campaign.impl;
    struct json_writer w = json_begin_line(stdout, "summary");
    json_put_uint(&w, "runs", line->passed + line->failed + line->known + line->skipped);
    json_put_uint(&w, "steps", line->steps);
    json_put_uint(&w, "failures", line->failed);
    json_put_uint(&w, "known", line->known);
    json_put_uint(&w, "undecided", line->skipped);
    json_put_bool(&w, "interrupted", v->code == EXIT_INTERRUPTED);
    json_put_double(&w, "seconds", line->seconds, 3);
    json_put_string(&w, "node", impl->name);
    json_put_string(&w, "build", node_build_id(impl));
    json_put_uint(&w, "seed", f->seed);
    json_put_uint(&w, "inputs", f->inputs);
    json_put_string(&w, "corpus", f->corpus);
    claims_put(&w, v, &f->cases);
    const struct omissions omissions = omissions_of(&o->campaign);
    omissions_put(&w, &omissions);
    json_end_line(&w);
}

static void print_fuzz_summary(const struct common_options *o, const struct fuzz_summary *f,
                               struct verdict *v) {
    const bool has_totals = v->code != EXIT_USAGE && !o->is_quiet;
    if (has_totals && o->format == OUTPUT_TEXT) print_settings(o, f, v);
    if (results_junit() != nullptr)
        junit_add_fuzzing(results_junit(), f->known, v->counts.passed, v->counts.seconds);
    results_add_notices(o, v);
    if (has_totals && o->format == OUTPUT_JSON) print_json(o, f, v);
    if (has_totals) results_print_last_line(o, v);
}

enum exit_code fuzz_session_run(const struct common_options *o, const char *corpus,
                                const struct fuzz_starts *starts) {
    static const struct fuzz_printer printer = {print_skipped_start, &results_of_others,
                                                print_fuzz_summary};
    return fuzz_campaign_run(o, corpus, starts, &printer);
}
