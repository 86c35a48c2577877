/* fuzz_storage.c - libFuzzer over the reader of storage.h: any two marks, and any segment behind
 * them. What is read can be saved again, and is then read as the same.
 *
 * Checksums count as right, since no change of an input would get past them, and sectors are as
 * small as a header allows. */
#define RAFT_CRC32C_H
#define raft_crc32c(sum, bytes, size) ((void)(sum), (void)(bytes), (void)(size), 0U)
#define RAFT_SECTOR 128
#include "raft/storage.c" /* NOLINT(bugprone-suspicious-include): another one than in the library. */

#include <stdlib.h>

#include "fuzz.h"

constexpr int MARKS_SIZE = 2 * RAFT_SECTOR;

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    (void)argc;
    (void)argv;
    return 0;
}

static void check(bool is_right) {
    if (!is_right) abort();
}

static bool is_same_data(const struct raft_data *a, const struct raft_data *b) {
    return a->size == b->size && (a->size == 0 || memcmp(a->start, b->start, a->size) == 0);
}

static void check_same(const struct raft_stored *a, const struct raft_stored *b) {
    uint32_t count = a->durable.entry_count;
    check(b->durable.entry_count == count);
    check(b->durable.term == a->durable.term && b->durable.vote == a->durable.vote);
    check(memcmp(&a->snapshot, &b->snapshot, sizeof a->snapshot) == 0);
    check(memcmp(a->entries, b->entries, count * sizeof a->entries[0]) == 0);
    check(is_same_data(&a->contents.state, &b->contents.state));
    for (raft_index i = a->snapshot.index + 1; i <= a->snapshot.index + count; i++)
        check(is_same_data(&a->contents.commands[i % RAFT_LOG_MAX],
                           &b->contents.commands[i % RAFT_LOG_MAX]));
}

/* Saves what was read on another disk, as a server does when it starts, and reads it there. */
static void save_again(const struct raft_stored *found) {
    static struct raft raft;
    static struct raft_effects effects;
    static struct raft_stored again;
    struct raft_config config = {
        .self = 1, .batch_max = 1, .patience = 1, .window = 1, .chunk_max = 1};
    raft_init(&raft, &config, &found->durable, &effects);
    struct raft_storage storage = {0};
    struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
    uint64_t size = raft_storage_size(&storage, &raft, &found->contents);
    uint8_t *buffer = malloc(size), marks[MARKS_SIZE];
    check(buffer != nullptr);
    check(raft_storage_save(&storage, &raft, &found->contents, buffer, writes) == 3);
    for (int i = 1; i <= 2; i++) memcpy(marks + writes[i].offset, writes[i].bytes, writes[i].size);
    struct raft_data files[] = {{marks, sizeof marks}, {buffer, size}, {buffer, size}};
    check(raft_storage_load(&storage, files, &again) == RAFT_STORAGE_GOOD);
    check_same(found, &again);
    free(buffer);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static struct raft_stored stored;
    struct raft_storage storage;
    struct raft_data marks = {data, size < MARKS_SIZE ? size : MARKS_SIZE};
    struct raft_data segment = {data + marks.size, size - marks.size};
    struct raft_data files[] = {marks, segment, segment};
    enum raft_storage_state state = raft_storage_load(&storage, files, &stored);
    if (state != RAFT_STORAGE_GOOD && state != RAFT_STORAGE_DAMAGED) return 0;
    /* A correct node gets nowhere near these limits. */
    bool counts = stored.snapshot.index < UINT64_MAX / 2 && stored.durable.damages < UINT32_MAX;
    if (counts) save_again(&stored);
    return 0;
}
