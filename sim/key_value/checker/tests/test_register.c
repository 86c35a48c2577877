/* test_register.c - the limits of the search, which no short history reaches. */
#include <criterion/criterion.h>

#include "key_value/checker/register.h"

static struct register_search search;

static void add(enum register_effect effect, uint32_t value, uint64_t begun, uint64_t ended) {
    search.calls[search.count] = (struct register_call){.id = search.count + 1,
                                                        .effect = effect,
                                                        .value = value,
                                                        .expected = value,
                                                        .begun = begun,
                                                        .ended = ended};
    search.count++;
}

/* Concurrent writes have many orders, and a later read of a value that nobody has written rules out each. */
static enum register_verdict check_writes(uint32_t count, uint32_t read_value) {
    search.count = 0;
    for (uint32_t value = 1; value <= count; value++) add(REGISTER_WRITE, value, value, 100);
    add(REGISTER_READ, read_value, 101, 102);
    return register_check(&search);
}

Test(register, gives_up_only_after_its_limit_of_states) {
    enum { UNWRITTEN = 99 };
    cr_assert_eq(check_writes(8, UNWRITTEN), REGISTER_NO_ORDER);
    cr_assert_eq(check_writes(20, UNWRITTEN), REGISTER_TOO_HARD);
}

Test(register, forgets_its_cache_when_the_numbers_of_its_searches_wrap) {
    cr_assert_eq(check_writes(3, 4), REGISTER_NO_ORDER);
    search.number = UINT32_MAX;
    cr_assert_eq(check_writes(3, 1), REGISTER_LINEARIZABLE);
    cr_assert_eq(search.number, 1);
}
