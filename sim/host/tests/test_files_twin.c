/* test_files_twin.c - random calls, syncs, crashes, errors and corruptions have the same results in
 * the file system and in a naive twin. The twin keeps one list of all operations, marks those that are
 * durable, and builds each image by replaying the list. It never reuses the number of a file. Its unit
 * is a cell of 64 equal bytes, and a write has a mark on each sector that is lost or undecided. */
#include <criterion/criterion.h>
#include <errno.h>
#include <raftsim/host.h>
#include <string.h>

#include "inodes.h"

enum { RUNS = 600, STEPS = 200, SIZE = 48, PATHS = 6, HANDLES = 4, SYNCS = 3 };
enum {
    CELL = 64,
    SECTOR_CELLS = FILES_SECTOR / CELL,
    SECTORS = SIZE / SECTOR_CELLS,
    GARBAGE = 255
};

/* Paths 0 and 1 are directories. Path p + 2 is in directory p, and the others are in the root. */
static const char *const paths[PATHS] = {"d", "e", "d/a", "e/a", "a", "b"};

struct twin_image {
    int named[PATHS]; /* The file or directory, or 0. */
    uint64_t named_by[STEPS + 1];
    size_t size[STEPS + 1];
    uint8_t bytes[STEPS + 1][SIZE];
};

static struct twin {
    struct twin_operation {
        enum file_change change;
        int file, from, to; /* Paths; -1 is none. */
        size_t offset, size;
        uint8_t byte;
        bool is_durable, is_undone;
        enum fate { WRITTEN, LOST, GARBLED, UNDECIDED } fates[SECTORS];
    } operations[STEPS + 1];
    uint64_t last, issued;
    int open[HANDLES + 1];
    struct twin_image now;
    struct twin_image
        base; /* What the last corruption has left; it replaces all earlier operations. */
    struct {
        struct files_sync real;
        uint64_t last, last_name;
        int file;
        bool has_failed;
    } syncs[SYNCS];
    int sync_count;
    bool is_full, fails_next[FILES_CALL_COUNT];
    struct twin_place {
        int file;
        size_t sector;
    } undecided[STEPS * SECTORS]; /* In the order of their failures. */
    uint32_t undecided_count;
} t;

static struct files *f, *copy;
static uint64_t state;

static uint32_t below(uint64_t limit) {
    state = state * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)((state >> 33) % limit);
}

