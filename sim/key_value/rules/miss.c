/* miss.c - holds the violation of a miss during the final reads, and selects its variant. */
#include "miss.h"

#include "kv_report.h"

bool miss_ignores_stale_reads(const struct checks *k) {
    return ignored_covers(&k->found.ignored, MESSAGE_KV_NOT_LINEARIZABLE, VARIANT_ANOMALY_STALE);
}

static void report_miss(struct checks *k) {
    k->miss.state = MISS_REPORTED;
    kv_report_verdict(k, &k->miss.verdict);
}

/* After an ignored stale read, its key has no order for any later reply. Only a get that contradicts the
 * writes by itself can show a loss. */
void miss_observe(struct checks *k, const struct kv_verdict *verdict) {
    const struct kv_history *h = &k->cluster->kv_history;
    const kv_id read = verdict->cited[0];
    assert(verdict->variant == VARIANT_ANOMALY_UNDECIDED);
    if (k->miss.state == MISS_REPORTED) return; /* The first miss of a step is reported. */
    if (!miss_ignores_stale_reads(k)) {
        k->miss.verdict = *verdict;
        report_miss(k);
        return;
    }
    k->found.has_ignored_harm = true;
    if (ignored_covers(&k->found.ignored, MESSAGE_KV_NOT_LINEARIZABLE, VARIANT_NONE) ||
        kv_at(h, read)->type != KV_GET || kv_at(h, read)->result != KV_OK ||
        kv_checker_find_loss(&k->store, h, read) == VARIANT_NONE)
        return;
    k->miss.verdict = *verdict;
    k->miss.state = MISS_IGNORED;
    if (h->final_put != 0 && read > h->final_put && k->cluster->goal.stage != GOAL_REACHED)
        report_miss(k);
}

void miss_report_ignored(struct checks *k) {
    if (k->miss.state != MISS_IGNORED) return;
    report_miss(k);
    findings_settle(&k->found);
}

uint32_t miss_begin_reads(struct checks *k) {
    struct violation *v = &k->found.violation;
    if (k->miss.state != MISS_REPORTED || !v->is_found || v->variant != VARIANT_ANOMALY_UNDECIDED)
        return 0;
    k->miss.state = MISS_READING;
    k->miss.violation = *v;
    v->is_found = false;
    return kv_at(&k->cluster->kv_history, k->miss.verdict.cited[0])->key;
}

/* A loss outranks a stale read, because a deposed leader may show a write that the cluster has lost.
 * `get` receives the one that has decided, or else any current one. */
static enum variant_id select_miss_variant(struct checks *k, const struct final_gets *gets,
                                           kv_id *get) {
    const struct kv_history *h = &k->cluster->kv_history;
    const kv_id read = k->miss.verdict.cited[0];
    FOR_EACH_NODE (id, cluster_ids(k->cluster)) {
        if (gets->current[id] == 0) continue;
        *get = gets->current[id];
        const enum variant_id loss = kv_checker_find_loss(&k->store, h, *get);
        if (loss != VARIANT_NONE) return loss;
    }
    FOR_EACH_OF_KEY (id, h, kv_at(h, read)->key) {
        if (id < gets->first) break;
        if (kv_at(h, id)->result != KV_OK || !kv_checker_shows_stale(&k->store, h, id, read))
            continue;
        *get = id;
        return VARIANT_ANOMALY_STALE;
    }
    return VARIANT_ANOMALY_UNDECIDED;
}

void miss_end_reads(struct checks *k, const struct final_gets *gets) {
    assert(k->miss.state == MISS_READING);
    k->miss.state = MISS_NONE;
    kv_id get = 0;
    const enum variant_id variant = select_miss_variant(k, gets, &get);
    const bool may_be_stale =
        variant == VARIANT_ANOMALY_STALE || variant == VARIANT_ANOMALY_UNDECIDED;
    if (may_be_stale && miss_ignores_stale_reads(k)) return;
    k->found.violation = k->miss.violation;
    kv_report_final_read(k, &k->found.violation, variant, get);
}
