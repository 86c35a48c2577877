/* io_vectors.h - a call with a vector of buffers uses one buffer for all its parts. So it is one
 * call of the host, and a crash cannot come between the parts; and it is one message of a socket. */
#ifndef IO_VECTORS_H
#define IO_VECTORS_H

#include <sys/uio.h>

/* Allocates a buffer for all parts, which the caller frees, and returns its size. */
long vector_allocate(const struct iovec *parts, size_t count, char **out);
/* The same, and fills the buffer with the parts. */
long vector_gather(const struct iovec *parts, size_t count, char **out);
/* Fills the parts with the first `size` bytes of the buffer; none if `size` is an error. */
void vector_scatter(const struct iovec *parts, const char *buffer, long size);

#endif
