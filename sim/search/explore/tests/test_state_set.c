/* test_state_set.c - states are distinguished by all that they are, and not by their hashes. */
#include "search/explore/state_set.h"

#include <criterion/criterion.h>

constexpr int COUNT = 20 * 1000;
constexpr int WORDS = (sizeof(struct state) + sizeof(struct state_node)) / sizeof(uint32_t);

/* Each state arrives twice, 7 places apart, and so do those of the list before. Three states have each
 * hash. The shard groups run from the last to the first. */
static void add_lists(uint32_t shard_groups) {
    constexpr int APART = 7;
    static uint32_t words[COUNT][1 + WORDS];
    static const uint32_t *items[2 * COUNT];
    struct state_set set;
    cr_assert(state_set_begin(&set, 1));
    for (uint32_t end = 20; end <= COUNT; end *= 10) {
        struct candidates list = {items, 0};
        for (uint32_t i = 0; i < end; i++) {
            candidate_state(words[i])->nodes[0].inbox = i / 3;
            candidate_hash(&set, words[i]);
            candidate_state(words[i])->nodes[0].inbox = i;
            items[list.count++] = words[i];
            if (i >= APART) items[list.count++] = words[i - APART];
        }
        state_set_reserve(&set, list.count, candidate_state(words[end - 1]));
        for (uint32_t i = shard_groups; i-- > 0;)
            state_set_deduplicate(&set, list, i, shard_groups);
        state_set_commit(&set, list, shard_groups);
        cr_assert_eq(set.count, end, "%u groups: %zu states", shard_groups, set.count);
    }
    for (uint32_t i = 0; i < COUNT; i++)
        cr_assert_eq(state_set_find(&set, words[i]), STATE_FIRST + i, "state %u", i);
    state_set_free(&set);
}

/* Goal: each state is new once, and has the same number with any number of groups, while the table and
 * the rows grow. */
Test(state_set, adds_lists) {
    for (uint32_t shard_groups = 1; shard_groups <= SHARD_COUNT; shard_groups *= 2)
        add_lists(shard_groups);
}

/* Goal: a state is not taken for one whose numbers have the same lower bytes. */
Test(state_set, does_not_find_greater_numbers) {
    struct state_set set;
    uint32_t candidate[1 + STATE_SIZE_MAX] = {0};
    const uint32_t *item = candidate;
    struct state *state = candidate_state(candidate);
    cr_assert(state_set_begin(&set, 1));
    state->nodes[0].inbox = 1;
    state_set_reserve(&set, 1, state);
    state_set_add(&set, (struct candidates){&item, 1});
    cr_expect_eq(state_set_find(&set, candidate), STATE_FIRST);
    state->nodes[0].inbox += 1 << 8;
    cr_expect_eq(state_set_find(&set, candidate), 0);
    state_set_free(&set);
}
