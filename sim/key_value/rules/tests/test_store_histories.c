/* test_store_histories.c - what the clients of a store may see. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
#define STORE "level 0 store; "
#define WATCHED "level 0 store watches; "
/* A window has 224 operations of a key. */
#define FULL_WINDOW "x230 cas if v9 v# mismatch; "

static const struct pairs values[] = {
    {"A read returns only a value that a client has written to that key.", LEGAL, "key-value/never-written",
     STORE "put [k1|k2] v1; [get v1|local v1 => legal|get v2|local v2]"},
    {"A watch reports only keys that clients use.", LEGAL, "key-value/never-written",
     WATCHED "watch; put v1 pending; n1: report 1 [k1|garbage] v1 @5"},
    {"A refused write never takes effect.", LEGAL, "key-value/failed-write-seen",
     STORE "put v1 [unknown|refused]; get v1"},
    {"A write cannot be refused, or find a mismatch, after its value was seen.", "key-value/failed-write-seen", LEGAL,
     STORE "cas v1 pending; [local v1|local]; n1: answer 1 [refused|mismatch => key-value/failed-write-seen|unknown|]"},
    {"A write has one revision, whichever reply shows it first.", "key-value/two-revisions", LEGAL,
     STORE "put v1[| @5 => key-value/two-revisions]; get v1; get v1 @5; get v1; local v1 [@6|@5|]"},
};

static const struct pairs order[] = {
    {"Only a local get may be stale.", "key-value/not-linearizable@stale-or-lost", LEGAL,
     STORE "put v1; put v2[| pending| unknown| refused]; [get|local] v1"},
    {"A get that is pending, or has failed, shows nothing.", "key-value/not-linearizable", LEGAL,
     STORE "put v1; get pending; get refused; get unknown; put v2; n1: answer 2 [absent|v1|v2]"},
    {"The replies of one step are judged in their order.", LEGAL, "key-value/not-linearizable",
     STORE "put v1 pending; get pending; put v2 pending; n1: answer 2 v1, answer 1, answer 3; get [v2|absent]"},
    {"A compare-and-set succeeds exactly if it finds the expected value.", LEGAL, "key-value/not-linearizable",
     STORE "put v1; cas if v1 v2[| mismatch]"},
    {"A compare-and-set that succeeds on an overwritten value contradicts the writes themselves.",
     "key-value/not-linearizable@wrong-compare", LEGAL,
     STORE "put v1; put v2; cas if v1 v3[| mismatch]"},
    {"One with an unknown result takes effect only on the expected value.", LEGAL, "key-value/not-linearizable",
     STORE "put v1; cas if [v1|v7] v2 unknown; get v2"},
    {"A delete with an unknown result takes effect at most once, at any later time.", LEGAL, "key-value/not-linearizable",
     STORE "delete unknown; delete [unknown|refused]; put v1; get absent; put v2; get absent"},
    {"Only a store that says so may repeat a write, and only until it answers.", LEGAL, "key-value/not-linearizable",
     "level 0 store[ repeats-writes|]; put v1 pending; get v1; put v2; get v2; n1: answer 1; [|put v3]; get v1"},
    {"A compare-and-set is never repeated.", "key-value/not-linearizable", LEGAL,
     "level 0 store repeats-writes; [cas|put] v1 pending; get v1; put v2; get v1"},
    {"A write that a local get has shown takes effect by the final put.",
     "key-value/not-linearizable + local-get n1 k1 returns v1", LEGAL,
     STORE "put v1 unknown; [local v1|]; put v2; [assume final-put|]; get v2; get v1"},
    {"A local get after the final put does not bind the write to that time.", LEGAL, "key-value/not-linearizable",
     STORE "put v1 unknown; [put v2; assume final-put; local v1|local v1; put v2; assume final-put|get v1; put v2; "
     "assume final-put]; get v2; get v1"},
    {"Before the window, a write is still known if no later one has overwritten it.", LEGAL, "key-value/not-linearizable",
     STORE "put v1; get v1; put v2; " FULL_WINDOW "get [v2|v1]"},
    {"So is one that was concurrent with the last write, or whose result is unknown.", LEGAL, "key-value/not-linearizable",
     STORE "put v1 pending; [put v2; n1: answer 1|n1: answer 1 unknown; put v2 => legal|n1: answer 1; put v2]; " FULL_WINDOW
     "get v1"},
    {"A write that lasts into the window hides no earlier one.", LEGAL, "key-value/not-linearizable",
     STORE "put v1; put v2[ pending|]; " FULL_WINDOW "get v1"},
    {"Too many writes that may still take effect leave the run undecided.",
     "undecided: a key has too many concurrent operations", LEGAL,
     STORE "[x33|x32] put v# unknown; x224 get absent"},
};

