/* test_check_recovery.c - what the checks allow a node that has lost durable entries, and what not
 * (variants.h). */
#include <criterion/criterion.h>

#include "check/rules/tests/variants.h"

TestSuite(recovery, .init = open_world, .fini = close_world);

enum { RECOVERS_ENTRY, STARTS_WITHOUT_RECOVERY, ENDS_RECOVERY_EARLY };
/* n1 and n2 have committed entry 2, which n3 lacks, and n2 has lost it. */
static void run_lost_entry(struct world *w, uint32_t variant) {
    agree(w, 2);
    loses(w, 2, 1);
    scripts[2].forgets = variant == STARTS_WITHOUT_RECOVERY;
    restarts(w, 2);
    if (variant == STARTS_WITHOUT_RECOVERY) return;
    script_write(&scripts[2]);
    scripts[2].view.is_recovering = variant != ENDS_RECOVERY_EARLY;
    steps(w, 2);
    syncs(w, 2);
    if (variant == ENDS_RECOVERY_EARLY) return;
    copies(w, 2, 1, 2);
    script_write(&scripts[2]);
    scripts[2].view.is_recovering = false;
    steps(w, 2);
    syncs(w, 2);
}

/* A node that has lost a committed entry may not vote before it has the entry again: neither when
 * it starts, nor when it says later that it has recovered. */
Test(recovery, ends_with_the_lost_entries) {
    PASSES(3, run_lost_entry, RECOVERS_ENTRY);
    FAILS(3, run_lost_entry, STARTS_WITHOUT_RECOVERY,
          "committed-durability/electable-without-entry@lost-in-crash");
    FAILS(3, run_lost_entry, ENDS_RECOVERY_EARLY,
          "committed-durability/electable-without-entry@lost-in-crash");
}

enum { COPY_WAS_LOST, COPY_NEVER_EXISTED };
/* n2 has acknowledged entry 2 and lost it, or never had it, when n1 commits the entry. */
static void run_lost_copy(struct world *w, uint32_t variant) {
    agree(w, 1);
    appends(w, 1, 2, 1);
    syncs(w, 1);
    if (variant == COPY_WAS_LOST) {
        appends(w, 2, 2, 1);
        loses(w, 2, 1);
        restarts(w, 2);
    }
    commits(w, 1, 2);
}

/* An acknowledgement counts although the entry is lost: it was true when it was sent. */
Test(recovery, lost_copies_may_count) {
    PASSES(3, run_lost_copy, COPY_WAS_LOST);
    FAILS(3, run_lost_copy, COPY_NEVER_EXISTED, "commit-quorum/too-few-copies@never-stored");
}

enum { MATCH_WAS_TRUE, MATCH_WAS_NEVER_TRUE };
/* n1 learns that n2 has entry 2, after n2 has lost it, or although n2 never had it. */
static void run_lost_match(struct world *w, uint32_t variant) {
    agree(w, 1);
    appends(w, 1, 2, 1);
    if (variant == MATCH_WAS_TRUE) {
        appends(w, 2, 2, 1);
        loses(w, 2, 1);
        restarts(w, 2);
    }
    learns(w, 1, 2, 2);
}

Test(recovery, late_acknowledgement_is_true) {
    PASSES(3, run_lost_match, MATCH_WAS_TRUE);
    FAILS(3, run_lost_match, MATCH_WAS_NEVER_TRUE, "match-truth/match-not-durable@never-stored");
}

enum { LOST_IN_THIS_TERM, LOST_IN_EARLIER_TERM, NEVER_LOST };
/* n1 takes back that n2 has entry 2, which n2 has lost in this term, in an earlier one, or never. */
static void run_lower_match(struct world *w, uint32_t variant) {
    agree(w, 2);
    if (variant == LOST_IN_EARLIER_TERM) {
        loses(w, 2, 1);
        restarts(w, 2);
        elects(w, 1, 2, nodes(1, 3));
        copies(w, 2, 1, 2);
    }
    learns(w, 1, 2, 2);
    if (variant == LOST_IN_THIS_TERM) {
        loses(w, 2, 1);
        restarts(w, 2);
    }
    learns(w, 1, 2, 1);
}

/* Match falls only when the peer has lost entries in the leader's term. */
Test(recovery, match_may_fall) {
    PASSES(3, run_lower_match, LOST_IN_THIS_TERM);
    FAILS(3, run_lower_match, LOST_IN_EARLIER_TERM, "monotonic/match-decreased");
    FAILS(3, run_lower_match, NEVER_LOST, "monotonic/match-decreased");
}

/* The snapshot is known although no log holds it any more.
 * All have compacted up to 2 when n2 loses everything, and gets a snapshot up to 1 that n1 had sent
 * long before. */
Test(recovery, old_snapshot_may_arrive) {
    struct world *w = begin_run(3, CHECK_ALL);
    agree(w, 1);
    compacts(w, 1);
    struct script *sender = &scripts[1], before = *sender;
    catch_up(w, node_bit(3));
    replicates(w, three(1, 2, 3), 2, 1);
    for (node_id id = 1; id <= 3; id++) {
        commits(w, id, 2);
        compacts(w, id);
        syncs(w, id);
    }
    loses(w, 2, 1);
    restarts(w, 2);
    struct script now = *sender;
    *sender = before;
    installs(w, 2, 1);
    *sender = now;
    EXPECT_PASS();
}
