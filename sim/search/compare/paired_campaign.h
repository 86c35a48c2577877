/* paired_campaign.h - runs the same seeds on a node and on its base, and counts their signatures.
 *
 * A run continues past every finding that it can ignore, so a seed may have several. While the
 * builds agree, the base runs only the seeds in which the node has a finding, and a sample of the
 * others, which shows if the change has fixed a frequent bug. After the first difference it runs
 * all seeds, so that the counts of the two builds can be compared. */
#ifndef PAIRED_CAMPAIGN_H
#define PAIRED_CAMPAIGN_H

#include "differential.h"
#include "search/campaign/campaign.h"

/* A signature in a seed. */
struct occurrence {
    uint64_t seed;
    size_t row;
    struct ignored ignored;   /* The earlier signatures of the run. */
    bool is_unmatched;        /* The other build lacks it in this seed. */
    bool has_default_options; /* The seed draws no other value for an option of the node. */
    bool ends_run;
    bool is_examined; /* For the caller. */
};

/* Sorted by seed, and then in the order of the run. */
struct occurrences {
    struct occurrence *items;
    size_t count, capacity;
};

/* The virtual times at which the runs of a seed have ended; 0: that build has not finished the seed. */
struct run_ends {
    uint64_t node_us, base_us;
};

struct paired_campaign {
    /* The caller sets these. The campaigns differ only in their nodes. */
    const struct campaign *campaign, *base_campaign;
    /* Its `finding` gets only those of nondeterminism, which cannot be compared. Its `progress` is
     * called for each of the campaigns that make up a batch. */
    const struct campaign_watcher *watcher;

    struct differential differential;
    struct campaign_result result; /* That of the node, in which every finding is a failure. */
    struct occurrences of_node, of_base;
    struct run_ends *ends; /* By the index of the seed in the shard; owned. */
    uint64_t seeds;        /* The number of seeds that both builds are done with. */
    uint64_t base_seeds;   /* The base has run all of the first `base_seeds` seeds. */
};

/* Runs up to that many more seeds. A hang of the node is the last one, unless the base has hung too, or the
 * campaign has keep_going. Returns false if the campaign cannot continue; the result says why.
 * Of an interrupted batch, the seeds that the node has finished count, but their findings do not. */
[[nodiscard]] bool paired_campaign_run(struct paired_campaign *s, uint64_t seeds);
/* Corrects an occurrence of the node after its seed has run again. nullptr: the run has passed. */
void paired_campaign_correct(struct paired_campaign *s, struct occurrence *o,
                             const struct outcome *actual);
/* Returns the options of the node in that seed that differ from their defaults. */
struct option_values paired_campaign_options(const struct paired_campaign *s, uint64_t seed);
void paired_campaign_free(struct paired_campaign *s);

#endif
