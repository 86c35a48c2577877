/* command_adapters.c - raftsim adapters: lists the adapters for Raft libraries, or builds one.
 *
 * Only the scripts of the directory `adapters` know its layout. One of them replaces this process,
 * so that it gets the terminal and the signals. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "commands.h"
#include "executable.h"
#include "path.h"

enum exit_code command_adapters(const struct options *o) {
    if (o->file_count > 0 && strcmp(o->files[0], "build") != 0) {
        output_remark("unexpected argument '%s'; see 'raftsim adapters --help'", o->files[0]);
        return EXIT_USAGE;
    }
    if (o->file_count == 1 || (o->file_count == 0 && o->checkout != NULL)) {
        output_remark("expected 'adapters build NAME'; 'raftsim adapters' lists the names");
        return EXIT_USAGE;
    }
    /* In a checkout, the nodes that have been built lie beside the program. */
    char built[PATH_MAX], script[PATH_MAX + sizeof "/build.sh"];
    const char *directory = installed_directory("adapters");
    if (directory == NULL || !executable_relative_path(built, "adapters")) {
        output_remark("cannot read the installed directory 'adapters': %s", strerror(ENOENT));
        return EXIT_INTERNAL;
    }
    snprintf(script, sizeof script, "%s/%s.sh", directory, o->file_count == 0 ? "list" : "build");
    if (o->file_count == 0) execl(script, script, built, (char *)NULL);
    else if (o->checkout == NULL) execl(script, script, o->files[1], (char *)NULL);
    else execl(script, script, o->files[1], "--path", o->checkout, (char *)NULL);
    output_remark("cannot execute %s: %s", script, strerror(errno));
    return EXIT_INTERNAL;
}
