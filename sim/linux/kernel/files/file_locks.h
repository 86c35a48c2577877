/* file_locks.h - the advisory locks of fcntl(), lockf() and flock().
 *
 * A node is the only process on its disk, so its POSIX locks never conflict with each other. The locks
 * of flock() and F_OFD_SETLK belong to a description, and do conflict within a process. */
#ifndef FILE_LOCKS_H
#define FILE_LOCKS_H

#include "descriptors.h"

#include <fcntl.h>

/* Carries out a lock command of fcntl(). May let other threads run. */
int locks_control(struct description *, int command, struct flock *);
/* Closing any descriptor of a file releases all POSIX locks on it. */
void locks_release_process(const struct description *);
void locks_release_description(const struct description *);

#endif
