/* In a joint configuration, a winner needs a majority of the outgoing voters and half of the new ones.
 * Each test lets n1 win a second term, with the votes of the first nodes. */
#include "check/rules/tests/scripted_raft.h"

#define TOO_FEW "election-safety/too-few-votes@votes-missing"

static void begin_joint(node_id nodes, uint64_t new_voters) {
    struct host_impl *impl = declare(2);
    impl->capabilities |= HOST_MEMBERSHIP;
    impl->change = refuse_change;
    begin(nodes);
    uint64_t all = node_set_up_to(nodes);
    for (node_id id = 1; id <= nodes; id++) node(id)->status.members.voters = all;
    elect(nodes);
    replicate(nodes, 0);
    commit(1);
    append(1, 0);
    node(1)->log[2].members = node(1)->status.members =
        (struct host_members){.voters = new_voters, .outgoing = all};
    store(1);
    EXPECT("");
}

static void ask(node_id voters) {
    for (node_id id = 1; id <= voters; id++) {
        vote(id, 2, 1);
        store(id);
    }
}

Test(joint_votes, half_of_the_new_voters_is_enough) {
    begin_joint(3, 0xa);
    ask(2);
    lead(1);
    EXPECT("");
}

/* n4 and n5 may have committed entries in the new configuration. */
Test(joint_votes, less_than_half_of_the_new_voters_is_too_few) {
    begin_joint(5, 0x32);
    ask(3);
    lead(1);
    EXPECT(TOO_FEW);
}

/* n3 and n4 could win the same term by the same rule. */
Test(joint_votes, half_of_the_outgoing_voters_is_too_few) {
    begin_joint(4, 0xa);
    ask(2);
    lead(1);
    EXPECT(TOO_FEW);
}

/* n2 may have removed n1, and committed entries alone. */
Test(joint_votes, half_of_a_simple_configuration_is_too_few) {
    begin_change(0, 0x6, 2);
    ask(1);
    lead(1);
    EXPECT(TOO_FEW);
}

Test(joint_votes, the_votes_must_still_be_durable) {
    begin_joint(3, 0xa);
    ask(1);
    vote(2, 2, 1);
    EVENT(2, SAVE);
    lead(1);
    EXPECT("promise-durable/elected-by-volatile-votes@votes-missing");
}
