/* contested_vote.c - watches the requests for votes and the grants that each step sends. */
#include "contested_vote.h"

#include "group.h"

static void hold(struct cluster *c, node_id id, uint64_t time_us) {
    c->adversary.contest.held = id;
    c->adversary.contest.until_us = c->clock_us + time_us;
}

/* A candidate asks each of its peers, but only its first request of a term is a choice. */
static void observe_request(struct cluster *c, const struct wire_message *m) {
    struct contested_vote *v = &c->adversary.contest;
    if (m->term > v->term) {
        *v = (struct contested_vote){.term = m->term, .first = m->source, .due = v->due};
        if (adversary_chooses(c, CHOICE_ROUND_RIVAL, m->source))
            hold(c, m->source, c->config.election_us_max);
    } else if (m->term == v->term && m->source != v->first && v->rival == 0) {
        v->rival = m->source;
        cluster_cover(c, COVERAGE_RIVAL);
        if (v->held != 0) hold(c, v->rival, c->config.heartbeat_us);
    }
}

/* The first round only lets the cluster start. The rounds of a pair of crashes, and those of a comeback, need
 * their own ends. */
bool contested_vote_observe(struct cluster *c) {
    struct contested_vote *v = &c->adversary.contest;
    const struct leader_round *r = &c->adversary.round;
    if (r->old_leader == 0 || r->needed != 0 || r->comeback != COMEBACK_NONE ||
        c->adversary.pair.stage != PAIR_NONE)
        v->seen = c->wire.last;
    while (v->seen < c->wire.last) {
        const wire_id id = v->seen + 1;
        const struct wire_message *m = wire_at(&c->wire, id);
        if (m->kind == WIRE_VOTE && !m->is_resent) observe_request(c, m);
        v->seen = id;
        if (!wire_is_vote(m) || m->is_resent || v->due.voter != 0 || !node_may_crash(c->impl))
            continue;
        const bool has_rival = m->term == v->term && v->rival != 0;
        if (adversary_chooses(c, has_rival ? CHOICE_CRASH_RIVALS_VOTER : CHOICE_CRASH_VOTER,
                              m->source))
            v->due = (struct cast_vote){m->source, m->target};
    }
    return v->due.voter != 0;
}

/* The voter must be listening again before the rival's request reaches it. */
struct cast_vote contested_vote_take(struct cluster *c) {
    struct contested_vote *v = &c->adversary.contest;
    const struct cast_vote vote = v->due;
    v->due = (struct cast_vote){0};
    v->held = 0;
    if (vote.voter == 0) return vote;
    cluster_cover(c, COVERAGE_VOTER_CRASH);
    if (v->rival != 0)
        hold(c, vote.candidate == v->rival ? v->first : v->rival, c->config.heartbeat_us);
    return vote;
}
