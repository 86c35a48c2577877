/* stall_report.h - a stall in words: what does not advance, and what repeats meanwhile. The texts state
 * facts of both sides, because the simulator cannot know which node is wrong. */
#ifndef STALL_TEXT_H
#define STALL_TEXT_H

#include "cluster/liveness/stall.h"
#include "exchange.h"

/* All zeros are a stall at the time limit, of which nothing more is known. */
struct stall_report {
    bool is_storm;        /* It ends at the limit of events, not at that of time. */
    uint64_t node_events; /* The events that count toward that limit. */
    node_id lagging;      /* The node that `stuck` is about; 0: it is about no single one. */
    uint64_t middle_step; /* What happens after this step is in the second half of the stall. */
    bool is_advancing;    /* The last progress is too recent to show what repeats. */
    bool is_refusing;     /* The leader has refused a request in that second half. */
    char stuck[176];      /* "n2 has not advanced beyond log index 30 since step 812, while ..." */
    char cycle[240];      /* "at least 9600 packets repeat, counted from step 950: n1 -> n2 ..." */
    /* The configurations, and one turn of the cycle. */
    uint32_t evidence_count;
    struct evidence evidence[EVIDENCE_OF_RULE_MAX];
};

/* `e` covers the steps since the last progress, apart from the first ones. `full` names the limit of
 * raftsim that has ended the run before that of the stall; nullptr: none has. */
void stall_report_write(const struct cluster *c, const struct stall_watch *w,
                        const struct exchange *e, enum stall_limit limit, const char *full,
                        struct stall_report *out);

#endif
