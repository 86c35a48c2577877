#include "mounted_files.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "link_host.h"
#include "program_calls.h"
#include "threads/libc/libc_readiness.h"

static struct mount {
    enum mount_kind kind;
    const char *path, *source;
    struct mount *next;
} *mounts;

/* The state of a description. */
struct mounted_file {
    int real;
    struct stat status;
    char path[];
};

void mount_add(enum mount_kind kind, const char *path, const char *source) {
    struct mount *m = runtime_allocate(sizeof *m);
    *m = (struct mount){kind, runtime_copy_text(path), runtime_copy_text(source), mounts};
    mounts = m;
}

/* ---- open files ---- */

static long read_file(struct description *d, void *bytes, size_t size) {
    const long result = REAL(pread64, mounted_file_descriptor(d), bytes, size, d->offset);
    if (result > 0) d->offset += (uint64_t)result;
    return result;
}

static uint32_t events_of(const struct description *d) {
    (void)d;
    return READY_IN;
}

static void close_file(const struct description *d) {
    const struct mounted_file *f = d->state;
    if (f->real > 0) REAL(close, f->real);
}

static const struct waitable file_type = {S_IFREG, read_file, NULL, events_of, close_file};

static struct mounted_file *file_of(int descriptor) {
    return readiness_state(description_of(descriptor), &file_type);
}

int mounted_file_descriptor(const struct description *d) {
    const struct mounted_file *f = readiness_state(d, &file_type);
    return f != NULL ? f->real : -1;
}

static long seek(struct description *d, long offset, int whence) {
    const struct mounted_file *f = d->state;
    if (whence == SEEK_CUR) offset += (long)d->offset;
    if (whence == SEEK_END) offset += f->status.st_size;
    if (whence < SEEK_SET || whence > SEEK_END || offset < 0) return -EINVAL;
    d->offset = (uint64_t)offset;
    return offset;
}

static int compare_names(const void *a, const void *b) {
    return strcmp(((const struct dirent *)a)->d_name, ((const struct dirent *)b)->d_name);
}

static void add_entry(struct description *d, const struct dirent *real) {
    if (strcmp(real->d_name, "raftsim-out") == 0) return; /* It appears during a campaign. */
    void *grown = realloc(d->listing, sizeof *d->listing + (d->listing->count + 1) * sizeof *real);
    if (grown == NULL) link_not_simulated("has no memory to list a directory");
    d->listing = grown;
    struct dirent *entry = memset(&d->listing->entries[d->listing->count++], 0, sizeof *entry);
    entry->d_ino = 1;
    entry->d_reclen = real->d_reclen;
    entry->d_type = real->d_type == DT_LNK ? DT_UNKNOWN : real->d_type;
    stpcpy(entry->d_name, real->d_name);
}

/* The real order depends on the machine. */
static void provide_listing(struct description *d, const struct mounted_file *f) {
    struct dirent buffer[64];
    if (d->listing != NULL || !S_ISDIR(f->status.st_mode)) return;
    d->listing = runtime_allocate(sizeof *d->listing);
    for (long size; (size = REAL(getdents64, f->real, buffer, sizeof buffer)) > 0;)
        for (long at = 0; at < size;) {
            const struct dirent *entry = (const struct dirent *)((char *)buffer + at);
            add_entry(d, entry);
            at += entry->d_reclen;
        }
    qsort(d->listing->entries, d->listing->count, sizeof buffer[0], compare_names);
    for (size_t i = 0; i < d->listing->count; i++) d->listing->entries[i].d_off = (off_t)i + 1;
}

static long call_on_file(long number, const union argument a[6]) {
    const struct mounted_file *f = file_of(a[0].number);
    if (f == NULL) return CALL_DECLINED;
    switch (number) {
    case SYS_pread64: return REAL(pread64, f->real, a[1].at, a[2].size, a[3].value);
    case SYS_lseek: return seek(description_of(a[0].number), a[1].value, a[2].number);
    case SYS_getdents64: provide_listing(description_of(a[0].number), f); return CALL_DECLINED;
    default: *(struct stat *)a[number == SYS_fstat ? 1 : 2].at = f->status; return 0;
    }
}

