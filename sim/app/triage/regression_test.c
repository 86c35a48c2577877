/* regression_test.c - rewrites the scenario of a finding, saves it, and tries it. */
#include "regression_test.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "app/output/finding_output.h"
#include "app/output/scenario_report.h"
#include "app/output/shrink_output.h"
#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "node/catalog/node_name.h"
#include "node/catalog/programs.h"
#include "node_choice.h"
#include "run/scenario/file_list.h"
#include "run/scenario/requirement.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/scenario_impl.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "run_file.h"

/* ---- the scenario of the finding ---- */

static enum exit_code refuse_hang(const struct common_options *o, const char *source) {
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    text_add_quoted(&t, o->program);
    text_add(&t, " replay ");
    text_add_quoted(&t, source);
    program_add_option(&t);
    output_remark("%s: a hang has no scenario to keep; add its seed to those of your test, and "
                  "debug it with: %s",
                  source, command);
    return EXIT_USAGE;
}

static enum exit_code parse_text(const char *source, const char *text, struct scenario *out) {
    static struct scenario_errors errors;
    if (scenario_parse(text, strlen(text), out, &errors)) return EXIT_PASSED;
    output_remark("%s: its actions, line %u: %s", source, errors.items[0].line,
                  errors.items[0].text);
    return EXIT_USAGE;
}

/* After the fix there is nothing to shrink, so the recorded actions are kept as they are. */
static enum exit_code shrink_run_file(const char *source, struct run_file *file,
                                      struct scenario *out) {
    struct shrink_result r;
    enum exit_code code = EXIT_UNREACHED;
    file->run.budget = SHRINK_BUDGET;
    if (!shrink_and_save(&file->run, NULL, &r)) code = EXIT_INTERNAL;
    else if (r.is_interrupted) code = EXIT_INTERRUPTED;
    else if (r.text != NULL) code = parse_text(source, r.text, out);
    else if (file->run.scenario != NULL && scenario_expects_failure(file->run.scenario))
        code = parse_text(source, file->saved_run.actions, out);
    else if (!r.state->has_failure)
        output_remark("%s: no check fails and no node crashes, so there is nothing to keep",
                      source);
    shrink_result_free(&r);
    return code;
}

static enum exit_code read_finding(const struct common_options *o, const char *source,
                                   struct scenario *out) {
    struct run_file file;
    if (path_is_directory(source)) {
        output_remark("%s: expected the scenario or the saved run of a finding, not a directory",
                      source);
        return EXIT_USAGE;
    }
    if (path_is_scenario(source))
        return scenario_load(source, out, stderr) ? EXIT_PASSED : EXIT_USAGE;
    if (!run_file_open(&file, o, source)) return EXIT_USAGE;
    const char *hung = finding_describe(&(struct finding){.kind = FINDING_HUNG}).outcome;
    enum exit_code code = strcmp(file.saved_run.outcome, hung) == 0
                              ? refuse_hang(o, source)
                              : shrink_run_file(source, &file, out);
    run_file_close(&file);
    return code;
}

/* ---- the regression test ---- */

/* Such a test must name its node, or get it from --node (node_choice.c). */
static void name_default_node(struct scenario *s) {
    const char *name = setup_node(s);
    const struct statement line = {.form = FORM_NODE,
                                   .value = scenario_add_text(s, name, strlen(name))};
    scenario_insert(s, 0, &line);
}

static void expect_no_violation(const struct common_options *o, struct scenario *s) {
    if (!scenario_is_reproducer(s) || scenario_is_regression_test(s)) return;
    if (!o->has_node && scenario_find(s, FORM_NODE) == NULL) name_default_node(s);
    scenario_remove(s, FORM_VIOLATION);
    scenario_remove(s, FORM_DEATH);
    scenario_add(s, &(struct statement){.form = FORM_NO_VIOLATION, .clause = CLAUSE_EXPECT});
}

/* Keeping the same finding twice is no error. */
static enum exit_code save(const struct scenario *s, const char *path) {
    char directory[PATH_MAX];
    struct stat status;
    struct store_error error;
    char *text = exit_if_null(s->has_failed ? NULL : scenario_to_text(s));
    enum exit_code code = EXIT_PASSED;
    snprintf(directory, sizeof directory, "%s", path);
    if (lstat(path, &status) == 0) {
        if (!S_ISREG(status.st_mode) || !scenario_file_is(path, text, strlen(text))) {
            output_remark("%s exists, and differs; choose another name with -o FILE", path);
            code = EXIT_USAGE;
        }
    } else if (!store_make_directories(directory)) {
        output_remark("cannot create %s: %s", directory, strerror(errno));
        code = EXIT_INTERNAL;
    } else if (!store_file(path, text, strlen(text), &error)) {
        output_remark("%s", error.text);
        code = EXIT_INTERNAL;
    }
    free(text);
    return code;
}

