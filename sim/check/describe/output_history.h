/* output_history.h - the last lines that each node has logged and the last snapshot that it has sent, as
 * evidence of what it was really doing. */
#ifndef OUTPUT_HISTORY_H
#define OUTPUT_HISTORY_H

#include "base/common/violation.h"
#include "cluster/world/cluster.h"

enum { OUTPUT_HISTORY_LINES = 3 };

/* All zeros is the state before the first action. */
struct output_history {
    node_id panicked;
    struct node_output {
        uint64_t line_count;
        struct past_output {
            uint64_t step;
            char text[EVIDENCE_TEXT_SIZE];
        } lines[OUTPUT_HISTORY_LINES], snapshot; /* The lines are a ring. */
    } nodes[NODE_MAX + 1];
};

void output_history_add(struct output_history *h, const struct cluster *c,
                        const struct performed *p);
/* Cites the lines before a panic, and a snapshot that was sent in a cited step. */
void output_history_cite(const struct output_history *h, struct violation *v);

#endif
