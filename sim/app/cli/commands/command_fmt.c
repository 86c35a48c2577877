/* command_fmt.c - raftsim fmt: prints or rewrites scenarios in their canonical form. */
#include <stdlib.h>
#include <string.h>

#include "base/common/store.h"
#include "base/os/os_error.h"
#include "commands.h"
#include "run/scenario/file_list.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/scenario_print.h"

/* Rewrites or names a file that is not in its canonical form. */
static enum exit_code rewrite_file(const struct options *o, const char *path, const char *text,
                                   size_t size) {
    struct store_error error;
    output_line(stdout, "", path);
    if (o->is_checked) return EXIT_VIOLATED;
    if (store_file(path, STORE_UPDATE, text, size, &error)) return EXIT_PASSED;
    output_remark("%s", error.text);
    return EXIT_INTERNAL;
}

static enum exit_code format_file(const struct options *o, const char *path) {
    struct scenario scenario;
    char *own;
    size_t own_size;
    if (!scenario_load_text(path, &scenario, &own, &own_size, stderr)) return EXIT_USAGE;
    char *text = exit_if_null(scenario_to_text(&scenario));
    size_t size = strlen(text);
    bool is_same = size == own_size && memcmp(text, own, size) == 0;
    scenario_free(&scenario);
    free(own);
    enum exit_code code = EXIT_PASSED;
    if (!o->is_written && !o->is_checked) fwrite(text, 1, size, stdout);
    else if (!is_same) code = rewrite_file(o, path, text, size);
    free(text);
    return code;
}

/* All files are looked at. The highest code counts: a file that cannot be read before one that
 * would change. */
enum exit_code command_fmt(const struct options *o) {
    struct file_list files;
    if (o->is_written && o->is_checked) {
        output_remark("fmt: --write and --check cannot be combined");
        return EXIT_USAGE;
    }
    if (!file_list_make(&files, o->files, o->file_count)) {
        os_error_print("list the scenarios");
        return EXIT_USAGE;
    }
    enum exit_code code = EXIT_PASSED;
    for (size_t i = 0; i < files.count; i++) {
        enum exit_code one = format_file(o, files.paths[i]);
        if (one > code) code = one;
    }
    file_list_free(&files);
    return code;
}
