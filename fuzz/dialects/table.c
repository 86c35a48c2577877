/* table.c - all dialects, from the innermost layer to the outermost.
 *
 * Layers that complete syncs come first, so that each event of an outer layer is complete when it
 * returns. Those that read the core's state with each call come before those that delay calls, and
 * those that send packets of their own come before those that delay packets. */
#include <assert.h>

#include "hooks.h"

constexpr int FILE_FAULTS =
    HOST_FILE_ERRORS | HOST_FILE_CORRUPTION | HOST_RECOVERY | HOST_HUNG_DISKS;

const struct dialect dialect_table[] = {
    {"flexible-quorums",
     "Half of an even number of voters commits, which every majority of an election intersects.",
     .removes = HOST_MEMBERSHIP, .hooks = &flexible_quorums},
    {"commits-everywhere",
     "A leader commits an entry of an earlier term once every node stores it (5.4.2).",
     .conflicts = "late-matches", .removes = HOST_MEMBERSHIP, .hooks = &commits_everywhere},
    {"follower-commits",
     "A follower commits an entry of its term if it and the leader are a quorum, and both have "
     "synced it. It shows that entry to no client.",
     .includes = "durable-appends leader-reads", .conflicts = "replies-everywhere",
     .removes = HOST_MEMBERSHIP | HOST_FILE_CORRUPTION, .hooks = &follower_commits},
    {"adopts-commit", "A leader adopts the commit index of a follower that is ahead of it.",
     .hooks = &adopts_commit},
    {"quorum-per-entry",
     "A leader commits an entry by the configuration at that entry, as if it had appended the next "
     "one later.",
     .conflicts = "no-membership applied-members", .hooks = &quorum_per_entry},
    {"applied-members",
     "A configuration counts once it is applied, and a leader appends the next one only then, but "
     "even before its first commit.",
     .conflicts = "no-membership overlapping-learners late-commit", .repairs = "M01 M06 M09 S06",
     .variations = HOST_MEMBERS_ON_APPLY, .hooks = &applied_members},
    {"overlapping-learners",
     "A leader changes the learners while another change is uncommitted, which alters no quorum.",
     .conflicts = "no-membership joint-only", .hooks = &overlapping_learners},

    /* ---- storage ---- */
    {"exits-on-file-error",
     "It calls exit() instead of panic() at a file error, and does nothing else until its restart.",
     .hooks = &exits_on_file_error},
    {"two-writes",
     "It stores a new term before the vote, so a crash may leave it with the vote of an earlier "
     "term; it still compares logs when that candidate asks.",
     .needs_log = true, .hooks = &two_writes},
    {"separate-vote",
     "It stores a vote for another node in a file of its own, which may overtake a deletion of "
     "entries, "
     "and grants that vote again without comparing logs. Those entries were uncommitted.",
     .conflicts = "two-writes", .removes = HOST_FILE_ERRORS, .needs_log = true,
     .hooks = &separate_vote},
    {"durable-appends",
     "A leader sends entries only once its own copy is durable, as in figure 2 of the paper.",
     .repairs = "D01", .hooks = &durable_appends},
    {"early-vote-requests",
     "It asks for votes, and may win, while its own vote is being written; as a leader it sends "
     "nothing before that is durable.",
     .conflicts = "blocking-syncs syncs-last never-syncs no-storage",
     .hooks = &early_vote_requests},
    {"early-sole-leader",
     "A sole voter leads before its vote is durable, but commits and sends nothing until then.",
     .hooks = &early_sole_leader},
    {"half-of-new-voters",
     "In a joint configuration it wins with a majority of the outgoing voters and half of the new "
     "ones, which every majority of those intersects.",
     .includes = "joint-only", .conflicts = "no-membership", .hooks = &half_of_new_voters},
    {"blocking-syncs", "Each sync blocks right after its write, which only delays what follows.",
     .conflicts = "syncs-last never-syncs no-storage", .repairs = "C15 D01 P03",
     .hooks = &blocking_syncs},
    {"syncs-last",
     "It blocks in one sync at the end of an event, and then sends the packets that needed it.",
     .conflicts = "never-syncs no-storage", .repairs = "C15 D01 D02", .needs_log = true,
     .hooks = &syncs_last},
    {"never-syncs", "It never syncs its log, and rules out the loss of power.",
     .conflicts = "no-storage", .removes = FILE_FAULTS, .requirements = HOST_NO_POWER_LOSS,
     .needs_log = true, .hooks = &never_syncs},
    {"no-storage", "It stores nothing, and rules out crashes.",
     .conflicts = "two-writes separate-vote durable-commit resumes-term",
     .removes = FILE_FAULTS | HOST_MEMBERSHIP, .requirements = HOST_NO_CRASHES,
     /* Without removals and hung disks, no leader steps down while its lease is valid. */
     .repairs = "RD14", .needs_log = true, .hooks = &no_storage},

    /* ---- snapshots ---- */
    {"no-snapshots", "It keeps its whole log, and catches up by applying each command.",
     .conflicts = "compacts-at-once restores-again", .removes = HOST_SNAPSHOTS,
     .hooks = &no_snapshots},
    {"compacts-at-once",
     "It often takes a snapshot in the event that commits, which covers only applied entries.",
     /* A follower that compacts this often never has a full log of applied entries. */
     .repairs = "S10", .hooks = &compacts_at_once},
    {"reads-chunks",
     "It reads each chunk that it sends from a file, and exits if it cannot; one chunk takes no "
     "time.",
     .conflicts = "no-snapshots no-storage", .hooks = &reads_chunks},

    /* ---- starts ---- */
    {"bootstrap-entry",
     "Each first voter starts with the same committed entry of term 1, which holds the first "
     "configuration.",
     .hooks = &bootstrap_entry},
    {"durable-commit",
     "Its commit index survives a restart, if its log still has the entry that was committed "
     "there.",
     .repairs = "D01", .hooks = &durable_commit},
    {"resumes-term",
     "A leader resumes its term after a restart; nobody has an entry that it has lost, and it "
     "serves no read until it has committed its log again. A restart does not depose a stale "
     "leader, so all nodes need check-quorum if one has it.",
     .includes = "durable-appends", .requirements = HOST_EQUAL_OPTIONS, .hooks = &resumes_term},
    {"sole-voter-start", "A sole voter starts its election at its start, and needs nobody's vote.",
     .hooks = &sole_voter_start},
    {"eager-start",
     "It starts an election at its start unless it may have a leader; timeouts never affect "
     "safety.",
     .hooks = &eager_start},
    {"quiet-start",
     "It ignores requests for votes for an election timeout after its start, as if they were lost.",
     .repairs = "RD10", .hooks = &quiet_start},

    /* ---- elections and membership ---- */
    {"vote-for-winner",
     "It grants the request of the winner of its term, whatever its vote was; that elects nobody.",
     .hooks = &vote_for_winner},
    {"leader-as-vote", "It stores the leader of its term as its vote; that election is decided.",
     .repairs = "E03", .hooks = &leader_as_vote},
    {"late-vote-requests",
     "In the event in which it wins, it asks the learners and the other remaining members for "
     "votes that it no longer needs.",
     .hooks = &late_vote_requests},
    {"repeats-vote-requests",
     "A candidate that has lost asks once more, with the log that the winner has sent; it counts "
     "no "
     "reply.",
     .hooks = &repeats_vote_requests},
    {"asks-few", "It asks only the quorum that has granted its pre-votes for votes.",
     .includes = "always-pre-vote", .hooks = &asks_few},
    {"no-leases", "It ignores the lease of its configuration, and confirms each read by a quorum.",
     .repairs = "RD05 RD08 RD10 RD13 RD14 PV2", .hooks = &no_leases},
    {"joint-only", "Each membership change passes through a joint configuration (section 6).",
     .conflicts = "no-membership", .repairs = "M01", .hooks = &joint_only},
    {"exits-when-removed",
     "A leader that has committed its own removal exits instead of stepping down, like a crash.",
     .hooks = &exits_when_removed},

    /* ---- outages ---- */
    {"repairs-wipes",
     "A leader forgets what a peer has acknowledged when that peer rejects it, which only repeats "
     "entries.",
     /* Each such rejection resets the match index, whether it is late or follows a loss. */
     .repairs = "R12 RC03", .conflicts = "no-storage", .level_min = 2, .hooks = &repairs_wipes},
    {"hears-resets",
     "When a connection is reset, a leader sends again at once, and a follower that has promised "
     "no lease times out early.",
     .hooks = &hears_resets},
    {"shuts-down",
     "When it is shut down, it takes a snapshot, transfers leadership if it has it, and exits.",
     .conflicts = "no-storage", .hooks = &shuts_down},

    /* ---- clients ---- */
    {"finishes-reads",
     "A deposed leader still serves a read if a quorum answers the round of its term that began "
     "after that read.",
     .conflicts = "no-reads", .hooks = &finishes_reads},
    {"sync-before-read-reply",
     "It blocks in a sync before it replies to a read, whose result is still from within the read.",
     .hooks = &sync_before_read_reply},
    {"leader-reads", "Only the leader serves reads, and the other nodes refuse them.",
     .conflicts = "no-reads", .repairs = "RD14 RD15", .hooks = &leader_reads},
    {"unknown-outcomes", "It replies HOST_UNKNOWN to half of the commands that it refuses.",
     .hooks = &unknown_outcomes},
    {"forgets-overtaken",
     "It replies HOST_UNKNOWN to a command that a later one of its session has overtaken.",
     .conflicts = "no-sessions", .hooks = &forgets_overtaken},
    {"forwards",
     "A follower forwards proposals to its leader, which never refuses one for good, because a "
     "copy may follow.",
     .variations = HOST_FORWARDS, .hooks = &forwards},
    {"forwards-reads",
     "A follower forwards half of its reads to its leader, which confirms and serves them itself.",
     .includes = "forwards", .conflicts = "no-reads", .hooks = &forwards_reads},
    {"batches-proposals",
     "A leader collects proposals for a moment, and appends them in order before any other event.",
     .conflicts = "forwards", .hooks = &batches_proposals},
    {"replies-everywhere", "Each node replies to a command when it executes it.",
     .hooks = &replies_everywhere},
    {"drops-retries",
     "It does not pass a repeated or expired command to the state machine, which would ignore it.",
     .conflicts = "no-sessions", .hooks = &drops_retries},
    {"late-replies", "It replies from a timer, when its state machine is at least as new.",
     .hooks = &late_replies},
    {"late-lease-replies",
     "It replies from a timer to a read that its lease has confirmed; the lease held within the "
     "read.",
     .conflicts = "no-reads no-leases", .hooks = &late_lease_replies},
    {"restores-again",
     "At an outdated packet of a leader it restores its own snapshot, and applies the later "
     "commands again before anybody reads them.",
     .hooks = &restores_again},
    {"late-apply",
     "It applies commands and replies to them from a timer, or when a read needs them.",
     .hooks = &late_apply},
    {"replies-at-commit",
     "It acknowledges a command once it is committed, and applies it before any later read.",
     .conflicts = "late-apply", .hooks = &replies_at_commit},

    /* ---- packets ---- */
    {"replicates-at-heartbeats", "A leader sends entries only with its heartbeats.",
     .removes = HOST_PROMPT_REPLICATION, .hooks = &replicates_at_heartbeats},
    {"relays",
     "The heartbeats that confirm a read travel through a follower, which only delays them.",
     .conflicts = "no-reads", .removes = HOST_TIMER_RESETS, .variations = HOST_RELAYS,
     .hooks = &relays},
    {"duplicates", "It sends some of its packets twice, as the network may.",
     .conflicts = "forwards", .hooks = &duplicates},
    {"no-promises", "It marks no packet as a promise, which host.h leaves optional.",
     .hooks = &no_promises},
    {"unmarked-pre-votes",
     "It marks its votes and acknowledgements as promises, but not its pre-votes.",
     .conflicts = "no-pre-vote", .hooks = &unmarked_pre_votes},
    {"no-labels", "Its packets have no labels, which host.h leaves optional.", .hooks = &no_labels},

    /* ---- time ---- */
    {"sync-first",
     "It blocks in a sync of another file before it handles a quarter of its packets.",
     .repairs = "D01", .hooks = &sync_first},
    {"batches-packets",
     "It handles all packets that have arrived in one later event, in their order.",
     .removes = HOST_TIMER_RESETS, .hooks = &batches_packets},
    {"late-packets", "It handles each packet from a timer, as if the network were slower.",
     .removes = HOST_TIMER_RESETS, .hooks = &late_packets},
    {"late-sends", "It sends each packet from a timer, as if the network were slower.",
     .removes = HOST_TIMER_RESETS, .hooks = &late_sends},
    {"idle-sole-leader",
     "A leader without peers has no timer, because nobody needs its heartbeats.",
     .hooks = &idle_sole_leader},
    {"polls", "It looks at its deadline three times per heartbeat interval, and so is never early.",
     .conflicts = "ticks", .hooks = &polls},
    {"ticks",
     "It counts its timeouts in heartbeat intervals, of which the first may be short unless it "
     "promises leases.",
     .includes = "fixed-timeouts", .hooks = &ticks},
    {"fixed-timeouts", "It declares timeouts of its own, and ignores those of its configuration.",
     .hooks = &fixed_timeouts},
    {"tasks",
     "A task handles each packet and request, and may stall, which only delays that event.",
     .removes = HOST_TIMER_RESETS, .variations = HOST_TASKS, .hooks = &tasks},
    {"tasks-with-timer-resets",
     "It declares that it resets its timers unless a task stalls, as that of a timer may, too.",
     .includes = "tasks", .conflicts = "relays batches-packets late-packets late-sends polls ticks",
     .hooks = &tasks_with_timer_resets},

    /* ---- reports ---- */
    {"vote-as-hint", "Until it knows the leader, it names the candidate that has its vote.",
     .hooks = &vote_as_hint},
    {"old-leader-hint",
     "Until it knows the leader, it names the last one that it has followed, or the node from "
     "which it has learnt its term.",
     .hooks = &old_leader_hint},
    {"no-leader-hint", "A follower never names its leader, so clients must search for it.",
     .conflicts = "vote-as-hint old-leader-hint", .hooks = &no_leader_hint},
    {"clears-own-vote",
     "A candidate that has lost reports no vote, since its vote for itself can elect nobody.",
     .hooks = &clears_own_vote},
    {"no-pre-candidate", "It reports the role of a follower while it asks for pre-votes.",
     .conflicts = "no-pre-vote", .hooks = &no_pre_candidate},
    {"late-commit", "A follower reports its commit index, and applies up to it, from a timer.",
     .hooks = &late_commit},
    {"unknown-commit", "It does not report its commit index, which shows only in what it applies.",
     .level_min = 2, .variations = HOST_UNKNOWN_COMMIT, .hooks = &unknown_commit},
    {"knows-first-members",
     "A node that waits to be added reports the first configuration, in which it has no vote.",
     .conflicts = "no-membership", .hooks = &knows_first_members},
    {"late-matches", "A leader reports each match index one event late, and so never too high.",
     .hooks = &late_matches},
    {"stale-matches",
     "It also reports match indexes for itself, for former peers and as a follower, and uses none "
     "of these.",
     .hooks = &stale_matches},
    {"deferred-status", "It defers its status for short times, which may span several events.",
     .includes = "tasks", .variations = HOST_DEFERRED_STATUS, .hooks = &deferred_status},
    {"locked-syncs",
     "It defers its status while any sync is pending, as a node does whose tasks sync under a "
     "lock.",
     .includes = "tasks", .variations = HOST_DEFERRED_STATUS, .hooks = &locked_syncs},

    /* ---- declarations ---- */
    {"high-indexes", "Its log starts at index 2^32 - 8; only the order of indexes matters.",
     .variations = HOST_FIRST_INDEX, .hooks = &high_indexes},
    {"ends-requests",
     "It replies HOST_UNKNOWN to a request that has had no reply for long, and declares that it "
     "ends all requests.",
     .conflicts = "idle-sole-leader", .repairs = "CS05", .hooks = &ends_requests},
    {"always-pre-vote", "It cannot disable pre-votes.", .conflicts = "no-pre-vote",
     .requirements = HOST_ALWAYS_PRE_VOTE},
    {"equal-options", "It needs check-quorum at all nodes, and pre-votes at all or none.",
     .conflicts = "no-pre-vote no-check-quorum",
     .requirements = HOST_EQUAL_OPTIONS | HOST_EQUAL_PRE_VOTE},
    {"ordered-links", "It needs links that neither reorder nor duplicate packets.",
     .requirements = HOST_ORDERED_LINKS},
    {"fresh-ids", "A removed node never rejoins under its id.", .requirements = HOST_FRESH_IDS},
    {"two-voters", "It needs at least two voters.", .requirements = HOST_TWO_VOTERS},
    {"no-next-indexes", "It does not report its next indexes.", .removes = HOST_NEXT_INDEXES},
    {"no-sessions", "It has no client sessions.", .removes = HOST_SESSIONS},
    {"no-reads", "It serves no reads.", .removes = HOST_READS | HOST_REPEATED_READS},
    {"no-transfers", "It has no leadership transfers.", .removes = HOST_TRANSFERS},
    {"no-membership", "It has no membership changes.", .removes = HOST_MEMBERSHIP},
    {"no-pre-vote", "It has no pre-votes.", .removes = HOST_PRE_VOTE, .hooks = &no_pre_vote},
    {"no-check-quorum", "It has no check-quorum, and so no leases.", .includes = "no-leases",
     .removes = HOST_CHECK_QUORUM | HOST_HUNG_DISKS, .hooks = &no_check_quorum},
};
const size_t dialect_count = sizeof dialect_table / sizeof dialect_table[0];

static_assert(sizeof dialect_table / sizeof dialect_table[0] <= DIALECTS_MAX, "a set has room");
