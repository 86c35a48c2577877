/* kv_checker.c - the rules for values, the order of a key, revisions and watches. */
#include "kv_checker.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

void kv_checker_reset(struct kv_checker *k) {
    k->sightings.count = k->changes.count = k->deletions.count = k->first_reports.count = 0;
}

void kv_checker_free(struct kv_checker *k) {
    free(k->sightings.items);
    free(k->changes.items);
    free(k->deletions.items);
    free(k->first_reports.items);
    free(k->search);
}

/* The operation that has just ended. The history may already hold later replies of the same step. */
struct reply {
    struct kv_checker *k;
    const struct kv_history *h;
    kv_id id;
    const struct kv_operation *o;
    /* The reads that take part in the order of the key. Any other one may be stale. */
    enum { READS_ALL, READS_OWN, READS_NONE } reads;
    /* Unless they are 0, this write has taken effect by the end of that put. */
    kv_id held_write, later_put;
};

static uint32_t *number_at(struct sparse_array *a, uint32_t index) {
    return sparse_array_at(a, index, sizeof(uint32_t));
}

static void cite(struct kv_verdict *v, kv_id id) {
    for (uint32_t i = 0; i < v->count; i++)
        if (v->cited[i] == id) return;
    if (id != 0 && v->count < REGISTER_CALLS_MAX) v->cited[v->count++] = id;
}

/* Only the first fault of a reply is kept. The first operation is the blamed one. */
constexpr int CITED_MAX = 4;
static void fail(const struct reply *r, enum message_id message, const kv_id ids[CITED_MAX]) {
    struct kv_verdict *v = &r->k->verdict;
    if (v->count > 0) return;
    v->message = message;
    for (int i = 0; i < CITED_MAX; i++) cite(v, ids[i]);
}
#define FAIL(r, message, ...) fail(r, MESSAGE_KV_##message, (kv_id[CITED_MAX]){__VA_ARGS__})

/* ---- values ---- */

static void check_value(const struct reply *r) {
    const struct kv_operation *o = r->o;
    const kv_id writer = kv_names(r->h, o->value).writer;
    if (writer == 0 || kv_at(r->h, writer)->key != o->key) {
        FAIL(r, UNWRITTEN, r->id, writer);
        return;
    }
    kv_id *first = number_at(&r->k->sightings, o->value);
    const uint64_t known = *first != 0 ? kv_at(r->h, *first)->revision : 0;
    if (o->result == KV_OK && (*first == 0 || (known == 0 && o->revision != 0))) *first = r->id;
    if (*first != 0 && !kv_may_have_written(kv_at(r->h, writer)))
        FAIL(r, FAILED_WRITE, writer, *first);
    if (known != 0 && o->revision != 0 && o->revision != known)
        FAIL(r, TWO_REVISIONS, r->id, *first, writer);
}

/* The operation that shows the revision of a write, if any does. */
static kv_id witness_of(const struct reply *r, kv_id write) {
    const kv_id first = *number_at(&r->k->sightings, kv_at(r->h, write)->value);
    return first != 0 && kv_at(r->h, write)->revision == 0 ? first : write;
}

static uint64_t revision_of(const struct reply *r, kv_id write) {
    return kv_at(r->h, witness_of(r, write))->revision;
}

/* ---- the order of a key ---- */

/* A local get or a watch may run ahead of the linearizable gets, but not beyond the final put. Returns the one
 * that has shown the value of this write before that put, or 0. */
static kv_id early_sighting(const struct reply *r, const struct kv_operation *o) {
    const kv_id first =
        kv_sets_value(o->type) && kv_is_open(o) ? *number_at(&r->k->sightings, o->value) : 0;
    if (first == 0 || r->h->final_put == 0 || kv_at(r->h, first)->type == KV_GET) return 0;
    return kv_at(r->h, first)->ended.tick < kv_at(r->h, r->h->final_put)->begun.tick ? first : 0;
}

/* Returns the tick by which a successful write is known to have taken effect, because it has ended or a
 * get has returned its value; UINT64_MAX: there is none. */
static uint64_t effect_tick(const struct kv_history *h, const struct kv_operation *write) {
    uint64_t tick = write->result == KV_OK ? write->ended.tick : UINT64_MAX;
    if (!kv_sets_value(write->type)) return tick;
    FOR_EACH_OF_KEY (id, h, write->key) {
        const struct kv_operation *o = kv_at(h, id);
        if (o->type == KV_GET && o->result == KV_OK && o->value == write->value &&
            o->ended.tick > write->begun.tick && o->ended.tick < tick)
            tick = o->ended.tick;
    }
    return tick;
}

