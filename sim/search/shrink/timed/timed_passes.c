/* timed_passes.c - the passes that shrink a timed scenario, and their order. */
#include "timed_passes.h"

#include <string.h>

#include "base/common/stall_place.h"
#include "search/shrink/explain/annotate.h"
#include "search/shrink/passes/drop.h"
#include "search/shrink/passes/pass_order.h"
#include "search/shrink/passes/simplify.h"
#include "timed_variant.h"

static const struct cluster_config *config_of(const struct shrinker *k) {
    return &k->simulator->cluster->config;
}

/* The last statement is the time in which the failure shows. A workload that began sooner would use the numbers of
 * the recorded requests. */
static bool is_removable(const struct shrinker *k, const struct statement *s) {
    if (s->form == FORM_FINALLY_WORKLOAD)
        return setup_read(&k->scenario, 1).settings.config.client_us == 0;
    return grammar_table[s->form].kind == KIND_ACTION && s->form != FORM_RUN &&
           s->form != FORM_LIVENESS;
}

static uint32_t timed_place_of(const struct shrinker *k, const struct statement *stall) {
    return stall_place_hash(
        scenario_text(&k->scenario, stall->name != 0 ? stall->name : stall->value));
}

/* ---- the beginning ---- */

/* The statements after the first election and the setup phase, and before the recovery or the liveness phase. */
struct fault_phase {
    size_t first, end;
};

static struct fault_phase find_fault_phase(const struct shrinker *k) {
    const struct statement *all = k->scenario.statements;
    struct fault_phase f = {0, k->scenario.statement_count - 1};
    for (size_t i = 0; i < k->scenario.statement_count; i++)
        if (all[i].form == FORM_END_FAULTS && all[k->scenario.statement_count - 1].form == FORM_RUN)
            f.end = i;
    while (f.end > 0 && all[f.end].clause != CLAUSE_AT) f.end--;
    while (f.first < f.end && (all[f.first].clause != CLAUSE_AT || k->played[f.first].leader == 0 ||
                               k->played[f.first].is_in_setup))
        f.first++;
    return f;
}

/* True if the statement still has its effect at `end`. */
static bool lasts(const struct statement *s, const struct statement *end) {
    if (timed_has_end(s)) return s->time_us > end->clause_us;
    switch (statement_effect(s)) {
    case EFFECT_MEMBERS:
    case EFFECT_LASTING: return true;
    case EFFECT_LINKS:
    case EFFECT_DOWN:
    case EFFECT_DISK: return !statement_is_undone(s, end);
    default: return shrink_is_frame(s);
    }
}

/* Removes the span and its time from the copy. Whole heartbeat intervals keep the phase of most periodic timers. */
static void skip_span(struct shrinker *k, size_t first, size_t end) {
    const struct statement *all = k->scenario.statements;
    if (all[first].clause != CLAUSE_AT || all[end].clause != CLAUSE_AT) return;
    const uint64_t span_us = all[end].clause_us - all[first].clause_us;
    for (size_t i = first; i < end; i++)
        if (!lasts(&all[i], &all[end])) k->candidate[i].form = FORM_REMOVED;
    timed_skip(k, first, span_us - span_us % config_of(k)->heartbeat_us, all[end].clause_us);
}

constexpr int TAIL_HALVINGS = 4;

/* The shortest tail comes first. The first leader takes the part of the one that leads at its start. */
static size_t edit_tail(struct shrinker *k, const void *context, size_t index) {
    const struct fault_phase *f = context;
    const size_t cut = f->end - ((f->end - f->first) >> (TAIL_HALVINGS - index % TAIL_HALVINGS));
    if (cut == f->first) return 0;
    shrink_copy(k);
    timed_loosen(k, f->first);
    skip_span(k, f->first, cut);
    timed_swap_nodes(k->candidate + f->first, shrink_copy_end(k), k->played[f->first].leader,
                     k->played[cut].leader);
    return timed_vary(k, f->first, index / TAIL_HALVINGS);
}

