/* command_adapters.c - raftsim adapters: lists the adapters for Raft libraries, or builds one.
 *
 * Only the scripts of the directory `adapters` know its layout. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "app/cli/build_script.h"
#include "base/os/executable.h"
#include "base/os/path.h"
#include "commands.h"

static enum exit_code build(const struct options *o, const char *script) {
    const char *words[6] = {script, o->files[1]}, **next = words + 2;
    if (o->checkout != nullptr) {
        *next++ = "--path";
        *next++ = o->checkout;
    }
    if (o->is_for_fuzzer) *next = "--fuzz";
    char node_path[BUILD_OUTPUT_SIZE];
    enum exit_code code = build_script_run(words, o->files[1], node_path);
    fputs(node_path, stdout);
    return code;
}

enum exit_code command_adapters(const struct options *o) {
    if (o->file_count > 0 && strcmp(o->files[0], "build") != 0) {
        output_remark("unexpected argument '%s'; see 'raftsim adapters --help'", o->files[0]);
        return EXIT_USAGE;
    }
    if (o->file_count == 1 ||
        (o->file_count == 0 && (o->checkout != nullptr || o->is_for_fuzzer))) {
        output_remark("expected 'adapters build NAME'; 'raftsim adapters' lists the names");
        return EXIT_USAGE;
    }
    /* In a checkout, the nodes that have been built lie beside the program. */
    char built[PATH_MAX], script[PATH_MAX + sizeof "/scripts/build.sh"];
    const char *directory = installed_directory("adapters");
    if (directory == nullptr || !executable_relative_path(built, "adapters")) {
        output_remark("cannot read the installed directory 'adapters': %s", strerror(ENOENT));
        return EXIT_INTERNAL;
    }
    snprintf(script, sizeof script, "%s/scripts/%s.sh", directory,
             o->file_count == 0 ? "list" : "build");
    if (o->file_count > 0) return build(o, script);
    execl(script, script, built, (char *)nullptr);
    output_remark("cannot execute %s: %s", script, strerror(errno));
    return EXIT_INTERNAL;
}
