/* test_storage.c - a node is saved again and again on a disk of sectors, which crashes and is
 * corrupted in every way that storage.h names. After a crash the node finds all that it has asked to
 * save before, or that and the save that was interrupted. After corruption it has term and vote, and
 * knows if it has lost entries. */
#include <criterion/criterion.h>
#include <string.h>

#include "crc32c.h"
#include "storage_support.h"
#include "support.h"

enum { PART = 512, PARTS = RAFT_SECTOR / PART, SAVES_MAX = 16 };
enum { BUFFER_SIZE = 4 * RAFT_SECTOR };

/* A save, its writes, and the disk before it. */
struct save {
    struct disk disk;
    struct raft raft;
    uint32_t count;
    struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
    uint8_t buffer[BUFFER_SIZE];
};

static struct save saves[SAVES_MAX];
static uint32_t save_count;
static struct node node;
static struct raft_storage storage;
static struct disk disk;

/* ---- what is saved ---- */

static void put_part(struct disk *d, const struct raft_storage_write *w, uint64_t offset,
                     uint64_t size) {
    memcpy(d->files[w->file] + w->offset + offset, (const uint8_t *)w->bytes + offset, size);
}

/* Saves the node, and keeps what was done. */
static void save_node(void) {
    cr_assert_lt(save_count, SAVES_MAX);
    struct save *s = &saves[save_count++];
    s->disk = disk;
    s->raft = node.raft;
    const struct raft_contents *contents = contents_of(&node.raft);
    cr_assert_leq(raft_storage_size(&storage, &node.raft, contents), sizeof s->buffer);
    s->count = raft_storage_save(&storage, &node.raft, contents, s->buffer, s->writes);
    cr_assert_geq(s->count, 2);
    for (uint32_t i = 0; i < s->count; i++) {
        cr_assert_leq(s->writes[i].offset + s->writes[i].size, FILE_SIZE);
        put_part(&disk, &s->writes[i], 0, s->writes[i].size);
    }
    node_save(&node);
}

static void receive_and_save(struct raft_message m) {
    node_receive(&node, m);
    save_node();
}

/* The history of a node with votes, commands, long ones, a snapshot, and entries that are replaced. */
static void write_history(void) {
    save_count = 0;
    storage = (struct raft_storage){0};
    memset(&disk, 0, sizeof disk);
    node_start(&node, (struct start){.term = 1});
    save_node();
    node_timeout(&node);
    save_node();
    receive_and_save(message_append(2, 3, "22233", 1, 5));
    struct raft_message commit = message_append(2, 3, "222333", 6, 6);
    commit.commit = 5;
    receive_and_save(commit);
    node_compact(&node, 4);
    save_node();
    receive_and_save(message_append(2, 3, "22233333", 7, 8));
    receive_and_save(message_vote(3, 4, 9, 3));
    receive_and_save(message_append(2, 5, "222333445", 7, 9));
    receive_and_save(message_append(2, 5, "2223334455", 10, 10));
    receive_and_save(message_vote(2, 6, 10, 5));
}

/* ---- crashes ---- */

enum { NOISE = 1 << PARTS };

/* Performs a write as a crash may leave it. Bit i of `sectors`: sector i was written. Of the last
 * of those, only the parts in `parts` were, or it holds noise. */
static void crash_write(struct disk *d, const struct raft_storage_write *w, uint32_t sectors,
                        uint32_t parts) {
    for (uint32_t i = 0; sectors >> i != 0; i++) {
        if (!(sectors >> i & 1)) continue;
        bool is_last = sectors >> i == 1;
        for (uint32_t part = 0; part < PARTS; part++)
            if (!is_last || parts >> part & 1)
                put_part(d, w, (uint64_t)i * RAFT_SECTOR + (uint64_t)part * PART, PART);
        if (is_last && parts == NOISE)
            memset(d->files[w->file] + w->offset + (size_t)i * RAFT_SECTOR, 0xa5, RAFT_SECTOR);
    }
}

/* The node starts from the disk, and a crash interrupts its first save, too. */
static void crash_again(const struct disk *d, const struct raft_storage *found,
                        const struct raft *expected) {
    static struct disk next;
    static uint8_t buffer[BUFFER_SIZE];
    static struct node other;
    struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
    struct raft_storage s = *found, ignored;
    raft_init(&other.raft, &expected->config, &stored.durable, &other.effects);
    uint32_t count = raft_storage_save(&s, &other.raft, contents_of(&other.raft), buffer, writes);
    cr_assert_eq(count, RAFT_STORAGE_WRITES_MAX);
    next = *d;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t all = (1U << writes[i].size / RAFT_SECTOR) - 1;
        crash_write(&next, &writes[i], all, NOISE);
        cr_assert_eq(load_disk(&next, &ignored), RAFT_STORAGE_GOOD);
        cr_assert(has_all(expected));
        crash_write(&next, &writes[i], all, NOISE - 1);
        cr_assert_eq(load_disk(&next, &ignored), RAFT_STORAGE_GOOD);
        cr_assert(has_all(expected));
    }
}

