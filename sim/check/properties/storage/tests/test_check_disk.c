/* test_check_disk.c - the checks of durable states, and of what leaders know of them (variants.h). */
#include <criterion/criterion.h>

#include "check/rules/tests/variants.h"

/* ---- monotonic ---- */

TestSuite(monotonic, .init = open_world, .fini = close_world);

enum { NOTHING_FALLS, TERM_FALLS, COMMIT_FALLS, MATCH_FALLS };
static void run_falls(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    learns(w, 1, 2, 2);
    if (variant == NOTHING_FALLS) learns(w, 1, 2, 2);
    if (variant == TERM_FALLS) scripts[2].view.term = 0;
    if (variant == COMMIT_FALLS) scripts[2].view.commit = 0;
    if (variant != MATCH_FALLS) steps(w, 2);
    if (variant == MATCH_FALLS) learns(w, 1, 2, 1);
}

/* Term, commit and match fall (5.1, 5.3). */
Test(monotonic, nothing_falls_within_an_incarnation) {
    PASSES(3, run_falls, NOTHING_FALLS);
    FAILS(3, run_falls, TERM_FALLS, "monotonic/term-decreased");
    FAILS(3, run_falls, COMMIT_FALLS, "monotonic/commit-decreased@at-other-event");
    FAILS(3, run_falls, MATCH_FALLS, "monotonic/match-decreased");
}

enum { NEXT_ABOVE_MATCH, NEXT_AT_MATCH };
static void run_next(struct world *w, uint32_t variant) {
    agree(w, 2);
    learns(w, 1, 2, 2);
    scripts[1].peers[2].next = variant == NEXT_ABOVE_MATCH ? 3 : 2;
    hears(w, 1, 2);
}

/* The next index of a leader is above its match; Raft does not demand that, so a node need not
 * claim it. */
Test(next_above_match, is_checked_only_if_declared) {
    PASSES(3, run_next, NEXT_ABOVE_MATCH);
    FAILS(3, run_next, NEXT_AT_MATCH, "next-above-match/next-too-low");
    struct node_impl modest = scripted_impl;
    modest.supports &= ~(uint32_t)NODE_HAS_NEXT;
    world.cluster->impl = &modest;
    PASSES(3, run_next, NEXT_AT_MATCH);
    world.cluster->impl = &scripted_impl;
}

enum { RESET_IN_NEW_TERM, RESET_IN_SAME_TERM };
static void run_match_of_a_new_term(struct world *w, uint32_t variant) {
    agree(w, 1);
    if (variant == RESET_IN_NEW_TERM) elects(w, 1, 2, nodes(1, 2));
    learns(w, 1, 2, 0);
}

/* In a new term a leader knows nothing of its peers (figure 2). */
Test(monotonic, match_of_a_new_term) {
    PASSES(3, run_match_of_a_new_term, RESET_IN_NEW_TERM);
    FAILS(3, run_match_of_a_new_term, RESET_IN_SAME_TERM, "monotonic/match-decreased");
}

enum { STARTS_AS_SAVED, STARTS_IN_LOWER_TERM, STARTS_BELOW_SNAPSHOT };
static void run_low_start(struct world *w, uint32_t variant) {
    agree(w, 2);
    follows(w, 2, 3);
    commits(w, 2, 2);
    compacts(w, 2);
    syncs(w, 2);
    crashes(w, 2, 0);
    if (variant == STARTS_IN_LOWER_TERM) scripts[2].start_term = 2;
    if (variant == STARTS_BELOW_SNAPSHOT) scripts[2].start_commit = 1;
    restarts(w, 2);
}

/* An incarnation starts below the durable term or commit index (5.1). */
Test(monotonic, a_node_starts_with_its_durable_state) {
    PASSES(3, run_low_start, STARTS_AS_SAVED);
    FAILS(3, run_low_start, STARTS_IN_LOWER_TERM, "monotonic/start-below-durable-state");
    FAILS(3, run_low_start, STARTS_BELOW_SNAPSHOT, "monotonic/start-below-durable-state");
}

TestSuite(next_above_match, .init = open_world, .fini = close_world);

TestSuite(peers, .init = open_world_with_spares, .fini = close_world);

