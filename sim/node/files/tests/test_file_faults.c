/* test_file_faults.c - single faults of the file system, and the words for them. */
#include <criterion/criterion.h>
#include <errno.h>
#include <raftsim/host.h>
#include <string.h>

#include "node/files/inodes.h"

static struct files *f;
static int file;

/* Each letter stands for a sector that is filled with it. */
static int64_t put(const char *letters, size_t first_sector) {
    char bytes[8][FILES_SECTOR];
    for (size_t i = 0; letters[i] != '\0'; i++) memset(bytes[i], letters[i], FILES_SECTOR);
    return files_pwrite(f, file, bytes, strlen(letters) * FILES_SECTOR,
                        first_sector * FILES_SECTOR);
}

/* A sector of zeros is '0', and one of different bytes is '?'. */
static const char *letters_in(struct files *files) {
    static char letters[17];
    const uint32_t count = files_sector_count(files, "d/a");
    for (uint32_t i = 0; i < count; i++) {
        uint8_t bytes[FILES_SECTOR];
        files_read_sector(files, files_sector(files, "d/a", i), bytes);
        const bool is_mixed = memcmp(bytes, bytes + 1, FILES_SECTOR - 1) != 0;
        letters[i] = (char)(is_mixed ? '?' : bytes[0] == 0 ? '0' : bytes[0]);
    }
    letters[count] = '\0';
    return letters;
}

/* Returns false if the sync fails. */
static bool sync_file(void) {
    struct files_sync sync;
    if (files_sync_file(f, file, &sync) > 0) files_complete(f, &sync);
    return !sync.has_failed;
}

static uint32_t crash(uint32_t kept) {
    const uint32_t lost = files_crash(f, files_last(f), kept);
    file = files_open(f, "d/a", 0);
    return lost;
}

static void sync_directory(const char *path) {
    struct files_sync sync;
    if (files_sync_directory(f, path, &sync) > 0) files_complete(f, &sync);
}

static bool exists(const char *path) { return file_calls_find(f, path) != INODE_NONE; }

static void set_up(void) {
    cr_assert_not_null(f = files_new());
    files_mkdir(f, "d");
    file = files_open(f, "d/a", HOST_CREATE);
    put("aa", 0);
    sync_file();
}

static void tear_down(void) { files_free(f); }

TestSuite(file_faults, .init = set_up, .fini = tear_down);

Test(file_faults, a_torn_sector_is_old_or_zero_and_later_ones_survive) {
    put("bbb", 1);
    files_tear(f, (struct files_tear){.nth = 1, .sector = 1});
    files_tear(f, (struct files_tear){.nth = 1, .sector = 2});
    cr_expect_eq(crash(UINT32_MAX), 1);
    cr_expect_str_eq(letters_in(f), "aa0b");
    cr_expect_str_eq(files_lost(f), "d/a bytes 512..1536");
    cr_expect_eq(files_unsynced(f, files_last(f)), 0);
}

Test(file_faults, a_file_can_end_inside_its_last_write) {
    put("bbb", 2);
    put("c", 5);
    files_tear(f, (struct files_tear){.nth = 1, .sector = 2, .kind = FILES_TEAR_END});
    cr_expect_eq(crash(UINT32_MAX), 2);
    cr_expect_str_eq(letters_in(f), "aab");
    cr_expect_str_eq(files_lost(f), "d/a bytes 1536..3072");
}

Test(file_faults, only_a_kill_during_a_write_leaves_a_prefix_which_is_unsynced) {
    const struct files_tear kill = {.sector = 3, .kind = FILES_TEAR_KILL};
    put("bbb", 1);
    files_tear(f, kill);
    cr_expect_eq(files_crash(f, files_last(f) - 1, 0), 0);
    cr_expect_str_eq(letters_in(f), "aa");

    file = files_open(f, "d/a", 0);
    put("bbb", 1);
    put("c", 0);
    files_tear(f, kill);
    cr_expect_eq(files_crash_writing(f, files_last(f) - 2, 0), 1);
    cr_expect_str_eq(letters_in(f), "abb");
    cr_expect_str_eq(files_lost(f), "d/a bytes 1536..2048 of the write in progress");
    cr_expect_eq(crash(0), 1);
    cr_expect_str_eq(letters_in(f), "aa");
}

