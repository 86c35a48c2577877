/* test_check_prevote.c - the check of pre-votes (D 9.6; variants.h). */
#include <criterion/criterion.h>

#include "check/rules/tests/variants.h"

TestSuite(pre_vote, .init = open_world, .fini = close_world);

static struct promise prevote(node_id candidate, uint64_t term) {
    return (struct promise){.type = PROMISE_PREVOTE, .candidate = candidate, .term = term};
}

/* The node asks for pre-votes in its term. */
static void asks(struct world *w, node_id id) {
    scripts[id].view.role = NODE_PRECANDIDATE;
    steps(w, id);
}

static void grants(struct world *w, node_id id, node_id candidate, uint64_t term) {
    promises_prevote(w, id, candidate, term);
    hears(w, id, candidate);
}

/* The node becomes a candidate in its next step. */
static void will_campaign(struct world *w, node_id id, uint64_t term) {
    scripts[id].view.role = NODE_CANDIDATE;
    saves_vote(w, id, term, id);
}

/* A pre-vote of term 1 makes the node a candidate of term 2. */
static void campaigns(struct world *w, node_id id, node_id voter) {
    will_campaign(w, id, 2);
    hears_promise(w, id, voter, prevote(id, 1));
}

static void hears_request(struct world *w, node_id id, node_id candidate) {
    struct promise vote = {.type = PROMISE_VOTE, .candidate = candidate, .term = 2};
    hears_promise(w, id, candidate, vote);
}

/* n1 leads term 1 with the log 1/1, which n2 has, too. n3 is in term 1 and has the entry, or
 * not. */
static void begin(struct world *w, bool has_entry) {
    share(w, 1);
    follows(w, 3, 1);
    if (has_entry) replicates(w, node_bit(3), 1, 1);
}

/* ---- the asker ---- */

enum {
    VALID_GRANT,
    VOTER_HAS_BETTER_LOG,
    VOTER_HAS_VOTED,
    NEVER_GRANTED,
    GRANTED_TO_OTHER_NODE,
    GRANTED_IN_OTHER_TERM,
    REFUSAL_COUNTED
};
static void run_campaign(struct world *w, uint32_t variant) {
    begin(w, variant != VOTER_HAS_BETTER_LOG);
    if (variant == VOTER_HAS_VOTED) votes(w, 2, 1, 2);
    asks(w, 3);
    if (variant != NEVER_GRANTED)
        grants(w, 2, variant == GRANTED_TO_OTHER_NODE ? 1 : 3,
               variant == GRANTED_IN_OTHER_TERM ? 0 : 1);
    if (variant != REFUSAL_COUNTED) campaigns(w, 3, 2);
    else will_campaign(w, 3, 2);
    if (variant == REFUSAL_COUNTED) hears(w, 3, 2);
}

/* The only grant is from a voter with a better log, or that has voted in the next term; or it was
 * never created, or for another node, or in another term; or the packet is a refusal (D 9.6). */
Test(pre_vote, an_election_needs_valid_grants) {
    PASSES(3, run_campaign, VALID_GRANT);
    FAILS(3, run_campaign, VOTER_HAS_BETTER_LOG, "pre-vote/too-few-pre-votes@wrong-grant");
    FAILS(3, run_campaign, VOTER_HAS_VOTED, "pre-vote/too-few-pre-votes@wrong-grant");
    FAILS(3, run_campaign, NEVER_GRANTED, "pre-vote/too-few-pre-votes@pre-votes-missing");
    FAILS(3, run_campaign, GRANTED_TO_OTHER_NODE, "pre-vote/too-few-pre-votes@pre-votes-missing");
    FAILS(3, run_campaign, GRANTED_IN_OTHER_TERM, "pre-vote/too-few-pre-votes@pre-votes-missing");
    FAILS(3, run_campaign, REFUSAL_COUNTED, "pre-vote/too-few-pre-votes@on-other-packet");
}

enum { VOTER_IS_FREE, VOTER_IS_TWO_TERMS_AHEAD, VOTER_HAS_VOTED_FOR_ASKER };
/* The voter is in the next term already, where it has voted for the asker or not at all, or it is
 * in the term after that. */
static void run_voter_ahead(struct world *w, uint32_t variant) {
    begin(w, true);
    if (variant == VOTER_HAS_VOTED_FOR_ASKER) votes(w, 2, 3, 2);
    else follows(w, 2, variant == VOTER_IS_TWO_TERMS_AHEAD ? 3 : 2);
    asks(w, 3);
    grants(w, 2, 3, 1);
    campaigns(w, 3, 2);
}

