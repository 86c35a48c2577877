/* node_facts.h - the one record of the node under test, and the questions that it answers. Code that must treat nodes
 * differently asks here for the property that it depends on, and never for the kind of node. */
#ifndef NODE_FACTS_H
#define NODE_FACTS_H

#include "base/common/violation.h"
#include "node/host/host_tiers.h"
#include "raftsim/node.h"
#include "runtime_table.h"

struct node_facts {
    /* The loader sets these. */
    enum runtime_id runtime, machine_runtime;
    const char
        *build; /* The id of this build, and a hash of the node's file; NULL: it has no file. */
    bool (*is_segment)(
        const void *packet); /* NULL, or it tells the packets of TCP from those of UDP. */
    /* With is_segment: true if the packet says that its source has discarded a segment. */
    bool (*is_rejection)(const void *packet);
    const struct wire_decoder *decoder; /* NULL, or it finds the Raft messages in packets. */
    bool has_library;                   /* Some node of the cluster is a shared library. */
    bool repeats_writes;   /* The store may execute a write several times before it answers. */
    bool replaces_members; /* The store takes KV_LEAVE and KV_JOIN. */
    uint32_t nodes_min, nodes_max; /* The sizes of its clusters; 0: any. */

    enum { WORKLOAD_COMMANDS, WORKLOAD_KEY_VALUE } workload;
    bool is_external;       /* A run calls code that is not part of this program. */
    bool has_tcp;           /* Its packets carry TCP, and it takes the faults of that. */
    bool may_hide_members;  /* It may change its voters without being asked to. */
    bool starts_slowly;     /* A cluster takes hundreds of steps before its first write. */
    uint32_t event_cost_us; /* That of the slower of the two runtimes. */

    /* These follow from its interface. */
    const char *write_noun; /* What traces call an element of the queue of its disk. */
    /* It stores its state in files whose format is unknown, so no scenario can prepare its disk.
     * It gets the errors of file calls. */
    bool has_own_files;
    /* It sets any number of timers, which have no names, and may have none running. */
    bool has_own_timers;
    /* It takes, sends and loads snapshots by itself, and does not report their configuration. */
    bool has_own_snapshots;
    /* It chooses the labels of its packets, which may lack any number. */
    bool has_own_labels;
    /* An event takes a step for each blocking sync, and the view shows it only with the last one. */
    bool has_long_events;
    /* It declares its level and capabilities, and makes calls, so advice can name what it lacks. */
    bool has_declarations;
};

/* The records of the nodes that are part of this program. */
extern const struct node_facts hosted_facts, stepped_facts;
extern const struct host_impl stepped_declarations;

static inline const struct node_facts *node_facts(const struct node_impl *impl) {
    if (impl->facts != NULL) return impl->facts;
    return impl->host != NULL ? &hosted_facts : &stepped_facts;
}

static inline const struct runtime *node_runtime(const struct node_impl *impl) {
    return &runtime_table[node_facts(impl)->runtime];
}

/* A node of node.h has the level LEVEL_NODE_H, and no requirement or limit here. */
static inline const struct host_impl *node_declarations(const struct node_impl *impl) {
    return impl->host != NULL ? impl->host : &stepped_declarations;
}

/* The highest level of checks that the implementation can have. */
static inline enum level node_level(const struct node_impl *impl) {
    return (enum level)node_declarations(impl)->level;
}

/* What the node reveals in a run of that level. At level 0 a hosted one is asked for nothing, so that a
 * mistake in its status() or entry() cannot matter. */
static inline enum level node_reported_level(const struct node_impl *impl, enum level level) {
    return level == LEVEL_CALLS && impl->host != NULL ? LEVEL_CALLS : node_level(impl);
}

/* True if the node has any of these flags of enum host_requirement. */
static inline bool node_requires(const struct node_impl *impl, uint32_t any) {
    return (node_declarations(impl)->requirements & any) != 0;
}

/* True if the node reports no roles, but names its leader. */
static inline bool node_names_leader(const struct node_impl *impl) {
    const struct host_impl *host = node_declarations(impl);
    return host_names_leader(host);
}

static inline bool node_may_crash(const struct node_impl *impl) {
    return !node_requires(impl, HOST_NO_CRASHES);
}

