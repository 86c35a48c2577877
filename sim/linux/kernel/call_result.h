/* call_result.h - the two conventions for errors. The functions that the files of this directory
 * share return a negated errno, like those of host.h. Only a replacement sets errno. */
#ifndef CALL_RESULT_H
#define CALL_RESULT_H

#include "kernel.h"

#include <errno.h>
#include <stdarg.h>

/* Starts the definition of a function that glibc exports, but its headers do not always declare. */
#define REPLACES_UNDECLARED(type, name, parameters)                                                \
    REPLACES type name parameters;                                                                 \
    REPLACES type name parameters

/* Converts a result to the convention of the C library. */
static inline long long_result(long result) {
    if (result >= 0) return result;
    errno = (int)-result;
    return -1;
}

static inline int int_result(long result) { return (int)long_result(result); }

static inline void *null_result(int error) {
    errno = -error;
    return nullptr;
}

/* The check of a fortified call (_FORTIFY_SOURCE), which knows the size of its buffer. */
static inline void require_room(size_t size, size_t room, const char *call) {
    if (size > room) kernel_panic("buffer overflow", call);
}

#endif
