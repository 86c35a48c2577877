/* sqlite.c - SQLite as a state machine for the simulator raftsim: a replicated database.
 *
 *     headers=$(raftsim list paths | sed -n 's,^headers *,,p')
 *     cc -shared -fPIC -I"$headers" sqlite.c -lsqlite3 -o libsqlite.so
 *     raftsim check-machine ./libsqlite.so
 *     raftsim run --machine ./libsqlite.so --seeds 1..100
 *
 * A command is a line of SQL statements, which run as one transaction; a query is a SELECT. Each node
 * keeps its database in simulated files (vfs.h), with a rollback journal or, with -DWAL, a write-ahead
 * log. Statements must give the same result on every node: random() and datetime('now') do not, and
 * raftsim finds them. raftsim/machine.h explains the interface. */
#include <raftsim/machine.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "vfs.h"

/* With a rollback journal, SQLite does not sync the deletion that commits a transaction, so a power
 * loss may undo the last one. Frequent checkpoints let crashes hit them. */
#ifdef WAL
#define JOURNAL "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL;"
#define SUPPORTS MACHINE_IS_DURABLE
#else
#define JOURNAL "PRAGMA journal_mode = DELETE;"
#define SUPPORTS 0
#endif

static const char settings[] = "PRAGMA page_size = 1024;" JOURNAL "PRAGMA synchronous = FULL;"
                               "PRAGMA wal_autocheckpoint = 8; PRAGMA temp_store = MEMORY;";
static const char schema[] =
    "BEGIN; CREATE TABLE IF NOT EXISTS raft AS SELECT 0 AS applied;"
    "CREATE TABLE IF NOT EXISTS stock (item TEXT PRIMARY KEY, count INTEGER NOT NULL "
    "CHECK (count >= 0), price REAL) WITHOUT ROWID; COMMIT;";

/* The memory that the simulator reserves holds the connection. */
struct database {
    sqlite3 *connection;
};

static void check(int result, const char *what) {
    if (result == SQLITE_OK) return;
    fprintf(stderr, "sqlite: %s: %s\n", what, sqlite3_errstr(result));
    abort();
}

/* ---- replies ---- */

struct reply {
    char *text;
    size_t size, max;
};

static void add_text(struct reply *r, const char *text) {
    size_t size = strlen(text);
    if (r->size + size <= r->max) memcpy(r->text + r->size, text, size);
    r->size += size;
}

static int add_row(void *reply, int count, char **values, char **names) {
    (void)names;
    if (((struct reply *)reply)->size > 0) add_text(reply, "; ");
    for (int i = 0; i < count; i++) {
        if (i > 0) add_text(reply, " ");
        add_text(reply, values[i] == NULL ? "NULL" : values[i]);
    }
    return 0;
}

/* ---- transactions ---- */

/* A COMMIT in a command would end the transaction early. */
static int authorize(void *context, int action, const char *a, const char *b, const char *c,
                     const char *d) {
    (void)context, (void)a, (void)b, (void)c, (void)d;
    return action == SQLITE_TRANSACTION ? SQLITE_DENY : SQLITE_OK;
}

static void execute(sqlite3 *connection, const char *sql) {
    check(sqlite3_exec(connection, sql, NULL, NULL, NULL), sql);
}

/* Begins a transaction, and runs the statements in it. The reply is their rows. If one fails, the reply
 * is only the error, and the transaction is empty. */
static bool begin_with(sqlite3 *connection, const char *sql, struct reply *reply) {
    execute(connection, "BEGIN");
    sqlite3_set_authorizer(connection, authorize, NULL);
    int result = sqlite3_exec(connection, sql, add_row, reply, NULL);
    sqlite3_set_authorizer(connection, NULL, NULL);
    if (result == SQLITE_OK) return true;
    reply->size = 0;
    add_text(reply, sqlite3_errmsg(connection));
    execute(connection, sqlite3_get_autocommit(connection) ? "BEGIN" : "ROLLBACK; BEGIN");
    return false;
}

/* ---- the machine ---- */

/* The index is committed together with the command. Otherwise a crash between the two would apply the
 * command twice. */
