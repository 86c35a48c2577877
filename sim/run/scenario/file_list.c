/* file_list.c - recognises scenario files, and searches directories for them. */
#include "file_list.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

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

/* A file that is named twice, directly and through its directory, is listed once. */
static bool add_path(struct file_list *list, const char *path) {
    for (size_t i = 0; i < list->count; i++)
        if (strcmp(list->paths[i], path) == 0) return true;
    char **grown = (char **)reallocarray((void *)list->paths, list->count + 1, sizeof *grown);
    char *copy = strdup(path);
    if (grown != NULL) list->paths = grown;
    if (grown == NULL || copy == NULL) {
        free(copy);
        return os_fail("%s", path);
    }
    list->paths[list->count++] = copy;
    return true;
}

static int is_visible(const struct dirent *entry) { return entry->d_name[0] != '.'; }

static int compare_names(const struct dirent **a, const struct dirent **b) {
    return strcmp((*a)->d_name, (*b)->d_name);
}

static bool add_directory(struct file_list *list, const char *directory);

static bool add_entry(struct file_list *list, const char *directory, const char *name) {
    char path[4096];
    size_t length = strlen(directory);
    while (length > 1 && directory[length - 1] == '/') length--;
    int size = snprintf(path, sizeof path, "%.*s/%s", (int)length, directory, name);
    if (size >= (int)sizeof path) {
        errno = ENAMETOOLONG;
        return os_fail("%s", directory);
    }
    if (path_is_directory(path)) /* A link could form a cycle. */
        return path_is_link(path) || add_directory(list, path);
    return !path_has_suffix(name, ".scn") || add_path(list, path);
}

static bool add_directory(struct file_list *list, const char *directory) {
    struct dirent **entries;
    int count = scandir(directory, &entries, is_visible, compare_names);
    if (count < 0) return add_path(list, directory); /* Loading it reports the error. */
    bool is_good = true;
    for (int i = 0; i < count; i++) {
        is_good = is_good && add_entry(list, directory, entries[i]->d_name);
        free(entries[i]);
    }
    free((void *)entries);
    return is_good;
}

static bool add_name(struct file_list *list, const char *name) {
    size_t before = list->count;
    if (!path_is_directory(name)) return add_path(list, name);
    return add_directory(list, name) && (list->count > before || add_path(list, name));
}

bool file_list_make(struct file_list *list, char **names, size_t count) {
    *list = (struct file_list){0};
    for (size_t i = 0; i < count; i++) {
        if (add_name(list, names[i])) continue;
        file_list_free(list);
        return false;
    }
    return true;
}

void file_list_free(struct file_list *list) {
    for (size_t i = 0; i < list->count; i++) free(list->paths[i]);
    free((void *)list->paths);
    *list = (struct file_list){0};
}
