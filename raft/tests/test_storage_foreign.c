/* test_storage_foreign.c - sectors of another disk land on this one: those of another node, and those
 * of the same node id in another Raft group. Nothing foreign is loaded, and term and vote never go
 * back. */
#include "storage_support.h"
#include "support.h"

enum { SAVES = 8, SECTORS = RAFT_STORAGE_FILES * FILE_SECTORS };

/* How a history differs from the others. */
struct variant {
    raft_id self;
    raft_term shift;   /* Added to all terms. */
    uint64_t commands; /* Added to all commands, which changes the sizes of records. */
};

/* The disk and the node after each save. */
struct history {
    struct disk disks[SAVES];
    struct raft rafts[SAVES];
    struct raft_storage storage;
    uint32_t count;
};

static struct history own, other;
static struct node node;

static void save_node(struct history *h) {
    cr_assert_lt(h->count, SAVES);
    if (h->count > 0) h->disks[h->count] = h->disks[h->count - 1];
    save_all(&h->disks[h->count], &h->storage, &node.raft);
    h->rafts[h->count++] = node.raft;
    node_save(&node);
}

static void append_entry(struct history *h, const struct variant *v, raft_index index) {
    struct raft_message m = message_append(3, 2, "2222", index, index);
    m.term += v->shift;
    m.commit = index;
    m.entries[0].command += v->commands;
    node_receive(&node, m);
    cr_assert_eq(node.raft.last, index);
    save_node(h);
}

/* The first record is the same in all groups, since it holds only the first configuration. */
static void make_history(struct history *h, struct variant v) {
    memset(h, 0, sizeof *h);
    node_start(&node, (struct start){.config.self = v.self});
    save_node(h);
    node_receive(&node, message_vote(3, 2 + v.shift, 0, 0));
    save_node(h);
    append_entry(h, &v, 1);
    append_entry(h, &v, 2);
    node_compact(&node, 1);
    save_node(h);
    append_entry(h, &v, 3);
    node_compact(&node, 3);
    save_node(h);
    node_receive(&node, message_vote(3, 3 + v.shift, 3, 2));
    save_node(h);
}

/* `is_exact`: the other disk has no later term that could be mistaken for this one's. */
static enum raft_storage_state check_disk(const struct disk *d, const struct raft *r,
                                          bool is_exact) {
    struct raft_storage found;
    enum raft_storage_state state = load_disk(d, &found);
    cr_assert_eq(stored.newest.self, r->config.self);
    if (state == RAFT_STORAGE_GOOD) {
        cr_assert(has_all(r));
        return state;
    }
    cr_assert_eq(state, RAFT_STORAGE_DAMAGED);
    cr_assert(has_vote(r) || (!is_exact && stored.durable.term > r->term));
    cr_assert(stored.durable.snapshot == NULL ? stored.durable.entry_count == 0 : has_snapshot(r));
    cr_assert(has_entries(r, stored.durable.entry_count));
    return state;
}

static bool is_empty(const uint8_t *sector) {
    return *sector == 0 && memcmp(sector, sector + 1, RAFT_SECTOR - 1) == 0;
}

/* From the save `first` on, each sector gets each sector that the other disk ever had, and each
 * segment file is replaced as a whole. */
static void check_all_places(uint32_t first, bool is_exact) {
    static struct disk mixed;
    uint32_t noticed = 0;
    for (uint32_t i = first; i < SAVES; i++) {
        mixed = own.disks[i];
        for (uint32_t j = 0; j < SAVES; j++) {
            for (uint32_t from = 0; from < SECTORS; from++) {
                if (is_empty(sector_at(&other.disks[j], from))) continue;
                for (uint32_t at = 0; at < SECTORS; at++) {
                    memcpy(sector_at(&mixed, at), sector_at(&other.disks[j], from), RAFT_SECTOR);
                    noticed += check_disk(&mixed, &own.rafts[i], is_exact) == RAFT_STORAGE_DAMAGED;
                    memcpy(sector_at(&mixed, at), sector_at(&own.disks[i], at), RAFT_SECTOR);
                }
            }
            for (uint32_t file = 1; file < RAFT_STORAGE_FILES; file++) {
                memcpy(mixed.files[file], other.disks[j].files[file], FILE_SIZE);
                check_disk(&mixed, &own.rafts[i], is_exact);
                memcpy(mixed.files[file], own.disks[i].files[file], FILE_SIZE);
            }
        }
    }
    cr_assert_gt(noticed, 0);
}

