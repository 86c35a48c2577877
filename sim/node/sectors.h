/* sectors.h - with disk=sectors: the bytes on the disk of a node, which the log format of the node
 * writes and reads.
 *
 *     struct disk -- write --> [mark][mark][record][record]... -- read --> struct disk
 *                               a crash interrupts the last write,
 *                               and single sectors are damaged
 *
 * Each write that becomes durable goes through the format. After a crash, and after damage, the
 * disk holds what the format finds in the sectors, and the node starts from that.
 *
 * Each write to a file is followed by a sync of that file, unless the process is killed between the
 * two. The write then stays visible, but a power loss takes it back until the file is synced. */
#ifndef SECTORS_H
#define SECTORS_H

#include "raftsim/disk.h"

enum {
    SECTOR_SIZE = 512, /* Bytes. */
    SECTOR_BITS = SECTOR_SIZE * 8,
    SECTORS_FILES = 3,       /* Marks, and two files for the log, which take turns. */
    SECTORS_MAX = 128,       /* The sectors of a file. */
    SECTORS_START_WRITES = 3 /* A start writes its log and both marks. */
};

struct sectors {
    uint64_t end[32];              /* The format keeps here where its next write goes. */
    uint32_t log;                  /* The file that the log is in: 1 or 2. */
    uint32_t torn;                 /* Bit i: the next write loses its sector i. */
    uint32_t count[SECTORS_FILES]; /* Sectors that were ever written. */
    uint32_t kill_in;              /* The process is killed in this write from now; 0: in none. */
    bool is_unsynced[SECTORS_FILES];
    bool is_corrupt;   /* A sector was damaged since the last write. */
    bool is_ambiguous; /* One of these is a mark, or holds data from another place. */
    bool is_torn;      /* The last write lost a sector. */
    uint32_t newest;   /* Where the last write to a log file began, in sectors from its start. */
    uint8_t files[SECTORS_FILES][SECTORS_MAX][SECTOR_SIZE];
    uint8_t synced[SECTORS_FILES][SECTORS_MAX][SECTOR_SIZE]; /* Valid if is_unsynced. */
};

/* How a node stores its disk. */
struct node_format {
    /* Writes what has changed: the log from `from` on (0: it has not), and all else that the disk
     * holds. The first write after a start or a read has the whole log in any case. */
    void (*write)(struct sectors *s, node_id self, const struct disk *disk, uint64_t from);
    /* Sets the durable state of the disk. False: too little can be read for the node to start. */
    bool (*read)(struct sectors *s, struct disk *disk);
    /* Fills `sector` with the start of the last record that was read, as the same node of another
     * Raft group wrote it: with the same log, but an earlier term and no vote. */
    void (*forge)(const struct sectors *s, node_id self, const struct disk *disk, uint8_t *sector);
};

void sectors_clear(struct sectors *s);
/* Writes whole sectors. False: the crash comes in this write, and what follows is never written. */
bool sectors_write(struct sectors *s, uint32_t file, uint64_t offset, uint64_t size,
                   const void *bytes);
/* The writes that were not synced are lost. */
void sectors_lose_power(struct sectors *s);
/* The number of sectors. They are counted from 1: the marks, then the file of the log, then the
 * other one. */
uint32_t sectors_count(const struct sectors *s);
/* The number of the sector at which the last write to the log began. */
uint32_t sectors_newest(const struct sectors *s);
/* The sector holds what belongs into the sector `from`, or has a flipped bit, counted from 1, or
 * cannot be read, if both are 0. REQUIRES: there are such sectors. */
void sectors_damage(struct sectors *s, uint32_t number, uint32_t from, uint32_t bit);
/* The sector gets these SECTOR_SIZE bytes. REQUIRES: there is such a sector. */
void sectors_replace(struct sectors *s, uint32_t number, const uint8_t *bytes);

#endif
