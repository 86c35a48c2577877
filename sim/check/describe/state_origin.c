/* state_origin.c - follows starts and restores or, for an executable, the snapshots that its decoder sees. */
#include "state_origin.h"

#include <inttypes.h>

static void note_restore(struct state_origin *o, const struct cluster *c, const struct fact *f,
                         bool is_start) {
    const node_id source = is_start ? 0 : c->record.cause.source;
    o->restored = (struct origin_snapshot){
        c->steps, cluster_own_index(c, f->u.restore.snapshot.index), source};
    if (source != 0) o->received = o->restored;
}

static void note_arrival(struct state_origin *o, const struct cluster *c, struct wire_range range) {
    for (uint32_t i = 0; i < range.count; i++) {
        const struct wire_message *m = wire_at(&c->wire, range.first + i);
        if (m->kind == WIRE_SNAPSHOT)
            o->received = (struct origin_snapshot){c->steps, m->index, m->source};
    }
}

void state_origins_add(struct state_origins *h, const struct cluster *c,
                       const struct performed *p) {
    bool is_start = false;
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        struct state_origin *o = &h->nodes[f->node];
        if (f->type == FACT_WIPE) o->restored = o->received = (struct origin_snapshot){0};
        if (f->type == FACT_CRASH) o->crash_step = c->steps;
        if (f->type == FACT_RESTORE) note_restore(o, c, f, is_start);
        if (f->type == FACT_ARRIVED) note_arrival(o, c, f->u.messages);
        if (f->type != FACT_START) continue;
        is_start = true;
        o->has_restarted = c->processes[f->node].start_count > 1;
        o->start_step = c->steps;
        o->restored = (struct origin_snapshot){0};
    }
}

/* ---- evidence ---- */

/* The findings of state machines and of checksums have this evidence of their own. */
static bool is_wrong_answer(const struct violation *v) {
    return message_table[v->message].class == CLASS_OUTCOME && v->message != MESSAGE_KV_ASSERTION &&
           (v->check == CHECK_LINEARIZABLE_READS || v->check == CHECK_KEY_VALUE ||
            v->check == CHECK_EXACTLY_ONCE || v->message == MESSAGE_COPY_UNCOMMITTED ||
            v->message == MESSAGE_VALUE_CHANGED || v->message == MESSAGE_VALUE_CORRUPT);
}

static bool is_origin_cited(const struct violation *v, node_id id, uint64_t step, bool is_fault) {
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (e->node == id && e->step == step && (e->is_fault || !is_fault)) return true;
    return false;
}

static bool adds_facts(const struct state_origin *o, const struct violation *v, node_id id) {
    return (o->has_restarted && !is_origin_cited(v, id, o->crash_step, true)) ||
           (o->restored.step != 0 && !is_origin_cited(v, id, o->restored.step, false)) ||
           (o->received.step != 0 && !is_origin_cited(v, id, o->received.step, false));
}

static void add_snapshot(struct text *t, const char *verb, const struct origin_snapshot *s) {
    text_add(t, "%s %s a snapshot", t->length > 0 ? ";" : "", verb);
    if (s->index != 0) text_add(t, " at index %" PRIu64, s->index);
    if (s->source != 0) text_add(t, " from n%u", s->source);
    text_add(t, " in step %" PRIu64, s->step);
}

void state_origins_cite(const struct state_origins *h, const struct cluster *c,
                        struct violation *v) {
    if (!is_wrong_answer(v) || v->blamed == 0 || v->blamed > cluster_count(c)) return;
    const node_id id = (node_id)v->blamed;
    const struct state_origin *o = &h->nodes[id];
    if (o->start_step > v->step || o->received.step > v->step || !adds_facts(o, v, id)) return;
    char events[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(events, sizeof events);
    const bool is_earlier = o->received.step != 0 && o->received.step <= o->start_step;
    if (is_earlier) add_snapshot(&t, "it received", &o->received);
    if (o->has_restarted)
        text_add(&t, "%s it last restarted after step %" PRIu64, t.length > 0 ? ";" : "",
                 o->start_step);
    if (o->received.step != 0 && !is_earlier) add_snapshot(&t, "it received", &o->received);
    if (o->restored.step != 0 && o->restored.source == 0)
        add_snapshot(&t, "it restored", &o->restored);
    violation_add_evidence(v, 0, 0, "the origin of the state of n%u:%s", id, events);
}