/* A voter that is free in the next term would vote there. */
Test(pre_vote, voter_ahead) {
    PASSES(3, run_voter_ahead, VOTER_IS_FREE);
    FAILS(3, run_voter_ahead, VOTER_IS_TWO_TERMS_AHEAD, "pre-vote/too-few-pre-votes@wrong-grant");
    PASSES(3, run_voter_ahead, VOTER_HAS_VOTED_FOR_ASKER);
}

enum { GRANT_FOR_GROWN_LOG, GRANT_FOR_SHORT_LOG };
/* n3 asks, gets the entry, and asks again. */
static void run_second_request(struct world *w, uint32_t variant) {
    begin(w, false);
    asks(w, 3);
    if (variant == GRANT_FOR_SHORT_LOG) grants(w, 2, 3, 1);
    scripts[3].view.role = NODE_FOLLOWER;
    replicates(w, node_bit(3), 1, 1);
    asks(w, 3);
    if (variant == GRANT_FOR_GROWN_LOG) grants(w, 2, 3, 1);
    campaigns(w, 3, 2);
}

/* The asker's log may have grown since its first request of the term. */
Test(pre_vote, second_request) {
    PASSES(3, run_second_request, GRANT_FOR_GROWN_LOG);
    FAILS(3, run_second_request, GRANT_FOR_SHORT_LOG,
          "pre-vote/too-few-pre-votes@pre-votes-missing");
}

enum { CURRENT_GRANT, OLD_GRANT_SENT, OLD_GRANT_RECEIVED };
/* n3 asks in term 1 and in term 2; the grant is for the first request, or comes for it only. */
static void run_old_term(struct world *w, uint32_t variant) {
    begin(w, true);
    asks(w, 3);
    follows(w, 3, 2);
    asks(w, 3);
    grants(w, 2, 3, variant == OLD_GRANT_SENT ? 1 : 2);
    will_campaign(w, 3, 3);
    hears_promise(w, 3, 2, prevote(3, variant == OLD_GRANT_RECEIVED ? 1 : 2));
}

/* A pre-vote of an earlier term does not count. */
Test(pre_vote, old_term) {
    PASSES(3, run_old_term, CURRENT_GRANT);
    FAILS(3, run_old_term, OLD_GRANT_SENT, "pre-vote/too-few-pre-votes@pre-votes-missing");
    FAILS(3, run_old_term, OLD_GRANT_RECEIVED, "pre-vote/too-few-pre-votes@late-pre-vote");
}

enum { OPTION_OFF, OPTION_ON, OPTION_ON_IN_FIRST_ELECTION };
static void run_option(struct world *w, uint32_t variant) {
    if (variant != OPTION_ON_IN_FIRST_ELECTION) begin(w, true);
    w->cluster->processes[3].has_pre_vote = variant != OPTION_OFF;
    will_campaign(w, 3, variant == OPTION_ON_IN_FIRST_ELECTION ? 1 : 2);
    steps(w, 3);
}

/* A node that has started with the option campaigns without pre-votes, even in the first election.
 */
Test(pre_vote, is_required_if_the_option_is_on) {
    PASSES(3, run_option, OPTION_OFF);
    FAILS(3, run_option, OPTION_ON, "pre-vote/too-few-pre-votes@on-timer");
    FAILS(3, run_option, OPTION_ON_IN_FIRST_ELECTION, "pre-vote/too-few-pre-votes@on-timer");
}

enum { ASKED_BY_LEADER, ASKED_BY_FOLLOWER, ASKED_BY_DEPOSED_LEADER };
static void run_transfer(struct world *w, uint32_t variant) {
    begin(w, true);
    asks(w, 3);
    if (variant == ASKED_BY_DEPOSED_LEADER) follows(w, 3, 2);
    if (variant == ASKED_BY_DEPOSED_LEADER) asks(w, 3);
    will_campaign(w, 3, variant == ASKED_BY_DEPOSED_LEADER ? 3 : 2);
    hears(w, 3, variant == ASKED_BY_FOLLOWER ? 2 : 1);
}

