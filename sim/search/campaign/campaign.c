/* campaign.c - the parent's side of a campaign: splits the seeds into slices for a pool of workers,
 * and merges their results. */
#include "campaign.h"

#include <assert.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "coverage.h"
#include "known.h"
#include "slice.h"
#include "worker_pool.h"

struct campaign_state {
    const struct campaign *campaign;
    const struct campaign_watcher *watcher;
    struct campaign_result *result;
    uint64_t next_seed;   /* The first seed of the next slice. */
    uint64_t slice_seeds; /* The most seeds in a slice. */
    double run_seconds;   /* The time of the merged runs. */
    bool is_out_of_seeds, needs_trial;
    struct coverage coverage; /* Of the merged slices; only with until_covered. */
    double start_time, progress_time;
    double cut_time; /* When the runs in progress were cut off. */
};

/* ---- seeds ---- */

/* Slices must be small enough to keep all workers busy to the end and to meet the time limit. */
static uint64_t choose_slice_seeds(const struct campaign *c) {
    /* A slice takes about a tenth of a second. */
    constexpr int SLICE_STEPS = 200000;
    constexpr int WORKER_SLICES = 8;
    uint64_t share = campaign_seeds(c) / ((uint64_t)c->workers * WORKER_SLICES);
    uint64_t short_enough = SLICE_STEPS / ((uint64_t)c->request.steps + 1);
    uint64_t seeds = share < short_enough ? share : short_enough;
    /* With until_covered, coverage is tested after every single run, so that the last seed of the
     * campaign does not depend on the number of workers. */
    if (seeds < 1 || c->until_covered > 0) return 1;
    return seeds < SLICE_SEEDS_MAX ? seeds : SLICE_SEEDS_MAX;
}

/* Runs of real nodes take a thousand times as long as those of the core. With a time limit, slices
 * are therefore sized by the measured time, so that those in progress can still be finished. */
static uint64_t next_slice_seeds(const struct campaign_state *s) {
    static const double slice_seconds = 0.1;
    if (s->campaign->seconds == 0) return s->slice_seeds;
    if (s->run_seconds <= 0) return 1;
    double fit = 1 + slice_seconds * (double)s->result->tally.runs / s->run_seconds;
    return fit < (double)s->slice_seeds ? (uint64_t)fit : s->slice_seeds;
}

/* Ends the slice, and the campaign, before the first seed whose configuration is invalid with the
 * overrides. False when no seed is left in the slice. */
static bool fit_slice(struct campaign_state *s, struct slice *slice) {
    const struct campaign *c = s->campaign;
    if (c->override_count == 0) return true;
    for (uint64_t seed = slice->seed; seed <= slice->last; seed += c->shards) {
        struct cluster_config config;
        struct choices choices;
        campaign_draw(c, seed, nullptr, &config, &choices);
        const char *problem = config_problem(&config);
        if (problem == nullptr) continue;
        s->is_out_of_seeds = s->result->has_invalid_seed = true;
        s->result->invalid_seed = seed;
        snprintf(s->result->invalid_reason, sizeof s->result->invalid_reason, "%s", problem);
        slice->last = seed - c->shards;
        return seed != slice->seed;
    }
    return true;
}

static bool next_slice(void *context, void *state) {
    struct campaign_state *s = context;
    struct slice *slice = state;
    const struct campaign *c = s->campaign;
    if (s->needs_trial) {
        s->needs_trial = false;
        slice->first = slice->seed = slice->last = CAMPAIGN_TRIAL_SEED;
        return true;
    }
    bool is_late = c->seconds > 0 && clock_seconds() > s->start_time + c->seconds;
    if (s->is_out_of_seeds || is_late) return false;
    uint64_t left = (c->last - s->next_seed) / c->shards;
    uint64_t more = next_slice_seeds(s) - 1;
    if (more > left) more = left;
    slice->first = slice->seed = s->next_seed;
    slice->last = s->next_seed + more * c->shards;
    slice->is_timed = s->watcher->time_use != nullptr;
    s->is_out_of_seeds = left == more;
    s->next_seed = slice->last + c->shards;
    return fit_slice(s, slice);
}

/* ---- workers ---- */

static void run_slice(void *context, void *state) {
    slice_run(((const struct campaign_state *)context)->campaign, state);
}

/* The seed that the dead worker ran is a finding. Its replacement continues with the next seed. */
static bool record_crash(void *context, void *state, const struct subprocess *worker) {
    const struct campaign *c = ((const struct campaign_state *)context)->campaign;
    struct slice *slice = state;
    struct choices choices;
    struct cluster_config config;
    uint64_t seed = slice->is_before_first ? slice->early_seed : slice->seed;
    campaign_draw(c, seed, nullptr, &config, &choices);
    struct outcome crash = {.seed = seed, .nodes = config.nodes}, *outcome = slice_current(slice);
    supervisor_report(worker, &slice->place, &crash);
    if (slice->is_repeating) {
        outcome_diverge(outcome, outcome_classify(outcome), &crash, true);
        outcome->divergence.is_in_one_process = true;
    } else {
        *outcome = crash;
    }
    slice->place = (struct cluster_place){0};
    slice_add_run(c, slice, true, nullptr, nullptr);
    return slice_advance(c, slice, outcome);
}

