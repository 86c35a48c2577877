/* wiredtiger_store.c - keyed_store.h on the system's WiredTiger. */
#define ENGINE_ASSUMES MACHINE_NO_CREATION_CRASH
#include "keyed_store.h"

#include <sys/stat.h>
#include <wiredtiger.h>

static WT_CONNECTION *connection;
static WT_SESSION *session;
static WT_CURSOR *cursor;

static void check(int result) {
    if (result != 0) threaded_panic("WiredTiger error", wiredtiger_strerror(result));
}

/* The first wiredtiger_open() of a process calibrates a clock in a long loop, even if it then fails. A
 * constructor does that once for all replicas. */
__attribute__((constructor)) static void calibrate(void) {
    wiredtiger_open(".", NULL, "in_memory=invalid", &connection);
}

static void for_each_log(void (*visit)(const char *name)) {
    DIR *directory = opendir(".");
    if (directory == NULL) abort();
    for (const struct dirent *e; (e = readdir(directory)) != NULL;)
        if (strstr(e->d_name, "WiredTigerLog.") != NULL) visit(e->d_name);
    closedir(directory);
}

/* Recovery truncates an empty log file to its header. If it is interrupted after that, the next one
 * fails to read the record that follows the header, although it accepts zeros there. */
static void extend_if_empty(const char *name) {
    enum { RECORD_SIZE = 128 };
    struct stat status;
    if (stat(name, &status) != 0 || status.st_size != RECORD_SIZE) return;
    if (truncate(name, 2L * RECORD_SIZE) != 0) abort();
}

/* The commit that fills a log file syncs the next file instead, and leaves its own to a background
 * thread. Another thread may have removed the file. */
static void sync_log(const char *name) {
    const int file = open(name, O_RDWR);
    if (file >= 0 && (fdatasync(file) != 0 || close(file) != 0)) abort();
}

/* The log files are small, so that short runs begin new ones. */
static const char *engine_open(void) {
    for_each_log(extend_if_empty);
    int result = wiredtiger_open(".", NULL,
                                 "create,log=(enabled=true,file_max=100KB),"
                                 "transaction_sync=(enabled=true,method=fsync)",
                                 &connection);
    if (result != 0) return wiredtiger_strerror(result);
    check(connection->open_session(connection, NULL, NULL, &session));
    result = session->create(session, "table:values", "key_format=u,value_format=u");
    if (result == 0) result = session->open_cursor(session, "table:values", NULL, NULL, &cursor);
    return result != 0 ? wiredtiger_strerror(result) : NULL;
}

static size_t engine_get(char key, char out[VALUE_MAX]) {
    WT_ITEM name = {.data = &key, .size = 1}, value = {0};
    cursor->set_key(cursor, &name);
    const int result = cursor->search(cursor);
    if (result == WT_NOTFOUND) return 0;
    check(result);
    check(cursor->get_value(cursor, &value));
    memcpy(out, value.data, value.size);
    check(cursor->reset(cursor));
    return value.size;
}

static void engine_begin(void) { check(session->begin_transaction(session, NULL)); }

static void engine_put(char key, const void *bytes, size_t size) {
    WT_ITEM name = {.data = &key, .size = 1}, value = {.data = bytes, .size = size};
    cursor->set_key(cursor, &name);
    if (size > 0) cursor->set_value(cursor, &value);
    const int result = size > 0 ? cursor->insert(cursor) : cursor->remove(cursor);
    if (result != WT_NOTFOUND) check(result);
}

static void engine_commit(void) {
    check(session->commit_transaction(session, NULL));
    for_each_log(sync_log);
}
