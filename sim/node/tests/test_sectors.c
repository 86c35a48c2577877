/* test_sectors.c - what a crash and damage leave in single sectors. */
#include "sectors.h"

#include <criterion/criterion.h>
#include <string.h>

enum { HALF = SECTOR_SIZE / 2 };

static struct sectors sectors;

/* Writes that many sectors of one letter. */
static bool put(uint32_t file, uint32_t at, uint32_t count, char letter) {
    static uint8_t bytes[SECTORS_MAX][SECTOR_SIZE];
    memset(bytes, letter, sizeof bytes);
    return sectors_write(&sectors, file, (uint64_t)at * SECTOR_SIZE, (uint64_t)count * SECTOR_SIZE,
                         bytes);
}

/* The first letters of both halves of each sector of the file. */
static const char *halves(uint32_t file) {
    static char text[2 * SECTORS_MAX + 1];
    uint32_t end = 0;
    for (uint32_t i = 0; i < sectors.count[file]; i++) {
        text[end++] = (char)sectors.files[file][i][0];
        text[end++] = (char)sectors.files[file][i][HALF];
    }
    text[end] = '\0';
    return text;
}

static void begin(void) {
    sectors_clear(&sectors);
    cr_assert(put(0, 0, 2, 'm') && put(1, 0, 3, 'a') && put(2, 0, 1, 'z'));
}

/* Goal: of a sector that a crash tears, the first half is the old one. All others are written, and the
 * writer knows that the write is not whole. */
Test(sectors, torn_write_keeps_old_halves) {
    begin();
    sectors.torn = 2 | 8; /* The second one, and the first one of the next write. */
    cr_assert(!put(1, 1, 3, 'b'));
    cr_assert_str_eq(halves(1), "aabbabbb");
    cr_assert(!put(1, 0, 1, 'c'));
    cr_assert_str_eq(halves(1), "acbbabbb");
    cr_assert(put(1, 0, 1, 'd'));
}

/* Goal: sectors are counted from the marks through the log to the older file, and each kind of damage
 * changes one of them. */
Test(sectors, damage_hits_one_sector) {
    begin();
    sectors.log = 2;
    cr_assert_eq(sectors_count(&sectors), 6);
    sectors_damage(&sectors, 3, 1, 0);
    cr_assert_str_eq(halves(2), "mm");
    sectors_damage(&sectors, 5, 0, 1);
    cr_assert_str_eq(halves(1), "aa`aaa", "the lowest bit of the first byte");
    sectors_damage(&sectors, 6, 0, SECTOR_BITS);
    cr_assert_eq(sectors.files[1][2][SECTOR_SIZE - 1], 'a' ^ 0x80);
    sectors_damage(&sectors, 2, 0, 0);
    cr_assert_str_eq(halves(0), "mm", "the second mark is empty");
    sectors_clear(&sectors);
    cr_assert_eq(sectors_count(&sectors), 0);
    cr_assert_eq(sectors.files[1][0][0], 0);
}

/* Goal: the write in which the process is killed is visible until a power loss, and durable once a
 * later write syncs its file. */
Test(sectors, killed_write_is_visible_but_unsynced) {
    begin();
    sectors.kill_in = 2;
    cr_assert(put(1, 0, 1, 'b'));
    cr_assert(!put(0, 0, 1, 'x'));
    sectors.kill_in = 1;
    cr_assert(!put(0, 1, 1, 'y'));
    sectors.kill_in = 1;
    cr_assert(!put(2, 0, 1, 'k'));
    cr_assert(put(2, 1, 1, 'l'));
    cr_assert_str_eq(halves(0), "xxyy");
    sectors_lose_power(&sectors);
    cr_assert_str_eq(halves(0), "mmmm");
    cr_assert_str_eq(halves(1), "bbaaaa");
    cr_assert_str_eq(halves(2), "kkll");
}
