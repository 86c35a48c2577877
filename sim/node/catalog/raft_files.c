/* raft_files.c - raft/storage_files.h on the simulated file system, as the disk format of the built-in
 * core. */
#include <assert.h>

#include "base/common/choice.h"
#include "file_disk.h"
#include "raft/storage_files.h"
#include "raft_disk.h"

static struct file_disk *current;

static void stop(const char *what, const char *cause) {
    current->calls->fail(current, what, cause);
}

static_assert((int)RAFT_SECTOR == (int)FILE_DISK_SECTOR, "the sectors are those of the simulator");
static_assert((int)RAFT_STORAGE_FILES == (int)FILE_DISK_FILES, "the files are the same");

struct server {
    struct storage_files files;
    struct raft_contents contents;
};
static_assert(sizeof(struct server) <= sizeof((struct file_disk *)0)->server, "it fits");

static struct server *server(void) { return (struct server *)(void *)current->server; }

static ssize_t write_and_note(void *disk, int file, const void *bytes, size_t size, off_t offset) {
    const struct storage_files *f = &server()->files;
    if (file != f->files[0] && !current->is_dead) {
        current->log = file == f->files[1] ? 1 : 2;
        current->newest = (uint32_t)(offset / RAFT_SECTOR);
    }
    return current->calls->write(disk, file, bytes, size, offset);
}

static const struct storage_calls *convert_calls(const struct file_disk_calls *c) {
    static struct storage_calls calls;
    calls = (struct storage_calls){.fail = c->fail,
                                   .open = c->open,
                                   .close = c->close,
                                   .mkdir = c->mkdir,
                                   .rename = c->rename,
                                   .size = c->size,
                                   .read = c->read,
                                   .write = write_and_note,
                                   .truncate = c->truncate,
                                   .sync = c->sync,
                                   .sync_data = c->sync};
    return &calls;
}

/* ---- the bytes of commands and snapshots ---- */

/* A first record holds a snapshot and a full log, and must fit into a segment. */
enum {
    STATE_MAX = 2048,
    ENTRY_ROOM =
        (RAFT_SHORT_SEGMENT - 2 * STATE_MAX) / RAFT_LOG_MAX - sizeof(struct raft_entry) - 16,
    COMMAND_MAX = ENTRY_ROOM < 64 ? ENTRY_ROOM : 64,
    PLACES = 4093 /* A prime, so that the number of each client matters. */
};
static_assert(COMMAND_MAX > 0, "a segment holds a full log");

/* Each handle stands for a slice of one block of random bytes, so a save need not generate any. */
static struct raft_data bytes_of(uint64_t handle, uint64_t size) {
    static uint8_t block[PLACES + STATE_MAX];
    static uint64_t random;
    if (random == 0)
        for (size_t i = 0; i < sizeof block; i++) block[i] = (uint8_t)(random_next(&random) >> 56);
    return (struct raft_data){block + handle % PLACES, current->is_bare ? 0 : size};
}

static struct raft_data command_bytes(const struct raft_entry *entry) {
    if (entry->type != RAFT_COMMAND) return bytes_of(0, 0);
    return bytes_of(entry->command, 1 + entry->command * 7 % COMMAND_MAX);
}

static struct raft_data state_bytes(const struct raft_snapshot *snapshot) {
    return bytes_of(snapshot->state, snapshot->size < STATE_MAX ? snapshot->size : STATE_MAX);
}

static bool is_same(struct raft_data a, struct raft_data b) {
    return a.size == b.size && (a.size == 0 || memcmp(a.start, b.start, (size_t)a.size) == 0);
}

static void compare_bytes(const struct raft_stored *stored) {
    const struct raft_durable *d = &stored->durable;
    if (d->snapshot != nullptr && !is_same(stored->contents.state, state_bytes(d->snapshot)))
        stop("the snapshot", "its bytes differ from those that were saved");
    for (uint32_t i = 0; i < d->entry_count; i++) {
        raft_index index = stored->snapshot.index + 1 + i;
        if (!is_same(stored->contents.commands[index % RAFT_LOG_MAX],
                     command_bytes(&d->entries[i])))
            stop("a command", "its bytes differ from those that were saved");
    }
}

/* ---- saving ---- */

static struct raft raft;
static uint8_t buffer[RAFT_SHORT_SEGMENT];

/* Sets `raft` to the node of a server that holds what the disk holds, and the server's contents from
 * that index on. Loading a checkpoint calls this with unchecked numbers, which must not reach the
 * checks of raft_init(). */
