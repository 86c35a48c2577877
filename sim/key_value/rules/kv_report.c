/* kv_report.c - cites each operation at the step of its reply. */
#include "kv_report.h"

#include <inttypes.h>
#include <string.h>

#include "cluster/workload/client.h"
#include "key_value/clients/kv_stall.h"

static void cite_operation(struct checks *k, kv_id id) {
    const struct kv_operation *o = kv_at(&k->cluster->kv_history, id);
    const bool has_ended = o->result != KV_PENDING;
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    kv_add_operation(&t, o);
    if (has_ended && o->begun.step != o->ended.step)
        text_add(&t, "; it was sent in step %" PRIu64, o->begun.step);
    struct evidence *e =
        check_cite(&k->found, has_ended ? o->ended.step : o->begun.step, o->node, "%s", line);
    if (e != nullptr) e->operation = *o;
}

/* Evidence of one step stays in the order in which it is added. */
static void cite_in_order(struct checks *k, const kv_id *ids, uint32_t count) {
    for (kv_id last = 0;;) {
        kv_id next = UINT32_MAX;
        for (uint32_t i = 0; i < count; i++)
            if (ids[i] > last && ids[i] < next) next = ids[i];
        if (next == UINT32_MAX) return;
        cite_operation(k, last = next);
    }
}

/* ---- the name of an anomaly ---- */

/* Returns the last cited success with that value, or with any other, that had ended before `later` was sent. */
static kv_id find_before(const struct kv_history *h, const struct kv_verdict *v, kv_id later,
                         uint32_t value, bool is_equal) {
    kv_id found = 0;
    for (const kv_id *id = v->cited; id < v->cited + v->count; id++) {
        const struct kv_operation *o = kv_at(h, *id);
        if (o->result == KV_OK && (o->value == value) == is_equal &&
            o->ended.tick < kv_at(h, later)->begun.tick && *id > found)
            found = *id;
    }
    return found;
}

/* Returns the operation whose newer value the blamed one has missed, or 0. */
static kv_id find_missed(const struct kv_history *h, const struct kv_verdict *v) {
    const struct kv_operation *o = kv_at(h, v->cited[0]);
    if (o->result != KV_OK || (o->type != KV_GET && o->type != KV_CAS)) return 0;
    const uint32_t seen = o->type == KV_CAS ? o->expected : o->value;
    const kv_id missed = find_before(h, v, v->cited[0], seen, false);
    return missed != 0 && (seen == KV_ABSENT || find_before(h, v, missed, seen, true) != 0) ? missed
                                                                                            : 0;
}

static const char *name_anomaly(const struct kv_verdict *v, enum variant_id variant, kv_id missed) {
    if (v->message == MESSAGE_KV_FAILED_WRITE) return "a refused write took effect";
    if (variant == VARIANT_ANOMALY_REPEATED) return "repeated write";
    if (variant == VARIANT_ANOMALY_LOST) return "lost write";
    if (variant == VARIANT_ANOMALY_STALE)
        return v->fits_repeat ? "stale read or repeated write" : "stale read";
    if (variant == VARIANT_ANOMALY_UNDECIDED && v->fits_repeat)
        return "lost write, stale read or repeated write";
    return variant == VARIANT_ANOMALY_UNDECIDED && missed != 0 ? "lost write or stale read"
                                                               : nullptr;
}

/* ---- findings ---- */

/* The blamed operation, and the one that the message contrasts with it. */
typedef char operation_texts[2][VIOLATION_TEXT_SIZE / 3];

/* The result borrows from `texts`. */
static struct violation_fields fields_of(const struct kv_history *h, const struct kv_verdict *v,
                                         enum variant_id variant, operation_texts texts) {
    kv_id named[2] = {v->cited[0], v->count > 1 ? v->cited[1] : 0};
    if (v->message == MESSAGE_KV_NOT_LINEARIZABLE)
        named[1] = variant != VARIANT_ANOMALY_REPEATED ? find_missed(h, v) : 0;
    for (uint32_t i = 0; i < 2 && named[i] != 0; i++) {
        struct text t = text_begin(texts[i], sizeof texts[i]);
        kv_add_operation(&t, kv_at(h, named[i]));
    }
    return (struct violation_fields){.node = kv_at(h, named[0])->node,
                                     .anomaly = name_anomaly(v, variant, named[1]),
                                     .entry = texts[0],
                                     .other_entry = named[1] != 0 ? texts[1] : nullptr};
}

void kv_report_verdict(struct checks *k, const struct kv_verdict *verdict) {
    operation_texts texts;
    k->found.arguments = fields_of(&k->cluster->kv_history, verdict, verdict->variant, texts);
    findings_report(&k->found, verdict->message);
    check_variant(&k->found, verdict->variant);
    if (k->found.latest == nullptr) return;
    const uint32_t room = EVIDENCE_OF_RULE_MAX - k->found.latest->evidence_count;
    const uint32_t shown = verdict->count <= room ? verdict->count : room - 1;
    cite_in_order(k, verdict->cited, shown);
    if (shown < verdict->count)
        check_cite(&k->found, 0, 0, "%u more operations are not shown", verdict->count - shown);
}

/* The step and the evidence stay those of the miss. */
void kv_report_final_read(struct checks *k, struct violation *v, enum variant_id variant,
                          kv_id get) {
    const struct kv_history *h = &k->cluster->kv_history;
    operation_texts texts;
    const struct violation_fields fields = fields_of(h, &k->miss.verdict, variant, texts);
    const struct violation named = violation_make(v->message, v->step, &fields);
    memcpy(v->text, named.text, sizeof v->text);
    memcpy(v->fields, named.fields, sizeof v->fields);
    memcpy(v->strings, named.strings, sizeof v->strings);
    v->field_count = named.field_count;
    v->variant = variant;
    if (get == 0) {
        violation_add_evidence(v, 0, 0, "no final read of that key has succeeded");
        return;
    }
    struct text t = text_begin(texts[0], sizeof texts[0]);
    kv_add_operation(&t, kv_at(h, get));
    violation_add_evidence(v, 0, 0, "in the final reads, %s%s", texts[0],
                           variant == VARIANT_ANOMALY_UNDECIDED ? ", which fits both" : "");
}

void kv_report_stall(struct checks *k) {
    if (k->cluster->workload != &key_value_workload || client_all_are_done(k->cluster)) return;
    const struct kv_stall stall = kv_stall_find(k->cluster);
    check_variant(&k->found, kv_stall_variant(stall.wait));
    cite_in_order(k, stall.cited, KV_STALL_CITED);
}