/* The cause of most failures is recent, and a shorter run makes all later candidates cheaper. */
void timed_remove_beginning(struct shrinker *k, size_t variants) {
    const struct fault_phase f = find_fault_phase(k);
    shrink_search(k, edit_tail, &f, 0, variants * TAIL_HALVINGS);
}

/* ---- the first variant that fails ---- */

/* Most statements of a conversion only repeat the timing of the run. They also make each change of that timing grow. */
bool timed_is_noise(const struct shrinker *k, const struct statement *s) {
    const uint64_t long_us = config_of(k)->election_us_min / 2;
    if (timed_has_end(s)) return s->time_us < s->clause_us + long_us;
    if (s->form == FORM_STALL) return s->time_us < long_us;
    return s->form == FORM_SHUFFLE || statement_effect(s) == EFFECT_EVENT ||
           statement_has(s, TRAIT_PLANNED_FAULT);
}

/* Noise can keep a run from its failure. So the variants lack most kinds of it, and the stalls at most places. */
static void thin_out(struct shrinker *k, size_t variant) {
    constexpr int KEPT_ONE_IN = 3;
    for (struct statement *s = k->candidate; s < k->candidate + k->scenario.statement_count; s++) {
        if (!timed_is_noise(k, s)) continue;
        uint64_t random =
            (uint64_t)variant << 32 | (s->form == FORM_STALL ? timed_place_of(k, s) : s->form);
        if (random_below(&random, KEPT_ONE_IN) != 0) s->form = FORM_REMOVED;
    }
}

/* The later the faults, the likelier they meet another leader than in the recording. So most variants begin later,
 * with any node in the part of the first leader. */
static size_t edit_at_random(struct shrinker *k, const void *context, size_t variant) {
    constexpr int WHOLE_ONE_IN = 3;
    const struct fault_phase *f = context;
    uint64_t random = variant;
    shrink_copy(k);
    if (variant != 0) timed_loosen(k, 0);
    if (variant % WHOLE_ONE_IN != 0 && f->first < f->end) {
        skip_span(k, f->first, f->first + random_below(&random, f->end - f->first));
        timed_swap_nodes(
            k->candidate + f->first, shrink_copy_end(k), k->played[f->first].leader,
            (node_id)(1 + random_below(&random, scenario_find(&k->scenario, FORM_CLUSTER)->size)));
    }
    if (variant % 2 == 1) thin_out(k, variant);
    return timed_vary(k, 0, variant);
}

bool shrink_timed_reproduce(struct shrinker *k, size_t first, size_t end) {
    const struct fault_phase f = find_fault_phase(k);
    return shrink_search(k, edit_at_random, &f, first, end) < end;
}

static bool is_noisy(const struct shrinker *k) {
    constexpr int NOISE_MAX = 100;
    size_t count = 0;
    for (size_t i = 0; i < k->scenario.statement_count; i++)
        count += timed_is_noise(k, &k->scenario.statements[i]);
    return count > NOISE_MAX;
}

static size_t edit_thinly(struct shrinker *k, const void *context, size_t index) {
    return edit_at_random(k, context, 2 * index + 1);
}

/* A failure that needs the exact times of a long run hardly shrinks. A variant that also fails seldom needs them. */
static void leave_exact_run(struct shrinker *k, size_t variants) {
    constexpr int TRIES = 12;
    while (is_noisy(k)) {
        const struct fault_phase f = find_fault_phase(k);
        const size_t before = k->scenario.statement_count;
        shrink_search(k, edit_thinly, &f, before, before + TRIES * variants);
        if (k->scenario.statement_count == before) return;
    }
}

/* ---- removals ---- */

/* It removes some of the statements from `first` to before `end`. */
struct omission {
    enum selection { OF_NOISE, OF_FORM, OF_PLACES, OF_KEYS, OF_ALL } selection;
    size_t first, end;
    size_t key, key_count; /* The form; or the remainder of a key, or of the hash of a place. */
};

