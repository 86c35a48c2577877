/* cluster.h - the world: a whole cluster of nodes with its network, disks, clock, clients, operator
 * and faults.
 *
 * This header holds the state and the functions that read it; engine.h drives the cluster. Nodes
 * are called only by their driver (driver.h). An observer has no influence on a run. */
#ifndef CLUSTER_H
#define CLUSTER_H

#include <assert.h>

#include "action.h"
#include "adversary_state.h"
#include "base/common/choice.h"
#include "base/common/config.h"
#include "base/common/coverage_point.h"
#include "base/common/node_set.h"
#include "base/common/queue.h"
#include "base/common/result_counts.h"
#include "base/common/simulated_libc.h"
#include "base/common/violation.h"
#include "circumstances.h"
#include "client_state.h"
#include "cluster/driver/driver.h"
#include "fault_state.h"
#include "goal_state.h"
#include "key_value/history/kv_history.h"
#include "network.h"
#include "node/catalog/node_facts.h"
#include "process_state.h"
#include "request_state.h"
#include "step_record.h"

enum event_type {
    EVENT_PACKET, /* `item` is the slot. */
    EVENT_TIMER,
    EVENT_SYNC,
    EVENT_RESTART,
    EVENT_COMPACT,
    EVENT_CLIENT, /* `item` is the client. */
    EVENT_OPERATOR,
    EVENT_FAULT,
    EVENT_CONTINUE,
    EVENT_DISCONNECT,
    EVENT_SHUTDOWN /* The numbers go into digests: new types come last. */
};

static inline uint32_t event_key(enum event_type type, node_id id) {
    return (uint32_t)type << 8 | id;
}
static inline enum event_type event_type(struct event event) {
    return (enum event_type)(event.key >> 8);
}
static inline node_id event_node(struct event event) { return (node_id)event.key; }

/* The call of a node that is in progress, or the last one. It is all that is known of a run whose
 * process has died. */
struct cluster_place {
    uint64_t step;     /* Number of the step, from 1; of a start or stop, that of the one before. */
    uint8_t event;     /* enum node_event_type, or CLUSTER_PLACE_*. */
    node_id node;      /* 0: no node was called yet. */
    node_id source;    /* The sender of a packet; 0: no packet. */
    bool is_probe;     /* The node is a copy that starts as after a power loss (probe.h). */
    char losses[128];  /* If so, what that power loss would lose. */
    bool is_in_status; /* The status() or entry() of a hosted node runs. */
    bool is_waiting;   /* The run has long made no progress, and may end as a stall. */
    struct circumstances circumstances; /* A copy of those of the cluster. */
};
enum {
    CLUSTER_PLACE_START = HOSTED_KV_REQUEST + 1,
    CLUSTER_PLACE_MACHINE, /* The state machine of the node is called. */
    CLUSTER_PLACE_STOP
};

/* A wall clock is at most 50 years ahead or behind, which keeps it after 1970. */
#define WALL_AHEAD_US_MAX (INT64_C(50) * 365 * 24 * 3600 * 1000 * 1000)

/* The clocks of a node, relative to the cluster's. They outlast its crashes. */
struct node_clocks {
    int32_t slowness;      /* Of its clock and timers, in per mille; negative: they are fast. */
    uint64_t ahead_us;     /* An offset modulo 2^64, after jumps and changes of the rate. */
    int64_t wall_ahead_us; /* The sum of the jumps of its wall clock. */
};

/* Packets carry stamps from the first read on, or from the start if nodes have leases. Only
 * check_read.c reads them, and they are not in checkpoints. */
struct stamps {
    bool is_on;
    uint64_t read_count;                         /* Requests for reads so far. */
    uint64_t newest[NODE_MAX + 1][NODE_MAX + 1]; /* By target and source: the newest to arrive. */
    /* The same for packet.sent_step, which packets carry even before the first read. */
    uint64_t newest_step[NODE_MAX + 1][NODE_MAX + 1];
};

/* What the hosted driver has gathered from the reports and calls of all nodes, because no single view
 * shows it. */
