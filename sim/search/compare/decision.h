/* decision.h - decides whether a signature is new. docs/reference/base.md has the same table, with the same
 * numbers, and differential.c derives the evidence from the counts of a campaign. */
#ifndef DECISION_H
#define DECISION_H

#include <stdbool.h>
#include <stdint.h>

/* How many more seeds have the signature in the node than in the base. Each value implies those before it,
 * except GAIN_NONE. */
enum gain {
    GAIN_NONE,
    GAIN_SOME, /* It has gained more than twice as many seeds as it has lost. */
    GAIN_SIGNIFICANT,
    GAIN_DOUBLE,
    GAIN_TENFOLD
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
    bool is_gone;    /* Only the base has the signature, and not by chance. */
    bool base_lacks; /* Neither the compared seeds nor a search show it in the base. */
    bool has_search_hit;
    bool has_same_timing;
    bool is_hang, is_about_safety;
    uint64_t gained_seeds;
    uint64_t scenarios[BASE_OUTCOME_COUNT];
};

/* The first rule that applies decides. */
enum decision_rule {
    RULE_FIXED = 1,
    RULE_NO_GAIN,
    RULE_NEW_HANG,
    RULE_PASSES_WITH_SAME_TIMING,
    RULE_LACKS_WITH_SAME_TIMING,
    RULE_NEW_EXCESS,
    RULE_PASSES_REPEATEDLY,
    RULE_INEXCUSABLE_EXCESS,
    RULE_OLD_EXCESS,
    RULE_PASSES_SAFETY_SCENARIO,
    RULE_SHOWN_BY_BASE,
    RULE_SUSPICIOUS,
    RULE_WEAK,
    RULE_END
};

/* DIFF_NEW fails the job. An old bug is also DIFF_NEW if the change has made it much more frequent. */
enum diff_status { DIFF_NEW, DIFF_UNDECIDED, DIFF_FIXED, DIFF_OLD, DIFF_COUNT };

struct decision {
    enum decision_rule rule;
    enum diff_status status;
    bool warns, is_more_frequent;
};

struct decision decision_make(const struct decision_evidence *e);

uint64_t decision_count_scenarios(const uint64_t scenarios[BASE_OUTCOME_COUNT]);
/* These are true if the scenario of another seed, or a search of the base, could change the decision. */
bool decision_wants_scenario(const struct decision_evidence *e);
bool decision_wants_search(const struct decision_evidence *e);

#endif
