/* tree_walks.c - nftw() and ftw(). */
#include <dirent.h>
#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "linux/kernel/call_result.h"

typedef int visitor(const char *path, const struct stat *, int type, struct FTW *);

struct walk {
    visitor *visit;
    int flags;
    int origin; /* The first working directory, from which `path` leads. */
    char path[PATH_MAX];
};

static int walk_entry(struct walk *, struct FTW place);

/* With FTW_CHDIR, the visitor runs in the directory that holds the entry. */
static int report(struct walk *w, const struct stat *status, int type, struct FTW place) {
    if (w->flags & FTW_CHDIR) {
        const char first = w->path[place.base];
        w->path[place.base] = '\0';
        const bool has_moved = fchdir(w->origin) == 0 && (place.base == 0 || chdir(w->path) == 0);
        w->path[place.base] = first;
        if (!has_moved) return -1;
    }
    return w->visit(w->path, status, type, &place);
}

static bool asks(const struct walk *w, int result, int action) {
    return (w->flags & FTW_ACTIONRETVAL) && result == action;
}

static int walk_children(struct walk *w, int level) {
    const int descriptor = openat(w->origin, w->path, O_RDONLY | O_DIRECTORY);
    DIR *directory = descriptor >= 0 ? fdopendir(descriptor) : nullptr;
    if (directory == nullptr)
        return errno == ENOENT ? 0 : -1; /* The visitor may have removed it. */
    const size_t length = strlen(w->path), base = length + (w->path[length - 1] != '/');
    int result = 0;
    for (const struct dirent *e; result == 0 && (e = readdir(directory)) != nullptr;) {
        if (strcmp(e->d_name, ".") == 0 || strcmp(e->d_name, "..") == 0) continue;
        w->path[base - 1] = '/';
        if ((size_t)snprintf(w->path + base, PATH_MAX - base, "%s", e->d_name) >= PATH_MAX - base)
            result = int_result(-ENAMETOOLONG);
        else result = walk_entry(w, (struct FTW){.base = (int)base, .level = level + 1});
    }
    w->path[length] = '\0';
    closedir(directory);
    return asks(w, result, FTW_SKIP_SIBLINGS) ? 0 : result;
}

static int walk_entry(struct walk *w, struct FTW place) {
    struct stat status = {0};
    int result = 0;
    if (fstatat(w->origin, w->path, &status, 0) < 0) {
        result = place.level > 0 ? report(w, &status, FTW_NS, place) : -1;
    } else if (!S_ISDIR(status.st_mode)) {
        result = report(w, &status, FTW_F, place);
    } else {
        if (!(w->flags & FTW_DEPTH)) result = report(w, &status, FTW_D, place);
        if (result == 0) result = walk_children(w, place.level);
        if (result == 0 && (w->flags & FTW_DEPTH)) result = report(w, &status, FTW_DP, place);
    }
    return asks(w, result, FTW_SKIP_SUBTREE) ? 0 : result;
}

/* There are neither symbolic links nor mount points, so FTW_PHYS and FTW_MOUNT change nothing. */
REPLACES int nftw(const char *name, visitor *visit, int descriptors_max, int flags) {
    (void)descriptors_max;
    if (flags & ~(FTW_PHYS | FTW_MOUNT | FTW_CHDIR | FTW_DEPTH | FTW_ACTIONRETVAL))
        return int_result(-EINVAL);
    size_t length = strlen(name);
    if (length >= PATH_MAX) return int_result(-ENAMETOOLONG);
    while (length > 1 && name[length - 1] == '/') length--;
    struct walk w = {.visit = visit, .flags = flags, .origin = open(".", O_RDONLY | O_DIRECTORY)};
    if (w.origin < 0) return -1;
    memcpy(w.path, name, length);
    const char *slash = strrchr(w.path, '/');
    const int result =
        walk_entry(&w, (struct FTW){.base = slash != nullptr ? (int)(slash - w.path) + 1 : 0});
    if (flags & FTW_CHDIR) fchdir(w.origin);
    close(w.origin);
    return asks(&w, result, FTW_SKIP_SIBLINGS) ? 0 : result;
}
REPLACES_ALSO(nftw, nftw64);

/* Its visitor ignores the last argument. */
REPLACES int ftw(const char *name, int (*visit)(const char *, const struct stat *, int),
                 int descriptors_max) {
    return nftw(name, (visitor *)(void (*)(void))visit, descriptors_max, 0);
}
REPLACES_ALSO(ftw, ftw64);
