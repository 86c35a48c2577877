/* check_rollback.c - a snapshot arrives whole, and does not take commands out of a state machine for
 * good (state-machine-safety). Its contents were checked when the node's log adopted it. */
#include "check/rules/rules.h"

#include "apply_report.h"

/* The node may need further events to apply the later commands again. A state machine that is durable
 * by itself may be ahead of the commit index, and the node cannot apply that part again. */
static void note_rollback(struct checks *k, const struct observation *o, uint64_t index) {
    struct node_shadow *n = &k->nodes[o->node];
    uint64_t applied = n->applied;
    if (!sees(k, SEES_VOLATILE_MACHINE) && o->before->commit < applied) applied = o->before->commit;
    uint64_t executed_at = chain_at(&k->chain, applied)->executed_at;
    if (index >= executed_at || n->rollback.from != 0) return;
    if (!is_exempt(k, EXEMPTION_BRIEF_ROLLBACK, MESSAGE_SNAPSHOT_ROLLBACK, true))
        apply_report_rollback(k, o, &n->provenance.restore, executed_at);
    n->rollback = (struct rollback){.from = executed_at, .restore = n->provenance.restore};
    idle_time_step(&n->rollback.idle, o->cluster, o->node);
}

/* A node that shows every step must apply the entries in between in that same step, because then no
 * reader sees the older state. */
void check_rollback_restore(struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    uint64_t index = o->fact->u.restore.snapshot.index, commit = o->before->commit;
    count_case(k, CASE_RESTORE);
    if (!sees(k, SEES_EVERY_STEP)) note_rollback(k, o, index);
    else if (index < n->applied && index < commit && o->step->effects->apply_to < commit)
        apply_report_rollback(k, o, &n->provenance.restore, n->applied);
    if (!o->fact->u.restore.is_whole) apply_report_incomplete(k, o);
}

void check_rollback_step(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    idle_time_step(&n->rollback.idle, o->cluster, o->node);
    if (o->cluster->processes[o->node].applied >= n->rollback.from) n->rollback.from = 0;
    else if (n->rollback.idle.total_us >= o->cluster->config.election_us_min)
        apply_report_rollback(k, o, &n->rollback.restore, n->rollback.from);
}