struct gathered_reports {
    uint64_t commit_max;                   /* The highest commit index of any view. */
    struct node_members committed_members; /* The configuration at that index. */
    /* The last membership change that was not refused at once, as a joint configuration. */
    struct node_members requested_members;
    uint64_t command_index; /* The last committed command that every member must apply. */
    uint64_t refused_step;  /* The step that requested the change or transfer refused last. */
    struct misdirected_reply {
        node_id node, asked; /* 0: there is none. */
        uint64_t at_us, step;
    } misdirected_reply; /* The last reply of a node that its client had not asked. */
};

constexpr int CLUSTER_SIDE_ACTIONS_MAX = 2 * NETWORK_PACKETS_MAX + 1;

/* What observers are told about the action that is being performed. */
struct action_record {
    /* The action; none if its type is ACTION_TYPE_COUNT. If a node ends the process, this is the last
     * action of the run. */
    struct action unfinished;
    struct kept_packet packet;    /* The packet that it is about. */
    struct action crash;          /* The crash within it; none if its point is CRASH_NONE. */
    struct files_loss crash_loss; /* The tears that were chosen for that crash. */
    struct action stall;          /* The stall at a rare place within it; none if its node is 0. */
    /* What was chosen while it was performed, such as the loss of a packet that it has sent. */
    uint32_t side_count;
    struct action sides[CLUSTER_SIDE_ACTIONS_MAX];
    struct kept_packet side_packets[CLUSTER_SIDE_ACTIONS_MAX];
};

/* Each group of fields names the code that writes it. */
struct cluster {
    /* For the life of the cluster (lifetime.c). */
    const struct node_impl *impl;
    const struct driver *driver;
    const struct workload *workload;
    void *driver_state;
    struct probes *probes; /* A cache, which even a const cluster may fill (probe.h). */
    unsigned char *memory; /* The memory of the nodes, `stride` bytes each. */
    size_t stride;

    /* Set by the owner of the cluster. */
    struct observer *observer; /* The first observer, borrowed; nullptr: there is none. */
    struct cluster_place
        *place;                 /* Written at each call of a node; borrowed; nullptr: not needed. */
    void (*before_call)(void);  /* Called before a node starts, steps or stops; may be nullptr. */
    bool is_scripted;           /* A scenario is played, which may name packets by their labels. */
    bool has_scripted_changes;  /* It changes the members, which only the views show. */
    bool has_scripted_commands; /* It proposes commands, or reads them. */

    /* The run and its progress (engine.c). */
    const struct disk_driver *disk_driver;
    struct choices *choices; /* Borrowed from reset to reset. */
    struct cluster_config config;
    enum level level; /* What checks and faults may see of the nodes. */
    bool
        hides_members; /* The nodes change their members unseen, so progress may need all of them. */
    bool is_manual;    /* Only cluster_perform() drives the cluster, without a queue or choices. */
    uint64_t clock_us; /* Never goes back. */
    uint64_t events;
    /* In the liveness phase, the events that cannot belong to a message storm: those of the fault
     * phase, those of clients and the operator, an allowance for each accepted request, and the
     * retries during a fault that outlasts its phase. */
    uint64_t excused_events;
    uint64_t digest; /* A hash over all events: equal runs have equal digests. */
    uint64_t *
        packet_digest; /* Gets a hash over the bytes that hosted nodes send, unless it is nullptr. */

    /* What the setup phase of HOST_SETUP_PHASE still waits for: the first apply of these voters, and with
     * bit 0 an acknowledgement. */
    node_set setup_awaits;

    bool is_warming_up; /* A store then gets only new keys. */

    /* The liveness phase (sim/cluster/liveness). */
    bool is_liveness_phase;
    node_set live_quorum; /* The nodes that must make progress. */
    node_set reach;       /* The nodes that requests of clients reach. */
    struct goal goal;

    /* What the nodes have done (the drivers). */
    uint64_t steps;
    uint64_t idle_steps; /* Those in which a hosted node did nothing. */
    uint64_t term_max;   /* The highest term that any node has had. */
    bool has_changed;    /* A configuration was appended to some log. */
    node_set used_ids;   /* With ids=once: the ids that configurations have added. */
    struct gathered_reports reports;