static inline bool node_has_kv(const struct node_impl *impl, enum kv_type type) {
    return host_kv_types(node_declarations(impl)) >> (type == KV_CANCEL ? KV_WATCH : type) & 1;
}

static inline bool node_has_call(const struct node_impl *impl, const char *name) {
    const char *own;
    for (uint32_t i = 0; (own = host_kv_call(node_declarations(impl), i)) != NULL; i++)
        if (strcmp(own, name) == 0) return true;
    return false;
}

static inline bool node_takes_commands(const struct node_impl *impl) {
    return impl->host == NULL || impl->host->propose != NULL;
}

static inline bool node_serves_reads(const struct node_impl *impl) {
    return (impl->supports & NODE_HAS_READS) != 0 || node_has_kv(impl, KV_GET);
}

static inline bool node_has_tasks(const struct node_impl *impl) {
    return (node_declarations(impl)->variations & HOST_TASKS) != 0;
}

/* True if a leader must reach a restarted follower before that follower's election timeout. A task may
 * instead wait for a reply that was lost while the follower was down, unless it is told that the
 * connection was reset. From outside, such a wait looks like a backoff. */
static inline bool node_reconnects(const struct node_impl *impl) {
    return !node_has_tasks(impl) || (node_declarations(impl)->capabilities & HOST_DISCONNECTS) != 0;
}

/* False: the commit index of its view is only a lower bound, from what it has applied or compacted. */
static inline bool node_knows_commit(const struct node_impl *impl) {
    return (node_declarations(impl)->variations & HOST_UNKNOWN_COMMIT) == 0;
}

enum { NODE_STALL_POINTS = 32 };

/* How many preemption points of one event can be stalled. */
static inline uint32_t node_stall_points(const struct node_impl *impl) {
    const struct host_impl *declared = node_declarations(impl);
    return declared->variations & HOST_STALL_POINTS ? declared->stall_points : NODE_STALL_POINTS;
}

/* The index before the node's first entry. The simulator counts entries from 1 for every node. */
static inline uint64_t node_index_origin(const struct node_impl *impl) {
    const struct host_impl *declared = node_declarations(impl);
    return declared->variations & HOST_FIRST_INDEX ? declared->first_index - 1 : 0;
}

static inline bool node_replicates_promptly(const struct node_impl *impl) {
    if (impl->host == NULL) return (impl->supports & NODE_IS_PROMPT) != 0;
    return (impl->host->capabilities & HOST_PROMPT_REPLICATION) != 0;
}

static inline bool node_resets_timer(const struct node_impl *impl) {
    if (impl->host == NULL) return (impl->supports & NODE_IS_PROMPT) != 0;
    return (impl->host->capabilities & HOST_TIMER_RESETS) != 0;
}

static inline bool node_is_store(const struct node_impl *impl) {
    return node_facts(impl)->workload == WORKLOAD_KEY_VALUE;
}

/* True for a whole server, at level 0 and with TCP. The rules of the higher levels expect a node to react within an
 * election timeout or two, which a correct one cannot do on a silent connection. */
static inline bool node_is_server(const struct node_impl *impl) {
    return node_level(impl) == LEVEL_CALLS && node_facts(impl)->has_tcp;
}

/* True for a node of host.h with snapshots, which `install-time` blocks. */
static inline bool node_installs_snapshots(const struct node_impl *impl) {
    return (node_declarations(impl)->capabilities & HOST_SNAPSHOTS) != 0;
}

static inline bool node_has_slow_reads(const struct node_impl *impl) {
    return (node_declarations(impl)->capabilities & HOST_SLOW_READS) != 0;
}

/* True if a run without clients can still see its progress, by its role. */
static inline bool node_may_lack_clients(const struct node_impl *impl) {
    return impl->host != NULL && node_level(impl) >= LEVEL_ROLE &&
           !node_requires(impl, HOST_SETUP_PHASE);
}

static inline bool node_fits_cluster(const struct node_impl *impl, uint32_t nodes) {
    const struct node_facts *f = node_facts(impl);
    return nodes >= f->nodes_min && (f->nodes_max == 0 || nodes <= f->nodes_max);
}

/* Gives the node the facts that follow from its declarations, and from those that the loader sets. */
void node_facts_fill(struct node_impl *impl, struct node_facts loaded);

#endif
