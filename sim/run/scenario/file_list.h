/* file_list.h - expands files and directories into a list of scenario files. */
#ifndef FILE_LIST_H
#define FILE_LIST_H

#include "base/os/path.h"

struct file_list {
    char **paths; /* Owned. */
    size_t count;
};

/* Returns true if the name ends in .scn, or if it has no known extension and the file does not start
 * like a saved run or a fuzz input. */
bool path_is_scenario(const char *path);

/* Writes the path with its extension .run or .scn, if any, replaced by the suffix. */
void path_beside(const char *path, const char *suffix, char *out, size_t size);

/* Lists each named file once. A directory stands for all *.scn below it, sorted by name. If it is
 * unreadable or has none it stands for itself, so that loading it reports the error. Returns false,
 * with os_error set, if a directory cannot be searched. */
[[nodiscard]] bool file_list_make(struct file_list *list, char **names, size_t count);
void file_list_free(struct file_list *list);

#endif
