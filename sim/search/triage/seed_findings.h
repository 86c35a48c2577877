/* seed_findings.h - hands the failed seeds of a campaign to the triage, and tests the conditions of the entries that have accepted others. */
#ifndef SEED_FINDINGS_H
#define SEED_FINDINGS_H

#include "triage.h"

/* The `failed` of a campaign_watcher whose context is a struct triage. */
void seed_findings_take(void *context, const struct campaign *c, const struct outcome *outcome,
                        const struct outcome_origin *of_worker);

/* As in struct shrink_input. */
struct shrink_effort {
    uint64_t budget;
    bool keeps_options;
};

/* Runs the seed to its end, and records and shrinks its finding. The scenario comes from this very run. Shows and saves
 * nothing. Returns false if the run passes, or is interrupted. Otherwise the caller frees the finding. */
[[nodiscard]] bool seed_findings_examine(struct triage *t, uint64_t seed,
                                         const struct ignored *ignored, struct shrink_effort effort,
                                         struct finding *out);

/* Shrinks the runs of an entry (known_policy.h). If it exceeds its rate or known_needs_shrinking(), one with another cause is
 * shown as a finding. The context is a struct triage. */
void seed_findings_investigate(void *context, const struct known_entry *entry, struct text *advice);

/* Does the same for the entries that need it although their rates have not objected. Conditions that cannot be tested are an error. */
void seed_findings_test_conditions(struct triage *t);

#endif
