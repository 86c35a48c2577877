/* wire_knowledge.c - looks up arrivals, ballots and promises, and cites messages. */
#include "wire_knowledge.h"

#include <assert.h>

/* ---- arrivals ---- */

/* A node that has lost its disk gets new records. */
static uint64_t member_of(const struct wire_checker *w, node_id node) {
    return (uint64_t)w->nodes[node].disk * (NODE_MAX + 1) + node;
}

struct arrival *wire_arrival(struct wire_checker *w, struct arrival_name name) {
    const struct map_key key = {
        {member_of(w, name.node) << 8 | name.type, name.term, name.subject}};
    return key_map_at(&w->arrivals, key, sizeof(struct arrival));
}

void wire_note_arrival(const struct wire_checker *w, struct arrival *a, wire_id id) {
    const struct wire_node *n = &w->nodes[wire_at(w->log, id)->target];
    assert(a->message == 0);
    *a = (struct arrival){.message = id,
                          .step = w->found->step,
                          .syncs_begun = n->syncs_begun,
                          .term_promise = n->term_promise};
}

struct snapshot_arrival {
    uint64_t member, index;
    struct arrival arrival;
};

const struct arrival *wire_snapshot_arrival(const struct wire_checker *w, node_id node,
                                            uint64_t index) {
    const struct snapshot_arrival *all = w->snapshots.items;
    for (uint32_t i = 0; i < w->snapshots.count; i++)
        if (all[i].member == member_of(w, node) && all[i].index >= index) return &all[i].arrival;
    return nullptr;
}

void wire_note_snapshot(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    if (wire_snapshot_arrival(w, m->target, m->index) != nullptr) return;
    struct snapshot_arrival *s = sparse_array_at(&w->snapshots, w->snapshots.count, sizeof *s);
    s->member = member_of(w, m->target);
    s->index = m->index;
    wire_note_arrival(w, &s->arrival, id);
}

/* ---- promises ---- */

struct ballot *wire_ballot(struct wire_checker *w, node_id node, uint64_t term) {
    return key_map_at(&w->ballots, (struct map_key){{member_of(w, node), term}},
                      sizeof(struct ballot));
}

/* A leader may send entries whose write then fails, so only its commits bind it (wire_commits.c). */
struct held_entry wire_promised(const struct wire_checker *w, node_id node, uint64_t term) {
    const struct wire_node *n = &w->nodes[node];
    for (uint32_t position = terms_below(&w->terms, term); position-- > 0;) {
        const struct term_record *t = terms_at(&w->terms, position);
        const struct shown_entry shown = t->promises[node];
        if (shown.message > n->before_loss) return (struct held_entry){shown, t->term};
    }
    return (struct held_entry){0};
}

struct log_key wire_still_held(const struct wire_checker *w, node_id node, struct held_entry held) {
    if (held.shown.message <= w->nodes[node].before_loss) return (struct log_key){0};
    struct log_key entry = held.shown.entry;
    for (uint32_t at = terms_below(&w->terms, held.term) + 1; at < w->terms.records.count; at++) {
        const struct term_record *t = terms_at(&w->terms, at);
        if (node_set_has(t->reached, node)) entry = terms_common(&w->terms, entry, t->tip.entry);
    }
    return entry;
}

/* ---- evidence ---- */

static void cite_knowledge(struct wire_checker *w, wire_id id, const struct arrival *arrival) {
    if (id == 0) return;
    const struct wire_message *m = wire_at(w->log, id);
    char words[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(words, sizeof words);
    wire_add_text(&t, w->log, id);
    if (arrival != nullptr) {
        check_cite(w->found, arrival->step, m->target, "n%u got from n%u: %s", m->target, m->source,
                   words);
        return;
    }
    struct evidence *e =
        check_cite(w->found, m->step, m->source, "n%u sent n%u: %s", m->source, m->target, words);
    if (e != nullptr) e->sent = id;
}

void wire_cite(struct wire_checker *w, wire_id id) { cite_knowledge(w, id, nullptr); }

void wire_cite_arrival(struct wire_checker *w, const struct arrival *a) {
    cite_knowledge(w, a->message, a);
}

void wire_cite_crash(struct wire_checker *w, node_id node, wire_id since) {
    const struct wire_node *n = &w->nodes[node];
    if (since <= n->before_crash)
        check_cite(w->found, n->crash_step, node, "n%u went down, and restarted", node);
}

void wire_cite_absence(struct wire_checker *w, enum wire_kind kind, const char *noun) {
    if (w->log->totals[kind] == 0)
        check_cite(w->found, 0, 0,
                   "the decoder has found no %s in the whole run, so check it first", noun);
}
