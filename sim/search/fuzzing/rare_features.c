/* rare_features.c - compares the counters with a mask of the rare features. */
#include "rare_features.h"

#include <stdlib.h>

#include "search/campaign/exit_code.h"

/* The counts of the coverage points are read as bytes too. Their higher bytes show only that a run was
 * long, so they begin as common features. */
static void ignore_higher_bytes(struct features *f) {
    static const uint64_t one = 1;
    const uint8_t *is_lowest = (const uint8_t *)&one;
    for (size_t i = 0; i < f->regions[0].count; i++)
        if (!is_lowest[i % sizeof one]) f->runs[i] = UINT64_MAX / 2;
}

void features_begin(struct features *f, const struct cluster *c) {
    *f = (struct features){.regions = {{(const uint8_t *)c->counts, sizeof c->counts}}};
    f->region_count = 1 + counters_list(f->regions + 1, FEATURES_REGIONS_MAX - 1);
    for (size_t i = 0; i < f->region_count; i++) f->count += f->regions[i].count;
    f->runs = exit_if_null(calloc(f->count, sizeof f->runs[0]));
    f->awaited = exit_if_null(calloc(f->count, sizeof f->awaited[0]));
    f->arrivals = exit_if_null(calloc(f->count, sizeof f->arrivals[0]));
    f->reached = exit_if_null(calloc(f->count, sizeof f->reached[0]));
    ignore_higher_bytes(f);
}

void features_free(struct features *f) {
    free(f->runs), free(f->awaited), free(f->arrivals), free(f->reached);
}

void features_begin_run(struct features *f) {
    for (size_t i = 0; i < f->count; i++) f->awaited[i] = features_is_rare(f, i) ? UINT8_MAX : 0;
    f->arrival_count = f->reached_count = 0;
}

/* The compiler turns this loop into vector instructions. */
static bool has_arrival(const struct counters *region, const uint8_t *awaited) {
    uint8_t any = 0;
    for (size_t i = 0; i < region->count; i++) any |= region->bytes[i] & awaited[i];
    return any != 0;
}

/* An event such as a fault takes no step, so only the next step surely follows it. */
void features_poll(struct features *f, const struct cluster *c) {
    size_t first = 0;
    for (const struct counters *r = f->regions; r < f->regions + f->region_count;
         first += r++->count) {
        if (!has_arrival(r, f->awaited + first)) continue;
        for (size_t i = 0; i < r->count; i++) {
            if ((r->bytes[i] & f->awaited[first + i]) == 0) continue;
            f->awaited[first + i] = 0;
            f->arrivals[f->arrival_count++] =
                (struct arrival){(uint32_t)(first + i), (uint32_t)c->steps + 1,
                                 (uint32_t)(c->steps - c->idle_steps) + 1};
        }
    }
}

bool features_end_run(struct features *f, bool is_counted) {
    bool has_new = false;
    size_t first = 0;
    for (const struct counters *r = f->regions; r < f->regions + f->region_count;
         first += r++->count) {
        for (size_t i = 0; i < r->count; i++) {
            if (r->bytes[i] == 0) continue;
            if (features_is_rare(f, first + i))
                f->reached[f->reached_count++] = (uint32_t)(first + i);
            if (is_counted) has_new |= f->runs[first + i]++ == 0;
        }
    }
    f->run_count += is_counted;
    return has_new;
}
