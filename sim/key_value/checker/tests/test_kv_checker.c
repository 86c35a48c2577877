/* test_kv_checker.c - histories on either side of a rule, which campaigns seldom produce. */
#include <criterion/criterion.h>

#include "key_value/checker/kv_checker.h"

#define LEGAL MESSAGE_COUNT

static struct kv_history history;
static struct kv_checker checker;

static kv_id begin(enum kv_type type, uint32_t value) {
    const struct kv_request r = {.type = (uint8_t)type, .key = 1, .value = value};
    return kv_history_begin(&history, 1, &r, (struct kv_moment){0});
}

static enum message_id observe(kv_id id) {
    const struct kv_verdict *v = kv_checker_observe(&checker, &history, id, true);
    cr_assert_null(v->limit);
    return v->count > 0 ? v->message : LEGAL;
}

static enum message_id end(kv_id id, enum kv_result result, uint32_t value, uint64_t revision) {
    const struct kv_reply r = {.result = result, .value = value, .revision = revision};
    kv_history_end(&history, id, &r, (struct kv_moment){0});
    return observe(id);
}

static enum message_id put(uint32_t value) { return end(begin(KV_PUT, value), KV_OK, 0, 0); }
static enum message_id get(uint32_t value) { return end(begin(KV_GET, 0), KV_OK, value, 0); }

static enum message_id report(kv_id watch, uint32_t value, uint64_t revision) {
    const struct kv_reply r = {.result = KV_OK, .key = 1, .value = value, .revision = revision};
    return observe(kv_history_report(&history, watch, &r, (struct kv_moment){0}));
}

Test(kv_checker, an_unknown_write_takes_effect_late_but_only_once) {
    cr_assert(end(begin(KV_DELETE, 0), KV_UNKNOWN, 0, 0) == LEGAL);
    cr_assert(put(1) == LEGAL && get(KV_ABSENT) == LEGAL && put(2) == LEGAL);
    cr_assert(get(KV_ABSENT) == MESSAGE_KV_NOT_LINEARIZABLE);
}

static enum message_id execute_write_twice(void) {
    const kv_id write = begin(KV_PUT, 1);
    cr_assert(get(1) == LEGAL && put(2) == LEGAL && get(2) == LEGAL);
    cr_assert(end(write, KV_OK, 0, 0) == LEGAL);
    return get(1);
}

Test(kv_checker, a_write_must_not_repeat) {
    cr_assert(execute_write_twice() == MESSAGE_KV_NOT_LINEARIZABLE);
}

Test(kv_checker, a_store_that_may_repeat_a_write_does_so_only_until_it_answers) {
    checker.allows_repeats = true;
    cr_assert(execute_write_twice() == LEGAL && put(3) == LEGAL);
    cr_assert(get(1) == MESSAGE_KV_NOT_LINEARIZABLE);
}

/* Returns what a further get of that value shows about a loss. */
static enum variant_id final_get(uint32_t value) {
    get(value);
    return kv_checker_find_loss(&checker, &history, history.last);
}

static bool last_get_shows_stale(kv_id read) {
    return kv_checker_shows_stale(&checker, &history, history.last, read);
}

Test(kv_checker, a_later_get_shows_a_stale_read_a_loss_or_neither) {
    cr_assert(put(1) == LEGAL && put(2) == LEGAL && get(1) == MESSAGE_KV_NOT_LINEARIZABLE);
    cr_assert(checker.verdict.variant == VARIANT_ANOMALY_UNDECIDED);
    const kv_id miss = history.last;
    cr_assert(final_get(2) == VARIANT_NONE && last_get_shows_stale(miss));
    cr_assert(final_get(1) == VARIANT_ANOMALY_LOST && !last_get_shows_stale(miss));
    cr_assert(final_get(KV_ABSENT) == VARIANT_ANOMALY_LOST && !last_get_shows_stale(miss));
    put(3);
    cr_assert(final_get(3) == VARIANT_NONE && !last_get_shows_stale(miss));
}

/* Either the first get was stale, or the value that it has returned is lost. */
Test(kv_checker, two_gets_that_disagree_about_concurrent_writes_show_neither) {
    const kv_id write = begin(KV_PUT, 1);
    cr_assert(put(2) == LEGAL && end(write, KV_OK, 0, 0) == LEGAL && get(1) == LEGAL);
    cr_assert(get(2) == MESSAGE_KV_NOT_LINEARIZABLE);
    const kv_id miss = history.last;
    cr_assert(final_get(2) == VARIANT_NONE && !last_get_shows_stale(miss));
}

Test(kv_checker, a_value_that_only_a_get_has_shown_can_be_lost) {
    cr_assert(end(begin(KV_PUT, 1), KV_UNKNOWN, 0, 0) == LEGAL && get(1) == LEGAL);
    cr_assert(final_get(KV_ABSENT) == VARIANT_ANOMALY_LOST);
}

Test(kv_checker, an_overwritten_value_that_returns_is_a_repeated_write) {
    cr_assert(end(begin(KV_PUT, 1), KV_UNKNOWN, 0, 0) == LEGAL && get(1) == LEGAL);
    cr_assert(put(2) == LEGAL && final_get(1) == VARIANT_ANOMALY_REPEATED);
}

