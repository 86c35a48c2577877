/* paired_campaign.c - runs a campaign of the node, then one of the base on the seeds that it needs, and
 * counts the signatures of both. */
#include "paired_campaign.h"

#include <stdlib.h>
#include <string.h>

#include "base/os/exit_code.h"
#include "base/os/interrupt.h"

/* The distance between the sampled seeds is a prime, so that the sample has all kinds of run. */
constexpr int SAMPLE_DISTANCE = 17;

/* ---- seeds ---- */

static uint64_t seed_at(const struct campaign *c, uint64_t index) {
    return c->first + c->shard - 1 + index * c->shards;
}

struct option_values paired_campaign_options(const struct paired_campaign *s, uint64_t seed) {
    struct cluster_config config;
    struct choices choices;
    campaign_draw(s->campaign, seed, nullptr, &config, &choices);
    return config.options;
}

/* A value that the campaign fixes takes the place of the default. */
static bool has_default_options(const struct paired_campaign *s, uint64_t seed) {
    const struct option_values drawn = paired_campaign_options(s, seed);
    for (uint32_t i = 0, fixed; i < drawn.count; i++)
        if (!option_values_get(&s->campaign->option_overrides, drawn.items[i].name, &fixed))
            return false;
    return true;
}

/* ---- occurrences ---- */

static struct occurrence *add_occurrence(struct occurrences *list) {
    if (list->count == list->capacity) {
        list->capacity = 2 * list->capacity + 64;
        list->items = exit_if_null(realloc(list->items, list->capacity * sizeof list->items[0]));
    }
    return &list->items[list->count++];
}

static int compare_occurrences(const void *a, const void *b) {
    const struct occurrence *x = a, *y = b;
    if (x->seed != y->seed) return x->seed < y->seed ? -1 : 1;
    return (int)x->ignored.count - (int)y->ignored.count;
}

/* Returns the index of the first occurrence whose seed is not lower. */
static size_t find_seed(const struct occurrences *list, uint64_t seed) {
    size_t low = 0, high = list->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (list->items[middle].seed < seed) low = middle + 1;
        else high = middle;
    }
    return low;
}

static bool has_seed(const struct occurrences *list, uint64_t seed) {
    size_t i = find_seed(list, seed);
    return i < list->count && list->items[i].seed == seed;
}

static bool has_match(const struct occurrences *list, const struct occurrence *o) {
    for (size_t i = find_seed(list, o->seed); i < list->count && list->items[i].seed == o->seed;
         i++)
        if (list->items[i].row == o->row) return true;
    return false;
}

/* ---- counting ---- */

static bool only_first_ends_early(const struct occurrences *list, const struct occurrences *other,
                                  uint64_t seed) {
    for (size_t i = find_seed(list, seed); i < list->count && list->items[i].seed == seed; i++)
        if (list->items[i].ends_run) return !has_match(other, &list->items[i]);
    return false;
}

static void add_seed(struct compared *row, const struct occurrence *o, struct seed_counts seed) {
    struct seed_counts *const sums[] = {&row->all, &row->defaults};
    for (size_t i = 0; i < (o->has_default_options ? 2 : 1); i++) {
        sums[i]->both += seed.both;
        sums[i]->only_node += seed.only_node;
        sums[i]->only_base += seed.only_base;
        sums[i]->hidden += seed.hidden;
        sums[i]->hidden_in_node += seed.hidden_in_node;
    }
}

static void count_node(struct paired_campaign *s) {
    const struct occurrence *unmatched = nullptr;
    for (size_t i = 0; i < s->of_node.count; i++) {
        struct occurrence *o = &s->of_node.items[i];
        struct compared *row = &s->differential.rows[o->row];
        if (seed_counts_node(&row->all) == 0 && row->again == nullptr) row->seed = o->seed;
        s->differential.affected += i == 0 || o[-1].seed != o->seed;
        o->is_unmatched = !has_match(&s->of_base, o);
        if (!o->is_unmatched) {
            add_seed(row, o, (struct seed_counts){.both = 1});
            continue;
        }
        if (row->all.only_node == 0 && row->again == nullptr) row->seed = o->seed;
        const bool is_hidden = only_first_ends_early(&s->of_base, &s->of_node, o->seed);
        add_seed(row, o, (struct seed_counts){.only_node = 1, .hidden = is_hidden});
        row->runs += unmatched == nullptr || unmatched->seed != o->seed;
        unmatched = o;
    }
}

