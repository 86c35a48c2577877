/* state_codec.h - converts between the simulator and compact states, and performs transitions on
 * them.
 *
 *     state = world: what belongs to no node, such as cut links, all log entries, and the chain of
 *                    committed entries
 *           + a part for each node: its memory, its disk, and the checks' history of it
 *           + the number of bounded transitions that were used
 *           + an inbox for each node: the multiset of packets in flight to it
 *
 * A part is an interned checkpoint, so two parts have the same number if and only if they are
 * equal. This is collapse compression: a search has millions of states, but only thousands of
 * parts.
 *
 * Symmetry reduction: in a new cluster all nodes are interchangeable. A transition of one untouched
 * node leads to the same states, up to renaming, as that of any other, so only the first untouched
 * node takes transitions. The touched nodes are therefore those with ids up to `touched`. */
#ifndef STATE_CODEC_H
#define STATE_CODEC_H

#include "inbox.h"
#include "state_set.h"
#include "transition.h"

/* An edge of the state graph. */
struct explore_step {
    bool is_delivery, is_duplicated; /* A duplicated packet stays in flight. */
    uint32_t packet;                 /* Delivery: its number. */
    struct transition transition;    /* Unless it is a delivery. */
};

enum outcome_scope : uint8_t {
    OUTCOME_NONE,  /* A self-loop: it changes and sends nothing. */
    OUTCOME_LOCAL, /* Only the node has changed. */
    OUTCOME_NODE,  /* Only the node and the world have changed. */
    OUTCOME_ALL,
    OUTCOME_BY_PROJECTIONS, /* It depends on other nodes: see transition_cache.h. */
    OUTCOME_BY_PARTS
};

/* The effect of a transition. */
struct step_result {
    enum outcome_scope scope;
    enum bound bound;
    node_id node;          /* The node that took the transition. */
    bool may_change_world; /* Not local, or checks_electing_term() changes. */
    uint32_t sent_count;
    uint32_t world, part;
    /* The packets that leave, in ascending order. With OUTCOME_ALL, the parts of all nodes follow. */
    uint32_t words[];
};
constexpr int STEP_RESULT_SIZE_MIN = sizeof(struct step_result) / sizeof(uint32_t);
constexpr int STEP_RESULT_SIZE_MAX = STEP_RESULT_SIZE_MIN + NODE_MAX + NETWORK_PACKETS_MAX;

static inline size_t step_result_size(const struct step_result *o, uint32_t nodes) {
    return (size_t)STEP_RESULT_SIZE_MIN + o->sent_count + (o->scope == OUTCOME_ALL ? nodes : 0);
}
static inline const struct step_result *step_result_next(const struct step_result *o,
                                                         uint32_t nodes) {
    return (const void *)((const uint32_t *)o + step_result_size(o, nodes));
}

struct state_codec {
    struct simulator *simulator;
    uint32_t nodes;
    struct cluster_config config;
    struct bounds bounds;
    struct intern_table parts, packets, projections;
    struct inboxes inboxes;
    struct u32_list part_infos; /* A struct part_info for each part. */
    /* The parts of the simulator; 0: the world. PART_NONE: unknown. */
    uint32_t loaded[NODE_MAX + 1];
    uint64_t performed; /* Transitions. */
    /* Grows before and after each call of node code, so it is odd during one. */
    volatile uint64_t node_calls;
    enum check_reach reach; /* The reach of the last transition. */
};

/* Cached facts about a part. */
struct part_info {
    /* For a node, its checks_electing_term(). For a world, the first term whose leader it records,
     * or UINT64_MAX. */
    uint64_t term;
    uint32_t projection; /* A node: the number of its checks_save_projection(). */
    uint32_t rest;       /* A world: the same one without that leader. */
    uint32_t tree_size;  /* A world: the bytes of the tree of entries, with which it begins. */
};
static inline struct part_info *part_info(const struct state_codec *s, uint32_t part) {
    return (struct part_info *)(void *)s->part_infos.items + part;
}

/* Encodes the initial state into `out`. It is that of the simulator's cluster, which must be in
 * mode manual. Returns false if memory runs out. */
[[nodiscard]] bool state_codec_begin(struct state_codec *s, struct simulator *simulator,
                                     const struct bounds *bounds, bool is_symmetric,
                                     struct state *out);
void state_codec_free(struct state_codec *s);
size_t state_codec_memory(const struct state_codec *s);                  /* Bytes. */
static inline bool state_codec_has_failed(const struct state_codec *s) { /* No memory. */
    return s->parts.has_failed || s->parts.count > WORLD_MAX || s->packets.has_failed ||
           s->projections.has_failed || s->part_infos.has_failed ||
           inboxes_have_failed(&s->inboxes);
}

/* Encodes the parts and inboxes of the simulator, and removes its packets in flight from the
 * network. The other fields of the state do not change. */
void state_codec_encode(struct state_codec *s, struct state *out);
/* Must be called after any other use of the simulator. */
void state_codec_invalidate(struct state_codec *s);
/* Loads the state into the simulator, without its packets in flight. */
void state_codec_decode(struct state_codec *s, const struct state *state);

/* Lists the enabled transitions of a node, except deliveries, and returns their number. */
uint32_t state_codec_enabled(struct state_codec *s, const struct state *from, node_id id,
                             struct transition transitions[TRANSITIONS_MAX]);
/* Performs one step of that node. `out` has room for STEP_RESULT_SIZE_MAX words. Returns false if a
 * check has fired or the checks are undecided; the simulator shows which. */
[[nodiscard]] bool state_codec_perform(struct state_codec *s, const struct state *from, node_id id,
                                       const struct explore_step *step, struct step_result *out);

/* Returns the world without the leaders of terms in which none of these nodes can still be
 * elected. */
uint32_t state_codec_prune_world(const struct state_codec *s, uint32_t world,
                                 const struct state_node *nodes);

/* The node at which a packet arrives. */
static inline node_id packet_target(uint32_t packet) { return packet % (NODE_MAX + 1); }
/* The slot of a packet in flight that has these bytes and that link; 0: there is none. */
uint32_t state_codec_find_packet(const struct state_codec *s, const struct cluster *c,
                                 uint32_t packet);

#endif
