/* behaviour.c - abstracts from a cluster. */
#include "behaviour.h"

#include "feedback.h"

static_assert((int)COVERAGE_POINT_COUNT <= (int)FEEDBACK_IDS, "each counter is a quantity");

/* Over all nodes that are alive. */
struct active_members {
    uint32_t leaders, candidates, down, pending;
    uint64_t term_min, term_max, commit_min, commit_max, tail_max;
    bool has_snapshot;
};

static void add_node(struct active_members *s, const struct node_view *v) {
    s->leaders += v->role == NODE_LEADER;
    s->candidates += v->role == NODE_CANDIDATE || v->role == NODE_PRECANDIDATE;
    if (v->term < s->term_min) s->term_min = v->term;
    if (v->term > s->term_max) s->term_max = v->term;
    if (v->commit < s->commit_min) s->commit_min = v->commit;
    if (v->commit > s->commit_max) s->commit_max = v->commit;
    if (v->last - v->commit > s->tail_max) s->tail_max = v->last - v->commit;
    s->has_snapshot |= v->snapshot.index > 0;
}

static struct active_members include_nodes(const struct cluster *c) {
    struct active_members s = {.term_min = UINT64_MAX, .commit_min = UINT64_MAX};
    for (node_id id = 1; id <= cluster_count(c); id++) {
        s.down += !c->processes[id].is_alive;
        s.pending += c->disks[id].pending > 0;
        if (c->processes[id].is_alive) add_node(&s, cluster_view(c, id));
    }
    if (s.down == cluster_count(c)) s.term_min = s.commit_min = 0;
    return s;
}

/* 0, 1, 2 or 3, of two bits. */
static uint32_t bits_of(uint64_t value) { return value < 3 ? (uint32_t)value : 3; }

static uint32_t hash_active_members(const struct active_members *s) {
    uint32_t bits = bits_of(s->leaders) | bits_of(s->candidates) << 2 | bits_of(s->down) << 4;
    bits |= bits_of(s->pending) << 6 | bits_of(s->term_max - s->term_min) << 8;
    bits |= bits_of((s->commit_max - s->commit_min + 1) / 2) << 10;
    return bits | bits_of((s->tail_max + 1) / 2) << 12 | (uint32_t)s->has_snapshot << 14;
}

void behaviour_note_input(void) { feedback_state(0); }

void behaviour_note(const struct cluster *c) {
    struct active_members s = include_nodes(c);
    feedback_state(hash_active_members(&s));
}

void behaviour_note_counts(const struct cluster *c) {
    for (uint32_t i = 0; i < COVERAGE_POINT_COUNT; i++) feedback_max(i, c->counts[i]);
}

void behaviour_note_sequences(const struct change_sequences *s) {
    static_assert(CHANGE_SEQUENCE_COUNT <= FEEDBACK_STATES, "each sequence has its own mark");
    for (uint32_t i = 0; i < CHANGE_SEQUENCE_COUNT; i++)
        if (s->is_reached[i]) feedback_mark(i);
}
