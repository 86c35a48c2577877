/* queue.h - the pending events, ordered by (due time, sequence).
 *
 * The queue is a sorted array with the next event at its end. A cluster has tens of pending events,
 * most of them due soon, so a push shifts a handful of them. In exchange no stale event is ever
 * pending (a timer that is set again is removed first), and the events within the slack of the
 * first are simply the last ones of the array. A pushed event goes after those due at the same
 * time: the sequence is the order of the array and needs no number. */
#ifndef QUEUE_H
#define QUEUE_H

#include <stdint.h>

constexpr int QUEUE_MAX = 4096;

struct event {
    uint64_t due_us;
    uint32_t key;  /* The kind of the event, defined by the owner. */
    uint32_t item; /* Details of the event, defined by the owner. */
};

struct queue {
    uint32_t count;
    /* The events at 1..count. Invariant: due_us never rises along the array; the sentinel at 0
     * is later than any event. */
    struct event events[QUEUE_MAX + 1];
};

void queue_clear(struct queue *q);
/* False when the queue is full: nothing is pushed. REQUIRES: due_us is at most
 * UINT64_MAX / 2. */
bool queue_push(struct queue *q, struct event event);
/* The number of events that are due within `slack_us` of the first; UINT32_MAX means all. */
uint32_t queue_within(const struct queue *q, uint32_t slack_us);
/* The event at `position`; position 0 is the first due. REQUIRES: position < count. */
static inline struct event queue_at(const struct queue *q, uint32_t position) {
    return q->events[q->count - position];
}
/* Removes and returns the event at `position`. */
struct event queue_take(struct queue *q, uint32_t position);
/* Removes the event of that key; at most one has it. False: there is none. */
bool queue_remove(struct queue *q, uint32_t key);
/* Moves the event of that key to its new time, or pushes it if there is none. REQUIRES: as for
 * queue_push. */
bool queue_reset(struct queue *q, struct event event);

#endif
