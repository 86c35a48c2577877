/* decision.h - decides whether a signature is new. README.md has the same table, with the same
 * numbers, and differential.c derives the evidence from the counts of a campaign. */
#ifndef DECISION_H
#define DECISION_H

#include <stdint.h>

/* How many more seeds have the signature in the node than in the base. Each value implies those before it,
 * except GAIN_NONE. */
enum gain {
    GAIN_NONE,
    GAIN_SOME,        /* It has gained more than twice as many seeds as it has lost. */
    GAIN_SIGNIFICANT, /* Chance cannot explain the difference. */
    GAIN_DOUBLE
};

/* What the base does in the shrunk scenario of a seed that only the node fails. The base always gets the options
 * of that seed. */
enum base_outcome {
    BASE_FAILS,        /* It has the same signature, or both builds stall. */
    BASE_FAILS_VARIED, /* It has that signature only in a variation of the scenario. */
    BASE_COMPLETES,    /* It performs every action, without that signature. */
    BASE_DEVIATES,     /* An action is impossible, or another finding ends the run. */
    /* It lacks the signature, but the scenario is so long that it only repeats the seed. */
    BASE_UNTESTED,
    BASE_OUTCOME_COUNT
};

struct decision_evidence {
    enum gain gain;
    bool is_only_in_base;
    bool is_gone;    /* Chance cannot explain that. */
    bool is_in_base; /* The compared seeds, a scenario or a search show it in the base. */
    bool has_search; /* The base has been searched for it, as far as that is possible. */
    bool is_hang, is_about_safety;
    uint64_t gained_seeds;
    uint64_t scenarios[BASE_OUTCOME_COUNT];
};

/* The first rule that applies decides. */
enum decision_rule {
    RULE_ONLY_IN_BASE = 1,
    RULE_BASE_PASSES,
    RULE_UNSAFE_ONLY_IN_NODE,
    RULE_UNAVAILABLE_ONLY_IN_NODE,
    RULE_MORE_FREQUENT,
    RULE_IN_DOUBT,
    RULE_OLD
};

/* DIFF_NEW fails the job. An old bug is also DIFF_NEW if the change has made it much more frequent. */
enum diff_status { DIFF_NEW, DIFF_UNDECIDED, DIFF_FIXED, DIFF_OLD, DIFF_UNSEEN, DIFF_COUNT };

struct decision {
    enum decision_rule rule;
    enum diff_status status;
    bool warns, is_more_frequent;
};

struct decision decision_make(const struct decision_evidence *e);

uint64_t decision_count_scenarios(const uint64_t scenarios[BASE_OUTCOME_COUNT]);
/* What the job should try next, because it could change the decision, or give the user an example. */
enum decision_need { NEEDS_NOTHING, NEEDS_SCENARIO, NEEDS_SEARCH };
enum decision_need decision_need(const struct decision_evidence *e);

#endif
