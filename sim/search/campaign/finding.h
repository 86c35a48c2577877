/* finding.h - a failed run: a violated check, a stall, or a node that crashed or hung. */
#ifndef FINDING_H
#define FINDING_H

#include "base/os/crash.h"
#include "run/seed/run.h"
#include "seed_list.h"

enum finding_kind {
    FINDING_VIOLATED,
    FINDING_STALLED,
    FINDING_UNDECIDED,
    FINDING_NONDETERMINISTIC, /* Two runs of the same seed differ. */
    FINDING_ABORTED,          /* The process died, for example of an assertion or a signal. */
    FINDING_HUNG
};

enum { FINDING_SIGNATURE_MAX = 64 + CRASH_SITE_MAX };

/* How a run ended, as far as is needed to compare it with another. */
struct run_end {
    char signature[FINDING_SIGNATURE_MAX]; /* Empty: the run passed. */
    uint64_t steps, digest;
};

/* Two runs of one seed that differ. */
struct divergence {
    bool is_found;
    bool is_in_one_process; /* Otherwise the second run had a process of its own, and a trace. */
    struct run_end first, second;
    uint64_t step;                  /* The first one in which they differ, if is_in_one_process. */
    enum finding_kind failure_kind; /* Of the first of them that failed, if one did. */
};

struct finding {
    uint64_t seed;
    enum finding_kind kind;
    uint32_t nodes;
    struct run_result result;   /* Incomplete if the process crashed or hung. */
    struct cluster_place place; /* FINDING_ABORTED, FINDING_HUNG: the last call of a node. */
    int signal;                 /* FINDING_ABORTED: the signal that killed the process; 0: none. */
    int exit_status;            /* FINDING_ABORTED without a signal. */
    char assertion[ASSERTION_TEXT_MAX]; /* Empty if no assertion failed. */
    char site[CRASH_SITE_MAX];          /* FINDING_ABORTED: see crash.h; empty if it is unknown. */
    char limit[LIMIT_TEXT_SIZE];        /* FINDING_ABORTED, FINDING_HUNG: see limit.h. */
    bool is_unrepeated;                 /* The seed was run again and did not fail. */
    struct ignored ignored; /* In a campaign: the signatures that its run has ignored. */
    uint32_t kills; /* The number of times that the run was killed externally and restarted. */
    /* Set for FINDING_NONDETERMINISTIC, unless the finding is that a replay has deviated from its
     * recorded choices. If it is set, the other members describe the first of the two runs that
     * failed, or the first run if both passed. */
    struct divergence divergence;
};

/* What the worker knew of a finding, in case its repetition ends differently. */
struct finding_origin {
    struct description description; /* The end of the failed run; may be empty. */
    struct seed_list earlier;       /* The seeds that its process had run before. */
};

/* Sets the kind from the result of a completed run. Returns false if the run passed. */
bool finding_classify(struct finding *finding);

/* Returns the end of the run, which is a finding if it has failed. */
struct run_end finding_run_end(const struct finding *run, bool has_failed);
bool run_end_equals(const struct run_end *a, const struct run_end *b);
/* Turns `first` into a finding of nondeterminism: it and `second` are two runs of one seed that
 * differ. */
void finding_diverge(struct finding *first, bool has_failed, const struct finding *second,
                     bool has_second_failed);
/* Returns false unless the finding is a divergence in which a run failed. `out` gets that failure. */
bool finding_original(const struct finding *finding, struct finding *out);

const char *finding_kind_name(enum finding_kind kind);
/* Returns the name of the check that fired, or else the name of the kind. */
const char *finding_name(const struct finding *finding);

/* Returns the violation of the finding. It is empty for two runs that differ, even if one failed. */
const struct violation *finding_violation(const struct finding *finding);
/* Writes the key by which findings are grouped: the signature of a violation, "aborted/SIGNAL/SITE"
 * for a crash, or else the kind of the finding. */
void finding_signature(const struct finding *finding, char signature[FINDING_SIGNATURE_MAX]);

/* Returns true for a signal that a process rarely causes itself, such as one from kill(1) or from
 * the out-of-memory killer. */
bool finding_signal_is_external(int signal_number);

/* Writes the JSON members "signature" and "variant"; both are null for an empty signature. The
 * first does not include the second. */
void signature_put(struct json_writer *w, const char *signature);

#endif
