/* base_comparison.h - raftsim run --base: a campaign that fails only for the findings that its base lacks.
 *
 *     batches of seeds on both builds (paired_campaign.h) --> signatures that the node has gained
 *     --> shrink a seed --> replay it on the base (base_replay.h) --> status (decision.h)
 *     --> search the base (base_search.h) --> show the example
 *
 * The recovery benchmarks (benchmark_pair.h) follow, even after a new finding. */
#ifndef BASE_COMPARISON_H
#define BASE_COMPARISON_H

#include "search/compare/paired_campaign.h"
#include "search/triage/seed_findings.h"

/* Runs the campaign, and shows its new findings. `out` gets the result and the status of each signature;
 * the caller frees it. The watcher gets the killed workers. */
void base_comparison_run(struct triage *s, const struct node_impl *base_node,
                         const struct campaign_watcher *watcher, struct paired_campaign *out);

#endif
