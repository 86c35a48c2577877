/* move_election.c - fires the timers of a candidate, and first those of voters that would ignore it. */
#include "move_election.h"

#include "group.h"

bool stand_suits(const struct cluster *c, node_id id) {
    const struct node_members m = cluster_members(c, id);
    return !group_is_leader(c, id) && !cluster_view(c, id)->is_recovering &&
           node_set_has(members_voting(&m), id);
}

static node_set supporters(const struct cluster *c, node_id id) {
    node_set set = 0;
    FOR_EACH_NODE (peer, group_peers(c, id))
        if (group_may_vote(c, peer, id)) set |= node_bit(peer);
    return set;
}

bool elect_suits(const struct cluster *c, node_id id) {
    return stand_suits(c, id) && group_is_quorum(c, id, supporters(c, id) | node_bit(id));
}

/* Some libraries randomise their timeout up to twice the one that they were given. */
static uint64_t timeout_us(const struct cluster *c) {
    return 2 * (uint64_t)c->config.election_us_max;
}

/* A voter that counts ticks is sticky until it has had those of the shortest election timeout (D 4.2.3).
 * Others are sticky until they time out themselves, and a leader until it steps down. */
static void begin_attempt(struct cluster *c, struct move *m) {
    FOR_EACH_NODE (id, m->group & c->adversary.sticky & ~node_bit(m->actor)) {
        if (cluster_view(c, id)->leader == 0) continue;
        const bool must_time_out = m->retries > 1 || group_is_leader(c, id);
        m->timers_us[id] = must_time_out ? timeout_us(c) : c->config.election_us_min;
        m->ageing |= node_bit(id);
    }
    m->before = cluster_view(c, m->actor)->term;
    m->timers_us[m->actor] = timeout_us(c);
}

void elect_plan(struct cluster *c, struct move *m) {
    if (adversary_chooses(c, CHOICE_BARE_ELECTION, m->actor))
        m->group = group_choose_quorum(c, m->actor, node_bit(m->actor), supporters(c, m->actor));
    else m->group = cluster_ids(c);
    begin_attempt(c, m);
}

/* An attempt that has only taught the actor a later term says nothing about its voters. */
void elect_retry(struct cluster *c, struct move *m) {
    const struct node_view *own = cluster_view(c, m->actor);
    const uint64_t asked_term = own->role == NODE_CANDIDATE ? own->term : m->before + 1;
    FOR_EACH_NODE (id, m->group & supporters(c, m->actor))
        if (cluster_view(c, id)->leader != 0 && cluster_view(c, id)->term < asked_term)
            c->adversary.sticky |= node_bit(id);
    begin_attempt(c, m);
}

bool elect_has_effect(const struct cluster *c, const struct move *m) {
    return group_is_leader(c, m->actor);
}

/* The group is a bare quorum, in which one voter that ought to refuse decides. If that one has a later
 * term, the first attempt only teaches it to the actor. */
void stand_plan(struct cluster *c, struct move *m) {
    const node_id id = m->actor;
    const node_set peers = group_peers(c, id), willing = supporters(c, id);
    if (m->target == 0)
        m->target = group_choose_node(c, peers != willing ? peers & ~willing : peers);
    m->group = group_choose_quorum(c, id, node_bit(id) | (node_bit(m->target) & peers), willing);
    m->group = group_choose_quorum(c, id, m->group, peers);
    m->stands_twice = cluster_view(c, m->target)->term > cluster_view(c, id)->term &&
                      adversary_chooses(c, CHOICE_STAND_TWICE, id);
    begin_attempt(c, m);
}

bool stand_has_effect(const struct cluster *c, const struct move *m) {
    return (m->has_sent && (!m->stands_twice || m->retries > 0)) || group_is_leader(c, m->actor);
}
