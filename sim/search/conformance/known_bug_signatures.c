/* known_bug_signatures.c - one row for each scenario of scenarios/bugs. A row has the patterns (pattern.h)
 * of the bug's first symptom at each level, and names a variant only if that distinguishes two bugs. */
#include "known_bug_signatures.h"

#include <string.h>

#include "search/campaign/pattern.h"

/* The symptoms that several bugs share. */
#define MATCH_AT_COMMIT "match-truth/match-not-durable@starts-at-commit"
#define FALSE_MATCH                                                                                \
    "match-truth/match-not-durable@never-stored", MATCH_AT_COMMIT,                                 \
        "commit-quorum/too-few-copies@never-stored"
#define EARLY_ACKNOWLEDGEMENT "promise-durable/entry-not-durable", "commit-quorum/too-few-copies"
#define SECOND_VOTE "vote-once/*", "election-safety/two-leaders"
#define NO_QUORUM "election-safety/too-few-votes", "election-safety/two-leaders"
#define STALE_LOG_WINS "leader-completeness/vote-for-stale-log", LEADER_LACKS_ENTRY
#define LEADER_LACKS_ENTRY "leader-completeness/elected-without-entry"
#define ENTRY_LOST "committed-durability/electable-without-entry", LEADER_LACKS_ENTRY
#define WRONG_ENTRY                                                                                \
    "state-machine-safety/commit-wrong-entry", "state-machine-safety/apply-uncommitted-entry",     \
        "state-machine-safety/applied-*-command"
#define WRONG_SNAPSHOT                                                                             \
    "state-machine-safety/snapshot-wrong-state", "state-machine-safety/restored-wrong-state"
#define NO_LEADER "progress/no-leader/*", "progress/not-applied/election"
#define NO_COMMIT "progress/not-converged/*", "progress/not-applied/*"
#define STALE_READ "linearizable-reads/*"

constexpr int PATTERNS_MAX = 7;

static const struct row {
    const char *id, *patterns[PATTERNS_MAX + 1];
} rows[] = {
    {"C01", {"commit-quorum/old-term-entry"}},
    {"C05", {"commit-quorum/too-few-copies@never-stored"}},
    {"C10", {NO_COMMIT}},
    {"C12", {WRONG_ENTRY}},
    {"C14", {"monotonic/commit-decreased"}},
    {"C15", {"commit-quorum/too-few-copies"}},
    {"CS01", {"exactly-once/executed-twice"}},
    {"D01", {"progress/leader-disk-hung/*", NO_COMMIT}},
    {"D02", {EARLY_ACKNOWLEDGEMENT, ENTRY_LOST}},
    {"D03", {EARLY_ACKNOWLEDGEMENT, ENTRY_LOST, NO_COMMIT}},
    {"D04", {"state-machine-safety/apply-out-of-order"}},
    {"D05", {"monotonic/durable-term-*", "monotonic/term-decreased", SECOND_VOTE}},
    {"D06", {"leader-append-only/*", "log-matching/logs-differ", WRONG_ENTRY}},
    {"E01", {STALE_LOG_WINS}},
    {"E02", {NO_QUORUM, LEADER_LACKS_ENTRY}},
    {"E03", {SECOND_VOTE}},
    {"E04", {NO_QUORUM}},
    {"E06", {NO_LEADER}},
    {"E08", {STALE_LOG_WINS}},
    {"E18", {SECOND_VOTE}},
    {"L02", {NO_LEADER}},
    {"L03", {NO_LEADER}},
    {"L05", {NO_LEADER}},
    {"L16", {"contact/election-timer-not-reset"}},
    {"M01", {"configuration/change-before-first-commit"}},
    {"M02", {"commit-quorum/too-few-copies@never-stored", ENTRY_LOST}},
    {"M06", {"configuration/differs-from-log"}},
    {"M07", {NO_LEADER}},
    {"M12", {NO_LEADER}},
    {"P02", {SECOND_VOTE}},
    {"P03", {EARLY_ACKNOWLEDGEMENT}},
    {"PV1", {"pre-vote/too-few-pre-votes"}},
    {"PV5", {SECOND_VOTE}},
    {"R01", {ENTRY_LOST, WRONG_ENTRY, "match-truth/match-not-durable@deleted", MATCH_AT_COMMIT}},
    {"R04", {"log-matching/logs-differ", ENTRY_LOST, WRONG_ENTRY}},
    {"R06", {"monotonic/match-decreased"}},
    {"R08", {FALSE_MATCH}},
    {"R10", {FALSE_MATCH}},
    {"R12", {"next-above-match/next-too-low", "monotonic/match-decreased"}},
    {"R17", {FALSE_MATCH}},
    {"R20", {"log-matching/logs-differ", WRONG_ENTRY}},
    {"RC02", {ENTRY_LOST}},
    {"RD01", {STALE_READ}},
    {"RD05", {STALE_READ}},
    {"RD08", {STALE_READ}},
    {"RD09", {STALE_READ}},
    {"RD10", {"lease-promise/*"}},
    {"S02",
     {WRONG_SNAPSHOT, "state-machine-safety/snapshot-rollback",
      "state-machine-safety/skipped-command", "state-machine-safety/apply-out-of-order",
      "monotonic/commit-decreased"}},
    {"S06", {"configuration/differs-from-*"}},
    {"S07", {WRONG_SNAPSHOT}},
    {"S08", {"state-machine-safety/snapshot-wrong-configuration", "configuration/differs-from-*"}},
    {"ST01", {ENTRY_LOST}},
    {"T01", {"transfer/unexpected-election", "transfer/timed-out"}},
    {"T03", {NO_COMMIT}},
};

bool known_bug_has_signature(const char *path, const char *signature) {
    const char *slash = strrchr(path, '/'), *name = slash != nullptr ? slash + 1 : path;
    const size_t length = strcspn(name, "-");
    for (const struct row *row = rows; row < rows + sizeof rows / sizeof rows[0]; row++) {
        if (strlen(row->id) != length || strncmp(row->id, name, length) != 0) continue;
        for (const char *const *pattern = row->patterns; *pattern != nullptr; pattern++)
            if (pattern_matches(*pattern, signature)) return true;
    }
    return false;
}