/* ---- trying it ---- */

/* Returns NULL if the node cannot be opened. That is usual for a program, which only --node starts. */
static const struct node_impl *open_node(const struct common_options *o, const char *source,
                                         const struct scenario *s) {
    struct scenario_impl_error error = {0};
    if (o->has_node) return node_of_scenario(o, source, s);
    return scenario_is_regression_test(s) && scenario_find(s, FORM_NODE) == NULL
               ? NULL
               : scenario_impl(s, &error);
}

static void print_outcome(const struct scenario *s, const struct node_impl *impl,
                          const struct scenario_job_result *result) {
    char signature[FINDING_SIGNATURE_MAX];
    struct finding finding;
    const struct subject node = {.impl = impl, .observe = OBSERVE_ALL};
    const char *need = requirement_missing(s, &node);
    if (need == NULL) need = requirement_broken(s, &node, &result->play);
    if (need == NULL && !result->has_died && shared_is_meant(impl->name))
        need = requirement_unmet(s, &node, &result->play);
    if (need != NULL) {
        output_remark("warning: the test will be skipped, because it needs %s", need);
    } else if (!scenario_job_has_failed(result)) {
        output_remark("warning: the test passes on %s, which is right only if the bug is fixed",
                      impl->name);
    } else if (scenario_finding(result, &finding)) {
        finding_signature(&finding, signature);
        output_line(stdout, "  it fails until the bug is fixed, with ", signature);
    } else {
        output_line(stdout, "  it fails until the bug is fixed: ", result->play.text);
    }
}

static enum exit_code try_test(const struct scenario *s, const struct node_impl *impl) {
    static struct scenario_job_result result;
    const struct scenario_job job = {.scenario = s,
                                     .impl = impl,
                                     .first = setup_seed(s),
                                     .last = setup_seed(s),
                                     .hang_seconds = CAMPAIGN_HANG_SECONDS,
                                     .is_quiet = true};
    fflush(stdout);
    if (scenario_job_run(&job, &result)) {
        print_outcome(s, impl, &result);
        return EXIT_PASSED;
    }
    if (interrupt_signal) return EXIT_INTERRUPTED;
    os_error_print("run the test");
    return EXIT_INTERNAL;
}

/* --node would replace both builds of an upgrade. */
static void print_command(const struct common_options *o, const char *path,
                          const struct node_name *name) {
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    text_add_quoted(&t, o->program);
    text_add(&t, " replay ");
    text_add_quoted(&t, path);
    if (o->has_node || (shared_is_meant(name->node) && name->upgrade[0] == 0)) {
        text_add(&t, " --node ");
        text_add_quoted(&t, o->has_node ? o->campaign.impl->name : name->node);
    }
    output_line(stdout, "  run it with: ", command);
}

/* The path of a library or a program depends on the machine and the build, and the project's test passes
 * it with --node. The line `node` therefore goes, unless it also names an upgrade or a state machine. */
static enum exit_code keep(const struct common_options *o, const char *source, struct scenario *s,
                           const char *path) {
    static struct node_name name;
    const struct node_impl *impl = open_node(o, source, s);
    if (o->has_node && impl == NULL) return EXIT_USAGE;
    if (!node_name_parse(setup_node(s), &name)) name.node[0] = 0;
    bool has_more = name.upgrade[0] != 0 || name.machine[0] != 0;
    expect_no_violation(o, s);
    if (shared_is_meant(name.node) && !has_more) scenario_remove(s, FORM_NODE);
    enum exit_code code = save(s, path);
    if (code != EXIT_PASSED) return code;
    output_line(stdout, "kept ", path);
    if (has_more && shared_is_meant(setup_node(s)))
        output_line(stdout, "  these paths in its line 'node' must stay valid: ", setup_node(s));
    if (impl != NULL) code = try_test(s, impl);
    else puts("  it fails until the bug is fixed; add --node to try that now");
    print_command(o, path, &name);
    return code;
}

enum exit_code regression_test_keep(const struct common_options *o, const char *source,
                                    const char *path) {
    struct scenario s;
    enum exit_code code = read_finding(o, source, &s);
    if (code != EXIT_PASSED) return code;
    code = keep(o, source, &s, path);
    scenario_free(&s);
    return code;
}
