/* timers.c - sets, cancels and finds timers. */
#include "timers.h"

#include <stddef.h>

bool timers_set(struct timers *t, uint64_t id, uint64_t due_us) {
    timers_cancel(t, id);
    if (t->count == TIMERS_MAX) return false;
    t->items[t->count++] = (struct timer){id, due_us};
    return true;
}

void timers_cancel(struct timers *t, uint64_t id) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < t->count; i++)
        if (t->items[i].id != id) t->items[kept++] = t->items[i];
    t->count = kept;
}

const struct timer *timers_next(const struct timers *t) {
    const struct timer *next = nullptr;
    for (const struct timer *item = t->items; item < t->items + t->count; item++)
        if (next == nullptr || item->due_us < next->due_us) next = item;
    return next;
}