/* A run that stalls takes far longer than others, so the time limit would cut off mostly such runs,
 * and hide their findings. It therefore waits for them. */
static bool may_stall(const void *state) {
    return ((const volatile struct slice *)state)->place.is_waiting;
}

/* With --check-determinism, a seed whose first run has failed is a finding, even if its second run
 * was cut off. */
static void cut_slice(void *context, void *state) {
    struct campaign_state *s = context;
    struct slice *slice = state;
    s->cut_time = clock_seconds();
    if (slice->is_repeating && outcome_classify(slice_current(slice)))
        slice_add_run(s->campaign, slice, true, nullptr, nullptr);
}

static void report_kill(void *context, const void *state, int signal_number) {
    const struct campaign_state *s = context;
    s->result->kills++;
    if (s->watcher->killed != nullptr)
        s->watcher->killed(s->watcher->context, ((const struct slice *)state)->seed, signal_number);
}

static void show_progress(void *context, const struct pool_task *oldest) {
    static const double progress_seconds = 0.2; /* Often enough for a progress line. */
    struct campaign_state *s = context;
    double now = clock_seconds();
    if (now < s->progress_time || s->watcher->progress == nullptr) return;
    s->progress_time = now + progress_seconds;
    struct tally sum = s->result->tally;
    for (const struct pool_task *task = oldest; task != nullptr; task = task->next)
        sum.runs += slice_results(task->state)->tally.runs;
    sum.runs -= s->watcher->begins_with_trial && sum.runs > 0;
    s->watcher->progress(s->watcher->context, s->campaign, &sum, now - s->start_time);
}

/* ---- merging ---- */

static void count_harmless(struct campaign_state *s, const struct slice *slice) {
    const struct campaign *c = s->campaign;
    for (uint64_t run = 0; run < slice_results(slice)->tally.runs; run++) {
        const struct slice_harmless *h = &slice->harmless[run];
        s->result->continued += h->count > 0;
        if (h->ignored.count > 0 && s->watcher->ignored != nullptr)
            s->watcher->ignored(s->watcher->context, slice->first + run * c->shards, &h->ignored);
        for (uint32_t i = 0; i < h->count; i++)
            known_count(&c->known->entries[h->entries[i]], slice->first + run * c->shards,
                        campaign_rates_kind(c, campaign_kind(c, slice->first + run * c->shards)));
    }
}

static void report_ends(const struct campaign_state *s, const struct slice *slice) {
    const struct campaign_watcher *w = s->watcher;
    for (uint64_t run = 0; w->ended != nullptr && run < slice_results(slice)->tally.runs; run++)
        if (slice->ends_us[run] != 0)
            w->ended(w->context, slice->first + run * s->campaign->shards, slice->ends_us[run]);
}

static void count_undecided(struct campaign_result *r, const struct outcome *outcome) {
    if (r->undecided++ > 0) return;
    r->undecided_seed = outcome->seed;
    memcpy(r->undecided_reason, outcome->result.reason, sizeof r->undecided_reason);
}

/* Returns false if the finding ends the campaign. */
static bool merge_finding(struct campaign_state *s, const struct slice *slice, uint32_t index) {
    static struct outcome_origin origin;
    const struct outcome *outcome = &slice->findings[index];
    struct known_entry *known = known_find(s->campaign->known, outcome);
    if (known != nullptr || campaign_tolerates(s->campaign, &outcome->result)) {
        if (known != nullptr)
            known_count(
                known, outcome->seed,
                campaign_rates_kind(s->campaign, campaign_kind(s->campaign, outcome->seed)));
        else count_undecided(s->result, outcome);
        s->result->known += known != nullptr;
        s->result->tally.failures--;
        s->result->tally.steps_to_failure -= outcome->result.steps;
        return true;
    }
    s->result->findings++;
    slice_explain(s->campaign, slice, index, &origin);
    s->watcher->failed(s->watcher->context, s->campaign, outcome, &origin);
    return s->campaign->keep_going &&
           !(outcome->kind == OUTCOME_HUNG && s->campaign->stops_at_hang);
}

