/* own_library.c - finds a library beside the program, and asks the dynamic linker for it. */
#include "own_library.h"

#include <dlfcn.h>
#include <stdio.h>
#include <unistd.h>

#include "base/os/executable.h"
#include "base/os/os_error.h"
#include "base/os/subprocess.h"

/* `./dev run` leaves the libraries unbuilt, because they take a third of a first build. Any other
 * program is not in the directory of that build. */
static void build_own_library(const char *file) {
    char build[PATH_MAX], dev[PATH_MAX];
    if (!executable_relative_path(build, "build.ninja") || access(build, W_OK) != 0 ||
        !executable_relative_path(dev, "../dev"))
        return;
    struct subprocess child;
    const struct subprocess_program program = {
        .arguments = (const char *const[]){dev, "library", file, nullptr}};
    if (subprocess_start_program(&child, program, nullptr)) subprocess_supervise(&child);
}

const void *own_library_symbol(const char *directory, const char *name, const char *symbol,
                               struct node_problem *problem) {
    char file[NAME_MAX], path[PATH_MAX];
    snprintf(file, sizeof file, "%s/%s.so", directory, name);
    if (!executable_find_part(path, file)) build_own_library(file);
    if (!executable_find_part(path, file)) {
        snprintf(problem->text, sizeof problem->text,
                 "cannot load %s: %s; build or install raftsim again", os_error.operation,
                 os_error_cause(&os_error));
        return nullptr;
    }
    void *library = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    const void *address = library != nullptr ? dlsym(library, symbol) : nullptr;
    if (address == nullptr)
        snprintf(problem->text, sizeof problem->text,
                 "cannot load %s; build or install raftsim again", dlerror());
    return address;
}
