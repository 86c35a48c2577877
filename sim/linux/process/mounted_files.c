#include "mounted_files.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <unistd.h>

#include "link_host.h"
#include "linux/kernel/call_result.h"
#include "linux/kernel/events/readiness.h"
#include "linux/kernel/system_calls.h"
#include "named_pipes.h"
#include "process_hooks.h"
#include "program_threads.h"
#include "real_metadata.h"

static struct mount {
    enum mount_kind kind;
    const char *path, *source;
    size_t size; /* Of `source`. */
    struct mount *next;
} *mounts;
static const char *real_home = "";

/* An open file that Linux holds. */
struct mounted_file {
    enum mount_kind kind;
    int real;
    uint32_t source_time; /* See real_metadata_source_time(). */
    struct stat status;
    char path[];
};

void mount_add(enum mount_kind kind, const char *path, const char *source) {
    struct mount *m = process_allocate(sizeof *m);
    *m = (struct mount){kind, process_copy_text(path), process_copy_text(source), strlen(source),
                        mounts};
    mounts = m;
}

void mount_add_bytes(const char *path, const char *bytes, size_t size) {
    mount_add(MOUNT_TEXT, path, "");
    mounts->source = bytes;
    mounts->size = size;
}

void mounted_set_real_home(const char *path) { real_home = process_copy_text(path); }

/* ---- open files ---- */

static long read_at(const struct mounted_file *f, void *bytes, size_t size, long offset) {
    const long result = REAL(pread64, f->real, bytes, size, offset);
    for (long i = 0; f->source_time != 0 && i < (long)sizeof f->source_time; i++) {
        const long at = SOURCE_TIME_OFFSET + i - offset;
        if (at >= 0 && at < result) ((uint8_t *)bytes)[at] = (uint8_t)(f->source_time >> 8 * i);
    }
    return result;
}

static long read_file(struct description *d, void *bytes, size_t size) {
    const long result = read_at(d->state, bytes, size, (long)d->offset);
    if (result > 0) d->offset += (uint64_t)result;
    return result;
}

static long write_at(struct mounted_file *f, const void *bytes, size_t size, long offset) {
    const long result = REAL(pwrite64, f->real, bytes, size, offset);
    if (result > 0) f->status.st_size = MAX(f->status.st_size, offset + result);
    return result;
}