/* Kills the process in a write of these letters, and plans a tear before the write's second sector. */
static const char *kill_during(const char *letters, size_t first_sector) {
    put(letters, first_sector);
    files_tear(f, (struct files_tear){.sector = 2, .kind = FILES_TEAR_KILL});
    files_crash_writing(f, files_last(f) - 1, UINT32_MAX);
    file = files_open(f, "d/a", 0);
    return letters_in(f);
}

Test(file_faults, with_pages_a_kill_ends_a_write_only_between_them) {
    files_set_model(f, (struct files_model){.has_pages = true});
    cr_expect_str_eq(kill_during("bbbbbbbb", 0), "aa");
    cr_expect_str_eq(kill_during("bbbbbbbb", 1), "abbbbbbb");
    cr_expect_str_eq(files_lost(f), "d/a bytes 4096..4608 of the write in progress");
}

/* Method: with every tear allowed, 1,000 seeds choose a crash after writes of whole pages. Some syncs
 * fail. The count of torn pages shows that the same seeds do tear them with small sectors. */
static uint32_t count_torn_pages(struct files_model model, bool is_kill) {
    constexpr int PAGES = 3;
    constexpr int WRITES = 4;
    struct choice_probabilities probabilities = {0};
    for (size_t i = 0; i < sizeof probabilities.by_label / sizeof probabilities.by_label[0]; i++)
        probabilities.by_label[i] = CHOICE_UNIFORM;
    uint32_t torn = 0, losses = 0;
    files_set_model(f, model);
    files_truncate(f, file, 0);
    files_allocate(f, file, (uint64_t)PAGES * FILES_BLOCK);
    files_write_back(f, files_last(f));
    for (uint64_t seed = 1; seed <= 1000; seed++) {
        char bytes[2 * FILES_BLOCK];
        files_fail(f, FILES_SYNC, seed % 2);
        for (int i = 0; i < WRITES; i++) {
            memset(bytes, (int)(seed * WRITES) + i, sizeof bytes);
            files_pwrite(f, file, bytes, sizeof bytes, (uint64_t)(i % 2) * FILES_BLOCK);
            if (i == 1 || (i == 2 && is_kill)) sync_file();
        }
        struct choices choices;
        choices_random(&choices, seed, &probabilities, nullptr);
        const uint64_t issued = files_last(f) - 1;
        const struct files_loss loss = files_choose_loss_writing(f, issued, &choices, 1);
        for (uint32_t i = 0; i < loss.tear_count; i++)
            if (!is_kill || loss.tears[i].kind == FILES_TEAR_KILL) files_tear(f, loss.tears[i]);
        losses += files_crash_writing(f, issued, is_kill ? UINT32_MAX : loss.kept) > 0;
        file = files_open(f, "d/a", 0);
        for (uint64_t page = 0; page < PAGES; page++) {
            files_pread(f, file, bytes, FILES_BLOCK, page * FILES_BLOCK);
            torn += memcmp(bytes, bytes + 1, FILES_BLOCK - 1) != 0;
        }
        files_write_back(f, files_last(f));
    }
    cr_expect_gt(losses, 100);
    return torn;
}

Test(file_faults, no_crash_tears_a_large_sector) {
    cr_expect_eq(count_torn_pages((struct files_model){.has_large_sectors = true}, false), 0);
    cr_expect_gt(count_torn_pages((struct files_model){.has_pages = true}, false), 0);
}

Test(file_faults, no_chosen_kill_tears_a_page) {
    cr_expect_eq(count_torn_pages((struct files_model){.has_pages = true}, true), 0);
    cr_expect_gt(count_torn_pages((struct files_model){0}, true), 0);
}

