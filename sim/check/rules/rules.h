/* rules.h - the rules of all checks. Rules do not call each other: dispatch.c calls them in order, and only if the
 * nodes offer the facts that they need. Most have a RULE row, which declares them. */
#ifndef RULES_H
#define RULES_H

#include "check/rules/hosted/unseen.h"
#include "shadow_members.h"

/* When a rule runs, in the order within a fact. A node's view is its state as the checks see it. */
enum occasion {
    ON_PROPOSAL, /* A step has delivered a proposal. The shadows have not followed it yet. */
    ON_STEP,     /* The shadows have followed a step. */

    /* From level 1, a step or a start has a view. */
    ON_ANY_VIEW,     /* It may be behind. On all further occasions of this group, it is current. */
    ON_NEW_STANDING, /* The term, the vote or the role has changed. */
    ON_VOTE,         /* The node has cast a vote. */
    ON_ELECTION,     /* It has started an election. */
    ON_LEADERSHIP,   /* It has become a leader, but is not recorded as one yet. */
    ON_VICTORY,      /* It must have won an election for that. */
    ON_NEW_LEADER,   /* It is recorded as the leader of its term. */
    ON_VIEW,
    ON_LOG,           /* The logs are known, and the view is not quiet (observation.h). */
    ON_LEADER_COMMIT, /* It has advanced the commit index of a leader. */
    ON_COMMITTED_LOG, /* Like ON_LOG, but the committed chain has followed the view. */
    ON_LEADER_VIEW,   /* The node leads. Its new entries have been checked. */

    /* A step ends, even if its view is behind. The rules that measure time or follow packets run here. */
    ON_EVENT,
    ON_LEADER_EVENT,

    /* The other facts of step_record.h. */
    ON_START,
    ON_CRASH,
    ON_WIPE,
    ON_PANIC,
    ON_WRITE,
    ON_REWRITE, /* A write that replaces entries has become durable. */
    ON_PROMISE, /* A packet with a vote or an acknowledgement leaves, at level 3. */
    ON_PREVOTE, /* The same for a pre-vote. */
    ON_RESTORE, /* The applied index of the shadow has not followed the snapshot yet. */
    ON_APPLY,
    ON_FIRST_APPLY, /* No state machine has applied the entry before. */
    ON_ANSWER,
    ON_REFUSAL,
    ON_READ,
    ON_SERVE,
    ON_OPERATION /* A store has replied. */
};

#define RULE(occasion, function, condition)                                                        \
    void function(struct checks *k, const struct observation *o);
#include "check/properties/properties.def"

/* ---- conditions of rows, which keep most steps from calling a rule ---- */

/* False if the log is unchanged, and known to be synced. */
static inline bool check_retention_is_due(const struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    return !o->is_quiet || n->synced_index != n->memory.last;
}

/* True if check_prevote_step() would do nothing, as in most steps. */
static inline bool check_prevote_is_routine(const struct checks *k, const struct observation *o) {
    const struct promise *received = o->step->received;
    if (received != nullptr && received->type == PROMISE_PREVOTE) return false;
    if (!o->is_same_election || !unseen_has_view(k, o->node)) return false;
    if (o->after->role == NODE_LEADER) return o->after->transfer == 0;
    return o->is_quiet || (o->after->role == NODE_FOLLOWER && sees(k, SEES_EVERY_PREVOTE));
}

/* False if check_completion_step() would do nothing, as in most steps. */
static inline bool check_completion_is_due(const struct checks *k, const struct observation *o) {
    return k->nodes[o->node].read.awaited != 0 || o->step->effects->read_count != 0;
}

/* False if check_goal_step() would do nothing, as in most steps. */
static inline bool check_goal_is_due(const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    return o->after->transfer != 0 || g->stage != GOAL_SETTLE || g->established.count != 0 ||
           g->reelections.count != 0;
}

/* True if the step has received a part of a snapshot, or has appended to the visible log of a leader. */
static inline bool check_machine_is_due(const struct checks *k, const struct observation *o) {
    const struct node_effects *e = o->step->effects;
    return e->save_chunk ||
           (e->save_from != 0 && o->after->role == NODE_LEADER && sees(k, SEES_LOG));
}

/* ---- history_record.c: the events that violations cite (node_history.h) ---- */

