/* transport.h - the way of a packet: it is held back until a write is durable, leaves its node, is
 * lost, duplicated or delayed, and arrives or is dropped. Loss, duplication and delay are decided
 * here; only the end of the fault phase (live_quorum.c) and some faults (moment.c, the adversary) touch
 * packets in flight besides. */
#ifndef TRANSPORT_H
#define TRANSPORT_H

#include "cluster.h"

/* What a driver knows of a packet beside its bytes. */
struct packet_content {
    /* For a large packet of a hosted node, this exceeds the size in struct node_packet. */
    uint32_t size;
    bool is_segment;
    struct wire_range messages;
};

/* The node sends the packet: it leaves at once, or is held back until the write that it names is
 * durable. False: the promise of the packet breaks the contract. */
bool transport_send(struct cluster *c, node_id id, const struct node_packet *packet,
                    struct packet_content content);
/* False: a field of the promise has a value that the interface does not allow, as `out` says. */
bool transport_is_valid_promise(const struct cluster *c, const struct promise *p,
                                struct contract_breach *out);
/* Lets the packets leave that wait for the write, which is durable now, in the order in which they
 * were sent. */
void transport_release(struct cluster *c, node_id id, uint64_t write);
/* With links=tcp: the packet that arrives when the time of this one has come, which is the oldest
 * one on the link. This one takes its place in the queue. */
uint32_t transport_next(struct cluster *c, uint32_t slot);
/* The packet in flight arrives. True: its target receives it by `out`, which borrows the bytes of
 * the slot. False: it is dropped, because the target is down or the link is cut. The caller frees
 * the slot in both cases. */
[[nodiscard]] bool transport_arrive(struct cluster *c, uint32_t slot, struct node_event *out);

/* With links=tcp: the node starts, and its connections are new ones. */
void transport_connect(struct cluster *c, node_id id);

/* Sends a copy of a packet in flight. False: there is no slot for the copy. */
[[nodiscard]] bool transport_duplicate(struct cluster *c, uint32_t slot);
/* Chooses when each packet in flight arrives. A manual cluster has no such times. */
void transport_schedule(struct cluster *c);
/* From now on, packets carry stamps (cluster.h). */
void transport_begin_stamps(struct cluster *c);
static inline bool transport_is_ordered(const struct cluster *c, const struct packet *p) {
    return c->config.links == LINKS_TCP || p->is_segment;
}

#endif
