/* store.h - replaces a file as a whole, or not at all.
 *
 *     store_begin  --> a temporary file beside the target; its bytes are written to `fd`
 *     store_commit --> synced, renamed to the target, the directory synced
 *
 * Until the rename the target is untouched. Only a regular file is replaced, and only if it may be
 * written; the new one has its permissions. */
#ifndef STORE_H
#define STORE_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

struct store {
    int fd;
    char path[PATH_MAX], temporary[PATH_MAX];
};

struct store_error {
    char text[320]; /* "PATH: what is wrong" */
};

/* Returns a stream to the temporary file, or NULL. On an error no file is left behind. */
FILE *store_open(struct store *s, const char *path, struct store_error *error);
/* Closes the stream. It replaces the target if `is_complete` and no write has failed; otherwise it
 * removes the temporary file, and returns false with errno as the cause. */
bool store_close(struct store *s, FILE *out, bool is_complete, struct store_error *error);

/* The same for a writer of `fd`. */
bool store_begin(struct store *s, const char *path, struct store_error *error);
bool store_commit(struct store *s, struct store_error *error);
/* Instead of store_commit; `why` is an errno. */
void store_abandon(struct store *s, int why, struct store_error *error);

/* All of it at once: the file gets these bytes. */
bool store_file(const char *path, const char *bytes, size_t size, struct store_error *error);

/* True if the file can be written; it stays as it is. Before long work, this detects a wrong path. */
bool store_probe_file(const char *path, struct store_error *error);

/* True if files can be written in the directory or, if it does not exist, it can be made. Leaves
 * no file behind. */
bool store_probe(const char *directory, struct store_error *error);

/* Makes the directories above the file. On an error the path ends with the one that cannot be made, and
 * errno says why. */
bool store_make_directories(char *path);

#endif