/* A finding may change the rest of its run, so only the other seeds show the timing. */
static void count_ends(struct paired_campaign *s) {
    struct differential *d = &s->differential;
    d->passed = d->same_end = 0;
    for (uint64_t i = 0; i < s->seeds; i++) {
        const uint64_t seed = seed_at(s->campaign, i);
        if (s->ends[i].node_us == 0 || s->ends[i].base_us == 0) continue;
        if (has_seed(&s->of_node, seed) || has_seed(&s->of_base, seed)) continue;
        d->passed++;
        d->same_end += s->ends[i].node_us == s->ends[i].base_us;
    }
}

/* Returns true if the findings of the builds differ in any seed. */
static bool count(struct paired_campaign *s) {
    struct differential *c = &s->differential;
    bool differs = false;
    c->affected = c->uncompared;
    for (struct compared *row = c->rows; row != differential_end(c); row++) {
        row->all = row->defaults = (struct seed_counts){0};
        row->runs = 0;
    }
    count_node(s);
    for (size_t i = 0; i < s->of_base.count; i++) {
        const struct occurrence *o = &s->of_base.items[i];
        struct compared *row = &c->rows[o->row];
        if (seed_counts_node(&row->all) + row->all.only_base == 0) row->seed = o->seed;
        if (has_match(&s->of_node, o)) continue;
        const bool is_hidden = only_first_ends_early(&s->of_node, &s->of_base, o->seed);
        add_seed(row, o, (struct seed_counts){.only_base = 1, .hidden_in_node = is_hidden});
    }
    count_ends(s);
    for (const struct compared *row = c->rows; row != differential_end(c); row++)
        differs |= row->all.only_node + row->all.only_base > 0;
    return differs;
}

static size_t row_of(struct paired_campaign *s, const struct outcome *outcome) {
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(outcome, signature);
    return differential_row(&s->differential, signature, outcome->kind);
}

void paired_campaign_correct(struct paired_campaign *s, struct occurrence *o,
                             const struct outcome *actual) {
    struct occurrences *list = &s->of_node;
    if (actual != nullptr) o->row = row_of(s, actual);
    else memmove(o, o + 1, (size_t)(list->items + --list->count - o) * sizeof *o);
    count(s);
}

/* ---- one campaign ---- */

struct pass {
    struct paired_campaign *paired;
    const uint64_t *picks; /* The seeds of the base; nullptr: the node runs. */
    struct campaign_result result;
    bool has_stopped; /* A hang has ended the campaign. */
};

static struct occurrence *note(struct pass *p, uint64_t seed, size_t row) {
    struct occurrence *o =
        add_occurrence(p->picks != nullptr ? &p->paired->of_base : &p->paired->of_node);
    *o = (struct occurrence){.seed = p->picks != nullptr ? p->picks[seed] : seed, .row = row};
    o->has_default_options = has_default_options(p->paired, o->seed);
    return o;
}

static void on_finding(void *context, const struct campaign *c, const struct outcome *outcome,
                       const struct outcome_origin *origin) {
    struct pass *p = context;
    struct paired_campaign *s = p->paired;
    p->has_stopped = c->stops_at_hang && outcome->kind == OUTCOME_HUNG;
    if (outcome->kind == OUTCOME_NONDETERMINISTIC) {
        s->watcher->failed(s->watcher->context, s->campaign, outcome, origin);
        return;
    }
    struct occurrence *o = note(p, outcome->seed, row_of(s, outcome));
    o->ignored = outcome->ignored;
    o->ends_run = true;
}

