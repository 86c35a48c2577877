/* kv_requests.c - writes the history of a key-value store, and counts its results. */
#include "kv_requests.h"

#include "kv_state.h"
#include "replacement.h"

void kv_requests_clear(struct cluster *c) {
    c->results.count = 0;
    if (!node_has_kv(c->impl, KV_PUT)) return;
    kv_history_clear(&c->kv_history);
    *c->kv = (struct kv_clients){0};
}

/* The driver counts a step only when it has ended. */
static struct kv_moment in_step(const struct cluster *c) {
    return (struct kv_moment){.step = c->steps + 1, .at_us = c->clock_us};
}

static bool is_pending_at(const struct cluster *c, node_id id, kv_id request) {
    const struct kv_operation *o = request != 0 ? kv_at(&c->kv_history, request) : nullptr;
    return o != nullptr && o->node == id && o->result == KV_PENDING && o->type != KV_CANCEL;
}

static bool is_number(uint32_t number) { return number >= 1 && number <= KV_NUMBER_MAX; }

enum action_status kv_requests_begin(struct cluster *c, node_id id, const struct kv_request *r) {
    struct kv_history *h = &c->kv_history;
    const kv_id watch = kv_names(h, r->key).watch;
    if (r->type == KV_CALL ? r->member == 0 && !node_has_call(c->impl, r->name)
                           : !node_has_kv(c->impl, r->type))
        return ACTION_UNSUPPORTED;
    if (kv_history_is_full(h) || (r->type != KV_CALL && !is_number(r->key)) ||
        r->expected > KV_NUMBER_MAX || (kv_sets_value(r->type) && !is_number(r->value)))
        return ACTION_KV_LIMIT;
    if (kv_sets_value(r->type) && kv_names(h, r->value).writer != 0) return ACTION_VALUE_USED;
    if (r->type == KV_WATCH && watch != 0) return ACTION_WATCH_USED;
    if (r->type == KV_CANCEL) {
        if (!is_pending_at(c, id, watch)) return ACTION_NO_WATCH;
        kv_history_end(h, watch, &(struct kv_reply){.result = KV_OK}, in_step(c));
    }
    const enum action_status status = r->member != 0 ? replacement_begin_request(c, r) : ACTION_OK;
    if (status == ACTION_OK) kv_history_begin(h, id, r, in_step(c));
    return status;
}

/* A store that finds a mismatch in every compare-and-set has not shown that one works. */
static void count(struct cluster *c, const struct kv_operation *o, const char *error) {
    if (o->result == KV_MISMATCH) error = "mismatch";
    if (error == nullptr || error[0] == 0) error = kv_result_names[o->result];
    if (o->type != KV_WATCH || o->result != KV_OK)
        result_counts_note(&c->results, o->type == KV_CALL ? o->name : kv_type_names[o->type],
                           o->result == KV_OK ? nullptr : error);
    if (kv_has_written(o)) cluster_count_acknowledged(c);
    if (o->type == KV_GET && o->result == KV_OK) cluster_cover(c, COVERAGE_READ_SERVED);
}

static void add_operation_fact(struct cluster *c, node_id id, kv_id operation) {
    record_add(c, FACT_KV, id)->u.operation = operation;
    c->record.has_answers = true;
}

void kv_requests_reply(struct cluster *c, node_id id, kv_id request, const struct kv_reply *r) {
    if (!is_pending_at(c, id, request)) return;
    kv_history_end(&c->kv_history, request, r, in_step(c));
    const struct kv_operation *o = kv_at(&c->kv_history, request);
    add_operation_fact(c, id, request);
    count(c, o, r->note);
    replacement_end_request(c, request);
    if (o->result == KV_OK && o->value != KV_ABSENT) c->setup_awaits &= ~node_bit(id);
    if (!kv_has_written(o)) return;
    c->setup_awaits &= ~(node_set)1;
    if (c->kv->write_count++ == 0) c->kv->first_write = request;
    c->kv->last_write = request;
}

void kv_requests_report(struct cluster *c, node_id id, kv_id request, const struct kv_reply *r) {
    if (!is_pending_at(c, id, request) || kv_history_is_full(&c->kv_history)) return;
    const kv_id report = kv_history_report(&c->kv_history, request, r, in_step(c));
    if (report != 0) add_operation_fact(c, id, report);
    if (r->key != 0) result_counts_note(&c->results, kv_type_names[KV_WATCH], nullptr);
}

void kv_requests_crash(struct cluster *c, node_id id) {
    const struct kv_reply lost = {.result = KV_UNKNOWN, .note = "the node went down"};
    while (c->kv->crashed_at[id] < c->kv_history.last) {
        const kv_id request = ++c->kv->crashed_at[id];
        if (!is_pending_at(c, id, request)) continue;
        kv_history_end(&c->kv_history, request, &lost,
                       (struct kv_moment){.step = c->steps, .at_us = c->clock_us});
        count(c, kv_at(&c->kv_history, request), "no reply");
        replacement_end_request(c, request);
    }
}

/* A follower need not serve any request, and then nothing shows when it has the first write. */
void kv_requests_limit_setup(struct cluster *c) {
    constexpr int ELECTIONS = 4;
    if (c->kv->first_write == 0) return;
    const uint64_t written_us = kv_at(&c->kv_history, c->kv->first_write)->ended.at_us;
    if (c->clock_us >= written_us + (uint64_t)ELECTIONS * c->config.election_us_max)
        c->setup_awaits = 0;
}
