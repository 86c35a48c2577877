/* test_read_histories.c - the reads and leases of nodes of host.h. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
#define LEASES "level 3 reads file-errors; set check-quorum on; set lease 100ms; "
#define TIMED_LEASES "level 3 reads timer-resets tasks deferred-status; set check-quorum on; set lease 100ms; "
/* n2 has replied to its leader at once, and that has served a read under its lease. */
#define PROMISED SETTLED "n1 read: send n2; n2 from n1: acknowledge n1 1/1; n1 from n2: serve by-lease; "
/* n1 has served a read under a lease that n3 has granted. */
#define RELIED SETTLED "n1 read: send n3; n3 from n1: acknowledge n1 1/1; n1 from n3: serve by-lease; wait 100ms; "
#define VOTE "n3: term 2, vote n3, store; n2 hears n3: term 2, vote n3, store, grant n3 "

static const struct pairs votes_within_leases[] = {
    {"A node that has replied to its leader votes for no other while the lease lasts (D 6.4.1), even after a restart.",
     "lease-promise/vote-within-lease", LEGAL,
     LEASES PROMISED "wait [99ms|100ms]; [|n2 restart: => lease-promise/vote-within-lease]; " VOTE},
    {"It is released once that leader has stepped down, has begun a transfer, or may have.",
     "lease-promise/vote-within-lease", LEGAL,
     LEASES PROMISED "n1: [send n2|follower|block|transfer n3|term 2]; " VOTE},
    {"It may vote for that leader, or for the winner of a later term.", "lease-promise/vote-within-lease", LEGAL,
     LEASES "set nodes 5; elect n1; n12345: append 1, store; n1: commit 1; n1 read: send n2, send n3; "
     "n23 from n1: acknowledge n1 1/1; n1 from n2:; n1 from n3: serve by-lease; wait 100ms; n2 hears n1: acknowledge n1 1/1; "
     "[|elect n3 in 2 by n345]; n2: term 2, [vote n3, store, grant n3|vote n1, store, grant n1]"},
    {"Nobody relies on a promise until a leader has served a read under its lease.", "lease-promise/vote-within-lease", LEGAL,
     LEASES SETTLED "n1 read: send n2; n2 from n1: acknowledge n1 1/1; n1 from n2: serve [by-lease|]; " VOTE},
    {"An acknowledgement that leaves in a later event has an unknown age, but does not end an earlier promise.",
     LEGAL, "lease-promise/vote-within-lease",
     LEASES RELIED "n2 hears n1: acknowledge n1 1/1; wait [100ms|50ms]; n2: acknowledge n1 1/1; n2: acknowledge n1 1/1; " VOTE},
    {"The same holds for that of a stalled task.", "lease-promise/vote-within-lease", LEGAL,
     TIMED_LEASES RELIED "[|stall n2]; n2 hears n1: acknowledge n1 1/1; " VOTE},
    {"The reply to a late request for votes grants no lease.", LEGAL, "lease-promise/vote-within-lease",
     TIMED_LEASES RELIED "n1: [grant n2 for n1|send n2]; n2 from n1: send n1; " VOTE},
    {"An election that the leader has asked for releases the others. One that a pre-vote has begun does not.",
     LEGAL, "lease-promise/vote-within-lease",
     TIMED_LEASES PROMISED "n1: [send n3|pre-vote n3]; n3 from n1: term 2, vote n3, store; "
     "n2 hears n3: term 2, vote n3, store, grant n3"},
    {"A leader that has deferred its status may have transferred leadership.", "lease-promise/vote-within-lease", LEGAL,
     TIMED_LEASES PROMISED "[|n3: term 2, defer; n3:]; " VOTE},
};

static const struct pairs pre_votes_within_leases[] = {
    {"The promise also rules out a pre-vote, until the leader has stepped down or may have transferred leadership.",
     "lease-promise/pre-vote-within-lease", LEGAL,
     TIMED_LEASES PROMISED "[|n1: follower|n3: term 2, defer; n3:|n1: transfer n3; n1: transfer n0]; n2 hears n3: pre-vote n3"},
    {"A pre-vote that leaves in a later event may have been granted before the promise.",
     "lease-promise/pre-vote-within-lease", LEGAL,
     LEASES PROMISED "n2[ hears n3|]: pre-vote n3"},
    {"One for the winner of that term, or for the leader itself, elects no rival.", "lease-promise/pre-vote-within-lease", LEGAL,
     LEASES "set nodes 5; elect n1; n12345: append 1, store; n1: commit 1; n1 read: send n2, send n3; "
     "n23 from n1: acknowledge n1 1/1; n1 from n2:; n1 from n3: serve by-lease; wait 100ms; n2 hears n1: acknowledge n1 1/1; "
     "[|elect n3 in 2 by n345]; n2 [hears n3: pre-vote n3|hears n1: pre-vote n1]"},
    {"A reply that may be a request, or that answers a request for votes, promises nothing.",
     "lease-promise/pre-vote-within-lease", LEGAL,
     TIMED_LEASES "elect n1 by n13; n13: append 1, store; n1: commit 1; n1 read: send n3; n3 from n1: acknowledge n1 1/1; "
     "n1 from n3: serve by-lease; [n2: term 1|]; n1: [send n2|grant n2 for n1]; n2 from n1: term 1, send n1; "
     "n2 hears n3: pre-vote n3"},
    {"Pre-votes that no node marks break no lease.", LEGAL, "pre-vote/too-few-pre-votes",
     LEASES PROMISED "n3: pre-candidate; n3[ hears n2|]: term 2, vote n3"},
};

