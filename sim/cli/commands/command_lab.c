/* command_lab.c - raftsim lab: becomes sdk/lab/lab.sh, which builds a solution of the Raft lab and
 * then becomes `raftsim run`. The options are validated here, before the build takes its time. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "commands.h"
#include "option_table.h"
#include "path.h"

/* Returns "--NAME" or "--NAME=VALUE", which lasts until the process ends; NULL: no memory. */
static char *spell_out(const struct given_option *given) {
    char *word;
    bool has_value = given->row->argument != NULL;
    int length = asprintf(&word, "--%s%s%s", given->row->name, has_value ? "=" : "",
                          has_value ? given->value : "");
    return length < 0 ? NULL : word;
}

enum exit_code command_lab(const struct options *o) {
    const char *directory = installed_directory("sdk");
    if (directory == NULL) {
        output_remark("cannot find the directory sdk: it is not installed");
        return EXIT_INTERNAL;
    }
    if (o->given_count > OPTIONS_GIVEN_MAX) {
        output_remark("lab takes at most %d options", OPTIONS_GIVEN_MAX);
        return EXIT_USAGE;
    }
    char script[PATH_MAX], program[PATH_MAX];
    snprintf(script, sizeof script, "%s/lab/lab.sh", directory);
    snprintf(program, sizeof program, "%s", o->program);
    char *words[3 + OPTIONS_GIVEN_MAX + 1] = {script, program, o->files[0]};
    bool is_complete = true;
    for (size_t i = 0; i < o->given_count; i++) {
        words[3 + i] = spell_out(&o->given[i]);
        is_complete = is_complete && words[3 + i] != NULL;
    }
    if (is_complete) execv(script, words);
    output_remark("cannot execute %s: %s", script, strerror(errno));
    for (size_t i = 0; i < o->given_count; i++) free(words[3 + i]);
    return EXIT_INTERNAL;
}
