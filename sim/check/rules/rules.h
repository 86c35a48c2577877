/* rules.h - the rules of all checks, by file. Rules do not call each other: dispatch.c calls them in
 * order, and only if the nodes offer the facts that they need. "Step" means a step whose view is current,
 * once the shadows have followed it. */
#ifndef RULES_H
#define RULES_H

#include "check/rules/hosted/unseen.h"
#include "shadow_members.h"

/* ---- evidence/history_record.c: the events that violations cite (node_history.h) ---- */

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

/* ---- wire/check_wire.c: the rules for decoded messages ---- */

void check_wire_fact(struct checks *k, const struct observation *o); /* Any fact. */

/* ---- check_retention.c: log-retention (5.3) ---- */

void check_retention_step(struct checks *k, const struct observation *o);
/* False if the log is unchanged, and known to be synced. */
static inline bool check_retention_is_due(const struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    return !o->is_quiet || n->synced_index != n->memory.last;
}

/* ---- check_prevote.c: pre-vote (D 9.6) ---- */

void check_prevote_start(struct checks *k, node_id id);
/* Any step, even if its view is behind. */
void check_prevote_step(struct checks *k, const struct observation *o);
/* True if check_prevote_step() would do nothing, as in most steps. */
static inline bool check_prevote_is_routine(const struct checks *k, const struct observation *o) {
    const struct promise *received = o->step->received;
    if (received != NULL && received->type == PROMISE_PREVOTE) return false;
    if (!o->is_same_election || !unseen_has_view(k, o->node)) return false;
    if (o->after->role == NODE_LEADER) return o->after->transfer == 0;
    return o->is_quiet || (o->after->role == NODE_FOLLOWER && sees(k, SEES_EVERY_PREVOTE));
}
/* FACT_PREVOTE */
void check_prevote_grant(struct checks *k, const struct observation *o);

/* ---- stepped/check_grant.c: a granted pre-vote is followed by the vote (D 9.6) ---- */

/* FACT_PREVOTE */
void check_grant_note(struct checks *k, const struct observation *o);
/* Any step of a node that has a grant. */
void check_grant_step(struct checks *k, const struct observation *o);

/* ---- check_old_leader.c: requests of an earlier term (monotonic) ---- */

/* The node's log has changed. */
void check_old_leader_step(struct checks *k, const struct observation *o);

/* ---- check_vote.c: terms and votes in views (vote-once, monotonic, leader-completeness) ---- */

/* The term, the vote or the role has changed. Returns true if the node has cast a vote. */
bool check_vote_step(struct checks *k, const struct observation *o);
/* These two record the logs with which the node may ask for votes: when the term, the vote or the role
 * has changed, and after any step that is not quiet. */
void check_vote_candidacy(struct checks *k, const struct observation *o);
void check_vote_candidate_log(struct checks *k, const struct observation *o);
/* The node has cast a vote for another one. */
void check_vote_up_to_date(struct checks *k, const struct observation *o);

/* ---- check_recovered_vote.c: the same after the restart of a node that reports ---- */

/* The term, the vote or the role has changed. */
void check_recovered_vote_step(struct checks *k, const struct observation *o);
/* FACT_CRASH of an incarnation that has shown a view. */
void check_recovered_vote_crash(struct checks *k, const struct observation *o);
/* FACT_LEAVE */
void check_recovered_vote_grant(struct checks *k, const struct observation *o);
/* The node has won an election. */
void check_recovered_vote_victory(struct checks *k, const struct observation *o);

/* ---- check_election.c: election-safety (5.2) ---- */

/* The step has made the node a leader. */
void check_election_unique(struct checks *k, const struct observation *o);
/* It has won an election for that. */
void check_election_sent_votes(struct checks *k, const struct observation *o);
void check_election_durable_votes(struct checks *k, const struct observation *o);
/* Any step of a node that only names its leader. */
void check_election_named(struct checks *k, const struct observation *o);

/* ---- check_completeness.c: leader-completeness (5.4) ---- */

/* The step has made the node a leader. */
void check_completeness_leader(struct checks *k, const struct observation *o);
/* The step has advanced the commit index of a leader. */
void check_completeness_commit(struct checks *k, const struct observation *o);

/* ---- check_match.c: match-truth, next-above-match, and a match that never falls (5.3) ---- */

/* The node has become a leader: it knows nothing of its peers yet. */
void check_match_reset(struct checks *k, const struct observation *o);
/* A step of a leader. */
void check_match_step(struct checks *k, const struct observation *o);
/* Any step of a node that reports. */
void check_match_note_doubt(struct checks *k, const struct observation *o);
/* The durable log of the node was rewritten: what leaders know of it must still be true. */
void check_match_rewritten(struct checks *k, const struct observation *o);

/* ---- check_commit.c: commit-quorum (5.4.2), and commit indexes that agree with the chain ---- */

