/* recovery_times.c - a histogram of recovery times, and its JSON. */
#include "recovery_times.h"

#include "base/common/encoding/json_reader.h"

/* ---- the histogram ---- */

uint64_t recovery_bucket_start(uint32_t bucket) {
    if (bucket < RECOVERY_DOUBLING) return bucket;
    return (uint64_t)(RECOVERY_DOUBLING + bucket % RECOVERY_DOUBLING)
           << (bucket / RECOVERY_DOUBLING - 1);
}

static uint32_t bucket_of(uint64_t time) {
    uint32_t bucket = 0;
    while (bucket + 1 < RECOVERY_BUCKETS && recovery_bucket_start(bucket + 1) <= time) bucket++;
    return bucket;
}

static void note_worst(struct recovery_times *r, uint64_t time, uint64_t seed) {
    if (r->runs > 0 && (time < r->worst || (time == r->worst && seed > r->worst_seed))) return;
    r->worst = time;
    r->worst_seed = seed;
}

static void note_wait(struct recovery_times *r, uint64_t time, uint64_t seed) {
    if (time < r->longest_wait || (time == r->longest_wait && seed > r->longest_wait_seed)) return;
    r->longest_wait = time;
    r->longest_wait_seed = seed;
}

void recovery_times_add(struct recovery_times *r, uint64_t seed, const struct run_result *result) {
    if (result->timeout_us == 0) return;
    const uint64_t time = result->recovery_us * RECOVERY_UNITS / result->timeout_us;
    note_worst(r, time, seed);
    note_wait(r, result->longest_wait_us * RECOVERY_UNITS / result->timeout_us, seed);
    r->runs++;
    r->timeouts_us += result->timeout_us;
    r->buckets[bucket_of(time)]++;
}

void recovery_times_merge(struct recovery_times *sum, const struct recovery_times *r) {
    if (r->runs == 0) return;
    note_worst(sum, r->worst, r->worst_seed);
    note_wait(sum, r->longest_wait, r->longest_wait_seed);
    sum->runs += r->runs;
    sum->timeouts_us += r->timeouts_us;
    for (uint32_t i = 0; i < RECOVERY_BUCKETS; i++) sum->buckets[i] += r->buckets[i];
}

double recovery_times_median(const struct recovery_times *r) {
    uint32_t bucket = RECOVERY_BUCKETS - 1;
    for (uint64_t slower = 0; bucket > 0; bucket--) {
        slower += r->buckets[bucket];
        if (slower > 0 && 2 * slower >= r->runs) break;
    }
    return recovery_timeouts(recovery_bucket_start(bucket));
}

/* ---- JSON ---- */

void recovery_times_put(struct json_writer *w, const struct recovery_times *r) {
    if (r->runs == 0) {
        json_put_string(w, "recovery", nullptr);
        return;
    }
    json_begin_object(w, "recovery");
    json_put_uint(w, "runs", r->runs);
    json_put_double(w, "median", recovery_times_median(r), 2);
    json_put_double(w, "worst", recovery_timeouts(r->worst), 2);
    json_put_uint(w, "worst_seed", r->worst_seed);
    json_put_uint(w, "timeouts_us", r->timeouts_us);
    if (r->longest_wait != 0) {
        json_put_double(w, "longest_wait", recovery_timeouts(r->longest_wait), 2);
        json_put_uint(w, "longest_wait_seed", r->longest_wait_seed);
    }
    json_begin_array(w, "distribution");
    for (uint32_t i = 0; i < RECOVERY_BUCKETS; i++) {
        if (r->buckets[i] == 0) continue;
        json_begin_array(w, nullptr);
        json_put_double(w, nullptr, recovery_timeouts(recovery_bucket_start(i)), 2);
        json_put_uint(w, nullptr, r->buckets[i]);
        json_close(w);
    }
    json_close(w);
    json_close(w);
}

static bool read_time(struct json_object *value, uint64_t *out) {
    double time;
    if (!json_decimal(value, &time) || time > UINT32_MAX) return false;
    *out = (uint64_t)(time * (double)RECOVERY_UNITS + 0.5);
    return true;
}

bool recovery_times_add_json(struct recovery_times *sum, struct json_object *member) {
    struct recovery_times r = {0};
    if (member == nullptr) return true;
    struct json_object *distribution = json_member(member, "distribution");
    for (size_t i = 0; i < json_length(distribution); i++) {
        struct json_object *pair = json_element(distribution, i);
        uint64_t time, runs;
        if (!read_time(json_element(pair, 0), &time) || !json_number(json_element(pair, 1), &runs))
            return false;
        r.buckets[bucket_of(time)] += runs;
        r.runs += runs;
    }
    struct json_object *wait = json_member(member, "longest_wait");
    if (wait != nullptr &&
        !(read_time(wait, &r.longest_wait) &&
          json_number(json_member(member, "longest_wait_seed"), &r.longest_wait_seed)))
        return false;
    const bool is_whole = read_time(json_member(member, "worst"), &r.worst) &&
                          json_number(json_member(member, "worst_seed"), &r.worst_seed) &&
                          json_number(json_member(member, "timeouts_us"), &r.timeouts_us);
    if (is_whole) recovery_times_merge(sum, &r);
    return is_whole;
}