/* A step of a node that has been asked for a leadership transfer. */
void history_record_transfer(struct checks *k, const struct observation *o);
/* Any step. */
static inline void history_record_step(struct checks *k, const struct observation *o) {
    struct node_history *h = &k->nodes[o->node].history;
    const struct step_record *s = o->step;
    if (!sees(k, SEES_EVERY_STEP) && s->cause.step != 0 && s->cause.event != NODE_SAVED)
        h->input = s->cause;
    if (s->source != 0) {
        h->heard |= node_bit(s->source);
        h->packets[s->source] = (struct history_packet){k->found.step, o->cluster->clock_us,
                                                        s->sent_step, s->echo_step};
    } else if (s->event == NODE_TRANSFER) {
        h->transfer_step = k->found.step;
    }
    if (h->transfer_step != 0) history_record_transfer(k, o);
}
/* The term, the vote or the role has changed within an incarnation. */
void history_record_change(struct checks *k, const struct observation *o, bool has_cast_vote);
/* The first view of an incarnation. */
void history_record_start(struct checks *k, const struct observation *o);
/* FACT_CRASH or FACT_WIPE */
void history_record_loss(struct checks *k, const struct observation *o);
/* FACT_LEAVE of a vote, before check_promise_leave() has seen it. */
void history_record_vote(struct checks *k, const struct observation *o);
/* FACT_PREVOTE */
void history_record_prevote(struct checks *k, const struct observation *o);

/* ---- rules that are called by name, because they have a result or other arguments ---- */

void check_wire_fact(struct checks *k, const struct observation *o);

/* The term, the vote or the role has changed. Returns true if the node has cast a vote. */
bool check_vote_step(struct checks *k, const struct observation *o);

/* A commit index beyond the chain extends it. Returns true if that was a leader's commit. */
bool check_commit_step(struct checks *k, const struct observation *o);
/* After the chain was extended: the commit index of the node is a prefix of the chain. */
void check_commit_prefix(struct checks *k, const struct observation *o);
/* A regression test ends, perhaps at a commit that has not taken effect. */
void check_commit_unfinished(struct checks *k);

/* The durable log of one node has changed; its key was `before`. */
void check_durability_disk(struct checks *k, const struct observation *o, struct log_key before);
/* The chain has grown, or a node has lost entries. */
void check_durability_all(struct checks *k);
/* The same by probes, which also see the nodes that are down, and what a power loss would leave. */
void check_durability_probed(struct checks *k);

/* The node acts on the configuration that its log says. */
void check_config_compare(struct checks *k, const struct observation *o);

/* How a write has changed the durable log. */
struct disk_change {
    struct log_key before; /* The key of the log before the write. */
    bool has_log;          /* The write holds entries or a snapshot. */
    bool is_rewrite;       /* It has replaced entries. */
    bool is_recovery;      /* The node votes again with this write. */
};

/* The oldest pending write becomes durable or, with FACT_GONE, is lost. REQUIRES: a write is pending. */
struct disk_change check_disk_durable(struct checks *k, const struct observation *o);
/* After a crash: the disk holds more than the shadow, whose oldest pending write may be it. */
bool check_disk_lags(const struct checks *k, const struct observation *o);
/* After a restart: the disk holds what the shadow holds, and the pending writes left are lost. */
void check_disk_recovered(struct checks *k, const struct observation *o);
/* FACT_CORRUPTION. REQUIRES: no write is pending. */
void check_disk_corrupted(struct checks *k, const struct observation *o);
void check_disk_compare(struct checks *k, const struct observation *o);

/* FACT_APPLY. Each returns true if no state machine has applied the entry before. */
bool check_apply_command(struct checks *k, const struct observation *o);
bool check_entry_apply(struct checks *k, const struct observation *o);
/* The state machine of a node that reports has become `state`, which should be that of `index`. */
void check_apply_state(struct checks *k, const struct observation *o, uint64_t index,
                       uint64_t state);
/* Compares what nodes that report have applied or skipped with what is committed at those indexes. */
void check_apply_committed(struct checks *k);

/* The client of the commands that a scenario quotes without a session. */
constexpr int QUOTED_CLIENT = CONFIG_CLIENTS_MAX + 1;
/* A regression test ends, perhaps with an open acknowledgement. */
void check_acknowledged_unfinished(struct checks *k);
/* All acknowledged commands are due. */
void check_outcomes_conclude(struct checks *k);

/* The log of the node has that last index, which its view cannot hold. */
void check_growth_to(struct checks *k, const struct observation *o, uint64_t last);
/* The liveness phase has ended. */
void check_goal_replies(struct checks *k, const struct cluster *c);
/* The liveness phase did not reach its goal. */
struct stall_report;
void check_goal_stalled(struct checks *k, const struct cluster *c,
                        const struct stall_report *stall);

void check_machine_reset(struct checks *k, const struct cluster_config *config);
/* Lets the machines do what the fact says, and checks the results. REQUIRES: the run has machines, and
 * the fact is a start, a wipe, a restore, an application, a served read, or a step that is due. */
void check_machine_fact(struct checks *k, const struct observation *o);

#endif