static void merge_seeds(struct campaign_state *s, const struct slice *slice) {
    const struct campaign *c = s->campaign;
    struct campaign_result *r = s->result;
    const struct slice_results *finished = slice_results(slice);
    if (finished->tally.runs == 0) return;
    s->run_seconds += finished->seconds;
    tally_merge(&r->tally, &finished->tally);
    if (s->watcher->begins_with_trial && slice->first == CAMPAIGN_TRIAL_SEED) {
        r->has_trial = true;
        r->has_failed_trial = finished->finding_count > 0 || slice->harmless[0].count > 0 ||
                              slice->harmless[0].ignored.count > c->ignored.count;
        return;
    }
    r->seed_last = slice->first + (finished->tally.runs - 1) * c->shards;
    if (r->seed_last > slice->last) r->seed_last = slice->last; /* It died after its last run. */
    if (r->seed_next == slice->first) r->seed_next = r->seed_last + c->shards;
    uint64_t seeds = (r->seed_last - c->first) / c->shards + 1 + r->has_trial;
    r->gaps = seeds > r->tally.runs ? seeds - r->tally.runs : 0;
}

/* A run that took less than a second is not worth a warning, however fast the others were. */
static void note_slow_seed(struct campaign_state *s, const struct slice *slice) {
    struct campaign_result *r = s->result;
    double seconds = s->cut_time - slice->start_time;
    if (slice->start_time == 0 || seconds < 1 || r->slow_seed_count == CAMPAIGN_SLOW_SEEDS_MAX)
        return;
    r->slow_seeds[r->slow_seed_count++] =
        (struct slow_seed){.seed = slice->seed, .steps = slice->place.step, .seconds = seconds};
}

/* The mean time of a run is known only when all slices are merged. */
static void keep_slow_seeds(const struct campaign_state *s) {
    static const double slow_factor = 10;
    struct campaign_result *r = s->result;
    double mean = r->tally.runs > 0 ? s->run_seconds / (double)r->tally.runs : 0;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < r->slow_seed_count; i++)
        if (r->slow_seeds[i].seconds >= slow_factor * mean)
            r->slow_seeds[kept++] = r->slow_seeds[i];
    r->slow_seed_count = kept;
}

static bool merge_slice(void *context, const void *state) {
    struct campaign_state *s = context;
    const struct slice *slice = state;
    const struct slice_results *finished = slice_results(slice);
    s->result->has_other_bytes |= slice->has_other_bytes;
    for (int i = 0; i < TIME_PURPOSE_COUNT && s->watcher->time_use != nullptr; i++)
        s->watcher->time_use->seconds[i] += slice->time_use.seconds[i];
    merge_seeds(s, slice);
    count_harmless(s, slice);
    report_ends(s, slice);
    for (uint32_t i = 0; i < finished->finding_count; i++)
        if (!merge_finding(s, slice, i)) return false;
    note_slow_seed(s, slice);
    if (s->campaign->until_covered == 0) return true;
    coverage_add(&s->coverage, finished->tally.counts);
    s->result->is_covered = coverage_is_full(&s->coverage, s->campaign->until_covered);
    return !s->result->is_covered;
}

void campaign_run(const struct campaign *campaign, const struct campaign_watcher *watcher,
                  struct campaign_result *out) {
    constexpr int WINDOW_SLICES =
        4; /* A slow worker lets each of the others run a few slices ahead. */
    static const double grace_seconds = 1; /* Enough for most slices that began in time. */
    assert(campaign->shard >= 1 && campaign->shard <= campaign->shards);
    uint64_t first = campaign->first + campaign->shard - 1;
    *out = (struct campaign_result){
        .seed_last = campaign->first, .seed_next = first, .time_use = watcher->time_use};
    const struct profile_request request = campaign_request(campaign);
    scope_fill(&out->scope, &request);
    out->scope.omissions = omissions_of(campaign);
    struct campaign_state s = {.campaign = campaign,
                               .watcher = watcher,
                               .result = out,
                               .next_seed = first,
                               .slice_seeds = choose_slice_seeds(campaign),
                               .is_out_of_seeds = campaign_seeds(campaign) == 0,
                               .needs_trial = watcher->begins_with_trial,
                               .start_time = clock_seconds()};
    double deadline = s.start_time + campaign->seconds + grace_seconds;
    const struct worker_pool pool = {.workers = campaign->workers,
                                     .tasks_max = campaign->workers * WINDOW_SLICES,
                                     .hang_seconds = campaign->hang_seconds,
                                     .runs_ahead = campaign->keep_going,
                                     .deadline = campaign->seconds > 0 ? deadline : 0,
                                     .state_size = sizeof(struct slice) +
                                                   (s.slice_seeds + 1) * sizeof(struct outcome),
                                     .context = &s,
                                     .next = next_slice,
                                     .run = run_slice,
                                     .crashed = record_crash,
                                     .killed = report_kill,
                                     .merge = merge_slice,
                                     .must_finish = may_stall,
                                     .cut = cut_slice,
                                     .progress = show_progress};
    signal(SIGPIPE, SIG_IGN);
    if (!worker_pool_run(&pool)) {
        out->is_failed = true;
        out->error = os_error;
    }
    out->is_interrupted = interrupt_is_external();
    keep_slow_seeds(&s);
}