Test(storage_foreign, another_node) {
    make_history(&own, (struct variant){.self = 1, .shift = 2});
    for (raft_term shift = 0; shift <= 4; shift += 2) {
        make_history(&other, (struct variant){.self = 2, .shift = shift});
        check_all_places(0, true);
    }
}

Test(storage_foreign, another_group_in_earlier_terms) {
    make_history(&own, (struct variant){.self = 1, .shift = 5});
    for (uint64_t commands = 0; commands < 5; commands++) {
        make_history(&other, (struct variant){.self = 1, .commands = commands});
        check_all_places(1, true);
    }
}

Test(storage_foreign, another_group_in_later_terms) {
    make_history(&own, (struct variant){.self = 1});
    make_history(&other, (struct variant){.self = 1, .shift = 5});
    check_all_places(1, false);
}

/* The headers of the two groups have the same numbers, and differ only in their digests. */
Test(storage_foreign, another_group_with_other_commands) {
    for (uint64_t commands = 0; commands < 5; commands++) {
        make_history(&own, (struct variant){.self = 1, .commands = commands});
        make_history(&other, (struct variant){.self = 1, .commands = 50});
        check_all_places(2, false);
    }
}

/* Returns the state of a disk with one vote, whose record is replaced by that of another group. */
static enum raft_storage_state swap_votes(struct raft_message mine, struct raft_message theirs) {
    struct history *histories[] = {&own, &other};
    for (uint32_t i = 0; i < 2; i++) {
        memset(histories[i], 0, sizeof own);
        node_start(&node, (struct start){0});
        save_node(histories[i]);
        node_receive(&node, i == 0 ? mine : theirs);
        save_node(histories[i]);
    }
    memcpy(own.disks[1].files[2], other.disks[1].files[2], FILE_SIZE);
    return load_disk(&own.disks[1], &own.storage);
}

/* Each of these disks is also that of the other group with a foreign mark. */
Test(storage_foreign, record_and_mark_disagree) {
    const struct raft_message early = message_vote(3, 4, 0, 0), late = message_vote(2, 9, 0, 0);
    cr_assert_eq(swap_votes(late, early), RAFT_STORAGE_DAMAGED);
    cr_assert(stored.durable.term == 9 && stored.durable.vote == 2);
    cr_assert_eq(swap_votes(early, late), RAFT_STORAGE_DAMAGED);
    cr_assert(stored.durable.term == 9 && stored.durable.vote == 2);
    cr_assert_eq(swap_votes(late, message_vote(3, 9, 0, 0)), RAFT_STORAGE_LOST);
}

/* A start writes segment 2 and crashes. The next start writes it again with a later vote, but that
 * write is lost, and the first attempt stays in its place. */
Test(storage_foreign, stale_attempt_at_a_segment) {
    static struct disk disk, attempt;
    struct raft_storage storage = {0};
    node_start(&node, (struct start){0});
    save_all(&disk, &storage, &node.raft);
    attempt = disk;
    cr_assert_eq(load_disk(&attempt, &storage), RAFT_STORAGE_GOOD);
    save_all(&attempt, &storage, &node.raft);
    cr_assert_eq(load_disk(&disk, &storage), RAFT_STORAGE_GOOD);
    node_receive(&node, message_vote(2, 9, 0, 0));
    save_all(&disk, &storage, &node.raft);
    memcpy(disk.files[1], attempt.files[1], FILE_SIZE);
    cr_assert_eq(check_disk(&disk, &node.raft, true), RAFT_STORAGE_DAMAGED);
}

/* A foreign mark names a later segment, and the start that reports it loses power in its first write.
 * The last vote is only in this node's own segment, so that write must go to the other file. */
Test(storage_foreign, start_after_a_foreign_mark_keeps_the_vote) {
    static struct disk disk;
    make_history(&other, (struct variant){.self = 1});
    for (uint32_t segments = 0; segments < 2; segments++) {
        struct raft_storage storage = {0};
        node_start(&node, (struct start){0});
        save_all(&disk, &storage, &node.raft);
        node_receive(&node, message_vote(2, 9, 0, 0));
        save_all(&disk, &storage, &node.raft);
        memcpy(disk.files[0], other.disks[4 + 2 * segments].files[0], RAFT_SECTOR);
        cr_assert_eq(check_disk(&disk, &node.raft, true), RAFT_STORAGE_DAMAGED);
        load_disk(&disk, &storage);
        struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
        plan_save(&storage, &node.raft, writes);
        memset(disk.files[writes[0].file], 0, FILE_SIZE);
        cr_assert_eq(check_disk(&disk, &node.raft, true), RAFT_STORAGE_DAMAGED);
    }
}
