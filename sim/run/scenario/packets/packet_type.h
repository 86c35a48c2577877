/* packet_type.h - packets in flight by link, type and age, as people name them. */
#ifndef PACKET_TYPE_H
#define PACKET_TYPE_H

#include "cluster/world/cluster.h"

struct packet_name {
    node_id source, target; /* 0: any. */
    uint8_t type;           /* The place of the type in argument_types; 0: any. */
    uint32_t nth;           /* From 1, the oldest. */
};

/* The name of a packet in flight, or of one that was until now. */
struct packet_name packet_name_of(const struct cluster *c, const struct packet *p);
/* The slot of the packet; 0: there is none. */
uint32_t packet_find(const struct cluster *c, const struct packet_name *name);
/* The same among the packets whose `order` is higher than that (network.h). */
uint32_t packet_find_after(const struct cluster *c, const struct packet_name *name, uint64_t order);
/* The `nth` of a packet in flight of that name among those. */
uint32_t packet_nth_after(const struct cluster *c, const struct packet_name *name, uint64_t order,
                          const struct packet *p);
/* The place of the packet's type in argument_types; 0: it has none of them. */
uint8_t packet_type(const struct cluster *c, const struct packet *p);
bool packet_is_named(const struct cluster *c, const struct packet *p,
                     const struct packet_name *name);

#endif