/* The save `s` is interrupted in its write `i`. */
static void crash_save(const struct save *s, uint32_t i) {
    static struct disk crashed;
    uint32_t sectors_end = 1U << s->writes[i].size / RAFT_SECTOR;
    for (uint32_t sectors = 0; sectors < sectors_end; sectors++) {
        for (uint32_t parts = 0; parts <= NOISE; parts++) {
            crashed = s->disk;
            for (uint32_t done = 0; done < i; done++)
                put_part(&crashed, &s->writes[done], 0, s->writes[done].size);
            crash_write(&crashed, &s->writes[i], sectors, parts);
            struct raft_storage found;
            cr_assert_eq(load_disk(&crashed, &found), RAFT_STORAGE_GOOD);
            bool is_new = has_all(&s->raft);
            cr_assert(is_new || has_all(&s[-1].raft));
            if (i > 0 && !s->writes[0].is_first) cr_assert(is_new, "the record is durable");
            if (parts % 16 == 0) crash_again(&crashed, &found, is_new ? &s->raft : &s[-1].raft);
        }
    }
}

Test(storage, crash_leaves_a_save_or_the_one_before) {
    write_history();
    for (uint32_t i = 1; i < save_count; i++)
        for (uint32_t write = 0; write < saves[i].count; write++) crash_save(&saves[i], write);
}

/* ---- corruption ---- */

/* All that was saved is found, or the node knows that its log was longer. */
static void check_corrupted(const struct disk *d, const struct raft *r, const char *what) {
    struct raft_storage found;
    enum raft_storage_state state = load_disk(d, &found);
    if (state == RAFT_STORAGE_GOOD) {
        cr_assert(has_all(r), "%s", what);
        return;
    }
    cr_assert_eq(state, RAFT_STORAGE_DAMAGED, "%s", what);
    cr_assert(has_vote(r), "%s", what);
    cr_assert_eq(stored.newest.last, r->last, "%s", what);
    cr_assert(stored.durable.snapshot == NULL ? stored.durable.entry_count == 0 : has_snapshot(r),
              "%s", what);
    cr_assert(has_entries(r, stored.durable.entry_count), "%s", what);
}

/* The last record is read from its mark, if it fits in there. */
Test(storage, corrupted_last_record_is_repaired) {
    write_history();
    const struct save *last = &saves[save_count - 1];
    cr_assert_eq(last->writes[0].size, RAFT_SECTOR);
    memset(disk.files[last->writes[0].file] + last->writes[0].offset, 0, RAFT_SECTOR);
    struct raft_storage found;
    cr_assert_eq(load_disk(&disk, &found), RAFT_STORAGE_GOOD);
    cr_assert(has_all(&node.raft));
}

/* Format 2 has the same bytes on any machine. test_storage_released.c reads format 1. */
Test(storage, format_stays) {
    write_history();
    cr_assert_eq(raft_crc32c(0, &disk, sizeof disk), 0x478a84df, "%x",
                 raft_crc32c(0, &disk, sizeof disk));
}

static void set_byte_of_marks(size_t offset, uint8_t value) {
    for (uint32_t i = 0; i < 2; i++) {
        uint8_t *mark = disk.files[0] + i * RAFT_SECTOR;
        mark[offset] = value;
        enum { CHECKED = offsetof(struct raft_storage_header, segment) };
        uint32_t sum = raft_crc32c(0, mark + CHECKED, sizeof(struct raft_storage_header) - CHECKED);
        for (uint32_t byte = 0; byte < 4; byte++) /* Combined with the digest. */
            mark[8 + byte] = (uint8_t)(sum >> 8 * byte) ^ mark[12 + byte];
    }
}

/* Without a readable mark nobody knows the last vote. A disk of another format, or of a server with
 * other limits, is distinguished from a corrupted one. */
