/* tally.c - adds runs to a tally, and merges tallies. */
#include "tally.h"

void tally_add_run(struct tally *tally, const struct run_result *result, bool has_failed) {
    tally->runs++;
    tally->lost_track += result->has_lost_track;
    tally->ignored_harm += result->has_ignored_harm;
    tally->steps += result->steps;
    tally->events += result->events;
    tally->digest += result->digest;
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++) tally->counts[i] += result->counts[i];
    exemption_counts_add(&tally->exemptions, &result->exemptions);
    /* A run that failed may have ended before an attempt could succeed. */
    for (int i = 0; i < CAPABILITY_COUNT && !has_failed; i++)
        tally->attempted[i] += result->counts[capability_table[i].attempt] > 0;
    if (!has_failed) tally->opt_in_faults |= result->circumstances.opt_in_faults;
    if (!has_failed) return;
    tally->failures++;
    tally->steps_to_failure += result->steps;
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
    for (int i = 0; i < CAPABILITY_COUNT; i++) sum->attempted[i] += tally->attempted[i];
    sum->opt_in_faults |= tally->opt_in_faults;
    exemption_counts_add(&sum->exemptions, &tally->exemptions);
    result_counts_merge(&sum->results, &tally->results);
    recovery_times_merge(&sum->recovery, &tally->recovery);
    tally_add_sequences(sum, tally->completions, tally->most);
}
