/* check_key_value.c - gives the replies of a store to kv_checker.h (key-value, state-machine-safety). */
#include "check/rules/rules.h"
#include "kv_report.h"
#include "miss.h"

static void check_replicas(struct checks *k, const struct kv_history *h, kv_id id) {
    const struct kv_operation *o = kv_at(h, id);
    const bool is_final_get = o->type == KV_GET && o->result == KV_OK && h->final_put != 0;
    if (!kv_is_checksum(o) && !is_final_get) return;
    const struct kv_verdict *verdict = is_final_get ? kv_checker_compare_copies(&k->store, h, id)
                                                    : kv_checker_compare(&k->store, h, id);
    if (verdict->has_compared) count_case(k, is_final_get ? CASE_KV_COPY : CASE_KV_CHECKSUM);
    if (verdict->count > 0 && k->miss.state != MISS_READING) kv_report_verdict(k, verdict);
}

/* Any result is legal until a client knows that the key has had a value. */
static bool reads_known_key(const struct kv_history *h, const struct kv_operation *o) {
    if ((o->type != KV_GET && o->type != KV_CAS) || o->result == KV_REFUSED) return false;
    FOR_EACH_OF_KEY (id, h, o->key) {
        const struct kv_operation *earlier = kv_at(h, id);
        if (earlier->result == KV_OK && earlier->ended.tick < o->begun.tick &&
            (kv_sets_value(earlier->type) ||
             (earlier->type == KV_GET && earlier->value != KV_ABSENT)))
            return true;
    }
    return false;
}

static void count_reply(struct checks *k, const struct kv_history *h, const struct kv_operation *o,
                        const struct kv_verdict *verdict) {
    if (o->type == KV_EVENT || o->type == KV_PROGRESS) count_case(k, CASE_KV_WATCH);
    if (o->type == KV_CALL || kv_is_open(o)) return;
    count_case(k, CASE_KV_REPLY);
    if (o->revision != 0 || o->store_revision != 0) count_case(k, CASE_KV_REVISION);
    const bool has_no_order = verdict->count > 0 && verdict->message == MESSAGE_KV_NOT_LINEARIZABLE;
    if (has_no_order || reads_known_key(h, o)) count_case(k, CASE_KV_READ);
}

void check_key_value(struct checks *k, const struct observation *o) {
    const struct kv_history *h = &o->cluster->kv_history;
    if (kv_history_is_full(h))
        findings_reach_limit(&k->found, "more operations on a store than the simulator can hold");
    k->store.allows_repeats = !sees(k, SEES_SINGLE_WRITES);
    if (k->found.enabled & check_bit(CHECK_STATE_MACHINE_SAFETY))
        check_replicas(k, h, o->fact->u.operation);
    if (!(k->found.enabled & check_bit(CHECK_KEY_VALUE))) return;
    const struct kv_verdict *verdict =
        kv_checker_observe(&k->store, h, o->fact->u.operation, sees(k, SEES_WATCHES));
    count_reply(k, h, kv_at(h, o->fact->u.operation), verdict);
    if (k->miss.state == MISS_READING) return;
    if (verdict->variant == VARIANT_ANOMALY_UNDECIDED) miss_observe(k, verdict);
    else if (verdict->count > 0) kv_report_verdict(k, verdict);
    else if (verdict->limit != nullptr) findings_reach_limit(&k->found, verdict->limit);
}