enum { WAS_REMOVED, WAS_LEARNER };
/* n4 is a voter twice, and then the leader resets its match index. */
static void run_returning_peer(struct world *w, uint32_t variant) {
    const node_set first = three(1, 2, 3), all = first | node_bit(4);
    struct node_members changes[] = {voters(all), voters(first), voters(all)};
    if (variant == WAS_LEARNER) changes[1] = (struct node_members){.voters = first, .learners = 16};
    agree(w, 2);
    for (uint64_t i = 3; i <= 5; i++) {
        reconfigures(w, 1, i, 1, changes[i - 3]);
        syncs(w, 1);
        catch_up(w, three(2, 3, 4));
        commits(w, 1, i);
        if (i == 3) learns(w, 1, 4, 3);
    }
    learns(w, 1, 4, 0);
    if (variant == WAS_REMOVED) learns(w, 1, 4, 3);
}

/* Match never falls while the peer stays a member; a peer that leaves and comes back is a new
 * one. */
Test(peers, only_a_removal_resets_the_match_index) {
    PASSES(3, run_returning_peer, WAS_REMOVED);
    FAILS(3, run_returning_peer, WAS_LEARNER, "monotonic/match-decreased");
}

enum { LEARNER_HAS_ENTRY, LEARNER_LACKS_ENTRY };
static void run_match_of_members(struct world *w, uint32_t variant) {
    struct node_members members = {.voters = three(1, 2, 3), .learners = node_bit(4)};
    begin_change(w, members);
    catch_up(w, node_bit(2));
    commits(w, 1, 3);
    if (variant == LEARNER_HAS_ENTRY) catch_up(w, node_bit(4));
    if (variant == LEARNER_HAS_ENTRY)
        learns(w, 1, 5, 3); /* The progress of a node that is no member is not
                             * read. */
    learns(w, 1, 4, 3);
}

/* The match index of a learner must be true, too (5.3). */
Test(peers, the_match_index_of_a_learner_is_checked) {
    PASSES(3, run_match_of_members, LEARNER_HAS_ENTRY);
    FAILS(3, run_match_of_members, LEARNER_LACKS_ENTRY,
          "match-truth/match-not-durable@never-stored");
}

enum { FALSE_MATCH_OF_NON_MEMBER, FALSE_MATCH_OF_MEMBER };
/* n1 acts on another configuration than its log says, in which n3 is no member, or is one. */
static void run_unknown_peer(struct world *w, uint32_t variant) {
    agree(w, 2);
    scripts[1].has_forged_members = true;
    scripts[1].forged_members =
        voters(variant == FALSE_MATCH_OF_NON_MEMBER ? nodes(1, 2) : three(1, 2, 3));
    learns(w, 1, 3, 77);
}

/* A leader need not know anything of a node that is none of its peers: its progress would be
 * noise, and is not read. */
Test(peers, the_match_index_of_a_non_member_is_ignored) {
    PASSES_WITH(check_bit(CHECK_MATCH_TRUTH) | check_bit(CHECK_MONOTONIC), 3, run_unknown_peer,
                FALSE_MATCH_OF_NON_MEMBER);
    FAILS_ALONE(3, run_unknown_peer, FALSE_MATCH_OF_MEMBER,
                "match-truth/match-not-durable@never-stored");
}

/* ---- match-truth ---- */

TestSuite(match_truth, .init = open_world, .fini = close_world);

enum { PEER_HAS_SYNCED, PEER_HAS_NOT_SYNCED, PEER_LACKS_ENTRY };
static void run_early_match(struct world *w, uint32_t variant) {
    share(w, 1);
    appends(w, 1, 2, 1);
    appends(w, 2, 2, 1);
    if (variant == PEER_HAS_SYNCED) syncs(w, 2);
    learns(w, 1, 2, variant == PEER_LACKS_ENTRY ? 3 : 2);
}

/* A leader takes an entry as matching that is not durable on the peer (5.3). */
Test(match_truth, a_matched_entry_is_durable_on_the_peer) {
    PASSES(3, run_early_match, PEER_HAS_SYNCED);
    FAILS(3, run_early_match, PEER_HAS_NOT_SYNCED, "match-truth/match-not-durable@not-synced");
    FAILS(3, run_early_match, PEER_LACKS_ENTRY, "match-truth/match-not-durable@never-stored");
}

