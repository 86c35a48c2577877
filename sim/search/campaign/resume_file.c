/* resume_file.c - reads, locks and replaces the file of --continue. */
#include "resume_file.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/encoding/text_file.h"
#include "base/common/parse.h"
#include "base/common/store.h"

static const uint64_t resumed_seed_max = UINT64_MAX / 2;

static bool fail_to_resume(struct resume_file *f, const char *path, const char *cause) {
    snprintf(f->error, sizeof f->error, "%s: %s", path, cause);
    return false;
}

/* Another campaign may end between open() and flock(), and remove the file. The lock is then on a
 * file that no longer has this path. */
static bool is_still_linked(const char *path, int fd) {
    struct stat named, locked;
    return stat(path, &named) == 0 && fstat(fd, &locked) == 0 && named.st_ino == locked.st_ino &&
           named.st_dev == locked.st_dev;
}

/* The lock file is removed in the end, so it must be raftsim's own, which is always empty. */
static bool take_lock(struct resume_file *f) {
    for (;;) {
        struct stat status;
        f->was_killed = lstat(f->running, &status) == 0;
        if (f->was_killed && (!S_ISREG(status.st_mode) || status.st_size > 0))
            return fail_to_resume(f, f->running, "it is not the lock file of a campaign");
        f->lock = open(f->running, O_RDWR | O_CREAT | O_CLOEXEC, 0666);
        if (f->lock < 0) return fail_to_resume(f, f->running, strerror(errno));
        if (flock(f->lock, LOCK_EX | LOCK_NB) != 0) {
            int cause = errno;
            close(f->lock);
            return fail_to_resume(f, f->path,
                                  cause == EWOULDBLOCK ? "locked by another running campaign"
                                                       : strerror(cause));
        }
        if (is_still_linked(f->running, f->lock)) return true;
        close(f->lock);
    }
}

static void release_lock(struct resume_file *f) {
    unlink(f->running);
    close(f->lock);
}

/* If the file does not exist yet, `next` is unchanged. */
static bool read_next_seed(struct resume_file *f, const char *path, uint64_t *next) {
    constexpr int FILE_MAX = 1024;
    char cause[200];
    struct text problem = text_begin(cause, sizeof cause);
    size_t size;
    char *text = text_file_read(path, FILE_MAX, &size, &problem);
    if (text == nullptr) return errno == ENOENT || fail_to_resume(f, path, cause);
    struct text_lines l = text_lines_begin(text, size);
    const bool is_seed = text_lines_next(&l) &&
                         parse_number(l.line, resumed_seed_max, next) == l.line + l.length &&
                         !text_lines_next(&l);
    free(text);
    return is_seed || fail_to_resume(f, path, "expected one line with a seed number");
}

void resume_at(struct campaign *c, uint64_t first) {
    uint64_t more = c->last - c->first;
    c->first = first;
    c->last = more < resumed_seed_max - first ? first + more : resumed_seed_max;
}

bool resume_file_begin(struct resume_file *f, const char *path, struct campaign *c) {
    struct store_error error;
    struct text running = text_begin(f->running, sizeof f->running);
    uint64_t next = c->first;
    f->path = path;
    f->was_killed = false;
    if (path == nullptr) return true;
    text_add(&running, "%s.running", path);
    if (running.is_cut) return fail_to_resume(f, path, strerror(ENAMETOOLONG));
    if (!store_probe_file(path, STORE_UPDATE, &error))
        return fail_to_resume(f, "cannot save the next seed", error.text);
    if (!take_lock(f)) return false;
    if (!read_next_seed(f, path, &next)) {
        release_lock(f);
        return false;
    }
    resume_at(c, next);
    return true;
}

bool resume_file_end(struct resume_file *f, const struct campaign_result *result) {
    struct store_error error;
    char text[32];
    if (f->path == nullptr) return true;
    int length = snprintf(text, sizeof text, "%" PRIu64 "\n", result->seed_next);
    if (store_file(f->path, STORE_UPDATE, text, (size_t)length, &error)) {
        release_lock(f);
        return true;
    }
    close(f->lock); /* FILE.running stays, so that the next run reports the repetition. */
    snprintf(f->error, sizeof f->error, "%s", error.text);
    return false;
}
