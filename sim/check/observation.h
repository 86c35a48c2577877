/* observation.h - what a check looks at: one fact of a step of the cluster. */
#ifndef OBSERVATION_H
#define OBSERVATION_H

#include "cluster.h"

struct observation {
    const struct cluster *cluster;
    const struct step_record *step; /* The step record; NULL in a comparison of all logs. */
    const struct fact *fact;        /* NULL in a comparison of all logs. */
    const struct node_view *before; /* FACT_STEP: the node before its step. */
    const struct node_view *after;  /* The node as it is now. */
    uint32_t supports;              /* The abilities of the implementation: enum node_support. */
    node_id node;                   /* 0: the fact is about no node. */
    uint64_t changed_from;          /* FACT_STEP: the first entry that has changed; 0: none. */
    bool is_quiet; /* FACT_STEP: nothing that checks look at has changed, except perhaps what a
                    * leader knows of a peer. Most steps are quiet. */
};

static inline const void *observed_node(const struct observation *o) {
    return cluster_node_const(o->cluster, o->node);
}
static inline struct node_entry observed_entry(const struct observation *o, uint64_t index) {
    return o->cluster->impl->entry(observed_node(o), index);
}
/* True if the step sends a packet to the node whose packet it has received. */
static inline bool observed_reply(const struct observation *o) {
    const struct node_effects *e = o->step->effects;
    for (uint32_t i = 0; i < e->packet_count; i++)
        if (e->packets[i].target == o->step->source) return true;
    return false;
}

#endif
