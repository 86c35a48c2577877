/* Without a commit index, what a node applies shows its commit, and the checks blame its leader unless
 * that one cannot have made the commit. */
#include <criterion/criterion.h>
#include <string.h>

#include "check/rules/shadow.h"
#include "check/rules/tests/scripted_raft.h"

static void begin_unknown(uint32_t nodes) {
    declare(2)->variations = HOST_UNKNOWN_COMMIT;
    begin(nodes);
    elect((node_id)nodes);
}

static bool says(const char *text) {
    return strstr(checks_violation(scripted_checks())->text, text) != nullptr;
}

Test(inferred, a_follower_may_apply_before_its_leader) {
    begin_unknown(3);
    replicate(2, 1);
    EVENT(2, APPLY(1, 1));
    EXPECT("");
    cr_assert_eq(cluster_view(cluster, 2)->commit, 1);
    cr_assert_eq(cluster_view(cluster, 1)->commit, 0);
}

Test(inferred, a_commit_without_a_quorum_is_that_of_the_leader) {
    for (node_id first = 1; first <= 2; first++) {
        begin_unknown(5);
        replicate(2, 1);
        EVENT(first, APPLY(1, 1));
        EXPECT("commit-quorum/too-few-copies@never-stored");
        cr_assert(says("leader n1 of term 1 committed entry 1"));
        cr_assert_eq(says("unless n2"), first == 2);
    }
}

Test(inferred, the_message_counts_the_voters_even_if_the_follower_knows_none) {
    begin_unknown(5);
    scripted_checks()->first_count = 1; /* The others count as nodes that have joined. */
    replicate(2, 1);
    EVENT(2, APPLY(1, 1));
    EXPECT("commit-quorum/too-few-copies@never-stored");
    cr_assert(says("2 of 5 voters"));
}

Test(inferred, a_follower_is_blamed_for_an_entry_that_its_leader_lacks) {
    begin_unknown(3);
    append(2, 1);
    store(2);
    EVENT(2, APPLY(1, 1));
    EXPECT("state-machine-safety/commit-ahead-of-leader");
}

/* n1 creates an entry in term 1, and copies it to n2 in term 2. Applying it is correct once n2 also has
 * the no-op of term 2, whose commit shows nowhere. */
Test(inferred, an_entry_of_an_earlier_term_needs_a_later_one) {
    for (int has_noop = 0; has_noop <= 1; has_noop++) {
        begin_unknown(3);
        replicate(1, 1);
        for (node_id id = 1; id <= 3; id++) {
            vote(id, 2, 1);
            store(id);
        }
        lead(1);
        append(2, 1);
        for (node_id id = 1; id <= 2; id++) {
            if (has_noop) node(id)->log[++node(id)->status.last] = (struct host_entry){.term = 2};
            store(id);
        }
        EVENT(1, APPLY(1, 1));
        EXPECT(has_noop ? "" : "commit-quorum/old-term-entry");
    }
}

Test(inferred, a_change_needs_a_quorum_for_the_one_before) {
    for (node_id copies = 1; copies <= 2; copies++) {
        begin_change(HOST_UNKNOWN_COMMIT, 0x6, copies);
        append(1, 0);
        node(1)->log[3].members.voters = node(1)->status.members.voters = 0x2;
        store(1);
        EXPECT(copies == 2 ? "" : "configuration/concurrent-change");
    }
}
