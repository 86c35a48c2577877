/* election_start.c - looks for the effects of a candidacy. */
#include "election_start.h"

static bool has_created_term(const struct observation *o) {
    if (o->after->term <= o->before->term) return false;
    FOR_EACH_NODE (id, cluster_ids(o->cluster) & ~node_bit(o->node))
        if (cluster_view(o->cluster, id)->term >= o->after->term) return false;
    return true;
}

/* Packets are opaque, so any that cannot be a reply or a forwarded request may ask for a vote. */
static bool may_have_asked(const struct observation *o) {
    if (o->fact->type != FACT_STEP) return false;
    const struct cause *cause = &o->step->cause;
    for (uint32_t i = 0; cause->source != 0 && i < o->step->effects->packet_count; i++)
        if (o->step->effects->packets[i].target != cause->source) return true;
    return cause->event == NODE_TIMEOUT && o->step->effects->packet_count > 0;
}

/* node.h defines its roles by these effects. */
bool election_is_begun(const struct checks *k, const struct observation *o) {
    if (sees(k, SEES_EFFECTS) || o->after->role == NODE_LEADER) return true;
    if (observed_new_vote(o)) return o->after->vote == o->node;
    return has_created_term(o) || may_have_asked(o);
}