    /* Clients (client.c) and the operator (operator.c). */
    bool has_stopped_clients; /* See cluster_stops_clients(). No later step depends on it. */
    struct client clients[CONFIG_CLIENTS_MAX + 1];
    uint64_t acknowledged_count; /* Of writes. */
    struct {
        struct action request; /* The membership change that it asks for. */
        uint32_t tries;        /* Remaining attempts to get it accepted; 0: there is no request. */
    } operator;

    /* Faults that last (sim/cluster/faults). */
    struct isolation isolation;
    struct long_outage long_outage;
    struct member_fault member_fault;
    uint64_t aftermath_us; /* The fault phase should last until then, for a long fault to show. */
    struct episode episode;
    node_set rolling; /* The nodes that a rolling restart has yet to shut down. */
    struct wipe wipe;
    struct adversary adversary; /* sim/cluster/adversary */

    /* The world, which only actions change (perform.c). Arrays are by node id. */
    node_set gone;          /* Nodes that are down and do not restart. */
    node_set unrecoverable; /* Those of them that never can, since their term and vote are lost. */
    bool has_silence;       /* A connection may have died without a sign. */
    uint32_t log_max[NODE_MAX + 1]; /* The limit of each log; impl->log_max is the smallest one. */
    struct node_clocks clocks[NODE_MAX + 1];
    struct process processes[NODE_MAX + 1];
    struct queue queue;
    struct network network;
    struct stamps stamps;
    struct disk disks[NODE_MAX + 1];
    /* How its last crash hit the files of each state machine. They are not in checkpoints. */
    struct directory_crash store_crashes[NODE_MAX + 1];

    /* The last step (process.c and the drivers). */
    struct node_view before; /* Its node, before the step. */
    struct node_effects effects;
    struct step_record record;
    struct action_record action;
    /* Coverage counters. They decide nothing (tests/source/modules.sh). */
    uint64_t counts[COVERAGE_POINT_COUNT];
    struct circumstances circumstances; /* They decide nothing either (cluster.c). */

    struct open_requests open_requests[NODE_MAX + 1]; /* By node id (the hosted driver). */

    /* Only servers have these (kv_requests.c). */
    struct kv_history kv_history;
    struct kv_clients *kv; /* kv_state.h */
    struct result_counts results;

    /* Only nodes with a decoder have these (wire_traffic.c). */
    struct wire_log wire;
    uint64_t wire_leader_term; /* The newest term whose leader has sent a message. */
};

/* Forgets the memory of a node that was interrupted for good within a call, by a signal: nothing in
 * it can be relied on, and it is not given back. */
void cluster_abandon(struct cluster *c);
/* Ends all incarnations without adding facts, and frees what the nodes have allocated. */
void cluster_stop(struct cluster *c);

/* The live leader of the newest term among those nodes; 0: none of them leads. */
node_id cluster_leader(const struct cluster *c, node_set among);

/* The number of events that the node has not finished, including one that blocks it. */
static inline uint32_t cluster_backlog(const struct cluster *c, node_id id) {
    return c->processes[id].is_alive ? c->processes[id].backlog : 0;
}
/* True if the last step was of this node, and has fired timers of its tasks although its event was none. */
static inline bool cluster_has_fired_overdue(const struct cluster *c, node_id id) {
    return c->steps != 0 && c->processes[id].overdue_step == c->steps;
}
/* True if ACTION_STALL may have delayed a task of the node beyond the end of its last event. */
static inline bool cluster_may_have_delayed_task(const struct cluster *c, node_id id) {
    return c->processes[id].may_have_delayed_task;
}

/* True if the fault phase must add no more entries through this node, because it has never compacted
 * its log and may be unable to. The last quarter is kept for the liveness phase. A node with a limit of
 * its own refuses what does not fit, so it needs that room only for a load. */
bool cluster_reserves_log(const struct cluster *c, node_id id);
/* True if that is due to the simulator's limit, and not to the node's. It is noted, because such a run may not
 * have done what was asked for. */
bool cluster_stops_clients(struct cluster *c, node_id id);
void cluster_explain_stopped_clients(const struct cluster *c, struct text *out);

