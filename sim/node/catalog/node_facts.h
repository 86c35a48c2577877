/* node_facts.h - the one record of the node under test, and the questions that it answers.
 *
 *     its declaration, of host.h or node.h --+
 *     its runtime ---------------------------+--> node_facts_fill() --> struct node_facts
 *     what its loader has found out ---------+
 *
 * Code that must treat nodes differently asks here for the property that it depends on, and never for the kind of node. */
#ifndef NODE_FACTS_H
#define NODE_FACTS_H

#include "base/common/usage.h"
#include "base/common/violation.h"
#include "node/host/host_flags.h"
#include "node/host/host_tiers.h"
#include "raftsim/node.h"

/* The places in which a node's code runs, in the order of their cost. */
enum runtime_id {
    RUNTIME_BUILT_IN,
    RUNTIME_LIBRARY,
    RUNTIME_GO,
    RUNTIME_PIPE,
    RUNTIME_EXECUTABLE,
    RUNTIME_COUNT
};

/* The flags of enum host_capability, and these, which host.h lacks. */
typedef uint64_t capability_set;
#define HAS_DURABLE_MACHINE ((capability_set)1 << 32) /* Its state machine outlives a crash. */
#define HAS_TORN_WRITES ((capability_set)1 << 33)   /* It survives the loss of any pending write. */
#define HAS_SECTOR_FORMAT ((capability_set)1 << 34) /* It can keep its records in sectors. */
#define HAS_TWO_BUILDS ((capability_set)1 << 35)    /* node_config.build selects one of two. */

constexpr int NODE_STALL_POINTS = 32;

struct node_facts {
    /* ---- The loader sets these, and HAS_TWO_BUILDS. ---- */
    enum runtime_id runtime, machine_runtime;
    /* The id of this build, and a hash of the node's file; nullptr: it has no file. */
    const char *build;
    /* nullptr, or it tells the packets of TCP from those of UDP. */
    bool (*is_segment)(const void *packet);
    /* With is_segment: true if the packet says that its source has discarded a segment. */
    bool (*is_rejection)(const void *packet);
    const struct wire_decoder *decoder; /* nullptr, or it finds the Raft messages in packets. */
    usage_measure *measure;             /* nullptr: its runtime does not say what it uses. */
    bool has_library;                   /* Some node of the cluster is a shared library. */
    bool repeats_writes;   /* The store may execute a write several times before it answers. */
    bool replaces_members; /* The store takes KV_LEAVE and KV_JOIN. */
    uint32_t nodes_min, nodes_max; /* The sizes of its clusters; 0: any. */

    /* ---- The node declares these. Every node has the flags of host.h, with all that they imply. ---- */
    enum level level; /* The highest level of checks that it can have. */
    capability_set capabilities;
    uint32_t requirements, variations;
    struct host_flag_set written; /* The flags that its source names, for advice about that. */
    uint32_t command_max; /* The size of its largest command; 0: its commands have no bytes. */
    uint32_t election_min_us, election_max_us, heartbeat_us; /* 0: it follows the settings. */
    /* By the number of voters; 0: a majority. */
    uint8_t election_quorum[NODE_MAX + 1], commit_quorum[NODE_MAX + 1];
    uint32_t stall_points; /* How many preemption points of one event can be stalled. */
    /* The index before its first entry. The simulator counts entries from 1 for every node. */
    uint64_t index_origin;
    const struct host_option *options;
    uint32_t option_count;
    uint32_t kv_types;                             /* Of enum host_kv_type; 0: it is no store. */
    const char (*kv_calls)[HOST_OPTION_NAME_SIZE]; /* The names of a store's own operations. */
    uint32_t kv_call_count;
    bool takes_commands;
    bool compacts_on_request;
    bool names_leader;      /* It reports no roles, but names its leader. */
    bool has_tcp;           /* Its packets carry TCP, and it takes the faults of that. */
    bool has_server_time;   /* Its timeouts are those of a real server. */
    bool may_hide_members;  /* It may change its voters without being asked to. */
    bool starts_slowly;     /* A cluster takes hundreds of steps before its first write. */
    bool has_unbounded_log; /* Only the simulator limits its log. */
    /* Only node.h has flags for these, and explains them. */
    bool appends_noop, has_prompt_steps, hears_failures, logs_first_members, stores_members,
        needs_sectors, is_mutant;

    /* ---- These follow from its interface. ---- */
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

    /* ---- These follow from its runtime. ---- */
    /* The usual CPU time of one event, with the simulator's share, in the slower of the two runtimes. It is
     * never measured, because budgets must not depend on a clock. */
    uint32_t event_cost_us;
    uint32_t start_steps; /* Starting a node takes about as long as so many steps. */
    bool is_external;     /* A run calls code that is not part of this program. */
    bool is_program;  /* It runs in processes of its own, which only the command line may start. */
    bool shares_heap; /* Its malloc() is that of the simulator, and it has no garbage collector. */
    bool names_stall_places; /* It says in which function it has delayed a task. */
    bool has_rare_stalls;    /* It can stall the places that its tasks seldom reach. */
    /* A description, which may be wrong, says how to start it. It implies a setup phase. */
    bool has_description;
    /* It runs on the simulated kernel, which has its timers, its sockets and its threads, and which lives on while the
     * node is paused. The node recovers its files in later events than its start. */
    bool has_kernel;
    bool is_supervised; /* It is restarted after a growing pause whenever it quits. */
    /* Its client ends each request, at the latest with an error that says why. */
    bool answers_at_timeout;
    bool is_slow; /* A search affords only about a hundred runs of it. */
};

