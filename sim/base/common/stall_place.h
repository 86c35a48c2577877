/* stall_place.h - selects a preemption point by its place in the code.
 *
 * The number of a point changes with each other request or packet of its event. Its place does not, so a stall
 * that names it survives the removal of other statements. A place is the text that follows "stall of TIME in "
 * in the node's log line, or a shorter form of it:
 *
 *     store.put (store.go:41) < applier.apply      the function, its line and its caller
 *     store.put < applier.apply
 *     store.put
 *     file:rename (store.go:52) < store.save       a file call, with the line and the function that make it
 *
 * The node gets its hash as host.schedule.stall_point, and delays the next task that reaches it within the
 * shortest election timeout. Only the runtimes of goroutines and executables do so. No event of another one has
 * that many points. */
#ifndef STALL_PLACE_H
#define STALL_PLACE_H

#include <stdint.h>
#include <string.h>

constexpr int STALL_PLACE_FLAG = 1 << 30;
constexpr int STALL_PLACE_SIZE = 400;

static inline bool stall_place_is_quotable(const char *place) {
    return *place != 0 && strlen(place) < STALL_PLACE_SIZE && strpbrk(place, "\"\\\n") == nullptr;
}

/* Returns the place in a log line of a node; nullptr: it has none that a scenario could quote. */
static inline const char *stall_place_in(const char *line) {
    const char *in = strstr(line, "stall of ") == line ? strstr(line, " in ") : nullptr;
    if (in == nullptr || !stall_place_is_quotable(in)) return nullptr;
    return in + strlen(" in ");
}

/* The hash is FNV-1a. */
static inline uint32_t stall_place_hash(const char *place) {
    uint32_t hash = 2166136261u;
    for (; *place != 0; place++) hash = (hash ^ (unsigned char)*place) * 16777619u;
    return STALL_PLACE_FLAG | hash % STALL_PLACE_FLAG;
}

#endif
