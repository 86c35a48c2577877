/* descriptors.h - file descriptors, as in POSIX.
 *
 *     descriptor 64 ---+
 *     descriptor 65 ---+--> description (flags, offset, locks) --> a file of host.h, a directory,
 *     a mapping -------+                                           a device or a waitable
 */
#ifndef DESCRIPTORS_H
#define DESCRIPTORS_H

#include "paths.h"

#include <dirent.h>

enum {
    /* New descriptors start above those of raftsim. If one reaches the real kernel in spite of all
     * checks, it gets EBADF there. */
    DESCRIPTOR_FIRST = 64,
    /* This is RLIMIT_NOFILE, by which stores size their tables and caches. It leaves room for the
     * 256 files that the simulated disk can have open. */
    DESCRIPTOR_LIMIT = DESCRIPTOR_FIRST + 256,
    /* A node that names a number itself, as with dup2(), may assume the usual limit of Linux. */
    DESCRIPTOR_CHOSEN_LIMIT = 1024
};

/* The numbers of new descriptors. An executable has a real process to itself, so its numbers start at 0. */
extern struct descriptor_range {
    int first, limit;
    const char *words; /* For kernel_fail_at_limit(). */
} descriptor_range;

enum description_kind {
    DESCRIPTION_FILE,
    DESCRIPTION_DIRECTORY,
    DESCRIPTION_NULL,
    DESCRIPTION_ZERO,
    DESCRIPTION_RANDOM,
    DESCRIPTION_LOG,     /* Standard output and standard error. */
    DESCRIPTION_WAITABLE /* readiness.h */
};

struct listing {
    size_t count;
    struct dirent entries[];
};

struct description {
    enum description_kind kind;
    int flags; /* Those of open() that F_GETFL reports. */
    uint32_t references;
    uint64_t id;                     /* host_stat.id; 0 for a device. */
    uint64_t offset;                 /* In a directory, it counts entries. */
    int file;                        /* DESCRIPTION_FILE */
    uint32_t reported_syncs;         /* syncfs() fails if proxy_failed_syncs() exceeds this. */
    struct anchor *anchor;           /* DESCRIPTION_DIRECTORY */
    struct listing *listing;         /* Its entries, once they are read; free() releases them. */
    const struct waitable *waitable; /* DESCRIPTION_WAITABLE; otherwise nullptr. */
    void *state;                     /* That of its type; free() releases it. */
};

/* Returns the descriptor of a copy of `contents`. After a failure, it closes what that refers to. */
int descriptor_open(struct description contents, bool is_close_on_exec);
/* nullptr: it is not open. Another thread may close it, so hold it across a call that blocks. */
struct description *description_of(int descriptor);
uint32_t descriptors_count(void);
void description_hold(struct description *);
void description_release(struct description *);

bool description_is_readable(const struct description *);
bool description_is_writable(const struct description *);

#endif
