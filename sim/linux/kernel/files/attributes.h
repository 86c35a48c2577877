/* attributes.h - the modes and times of the files of an executable. */
#ifndef ATTRIBUTES_H
#define ATTRIBUTES_H

#include <sys/stat.h>

#include "paths.h"

/* Replaces the usual mode and the time 0 in the status of a file on the disk. */
void attributes_add(struct stat *);
/* Follows the creation of a name. `mode` has the type, and the umask applies to it. */
void attributes_create(const struct path *, mode_t mode);

#endif
