/* temporary_state.c - reads the reports of inotify(7) after each event. Most nodes never use TMPDIR, so that begins only
 * when the time of the directory has changed. */
#include "temporary_state.h"

#include <dirent.h>
#include <limits.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/shortage.h"

static const char state_purpose[] = "watch TMPDIR", *top_path;
static int top = -1, reports = -1;
static pid_t reading_process; /* A child must not take the reports of its parent. */
static uint64_t event_count;

/* Watches are scarce, so only the first one and the latest ones are kept. */
constexpr int TOP_WATCH = 1;
constexpr int WATCHES_MAX = 1024;

static char **path_of(int watch) {
    static char *top_copy, *latest[WATCHES_MAX];
    return watch == TOP_WATCH ? &top_copy : &latest[watch % WATCHES_MAX];
}

static void *run_files; /* Those of this run; see tsearch(3). */
struct file {
    uint64_t first_event;
    bool has_changed, is_open;
    bool is_state; /* It has changed, and no start has written it since. */
    char path[];
};

static int compare(const void *a, const void *b) {
    return strcmp(((const struct file *)a)->path, ((const struct file *)b)->path);
}

static struct file *file_in(int watch, const char *name) {
    const size_t size = strlen(*path_of(watch)) + strlen(name) + sizeof "/";
    struct file *key = shortage_realloc(nullptr, sizeof *key + size, state_purpose);
    *key = (struct file){.first_event = event_count};
    snprintf(key->path, size, "%s/%s", *path_of(watch), name);
    struct file **found = (struct file **)tsearch(key, &run_files, compare);
    if (found == nullptr) shortage_exit(state_purpose);
    if (*found != key) free(key);
    return *found;
}

/* This does nothing for a file or a link. */
static void watch_tree(const char *path) {
    const uint32_t mask = IN_ACCESS | IN_MODIFY | IN_CLOSE_WRITE | IN_CREATE | IN_MOVED_TO;
    const int watch = inotify_add_watch(reports, path, mask | IN_ONLYDIR | IN_DONT_FOLLOW);
    DIR *directory = watch >= 0 ? opendir(path) : nullptr;
    if (directory == nullptr) return;
    if (watch - WATCHES_MAX > TOP_WATCH) inotify_rm_watch(reports, watch - WATCHES_MAX);
    *path_of(watch) =
        strcpy(shortage_realloc(*path_of(watch), strlen(path) + 1, state_purpose), path);
    for (const struct dirent *e; (e = readdir(directory)) != nullptr;)
        if (strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0)
            watch_tree(file_in(watch, e->d_name)->path);
    closedir(directory);
}

/* Returns the name of the file if a changed one was read. */
static const char *take_report(const struct inotify_event *report, bool is_start) {
    struct file *f = file_in(report->wd, report->name);
    if (report->mask & IN_ACCESS) return f->is_state ? basename(f->path) : nullptr;
    if (report->mask & IN_ISDIR) watch_tree(f->path);
    else if (!(report->mask & IN_CLOSE_WRITE))
        f->is_state = !is_start && f->first_event < event_count;
    f->has_changed |= f->is_state;
    f->is_open = report->mask & IN_MODIFY;
    return nullptr;
}

const char *temporary_state_after_event(bool is_start) {
    constexpr int EARLY_EVENTS =
        500; /* A node stores its first vote in one of these. Later, a test is rare. */
    struct stat status;
    event_count++;
    if (reports < 0 && top >= 0 &&
        (event_count < EARLY_EVENTS || event_count % EARLY_EVENTS == 0) &&
        fstat(top, &status) == 0 && status.st_mtime != 0) {
        reports = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
        reading_process = getpid();
        watch_tree(top_path);
    }
    static alignas(struct inotify_event) char bytes[4096];
    const char *state = nullptr;
    for (ssize_t size; reports >= 0 && (size = read(reports, bytes, sizeof bytes)) > 0;) {
        for (const char *at = bytes; at < bytes + size;) {
            const struct inotify_event *report = (const void *)at;
            const char *name = report->len > 0 ? take_report(report, is_start) : nullptr;
            if (is_start && state == nullptr) state = name;
            at += sizeof *report + report->len;
        }
    }
    return state;
}

static void forget_file(void *file) {
    const struct file *f = file;
    if (f->has_changed && !f->is_open) unlink(f->path);
    free(file);
}

void temporary_state_forget(void) {
    if (reports < 0) return;
    if (reading_process == getpid()) temporary_state_after_event(false);
    tdestroy(run_files, forget_file);
    run_files = nullptr;
    if (reading_process == getpid()) return;
    close(reports);
    reports = -1;
}

void temporary_state_watch(const char *path, int descriptor) {
    close(top);
    top_path = path;
    top = descriptor;
    event_count = 0;
    futimens(top, (struct timespec[2]){{.tv_nsec = UTIME_OMIT}, {0}});
}
