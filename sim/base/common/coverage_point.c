/* coverage_point.c - the names of the coverage points. */
#include "coverage_point.h"

#include <assert.h>
#include <stddef.h>

#define COVERAGE_POINT_NAME(point, name, needs) (name),
static const char *const point_names[COVERAGE_POINT_COUNT] = {
    COVERAGE_POINT_ROWS(COVERAGE_POINT_NAME)};

const char *coverage_point_name(enum coverage_point event) {
    assert(event < COVERAGE_POINT_COUNT);
    return point_names[event];
}

static const char *const labels[COVERAGE_POINT_COUNT] = {
    [COVERAGE_UNHEARD] = "command to a down or paused node",
    [COVERAGE_SYNC_PART] = "partial fsync",
    [COVERAGE_PREVOTE] = "pre-vote started",
    [COVERAGE_TRANSFER] = "leadership transfer started",
    [COVERAGE_TRANSFER_DONE] = "leadership transfer completed",
    [COVERAGE_TRANSFER_GIVEN_UP] = "leadership transfer aborted",
    [COVERAGE_CHANGE_REFUSED] = "membership change refused",
    [COVERAGE_CORRUPTED] = "durable entries corrupted",
    [COVERAGE_SNAPSHOT_LOST] = "snapshot corrupted",
    [COVERAGE_RECOVERED] = "recovered from corruption",
    [COVERAGE_UNRECOVERABLE] = "term and vote corrupted",
    [COVERAGE_STOPPED] = "node stopped permanently",
    [COVERAGE_REPLACED] = "stopped node replaced",
    [COVERAGE_MOMENT_OFFICE] = "fault as a leader is elected",
    [COVERAGE_PARTIAL_LIVE_QUORUM] = "liveness with nodes left out",
    [COVERAGE_OUTSIDE_LINKED] = "liveness with a node on one link",
    [COVERAGE_OUTSIDE_HUNG] = "liveness with a hung disk",
    [COVERAGE_STAY] = "liveness with a stable leader",
    [COVERAGE_FINAL_TRANSFER] = "liveness with a leadership transfer",
};

const char *coverage_point_label(enum coverage_point event) {
    assert(event < COVERAGE_POINT_COUNT);
    return labels[event] != nullptr ? labels[event] : point_names[event];
}

#define COVERAGE_POINT_NEEDS(point, name, needs) (needs),

unsigned coverage_point_needs(enum coverage_point event) {
    static const unsigned needs[COVERAGE_POINT_COUNT] = {COVERAGE_POINT_ROWS(COVERAGE_POINT_NEEDS)};
    assert(event < COVERAGE_POINT_COUNT);
    return needs[event];
}