/* Only the leader of the term can make a pre-candidate campaign without pre-votes (D 3.10). */
Test(pre_vote, is_skipped_only_at_the_request_of_the_leader) {
    PASSES(3, run_transfer, ASKED_BY_LEADER);
    FAILS(3, run_transfer, ASKED_BY_FOLLOWER, "pre-vote/too-few-pre-votes@on-other-packet");
    FAILS(3, run_transfer, ASKED_BY_DEPOSED_LEADER, "pre-vote/too-few-pre-votes@on-other-packet");
}

static void open_world_that_applies(void) {
    static struct node_impl applying;
    open_world();
    applying = scripted_impl;
    applying.supports |= NODE_APPLIES_MEMBERS;
    world.cluster->impl = &applying;
}

enum { STILL_ONLY_VOTER, NO_LONGER_ONLY_VOTER };
/* n1 is the only voter, until it applies 4/1. It does that in the step in which it starts an
 * election, or before. */
static void run_only_voter(struct world *w, uint32_t variant) {
    begin_change(w, voters(node_bit(1)));
    commits(w, 1, 3);
    reconfigures(w, 1, 4, 1, voters(nodes(1, 2)));
    syncs(w, 1);
    if (variant == NO_LONGER_ONLY_VOTER) commits(w, 1, 4);
    w->cluster->processes[1].has_pre_vote = true;
    will_campaign(w, 1, 2);
    if (variant == NO_LONGER_ONLY_VOTER) steps(w, 1);
    else commits(w, 1, 4);
}

/* An only voter needs no pre-vote. It can win, commit and apply a new configuration in one step. */
Test(pre_vote, only_voter, .init = open_world_that_applies) {
    PASSES_WITH(check_bit(CHECK_PREVOTE), 3, run_only_voter, STILL_ONLY_VOTER);
    FAILS_ALONE(3, run_only_voter, NO_LONGER_ONLY_VOTER, "pre-vote/too-few-pre-votes@on-timer");
}

/* ---- nodes with a queue ---- */

static struct node_impl queueing;

/* A step on a packet may be about an earlier packet. */
static void open_world_with_queues(void) {
    open_world();
    queueing = scripted_impl;
    queueing.supports &= ~(uint32_t)NODE_IS_PROMPT;
    world.cluster->impl = &queueing;
}

enum { TRANSFER_TO_NODE, NO_TRANSFER, TRANSFER_TO_OTHER_NODE };
/* n1 transfers leadership to n3, which campaigns in a later step than the one on which the packet
 * arrived. */
static void run_late_transfer(struct world *w, uint32_t variant) {
    begin(w, true);
    w->cluster->processes[3].has_pre_vote = true;
    if (variant != NO_TRANSFER)
        scripts[1].view.transfer = variant == TRANSFER_TO_OTHER_NODE ? 2 : 3;
    steps(w, 1);
    hears(w, 3, 1);
    will_campaign(w, 3, 2);
    steps(w, 3);
}

/* Only a leader that does transfer leadership to the node excuses a campaign in a later step. */
Test(pre_vote, late_transfer, .init = open_world_with_queues) {
    PASSES(3, run_late_transfer, TRANSFER_TO_NODE);
    FAILS(3, run_late_transfer, NO_TRANSFER, "pre-vote/too-few-pre-votes@on-timer");
    FAILS(3, run_late_transfer, TRANSFER_TO_OTHER_NODE, "pre-vote/too-few-pre-votes@on-timer");
}

/* A vote that is not given at once is not refused.
 * n2 grants a pre-vote to n3, whose request for the vote has to wait while n2 answers another one.
 */
Test(pre_vote, late_answer, .init = open_world_with_queues) {
    struct world *w = begin_run(3, CHECK_ALL);
    begin(w, true);
    asks(w, 3);
    grants(w, 2, 3, 1);
    campaigns(w, 3, 2);
    hears_request(w, 2, 3);
    EXPECT_PASS();
}

enum { BOTH_MAJORITIES, ONLY_OLD_MAJORITY, ONLY_NEW_MAJORITY };
static void run_joint(struct world *w, uint32_t variant) {
    begin_change(w, joint(three(2, 4, 5), three(1, 2, 3)));
    catch_up(w, nodes(2, 3));
    asks(w, 2);
    grants(w, 3, 2, 1);
    grants(w, 4, 2, 1);
    if (variant == BOTH_MAJORITIES) hears_promise(w, 2, 4, prevote(2, 1));
    campaigns(w, 2, variant == ONLY_NEW_MAJORITY ? 4 : 3);
}