/* A commit index beyond the chain extends it. Returns true if that was a leader's commit. */
bool check_commit_step(struct checks *k, const struct observation *o);
/* After the chain was extended: the commit index of the node is a prefix of the chain. */
void check_commit_prefix(struct checks *k, const struct observation *o);
/* A regression test ends, perhaps at a commit that has not taken effect. */
void check_commit_unfinished(struct checks *k);

/* ---- check_applied_quorum.c: commit-quorum, for a leader whose view is behind ---- */

/* FACT_APPLY at such a node, where no state machine has applied the entry before. */
void check_applied_quorum(struct checks *k, const struct observation *o);

/* ---- check_durability.c: committed-durability (5.4.1) ---- */

/* The log in memory of one node has changed. */
void check_durability_memory(struct checks *k, const struct observation *o);
/* The durable log of one node has changed; its key was `before`. */
void check_durability_disk(struct checks *k, const struct observation *o, struct log_key before);
/* The chain has grown, or a node has lost entries. */
void check_durability_all(struct checks *k);
/* The same by probes, which also see the nodes that are down, and what a power loss would leave. */
void check_durability_probed(struct checks *k);

/* ---- check_change.c, check_config.c: configuration (6, D 4) ---- */

/* The step has changed the log. Call this after its commit: a leader that commits and appends a
 * configuration in one step does so in that order. */
void check_change_step(struct checks *k, const struct observation *o);
/* The node has started an election. */
void check_change_election(struct checks *k, const struct observation *o);
/* A step that is not quiet. */
void check_config_step(struct checks *k, const struct observation *o);
/* The node acts on the configuration that its log says. */
void check_config_compare(struct checks *k, const struct observation *o);

/* ---- stepped/check_disk.c: writes and what becomes durable (vote-once, monotonic, recovery) ---- */

/* How a write has changed the durable log. */
struct disk_change {
    struct log_key before; /* The key of the log before the write. */
    bool has_log;          /* The write holds entries or a snapshot. */
    bool is_rewrite;       /* It has replaced entries. */
    bool is_recovery;      /* The node votes again with this write. */
};

/* FACT_WRITE */
void check_disk_write(struct checks *k, const struct observation *o);
/* The oldest pending write becomes durable or, with FACT_GONE, is lost. REQUIRES: a write is pending. */
struct disk_change check_disk_durable(struct checks *k, const struct observation *o);
/* After a crash: the disk holds more than the shadow, whose oldest pending write may be it. */
bool check_disk_lags(const struct checks *k, const struct observation *o);
/* After a restart: the disk holds what the shadow holds, and the pending writes left are lost. */
void check_disk_recovered(struct checks *k, const struct observation *o);
/* FACT_CORRUPTION. REQUIRES: no write is pending. */
void check_disk_corrupted(struct checks *k, const struct observation *o);
void check_disk_compare(struct checks *k, const struct observation *o);

/* ---- check_promise.c: promise-durable, and one vote in the packets of a term (5.2) ---- */

/* FACT_LEAVE */
void check_promise_leave(struct checks *k, const struct observation *o);
/* The log of a node that reports has changed. */
void check_promise_replicated(struct checks *k, const struct observation *o);

/* ---- check_apply.c, stepped/check_entry.c: state-machine-safety (5.4.3) ---- */

/* FACT_APPLY. Each returns true if no state machine has applied the entry before. */
bool check_apply_command(struct checks *k, const struct observation *o);
bool check_entry_apply(struct checks *k, const struct observation *o);
/* The state machine of a node that reports has become `state`, which should be that of `index`. */
void check_apply_state(struct checks *k, const struct observation *o, uint64_t index,
                       uint64_t state);
/* Compares what nodes that report have applied or skipped with what is committed at those indexes. */
void check_apply_committed(struct checks *k);

/* ---- check_acknowledged.c, stepped/check_entry.c: acknowledged (8) ---- */

/* FACT_ANSWER, after check_outcomes_answer(). */
void check_acknowledged_answer(struct checks *k, const struct observation *o);
void check_entry_answer(struct checks *k, const struct observation *o);
/* A regression test ends, perhaps with an open acknowledgement. */
void check_acknowledged_unfinished(struct checks *k);

/* ---- check_rollback.c: snapshots that move a state machine back (state-machine-safety) ---- */

/* FACT_RESTORE, before the applied index of the shadow changes. */
void check_rollback_restore(struct checks *k, const struct observation *o);
/* Any step of a node that has a rollback. */
void check_rollback_step(struct checks *k, const struct observation *o);

/* ---- check_client.c: client-order, exactly-once (D 6.3) ---- */

/* The client of the commands that a scenario quotes without a session. */
enum { QUOTED_CLIENT = CONFIG_CLIENTS_MAX + 1 };

/* The step has delivered a proposal to a node that may forward it. */
void check_client_proposal(struct checks *k, const struct observation *o);
/* FACT_APPLY, where no state machine has applied the entry before. */
void check_client_apply(struct checks *k, const struct observation *o);

/* ---- check_outcomes.c: what clients see (acknowledged, linearizable-reads; 8, D 6.4) ---- */

