/* named_pipes.h - FIFOs. The disk has an empty file with that type, and the bytes stay in the process. So a FIFO
 * connects only the threads of one program. */
#ifndef NAMED_PIPES_H
#define NAMED_PIPES_H

#include <sys/types.h>

long named_pipes_create(int directory, const char *name, mode_t mode); /* This is mknodat(). */
/* Takes the result of an open() on the disk, and returns the final one. For a FIFO, it may wait for the other end. */
long named_pipes_finish_open(long descriptor, int flags);

#endif
