/* requirement.h - decides whether a scenario says anything about a node. One that does not is
 * skipped, because it must never fail a correct implementation. */
#ifndef REQUIREMENT_H
#define REQUIREMENT_H

#include "scenario_play.h"

/* The node that is to run a scenario. */
struct subject {
    const struct node_impl *impl;
    uint32_t observe;              /* A limit of its level, as in struct play_options. */
    const struct ignored *ignored; /* The signatures that its tests ignore; may be nullptr. */
    /* Also reject a scenario that could run, but whose checks or faults would have no effect. */
    bool must_be_tested;
};

/* Before a run: returns the first thing that the scenario needs and the node lacks, as a literal
 * that completes "needs ...". nullptr: the scenario applies. */
const char *requirement_missing(const struct scenario *s, const struct subject *node);

/* After a run that ended at an unmet expectation or an impossible action: returns the assumption
 * that may explain this, in the same form, or nullptr. No assumption excuses a violation. */
const char *requirement_unmet(const struct scenario *s, const struct subject *node,
                              const struct play_result *result);

/* The same if that statement lies between `setup` and `end setup`, and otherwise nullptr. */
const char *requirement_of_setup(const struct scenario *s, const struct play_result *result);

/* After a run that has failed in any way: returns what it did against a requirement of the node, in
 * the same form, or nullptr. Such a failure says nothing about the node, unless the scenario was written
 * for it. */
const char *requirement_broken(const struct scenario *s, const struct subject *node,
                               const struct play_result *result);
/* For a kept test that has passed: what the run lacked for the check of its signature; nullptr: nothing. */
const char *requirement_of_kept(const struct scenario *s, const struct subject *node,
                                check_set enabled);

#endif
