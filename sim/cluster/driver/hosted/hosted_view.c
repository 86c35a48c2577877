/* hosted_view.c - turns the status of a node into its view. */
#include "hosted_view.h"

#include "cluster/world/guarantee.h"
#include "cluster/world/log_members.h"
#include "cluster/world/probe.h"

/* Keeps c->reports.committed_members, which a hosted node does not report once its log has a later one. */
static void note_commit(struct cluster *c, const struct status *r) {
    const struct node_view *v = &r->view;
    if (v->commit <= c->reports.commit_max) return;
    bool has_later = false;
    uint64_t base = v->snapshot.index;
    if (base > c->reports.commit_max && r->compacted_members.voters != 0)
        c->reports.committed_members = r->compacted_members;
    for (uint64_t i = (c->reports.commit_max > base ? c->reports.commit_max : base) + 1;
         i <= v->last; i++) {
        const struct node_entry *e = status_entry(r, i);
        if (e->type == NODE_MEMBERS && i <= v->commit) c->reports.committed_members = e->members;
        has_later = has_later || (e->type == NODE_MEMBERS && i > v->commit);
    }
    if (!has_later && r->members.voters != 0) c->reports.committed_members = r->members;
    c->reports.commit_max = v->commit;
}

/* Keeps c->reports.command_index. `from` is the node's commit index before its event. */
static void note_commands(struct cluster *c, const struct status *r, uint64_t from) {
    if (from < r->view.snapshot.index) from = r->view.snapshot.index;
    /* A crash may have undone a commit that had not taken effect. */
    const uint64_t known = c->reports.command_index;
    if (from < known && known <= r->view.commit && known <= r->view.last &&
        status_entry(r, known)->type != NODE_COMMAND)
        c->reports.command_index = 0;
    if (from < c->reports.command_index) from = c->reports.command_index;
    for (uint64_t i = from + 1; i <= r->view.commit && i <= r->view.last; i++) {
        const struct node_entry *e = status_entry(r, i);
        if (e->type == NODE_COMMAND && !cluster_may_drop_command(c, e->command))
            c->reports.command_index = i;
    }
}

/* Until the end is durable, a crash may bring the recovery back, so no further voter may be corrupted
 * on the strength of this one. A node whose files were never corrupted or wiped gets no allowance
 * for a recovery, whatever it reports. */
static void follow_recovery(struct cluster *c, node_id id) {
    struct node_view *view = &c->processes[id].view;
    struct disk *disk = &c->disks[id];
    if (!disk->is_recovering) view->is_recovering = false;
    else if (!view->is_recovering) disk->is_recovering = probe_durable(c, id)->view.is_recovering;
}

void hosted_view_show(struct cluster *c, node_id id, struct instance *in) {
    struct process *p = &c->processes[id];
    const struct status *r = &in->status;
    /* The calls before a failure may rest on what the view lacks. */
    if (!instance_report(in) || r->given.is_deferred) {
        p->is_behind = true;
        p->has_deferred = p->has_deferred || r->given.is_deferred;
        p->held = (struct held_status){0};
        return;
    }
    c->effects.save_from = r->changed_from;
    c->effects.save_snapshot = r->view.snapshot.index != p->view.snapshot.index;
    if (c->level >= LEVEL_LOG) note_commands(c, r, p->view.commit);
    p->view = r->view;
    if (!in->calls.hides_status) follow_recovery(c, id);
    p->is_behind = p->lacks_view = p->has_deferred = false;
    if (r->view.term > c->term_max) c->term_max = r->view.term;
    c->disks[id].term = r->view.term; /* The operator asks whether a node has taken part. */
    if (r->changed_from != 0) log_members_update(c, id, r->changed_from);
    /* A single voter may append a configuration and compact it within one event. */
    if (r->view.role == NODE_LEADER) guarantee_note_members(c, &r->members);
    if (c->has_changed) note_commit(c, r);
}

static struct held_status of_halted(const struct instance *in) {
    struct held_status held = {.has_halted = true,
                               .is_sole_voter =
                                   in->status.members.voters == node_bit((node_id)in->config.id)};
    for (const struct call *call = in->calls.items; call < in->calls.items + in->calls.count;
         call++) {
        if (call->type == CALL_SEND || call->type == CALL_FILE) held.has_output = true;
        if (call->type == CALL_REPLY) held.has_replied = true;
        if (call->type == CALL_APPLY && held.applied < call->u.apply.index)
            held.applied = call->u.apply.index;
    }
    return held;
}

void hosted_view_hold(struct cluster *c, node_id id, struct instance *in) {
    struct process *p = &c->processes[id];
    const struct host_status *s = &in->status.given;
    p->is_behind = true;
    p->held = (struct held_status){0};
    if (c->level < LEVEL_LOG) return;
    if (in->calls.has_halted) p->held = of_halted(in);
    if (!instance_read_status(in)) return;
    p->has_deferred = p->has_deferred || s->is_deferred;
    if (s->is_deferred) return;
    p->held.is_known = true;
    p->held.role = (enum node_role)s->role;
    p->held.term = s->term;
    p->held.commit = s->commit > s->base ? s->commit : s->base;
    p->held.transfer = (node_id)s->transfer;
}
