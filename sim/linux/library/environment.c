/* environment.c - a node sees raftsim's environment, except for the variables that name real
 * files or the habits of the machine's user. Its time zone is UTC, and its locale "C". */
#include "linux/kernel/files/paths.h"

#include <string.h>
#include <time.h>
#include <unistd.h>

static bool is_withheld(const char *variable) {
    static const char prefixes[][12] = {
        "TMPDIR=", "TZ=", "TZDIR=", "LANG=", "LC_", "LOCPATH=", "GCONV_PATH=", "LANGUAGE="};
    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++)
        if (strncmp(variable, prefixes[i], strlen(prefixes[i])) == 0) return true;
    return false;
}

/* The list is not on the heap, where its size would move the other blocks. The C library looks for a
 * file of the time zone only when TZ has changed, so it never does after this tzset(). The priority
 * puts this before the loading of locales. */
__attribute__((constructor(101))) static void replace_environment(void) {
    static char zone[] = "TZ=UTC0", temporary[] = "TMPDIR=/" PATH_TEMPORARY;
    size_t count = 0, kept = 0;
    while (environ != nullptr && environ[count] != nullptr) count++;
    char **variables = (char **)kernel_map_shared(0, (count + 3) * sizeof *variables);
    variables[kept++] = zone;
    variables[kept++] = temporary;
    for (size_t i = 0; i < count; i++)
        if (!is_withheld(environ[i])) variables[kept++] = environ[i];
    environ = variables;
    tzset();
}
