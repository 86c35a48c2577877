/* run_base.h - raftsim run --base: a campaign that fails only for the findings that its base lacks.
 *
 *     batches of seeds on both builds (paired_campaign.h) --> signatures that the node has gained
 *     --> shrink a seed --> replay it on the base (base_replay.h) --> status (differential.h) */
#ifndef RUN_BASE_H
#define RUN_BASE_H

#include "paired_campaign.h"
#include "run_findings.h"

/* Returns false after printing why --base cannot be used with the other options. */
bool run_base_accepts(const struct options *o);
/* Changes what a campaign with --base does differently from others. */
void run_base_adjust(struct campaign *c);

/* Runs the campaign, and shows its new findings. `out` gets the result and the status of each signature;
 * the caller frees it. The watcher gets the killed workers. */
void run_base(struct run_session *s, const struct campaign_watcher *watcher,
              struct paired_campaign *out);

#endif
