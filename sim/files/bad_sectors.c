/* bad_sectors.c - sectors of a simulated file system that a failed sync has left undecided, or that
 * are corrupted. */
#include "inodes.h"

#include <assert.h>
#include <string.h>

/* The number of bytes of the sector that the image has. */
static size_t sector_size(const struct files *f, enum image image, struct files_place place) {
    const size_t size = f->inodes[place.inode].contents[image].size;
    const size_t start = (size_t)place.sector * FILES_SECTOR;
    return size <= start ? 0 : size - start < FILES_SECTOR ? size - start : FILES_SECTOR;
}

static void read_sector(const struct files *f, enum image image, struct files_place place,
                        uint8_t out[FILES_SECTOR]) {
    file_contents_read(&f->inodes[place.inode].contents[image], (size_t)place.sector * FILES_SECTOR,
                       out, FILES_SECTOR);
}

void sector_replace(struct files *f, struct files_place place, const uint8_t bytes[FILES_SECTOR]) {
    if (sector_size(f, IMAGE_DURABLE, place) == 0) return;
    for (enum image image = 0; image < IMAGE_COUNT; image++) {
        const size_t size = sector_size(f, image, place);
        if (size > 0)
            file_contents_write(&f->inodes[place.inode].contents[image],
                                (size_t)place.sector * FILES_SECTOR, bytes, size);
    }
    f->durable_version++;
}

/* ---- failed syncs ---- */

static struct undecided *find_undecided(const struct files *f, struct files_place place) {
    for (uint32_t i = 0; i < f->undecided_count; i++) {
        struct undecided *u = &f->undecided[i];
        if (u->place.inode == place.inode && u->place.sector == place.sector) return u;
    }
    return NULL;
}

/* Without room the sector is durable, which a failed sync also allows. */
static void add_undecided(struct files *f, struct files_place place) {
    if (f->undecided == NULL)
        f->undecided = files_reallocate(NULL, FILES_UNDECIDED_MAX * sizeof *f->undecided);
    if (f->undecided_count == FILES_UNDECIDED_MAX) return;
    if (find_undecided(f, place) != NULL) return;
    struct undecided *u = &f->undecided[f->undecided_count++];
    u->place = place;
    read_sector(f, IMAGE_DURABLE, place, u->old);
}

void undecided_drop(struct files *f, uint32_t inode, uint32_t first, uint32_t last) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < f->undecided_count; i++) {
        const struct files_place place = f->undecided[i].place;
        if (place.inode == inode && place.sector >= first && place.sector <= last) continue;
        if (count != i) f->undecided[count] = f->undecided[i];
        count++;
    }
    f->undecided_count = count;
}

void undecided_update(struct files *f, const struct file_operation *operation, bool has_failed) {
    const uint32_t inode = operation->inode, first = first_sector(operation);
    if (operation->change == FILE_RESIZE) {
        const uint32_t rest = operation->offset % FILES_SECTOR;
        undecided_drop(f, inode, first + (rest > 0), UINT32_MAX);
        struct undecided *u = find_undecided(f, (struct files_place){inode, first});
        if (u != NULL) memset(u->old + rest, 0, FILES_SECTOR - rest);
    } else if (operation->change == FILE_WRITE && has_failed) {
        for (uint32_t sector = first; sector <= last_sector(operation); sector++)
            add_undecided(f, (struct files_place){inode, sector});
    } else if (operation->change == FILE_WRITE) {
        undecided_drop(f, inode, first, last_sector(operation));
    }
}

/* ---- corruption ---- */

/* The file with the nth current name. A file with links has only one of them here, and the others
 * give INODE_NONE, which is empty. */
static uint32_t nth_file(const struct files *f, uint32_t nth) {
    const uint32_t file = file_of(f, f->sorted[nth]);
    return inodes_next_name(f, file, INODE_NONE) == f->sorted[nth] ? file : INODE_NONE;
}

static uint32_t count_sectors(const struct files *f, uint32_t inode) {
    const size_t size = f->inodes[inode].contents[IMAGE_CURRENT].size;
    return (uint32_t)((size + FILES_SECTOR - 1) / FILES_SECTOR);
}

uint32_t files_sector_count(const struct files *f, const char *path) {
    if (path != NULL) return count_sectors(f, file_calls_find(f, path));
    uint32_t count = 0;
    for (uint32_t i = 0; i < f->name_count; i++) count += count_sectors(f, nth_file(f, i));
    return count;
}

struct files_place files_sector(const struct files *f, const char *path, uint32_t nth) {
    assert(nth < files_sector_count(f, path));
    if (path != NULL) return (struct files_place){file_calls_find(f, path), nth};
    uint32_t i = 0;
    for (; nth >= count_sectors(f, nth_file(f, i)); i++) nth -= count_sectors(f, nth_file(f, i));
    return (struct files_place){nth_file(f, i), nth};
}

uint32_t files_end_of_largest(const struct files *f) {
    uint32_t count = 0, end = 0;
    size_t largest = 0;
    for (uint32_t i = 0; i < f->name_count; i++) {
        const size_t size = f->inodes[nth_file(f, i)].contents[IMAGE_CURRENT].size;
        count += count_sectors(f, nth_file(f, i));
        if (size <= largest) continue;
        largest = size;
        end = count;
    }
    return end;
}

void files_describe(const struct files *f, struct files_place place, struct text *out) {
    const size_t start = (size_t)place.sector * FILES_SECTOR;
    inodes_add_file(f, place.inode, out);
    text_add(out, " bytes %zu..%zu", start, start + sector_size(f, IMAGE_CURRENT, place));
}

void files_read_sector(const struct files *f, struct files_place place, uint8_t out[FILES_SECTOR]) {
    read_sector(f, IMAGE_CURRENT, place, out);
}

void files_corrupt(struct files *f, struct files_place place, const uint8_t bytes[FILES_SECTOR]) {
    files_write_back(f, f->last);
    sector_replace(f, place, bytes);
}
