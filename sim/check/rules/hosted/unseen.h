/* unseen.h - bounds what a node of host.h may have done that its reported state does not show.
 *
 * The checks see the state of such a node through its view, which is the status that it reported at
 * the end of an event. The view is behind while the node is blocked in an event or defers its
 * status, and the status of that event is lost if the node crashes first. Meanwhile its packets
 * leave, and other nodes act on them. A rule that blamed them would report a false positive, so in
 * doubt these functions answer in favour of the nodes. A node of node.h declares all its effects,
 * and does nothing unseen.
 *
 * A blocked node has already reported the status with which its event will end (`struct
 * held_status`), and that bounds what it has done. A node that defers its status gives no such
 * bound. It is assumed to have done anything that a leader could, but only in the terms that it may
 * have led meanwhile. Merely declaring HOST_DEFERRED_STATUS excuses nothing. */
#ifndef UNSEEN_H
#define UNSEEN_H

#include "check/rules/leaders.h"

/* ---- the front end and crashes ---- */

/* Called for each step or start of a node of host.h, before any rule sees it. */
void unseen_follow_step(struct checks *k, const struct observation *o);
/* Called when the view shows a new term, vote or role. */
void unseen_follow_election(struct checks *k, const struct observation *o);
/* Called for FACT_CRASH. */
void unseen_follow_crash(struct checks *k, const struct observation *o);

/* ---- views ---- */

/* True if the node is up, and both its view and the checks' copy of its log (shadow.h) show the end
 * of its last step. */
static inline bool unseen_has_view(const struct checks *k, node_id id) {
    return k->nodes[id].unseen.is_current;
}
/* True if the node is up, and its packets may be ahead of its view. A node that crashes later in
 * the same step still counts as up. */
static inline bool unseen_is_behind(const struct checks *k, node_id id) {
    return k->cluster->processes[id].is_behind && !k->nodes[id].unseen.is_down;
}
/* True if the node's view was behind at the end of its last step, even if it is down now. */
static inline bool unseen_lacks_view(const struct checks *k, node_id id) {
    return k->cluster->processes[id].is_behind;
}
/* True if the node has deferred its status since its last view, even if it is down now. */
static inline bool unseen_is_deferring(const struct checks *k, node_id id) {
    return k->nodes[id].unseen.is_deferring;
}
/* True if the node was deferring before its last step or after it. The difference between the views
 * before and after that step may then stem from any number of events. */
static inline bool unseen_spans_events(const struct checks *k, node_id id) {
    return k->nodes[id].unseen.spans_events;
}

/* True if the view of some node is behind, or was lost in a crash. */
bool unseen_has_hidden_view(const struct checks *k);

/* ---- elections ---- */

/* True if the node may have sent packets of that term from a state that no view shows. */
static inline bool unseen_may_have_acted(const struct checks *k, node_id id, uint64_t term) {
    return unseen_is_behind(k, id) || k->nodes[id].unseen.interrupted_term >= term;
}
/* True if the node has started an election in that term or a later one, or may have before a crash. */
static inline bool unseen_may_have_stood(const struct checks *k, node_id id, uint64_t term) {
    return k->nodes[id].unseen.stood_term >= term;
}
/* The nodes that have voted for the candidate, or may have. */
node_set unseen_may_have_voted(const struct checks *k, node_id candidate, uint64_t term);
/* True if the vote is exempt from that rule, because the candidate has won the term, or may have won it
 * without this vote. */
bool unseen_excuses_vote(const struct checks *k, enum message_id message, node_id voter,
                         node_id candidate, uint64_t term);

/* ---- leaders ---- */

/* True if the node is a leader at this moment, or may be one. */
static inline bool unseen_may_lead(const struct checks *k, node_id id) {
    const struct process *p = &k->cluster->processes[id];
    if (p->view.role == NODE_LEADER) return true;
    return p->is_behind && (!p->held.is_known || p->held.role == NODE_LEADER);
}
/* True if the node is up, and is known to lead that term at this moment. */
bool unseen_still_leads(const struct checks *k, node_id id, uint64_t term);
/* The nodes that a blocked leader may have asked to succeed it. */
node_set unseen_successors(const struct checks *k, node_id id);
/* True if a leader of that term may have transferred leadership while it deferred its status, or as it
 * halted. No leader transfers to itself, so the target, if it is not 0, cannot excuse its own election. */
bool unseen_may_have_transferred(const struct checks *k, uint64_t term, node_id target);

/* True if the node is a follower, and has replied to a packet of the leader of its term. A leader that
 * defers its status may have sent that packet after stepping down. */
static inline bool unseen_is_reply_to_leader(const struct checks *k, const struct observation *o) {
    const struct cause *cause = &o->step->cause;
    const struct node_view *v = o->after;
    if (!cause->has_reply || v->role != NODE_FOLLOWER || v->term == 0 || cause->led_term != v->term)
        return false;
    uint64_t deferred_step = k->nodes[cause->source].unseen.deferred_step;
    return deferred_step == 0 || deferred_step < cause->sent_step ||
           unseen_still_leads(k, cause->source, v->term);
}

/* True if a packet of a leader may be a request for votes that left late. If the requests are not
 * marked as promises, this is so for each packet that has left with the victory. */
static inline bool unseen_may_be_vote_request(const struct checks *k, const struct cause *cause) {
    if (sees(k, SEES_PLAIN_REPLIES)) return false;
    const struct leader_record *r = leader_of(k, cause->led_term);
    return cause->has_promise ||
           (r != nullptr && r->has_unmarked_requests && cause->sent_step <= r->step);
}

/* True if what looks like a reply may be a request. Packets are opaque, and a node that learns a term
 * from the leader's refusal may ask for pre-votes again at once. */
static inline bool unseen_reply_may_be_request(const struct checks *k,
                                               const struct observation *o) {
    return !sees(k, SEES_PLAIN_REPLIES) && o->after->term != o->before->term;
}

/* ---- commits ---- */

/* A leader has committed before its own sync, so another node may be the first to act on that. */
void unseen_note_early_commit(struct checks *k, uint64_t index, uint64_t term);
/* True if a node may have committed `index` while it deferred its status. The index is beyond the
 * entries that are known to be committed (the chain). */
bool unseen_may_have_deferred_commit(const struct checks *k, const struct observation *o,
                                     uint64_t index);
/* Like the function above, but also true if the nodes need not report their commit indexes
 * (HOST_UNKNOWN_COMMIT). */
static inline bool unseen_may_hide_commit(const struct checks *k, const struct observation *o,
                                          uint64_t index) {
    return !sees(k, SEES_COMMIT) || unseen_may_have_deferred_commit(k, o, index);
}
/* True if `index` may be committed although no leader's view has shown that. `term` is then the
 * term of that commit. This is only an upper bound: the caller must still verify that the entry is
 * committed. REQUIRES: the logs are known. */
bool unseen_may_have_committed(const struct checks *k, const struct observation *o, uint64_t index,
                               uint64_t *term);
/* True if the view shows the entries with which the cluster was created, before any election. */
static inline bool unseen_is_creation(const struct checks *k, const struct observation *o) {
    return o->is_first_of_run && k->term_max == 0;
}
/* True if the node must have advanced its commit index by its own decision, because it cannot have
 * learned of the commit from another node. REQUIRES: the view shows a commit that is new to the
 * cluster, and the previous view does not show the node as the leader of this term. */
bool unseen_is_own_commit(const struct checks *k, const struct observation *o);

#endif
