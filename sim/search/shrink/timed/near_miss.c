/* near_miss.c - edits one statement at a time, from the failure backwards. */
#include "near_miss.h"

#include "timed_variant.h"

static size_t count_voters(const struct shrinker *k) {
    return scenario_find(&k->scenario, FORM_CLUSTER)->size;
}

static bool is_election(const struct statement *s) {
    return s->form == FORM_ELECT || s->form == FORM_TIMEOUT;
}

/* The new candidate also gets the requests of that term. */
static size_t edit_candidate(struct shrinker *k, const void *context, size_t index) {
    const node_id id = (node_id)(1 + index % count_voters(k));
    struct statement *s = &k->candidate[k->failing_statement - index / count_voters(k)];
    (void)context;
    shrink_copy(k);
    const node_id before = s->node;
    if (!is_election(s) || before == id) return 0;
    for (s++->node = id; s < shrink_copy_end(k) && !is_election(s); s++)
        if (statement_has(s, TRAIT_REQUEST) && s->node == before) s->node = id;
    return k->scenario.statement_count;
}

static size_t edit_omission(struct shrinker *k, const void *context, size_t index) {
    const size_t position = k->failing_statement - index;
    (void)context;
    if (k->scenario.statements[position].clause != CLAUSE_AFTER) return 0;
    shrink_copy(k);
    k->candidate[position].form = FORM_REMOVED;
    return timed_vary(k, position, 0);
}

bool near_miss_correct(struct shrinker *k) {
    constexpr int REACH_MAX = 32; /* So many statements hold the last few terms. */
    const size_t reach = k->failing_statement < REACH_MAX ? k->failing_statement : REACH_MAX;
    const size_t elections = reach * count_voters(k);
    return shrink_search(k, edit_candidate, nullptr, 0, elections) < elections ||
           shrink_search(k, edit_omission, nullptr, 0, reach) < reach;
}
