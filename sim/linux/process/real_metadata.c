#include "real_metadata.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "link_host.h"
#include "linux/kernel/kernel.h"
#include "process_hooks.h"

constexpr int FILE_TIME =
    1704067200; /* That is 2024-01-01, a year before the simulated clocks start. */

static bool has_suffix(const char *path, const char *suffix) {
    const char *dot = strrchr(path, '.');
    return dot != nullptr && strcmp(dot, suffix) == 0;
}

/* ---- the status of a file ---- */

struct inode {
    dev_t real_device;
    ino_t real_number, number;
};

static int compare_inodes(const void *left, const void *right) {
    return memcmp(left, right, offsetof(struct inode, number));
}

/* The dynamic linker recognises a library under two names by its inode. So files are numbered in the order in which
 * the program meets them. */
static ino_t number_inode(const struct stat *real) {
    static void *tree;
    static ino_t count;
    struct inode *inode = process_allocate(sizeof *inode);
    *inode = (struct inode){real->st_dev, real->st_ino, 0};
    struct inode **found = (struct inode **)tsearch(inode, &tree, compare_inodes);
    if (found == nullptr) link_not_simulated("has no memory to number a file");
    if (*found == inode) inode->number = ++count;
    else free(inode);
    return (*found)->number;
}

/* The permissions of others depend on a umask, and servers refuse a key that others can read. The JVM compares the
 * time of a jar with that in an archive of classes, whose format is private. */
long real_metadata_stat(const char *path, struct stat *out) {
    struct stat real;
    const long error = REAL(stat, path, &real);
    if (error < 0) return error;
    if (!S_ISREG(real.st_mode) && !S_ISDIR(real.st_mode)) return -ENOENT;
    *out = (struct stat){.st_dev = makedev(8, 16), /* The node's disk is 8:0. */
                         .st_ino = number_inode(&real),
                         .st_mode = (real.st_mode & (S_IFMT | S_IXUSR)) | S_IRUSR | S_IWUSR,
                         .st_nlink = 1,
                         .st_uid = getuid(),
                         .st_blksize = 4096};
    if (S_ISDIR(real.st_mode)) return 0;
    out->st_size = real.st_size;
    out->st_mtime = has_suffix(path, ".jar") ? real.st_mtime : FILE_TIME;
    return 0;
}

unsigned char real_metadata_type(const char *path) {
    struct stat real;
    if (REAL(stat, path, &real) < 0) return DT_UNKNOWN;
    return S_ISREG(real.st_mode) ? DT_REG : S_ISDIR(real.st_mode) ? DT_DIR : DT_UNKNOWN;
}

/* ---- Python's bytecode ---- */

/* The source of DIRECTORY/__pycache__/NAME.TAG.pyc is DIRECTORY/NAME.py (PEP 3147). A file with flags has a hash of its
 * source instead of a time (PEP 552). */
uint32_t real_metadata_source_time(const char *path, int real_file) {
    static const char cache[] = "/__pycache__/";
    const char *directory_end = has_suffix(path, ".pyc") ? strstr(path, cache) : nullptr;
    struct {
        uint32_t magic, flags, source_time;
    } header;
    if (directory_end == nullptr ||
        REAL(pread64, real_file, &header, sizeof header, 0) != sizeof header || header.flags != 0)
        return 0;
    const char *name = directory_end + strlen(cache);
    char source[PATH_MAX];
    struct stat status;
    snprintf(source, sizeof source, "%.*s/%.*s.py", (int)(directory_end - path), path,
             (int)strcspn(name, "."), name);
    const bool is_valid =
        REAL(stat, source, &status) == 0 && (uint32_t)status.st_mtime == header.source_time;
    return is_valid ? FILE_TIME : FILE_TIME - 1;
}
