/* output_history.c - keeps log lines, and recognizes snapshots by their labels. */
#include "output_history.h"

#include <string.h>

#include "base/common/text.h"
#include "performed_text.h"

/* A library often logs the message of its panic first. */
static bool is_repeated_by_panic(const struct performed *p, const char *line) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++)
        if (f->type == FACT_PANIC &&
            memmem(line, strlen(line), f->u.panic.text, strcspn(f->u.panic.text, "\n")) != NULL)
            return true;
    return false;
}

static void note_line(struct node_output *n, const struct cluster *c, const struct performed *p,
                      const struct fact *f) {
    const char *text = f->u.text;
    if (performed_text_remark(text) != NULL || performed_text_delay(text) != NULL ||
        is_repeated_by_panic(p, text))
        return;
    struct past_output *line = &n->lines[n->line_count++ % OUTPUT_HISTORY_LINES];
    struct text t = text_begin(line->text, sizeof line->text);
    line->step = c->steps;
    text_add(&t, "n%u logged: %.*s", f->node, (int)strcspn(text, "\n"), text);
}

/* Packets are opaque, so only the first word of a label shows their type. */
static void note_snapshots(struct node_output *n, const struct cluster *c, node_id id) {
    if (cluster_view(c, id)->role != NODE_LEADER || c->processes[id].has_breached) return;
    for (uint32_t i = 0; i < c->driver->sent(c); i++) {
        const struct node_packet *sent = &c->effects.packets[i];
        char label[EVIDENCE_LABEL_SIZE];
        performed_text_packet(c, &(struct packet){.bytes = sent->bytes, .size = sent->size}, label,
                              sizeof label);
        const char *word = strcasestr(label, "snap");
        if (word == NULL || word > label + strcspn(label, " {(")) continue;
        struct text t = text_begin(n->snapshot.text, sizeof n->snapshot.text);
        n->snapshot.step = c->steps;
        text_add(&t, "n%u sent to n%u: %s", id, sent->target, label);
    }
}

void output_history_add(struct output_history *h, const struct cluster *c,
                        const struct performed *p) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->type == FACT_LOG) note_line(&h->nodes[f->node], c, p, f);
        if (f->type == FACT_STEP) note_snapshots(&h->nodes[f->node], c, f->node);
        if (f->type == FACT_PANIC) h->panicked = f->node;
    }
}

static void cite(const struct past_output *output, node_id id, struct violation *v) {
    struct evidence *e =
        output->step != 0 ? violation_add_evidence(v, output->step, id, "%s", output->text) : NULL;
    if (e != NULL) e->is_aside = true;
}

static bool is_cited(const struct violation *v, node_id id, uint64_t step) {
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (e->node == id && e->step == step) return true;
    return false;
}

void output_history_cite(const struct output_history *h, struct violation *v) {
    const struct node_output *n = &h->nodes[h->panicked];
    for (uint64_t i = 0; i < OUTPUT_HISTORY_LINES && v->message == MESSAGE_PANICKED; i++)
        cite(&n->lines[(n->line_count + i) % OUTPUT_HISTORY_LINES], h->panicked, v);
    for (node_id id = 1; id <= NODE_MAX && violation_waiting_for(v) == NULL; id++)
        if (is_cited(v, id, h->nodes[id].snapshot.step)) cite(&h->nodes[id].snapshot, id, v);
}
