/* process_constructors.c - compares the globals before and after the constructors. Only the bytes
 * that differ are ever restored, so the runtime keeps what it sets up after them. */
#include "process_constructors.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "linux/kernel/threads/scheduler.h"
#include "process_failure.h"
#include "process_heap.h"
#include "process_image.h"
#include "runtime_objects.h"
#include "thread_stacks.h"
#include "thread_storage.h"

constexpr int SEGMENTS_MAX = 4 * RUNTIME_OBJECTS_MAX;
constexpr int WARNING_SIZE = 400;

/* Some globals, and their values before the constructors. */
struct span {
    char *at;
    const char *before;
    size_t size;
};

/* It belongs to no process. */
static struct record {
    size_t earlier_count; /* The runtime and its own libraries, which are constructed only once. */
    const struct runtime_object *order[RUNTIME_OBJECTS_MAX];
    size_t announced_count;
    struct span segments[SEGMENTS_MAX], *changes;
    size_t segment_count, change_count;
    bool has_drawn, has_promised, is_repeated;
    char warning[WARNING_SIZE];
} *record;

__attribute__((constructor)) static void begin_record(void) {
    record = kernel_map_shared(0, sizeof *record);
    runtime_objects_scan();
    record->earlier_count = runtime_object_count;
}

/* ---- before the constructors ---- */

/* Pages of zeros are not copied, because a library may have large arrays that it hardly uses. */
static void keep_segment(char *at, size_t size) {
    constexpr int PAGE = 4096;
    static const char zeros[PAGE];
    if (size == 0) return;
    if (record->segment_count == SEGMENTS_MAX)
        threaded_panic("too many segments", "its libraries have too many writable segments");
    char *before = kernel_map_shared(0, size);
    for (size_t done = 0; done < size; done += PAGE) {
        const size_t part = size - done < PAGE ? size - done : PAGE;
        if (memcmp(at + done, zeros, part) != 0) memcpy(before + done, at + done, part);
    }
    record->segments[record->segment_count++] = (struct span){at, before, size};
}

static void keep_globals(void) {
    size_t heap_size;
    char *heap = heap_begin_constructors(&heap_size);
    keep_segment(heap, heap_size);
    for (const struct runtime_object *o = runtime_objects;
         o < runtime_objects + runtime_object_count; o++)
        for (const ElfW(Phdr) *s = o->segments; s < o->segments + o->segment_count; s++)
            if (s->p_type == PT_LOAD && (s->p_flags & PF_W))
                keep_segment((char *)(o->base + s->p_vaddr), s->p_memsz);
}

/* What the runtime would set up on first use must exist already, or it would be undone. */
void constructors_announce(uintptr_t address) {
    const struct runtime_object *object = runtime_object_at(address);
    if (object == nullptr || record->announced_count == RUNTIME_OBJECTS_MAX) return;
    if (record->announced_count == 0) {
        failure_prepare();
        stacks_prepare();
        storage_serve_constructors();
        keep_globals();
    }
    record->order[record->announced_count++] = object;
}

/* ---- during them ---- */

static void warn(const char *action, const char *advice) {
    const char *caller = stacks_caller();
    snprintf(record->warning, sizeof record->warning,
             "a constructor (%.100s) has %s once for all nodes; if that seeds a generator, %s",
             caller != nullptr ? caller : "unnamed", action, advice);
}

void constructors_note_random(void) {
    if (memory_current != nullptr) return;
    if (!record->has_drawn) warn("drawn random numbers", "seed it in start()");
    record->has_drawn = true;
}

bool constructors_promise_repetition(void) { return record->has_promised = record->has_drawn; }

/* Many libraries note the time of their start, and must not become slower for that. */
void constructors_note_clock(void) {
    if (memory_current == nullptr && record->warning[0] == 0)
        warn("read the clock", "use std::random_device or getrandom()");
}

/* ---- after them ---- */

/* A library that was linked without the C library's start files does not announce itself. */
static bool are_all_announced(void) {
    for (size_t i = record->earlier_count; i < runtime_object_count; i++) {
        const struct runtime_object *object = &runtime_objects[i];
        bool is_known = runtime_object_value(object, DT_INIT) == 0 &&
                        runtime_object_value(object, DT_INIT_ARRAYSZ) == 0;
        for (size_t n = 0; n < record->announced_count; n++) is_known |= record->order[n] == object;
        if (!is_known) return false;
    }
    return true;
}

/* Returns their number. `out` may be nullptr. */
static size_t find_changes(struct span *out) {
    size_t count = 0;
    for (const struct span *s = record->segments; s < record->segments + record->segment_count; s++)
        for (size_t begin = 0, end; begin < s->size; begin = end + 1) {
            end = begin;
            while (end < s->size && s->at[end] != s->before[end] && !image_excludes(s->at + end))
                end++;
            if (end == begin) continue;
            if (out != nullptr)
                out[count] = (struct span){s->at + begin, s->before + begin, end - begin};
            count++;
        }
    return count;
}

void constructors_end(void) {
    runtime_objects_scan();
    record->is_repeated = record->has_drawn && record->announced_count > 0 && are_all_announced();
    if (record->has_promised && !record->is_repeated)
        threaded_panic("start files", "it draws random numbers and maps memory, so it must run for "
                                      "each node; link all libraries without -nostartfiles");
    if (!record->is_repeated) return;
    record->changes = kernel_map_shared(0, (find_changes(nullptr) + 1) * sizeof *record->changes);
    record->change_count = find_changes(record->changes);
}

bool constructors_are_repeated(void) { return record->is_repeated; }

const char *constructors_warning(void) {
    return record->is_repeated || record->warning[0] == 0 ? nullptr : record->warning;
}

/* ---- in a process ---- */

void constructors_undo(void) {
    for (size_t i = 0; i < record->change_count; i++)
        memcpy(record->changes[i].at, record->changes[i].before, record->changes[i].size);
}

typedef void constructor(int argument_count, char **arguments, char **environment);

static void *construct(void *unused) {
    static char name[] = "raftsim", *arguments[] = {name, nullptr};
    for (size_t n = 0; n < record->announced_count; n++) {
        const struct runtime_object *object = record->order[n];
        constructor *first = (constructor *)(object->base + runtime_object_value(object, DT_INIT));
        constructor *const *others =
            (constructor *const *)runtime_object_table(object, DT_INIT_ARRAY);
        const size_t count = runtime_object_value(object, DT_INIT_ARRAYSZ) / sizeof *others;
        if ((uintptr_t)first != object->base) first(1, arguments, environ);
        for (size_t i = 0; i < count; i++) others[i](1, arguments, environ);
    }
    return unused;
}

/* Like the main thread of a real process, the observer never ends, so a global may keep pointing to
 * its thread-local variables. */
void constructors_repeat(void) {
    if (record->is_repeated) scheduler_observe(construct, nullptr);
}
