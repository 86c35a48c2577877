/* libc_paths.h - converts the paths of the C library to those of host.h.
 *
 * The node's directory is the root, as after chroot(), and the first working directory. So no path
 * means a real file. There are no symbolic links. */
#ifndef LIBC_PATHS_H
#define LIBC_PATHS_H

#include "runtime.h"

enum { PATH_LENGTH_MAX = 255 /* The limit of host.h. */ };

struct path {
    /* Relative to the root, which is "."; no other component is "." or "..". It ends with a slash
     * if the original can only mean a directory. */
    char text[PATH_LENGTH_MAX + 2];
    size_t length;    /* Without that slash; 0 for the root. */
    bool has_no_name; /* The original is "/", or ends with "." or "..". */
};

/* Resolves `name` from the directory with that descriptor, or from AT_FDCWD. */
int path_resolve(int directory, const char *name, struct path *out);
/* Constructors run before there is a disk, so they find no file. */
int path_stat(const struct path *, struct host_stat *out);
/* Refuses the library if its constructor is about to create a name. */
void require_disk(void);

/* An open directory, or the working directory. host.h knows directories only by their paths, so these
 * follow each rename. */
struct anchor {
    struct path path;
    bool is_removed;
    struct anchor *next;
};
struct anchor *anchor_new(const struct path *); /* NULL: out of memory. */
void anchor_free(struct anchor *);
/* To be called after a rename, or with `target` NULL after a removal. */
void anchors_follow(const struct path *source, const struct path *target);

#endif
