/* verdict.h - the outcome of a campaign: its exit code, and the warnings and errors that are not
 * findings of a seed. The last line of text, JSON, JUnit and GitHub annotations all derive from it,
 * so that they cannot disagree. */
#ifndef VERDICT_H
#define VERDICT_H

#include "campaign.h"
#include "exit_code.h"

struct notice {
    const char *kind;    /* A literal from the kinds in json_fields.c. */
    enum exit_code code; /* EXIT_PASSED: the notice is a warning. */
    char *text;          /* Owned. */
};

/* An empty verdict is all zeros. */
struct verdict {
    enum exit_code code; /* The worst code of all notices and findings. */
    struct notice *notices;
    size_t notice_count;
};

__attribute__((format(printf, 4, 5))) void verdict_add(struct verdict *v, enum exit_code code,
                                                       const char *kind, const char *format, ...);
/* Turns the warnings about stale known findings into errors. */
void verdict_fail_stale_entries(struct verdict *v);
/* Lets such an error set the exit code, but only if nothing else has failed. A new bug may be the
 * reason why the scenario of an entry no longer shows its finding. */
void verdict_conclude(struct verdict *v);
void verdict_add_finding(struct verdict *v, const struct finding *finding);
/* Adds a warning if known findings ended every run, because the campaign then shows little. */
void verdict_check_known(struct verdict *v, const struct campaign_result *result);
/* Adds an error if more than that share of the runs has ended at a limit of raftsim. `again` is the
 * command that reproduces the first of them. */
void verdict_check_undecided(struct verdict *v, const struct campaign_result *result,
                             uint32_t percent, const char *again);
/* Adds a notice for each capability in `supports` that was attempted often and never worked, and for
 * each such operation of a server. */
void verdict_check_capabilities(struct verdict *v, uint32_t supports, const struct tally *tally,
                                bool is_error);
/* Warns of each fault that the node declares, and that a long campaign has never injected. */
void verdict_check_faults(struct verdict *v, const struct campaign *c, const struct tally *tally);
/* Warns if the code under test had a real file open for writing. */
void verdict_check_real_files(struct verdict *v, const struct campaign_result *result);
/* Warns if --check-determinism has seen other bytes in otherwise equal runs. */
void verdict_check_packet_bytes(struct verdict *v, const struct campaign_result *result);
/* Warns of each rule that exemptions have turned off in almost all of its cases. */
void verdict_check_exemptions(struct verdict *v, const struct exemption_counts *counts,
                              bool names_them);
void verdict_free(struct verdict *v);

#endif
