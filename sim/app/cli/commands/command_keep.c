/* command_keep.c - raftsim keep: names the regression test of each finding. */
#include <errno.h>
#include <limits.h>
#include <string.h>

#include "base/os/interrupt.h"
#include "base/os/path.h"
#include "base/os/warning.h"
#include "commands.h"
#include "run/scenario/file_list.h"
#include "search/triage/known_policy.h"
#include "search/triage/regression_test.h"

/* The name of a finding begins with its node, which the kept file does not depend on. */
static void add_name(const char *outcome, struct text *out) {
    char name[NAME_MAX + sizeof ".scn"];
    const char *slash = strrchr(outcome, '/');
    path_beside(slash != nullptr ? slash + 1 : outcome, ".scn", name, sizeof name);
    const char *seed = strstr(name, "-seed-");
    text_add(out, "%s", seed != nullptr ? seed + 1 : name + strspn(name, "."));
}

static bool choose_path(const char *output, const char *outcome, char path[PATH_MAX]) {
    struct text t = text_begin(path, PATH_MAX);
    bool has_slash = path_has_suffix(output, "/");
    text_add(&t, "%s%s", output[0] == '-' ? "./" : "", output);
    if (has_slash || path_is_directory(output)) {
        if (!has_slash) text_add(&t, "/");
        add_name(outcome, &t);
    }
    if (t.is_cut) return output_fail("--output: %s", strerror(ENAMETOOLONG));
    return path_has_suffix(path, ".scn") ||
           output_fail("--output '%s': expected a directory or a name that ends in .scn, because "
                       "'raftsim replay DIR' runs no other files",
                       path);
}

static void print_failing_trial(const struct test_trial *t) {
    const struct reliability *r = &t->reliability;
    if (r->trials > 0 && !r->is_reliable) {
        output_line(stdout, "  it fails now, with ", t->signature);
        fflush(stdout);
        warning_print("kept-test",
                      "the test is not reliable: it fails with %u of %u other seeds, so a "
                      "harmless change may make it pass; keep another finding of this bug too",
                      r->failures, r->trials);
        return;
    }
    output_line(stdout, "  it fails until the bug is fixed, with ", t->signature);
    if (r->seeds > 1)
        printf("  it fails with %u of %u other seeds, so a replay runs %u\n", r->failures,
               r->trials, r->seeds);
}

static void print_trial(const struct test_trial *t) {
    fflush(stdout);
    if (t->impl == nullptr) puts("  it was not tried; add --node to check that it fails reliably");
    else if (t->need != nullptr)
        warning_print("kept-test", "the test will be skipped, because it needs %s", t->need);
    else if (!t->result.has_failed)
        warning_print("kept-test", "the test passes on %s, which is right only if the bug is fixed",
                      t->impl->name);
    else if (t->signature[0] != 0) print_failing_trial(t);
    else if (t->result.play.outcome == PLAY_UNDECIDED)
        warning_print("kept-test", "the test is undecided: %s", t->result.play.text);
    else output_line(stdout, "  it fails until the bug is fixed: ", t->result.play.text);
}

/* --node would replace both builds of an upgrade. */
static void print_replay_command(const struct common_options *o, const char *path,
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

static void print_kept(const struct common_options *o, const char *path,
                       const struct test_trial *t) {
    output_line(stdout, "kept ", path);
    if (t->paths[0] != 0)
        output_line(stdout, "  these paths in its line 'node' must stay valid: ", t->paths);
    print_trial(t);
    print_replay_command(o, path, &t->name);
    fflush(stdout);
}

static enum exit_code keep_files(const struct options *o, const struct common_options *common,
                                 const char *output) {
    static struct test_trial trial;
    enum exit_code first_error = EXIT_PASSED;
    for (size_t i = 0; i < o->file_count; i++) {
        char path[PATH_MAX];
        const bool has_path = choose_path(output, o->files[i], path);
        const enum exit_code code =
            has_path ? regression_test_keep(common, o->files[i], path, &trial) : EXIT_USAGE;
        if (has_path && trial.is_kept) print_kept(common, path, &trial);
        if (code == EXIT_INTERRUPTED) return code;
        if (first_error == EXIT_PASSED) first_error = code;
    }
    return first_error;
}

/* A file that cannot be kept does not stop the others. */
enum exit_code command_keep(const struct options *o) {
    const char *output = o->output != nullptr ? o->output : "scenarios/";
    if (o->file_count > 1 && o->output != nullptr && !path_has_suffix(o->output, "/") &&
        !path_is_directory(o->output)) {
        output_remark("--output '%s': expected a directory for %zu findings", o->output,
                      o->file_count);
        return EXIT_USAGE;
    }
    struct known_list known;
    struct common_options common = o->common;
    if (!known_policy_load(&common, &known)) return EXIT_USAGE;
    common.campaign.known = &known;
    interrupt_catch();
    const enum exit_code code = keep_files(o, &common, output);
    known_free(&known);
    return code;
}
