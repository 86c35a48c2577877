/* network.h - the packets in flight, the packets held back, and the links that are cut. transport.c
 * decides which packets are lost, duplicated or delayed. */
#ifndef NETWORK_H
#define NETWORK_H

#include "base/common/node_set.h"
#include "base/common/wire/wire_log.h"
#include "raftsim/node.h"

constexpr int NETWORK_PACKETS_MAX =
    2048; /* In flight and held back; further packets are dropped. */

/* Why the adversary keeps a packet in flight (held_packets.h, split_crash.h). */
enum withheld : uint8_t {
    WITHHELD_NO,
    WITHHELD_LATE,
    WITHHELD_OUTLIVING,
    WITHHELD_RETRY,
    WITHHELD_REPEATED
};

struct packet {
    uint64_t after; /* Held back until this write of the source is durable. */
    uint64_t order; /* In flight: lower than that of any packet that left later; else 0. */
    uint32_t next;  /* The next in the list of free or of held packets; 0: none. */
    uint16_t size;  /* At most NODE_PACKET_MAX, which is all that observers see of a larger one. */
    enum withheld withheld;
    uint8_t target_role; /* With WITHHELD_LATE: that of the target when the packet was due. */
    uint32_t whole_size;
    node_id source, target;
    bool is_late;               /* The adversary has withheld it, and then released it. */
    bool is_copy;               /* network_copy() has made it. */
    bool is_of_timer;           /* Its source has sent it at a timer. */
    bool is_segment;            /* It belongs to a TCP connection of an executable. */
    bool has_promise;           /* The packet makes the promise `promise`. */
    struct promise promise;     /* The promise, as asked when the packet was sent. */
    struct wire_range messages; /* The decoded ones whose last bytes it has. */
    uint64_t led_term;          /* The term that the source led when it sent the packet; 0: none. */
    /* The packet answers one that the target had sent as leader of this term, in which the source
     * follows; 0: it does not. */
    uint64_t answered_term;
    /* The stamp of the step that sent it, and the newest stamp that the source had received from the
     * target by then (check_read.c); 0: none. */
    uint64_t stamp, echo;
    uint64_t term_max; /* The source was in no later term then. It is set with the stamps. */
    /* The same as the numbers of steps, which only the evidence of violations needs; 0: unknown. */
    uint64_t sent_step, echo_step;
    const unsigned char *bytes; /* Borrowed from the network, until the slot is taken again. */
};

/* A packet that outlives its slot. */
struct kept_packet {
    struct packet packet;
    alignas(8) unsigned char bytes[NODE_PACKET_MAX];
};
void packet_keep(const struct packet *p, struct kept_packet *out);

/* Packets of up to so many bytes, as all of raft/ are, lie close together. With room for the longest one,
 * each would touch a page of memory of its own. */
constexpr int NETWORK_SHORT_MAX = 448;

struct latency_range {
    uint32_t min_us, max_us;
};

struct network {
    node_set cut[NODE_MAX + 1]; /* The targets that a source does not reach, by source. */
    /* By source: the targets for which `loss_percents` and `latencies` are valid (link_quality.h). */
    node_set has_loss[NODE_MAX + 1], has_latency[NODE_MAX + 1];
    /* The packets of each source that wait for its disk, in the order in which they were sent. */
    uint32_t held_first[NODE_MAX + 1], held_last[NODE_MAX + 1], held_count[NODE_MAX + 1];
    uint64_t action_count;     /* Actions since the beginning: the high part of `order`. */
    uint32_t left_count;       /* Packets that have left in this action: the low part. */
    uint32_t used, free_first; /* Slots 1..used were used, and those in the list are free again. */
    /* The packets that have found no room, and the step that has sent the last of them. */
    uint64_t overflow_count, overflow_step;
    uint64_t sent_count,
        sent_size;     /* All packets so far, and their bytes. No step depends on them. */
    size_t large_size; /* The bytes of the packets above NODE_PACKET_MAX, which are on the heap. */
    struct packet packets[NETWORK_PACKETS_MAX + 1];
    unsigned char *large_bytes[NETWORK_PACKETS_MAX + 1]; /* Valid for those packets. */
    alignas(8) unsigned char short_bytes[NETWORK_PACKETS_MAX + 1][NETWORK_SHORT_MAX];
    alignas(8) unsigned char long_bytes[NETWORK_PACKETS_MAX + 1][NODE_PACKET_MAX];
    uint8_t loss_percents[NODE_MAX + 1][NODE_MAX + 1];
    struct latency_range latencies[NODE_MAX + 1][NODE_MAX + 1];
};

void network_clear(struct network *n);

static inline bool network_is_cut(const struct network *n, node_id source, node_id target) {
    return node_set_has(n->cut[source], target);
}
static inline struct packet *network_packet(struct network *n, uint32_t slot) {
    return &n->packets[slot];
}

/* Cuts all links from `side` to `other`, in addition to those that are cut. */
void network_cut(struct network *n, node_set side, node_set other);
/* Heals the link between the two nodes, both ways. */
void network_join(struct network *n, node_id a, node_id b);
void network_heal(struct network *n);

/* Puts a packet into a slot; 0: the network is full. */
uint32_t network_put(struct network *n, node_id source, node_id target, const void *bytes,
                     uint32_t size);
void network_free(struct network *n, uint32_t slot);

void network_hold(struct network *n, uint32_t slot, uint64_t after);
/* Takes the oldest held packet of `source` that may leave, now that writes up to `durable` are
 * durable; 0: none. Packets never overtake each other here. */
uint32_t network_release(struct network *n, node_id source, uint64_t durable);
/* Drops all packets that `source` holds back, because it has crashed. Returns their number. */
uint32_t network_forget(struct network *n, node_id source);

/* ---- Packets in flight, and their names. ---- */

/* Begins an action: packets that leave from now on are younger than all others, copies included. */
static inline void network_begin_action(struct network *n) {
    n->action_count++;
    n->left_count = 0;
}
/* Above the `order` of all packets that have left, and below that of those that leave in later
 * actions. */
static inline uint64_t network_newest(const struct network *n) {
    return (n->action_count + 1) << 32;
}
/* Marks a packet as in flight. REQUIRES: it is not held. */
static inline void network_fly(struct network *n, uint32_t slot) {
    n->packets[slot].order = n->action_count << 32 | ++n->left_count;
}
/* A copy of a packet in flight, younger than all packets that leave in this action; 0: there is no
 * slot for it. */
uint32_t network_copy(struct network *n, uint32_t slot);
/* The age of a packet in flight: 1 for the oldest on its link. */
uint32_t network_age(const struct network *n, uint32_t slot);
/* The packet in flight of that age on that link; 0: there is none. */
uint32_t network_find(const struct network *n, node_id source, node_id target, uint32_t age);
/* The oldest packet in flight with a higher `order` than the given one; 0: there is none. */
uint32_t network_after(const struct network *n, uint64_t order);
/* All packets in flight are lost. */
void network_drop_all(struct network *n);

#endif
