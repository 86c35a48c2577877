/* sequence.h - conditions that should come one after the other in some runs, as in the scenarios of
 * figure 8 or of a stale read. A counter of coverage_point.h shows only that each of them came.
 *
 * They are recognized by an observer of the cluster. A campaign attaches it only when it is asked
 * to, since other runs are to cost nothing more. */
#ifndef SEQUENCE_H
#define SEQUENCE_H

#include "cluster/world/cluster.h"

constexpr int SEQUENCE_COUNT = 5;
constexpr int SEQUENCE_LENGTH_MAX = 4;

/* The nodes and the entry that the conditions so far were about. */
struct sequence_binding {
    node_id first, second;
    uint64_t term, index;
    uint64_t office;  /* The term in which `first` leads. */
    node_set holders; /* The nodes that had the entry. */
};

/* The effects of an action. */
struct sequence_step {
    const struct cluster *cluster;
    const struct action *action;
    const struct packet *packet;            /* nullptr: the action is about no packet. */
    node_id node;                           /* The node that took a step; 0: none did. */
    const struct node_view *before, *after; /* That node. */
};

struct sequence {
    const char *name;
    /* The conditions can no longer follow each other. */
    bool (*is_lost)(const struct sequence_binding *, const struct cluster *);
    struct {
        const char *text; /* nullptr: the sequence has no such condition. */
        bool (*comes)(struct sequence_binding *, const struct sequence_step *);
    } conditions[SEQUENCE_LENGTH_MAX];
};
extern const struct sequence sequence_table[SEQUENCE_COUNT];

uint32_t sequence_length(const struct sequence *sequence);

/* The observer of one run at a time. */
struct sequence_watch {
    struct observer observer;             /* First: the observer is the watch. */
    uint64_t completions[SEQUENCE_COUNT]; /* How often the sequence came to its end in this run. */
    uint64_t most[SEQUENCE_COUNT];        /* The most conditions of it that have come. */
    uint32_t reached[SEQUENCE_COUNT];
    struct sequence_binding bindings[SEQUENCE_COUNT];
};
void sequence_watch_begin(struct sequence_watch *w);

#endif