/* Counts an event that should happen in some runs. No decision and no check may read a counter. */
static inline void cluster_cover(struct cluster *c, enum coverage_point event) {
    c->counts[event]++;
}
static inline void cluster_count_acknowledged(struct cluster *c) {
    c->acknowledged_count++;
    cluster_cover(c, COVERAGE_ACKNOWLEDGED);
}
/* Begins the circumstances of a run, whose configuration is set. */
void cluster_begin_circumstances(struct cluster *c);
/* Notes that the nodes have met the event. Call it before a node handles the event, and may die of it. */
void cluster_meet(struct cluster *c, enum met_event event, node_set nodes);
/* Notes a configuration that a leader has accepted or appended. */
void cluster_meet_members(struct cluster *c, const struct node_members *m, bool is_joint);
/* A new fact of the step record; the caller fills what its type says. */
static inline struct fact *record_add(struct cluster *c, enum fact_type type, node_id id) {
    assert(c->record.fact_count < RECORD_FACTS_MAX);
    struct fact *fact = &c->record.facts[c->record.fact_count++];
    fact->type = type;
    fact->node = id;
    return fact;
}
/* Records for observers what became of a packet or a disk within the current action. */
void cluster_add_side_action(struct cluster *c, struct action side_action,
                             const struct packet *packet);
/* Notes the call of a node that follows, for the report of a process that dies in it. */
static inline void cluster_enter_node(const struct cluster *c, uint8_t event, node_id id,
                                      node_id source) {
    struct cluster_place *place = c->place;
    if (place != nullptr) {
        place->step = c->steps + (event != CLUSTER_PLACE_START && event != CLUSTER_PLACE_STOP);
        place->event = event;
        place->node = id;
        place->source = source;
        place->is_probe = place->is_in_status = false;
    }
    if (c->before_call != nullptr) c->before_call();
}
/* Frees the memory of the node's last incarnation, or of the probe for the id 0. */
void cluster_stop_node(const struct cluster *c, node_id id);
/* True if requests reach the node: it is alive, not paused, and in the liveness phase in `reach`. */
static inline bool cluster_listens(const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    return node_set_has(c->reach, id) && p->is_alive && p->resume_us <= c->clock_us;
}

/* True if the kernel of a paused node still gets its packets. */
static inline bool cluster_pauses_processes(const struct cluster *c) {
    return c->config.pause_model != 0 && node_facts(c->impl)->has_kernel;
}

/* The time until which a pause of its node holds the event back. */
static inline uint64_t cluster_resume_us(const struct cluster *c, struct event event) {
    const struct process *p = &c->processes[event_node(event)];
    const bool is_for_kernel =
        p->process_resume_us > c->clock_us && event_type(event) == EVENT_PACKET;
    return is_for_kernel ? p->machine_resume_us : p->resume_us;
}

/* True if packets have labels, which the nodes need not format otherwise. */
static inline bool cluster_is_tracing(const struct cluster *c) {
    return c->observer != nullptr || c->is_scripted;
}

static inline bool cluster_has_clients(const struct cluster *c) {
    return (c->config.client_us != 0 && !c->goal.is_idle) || goal_has_final_requests(&c->goal);
}

/* The node's own clock, which started with the cluster's. */
static inline uint64_t cluster_node_us(const struct cluster *c, node_id id) {
    constexpr int PER_MILLE = 1000;
    const struct node_clocks *own = &c->clocks[id];
    if (own->slowness == 0) return c->clock_us + own->ahead_us;
    return c->clock_us * PER_MILLE / (uint64_t)(PER_MILLE + own->slowness) + own->ahead_us;
}

/* The distance from the node's own clock to its wall clock. */
static inline uint64_t cluster_wall_offset_us(const struct cluster *c, node_id id) {
    return WALL_CLOCK_EPOCH_US + (uint64_t)c->clocks[id].wall_ahead_us;
}

/* A stamp never decreases, and grows with each read, so it tells whether a packet was sent before a
 * read or after it. With leases its high bits also hold the time. No stamp is 0. */
constexpr int STAMP_SHIFT = 16;
static inline uint64_t cluster_stamp(const struct cluster *c) {
    return 1 + c->stamps.read_count + (c->config.lease_us > 0 ? c->clock_us << STAMP_SHIFT : 0);
}
static inline uint64_t stamp_us(uint64_t stamp) { return stamp >> STAMP_SHIFT; }

