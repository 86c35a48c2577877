/* check_growth.c - each entry of a leader has a cause: a request, which may have been forwarded from
 * any node, or a timer, as for a periodic no-op. A leader whose entries cause further entries never
 * lets the cluster converge, and would otherwise end the run undecided, at a limit of the simulator. */
#include "check/rules/rules.h"

#include "replication_report.h"

enum {
    ENTRIES_PER_CAUSE = 2, /* A joint membership change needs two. */
    /* Requests from before the election may still wait in a queue. Their number is estimated as all
     * requests less all entries, which is too low by the entries that had no request. */
    ENTRIES_IN_ADVANCE = 512
};

static bool is_request(enum node_event_type event) {
    return event == NODE_PROPOSE || event == NODE_READ || event == NODE_CHANGE ||
           event == NODE_TRANSFER;
}

void check_growth_to(struct checks *k, const struct observation *o, uint64_t last) {
    struct log_growth *g = &k->nodes[o->node].growth;
    if (is_request(o->step->event)) k->request_count++;
    if (o->after->role != NODE_LEADER) return;
    count_case(k, CASE_LEADER_STEP);
    if (g->term != o->after->term) {
        /* Earlier requests that exceed the length of the log may all be waiting in a queue. */
        uint64_t spent = k->request_count < o->after->last ? k->request_count : o->after->last;
        *g = (struct log_growth){o->after->term, o->after->last, spent, 0, 0};
    }
    if (o->step->event == NODE_TIMEOUT) g->timer_count++;
    if (o->step->cause.event == NODE_TIMEOUT && last > o->before->last + ENTRIES_PER_CAUSE)
        g->batched += last - o->before->last - ENTRIES_PER_CAUSE;
    uint64_t requests = k->request_count - g->request_count;
    if (last <=
        g->last + g->batched + ENTRIES_IN_ADVANCE + ENTRIES_PER_CAUSE * (requests + g->timer_count))
        return;
    replication_report_endless(k, o, last);
}

void check_growth_step(struct checks *k, const struct observation *o) {
    check_growth_to(k, o, o->after->last);
}
