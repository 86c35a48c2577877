/* shrink_timed.c - the variants of a timed scenario, and the passes that shrink it. */
#include "shrink_timed.h"

#include <string.h>

#include "annotate.h"
#include "base/common/stall_place.h"
#include "drop.h"
#include "shrink.h"
#include "simplify.h"

static const struct cluster_config *config_of(const struct shrinker *k) {
    return &k->simulator->cluster->config;
}

static bool is_request(const struct statement *s) {
    return s->form == FORM_PROPOSE || s->form == FORM_READ || s->form == FORM_READ_AGAIN;
}

static bool is_crash(const struct statement *s) {
    return s->form == FORM_CRASH || s->form == FORM_CRASH_BEFORE || s->form == FORM_STOP ||
           s->form == FORM_SYNC_FAIL;
}

/* The last statement is the time in which the failure shows. */
static bool is_removable(const struct statement *s) {
    return grammar_table[s->form].kind == KIND_ACTION && s->form != FORM_RUN &&
           s->form != FORM_LIVENESS;
}

static uint32_t place_of(const struct shrinker *k, const struct statement *stall) {
    return stall_place_hash(scenario_text(&k->scenario, stall->name));
}

/* ---- variants ---- */

/* A crash must often fall between two ticks or syncs, so each moves by up to a heartbeat interval, and
 * takes the statements up to the next one with it. */
static void vary(struct shrinker *k, size_t count, uint64_t variant) {
    enum { HALVINGS = 6, SEEDS = 1000 };
    uint64_t random = variant << 32 | count, last_us = 0;
    int64_t shift_us = 0;
    for (struct statement *s = k->candidate; variant != 0 && s < k->candidate + count; s++) {
        if (s->form == FORM_SEED) s->count = 1 + random_below(&random, SEEDS);
        if (s->clause != CLAUSE_AT) continue;
        if (is_crash(s)) {
            const int64_t most_us = config_of(k)->heartbeat_us >> random_below(&random, HALVINGS);
            shift_us = random_below(&random, 2 * (uint64_t)most_us + 1) - most_us;
        }
        const int64_t at_us = (int64_t)s->clause_us + shift_us;
        last_us = s->clause_us = at_us > (int64_t)last_us ? (uint64_t)at_us : last_us;
    }
}

/* Faults that a run has by chance can keep another run from its failure. So each later variant lacks some
 * kinds of them, and the stalls at some places. */
static size_t edit_at_random(struct shrinker *k, const void *context, size_t variant) {
    (void)context;
    shrink_copy(k);
    for (struct statement *s = k->candidate; s < k->candidate + k->scenario.statement_count; s++) {
        bool is_recovery =
            s->form == FORM_RESTART || s->form == FORM_HEAL || s->form == FORM_END_FAULTS;
        if (variant == 0 || !is_removable(s) || is_request(s) || is_crash(s) || is_recovery)
            continue;
        uint64_t random =
            (uint64_t)variant << 32 | (s->form == FORM_STALL ? place_of(k, s) : s->form);
        if (random_below(&random, 2) == 0) s->form = FORM_REMOVED;
    }
    const size_t count = shrink_close_gaps(k, k->scenario.statement_count);
    vary(k, count, variant);
    return count;
}

bool shrink_timed_reproduce(struct shrinker *k) {
    enum { VARIANTS_MAX = 400 };
    return shrink_search(k, edit_at_random, NULL, 0, VARIANTS_MAX) < VARIANTS_MAX;
}

/* ---- removals ---- */

/* It removes the statements whose keys are from `first` to before `end`. */
struct key_span {
    enum key { BY_REQUEST, BY_FORM, BY_PLACE, BY_POSITION } key;
    size_t first, end;
};

enum { PLACE_KEYS = 1024 };

static size_t key_of(const struct shrinker *k, enum key key, size_t position) {
    const struct statement *s = &k->scenario.statements[position];
    if (!is_removable(s)) return SIZE_MAX;
    if (key == BY_REQUEST) return is_request(s) ? position : SIZE_MAX;
    if (key == BY_PLACE) return s->form == FORM_STALL ? place_of(k, s) % PLACE_KEYS : SIZE_MAX;
    return key == BY_FORM ? s->form : position;
}

static size_t edit_removal(struct shrinker *k, const void *context, size_t variant) {
    const struct key_span *r = context;
    size_t count = 0;
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        const size_t key = key_of(k, r->key, i);
        if (key < r->first || key >= r->end) k->candidate[count++] = k->scenario.statements[i];
    }
    vary(k, count, variant);
    return count < k->scenario.statement_count ? count : 0;
}

