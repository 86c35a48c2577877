/* variants.h - how the checks are tested: every check of check.h fires on a forged wrong state, and is
 * silent on the nearest legal one.
 *
 * A test runs a scenario in two or more variants, which differ in as little as possible. LEGAL is
 * watched by all checks, and none may fire. In each of the others the check under test runs alone
 * and must fire at the very last event; then all run, and none may fire earlier. */
#ifndef VARIANTS_H
#define VARIANTS_H

#include "check_fixture.h"

enum { LEGAL, FORGED, FORGED_2, FORGED_3, FORGED_4, FORGED_5, FORGED_6 };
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

/* The check, or one before it in the table, has fired, and not before the last event. */
void expect_violation(const struct world *w, enum check_id check, uint32_t variant);
/* No check fires, not even in the comparison at the end of a run. */
void expect_none(struct world *w, uint32_t variant);
/* Runs the scenario; none of the enabled checks fires, or no check at all. */
void silent_with(check_set enabled, uint32_t node_count, scenario *run, uint32_t variant);
void silent(uint32_t node_count, scenario *run, uint32_t variant);
/* Runs the scenario; the check fires among the enabled ones, or alone. */
void fires_with(check_set enabled, enum check_id check, uint32_t node_count, scenario *run,
                uint32_t variant);
void fires_alone(enum check_id check, uint32_t node_count, scenario *run, uint32_t variant);
/* The check fires in the forged variants up to `last`, and not in the legal one. */
void expect_variants(enum check_id check, uint32_t node_count, scenario *run, uint32_t last);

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