/* Returns false if the call may be a stale read. Even a stale get shows that a write is over, unless
 * writes may repeat. */
static bool allow_stale_reads(const struct reply *r, struct register_call *call) {
    if (!register_step(KV_ABSENT, call).writes) return r->reads == READS_OWN && call->id == r->id;
    const uint64_t tick = effect_tick(r->h, kv_at(r->h, call->id));
    if (tick < r->o->ended.tick && tick < call->ended && !r->k->allows_repeats) {
        call->is_optional = false;
        call->ended = tick;
    }
    return true;
}

/* Returns false if the operation says nothing about the order. */
static bool make_call(const struct reply *r, kv_id id, bool has_revisions,
                      struct register_call *out) {
    const struct kv_operation *o = kv_at(r->h, id);
    const bool is_open = kv_is_open(o) || o->ended.tick > r->o->ended.tick;
    if (o->type == KV_LOCAL_GET || (is_open ? o->type == KV_GET : o->result == KV_REFUSED))
        return false;
    *out = (struct register_call){.id = id,
                                  .value = o->value,
                                  .expected = o->type == KV_GET ? o->value : o->expected,
                                  .is_optional = is_open,
                                  .begun = o->begun.tick,
                                  .ended = is_open ? UINT64_MAX : o->ended.tick};
    const kv_id put = early_sighting(r, o) != 0 ? r->h->final_put
                      : id == r->held_write     ? r->later_put
                                                : 0;
    if (put != 0) {
        out->is_optional = false;
        out->ended = kv_at(r->h, put)->ended.tick;
    }
    if (o->type == KV_GET) out->effect = REGISTER_READ;
    else if (o->type != KV_CAS) out->effect = REGISTER_WRITE;
    else out->effect = is_open || o->result == KV_OK ? REGISTER_SWAP : REGISTER_MISMATCH;
    if (has_revisions && register_step(KV_ABSENT, out).writes) out->revision = revision_of(r, id);
    return r->reads == READS_ALL || allow_stale_reads(r, out);
}

/* The calls before a window matter only for the values that they may have left. Such a write becomes optional,
 * which allows more orders. One that has ended before the window hides the writes before it. */
static bool may_reach_window(struct register_call *call, uint64_t window, uint64_t *hidden_before) {
    if (!register_step(KV_ABSENT, call).writes || call->ended < *hidden_before) return false;
    if (call->ended < window && call->begun > *hidden_before) *hidden_before = call->begun;
    *call = (struct register_call){
        call->id,           REGISTER_WRITE, call->value, .is_optional = true, .begun = call->begun,
        .ended = UINT64_MAX};
    return true;
}

static enum register_verdict search_order(const struct reply *r, bool has_revisions) {
    constexpr int WINDOW_CALLS = REGISTER_CALLS_MAX - 32;
    if (r->k->search == nullptr) r->k->search = calloc(1, sizeof *r->k->search);
    if (r->k->search == nullptr) shortage_exit("check the history of a key");
    struct register_search *s = r->k->search;
    struct register_call call, *first = s->calls + REGISTER_CALLS_MAX;
    uint64_t window = 0, hidden_before = 0;
    FOR_EACH_OF_KEY (id, r->h, r->o->key) {
        if (!make_call(r, id, has_revisions, &call)) continue;
        if (window != 0 && !may_reach_window(&call, window, &hidden_before)) continue;
        if (first == s->calls) return REGISTER_TOO_HARD;
        *--first = call;
        if (first == s->calls + REGISTER_CALLS_MAX - WINDOW_CALLS) window = call.begun;
    }
    s->count = (uint32_t)(s->calls + REGISTER_CALLS_MAX - first);
    memmove(s->calls, first, s->count * sizeof call);
    s->allows_repeats = r->k->allows_repeats;
    return register_check(s);
}

/* True if the calls of the last search have an order in which a write takes effect more than once. */
static bool has_order_with_repeats(struct kv_checker *k) {
    k->search->allows_repeats = true;
    return register_check(k->search) == REGISTER_LINEARIZABLE;
}