static bool is_selected(const struct shrinker *k, const struct omission *r, size_t position) {
    const struct statement *s = &k->scenario.statements[position];
    if (!is_removable(k, s)) return false;
    if (r->selection == OF_NOISE) return timed_is_noise(k, s);
    if (r->selection == OF_PLACES)
        return s->form == FORM_STALL && timed_place_of(k, s) % r->key_count == r->key;
    if (r->selection == OF_KEYS)
        return statement_has(s, TRAIT_KEY) && s->key % r->key_count == r->key &&
               !k->played[position].is_in_setup;
    if (r->selection == OF_FORM)
        return s->form == r->key &&
               !(statement_has(s, TRAIT_REQUEST) && k->played[position].is_in_setup);
    return true;
}

/* A span may have changed the leader. In every other variant, the earlier leader then takes the part of the later. */
static size_t edit_removal(struct shrinker *k, const void *context, size_t variant) {
    const struct omission *r = context;
    size_t first = r->end;
    shrink_copy(k);
    for (size_t i = r->end; i-- > r->first;) {
        if (!is_selected(k, r, i)) continue;
        k->candidate[i].form = FORM_REMOVED;
        first = i;
    }
    if (first == r->end) return 0;
    if (r->selection == OF_ALL && variant % 2 == 1)
        timed_swap_nodes(k->candidate + r->end, shrink_copy_end(k), k->played[first].leader,
                         k->played[r->end].leader);
    return timed_vary(k, first, variant);
}

static bool try_removal(struct shrinker *k, struct omission r, size_t variants) {
    return shrink_search(k, edit_removal, &r, 0, variants) < variants;
}

static bool remove_everywhere(struct shrinker *k, struct omission r, size_t variants) {
    r.end = find_fault_phase(k).end;
    return try_removal(k, r, variants);
}

/* Goes from `end` to the front, in spans that grow with each success and shrink with each failure. The run before a
 * span stays exactly as it is, and what follows the span is already simple enough to survive another timing. */
static void sweep(struct shrinker *k, enum selection selection, size_t end, size_t variants) {
    constexpr int FIRST_PARTS = 4;
    struct omission r = {.selection = selection, .end = end};
    for (size_t size = end / FIRST_PARTS + 1; !shrink_is_over(k);) {
        size_t count = 0;
        if (r.end >= k->scenario.statement_count) r.end = k->scenario.statement_count - 1;
        for (r.first = r.end; r.first > 0 && count < size;) count += is_selected(k, &r, --r.first);
        if (count == 0) return;
        const bool is_removed = try_removal(k, r, variants);
        if (is_removed || count == 1) r.end = r.first;
        size = is_removed ? 2 * count : (count + 1) / 2;
    }
}

void timed_sweep(struct shrinker *k, size_t variants) {
    const size_t end = shrink_is_long(k) ? find_fault_phase(k).end : 0;
    sweep(k, OF_ALL, end != 0 ? end : k->scenario.statement_count, variants);
}

/* ---- times ---- */

struct gap {
    size_t position; /* Of the first statement that happens sooner. */
    uint64_t saved_us;
};

static size_t edit_timed_gap(struct shrinker *k, const void *context, size_t variant) {
    const struct gap *gap = context;
    shrink_copy(k);
    timed_skip(k, gap->position, gap->saved_us, k->candidate[gap->position].clause_us);
    return timed_vary(k, gap->position, variant);
}

/* Idle time costs as many steps as any other. Whole election timeouts keep the phase of most periodic timers. */
static void close_gaps(struct shrinker *k, size_t variants) {
    const uint64_t unit_us = config_of(k)->election_us_min;
    for (size_t i = 1; i < k->scenario.statement_count; i++) {
        const struct statement *s = &k->scenario.statements[i];
        if (s->clause != CLAUSE_AT ||
            (s[-1].clause != CLAUSE_AT && grammar_table[s[-1].form].kind != KIND_HEAD))
            continue;
        for (uint64_t units = (s->clause_us - s[-1].clause_us) / unit_us; units > 0; units /= 2)
            if (shrink_search(k, edit_timed_gap, &(struct gap){i, units * unit_us}, 0, variants) <
                variants)
                break;
    }
}

