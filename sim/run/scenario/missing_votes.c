/* missing_votes.c - compares each voter with the candidate, after an election that it has lost. */
#include "missing_votes.h"

#include "cluster/world/presumed_leader.h"

#include <inttypes.h>
#include <string.h>

#include "base/common/node_set.h"
#include "check/describe/action_text.h"

struct obstacle {
    char text[128]; /* "": the node has granted its vote, or nothing is known. */
};

/* Returns the fault that keeps the node out of any election, or nullptr. */
static const char *fault_of(const struct cluster *c, node_id id) {
    if (!c->processes[id].is_alive) return "down";
    if (c->processes[id].resume_us > c->clock_us) return "paused";
    return c->processes[id].hung_us > c->clock_us ? "stalled by a disk that hangs" : nullptr;
}

/* Raft 5.4.1. */
static bool is_more_up_to_date(const struct node_view *a, const struct node_view *b) {
    return a->last_term != b->last_term ? a->last_term > b->last_term : a->last > b->last;
}

static void add_refusal(struct text *t, const struct cluster *c, node_id id, node_id candidate) {
    const struct node_view *v = cluster_view(c, id), *own = cluster_view(c, candidate);
    if (c->level >= LEVEL_LOG && is_more_up_to_date(v, own))
        text_add(t,
                 "a more up-to-date log: last entry %" PRIu64 "/%" PRIu64 " against %" PRIu64
                 "/%" PRIu64,
                 v->last_term, v->last, own->last_term, own->last);
    else if (v->term == own->term && v->vote == candidate) return;
    else if (v->is_recovering) text_add(t, "recovering lost entries");
    else if (v->role == NODE_LEADER) text_add(t, "leader of term %" PRIu64, v->term);
    else if (v->term != own->term)
        text_add(t, "in term %" PRIu64 " instead of %" PRIu64, v->term, own->term);
    else if (v->vote != 0) text_add(t, "voted for n%u in term %" PRIu64, v->vote, v->term);
    else text_add(t, "has cast none in term %" PRIu64, v->term);
}

static struct obstacle obstacle_of(const struct cluster *c, node_id id, node_id candidate) {
    struct obstacle o;
    struct text t = text_begin(o.text, sizeof o.text);
    const node_id named = leader_named_by(c, id).id;
    if (fault_of(c, id) != nullptr) text_add(&t, "%s", fault_of(c, id));
    else if (network_is_cut(&c->network, candidate, id) ||
             network_is_cut(&c->network, id, candidate))
        text_add(&t, "cut off from n%u", candidate);
    else if (c->level >= LEVEL_ROLE) add_refusal(&t, c, id, candidate);
    else if (named != 0 && named != candidate) text_add(&t, "naming n%u as the leader", named);
    return o;
}

static node_set voters_of(const struct cluster *c, node_id candidate) {
    if (c->level < LEVEL_LOG) return c->has_changed ? cluster_ids(c) : cluster_voters(c);
    const struct node_members m = cluster_members(c, candidate);
    return (m.voters | m.outgoing) & cluster_ids(c);
}

void missing_votes_add(struct text *t, const struct cluster *c, node_id candidate) {
    const char *fault = fault_of(c, candidate);
    if (fault != nullptr || !node_set_has(voters_of(c, candidate), candidate)) {
        text_add(t, "; n%u is %s", candidate, fault != nullptr ? fault : "not a voter");
        return;
    }
    for (node_set left = voters_of(c, candidate) & ~node_bit(candidate); left != 0;) {
        const struct obstacle first = obstacle_of(c, node_set_first(left), candidate);
        node_set group = 0;
        FOR_EACH_NODE (id, left)
            if (strcmp(obstacle_of(c, id, candidate).text, first.text) == 0) group |= node_bit(id);
        left &= ~group;
        if (first.text[0] == 0) continue;
        text_add(t, "; no vote from ");
        action_text_nodes(group, t);
        text_add(t, " (%s)", first.text);
    }
}
