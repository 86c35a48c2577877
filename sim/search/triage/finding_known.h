/* finding_known.h - says how a new finding relates to a file of known findings. */
#ifndef FINDING_KNOWN_H
#define FINDING_KNOWN_H

#include "finding.h"
#include "search/campaign/known.h"

/* Each text may be empty. */
struct finding_known {
    char unmet[OUTPUT_COMMAND_MAX]; /* A line for each entry that has its signature. */
    char line[OUTPUT_COMMAND_MAX];  /* The entry that a user can add to accept it. */
};
/* `list` may be nullptr. */
void finding_relate(const struct known_list *list, const char *signature,
                    const struct circumstances *run, struct finding_known *out);
/* The suggested conditions also hold in the shrunk runs of the finding. */
void finding_relate_in(const struct finding *f, struct finding_known *out);
/* True if the user has given a file of known findings. Others are not advised to accept a bug. */
bool finding_has_known_file(const struct known_list *list);

#endif
