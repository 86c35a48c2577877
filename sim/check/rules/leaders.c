/* leaders.c - keeps the table of leaders. */
#include "leaders.h"

#include "shadow_members.h"

/* A node without a configuration cannot lead, and adopts the term of the leader that sends it one. */
uint64_t leaders_oldest_term_of(const struct checks *k, node_id id) {
    const struct node_shadow *n = &k->nodes[id];
    bool has_stored = shadow_members(k, id, &n->disk)->voters != 0;
    bool has_in_memory = n->is_alive && shadow_acting(k, id)->voters != 0;
    return has_stored || has_in_memory ? n->term : UINT64_MAX;
}

uint64_t leaders_oldest_term(const struct checks *k) {
    uint64_t oldest = UINT64_MAX;
    for (node_id id = 1; id <= k->node_count; id++) {
        uint64_t term = leaders_oldest_term_of(k, id);
        if (term < oldest) oldest = term;
    }
    return oldest;
}

void leaders_add(struct checks *k, const struct observation *o) {
    uint64_t term = o->after->term;
    struct leader_record *slot = &k->leaders[term % CHECK_TERMS_MAX];
    const struct log_shadow *log = &k->nodes[o->node].memory;
    k->nodes[o->node].commit_count = 0;
    if (leader_of(k, term) != nullptr) return;
    if (slot->leader != 0 && slot->term >= leaders_oldest_term(k)) {
        findings_reach_limit(&k->found, "the table of leaders is full");
        return;
    }
    *slot = (struct leader_record){.term = term,
                                   .last = log->last,
                                   .record = shadow_at(log, log->last),
                                   .leader = o->node,
                                   .has_unmarked_requests = k->nodes[o->node].asked_term != term,
                                   .step = k->found.step};
    if (k->term_max < term) k->term_max = term;
}

void leaders_note_request(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    if (p->type == PROMISE_VOTE && p->candidate == o->node) k->nodes[o->node].asked_term = p->term;
}

void leaders_add_named(struct checks *k, const struct named_leader *named) {
    k->leaders[named->term % CHECK_TERMS_MAX] =
        (struct leader_record){.term = named->term, .leader = named->id, .step = k->found.step};
    if (k->term_max < named->term) k->term_max = named->term;
}

const struct leader_record *leaders_last_victory(const struct checks *k, node_id id) {
    for (uint64_t age = 0; age < k->term_max && age < CHECK_TERMS_MAX; age++) {
        const struct leader_record *r = leader_of(k, k->term_max - age);
        if (r != nullptr && r->leader == id) return r;
    }
    return nullptr;
}
