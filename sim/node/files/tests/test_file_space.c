/* Holes take no space, offsets have 64 bits, and files in memory last until a power loss. */
#include <criterion/criterion.h>
#include <errno.h>
#include <raftsim/host.h>

#include "node/files/inodes.h"

#define FAR (UINT64_C(5) << 30)

static struct files *f;
static int file;

static void create_disk(void) {
    f = files_new();
    files_set_model(f, (struct files_model){.has_memory = true});
    file = files_open(f, "a", HOST_CREATE);
    files_write_back(f, files_last(f));
}

static void free_disk(void) { files_free(f); }

TestSuite(file_space, .init = create_disk, .fini = free_disk);

static char byte_at(const char *path, uint64_t offset) {
    char byte = '?';
    const int opened = files_open(f, path, 0);
    files_pread(f, opened, &byte, 1, offset);
    files_close(f, opened);
    return byte;
}

Test(file_space, only_written_blocks_count) {
    cr_expect_eq(files_allocate(f, file, FILES_SIZE_MAX), 0);
    cr_expect_eq(f->used_bytes, 0);
    cr_expect_eq(files_pwrite(f, file, "x", 1, FAR), 1);
    files_write_back(f, files_last(f));
    cr_expect_eq(f->used_bytes, FILES_BLOCK);
    cr_expect_eq(files_next_data(f, file, 0), FAR);
    cr_expect_eq(files_next_data(f, file, FAR + 7), FAR + 7);
    cr_expect_eq(files_next_data(f, file, FAR + FILES_BLOCK), FILES_SIZE_MAX);
    cr_expect_eq(files_sector_count(f, nullptr), FILES_BLOCK / FILES_SECTOR);
    cr_expect_eq(files_sector(f, nullptr, 1).sector, FAR / FILES_SECTOR + 1);
}

/* Method: single bytes in different blocks fill the disk. */
Test(file_space, a_full_disk_refuses_only_new_blocks) {
    uint64_t count = 0;
    for (; files_pwrite(f, file, "x", 1, 2 * count * FILES_BLOCK) == 1; count++)
        files_write_back(f, files_last(f));
    cr_expect_eq(count, FILES_BYTES_MAX / FILES_BLOCK - 1);
    cr_expect_str_eq(files_take_limit(f), LIMIT_DISK_SIZE);
    cr_expect_eq(files_pwrite(f, file, "y", 1, 1), 1);
}

Test(file_space, a_tear_beyond_4_gib_hits_its_sector) {
    cr_assert_eq(files_pwrite(f, file, "xy", 2, FAR - 1), 2);
    files_tear(f, (struct files_tear){1, 2, FILES_TEAR_OLD});
    cr_expect_eq(files_crash(f, files_last(f), 1), 1);
    cr_expect_str_eq(files_lost(f), "a bytes 5368709120..5368709121");
    cr_expect_eq(byte_at("a", FAR - 1), 'x');
    cr_expect_eq(byte_at("a", FAR), 0);
}

static int create_in_memory(void) {
    struct host_stat status;
    files_mkdir(f, "m");
    files_stat(f, "m", &status);
    files_change_attributes(f, status.id, (struct file_attributes){.is_memory_root = true});
    files_mkdir(f, "m/d");
    return files_open(f, "m/d/b", HOST_CREATE);
}

Test(file_space, a_power_loss_empties_the_memory) {
    files_pwrite(f, create_in_memory(), "x", 1, 0);
    cr_expect_eq(files_link(f, "m/d/b", "m/c"), 0);
    cr_expect_eq(files_rename(f, "m/c", "c"), -EXDEV);
    files_write_back(f, files_last(f));
    cr_expect_eq(files_unsynced(f, files_last(f)), 1);
    cr_expect_eq(files_crash(f, files_last(f), 1), 0);
    cr_expect_eq(byte_at("m/c", 0), 'x');
    cr_expect_eq(files_crash(f, files_last(f), 0), 1);
    cr_expect_str_eq(files_lost(f), "the files in memory");
    cr_expect_eq(files_list(f, "m", 0, (char[8]){0}, 8), 0);
    cr_expect_eq(f->used_bytes, 0);
    cr_expect_eq(files_unsynced(f, files_last(f)), 0);
}

