/* files.h - the simulated file system of one node.
 *
 *     durable image <-- files_complete() -- [operation 7][8][9] --> current image
 *
 * A call changes the current image at once, and appends numbered operations to a journal. A sync
 * moves the operations that it covers to the durable image. A node runs a whole event before the
 * world carries out its calls, so the journal may be ahead of the disk: the functions below take
 * `issued`, the number of the last operation that has reached it. */
#ifndef FILES_H
#define FILES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    FILES_PATH_MAX = 255,        /* Bytes; ENAMETOOLONG above. */
    FILES_NAMES_MAX = 1024,      /* Files and directories; ENOSPC above. */
    FILES_OPEN_MAX = 256,        /* EMFILE above. */
    FILES_BYTES_MAX = 256 << 20, /* In the current image and the journal; ENOSPC above. */
    FILES_UNSYNCED_MAX = 1024    /* See files_limit(). */
};

struct files;

/* Returns an empty file system, or NULL if there is no memory. */
struct files *files_new(void);
void files_free(struct files *f);
/* Removes everything, but keeps the buffers, so that later runs allocate nothing. */
void files_clear(struct files *f);

/* ---- the calls of host.h, with its results ---- */

int files_open(struct files *f, const char *path, uint32_t flags);
int files_close(struct files *f, int file);
int64_t files_pread(struct files *f, int file, void *bytes, size_t size, uint64_t offset);
int64_t files_pwrite(struct files *f, int file, const void *bytes, size_t size, uint64_t offset);
int64_t files_size(struct files *f, int file);
int files_truncate(struct files *f, int file, uint64_t size);
int files_allocate(struct files *f, int file, uint64_t size);
int files_rename(struct files *f, const char *from, const char *to);
int files_unlink(struct files *f, const char *path);
int files_mkdir(struct files *f, const char *path);
int files_list(struct files *f, const char *path, uint32_t nth, char *name, size_t size);
int files_lock(struct files *f, int file);

/* ---- durability ---- */

/* The number of the last operation; it never decreases, except in files_clear(). */
uint64_t files_last(const struct files *f);

/* The operations up to `last` that change the contents of one file, and all changes of names up to
 * the one that gave the file its name. A directory sync covers all changes of names up to `last`. */
struct files_sync {
    uint64_t last;
    uint64_t last_name; /* The last change of names that is covered. */
    uint32_t inode;     /* 0: a directory sync. */
};
/* Describe a sync that is requested now. They return 1, or 0 if it has nothing to make durable, or a
 * negated errno. */
int files_sync_file(struct files *f, int file, struct files_sync *out);
int files_sync_directory(struct files *f, const char *path, struct files_sync *out);
/* Makes the operations of that sync durable. */
void files_complete(struct files *f, const struct files_sync *sync);
/* Makes all operations up to `issued` durable. */
void files_write_back(struct files *f, uint64_t issued);
/* Makes the oldest issued operations durable while more than FILES_UNSYNCED_MAX are not, as an
 * operating system does. */
void files_limit(struct files *f, uint64_t issued);

/* The number of operations up to `issued` that are not durable. */
uint32_t files_unsynced(const struct files *f, uint64_t issued);
/* Closes all files, and undoes the operations after `issued`. If `kept` is at least
 * files_unsynced(), only the process has crashed: the other operations stay visible, and unsynced.
 * Otherwise power is lost: the oldest `kept` of them become durable, and the others are undone. */
void files_crash(struct files *f, uint64_t issued, uint32_t kept);

/* Changes whenever the durable image does. */
uint64_t files_durable_version(const struct files *f);
/* Replaces `to` by a file system, with no open file and nothing unsynced, that holds the durable or
 * the current image of `from`. False: there is no memory. */
bool files_copy(struct files *to, const struct files *from, bool is_durable);

#endif
