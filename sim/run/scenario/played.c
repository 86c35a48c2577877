/* played.c - attributes the steps of a cluster to statements. */
#include "played.h"
#include "cluster/world/presumed_leader.h"

void played_begin(struct played_log *log, const struct cluster *c, const struct statement *s,
                  struct played *out) {
    node_id id = s->form == FORM_RECONFIGURE ? s->source : s->node;
    log->statement = out;
    log->steps = c->steps;
    log->idle_steps = c->idle_steps;
    out->since = network_newest(&c->network);
    out->leader = leader_presumed(c, cluster_ids(c));
    out->is_in_setup = c->setup_awaits != 0;
    if (id == 0 || id > cluster_count(c)) return;
    out->has_led =
        c->level >= LEVEL_ROLE ? cluster_view(c, id)->role == NODE_LEADER : id == out->leader;
    out->is_idle = s->form == FORM_TIMER;
    if (s->form == FORM_TIMER) log->timers[id].waiting = out;
}

static void note_timer(struct played_timers *t, const struct cluster *c, bool is_idle) {
    const struct step_record *r = &c->record;
    const struct node_view *after = cluster_view(c, r->node);
    bool is_new = r->event == NODE_TIMEOUT || r->cause.now_us != t->handled_us;
    if (is_new) *t = (struct played_timers){.handled = t->waiting, .handled_us = r->cause.now_us};
    if (t->handled == nullptr) return;
    if (c->processes[r->node].is_alive)
        t->handled->is_blocked = c->disks[r->node].pending > 0 && cluster_backlog(c, r->node) > 0;
    if (!is_idle) t->handled->is_idle = false;
    if (c->driver->sent(c) > 0 || after->role != r->before->role || after->term != r->before->term)
        t->handled->has_acted = true;
}

void played_observe(struct played_log *log, const struct cluster *c) {
    const struct step_record *r = &c->record;
    if (log->statement == nullptr || c->steps == log->steps) return;
    if (!c->processes[r->node].is_alive) log->statement->has_crashed = true;
    if (c->is_manual && cluster_has_fired_overdue(c, r->node))
        log->statement->overdue |= node_bit(r->node);
    if (r->effects == nullptr) return;
    bool is_idle = c->idle_steps > log->idle_steps;
    log->steps = c->steps;
    log->idle_steps = c->idle_steps;
    if (r->event == NODE_PROPOSE || r->event == NODE_CHANGE)
        log->statement->is_refused = r->effects->refused;
    if (r->event == HOSTED_KV_REQUEST && !c->is_manual && !c->is_liveness_phase)
        log->statement->is_refused =
            kv_at(&c->kv_history, c->kv_history.last)->result == KV_REFUSED;
    if (r->cause.event == NODE_TIMEOUT) note_timer(&log->timers[r->node], c, is_idle);
    bool has_compacted = cluster_view(c, r->node)->snapshot.index > r->before->snapshot.index &&
                         cluster_view(c, r->node)->snapshot.index <= r->before->last;
    if (has_compacted) log->statement->compacted |= node_bit(r->node);
}