Test(file_faults, a_loss_names_a_range_sync_only_if_that_followed_the_write) {
    files_note_range_sync(f, file);
    put("b", 0);
    crash(0);
    cr_expect_str_eq(files_lost(f), "d/a bytes 0..512");
    put("b", 0);
    files_note_range_sync(f, file);
    crash(0);
    cr_expect_str_eq(files_lost(f), "d/a bytes 0..512 (sync_file_range() makes nothing durable)");
}

/* The sectors from 8 on are in the second block, which the truncation has freed. */
Test(file_faults, a_description_without_room_says_that_it_is_cut) {
    char words[sizeof "d/a bytes 512..10"];
    struct text t = text_begin(words, sizeof words);
    put("b", 1);
    files_describe_unsynced(f, 1, &t);
    cr_expect_str_eq(words, "d/a bytes 512....");
}

Test(file_faults, a_write_survives_a_lost_truncation_in_the_blocks_that_remain) {
    put("aaaaaaaa", 2);
    sync_file();
    files_truncate(f, file, FILES_SECTOR);
    files_pwrite(f, file, "\0", 1, FILES_SECTOR);
    put("b", 2);
    put("cc", 7);
    files_tear(f, (struct files_tear){.nth = 1});
    cr_expect_eq(crash(UINT32_MAX), 2);
    cr_expect_str_eq(letters_in(f), "a0baaaacaa");
    cr_expect_str_eq(files_lost(f), "the resize of d/a to 512 bytes; d/a bytes 4096..4608");
}

Test(file_faults, garbage_spares_the_synced_bytes_of_its_sector) {
    char bytes[FILES_SECTOR];
    files_pwrite(f, file, "bbbbbbbb", 8, 8);
    files_tear(f, (struct files_tear){.nth = 1, .sector = 1, .kind = FILES_TEAR_GARBAGE});
    crash(1);
    cr_expect_str_eq(files_lost(f), "d/a bytes 8..16 as garbage");
    files_pread(f, file, bytes, sizeof bytes, 0);
    for (size_t i = 0; i < sizeof bytes; i++)
        cr_assert(i >= 8 && i < 16 ? bytes[i] != 'a' && bytes[i] != 'b' : bytes[i] == 'a');
}

Test(file_faults, a_rename_can_survive_without_its_data) {
    file = files_open(f, "new", HOST_CREATE);
    put("b", 0);
    files_rename(f, "new", "d/a");
    files_tear(f, (struct files_tear){.nth = 2});
    crash(3);
    cr_expect_str_eq(letters_in(f), "");
}

Test(file_faults, the_report_names_the_first_four_losses) {
    files_truncate(f, file, 7);
    files_rename(f, "d/a", "d/b");
    files_unlink(f, "d/b");
    put("b", 0);
    put("b", 1);
    put("b", 3);
    put("b", 4);
    cr_expect_eq(crash(0), 7);
    cr_expect_str_eq(files_lost(f), "the resize of b to 7 bytes; the directory entry \"d/b\"; the "
                                    "removal of b; b bytes 0..1024; ...");
}

Test(file_faults, tears_are_limited) {
    put("b", 0);
    for (uint32_t i = 0; i <= FILES_TEARS_MAX; i++)
        cr_assert_eq(files_tear(f, (struct files_tear){.nth = 1}), i < FILES_TEARS_MAX);
    cr_expect_eq(crash(1), 1);
    cr_expect_not(files_has_tears(f));
}

Test(file_faults, strict_names_need_a_directory_sync) {
    for (int is_strict = 0; is_strict <= 1; is_strict++) {
        const char *path = is_strict ? "strict" : "lenient";
        files_set_model(f, (struct files_model){.has_strict_names = is_strict});
        file = files_open(f, path, HOST_CREATE);
        put("b", 0);
        sync_file();
        crash(0);
        cr_expect_eq(files_open(f, path, 0) == -ENOENT, is_strict);
    }
}

