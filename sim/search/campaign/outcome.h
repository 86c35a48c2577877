/* outcome.h - how a run has ended. A failure is a violated check, a stall, or a node that crashed or hung. */
#ifndef OUTCOME_H
#define OUTCOME_H

#include "base/os/crash.h"
#include "base/os/exit_code.h"
#include "run/seed/run.h"
#include "seed_list.h"

/* Each kind has one word, which every command and format uses. */
enum outcome_kind {
    OUTCOME_VIOLATED,
    OUTCOME_SUSPECT, /* See message_is_suspect(). */
    OUTCOME_STALLED,
    OUTCOME_UNDECIDED,
    OUTCOME_NONDETERMINISTIC, /* Two runs of the same seed differ. */
    OUTCOME_ABORTED,          /* The process died, for example of an assertion or a signal. */
    OUTCOME_HUNG,
    /* Only a test can end in these ways. */
    OUTCOME_UNMET,
    OUTCOME_IMPOSSIBLE
};

constexpr int OUTCOME_SIGNATURE_MAX = 64 + CRASH_SITE_MAX;

/* How a run ended, as far as is needed to compare it with another. */
struct run_end {
    char signature[OUTCOME_SIGNATURE_MAX]; /* Empty: the run passed. */
    uint64_t steps, digest;
};

/* Two runs of one seed that differ. */
struct divergence {
    bool is_found;
    bool is_in_one_process; /* Otherwise the second run had a process of its own, and a trace. */
    struct run_end first, second;
    uint64_t step;                  /* The first one in which they differ, if is_in_one_process. */
    enum outcome_kind failure_kind; /* Of the first of them that failed, if one did. */
};

struct outcome {
    uint64_t seed;
    enum outcome_kind kind;
    bool is_named; /* The user has named the failed check in --check. */
    uint32_t nodes;
    struct run_result result;   /* Incomplete if the process crashed or hung. */
    struct cluster_place place; /* OUTCOME_ABORTED, OUTCOME_HUNG: the last call of a node. */
    int signal;                 /* OUTCOME_ABORTED: the signal that killed the process; 0: none. */
    int exit_status;            /* OUTCOME_ABORTED without a signal. */
    char assertion[ASSERTION_TEXT_MAX]; /* Empty if no assertion failed. */
    char site[CRASH_SITE_MAX];          /* OUTCOME_ABORTED: see crash.h; empty if it is unknown. */
    char limit[LIMIT_TEXT_SIZE];        /* OUTCOME_ABORTED, OUTCOME_HUNG: see limit.h. */
    bool is_unrepeated;                 /* The seed was run again and did not fail. */
    struct ignored ignored;             /* The signatures that its run has ignored. */
    uint32_t kills; /* The number of times that the run was killed externally and restarted. */
    /* Set for OUTCOME_NONDETERMINISTIC, unless the finding is that a replay has deviated from its
     * recorded choices. If it is set, the other members describe the first of the two runs that
     * failed, or the first run if both passed. */
    struct divergence divergence;
};

/* What the worker knew of a finding, in case its repetition ends differently. */
struct outcome_origin {
    struct description description; /* The end of the failed run; may be empty. */
    struct seed_list earlier;       /* The seeds that its process had run before. */
};

/* Sets the kind from the result of a completed run. Returns false if the run passed. */
[[nodiscard]] bool outcome_classify(struct outcome *outcome);

/* Returns the end of the run, which is a finding if it has failed. */
struct run_end outcome_run_end(const struct outcome *run, bool has_failed);
bool run_end_equals(const struct run_end *a, const struct run_end *b);
/* Turns `first` into a finding of nondeterminism: it and `second` are two runs of one seed that
 * differ. */
void outcome_diverge(struct outcome *first, bool has_failed, const struct outcome *second,
                     bool has_second_failed);
/* Returns false unless the finding is a divergence in which a run failed. `out` gets that failure. */
[[nodiscard]] bool outcome_original(const struct outcome *outcome, struct outcome *out);

/* Returns the kind of a run that has ended with this message. */
enum outcome_kind outcome_kind_of(enum message_id message);

/* True for a violation and for a suspect. */
static inline bool outcome_breaks_rule(enum outcome_kind kind) {
    return kind == OUTCOME_VIOLATED || kind == OUTCOME_SUSPECT;
}

/* Sets `is_named` if the failed check is one of these. */
void outcome_name_checks(struct outcome *outcome, check_set named);

/* No other function turns a failure into an exit status. */
enum exit_code exit_code_of_kind(enum outcome_kind kind, bool is_named);

static inline enum exit_code exit_code_of(const struct outcome *outcome) {
    return exit_code_of_kind(outcome->kind, outcome->is_named);
}

/* True if the run has ended at an early warning whose check the user has not named. */
bool outcome_may_lead_to_harm(const struct outcome *outcome);

/* The failures that raftsim looks for after such a warning. A later one is graver. */
enum harm { HARM_NONE, HARM_STALL, HARM_VIOLATION };
enum harm outcome_harm(const struct outcome *outcome);

const char *outcome_kind_name(enum outcome_kind kind);
/* Returns the name of the check that fired, or else the name of the kind. */
const char *outcome_name(const struct outcome *outcome);

/* Returns the violation of the finding. It is empty for two runs that differ, even if one failed. */
const struct violation *outcome_violation(const struct outcome *outcome);
/* Writes the key by which findings are grouped: the signature of a violation, "aborted/SIGNAL/SITE"
 * for a crash, or else the kind of the finding. */
void outcome_signature(const struct outcome *outcome, char signature[OUTCOME_SIGNATURE_MAX]);

/* Returns true for a signal that a process rarely causes itself, such as one from kill(1) or from
 * the out-of-memory killer. */
bool outcome_signal_is_external(int signal_number);

/* Writes the JSON members "signature" and "variant"; both are null for an empty signature. The
 * first does not include the second. */
void signature_put(struct json_writer *w, const char *signature);

#endif
