/* checkpoint_network.h - the network of a cluster as bytes. Part of the cluster: only checkpoint.c
 * uses it. */
#ifndef CHECKPOINT_NETWORK_H
#define CHECKPOINT_NETWORK_H

#include "base/common/bytes.h"
#include "cluster/world/cluster.h"

/* The packets in flight, in the order of their links and, on each link, of their ages. */
struct packet_order {
    uint32_t count;
    uint16_t slots[NETWORK_PACKETS_MAX + 1];  /* By place, from 1. */
    uint16_t places[NETWORK_PACKETS_MAX + 1]; /* By slot; undefined for other slots. */
};

/* The links that are cut. */
void network_save_cuts(const struct cluster *c, struct bytes_writer *w);
void network_load_cuts(struct cluster *c, struct bytes_reader *r);

/* The packets in flight. */
void network_save_flying(const struct cluster *c, struct packet_order *order,
                         struct bytes_writer *w);
void network_load_flying(struct cluster *c, struct packet_order *order, struct bytes_reader *r);

/* The packets that the node holds back. REQUIRES for loading: its process is loaded, and it holds
 * none back yet. */
void network_save_held(const struct cluster *c, node_id id, struct bytes_writer *w);
void network_load_held(struct cluster *c, node_id id, struct bytes_reader *r);

#endif
