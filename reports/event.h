/* event.h - what reports are made of: a run as a stream of events, in the order in which they
 * happened.
 *
 *     cluster --> action, facts --> event_source --> events --> a writer: page, sequence diagram,
 * ...
 *
 * The source is an observer. It gives each packet an identity, so that a writer can draw a line
 * from the event that sent it to the event that received it. Nothing is stored but the packets in
 * flight: a run of a million steps streams through.
 *
 * Each packet that is no longer in flight has had one RECEIVE or LOSE, unless an ACTION_DROP_ALL has
 * removed it. */
#ifndef EVENT_H
#define EVENT_H

#include "check/describe/action_text.h"
#include "check/describe/performed_text.h"

enum report_kind {
    REPORT_ACTION,  /* Something happened that is about no packet: see `action`. */
    REPORT_RECEIVE, /* A packet arrived, and `node` took a step. */
    REPORT_SEND,    /* A packet left `node` for `peer`; it follows the event that led to it. */
    REPORT_LOSE     /* A packet that `peer` had sent to `node` was lost. */
};

/* All pointers are borrowed for the call. */
struct report_event {
    enum report_kind kind;
    uint64_t step, time_us;
    node_id node, peer; /* 0: none. */
    uint64_t message;   /* The identity of the packet, from 1 on; 0: the event is about none. */
    uint32_t slot; /* The slot of the packet in the network; 0: it is lost as it leaves, or with
                    * its connection. Slots are used again. */
    bool is_copy;  /* The network has doubled another packet, and this is the copy. */
    uint64_t held_steps;         /* SEND: the steps for which the packet has waited for a write. */
    uint32_t original;           /* SEND of a copy: the slot of the packet that was doubled. */
    char words[ACTION_TEXT_MAX]; /* The action, or what the packet says: first its type. */
    const struct performed *performed; /* The action, with the facts that it led to. */
};

struct slot_holder {
    uint64_t order;   /* That of the packet. */
    uint64_t message; /* Its identity. */
};

struct event_source {
    struct observer observer; /* First: the observer is the source. */
    void (*emit)(void *context, const struct cluster *c, const struct report_event *event);
    void *context;
    struct operation_names names; /* May be set after event_source_begin(). */
    uint64_t message_count;
    uint64_t last_order; /* Packets of a higher order have left since. */
    struct slot_holder holders[NETWORK_PACKETS_MAX + 1];
    /* The packets of a broken connection are reported after the action, which may have taken their
     * slots again. */
    struct slot_holder previous_holders[NETWORK_PACKETS_MAX + 1];
};

void event_source_begin(struct event_source *s,
                        void (*emit)(void *, const struct cluster *, const struct report_event *),
                        void *context);

/* ---- For writers. ---- */

/* The node that the event happens at; 0: it is about the network, or about all nodes. */
node_id event_host(const struct report_event *event);

/* False for the packets that an action sends or loses, which share its facts. */
static inline bool event_is_step(const struct report_event *event) {
    return event->kind == REPORT_ACTION || event->kind == REPORT_RECEIVE;
}

/* The part of a node that reports show. */
struct node_state {
    const char *role; /* "follower", "leader", ...; "down"; at level 0, "up". */
    uint64_t term, commit, last;
};
struct node_state event_node_state(const struct cluster *c, node_id id);
/* The same before the event. Only the first event needs it: later, a writer knows the state. */
struct node_state event_node_before(const struct cluster *c, const struct report_event *event,
                                    node_id id);

#endif
