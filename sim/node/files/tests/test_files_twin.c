/* test_files_twin.c - random calls, syncs, crashes, errors and corruptions have the same results in
 * the file system and in a naive twin. The twin keeps one list of all operations, marks those that are
 * durable, and builds each image by replaying the list. It never reuses the number of a file. Its unit
 * is a cell of 64 equal bytes, and a write has a mark on each sector that is lost or undecided. */
#include <criterion/criterion.h>
#include <errno.h>
#include <raftsim/host.h>
#include <string.h>

#include "node/files/inodes.h"

constexpr int RUNS = 600;
constexpr int STEPS = 200;
constexpr int SIZE = 144;
constexpr int PATHS = 6;
constexpr int HANDLES = 4;
constexpr int SYNCS = 3;
enum {
    CELL = 64,
    SECTOR_CELLS = FILES_SECTOR / CELL,
    SECTORS = SIZE / SECTOR_CELLS,
    BLOCK_CELLS = FILES_BLOCK / CELL,
    GARBAGE = 255,
    ROOT = STEPS + 1 /* Any other file or directory has the number of its first operation. */
};

/* Paths 0 and 1 are directories. Path p + 2 is in directory p, and the others are in the root. */
static const char *const paths[PATHS] = {"d", "e", "d/a", "e/a", "a", "b"};

struct twin_image {
    int named[PATHS];     /* The file or directory, or 0. */
    int child[STEPS + 1]; /* Of each directory, even of one without a name. */
    uint64_t named_by[STEPS + 1];
    size_t size[STEPS + 1];
    uint8_t bytes[STEPS + 1][SIZE];
};