enum {
    CONFLICT_REPLACED,
    CONFLICT_REMAINS,
    CONFLICT_WITH_UNSYNCED_TERM,
    CONFLICT_REPLACED_IN_MEMORY
};
static void run_match_of_another(struct world *w, uint32_t variant) {
    elects(w, 2, 1, nodes(2, 3));
    replicates(w, node_bit(2), 1, 1);
    elects(w, 1, 2, nodes(1, 3));
    replicates(w, node_bit(1), 1, 2);
    if (variant == CONFLICT_REPLACED || variant == CONFLICT_REPLACED_IN_MEMORY) {
        becomes_follower(w, 2, 2);
        appends(w, 2, 1, 2);
    }
    if (variant == CONFLICT_REPLACED) syncs(w, 2);
    if (variant == CONFLICT_WITH_UNSYNCED_TERM) {
        scripts[2].view.role = NODE_CANDIDATE;
        saves_vote(w, 2, 3, 2); /* The later term is pending, not durable. */
        steps(w, 2);
    }
    learns(w, 1, 2, 1);
}

/* The peer has another entry at the index, and the right one at most in memory (5.3). */
Test(match_truth, a_conflicting_entry_does_not_match) {
    PASSES(3, run_match_of_another, CONFLICT_REPLACED);
    FAILS(3, run_match_of_another, CONFLICT_REMAINS, "match-truth/match-not-durable@never-stored");
    FAILS(3, run_match_of_another, CONFLICT_WITH_UNSYNCED_TERM,
          "match-truth/match-not-durable@never-stored");
    FAILS(3, run_match_of_another, CONFLICT_REPLACED_IN_MEMORY,
          "match-truth/match-not-durable@not-synced");
}

enum { WITHIN_OWN_LOG, BEYOND_OWN_LOG };
static void run_match_beyond_own_log(struct world *w, uint32_t variant) {
    for (uint64_t i = 1; i <= 3; i++) replicates(w, nodes(1, 2), i, 1);
    truncates(w, 1, 2);
    steps(w, 1);
    elects(w, 1, 2, nodes(1, 3));
    learns(w, 1, 2, variant == WITHIN_OWN_LOG ? 2 : 3);
}

/* The peer's log goes on with entries that the leader has dropped: these do not match (5.3). */
Test(match_truth, beyond_own_log) {
    PASSES(3, run_match_beyond_own_log, WITHIN_OWN_LOG);
    FAILS(3, run_match_beyond_own_log, BEYOND_OWN_LOG,
          "match-truth/match-not-durable@never-stored");
}

enum { PEER_IN_LATER_TERM, OTHERS_IN_LATER_TERM, NOBODY_IN_LATER_TERM };
/* n2 acknowledges 1/1, goes on to term 2 and replaces the entry; the leader of term 1 receives
 * the acknowledgement late. */
static void run_late_acknowledgement(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, nodes(1, 2), 1, 1);
    if (variant != NOBODY_IN_LATER_TERM) elects(w, 5, 2, three(3, 4, 5));
    if (variant == PEER_IN_LATER_TERM) becomes_follower(w, 2, 2);
    stores(w, 2, 1, 2);
    learns(w, 1, 2, 1);
}

/* A peer whose durable term is above the leader's may replace entries that it acknowledged to
 * the leader (5.3). */
Test(match_truth, late_acknowledgement) {
    PASSES(5, run_late_acknowledgement, PEER_IN_LATER_TERM);
    FAILS(5, run_late_acknowledgement, OTHERS_IN_LATER_TERM,
          "match-truth/match-not-durable@deleted");
    FAILS(5, run_late_acknowledgement, NOBODY_IN_LATER_TERM,
          "match-truth/match-not-durable@deleted");
}

