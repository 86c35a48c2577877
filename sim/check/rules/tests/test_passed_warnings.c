/* test_passed_warnings.c - a run that looks for a harm continues past its first early warning. */
#include "check/rules/findings.h"
#include "pairs.h"

/* clang-format off */
#define CHANGED "after vote-once/vote-changed: "
#define FEW_VOTES "after election-safety/too-few-votes: "
/* n3 votes for both n1 and n2 in term 1. */
#define TWO_VOTES "elect n1 by n13; n2: term 1, vote n2, store; n3: vote n2, store; "

static const struct pairs passed_warnings[] = {
    {"Only such a run continues.", CHANGED LEGAL, "vote-once/vote-changed",
     "[pass a warning|]; level 2; " TWO_VOTES},
    {"A warning that is ignored, or whose check is off, is not the first one.", CHANGED LEGAL, LEGAL,
     "pass a warning; [|ignore vote-once/vote-changed|without vote-once]; level 2; n3: term 1, vote n1; n3: vote n2"},
    {"A rule of the paper ends the run, but no later warning does.", CHANGED "election-safety/two-leaders", CHANGED LEGAL,
     "pass a warning; level 2; " TWO_VOTES "[n2: leader|n2: term 2, vote n2, leader]"},
    {"A later warning follows the first, unless its check is off.", CHANGED "after commit-quorum/too-few-copies: " LEGAL,
     CHANGED "after committed-durability/electable-without-entry: " LEGAL, "pass a warning; [|without commit-quorum]; level 2; " TWO_VOTES "n1: append 1, store; n1: commit 1"},
    {"The rules of the paper keep track after a warning, although they would not if it were ignored.",
     "after monotonic/term-decreased: " LEGAL, "lost track",
     "[pass a warning|ignore monotonic/term-decreased]; level 2; n3: term 2; n3: term 1"},
    {"A rule of availability is no warning to pass, and after one it is no harm.", "pre-vote/too-few-pre-votes", CHANGED LEGAL,
     "pass a warning; level 3 pre-vote; set pre-vote on; n3: term 1, vote n1; [|n3: vote n2]; n2: term 1, vote n2"},
    {"A rule of the paper that comes first has no warning.", "leader-append-only", CHANGED "leader-append-only",
     "pass a warning; level 2; elect n1; n1: append 1, store; [|n3: vote n2]; n1: truncate 0"},
    {"Of a warning and a harm in one step, the warning comes first only if it would have ended the run.",
     FEW_VOTES "leader-completeness", "with commit-quorum/too-few-copies: leader-append-only",
     "pass a warning; level 2; elect n1 by n12; n1: append 1, store; "
     "[n2: append 1, store; n1: commit 1; n3: term 2, vote n3, leader|n1: truncate 0, append 1 c1, commit 1]"},
    {"Within one check, the first report ends the run, so it overtakes the warning about the votes of a second leader.",
     "with election-safety/too-few-votes: election-safety/two-leaders", "election-safety/two-leaders",
     "[pass a warning|]; level 2; elect n1 by n12; n3: term 1, vote n3, leader"},
    {"A warning of an earlier check counts although it is reported after the harm.",
     FEW_VOTES "log-matching", "election-safety/too-few-votes",
     "[pass a warning|]; level 2; elect n1 by n12; n1: append 1 c1, store; n3: term 2, vote n3, append 1 c2, leader"},
    {"A warning of a later check is overtaken although it is reported before the harm.",
     "with vote-once/vote-changed: election-safety/two-leaders", "election-safety/two-leaders",
     "[pass a warning|]; level 2; elect n1 by n13; n3: vote n3, leader"},
    {"Of two warnings in one step, that of the earlier check counts.", FEW_VOTES LEGAL, "after commit-quorum/too-few-copies: " LEGAL,
     "pass a warning; level 2; [n1: term 1, vote n1, leader, append 1, commit 1|elect n1; n1: append 1, store; n1: commit 1, vote n2]"},
    {"A later warning in the step of the failure is a symptom, and is not listed.",
     CHANGED "leader-append-only", "with commit-quorum/too-few-copies: leader-append-only",
     "pass a warning; level 2; elect n1; n1: append 1, store; [n3: vote n2|]; n1: truncate 0, append 1 c1, commit 1"},
    {"No warning is listed after one that has misled the rules.", "after monotonic/term-decreased: " LEGAL, CHANGED LEGAL,
     "pass a warning; level 2; n3: term 2; [n3: term 1|]; n2: term 1, vote n1; n2: vote n3"},
    {"An ignored rule of the paper still makes the rules lose track.", CHANGED "lost track", CHANGED "leader-append-only",
     "pass a warning; [ignore leader-append-only/log-truncated|]; level 2; elect n1; n1: append 1, store; n3: vote n2; n1: truncate 0"},
    {"No probe looks for an electable node after a warning, or if that rule is ignored.",
     "after committed-durability/electable-without-entry: " LEGAL, LEGAL,
     "pass a warning; [|ignore committed-durability/electable-without-entry]; level 2; elect n1; n1: append 1, store; "
     "[|n3: vote n2 => " CHANGED LEGAL "]; n1: compact 1/1, store"},
};
/* clang-format on */

TEST_PAIRS(passed_warnings, passed_warnings)

Test(passed_warnings, the_list_keeps_the_first_ones_once_it_is_full) {
    static struct findings found;
    static struct passed_warnings list;
    enum message_id reported[MESSAGE_COUNT];
    uint32_t count = 0;
    found = (struct findings){.enabled = CHECK_ALL, .passed = &list};
    FOR_EACH_MESSAGE (m) {
        if (!message_warns_early(m) || !ignored_keeps_rules(m) || !ignored_allows(m)) continue;
        reported[count++] = m;
        found.pending = (struct violation){
            .is_found = true, .check = message_table[m].check, .message = m, .step = count};
        findings_settle(&found);
    }
    cr_assert_gt(count, PASSED_WARNINGS_MAX);
    cr_assert_eq(list.count, PASSED_WARNINGS_MAX);
    for (uint32_t i = 0; i < list.count; i++) cr_expect_eq(list.items[i].message, reported[i]);
}
