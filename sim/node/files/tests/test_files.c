/* test_files.c - the results of the file calls, their limits, and what a crash keeps. */
#include <criterion/criterion.h>
#include <errno.h>
#include <raftsim/host.h>
#include <stdio.h>
#include <string.h>

#include "node/files/inodes.h"

static struct files *f;

static void set_up(void) { cr_assert_not_null(f = files_new()); }
static void tear_down(void) { files_free(f); }

TestSuite(files, .init = set_up, .fini = tear_down);

static int create(const char *path, const char *text) {
    const int file = files_open(f, path, HOST_CREATE | HOST_TRUNCATE);
    cr_assert_gt(file, 0);
    cr_assert_eq(files_pwrite(f, file, text, strlen(text), 0), (int64_t)strlen(text));
    return file;
}

static const char *text_of(const char *path) {
    static char text[64];
    const int file = files_open(f, path, 0);
    if (file < 0) return "(none)";
    text[files_pread(f, file, text, sizeof text - 1, 0)] = '\0';
    files_close(f, file);
    return text;
}

static void sync_file(int file) {
    struct files_sync sync;
    cr_assert_eq(files_sync_file(f, file, &sync), 1);
    files_complete(f, &sync);
    cr_assert_eq(files_sync_file(f, file, &sync), 0);
}

static void lose_power(void) { files_crash(f, files_last(f), 0); }

Test(files, bad_paths_are_refused) {
    const char *paths[] = {nullptr, "", "/a", "..", "../a", "d/../../a", "./..", "//a", "a\n"};
    cr_assert_eq(files_mkdir(f, "d"), 0);
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
        cr_expect_eq(files_open(f, paths[i], HOST_CREATE), -EINVAL, "path %zu", i);
    char path[FILES_PATH_MAX + 2] = {0};
    memset(path, 'a', FILES_PATH_MAX);
    cr_expect_gt(files_open(f, path, HOST_CREATE), 0);
    path[FILES_PATH_MAX] = 'a';
    cr_expect_eq(files_open(f, path, HOST_CREATE), -ENAMETOOLONG);
    create("./d/./..a", "x");
    cr_expect_str_eq(text_of("d/..a"), "x");
}

Test(files, ordinary_paths_work_as_in_posix) {
    struct files_sync sync;
    char name[2];
    cr_assert_eq(files_mkdir(f, "d/"), 0);
    cr_assert_eq(files_mkdir(f, "d//e//"), 0);
    create("d//f", "1");
    create("d/e/../../g", "2");
    cr_expect_str_eq(text_of("./d/f"), "1");
    cr_expect_str_eq(text_of("g"), "2");
    cr_expect_eq(files_sync_directory(f, "d/", &sync), 1);
    cr_expect_eq(files_sync_directory(f, "d/..", &sync), 1);
    cr_expect_eq(sync.directory, INODE_ROOT);
    cr_expect_eq(files_list(f, "d/e/../", 1, name, sizeof name), 1);
    cr_expect_str_eq(name, "f");
    cr_expect_eq(files_rename(f, "d/e/", "h/"), 0);
    cr_expect_eq(files_unlink(f, "h/"), 0);

    cr_expect_eq(files_open(f, "g/", 0), -ENOTDIR);
    cr_expect_eq(files_open(f, "g/..", 0), -ENOTDIR);
    cr_expect_eq(files_open(f, "none/../g", 0), -ENOENT);
    cr_expect_eq(files_open(f, "new/", HOST_CREATE), -EISDIR);
    cr_expect_eq(files_rename(f, "g", "new/"), -ENOTDIR);
    cr_expect_eq(files_rename(f, "g", "d/.."), -EINVAL);
    cr_expect_eq(files_unlink(f, "g/"), -ENOTDIR);
    cr_expect_eq(files_unlink(f, "d/.."), -EINVAL);
    cr_expect_eq(files_mkdir(f, "d/.."), -EEXIST);
}