/* The step has delivered a proposal. */
void check_outcomes_proposal(struct checks *k, const struct observation *o);
/* FACT_APPLY, where no state machine has applied the entry before. */
void check_outcomes_apply(struct checks *k, const struct observation *o);
/* FACT_KV */
void check_outcomes_store(struct checks *k, const struct observation *o);
/* FACT_ANSWER, FACT_REFUSE, FACT_READ and FACT_SERVE */
void check_outcomes_answer(struct checks *k, const struct observation *o);
void check_outcomes_refusal(struct checks *k, const struct observation *o);
void check_outcomes_read(struct checks *k, const struct observation *o);
void check_outcomes_serve(struct checks *k, const struct observation *o);
/* All acknowledged commands are due. */
void check_outcomes_conclude(struct checks *k);

/* ---- check_read.c: the grounds of a read (read-quorum, leader-lease; D 6.4) ---- */

/* FACT_READ */
void check_read_begin(struct checks *k, const struct observation *o);
/* FACT_SERVE */
void check_read_index(struct checks *k, const struct observation *o);
void check_read_serve(struct checks *k, const struct observation *o);

/* ---- check_lease.c: lease-promise (D 6.4.1), in a cluster with leases ---- */

/* FACT_PREVOTE */
void check_lease_prevote(struct checks *k, const struct observation *o);
/* FACT_LEAVE of a node of host.h. */
void check_lease_promise(struct checks *k, const struct observation *o);
/* A step that ends an event. */
void check_lease_step(struct checks *k, const struct observation *o);

/* ---- check_completion.c: read-completion (D 6.4) and request-completion ---- */

/* The liveness phase has ended. */
void check_completion_end(struct checks *k, const struct cluster *c);
/* FACT_READ */
void check_completion_begin(struct checks *k, const struct observation *o);
/* Any step. */
void check_completion_step(struct checks *k, const struct observation *o);
/* False if check_completion_step() would do nothing, as in most steps. */
static inline bool check_completion_is_due(const struct checks *k, const struct observation *o) {
    return k->nodes[o->node].read.awaited != 0 || o->step->effects->read_count != 0;
}

/* ---- check_contact.c: signs of life between a leader and its followers (5.2, D 6.2) ---- */

/* A step that ends an event. */
void check_contact_step(struct checks *k, const struct observation *o);

/* ---- check_step_down.c: check-quorum (D 6.2), and a removed leader (configuration, 6) ---- */

/* Any step of a leader, in a cluster in which some node has check-quorum. */
void check_step_down(struct checks *k, const struct observation *o);
/* A step that is not quiet. */
void check_step_down_removed(struct checks *k, const struct observation *o);
/* Any step of a node that has a handover. */
void check_step_down_handover(struct checks *k, const struct observation *o);

/* ---- check_catch_up.c, check_growth.c: the speed of replication (progress) ---- */

/* A node starts, and has lost what was sent to it. */
void check_catch_up_start(struct checks *k, node_id id);
/* Any step of a leader in the liveness phase. */
void check_catch_up_step(struct checks *k, const struct observation *o);
/* Any step of a node that reports its log, with the last index of that log. */
void check_growth_step(struct checks *k, const struct observation *o, uint64_t last);

/* ---- check_exit.c, check_leak.c: a node neither stops nor grows without a reason (panic) ---- */

void check_exit_step(struct checks *k, const struct observation *o);
void check_exit_wipe(struct checks *k, const struct observation *o);

void check_leak_step(struct checks *k, const struct observation *o);
void check_leak_apply(struct checks *k, const struct observation *o);
void check_leak_panic(struct checks *k, const struct observation *o);

/* ---- check_goal.c: stability, transfer (D 3.10) and progress, once faults have ended ---- */

void check_goal_step(struct checks *k, const struct observation *o);
/* False if check_goal_step() would do nothing, as in most steps. */
static inline bool check_goal_is_due(const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    return o->after->transfer != 0 || g->stage != GOAL_SETTLE || g->established.count != 0 ||
           g->reelections.count != 0;
}
/* The liveness phase did not reach its goal. `storm_events` is the exceeded limit of events per node,
 * or 0 if the time ran out. */
struct stall_report;
void check_goal_stalled(struct checks *k, const struct cluster *c,
                        const struct stall_report *stall);

/* ---- check_machine.c: the state machines keep up with the reference (sim/node/machine/replicas.h) ---- */

void check_machine_reset(struct checks *k, const struct cluster_config *config);
/* Lets the machines do what the fact says, and checks the results. REQUIRES: the run has machines, and
 * the fact is a start, a wipe, a restore, an application, a served read, or a step that is due. */
void check_machine_fact(struct checks *k, const struct observation *o);
/* True if the step has received a part of a snapshot, or has appended to the visible log of a leader. */
static inline bool check_machine_is_due(const struct checks *k, const struct observation *o) {
    const struct node_effects *e = o->step->effects;
    return e->save_chunk ||
           (e->save_from != 0 && o->after->role == NODE_LEADER && sees(k, SEES_LOG));
}

#endif
