/* synced_copy.c - replaces fdatasync() in the example server, for power_loss.sh. The directory
 * $SYNCED gets a copy of each file when it is synced, so it holds what a power loss would leave. With
 * KILL_IN=N the process is killed in its Nth sync, which then has no effect. */
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int open_copy(int file) {
    char link[64], name[PATH_MAX] = "", copy[2 * PATH_MAX];
    const char *directory = getenv("SYNCED");
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    if (directory == NULL || readlink(link, name, sizeof name - 1) < 0) abort();
    snprintf(copy, sizeof copy, "%s%s", directory, strrchr(name, '/'));
    return open(copy, O_WRONLY | O_CREAT | O_TRUNC, 0600);
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): the name is reserved. */
int fdatasync(int file) {
    static long count;
    const char *kill_in = getenv("KILL_IN");
    if (kill_in != NULL && ++count == strtol(kill_in, NULL, 10)) raise(SIGKILL);
    int copy = open_copy(file);
    char bytes[4096];
    ssize_t size;
    for (off_t at = 0; (size = pread(file, bytes, sizeof bytes, at)) > 0; at += size)
        if (write(copy, bytes, (size_t)size) != size) abort();
    if (size < 0) abort();
    return close(copy);
}
