/* command_line_coverage.c - raftsim line-coverage: becomes sdk/coverage/line_coverage.sh, which
 * builds the node, starts `raftsim run` with the options of that command, and writes the report. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "app/cli/option_table.h"
#include "base/os/path.h"
#include "commands.h"

static bool check_arguments(const struct options *o) {
    if (o->given_count > OPTIONS_GIVEN_MAX)
        return output_fail("line-coverage takes at most %d options", OPTIONS_GIVEN_MAX);
    if (o->file == nullptr && o->checkout != nullptr)
        return output_fail("--path needs the name of an adapter; 'raftsim adapters' lists them");
    if (o->file != nullptr && o->library != nullptr)
        return output_fail("--library is for a project; an adapter knows its library");
    return true;
}

static char *copy_or_empty(const char *text) { return exit_if_null(strdup(text ? text : "")); }

static char *format_option(const struct given_option *given) {
    char *word;
    int length = given->row->argument == nullptr
                     ? asprintf(&word, "--%s", given->row->name)
                     : asprintf(&word, "--%s=%s", given->row->name, given->value);
    return exit_if_null(length < 0 ? nullptr : word);
}

enum exit_code command_line_coverage(const struct options *o) {
    if (!check_arguments(o)) return EXIT_USAGE;
    const char *sdk = installed_directory("sdk");
    if (sdk == nullptr) {
        output_remark("cannot find the directory sdk: it is not installed");
        return EXIT_INTERNAL;
    }
    char script[PATH_MAX + sizeof "/coverage/line_coverage.sh"];
    snprintf(script, sizeof script, "%s/coverage/line_coverage.sh", sdk);
    const char *const fixed[] = {script,  o->common.program, o->common.out_dir,
                                 o->file, o->checkout,       o->library};
    constexpr int FIXED = sizeof fixed / sizeof fixed[0];
    char *words[FIXED + OPTIONS_GIVEN_MAX + 1] = {0};
    size_t count = 0;
    for (; count < FIXED; count++) words[count] = copy_or_empty(fixed[count]);
    for (size_t i = 0; i < o->given_count; i++)
        if (option_is_of(o->given[i].row, "run")) words[count++] = format_option(&o->given[i]);
    execv(script, words);
    output_remark("cannot execute %s: %s", script, strerror(errno));
    for (size_t i = 0; i < count; i++) free(words[i]);
    return EXIT_INTERNAL;
}
