/* claims.h - which properties runs have shown to hold, computed from their counts of cases, and what they have left
 * unchecked. */
#ifndef CLAIMS_H
#define CLAIMS_H

#include "base/common/case_counts.h"
#include "search/campaign/campaign_parameters.h"

enum property_id { IDS_OF_PROPERTY, PROPERTY_COUNT = ROWS_OF_PROPERTY };

struct claim {
    enum {
        CLAIM_NONE, /* The property means nothing for this node, or a run has failed. */
        CLAIM_HELD,
        CLAIM_UNCHECKED
    } status;
    const char *name;
    bool is_of_messages; /* It is about decoded messages, and not about the state of the nodes. */
    uint64_t cases;
    const char *reason; /* Why it is unchecked. */
};

/* Empty claims are all zeros. */
struct claims {
    struct claim of[PROPERTY_COUNT];
    bool has_other_runs; /* Some runs ended undecided, or in a known or old finding. */
    /* What else is unchecked, as a short list and as lines with every name. Each is owned, and may be nullptr. */
    char *others, *details;
};

struct claimed_runs {
    const struct campaign *campaign;
    check_set violated;               /* By known or old findings. */
    const struct case_counts *counts; /* The cases are those of the runs that passed. */
    bool has_passed;                  /* Some run has passed, and none has failed. */
    bool has_other_runs;
    bool has_lost_track; /* Some runs were judged only by their outcomes. */
    bool lacks_counts;   /* Some of the results have counted only a part of the cases. */
    bool is_store;
};

struct claims claims_make(const struct claimed_runs *runs);
void claims_free(struct claims *claims);

#endif