Test(files, errors_are_those_of_posix) {
    files_mkdir(f, "d");
    files_mkdir(f, "e");
    create("d/a", "x");
    const uint64_t last = files_last(f);
    char name[2];
    cr_expect_eq(files_open(f, "b", 0), -ENOENT);
    cr_expect_eq(files_open(f, "b/a", HOST_CREATE), -ENOENT);
    cr_expect_eq(files_open(f, "d/a/b", HOST_CREATE), -ENOTDIR);
    cr_expect_eq(files_open(f, "d/a", HOST_CREATE | HOST_EXCLUSIVE), -EEXIST);
    cr_expect_eq(files_open(f, "d", 0), -EISDIR);
    cr_expect_eq(files_open(f, "d/a", 1 << 20), -EINVAL);
    cr_expect_eq(files_mkdir(f, "d"), -EEXIST);
    cr_expect_eq(files_unlink(f, "d"), -ENOTEMPTY);
    cr_expect_eq(files_unlink(f, "."), -EINVAL);
    cr_expect_eq(files_rename(f, "d", "d/b"), -EINVAL);
    cr_expect_eq(files_rename(f, "e", "d"), -ENOTEMPTY);
    cr_expect_eq(files_rename(f, "e", "d/a"), -ENOTDIR);
    cr_expect_eq(files_rename(f, "d/a", "e"), -EISDIR);
    cr_expect_eq(files_rename(f, "d/a", "d/a"), 0);
    cr_expect_eq(files_list(f, "d/a", 0, name, sizeof name), -ENOTDIR);
    cr_expect_eq(files_list(f, "d", 0, name, 1), -ERANGE);
    cr_expect_eq(files_list(f, "d", UINT32_MAX, name, sizeof name), 0);
    for (int file = -1; file <= 2; file++)
        if (file != 1) cr_expect_eq(files_size(f, file), -EBADF);
    cr_expect_eq(files_last(f), last);
}

Test(files, huge_offsets_and_sizes_are_refused) {
    const int file = create("a", "x");
    char byte;
    cr_expect_eq(files_pwrite(f, file, "x", 1, UINT64_MAX), -EFBIG);
    cr_expect_eq(files_pwrite(f, file, "x", SIZE_MAX, 1), -EFBIG);
    cr_expect_eq(files_pwrite(f, file, "x", 1, FILES_SIZE_MAX), -EFBIG);
    cr_expect_eq(files_truncate(f, file, UINT64_MAX), -EFBIG);
    cr_expect_eq(files_allocate(f, file, FILES_SIZE_MAX + 1), -EFBIG);
    cr_expect_eq(files_pread(f, file, &byte, 1, UINT64_MAX), -EINVAL);
    cr_expect_eq(files_pread(f, file, &byte, 1, INT64_MAX), 0);
    cr_expect_str_eq(text_of("a"), "x");
}

Test(files, names_and_open_files_are_limited) {
    for (int i = 0; i < FILES_OPEN_MAX; i++) cr_assert_eq(files_open(f, "a", HOST_CREATE), i + 1);
    cr_expect_eq(files_open(f, "a", 0), -EMFILE);
    for (int i = 1; i <= FILES_NAMES_MAX; i++) {
        char name[16];
        snprintf(name, sizeof name, "%d", i);
        cr_assert_eq(files_mkdir(f, name), i < FILES_NAMES_MAX ? 0 : -ENOSPC);
    }
}

Test(files, an_unlinked_file_stays_usable_and_append_ignores_the_offset) {
    create("a", "one");
    const int file = files_open(f, "a", HOST_APPEND);
    cr_assert_eq(files_unlink(f, "a"), 0);
    files_write_back(f, files_last(f));
    create("a", "other");
    char text[8] = {0};
    cr_expect_eq(files_pwrite(f, file, "two", 3, UINT64_MAX), 3);
    cr_expect_eq(files_pread(f, file, text, sizeof text, 0), 6);
    cr_expect_str_eq(text, "onetwo");
}

Test(files, a_lock_ends_with_close_or_a_crash) {
    const int one = create("a", ""), two = create("a", "");
    cr_expect_eq(files_lock(f, one), 0);
    cr_expect_eq(files_lock(f, two), -EAGAIN);
    files_close(f, one);
    cr_expect_eq(files_lock(f, two), 0);
    files_crash(f, files_last(f), UINT32_MAX);
    cr_expect_eq(files_size(f, two), -EBADF);
    cr_expect_eq(files_lock(f, create("a", "")), 0);
}

Test(files, a_rename_needs_both_syncs) {
    sync_file(create("a", "old"));
    sync_file(create("new", "new"));
    files_rename(f, "new", "a");
    lose_power();
    cr_expect_str_eq(text_of("a"), "old");

    create("other", "unsynced");
    files_rename(f, "other", "a");
    struct files_sync sync;
    cr_assert_eq(files_sync_directory(f, ".", &sync), 1);
    files_complete(f, &sync);
    lose_power();
    cr_expect_str_eq(text_of("a"), "");
}

