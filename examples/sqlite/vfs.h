/* vfs.h - an SQLite VFS on the files that raftsim gives a state machine.
 *
 * One VFS serves all machines, so a file name starts with the address of its host, as in
 * "0x5570:stock.db". Each database has one connection, and so needs no locks. There is no shared
 * memory, so WAL mode requires locking_mode=EXCLUSIVE. */
#ifndef VFS_H
#define VFS_H

#include <errno.h>
#include <raftsim/machine.h>
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>

struct vfs_file {
    sqlite3_file base;
    struct machine_host *host;
    int number;
    bool is_new; /* Its name may not be durable. */
};

/* ---- files ---- */

static int vfs_close(sqlite3_file *file) {
    struct vfs_file *f = (struct vfs_file *)file;
    return f->host->close(f->host, f->number) == 0 ? SQLITE_OK : SQLITE_IOERR_CLOSE;
}

static int vfs_read(sqlite3_file *file, void *bytes, int size, sqlite3_int64 offset) {
    struct vfs_file *f = (struct vfs_file *)file;
    int64_t got = f->host->pread(f->host, f->number, bytes, (size_t)size, (uint64_t)offset);
    if (got < 0) return SQLITE_IOERR_READ;
    memset((char *)bytes + got, 0, (size_t)(size - got)); /* SQLite relies on these zeros. */
    return got == size ? SQLITE_OK : SQLITE_IOERR_SHORT_READ;
}

static int vfs_write(sqlite3_file *file, const void *bytes, int size, sqlite3_int64 offset) {
    struct vfs_file *f = (struct vfs_file *)file;
    int64_t put = f->host->pwrite(f->host, f->number, bytes, (size_t)size, (uint64_t)offset);
    return put == size ? SQLITE_OK : SQLITE_IOERR_WRITE;
}

static int vfs_truncate(sqlite3_file *file, sqlite3_int64 size) {
    struct vfs_file *f = (struct vfs_file *)file;
    return f->host->truncate(f->host, f->number, (uint64_t)size) == 0 ? SQLITE_OK
                                                                      : SQLITE_IOERR_TRUNCATE;
}

static int vfs_sync(sqlite3_file *file, int flags) {
    struct vfs_file *f = (struct vfs_file *)file;
    (void)flags;
    if (f->host->sync(f->host, f->number) != 0) return SQLITE_IOERR_FSYNC;
    if (f->is_new && f->host->sync_directory(f->host, ".") != 0) return SQLITE_IOERR_DIR_FSYNC;
    f->is_new = false;
    return SQLITE_OK;
}

static int vfs_size(sqlite3_file *file, sqlite3_int64 *size) {
    struct vfs_file *f = (struct vfs_file *)file;
    *size = f->host->size(f->host, f->number);
    return *size >= 0 ? SQLITE_OK : SQLITE_IOERR_FSTAT;
}

static int vfs_lock(sqlite3_file *file, int level) {
    (void)file, (void)level;
    return SQLITE_OK;
}

static int vfs_is_reserved(sqlite3_file *file, int *is_reserved) {
    (void)file;
    *is_reserved = 0;
    return SQLITE_OK;
}

static int vfs_control(sqlite3_file *file, int operation, void *argument) {
    (void)file, (void)operation, (void)argument;
    return SQLITE_NOTFOUND;
}

static int vfs_sector_size(sqlite3_file *file) {
    (void)file;
    return 512;
}

/* As on Linux, a power loss does not harm the bytes next to a write. */
static int vfs_device(sqlite3_file *file) {
    (void)file;
    return SQLITE_IOCAP_POWERSAFE_OVERWRITE;
}

/* ---- names ---- */

/* Returns the host of a name, and advances the name to its path. */
static struct machine_host *vfs_host(const char **name) {
    void *host = NULL;
    (void)sscanf(*name, "%p", &host);
    *name = strchr(*name, ':') + 1;
    return host;
}