enum { REPLACED_IN_LATER_TERM, REPLACED_BY_OLDER_ENTRY, REPLACED_BY_NEWER_ENTRIES, TRUNCATED };
static void run_rewritten_match(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, nodes(1, 2), 1, 1);
    replicates(w, nodes(1, 2), 2, 1);
    learns(w, 1, 2, 1);
    if (variant == REPLACED_IN_LATER_TERM) becomes_follower(w, 2, 2);
    if (variant == TRUNCATED) truncates(w, 2, 0);
    else saves_entry(w, 2, 1, variant == REPLACED_BY_NEWER_ENTRIES ? 2 : 0);
    if (variant == REPLACED_BY_NEWER_ENTRIES) saves_entry(w, 2, 2, 2);
    steps(w, 2);
    syncs(w, 2);
}

/* A rewrite on the peer makes the leader's match index false (5.3). */
Test(match_truth, a_peer_keeps_matched_entries_within_the_term) {
    PASSES(5, run_rewritten_match, REPLACED_IN_LATER_TERM);
    FAILS(5, run_rewritten_match, REPLACED_BY_OLDER_ENTRY, "match-truth/match-not-durable@deleted");
    FAILS(5, run_rewritten_match, REPLACED_BY_NEWER_ENTRIES,
          "match-truth/match-not-durable@deleted");
    FAILS(5, run_rewritten_match, TRUNCATED, "match-truth/match-not-durable@deleted");
}

enum { REWRITE_ABOVE_MATCH, LEADER_DEPOSED, LEADER_DEPOSED_AND_DOWN };
static void run_former_leader(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, nodes(1, 2), 1, 1);
    replicates(w, nodes(1, 2), 2, 1);
    learns(w, 1, 2, variant == REWRITE_ABOVE_MATCH ? 1 : 2);
    if (variant != REWRITE_ABOVE_MATCH) elects(w, 3, 2, three(1, 3, 4));
    if (variant == LEADER_DEPOSED_AND_DOWN) crashes(w, 1, 0);
    if (variant != REWRITE_ABOVE_MATCH) becomes_follower(w, 2, 2);
    saves_entry(w, 2, 1, variant == REWRITE_ABOVE_MATCH ? 1 : 2);
    steps(w, 2);
    syncs(w, 2);
}

/* Entries that a former leader knew, and entries above the match index, may be rewritten (5.3). */
Test(match_truth, former_leader) {
    PASSES(5, run_former_leader, REWRITE_ABOVE_MATCH);
    PASSES(5, run_former_leader, LEADER_DEPOSED);
    PASSES(5, run_former_leader, LEADER_DEPOSED_AND_DOWN);
}

enum { LEADER_IS_DOWN, LEADER_IS_ALIVE };
static void run_dead_leader(struct world *w, uint32_t variant) {
    share(w, 1);
    learns(w, 1, 2, 1);
    if (variant == LEADER_IS_DOWN) crashes(w, 1, 0);
    truncates(w, 2, 0);
    steps(w, 2);
    syncs(w, 2);
}

/* A crashed leader has no match index. That the peer forgets an entry is wrong, but is left to
 * another check. */
Test(match_truth, dead_leader) {
    PASSES_WITH(check_bit(CHECK_MATCH_TRUTH), 3, run_dead_leader, LEADER_IS_DOWN);
    FAILS_ALONE(3, run_dead_leader, LEADER_IS_ALIVE, "match-truth/match-not-durable@deleted");
}

/* Entries that the snapshot of either side covers match (7).
 * n3 gets the snapshot of n2, and n1 has not compacted; then n3 leads. */
Test(match_truth, snapshots) {
    struct world *w = begin_run(3, CHECK_ALL);
    agree(w, 3);
    commits(w, 2, 3);
    compacts(w, 2);
    becomes_follower(w, 3, 1);
    installs(w, 3, 2);
    syncs(w, 3);
    learns(w, 1, 3, 2); /* The acknowledgement of an AppendEntries that ended below the snapshot. */
    learns(w, 1, 3, 3);
    elects(w, 3, 2, nodes(1, 3));
    learns(w, 3, 1, 2);
    learns(w, 3, 1, 3);
    EXPECT_PASS();
}

