/* host_proxy.h - the host that the threads of a node see. It forwards their calls to the real one,
 * except that a sync blocks only its thread, and a panic ends the process. */
#ifndef HOST_PROXY_H
#define HOST_PROXY_H

#include "kernel.h"

/* The real host's timer that wakes sleeping threads. The node's timer n is the real timer n + 1. */
constexpr int PROXY_WAKE_TIMER = 0;

/* Makes a proxy of `host` the kernel_host of the current process. Until proxy_end_start(), a sync
 * blocks the whole node, because a probe gets no later event. */
void proxy_start(struct host *host, bool has_synced);
/* Keeps the time that the start has skipped as the lead of the node's clocks. */
void proxy_end_start(void);
/* True until the real host's clock has caught up with the end of the start. */
bool proxy_is_within_start(void);

/* Copies the clocks and the schedule of the event. */
void proxy_begin_event(void);
/* Sets the real host's timer for the next deadline of a thread. */
void proxy_set_wake_timer(void);
void proxy_wake_timer_has_fired(void);

/* The number of this process's syncs that have failed with EIO. */
uint32_t proxy_failed_syncs(void);
/* True while a sync is pending, or raftsim stalls a thread. */
bool proxy_has_delay(void);
/* Wakes the threads whose syncs are complete. Returns true, and the last token of the node, if the
 * node has started any of those syncs with sync_async(). */
bool proxy_complete_syncs(uint64_t token, uint64_t *node_token);

#endif