/* Gives the node its record, of which `loaded` has the loader's part. The record never changes. */
void node_facts_fill(struct node_impl *impl, struct node_facts loaded);
/* A built-in node of node.h is a constant, which no loader can fill. Its flags determine its record. */
__attribute__((const)) const struct node_facts *node_facts_of_constant(uint32_t supports);

static inline const struct node_facts *node_facts(const struct node_impl *impl) {
    return impl->facts != nullptr ? impl->facts : node_facts_of_constant(impl->supports);
}

/* Each of these three is true if the node has any of the flags. */
static inline bool node_has(const struct node_impl *impl, capability_set any) {
    return (node_facts(impl)->capabilities & any) != 0;
}

static inline bool node_requires(const struct node_impl *impl, uint32_t any) {
    return (node_facts(impl)->requirements & any) != 0;
}

static inline bool node_varies(const struct node_impl *impl, uint32_t any) {
    return (node_facts(impl)->variations & any) != 0;
}

static inline enum level node_level(const struct node_impl *impl) {
    return node_facts(impl)->level;
}

/* What the node reveals in a run of that level. At level 0 a hosted one is asked for nothing, so that a
 * mistake in its status() or entry() cannot matter. */
static inline enum level node_reported_level(const struct node_impl *impl, enum level level) {
    return level == LEVEL_CALLS && node_level(impl) != LEVEL_NODE_H ? LEVEL_CALLS
                                                                    : node_level(impl);
}

static inline bool node_names_leader(const struct node_impl *impl) {
    return node_facts(impl)->names_leader;
}

static inline bool node_may_crash(const struct node_impl *impl) {
    return !node_requires(impl, HOST_NO_CRASHES);
}

static inline bool node_has_kv(const struct node_impl *impl, enum kv_type type) {
    return node_facts(impl)->kv_types >> (type == KV_CANCEL ? KV_WATCH : type) & 1;
}

/* Returns the name of a store's own operation, or nullptr after the last one. */
static inline const char *node_kv_call(const struct node_impl *impl, uint32_t number) {
    const struct node_facts *f = node_facts(impl);
    return number < f->kv_call_count ? f->kv_calls[number] : nullptr;
}

static inline bool node_has_call(const struct node_impl *impl, const char *name) {
    for (uint32_t i = 0; i < node_facts(impl)->kv_call_count; i++)
        if (strcmp(node_facts(impl)->kv_calls[i], name) == 0) return true;
    return false;
}

static inline bool node_takes_commands(const struct node_impl *impl) {
    return node_facts(impl)->takes_commands;
}

static inline bool node_serves_reads(const struct node_impl *impl) {
    return node_has(impl, HOST_READS) || node_has_kv(impl, KV_GET);
}

static inline bool node_has_tasks(const struct node_impl *impl) {
    return node_varies(impl, HOST_TASKS);
}

/* True if a leader must reach a restarted follower before that follower's election timeout. A task may
 * instead wait for a reply that was lost while the follower was down, unless it is told that the
 * connection was reset. From outside, such a wait looks like a backoff. */
static inline bool node_reconnects(const struct node_impl *impl) {
    return !node_has_tasks(impl) || node_has(impl, HOST_DISCONNECTS);
}

/* False: the commit index of its view is only a lower bound, from what it has applied or compacted. */
static inline bool node_knows_commit(const struct node_impl *impl) {
    return !node_varies(impl, HOST_UNKNOWN_COMMIT);
}

static inline bool node_is_store(const struct node_impl *impl) {
    return node_facts(impl)->kv_types != 0;
}

/* True for a whole server, at level 0 and with TCP. The rules of the higher levels expect a node to react within an
 * election timeout or two, which a correct one cannot do on a silent connection. */
static inline bool node_is_server(const struct node_impl *impl) {
    return node_level(impl) == LEVEL_CALLS && node_facts(impl)->has_tcp;
}

/* True if its log is compacted, by the node or by the simulator. */
static inline bool node_has_snapshots(const struct node_impl *impl) {
    return !node_facts(impl)->has_own_snapshots || node_has(impl, HOST_SNAPSHOTS);
}

/* True for a node of host.h with snapshots, which `install-time` blocks. */
static inline bool node_installs_snapshots(const struct node_impl *impl) {
    return node_has(impl, HOST_SNAPSHOTS);
}

static inline bool node_has_slow_reads(const struct node_impl *impl) {
    return node_has(impl, HOST_SLOW_READS);
}

/* True if a run without clients can still see its progress, by its role. */
static inline bool node_may_lack_clients(const struct node_impl *impl) {
    return node_level(impl) >= LEVEL_ROLE && node_level(impl) != LEVEL_NODE_H &&
           !node_requires(impl, HOST_SETUP_PHASE);
}

static inline bool node_fits_cluster(const struct node_impl *impl, uint32_t nodes) {
    const struct node_facts *f = node_facts(impl);
    return nodes >= f->nodes_min && (f->nodes_max == 0 || nodes <= f->nodes_max);
}

#endif