Test(file_faults, only_strict_names_overtake_a_truncation) {
    for (int i = 0; i < 8; i++) {
        const bool is_strict = i & 1, is_synced = i & 2, is_emptied = i & 4;
        files_set_model(f, (struct files_model){.has_strict_names = is_strict});
        files_mkdir(f, "journal");
        put("aa", 0);
        files_write_back(f, files_last(f));
        files_truncate(f, file, is_emptied ? 0 : FILES_SECTOR);
        files_unlink(f, "journal");
        struct files_sync sync;
        files_sync_directory(f, ".", &sync);
        if (is_synced) files_complete(f, &sync);
        files_tear(f, (struct files_tear){.nth = 1});
        crash(2);
        const bool has_journal = files_open(f, "journal", 0) != -ENOENT;
        cr_expect_eq(has_journal, !is_strict && !is_synced);
        cr_expect_str_eq(letters_in(f), is_strict || !is_synced ? "aa" : is_emptied ? "" : "a");
    }
}

Test(file_faults, a_truncation_that_precedes_a_name_saves_no_data) {
    put("bbb", 1);
    files_truncate(f, file, 3 * (uint64_t)FILES_SECTOR);
    files_mkdir(f, "e");
    sync_directory(".");
    cr_expect_str_eq(letters_in(f), "abb");
    cr_expect_eq(crash(0), 1);
    cr_expect_str_eq(letters_in(f), "aa0");
}

Test(file_faults, with_strict_names_a_sync_saves_only_its_own_directory) {
    for (int is_strict = 0; is_strict <= 1; is_strict++) {
        files_set_model(f, (struct files_model){.has_strict_names = is_strict});
        files_mkdir(f, is_strict ? "d/strict" : "d/lenient");
        files_mkdir(f, is_strict ? "strict" : "lenient");
        sync_directory(".");
        crash(0);
    }
    cr_expect(exists("lenient") && exists("d/lenient") && exists("strict"));
    cr_expect_not(exists("d/strict"));
}

Test(file_faults, a_new_directory_takes_its_synced_contents_with_it) {
    files_set_model(f, (struct files_model){.has_strict_names = true});
    const size_t used_bytes = f->used_bytes;
    files_mkdir(f, "e");
    files_mkdir(f, "e/f");
    file = files_open(f, "e/f/a", HOST_CREATE);
    put("b", 0);
    sync_file();
    sync_directory("e/f");
    sync_directory("e");
    cr_expect_eq(crash(0), 1);
    cr_expect_str_eq(files_lost(f), "the directory entry \"e\"");
    cr_expect_eq(f->used_bytes, used_bytes);
    files_mkdir(f, "e");
    cr_expect_not(exists("e/f"));
}

/* Method: each subset of the directories is synced, and then each single change is torn. */
Test(file_faults, moves_between_directories_never_lose_a_file) {
    static const char *const directories[] = {".", "e", "e/f", "e/f/d", "e/f/d/g"};
    files_set_model(f, (struct files_model){.has_strict_names = true});
    struct files *start = files_new();
    files_copy(start, f, true);
    for (uint32_t i = 0; i < 32 * 7; i++) {
        files_copy(f, start, true);
        files_mkdir(f, "e");
        files_mkdir(f, "e/f");
        files_mkdir(f, "d/g");
        cr_assert_eq(files_rename(f, "d/a", "e/f/a"), 0);
        cr_assert_eq(files_rename(f, "d", "e/f/d"), 0);
        cr_assert_eq(files_rename(f, "e/f/a", "e/f/d/g/a"), 0);
        for (int bit = 0; bit < 5; bit++)
            if (i >> bit & 1) sync_directory(directories[bit]);
        files_tear(f, (struct files_tear){.nth = 1 + i / 32});
        crash(UINT32_MAX);
        cr_assert_eq(exists("d/a") + exists("e/f/a") + exists("e/f/d/g/a"), 1, "case %u", i);
    }
    files_free(start);
}

