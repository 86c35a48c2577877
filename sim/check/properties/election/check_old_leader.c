/* check_old_leader.c - "If a server receives a request with a stale term number, it rejects the request"
 * (monotonic, 5.1). A follower that obeys such a request can overwrite what it has acknowledged to the
 * present leader. That is rare, so this rule already reports the change of its log. */
#include "check/rules/rules.h"

#include "vote_report.h"

/* Packets are opaque, and are marked with the term that their sender's last view led. The request may
 * be of a later term only if its sender has won that term, which a view that is behind would hide. */
static bool is_stale_request(const struct checks *k, const struct observation *o) {
    const struct cause *cause = &o->step->cause;
    const uint64_t term = o->after->term;
    if (cause->source == 0 || cause->led_term == 0 || cause->led_term >= term) return false;
    return o->before->term == term && !leaders_has(k, term, cause->source) &&
           !unseen_may_have_acted(k, cause->source, term);
}

/* A committed entry is right whoever sends it. One that the present leader has may have waited in a
 * queue until this event. */
static bool has_only_old_source(const struct checks *k, const struct observation *o) {
    const struct node_view *v = o->after;
    const tree_id record = shadow_at(&k->nodes[o->node].memory, v->last);
    if (v->last_term > o->step->cause.led_term) return false;
    if (v->last <= k->chain.last) return chain_at(&k->chain, v->last)->record != record;
    const struct leader_record *present = leader_of(k, v->term);
    return present == nullptr ||
           chain_record_in(&k->chain, &k->nodes[present->leader].memory, v->last) != record;
}

void check_old_leader_step(struct checks *k, const struct observation *o) {
    if (o->is_first_of_incarnation || o->changed_from > o->after->last) return;
    if (o->step->cause.source != 0 && o->after->term > 1) count_case(k, CASE_FOLLOWED_LOG);
    if (is_stale_request(k, o) && has_only_old_source(k, o)) vote_report_old_leader(k, o);
}