/* ---- paths ---- */

struct location {
    const struct mount *mount; /* NULL: it is on the disk. */
    const char *link_target;   /* NULL: it is no link. */
    char path[PATH_MAX];       /* It is absolute, and empty for the root. */
    char real[2 * PATH_MAX];
};

static bool is_within(const char *path, const char *directory) {
    const size_t length = strlen(directory);
    return strncmp(path, directory, length) == 0 && (path[length] == 0 || path[length] == '/');
}

static bool append_components(char path[PATH_MAX], const char *name) {
    size_t length = strlen(path);
    if (length + strlen(name) + 2 > PATH_MAX) return false;
    for (size_t size; *(name += strspn(name, "/")) != 0; name += size) {
        size = strcspn(name, "/");
        if (size > 2 || strncmp(name, "..", size) != 0)
            length += (size_t)sprintf(path + length, "/%.*s", (int)size, name);
        else if (size == 2 && length > 0) length = (size_t)(strrchr(path, '/') - path);
        path[length] = 0;
    }
    return true;
}

/* Returns true if a mount covers the name. The working directory is always on the disk. */
static bool locate(int directory, const char *name, struct location *out) {
    const struct mounted_file *base = file_of(directory);
    out->mount = NULL;
    out->link_target = NULL;
    out->path[0] = 0;
    if (name == NULL || (name[0] != '/' && base == NULL)) return false;
    if (name[0] != '/') stpcpy(out->path, base->path);
    if (!append_components(out->path, name)) return false;
    const struct mount *m = mounts;
    while (m != NULL && !is_within(out->path, m->path)) m = m->next;
    if (m == NULL) return false;
    out->mount = m;
    if (m->kind == MOUNT_REAL)
        snprintf(out->real, sizeof out->real, "%s%s", m->source, out->path + strlen(m->path));
    if (m->kind != MOUNT_LINK) return true;
    locate(AT_FDCWD, m->source, out);
    out->link_target = m->source;
    return out->mount != NULL;
}

/* Interpreters compare the times of sources with those in their caches, and the dynamic linker compares inodes.
 * Opening a device or a FIFO could have an effect, so those are absent. */
static long stat_location(const struct location *at, struct stat *out) {
    struct stat real = {
        .st_mode = S_IFREG, .st_size = (off_t)strlen(at->mount->source), .st_ino = 1};
    const long error = at->mount->kind == MOUNT_REAL ? REAL(stat, at->real, &real) : 0;
    if (error < 0) return error;
    if (!S_ISREG(real.st_mode) && !S_ISDIR(real.st_mode)) return -ENOENT;
    *out = (struct stat){.st_dev = real.st_dev,
                         .st_ino = real.st_ino,
                         .st_mode = real.st_mode | S_IRUSR,
                         .st_nlink = 1,
                         .st_uid = getuid(),
                         .st_blksize = 4096};
    if (S_ISDIR(real.st_mode)) return 0;
    out->st_size = real.st_size;
    out->st_mtime = real.st_mtime;
    return 0;
}

static long open_text(const char *text) {
    const long file = REAL(memfd_create, "raftsim-text");
    if (file >= 0) REAL(write, file, text, strlen(text));
    return file;
}

