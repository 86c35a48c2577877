/* kv_report.c - cites each operation at the step of its reply. */
#include "kv_report.h"

#include <inttypes.h>

#include "cluster/workload/client.h"
#include "cluster/workload/key_value/kv_stall.h"

static void cite(struct checks *k, kv_id id) {
    const struct kv_operation *o = kv_at(&k->cluster->kv_history, id);
    const bool has_ended = o->result != KV_PENDING;
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    kv_add_operation(&t, o);
    if (has_ended && o->begun.step != o->ended.step)
        text_add(&t, "; it was sent in step %" PRIu64, o->begun.step);
    struct evidence *e =
        check_cite(&k->found, has_ended ? o->ended.step : o->begun.step, o->node, "%s", line);
    if (e != NULL) e->operation = *o;
}

/* Evidence of one step stays in the order in which it is added. */
static void cite_in_order(struct checks *k, const kv_id *ids, uint32_t count) {
    for (kv_id last = 0;;) {
        kv_id next = UINT32_MAX;
        for (uint32_t i = 0; i < count; i++)
            if (ids[i] > last && ids[i] < next) next = ids[i];
        if (next == UINT32_MAX) return;
        cite(k, last = next);
    }
}

void kv_report_verdict(struct checks *k, const struct kv_verdict *verdict) {
    const struct kv_history *h = &k->cluster->kv_history;
    char texts[2][VIOLATION_TEXT_SIZE / 3] = {""};
    for (uint32_t i = 0; i < 2 && i < verdict->count; i++) {
        struct text t = text_begin(texts[i], sizeof texts[i]);
        kv_add_operation(&t, kv_at(h, verdict->cited[i]));
    }
    check_fail(&k->found, verdict->message, .node = kv_at(h, verdict->cited[0])->node,
               .entry = texts[0], .other_entry = verdict->count > 1 ? texts[1] : NULL);
    if (k->found.latest == NULL) return;
    const uint32_t room = EVIDENCE_OF_RULE_MAX - k->found.latest->evidence_count;
    const uint32_t shown = verdict->count <= room ? verdict->count : room - 1;
    cite_in_order(k, verdict->cited, shown);
    if (shown < verdict->count)
        check_cite(&k->found, 0, 0, "%u more operations are not shown", verdict->count - shown);
}

void kv_report_stall(struct checks *k) {
    if (k->cluster->workload != &key_value_workload || client_all_are_done(k->cluster)) return;
    const struct kv_stall stall = kv_stall_find(k->cluster);
    static const enum variant_id variants[] = {[KV_WAITS_FOR_PUT] = VARIANT_STALL_PUT,
                                               [KV_WAITS_FOR_GET] = VARIANT_STALL_GET,
                                               [KV_WAITS_FOR_COPY] = VARIANT_STALL_COPY,
                                               [KV_WAITS_FOR_WATCH] = VARIANT_STALL_WATCH,
                                               [KV_WAITS_FOR_WRITE] = VARIANT_STALL_WRITE};
    check_variant(&k->found, variants[stall.wait]);
    cite_in_order(k, stall.cited, KV_STALL_CITED);
}