/* Tries the spans of keys of that size from back to front, so that the positions before them stay valid. */
static void remove_spans(struct shrinker *k, enum key key, size_t end, size_t size,
                         size_t variants) {
    for (struct key_span r = {key, end, end}; r.first > 0 && !shrink_is_over(k);) {
        r.end = r.first;
        r.first -= size < r.first ? size : r.first;
        shrink_search(k, edit_removal, &r, 0, variants);
    }
}

/* ---- times ---- */

struct gap {
    size_t position; /* Of the first statement that happens sooner. */
    uint64_t saved_us;
};

static size_t edit_gap(struct shrinker *k, const void *context, size_t variant) {
    const struct gap *gap = context;
    const size_t count = k->scenario.statement_count;
    shrink_copy(k);
    for (struct statement *s = k->candidate + gap->position; s < k->candidate + count; s++)
        if (s->clause == CLAUSE_AT) s->clause_us -= gap->saved_us;
    vary(k, count, variant);
    return count;
}

/* Idle time costs as many steps as any other. Whole election timeouts keep the phase of most periodic timers. */
static void close_gaps(struct shrinker *k, size_t variants) {
    const uint64_t unit_us = config_of(k)->election_us_min;
    for (size_t i = 1; i < k->scenario.statement_count; i++) {
        const struct statement *s = &k->scenario.statements[i];
        if (s->clause != CLAUSE_AT || s[-1].clause != CLAUSE_AT) continue;
        for (uint64_t units = (s->clause_us - s[-1].clause_us) / unit_us; units > 0; units /= 2)
            if (shrink_search(k, edit_gap, &(struct gap){i, units * unit_us}, 0, variants) <
                variants)
                break;
    }
}

static void round_times(struct shrinker *k) {
    enum { COARSE_US = 100 * 1000, FINE_US = 1000 };
    for (uint64_t unit_us = COARSE_US; unit_us >= FINE_US; unit_us /= 10) {
        shrink_copy(k);
        for (struct statement *s = k->candidate; s < k->candidate + k->scenario.statement_count;
             s++)
            if (s->clause == CLAUSE_AT) s->clause_us -= s->clause_us % unit_us;
        if (shrink_try_copy(k)) return;
    }
}

/* ---- places ---- */

/* A place without its line survives edits of the file. */
static void omit_lines(struct shrinker *k) {
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        if (k->scenario.statements[i].form != FORM_STALL) continue;
        const char *place = scenario_text(&k->scenario, k->scenario.statements[i].name);
        const char *open = strstr(place, " ("), *close = strchr(place, ')');
        if (open == NULL || close == NULL) continue;
        char shorter[STALL_PLACE_SIZE];
        struct text t = text_begin(shorter, sizeof shorter);
        text_add(&t, "%.*s%s", (int)(open - place), place, close + 1);
        shrink_copy(k);
        k->candidate[i].name = scenario_add_text(&k->scenario, shorter, t.length);
        shrink_try_copy(k);
    }
}

/* ---- the order of the passes ---- */

static void remove_coarsely(struct shrinker *k, size_t variants) {
    enum { LOAD_PARTS = 4, PLACE_PARTS_MAX = 32 };
    const size_t *count = &k->scenario.statement_count;
    remove_spans(k, BY_REQUEST, *count, *count / LOAD_PARTS + 1, variants);
    remove_spans(k, BY_FORM, FORM_COUNT, 1, variants);
    for (size_t parts = 2; parts <= PLACE_PARTS_MAX; parts *= 2)
        remove_spans(k, BY_PLACE, PLACE_KEYS, PLACE_KEYS / parts, variants);
}

static void remove_finely(struct shrinker *k, size_t variants) {
    for (size_t size = shrink_length(&k->scenario); size > 1;) {
        size = (size + 1) / 2;
        remove_spans(k, BY_POSITION, k->scenario.statement_count, size, variants);
    }
    close_gaps(k, variants);
}

/* Variants make each rejection more costly, so their number grows only while a scenario stays long. */
void shrink_timed_run(struct shrinker *k) {
    enum { VARIANTS_MAX = 8, SHORT_STATEMENTS = 12 };
    for (size_t variants = 1; variants <= VARIANTS_MAX && !shrink_is_over(k);) {
        const size_t before = k->scenario.statement_count;
        drop_settings(k);
        simplify_nodes(k);
        remove_coarsely(k, 2 * variants);
        remove_finely(k, variants);
        if (k->scenario.statement_count < before) continue;
        if (shrink_length(&k->scenario) <= SHORT_STATEMENTS) break;
        variants *= 2;
    }
    simplify_arguments(k);
    k->trials.is_ending = true;
    if (!shrink_is_long(k)) omit_lines(k);
    round_times(k);
    annotate_names(k);
    k->trials.is_ending = false;
}