Test(file_space, writes_to_memory_make_no_other_write_durable) {
    const int in_memory = create_in_memory();
    files_pwrite(f, file, "x", 1, 0);
    for (int i = 0; i < 2 * FILES_UNSYNCED_MAX; i++) {
        files_pwrite(f, in_memory, "y", 1, 0);
        files_limit(f, files_last(f));
    }
    files_crash(f, files_last(f), 0);
    cr_expect_str_eq(files_lost(f), "the directory entry \"m\"; a bytes 0..1; the files in memory");
}

static void count_blocks(void) {
    create_disk();
    files_set_model(f, (struct files_model){.has_memory = true, .counts_blocks = true});
}

static void fill(uint32_t free_bytes) {
    files_set_free(f, free_bytes);
    files_set_full(f, true);
}

static uint64_t blocks_of_file(void) {
    struct host_stat status;
    files_fstat(f, file, &status);
    return files_count_blocks(f, status.id);
}

TestSuite(file_blocks, .init = count_blocks, .fini = free_disk);

Test(file_blocks, reservations_merge_and_end_with_a_truncation) {
    static const struct {
        uint64_t first, end, blocks;
    } steps[] = {{4, 6, 2}, {8, 9, 3}, {0, 1, 4}, {5, 8, 6}, {4, 9, 6}, {0, 10, 10}};
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        cr_assert_eq(
            files_reserve(f, file, steps[i].first * FILES_BLOCK, steps[i].end * FILES_BLOCK), 0);
        cr_expect_eq(blocks_of_file(), steps[i].blocks, "step %zu", i);
    }
    cr_assert_eq(files_pwrite(f, file, "x", 1, UINT64_C(3) * FILES_BLOCK), 1);
    cr_expect_eq(blocks_of_file(), 10);
    cr_assert_eq(files_truncate(f, file, FILES_BLOCK + 1), 0);
    cr_expect_eq(blocks_of_file(), 2);
    cr_assert_eq(files_truncate(f, file, 0), 0);
    cr_expect_eq(blocks_of_file(), 0);
    cr_expect_eq(files_reserve(f, file, 0, FILES_SIZE_MAX + 1), -EFBIG);
}

Test(file_blocks, an_allocation_takes_all_its_blocks_or_none) {
    fill(2 * FILES_BLOCK);
    cr_expect_eq(files_allocate(f, file, 2 * FILES_BLOCK + 1), -ENOSPC);
    cr_expect_eq(files_size(f, file), 0);
    cr_expect_eq(files_allocate(f, file, UINT64_C(2) * FILES_BLOCK), 0);
    cr_expect_eq(files_count_free_blocks(f), 0);
    cr_expect_eq(files_pwrite(f, file, "xy", 2, 2 * FILES_BLOCK - 1), 1);
}

Test(file_blocks, a_directory_needs_a_block_and_a_file_any_free_byte) {
    fill(0);
    cr_expect_eq(files_open(f, "b", HOST_CREATE), -ENOSPC);
    fill(FILES_BLOCK - 1);
    cr_expect_gt(files_open(f, "b", HOST_CREATE), 0);
    cr_expect_eq(files_mkdir(f, "c"), -ENOSPC);
    fill(FILES_BLOCK);
    cr_expect_eq(files_mkdir(f, "c"), 0);
    cr_expect_eq(files_count_free_blocks(f), 0);
}

Test(file_blocks, files_in_memory_take_no_block_of_the_disk) {
    const int in_memory = create_in_memory();
    fill(FILES_BLOCK);
    cr_expect_eq(files_allocate(f, in_memory, FAR), 0);
    cr_expect_eq(files_count_free_blocks(f), 1);
}
