/* directory.c - carries out the file calls of a machine, and records those of its last call. */
#include "directory.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/common/choice.h"
#include "base/common/text.h"
#include "node/host/arena.h"
#include "raftsim/host.h"

static_assert((int)MACHINE_CREATE == (int)HOST_CREATE &&
                  (int)MACHINE_EXCLUSIVE == (int)HOST_EXCLUSIVE &&
                  (int)MACHINE_TRUNCATE == (int)HOST_TRUNCATE &&
                  (int)MACHINE_APPEND == (int)HOST_APPEND,
              "files_open() takes the flags of host.h");

/* A change or a sync. */
struct operation {
    uint64_t issued; /* files_last() after it. */
    bool is_sync;
    struct files_sync sync;
};

struct directory {
    struct machine_host host; /* First, because its functions receive this member. */
    struct files *files;
    uint32_t supports; /* Of the machine. */
    bool is_frozen, has_named_limit;
    bool is_creating;        /* The last call was an open() that found no files. */
    bool is_half_created;    /* See directory_is_half_created(). */
    const char *function;    /* Of the last call. */
    uint64_t issued_before;  /* files_last() before it. */
    struct arena operations; /* Its struct operation, in order. */
    struct directory_crashes crashes;
};

/* ---- the calls ---- */

static struct files *files_of(struct machine_host *h) { return ((struct directory *)h)->files; }
static bool is_frozen(struct machine_host *h) { return ((struct directory *)h)->is_frozen; }

static void add(struct machine_host *h, struct operation operation) {
    struct operation *room = arena_add(&((struct directory *)h)->operations, sizeof operation);
    if (room == nullptr) shortage_exit("record the file calls of a state machine");
    *room = operation;
}

/* An errno alone would not show that the cause is the simulator. The machine may abort at once, so the
 * words cannot wait for a finding. */
static void name_limit(struct directory *d) {
    const char *limit = files_take_limit(d->files);
    if (limit == nullptr || d->has_named_limit) return;
    d->has_named_limit = true;
    fprintf(stderr, "raftsim: a file call of the state machine fails at the limit of %s\n", limit);
}

static int64_t changed(struct machine_host *h, int64_t result) {
    if (result < 0) name_limit((struct directory *)h);
    else if (!files_is_storing(files_of(h)))
        add(h, (struct operation){.issued = files_last(files_of(h))});
    return result;
}

static int synced(struct machine_host *h, int found, const struct files_sync *sync) {
    if (found <= 0) return found;
    add(h, (struct operation){files_last(files_of(h)), true, *sync});
    return 0;
}

static int file_open(struct machine_host *h, const char *path, uint32_t flags) {
    if (is_frozen(h)) return -EIO;
    uint64_t before = files_last(files_of(h));
    int file = files_open(files_of(h), path, flags);
    return file >= 0 && files_last(files_of(h)) == before ? file : (int)changed(h, file);
}

static int file_close(struct machine_host *h, int file) { return files_close(files_of(h), file); }

static int64_t file_pread(struct machine_host *h, int file, void *bytes, size_t size,
                          uint64_t offset) {
    return files_pread(files_of(h), file, bytes, size, offset);
}

static int64_t file_pwrite(struct machine_host *h, int file, const void *bytes, size_t size,
                           uint64_t offset) {
    return is_frozen(h) ? -EIO : changed(h, files_pwrite(files_of(h), file, bytes, size, offset));
}

static int64_t file_size(struct machine_host *h, int file) { return files_size(files_of(h), file); }

static int file_truncate(struct machine_host *h, int file, uint64_t size) {
    return is_frozen(h) ? -EIO : (int)changed(h, files_truncate(files_of(h), file, size));
}

static int file_allocate(struct machine_host *h, int file, uint64_t size) {
    return is_frozen(h) ? -EIO : (int)changed(h, files_allocate(files_of(h), file, size));
}

static int file_sync(struct machine_host *h, int file) {
    struct files_sync sync = {0};
    return is_frozen(h) ? -EIO : synced(h, files_sync_file(files_of(h), file, &sync), &sync);
}

static int file_sync_directory(struct machine_host *h, const char *path) {
    struct files_sync sync = {0};
    return is_frozen(h) ? -EIO : synced(h, files_sync_directory(files_of(h), path, &sync), &sync);
}

static int file_rename(struct machine_host *h, const char *from, const char *to) {
    return is_frozen(h) ? -EIO : (int)changed(h, files_rename(files_of(h), from, to));
}