static const struct pairs reads[] = {
    {"A lease does not serve the reads of a leader that has a successor, unless they began before its election.",
     "contact/stale-lease", LEGAL,
     LEASES RELIED "n1 read: send n3; n3 from n1: send n1; n1 from n3:; elect n2 in 2 by n23; n1[ read|]: serve by-lease"},
    {"The lease of a leader ends when its successor starts an election at its request (D 3.10).",
     "leader-lease/used-after-transfer", LEGAL,
     TIMED_LEASES PROMISED "[|n3: defer]; n3 hears [n1|n2]: term [2|3], vote n3, store; n1 read: serve by-lease"},
    {"A packet that the leader has sent before it won is no such request.", "leader-lease/used-after-transfer", LEGAL,
     TIMED_LEASES "n1: send n3; " PROMISED "n3 [hears|from] n1: term 2, vote n3, store; n1 read: serve by-lease"},
    {"A node that relays heartbeats has no round trips to show.", "leader-lease/expired", LEGAL,
     "level 3 reads[| relays]; set check-quorum on; set lease 100ms; " RELIED "wait 1s; n1 read: serve by-lease"},
    {"A read that is not served under the lease may still rest on it.", LEGAL, "read-quorum/leader-not-confirmed",
     LEASES PROMISED "wait [50ms|200ms]; n1 read: serve"},
    {"A read under a lease needs no further round trip while that lease lasts.", LEGAL, "leader-lease/expired",
     LEASES PROMISED "wait [50ms|200ms]; n1 read: serve by-lease"},
    {"A leader that is blocked, and no longer leads, serves by its round trips.", "leader-lease/leases-disabled", LEGAL,
     "level 3 reads; " SETTLED "n1 read: send n2; n2 from n1: send n1; n1 from n2: serve by-lease, [|follower,] block"},
    {"A leader that has won again may use its new lease, whoever has succeeded it before.",
     "leader-lease/used-after-transfer", LEGAL,
     TIMED_LEASES PROMISED "n3 hears n1: term 2, vote n3, store; [|elect n1 in 3]; n1 read: send n2; n2 from n1: send n1; "
     "n1 from n2: serve by-lease"},
    {"A packet of the leader confirms no read that began after it was sent.", "read-quorum/follower-not-confirmed", LEGAL,
     "level 3 reads forwards; " SETTLED "n1: send n2; n2 read:; n1: send n3; n3 from n1: send n1; n1 from n3: [|send n2]; "
     "n2 from n1: serve"},
    {"A read index covers all that was acknowledged before the read began (D 6.4).", "linearizable-reads/old-read-index", LEGAL,
     "level 0 reads[ read-indexes|]; n1 propose c1: apply 2 c1, reply c1; n1 read: serve at [1|2|0]"},
    {"A stale read cites the leader if a follower may only have relayed its result.",
     "linearizable-reads/stale-read + its leader n1 has reached", "linearizable-reads/stale-read - its leader",
     "ignore read-quorum/follower-not-confirmed; level 2 reads read-indexes; " SETTLED "n1 propose c1: append 1 c1, store; n3: append 1 c1, store; "
     "n1: commit 2; [n1: apply 2 c1, reply c1|n3: commit 2, apply 2 c1; n1: reply c1]; n2 read:; n2 hears [n1|n3]: serve[| at 2]"},
    {"A leader ends a read within four election timeouts while it removes a voter.", "read-completion/dropped-by-removal", LEGAL,
     "level 2 reads; " SETTLED "assume live [n123|n23], stage removal, removing n3, leader n1, term 1, awaits-read; n1 read:; "
     "n1 after [1201ms|1200ms]:"},
    {"With forwarding, another node may end a read.", "read-completion/never-ends", LEGAL,
     "level 1 reads forwards; elect n1; assume live n123, stage stay, leader n1, term 1; n2 read:; n1: [|serve]; n2 after 2s:"},
};
/* clang-format on */

TEST_PAIRS(read_histories, votes_within_leases)
TEST_PAIRS(read_histories, pre_votes_within_leases)
TEST_PAIRS(read_histories, reads)