/* The list begins with the signatures that the user has ignored. */
static void on_ignored(void *context, uint64_t seed, const struct ignored *ignored) {
    struct pass *p = context;
    struct ignored earlier = p->paired->campaign->ignored;
    while (earlier.count < ignored->count) {
        char signature[OUTCOME_SIGNATURE_MAX];
        struct text t = text_begin(signature, sizeof signature);
        struct ignored_signature item = ignored->items[earlier.count];
        ignored_add_signature(&t, item);
        size_t row =
            differential_row(&p->paired->differential, signature, outcome_kind_of(item.message));
        note(p, seed, row)->ignored = earlier;
        earlier.items[earlier.count++] = item;
    }
}

static void on_end(void *context, uint64_t seed, uint64_t clock_us) {
    const struct pass *p = context;
    const struct campaign *c = p->paired->campaign;
    struct run_ends *ends = p->paired->ends;
    if ((p->picks != nullptr ? p->picks[seed] : seed) < seed_at(c, 0))
        return; /* It is the trial. */
    if (p->picks != nullptr) ends[(p->picks[seed] - c->first) / c->shards].base_us = clock_us;
    else ends[(seed - c->first) / c->shards].node_us = clock_us;
}

static void on_killed(void *context, uint64_t seed, int signal_number) {
    const struct pass *p = context;
    const struct campaign_watcher *w = p->paired->watcher;
    w->killed(w->context, p->picks != nullptr ? p->picks[seed] : seed, signal_number);
}

static void on_progress(void *context, const struct campaign *c, const struct tally *tally,
                        double seconds) {
    const struct pass *p = context;
    const struct campaign_watcher *w = p->paired->watcher;
    w->progress(w->context, c, tally, seconds);
}

static bool is_trial_due(const struct paired_campaign *s) {
    return s->watcher->begins_with_trial && !s->result.has_trial;
}

/* Returns false if the campaign is incomplete. The overall result then has the reason. */
static bool run_pass(struct pass *p, struct campaign c) {
    struct paired_campaign *s = p->paired;
    struct occurrences *list = p->picks != nullptr ? &s->of_base : &s->of_node;
    const struct campaign_result *r = &p->result;
    c.lists_signatures = c.keep_going = true;
    c.seconds = 0;
    /* Whether runs that end at a limit of raftsim are tolerated depends on the size of the whole
     * campaign, and not on that of this batch. */
    if (campaign_tolerates(s->campaign, &(struct run_result){.is_at_limit = true}))
        c.undecided_percent = 100;
    campaign_run(
        &c,
        &(struct campaign_watcher){.failed = on_finding,
                                   .ignored = on_ignored,
                                   .ended = on_end,
                                   .killed = on_killed,
                                   .progress = on_progress,
                                   .context = p,
                                   .begins_with_trial = p->picks == nullptr && is_trial_due(s)},
        &p->result);
    if (list->count > 0)
        qsort(list->items, list->count, sizeof list->items[0], compare_occurrences);
    s->result.kills += r->kills;
    s->result.is_interrupted = r->is_interrupted;
    s->result.is_failed = r->is_failed;
    s->result.error = r->error;
    s->result.has_invalid_seed = r->has_invalid_seed;
    s->result.invalid_seed =
        r->has_invalid_seed && p->picks != nullptr ? p->picks[r->invalid_seed] : r->invalid_seed;
    memcpy(s->result.invalid_reason, r->invalid_reason, sizeof r->invalid_reason);
    return !interrupt_signal &&
           (p->has_stopped || r->tally.runs - r->has_trial == campaign_seeds(&c));
}

/* ---- a batch ---- */

/* Runs the base on some of the seeds with the indexes from `from` up to `end`. If `is_needed`,
 * these are the sample and the seeds in which the node has a finding; otherwise they are all the
 * others. */
