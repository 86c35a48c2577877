/* inodes.h - the data of a simulated file system, shared by file_calls.c (the calls), journal.c
 * (durability), power_loss.c (crashes), bad_sectors.c (failed syncs and corruption), file_space.c
 * (a full disk) and inodes.c (inodes and names).
 *
 * An inode holds one name and its contents, each once for each image. A further name of a file is a
 * link: an inode without contents that refers to the file, and keeps it alive after the file has lost
 * its own name. Changes of names treat a link like any other inode.
 *
 * Every operation is in two lists: the journal, and the queue of its inode. A sync
 * therefore touches only what it covers. Changes of names share the queue of INODE_NAMES.
 *
 * A change of names is never durable without the earlier ones in its `directories`, nor without those
 * up to `follows`. So each directory is always as it was at some time, and a rename is atomic. A name
 * may be durable before that of its directory; a power loss then takes it along with the directory. */
#ifndef INODES_H
#define INODES_H

#include <assert.h>

#include "base/common/limit.h"
#include "base/common/text.h"
#include "file_contents.h"
#include "files.h"

constexpr int INODE_NONE = 0;
constexpr int INODE_NAMES = 0;
constexpr int INODE_ROOT = 1;
enum image { IMAGE_CURRENT, IMAGE_DURABLE, IMAGE_COUNT };

struct file_bytes {
    uint8_t *bytes;
    size_t size, capacity;
};

struct file_name {
    uint32_t parent; /* INODE_NONE: the inode has no name. */
    char text[FILES_PATH_MAX + 1];
};

/* An inode is free if it has no reference and no name in either image. */
struct inode {
    struct file_contents contents[IMAGE_COUNT];
    struct file_bytes queued; /* The data of its queue, from `queued_start`. */
    size_t queued_start;
    size_t stored;         /* The bytes on the disk of the image that has more of them. */
    uint64_t named_by;     /* The operation that gave it its current name; 0: that is durable. */
    uint64_t range_synced; /* The last operation before its last sync_file_range(), or 0. */
    uint64_t marked_in;    /* The last pass over the journal that has marked this directory. */
    uint32_t first, last;  /* Its queue, as indexes of operations; 0 is none. */
    uint32_t references;   /* Open files, links, and operations in the journal. */
    uint32_t linked;       /* Of a link: its file, which is no link. Otherwise INODE_NONE. */
    uint32_t link_count;   /* The links to it that are not free. */
    int locked_by;         /* An open file, or 0. */
    bool is_directory;
    bool is_in_memory;     /* It lies in a directory that holds_memory(). */
    bool is_memory_root;   /* A power loss empties this directory. */
    bool has_unseen_error; /* A sync has failed, and no open file has reported that yet. */
    uint32_t reserved_count;
    struct files_range *reserved; /* No two of them touch. */
    uint32_t mode;
    int64_t modified_ns[IMAGE_COUNT];
    struct file_name names[IMAGE_COUNT];
};

enum file_change { FILE_WRITE, FILE_RESIZE, FILE_NAME };

/* A change of names affects the directories that lose and gain a name, and one that it removes. */
enum { DIRECTORY_SOURCE, DIRECTORY_TARGET, DIRECTORY_REMOVED, DIRECTORY_COUNT };

struct file_operation {
    enum file_change change;
    uint32_t inode;
    uint32_t directories[DIRECTORY_COUNT]; /* FILE_NAME; each may be INODE_NONE. */
    uint32_t replaced;                     /* FILE_NAME: the inode that loses the name. */
    uint32_t size;   /* The size of the written bytes, or of the name with its terminator. */
    uint64_t offset; /* The offset of a write, or the file's new size. */
    uint64_t number;
    int64_t time_ns;
    uint64_t follows; /* FILE_NAME: it depends on all changes of names up to this operation. */
    bool is_store;    /* It comes from a memory mapping, so no kill cuts it short. */
    bool is_due;      /* The sync that is being completed makes it durable. */
    uint32_t older, newer, next_in_queue;
};

struct open_file {
    uint32_t inode; /* INODE_NONE: closed. */
    bool is_append;
    bool is_for_write_back; /* See OPEN_FOR_WRITE_BACK. */
    bool has_error;         /* A sync of its inode has failed, which its own next sync reports. */
};

