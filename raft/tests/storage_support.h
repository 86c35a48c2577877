/* storage_support.h - shared by the tests of storage.h: a disk in memory, the data that handles
 * stand for, and comparisons of a node with what was loaded. */
#ifndef RAFT_TESTS_STORAGE_SUPPORT_H
#define RAFT_TESTS_STORAGE_SUPPORT_H

#include <criterion/criterion.h>
#include <string.h>

#include "storage.h"

enum { FILE_SECTORS = 10, FILE_SIZE = FILE_SECTORS * RAFT_SECTOR };

struct disk {
    uint8_t files[RAFT_STORAGE_FILES][FILE_SIZE];
};

/* The sectors of all files, in one row. */
static inline uint8_t *sector_at(struct disk *d, uint32_t at) {
    return (uint8_t *)d + (size_t)at * RAFT_SECTOR;
}

/* ---- what is saved ---- */

/* The bytes that a handle stands for: the long ones take two sectors. */
static inline struct raft_data data_of(uint64_t handle) {
    static uint8_t bytes[2 * RAFT_SECTOR];
    if (bytes[1] == 0)
        for (uint32_t i = 0; i < sizeof bytes; i++) bytes[i] = (uint8_t)(i * 7 + i / 251);
    return (struct raft_data){bytes + handle % 100, handle % 5 == 0 ? 5000 : handle % 50};
}

static inline const struct raft_contents *contents_of(const struct raft *r) {
    static struct raft_contents contents;
    contents.state = data_of(r->snapshot.state);
    for (raft_index i = r->snapshot.index + 1; i <= r->last; i++)
        contents.commands[i % RAFT_LOG_MAX] = data_of(raft_entry_at(r, i)->command);
    return &contents;
}

/* ---- what is found ---- */

static struct raft_stored stored;

static inline enum raft_storage_state load_disk(const struct disk *d, struct raft_storage *s) {
    struct raft_data files[RAFT_STORAGE_FILES];
    for (uint32_t i = 0; i < RAFT_STORAGE_FILES; i++)
        files[i] = (struct raft_data){d->files[i], FILE_SIZE};
    return raft_storage_load(s, files, &stored);
}

static inline bool is_same_data(struct raft_data a, struct raft_data b) {
    return a.size == b.size && memcmp(a.start, b.start, a.size) == 0;
}

/* The first `count` entries of the log are there, with what they stand for. */
static inline bool has_entries(const struct raft *r, uint32_t count) {
    if (count > r->last - r->snapshot.index) return false;
    for (uint32_t i = 0; i < count; i++) {
        raft_index index = r->snapshot.index + 1 + i;
        const struct raft_entry *entry = raft_entry_at(r, index);
        if (memcmp(&stored.entries[i], entry, sizeof *entry) != 0) return false;
        if (!is_same_data(stored.contents.commands[index % RAFT_LOG_MAX], data_of(entry->command)))
            return false;
    }
    return true;
}

static inline bool has_snapshot(const struct raft *r) {
    return stored.durable.snapshot != NULL &&
           memcmp(stored.durable.snapshot, &r->snapshot, sizeof r->snapshot) == 0 &&
           is_same_data(stored.contents.state, data_of(r->snapshot.state));
}

static inline bool has_vote(const struct raft *r) {
    return stored.durable.term == r->term && stored.durable.vote == r->vote;
}

static inline bool has_all(const struct raft *r) {
    return has_vote(r) && has_snapshot(r) &&
           stored.durable.entry_count == r->last - r->snapshot.index &&
           has_entries(r, stored.durable.entry_count);
}

/* ---- complete saves ---- */

/* Performs a write as a server does, which empties the file of a new segment first. */
static inline void put_write(struct disk *d, const struct raft_storage_write *w) {
    if (w->is_first) memset(d->files[w->file], 0, FILE_SIZE);
    memcpy(d->files[w->file] + w->offset, w->bytes, w->size);
}

/* The writes borrow their bytes until the next call. */
static inline uint32_t plan_save(struct raft_storage *s, const struct raft *r,
                                 struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX]) {
    static uint8_t buffer[FILE_SIZE];
    cr_assert_leq(raft_storage_size(s, r, contents_of(r)), sizeof buffer);
    uint32_t count = raft_storage_save(s, r, contents_of(r), buffer, writes);
    if (count > 0) cr_assert_leq(writes[0].offset + writes[0].size, FILE_SIZE);
    return count;
}

static inline void save_all(struct disk *d, struct raft_storage *s, const struct raft *r) {
    struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
    for (uint32_t i = 0, count = plan_save(s, r, writes); i < count; i++) put_write(d, &writes[i]);
}

#endif