static bool run_base(struct paired_campaign *s, uint64_t from, uint64_t end, bool is_needed,
                     uint64_t *runs) {
    uint64_t *picks = exit_if_null(calloc(end - from + 1, sizeof picks[0])), picked = 0;
    if (is_needed && is_trial_due(s)) picks[picked++] = CAMPAIGN_TRIAL_SEED;
    for (uint64_t i = from; i < end; i++) {
        uint64_t seed = seed_at(s->campaign, i);
        if (is_needed == (i % SAMPLE_DISTANCE == 0 || has_seed(&s->of_node, seed)))
            picks[picked++] = seed;
    }
    struct campaign c = *s->base_campaign;
    c.picks = picks;
    c.first = 0;
    c.last = picked - 1;
    c.shard = c.shards = 1;
    c.check_determinism = false;
    struct pass pass = {.paired = s, .picks = picks};
    bool is_done = picked == 0 || run_pass(&pass, c);
    struct recovery_times *times = &pass.result.tally.recovery;
    if (times->runs > 0) times->worst_seed = picks[times->worst_seed];
    if (is_done) recovery_times_merge(&s->differential.base_recovery, times);
    free(picks);
    *runs += picked;
    return is_done;
}

static void add_batch(struct paired_campaign *s, const struct pass *node) {
    struct campaign_result *r = &s->result;
    tally_merge(&r->tally, &node->result.tally);
    r->has_trial |= node->result.has_trial;
    r->has_failed_trial |= node->result.has_failed_trial;
    r->seed_last = node->result.seed_last;
    r->seed_next = node->result.seed_next;
    r->gaps = node->result.gaps;
    r->scope = node->result.scope;
    if (r->undecided == 0) {
        r->undecided_seed = node->result.undecided_seed;
        memcpy(r->undecided_reason, node->result.undecided_reason, sizeof r->undecided_reason);
    }
    r->undecided += node->result.undecided;
}

/* Both builds must have run a seed before its findings can be compared. */
static void drop_findings(struct paired_campaign *s, uint64_t first, bool keeps_seeds) {
    const struct occurrences *list = &s->of_node;
    const size_t kept = find_seed(list, first);
    for (size_t i = kept; i < list->count && keeps_seeds; i++)
        s->differential.uncompared += i == kept || list->items[i - 1].seed != list->items[i].seed;
    s->of_node.count = kept;
    s->of_base.count = find_seed(&s->of_base, first);
}

bool paired_campaign_run(struct paired_campaign *s, uint64_t seeds) {
    const uint64_t left = campaign_seeds(s->campaign) - s->seeds;
    struct campaign c = *s->campaign;
    if (seeds > left) seeds = left;
    c.first += s->seeds * c.shards;
    c.last = seed_at(s->campaign, s->seeds + seeds - 1);
    s->ends = exit_if_null(realloc(s->ends, (s->seeds + seeds) * sizeof s->ends[0]));
    memset(s->ends + s->seeds, 0, seeds * sizeof s->ends[0]);
    c.stops_at_hang = !c.keep_going && !differential_has_old_hang(&s->differential);
    const uint64_t first = is_trial_due(s) ? CAMPAIGN_TRIAL_SEED : c.first;
    struct pass node = {.paired = s};
    uint64_t base_runs = 0;
    bool is_done = run_pass(&node, c);
    const uint64_t end = s->seeds + node.result.tally.runs - node.result.has_trial;
    is_done = is_done && run_base(s, s->seeds, end, true, &base_runs);
    if (is_done && (count(s) || s->base_seeds > 0)) {
        is_done = run_base(s, s->base_seeds, end, false, &base_runs);
        s->base_seeds = end;
    }
    if (is_done) {
        s->differential.base_runs += base_runs;
        s->seeds = end;
    }
    const bool keeps_seeds = is_done || (interrupt_signal && node.result.tally.runs > 0);
    if (keeps_seeds) add_batch(s, &node);
    if (!is_done) drop_findings(s, first, keeps_seeds);
    count(s);
    return is_done;
}

void paired_campaign_free(struct paired_campaign *s) {
    differential_free(&s->differential);
    free(s->of_node.items);
    free(s->of_base.items);
    free(s->ends);
}
