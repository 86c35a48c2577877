/* wire_knowledge.h - what has arrived at each node, and what it has promised. All rules share this. */
#ifndef WIRE_KNOWLEDGE_H
#define WIRE_KNOWLEDGE_H

#include "wire_state.h"

/* The first arrival of something at a node, and the state of that node then. */
struct arrival {
    wire_id message; /* 0: it has not arrived. */
    uint64_t step, syncs_begun;
    wire_id term_promise;
    struct held_entry held; /* Only pre-votes and appends have it. */
    wire_id best; /* Of the requests of a candidate, the one with the most up-to-date log. */
    bool is_acknowledged; /* The node has acknowledged this entry, and all before it. */
};

/* The subject is an index, or the candidate of a request. An append has the index of its previous entry. */
enum arrival_type { ARRIVED_PRE_VOTE, ARRIVED_VOTE, ARRIVED_APPEND, ARRIVED_ENTRY };
struct arrival_name {
    node_id node;
    enum arrival_type type;
    uint64_t term, subject;
};
/* Returns a record of zeros if nothing of that name has arrived. It is valid until the next call. */
struct arrival *wire_arrival(struct wire_checker *w, struct arrival_name name);
/* Fills a record of zeros for a message that arrives now. */
void wire_note_arrival(const struct wire_checker *w, struct arrival *a, wire_id id);
void wire_note_snapshot(struct wire_checker *w, wire_id id);
/* Returns the first arrival of a snapshot that includes the index, or nullptr. */
const struct arrival *wire_snapshot_arrival(const struct wire_checker *w, node_id node,
                                            uint64_t index);
/* True if the node has synced since the arrival. Any sync will do, because raftsim cannot know where the node keeps its
 * state. But one that has saved only names, like a power loss, is no evidence, and so leaves the case uncounted. */
static inline bool wire_judge_sync(struct wire_checker *w, node_id node, const struct arrival *a,
                                   enum case_id id) {
    const bool has_synced = w->nodes[node].last_synced > a->syncs_begun;
    if (!has_synced || w->nodes[node].last_data_sync > a->syncs_begun) findings_count(w->found, id);
    return has_synced;
}

/* The part of one node in the election of one term. */
struct ballot {
    node_id choice;  /* The node that has its vote; 0: none is known to. */
    wire_id vote;    /* The message that has shown it. */
    wire_id request; /* Its own request with the most up-to-date log. */
    node_set askers; /* The candidates whose requests have reached it. */
    node_set grants; /* The votes that have reached it. */
};
/* The result is valid until the next call. */
struct ballot *wire_ballot(struct wire_checker *w, node_id node, uint64_t term);

/* Returns the last promise that the node has made about its log in a term below `term`. */
struct held_entry wire_promised(const struct wire_checker *w, node_id node, uint64_t term);
/* Returns the part of that promise which no later leader can have made the node delete. */
struct log_key wire_still_held(const struct wire_checker *w, node_id node, struct held_entry held);

static inline struct log_key wire_key(const struct wire_message *m) {
    return (struct log_key){m->index_term, m->index};
}
static inline uint32_t wire_majority(const struct wire_checker *w) {
    return w->least_voters / 2 + 1;
}

static inline void wire_note_total(struct wire_checker *w, enum decoded_total total,
                                   uint64_t index) {
    uint64_t *highest = &w->found->cases.decoded[total];
    if (index > *highest) *highest = index;
}

/* These add evidence to the preceding check_fail(). They leave out a message whose id is 0. */
void wire_cite(struct wire_checker *w, wire_id id);
void wire_cite_arrival(struct wire_checker *w, const struct arrival *a);
/* Cites the node's last crash, if that has followed the message. */
void wire_cite_crash(struct wire_checker *w, node_id node, wire_id since);
/* Says so if the decoder has never found a message of that kind, since that may be its own fault. */
void wire_cite_absence(struct wire_checker *w, enum wire_kind kind, const char *noun);

#endif
