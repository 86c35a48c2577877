/* exploration_output.c - prints the bounds, the counts and the end of a search. */
#include "exploration_output.h"

#include <inttypes.h>

static const char *words_of_end(enum explore_end end) {
    switch (end) {
    case EXPLORE_COMPLETE: return "passed: no check fails in any state within these bounds";
    case EXPLORE_DEPTH: return "passed: no check fails in any state up to this depth";
    case EXPLORE_TIME: return "incomplete: the search reached its time limit";
    case EXPLORE_MEMORY: return "incomplete: the search reached its memory limit";
    case EXPLORE_INTERRUPTED: return "incomplete: interrupted";
    case EXPLORE_UNDECIDED: return "undecided: a state exceeds the capacity of the checks";
    case EXPLORE_VIOLATED:
    case EXPLORE_DIED: return "failed: no counterexample has fewer transitions";
    }
    return "";
}

void exploration_print(const struct exploration *e) {
    const struct explorer *x = e->explorer;
    printf("\n%u node%s", e->nodes, plural(e->nodes));
    for (int i = 0; i < BOUND_COUNT; i++) {
        const uint32_t most = e->bounds->most[i];
        if (most > 0)
            printf(", %u %s", most, most == 1 ? bound_names[i].one : bound_names[i].several);
    }
    printf(", node %s\n", e->impl->name);
    printf("%zu state%s, depth %u, %zu MB\n", x->states.count, plural(x->states.count), x->depth,
           explore_memory(x) >> 20);
    printf("%" PRIu64 " transition%s in %.1f s, %.0f/s: %" PRIu64 " computed, the rest cached\n",
           x->transitions, plural(x->transitions), x->seconds,
           x->seconds > 0 ? (double)x->transitions / x->seconds : 0, x->cache.codec.performed);
    printf("%s\n", words_of_end(e->end));
    if (e->saved != nullptr) printf("saved %s; run the same command to resume\n", e->saved);
}
