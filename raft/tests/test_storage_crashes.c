/* test_storage_crashes.c - a single server is killed and loses power, in any order and in any write,
 * including those of its starts. A kill leaves the write visible but unsynced. A power loss leaves
 * each unsynced sector old, new or unreadable. A sync covers only its own write, which is the least
 * that storage.h asks for. */
#include "random_events.h"
#include "storage_support.h"
#include "support.h"

#ifndef SEEDS
#define SEEDS 1500
#endif
enum { ENTRIES_MAX = 3 }; /* More might not fit in a file. */
enum { STARTS = 16, SECTORS = RAFT_STORAGE_FILES * FILE_SECTORS };

static struct disk visible, durable;
static bool is_unsynced[SECTORS];
static struct node node;
static struct raft_storage storage;
static struct raft acknowledged;
static uint64_t random_state;

static bool one_in(uint64_t bound) { return roll(&random_state, bound) == 0; }

/* ---- the disk ---- */

static void set_unsynced(const struct raft_storage_write *w, bool value) {
    uint64_t from = w->offset / RAFT_SECTOR;
    uint64_t to = w->is_first ? FILE_SECTORS : from + w->size / RAFT_SECTOR;
    for (uint64_t i = from; i < to; i++) is_unsynced[(size_t)w->file * FILE_SECTORS + i] = value;
}

/* Sectors below `fragile_from` stay readable. */
static void lose_power(uint32_t fragile_from) {
    for (uint32_t at = 0; at < SECTORS; at++) {
        if (!is_unsynced[at]) continue;
        if (at >= fragile_from && one_in(3)) memset(sector_at(&visible, at), 0xa5, RAFT_SECTOR);
        else if (one_in(2)) memcpy(sector_at(&visible, at), sector_at(&durable, at), RAFT_SECTOR);
        memcpy(sector_at(&durable, at), sector_at(&visible, at), RAFT_SECTOR);
        is_unsynced[at] = false;
    }
}

static void corrupt_sector(void) {
    uint32_t at = (uint32_t)(roll(&random_state, RAFT_STORAGE_FILES) * FILE_SECTORS);
    at += (uint32_t)roll(&random_state, at == 0 ? 2 : 5);
    memset(sector_at(&visible, at), 0x5a, RAFT_SECTOR);
    memset(sector_at(&durable, at), 0x5a, RAFT_SECTOR);
}

/* ---- the server ---- */

/* False: the server is killed in one of the writes. */
static bool save_or_die(uint64_t kill_one_in) {
    struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
    for (uint32_t i = 0, count = plan_save(&storage, &node.raft, writes); i < count; i++) {
        put_write(&visible, &writes[i]);
        bool is_killed = one_in(kill_one_in);
        set_unsynced(&writes[i], is_killed);
        if (is_killed) return false;
        put_write(&durable, &writes[i]);
    }
    acknowledged = node.raft;
    node_save(&node);
    return true;
}

/* Terms and the log only grow, because the server is the only voter. */
static void serve(void) {
    for (uint32_t saves = 0; saves < 4; saves++) {
        const struct raft *r = &node.raft;
        if (r->recovering || r->last - r->snapshot.index > ENTRIES_MAX) return;
        if (r->role != RAFT_LEADER) node_timeout(&node);
        else if (r->commit > r->snapshot.index + roll(&random_state, 2))
            node_compact(&node, r->commit);
        else node_propose(&node, 5 * r->last + 1 + roll(&random_state, 4));
        if (!save_or_die(6)) return;
    }
}

static void begin_server(uint64_t seed) {
    random_state = seed;
    memset(&durable, 0, sizeof durable);
    memset(is_unsynced, 0, sizeof is_unsynced);
    storage = (struct raft_storage){0};
    node_start(&node, (struct start){.voter_count = 1});
    save_all(&durable, &storage, &node.raft);
    visible = durable;
    acknowledged = node.raft;
    serve();
}

static void start_server(void) {
    static const struct raft_snapshot first = {.members.voters = 2};
    if (stored.durable.snapshot == NULL) stored.durable.snapshot = &first;
    raft_init(&node.raft, &acknowledged.config, &stored.durable, &node.effects);
    if (save_or_die(2)) serve();
}

static bool has_acknowledged_vote(void) {
    if (stored.durable.term != acknowledged.term) return stored.durable.term > acknowledged.term;
    return acknowledged.vote == 0 || stored.durable.vote == acknowledged.vote;
}

static bool has_acknowledged_log(void) {
    raft_index base = stored.snapshot.index;
    if (base + stored.durable.entry_count < acknowledged.last) return false;
    for (raft_index i = base + 1; i <= acknowledged.last; i++)
        if (i > acknowledged.snapshot.index &&
            memcmp(&stored.entries[i - base - 1], raft_entry_at(&acknowledged, i),
                   sizeof stored.entries[0]) != 0)
            return false;
    return true;
}

Test(storage_crashes, nothing_acknowledged_is_lost) {
    uint64_t entries = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
        begin_server((uint64_t)seed);
        for (uint32_t start = 0; start < STARTS; start++) {
            if (one_in(3)) lose_power(0);
            cr_assert_eq(load_disk(&visible, &storage), RAFT_STORAGE_GOOD, "seed %d", seed);
            cr_assert(has_acknowledged_vote() && has_acknowledged_log(), "seed %d", seed);
            start_server();
        }
        entries += acknowledged.last;
    }
    cr_assert_gt(entries, SEEDS, "the servers made progress");
}

/* With one corrupt sector among the crashes, entries may be lost, but never silently. Power losses
 * leave the marks readable here, since a torn mark and its corrupt record are two faults. */
Test(storage_crashes, corruption_among_crashes_is_noticed) {
    uint32_t noticed = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
        begin_server((uint64_t)seed);
        uint64_t corrupt_at = roll(&random_state, STARTS / 2);
        for (uint32_t start = 0; start < STARTS; start++) {
            if (one_in(3)) lose_power(FILE_SECTORS);
            if (start == corrupt_at) corrupt_sector();
            enum raft_storage_state state = load_disk(&visible, &storage);
            cr_assert(state == RAFT_STORAGE_GOOD || state == RAFT_STORAGE_DAMAGED, "seed %d", seed);
            bool is_noticed = state == RAFT_STORAGE_DAMAGED || stored.durable.damages > 0;
            cr_assert(has_acknowledged_vote(), "seed %d", seed);
            cr_assert(is_noticed || has_acknowledged_log(), "seed %d", seed);
            noticed += state == RAFT_STORAGE_DAMAGED;
            start_server();
        }
    }
    cr_assert_gt(noticed, SEEDS / 20);
}