/* Returns VARIANT_NONE if the writes and these reads have an order, or may have one. */
static enum variant_id classify(const struct reply *r, enum variant_id otherwise) {
    if (search_order(r, false) != REGISTER_NO_ORDER) return VARIANT_NONE;
    const struct reply all = {r->k, r->h, r->id, r->o, .reads = READS_ALL};
    if (search_order(&all, false) != REGISTER_NO_ORDER) return otherwise;
    return has_order_with_repeats(r->k) ? VARIANT_ANOMALY_REPEATED : otherwise;
}

static void check_order(const struct reply *r) {
    struct kv_verdict *v = &r->k->verdict;
    const enum register_verdict verdict = search_order(r, true);
    if (verdict == REGISTER_TOO_HARD) v->limit = "a key has too many concurrent operations";
    if (verdict != REGISTER_NO_ORDER) return;
    const bool needs_revisions = search_order(r, false) != REGISTER_NO_ORDER;
    if (needs_revisions) {
        FAIL(r, REVISION_ORDER, r->id);
    } else {
        FAIL(r, NOT_LINEARIZABLE, r->id);
        v->fits_repeat = has_order_with_repeats(r->k);
        const struct reply writes = {r->k, r->h, r->id, r->o, .reads = READS_NONE};
        v->variant = classify(&writes, VARIANT_ANOMALY_COMPARE);
        if (v->variant == VARIANT_NONE) v->variant = VARIANT_ANOMALY_UNDECIDED;
    }
    search_order(r, needs_revisions);
    register_reduce(r->k->search);
    for (uint32_t i = r->k->search->count; i-- > 0;) {
        const struct register_call *call = &r->k->search->calls[i];
        cite(v, call->id);
        if (call->revision != 0) cite(v, witness_of(r, call->id));
        if (!call->is_optional) cite(v, early_sighting(r, kv_at(r->h, call->id)));
    }
}

/* ---- a stale read or a lost write ---- */

enum variant_id kv_checker_find_loss(struct kv_checker *k, const struct kv_history *h, kv_id get) {
    assert(kv_at(h, get)->type == KV_GET && kv_at(h, get)->result == KV_OK);
    return classify(&(struct reply){k, h, get, kv_at(h, get), .reads = READS_OWN},
                    VARIANT_ANOMALY_LOST);
}

/* Deletes have no unique values, so all of them must have ended. */
static bool is_written_before(const struct kv_history *h, const struct kv_operation *get,
                              uint64_t tick) {
    bool is_written = false;
    FOR_EACH_OF_KEY (id, h, get->key) {
        const struct kv_operation *o = kv_at(h, id);
        if (!kv_may_have_written(o) || o->value != get->value) continue;
        if (effect_tick(h, o) > tick) return false;
        is_written = true;
    }
    return is_written;
}

bool kv_checker_shows_stale(struct kv_checker *k, const struct kv_history *h, kv_id get,
                            kv_id read) {
    const struct kv_operation *later = kv_at(h, get), *o = kv_at(h, read);
    const bool is_missed = o->type == KV_GET
                               ? later->value != o->value
                               : o->result == KV_MISMATCH && later->value == o->expected;
    return is_missed && is_written_before(h, later, o->begun.tick) &&
           kv_checker_find_loss(k, h, get) == VARIANT_NONE;
}

/* ---- the revision of the store ---- */

static void check_store_revision(const struct reply *r) {
    const struct kv_operation *o = r->o;
    if (o->newest == 0 || o->type == KV_LOCAL_GET) return;
    const uint64_t before = kv_at(r->h, o->newest)->store_revision;
    if (o->store_revision < before ||
        (kv_is_write(o->type) && o->revision != 0 && o->revision <= before))
        FAIL(r, REVISION_BACK, r->id, o->newest);
}

static bool may_be_deleted(const struct reply *r, kv_id write) {
    FOR_EACH_OF_KEY (id, r->h, r->o->key) {
        const struct kv_operation *o = kv_at(r->h, id);
        if (o->type == KV_DELETE && kv_may_have_written(o) && o->revision == 0 &&
            (kv_is_open(o) || o->ended.tick > kv_at(r->h, write)->begun.tick))
            return true;
    }
    return false;
}

/* Even a stale read shows the key as it was at the revision that it names. */
static void check_read_at_revision(const struct reply *r) {
    const struct kv_operation *o = r->o;
    kv_id last = 0;
    uint64_t revision = o->revision;
    FOR_EACH_OF_KEY (id, r->h, o->key) {
        const uint64_t own = kv_is_write(kv_at(r->h, id)->type) ? revision_of(r, id) : 0;
        if (own <= revision || own > o->store_revision) continue;
        last = id;
        revision = own;
    }
    if (last == 0 || kv_at(r->h, last)->value == o->value) return;
    if (o->value == KV_ABSENT ? !may_be_deleted(r, last) : o->revision != 0)
        FAIL(r, MISSING_CHANGE, r->id, last, witness_of(r, last));
}

