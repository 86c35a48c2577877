/* file_list.c - recognises scenario files, and searches directories for them. */
#include "file_list.h"

#include <errno.h>
#include <fts.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/common/shortage.h"
#include "base/os/os_error.h"

bool path_is_scenario(const char *path) {
    char first[8] = "";
    if (path_has_suffix(path, ".scn")) return true;
    if (path_has_suffix(path, ".run") || path_peek(path, first, sizeof first) == 0) return false;
    bool is_packed = memcmp(first, "\x1f\x8b", 2) == 0;
    return !is_packed && memcmp(first, "raftsim-", sizeof first) != 0;
}

void path_beside(const char *path, const char *suffix, char *out, size_t size) {
    bool is_ours = path_has_suffix(path, ".scn") || path_has_suffix(path, ".run");
    size_t length = strlen(path) - (is_ours ? 4 : 0);
    snprintf(out, size, "%.*s%s", (int)length, path, suffix);
}

struct listing {
    struct file_list *list;
    struct identity {
        dev_t device;
        ino_t inode; /* 0: the file does not exist, so only its name identifies it. */
    } *identities;   /* Of each path. */
};

/* A file that is reached twice, under any names, is listed once. */
static void add_path(struct listing *l, const char *path) {
    static const char purpose[] = "list the scenarios";
    struct file_list *list = l->list;
    struct stat status;
    struct identity own = {0};
    if (stat(path, &status) == 0) own = (struct identity){status.st_dev, status.st_ino};
    for (size_t i = 0; i < list->count; i++)
        if (l->identities[i].inode == own.inode && l->identities[i].device == own.device &&
            (own.inode != 0 || strcmp(list->paths[i], path) == 0))
            return;
    const size_t count = ++list->count, size = strlen(path) + 1;
    l->identities = shortage_realloc(l->identities, count * sizeof own, purpose);
    list->paths = (char **)shortage_realloc((void *)list->paths, count * sizeof path, purpose);
    l->identities[count - 1] = own;
    list->paths[count - 1] = memcpy(shortage_realloc(nullptr, size, purpose), path, size);
}

static int compare_names(const FTSENT **a, const FTSENT **b) {
    return strcmp((*a)->fts_name, (*b)->fts_name);
}

/* What cannot be read is listed too, so that loading it reports the error. */
static bool is_listed(const FTSENT *entry) {
    if (entry->fts_info == FTS_DNR || entry->fts_info == FTS_NS || entry->fts_info == FTS_ERR)
        return true;
    return path_has_suffix(entry->fts_name, ".scn") && !path_is_directory(entry->fts_path);
}

static bool add_directory(struct listing *l, const char *directory) {
    char root[PATH_MAX];
    size_t length = strlen(directory), found = 0;
    while (length > 1 && directory[length - 1] == '/') length--;
    snprintf(root, sizeof root, "%.*s", (int)length, directory);
    /* It follows links, except to a directory that it is already in. */
    FTS *walk = fts_open((char *[]){root, nullptr}, FTS_LOGICAL, compare_names);
    if (walk == nullptr) return os_fail("%s", directory);
    for (FTSENT *entry; (errno = 0, entry = fts_read(walk)) != nullptr;) {
        if (entry->fts_level > 0 && entry->fts_name[0] == '.') {
            fts_set(walk, entry, FTS_SKIP);
        } else if (is_listed(entry)) {
            add_path(l, entry->fts_path);
            found++;
        }
    }
    const bool is_whole = errno == 0 || os_fail("%s", directory);
    fts_close(walk);
    if (found == 0) add_path(l, directory);
    return is_whole;
}

bool file_list_make(struct file_list *list, char **names, size_t count) {
    struct listing l = {.list = list};
    bool is_whole = true;
    *list = (struct file_list){0};
    for (size_t i = 0; i < count && is_whole; i++)
        if (path_is_directory(names[i])) is_whole = add_directory(&l, names[i]);
        else add_path(&l, names[i]);
    free(l.identities);
    if (!is_whole) file_list_free(list);
    return is_whole;
}

void file_list_free(struct file_list *list) {
    for (size_t i = 0; i < list->count; i++) free(list->paths[i]);
    free((void *)list->paths);
    *list = (struct file_list){0};
}
