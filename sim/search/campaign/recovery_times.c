/* recovery_times.c - a histogram of recovery times, its comparison with another, and its JSON. */
#include "recovery_times.h"

#include <stdlib.h>

#include "base/common/json_reader.h"

/* ---- the histogram ---- */

enum { DOUBLING_BUCKETS = 8 };

static uint64_t least_of(uint32_t bucket) {
    if (bucket < DOUBLING_BUCKETS) return bucket;
    return (uint64_t)(DOUBLING_BUCKETS + bucket % DOUBLING_BUCKETS)
           << (bucket / DOUBLING_BUCKETS - 1);
}

static uint32_t bucket_of(uint64_t time) {
    uint32_t bucket = 0;
    while (bucket + 1 < RECOVERY_BUCKETS && least_of(bucket + 1) <= time) bucket++;
    return bucket;
}

static void note_worst(struct recovery_times *r, uint64_t time, uint64_t seed) {
    if (r->runs > 0 && (time < r->worst || (time == r->worst && seed > r->worst_seed))) return;
    r->worst = time;
    r->worst_seed = seed;
}

void recovery_times_add(struct recovery_times *r, uint64_t seed, const struct run_result *result) {
    if (result->timeout_us == 0) return;
    const uint64_t time = result->recovery_us * RECOVERY_UNITS / result->timeout_us;
    note_worst(r, time, seed);
    r->runs++;
    r->timeouts_us += result->timeout_us;
    r->buckets[bucket_of(time)]++;
}

void recovery_times_merge(struct recovery_times *sum, const struct recovery_times *r) {
    if (r->runs == 0) return;
    note_worst(sum, r->worst, r->worst_seed);
    sum->runs += r->runs;
    sum->timeouts_us += r->timeouts_us;
    for (uint32_t i = 0; i < RECOVERY_BUCKETS; i++) sum->buckets[i] += r->buckets[i];
}

double recovery_times_of_slowest(const struct recovery_times *r, uint32_t percent) {
    uint32_t bucket = RECOVERY_BUCKETS - 1;
    for (uint64_t slower = 0; bucket > 0; bucket--) {
        slower += r->buckets[bucket];
        if (slower > 0 && 100 * slower >= percent * r->runs) break;
    }
    return recovery_timeouts(least_of(bucket));
}

/* ---- two builds ---- */

/* The worst run is a matter of chance, so a quantile is compared only if a dozen runs lie beyond
 * it. The builds may also differ in their election timeouts. With a shorter one, the same time is
 * more timeouts; with a longer one, the same number of timeouts is more time. A slowdown must
 * therefore show both in timeouts and in absolute time. */
uint32_t recovery_times_find_slowdown(const struct recovery_times *r,
                                      const struct recovery_times *base) {
    enum { SLOW_RUNS_MIN = 12 };
    const double factor = 3, timeouts_min = 2;
    static const uint32_t percents[] = {50, 10, 1};
    if (r->timeouts_us == 0 || base->timeouts_us == 0) return 0;
    const double unit = (double)r->timeouts_us / (double)r->runs;
    const double base_unit = (double)base->timeouts_us / (double)base->runs;
    for (size_t i = 0; i < sizeof percents / sizeof percents[0]; i++) {
        if (percents[i] * r->runs < (uint64_t)100 * SLOW_RUNS_MIN) break;
        const double before = recovery_times_of_slowest(base, percents[i]);
        double time = recovery_times_of_slowest(r, percents[i]);
        if (unit < base_unit) time *= unit / base_unit;
        if (time >= factor * before && time >= before + timeouts_min) return percents[i];
    }
    return 0;
}

/* ---- JSON ---- */

void recovery_times_put(struct json_writer *w, const struct recovery_times *r) {
    if (r->runs == 0) {
        json_put_string(w, "recovery", NULL);
        return;
    }
    json_begin_object(w, "recovery");
    json_put_uint(w, "runs", r->runs);
    json_put_double(w, "median", recovery_times_of_slowest(r, 50), 2);
    json_put_double(w, "worst", recovery_timeouts(r->worst), 2);
    json_put_uint(w, "worst_seed", r->worst_seed);
    json_put_uint(w, "timeouts_us", r->timeouts_us);
    json_begin_array(w, "distribution");
    for (uint32_t i = 0; i < RECOVERY_BUCKETS; i++) {
        if (r->buckets[i] == 0) continue;
        json_begin_array(w, NULL);
        json_put_double(w, NULL, recovery_timeouts(least_of(i)), 2);
        json_put_uint(w, NULL, r->buckets[i]);
        json_close(w);
    }
    json_close(w);
    json_close(w);
}

static bool read_time(const char *value, uint64_t *out) {
    const double time = value != NULL && *value >= '0' && *value <= '9' ? strtod(value, NULL) : -1;
    if (time < 0 || time > UINT32_MAX) return false;
    *out = (uint64_t)(time * (double)RECOVERY_UNITS + 0.5);
    return true;
}

bool recovery_times_add_json(struct recovery_times *sum, const char *member) {
    struct recovery_times r = {0};
    if (member == NULL || *member == 'n') return true;
    for (const char *pair = json_first_element(json_member(member, "distribution")); pair != NULL;
         pair = json_next_element(pair)) {
        const char *first = json_first_element(pair);
        uint64_t time, runs;
        if (!read_time(first, &time) || !json_number(json_next_element(first), &runs)) return false;
        r.buckets[bucket_of(time)] += runs;
        r.runs += runs;
    }
    const bool is_whole = read_time(json_member(member, "worst"), &r.worst) &&
                          json_number(json_member(member, "worst_seed"), &r.worst_seed) &&
                          json_number(json_member(member, "timeouts_us"), &r.timeouts_us);
    if (is_whole) recovery_times_merge(sum, &r);
    return is_whole;
}
