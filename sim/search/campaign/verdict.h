/* verdict.h - the result of a command as one value: its exit code, its claims, and the notes, warnings and errors that
 * are not findings of a seed. Text, JSON, JUnit, annotations and HTML only print it, so that they cannot disagree.
 *
 * A warning is something that the user may have to act on. What the user has asked for, or cannot change, is a note. */
#ifndef VERDICT_H
#define VERDICT_H

#include "base/os/exit_code.h"
#include "campaign.h"
#include "search/campaign/claims/claims.h"

struct known_entry;

struct notice {
    const char *kind;           /* A literal from the kinds in json_fields.c. */
    enum exit_code code;        /* EXIT_PASSED: the notice is a warning. */
    char *text;                 /* Owned. */
    enum exit_code strict_code; /* That of a warning with --warnings-as-errors. */
    bool is_shown;              /* It was printed as a warning when it arose (warning.h). */
    bool is_of_totals;
};

/* The runs, scenarios or tests of a command, by their end. */
struct verdict_counts {
    uint64_t passed, failed, known, skipped;
    uint64_t undecided, unexamined; /* With --base: runs whose findings may be new or old. */
    uint64_t unreadable;            /* Files. */
    uint64_t steps;                 /* 0: they were not counted. */
    double seconds;
};

/* An empty verdict is all zeros. */
struct verdict {
    enum exit_code code; /* The worst code of all notices and findings. */
    struct verdict_counts counts;
    /* The option whose own run has failed, such as "--trace"; the run for the verdict must then fail too. */
    const char *failed_option;
    struct notice *notices;
    size_t notice_count;
    struct verdict_note {
        char *text;
        char *brief; /* What a short output has instead; empty: nothing; nullptr: the text. */
    } *notes;        /* Owned, with their strings. */
    size_t note_count;
    /* What is added meanwhile follows from the totals, so a merge derives it again. It keeps all else. */
    bool is_summing;
    size_t own_note_count; /* The later notes follow from the totals. */
    struct claims claims;
};

__attribute__((format(printf, 4, 5))) void verdict_add(struct verdict *v, enum exit_code code,
                                                       const char *kind, const char *format, ...);
/* Adds a warning that has another code than EXIT_UNREACHED with --warnings-as-errors. */
__attribute__((format(printf, 4, 5))) void verdict_add_warning(struct verdict *v,
                                                               enum exit_code strict_code,
                                                               const char *kind, const char *format,
                                                               ...);
__attribute__((format(printf, 2, 3))) void verdict_note(struct verdict *v, const char *format, ...);
/* Adds a note that has a brief form. */
void verdict_note_briefly(struct verdict *v, const char *text, const char *brief);

bool verdict_has_notice(const struct verdict *v, const char *text);
/* Adds the warnings of warning.h, and decides the exit code. It may be called again after further notices. */
void verdict_conclude(struct verdict *v, bool warnings_are_errors);
/* Counts a failure that the caller reports. */
void verdict_add_failure(struct verdict *v, enum exit_code code);

/* For work that has ended early: adds the interrupt, or else "cannot PURPOSE" with os_error. */
void verdict_add_abort(struct verdict *v, const char *purpose);
/* Returns the number of causes of its exit code, other than failed runs and an interrupt. */
uint64_t verdict_count_errors(const struct verdict *v);
/* Adds the error for a run that known_has_other_cause(). `shown_by` is its scenario or its command, or nullptr. */
void verdict_add_other_cause(struct verdict *v, const struct known_list *list,
                             const struct known_entry *entry, const struct outcome *outcome,
                             const char *shown_by);
/* Adds an error if known findings leave hardly a run that has passed. The share of a shard is left to `merge`. */
void verdict_check_known(struct verdict *v, const struct campaign *c,
                         const struct campaign_result *result, uint64_t passed);
/* Adds an error if more than that share of the runs has ended at a limit of raftsim. `again` is the
 * command that reproduces the first of them. */
void verdict_check_undecided(struct verdict *v, const struct campaign_result *result,
                             uint32_t percent, const char *again);
/* Warns of each capability in `declared` that was attempted often and never worked, and of
 * each such operation of a server. */
void verdict_check_capabilities(struct verdict *v, uint32_t declared, const struct tally *tally);
/* Warns of each fault that the node declares, and that a long campaign has never injected. */
void verdict_check_faults(struct verdict *v, const struct campaign *c, const struct tally *tally);
/* Warns if --check-determinism has seen other bytes in otherwise equal runs. */
void verdict_check_packet_bytes(struct verdict *v, const struct campaign_result *result);
/* Warns if writes have succeeded, but a decoder has found hardly any of the messages that they need. */
void verdict_check_decoder(struct verdict *v, const struct case_counts *counts, uint64_t runs);
/* Leaves its code and its counts. */
void verdict_free(struct verdict *v);

#endif
