/* variants.h - how the checks are tested: every check of check.h fires on a forged wrong state, and is
 * silent on the nearest legal one.
 *
 * A scenario has named variants, which differ in as little as possible. A test states the verdict of
 * each, after the number of nodes:
 *
 *     PASSES(3, run_figure_8, COMMITS_OWN_TERM);
 *     FAILS(3, run_figure_8, COMMITS_OLD_TERM, "commit-quorum/old-term-entry");
 *
 * Comments write an entry as INDEX/TERM. */
#ifndef VARIANTS_H
#define VARIANTS_H

#include "check_fixture.h"

typedef void scenario(struct world *w, uint32_t variant);

/* All scenarios of a test happen in one world, one after the other: the state that a run leaves in
 * the checks must not affect the next run. */
extern struct world world;
void open_world(void);
/* Opens a world with two nodes that may join. */
void open_world_with_spares(void);
void close_world(void);

static inline node_set three(node_id a, node_id b, node_id c) { return nodes(a, b) | node_bit(c); }

static inline struct node_members voters(node_set set) {
    return (struct node_members){.voters = set};
}
static inline struct node_members joint(node_set set, node_set outgoing) {
    return (struct node_members){.voters = set, .outgoing = outgoing};
}

/* The text of the violation, or the reason why the run is undecided, or "nothing". */
const char *verdict_text(const struct world *w);

/* ---- How a scenario is checked. ---- */

/* Resets the world, and returns it. */
struct world *begin_run(uint32_t node_count, check_set enabled);

/* No check has fired, not even in the comparison at the end of a run. */
#define EXPECT_PASS() expect_pass(__LINE__)
/* The finding has that signature, and has not come before the last event. */
#define EXPECT_FINDING(signature) expect_finding(__LINE__, signature)

#define PASSES(node_count, run, variant) PASSES_WITH(CHECK_ALL, node_count, run, variant)
#define PASSES_WITH(enabled, node_count, run, variant)                                             \
    ((run)(begin_run(node_count, enabled), variant), EXPECT_PASS())
/* Only the check of the signature is on, and it reports that signature at the last event. */
#define FAILS_ALONE(node_count, run, variant, signature)                                           \
    expect_failure_alone(__LINE__, node_count, run, variant, signature)
/* As FAILS_ALONE(). Then the scenario runs with all checks, and none fires at an earlier event. */
#define FAILS(node_count, run, variant, signature)                                                 \
    expect_failure(__LINE__, node_count, run, variant, signature)

void expect_pass(int line);
void expect_finding(int line, const char *signature);
void expect_failure_alone(int line, uint32_t node_count, scenario *run, uint32_t variant,
                          const char *signature);
void expect_failure(int line, uint32_t node_count, scenario *run, uint32_t variant,
                    const char *signature);

/* ---- How scenarios begin, and continue. ---- */

/* n1 leads term 1, and n1 and n2 have the log 1/1 ... last/1. */
void share(struct world *w, uint64_t last);
/* As share(), and n1 has committed the log. */
void agree(struct world *w, uint64_t last);
/* n1 leads term 1 and has committed 2/1; its log ends with a configuration, at 3/1, durable. */
void begin_change(struct world *w, struct node_members members);
/* The targets get all entries of n1; durable. */
void catch_up(struct world *w, node_set targets);
/* The commit index changes, and nothing is applied. */
void shows_commit(struct world *w, node_id id, uint64_t commit);
/* The node becomes a follower in its next step. */
void becomes_follower(struct world *w, node_id id, uint64_t term);
/* The node appends NODE_WRITE_MAX entries in one write; durable. */
void write_batch(struct world *w, node_id id, uint64_t from, uint64_t term);

#endif
