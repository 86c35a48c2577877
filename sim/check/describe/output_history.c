/* output_history.c - packets are opaque, so it takes the first word of a label as their type. */
#include "output_history.h"

#include <stdio.h>
#include <string.h>

#include "base/common/text.h"
#include "performed_text.h"

static void note_transfer_type(struct past_transfer *transfer, const char *type, int length) {
    char item[EVIDENCE_LABEL_SIZE + 2];
    snprintf(item, sizeof item, " %.*s,", length, type);
    if (strstr(transfer->types, item) != nullptr) return;
    const size_t used = strlen(transfer->types);
    struct text t = text_begin(transfer->types + used, sizeof transfer->types - used);
    text_add(&t, "%s", item);
    transfer->is_incomplete |= t.is_cut;
}

static void note_packets(struct output_history *h, const struct cluster *c, node_id id) {
    const bool leads = cluster_view(c, id)->role == NODE_LEADER;
    if ((!leads && id != h->transfer.leader) || c->processes[id].has_breached) return;
    for (uint32_t i = 0; i < c->driver->sent(c); i++) {
        const struct node_packet *sent = &c->effects.packets[i];
        char label[EVIDENCE_LABEL_SIZE];
        performed_text_packet(c, &(struct packet){.bytes = sent->bytes, .size = sent->size}, label,
                              sizeof label);
        const int length = (int)strcspn(label, " {(");
        if (id == h->transfer.leader && sent->target == h->transfer.target)
            note_transfer_type(&h->transfer, label, length);
        const char *word = strcasestr(label, "snap");
        if (!leads || word == nullptr || word > label + length) continue;
        struct text t = text_begin(h->snapshots[id].text, sizeof h->snapshots[id].text);
        h->snapshots[id].step = c->steps;
        text_add(&t, "n%u sent to n%u: %s", id, sent->target, label);
    }
}

void output_history_add(struct output_history *h, const struct cluster *c,
                        const struct performed *p) {
    if (p->action->type == ACTION_TRANSFER)
        h->transfer =
            (struct past_transfer){.leader = p->action->source, .target = p->action->node};
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++)
        if (f->type == FACT_STEP) note_packets(h, c, f->node);
}

static void cite_transfer(const struct past_transfer *t, struct violation *v) {
    if (t->leader == 0 || t->is_incomplete) return;
    if (t->types[0] == 0)
        violation_add_evidence(v, 0, 0, "since the request, n%u has sent n%u no packet", t->leader,
                               t->target);
    else
        violation_add_evidence(
            v, 0, 0, "since the request, n%u has sent n%u only these types of packet:%.*s",
            t->leader, t->target, (int)strlen(t->types) - 1, t->types);
}

static bool is_cited(const struct violation *v, node_id id, uint64_t step) {
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (e->node == id && e->step == step) return true;
    return false;
}

void output_history_cite(const struct output_history *h, struct violation *v) {
    if (v->message == MESSAGE_TRANSFER_TIMED_OUT) cite_transfer(&h->transfer, v);
    for (node_id id = 1; id <= NODE_MAX && violation_waiting_for(v) == nullptr; id++) {
        const struct past_snapshot *s = &h->snapshots[id];
        if (s->step == 0 || !is_cited(v, id, s->step)) continue;
        struct evidence *e = violation_add_evidence(v, s->step, id, "%s", s->text);
        if (e != nullptr) e->is_aside = true;
    }
}
