/* sectors.c - files of sectors in memory. */
#include "sectors.h"

#include <assert.h>
#include <string.h>

void sectors_clear(struct sectors *s) {
    for (uint32_t file = 0; file < SECTORS_FILES; file++)
        memset(s->files[file], 0, (size_t)s->count[file] * SECTOR_SIZE);
    memset(s, 0, offsetof(struct sectors, files));
    s->log = 1;
}

/* A sector that is lost keeps its old content in its first half. */
bool sectors_write(struct sectors *s, uint32_t file, uint64_t offset, uint64_t size,
                   const void *bytes) {
    enum { HALF = SECTOR_SIZE / 2 };
    assert(file < SECTORS_FILES && offset + size <= sizeof s->files[file]);
    bool is_killed = s->kill_in > 0 && --s->kill_in == 0;
    if (is_killed && !s->is_unsynced[file])
        memcpy(s->synced[file], s->files[file], sizeof s->files[file]);
    s->is_unsynced[file] = is_killed;
    s->is_corrupt = s->is_ambiguous = s->is_torn = false;
    if (file != 0) s->newest = (uint32_t)(offset / SECTOR_SIZE);
    for (uint64_t at = 0; at < size; at += SECTOR_SIZE, s->torn >>= 1) {
        size_t from = s->torn & 1 ? HALF : 0;
        memcpy(s->files[file][(offset + at) / SECTOR_SIZE] + from,
               (const uint8_t *)bytes + at + from, SECTOR_SIZE - from);
        s->is_torn |= from != 0;
    }
    uint32_t end = (uint32_t)((offset + size) / SECTOR_SIZE);
    if (end > s->count[file]) s->count[file] = end;
    return !is_killed && !s->is_torn;
}

void sectors_lose_power(struct sectors *s) {
    for (uint32_t file = 0; file < SECTORS_FILES; file++) {
        if (s->is_unsynced[file]) memcpy(s->files[file], s->synced[file], sizeof s->files[file]);
        s->is_unsynced[file] = false;
    }
}

uint32_t sectors_count(const struct sectors *s) { return s->count[0] + s->count[1] + s->count[2]; }

uint32_t sectors_newest(const struct sectors *s) { return s->count[0] + s->newest + 1; }

static uint8_t *sector_at(struct sectors *s, uint32_t number) {
    const uint32_t files[SECTORS_FILES] = {0, s->log, 3 - s->log};
    assert(number >= 1);
    for (uint32_t place = 0; place < SECTORS_FILES; place++) {
        uint32_t file = files[place];
        if (number <= s->count[file]) return s->files[file][number - 1];
        number -= s->count[file];
    }
    assert(false);
    return NULL;
}

void sectors_damage(struct sectors *s, uint32_t number, uint32_t from, uint32_t bit) {
    uint8_t *sector = sector_at(s, number);
    if (from != 0) memmove(sector, sector_at(s, from), SECTOR_SIZE);
    else if (bit != 0) sector[(bit - 1) / 8] ^= (uint8_t)(1 << (bit - 1) % 8);
    else memset(sector, 0, SECTOR_SIZE);
    s->is_corrupt = true;
    if (from != 0 || number <= s->count[0]) s->is_ambiguous = true;
}

void sectors_replace(struct sectors *s, uint32_t number, const uint8_t *bytes) {
    memcpy(sector_at(s, number), bytes, SECTOR_SIZE);
    s->is_corrupt = s->is_ambiguous = true;
}