static int file_unlink(struct machine_host *h, const char *path) {
    return is_frozen(h) ? -EIO : (int)changed(h, files_unlink(files_of(h), path));
}

static int file_mkdir(struct machine_host *h, const char *path) {
    return is_frozen(h) ? -EIO : (int)changed(h, files_mkdir(files_of(h), path));
}

static int file_list(struct machine_host *h, const char *path, uint32_t nth, char *name,
                     size_t size) {
    return files_list(files_of(h), path, nth, name, size);
}

static int file_lock(struct machine_host *h, int file) { return files_lock(files_of(h), file); }

static int convert_stat(int result, const struct host_stat *s, struct machine_stat *out) {
    if (result < 0) return result;
    if (out == nullptr) return -EFAULT;
    *out = (struct machine_stat){s->id, s->size, s->links, s->is_directory};
    return 0;
}

static int file_stat(struct machine_host *h, const char *path, struct machine_stat *out) {
    struct host_stat s;
    return convert_stat(files_stat(files_of(h), path, &s), &s, out);
}

static int file_fstat(struct machine_host *h, int file, struct machine_stat *out) {
    struct host_stat s;
    return convert_stat(files_fstat(files_of(h), file, &s), &s, out);
}

static int file_link(struct machine_host *h, const char *from, const char *to) {
    return is_frozen(h) ? -EIO : (int)changed(h, files_link(files_of(h), from, to));
}

static void begin_stores(struct machine_host *h) {
    if (!is_frozen(h)) files_set_storing(files_of(h), true);
}

static void end_stores(struct machine_host *h) {
    files_set_storing(files_of(h), false);
    if (!is_frozen(h)) changed(h, 0);
}

static int file_msync(struct machine_host *h, int file, uint64_t start, uint64_t end) {
    struct files_sync sync = {0};
    return is_frozen(h) ? -EIO
                        : synced(h, files_msync(files_of(h), file, start, end, &sync), &sync);
}

static uint32_t order(struct machine_host *h) { return files_model(files_of(h))->directory_order; }

static void note_range_sync(struct machine_host *h, int file) {
    files_note_range_sync(files_of(h), file);
}

const struct directory_calls directory_calls = {begin_stores, end_stores, file_msync, order,
                                                note_range_sync};

/* ---- the directory ---- */

struct directory *directory_new(uint32_t node, uint32_t supports) {
    struct directory *d = calloc(1, sizeof *d);
    if (d == nullptr) return nullptr;
    d->host = (struct machine_host){.node = node,
                                    .open = file_open,
                                    .close = file_close,
                                    .pread = file_pread,
                                    .pwrite = file_pwrite,
                                    .size = file_size,
                                    .truncate = file_truncate,
                                    .allocate = file_allocate,
                                    .sync = file_sync,
                                    .sync_directory = file_sync_directory,
                                    .rename = file_rename,
                                    .unlink = file_unlink,
                                    .mkdir = file_mkdir,
                                    .list = file_list,
                                    .lock = file_lock,
                                    .stat = file_stat,
                                    .fstat = file_fstat,
                                    .link = file_link};
    d->supports = supports;
    d->files = files_new();
    return d;
}

void directory_free(struct directory *d) {
    if (d == nullptr) return;
    files_free(d->files);
    free(d->operations.bytes);
    free(d);
}

void directory_set_model(struct directory *d, struct files_model model) {
    model.has_large_sectors |= (d->supports & MACHINE_LARGE_SECTORS) != 0;
    files_set_model(d->files, model);
}

void directory_clear(struct directory *d) {
    files_clear(d->files);
    d->crashes.count = 0;
    d->operations.size = 0;
}

static size_t operation_count(const struct directory *d) {
    static_assert(sizeof(struct operation) % ARENA_ALIGNMENT == 0, "the arena holds an array");
    return d->operations.size / sizeof(struct operation);
}

/* Completes the first `count` operations, and forgets all. Returns the last change among them. */
static uint64_t complete(struct directory *d, size_t count) {
    const struct operation *operations = (const void *)d->operations.bytes;
    for (size_t i = 0; i < count; i++)
        if (operations[i].is_sync) files_complete(d->files, &operations[i].sync);
    d->operations.size = 0;
    return count > 0 ? operations[count - 1].issued : d->issued_before;
}

