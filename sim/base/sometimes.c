/* sometimes.c - the names of the coverage points. */
#include "sometimes.h"

#include <assert.h>
#include <stddef.h>

#define SOMETIMES_NAME(point, name) (name),
static const char *const names[SOMETIMES_COUNT] = {SOMETIMES_ROWS(SOMETIMES_NAME)};

const char *sometimes_name(enum sometimes event) {
    assert(event < SOMETIMES_COUNT);
    return names[event];
}

static const char *const labels[SOMETIMES_COUNT] = {
    [SOMETIMES_UNHEARD] = "command to a down or paused node",
    [SOMETIMES_SYNC_PART] = "partial fsync",
    [SOMETIMES_PREVOTE] = "pre-vote started",
    [SOMETIMES_TRANSFER] = "leadership transfer started",
    [SOMETIMES_TRANSFER_DONE] = "leadership transfer completed",
    [SOMETIMES_TRANSFER_GIVEN_UP] = "leadership transfer aborted",
    [SOMETIMES_CHANGE_REFUSED] = "membership change refused",
    [SOMETIMES_DAMAGED] = "durable entries corrupted",
    [SOMETIMES_SNAPSHOT_LOST] = "snapshot corrupted",
    [SOMETIMES_RECOVERED] = "recovered from corruption",
    [SOMETIMES_RUINED] = "term and vote corrupted",
    [SOMETIMES_STOPPED] = "node stopped permanently",
    [SOMETIMES_REPLACED] = "stopped node replaced",
    [SOMETIMES_MOMENT_OFFICE] = "fault as a leader is elected",
    [SOMETIMES_CORE_PART] = "liveness with nodes left out",
    [SOMETIMES_OUTSIDE_LINKED] = "liveness with a node on one link",
    [SOMETIMES_OUTSIDE_HUNG] = "liveness with a hung disk",
    [SOMETIMES_STAY] = "liveness with a stable leader",
    [SOMETIMES_HANDOVER] = "liveness with a leadership transfer",
};

const char *sometimes_label(enum sometimes event) {
    assert(event < SOMETIMES_COUNT);
    return labels[event] != NULL ? labels[event] : names[event];
}
