/* node_check.h - raftsim check-node: the conformance tests and the benchmarks, the known bugs, or a proposal.
 * The campaign of the options has the node and the known findings. */
#ifndef NODE_CHECK_H
#define NODE_CHECK_H

#include "base/os/terminal/progress_line.h"
#include "search/campaign/known.h"
#include "search/campaign/verdict.h"
#include "search/compare/benchmark.h"
#include "search/conformance/known_bug.h"
#include "search/conformance/node_suite.h"
#include "search/conformance/proposal.h"
#include "search/triage/finding.h"

/* The caller sets the first member, and the printers that its function needs. */
struct node_check {
    const struct common_options *options;
    /* These get each test after the verdict has counted it, with the entry that accepts its failure or nullptr. */
    void (*print_test)(const struct node_check *, const struct node_test *,
                       const struct known_entry *);
    void (*print_bug)(const struct node_check *, const struct scenario *,
                      const struct known_bug_result *, const struct known_entry *);
    const struct finding_printer *printer; /* For the findings of the benchmarks. */

    struct verdict verdict;
    bool has_benchmarks; /* With -v: all of them have run. */
    struct benchmark benchmarks[BENCHMARK_COUNT];
    uint32_t bugs[BUG_VERDICT_COUNT];

    /* Private. */
    struct progress_line progress;
    struct subject node;
    uint32_t setups, failed_setups;
    uint64_t ignored_harm;
};

/* Each of these concludes the verdict. */
void node_check_conformance(struct node_check *c);
void node_check_known_bugs(struct node_check *c);
/* The node must be one of host.h. Returns false if the search has not ended. The caller frees the proposal in either case. */
[[nodiscard]] bool node_check_propose(struct node_check *c, struct proposal *out);

#endif
