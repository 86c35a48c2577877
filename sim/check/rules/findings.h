/* findings.h - what the checks have found in a run, and how a check reports a violation. */
#ifndef FINDINGS_H
#define FINDINGS_H

#include "base/common/case_counts.h"
#include "base/common/ignored.h"
#include "base/common/violation.h"
#include "check/describe/passed_warnings.h"
#include "cluster/world/circumstances.h"

/* Most checks depend only on the stepping node, the entry tree, the committed chain and the leaders.
 * The others declare it, because the same step may then pass or fail depending on other nodes. */
enum check_reach {
    REACH_NODE,            /* No check has read another node. */
    REACH_PROJECTIONS = 1, /* A check has read checks_save_projection() of other nodes. */
    REACH_PARTS = 3 /* A check has read more, or has changed what is known of another node. */
};

struct findings {
    check_set enabled;          /* Bit i: check i. */
    observable_set observables; /* What the nodes of this run offer. */
    uint64_t index_origin;      /* As in the record of those nodes. */
    uint64_t step;              /* The number of the step that is being checked. */
    uint32_t reach;             /* enum check_reach */
    /* Bit i: a violation of check i does not end the run, because another check is awaited. */
    check_set postponing;
    check_set postponed_checks; /* The postponing checks that have failed. */
    const char *undecided;      /* nullptr, or a literal that says why checking cannot continue. */
    bool is_at_limit;           /* That reason is a limit of raftsim, and no fault of a node. */
    const char *lost_track;  /* nullptr, or a literal that says why only the outcomes are judged. */
    bool is_lost_on_request; /* That reason is a warning that the user ignores. */
    bool skips_stages;       /* The liveness phase has only its final requests left. */
    bool has_ignored_harm;   /* An ignored violation was an outcome. */
    struct ignored ignored;
    /* Unless it is nullptr, early warnings go here, and from the first one on only the rules that assume no design end the run. */
    struct passed_warnings *passed;
    bool
        is_misled; /* After one of them, those that assume a design know something that is false. */
    struct case_counts cases;
    struct violation violation;
    struct violation postponed; /* The first violation of a postponing check. */
    struct violation minor;     /* The first minor one (violation.h), which ends no run. */
    /* Whether a violation is ignored depends on its variant, which follows check_fail(). Until then it
     * waits here, so that it cannot displace another one of the same step. */
    struct violation pending;
    struct violation *latest; /* What the last check_fail() has recorded; nullptr: nothing. */
    /* The arguments of check_fail(). On the stack they would enlarge the frames of the checks, and
     * the compiler would no longer inline them. */
    struct violation_fields arguments;
};

static inline void findings_count(struct findings *f, enum case_id id) { f->cases.of[id]++; }

/* Marks a function that only reports a violation. Its texts must not enlarge the stack frame of its rule. */
#define REPORTER __attribute__((cold, noinline))

/* Records a violation, unless its check is disabled, or one that is at least as grave is recorded. */
__attribute__((cold)) void findings_add(struct findings *f, const struct violation *violation);
__attribute__((cold)) void findings_report(struct findings *f, enum message_id message);

/* Records the pending violation, unless it is ignored. It is called before the result of a step is read. */
__attribute__((cold)) void findings_settle(struct findings *f);

/* True if such a violation would not end the run. */
bool findings_ignore(const struct findings *f, enum message_id message, enum variant_id variant);
/* True if the last check_fail() of this step was of that check, and is ignored. */
static inline bool findings_ignore_latest(const struct findings *f, enum check_id check) {
    return f->pending.is_found && f->pending.check == check &&
           findings_ignore(f, f->pending.message, f->pending.variant);
}

/* True if the run has continued past an early warning. */
bool findings_have_passed(const struct findings *f);
/* Ends the step in which the run has passed an early warning. */
__attribute__((cold)) void findings_end_warning(struct findings *f,
                                                const struct circumstances *run);

/* The run has met no other violation, so the minor one counts. */
__attribute__((cold)) void findings_report_minor(struct findings *f);

/* Ends the run undecided, because it has outgrown the simulator. */
static inline void findings_reach_limit(struct findings *f, const char *reason) {
    f->undecided = reason;
    f->is_at_limit = true;
}

/* Stops the rules that rest on statuses. dispatch_resume() then lets the run continue without them. */
static inline void findings_lose_track(struct findings *f, const char *reason) {
    if (f->undecided != nullptr) return;
    findings_reach_limit(f, reason);
    f->lost_track = reason;
}

/* check_fail(&k->found, MESSAGE_VOTE_FORGOTTEN, .node = id, .previous_vote = vote, .term = term) */
#define check_fail(f, message, ...)                                                                \
    ((f)->arguments = (struct violation_fields){__VA_ARGS__}, findings_report(f, message))

/* Gives the violation of the preceding check_fail() its variant, if that was recorded. */
__attribute__((cold)) void check_variant(struct findings *f, enum variant_id variant);

/* Notes a clue (clue.h) in the same violation, if the condition holds. */
static inline void check_clue(struct findings *f, unsigned clue, bool holds) {
    if (f->latest != nullptr && holds) f->latest->clues |= (uint64_t)1 << clue;
}

/* Adds evidence to the violation of the preceding check_fail(), if that was recorded:
 * check_cite(&k->found, step, voter, "n%u voted for n%u", voter, candidate) */
#define check_cite(f, ...)                                                                         \
    ((f)->latest != nullptr && (f)->latest->evidence_count < EVIDENCE_OF_RULE_MAX                  \
         ? violation_add_evidence((f)->latest, __VA_ARGS__)                                        \
         : nullptr)

#endif
