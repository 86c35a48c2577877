/* cause.h - the event that a step of a node works on. */
#ifndef CAUSE_H
#define CAUSE_H

#include "raftsim/node.h"

/* The events of host.h that enum node_event_type lacks, because node.h is frozen. For the first one,
 * node_event.u holds the bytes of a struct host_tcp_fault. The kv_id of the last one is in node_event.u.read. */
/* NOLINTBEGIN(clang-analyzer-optin.core.EnumCastOutOfRange) */
#define HOSTED_DISCONNECTED ((enum node_event_type)(NODE_FAILED + 1))
#define HOSTED_SHUTDOWN ((enum node_event_type)(NODE_FAILED + 2))
#define HOSTED_KV_REQUEST ((enum node_event_type)(NODE_FAILED + 3))
/* NOLINTEND(clang-analyzer-optin.core.EnumCastOutOfRange) */

/* A node of node.h handles the event that its step delivers. A hosted node may instead continue an
 * earlier event, or take one from its inbox. */
struct cause {
    enum node_event_type event; /* NODE_CONTINUE: the node starts, or handles nothing. */
    node_id source;             /* The sender of the packet; 0: the event is no packet. */
    bool has_reply;             /* The node sends a packet to `source` in this event. */
    bool is_rejected;           /* The kernel of an executable has discarded the segment. */
    bool has_written;           /* A hosted node changes a file in this event. */
    uint64_t step;              /* The step that delivered the event; 0: there is none. */
    uint64_t now_us;            /* The node's own clock, with its jumps to early timers. */
    /* These are as in the packet (network.h), and undefined without one. */
    bool has_promise, is_duplicate, is_of_timer;
    uint64_t order, led_term, answered_term, sent_step;
};

#endif
