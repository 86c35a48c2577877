/* test_storage_released.c - the disks in released/ open with all their content, and a server
 * continues on them. RELEASED is the path of that directory. */
#include <stddef.h>
#include <stdio.h>

#include "crc32c.h"
#include "storage_support.h"
#include "support.h"

static const struct shape {
    const char *name;
    raft_term term;
    raft_id vote;
    raft_index snapshot;
    const char *log; /* From index 1. */
} shapes[] = {
    {"new", 1, 0, 0, ""},
    {"one-segment", 3, 0, 0, "222333"},
    {"snapshot", 4, 3, 4, "22233333"},
    {"three-segments", 6, 2, 4, "222333445"},
    {"torn-tail", 6, 2, 4, "222333445"},
    {"restart-no-mark", 6, 2, 4, "222333445"},
    {"restart-one-mark", 6, 2, 4, "222333445"},
    {"kill-then-power-loss", 6, 2, 4, "222333445"},
};
enum { SHAPES = sizeof shapes / sizeof shapes[0] };

/* Each release has written every shape. */
enum release { FORMAT_1, FORMAT_2, RELEASES };
static const char *const commits[RELEASES] = {"2ea235f", "f0943179"};

static struct disk disk;
static struct node node;
static struct raft_storage storage;

static void open_disk(enum release release, const struct shape *shape) {
    static const char *const names[RAFT_STORAGE_FILES] = {"marks", "log.even", "log.odd"};
    struct raft_data files[RAFT_STORAGE_FILES];
    memset(&disk, 0, sizeof disk);
    for (uint32_t i = 0; i < RAFT_STORAGE_FILES; i++) {
        char path[4096];
        snprintf(path, sizeof path, "%s/%s/%s/%s", RELEASED, commits[release], shape->name,
                 names[i]);
        FILE *file = fopen(path, "rb");
        cr_assert_not_null(file, "%s", path);
        files[i] = (struct raft_data){disk.files[i], fread(disk.files[i], 1, FILE_SIZE, file)};
        cr_assert_eq(fclose(file), 0);
    }
    cr_assert_eq(raft_storage_load(&storage, files, &stored), RAFT_STORAGE_GOOD, "%s", shape->name);
}

static void start_node(void) {
    node_start(&node, (struct start){0});
    const struct raft_config config = node.raft.config;
    raft_init(&node.raft, &config, &stored.durable, &node.effects);
}

static void assert_shape(const struct shape *shape) {
    const struct raft_durable *d = &stored.durable;
    cr_assert(d->term == shape->term && d->vote == shape->vote, "%s", shape->name);
    cr_assert_eq(stored.newest.self, 1);
    cr_assert_eq(d->snapshot->index, shape->snapshot, "%s", shape->name);
    cr_assert_eq(d->snapshot->members.voters, ids("123"));
    if (shape->snapshot > 0) cr_assert_eq(d->snapshot->state, state_at(shape->snapshot));
    cr_assert(is_same_data(stored.contents.state, data_of(d->snapshot->state)));
    cr_assert_eq(shape->snapshot + d->entry_count, strlen(shape->log), "%s", shape->name);
    for (uint32_t i = 0; i < d->entry_count; i++) {
        raft_index index = shape->snapshot + 1 + i;
        raft_term term = (raft_term)(shape->log[index - 1] - '0');
        uint64_t command = command_at(index, term);
        cr_assert(d->entries[i].term == term && d->entries[i].command == command);
        cr_assert(is_same_data(stored.contents.commands[index % RAFT_LOG_MAX], data_of(command)));
    }
}

Test(storage_released, disks_open_and_take_more_writes) {
    for (uint32_t n = 0; n < RELEASES * SHAPES; n++) {
        const struct shape *shape = &shapes[n % SHAPES];
        open_disk(n / SHAPES, shape);
        assert_shape(shape);
        start_node();
        save_all(&disk, &storage, &node.raft);
        char log[16];
        raft_index last = (raft_index)snprintf(log, sizeof log, "%s7", shape->log);
        node_receive(&node, message_append(3, 7, log, last, last));
        save_all(&disk, &storage, &node.raft);
        cr_assert_eq(load_disk(&disk, &storage), RAFT_STORAGE_GOOD, "%s", shape->name);
        assert_shape(&(struct shape){shape->name, 7, 0, shape->snapshot, log});
    }
}

/* A crash may tear any write of the first start after an upgrade, and leave both formats. */
Test(storage_released, first_start_may_crash) {
    for (uint32_t n = 0; n < RELEASES * SHAPES; n++) {
        const struct shape *shape = &shapes[n % SHAPES];
        open_disk(n / SHAPES, shape);
        start_node();
        struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
        for (uint32_t i = 0, count = plan_save(&storage, &node.raft, writes); i < count; i++) {
            memset(disk.files[writes[i].file] + writes[i].offset, 0xa5, writes[i].size);
            cr_assert_eq(load_disk(&disk, &storage), RAFT_STORAGE_GOOD, "%s", shape->name);
            assert_shape(shape);
            put_write(&disk, &writes[i]);
            cr_assert_eq(load_disk(&disk, &storage), RAFT_STORAGE_GOOD, "%s", shape->name);
            assert_shape(shape);
        }
    }
}

/* Format 1 has no digests, but its last record must still agree with its mark. */
Test(storage_released, foreign_last_record_is_corruption) {
    enum { CHECKED = offsetof(struct raft_storage_header, segment) };
    const struct shape *shape = &shapes[2];
    open_disk(FORMAT_1, shape);
    uint8_t *record = disk.files[1] + FILE_SIZE - RAFT_SECTOR;
    while (memcmp(record, "raftlog1", 8) != 0) record -= RAFT_SECTOR;
    record[offsetof(struct raft_storage_header, term)] = 3;
    record[offsetof(struct raft_storage_header, vote)] = 0;
    uint32_t sum = raft_crc32c(0, record + CHECKED, sizeof(struct raft_storage_header) - CHECKED);
    for (uint32_t byte = 0; byte < 4; byte++) record[8 + byte] = (uint8_t)(sum >> 8 * byte);
    cr_assert_eq(load_disk(&disk, &storage), RAFT_STORAGE_DAMAGED);
    cr_assert(stored.durable.term == shape->term && stored.durable.vote == shape->vote);
}

/* Servers that were compiled with the header of 2ea235f allocate these. */
Test(storage_released, structures_keep_their_size) {
    cr_assert_eq(RAFT_STORAGE_WRITES_MAX, 3);
    cr_assert_eq(sizeof(struct raft_storage_header), 112);
    cr_assert_eq(offsetof(struct raft_storage, mark), 136);
    cr_assert_leq(sizeof(struct raft_storage), 144);
}
