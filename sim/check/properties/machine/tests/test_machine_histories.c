/* test_machine_histories.c - a state machine agrees with the reference, which executes each command once. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
/* The reference and n1 have executed c1. */
#define APPLIED "level 0 reads sessions; n1 propose c1 quoted session 1: apply 1 c1, snapshot; "

static const struct pairs commands[] = {
    {"Each node gets the same reply and the same state.", LEGAL, "machine-reply/wrong-reply",
     "machine; " APPLIED "[|break apply reply|break apply state => machine-state/diverged]; n2: apply 1 c1"},
    {"A retry gets the first reply, and changes nothing.", LEGAL, "machine-reply/wrong-reply-to-retry",
     "machine; " APPLIED "[|break apply reply|break apply state => machine-state/changed-by-retry]; n1: apply 2 c1 duplicate"},
    {"A void command is not executed.", "machine-reply/wrong-reply", LEGAL,
     "machine; " APPLIED "n1 propose c2:; break apply reply; n1: apply 2 c2[| void]"},
    {"The model gives the same replies, after the reference and the node.", "machine-reply/differs-from-model", LEGAL,
     "machine[ with a model|]; level 0; break apply reply in call 3; n1 propose c1: apply 1 c1"},
    {"The invariant holds after each command.", LEGAL, "machine-invariant/failed",
     "machine; " APPLIED "[|break invariant result]; n2: apply 1 c1"},
    {"A reply fits its buffer, and a drawn command is not empty.", LEGAL, "contract/machine-result-too-long",
     "machine; level 0; [|break apply size|break draw result => contract/machine-invalid-draw]; n1 propose c1: apply 1 c1"},
    {"A user can turn a check off, or wait for another one.", "machine-reply/wrong-reply", LEGAL,
     "[|without machine-reply|await vote-once]; machine; " APPLIED "break apply reply; n2: apply 1 c1, send n1, block"},
};

static const struct pairs queries[] = {
    {"A query is answered as by the reference, twice alike, and as by the model. It changes nothing.",
     LEGAL, "machine-query/wrong-reply",
     "machine with a model; " APPLIED "[|break query reply|break query reply in call 3 => contract/machine-query-not-repeatable]; "
     "[|break query reply in call 4 => machine-query/differs-from-model|break query state in call 3 => contract/machine-query-changed-state]; "
     "n1 read: serve"},
};

static const struct pairs snapshots[] = {
    {"A machine loads a snapshot of another.", LEGAL, "machine-snapshot/load-failed",
     "machine; " APPLIED "[|break load result|break load state => machine-snapshot/wrong-state-loaded]; n2: restore 1"},
    {"So does the copy of the reference that answers for an earlier state.", LEGAL, "machine-snapshot/load-failed + round-trip",
     "machine; " APPLIED "n2 read: apply 1 c1; n1 propose c2: apply 2 c2; [|break load result]; n2: serve"},
};

static const struct pairs files[] = {
    {"A machine with files recovers the state of an index that it has reached, and all that it has promised.",
     LEGAL, "machine-state/recovery-failed",
     "machine with files; " APPLIED "[|break open result|break open state => machine-state/wrong-state-recovered]; "
     "[|break open index => machine-state/unknown-index-recovered|break open empty => machine-state/durable-command-lost]; "
     "n1 restart:"},
    {"A wipe ends that promise.", "machine-state/durable-command-lost", LEGAL,
     "set strict-names on; set garbage on; set large-sectors on; set range-syncs on; machine with files; " APPLIED "crash n1; "
     "[|wipe n1]; break open empty; n1 start:"},
};
/* clang-format on */

TEST_PAIRS(machine_histories, commands)
TEST_PAIRS(machine_histories, queries)
TEST_PAIRS(machine_histories, snapshots)
TEST_PAIRS(machine_histories, files)
