/* node_facts.h - what raftsim learns about a node while it loads it. */
#ifndef NODE_FACTS_H
#define NODE_FACTS_H

#include "raftsim/node.h"

/* Where the code runs, in the order of its cost. */
enum node_runtime {
    RUNTIME_BUILT_IN,
    RUNTIME_LIBRARY,
    RUNTIME_GO,
    RUNTIME_PIPE,      /* It is a program that speaks the pipe protocol. */
    RUNTIME_EXECUTABLE /* Each start loads a server and its client. */
};

struct node_facts {
    /* The loader sets these. */
    enum node_runtime runtime, machine_runtime;
    const char
        *build; /* The id of this build, and a hash of the node's file; NULL: it has no file. */
    bool (*is_segment)(
        const void *packet); /* NULL, or it tells the packets of TCP from those of UDP. */
    const struct wire_decoder *decoder; /* NULL, or it finds the Raft messages in packets. */
    bool has_library;                   /* Some node of the cluster is a shared library. */
    bool repeats_writes;   /* The store may execute a write several times before it answers. */
    bool replaces_members; /* The store takes KV_LEAVE and KV_JOIN. */
    uint32_t nodes_min, nodes_max; /* The sizes of its clusters; 0: any. */

    enum { WORKLOAD_COMMANDS, WORKLOAD_KEY_VALUE } workload;
    bool is_external;        /* A run calls code that is not part of this program. */
    bool has_tcp;            /* Its packets carry TCP, and it takes the faults of that. */
    bool names_stall_places; /* It says in which function it has delayed a task. */
    bool may_hide_members;   /* It may change its voters without being asked to. */
    bool starts_slowly;      /* A cluster takes hundreds of steps before its first write. */
    /* The usual CPU time of one event in microseconds, with the simulator's share. It is never measured,
     * because budgets must not depend on a clock. */
    uint32_t event_cost_us;
    /* NULL, or the option of a node of level 0 that makes it change its members by itself unless it is 0. */
    const struct host_option *replacement;
};

static inline const struct node_facts *node_facts(const struct node_impl *impl) {
    static const struct node_facts built_in = {.event_cost_us = 1};
    return impl->facts != NULL ? impl->facts : &built_in;
}

static inline bool node_fits_cluster(const struct node_impl *impl, uint32_t nodes) {
    const struct node_facts *f = node_facts(impl);
    return nodes >= f->nodes_min && (f->nodes_max == 0 || nodes <= f->nodes_max);
}

/* Gives the node the facts that follow from its declarations, and from those that the loader sets. */
void node_facts_fill(struct node_impl *impl, struct node_facts loaded);

#endif