/* Both majorities of a joint configuration are needed (D 4.3). */
Test(pre_vote, a_joint_configuration_needs_both_majorities, .init = open_world_with_spares) {
    PASSES(3, run_joint, BOTH_MAJORITIES);
    FAILS(3, run_joint, ONLY_OLD_MAJORITY, "pre-vote/too-few-pre-votes@pre-votes-missing");
    FAILS(3, run_joint, ONLY_NEW_MAJORITY, "pre-vote/too-few-pre-votes@pre-votes-missing");
}

enum { RECEIVED_AFTER_CRASH, GRANTED_IN_LATER_TERM, RECEIVED_BEFORE_CRASH };
/* n3 asks with an entry that it then loses in a crash, and asks again. */
static void run_late_grant(struct world *w, uint32_t variant) {
    begin(w, false);
    saves_entry(w, 3, 1, 1);
    asks(w, 3);
    if (variant == RECEIVED_AFTER_CRASH) grants(w, 2, 3, 1);
    if (variant == RECEIVED_BEFORE_CRASH) grants(w, 2, 3, 1);
    if (variant == RECEIVED_BEFORE_CRASH) hears_promise(w, 3, 2, prevote(3, 1));
    crashes(w, 3, 0);
    restarts(w, 3);
    if (variant == GRANTED_IN_LATER_TERM) follows(w, 3, 2);
    asks(w, 3);
    if (variant == GRANTED_IN_LATER_TERM) grants(w, 2, 3, 2);
    if (variant != GRANTED_IN_LATER_TERM) campaigns(w, 3, variant == RECEIVED_BEFORE_CRASH ? 1 : 2);
    if (variant == GRANTED_IN_LATER_TERM) will_campaign(w, 3, 3);
    if (variant == GRANTED_IN_LATER_TERM) hears_promise(w, 3, 2, prevote(3, 2));
    if (variant == RECEIVED_AFTER_CRASH) hears_request(w, 2, 3);
}

/* A late grant of the same term counts, and binds no voter to vote for the log that is left. In
 * a later term only the log of that term counts; and grants received before a crash are lost. */
Test(pre_vote, late_grant) {
    PASSES(3, run_late_grant, RECEIVED_AFTER_CRASH);
    FAILS(3, run_late_grant, GRANTED_IN_LATER_TERM, "pre-vote/too-few-pre-votes@wrong-grant");
    FAILS(3, run_late_grant, RECEIVED_BEFORE_CRASH, "pre-vote/too-few-pre-votes@pre-votes-missing");
}

/* ---- the voter ---- */

enum between { NOTHING, A_SYNC, A_PACKET, A_CRASH, A_LATER_CAMPAIGN };

static void answer_request(struct world *w, bool is_granted, enum between between) {
    begin(w, true);
    asks(w, 3);
    if (between == A_SYNC) script_write(&scripts[2]);
    grants(w, 2, 3, 1);
    campaigns(w, 3, 2);
    if (between == A_SYNC) syncs(w, 2);
    if (between == A_PACKET) hears(w, 2, 1);
    if (between == A_CRASH) crashes(w, 2, 0);
    if (between == A_CRASH) restarts(w, 2);
    if (between == A_LATER_CAMPAIGN) will_campaign(w, 3, 3);
    if (between == A_LATER_CAMPAIGN) steps(w, 3);
    if (is_granted) saves_vote(w, 2, 2, 3);
    hears_request(w, 2, 3);
}

enum { VOTES, REFUSES, REFUSES_AFTER_SYNC };
static void run_refusal(struct world *w, uint32_t variant) {
    answer_request(w, variant == VOTES, variant == REFUSES_AFTER_SYNC ? A_SYNC : NOTHING);
}

/* The vote is refused although nothing but a sync has happened since the pre-vote. */
Test(pre_vote, a_grant_is_followed_by_the_vote) {
    PASSES(3, run_refusal, VOTES);
    FAILS(3, run_refusal, REFUSES, "pre-vote/vote-refused");
    FAILS(3, run_refusal, REFUSES_AFTER_SYNC, "pre-vote/vote-refused");
}

static void run_change_of_mind(struct world *w, uint32_t variant) {
    answer_request(w, false, (enum between)variant);
}

/* The vote may be refused if the voter has heard from another node or restarted, or if the asker
 * has gone on. */
Test(pre_vote, change_of_mind) {
    PASSES(3, run_change_of_mind, A_PACKET);
    PASSES(3, run_change_of_mind, A_CRASH);
    PASSES(3, run_change_of_mind, A_LATER_CAMPAIGN);
}