/* Criterion's assertions are too slow for inner loops. */
#define SAME(a, b)                                                                                 \
    do {                                                                                           \
        if ((int64_t)(a) != (int64_t)(b)) cr_assert_fail("%s != %s", #a, #b);                      \
    } while (0)

/* ---- images and calls ---- */

static void apply(struct twin_image *image, uint64_t number, bool is_durable) {
    const struct twin_operation *o = &t.operations[number];
    if (o->change == FILE_NAME) {
        if (o->from >= 0) image->named[o->from] = 0;
        if (o->to < 0) return;
        image->named[o->to] = o->file;
        image->named_by[o->file] = number;
        if (o->to < 2 && o->from >= 0) {
            image->named[o->to + 2] = image->named[o->from + 2];
            image->named[o->from + 2] = 0;
        }
    } else if (o->change == FILE_RESIZE) {
        memset(image->bytes[o->file] + o->size, 0, SIZE - o->size);
        image->size[o->file] = o->size;
    } else {
        for (size_t at = o->offset; at < o->offset + o->size; at++) {
            const enum fate fate = o->fates[at / SECTOR_CELLS];
            if (fate == LOST || (fate == UNDECIDED && is_durable)) continue;
            image->bytes[o->file][at] = fate == GARBLED ? GARBAGE : o->byte;
        }
        if (o->offset + o->size > image->size[o->file]) image->size[o->file] = o->offset + o->size;
    }
}

static void build(struct twin_image *image, bool is_durable) {
    *image = t.base;
    for (uint64_t i = 1; i <= t.last; i++)
        if (is_durable ? t.operations[i].is_durable : !t.operations[i].is_undone)
            apply(image, i, is_durable);
}

static void add(struct twin_operation operation) {
    t.operations[++t.last] = operation;
    apply(&t.now, t.last, false);
}

static void add_name(int file, int from, int to) {
    add((struct twin_operation){.change = FILE_NAME, .file = file, .from = from, .to = to});
}

static bool has_parent(int path) { return path < 2 || path > 3 || t.now.named[path - 2] != 0; }
static bool has_child(int path) { return path < 2 && t.now.named[path + 2] != 0; }
static bool is_pending(uint64_t i) {
    return !t.operations[i].is_durable && !t.operations[i].is_undone;
}

static void change_name(void) {
    const int path = (int)below(PATHS), file = t.now.named[path];
    if (below(3) == 0) {
        SAME(files_unlink(f, paths[path]), !file ? -ENOENT : has_child(path) ? -ENOTEMPTY : 0);
        if (file && !has_child(path)) add_name(file, path, -1);
    } else if (path < 2 && !file) {
        SAME(files_mkdir(f, paths[path]), t.is_full ? -ENOSPC : 0);
        if (!t.is_full) add_name((int)t.last + 1, -1, path);
    } else {
        const int to = path < 2 ? 1 - path : 2 + (int)below(PATHS - 2);
        const int result = !file || !has_parent(to) ? -ENOENT : has_child(to) ? -ENOTEMPTY : 0;
        SAME(files_rename(f, paths[path], paths[to]), result);
        if (result == 0 && to != path) add_name(file, path, to);
    }
}

static bool take_failure(enum files_call call) {
    const bool fails = t.fails_next[call];
    t.fails_next[call] = false;
    return fails;
}

static int space_error(int file, size_t end) {
    return t.is_full && end > t.now.size[file] ? -ENOSPC : 0;
}

static void open_file(void) {
    const int path = 2 + (int)below(PATHS - 2);
    const bool is_new = !t.now.named[path];
    const int error = !has_parent(path) ? -ENOENT : is_new && t.is_full ? -ENOSPC : 0;
    int handle = 1;
    while (t.open[handle]) handle++;
    SAME(files_open(f, paths[path], HOST_CREATE), error ? error : handle);
    if (!error && is_new) add_name((int)t.last + 1, -1, path);
    t.open[handle] = t.now.named[path];
}

static void resize_file(int handle) {
    const int file = t.open[handle];
    const size_t size = below(3) == 0 ? 0 : below(SIZE / 2);
    const bool is_allocate = below(2);
    const int error = space_error(file, size);
    SAME((is_allocate ? files_allocate : files_truncate)(f, handle, size * CELL), error);
    if (!error && (is_allocate ? size > t.now.size[file] : size != t.now.size[file]))
        add((struct twin_operation){.change = FILE_RESIZE, .file = file, .size = size});
}

static void write_file(int handle) {
    const int file = t.open[handle];
    const size_t offset = below(SIZE / 2), size = 1 + below(SIZE / 2);
    const int error = take_failure(FILES_WRITE) ? -EIO : space_error(file, offset + size);
    uint8_t bytes[SIZE * CELL];
    memset(bytes, (int)below(GARBAGE), sizeof bytes);
    SAME(files_pwrite(f, handle, bytes, size * CELL, offset * CELL),
         error ? error : (int64_t)size * CELL);
    if (error) return;
    add((struct twin_operation){
        .change = FILE_WRITE, .file = file, .offset = offset, .size = size, .byte = bytes[0]});
}

static void use_handle(int handle) {
    if (!t.open[handle]) {
        SAME(files_size(f, handle), -EBADF);
        open_file();
    } else if (below(8) == 0) {
        SAME(files_close(f, handle), 0);
        t.open[handle] = 0;
    } else if (below(4) == 0) {
        resize_file(handle);
    } else {
        write_file(handle);
    }
}

/* ---- sectors of failed syncs ---- */

static bool touches(const struct twin_operation *o, size_t sector) {
    return o->offset < (sector + 1) * SECTOR_CELLS && o->offset + o->size > sector * SECTOR_CELLS;
}

static uint32_t find_undecided(int file, size_t sector) {
    uint32_t i = 0;
    while (i < t.undecided_count &&
           (t.undecided[i].file != file || t.undecided[i].sector != sector))
        i++;
    return i;
}

static void decide(uint32_t i, enum fate fate) {
    const struct twin_place place = t.undecided[i];
    for (struct twin_operation *o = t.operations; o <= &t.operations[t.last]; o++)
        if (o->file == place.file && o->fates[place.sector] == UNDECIDED)
            o->fates[place.sector] = fate;
    memmove(t.undecided + i, t.undecided + i + 1, (--t.undecided_count - i) * sizeof place);
}

static void make_durable(uint64_t number, bool has_failed) {
    struct twin_operation *o = &t.operations[number];
    o->is_durable = true;
    for (size_t sector = 0; sector < SECTORS; sector++) {
        const uint32_t i = find_undecided(o->file, sector);
        const bool is_written = o->change == FILE_WRITE && touches(o, sector);
        const bool is_cut = o->change == FILE_RESIZE && o->size <= sector * SECTOR_CELLS;
        if (is_written && has_failed) {
            o->fates[sector] = UNDECIDED;
            if (i == t.undecided_count)
                t.undecided[t.undecided_count++] = (struct twin_place){o->file, sector};
        } else if ((is_written || is_cut) && i < t.undecided_count) {
            decide(i, WRITTEN);
        }
    }
}

/* A file that nothing can bring back has no sectors to lose. */
static void forget_removed_files(void) {
    static struct twin_image durable;
    if (t.undecided_count == 0) return;
    bool exists[STEPS + 1] = {0};
    build(&durable, true);
    for (int path = 0; path < PATHS; path++) exists[durable.named[path]] = true;
    for (int handle = 1; handle <= HANDLES; handle++) exists[t.open[handle]] = true;
    for (uint64_t i = 1; i <= t.last; i++) exists[t.operations[i].file] |= is_pending(i);
    for (uint32_t i = t.undecided_count; i-- > 0;)
        if (!exists[t.undecided[i].file]) decide(i, WRITTEN);
}

/* ---- syncs ---- */

static bool is_ordered_emptying(const struct twin_operation *o) {
    return o->change == FILE_RESIZE && o->size == 0 && !f->model.has_strict_names;
}

static bool is_covered(int sync, uint64_t i) {
    if (t.operations[i].change == FILE_NAME) return is_pending(i) && i <= t.syncs[sync].last_name;
    return is_pending(i) && t.operations[i].file == t.syncs[sync].file && i <= t.syncs[sync].last;
}

static bool has_work(int sync) {
    for (uint64_t i = 1; i <= t.last; i++)
        if (is_covered(sync, i)) return true;
    return false;
}

static void request_sync(int handle) {
    const int sync = t.sync_count++, file = t.open[handle];
    t.syncs[sync].file = file;
    t.syncs[sync].last = t.last;
    t.syncs[sync].last_name = 0;
    const bool has_failed = has_work(sync) && take_failure(FILES_SYNC);
    t.syncs[sync].has_failed = has_failed;
    if (!file) t.syncs[sync].last_name = t.last;
    else if (!f->model.has_strict_names && !has_failed)
        t.syncs[sync].last_name = t.now.named_by[file];
    struct files_sync *real = &t.syncs[sync].real;
    SAME(file ? files_sync_file(f, handle, real) : files_sync_directory(f, ".", real),
         has_work(sync));
    SAME(real->has_failed, has_failed);
}

static void complete_sync(void) {
    if (t.issued < t.syncs[0].last) t.issued = t.syncs[0].last;
    files_complete(f, &t.syncs[0].real);
    bool is_due[STEPS + 1], is_emptied[STEPS + 1] = {0}, has_later_name = false;
    for (uint64_t i = t.last; i > 0; i--) {
        const struct twin_operation *o = &t.operations[i];
        has_later_name |= o->change == FILE_NAME && is_covered(0, i);
        is_emptied[o->file] |= has_later_name && is_pending(i) && is_ordered_emptying(o);
        is_due[i] =
            is_covered(0, i) || (is_pending(i) && o->change != FILE_NAME && is_emptied[o->file]);
    }
    for (uint64_t i = 1; i <= t.last; i++)
        if (is_due[i]) make_durable(i, t.syncs[0].has_failed);
    memmove(t.syncs, t.syncs + 1, (size_t)--t.sync_count * sizeof *t.syncs);
}

static uint32_t unsynced(void) {
    forget_removed_files();
    uint32_t count = t.undecided_count;
    for (uint64_t i = 1; i <= t.issued; i++) count += is_pending(i);
    return count;
}

static void write_back(void) {
    for (uint64_t i = 1; i <= t.issued; i++)
        if (is_pending(i)) make_durable(i, false);
    while (t.undecided_count > 0) decide(0, WRITTEN);
}

/* ---- crashes ---- */

/* The three rules of files.h, as what the loss of operation `i` means for the later ones. */
static void lose_later(uint64_t i, size_t sector) {
    const struct twin_operation *o = &t.operations[i];
    for (struct twin_operation *later = &t.operations[i + 1]; later <= &t.operations[t.last];
         later++) {
        if ((o->change == FILE_NAME) != (later->change == FILE_NAME)) continue;
        if (o->change != FILE_NAME && o->file != later->file) continue;
        if (o->change != FILE_WRITE) later->is_undone = true;
        else later->fates[sector] = LOST;
    }
}

/* The first tear of a whole write decides its fate; otherwise the first one of each sector does. */
static void tear(uint64_t i, uint32_t nth, const struct files_loss *loss) {
    struct twin_operation *o = &t.operations[i];
    const struct files_tear *first[1 + SECTORS] = {0};
    for (const struct files_tear *x = loss->tears + loss->tear_count; x-- > loss->tears;)
        if (x->nth == nth) first[x->sector] = x;
    if (first[0] != NULL && !first[0]->is_garbage) o->is_undone = true;
    if (first[0] != NULL && o->change != FILE_WRITE) lose_later(i, 0);
    for (size_t sector = 0; sector < SECTORS && o->change == FILE_WRITE; sector++) {
        if (!touches(o, sector)) continue;
        const struct files_tear *x =
            first[0] != NULL ? first[0] : first[1 + sector - o->offset / SECTOR_CELLS];
        if (x == NULL) continue;
        o->fates[sector] = x->is_garbage ? GARBLED : LOST;
        lose_later(i, sector);
    }
}

static bool is_whole(const struct twin_operation *o) {
    for (size_t sector = 0; sector < SECTORS && o->change == FILE_WRITE; sector++)
        if (touches(o, sector) && o->fates[sector] != WRITTEN) return false;
    return !o->is_undone;
}

/* Returns the number of undecided sectors that are lost. */
static uint32_t lose_undecided(const struct files_loss *loss) {
    uint32_t lost = 0;
    for (uint32_t nth = 1; t.undecided_count > 0; nth++) {
        const struct twin_place place = t.undecided[0];
        bool is_lost = nth > loss->kept;
        for (uint32_t i = 0; i < loss->tear_count; i++)
            is_lost |= loss->tears[i].nth == nth && loss->tears[i].sector <= 1;
        for (uint64_t i = 1; is_lost && i <= t.last; i++)
            if (is_pending(i) && t.operations[i].file == place.file)
                t.operations[i].fates[place.sector] = LOST;
        decide(0, is_lost ? LOST : WRITTEN);
        lost += is_lost;
    }
    return lost;
}

/* Returns the number of writes that are lost. */
static uint32_t lose_power(const struct files_loss *loss) {
    uint64_t pending[STEPS];
    uint32_t count = 0, nth = t.undecided_count + 1, lost = lose_undecided(loss);
    bool has_lost_emptying = false;
    for (uint64_t i = 1; i <= t.last; i++)
        if (is_pending(i)) pending[count++] = i;
    for (uint32_t i = 0; i < count; i++, nth++) {
        struct twin_operation *o = &t.operations[pending[i]];
        tear(pending[i], nth, loss);
        o->is_undone |= nth > loss->kept || (o->change == FILE_NAME && has_lost_emptying);
        o->is_durable = !o->is_undone;
        has_lost_emptying |= o->is_undone && is_ordered_emptying(o);
        lost += !is_whole(o);
    }
    return lost;
}

static void crash(void) {
    struct choice_odds odds = {
        .odds = {[CHOICE_TEAR] = choice_percent(70), [CHOICE_CRASH_KEEP] = CHOICE_UNIFORM}};
    struct choices choices;
    choices_random(&choices, below(UINT32_MAX), &odds, NULL);
    struct choices same = choices;
    const struct files_loss loss = files_choose_loss(f, t.issued, &same, 1);
    const uint32_t lost = files_crash(f, t.issued, files_choose_crash(f, t.issued, &choices, 1));
    for (uint64_t i = t.issued + 1; i <= t.last; i++) t.operations[i].is_undone |= is_pending(i);
    memset(t.open, 0, sizeof t.open);
    SAME(lost, loss.kept < unsynced() || loss.tear_count > 0 ? lose_power(&loss) : 0);
    SAME(files_lost(f)[0] != '\0', lost > 0);
    t.sync_count = 0;
    build(&t.now, false);
}

/* ---- corruption and errors ---- */

static uint32_t sector_count(int path) {
    return (uint32_t)(t.now.size[t.now.named[path]] + SECTOR_CELLS - 1) / SECTOR_CELLS;
}

/* A sector gets the contents of any sector, perhaps with a flipped bit. */
static void corrupt(void) {
    const int to = 2 + (int)below(PATHS - 2), from = below(2) ? to : 2 + (int)below(PATHS - 2);
    SAME(files_sector_count(f, NULL),
         sector_count(2) + sector_count(3) + sector_count(4) + sector_count(5));
    if (sector_count(to) == 0 || sector_count(from) == 0) return;
    const uint32_t target = below(sector_count(to)), source = below(sector_count(from));
    const uint32_t bit = below(8 * FILES_SECTOR), cell = bit / 8 / CELL;
    uint8_t bytes[FILES_SECTOR], cells[SECTOR_CELLS];
    files_read_sector(f, files_sector(f, paths[from], source), bytes);
    memcpy(cells, &t.now.bytes[t.now.named[from]][source * SECTOR_CELLS], sizeof cells);
    if (below(2) && cells[cell] != GARBAGE) {
        bytes[bit / 8] ^= (uint8_t)(1 << bit % 8);
        cells[cell] = GARBAGE;
    }
    files_corrupt(f, files_sector(f, paths[to], target), bytes);
    const int file = t.now.named[to];
    for (size_t at = target * SECTOR_CELLS; at / SECTOR_CELLS == target && at < t.now.size[file];
         at++)
        t.now.bytes[file][at] = cells[at % SECTOR_CELLS];
    t.base = t.now;
    t.undecided_count = 0;
    for (uint64_t i = 1; i <= t.last; i++)
        t.operations[i] = (struct twin_operation){.is_undone = true};
}

static void plan_error(void) {
    const enum files_call call = below(3) == 0 ? FILES_WRITE : FILES_SYNC;
    if (t.is_full || below(4) == 0) {
        t.is_full = !t.is_full;
        files_set_full(f, t.is_full);
    } else {
        files_fail_next(f, call);
        t.fails_next[call] = true;
    }
}

/* ---- the runs ---- */

static void compare_file(struct files *files, int handle, const struct twin_image *image,
                         int file) {
    uint8_t bytes[SIZE][CELL];
    SAME(files_pread(files, handle, bytes, sizeof bytes, 0), image->size[file] * CELL);
    for (size_t at = 0; at < image->size[file]; at++) {
        const bool is_garbage = memcmp(bytes[at], bytes[at] + 1, CELL - 1) != 0;
        SAME(is_garbage ? GARBAGE : bytes[at][0], image->bytes[file][at]);
    }
}

static void compare(struct files *files, const struct twin_image *image) {
    static const int root[] = {4, 5, 0, 1}; /* In sorted order. */
    char name[8];
    uint32_t nth = 0;
    for (int i = 0; i < 4; i++) {
        if (!image->named[root[i]]) continue;
        SAME(files_list(files, ".", nth++, name, sizeof name), 1);
        SAME(strcmp(name, paths[root[i]]), 0);
    }
    SAME(files_list(files, ".", nth, name, sizeof name), 0);
    for (int path = 2; path < PATHS; path++) {
        const int handle = files_open(files, paths[path], 0);
        SAME(handle == -ENOENT, !image->named[path]);
        if (handle < 0) continue;
        compare_file(files, handle, image, image->named[path]);
        files_close(files, handle);
    }
}

static void step(bool has_faults) {
    const uint32_t choice = below(has_faults ? 44 : 40);
    const int handle = 1 + (int)below(HANDLES);
    if (choice < 20) use_handle(handle);
    else if (choice < 29) change_name();
    else if (choice < 32 && t.sync_count < SYNCS) request_sync(handle);
    else if (choice < 35 && t.sync_count > 0) complete_sync();
    else if (choice < 38) t.issued += below(t.last - t.issued + 1);
    else if (choice >= 40) plan_error();
    else if (below(4) > 0) {
        crash();
        if (has_faults && below(3) == 0) corrupt();
    } else {
        files_write_back(f, t.issued);
        write_back();
    }
}

Test(files, agree_with_a_naive_twin) {
    static struct twin_image durable;
    f = files_new();
    copy = files_new();
    for (int run = 0; run < RUNS; run++) {
        files_clear(f);
        files_set_model(f, (struct files_model){run % 4 == 0, run % 3 == 0});
        memset(&t, 0, sizeof t);
        for (int i = 0; i < STEPS; i++) {
            const uint64_t version = files_durable_version(f);
            step(run % 5 >= 2);
            SAME(files_last(f), t.last);
            SAME(files_unsynced(f, t.issued), unsynced());
            compare(f, &t.now);
            for (int handle = 1; handle <= HANDLES; handle++)
                if (t.open[handle]) compare_file(f, handle, &t.now, t.open[handle]);
            if (i == 0 || files_durable_version(f) != version) build(&durable, true);
            const bool is_durable = below(4) > 0;
            SAME(files_copy(copy, f, is_durable), true);
            compare(copy, is_durable ? &durable : &t.now);
        }
        files_crash(f, t.issued, 0);
        files_copy(copy, f, true);
        SAME(f->used_bytes, copy->used_bytes); /* No space has leaked. */
    }
    files_free(copy);
    files_free(f);
}
