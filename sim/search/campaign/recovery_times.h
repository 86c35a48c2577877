/* recovery_times.h - the distribution of the recovery times (outage.h) of many runs. Times are in
 * hundredths of an election timeout. Two distributions can be merged, in any order. */
#ifndef RECOVERY_TIMES_H
#define RECOVERY_TIMES_H

#include "base/common/json_writer.h"
#include "run/seed/run.h"

struct json_object;

/* Each doubling of the time has eight buckets, so the median is at most an eighth too low. */
constexpr int RECOVERY_DOUBLING = 8;
constexpr int RECOVERY_BUCKETS = 160;
constexpr int RECOVERY_UNITS = 100;

static inline double recovery_timeouts(uint64_t units) {
    return (double)units / (double)RECOVERY_UNITS;
}

struct recovery_times {
    uint64_t runs;
    uint64_t timeouts_us; /* The sum of their election timeouts. */
    uint64_t worst, worst_seed;
    /* The longest wait of a request to a store (request_waits.h); 0: no request has waited. */
    uint64_t longest_wait, longest_wait_seed;
    uint64_t buckets[RECOVERY_BUCKETS];
};

/* Returns the shortest time that the bucket counts. */
uint64_t recovery_bucket_start(uint32_t bucket);

void recovery_times_add(struct recovery_times *r, uint64_t seed, const struct run_result *result);
void recovery_times_merge(struct recovery_times *sum, const struct recovery_times *r);

/* Returns it in election timeouts. */
double recovery_times_median(const struct recovery_times *r);

/* Writes the member "recovery". */
void recovery_times_put(struct json_writer *w, const struct recovery_times *r);
/* Adds what such a member holds; it may be nullptr. Returns false if it is malformed. */
[[nodiscard]] bool recovery_times_add_json(struct recovery_times *sum, struct json_object *member);

#endif
