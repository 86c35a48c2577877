/* odd_replica.c - reads the checksums of the run, and the snapshots that its decoder has seen. */
#include "odd_replica.h"

#include <inttypes.h>

#include "action_text.h"
#include "cluster/world/wire/wire_traffic.h"
#include "key_value/clients/kv_checksums.h"

/* Returns the step of the last checksum below that index which another node shares, or 0. */
static uint64_t add_agreement(struct text *t, const struct kv_history *h, node_id node,
                              uint64_t index) {
    for (kv_id id = h->last_checksum; id != 0; id = kv_at(h, id)->previous) {
        const struct kv_operation *o = kv_at(h, id);
        if (o->node != node || o->revision >= index) continue;
        const node_set others = kv_checksums_agreeing(h, id) & ~node_bit(node);
        if (others == 0) continue;
        text_add(t, "n%u last agreed with ", node);
        action_text_nodes(others, t);
        text_add(t, " at index %" PRIu64 ", in step %" PRIu64 "; since then, it ", o->revision,
                 o->ended.step);
        return o->begun.step;
    }
    text_add(t, "n%u has no earlier checksum in common with another node; in this run, it ", node);
    return 0;
}

static void add_snapshots(struct text *t, const struct wire_log *log, node_id node, uint64_t from,
                          uint64_t to) {
    const struct wire_message *last = nullptr;
    for (wire_id id = 1; id <= log->last; id++) {
        const struct wire_message *m = wire_at(log, id);
        if (m->kind == WIRE_SNAPSHOT && m->target == node && m->step > from && m->step <= to)
            last = m;
    }
    if (last == nullptr) text_add(t, "was sent no snapshot, and ");
    else
        text_add(t, "was sent a snapshot, last in step %" PRIu64 " with index %" PRIu64 ", and ",
                 last->step, last->index);
}

static void cite_past(const struct packet_history *h, const struct cluster *c, node_id node,
                      uint64_t index, struct violation *v) {
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    const uint64_t since = add_agreement(&t, &c->kv_history, node, index);
    if (wire_is_decoded(c)) add_snapshots(&t, &c->wire, node, since, v->step);
    if (h->start_steps[node] <= since) text_add(&t, "has not restarted");
    else text_add(&t, "has restarted, last after step %" PRIu64, h->start_steps[node]);
    violation_add_evidence(v, 0, 0, "%s", line);
}

void odd_replica_cite(const struct packet_history *h, const struct cluster *c,
                      struct violation *v) {
    if (v->message != MESSAGE_CHECKSUM_DIFFERS) return;
    const struct kv_operation first = v->evidence[0].operation, second = v->evidence[1].operation;
    const struct odd_checksum odd = kv_checksums_find_odd(&c->kv_history, first.revision);
    if (odd.id == 0) {
        violation_add_evidence(v, 0, 0, "no majority of checksums shows which node is wrong");
        cite_past(h, c, (node_id)first.node, first.revision, v);
        if (second.node != first.node) cite_past(h, c, (node_id)second.node, first.revision, v);
        return;
    }
    const struct kv_operation *o = kv_at(&c->kv_history, odd.id);
    char others[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(others, sizeof others);
    action_text_nodes(odd.others, &t);
    violation_add_evidence(v, 0, 0,
                           "n%u is the odd node: %s agree on another state at index %" PRIu64,
                           o->node, others, o->revision);
    cite_past(h, c, (node_id)o->node, first.revision, v);
}
