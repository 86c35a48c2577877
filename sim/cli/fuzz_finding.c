/* fuzz_finding.c - replays, shrinks and prints a failing input of the fuzzer. */
#include "fuzz_finding.h"

#include "commands.h"
#include "failure_files.h"
#include "os_error.h"
#include "run_file.h"
#include "scenario_report.h"
#include "single_run.h"
#include "tracing.h"

static enum exit_code show_run(const struct options *o, const char *path,
                               const struct shrink_input *input) {
    struct finding finding;
    bool has_finding;
    struct description description = {0};
    struct tracing tracing;
    tracing_begin(&tracing, o);
    struct single_run run = shrink_input_run(input);
    run.description = &description;
    run.trace = &tracing.trace;
    if (!single_run_execute(&run, &finding, &has_finding)) {
        os_error_print("replay %s", path);
        return EXIT_INTERNAL;
    }
    if (!has_finding) return EXIT_HELD;
    struct failure_files files = {0};
    struct finding_context about = {.node = input->impl->name,
                                    .is_verbose = o->is_verbose,
                                    .build = node_build_id(input->impl),
                                    .origin = "an input of the fuzzer",
                                    .program = o->program,
                                    .saved_run = path,
                                    .description = &description,
                                    .trace = tracing_of_finding(&tracing, o)};
    if (!o->no_shrink) failure_files_save(&files, input, o->program, path, &about);
    finding_print(o->format, &finding, &about);
    failure_files_free(&files);
    return exit_code_of(finding.kind);
}

/* The shrunk scenario takes the place of the input. */
static enum exit_code show_scenario(const struct options *o, char *path,
                                    const struct shrink_input *run) {
    struct failure_files files = {0};
    struct finding_context about = {0};
    struct options replay = *o;
    if (!o->no_shrink) failure_files_save(&files, run, o->program, path, &about);
    replay.verdict = JOB_HELD; /* Impossible statements are skipped. */
    replay.files = &path;
    replay.file_count = 1;
    enum exit_code code = command_scenario(&replay);
    output_line(stdout, "  report:    ", about.report);
    finding_print_scenario(about.scenario_text);
    if (about.shrink_again != NULL)
        printf("  shrinking was cut short; continue with: %s\n", about.shrink_again);
    failure_files_free(&files);
    return code;
}

enum exit_code fuzz_finding_show(const struct options *o, char *path) {
    struct options named = *o;
    struct run_file file;
    named.has_node = false; /* The input names its node. */
    if (!run_file_open(&file, &named, path)) return EXIT_INTERNAL;
    enum exit_code code = file.is_scenario ? show_scenario(&named, path, &file.run)
                                           : show_run(&named, path, &file.run);
    run_file_close(&file);
    if (code != EXIT_HELD) return code;
    /* The run took too much time or memory, or only a sanitizer objects to it. */
    printf("%s: the fuzz target failed, but no check fires when the input is replayed\n", path);
    return EXIT_VIOLATED;
}

static bool reproduce(const struct shrink_input *input, struct finding *out) {
    static struct scenario_job_result result;
    bool has_finding;
    if (input->scenario == NULL) {
        struct single_run run = shrink_input_run(input);
        return single_run_execute(&run, out, &has_finding) && has_finding;
    }
    struct scenario_job job = {.scenario = input->scenario,
                               .impl = input->impl,
                               .first = input->seed,
                               .last = input->seed,
                               .verdict = JOB_HELD,
                               .hang_seconds = CAMPAIGN_HANG_SECONDS,
                               .is_quiet = true};
    return scenario_job_run(&job, &result) && scenario_finding(&result, out);
}

struct known_entry *fuzz_finding_known(const struct options *o, const char *path,
                                       const struct known_list *known) {
    struct options named = *o;
    struct run_file file;
    struct finding finding;
    named.has_node = false;
    if (!run_file_open(&file, &named, path)) return NULL;
    bool has_finding = reproduce(&file.run, &finding);
    run_file_close(&file);
    return has_finding ? known_find(known, &finding) : NULL;
}