Test(storage, unusable_disk_is_refused) {
    write_history();
    struct raft_storage found;
    set_byte_of_marks(offsetof(struct raft_storage_header, sessions_max), RAFT_SESSIONS_MAX + 1);
    cr_assert_eq(load_disk(&disk, &found), RAFT_STORAGE_UNFIT, "other sessions");
    set_byte_of_marks(offsetof(struct raft_storage_header, sessions_max), RAFT_SESSIONS_MAX);
    cr_assert_eq(load_disk(&disk, &found), RAFT_STORAGE_GOOD);
    set_byte_of_marks(offsetof(struct raft_storage_header, entry_count) + 1, 0xff);
    cr_assert_eq(load_disk(&disk, &found), RAFT_STORAGE_UNFIT, "a longer log");
    write_history();
    struct disk whole = disk;
    for (uint32_t mark = 0; mark < 2; mark++) disk.files[0][mark * RAFT_SECTOR + 7]++;
    cr_assert_eq(load_disk(&disk, &found), RAFT_STORAGE_UNFIT, "format 3");
    for (uint32_t mark = 0; mark < 2; mark++) disk.files[0][mark * RAFT_SECTOR]++;
    cr_assert_eq(load_disk(&disk, &found), RAFT_STORAGE_LOST);
    struct raft_data files[RAFT_STORAGE_FILES] = {{whole.files[0], FILE_SIZE}};
    cr_assert_eq(raft_storage_load(&found, files, &stored), RAFT_STORAGE_DAMAGED, "no segment");
    for (uint32_t i = 1; i < RAFT_STORAGE_FILES; i++)
        files[i] = (struct raft_data){whole.files[i], (uint64_t)RAFT_SEGMENT_MAX + 1};
    cr_assert_eq(raft_storage_load(&found, files, &stored), RAFT_STORAGE_UNFIT, "too long");
}

/* After each save, each sector in turn has zeros, noise, or the content that any sector of the disk
 * has or had: a lost write, and an old or foreign record in the wrong place. */
Test(storage, wrong_sector_is_noticed_or_harmless) {
    write_history();
    static struct disk corrupted;
    for (uint32_t i = 0; i < save_count; i++) {
        struct disk *now = i + 1 < save_count ? &saves[i + 1].disk : &disk;
        corrupted = *now;
        for (uint32_t at = 0; at < RAFT_STORAGE_FILES * FILE_SECTORS; at++) {
            uint8_t *sector = sector_at(&corrupted, at);
            memset(sector, 0, RAFT_SECTOR);
            check_corrupted(&corrupted, &saves[i].raft, "zeros");
            memset(sector, 0xa5, RAFT_SECTOR);
            check_corrupted(&corrupted, &saves[i].raft, "noise");
            for (uint32_t from = 0; from <= i + 1; from++) {
                struct disk *old = from < save_count ? &saves[from].disk : &disk;
                for (uint32_t other = 0; other < RAFT_STORAGE_FILES * FILE_SECTORS; other++) {
                    memcpy(sector, sector_at(old, other), RAFT_SECTOR);
                    check_corrupted(&corrupted, &saves[i].raft, "another sector");
                }
            }
            memcpy(sector, sector_at(now, at), RAFT_SECTOR);
        }
    }
}

/* The first sector of each write of each save lands in each wrong place, and not in its own. Only a
 * mark that lands on its own record goes unnoticed: both copies of the last save are gone. */
Test(storage, misdirected_write_is_noticed_or_harmless) {
    write_history();
    static struct disk corrupted;
    for (uint32_t i = 1; i < save_count; i++)
        for (uint32_t lost = 0; lost < saves[i].count; lost++)
            for (uint32_t at = 0; at < RAFT_STORAGE_FILES * FILE_SECTORS; at++) {
                corrupted = saves[i].disk;
                for (uint32_t write = 0; write < saves[i].count; write++) {
                    const struct raft_storage_write *w = &saves[i].writes[write];
                    uint64_t from = write == lost ? RAFT_SECTOR : 0;
                    put_part(&corrupted, w, from, w->size - from);
                    if (write == lost) memcpy(sector_at(&corrupted, at), w->bytes, RAFT_SECTOR);
                }
                const struct raft_storage_write *record = &saves[i].writes[0];
                uint64_t start = record->file * FILE_SECTORS + record->offset / RAFT_SECTOR;
                bool hits_record = at > start && at < start + record->size / RAFT_SECTOR;
                if (lost == 0 || !hits_record)
                    check_corrupted(&corrupted, &saves[i].raft, "misdirected");
            }
}

static bool is_empty(const uint8_t *sector) {
    return *sector == 0 && memcmp(sector, sector + 1, RAFT_SECTOR - 1) == 0;
}

/* Each bit of the first part of a sector is flipped, where the headers are, and one bit of each byte
 * after it. */
Test(storage, flipped_bit_is_noticed_or_harmless) {
    write_history();
    for (size_t i = 0; i < sizeof disk; i++) {
        uint8_t *byte = (uint8_t *)&disk + i;
        if (i % RAFT_SECTOR == 0 && is_empty(byte)) i += RAFT_SECTOR - 1;
        for (uint32_t bit = i % RAFT_SECTOR < PART ? 0 : 7; bit < 8; bit++) {
            uint8_t mask = (uint8_t)(1 << (bit + i) % 8);
            *byte ^= mask;
            check_corrupted(&disk, &node.raft, "a flipped bit");
            *byte ^= mask;
        }
    }
}
