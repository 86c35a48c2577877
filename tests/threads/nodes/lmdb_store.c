/* lmdb_store.c - a state machine on the system's LMDB. The command "KEY COUNT" adds to a counter, whose
 * value also has that many bytes of padding, so that pages overflow and are freed. */
#include <fcntl.h>
#include <lmdb.h>
#include <raftsim/machine.h>
#include <raftsim/threaded.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

THREADED_LIBRARY;

enum { KEYS = 4, INDEX_KEY = 0, PADDING_MAX = 6000, MAP_SIZE = 4 << 20 };

static MDB_env *environment;
static MDB_dbi table;

static void check(int result) {
    if (result != MDB_SUCCESS) threaded_panic("LMDB error", mdb_strerror(result));
}

static MDB_txn *begin(unsigned flags) {
    MDB_txn *transaction;
    check(mdb_txn_begin(environment, NULL, flags, &transaction));
    return transaction;
}

static uint64_t get(MDB_txn *transaction, uint8_t key) {
    MDB_val value;
    uint64_t number = 0;
    const int result = mdb_get(transaction, table, &(MDB_val){sizeof key, &key}, &value);
    if (result == MDB_NOTFOUND) return 0;
    check(result);
    memcpy(&number, value.mv_data, sizeof number);
    return number;
}

static void put(MDB_txn *transaction, uint8_t key, uint64_t number, size_t padding) {
    char bytes[sizeof number + PADDING_MAX] = {0};
    memcpy(bytes, &number, sizeof number);
    MDB_val value = {sizeof number + padding, bytes};
    check(mdb_put(transaction, table, &(MDB_val){sizeof key, &key}, &value, 0));
}

static int open_environment(const char *path) {
    check(mdb_env_create(&environment));
    check(mdb_env_set_mapsize(environment, MAP_SIZE));
    return mdb_env_open(environment, path, MDB_NOSUBDIR, 0666);
}

/* LMDB cannot open a file whose creation was torn, so a new one gets its name only when it is durable. */
static void create_atomically(void) {
    unlink("new");
    check(open_environment("new"));
    check(mdb_env_sync(environment, 1));
    mdb_env_close(environment);
    if (rename("new", "data") != 0) abort();
}

/* The syncs make durable what a killed process has left. */
static const char *open_store(void *machine, struct machine_host *host) {
    (void)machine, (void)host;
    if (access("data", F_OK) != 0) create_atomically();
    const int result = open_environment("data");
    if (result != MDB_SUCCESS) return mdb_strerror(result);
    check(mdb_env_sync(environment, 1));
    if (fsync(open(".", O_RDONLY)) != 0) abort();
    MDB_txn *transaction = begin(MDB_RDONLY);
    check(mdb_dbi_open(transaction, NULL, 0, &table));
    check(mdb_txn_commit(transaction));
    return NULL;
}

static uint8_t key_of(const char *text) {
    return (uint8_t)(1 + (unsigned char)text[0] % (KEYS - 1));
}

static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    (void)machine;
    const uint64_t count = strtoull(c->text + 1, NULL, 10) % PADDING_MAX;
    MDB_txn *transaction = begin(0);
    const uint64_t sum = get(transaction, key_of(c->text)) + count;
    put(transaction, key_of(c->text), sum, count);
    put(transaction, INDEX_KEY, c->index, 0);
    check(mdb_txn_commit(transaction));
    return (size_t)snprintf(reply, max, "%llu", (unsigned long long)sum);
}

static uint64_t read_number(uint8_t key) {
    MDB_txn *transaction = begin(MDB_RDONLY);
    const uint64_t number = get(transaction, key);
    mdb_txn_abort(transaction);
    return number;
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    (void)machine;
    return (size_t)snprintf(reply, max, "%llu", (unsigned long long)read_number(key_of(question)));
}

static uint64_t applied(void *machine) {
    (void)machine;
    return read_number(INDEX_KEY);
}

static size_t save(void *machine, void *bytes, size_t max) {
    (void)machine, (void)max;
    uint64_t numbers[KEYS];
    for (int key = 0; key < KEYS; key++) numbers[key] = read_number((uint8_t)key);
    memcpy(bytes, numbers, sizeof numbers);
    return sizeof numbers;
}

static bool load(void *machine, const void *bytes, size_t size) {
    (void)machine;
    uint64_t numbers[KEYS];
    if (size != sizeof numbers) return false;
    memcpy(numbers, bytes, size);
    MDB_txn *transaction = begin(0);
    for (int key = 0; key < KEYS; key++) put(transaction, (uint8_t)key, numbers[key], 0);
    check(mdb_txn_commit(transaction));
    return true;
}

static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    const char key = (char)('a' + machine_roll(dice, KEYS - 1));
    snprintf(text, max, is_question ? "%c" : "%c %u", key, 1 + machine_roll(dice, PADDING_MAX - 1));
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