/* A sector of a failed sync. The durable image has its new bytes, but a power loss may bring these
 * back. */
struct undecided {
    struct files_place place; /* In sectors of the model. */
    uint8_t old[FILES_BLOCK];
};

struct files {
    struct inode *inodes; /* Those from `inode_count` on are empty, and keep their buffers. */
    uint32_t inode_count, inode_capacity;
    /* Operation 0 is the head of the circular journal. Free ones are linked by `newer`. */
    struct file_operation *operations;
    uint32_t operation_count, operation_capacity, free_operation;
    uint32_t journal_count;
    size_t used_bytes; /* What all inodes store, and the written bytes in the journal. */
    uint64_t last, durable_version, data_syncs;
    int64_t now_ns;
    uint64_t last_of_crash; /* The operations up to this one precede the last crash. */
    uint64_t pass; /* Numbers the passes over the journal, so that marks need no clearing. */
    uint32_t open_count, name_count;
    struct files_model model;
    bool is_full;
    bool uses_memory; /* A file in memory has been created since the last power loss. */
    bool is_storing;  /* See files_is_storing(). */
    uint32_t failing[FILES_CALL_COUNT]; /* The call of each kind that fails, from 1; 0: none. */
    uint32_t unreadable;                /* The inode with a lasting error, or INODE_NONE. */
    uint32_t free_bytes;                /* While the disk is full. */
    uint64_t full_size;                 /* The size of the full disk, if it counts blocks. */
    uint32_t kill_sector;               /* Of the planned FILES_TEAR_KILL, or 0. */
    uint32_t tear_count, undecided_count;
    struct files_tear tears[FILES_TEARS_MAX];
    struct undecided *undecided; /* nullptr until a sync fails. */
    const char *limit;           /* See files_take_limit(). */
    char lost[250];              /* See files_lost(). */
    uint64_t crash_count;
    struct lost_file *lost_files; /* A ring (lost_files.h); nullptr: they are not watched. */
    uint32_t lost_file_count;
    struct open_file open[FILES_OPEN_MAX]; /* File n is open[n - 1]; valid below `open_count`. */
    /* The current names, by directory and then text. It has room for all inodes, because a power loss
     * may bring back more than FILES_NAMES_MAX. */
    uint32_t *sorted;
};

/* ---- inodes.c ---- */

/* Like realloc(), but it does not return if there is no memory. */
void *files_reallocate(void *memory, size_t size);

/* Returns a free inode. Pointers to inodes become invalid. */
uint32_t inodes_find_free(struct files *f);
/* Makes a new inode a link to a file. */
void inodes_link(struct files *f, uint32_t link, uint32_t file);
/* Iterates over the inodes that hold a current name of a file. INODE_NONE is before the first one and
 * after the last one. */
uint32_t inodes_next_name(const struct files *f, uint32_t file, uint32_t previous);
/* Updates `stored` and `used_bytes`. It follows each change of the inode's contents. */
void inodes_count_stored(struct files *f, struct inode *n);
/* Drops a reference. */
void inodes_release(struct files *f, uint32_t inode);
/* Carries out an operation on one image. */
void inodes_apply(struct files *f, enum image image, const struct file_operation *operation,
                  const uint8_t *data);
/* Returns the position in `sorted` of the first name that is not less than this one. */
uint32_t inodes_search(const struct files *f, uint32_t parent, const char *text);
/* Gives the inodes of these queued changes of names their durable names again. */
void inodes_revert_names(struct files *f, uint32_t first_operation);
/* Removes all that is in memory, or below a directory without a name. REQUIRES: the journal is empty. */
void inodes_remove_lost(struct files *f);
/* Adds the current path of an inode. */
void inodes_add_path(const struct files *f, uint32_t inode, struct text *out);
/* Adds a current path of a file, which may be that of a link. */
void inodes_add_file(const struct files *f, uint32_t file, struct text *out);

/* ---- file_calls.c ---- */

/* Returns the file or directory, or INODE_NONE if there is no such path. */
uint32_t file_calls_find(const struct files *f, const char *path);

/* ---- file_space.c ---- */

