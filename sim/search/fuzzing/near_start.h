/* near_start.h - a scenario that the fuzzer starts from, prepared for the node under test. */
#ifndef NEAR_START_H
#define NEAR_START_H

#include "run/scenario/scenario.h"
#include "search/campaign/campaign_parameters.h"

struct near_start {
    /* It begins with the head, which has the campaign's node and --set. Each run replaces the rest. */
    struct scenario scenario;
    size_t head_count, text_size;
    uint64_t seed;
    text_id path; /* 0: it was not read from a file. */
    /* Owned: the statements that act or wait, and after `body_count` of them, `liveness`. */
    struct statement *body;
    uint32_t body_count;
    bool has_commands, has_changes;
    uint32_t key_max, value_max; /* Of its requests to a key-value store. */
    /* Why no run near it would be a fair test of the node, as a literal that completes "needs ...".
     * nullptr: it fits. */
    const char *missing;
};

/* Returns false if the text is no scenario. Unless the user has named it, a start fits only if its faults
 * are within the fault model of every Raft, and if it has a size that --nodes allows. Such a start also
 * loses its lines `check NAME`, which would disable the other checks and turn a suspect into a violation. */
[[nodiscard]] bool near_start_open(struct near_start *start, const char *text, size_t size,
                                   const struct campaign *campaign, bool is_named);
void near_start_close(struct near_start *start);

#endif