void directory_begin_call(struct directory *d, const char *function) {
    complete(d, operation_count(d));
    d->issued_before = files_last(d->files);
    files_limit(d->files, d->issued_before);
    d->function = function;
    d->is_frozen = d->is_creating = d->is_half_created = false;
}

struct machine_host *directory_begin_open(struct directory *d) {
    char name[FILES_PATH_MAX + 1];
    const bool was_half_created = d->is_half_created;
    directory_begin_call(d, "open");
    d->is_creating = files_list(d->files, ".", 0, name, sizeof name) == 0;
    d->is_half_created = was_half_created && !d->is_creating;
    return &d->host;
}

void directory_freeze(struct directory *d) { d->is_frozen = true; }

/* ---- crashes ---- */

static uint32_t below(uint64_t *random, uint32_t bound) {
    return (uint32_t)(random_next(random) % bound);
}

/* Small numbers are more likely, because they are easier to read in a scenario. */
struct directory_crash directory_random_crash(uint64_t random) {
    constexpr int UNDONE_SCALES = 5;
    constexpr int SEED_MAX = 999;
    struct directory_crash crash = {.is_power_loss = below(&random, 4) != 0};
    const uint32_t undone_bound = 1u << 2 * below(&random, UNDONE_SCALES); /* 1, 4, ... 256 */
    crash.undone = below(&random, undone_bound);
    const bool keeps_some = crash.is_power_loss && below(&random, 4) != 0;
    if (keeps_some) crash.seed = (uint16_t)(1 + below(&random, SEED_MAX));
    const bool may_be_short = crash.is_power_loss ? keeps_some : crash.undone != 0;
    crash.is_short = may_be_short && below(&random, 2) != 0;
    return crash;
}

static uint32_t choose_kept(struct directory *d, uint64_t issued, struct directory_crash crash) {
    if (!crash.is_power_loss) return files_unsynced(d->files, issued);
    if (crash.seed == 0) return 0;
    struct choices choices;
    struct choice_probabilities probabilities = {
        .by_label = {[CHOICE_CRASH_KIND] = choice_percent(75),
                     [CHOICE_CRASH_KEEP] = CHOICE_UNIFORM,
                     [CHOICE_CRASH_LOSE] = CHOICE_UNIFORM,
                     [CHOICE_TEAR_WRITE] = CHOICE_UNIFORM,
                     [CHOICE_TEAR_SECTOR] = CHOICE_UNIFORM,
                     [CHOICE_TEAR_GARBAGE] = CHOICE_UNIFORM,
                     [CHOICE_SHORT_WRITE] = choice_percent(crash.is_short ? 50 : 0),
                     [CHOICE_TEAR_AGAIN] = choice_percent(75)}};
    choices_random(&choices, crash.seed, &probabilities, nullptr);
    return files_choose_crash(d->files, issued, &choices, 0);
}

static struct text begin_description(struct directory_crashes *c) {
    if (c->count == DIRECTORY_CRASHES_MAX)
        memmove(c->texts, c->texts + 1, --c->count * sizeof c->texts[0]);
    return text_begin(c->texts[c->count++], sizeof c->texts[0]);
}

const struct directory_crashes *directory_crashes(const struct directory *d) { return &d->crashes; }

bool directory_is_half_created(const struct directory *d) { return d->is_half_created; }

bool directory_crash(struct directory *d, struct directory_crash crash) {
    if (d->is_creating && (d->supports & MACHINE_NO_CREATION_CRASH)) crash.undone = 0;
    size_t count = operation_count(d), done = count - crash.undone % (count + 1);
    const struct operation *operations = (const void *)d->operations.bytes;
    uint64_t issued = complete(d, done);
    if (crash.is_short && !crash.is_power_loss && done < count && operations[done].issued > issued)
        files_tear(d->files, (struct files_tear){.sector = 2, .kind = FILES_TEAR_KILL});
    files_crash_writing(d->files, issued, choose_kept(d, issued, crash));
    if (crash.is_power_loss) files_write_back(d->files, issued); /* What it has kept is durable. */
    struct text event = begin_description(&d->crashes);
    text_add(&event, crash.is_power_loss ? "a power loss" : "a kill");
    if (done < count)
        text_add(&event, " before file operation %zu of %zu in %s()", done + 1, count, d->function);
    if (files_lost(d->files)[0] != 0) text_add(&event, " that lost %s", files_lost(d->files));
    d->is_half_created |= d->is_creating && done < count;
    return done == count;
}
