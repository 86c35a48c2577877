/* phase.h - the phases of a run before its liveness phase. The table in phase.c has their order.
 *
 * If a phase stalls, the later ones are skipped, and every further choice has its default answer, because a
 * fault or a smaller live quorum could end that stall. Only the liveness phase gives a verdict. */
#ifndef PHASE_H
#define PHASE_H

#include "cluster/world/cluster.h"
#include "error_series.h"

enum phase_id {
    PHASE_SETUP,
    PHASE_ERROR_SERIES,
    PHASE_WARM_UP,
    PHASE_FAULTS,
    PHASE_EPISODE,
    PHASE_LATE_WARM_UP,
    PHASE_MAINTENANCE,
    PHASE_RESTART,
    PHASE_SHUTDOWN,
    PHASE_COUNT
};

/* The fault phase also ends after this many events for each step that it was to have: otherwise
 * faults that keep all nodes from taking steps could continue forever. 100,000 seeds of 1 to 9 nodes
 * need up to 35. */
constexpr int RUN_FAULT_EVENTS = 100;

/* A run begins with all fields 0. */
struct phase {
    enum phase_id id;
    bool has_begun;
    const struct step_record *(*first_event)(
        struct cluster *); /* Of this phase; nullptr: it has none of its own. */
    /* Those of the cluster when the phase began, or when it last made progress. */
    uint64_t steps, events, clock_us;
    struct {
        bool is_late, has_absence;
        uint64_t applied, end; /* The highest applied index, and the one that ends the warm-up. */
        uint64_t events;       /* The cluster's count of events when the warm-up began. */
    } warm_up;
    struct error_series error_series;
};

/* Handles the next event, in this phase or a later one. Returns nullptr once all phases are over. */
const struct step_record *phase_step(struct phase *p, struct cluster *c);

#endif