/* ---- watches ---- */

/* The position of the first known change that has at least this revision. */
static uint32_t find_change(const struct reply *r, uint64_t revision) {
    const kv_id *changes = r->k->changes.items;
    uint32_t low = 0, high = r->k->changes.count;
    while (low < high) {
        const uint32_t middle = (low + high) / 2;
        if (kv_at(r->h, changes[middle])->revision < revision) low = middle + 1;
        else high = middle;
    }
    return low;
}

static kv_id change_at(const struct reply *r, uint32_t position) {
    return position < r->k->changes.count ? *number_at(&r->k->changes, position) : 0;
}

/* A watch without a first revision begins with whatever it reports first. */
static void check_report(const struct reply *r) {
    const struct kv_operation *o = r->o;
    const kv_id watch = kv_names(r->h, o->watch).watch;
    const uint64_t next =
        o->previous != 0 ? kv_at(r->h, o->previous)->revision + 1 : kv_at(r->h, watch)->revision;
    if (o->previous == 0) *number_at(&r->k->first_reports, o->watch) = r->id;
    if (o->revision < next) FAIL(r, WATCH_ORDER, r->id, o->previous, watch);
    const kv_id due = next != 0 ? change_at(r, find_change(r, next)) : 0;
    if (due != 0 && kv_at(r->h, due)->revision <= o->revision - (o->type == KV_EVENT))
        FAIL(r, WATCH_GAP, r->id, due, o->previous, watch);
}

/* No watch has reported this change before, so none may have passed it. */
static void check_not_passed(const struct reply *r, uint32_t watch) {
    const struct kv_names names = kv_names(r->h, watch);
    const kv_id first = *number_at(&r->k->first_reports, watch);
    if (first == 0) return;
    const uint64_t start = kv_at(r->h, names.watch)->revision;
    if (r->o->revision < (start != 0 ? start : kv_at(r->h, first)->revision + 1)) return;
    kv_id after = 0, before = names.last_report;
    for (; before != 0 && kv_at(r->h, before)->revision >= r->o->revision;
         before = kv_at(r->h, before)->previous)
        after = before;
    if (after != 0 && kv_at(r->h, after)->ended.tick < r->o->ended.tick)
        FAIL(r, WATCH_GAP, after, r->id, before, names.watch);
}

/* Deletes have no unique values, so they can only be counted. */
static void check_deletion(const struct reply *r) {
    uint32_t possible = 0;
    FOR_EACH_OF_KEY (id, r->h, r->o->key)
        possible += kv_at(r->h, id)->type == KV_DELETE && kv_may_have_written(kv_at(r->h, id));
    if (*number_at(&r->k->deletions, r->o->key) <= possible || r->k->verdict.count > 0) return;
    FAIL(r, EXTRA_DELETE, r->id);
    for (uint32_t i = r->k->changes.count; i-- > 0;) {
        const struct kv_operation *o = kv_at(r->h, change_at(r, i));
        if (o->key == r->o->key && o->value == KV_ABSENT) cite(&r->k->verdict, change_at(r, i));
    }
    FOR_EACH_OF_KEY (id, r->h, r->o->key)
        if (kv_at(r->h, id)->type == KV_DELETE) cite(&r->k->verdict, id);
}

static void check_change(const struct reply *r) {
    const uint32_t position = find_change(r, r->o->revision), count = r->k->changes.count;
    const kv_id known = change_at(r, position);
    if (known != 0 && kv_at(r->h, known)->revision == r->o->revision) {
        if (kv_at(r->h, known)->key != r->o->key || kv_at(r->h, known)->value != r->o->value)
            FAIL(r, REVISION_REUSED, r->id, known);
        return;
    }
    kv_id *changes = number_at(&r->k->changes, count) - count;
    memmove(changes + position + 1, changes + position, (count - position) * sizeof *changes);
    changes[position] = r->id;
    if (r->o->value == KV_ABSENT) ++*number_at(&r->k->deletions, r->o->key);
    for (uint32_t watch = 1; watch < r->k->first_reports.count; watch++) check_not_passed(r, watch);
}

