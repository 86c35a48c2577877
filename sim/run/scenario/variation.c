/* variation.c - derives a variation from its seed. */
#include "variation.h"

#include "base/common/hash.h"

static uint64_t draw(uint64_t seed, uint64_t subject) { return hash_words(seed, &subject, 1); }

bool variation_is_wanted(const struct scenario *s, uint64_t seed) {
    return seed != setup_seed(s) && scenario_find(s, FORM_KEPT) != nullptr;
}

/* The node seed also draws the commands of a state machine. That of a built-in node draws nothing else. */
void variation_reseed(const struct node_impl *impl, uint64_t seed, struct cluster_config *config) {
    if (impl->is_strict) config->node_seed = (uint32_t)draw(seed, 0) | 1;
}

bool variation_prefers(uint64_t seed, node_id a, node_id b) {
    return draw(seed, a) < draw(seed, b);
}
