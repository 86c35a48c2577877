/* test_safe_copies.c - entries that the log of a node does not show. test_commit_histories.c has the others. */
#include "check/properties/commit/safe_copies.h"
#include "check/rules/tests/scripted_raft.h"

Test(safe_copies, an_entry_outside_the_log_needs_the_first_configuration) {
    const node_set half = node_bit(1) | node_bit(2);
    const uint64_t at_base = 0, beyond_end = 1;
    declare(2);
    begin(4);
    elect(3);
    cr_expect(safe_copies_suffice(scripted_checks(), 1, beyond_end, half));
    cr_expect_not(safe_copies_suffice(scripted_checks(), 1, beyond_end, node_bit(1)));
    cluster->has_changed = true;
    cr_expect_not(safe_copies_suffice(scripted_checks(), 1, beyond_end, half));
    cr_expect_not(safe_copies_suffice(scripted_checks(), 1, at_base, half));
}
