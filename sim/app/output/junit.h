/* junit.h - JUnit XML for CI servers, with the results of scenarios or of a campaign's seeds. The
 * file also conforms to Surefire's schema: times have three decimals, and a case has no `file`. */
#ifndef JUNIT_H
#define JUNIT_H

#include "base/common/store.h"
#include "finding_output.h"
#include "scenario_report.h"
#include "search/campaign/merge_read.h"
#include "search/campaign/verdict.h"
#include "search/compare/differential.h"

struct junit {
    const char *suite; /* "scenarios", "seeds", "runs", "fuzzing" or "raftsim". */
    FILE *cases;       /* Writes to `text`. */
    char *text;        /* Owned: an element for each test case. */
    size_t size;
    uint64_t tests, failures, skipped;
    uint64_t errors; /* The node died or hung, nothing was decided, or a file is unreadable. */
    void *seeds;     /* Owned: the names of the cases of seeds, as a tree of tsearch(). */
    double seconds;
};

void junit_begin(struct junit *j, const char *suite);
/* A test case for a scenario, named by its path. */
void junit_add_scenario(struct junit *j, const struct scenario_report *report);
/* A test case for a file that could not be read, which is an error. */
void junit_add_unreadable(struct junit *j, const char *path, const char *errors);
/* A test case for a scenario that needs a capability that its node lacks. */
void junit_add_skipped(struct junit *j, const char *path, const char *missing);
/* A test case for the seed of a finding. Its HTML report, or else the saved run, is attached in
 * the syntax of GitLab. */
void junit_add_finding(struct junit *j, const struct finding *f);
/* The same for a finding of a shard, with `unmet` as in struct finding_known. */
void junit_add_merged(struct junit *j, const struct merged_finding *f, const char *unmet);
/* A test case for all other seeds of the campaign: a case for each would make the file too large for
 * a server. It passes unless no seed was run. */
void junit_add_campaign(struct junit *j, const struct campaign *campaign,
                        const struct campaign_result *result, double seconds);
/* A test case for a finding of the fuzzer, named by its signature, and one for all its other runs. */
void junit_add_fuzzed(struct junit *j, const struct finding *f);
void junit_add_fuzzing(struct junit *j, const struct known_list *known, uint64_t passed,
                       double seconds);
/* A skipped test case for each signature that is old or not seen, and a passing one for each that is fixed. */
void junit_add_differential(struct junit *j, const struct differential *d);
/* A test case for each notice. An error fails it; a warning skips it, which CI servers show. Afterwards a case
 * fails if the verdict does. */
void junit_add_notices(struct junit *j, const struct verdict *verdict);
/* A test case for a saved run, named by its path; `f` is nullptr if it passed. */
void junit_add_replay(struct junit *j, const char *path, const struct finding *f, double seconds);
/* Writes the file atomically, and frees the memory. */
[[nodiscard]] bool junit_end(struct junit *j, const char *path, struct store_error *error);

#endif
