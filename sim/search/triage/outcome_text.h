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
/* Adds each piece of evidence, and each packet, after a line break. */
void finding_add_evidence(struct text *t, const struct violation *v);

/* How a new finding relates to a file of known findings. Each text may be empty. */
struct finding_known {
    char unmet[OUTPUT_COMMAND_MAX]; /* A line for each entry that has its signature. */
    char line[OUTPUT_COMMAND_MAX];  /* The entry that a user can add to accept it. */
};
/* `list` may be nullptr, and so may `shrunk`, whose shrunk runs suggest conditions. */
struct finding;
void finding_relate(const struct known_list *list, const char *signature,
                    const struct circumstances *run, const struct finding *shrunk,
                    struct finding_known *out);
void finding_relate_in(const struct known_list *list, const struct outcome *outcome,
                       const struct finding *shrunk, struct finding_known *out);
/* True if the user has given a file of known findings. Others are not advised to accept a bug. */
bool finding_has_known_file(const struct known_list *list);

#endif
