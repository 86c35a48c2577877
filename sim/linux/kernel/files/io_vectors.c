#include "io_vectors.h"

#include <errno.h>
#include <limits.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

long vector_allocate(const struct iovec *parts, size_t count, char **out) {
    if (count > IOV_MAX) return -EINVAL;
    long size = 0;
    for (size_t i = 0; i < count; i++)
        if (ckd_add(&size, size, parts[i].iov_len)) return -EINVAL;
    *out = malloc((size_t)size + 1);
    return *out != nullptr ? size : -ENOMEM;
}

long vector_gather(const struct iovec *parts, size_t count, char **out) {
    const long size = vector_allocate(parts, count, out);
    if (size < 0) return size;
    char *end = *out;
    for (size_t i = 0; i < count; i++) end = mempcpy(end, parts[i].iov_base, parts[i].iov_len);
    return size;
}

void vector_scatter(const struct iovec *parts, const char *buffer, long size) {
    for (long done = 0; done < size; done += (long)parts++->iov_len) {
        const size_t rest = (size_t)(size - done);
        memcpy(parts->iov_base, buffer + done, rest < parts->iov_len ? rest : parts->iov_len);
    }
}
