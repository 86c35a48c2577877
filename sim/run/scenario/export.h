/* export.h - records a run as a scenario in mode manual: every action becomes a statement, and the
 * end of the run becomes expectations. Played, it leads all nodes to the same state, without the
 * seed and on another build, too. */
#ifndef EXPORT_H
#define EXPORT_H

#include "client_history.h"
#include "run/scenario/liveness/liveness_script.h"
#include "scenario.h"

struct recorder {
    struct observer observer; /* First: the observer is the recorder. */
    struct scenario *scenario;
    struct cluster_config config;
    bool needs_times;     /* A clock matters: for leases and stickiness, for a hung disk, and maybe
                           * for any node from a library, which may read it as it likes. */
    size_t liveness_from; /* The statement with which the liveness phase began; 0: it did not. */
    size_t stage_from;    /* The first statement after the live quorum last settled; 0: none. */
    bool keeps_liveness;  /* Set by the caller: a run that misses a goal keeps the actions of its
                           * liveness phase, and another liveness phase follows. */
    /* Set by the caller: a run that has reached the liveness phase repeats it exactly (pending.h). */
    bool is_exact;
    uint64_t liveness_us; /* The time at which that phase began. */
    /* Set by the caller: a final crash that follows a step of its node is moved into that step. */
    bool crashes_within_step;
    size_t step_statement;           /* That of the last step. */
    struct client_history history;   /* Records which operation has opened a session. */
    struct liveness_script liveness; /* The choices about the liveness phase. */
};

/* Begins with the head. The recorder then observes the cluster, from its reset on. `title` and
 * `node` are copied. */
void recorder_begin(struct recorder *r, struct scenario *out, const char *title, const char *node,
                    const struct cluster_config *config);
/* For the recording of a scenario: copies what the head says of single nodes and their disks. */
void recorder_copy_head(const struct scenario *from, struct scenario *to);
/* Adds what the run ended in: the violation, if there is one, or the state of every node. `check`
 * is that of enum check_id, or -1. */
void recorder_end(struct recorder *r, const struct cluster *c, int check);
/* The same for a run in which a node has died: its last action led to that. */
void recorder_end_by_death(struct recorder *r, const struct cluster *c);
/* True if the cluster's last event was a step in or after which its node has crashed. */
bool recorder_ends_in_crash(const struct cluster *c);

#endif
