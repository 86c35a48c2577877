/* test_log_messages.c - what decoded appends may show of the logs of leaders. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
#define LEADERS "level 0 decoder some-voters; "

static const struct pairs log_matching[] = {
    {"Entries with the same index and term have the same data (figure 3).", "log-matching/appends-differ + with other data", LEGAL,
     LEADERS "n1: tell n2 append 1 entries 1; n2: tell n3 append 2 entries [1'|1|2']"},
    {"Each node creates the entries of a term without a leader by itself.", LEGAL, "log-matching/appends-differ",
     LEADERS "[|n3: tell n2 heartbeat 1]; n1: tell n2 append 2 entries 1; n2: tell n3 append 3 entries 1'"},
    {"They also have the same predecessor.", "log-matching/appends-differ + after other entries", LEGAL,
     LEADERS "n1: tell n2 append 3 after 1/1 entries 3; n2: tell n3 append 4 after [1/2|1/1|1/0] entries 3"},
    {"The terms of a log never decrease.", "log-matching/appends-differ", LEGAL,
     LEADERS "n1: tell n2 append 3 after 1/2 entries [1|2|3]"},
    {"A term begins at the same index in every log.", "log-matching/appends-differ + n1 sent n2", LEGAL,
     LEADERS "n1: tell n2 append 2 after 1/1 entries 2; n2: tell n3 append 3 after [2/1|1/1|2/2] entries 2"},
    {"An entry that was sent after an unknown term says nothing of where its term begins.", LEGAL, "log-matching/appends-differ",
     LEADERS "n1: tell n2 append 2 after 1/[0|1] entries 2; "
     "n2: tell n3 append 3 after 2/1 entries 2, tell n1 append 3 after 2/1 entries 2"},
    {"An entry of term 0 belongs to no leader.", LEGAL, "log-matching/appends-differ",
     LEADERS "n1: tell n2 append 1 entries [0; n2: tell n3 append 2 entries 0'|1; n2: tell n3 append 2 entries 1']"},
};

static const struct pairs leader_append_only[] = {
    {"A leader sends one log, whichever part of it comes first (figure 3).", "leader-append-only/sends-two-logs", LEGAL,
     LEADERS "n1: tell n2 append 2 after 1/1 entries 2 2; n1: tell n3 snapshot 2 last [2/1|2/2|1/1|0/0]"},
    {"That log extends the one with which it has asked for votes.", "leader-append-only/sends-two-logs", LEGAL,
     LEADERS "n1: tell n2 vote 2 last [2/1|1/1]; n1: tell n2 append 2 after 1/1 entries 2 2"},
    {"A leader has no entry of a later term, except in a snapshot.", "leader-append-only/sends-later-term", LEGAL,
     LEADERS "n1: tell n2 [append 1 entries 1 2|append 2 entries 1 2|snapshot 1 last 1/2]"},
};
/* clang-format on */

TEST_PAIRS(log_messages, log_matching)
TEST_PAIRS(log_messages, leader_append_only)
