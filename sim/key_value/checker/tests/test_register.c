/* test_register.c - the limits and the shortcuts of the search, which no short history reaches. */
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
    constexpr int UNWRITTEN = 99;
    cr_assert_eq(check_writes(8, UNWRITTEN), REGISTER_NO_ORDER);
    cr_assert_eq(check_writes(20, UNWRITTEN), REGISTER_TOO_HARD);
}

Test(register, forgets_its_cache_when_the_numbers_of_its_searches_wrap) {
    cr_assert_eq(check_writes(3, 4), REGISTER_NO_ORDER);
    search.number = UINT32_MAX;
    cr_assert_eq(check_writes(3, 1), REGISTER_LINEARIZABLE);
    cr_assert_eq(search.number, 1);
}

Test(register, tries_only_the_order_that_revisions_give) {
    cr_assert_eq(check_writes(20, 99), REGISTER_TOO_HARD);
    for (uint32_t i = 0; i < 20; i++) search.calls[i].revision = i + 1;
    cr_assert_eq(register_check(&search), REGISTER_NO_ORDER);
}

/* The first write has timed out. A read finds its value after the second write has ended. */
static enum register_verdict check_late_write(uint64_t revision) {
    search.count = 0;
    add(REGISTER_WRITE, 1, 1, UINT64_MAX);
    add(REGISTER_WRITE, 2, 2, 3);
    add(REGISTER_READ, 1, 4, 5);
    search.calls[0].is_optional = true;
    search.calls[0].revision = revision;
    search.calls[1].revision = 5;
    return register_check(&search);
}

Test(register, lets_no_optional_write_follow_a_higher_revision) {
    cr_assert_eq(check_late_write(6), REGISTER_LINEARIZABLE);
    cr_assert_eq(check_late_write(4), REGISTER_NO_ORDER);
}
