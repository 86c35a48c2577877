/* executable.c - reads the path of this program from /proc. */
#include "executable.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <unistd.h>

#include "os_error.h"

bool executable_relative_path(char path[PATH_MAX], const char *format, ...) {
    ssize_t length = readlink("/proc/self/exe", path, PATH_MAX - 1);
    if (length < 0) return os_fail("readlink /proc/self/exe");
    while (length > 0 && path[length - 1] != '/') length--;
    va_list arguments;
    va_start(arguments, format);
    length += vsnprintf(path + length, PATH_MAX - (size_t)length, format, arguments);
    va_end(arguments);
    if (length < PATH_MAX) return true;
    errno = ENAMETOOLONG;
    return os_fail("%s", path);
}

bool executable_find_part(char path[PATH_MAX], const char *name) {
    /* These lead there from the program of a build, from a fuzz target, from the program of a test, and
     * from an installed program. */
    static const char *const directories[] = {"fuzz/", "", "../fuzz/", "../libexec/raftsim/"};
    for (size_t i = 0; i < sizeof directories / sizeof directories[0]; i++) {
        if (!executable_relative_path(path, "%s%s", directories[i], name)) return false;
        if (access(path, R_OK) == 0) return true;
    }
    return os_fail("%s", path);
}
