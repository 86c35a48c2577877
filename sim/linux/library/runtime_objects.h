/* runtime_objects.h - the libraries in the runtime's namespace of the dynamic linker. */
#ifndef RUNTIME_OBJECTS_H
#define RUNTIME_OBJECTS_H

#include <link.h>

#include "linux/kernel/kernel.h"

/* The libraries of the process, in the order of loading, without the dynamic linker. */
struct runtime_object {
    const char *path;
    uintptr_t base;
    const ElfW(Phdr) * segments;
    size_t segment_count;
    const ElfW(Dyn) * dynamic;
    size_t tls_module; /* 0: it has no thread-local variables. */
    bool is_runtime, is_libc;
};
constexpr int RUNTIME_OBJECTS_MAX = 64;
extern struct runtime_object runtime_objects[RUNTIME_OBJECTS_MAX];
extern size_t runtime_object_count;
void runtime_objects_scan(void);                                   /* Fills them in. */
const struct runtime_object *runtime_object_at(uintptr_t address); /* nullptr: there is none. */

/* The value of an entry of the dynamic section, or 0; and the same for one that is an address. */
uintptr_t runtime_object_value(const struct runtime_object *, ElfW(Sxword) tag);
const void *runtime_object_table(const struct runtime_object *, ElfW(Sxword) tag);
/* The first segment of this type, or nullptr. */
const ElfW(Phdr) * runtime_object_segment(const struct runtime_object *, ElfW(Word) type);

#endif
