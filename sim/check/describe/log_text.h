/* log_text.h - the logs of nodes in words. Below level 2, what a node has applied stands for its log.
 *
 * A node that is down is shown as it would start from its disk. */
#ifndef LOG_TEXT_H
#define LOG_TEXT_H

#include "apply_history.h"
#include "performed_text.h"

/* Adds the terms of the entries above the snapshot, as scenarios have them: " 1/1..1/3 2/4". Only the
 * last `runs` entries or ranges; 0: all. `origin` is added to each index. */
void log_text_terms(const struct cluster *c, node_id id, uint32_t runs, uint64_t origin,
                    struct text *out);
/* Adds "n2 holds 1/1..1/3 2/4". Only the end of a long log is shown, so that there is room for the entry that differs. */
void log_text_held(const struct cluster *c, node_id id, struct text *out);

/* Adds what the entry holds: the name of its command, a configuration, "session" or "no-op". */
void log_text_content(const struct operation_names *names, const struct node_entry *e,
                      struct text *out);

/* The sources of the texts below. All are borrowed. */
struct log_source {
    const struct cluster *cluster;
    const struct apply_history *history;
    const struct operation_names *names;
};

/* Adds one line without an end, whose length does not grow with the log:
 *
 *     n2 log: snapshot 1/3, 1/4..1/20, 1/21 "x=5", 2/22 no-op; commit 21
 *     n2 applied: ..., 21 "x=5", 23 "x=6" */
constexpr int LOG_TEXT_LINE_SIZE = 512;
void log_text_line(const struct log_source *s, node_id id, struct text *out);

/* Adds whole lines with the logs of the nodes side by side, around the index. For the index 0, that is
 * where they first differ, or else where the node that is furthest behind has stopped.
 *
 *     index  7         8         9         10
 *     n2     t1 "x=6"  t1 "x=7"  t2 no-op  t3 no-op  | leader in term 3, commit 10, applied 10
 *     n3     t1 "x=6"  t1 "x=7"  t1 "x=8"            | follower in term 3, commit 9, applied 9 */
constexpr int LOG_TEXT_NODES_MAX = 7; /* Further nodes are only counted. */
void log_text_table(const struct log_source *s, node_set nodes, uint64_t index, struct text *out);

#endif
