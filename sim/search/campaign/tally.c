/* tally.c - adds runs to a tally, and merges tallies. */
#include "tally.h"

#include "claims/scope.h"
#include "node/catalog/node_facts.h"

void tally_add_run(struct tally *tally, const struct run_result *result, bool has_failed) {
    tally->runs++;
    tally->lost_track += result->has_lost_track;
    tally->ignored_harm += result->has_ignored_harm;
    tally->steps += result->steps;
    tally->events += result->events;
    tally->digest += result->digest;
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++) tally->counts[i] += result->counts[i];
    case_counts_add(&tally->cases, &result->cases);
    /* A run that failed may have ended before an attempt could succeed. */
    for (int i = 0; i < CAPABILITY_COUNT && !has_failed; i++)
        tally->attempted[i] += result->counts[capability_table[i].attempt] > 0;
    if (!has_failed) tally->opt_in_faults |= result->circumstances.opt_in_faults;
    if (!has_failed) return;
    tally->failures++;
    tally->steps_to_failure += result->steps;
}

void tally_add_passed_cases(struct tally *tally, const uint64_t cases[CASE_COUNT]) {
    for (int i = 0; i < CASE_COUNT; i++) tally->passed_cases[i] += cases[i];
}

/* The liveness phase also crashes nodes and cuts links, which says nothing about the kind of a run. But a
 * node that the faults have left behind may return only then. */
static bool is_hit(const struct run_result *result, enum coverage_point point) {
    const bool may_be_late =
        point == COVERAGE_FULL_STORE_READ || point == COVERAGE_SNAPSHOT_INSTALLED;
    return may_be_late ? result->counts[point] > 0 : result->is_hit_early[point];
}

void tally_add_kind(struct tally *tally, const struct campaign *campaign, uint64_t seed,
                    const struct run_result *result, bool has_failed) {
    const struct profile_request request = campaign_request(campaign);
    const enum profile kind = campaign_kind(campaign, seed);
    const struct profile_row *row = &profile_table[kind];
    struct kind_counts *counts = &tally->kinds[kind];
    bool has_reached = true;
    for (uint32_t i = 0; i < row->aim_count; i++) {
        if (!scope_has_point(&request, row->aim[i])) continue;
        counts->aim |= 1u << i;
        has_reached &= is_hit(result, row->aim[i]);
    }
    counts->runs++;
    counts->findings += has_failed;
    counts->reached += has_reached && counts->aim != 0;
}

void tally_add_sequences(struct tally *tally, const uint64_t completed[SEQUENCE_COUNT],
                         const uint64_t longest[SEQUENCE_COUNT]) {
    for (int i = 0; i < SEQUENCE_COUNT; i++) {
        tally->completions[i] += completed[i];
        if (tally->most[i] < longest[i]) tally->most[i] = longest[i];
    }
}

void tally_merge(struct tally *sum, const struct tally *tally) {
    sum->runs += tally->runs;
    sum->lost_track += tally->lost_track;
    sum->ignored_harm += tally->ignored_harm;
    sum->steps += tally->steps;
    sum->events += tally->events;
    sum->digest += tally->digest;
    sum->failures += tally->failures;
    sum->steps_to_failure += tally->steps_to_failure;
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++) sum->counts[i] += tally->counts[i];
    for (int i = 0; i < PROFILE_COUNT; i++) {
        sum->kinds[i].runs += tally->kinds[i].runs;
        sum->kinds[i].findings += tally->kinds[i].findings;
        sum->kinds[i].aim |= tally->kinds[i].aim;
        sum->kinds[i].reached += tally->kinds[i].reached;
    }
    for (int i = 0; i < CAPABILITY_COUNT; i++) sum->attempted[i] += tally->attempted[i];
    sum->opt_in_faults |= tally->opt_in_faults;
    case_counts_add(&sum->cases, &tally->cases);
    tally_add_passed_cases(sum, tally->passed_cases);
    result_counts_merge(&sum->results, &tally->results);
    recovery_times_merge(&sum->recovery, &tally->recovery);
    tally_add_sequences(sum, tally->completions, tally->most);
}
