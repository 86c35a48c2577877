/* command_adapters.c - raftsim adapters: lists the adapters for Raft libraries, and whether each is built.
 *
 *     adapters/NAME/README.md   its first line is the title
 *     adapters/NAME/needs       NEED=PACKAGE, one a line: a command, or the path of a file
 *     adapters/NAME/build.sh    builds the library into the file that it is given
 *
 * adapters/build.sh, which `./dev adapter` calls, builds build/adapters/NAME.so, or the program
 * build/adapters/NAME, below the current directory. That needs no write access to an installation. */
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
    else printf("  next: %s/build.sh %s\n", directory, name);
}

static int is_adapter(const struct dirent *entry) { return strchr(entry->d_name, '.') == NULL; }

enum exit_code command_adapters(const struct options *o) {
    (void)o;
    struct dirent **entries = NULL;
    char place[PATH_MAX];
    const char *directory = installed_directory("adapters");
    int count = -1;
    if (directory != NULL && realpath(directory, place) != NULL)
        count = scandir(place, &entries, is_adapter, alphasort);
    if (count < 0)
        fprintf(stderr, "raftsim: cannot read the installed directory 'adapters': %s\n",
                strerror(directory == NULL ? ENOENT : errno));
    for (int i = 0; i < count; i++) {
        print_adapter(place, entries[i]->d_name);
        free(entries[i]);
    }
    free((void *)entries);
    return count < 0 ? EXIT_INTERNAL : EXIT_HELD;
}