bool space_allows_name(const struct files *f, bool is_directory);
/* Returns how many of these bytes find a block. Stores to a mapping always do. */
size_t space_fit_write(const struct files *f, uint32_t inode, uint64_t offset, size_t size);
/* Returns 0, or a negated errno after no change. REQUIRES: start < end <= FILES_SIZE_MAX. */
int space_reserve(struct files *f, uint32_t inode, uint64_t start, uint64_t end);
/* Ends the reservations after this size. */
void space_release(struct inode *n, uint64_t size);

/* True if the growth of this file's size is limited to `free_bytes`. */
static inline bool space_limits_size(const struct files *f, uint32_t inode) {
    return f->is_full && !f->model.counts_blocks && !f->inodes[inode].is_in_memory;
}

/* ---- bad_sectors.c ---- */

/* Precedes the change of the durable image by an operation, which belongs to a failed sync or not. */
void undecided_update(struct files *f, const struct file_operation *operation, bool has_failed);
/* Forgets the sectors of an inode from `first` to `last`. */
void undecided_drop(struct files *f, uint32_t inode, uint32_t first, uint32_t last);
/* Gives the sector its old bytes in both images. */
void undecided_revert(struct files *f, const struct undecided *u);
/* Adds words such as "wal bytes 512..1024". */
void undecided_describe(const struct files *f, const struct undecided *u, struct text *out);

/* ---- journal.c ---- */

/* Numbers the operation, records it, and applies it to the current image. Returns 0, or a negated
 * errno after no change. */
int journal_add(struct files *f, struct file_operation operation, const void *data);
/* Undoes the operations after the one with this number. */
void journal_undo(struct files *f, uint64_t last);
/* Undoes the newest operation, which is a write, except for its first `size` bytes. */
void journal_shorten(struct files *f, uint32_t size);

/* The inode with the contents that belong to this one's name. */
static inline uint32_t file_of(const struct files *f, uint32_t inode) {
    return f->inodes[inode].linked != INODE_NONE ? f->inodes[inode].linked : inode;
}

static inline bool holds_memory(const struct files *f, uint32_t directory) {
    return f->inodes[directory].is_memory_root || f->inodes[directory].is_in_memory;
}

static inline struct inode *queue_of(const struct files *f,
                                     const struct file_operation *operation) {
    return &f->inodes[operation->change == FILE_NAME ? INODE_NAMES : operation->inode];
}

/* True if no later change of a name may be durable without this operation. */
static inline bool precedes_names(const struct files *f, const struct file_operation *operation) {
    return operation->change == FILE_RESIZE && !f->model.has_strict_names;
}

/* True if a sync of this range covers an operation on its file. Like fdatasync(), it saves the size. */
static inline bool is_in_range(const struct file_operation *operation, struct files_range range) {
    if (operation->change == FILE_RESIZE) return true;
    return operation->offset / FILES_BLOCK < range.end &&
           (operation->offset + operation->size - 1) / FILES_BLOCK >= range.first;
}

static inline void mark_directories(struct files *f, const struct file_operation *name) {
    for (int i = 0; i < DIRECTORY_COUNT; i++)
        if (name->directories[i] != INODE_NONE) f->inodes[name->directories[i]].marked_in = f->pass;
}

static inline bool has_marked_directory(const struct files *f, const struct file_operation *name) {
    for (int i = 0; i < DIRECTORY_COUNT; i++)
        if (f->inodes[name->directories[i]].marked_in == f->pass) return true;
    return false;
}

/* Returns the negated errno. */
static inline int fail_at_limit(struct files *f, int error, const char *limit) {
    f->limit = limit;
    limit_note(limit);
    return -error;
}

static inline uint32_t sector_size(const struct files *f) {
    return f->model.has_large_sectors ? FILES_BLOCK : FILES_SECTOR;
}

static_assert(FILES_SIZE_MAX / FILES_SECTOR < UINT32_MAX, "32 bits number the sectors of a file");

/* The sectors that a write touches. */
static inline uint32_t first_sector(const struct files *f, const struct file_operation *write) {
    return (uint32_t)(write->offset / sector_size(f));
}
static inline uint32_t last_sector(const struct files *f, const struct file_operation *write) {
    return (uint32_t)((write->offset + write->size - 1) / sector_size(f));
}

#endif
