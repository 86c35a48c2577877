/* near_search.h - chooses the next input of fuzz_actions.
 *
 * libFuzzer offers an input that has reached something new. Mutating only those would soon lead far from the
 * starts, where the search is no better than a campaign. So half of the inputs begin at a start again. */
#ifndef NEAR_SEARCH_H
#define NEAR_SEARCH_H

#include "near_input.h"
#include "near_start.h"

/* A start that some input has had. */
struct near_origin {
    char *text; /* Owned. */
    size_t size;
    struct near_start start;
    uint32_t *points; /* Owned: as in struct near_run, for one of its runs. */
    uint64_t cost;    /* The caller adds the steps of its runs. */
};

constexpr int NEAR_ORIGINS_MAX = 4096;

/* It begins with zeros after its first two fields. */
struct near_search {
    const struct campaign *campaign;
    bool is_named; /* As in near_start_open(). */
    uint32_t count;
    struct near_origin origins[NEAR_ORIGINS_MAX];
};

/* Returns the input's start, which is borrowed until the next call, or nullptr if it does not fit. */
struct near_origin *near_search_open(struct near_search *s, const char *input, size_t size,
                                     struct near_edits *edits);
/* Replaces the input, and returns its new size. */
size_t near_search_mutate(struct near_search *s, char *input, size_t size, size_t size_max,
                          uint64_t random);

#endif
