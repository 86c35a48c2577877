/* raft_disk.h - how the state of raft/ is kept in a struct disk, for node_raft.c and raft_files.c. */
#ifndef RAFT_DISK_H
#define RAFT_DISK_H

#include <string.h>

#include "raft/raft.h"
#include "raftsim/disk.h"

/* Raft's term and vote have a place of their own; what the core stores with them is in the words of
 * the node. */
enum { WORD_RECOVERING, WORD_DAMAGES };

/* The storage code of raft/storage_files.h, in raft_files.c. */
extern const struct node_format raft_files_format;

static inline struct raft_snapshot read_snapshot(const struct disk *disk) {
    const struct node_members *m = &disk->image.members;
    struct raft_snapshot s = {
        .index = disk->snapshot.index,
        .term = disk->snapshot.term,
        .state = disk->snapshot.state,
        .size = disk->image.size,
        .members = {.voters = m->voters, .outgoing = m->outgoing, .learners = m->learners},
    };
    memcpy(s.sessions, disk->image.extra, sizeof s.sessions);
    return s;
}

static inline struct node_members convert_members(const struct raft_members *m) {
    return (struct node_members){m->voters, m->outgoing, m->learners};
}

static inline void convert_image(const struct raft_snapshot *s, struct node_image *out) {
    out->size = s->size;
    out->members = convert_members(&s->members);
    memset(out->extra, 0, sizeof out->extra);
    memcpy(out->extra, s->sessions, sizeof s->sessions);
}

#endif
