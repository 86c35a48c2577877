/* miss.h - decides whether a read of a store that has missed a write was stale, or that write is lost.
 *
 * The reply itself cannot show that. So the violation ends the run as VARIANT_ANOMALY_UNDECIDED, and the
 * final reads (sim/key_value/final_reads/final_reads.h) then select its variant:
 *
 *     miss_observe() --> miss_begin_reads() --> further steps --> miss_end_reads()
 *
 * If stale reads are ignored, a miss ends no run. The final reads then follow only a miss after the
 * final put, or the last one of a scenario, and only a lost write is reported. */
#ifndef MISS_H
#define MISS_H

#include "cluster/world/cluster.h"
#include "key_value/history/kv_operation.h"

struct checks;
struct kv_verdict;

/* The gets of the key that have followed a miss. */
struct final_gets {
    kv_id first; /* No earlier operation belongs to them. */
    /* A successful one that was sent after its node had shown a write from after the faults; 0: none. */
    kv_id current[NODE_MAX + 1];
};

/* REQUIRES: the verdict has VARIANT_ANOMALY_UNDECIDED. */
void miss_observe(struct checks *k, const struct kv_verdict *verdict);
bool miss_ignores_stale_reads(const struct checks *k);
/* A scenario has ended without a violation. This reports the last miss that was ignored, if any. */
void miss_report_ignored(struct checks *k);

/* Returns the key that the final reads must get, or 0 if the run's violation needs none. Otherwise the
 * checks have no violation until miss_end_reads(), unless a node fails in another way. */
uint32_t miss_begin_reads(struct checks *k);
/* Restores the violation with its variant, unless it is ignored. */
void miss_end_reads(struct checks *k, const struct final_gets *gets);

#endif
