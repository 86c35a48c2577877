/* resume_file.h - the file of --continue, which holds the next seed of a recurring campaign.
 *
 *     begin  FILE.running is created and locked; the campaign starts at the seed in FILE
 *     end    FILE is atomically replaced with the next seed; FILE.running is removed
 *
 * A concurrent run fails on the lock. After a run that was killed, FILE.running exists but is not
 * locked, and the seeds of that run are repeated. */
#ifndef RESUME_FILE_H
#define RESUME_FILE_H

#include <limits.h>

#include "campaign.h"

struct resume_file {
    const char *path; /* nullptr: the campaign has no such file. */
    char running[PATH_MAX];
    int lock;
    bool was_killed;          /* The previous run did not save its next seed. */
    char error[2 * PATH_MAX]; /* "PATH: cause", after a function has returned false. */
};

/* Shifts the seeds of the campaign; their number stays the same. */
void resume_at(struct campaign *c, uint64_t first);

/* Shifts them so that they follow those of the previous run. */
[[nodiscard]] bool resume_file_begin(struct resume_file *f, const char *path, struct campaign *c);
/* Saves the first seed that has no result, and releases the lock. */
bool resume_file_end(struct resume_file *f, const struct campaign_result *result);

#endif