static long write_file(struct description *d, const void *bytes, size_t size) {
    const long result = write_at(d->state, bytes, size, (long)d->offset);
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

static const struct waitable file_type = {.mode = S_IFREG,
                                          .read = read_file,
                                          .write = write_file,
                                          .events = events_of,
                                          .close = close_file};

static struct mounted_file *file_of(int descriptor) {
    return readiness_state(description_of(descriptor), &file_type);
}

static int add_descriptor(enum mount_kind kind, int real, const struct stat *status,
                          const char *path, int flags) {
    const int descriptor =
        readiness_open(&file_type, sizeof(struct mounted_file) + strlen(path) + 1, flags);
    struct mounted_file *f = file_of(descriptor);
    if (f == nullptr) {
        REAL(close, real);
        return descriptor;
    }
    f->kind = kind;
    f->real = real;
    f->source_time = 0;
    f->status = *status;
    stpcpy(f->path, path);
    return descriptor;
}

int mounted_file_descriptor(const struct description *d) {
    const struct mounted_file *f = readiness_state(d, &file_type);
    return f != nullptr ? f->real : -1;
}

long mounted_read(int descriptor, void *bytes, size_t size, long offset) {
    const struct mounted_file *f = file_of(descriptor);
    if (f == nullptr) return from_libc(pread(descriptor, bytes, size, offset));
    return read_at(f, bytes, size, offset);
}

long mounted_fstat(int descriptor, struct stat *out) {
    if (file_of(descriptor) == nullptr) return from_libc(fstat(descriptor, out));
    *out = file_of(descriptor)->status;
    return 0;
}

long mounted_seek(int descriptor, long offset, int whence) {
    struct description *d = description_of(descriptor);
    const struct mounted_file *f = file_of(descriptor);
    if (f == nullptr) return from_libc(lseek(descriptor, offset, whence));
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
    void *grown = realloc(d->listing, sizeof *d->listing + (d->listing->count + 1) * sizeof *real);
    if (grown == nullptr) link_not_simulated("has no memory to list a directory");
    d->listing = grown;
    struct dirent *entry = memset(&d->listing->entries[d->listing->count++], 0, sizeof *entry);
    entry->d_ino = 1;
    entry->d_reclen = real->d_reclen;
    entry->d_type = real->d_type;
    stpcpy(entry->d_name, real->d_name);
}

static void list_descriptors(struct description *d) {
    constexpr int ENTRY_SIZE = 32;
    for (int descriptor = 0; descriptor < DESCRIPTOR_CHOSEN_LIMIT; descriptor++) {
        struct dirent entry = {.d_reclen = ENTRY_SIZE, .d_type = DT_UNKNOWN};
        if (description_of(descriptor) == nullptr) continue;
        snprintf(entry.d_name, sizeof entry.d_name, "%d", descriptor);
        add_entry(d, &entry);
    }
}

static unsigned char find_type(int directory, const char *name);

/* Some file systems list no types, and the program sees no symbolic link. */
static void add_real_entry(int directory, struct dirent *real) {
    if (strcmp(real->d_name, "raftsim-out") == 0) return; /* It appears during a campaign. */
    if (real->d_type != DT_REG && real->d_type != DT_DIR)
        real->d_type = find_type(directory, real->d_name);
    if (real->d_type != DT_UNKNOWN) add_entry(description_of(directory), real);
}

static bool has_listed;

bool mounted_has_listed(void) { return has_listed; }

/* The real order depends on the machine. */
void mounted_provide_listing(int descriptor) {
    struct description *d = description_of(descriptor);
    const struct mounted_file *f = file_of(descriptor);
    struct dirent buffer[64];
    if (f == nullptr || d->listing != nullptr || !S_ISDIR(f->status.st_mode)) return;
    d->listing = process_allocate(sizeof *d->listing);
    if (f->kind == MOUNT_DESCRIPTORS) list_descriptors(d);
    else has_listed = true;
    for (long size; (size = REAL(getdents64, f->real, buffer, sizeof buffer)) > 0;)
        for (long at = 0; at < size;) {
            struct dirent *entry = (struct dirent *)((char *)buffer + at);
            add_real_entry(descriptor, entry);
            at += entry->d_reclen;
        }
    qsort(d->listing->entries, d->listing->count, sizeof buffer[0], compare_names);
    for (size_t i = 0; i < d->listing->count; i++) d->listing->entries[i].d_off = (off_t)i + 1;
}

/* ---- files in memory ---- */

/* The copies of a client would share such a file. Seals and huge pages are not simulated. */
long mounted_create_memory(unsigned flags) {
    /* These concern only execve(). */
    constexpr int NEVER_EXECUTES = 0x8;
    constexpr int MAY_EXECUTE = 0x10;
    static ino_t count;
    if (node_link->role == LINK_CLIENT || (flags & ~(MFD_CLOEXEC | NEVER_EXECUTES | MAY_EXECUTE)))
        return -ENOSYS;
    const struct stat status = {
        .st_ino = ++count, .st_mode = S_IFREG | 0777, .st_uid = getuid(), .st_blksize = 4096};
    const long real = REAL(memfd_create, "raftsim-memory");
    if (real < 0) return real;
    return add_descriptor(MOUNT_MEMORY, (int)real, &status, "",
                          O_RDWR | (flags & MFD_CLOEXEC ? O_CLOEXEC : 0));
}

static struct mounted_file *memory_of(int descriptor) {
    struct mounted_file *f = file_of(descriptor);
    return f != nullptr && f->kind == MOUNT_MEMORY ? f : nullptr;
}

long mounted_write(int descriptor, const void *bytes, size_t size, long offset) {
    struct mounted_file *f = memory_of(descriptor);
    if (f == nullptr) return from_libc(pwrite(descriptor, bytes, size, offset));
    return write_at(f, bytes, size, offset);
}

long mounted_truncate(int descriptor, long size) {
    struct mounted_file *f = memory_of(descriptor);
    if (f == nullptr) return from_libc(ftruncate(descriptor, size));
    const long error = REAL(ftruncate, f->real, size);
    if (error == 0) f->status.st_size = size;
    return error;
}

/* After this error, posix_fallocate() writes zeros. */
long mounted_allocate(int descriptor, int mode, long offset, long size) {
    if (memory_of(descriptor) != nullptr) return -EOPNOTSUPP;
    return from_libc(fallocate(descriptor, mode, offset, size));
}

long mounted_sync(int descriptor) {
    return memory_of(descriptor) != nullptr ? 0 : from_libc(fsync(descriptor));
}

/* ---- paths ---- */

struct location {
    const struct mount *mount; /* nullptr: it is on the disk. */
    const char *link_target;   /* nullptr: it is no link. */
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

static void name_own_process(char path[PATH_MAX]) {
    char own[24], rest[PATH_MAX];
    if (!is_within(path, "/proc")) return;
    const int length = snprintf(own, sizeof own, "/proc/%d", program_id());
    if (!is_within(path, own)) return;
    stpcpy(rest, path + length);
    snprintf(path, PATH_MAX, "/proc/self%.*s", NAME_MAX, rest);
}

/* Returns true if a mount covers the name. The working directory is always on the disk. */
static bool locate(int directory, const char *name, struct location *out) {
    const struct mounted_file *base = file_of(directory);
    out->mount = nullptr;
    out->link_target = nullptr;
    out->path[0] = 0;
    if (name == nullptr || (name[0] != '/' && base == nullptr)) return false;
    if (name[0] != '/') stpcpy(out->path, base->path);
    if (!append_components(out->path, name)) return false;
    name_own_process(out->path);
    const struct mount *m = mounts;
    while (m != nullptr && !is_within(out->path, m->path)) m = m->next;
    if (m == nullptr || (m->kind == MOUNT_DESCRIPTORS && strcmp(out->path, m->path) != 0))
        return false;
    out->mount = m;
    if (m->kind == MOUNT_REAL)
        snprintf(out->real, sizeof out->real, "%s%s", m->source, out->path + strlen(m->path));
    if (m->kind != MOUNT_LINK) return true;
    locate(AT_FDCWD, m->source, out);
    out->link_target = m->source;
    return out->mount != nullptr;
}

static long stat_location(const struct location *at, struct stat *out) {
    if (at->mount->kind == MOUNT_REAL) return real_metadata_stat(at->real, out);
    const mode_t type = at->mount->kind == MOUNT_DESCRIPTORS ? S_IFDIR : S_IFREG;
    *out = (struct stat){.st_ino = 1,
                         .st_mode = type | S_IRUSR,
                         .st_nlink = 1,
                         .st_uid = getuid(),
                         .st_size = (off_t)at->mount->size,
                         .st_blksize = 4096};
    return 0;
}

/* Returns DT_UNKNOWN if the name is absent. */
static unsigned char find_type(int directory, const char *name) {
    struct location at;
    if (!locate(directory, name, &at)) return DT_UNKNOWN;
    return at.mount->kind == MOUNT_REAL ? real_metadata_type(at.real) : DT_REG;
}

static long open_text(const struct mount *m) {
    const long file = REAL(memfd_create, "raftsim-text");
    if (file >= 0) REAL(write, file, m->source, m->size);
    return file;
}

static bool is_within_any(const char *path, const char *const *directories) {
    while (*directories != nullptr && !is_within(path, *directories)) directories++;
    return *directories != nullptr;
}

/* A real directory that the program cannot see may hold a library that it needs. The program's home directory is the
 * root. Every machine has the top-level directories, and servers create their own below /var and /run, so those do not count. */
static void note_hidden_directory(const char *name) {
    static const char *const of_data[] = {"/var", "/run", nullptr};
    char real[2 * PATH_MAX];
    struct stat status;
    if (name[0] != '/' || strchr(name + 1, '/') == nullptr || is_within_any(name, of_data)) return;
    const int start = snprintf(real, sizeof real, "the real directory ");
    snprintf(real + start, sizeof real - (size_t)start, "%s%s", name[1] == '.' ? real_home : "",
             name);
    if (REAL(stat, real + start, &status) == 0 && S_ISDIR(status.st_mode)) link_withhold(real);
}

/* Returns the result of a call that has looked for the name on the disk. */
static long from_disk(const char *name, long result) {
    static const char *const of_system[] = {"/proc", "/sys", "/dev", "/etc", nullptr};
    result = from_libc(result);
    if (result != -ENOENT || name == nullptr || is_within(name, "/dev/shm") ||
        strncmp(name, "/etc/ld.so.", strlen("/etc/ld.so.")) == 0)
        return result;
    if (is_within_any(name, of_system)) link_withhold(name);
    else note_hidden_directory(name);
    return result;
}

long mounted_open(int directory, const char *name, int flags, mode_t mode) {
    struct location at;
    struct stat status;
    if (!locate(directory, name, &at)) {
        /* An empty listing of the processors, for example, would be worse than none. */
        const bool is_unlisted = is_within(at.path, "/proc") || is_within(at.path, "/sys");
        const int result = is_unlisted ? int_result(-ENOENT) : openat(directory, name, flags, mode);
        return named_pipes_finish_open(from_disk(name, result), flags);
    }
    if (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) return -EROFS;
    const long error = stat_location(&at, &status);
    if (error < 0) return error;
    if ((flags & O_DIRECTORY) && !S_ISDIR(status.st_mode)) return -ENOTDIR;
    const long real =
        at.mount->kind == MOUNT_REAL ? REAL(open, at.real, O_RDONLY) : open_text(at.mount);
    if (real < 0) return real;
    const int descriptor = add_descriptor(at.mount->kind, (int)real, &status, at.path, flags);
    if (descriptor < 0 || at.mount->kind != MOUNT_REAL) return descriptor;
    link_post_text(CALL(LINK_REAL_FILE), at.real, "");
    file_of(descriptor)->source_time = real_metadata_source_time(at.real, (int)real);
    return descriptor;
}

bool mounted_implies_directory(const char *path) {
    static const char usual[][8] = {"tmp", "var/tmp", "run", "dev/shm"};
    for (size_t i = 0; i < sizeof usual / sizeof usual[0]; i++)
        if (is_within(usual[i], path)) return true;
    const struct mount *m = mounts;
    while (m != nullptr && !is_within(m->path + 1, path)) m = m->next;
    return m != nullptr;
}

void mounted_note_directory(const char *path) {
    struct host_stat status;
    if (strcmp(path, "run") != 0 && strcmp(path, "dev/shm") != 0) return;
    if (kernel_host->stat(kernel_host, path, &status) == 0)
        link_change_attributes(status.id, (struct file_attributes){.is_memory_root = true});
}

static bool is_link(const struct location *at) {
    static const char descriptors[] = "/proc/self/fd/";
    if (strncmp(at->path, descriptors, strlen(descriptors)) != 0) return at->link_target != nullptr;
    char *end;
    const long number = strtol(at->path + strlen(descriptors), &end, 10);
    return *end == 0 && description_of((int)number) != nullptr;
}

/* This result of stat_name() leaves a name to the disk. */
constexpr int ON_DISK = 1;

static long stat_name(int directory, const char *name, struct stat *out, int flags) {
    struct location at;
    const bool is_mounted = locate(directory, name, &at);
    if (!(flags & AT_SYMLINK_NOFOLLOW) || !is_link(&at))
        return is_mounted ? stat_location(&at, out) : ON_DISK;
    *out = (struct stat){.st_mode = S_IFLNK | ACCESSPERMS, .st_nlink = 1, .st_uid = getuid()};
    return 0;
}

long mounted_stat(int directory, const char *name, struct stat *out, int flags) {
    if (name == nullptr && !(flags & AT_EMPTY_PATH)) return -EFAULT;
    if (name == nullptr) name = "";
    const bool is_empty = name[0] == 0;
    if (is_empty && file_of(directory) != nullptr) return mounted_fstat(directory, out);
    const long result = is_empty ? ON_DISK : stat_name(directory, name, out, flags);
    return result == ON_DISK ? from_disk(name, fstatat(directory, name, out, flags)) : result;
}

long mounted_access(int directory, const char *name, int mode) {
    const long result = stat_name(directory, name, &(struct stat){0}, 0);
    return result == ON_DISK ? from_disk(name, faccessat(directory, name, mode, 0)) : result;
}

long mounted_statfs(const char *name, struct statfs *out) {
    statfs("/", out);
    return mounted_access(AT_FDCWD, name, F_OK);
}

long mounted_read_link(int directory, const char *name, char *out, size_t size) {
    struct location at;
    if (!locate(directory, name, &at) || at.link_target == nullptr) {
        const long error = mounted_access(directory, name, F_OK);
        return error < 0 ? error : -EINVAL;
    }
    size = MIN(size, strlen(at.link_target));
    memcpy(out, at.link_target, size);
    return (long)size;
}

bool mounted_covers(int directory, const char *name) {
    struct location at;
    return locate(directory, name, &at);
}

long mounted_chdir(const char *name) {
    if (!mounted_covers(AT_FDCWD, name)) return from_libc(chdir(name));
    kernel_unsupported("chdir", "the working directory must be on the simulated disk");
}
