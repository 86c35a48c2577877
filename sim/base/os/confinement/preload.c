/* preload.c - a library for LD_PRELOAD of a confined program. It replaces two uses of /tmp that no variable can redirect. */
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "temporary_stream.h"

/* A JVM creates its socket for jstack under another name. The right to rename that would be the right to delete any file
 * below /tmp. */
int rename(const char *from, const char *to) {
    static const char jvm_socket[] = "/tmp/.java_pid";
    if (strncmp(from, jvm_socket, strlen(jvm_socket)) == 0) return link(from, to);
    return renameat(AT_FDCWD, from, AT_FDCWD, to);
}