static const struct pairs revisions[] = {
    {"The revisions of a key grow in the order of its writes, even if only a read shows them.",
     "key-value/revision-order + get n1 k1 returns v1 (revision 5)", LEGAL,
     STORE "put v1; get v1 @5; put v2 [@4|@6|]"},
    {"Concurrent writes take effect in the order of their revisions.", "key-value/revision-order", LEGAL,
     STORE "put v1 pending; put v2 @6; n1: answer 1 [@5|@7|]; get v1"},
    {"The revision of the store never goes back, except in a local get.", "key-value/revision-goes-back", LEGAL,
     STORE "put v1 @5 of 7; [get|local] k2 of [6|7]"},
    {"A write has a revision above that of the store when it began.", "key-value/revision-goes-back", LEGAL,
     STORE "put v1 @5 of 7; get v1 @5 of 7; put k2 v2 [@7|@8|] of 8"},
    {"Even a stale read shows the key as it was at the revision that it names.", "key-value/read-lacks-change", LEGAL,
     STORE "put v1 @5; put v2 @7; local [v1 @5|v1|v2] of [7|6]"},
    {"A key is absent at that revision only if a delete of an unknown revision may have followed the put.",
     "key-value/read-lacks-change", LEGAL,
     STORE "delete; put v1 @5; delete [refused|@7 => key-value/read-lacks-change|pending|unknown|]; local absent of 6"},
    {"With watches, each revision has one change.", "key-value/revision-reused", LEGAL,
     "level 0 store[ watches|]; put v1 @5; put k2 v2 [@5|@6]"},
    {"That also holds for two changes of one key, or two deletes.", "key-value/revision-reused", LEGAL,
     WATCHED "delete unknown; delete k2 unknown; put v1 pending; watch; watch; n1: report 4 k1 @5; "
     "n1: report 5 [k1 v1|k2 => key-value/revision-reused|k1] @5"},
};

static const struct pairs watches[] = {
    {"A watch reports each change once, from its first revision on.", LEGAL, "key-value/watch-goes-back",
     WATCHED "put v1 @5; put v2 @6; watch [@5; n1: report v1 @5; n1: report v2 @6|@6; n1: report v1 @5|@5; n1: report v1 @5; "
     "n1: report v1 @5]"},
    {"It skips no change. One without a first revision begins with whatever it reports first.",
     "key-value/watch-skips-change", LEGAL,
     WATCHED "put v1 @5; put v2 @6; watch [@5|@6|]; n1: report v2 @6"},
    {"Of two faults of one report, the first counts.", "key-value/revision-reused", "key-value/watch-goes-back",
     WATCHED "put v1 @5; put k2 v2 pending; watch @6; n1: report [k2 v2|k1 v1] @5"},
    {"A report of progress covers the revision that it names.", "key-value/watch-skips-change", LEGAL,
     WATCHED "put v1 @5; watch @1; n1: report progress [@5|@4]"},
    {"A later reply can show a change that a watch has passed.", "key-value/watch-skips-change", LEGAL,
     WATCHED "put v1 pending; watch; watch [@5|@6|]; n1: report progress @7; n1: answer 1 [@5|@8]"},
    {"A reply and a report of one step count in their order.", "key-value/watch-skips-change", LEGAL,
     WATCHED "put v1 pending; put k2 v2 pending; watch @5; n1: answer 1 @5, report 3 [k2 v2 @6|k1 v1 @5]"},
    {"A key is deleted no more often than clients have asked for.", "key-value/extra-delete + delete n1 k1", LEGAL,
     WATCHED "put v1 @4; delete k2 @5; delete @6; delete [refused|unknown]; watch @7; n1: report k1 @7"},
};