Test(files, power_loss_takes_what_a_process_crash_has_left) {
    const int file = create("a", "one");
    sync_file(file);
    files_pwrite(f, file, "two", 3, 3);
    const uint64_t issued = files_last(f);
    files_pwrite(f, file, "three", 5, 6);
    files_crash(f, issued, 1);
    cr_expect_str_eq(text_of("a"), "onetwo");
    lose_power();
    cr_expect_str_eq(text_of("a"), "one");
}

static struct host_stat stat_of(const char *path) {
    struct host_stat s;
    cr_assert_eq(files_stat(f, path, &s), 0, "%s", path);
    return s;
}

static void sync_directory(const char *path) {
    struct files_sync sync;
    cr_assert_eq(files_sync_directory(f, path, &sync), 1);
    files_complete(f, &sync);
}

Test(files, a_file_keeps_its_id) {
    files_mkdir(f, "d");
    const int file = create("a", "one");
    const struct host_stat first = stat_of("a"), directory = stat_of("d/"), root = stat_of("d/..");
    cr_expect(first.size == 3 && first.links == 1 && !first.is_directory);
    cr_expect(directory.size == 0 && directory.links == 1 && directory.is_directory);
    cr_expect(root.id > 0 && root.links == 1 && root.is_directory);
    cr_expect(first.id != directory.id && first.id != root.id && directory.id != root.id);
    files_rename(f, "a", "d/b");
    sync_file(file);
    lose_power();
    cr_expect_eq(stat_of("d/b").id, first.id);

    struct host_stat s;
    const int removed = files_open(f, "d/b", 0);
    files_unlink(f, "d/b");
    cr_assert_eq(files_fstat(f, removed, &s), 0);
    cr_expect(s.id == first.id && s.links == 0 && s.size == 3);
    cr_expect_eq(files_stat(f, "d/b", &s), -ENOENT);
    cr_expect_eq(files_stat(f, "d", nullptr), -EFAULT);
    cr_expect_eq(files_fstat(f, removed + 1, &s), -EBADF);
}

Test(files, links_share_contents_and_locks) {
    files_mkdir(f, "d");
    const int file = create("a", "one");
    cr_expect_eq(files_link(f, "none", "b"), -ENOENT);
    cr_expect_eq(files_link(f, "a", "b/"), -ENOENT);
    cr_expect_eq(files_link(f, "a", "d"), -EEXIST);
    cr_expect_eq(files_link(f, "d", "b"), -EPERM);
    cr_assert_eq(files_link(f, "a", "b"), 0);
    cr_assert_eq(files_link(f, "b", "d/c"), 0);
    cr_expect(stat_of("d/c").id == stat_of("a").id && stat_of("b").links == 3);
    cr_expect_eq(files_lock(f, file), 0);
    cr_expect_eq(files_lock(f, create("d/c", "other")), -EAGAIN);
    cr_expect_str_eq(text_of("a"), "other");
    cr_expect_eq(files_sector_count(f, nullptr), 1);
    cr_expect_eq(files_rename(f, "a", "b"), 0);
    cr_expect_eq(stat_of("a").links, 3);
    files_unlink(f, "a");
    files_unlink(f, "b");
    cr_expect_eq(stat_of("d/c").links, 1);
    cr_expect_eq(files_sector(f, nullptr, 0).inode, stat_of("d/c").id);
    cr_expect_eq(files_sector_count(f, "d/c"), 1);
}

Test(files, a_loss_says_if_its_write_has_outlasted_a_crash) {
    const int file = create("a", "one");
    sync_file(file);
    files_pwrite(f, file, "two", 3, 3);
    files_crash(f, files_last(f), UINT32_MAX);
    lose_power();
    cr_expect_str_eq(files_lost(f), "a bytes 3..6 (unsynced since before an earlier crash)");
}

Test(files, a_power_loss_treats_a_link_like_a_creation) {
    sync_file(create("a", "one"));
    files_link(f, "a", "b");
    lose_power();
    cr_expect_str_eq(files_lost(f), "the directory entry \"b\"");
    cr_expect(stat_of("a").links == 1 && strcmp(text_of("b"), "(none)") == 0);

    files_link(f, "a", "b");
    sync_file(files_open(f, "a", 0));
    files_unlink(f, "a");
    sync_directory(".");
    files_pwrite(f, files_open(f, "b", 0), "two", 3, 0);
    files_link(f, "b", "c");
    sync_directory(".");
    files_unlink(f, "c");
    lose_power();
    cr_expect_str_eq(files_lost(f), "b bytes 0..3; the removal of c");
    cr_expect_str_eq(text_of("c"), "one");
    cr_expect_eq(stat_of("b").links, 2);
}