Test(file_faults, a_power_loss_may_bring_back_more_names_than_the_limit) {
    files_set_model(f, (struct files_model){.has_strict_names = true});
    files_unlink(f, "d/a");
    char name[] = "aaa";
    for (int i = 0; i < FILES_NAMES_MAX - 1; i++) {
        for (int digit = 0; digit < 3; digit++) name[digit] = (char)('a' + (i >> 4 * digit & 15));
        cr_assert_eq(files_mkdir(f, name), 0);
    }
    sync_directory(".");
    crash(0);
    cr_expect_str_eq(letters_in(f), "aa");
    cr_expect_eq(files_mkdir(f, "more"), -ENOSPC);
}

Test(file_faults, a_write_that_fills_the_disk_is_short) {
    files_set_full(f, true);
    files_set_free(f, FILES_SECTOR);
    cr_expect_eq(put("bbb", 1), 2 * FILES_SECTOR);
    cr_expect_eq(put("b", 3), -ENOSPC);
    cr_expect_str_eq(letters_in(f), "abb");
}

Test(file_faults, a_failed_write_and_a_full_disk_change_nothing) {
    files_fail(f, FILES_WRITE, 1);
    cr_expect_eq(put("b", 0), -EIO);
    files_set_full(f, true);
    cr_expect_eq(put("bb", 1), -ENOSPC);
    cr_expect_eq(files_allocate(f, file, 5000), -ENOSPC);
    cr_expect_eq(files_open(f, "new", HOST_CREATE), -ENOSPC);
    cr_expect_null(files_take_limit(f));
    cr_expect_gt(put("c", 1), 0);
    cr_expect_str_eq(letters_in(f), "ac");
    files_end_faults(f);
    cr_expect_gt(put("d", 2), 0);
}

static void fail_sync(const char *letters) {
    put(letters, 0);
    files_fail(f, FILES_SYNC, 1);
    cr_assert_not(sync_file());
}

Test(file_faults, a_later_sync_saves_only_the_failed_sectors_that_are_written_again) {
    fail_sync("bbb");
    put("c", 1);
    cr_assert(sync_file());
    crash(UINT32_MAX);
    cr_expect_str_eq(letters_in(f), "bcb");
    struct files *copy = files_new();
    files_copy(copy, f, true);
    cr_expect_str_eq(letters_in(copy), "ac0");
    files_free(copy);
    cr_expect_eq(crash(1), 1);
    cr_expect_str_eq(letters_in(f), "bc0");
    cr_expect_str_eq(files_lost(f), "d/a bytes 1024..1536 of a failed sync");
}

Test(file_faults, a_failed_sector_returns_to_its_last_successful_sync) {
    fail_sync("bb");
    fail_sync("cc");
    files_pwrite(f, file, "d", 1, 0);
    files_tear(f, (struct files_tear){.nth = 1});
    crash(UINT32_MAX);
    cr_expect_str_eq(letters_in(f), "ac");
}

Test(file_faults, truncated_and_removed_sectors_are_no_longer_undecided) {
    fail_sync("bb");
    files_truncate(f, file, 1);
    files_allocate(f, file, 2 * (uint64_t)FILES_SECTOR);
    sync_file();
    cr_expect_eq(crash(0), 1);
    char bytes[2];
    files_pread(f, file, bytes, 2, 0);
    cr_expect_arr_eq(bytes, "a\0", 2);

    fail_sync("cc");
    files_close(f, file);
    files_unlink(f, "d/a");
    struct files_sync sync;
    files_sync_directory(f, "d", &sync);
    files_complete(f, &sync);
    cr_expect_eq(files_unsynced(f, files_last(f)), 0);
}

Test(file_faults, corruption_is_durable_and_numbers_the_sectors_of_all_files) {
    uint8_t bytes[FILES_SECTOR];
    char words[40];
    struct text text = text_begin(words, sizeof words);
    files_pwrite(f, files_open(f, "z", HOST_CREATE), "short", 5, 0);
    cr_assert_eq(files_sector_count(f, nullptr), 3);
    files_describe(f, files_sector(f, nullptr, 0), &text);
    cr_expect_str_eq(words, "z bytes 0..5");
    memset(bytes, 'x', sizeof bytes);
    files_corrupt(f, files_sector(f, nullptr, 0), bytes);
    files_corrupt(f, files_sector(f, nullptr, 2), bytes);
    crash(0);
    cr_expect_str_eq(letters_in(f), "ax");
    cr_expect_eq(files_size(f, files_open(f, "z", 0)), 5);
}

