/* rare_features.c - reads all counters after each run. */
#include "rare_features.h"

#include <stdlib.h>

#include "base/os/exit_code.h"

/* The counts of the coverage points are read as bytes too. Their higher bytes show only that a run was
 * long, so they begin as common features. */
static void ignore_higher_bytes(struct features *f) {
    static const uint64_t one = 1;
    const uint8_t *is_lowest = (const uint8_t *)&one;
    for (size_t i = 0; i < f->regions[0].count; i++)
        if (!is_lowest[i % sizeof one]) f->runs[i] = UINT64_MAX / 2;
}

void features_begin(struct features *f, const struct cluster *c, struct counters more) {
    *f = (struct features){.regions = {{(const uint8_t *)c->counts, sizeof c->counts}, more}};
    f->region_count = 2 + counters_list(f->regions + 2, FEATURES_REGIONS_MAX - 2);
    size_t count = sizeof c->counts;
    for (size_t i = 1; i < f->region_count; i++) count += f->regions[i].count;
    f->runs = exit_if_null(calloc(count, sizeof f->runs[0]));
    ignore_higher_bytes(f);
}

void features_free(struct features *f) { free(f->runs); }

/* The thousands of common edges would outweigh the rare features, and so would a single lucky one without
 * an upper limit. */
static double rarity_of(uint64_t runs, uint64_t run_count) {
    static const double common = 0.25, rarest = 0.005;
    const double frequency = (double)runs / (double)run_count;
    return frequency < common ? 1 / (frequency + rarest) : 0;
}

struct novelty features_end_run(struct features *f) {
    struct novelty novelty = {0};
    uint64_t *runs = f->runs;
    f->run_count++;
    for (const struct counters *r = f->regions; r < f->regions + f->region_count; r++) {
        for (size_t i = 0; i < r->count; i++) {
            if (r->bytes[i] == 0) continue;
            novelty.has_new |= runs[i]++ == 0;
            novelty.rarity += rarity_of(runs[i], f->run_count);
        }
        runs += r->count;
    }
    return novelty;
}