Test(files, a_sync_saves_all_names_unless_they_are_strict) {
    for (int is_strict = 0; is_strict < 2; is_strict++) {
        files_clear(f);
        files_set_model(f, (struct files_model){.has_strict_names = is_strict});
        const int file = create("a", "one");
        files_link(f, "a", "b");
        sync_file(file);
        lose_power();
        cr_expect_str_eq(text_of("b"), is_strict ? "(none)" : "one");
    }
}

Test(files, a_link_outlives_the_lost_directory_of_its_file) {
    struct files *const original = f, *const copy = files_new();
    files_set_model(f, (struct files_model){.has_strict_names = true});
    files_mkdir(f, "e");
    sync_directory(".");
    files_mkdir(f, "d");
    sync_file(create("d/a", "one"));
    sync_directory("d");
    files_link(f, "d/a", "e/b");
    files_link(f, "d/a", "e/c");
    sync_directory("e");
    files_copy(copy, f, true);
    lose_power();
    for (int i = 0; i < 2; i++) {
        f = i == 0 ? copy : original;
        cr_expect_str_eq(text_of("d/a"), "(none)");
        cr_expect_str_eq(text_of("e/b"), "one");
        cr_expect_eq(stat_of("e/c").links, 2);
        cr_expect_eq(f->used_bytes, 3);
        files_unlink(f, "e/b");
        files_unlink(f, "e/c");
        sync_directory("e");
        cr_expect_eq(f->used_bytes, 0);
    }
    files_free(copy);
}

Test(files, only_written_blocks_take_memory) {
    constexpr int SIZE = 64 << 20;
    constexpr int FAR = SIZE - FILES_BLOCK - 2;
    const int file = create("a", "near");
    char bytes[8];
    cr_assert_eq(files_allocate(f, file, SIZE), 0);
    cr_assert_eq(files_pwrite(f, file, "far!", 4, FAR), 4);
    sync_file(file);
    for (int image = 0; image < IMAGE_COUNT; image++)
        cr_expect_eq(f->inodes[stat_of("a").id].contents[image].count, 3);
    cr_assert_eq(files_pread(f, file, bytes, sizeof bytes, FAR - 2), sizeof bytes);
    cr_expect_arr_eq(bytes, "\0\0far!\0\0", sizeof bytes);
}

Test(files, a_copy_and_its_original_do_not_see_each_others_writes) {
    struct files *const original = f, *const copy = files_new();
    const int file = create("a", "shared");
    sync_file(file);
    files_copy(copy, f, true);
    files_pwrite(f, file, "S", 1, 0);
    sync_file(file);
    files_truncate(copy, files_open(copy, "a", 0), 5);
    files_pwrite(copy, 1, "k", 1, 4);
    files_write_back(copy, files_last(copy));
    cr_expect_str_eq(text_of("a"), "Shared");
    files_free(original);
    f = copy;
    cr_expect_str_eq(text_of("a"), "shark");
}

static size_t capacity(void) {
    size_t sum = f->inode_capacity + f->operation_capacity;
    for (uint32_t i = 0; i < f->inode_capacity; i++)
        sum += f->inodes[i].queued.capacity + f->inodes[i].contents[IMAGE_CURRENT].capacity;
    return sum;
}

/* Method: a node that never syncs overwrites one file, and keeps replacing another. */
Test(files, memory_is_bounded_and_space_is_returned) {
    const int file = create("a", "");
    size_t warm = 0;
    for (int i = 0; i < 20000; i++) {
        files_pwrite(f, file, "12345678", 8, 0);
        files_close(f, create("new", "text"));
        files_rename(f, "new", "b");
        files_limit(f, files_last(f));
        if (i == 5000) warm = capacity();
    }
    cr_expect_eq(files_unsynced(f, files_last(f)), FILES_UNSYNCED_MAX);
    cr_expect_eq(capacity(), warm);
    files_truncate(f, file, 1);
    files_write_back(f, files_last(f));
    cr_expect_eq(f->used_bytes, 1 + strlen("text"));
}