enum { PEER_REACHES_INDEX, PEER_ENDS_BEFORE_INDEX };
static void run_match_below_the_snapshot(struct world *w, uint32_t variant) {
    agree(w, 3);
    compacts(w, 1);
    becomes_follower(w, 3, 1);
    replicates(w, node_bit(3), 1, 1);
    if (variant == PEER_REACHES_INDEX) replicates(w, node_bit(3), 2, 1);
    learns(w, 1, 3, 2);
}

/* Compacted entries match only if the peer's log reaches that index (7). */
Test(match_truth, below_the_snapshot) {
    PASSES(3, run_match_below_the_snapshot, PEER_REACHES_INDEX);
    FAILS(3, run_match_below_the_snapshot, PEER_ENDS_BEFORE_INDEX,
          "match-truth/match-not-durable@never-stored");
}

enum { SAME_AS_COMPACTED, DIFFERS_FROM_COMPACTED };
static void run_another_entry_below_the_snapshot(struct world *w, uint32_t variant) {
    agree(w, 3);
    compacts(w, 1);
    becomes_follower(w, 3, 1);
    for (uint64_t i = 1; i <= 2; i++) stores(w, 3, i, variant == SAME_AS_COMPACTED ? 1 : 0);
    learns(w, 1, 3, 2);
}

/* Compacted entries match only if the peer's log has the same entry there: 2/1, not 2/0 (7). */
Test(match_truth, another_entry_below_the_snapshot) {
    PASSES(3, run_another_entry_below_the_snapshot, SAME_AS_COMPACTED);
    FAILS(3, run_another_entry_below_the_snapshot, DIFFERS_FROM_COMPACTED,
          "match-truth/match-not-durable@never-stored");
}

/* ---- recovery ---- */

TestSuite(disk_recovery, .init = open_world, .fini = close_world);

/* n2 gets four pending writes on top of its durable state: a term and entries; a rewrite; a
 * snapshot; and more entries. */
static void pend(struct world *w) {
    agree(w, 1);
    commits(w, 2, 1);
    becomes_follower(w, 2, 3);
    saves_entry(w, 2, 2, 0);
    appends(w, 2, 3, 0);
    appends(w, 2, 2, 1);
    compacts(w, 2);
    saves_entry(w, 2, 3, 1);
    appends(w, 2, 4, 1);
}
constexpr int PENDING = 4;

static void run_kept(struct world *w, uint32_t kept) {
    pend(w);
    crashes(w, 2, kept);
    replicates(w, node_bit(1), 2, 1);
    restarts(w, 2);
    uint64_t last[PENDING + 1] = {1, 3, 2, 2, 4};
    cr_assert_eq(scripts[2].view.last, last[kept]);
    stores(w, 2, last[kept] + 1, 5);
}

static void run_death(struct world *w, uint32_t kept) {
    pend(w);
    crashes(w, 2, kept);
}

/* A restart reads the durable state and a prefix of the pending writes. Before the restart it is
 * not known how long the prefix is. */
Test(disk_recovery, prefixes) {
    for (uint32_t kept = 0; kept <= PENDING; kept++) PASSES(3, run_kept, kept);
    for (uint32_t kept = 0; kept <= PENDING; kept++) PASSES(3, run_death, kept);
}

enum {
    UNCHANGED,
    OTHER_TERM,
    OTHER_VOTE,
    ENTRY_MISSING,
    OTHER_ENTRY_TERM,
    OTHER_COMMAND,
    OTHER_SNAPSHOT_STATE,
    OTHER_SNAPSHOT_TERM,
    OTHER_SNAPSHOT_INDEX,
    OTHER_MEMBERS,
    OTHER_SERIAL,
    OTHER_ENTRY_TYPE
};
static void run_changed_disk(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    compacts(w, 2);
    syncs(w, 2);
    crashes(w, 2, 0);
    struct disk *disk = &w->cluster->disks[2];
    if (variant == OTHER_TERM) disk->term++;
    if (variant == OTHER_VOTE) disk->vote = 3;
    if (variant == ENTRY_MISSING) disk->entry_count--;
    if (variant == OTHER_ENTRY_TERM) disk->entries[0].term++;
    if (variant == OTHER_COMMAND) disk->entries[0].command++;
    if (variant == OTHER_SNAPSHOT_STATE) disk->snapshot.state++;
    if (variant == OTHER_SNAPSHOT_TERM) disk->snapshot.term++;
    if (variant == OTHER_SNAPSHOT_INDEX) disk->snapshot.index++;
    if (variant == OTHER_MEMBERS) disk->image.members.learners = node_bit(3);
    if (variant == OTHER_SERIAL) disk->entries[0].serial++;
    if (variant == OTHER_ENTRY_TYPE) disk->entries[0].type = NODE_SESSION;
    restarts(w, 2);
}

