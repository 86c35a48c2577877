/* command_adapters.c - raftsim adapters: lists the adapters for Raft libraries, or builds one.
 *
 *     adapters/NAME/README.md   its first line is the title
 *     adapters/NAME/needs       NEED=PACKAGE, one a line: a command, or the path of a file
 *     adapters/NAME/build.sh    builds the library into the file that it is given
 *
 * `raftsim adapters build` becomes adapters/build.sh, which builds build/adapters/NAME.so, or the
 * program build/adapters/NAME, below the current directory. It writes nothing to an installation. */
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "commands.h"
#include "executable.h"
#include "path.h"

enum { LINE_SIZE = 200, PLACE_SIZE = PATH_MAX + 300 };

static FILE *open_file(const char *directory, const char *name, const char *file) {
    char path[PLACE_SIZE];
    snprintf(path, sizeof path, "%s/%s/%s", directory, name, file);
    return fopen(path, "re");
}

static void print_title(const char *directory, const char *name) {
    char line[LINE_SIZE] = "";
    FILE *file = open_file(directory, name, "README.md");
    if (file != NULL && fgets(line, sizeof line, file) == NULL) line[0] = 0;
    if (file != NULL) fclose(file);
    printf("%-14s %s\n", name, strtok(line, "#\r\n") != NULL ? line + strspn(line, "# ") : "");
}

static void print_missing(const char *directory, const char *name) {
    char line[LINE_SIZE];
    const char *before = "; missing: ";
    FILE *file = open_file(directory, name, "needs");
    printf("  not built");
    while (file != NULL && fgets(line, sizeof line, file) != NULL) {
        const char *need = strtok(line, "="), *package = strtok(NULL, "\r\n");
        if (package == NULL ||
            (*need == '/' ? access(need, F_OK) == 0 : command_is_installed(need)))
            continue;
        printf("%s%s", before, package);
        before = " ";
    }
    putchar('\n');
    if (file != NULL) fclose(file);
}

/* Looks below the current directory, and then next to the program, which is in build/ of a checkout. */
static bool find_node(const char *name, const char *suffix, char path[PLACE_SIZE]) {
    snprintf(path, PLACE_SIZE, "build/adapters/%s%s", name, suffix);
    if (access(path, R_OK) == 0) return true;
    return executable_relative_path(path, "adapters/%s%s", name, suffix) && access(path, R_OK) == 0;
}

static void print_adapter(const char *directory, const char *name) {
    char path[PLACE_SIZE];
    print_title(directory, name);
    if (find_node(name, ".so", path) || find_node(name, "", path)) {
        printf("  built; next: raftsim run --node %s\n", path);
        return;
    }
    print_missing(directory, name);
    snprintf(path, sizeof path, "%s/../dev", directory);
    if (access(path, X_OK) == 0) printf("  next: ./dev adapter %s\n", name);
    else printf("  next: raftsim adapters build %s\n", name);
}

static enum exit_code fail_to_read(int error) {
    output_remark("cannot read the installed directory 'adapters': %s", strerror(error));
    return EXIT_INTERNAL;
}

static enum exit_code list_adapters(const char *directory) {
    struct dirent **entries = NULL;
    int count = scandir(directory, &entries, NULL, alphasort);
    if (count < 0) return fail_to_read(errno);
    for (int i = 0; i < count; i++) {
        FILE *needs = open_file(directory, entries[i]->d_name, "needs");
        if (needs != NULL) {
            fclose(needs);
            print_adapter(directory, entries[i]->d_name);
        }
        free(entries[i]);
    }
    free((void *)entries);
    return EXIT_PASSED;
}

/* The script replaces this process, so that it gets the terminal and the signals. */
static enum exit_code build_adapter(const char *directory, const char *name, const char *checkout) {
    char script[PLACE_SIZE];
    snprintf(script, sizeof script, "%s/build.sh", directory);
    if (checkout == NULL) execl(script, script, name, (char *)NULL);
    else execl(script, script, name, "--path", checkout, (char *)NULL);
    output_remark("cannot execute %s: %s", script, strerror(errno));
    return EXIT_INTERNAL;
}

enum exit_code command_adapters(const struct options *o) {
    if (o->file_count > 0 && strcmp(o->files[0], "build") != 0) {
        output_remark("unexpected argument '%s'; see 'raftsim adapters --help'", o->files[0]);
        return EXIT_USAGE;
    }
    if (o->file_count == 1 || (o->file_count == 0 && o->checkout != NULL)) {
        output_remark("expected 'adapters build NAME'; 'raftsim adapters' lists the names");
        return EXIT_USAGE;
    }
    char place[PATH_MAX];
    const char *directory = installed_directory("adapters");
    if (directory == NULL) return fail_to_read(ENOENT);
    if (realpath(directory, place) == NULL) return fail_to_read(errno);
    if (o->file_count == 0) return list_adapters(place);
    return build_adapter(place, o->files[1], o->checkout);
}
