/* observation.h - what a rule looks at: one fact of a step of the cluster.
 *
 * It has the same meaning for every node. The fields about a step are filled by a front end:
 * stepped_observe.c for a stepped node, hosted_observe.c for a hosted one. */
#ifndef OBSERVATION_H
#define OBSERVATION_H

#include "cluster/world/cluster.h"

/* An index that no log holds. */
#define INDEX_NONE UINT64_MAX

struct observation {
    const struct cluster *cluster;
    const struct step_record *step; /* The step record; nullptr in a comparison of all logs. */
    const struct fact *fact;        /* nullptr in a comparison of all logs. */
    const struct node_view *after;  /* The node as it is now. */
    node_id node;                   /* 0: the fact is about no node. */

    /* The rest describes a step. */
    const struct node_view *before;
    uint64_t changed_from; /* The first entry that has changed; 0: none. */
    /* The oldest configuration by which the node may have decided in this step is the one at this
     * index; INDEX_NONE: it has used only the one that is in force now. */
    uint64_t previous_config_index;
    uint64_t applied_config_index; /* Its election_config_index (shadow.h) before the step. */
    /* Nothing that rules look at has changed, except perhaps what a leader knows of a peer. Most steps
     * are quiet. */
    bool is_quiet;
    bool is_same_election;        /* The term, the vote and the role are unchanged. */
    bool is_first_of_incarnation; /* The step shows what the node has recovered. */
    bool is_first_of_run;         /* It shows what the node was created with. */
    bool has_compacted_commit;    /* Its snapshot covers a commit that no view has shown. */
};

static inline const void *observed_node(const struct observation *o) {
    return cluster_node(o->cluster, o->node);
}
static inline struct node_entry observed_entry(const struct observation *o, uint64_t index) {
    return o->cluster->impl->entry(observed_node(o), index);
}
/* Sets is_same_election and is_quiet, from the views and `changed_from`. */
static inline void observation_compare_views(struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    o->is_same_election =
        before->term == after->term && before->vote == after->vote && before->role == after->role;
    o->is_quiet = o->is_same_election && o->changed_from == 0 && before->commit == after->commit &&
                  before->last == after->last && before->snapshot.index == after->snapshot.index;
}
/* True if the view shows a vote that the one before did not. */
static inline bool observed_new_vote(const struct observation *o) {
    return o->after->vote != 0 &&
           (o->after->vote != o->before->vote || o->after->term != o->before->term);
}
static inline bool observed_new_log(const struct observation *o) {
    return o->changed_from != 0 || o->after->snapshot.index != o->before->snapshot.index;
}

/* True if the node was the leader of one term both before the step and after it. */
static inline bool observed_same_leader(const struct observation *o) {
    return o->before->role == NODE_LEADER && o->after->role == NODE_LEADER &&
           o->before->term == o->after->term;
}
/* The term in which the step has committed. A leader may step down in that step, and a node that
 * reports may be elected in it. */
static inline uint64_t observed_commit_term(const struct observation *o) {
    return o->after->role == NODE_LEADER ? o->after->term : o->before->term;
}

#endif
