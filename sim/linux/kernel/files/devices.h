/* devices.h - /dev/null, /dev/zero, /dev/random and /dev/urandom, and the node's log as
 * /dev/stdout and /dev/stderr. */
#ifndef DEVICES_H
#define DEVICES_H

#include "descriptors.h"

/* Returns false if the path names no device. */
[[nodiscard]] bool device_find(const struct path *, enum description_kind *out);
long device_read(enum description_kind, void *bytes, size_t size);
long device_write(enum description_kind, const void *bytes, size_t size);

#endif