static const struct pairs copies[] = {
    {"A replica holds only committed writes (5.4.3), so a put that begins after its local get follows that write.",
     "state-machine-safety/uncommitted-value", LEGAL,
     STORE "put v1; assume final-put; local refused; local absent; local v1; put v2 unknown; [local v2; "
     "put k2 v3|local pending; put k2 v3; n1: answer 6 v2|local v2; put k2 v3 refused|local v2; put k2 v3 pending]; get [v1|v2]"},
    {"That put must end before the get begins.", "state-machine-safety/uncommitted-value", LEGAL,
     STORE "put v1; assume final-put; put v2 unknown; local v2; put k2 v3 pending; [n1: answer 4; get pending|get pending; "
     "n1: answer 4]; n1: answer 5 v1"},
};

static const struct pairs checksums[] = {
    {"Two checksums of one index are equal (5.4.3).", "state-machine-safety/checksum-differs", LEGAL,
     "[|without state-machine-safety]; [|without key-value => state-machine-safety/checksum-differs]; " STORE
     "checksum @5 hash a; checksum @6 hash b; checksum [@5|@7] hash [b|a]"},
};

static const struct pairs misses[] = {
    {"A user can turn the check off.", "key-value/not-linearizable", LEGAL,
     "[|without key-value]; " STORE "put v1; get absent"},
    {"The final reads tell a stale read from a lost write. A current get that still misses the write shows a loss.",
     "key-value/not-linearizable@stale-read", "key-value/not-linearizable@stale-or-lost",
     STORE "put v1; put v2; get v1; "
     "final reads: get refused, [current get v2|get v1|put v3, current get v3|current get v1 => key-value/not-linearizable@lost-write]"},
    {"A loss outranks a stale read, but only a current get shows one.",
     "key-value/not-linearizable@lost-write", "key-value/not-linearizable@stale-read",
     STORE "put v1; put v2; get v1; final reads: get v2, [current get v1|get v1]"},
    {"A mismatch has missed a write if a later get finds the expected value.",
     "key-value/not-linearizable@stale-read", "key-value/not-linearizable@stale-or-lost",
     STORE "put v1; put v2; cas if v2 v3 mismatch; final reads: get [v2|v1]"},
    {"A get shows no stale read if its own value has been overwritten.",
     "key-value/not-linearizable@stale-or-lost", "key-value/not-linearizable@stale-read",
     STORE "put v1; put v2; put v3; get v1; final reads: get [v2|v3]"},
    {"The final reads report nothing else, and follow no other violation.", "key-value/not-linearizable", "key-value/never-written",
     STORE "checksum @5 hash a; put v1; get [absent|v7]; final reads: get v8, checksum @5 hash b"},
    {"Of two misses in one step, the first is reported.",
     "key-value/not-linearizable + get n1 k1", "key-value/not-linearizable + get n1 k2",
     STORE "put v1; put k2 v2; get pending; get k2 pending; n1: [answer 3, answer 4|answer 4, answer 3]"},
    {"If stale reads are ignored, only a lost write is reported.", "key-value/not-linearizable@lost-write", LEGAL,
     "ignore key-value/not-linearizable[@stale-read|]; " STORE "put v1; put v2; [get v1|get v2|cas if v2 v3 mismatch]; "
     "get refused; final reads: [current get v1|current get v2|get v1]"},
    {"A get that only contradicts an ignored one is no miss.", LEGAL, "key-value/not-linearizable",
     "ignore key-value/not-linearizable@stale-read; " STORE "put v1 pending; put v2; n1: answer 1; get v1; get [v2|absent]; "
     "final reads: current get absent"},
    {"After the final put, such a miss ends the run at once, unless the liveness phase has reached its goal.",
     "key-value/not-linearizable@stale-or-lost", LEGAL,
     "ignore key-value/not-linearizable@stale-read; " STORE "put v1; get pending; put k2 v2; "
     "[assume final-put|assume final-put, stage reached|]; [get|n1: answer 2] absent"},
};
/* clang-format on */

TEST_PAIRS(store_histories, values)
TEST_PAIRS(store_histories, order)
TEST_PAIRS(store_histories, revisions)
TEST_PAIRS(store_histories, watches)
TEST_PAIRS(store_histories, copies)
TEST_PAIRS(store_histories, checksums)
TEST_PAIRS(store_histories, misses)
