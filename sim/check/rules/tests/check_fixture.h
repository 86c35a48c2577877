/* check_fixture.h - scripted nodes (scripted_node.h) in a real cluster with real disks, watched by
 * the checks: forged wrong states, and the legal ones next to them.
 *
 *     elects(w, 1, 1, nodes(1, 2));     // each verb is one event of the cluster, or a few
 *     appends(w, 1, 1, 1);
 *     scripts[1].view.commit = 7;    // or: write what you like ...
 *     steps(w, 1);                      // ... and show it
 */
#ifndef CHECK_FIXTURE_H
#define CHECK_FIXTURE_H

#include "check/rules/check.h"
#include "cluster/world/tests/scripted_node.h"

struct world {
    struct choices choices; /* The first member: the source finds the world through it. */
    uint32_t answers[CHOICE_LABEL_COUNT];
    uint32_t spares; /* Nodes besides the members of the first configuration. */
    struct cluster *cluster;
    struct checks *checks;
    bool is_over;     /* A check has fired: as in a run, nothing happens any more. */
    uint32_t ignored; /* Events that should have happened after that. */
};

void world_open(struct world *w);
void world_close(struct world *w);
/* Begins a run of `node_count` scripted nodes, watched by the checks in `enabled`. */
void world_reset(struct world *w, uint32_t node_count, check_set enabled);
static inline node_set nodes(node_id a, node_id b) { return node_bit(a) | node_bit(b); }

/* ---- What the next step of a node will declare. ---- */

void saves_vote(struct world *w, node_id id, uint64_t term, node_id vote);
/* The entry at `index`, which ends the log. An index and a term always mean the same command. */
void saves_entry(struct world *w, node_id id, uint64_t index, uint64_t term);
void saves_command(struct world *w, node_id id, uint64_t index, struct node_entry entry);
/* The entry at `index` holds that configuration, and ends the log. */
void saves_members(struct world *w, node_id id, uint64_t index, uint64_t term,
                   struct node_members members);
/* The log ends at `last`. */
void truncates(struct world *w, node_id id, uint64_t last);
/* A packet that leaves when the write `after` is durable. */
void promises(struct world *w, node_id id, struct promise promise, uint64_t after);
void promises_vote(struct world *w, node_id id, node_id candidate, uint64_t term, uint64_t after);
void promises_prevote(struct world *w, node_id id, node_id candidate, uint64_t term);
void promises_append(struct world *w, node_id id, uint64_t index, uint64_t term, uint64_t after);

/* The node receives all chunks of the snapshot of `source`, and installs it. */
void receives_snapshot(struct world *w, node_id id, node_id source);
/* The node serves that read. */
void serves(struct world *w, node_id id, uint64_t handle);

/* ---- What happens: events of the cluster. ---- */

void steps(struct world *w, node_id id);
/* A step on a packet of that peer. */
void hears(struct world *w, node_id id, node_id peer);
/* A step on a packet of that peer that makes that promise. */
void hears_promise(struct world *w, node_id id, node_id peer, struct promise promise);
/* A step on a packet that the peer has sent as leader of that term. */
void hears_leader(struct world *w, node_id id, node_id peer, uint64_t term);
/* A step on the answer of the peer to a packet that the node has sent as leader of that term. */
void hears_answer(struct world *w, node_id id, node_id peer, uint64_t term);
/* All its pending writes become durable; or all but the last `left` of them. */
void syncs(struct world *w, node_id id);
void syncs_but(struct world *w, node_id id, uint32_t left);
/* The first `kept` of its pending writes survive. */
void crashes(struct world *w, node_id id, uint32_t kept);
/* The node crashes, and its disk is emptied. */
void wipes(struct world *w, node_id id);
/* The node crashes, its pending writes survive, and its disk loses the last `count` entries. */
void loses(struct world *w, node_id id, uint32_t count);
/* The node crashes in its next step, before that effect, counted from 1. */
void crashes_before(struct world *w, node_id id, uint32_t effect);
void restarts(struct world *w, node_id id);
/* The cluster performs the action, which must be possible, without advancing its clock. */
void performs(struct world *w, struct action action);
/* A client begins a read; the fact is about no node. */
void begins_read(struct world *w, uint64_t handle);

/* ---- Whole transitions of Raft, all legal in themselves. ---- */

/* The node advances to that term as a follower that has not voted; durable. */
void follows(struct world *w, node_id id, uint64_t term);
/* The node votes, writes the vote, and sends it to the candidate once it is durable. */
void votes(struct world *w, node_id id, node_id candidate, uint64_t term);
void leads(struct world *w, node_id id, uint64_t term);
/* The voters vote for the node, durably, and it leads. */
void elects(struct world *w, node_id id, uint64_t term, node_set voters);
/* The entry becomes the last one of its log; pending. */
void appends(struct world *w, node_id id, uint64_t index, uint64_t term);
/* The entry becomes the last one of its log, and holds that configuration; pending. */
void reconfigures(struct world *w, node_id id, uint64_t index, uint64_t term,
                  struct node_members members);
/* As appends(), but durable, and no leader is informed. */
void stores(struct world *w, node_id id, uint64_t index, uint64_t term);
/* The entry is appended on each target; durable. */
void replicates(struct world *w, node_set targets, uint64_t index, uint64_t term);
void replicates_members(struct world *w, node_set targets, uint64_t index, uint64_t term,
                        struct node_members members);
/* The node appends the entry that `source` has at `index`; durable. */
void copies(struct world *w, node_id id, node_id source, uint64_t index);
/* A leader receives an acknowledgement of the log of a peer. */
void learns(struct world *w, node_id id, node_id peer, uint64_t match);
/* The node commits and applies all entries up to `index`. */
void commits(struct world *w, node_id id, uint64_t index);
/* The node commits and applies all entries up to `index`, and answers the clients. */
void answers(struct world *w, node_id id, uint64_t index);
/* The node compacts to the given snapshot; pending. The image follows from its log, or was
 * received. */
void takes_snapshot(struct world *w, node_id id, struct node_snapshot snapshot);
/* The node takes a snapshot of all that it has applied; pending. */
void compacts(struct world *w, node_id id);
/* The snapshot of `source` replaces the log of the node; pending. */
void installs(struct world *w, node_id id, node_id source);

#endif
