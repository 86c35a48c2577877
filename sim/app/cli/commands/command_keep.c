/* command_keep.c - raftsim keep: names the regression test of each finding. */
#include <errno.h>
#include <limits.h>
#include <string.h>

#include "base/os/interrupt.h"
#include "base/os/path.h"
#include "commands.h"
#include "run/scenario/file_list.h"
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

/* A file that cannot be kept does not stop the others. */
enum exit_code command_keep(const struct options *o) {
    const char *output = o->output != nullptr ? o->output : "scenarios/";
    enum exit_code first_error = EXIT_PASSED;
    if (o->file_count > 1 && o->output != nullptr && !path_has_suffix(o->output, "/") &&
        !path_is_directory(o->output)) {
        output_remark("--output '%s': expected a directory for %zu findings", o->output,
                      o->file_count);
        return EXIT_USAGE;
    }
    interrupt_catch();
    for (size_t i = 0; i < o->file_count; i++) {
        char path[PATH_MAX];
        const enum exit_code code = choose_path(output, o->files[i], path)
                                        ? regression_test_keep(&o->common, o->files[i], path)
                                        : EXIT_USAGE;
        if (code == EXIT_INTERRUPTED) return code;
        if (first_error == EXIT_PASSED) first_error = code;
    }
    return first_error;
}