static long open_name(int directory, const char *name, int flags) {
    struct location at;
    struct stat status;
    if (!locate(directory, name, &at)) return CALL_DECLINED;
    if (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) return -EROFS;
    const long error = stat_location(&at, &status);
    if (error < 0) return error;
    if ((flags & O_DIRECTORY) && !S_ISDIR(status.st_mode)) return -ENOTDIR;
    const long real =
        at.mount->kind == MOUNT_TEXT ? open_text(at.mount->source) : REAL(open, at.real, O_RDONLY);
    if (real < 0) return real;
    if (at.mount->kind == MOUNT_REAL) link_post_text(CALL(LINK_REAL_FILE), at.real, "");
    const int descriptor =
        readiness_open(&file_type, sizeof(struct mounted_file) + strlen(at.path) + 1, flags);
    struct mounted_file *f = file_of(descriptor);
    if (f == NULL) {
        REAL(close, real);
        return descriptor;
    }
    f->real = (int)real;
    f->status = status;
    stpcpy(f->path, at.path);
    return descriptor;
}

/* /tmp and the directories above a mount exist, although the disk may lack them. */
static bool is_implied_directory(const char *path) {
    if (path[0] == 0) return false;
    const struct mount *m = mounts;
    while (m != NULL && !is_within(m->path, path)) m = m->next;
    return (m != NULL || strcmp(path, "/tmp") == 0) && access(path, F_OK) != 0;
}

static long stat_name(int directory, const char *name, struct stat *out) {
    struct location at;
    if (locate(directory, name, &at)) return stat_location(&at, out);
    return is_implied_directory(at.path) ? stat("/" PATH_TEMPORARY, out) : CALL_DECLINED;
}

/* Returns `result` if the name is mounted, and exists. */
static long if_present(int directory, const char *name, long result) {
    const long error = stat_name(directory, name, &(struct stat){0});
    return error < 0 ? error : result;
}

static long read_link(int directory, const char *name, char *out, size_t size) {
    struct location at;
    if (!locate(directory, name, &at) || at.link_target == NULL)
        return if_present(directory, name, -EINVAL);
    size = MIN(size, strlen(at.link_target));
    memcpy(out, at.link_target, size);
    return (long)size;
}

static long refuse_change(int directory, const char *name) {
    struct location at;
    return locate(directory, name, &at) ? -EROFS : CALL_DECLINED;
}

/* Any other call with a path goes to the disk, and finds no mounted file there. */
long mounted_file_call(long number, const union argument a[6]) {
    switch (number) {
    case SYS_pread64:
    case SYS_lseek:
    case SYS_getdents64:
    case SYS_fstat: return call_on_file(number, a);
    case SYS_open: return open_name(AT_FDCWD, a[0].at, a[1].number);
    case SYS_openat: return open_name(a[0].number, a[1].at, a[2].number);
    case SYS_stat:
    case SYS_lstat: return stat_name(AT_FDCWD, a[0].at, a[1].at);
    case SYS_newfstatat:
        if (a[1].at == NULL || *(char *)a[1].at == 0) return call_on_file(number, a);
        return stat_name(a[0].number, a[1].at, a[2].at);
    case SYS_access: return if_present(AT_FDCWD, a[0].at, 0);
    case SYS_faccessat: return if_present(a[0].number, a[1].at, 0);
    case SYS_readlink: return read_link(AT_FDCWD, a[0].at, a[1].at, a[2].size);
    case SYS_readlinkat: return read_link(a[0].number, a[1].at, a[2].at, a[3].size);
    case SYS_statfs: return if_present(AT_FDCWD, a[0].at, statfs("/", a[1].at));
    case SYS_chdir:
        if (refuse_change(AT_FDCWD, a[0].at) == CALL_DECLINED) return CALL_DECLINED;
        runtime_unsupported("chdir", "the working directory must be on the simulated disk");
    case SYS_creat:
    case SYS_mkdir:
    case SYS_rmdir:
    case SYS_unlink:
    case SYS_rename:
    case SYS_chmod:
    case SYS_truncate: return refuse_change(AT_FDCWD, a[0].at);
    case SYS_mkdirat:
    case SYS_unlinkat:
    case SYS_renameat:
    case SYS_fchmodat: return refuse_change(a[0].number, a[1].at);
    default: return CALL_DECLINED;
    }
}