Test(file_faults, a_crash_copies_no_synced_bytes) {
    constexpr int SIZE = 1 << 20;
    put("a", SIZE / FILES_SECTOR / 2);
    files_allocate(f, file, SIZE);
    sync_file();
    const struct file_contents *images = f->inodes[files_sector(f, "d/a", 0).inode].contents;
    put("b", 0);
    put("b", SIZE / FILES_SECTOR);
    files_truncate(f, file, 0);
    cr_expect_eq(crash(1), 2);
    cr_expect_eq(files_size(f, file), SIZE);
    cr_assert_eq(images[IMAGE_CURRENT].count, 2);
    cr_expect_eq(images[IMAGE_CURRENT].blocks[1].page, images[IMAGE_DURABLE].blocks[1].page);
}

Test(file_faults, the_largest_file_is_found_by_its_bytes) {
    files_truncate(f, file, 2 * FILES_SECTOR - 1);
    const int other = files_open(f, "d/b", HOST_CREATE);
    files_truncate(f, other, 2 * FILES_SECTOR - 2);
    cr_expect_eq(files_end_of_largest(f), 2);
    files_truncate(f, other, 2 * FILES_SECTOR);
    cr_expect_eq(files_end_of_largest(f), 4);
}

Test(file_faults, each_limit_is_named) {
    cr_expect_eq(files_truncate(f, file, FILES_SIZE_MAX + 1), -EFBIG);
    cr_expect_str_eq(files_take_limit(f), "64 GiB in one file");
    cr_expect_null(files_take_limit(f));
    cr_expect_eq(files_pwrite(f, file, "x", FILES_BYTES_MAX + 1, 0), -ENOSPC);
    cr_expect_str_eq(files_take_limit(f), "256 MiB in files and unsynced writes");
    while (files_open(f, "d/a", 0) > 0) continue;
    cr_expect_str_eq(files_take_limit(f), "256 open files");
    char name[] = "aaa";
    for (int i = 0; i < FILES_NAMES_MAX; i++) {
        for (int digit = 0; digit < 3; digit++) name[digit] = (char)('a' + (i >> 4 * digit & 15));
        files_mkdir(f, name);
    }
    cr_expect_str_eq(files_take_limit(f), "1,024 files and directories");
}

static int64_t read_byte(int from) { return files_pread_or_fail(f, from, &(char){0}, 1, 0); }

Test(file_faults, a_lasting_error_stays_on_one_file_and_outlasts_the_faults) {
    const int other = files_open(f, "d/b", HOST_CREATE);
    files_pwrite(f, other, "x", 1, 0);
    files_fail(f, FILES_LASTING_READ, 2);
    cr_expect_eq(read_byte(other), 1);
    files_end_faults(f);
    cr_expect_eq(read_byte(file), -EIO);
    files_fail(f, FILES_LASTING_READ, 1);
    cr_expect_eq(read_byte(other), 1);
    cr_expect_eq(read_byte(files_open(f, "d/a", 0)), -EIO);
    cr_expect_eq(files_pread(f, file, &(char){0}, 1, 0), 1, "status() can still read it");
    files_end_lasting_error(f);
    cr_expect_eq(read_byte(file), 1);
}

Test(file_faults, a_new_file_does_not_inherit_a_lasting_error) {
    files_fail(f, FILES_LASTING_READ, 1);
    cr_expect_eq(read_byte(file), -EIO);
    files_close(f, file);
    files_unlink(f, "d/a");
    sync_directory("d");
    file = files_open(f, "d/a", HOST_CREATE);
    put("b", 0);
    cr_expect_eq(read_byte(file), 1);
}