/* The disk has changed during the crash, in one of its fields. */
Test(disk_recovery, changed_disk) {
    PASSES(3, run_changed_disk, UNCHANGED);
    FAILS_ALONE(3, run_changed_disk, OTHER_TERM, "recovery/wrong-state-recovered");
    FAILS_ALONE(3, run_changed_disk, OTHER_VOTE, "recovery/wrong-state-recovered");
    FAILS_ALONE(3, run_changed_disk, ENTRY_MISSING, "recovery/wrong-state-recovered");
    FAILS_ALONE(3, run_changed_disk, OTHER_ENTRY_TERM, "recovery/wrong-state-recovered");
    FAILS_ALONE(3, run_changed_disk, OTHER_COMMAND, "recovery/wrong-state-recovered");
    FAILS_ALONE(3, run_changed_disk, OTHER_SNAPSHOT_STATE, "recovery/wrong-state-recovered");
    FAILS_ALONE(3, run_changed_disk, OTHER_SNAPSHOT_TERM, "recovery/wrong-state-recovered");
    FAILS_ALONE(3, run_changed_disk, OTHER_SNAPSHOT_INDEX, "recovery/wrong-state-recovered");
    FAILS_ALONE(3, run_changed_disk, OTHER_MEMBERS, "recovery/wrong-state-recovered");
    FAILS_ALONE(3, run_changed_disk, OTHER_SERIAL, "recovery/wrong-state-recovered");
    FAILS_ALONE(3, run_changed_disk, OTHER_ENTRY_TYPE, "recovery/wrong-state-recovered");
}

enum { SPARE_IS_EMPTY, SPARE_HAS_MEMBERS };
static void run_empty_disk(struct world *w, uint32_t variant) {
    crashes(w, 4, 0);
    if (variant == SPARE_HAS_MEMBERS) w->cluster->disks[4].image.members = voters(three(1, 2, 3));
    restarts(w, 4);
}

/* The disk of a node that joins is empty: it holds no configuration. */
Test(peers, a_spare_has_an_empty_disk) {
    PASSES(3, run_empty_disk, SPARE_IS_EMPTY);
    FAILS(3, run_empty_disk, SPARE_HAS_MEMBERS, "recovery/wrong-state-recovered");
}

enum { BOTH_WRITES_SURVIVE, ONLY_SECOND_SURVIVES };
static void run_second_write_only(struct world *w, uint32_t variant) {
    follows(w, 2, 1);
    becomes_follower(w, 2, 2);
    steps(w, 2);
    appends(w, 2, 1, 1);
    struct disk_write second = w->cluster->disks[2].writes[1];
    crashes(w, 2, variant == BOTH_WRITES_SURVIVE ? 2 : 0);
    if (variant != BOTH_WRITES_SURVIVE) {
        *disk_write(&w->cluster->disks[2]) = second;
        disk_sync(&w->cluster->disks[2]);
    }
    restarts(w, 2);
}

/* The second of two pending writes has survived, the first has not. */
Test(disk_recovery, not_a_prefix) {
    PASSES(3, run_second_write_only, BOTH_WRITES_SURVIVE);
    FAILS(3, run_second_write_only, ONLY_SECOND_SURVIVES, "recovery/wrong-state-recovered");
}

/* ---- wiped disks ---- */

TestSuite(wipe, .init = open_world, .fini = close_world);

enum { EMPTY_AFTER_WIPE, EMPTY_WITHOUT_WIPE, TERM_SURVIVES_WIPE, MEMBERS_SURVIVE_WIPE };
/* n3 has all that n1 and n2 have committed, a snapshot, and pending writes; then its disk is
 * wiped. */
