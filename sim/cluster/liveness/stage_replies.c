/* stage_replies.c - the wait for the replies that the nodes owe. The check `request-completion` reports
 * one that is still missing at its end. */
#include "stage.h"

#include "goal.h"
#include "liveness.h"

/* Returns the nodes that must reply to their requests. A node that is cut off, or that others have
 * removed, may never learn their outcome, and some libraries then keep them pending. But a leader
 * that has removed itself knows that it will learn nothing more, so it must reply. */
static node_set find_debtors(const struct cluster *c) {
    const struct removal *r = &c->goal.removal;
    return c->live_quorum | (r->is_of_leader && r->keeps_voter ? node_bit(r->voter) : 0);
}

/* A node that does not declare that it ends every request owes a reply only for a command that it
 * has applied, and only while it leads the same term. A deposed leader may forget its clients. */
static bool is_owed(const struct open_request *r, const struct node_view *v) {
    return r->is_declared || (r->is_applied && v->role == NODE_LEADER && v->term == r->term);
}

const struct open_request *goal_find_unanswered(const struct cluster *c, node_id id) {
    const struct open_requests *list = &c->open_requests[id];
    const struct process *p = &c->processes[id];
    if (!p->is_alive || list->start_count != p->start_count) return nullptr;
    if (!node_set_has(find_debtors(c), id)) return nullptr;
    for (const struct open_request *r = list->items; r < list->items + list->count; r++)
        if (is_owed(r, &p->view)) return r;
    return nullptr;
}

bool stage_awaits_replies(const struct cluster *c) {
    FOR_EACH_NODE (id, cluster_ids(c))
        if (goal_find_unanswered(c, id) != nullptr) return true;
    return false;
}

/* A leader replies to a command before its followers apply it. If no other stage follows, this one
 * waits for them, so that the phase ends with a converged live quorum. */
bool replies_is_done(const struct cluster *c) {
    if (c->clock_us > c->goal.due_us) return true;
    return !stage_awaits_replies(c) && (stage_has_more(c) || liveness_has_converged(c));
}

void replies_end(struct cluster *c) { c->goal.has_missed_replies = stage_awaits_replies(c); }
