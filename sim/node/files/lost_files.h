/* lost_files.h - which of the files that lost writes in a crash have been missed since.
 *
 * A server has many files that it never reads, or creates anew at each start. Their loss explains
 * nothing. A file counts as missed once it is read or looked for, unless it was replaced first. */
#ifndef LOST_FILES_H
#define LOST_FILES_H

#include "files.h"

/* Only observed runs need the records. Turning them off forgets them. */
void lost_files_watch(struct files *f, bool is_on);
/* The number of crashes so far, which files_clear() keeps. */
uint64_t lost_files_last_crash(const struct files *f);
/* Adds the part of files_lost() of that crash which is about missed files. */
void lost_files_add_missed(const struct files *f, uint64_t crash, struct text *out);

/* ---- for the file system ---- */

constexpr int LOST_FILES_MAX = 64; /* Newer records replace the oldest. */

struct lost_file {
    uint64_t crash;
    uint32_t inode; /* During the crash the file; later the one that was opened at its path. */
    uint32_t looks; /* The calls that may have shown the loss. */
    bool has_lost_name;
    bool follows_stat; /* The last of those calls was stat(). */
    bool is_settled;   /* No further call counts. */
    char path[FILES_PATH_MAX + 1];
    char words[200];
};

/* Begins the record of a file in the present crash. nullptr: there are no records. */
struct lost_file *lost_files_add(struct files *f, uint32_t inode);
/* Completes those records, once the current image is the one that has survived. */
void lost_files_end_crash(struct files *f);

enum file_use { USE_STAT, USE_OPEN, USE_LIST, USE_READ, USE_REPLACE };
/* The file has that path or, if that is nullptr, that inode. USE_OPEN has both. */
void lost_files_note(struct files *f, enum file_use use, const char *path, uint32_t inode);

#endif
