/* bad_sectors.c - sectors of a simulated file system that a failed sync has left undecided, or that
 * are corrupted. */
#include "inodes.h"

#include <assert.h>
#include <string.h>

/* The bytes of a sector, whether or not its file reaches that far. */
struct extent {
    uint32_t inode;
    size_t start, size;
};

static struct extent extent_of(struct files_place place, size_t size) {
    return (struct extent){place.inode, place.sector * size, size};
}

/* The number of its bytes that the image has. */
static size_t size_within(const struct files *f, enum image image, struct extent e) {
    const size_t size = f->inodes[e.inode].contents[image].size;
    return size <= e.start ? 0 : size - e.start < e.size ? size - e.start : e.size;
}

static void read_extent(const struct files *f, enum image image, struct extent e, uint8_t *out) {
    file_contents_read(&f->inodes[e.inode].contents[image], e.start, out, e.size);
}

/* Puts these bytes into both images, as far as each reaches, if the durable file has the sector. */
static void replace_extent(struct files *f, struct extent e, const uint8_t *bytes) {
    if (size_within(f, IMAGE_DURABLE, e) == 0) return;
    for (enum image image = 0; image < IMAGE_COUNT; image++) {
        const size_t size = size_within(f, image, e);
        if (size > 0)
            file_contents_write(&f->inodes[e.inode].contents[image], e.start, bytes, size);
    }
    inodes_count_stored(f, &f->inodes[e.inode]);
    f->durable_version++;
}

static void describe_extent(const struct files *f, struct extent e, struct text *out) {
    inodes_add_file(f, e.inode, out);
    text_add(out, " bytes %zu..%zu", e.start, e.start + size_within(f, IMAGE_CURRENT, e));
}

/* ---- failed syncs ---- */

static struct undecided *find_undecided(const struct files *f, struct files_place place) {
    for (uint32_t i = 0; i < f->undecided_count; i++) {
        struct undecided *u = &f->undecided[i];
        if (u->place.inode == place.inode && u->place.sector == place.sector) return u;
    }
    return nullptr;
}

/* Without room the sector is durable, which a failed sync also allows. */
static void add_undecided(struct files *f, struct files_place place) {
    if (f->undecided == nullptr)
        f->undecided = files_reallocate(nullptr, FILES_UNDECIDED_MAX * sizeof *f->undecided);
    if (f->undecided_count == FILES_UNDECIDED_MAX) return;
    if (find_undecided(f, place) != nullptr) return;
    struct undecided *u = &f->undecided[f->undecided_count++];
    u->place = place;
    read_extent(f, IMAGE_DURABLE, extent_of(place, sector_size(f)), u->old);
}

void undecided_drop(struct files *f, uint32_t inode, uint32_t first, uint32_t last) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < f->undecided_count; i++) {
        const struct files_place place = f->undecided[i].place;
        if (place.inode == inode && place.sector >= first && place.sector <= last) continue;
        if (count != i) {
            f->undecided[count].place = place;
            memcpy(f->undecided[count].old, f->undecided[i].old, sector_size(f));
        }
        count++;
    }
    f->undecided_count = count;
}

void undecided_update(struct files *f, const struct file_operation *operation, bool has_failed) {
    const uint32_t inode = operation->inode, first = first_sector(f, operation);
    if (operation->change == FILE_RESIZE) {
        const uint32_t rest = (uint32_t)(operation->offset % sector_size(f));
        undecided_drop(f, inode, first + (rest > 0), UINT32_MAX);
        struct undecided *u = find_undecided(f, (struct files_place){inode, first});
        if (u != nullptr) memset(u->old + rest, 0, sector_size(f) - rest);
    } else if (operation->change == FILE_WRITE && has_failed) {
        for (uint32_t sector = first; sector <= last_sector(f, operation); sector++)
            add_undecided(f, (struct files_place){inode, sector});
    } else if (operation->change == FILE_WRITE) {
        undecided_drop(f, inode, first, last_sector(f, operation));
    }
}

void undecided_revert(struct files *f, const struct undecided *u) {
    replace_extent(f, extent_of(u->place, sector_size(f)), u->old);
}

void undecided_describe(const struct files *f, const struct undecided *u, struct text *out) {
    describe_extent(f, extent_of(u->place, sector_size(f)), out);
}

/* ---- corruption ---- */

/* The file with the nth current name. A file with links has only one of them here, and the others
 * give INODE_NONE, which is empty. */
static uint32_t nth_file(const struct files *f, uint32_t nth) {
    const uint32_t file = file_of(f, f->sorted[nth]);
    return inodes_next_name(f, file, INODE_NONE) == f->sorted[nth] ? file : INODE_NONE;
}

/* A file that is larger than the disk consists mostly of holes, which have no sector to corrupt. The
 * holes of other files count, because scenarios name sectors by their numbers. */
static bool skips_holes(const struct file_contents *c) { return c->size > FILES_BYTES_MAX; }

static size_t numbered_size(const struct files *f, uint32_t inode) {
    const struct file_contents *c = &f->inodes[inode].contents[IMAGE_CURRENT];
    return skips_holes(c) ? file_contents_stored(c) : c->size;
}

static struct files_place nth_sector(const struct files *f, uint32_t inode, uint32_t nth) {
    constexpr int PER_BLOCK = FILES_BLOCK / FILES_SECTOR;
    const struct file_contents *c = &f->inodes[inode].contents[IMAGE_CURRENT];
    if (skips_holes(c)) nth = c->blocks[nth / PER_BLOCK].number * PER_BLOCK + nth % PER_BLOCK;
    return (struct files_place){inode, nth};
}

static uint32_t count_file_sectors(const struct files *f, uint32_t inode) {
    const size_t size = numbered_size(f, inode);
    return (uint32_t)((size + FILES_SECTOR - 1) / FILES_SECTOR);
}

uint32_t files_sector_count(const struct files *f, const char *path) {
    if (path != nullptr) return count_file_sectors(f, file_calls_find(f, path));
    uint32_t count = 0;
    for (uint32_t i = 0; i < f->name_count; i++) count += count_file_sectors(f, nth_file(f, i));
    return count;
}

struct files_place files_sector(const struct files *f, const char *path, uint32_t nth) {
    assert(nth < files_sector_count(f, path));
    if (path != nullptr) return nth_sector(f, file_calls_find(f, path), nth);
    uint32_t i = 0;
    for (; nth >= count_file_sectors(f, nth_file(f, i)); i++)
        nth -= count_file_sectors(f, nth_file(f, i));
    return nth_sector(f, nth_file(f, i), nth);
}

uint32_t files_end_of_largest(const struct files *f) {
    uint32_t count = 0, end = 0;
    size_t largest = 0;
    for (uint32_t i = 0; i < f->name_count; i++) {
        const size_t size = numbered_size(f, nth_file(f, i));
        count += count_file_sectors(f, nth_file(f, i));
        if (size <= largest) continue;
        largest = size;
        end = count;
    }
    return end;
}

void files_describe(const struct files *f, struct files_place place, struct text *out) {
    describe_extent(f, extent_of(place, FILES_SECTOR), out);
}

void files_read_sector(const struct files *f, struct files_place place, uint8_t out[FILES_SECTOR]) {
    read_extent(f, IMAGE_CURRENT, extent_of(place, FILES_SECTOR), out);
}

void files_corrupt(struct files *f, struct files_place place, const uint8_t bytes[FILES_SECTOR]) {
    files_write_back(f, f->last);
    replace_extent(f, extent_of(place, FILES_SECTOR), bytes);
}