static size_t apply(void *machine, const struct machine_command *c, char *text, size_t max) {
    struct database *d = machine;
    struct reply reply = {text, 0, max};
    char end[64];
    snprintf(end, sizeof end, "UPDATE raft SET applied = %llu; COMMIT",
             (unsigned long long)c->index);
    begin_with(d->connection, c->text, &reply);
    execute(d->connection, end);
    return reply.size;
}

static size_t query(void *machine, const char *question, char *text, size_t max) {
    struct database *d = machine;
    struct reply reply = {text, 0, max};
    begin_with(d->connection, question, &reply);
    execute(d->connection, "ROLLBACK");
    return reply.size;
}

static const char *open_database(void *machine, struct machine_host *host) {
    struct database *d = machine;
    char verdict[3] = "";
    if (vfs_open_database(host, "stock.db", &d->connection) != SQLITE_OK ||
        sqlite3_exec(d->connection, settings, NULL, NULL, NULL) != SQLITE_OK ||
        sqlite3_exec(d->connection, schema, NULL, NULL, NULL) != SQLITE_OK)
        return sqlite3_errmsg(d->connection);
    query(d, "PRAGMA quick_check(1)", verdict, sizeof verdict - 1);
    return strcmp(verdict, "ok") == 0 ? NULL : "the database is corrupt";
}

static void stop(void *machine) { sqlite3_close(((struct database *)machine)->connection); }

static uint64_t applied(void *machine) {
    char index[24] = "";
    query(machine, "SELECT applied FROM raft", index, sizeof index - 1);
    return strtoull(index, NULL, 10);
}

/* A snapshot is SQL, because the bytes of the file also depend on crashes and earlier snapshots. */
static size_t save(void *machine, void *bytes, size_t max) {
    return query(machine,
                 "SELECT printf('INSERT INTO stock VALUES (%Q, %s, %s)', item, quote(count), "
                 "quote(price)) FROM stock ORDER BY item;"
                 "SELECT 'UPDATE raft SET applied = ' || applied || ';' FROM raft",
                 bytes, max);
}

/* A snapshot that was cut short does not end with the statement that sets the index. */
static bool load(void *machine, const void *bytes, size_t size) {
    struct database *d = machine;
    char is_whole = 0;
    if (size == 0 || ((const char *)bytes)[size - 1] != ';') return false;
    char *sql = sqlite3_mprintf("DELETE FROM stock; UPDATE raft SET applied = -1; %.*s"
                                "SELECT applied >= 0 FROM raft",
                                (int)size, (const char *)bytes);
    bool is_loaded = begin_with(d->connection, sql, &(struct reply){&is_whole, 0, 1});
    sqlite3_free(sql);
    execute(d->connection, is_loaded && is_whole == '1' ? "COMMIT" : "ROLLBACK");
    return is_loaded && is_whole == '1';
}

static size_t describe(void *machine, char *text, size_t max) {
    return query(machine, "SELECT * FROM stock", text, max);
}

/* ---- workload ---- */

static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    char item = (char)('a' + machine_roll(dice, 3));
    unsigned kind = machine_roll(dice, 4), count = machine_roll(dice, 10);
    if (is_question && kind < 3)
        snprintf(text, max, "SELECT count, price FROM stock WHERE item = '%c'", item);
    else if (is_question) snprintf(text, max, "SELECT sum(count) FROM stock");
    else if (kind == 0)
        snprintf(text, max, "INSERT OR REPLACE INTO stock VALUES ('%c', %u, %u.5)", item, count,
                 count);
    else if (kind == 2)
        snprintf(text, max,
                 "UPDATE stock SET count = count + %u WHERE item = 'a'; "
                 "UPDATE stock SET count = count - %u WHERE item = '%c'",
                 count, count, item);
    else if (kind == 1)
        snprintf(text, max, "UPDATE stock SET count = count - %u WHERE item = '%c' RETURNING count",
                 count, item);
    else snprintf(text, max, "DELETE FROM stock WHERE item = '%c'", item);
}

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .size = sizeof(struct database),
    .supports = SUPPORTS,
    .open = open_database,
    .applied = applied,
    .stop = stop,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
    .describe = describe,
};