Test(kv_checker, a_write_cannot_be_refused_after_it_was_seen) {
    const kv_id write = begin(KV_PUT, 1);
    cr_assert(end(begin(KV_LOCAL_GET, 0), KV_OK, 1, 0) == LEGAL && get(KV_ABSENT) == LEGAL);
    cr_assert(end(write, KV_REFUSED, 0, 0) == MESSAGE_KV_FAILED_WRITE);
}

Test(kv_checker, many_concurrent_puts_are_decided) {
    constexpr int COUNT = 100;
    for (uint32_t value = 1; value <= COUNT; value++) begin(KV_PUT, value);
    for (kv_id id = 1; id <= COUNT; id++) cr_assert(end(id, KV_OK, 0, 0) == LEGAL);
    cr_assert(get(1) == LEGAL);
}

Test(kv_checker, a_later_reply_shows_a_gap_but_not_before_the_first_event) {
    for (uint32_t value = 1; value <= 4; value++) begin(KV_PUT, value);
    const kv_id watch = begin(KV_WATCH, 0);
    cr_assert(report(watch, 2, 20) == LEGAL && report(watch, 4, 40) == LEGAL);
    cr_assert(end(1, KV_OK, 0, 10) == LEGAL);
    cr_assert(end(3, KV_OK, 0, 30) == MESSAGE_KV_WATCH_GAP);
}

Test(kv_checker, a_watch_reports_a_change_only_once) {
    const kv_id watch = begin(KV_WATCH, 0);
    cr_assert(put(1) == LEGAL && report(watch, 1, 7) == LEGAL);
    cr_assert(report(watch, 1, 7) == MESSAGE_KV_WATCH_ORDER);
}

Test(kv_checker, a_local_get_must_not_return_the_value_of_another_key) {
    const struct kv_request other = {.type = KV_LOCAL_GET, .key = 2};
    cr_assert(put(1) == LEGAL && end(begin(KV_LOCAL_GET, 0), KV_OK, 1, 0) == LEGAL);
    const kv_id read = kv_history_begin(&history, 1, &other, (struct kv_moment){0});
    cr_assert(end(read, KV_OK, 1, 0) == MESSAGE_KV_UNWRITTEN);
}

static enum message_id find_absent(uint64_t store_revision) {
    const struct kv_reply r = {.result = KV_OK, .store_revision = store_revision};
    const kv_id read = begin(KV_LOCAL_GET, 0);
    kv_history_end(&history, read, &r, (struct kv_moment){0});
    return observe(read);
}

Test(kv_checker, a_key_is_absent_only_before_its_put_or_after_a_possible_delete) {
    cr_assert(end(begin(KV_PUT, 1), KV_OK, 0, 5) == LEGAL && find_absent(4) == LEGAL);
    cr_assert(find_absent(5) == MESSAGE_KV_MISSING_CHANGE);
    begin(KV_DELETE, 0);
    cr_assert(find_absent(6) == LEGAL);
}

static void put_other_key(void) {
    const struct kv_request r = {.type = KV_PUT, .key = 2, .value = history.value_max + 10};
    cr_assert(end(kv_history_begin(&history, 1, &r, (struct kv_moment){0}), KV_OK, 0, 0) == LEGAL);
}

/* After the final put, a replica shows a write whose result is unknown. */
static void show_open_write(void) {
    cr_assert(end(begin(KV_PUT, 1), KV_UNKNOWN, 0, 0) == LEGAL);
    put_other_key();
    history.final_put = history.last;
    cr_assert(end(begin(KV_LOCAL_GET, 0), KV_OK, 1, 0) == LEGAL);
}

static bool last_get_refutes_copy(void) {
    return kv_checker_compare_copies(&checker, &history, history.last)->count > 0;
}

static bool compares(uint32_t node, uint64_t index, const char *hash) {
    const struct kv_request request = {.type = KV_CALL, .name = KV_CHECKSUM};
    const struct kv_reply reply = {.result = KV_OK, .revision = index, .note = hash};
    const kv_id id = kv_history_begin(&history, node, &request, (struct kv_moment){0});
    kv_history_end(&history, id, &reply, (struct kv_moment){0});
    return kv_checker_compare(&checker, &history, id)->has_compared;
}

Test(kv_checker, checksums_are_a_case_once_they_have_varied_and_come_from_two_nodes) {
    cr_assert(!compares(1, 5, "a") && !compares(2, 5, "a"));
    cr_assert(!compares(1, 6, "b") && !compares(1, 6, "b"));
    cr_assert(compares(2, 6, "b"));
}

Test(kv_checker, a_replica_may_be_ahead_of_a_get_but_not_of_a_later_put) {
    show_open_write();
    cr_assert(get(KV_ABSENT) == LEGAL && !last_get_refutes_copy());
    put_other_key();
    cr_assert(get(KV_ABSENT) == LEGAL && last_get_refutes_copy());
    cr_assert(checker.verdict.message == MESSAGE_COPY_UNCOMMITTED);
}

Test(kv_checker, a_replica_may_hold_a_write_that_another_has_replaced) {
    cr_assert(end(begin(KV_PUT, 2), KV_UNKNOWN, 0, 0) == LEGAL);
    show_open_write();
    put_other_key();
    cr_assert(get(2) == LEGAL && !last_get_refutes_copy());
}

Test(kv_checker, a_replica_is_not_blamed_for_a_get_that_is_wrong_anyway) {
    cr_assert(put(2) == LEGAL);
    show_open_write();
    put_other_key();
    cr_assert(get(KV_ABSENT) == MESSAGE_KV_NOT_LINEARIZABLE && !last_get_refutes_copy());
}
