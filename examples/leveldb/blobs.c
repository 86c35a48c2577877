/* blobs.c - a replicated key-value store on the system's LevelDB, for the simulator raftsim.
 *
 *     headers=$(raftsim list paths | sed -n 's,^headers *,,p')
 *     cc -shared -fPIC -I"$headers" blobs.c -lleveldb -o libblobs.so
 *     raftsim check-machine ./libblobs.so
 *     raftsim run --machine ./libblobs.so --seeds 1..100
 *
 * LevelDB has a background thread and uses the C library's files. THREADED_LIBRARY makes raftsim
 * simulate both, and gives each node its own global variables (raftsim/threaded.h).
 *
 *     put a x 3000     sets key a to 3,000 times x, and returns the size of the old value
 *     delete a         removes it, and returns the same
 *     get a            returns "x 3000", or "none"
 */
#include <fcntl.h>
#include <leveldb/c.h>
#include <raftsim/machine.h>
#include <raftsim/threaded.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

THREADED_LIBRARY;

/* Large values and LevelDB's smallest write buffer let a short run reach compactions. */
enum { KEYS = 3, VALUE_MAX = 24000, WRITE_BUFFER_SIZE = 64 << 10 };
static const char index_key[] = "applied";

static leveldb_t *db;
static leveldb_readoptions_t *reading;
static leveldb_writeoptions_t *writing;

static void check(const char *error) {
    if (error != NULL) threaded_panic("LevelDB error", error);
}

/* ---- reading ---- */

/* All 0: the key has no value. */
struct value {
    uint32_t size, letter;
};

static struct value read_value(char key) {
    char *error = NULL;
    size_t size = 0;
    char *bytes = leveldb_get(db, reading, &key, 1, &size, &error);
    check(error);
    if (bytes == NULL) return (struct value){0};
    if (size == 0 || memcmp(bytes, bytes + 1, size - 1) != 0) check("a value is corrupt");
    const struct value value = {(uint32_t)size, (unsigned char)bytes[0]};
    leveldb_free(bytes);
    return value;
}

static uint64_t applied(void *machine) {
    (void)machine;
    char *error = NULL;
    size_t size = 0;
    uint64_t index = 0;
    char *bytes = leveldb_get(db, reading, index_key, strlen(index_key), &size, &error);
    check(error);
    if (size == sizeof index) memcpy(&index, bytes, size);
    leveldb_free(bytes);
    return index;
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    (void)machine;
    char key = 0;
    const struct value v =
        sscanf(question, "get %c", &key) == 1 ? read_value(key) : (struct value){0};
    return (size_t)(v.size == 0 ? snprintf(reply, max, "none")
                                : snprintf(reply, max, "%c %u", v.letter, v.size));
}

/* ---- writing ---- */

static void add_value(leveldb_writebatch_t *batch, char key, struct value value) {
    char bytes[VALUE_MAX];
    if (value.size == 0) leveldb_writebatch_delete(batch, &key, 1);
    else
        leveldb_writebatch_put(batch, &key, 1, memset(bytes, (int)value.letter, value.size),
                               value.size);
}

/* The index is in the same batch as the change. Otherwise a crash could separate the two. */
static void commit(leveldb_writebatch_t *batch, uint64_t index) {
    char *error = NULL;
    leveldb_writebatch_put(batch, index_key, strlen(index_key), (const char *)&index, sizeof index);
    leveldb_write(db, writing, batch, &error);
    check(error);
    leveldb_writebatch_destroy(batch);
}

static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    (void)machine;
    char key = 0, letter = 0;
    int size_at = 0;
    unsigned long size = 0;
    if (sscanf(c->text, "put %c %c %n", &key, &letter, &size_at) == 2)
        size = strtoul(c->text + size_at, NULL, 10);
    else if (sscanf(c->text, "delete %c", &key) != 1) key = 0;
    const bool is_valid = key >= 'a' && key < 'a' + KEYS && size <= VALUE_MAX;
    const uint32_t old_size = is_valid ? read_value(key).size : 0;
    leveldb_writebatch_t *batch = leveldb_writebatch_create();
    if (is_valid) add_value(batch, key, (struct value){(uint32_t)size, (unsigned char)letter});
    commit(batch, c->index);
    return (size_t)(is_valid ? snprintf(reply, max, "%u", old_size)
                             : snprintf(reply, max, "invalid"));
}

/* ---- recovery ---- */

static const char *sync_directory(const char *path) {
    const int directory = open(path, O_RDONLY | O_DIRECTORY);
    const bool is_synced = directory >= 0 && fsync(directory) == 0;
    if (directory >= 0) close(directory);
    return is_synced ? NULL : "cannot sync a directory";
}

/* LevelDB renames its file CURRENT, and does not sync that. Nor does it sync the name of its directory. */
static const char *open_store(void *machine, struct machine_host *host) {
    (void)machine, (void)host;
    char *error = NULL;
    reading = leveldb_readoptions_create();
    writing = leveldb_writeoptions_create();
    leveldb_writeoptions_set_sync(writing, 1);
    leveldb_options_t *options = leveldb_options_create();
    leveldb_options_set_create_if_missing(options, 1);
    leveldb_options_set_write_buffer_size(options, WRITE_BUFFER_SIZE);
    db = leveldb_open(options, "db", &error);
    if (error != NULL) return error;
    const char *failure = sync_directory("db");
    return failure != NULL ? failure : sync_directory(".");
}

/* ---- snapshots ---- */

struct snapshot {
    uint64_t index;
    struct value values[KEYS];
};

static size_t save(void *machine, void *bytes, size_t max) {
    struct snapshot s = {.index = applied(machine)};
    for (int i = 0; i < KEYS; i++) s.values[i] = read_value((char)('a' + i));
    if (sizeof s <= max) memcpy(bytes, &s, sizeof s);
    return sizeof s;
}

static bool load(void *machine, const void *bytes, size_t size) {
    (void)machine;
    struct snapshot s;
    if (size != sizeof s) return false;
    memcpy(&s, bytes, size);
    for (int i = 0; i < KEYS; i++)
        if (s.values[i].size > VALUE_MAX) return false;
    leveldb_writebatch_t *batch = leveldb_writebatch_create();
    for (int i = 0; i < KEYS; i++) add_value(batch, (char)('a' + i), s.values[i]);
    commit(batch, s.index);
    return true;
}

/* ---- workload ---- */

static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    const char key = (char)('a' + machine_roll(dice, KEYS));
    const char letter = (char)('x' + machine_roll(dice, 3));
    const uint32_t kind = machine_roll(dice, 4),
                   size = 1 + machine_roll(dice, kind == 1 ? VALUE_MAX : 100);
    if (is_question) snprintf(text, max, "get %c", key);
    else if (kind == 3) snprintf(text, max, "delete %c", key);
    else snprintf(text, max, "put %c %c %u", key, letter, size);
}

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .supports = MACHINE_IS_DURABLE,
    .open = open_store,
    .applied = applied,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
};