static struct twin {
    struct twin_operation {
        enum file_change change;
        int file, from, to;          /* Paths; -1 is none. */
        int source, target, removed; /* Directories; 0 is none. */
        uint64_t follows;
        size_t offset, size;
        uint8_t byte;
        bool is_durable, is_undone;
        bool is_size_lost; /* All that survives of this truncation is `zeroes`. */
        bool zeroes[SECTORS];
        enum side_action { WRITTEN, LOST, GARBLED, UNDECIDED } side_actions[SECTORS];
    } operations[STEPS + 1];
    uint64_t last, issued;
    int open[HANDLES + 1];
    bool has_error[HANDLES + 1];
    struct twin_image now;
    struct twin_image
        base; /* What the last corruption has left; it replaces all earlier operations. */
    struct {
        struct files_sync real;
        uint64_t last, last_name;
        int file, directory;
        bool has_failed;
    } syncs[SYNCS];
    int sync_count;
    size_t span, free; /* Offsets and sizes are up to `span`. A full disk has `free` cells. */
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

static void set_name(struct twin_image *image, int directory, int path, int file) {
    if (directory == ROOT) image->named[path] = file;
    else if (directory != 0) image->child[directory] = file;
    for (int p = 0; p < 2; p++) image->named[p + 2] = image->child[image->named[p]];
}

static void apply(struct twin_image *image, uint64_t number, bool is_durable) {
    const struct twin_operation *o = &t.operations[number];
    if (o->change == FILE_NAME) {
        set_name(image, o->source, o->from, 0);
        set_name(image, o->target, o->to, o->file);
        if (o->to >= 0) image->named_by[o->file] = number;
    } else if (o->is_size_lost) {
        for (size_t at = o->size; at < SIZE; at++)
            if (o->zeroes[at / SECTOR_CELLS]) image->bytes[o->file][at] = 0;
    } else if (o->change == FILE_RESIZE) {
        memset(image->bytes[o->file] + o->size, 0, SIZE - o->size);
        image->size[o->file] = o->size;
    } else {
        for (size_t at = o->offset; at < o->offset + o->size; at++) {
            const enum side_action side_action = o->side_actions[at / SECTOR_CELLS];
            if (side_action == LOST || (side_action == UNDECIDED && is_durable)) continue;
            image->bytes[o->file][at] = side_action == GARBLED ? GARBAGE : o->byte;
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

static bool is_pending(uint64_t i) {
    return !t.operations[i].is_durable && !t.operations[i].is_undone;
}

static int directory_of(int path) {
    return path < 0 ? 0 : path == 2 || path == 3 ? t.now.named[path - 2] : ROOT;
}

static void add_name(int file, int from, int to) {
    struct twin_operation o = {.change = FILE_NAME, .file = file, .from = from, .to = to};
    o.source = directory_of(from);
    o.target = directory_of(to);
    const int removed = to >= 0 ? to : from;
    if (removed < 2) o.removed = t.now.named[removed];
    if (from >= 0 && to >= 0 && o.source != o.target && o.target != ROOT &&
        is_pending(t.now.named_by[o.target]))
        o.follows = t.now.named_by[o.target];
    add(o);
}

static bool has_parent(int path) { return path < 2 || path > 3 || t.now.named[path - 2] != 0; }
static bool has_child(int path) { return path < 2 && t.now.named[path + 2] != 0; }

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

static int take_space(int file, size_t end) {
    if (!t.is_full || end <= t.now.size[file]) return 0;
    if (end - t.now.size[file] > t.free) return -ENOSPC;
    t.free -= end - t.now.size[file];
    return 0;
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
    t.has_error[handle] = false;
}

static void resize_file(int handle) {
    const int file = t.open[handle];
    const size_t size = below(3) == 0 ? 0 : below(2 * t.span);
    const bool is_allocate = below(2);
    const int error = take_space(file, size);
    SAME((is_allocate ? files_allocate : files_truncate)(f, handle, size * CELL), error);
    if (!error && (is_allocate ? size > t.now.size[file] : size != t.now.size[file]))
        add((struct twin_operation){.change = FILE_RESIZE, .file = file, .size = size});
}

static void write_file(int handle) {
    const int file = t.open[handle];
    const size_t offset = below(t.span), wanted = 1 + below(t.span);
    size_t size = wanted;
    while (t.is_full && t.free > 0 && size > 1 && offset + size > t.now.size[file] + t.free) size--;
    const int error = take_failure(FILES_WRITE) ? -EIO : take_space(file, offset + size);
    uint8_t bytes[SIZE * CELL];
    memset(bytes, (int)below(GARBAGE), sizeof bytes);
    SAME(files_pwrite(f, handle, bytes, wanted * CELL, offset * CELL),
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

static void decide(uint32_t i, enum side_action side_action) {
    const struct twin_place place = t.undecided[i];
    for (struct twin_operation *o = t.operations; o <= &t.operations[t.last]; o++)
        if (o->file == place.file && o->side_actions[place.sector] == UNDECIDED)
            o->side_actions[place.sector] = side_action;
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
            o->side_actions[sector] = UNDECIDED;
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
    for (uint64_t i = 1; i <= t.last; i++) exists[durable.child[i]] = true;
    for (int handle = 1; handle <= HANDLES; handle++) exists[t.open[handle]] = true;
    for (uint64_t i = 1; i <= t.last; i++) exists[t.operations[i].file] |= is_pending(i);
    for (uint32_t i = t.undecided_count; i-- > 0;)
        if (!exists[t.undecided[i].file]) decide(i, WRITTEN);
}

/* ---- syncs ---- */

static bool is_in(const struct twin_operation *o, int directory) {
    return directory != 0 &&
           (o->source == directory || o->target == directory || o->removed == directory);
}

/* True if the change of names `i` cannot be durable without the earlier operation `j`. */
static bool depends(uint64_t i, uint64_t j) {
    const struct twin_operation *o = &t.operations[i], *earlier = &t.operations[j];
    if (o->change != FILE_NAME || earlier->change == FILE_WRITE) return false;
    if (!f->model.has_strict_names) return true;
    return earlier->change == FILE_NAME &&
           (j <= o->follows || is_in(earlier, o->source) || is_in(earlier, o->target) ||
            is_in(earlier, o->removed));
}

static bool is_covered(int sync, uint64_t i) {
    const struct twin_operation *o = &t.operations[i];
    if (!is_pending(i) || i > t.syncs[sync].last) return false;
    if (o->change != FILE_NAME) return o->file == t.syncs[sync].file;
    return i <= t.syncs[sync].last_name || is_in(o, t.syncs[sync].directory);
}

static bool has_work(int sync) {
    for (uint64_t i = 1; i <= t.last; i++)
        if (is_covered(sync, i)) return true;
    return false;
}

static void request_sync(int handle) {
    const int sync = t.sync_count++, file = t.open[handle];
    t.syncs[sync].file = file;
    const bool has_old_error = file && t.has_error[handle];
    t.syncs[sync].last = has_old_error ? 0 : t.last;
    t.syncs[sync].last_name = 0;
    const int path = (int)below(3), directory = path < 2 ? t.now.named[path] : 0;
    t.syncs[sync].directory = 0;
    const bool has_new_error = has_work(sync) && take_failure(FILES_SYNC);
    const bool has_failed = has_old_error || has_new_error;
    for (int other = 1; other <= HANDLES; other++)
        t.has_error[other] |= has_new_error && t.open[other] == file;
    t.has_error[handle] = false;
    t.syncs[sync].has_failed = has_failed;
    if (!file) t.syncs[sync].directory = directory ? directory : ROOT;
    if (!f->model.has_strict_names && !has_failed)
        t.syncs[sync].last_name = file ? t.now.named_by[file] : t.last;
    struct files_sync *real = &t.syncs[sync].real;
    SAME(file ? files_sync_file(f, handle, real)
              : files_sync_directory(f, directory ? paths[path] : ".", real),
         has_failed || has_work(sync));
    SAME(real->has_failed, has_failed);
}

static void shorten(struct twin_operation *write, size_t end) {
    if (write->offset + write->size <= end) return;
    if (write->offset < end) write->size = end - write->offset;
    else write->is_undone = true;
}

/* A truncation that is durable before the earlier writes takes the bytes that it cuts off. */
static void make_durable_ahead(uint64_t i) {
    const struct twin_operation *o = &t.operations[i];
    for (uint64_t j = 1; o->change == FILE_RESIZE && j < i; j++)
        if (is_pending(j) && t.operations[j].change == FILE_WRITE &&
            t.operations[j].file == o->file)
            shorten(&t.operations[j], o->size);
    make_durable(i, false);
}

static void complete_sync(void) {
    if (t.issued < t.syncs[0].last) t.issued = t.syncs[0].last;
    files_complete(f, &t.syncs[0].real);
    for (uint64_t i = 1; i <= t.last; i++)
        if (is_covered(0, i) && t.operations[i].change != FILE_NAME)
            make_durable(i, t.syncs[0].has_failed);
    bool is_due[STEPS + 1] = {0};
    for (uint64_t i = t.last; i > 0; i--) {
        is_due[i] |= is_covered(0, i);
        for (uint64_t j = 1; is_due[i] && j < i; j++) is_due[j] |= is_pending(j) && depends(i, j);
    }
    for (uint64_t i = 1; i <= t.last; i++)
        if (is_due[i]) make_durable_ahead(i);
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

static void lose_later(uint64_t i, size_t sector) {
    for (uint64_t later = i + 1; later <= t.last; later++)
        if (is_pending(later) && t.operations[later].file == t.operations[i].file)
            t.operations[later].side_actions[sector] = LOST;
}

/* The files whose size a power loss no longer changes. */
static struct fixed_size {
    bool is_fixed;
    size_t limit;               /* No write survives from here on. */
    struct twin_operation *cut; /* The lost change of the size, or nullptr. */
} fixed_sizes[STEPS + 1];

static void fix_size(int file, struct twin_operation *cut) {
    static struct twin_image durable;
    build(&durable, true);
    size_t limit = durable.size[file];
    while (cut != nullptr && limit > 0 && (limit - 1) / BLOCK_CELLS * BLOCK_CELLS >= cut->size)
        limit--;
    fixed_sizes[file] = (struct fixed_size){true, limit, cut};
}

/* The first tear of a whole write decides its side action; otherwise the first one of each sector does.
 * Returns the sector at which a tear ends the write, or SECTORS. */
static size_t tear_write(uint64_t i, uint32_t nth, const struct files_loss *loss) {
    struct twin_operation *o = &t.operations[i];
    const struct files_tear *first[1 + SECTORS] = {0};
    size_t end = SECTORS;
    for (const struct files_tear *x = loss->tears + loss->tear_count; x-- > loss->tears;) {
        const size_t sector = o->offset / SECTOR_CELLS + x->sector - 1;
        if (x->nth == nth && x->kind != FILES_TEAR_END) first[x->sector] = x;
        else if (x->nth == nth && sector < end && touches(o, sector)) end = sector;
    }
    if (first[0] != nullptr && first[0]->kind == FILES_TEAR_OLD) o->is_undone = true;
    for (size_t sector = 0; sector < SECTORS; sector++) {
        if (!touches(o, sector)) continue;
        const struct files_tear *x =
            first[0] != nullptr ? first[0] : first[1 + sector - o->offset / SECTOR_CELLS];
        if (x != nullptr) o->side_actions[sector] = x->kind == FILES_TEAR_GARBAGE ? GARBLED : LOST;
        if (x != nullptr || sector >= end) lose_later(i, sector);
    }
    return end;
}

/* This function and the next return true if any part of the operation is lost. */
static bool lose_write(uint64_t i, uint32_t nth, const struct files_loss *loss) {
    struct twin_operation *o = &t.operations[i];
    struct fixed_size *fixed = &fixed_sizes[o->file];
    const size_t size = o->size, end = tear_write(i, nth, loss);
    o->is_undone |= nth > loss->kept;
    shorten(o, end * SECTOR_CELLS);
    if (fixed->is_fixed) shorten(o, fixed->limit);
    o->is_durable = !o->is_undone;
    bool is_lost = o->is_undone || o->size < size;
    for (size_t sector = 0; sector < SECTORS && o->is_durable; sector++) {
        if (!touches(o, sector)) continue;
        if (o->side_actions[sector] != WRITTEN) is_lost = true;
        else if (fixed->cut != nullptr) fixed->cut->zeroes[sector] = true;
    }
    if (end < SECTORS && !fixed->is_fixed) fix_size(o->file, nullptr);
    return is_lost;
}

static bool lose_change(uint64_t i, bool is_lost) {
    struct twin_operation *o = &t.operations[i];
    if (o->change == FILE_NAME) {
        o->is_undone = is_lost;
    } else if (fixed_sizes[o->file].is_fixed) {
        fixed_sizes[o->file].limit = 0;
        o->is_undone = true;
    } else if (is_lost) {
        o->is_size_lost = true;
        fix_size(o->file, o);
    }
    o->is_durable = !o->is_undone;
    return o->is_undone || o->is_size_lost;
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
                t.operations[i].side_actions[place.sector] = LOST;
        decide(0, is_lost ? LOST : WRITTEN);
        lost += is_lost;
    }
    return lost;
}

/* Returns the number of writes that are lost. */
static uint32_t lose_power(const struct files_loss *loss) {
    uint64_t pending[STEPS];
    uint32_t count = 0, nth = t.undecided_count + 1, lost = lose_undecided(loss);
    bool is_lost[STEPS];
    memset(fixed_sizes, 0, sizeof fixed_sizes);
    for (uint64_t i = 1; i <= t.last; i++)
        if (is_pending(i)) pending[count++] = i;
    for (uint32_t i = 0; i < count; i++, nth++) {
        bool is_hit = nth > loss->kept;
        /* The tear of one sector spares a change of a name or a size. It can have that number,
         * because a crash first drops the undecided sectors of removed files. */
        for (uint32_t x = 0; x < loss->tear_count; x++)
            is_hit |= loss->tears[x].nth == nth && loss->tears[x].sector == 0;
        for (uint32_t j = 0; j < i; j++) is_hit |= is_lost[j] && depends(pending[i], pending[j]);
        is_lost[i] = t.operations[pending[i]].change == FILE_WRITE
                         ? lose_write(pending[i], nth, loss)
                         : lose_change(pending[i], is_hit);
        lost += is_lost[i];
    }
    return lost;
}

static void crash(void) {
    struct choice_probabilities probabilities = {
        .by_label = {[CHOICE_CRASH_KIND] = choice_percent(70),
                     [CHOICE_CRASH_KEEP] = CHOICE_UNIFORM,
                     [CHOICE_CRASH_LOSE] = CHOICE_UNIFORM,
                     [CHOICE_TEAR_WRITE] = CHOICE_UNIFORM,
                     [CHOICE_TEAR_SECTOR] = CHOICE_UNIFORM,
                     [CHOICE_TEAR_GARBAGE] = CHOICE_UNIFORM,
                     [CHOICE_SHORT_WRITE] = choice_percent(40),
                     [CHOICE_TEAR_AGAIN] = choice_percent(70)}};
    struct choices choices;
    choices_random(&choices, below(UINT32_MAX), &probabilities, nullptr);
    const struct files_loss loss = files_choose_loss_writing(f, t.issued, &choices, 1);
    for (uint32_t i = 0; i < loss.tear_count; i++) SAME(files_tear(f, loss.tears[i]), true);
    const uint32_t lost = files_crash_writing(f, t.issued, loss.kept);
    const bool is_cut = loss.tear_count > 0 && loss.tears[0].kind == FILES_TEAR_KILL;
    if (is_cut) {
        struct twin_operation *o = &t.operations[++t.issued];
        shorten(o, (o->offset / SECTOR_CELLS + loss.tears[0].sector - 1) * SECTOR_CELLS);
    }
    for (uint64_t i = t.issued + 1; i <= t.last; i++) t.operations[i].is_undone |= is_pending(i);
    memset(t.open, 0, sizeof t.open);
    const bool is_power_loss = !is_cut && (loss.kept < unsynced() || loss.tear_count > 0);
    SAME(lost, is_power_loss ? lose_power(&loss) : is_cut);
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
    SAME(files_sector_count(f, nullptr),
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
        t.free = below(2) ? 0 : below(t.span);
        files_set_full(f, t.is_full);
        files_set_free(f, (uint32_t)t.free * CELL);
    } else {
        files_fail(f, call, 1);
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

Test(files_twin, agree_with_a_naive_twin) {
    static struct twin_image durable;
    f = files_new();
    copy = files_new();
    for (int run = 0; run < RUNS; run++) {
        files_clear(f);
        files_set_model(
            f, (struct files_model){.has_strict_names = run % 2 == 0, .has_garbage = run % 3 == 0});
        memset(&t, 0, sizeof t);
        t.span = run % 7 < 3 ? SIZE / 2 : SIZE / 6; /* Only large files have several blocks. */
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
            files_copy(copy, f, is_durable);
            compare(copy, is_durable ? &durable : &t.now);
        }
        files_crash(f, t.issued, 0);
        files_copy(copy, f, true);
        SAME(f->used_bytes, copy->used_bytes); /* No space has leaked. */
    }
    files_free(copy);
    files_free(f);
}