static void run_wiped(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 2);
    becomes_follower(w, 3, 1);
    copies(w, 3, 1, 1);
    copies(w, 3, 1, 2);
    commits(w, 3, 1);
    compacts(w, 3);
    syncs(w, 3);
    becomes_follower(w, 3, 1);
    steps(w, 3);
    if (variant == EMPTY_WITHOUT_WIPE) crashes(w, 3, 0);
    else wipes(w, 3);
    struct disk *disk = &w->cluster->disks[3];
    if (variant == EMPTY_WITHOUT_WIPE) disk_clear(disk);
    if (variant == TERM_SURVIVES_WIPE) disk->term = 1;
    if (variant == MEMBERS_SURVIVE_WIPE) disk->image.members = voters(three(1, 2, 3));
    restarts(w, 3);
    if (variant != EMPTY_AFTER_WIPE) return;
    cr_assert(scripts[3].view.last == 0);
    becomes_follower(w, 3, 1);
    copies(w, 3, 1, 1);
    compacts(w, 1);
    installs(w, 3, 1);
    syncs(w, 3);
    crashes(w, 3, 0);
    restarts(w, 3);
    cr_assert(scripts[3].view.last == 2);
}

/* Goal: after a wipe the checks expect an empty disk: no term, no log, no configuration, no
 * pending writes. Method: the node starts with an empty disk, takes entries and a snapshot, and
 * restarts with those. */
Test(wipe, disk_is_empty) {
    PASSES(3, run_wiped, EMPTY_AFTER_WIPE);
    FAILS(3, run_wiped, EMPTY_WITHOUT_WIPE, "recovery/wrong-state-recovered");
    FAILS(3, run_wiped, TERM_SURVIVES_WIPE, "recovery/wrong-state-recovered");
    FAILS(3, run_wiped, MEMBERS_SURVIVE_WIPE, "recovery/wrong-state-recovered");
}

enum { OTHER_VOTE_IN_NEXT_TERM, OTHER_VOTE_IN_SAME_TERM };
/* n2 has voted for n1 in term 1. Its disk loses the vote; the promise has left. */
static void run_vote_after_wipe(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    wipes(w, 2);
    restarts(w, 2);
    if (variant == OTHER_VOTE_IN_NEXT_TERM) votes(w, 2, 1, 1);
    if (variant == OTHER_VOTE_IN_NEXT_TERM) syncs(w, 2);
    votes(w, 2, 3, variant == OTHER_VOTE_IN_NEXT_TERM ? 2 : 1);
    syncs(w, 2);
}

/* Goal: a wiped node that votes a second time in a term is found, because its promise had left
 * (5.2). */
Test(wipe, second_vote) {
    PASSES(3, run_vote_after_wipe, OTHER_VOTE_IN_NEXT_TERM);
    FAILS(3, run_vote_after_wipe, OTHER_VOTE_IN_SAME_TERM,
          "vote-once/second-vote-sent@after-restart");
}

enum { WIPES_ONE_OF_THREE_COPIES, WIPES_ONE_OF_TWO_COPIES };
static void run_lost_entry(struct world *w, uint32_t variant) {
    agree(w, 2);
    if (variant == WIPES_ONE_OF_THREE_COPIES) becomes_follower(w, 3, 1);
    if (variant == WIPES_ONE_OF_THREE_COPIES) copies(w, 3, 1, 1);
    if (variant == WIPES_ONE_OF_THREE_COPIES) copies(w, 3, 1, 2);
    wipes(w, 2);
}

/* Goal: a wipe that loses a committed entry is found at once. */
Test(wipe, committed_entry) {
    PASSES(3, run_lost_entry, WIPES_ONE_OF_THREE_COPIES);
    FAILS(3, run_lost_entry, WIPES_ONE_OF_TWO_COPIES,
          "committed-durability/electable-without-entry@lost-in-crash");
}

/* The comparison finds a change of the disk of a live node. */
Test(disk_recovery, living_disk) {
    world_reset(&world, 3, CHECK_ALL);
    agree(&world, 1);
    EXPECT_PASS();
    world.cluster->disks[2].entries[0].command++;
    checks_compare(world.checks, world.cluster);
    EXPECT_FINDING("recovery/disk-differs");
}
