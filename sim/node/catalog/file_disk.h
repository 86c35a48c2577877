/* file_disk.h - with disk=files or disk=sectors: the files in which a built-in node stores its disk.
 *
 *     struct disk -- save --> the node's storage code --> files (sim/node/files/files.h)
 *                 <-- load --                         <-- after a crash or a corruption
 *
 * Each write that becomes durable goes through the storage code, which makes the POSIX calls below.
 * A crash can interrupt that code after a write. Its later calls then succeed without effect, so it
 * needs no way to be stopped. After a crash, the disk holds what the code finds in the files, and
 * the node starts from that. */
#ifndef FILE_DISK_H
#define FILE_DISK_H

#include <sys/types.h>

#include "raftsim/disk.h"

enum {
    FILE_DISK_SECTOR = 512,
    FILE_DISK_FILES = 3,       /* Marks, and two files for the log, which take turns. */
    FILE_DISK_START_WRITES = 4 /* A start writes its log and both marks; the first one renames. */
};

/* How the next crash hits the save or the start that is in progress. */
struct interruption {
    uint32_t write; /* It comes after this write or rename, from 1; 0: after the first torn one. */
    uint32_t torn;  /* Bit i: sector i of the save is lost. */
    bool is_kill;   /* Only the process ends. */
};

/* The POSIX calls of the storage code, whose `disk` is a struct file_disk. That code may be in a library,
 * which imports nothing from the program (own_library.h). */
struct file_disk_calls {
    /* Ends the storage code, as exit() would. */
    void (*fail)(void *disk, const char *what, const char *cause);
    int (*open)(void *disk, const char *path, int flags);
    int (*close)(void *disk, int file);
    int (*mkdir)(void *disk, const char *path);
    int (*rename)(void *disk, const char *from, const char *to);
    off_t (*size)(void *disk, int file);
    ssize_t (*read)(void *disk, int file, void *bytes, size_t size, off_t offset);
    ssize_t (*write)(void *disk, int file, const void *bytes, size_t size, off_t offset);
    int (*truncate)(void *disk, int file, off_t size);
    int (*sync)(void *disk, int file);
};

struct file_disk {
    /* Both are nullptr until file_disk_clear(). */
    struct files *files;
    const struct file_disk_calls *calls;
    /* The rest is cleared with the files. */
    uint64_t server[32 + 2 * NODE_LOG_MAX]; /* The memory of the storage code. */
    /* With disk=sectors: the files are never truncated, and hold no bytes of commands or snapshots.
     * Scenarios number the sectors of that layout. */
    bool is_bare;
    bool is_loaded;   /* The files exist, and `server` knows their end. */
    bool has_started; /* A start was completed, so the operator expects them to exist. */
    bool is_dead;     /* The storage code has been interrupted, or has failed. */
    struct interruption planned, current;
    uint32_t log;    /* The file that the log is in: 1 or 2. */
    uint32_t newest; /* Where the last write to it began, in sectors. */
    /* What has happened to the files since their last complete save. */
    bool is_torn;       /* A save was interrupted. */
    bool is_corrupt;    /* A sector was corrupted. */
    bool is_ambiguous;  /* One of these is a mark, or holds data from another place. */
    bool is_misplaced;  /* One holds another sector of this disk. */
    uint32_t bad_marks; /* An upper bound. */
    bool has_abandoned; /* A save was interrupted at any time, so the files may hold its parts. */
    char directory[32]; /* The path of the open directory. */
    char problem[160];  /* Why the storage code has failed; "" if it has not. */
};

/* How a node stores its disk. A failure is noted by the call `fail`. */
struct node_format {
    const char *paths[FILE_DISK_FILES];
    /* Creates the files unless they are loaded, and saves the whole disk. */
    void (*start)(struct file_disk *d, node_id self, const struct disk *disk);
    /* Saves what has changed: the log from `from` on (0: it has not), and all else. */
    void (*save)(struct file_disk *d, node_id self, const struct disk *disk, uint64_t from);
    /* Sets the durable state of the disk, unless no start has created the files yet. */
    void (*load)(struct file_disk *d, struct disk *disk);
    /* Fills `sector` with the start of the last record that was loaded, as the same node of another
     * Raft group wrote it: with the same log, but an earlier term and no vote. */
    void (*forge)(struct file_disk *d, node_id self, const struct disk *disk, uint8_t *sector);
};

/* Removes all files. */
void file_disk_clear(struct file_disk *d, bool is_bare);
void file_disk_free(struct file_disk *d);
/* Changes the files as the crash in `current` does. A power loss takes all unsynced writes, or only the planned
 * tears if there are any. */
void file_disk_crash(struct file_disk *d);

#endif
