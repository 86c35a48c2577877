/* paths.h - converts the paths of the C library to those of host.h.
 *
 * The node's directory is the root, as after chroot(), and the first working directory. So no path
 * means a real file. There are no symbolic links. */
#ifndef PATHS_H
#define PATHS_H

#include "linux/kernel/kernel.h"

enum { PATH_LENGTH_MAX = 255 /* The limit of host.h. */ };

/* The directory that TMPDIR names. It always seems to exist, but it is created only when it is needed,
 * and no listing shows it, because the root is also the directory of the node's data. For the same
 * reason it is not /tmp, which a node may use for a file or directory of its own. */
#define PATH_TEMPORARY ".raftsim-tmp"
#define PATH_IMPLIED_ID UINT32_MAX /* That of a directory that the disk does not have yet. */

struct path {
    /* Relative to the root, which is "."; no other component is "." or "..". It ends with a slash
     * if the original can only mean a directory. */
    char text[PATH_LENGTH_MAX + 2];
    size_t length;    /* Without that slash; 0 for the root. */
    bool has_no_name; /* The original is "/", or ends with "." or "..". */
    bool is_absolute; /* The original starts with a slash. */
};

/* Resolves `name` from the directory with that descriptor, or from AT_FDCWD. */
int path_resolve(int directory, const char *name, struct path *out);
bool path_is_temporary(const struct path *);
/* Constructors run before there is a disk, so they find no file. */
int path_stat(const struct path *, struct host_stat *out);
/* To be called before the name is created. If it lies in the temporary directory, or the original in
 * /tmp, this creates that directory. It refuses the library if a constructor calls it. */
int path_prepare_creation(const struct path *);
/* Creates the directory that the first `length` bytes name, if it is an implied one (kernel_hooks.h). */
void path_provide_implied(const struct path *, size_t length);

/* An open directory, or the working directory. host.h knows directories only by their paths, so these
 * follow each rename. */
struct anchor {
    struct path path;
    bool is_removed;
    struct anchor *next;
};
struct anchor *anchor_new(const struct path *); /* nullptr: out of memory. */
void anchor_free(struct anchor *);
/* To be called after a rename, or with `target` nullptr after a removal. */
void anchors_follow(const struct path *source, const struct path *target);

#endif