/* The candidates have ever finer units, and round the lengths of the faults or leave them. */
static size_t edit_rounding(struct shrinker *k, const void *units_us, size_t index) {
    const uint64_t unit_us = ((const uint64_t *)units_us)[index / 2];
    shrink_copy(k);
    for (struct statement *s = k->candidate; s < k->candidate + k->scenario.statement_count; s++) {
        if (s->clause != CLAUSE_AT) continue;
        timed_move(s, s->clause_us - s->clause_us % unit_us);
        if (index % 2 == 0 && s->time_us > unit_us) s->time_us -= s->time_us % unit_us;
    }
    return k->scenario.statement_count;
}

void timed_round_times(struct shrinker *k) {
    static const uint64_t units_us[] = {100000, 10000, 1000};
    shrink_search(k, edit_rounding, units_us, 0, 2 * (sizeof units_us / sizeof units_us[0]));
}

/* ---- places ---- */

/* A place without its line survives edits of the file. */
void timed_name_places(struct shrinker *k) {
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        if (k->scenario.statements[i].form != FORM_STALL) continue;
        if (k->scenario.statements[i].value != 0) {
            shrink_copy(k);
            timed_name_place(&k->candidate[i]);
            if (!shrink_try_copy(k)) continue;
        }
        const char *place = scenario_text(&k->scenario, k->scenario.statements[i].name);
        const char *open = strstr(place, " ("), *close = strchr(place, ')');
        if (open == nullptr || close == nullptr) continue;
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
    constexpr int PARTS_MAX = 8;
    timed_remove_beginning(k, variants);
    remove_everywhere(k, (struct omission){.selection = OF_NOISE}, 2 * variants);
    leave_exact_run(k, variants);
    for (size_t form = FORM_NONE + 1; form < FORM_COUNT; form++)
        remove_everywhere(k, (struct omission){.selection = OF_FORM, .key = form}, variants);
    for (size_t parts = 2; parts <= PARTS_MAX; parts *= 2)
        for (size_t part = 0; part < parts; part++) {
            remove_everywhere(
                k, (struct omission){.selection = OF_PLACES, .key = part, .key_count = parts}, 1);
            remove_everywhere(
                k, (struct omission){.selection = OF_KEYS, .key = part, .key_count = parts}, 1);
        }
}

/* The requests and the recovery go last, because they let more candidates fail. */
static void remove_finely(struct shrinker *k, size_t variants) {
    sweep(k, OF_NOISE, k->scenario.statement_count, variants);
    timed_remove_beginning(k, variants);
    timed_sweep(k, variants);
    close_gaps(k, variants);
}

/* Variants make each rejection more costly, so their number grows only while a scenario stays long. */
void shrink_timed_run(struct shrinker *k) {
    constexpr int TIMED_VARIANTS_MAX = 8;
    constexpr int SHORT_STATEMENTS = 12;
    drop_maintenance(k);
    for (size_t variants = 2; variants <= TIMED_VARIANTS_MAX && !shrink_is_over(k);) {
        const size_t before = k->scenario.statement_count;
        remove_coarsely(k, variants);
        simplify_nodes(k);
        remove_finely(k, variants);
        drop_settings(k);
        if (k->scenario.statement_count < before) continue;
        if (shrink_length(&k->scenario) <= SHORT_STATEMENTS) break;
        variants *= 2;
    }
    simplify_arguments(k);
    k->trials.is_ending = true;
    if (!shrink_is_long(k)) timed_name_places(k);
    if (!shrink_is_long(k)) timed_round_times(k);
    annotate_names(k);
    k->trials.is_ending = false;
}