static inline void *cluster_node(const struct cluster *c, node_id id) {
    return c->memory + c->stride * id;
}
static inline const struct node_view *cluster_view(const struct cluster *c, node_id id) {
    return &c->processes[id].view;
}
/* The configuration that the node acts on. */
static inline struct node_members cluster_members(const struct cluster *c, node_id id) {
    struct node_members m;
    c->impl->members(cluster_node(c, id), &m);
    return m;
}
/* False: the state machine was durable by itself, and the node does not know yet that all of it is
 * committed: it cannot take a snapshot. */
static inline bool cluster_may_compact(const struct cluster *c, node_id id) {
    return c->processes[id].applied <= cluster_view(c, id)->commit ||
           node_facts(c->impl)->has_own_snapshots;
}
/* An index as the nodes count it, for texts and state machines. */
static inline uint64_t cluster_own_index(const struct cluster *c, uint64_t index) {
    return node_facts(c->impl)->index_origin + index;
}
/* The number of nodes, whose ids start at 1. */
static inline uint32_t cluster_count(const struct cluster *c) {
    return c->config.nodes + c->config.spares;
}
static inline node_set cluster_ids(const struct cluster *c) {
    return node_set_up_to(cluster_count(c));
}
/* The nodes that take part in elections: they are not gone, and have not lost entries. */
static inline node_set cluster_electors(const struct cluster *c) {
    node_set set = cluster_ids(c) & ~c->gone & ~c->wipe.behind;
    for (node_id id = 1; id <= cluster_count(c); id++)
        if (c->disks[id].is_recovering) set &= ~node_bit(id);
    return set;
}
/* True if the command may belong to a session, so that a node may drop it as a repeated or expired one. */
bool cluster_may_drop_command(const struct cluster *c, uint64_t command);
/* The highest commit index that agrees with the view of a live node. Without a known commit index, only
 * a command that it must apply, and has not, shows that an entry is uncommitted. */
uint64_t cluster_commit_bound(const struct cluster *c, node_id id);
/* True if the checks cannot see the writes of the nodes, and have only their reports and probes. */
static inline bool cluster_hides_writes(const struct cluster *c) { return c->level < LEVEL_NODE_H; }
/* What the views hold, which may be more than the checks use. */
static inline enum level cluster_reported_level(const struct cluster *c) {
    if (c->is_scripted && c->has_scripted_changes) return node_level(c->impl);
    return node_reported_level(c->impl, c->level);
}

/* The nodes that vote in the configuration: in a joint one, those of either half. */
static inline node_set members_voting(const struct node_members *m) {
    return m->voters | m->outgoing;
}

enum quorum { QUORUM_ELECTION, QUORUM_COMMIT };
/* A majority of these voters, unless a hosted node declares another size. */
static inline uint32_t cluster_quorum_size(const struct cluster *c, enum quorum kind,
                                           node_set voters) {
    const struct node_facts *f = node_facts(c->impl);
    uint32_t count = node_set_count(voters);
    uint32_t declared = (kind == QUORUM_COMMIT ? f->commit_quorum : f->election_quorum)[count];
    return declared != 0 ? declared : count / 2 + 1;
}
static inline bool cluster_is_quorum(const struct cluster *c, enum quorum kind,
                                     const struct node_members *m, node_set set) {
    uint32_t voters = node_set_count(m->voters & set);
    uint32_t outgoing = node_set_count(m->outgoing & set);
    return voters >= cluster_quorum_size(c, kind, m->voters) &&
           (m->outgoing == 0 || outgoing >= cluster_quorum_size(c, kind, m->outgoing));
}
/* True if the set can both elect a leader and commit entries. */
static inline bool cluster_is_working_quorum(const struct cluster *c, const struct node_members *m,
                                             node_set set) {
    if (c->hides_members) return m->voters != 0 && (m->voters & ~set) == 0;
    return cluster_is_quorum(c, QUORUM_ELECTION, m, set) &&
           cluster_is_quorum(c, QUORUM_COMMIT, m, set);
}

/* The voters of the first configuration. */
static inline node_set cluster_voters(const struct cluster *c) {
    return node_set_up_to(c->config.nodes);
}

#endif