/* ---- replicas ---- */

static void clear_verdict(struct kv_verdict *v) {
    v->count = 0;
    v->has_compared = false;
    v->limit = nullptr;
    v->variant = VARIANT_NONE;
}

static bool has_checksum_varied(const struct kv_history *h, const struct kv_operation *last) {
    for (kv_id id = last->previous; id != 0; id = kv_at(h, id)->previous)
        if (strcmp(kv_at(h, id)->note, last->note) != 0) return true;
    return false;
}

/* The earlier checksums of one index agree with each other, so the last one stands for all. */
const struct kv_verdict *kv_checker_compare(struct kv_checker *k, const struct kv_history *h,
                                            kv_id id) {
    const struct kv_operation *o = kv_at(h, id);
    assert(kv_is_checksum(o));
    clear_verdict(&k->verdict);
    kv_id other = o->previous;
    while (other != 0 && kv_at(h, other)->revision != o->revision)
        other = kv_at(h, other)->previous;
    if (other == 0) return &k->verdict;
    const bool differs = strcmp(kv_at(h, other)->note, o->note) != 0;
    k->verdict.has_compared =
        differs || (kv_at(h, other)->node != o->node && has_checksum_varied(h, o));
    if (differs)
        fail(&(struct reply){k, h, id, o, .reads = READS_ALL}, MESSAGE_CHECKSUM_DIFFERS,
             (kv_id[CITED_MAX]){id, other});
    return &k->verdict;
}

/* Returns a successful put between the two operations, or 0. */
static kv_id find_put_between(const struct kv_history *h, kv_id earlier, kv_id later) {
    for (kv_id id = earlier > h->final_put ? earlier : h->final_put; id < later; id++) {
        const struct kv_operation *o = kv_at(h, id);
        if (kv_has_written(o) && o->begun.tick > kv_at(h, earlier)->ended.tick &&
            o->ended.tick < kv_at(h, later)->begun.tick)
            return id;
    }
    return 0;
}

/* A replica applies only committed writes (5.4.3). Like the final put, each later one follows them in the log. */
const struct kv_verdict *kv_checker_compare_copies(struct kv_checker *k, const struct kv_history *h,
                                                   kv_id get) {
    const struct reply r = {k, h, get, kv_at(h, get), .reads = READS_ALL};
    assert(r.o->type == KV_GET && r.o->result == KV_OK && h->final_put != 0);
    clear_verdict(&k->verdict);
    FOR_EACH_OF_KEY (id, h, r.o->key) {
        const struct kv_operation *copy = kv_at(h, id);
        if (copy->type != KV_LOCAL_GET || copy->result != KV_OK) continue;
        struct reply held = r;
        held.held_write = kv_names(h, copy->value).writer;
        if (held.held_write == 0 || !kv_is_open(kv_at(h, held.held_write))) continue;
        held.later_put = find_put_between(h, id, get);
        if (held.later_put == 0) continue;
        k->verdict.has_compared = true;
        if (search_order(&held, false) == REGISTER_NO_ORDER &&
            search_order(&r, false) == REGISTER_LINEARIZABLE)
            fail(&r, MESSAGE_COPY_UNCOMMITTED,
                 (kv_id[CITED_MAX]){id, get, held.held_write, held.later_put});
    }
    return &k->verdict;
}

/* ---- all of them ---- */

const struct kv_verdict *kv_checker_observe(struct kv_checker *k, const struct kv_history *h,
                                            kv_id id, bool has_watches) {
    const struct kv_operation *o = kv_at(h, id);
    const struct reply r = {k, h, id, o, .reads = READS_ALL};
    clear_verdict(&k->verdict);
    if (o->key == KV_GARBAGE) FAIL(&r, UNWRITTEN, id);
    if (o->key == KV_GARBAGE || o->result == KV_UNKNOWN || o->type == KV_CALL) return &k->verdict;
    if (o->value != KV_ABSENT) check_value(&r);
    if (o->key != 0 && k->verdict.count == 0) check_order(&r);
    if (o->store_revision != 0) check_store_revision(&r);
    if (o->store_revision != 0 && kv_is_read(o->type)) check_read_at_revision(&r);
    if (has_watches && o->key != 0 && o->revision != 0) check_change(&r);
    if (has_watches && o->key != 0 && o->value == KV_ABSENT) check_deletion(&r);
    if (o->type >= KV_EVENT) check_report(&r);
    return &k->verdict;
}
