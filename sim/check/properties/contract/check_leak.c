/* check_leak.c - a node that keeps up with its work needs bounded resources.
 *
 * A correct node can reach a limit of its runtime, if tasks pile up behind a slow disk or wait for a peer
 * that does not answer. That run is undecided. But neither explains the growth of a node that has been
 * applying commands steadily, with all of its peers within reach, as in a warm-up. */
#include "check/rules/rules.h"

#include "failure_report.h"
#include "node/host/panic_limit.h"

enum {
    /* A leak that reaches a limit sooner does so in most runs, which then exceed --max-undecided. */
    BATCHES_MIN = 64,
    INPUTS_MAX = 128 /* Half of the requests that clients may leave open. */
};

static bool is_healthy(const struct cluster *c, node_id id) {
    FOR_EACH_NODE (peer, cluster_ids(c)) {
        const struct process *p = &c->processes[peer];
        if (p->start_count == 0) continue;
        if (!p->is_alive || p->resume_us > c->clock_us || p->hung_us > c->clock_us) return false;
        if (network_is_cut(&c->network, id, peer) || network_is_cut(&c->network, peer, id))
            return false;
    }
    return true;
}

void check_leak_step(struct checks *k, const struct observation *o) {
    struct steady_work *w = &k->nodes[o->node].work;
    const enum node_event_type event = o->step->event;
    const bool has_applied = o->step->effects->apply_to != 0;
    w->inputs += event == NODE_RECEIVE || event == NODE_PROPOSE || event == NODE_READ;
    if (w->inputs > INPUTS_MAX || (has_applied && !is_healthy(o->cluster, o->node)))
        *w = (struct steady_work){0};
    else if (has_applied) *w = (struct steady_work){w->commands, w->batches + 1, 0};
}

void check_leak_apply(struct checks *k, const struct observation *o) {
    k->nodes[o->node].work.commands++;
}

void check_leak_panic(struct checks *k, const struct observation *o) {
    const struct steady_work *w = &k->nodes[o->node].work;
    if (panic_limit_reason(o->fact->u.panic.kind) == nullptr || w->batches < BATCHES_MIN) return;
    if (strstr(o->fact->u.panic.kind, PANIC_NOT_SIMULATED) != nullptr) return;
    if (is_healthy(o->cluster, o->node)) failure_report_leak(k, o, w->commands);
}
