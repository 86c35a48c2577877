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

/* One reply cannot show whether the write still exists. It counts as lost after the final put, or a crash of all
 * nodes. A read is stale if its node had no time to ask another. */
static const char *name_miss(const struct cluster *c, kv_id blamed, kv_id missed) {
    const struct kv_operation *o = kv_at(&c->kv_history, blamed);
    bool have_all_crashed = true;
    FOR_EACH_NODE (id, cluster_voters(c)) have_all_crashed &= c->kv.crashed_at[id] >= missed;
    if (missed < c->kv_history.final_put && c->kv_history.final_put < blamed) return "lost write";
    if (o->type == KV_GET && o->begun.step == o->ended.step && cluster_count(c) > 1)
        return "stale read";
    return have_all_crashed || o->type == KV_CAS ? "lost write" : "lost write or stale read";
}

/* `other` gets the operation that the message contrasts with the blamed one, or 0. */
static const char *name_anomaly(const struct cluster *c, const struct kv_verdict *v, kv_id *other) {
    *other = v->count > 1 && v->message != MESSAGE_KV_NOT_LINEARIZABLE ? v->cited[1] : 0;
    if (v->message == MESSAGE_KV_FAILED_WRITE) return "a refused write took effect";
    if (v->message != MESSAGE_KV_NOT_LINEARIZABLE) return NULL;
    if (v->needs_repeat) return "repeated write";
    *other = find_missed(&c->kv_history, v);
    return *other != 0 ? name_miss(c, v->cited[0], *other) : NULL;
}

/* ---- findings ---- */

void kv_report_verdict(struct checks *k, const struct kv_verdict *verdict) {
    const struct kv_history *h = &k->cluster->kv_history;
    char texts[2][VIOLATION_TEXT_SIZE / 3] = {""};
    kv_id named[2] = {verdict->cited[0]};
    const char *anomaly = name_anomaly(k->cluster, verdict, &named[1]);
    for (uint32_t i = 0; i < 2 && named[i] != 0; i++) {
        struct text t = text_begin(texts[i], sizeof texts[i]);
        kv_add_operation(&t, kv_at(h, named[i]));
    }
    check_fail(&k->found, verdict->message, .node = kv_at(h, named[0])->node, .anomaly = anomaly,
               .entry = texts[0], .other_entry = named[1] != 0 ? texts[1] : NULL);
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
