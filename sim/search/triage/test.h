/* test.h - a run that the user has asked for by name, and its result. The words for a failed scenario are the same in all formats. */
#ifndef TEST_H
#define TEST_H

#include "search/campaign/job.h"

struct finding;
struct known_bug_result;
struct verdict;

/* All pointers are borrowed, and any may be nullptr if the test has no such thing. */
struct test {
    enum test_kind { TEST_SCENARIO, TEST_CONFORMANCE, TEST_KNOWN_BUG, TEST_SAVED_RUN } kind;
    enum test_end { TEST_PASSED, TEST_FAILED, TEST_KNOWN, TEST_SKIPPED, TEST_UNREADABLE } end;
    const char *path;
    const char *title; /* Of a conformance test, or of a known bug. */
    const struct job *job;
    const struct job_result *result;

    uint64_t steps,
        clock_us; /* The sums of that result, and what a failed run has added past its early warning. */

    const char *missing; /* What a skipped test needs. */
    /* Why it has failed, if the end of its own run does not show that. */
    const char *reason;
    const char *hint;                /* The likely mistake of an adapter. */
    const char *again;               /* The command that replays one of raftsim's own tests. */
    const struct finding *finding;   /* Its failure, even a known one, or that of its set-up. */
    const struct known_entry *known; /* The entry that has accepted a failure. */

    const struct verdict *verdict; /* It has the claims of a pass. */
    uint64_t campaign_seeds;       /* These two are those of a kept test (kept_search.h). */
    const char *missed_case;
    const char *typed_node; /* These three are those of a known bug. */
    const struct scenario *bug_scenario;
    const struct known_bug_result *bug;
    bool is_as_saved; /* A saved run has ended as it was saved. */
};

/* Adds one sentence about its failure, if it has one, or about what a known bug needs. */
void test_explain(const struct test *test, struct text *out);
/* REQUIRES: it has a finding. The place has the form "FILE:LINE:COLUMN: STATEMENT". */
void test_place(const struct test *test, struct text *out);
const struct statement *test_failed_statement(const struct test *test);

/* Adds one sentence that explains why the job's scenario has failed. */
void scenario_explain(const struct job *job, const struct play_result *play,
                      const struct outcome *outcome, struct text *out);

#endif