static void become_server(node_id self, const struct disk *disk, raft_index from) {
    static struct raft_effects effects;
    const struct raft_config config = {
        .self = self, .batch_max = 1, .patience = 1, .window = 1, .chunk_max = 1};
    const struct raft_snapshot snapshot = read_snapshot(disk);
    const struct raft_durable durable = {.term = disk->term,
                                         .vote = disk->vote,
                                         .snapshot = &snapshot,
                                         .entry_count = disk->entry_count,
                                         .entries = (const void *)disk->entries,
                                         .is_damaged = disk->is_damaged};
    raft_init(&raft, &config, &durable, &effects);
    if (!disk->is_damaged) raft.recovering = disk->words[WORD_RECOVERING];
    raft.damages += disk->words[WORD_DAMAGES];
    struct raft_contents *contents = &server()->contents;
    contents->state = state_bytes(&snapshot);
    for (raft_index i = from > snapshot.index ? from : snapshot.index + 1; i <= raft.last; i++)
        contents->commands[i % RAFT_LOG_MAX] =
            command_bytes(&durable.entries[i - snapshot.index - 1]);
}

static struct storage_files *enter(struct file_disk *d) {
    current = d;
    struct storage_files *f = &server()->files;
    f->calls = convert_calls(d->calls);
    f->context = d;
    f->directory = "data";
    f->raft = &raft;
    f->contents = &server()->contents;
    f->buffer = buffer;
    return f;
}

static void start(struct file_disk *d, node_id self, const struct disk *disk) {
    struct storage_files *f = enter(d);
    become_server(self, disk, 0);
    if (d->is_loaded) {
        storage_files_resume(f);
        return;
    }
    f->storage = (struct raft_storage){0};
    storage_files_create(f);
    d->is_loaded = true;
}

/* Each write of the node is one save of the server. */
static void save(struct file_disk *d, node_id self, const struct disk *disk, uint64_t from) {
    struct storage_files *f = enter(d);
    become_server(self, disk, from != 0 ? from : UINT64_MAX);
    raft.written = f->storage.written + 1;
    for (uint64_t i = from; i != 0 && i <= raft.last; i++)
        raft.log_write[i - raft.snapshot.index - 1] = raft.written;
    storage_files_save(f);
}

/* ---- loading ---- */

/* Without a snapshot the disk goes back to the first one, which holds nothing but the members. */
static void fill_disk(const struct raft_durable *d, struct disk *disk) {
    if (d->snapshot == nullptr && disk->snapshot.index > 0) disk_damage(disk, disk->snapshot.index);
    disk->term = d->term;
    disk->vote = d->vote;
    disk->words[WORD_RECOVERING] = d->recovering;
    disk->words[WORD_DAMAGES] = d->damages;
    disk->is_damaged = d->is_damaged;
    disk->is_recovering = d->is_damaged || d->recovering != 0;
    disk->entry_count = d->entry_count;
    memcpy(disk->entries, d->entries, d->entry_count * sizeof d->entries[0]);
    if (d->snapshot == nullptr) return;
    disk->snapshot =
        (struct node_snapshot){d->snapshot->index, d->snapshot->term, d->snapshot->state};
    convert_image(d->snapshot, &disk->image);
}

/* The operator passes --new until the directory exists, but never once the server has run. */
static void load(struct file_disk *d, struct disk *disk) {
    static struct raft_stored stored;
    struct storage_files *f = enter(d);
    uint8_t *bytes[RAFT_STORAGE_FILES];
    for (int i = 0; i < RAFT_STORAGE_FILES; i++) d->calls->close(d, f->files[i]);
    d->is_loaded = d->has_started || d->calls->open(d, f->directory, O_DIRECTORY) >= 0;
    if (!d->is_loaded) return;
    enum raft_storage_state state = storage_files_load(f, &stored, bytes);
    if (state == RAFT_STORAGE_LOST) stop(f->directory, "term and vote are lost");
    if (state == RAFT_STORAGE_UNFIT) stop(f->directory, "another server has written this");
    if (state == RAFT_STORAGE_DAMAGED && !d->is_corrupt) stop(f->directory, "entries are lost");
    if (!d->is_dead) compare_bytes(&stored);
    if (!d->is_dead) fill_disk(&stored.durable, disk);
    for (int i = 0; i < RAFT_STORAGE_FILES; i++) free(bytes[i]);
}

/* The other group's disk ends just before the place of this one's last record. Its term is not later,
 * because the checks accept only the term that was saved, and storage.h may take the later one. */
static void forge(struct file_disk *d, node_id self, const struct disk *disk, uint8_t *sector) {
    const struct raft_storage_header *own = &enter(d)->storage.newest;
    bool is_first = own->number == 1;
    become_server(self, disk, 0);
    struct raft_storage other = {
        .newest = {.segment = own->segment - is_first, .number = own->number - 1},
        .offset = is_first ? 0 : RAFT_SECTOR,
        .snapshot = raft.snapshot.index};
    struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
    if (raft.term > 0) raft.term--;
    raft.vote = 0;
    raft.written = 1;
    raft_storage_save(&other, &raft, &server()->contents, buffer, writes);
    memcpy(sector, buffer, RAFT_SECTOR);
}

const struct node_format raft_files_format = {
    .paths = {"data/marks", "data/log.even", "data/log.odd"},
    .start = start,
    .save = save,
    .load = load,
    .forge = forge};
