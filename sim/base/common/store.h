/* store.h - opens every output, and replaces a file as a whole, or not at all.
 *
 *     store_begin  --> a temporary file beside the target; its bytes are written to `fd`
 *     store_commit --> sealed, synced, renamed to the target, the directory synced
 *
 * Until the rename the target is untouched. A file is replaced only if it may be written, is no input,
 * and is empty or an unedited file of the output's kind (store_kind.h). The new one has its
 * permissions. A stream, which is a device, a pipe, or standard output or error, is written directly. */
#ifndef STORE_H
#define STORE_H

#include <limits.h>
#include <stddef.h>
#include <stdio.h>

#include "store_kind.h"

struct store {
    int fd;
    enum store_kind kind;
    bool is_stream;
    char path[PATH_MAX], temporary[PATH_MAX];
};

struct store_error {
    char text[320]; /* "PATH: what is wrong" */
};

/* Declares an input of this process, which is then not replaced under any of its names, except by
 * STORE_UPDATE. Anything but a regular file is ignored. */
void store_spare(const char *input);

/* Returns a stream to the temporary file, or nullptr. On an error no file is left behind. */
FILE *store_open(struct store *s, const char *path, enum store_kind kind,
                 struct store_error *error);
/* Closes the stream. It replaces the target if `is_complete` and no write has failed; otherwise it
 * removes the temporary file, and returns false with errno as the cause. */
[[nodiscard]] bool store_close(struct store *s, FILE *out, bool is_complete,
                               struct store_error *error);

/* The same for a writer of `fd`. */
[[nodiscard]] bool store_begin(struct store *s, const char *path, enum store_kind kind,
                               struct store_error *error);
[[nodiscard]] bool store_commit(struct store *s, struct store_error *error);
/* Instead of store_commit; `why` is an errno. */
void store_abandon(struct store *s, int why, struct store_error *error);

/* All of it at once: the file gets these bytes. */
[[nodiscard]] bool store_file(const char *path, enum store_kind kind, const char *bytes,
                              size_t size, struct store_error *error);
/* The file gets the bytes of another one of its kind. */
[[nodiscard]] bool store_copy(const char *from, const char *path, enum store_kind kind,
                              struct store_error *error);

/* True if the file can be written; it stays as it is. Before long work, this detects a wrong path. */
[[nodiscard]] bool store_probe_file(const char *path, enum store_kind kind,
                                    struct store_error *error);
/* The same without trying to create a file, for a directory that may not exist yet. */
bool store_may_replace(const char *path, enum store_kind kind, struct store_error *error);
bool store_is_stream(const char *path);
/* True if the file has these bytes, and then only their seal. REQUIRES: a sealed kind. */
bool store_holds(const char *path, enum store_kind kind, const char *bytes, size_t size);
/* Returns how often the text occurs in a regular file, or 0 if there is no such file. */
size_t store_count(const char *path, const char *text);

/* The files of one finding share a stem. A list of their names ends with {0}. */
struct store_name {
    const char *suffix;
    enum store_kind kind;
};
/* True if each of the files is missing, or is a regular one that may be replaced. */
bool store_are_free(const char *stem, const struct store_name *names);
/* Adds "-2", "-3", ... to the stem if its files are not free. */
[[nodiscard]] bool store_choose_stem(char stem[PATH_MAX], const struct store_name *names,
                                     struct store_error *error);
/* Saves a finding that has only a scenario, and makes its directory. `path` has the stem, and gets the
 * name that was chosen. */
[[nodiscard]] bool store_scenario(char path[PATH_MAX], const char *text, struct store_error *error);

/* True if files can be written in the directory or, if it does not exist, it can be made. Leaves
 * no file behind. */
[[nodiscard]] bool store_probe(const char *directory, struct store_error *error);

/* Makes the directories above the file. On an error the path ends with the one that cannot be made, and
 * errno says why. */
[[nodiscard]] bool store_make_directories(char *path);

#endif
