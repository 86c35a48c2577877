/* regression_test.c - rewrites the scenario of a finding, tries it, and saves it. */
#include "regression_test.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "base/os/warning.h"
#include "later_failure.h"
#include "node/catalog/node_name.h"
#include "node/catalog/programs.h"
#include "node_choice.h"
#include "outcome_text.h"
#include "reliability.h"
#include "run/scenario/file_list.h"
#include "run/scenario/kept/kept_test.h"
#include "run/scenario/requirement.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/scenario_impl.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "run_file.h"
#include "shrink_progress.h"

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
static enum exit_code shrink_run_file(const struct common_options *o, const char *source,
                                      struct run_file *file, struct scenario *out) {
    struct shrink_result r;
    enum exit_code code = EXIT_UNREACHED;
    run_file_find_end(file, o);
    file->run.budget = SHRINK_BUDGET;
    if (!shrink_and_save(&file->run, nullptr, &r)) code = EXIT_INTERNAL;
    else if (r.is_interrupted) code = EXIT_INTERRUPTED;
    else if (r.text != nullptr) code = parse_text(source, r.text, out);
    else if (file->run.scenario != nullptr && scenario_expects_failure(file->run.scenario))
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
    const struct outcome_text hung = outcome_describe(&(struct outcome){.kind = OUTCOME_HUNG});
    enum exit_code code = strcmp(file.saved_run.outcome, hung.outcome) == 0
                              ? refuse_hang(o, source)
                              : shrink_run_file(o, source, &file, out);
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

/* Until the test has failed, it is not known what it depends on. Of a scenario that expects its failure,
 * only the check is known. */
static void make_test(const struct common_options *o, struct scenario *s) {
    constexpr int UNMEASURED_SEEDS = 16;
    enum check_id check;
    for (struct statement *line = s->statements; line < s->statements + s->statement_count; line++)
        if (line->form == FORM_KEPT && line->seeds == 0) line->seeds = UNMEASURED_SEEDS;
    if (!scenario_is_reproducer(s) || scenario_is_regression_test(s)) return;
    const char *crash = scenario_expects_failure(s) ? "aborted" : "unknown";
    kept_test_make(s, scenario_find_subject(s, &check) ? check_table[check].name : crash,
                   UNMEASURED_SEEDS);
    if (!o->has_node && scenario_find(s, FORM_NODE) == nullptr) name_default_node(s);
}

/* ---- trying it ---- */

/* Returns nullptr if the node cannot be opened. That is usual for a program, which only --node starts. */
static const struct node_impl *open_node(const struct common_options *o, const char *source,
                                         const struct scenario *s) {
    struct scenario_impl_error error = {0};
    if (o->has_node) return node_of_scenario(o, source, s);
    return scenario_is_regression_test(s) && scenario_find(s, FORM_NODE) == nullptr
               ? nullptr
               : scenario_impl(s, &error);
}

static const char *find_need(const struct scenario *s, const struct test_trial *t) {
    const struct subject node = {.impl = t->impl, .observe = OBSERVE_ALL};
    const char *need = requirement_missing(s, &node);
    if (need == nullptr) need = requirement_broken(s, &node, &t->result.play);
    if (need == nullptr && !t->result.has_died && shared_is_meant(t->impl->name))
        need = requirement_unmet(s, &node, &t->result.play);
    return need;
}

/* A regression test that fails gets its signature and its seeds. Returns false after Ctrl-C, or with
 * os_error set. */
static bool try_test(const struct common_options *o, struct scenario *s, struct test_trial *t) {
    static struct job_result later;
    struct job job = job_of_scenario(s, t->impl);
    job.ignored = &o->campaign.ignored;
    job.known = o->campaign.known;
    job.last = setup_last_seed(s);
    if (!job_run(&job, &t->result)) return false;
    t->need = find_need(s, t);
    if (t->need != nullptr || !t->result.has_finding) return true;
    const bool has_later = later_failure_follow(&job, &t->result, job.known, nullptr, &later);
    outcome_signature(has_later ? &later.outcome : &t->result.outcome, t->signature);
    if (!scenario_is_regression_test(s)) return true;
    /* A violation may hide the warning of its own step, so it leaves those lines as they are. */
    if (!has_later) later.passed.count = 0;
    known_drop_harmless(job.known, &later.passed);
    if (has_later || t->result.outcome.kind != OUTCOME_VIOLATED)
        kept_test_set_warnings(s, &later.passed);
    kept_test_make(s, t->signature, 1); /* Without its line, other seeds would not vary the test. */
    if (!reliability_measure(job, &t->result, &t->reliability)) return false;
    kept_test_make(s, t->signature, t->reliability.seeds);
    return true;
}

/* ---- the file ---- */

static char *text_without_kept(const struct scenario *s) {
    struct scenario copy = *s;
    copy.statements = exit_if_null(calloc(s->statement_count + 1, sizeof s->statements[0]));
    for (size_t i = 0; i < s->statement_count; i++) copy.statements[i] = s->statements[i];
    kept_test_forget(&copy);
    char *text = exit_if_null(scenario_to_text(&copy));
    free(copy.statements);
    return text;
}

enum old_file {
    OLD_NONE,
    OLD_DIFFERENT,
    OLD_KEPT, /* It has the same test, exactly as `keep` writes it. */
    OLD_OWN   /* It has the same test, without a line `kept` or in the user's format. */
};

/* Keeping the same finding twice is no error, even with another version or after the fix. */
static enum old_file compare_old_file(const char *path, const struct scenario *s) {
    struct stat status;
    struct scenario old;
    if (lstat(path, &status) != 0) return OLD_NONE;
    if (S_ISREG(status.st_mode) && status.st_size == 0) return OLD_NONE;
    if (!S_ISREG(status.st_mode) || !scenario_load(path, &old, stderr)) return OLD_DIFFERENT;
    char *old_text = text_without_kept(&old), *new_text = text_without_kept(s);
    char *whole = exit_if_null(scenario_to_text(&old));
    const bool is_kept =
        scenario_find(&old, FORM_KEPT) != nullptr && scenario_file_is(path, whole, strlen(whole));
    const bool is_same = strcmp(old_text, new_text) == 0;
    free(old_text), free(new_text), free(whole);
    scenario_free(&old);
    return !is_same ? OLD_DIFFERENT : is_kept ? OLD_KEPT : OLD_OWN;
}

static bool save(const struct scenario *s, const char *path, enum store_kind kind) {
    char directory[PATH_MAX];
    struct store_error error;
    snprintf(directory, sizeof directory, "%s", path);
    if (!store_make_directories(directory))
        return output_fail("cannot create %s: %s", directory, strerror(errno));
    char *text = exit_if_null(s->has_failed ? nullptr : scenario_to_text(s));
    const bool is_saved = store_file(path, kind, text, strlen(text), &error);
    free(text);
    return is_saved || output_fail("%s", error.text);
}

/* Only a new measurement changes a file that exists, and only its line `kept`. A kept test belongs to
 * the user, so it has no seal, and no other command replaces it. */
static enum exit_code try_and_save(const struct common_options *o, struct scenario *s,
                                   const char *path, struct test_trial *t) {
    const enum old_file old = compare_old_file(path, s);
    if (old == OLD_DIFFERENT) {
        output_remark("%s exists, and differs; choose another name with -o FILE", path);
        return EXIT_USAGE;
    }
    if (t->impl != nullptr && !try_test(o, s, t)) {
        if (interrupt_signal) return EXIT_INTERRUPTED;
        os_error_print("run the test");
        return EXIT_INTERNAL;
    }
    if (old != OLD_NONE && t->reliability.trials == 0) return EXIT_PASSED;
    if (old != OLD_OWN)
        return save(s, path, old == OLD_KEPT ? STORE_UPDATE : STORE_NEW) ? EXIT_PASSED
                                                                         : EXIT_INTERNAL;
    warning_print("kept-test",
                  "%s was not written by this command, and stays as it is; for a test with "
                  "measured seeds, choose another name with -o FILE",
                  path);
    t->reliability.seeds = 0;
    return EXIT_PASSED;
}

/* The path of a library or a program depends on the machine and the build, and the project's test passes
 * it with --node. The line `node` therefore goes, unless it also names an upgrade or a state machine. */
static enum exit_code keep(const struct common_options *o, const char *source, struct scenario *s,
                           const char *path, struct test_trial *trial) {
    struct node_name *name = &trial->name;
    *trial = (struct test_trial){.impl = open_node(o, source, s)};
    if (o->has_node && trial->impl == nullptr) return EXIT_USAGE;
    if (!node_name_parse(setup_node(s), name)) name->node[0] = 0;
    const bool has_more = name->upgrade[0] != 0 || name->machine[0] != 0;
    make_test(o, s);
    if (shared_is_meant(name->node) && !has_more) scenario_remove(s, FORM_NODE);
    const enum exit_code code = try_and_save(o, s, path, trial);
    if (code != EXIT_PASSED) return code;
    trial->is_kept = true;
    if (has_more && shared_is_meant(setup_node(s)))
        snprintf(trial->paths, sizeof trial->paths, "%s", setup_node(s));
    const bool is_undecided =
        !trial->result.has_died && trial->result.play.outcome == PLAY_UNDECIDED;
    return trial->need != nullptr || is_undecided ? EXIT_UNREACHED : EXIT_PASSED;
}

enum exit_code regression_test_keep(const struct common_options *o, const char *source,
                                    const char *path, struct test_trial *out) {
    struct scenario s;
    out->is_kept = false;
    enum exit_code code = read_finding(o, source, &s);
    if (code != EXIT_PASSED) return code;
    code = keep(o, source, &s, path, out);
    scenario_free(&s);
    return code;
}
