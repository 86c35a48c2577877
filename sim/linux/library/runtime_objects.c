#include <string.h>

#include "runtime_objects.h"

struct runtime_object runtime_objects[RUNTIME_OBJECTS_MAX];
size_t runtime_object_count;

const ElfW(Phdr) * runtime_object_segment(const struct runtime_object *object, ElfW(Word) type) {
    for (size_t i = 0; i < object->segment_count; i++)
        if (object->segments[i].p_type == type) return &object->segments[i];
    return nullptr;
}

/* A symbol may mark the end of a segment, so that address belongs to it. */
const struct runtime_object *runtime_object_at(uintptr_t address) {
    for (const struct runtime_object *o = runtime_objects;
         o < runtime_objects + runtime_object_count; o++)
        for (const ElfW(Phdr) *s = o->segments; s < o->segments + o->segment_count; s++)
            if (s->p_type == PT_LOAD && address - o->base - s->p_vaddr <= s->p_memsz) return o;
    return nullptr;
}

uintptr_t runtime_object_value(const struct runtime_object *object, ElfW(Sxword) tag) {
    for (const ElfW(Dyn) *entry = object->dynamic; entry->d_tag != DT_NULL; entry++)
        if (entry->d_tag == tag) return entry->d_un.d_val;
    return 0;
}

/* The dynamic linker adds the base to some of these entries, and only if it can write them. */
const void *runtime_object_table(const struct runtime_object *object, ElfW(Sxword) tag) {
    uintptr_t value = runtime_object_value(object, tag);
    if (value == 0) return nullptr;
    return (const void *)(value < object->base ? object->base + value : value);
}

static bool is_named(const struct runtime_object *object, const char *prefix) {
    uintptr_t name = runtime_object_value(object, DT_SONAME);
    const char *strings = runtime_object_table(object, DT_STRTAB);
    return name != 0 && strncmp(strings + name, prefix, strlen(prefix)) == 0;
}

static int add_object(struct dl_phdr_info *info, size_t size, void *unused) {
    (void)size, (void)unused;
    struct runtime_object object = {.path = info->dlpi_name,
                                    .base = info->dlpi_addr,
                                    .segments = info->dlpi_phdr,
                                    .segment_count = info->dlpi_phnum,
                                    .tls_module = info->dlpi_tls_modid,
                                    .is_runtime = runtime_object_count == 0};
    const ElfW(Phdr) *dynamic = runtime_object_segment(&object, PT_DYNAMIC);
    if (dynamic == nullptr) return 0;
    object.dynamic = (const void *)(object.base + dynamic->p_vaddr);
    object.is_libc = is_named(&object, "libc.so.");
    if (is_named(&object, "ld-linux")) return 0;
    if (runtime_object_count == RUNTIME_OBJECTS_MAX)
        threaded_panic("too many libraries", "it needs more than 64 shared libraries");
    runtime_objects[runtime_object_count++] = object;
    return 0;
}

void runtime_objects_scan(void) {
    runtime_object_count = 0;
    dl_iterate_phdr(add_object, nullptr);
}
