/* wire_traffic.h - turns the decoded messages of packets into facts, and into the roles that they show. */
#ifndef WIRE_TRAFFIC_H
#define WIRE_TRAFFIC_H

#include "cluster/world/cluster.h"

static inline bool wire_is_decoded(const struct cluster *c) {
    return node_facts(c->impl)->decoder != nullptr;
}

/* A single node sends nothing. */
static inline bool wire_shows_roles(const struct cluster *c) {
    return wire_is_decoded(c) && cluster_count(c) > 1;
}

void wire_traffic_begin_run(struct cluster *c); /* REQUIRES: wire_is_decoded(). */
/* Returns the messages that the packet completes. REQUIRES: wire_is_decoded(). */
struct wire_range wire_traffic_send(struct cluster *c, node_id source, node_id target,
                                    const void *packet, size_t size);

void wire_traffic_arrive(struct cluster *c, const struct packet *p);
/* Adds the label of a packet with these messages. */
void wire_traffic_add_label(struct text *t, const struct cluster *c, struct wire_range messages);
/* True if the packet has a message for which the function holds. */
bool wire_packet_has(const struct cluster *c, const struct packet *p,
                     bool (*holds)(const struct wire_message *));

/* The live node that has sent as the leader of the newest term, and not stepped down visibly; 0: there is none. */
node_id wire_leader(const struct cluster *c, node_set among);
/* The run has passed. It ends the process if the decoder has evidently missed all entries, commits or votes. */
void wire_traffic_conclude(const struct cluster *c);

#endif