/* Temporary files have no name, and must be kept in memory (temp_store). */
static int vfs_open(sqlite3_vfs *vfs, const char *name, sqlite3_file *file, int flags,
                    int *out_flags) {
    static const sqlite3_io_methods methods = {.iVersion = 1,
                                               .xClose = vfs_close,
                                               .xRead = vfs_read,
                                               .xWrite = vfs_write,
                                               .xTruncate = vfs_truncate,
                                               .xSync = vfs_sync,
                                               .xFileSize = vfs_size,
                                               .xLock = vfs_lock,
                                               .xUnlock = vfs_lock,
                                               .xCheckReservedLock = vfs_is_reserved,
                                               .xFileControl = vfs_control,
                                               .xSectorSize = vfs_sector_size,
                                               .xDeviceCharacteristics = vfs_device};
    struct vfs_file *f = (struct vfs_file *)file;
    (void)vfs;
    *f = (struct vfs_file){.is_new = (flags & SQLITE_OPEN_CREATE) != 0};
    if (name == NULL) return SQLITE_CANTOPEN;
    f->host = vfs_host(&name);
    f->number = f->host->open(f->host, name, f->is_new ? MACHINE_CREATE : 0);
    if (f->number < 0) return SQLITE_CANTOPEN;
    if (out_flags != NULL) *out_flags = flags;
    f->base.pMethods = &methods;
    return SQLITE_OK;
}

static int vfs_delete(sqlite3_vfs *vfs, const char *name, int syncs_directory) {
    struct machine_host *host = vfs_host(&name);
    int result = host->unlink(host, name);
    (void)vfs;
    if (result == 0 && syncs_directory) result = host->sync_directory(host, ".");
    if (result == -ENOENT) return SQLITE_IOERR_DELETE_NOENT;
    return result == 0 ? SQLITE_OK : SQLITE_IOERR_DELETE;
}

/* As in SQLite's own VFS, an empty file does not count. */
static int vfs_access(sqlite3_vfs *vfs, const char *name, int flags, int *exists) {
    struct machine_host *host = vfs_host(&name);
    int file = host->open(host, name, 0);
    (void)vfs, (void)flags;
    *exists = file >= 0 && host->size(host, file) > 0;
    if (file >= 0) host->close(host, file);
    return file >= 0 || file == -ENOENT ? SQLITE_OK : SQLITE_IOERR_ACCESS;
}

static int vfs_full_name(sqlite3_vfs *vfs, const char *name, int size, char *out) {
    (void)vfs;
    return snprintf(out, (size_t)size, "%s", name) < size ? SQLITE_OK : SQLITE_CANTOPEN;
}

static int vfs_randomness(sqlite3_vfs *vfs, int size, char *out) {
    (void)vfs;
    return (int)getrandom(out, (size_t)size, 0);
}

/* Opens a database in the host's directory. The clock remains that of SQLite's own VFS. SQLite has one
 * random generator per process, which is seeded again here so that a run replays exactly. */
static int vfs_open_database(struct machine_host *host, const char *path, sqlite3 **connection) {
    static sqlite3_vfs vfs;
    if (vfs.zName == NULL) {
        vfs = *sqlite3_vfs_find(NULL);
        vfs.zName = "raftsim";
        vfs.szOsFile = sizeof(struct vfs_file);
        vfs.xOpen = vfs_open;
        vfs.xDelete = vfs_delete;
        vfs.xAccess = vfs_access;
        vfs.xFullPathname = vfs_full_name;
        vfs.xRandomness = vfs_randomness;
        sqlite3_vfs_register(&vfs, 1); /* The default VFS seeds the generator. */
    }
    sqlite3_randomness(0, NULL);
    char name[256];
    snprintf(name, sizeof name, "%p:%s", (void *)host, path);
    return sqlite3_open_v2(name, connection, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, vfs.zName);
}

#endif
