/* finding_groups.h - the findings of a campaign by signature, with one example of each. */
#ifndef FINDING_GROUPS_H
#define FINDING_GROUPS_H

#include "search/campaign/finding_table.h"

/* Each text but the signature may be NULL. */
struct finding_example {
    const char *signature, *message, *cause;
    const char *again;    /* The command that reproduces it. */
    const char *report;   /* The path of its HTML report. */
    const char *scenario; /* The text of its shrunk scenario. */
};

/* It is all zeros without findings. */
struct finding_groups {
    struct finding_table table;
    struct finding_example *examples; /* As many as the table has rows, but never sorted. */
    char **texts;                     /* The copies to which they point. */
    size_t text_count;
};

/* Counts the finding. If it is the first of its signature, copies the example and returns true. */
bool finding_groups_add(struct finding_groups *g, uint64_t seed, const struct finding_example *e);
/* Returns NULL if no finding has the signature. */
const struct finding_example *finding_groups_example(const struct finding_groups *g,
                                                     const char *signature);
void finding_groups_free(struct finding_groups *g);

#endif
