/* berkeley_store.c - keyed_store.h on the system's Berkeley DB, which requires that the disk writes a
 * page atomically. */
#define ENGINE_ASSUMES (MACHINE_NO_CREATION_CRASH | MACHINE_LARGE_SECTORS)
#include "keyed_store.h"

#include <db.h>

enum { LOG_FILE_SIZE = 256 << 10 }; /* Small, so that short runs begin new files. */

static DB_ENV *environment;
static DB *table;
static DB_TXN *transaction;

static void check(int result) {
    if (result != 0) threaded_panic("Berkeley DB error", db_strerror(result));
}

static void sync_files(void) {
    DIR *directory = opendir(".");
    if (directory == NULL) abort();
    for (const struct dirent *e; (e = readdir(directory)) != NULL;) {
        if (strcmp(e->d_name, "..") == 0) continue;
        const int file = open(e->d_name, O_RDONLY);
        if (file < 0 || fsync(file) != 0) abort();
        close(file);
    }
    closedir(directory);
}

/* Recovery assumes that all of the log is durable, which is false after a kill. It also ends with a
 * checkpoint that covers unsynced creations and renames of files, which no later recovery repeats. */
static const char *engine_open(void) {
    const uint32_t subsystems = DB_INIT_LOCK | DB_INIT_LOG | DB_INIT_MPOOL | DB_INIT_TXN;
    sync_files();
    check(db_env_create(&environment, 0));
    environment->set_errfile(environment, stderr);
    check(environment->set_lg_max(environment, LOG_FILE_SIZE));
    int result =
        environment->open(environment, ".", subsystems | DB_CREATE | DB_RECOVER | DB_PRIVATE, 0);
    if (result != 0) return db_strerror(result);
    check(db_create(&table, environment, 0));
    result = table->open(table, NULL, "table", NULL, DB_BTREE, DB_CREATE | DB_AUTO_COMMIT, 0);
    sync_files();
    return result != 0 ? db_strerror(result) : NULL;
}

static size_t engine_get(char key, char out[VALUE_MAX]) {
    DBT value = {.data = out, .ulen = VALUE_MAX, .flags = DB_DBT_USERMEM};
    const int result = table->get(table, NULL, &(DBT){.data = &key, .size = 1}, &value, 0);
    if (result == DB_NOTFOUND) return 0;
    check(result);
    return value.size;
}

static void engine_begin(void) {
    check(environment->txn_begin(environment, NULL, &transaction, 0));
}

static void engine_put(char key, const void *bytes, size_t size) {
    DBT name = {.data = &key, .size = 1}, value = {.data = (void *)bytes, .size = (uint32_t)size};
    const int result = size > 0 ? table->put(table, transaction, &name, &value, 0)
                                : table->del(table, transaction, &name, 0);
    if (result != DB_NOTFOUND) check(result);
}

static void engine_commit(void) { check(transaction->commit(transaction, DB_TXN_SYNC)); }
