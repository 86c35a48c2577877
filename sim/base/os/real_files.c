/* real_files.c - reads the descriptors of processes from /proc. */
#include "real_files.h"

#include <dirent.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "process_group.h"

/* The standard streams, and whatever else the user's shell or raftsim's parent process has opened. */
static struct identity {
    dev_t device;
    ino_t inode;
} own[256];
static size_t own_count;
static bool is_watching;
static char found[REAL_FILE_PATH_SIZE];

/* Calls the function for each regular file that the process has open for writing. A file without a name,
 * such as one of memfd_create(), is only memory. */
static void visit_files(pid_t pid, void (*visit)(int number, const char *path, struct identity)) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "/proc/%ld/fd", (long)pid);
    DIR *descriptors = opendir(path);
    if (descriptors == NULL) return;
    const int directory = dirfd(descriptors);
    for (const struct dirent *entry; directory >= 0 && (entry = readdir(descriptors)) != NULL;) {
        struct stat link, file; /* The mode of the link is that of the descriptor. */
        if (fstatat(directory, entry->d_name, &link, AT_SYMLINK_NOFOLLOW) != 0 ||
            !(link.st_mode & S_IWUSR) || fstatat(directory, entry->d_name, &file, 0) != 0 ||
            !S_ISREG(file.st_mode) || file.st_nlink == 0)
            continue;
        const ssize_t length = readlinkat(directory, entry->d_name, path, sizeof path - 1);
        if (length <= 0) continue;
        path[length] = 0;
        visit((int)strtol(entry->d_name, NULL, 10), path,
              (struct identity){file.st_dev, file.st_ino});
    }
    closedir(descriptors);
}

static bool is_own(struct identity file) {
    for (size_t i = 0; i < own_count; i++)
        if (own[i].device == file.device && own[i].inode == file.inode) return true;
    return false;
}

static void add_own(int number, const char *path, struct identity file) {
    (void)number, (void)path;
    if (is_own(file)) return;
    if (own_count < sizeof own / sizeof own[0]) own[own_count++] = file;
    else is_watching = false;
}

void real_files_begin(void) {
    is_watching = true;
    visit_files(getpid(), add_own);
}

/* Runtimes, profilers and coverage tools keep these open for themselves. */
static bool belongs_to_tool(const char *path) {
    static const char *const patterns[] = {
        "/proc/*", "/sys/*",    "*/hsperfdata_*", "*.jfr",        "*/perf-*.map", "*/jit-*.dump",
        "*.exec",  "*.profraw", "*.gcda",         "*/.coverage*", "*.pyc*"};
    for (size_t i = 0; i < sizeof patterns / sizeof patterns[0]; i++)
        if (fnmatch(patterns[i], path, 0) == 0) return true;
    return false;
}

/* A script may have redirected the standard streams of its program. Descriptors come in ascending
 * order, so any copy of these follows them. */
static void check_file(int number, const char *path, struct identity file) {
    if (number <= STDERR_FILENO) add_own(number, path, file);
    else if (found[0] == 0 && !is_own(file) && !belongs_to_tool(path))
        snprintf(found, sizeof found, "%.*s", REAL_FILE_PATH_SIZE - 1, path);
}

static void check_process(pid_t pid, void *unused) {
    (void)unused;
    visit_files(pid, check_file);
}

void real_files_look(void) {
    static uint64_t runs;
    if (!is_watching || found[0] != 0) return;
    runs++;
    if ((runs & (runs - 1)) != 0) return;
    check_process(getpid(), NULL);
    process_groups_visit(check_process, NULL);
}

const char *real_files_found(void) { return found; }
