/* outcome_text.h - describes an outcome in the words that all output formats share. */
#ifndef OUTCOME_TEXT_H
#define OUTCOME_TEXT_H

#include "base/os/terminal/output.h"
#include "nondeterminism.h"
#include "run/seed/trace.h"
#include "search/campaign/campaign.h"
#include "search/shrink/engine/signature.h"

struct outcome_text {
    char outcome[64]; /* As in a saved run: "suspect commit-quorum", "aborted SIGABRT", "held". */
    char message[3 * OUTPUT_TEXT_MAX]; /* That of a divergence also names both runs. */
};
/* nullptr stands for a run that passed. */
struct outcome_text outcome_describe(const struct outcome *outcome);

/* Returns the name of the event that the node was handling. */
const char *outcome_event_name(const struct cluster_place *place);

/* The section of the paper, or the header, that a text cites for the violation; nullptr: none. */
const char *finding_section(const struct violation *v);

#endif
