/* chunk.c - runs the seeds of a chunk in a worker. */
#include "chunk.h"

#include <stdio.h>

#include "clock.h"
#include "known.h"
#include "supervisor.h"

const struct chunk_results *chunk_results(const struct chunk *chunk) {
    return &chunk->results[chunk->version % 2];
}

struct finding *chunk_current(struct chunk *chunk) {
    return &chunk->findings[chunk_results(chunk)->finding_count];
}

void chunk_add_run(struct chunk *chunk, bool has_failed, const struct sequence_watch *sequences) {
    struct chunk_results *next = &chunk->results[(chunk->version + 1) % 2];
    *next = *chunk_results(chunk);
    tally_add_run(&next->tally, &chunk_current(chunk)->result, has_failed);
    if (sequences != NULL)
        tally_add_sequences(&next->tally, sequences->completions, sequences->most);
    next->finding_count += has_failed;
    if (chunk->start_time > 0) next->seconds += clock_seconds() - chunk->start_time;
    chunk->start_time = 0;
    chunk->version++;
    chunk->is_repeating = false;
}

bool chunk_advance(const struct campaign *campaign, struct chunk *chunk,
                   const struct finding *finding) {
    if (chunk->seed == chunk->last) return false;
    if (finding != NULL && !campaign->keep_going && known_find(campaign->known, finding) == NULL)
        return false;
    chunk->seed += campaign->shards;
    return true;
}

static void run_seed(const struct campaign *campaign, struct simulator *s, uint64_t seed,
                     struct finding *out) {
    struct choices choices;
    struct cluster_config config;
    campaign_draw(campaign, seed, NULL, &config, &choices);
    run_execute(s, &config, &choices, &out->result);
    out->seed = seed;
    out->nodes = config.nodes;
    checks_stop_machines(s->checks); /* The parent kills this process after its last run. */
}

/* The second run must produce the same sequence of digests as the first. */
static bool differs_when_repeated(const struct campaign *campaign, struct simulator *s,
                                  struct finding *finding) {
    struct finding again = {0};
    struct observer *observer = s->cluster->observer;
    s->cluster->observer = NULL; /* Sequences are counted in the first run only. */
    s->watch->is_repeat = true;
    subprocess_set_quiet(true);
    run_seed(campaign, s, finding->seed, &again);
    subprocess_set_quiet(false);
    s->watch->is_repeat = false;
    s->cluster->observer = observer;
    if (again.result.digest == finding->result.digest && !s->watch->has_difference) return false;
    finding->kind = FINDING_NONDETERMINISTIC;
    uint64_t step = s->watch->has_difference ? s->watch->step : again.result.steps;
    snprintf(finding->result.reason, sizeof finding->result.reason,
             "two runs differ from step %llu on", (unsigned long long)step);
    return true;
}

/* Returns the finding of the chunk's current seed, or NULL. `sequences` observes the run; it may be
 * NULL. */
static const struct finding *add_run(const struct campaign *campaign, struct simulator *s,
                                     struct sequence_watch *sequences, struct chunk *chunk) {
    struct finding *finding = chunk_current(chunk);
    *finding = (struct finding){0};
    subprocess_beat();
    chunk->start_time = clock_seconds();
    if (sequences != NULL) sequence_watch_begin(sequences);
    run_seed(campaign, s, chunk->seed, finding);
    bool is_found = finding_classify(finding);
    if (campaign->check_determinism) {
        chunk->is_repeating = true;
        is_found |= differs_when_repeated(campaign, s, finding);
    }
    chunk_add_run(chunk, is_found, sequences);
    return is_found ? finding : NULL;
}

/* A worker keeps its simulator, because starting the program of a node can take seconds. */
void chunk_run(const struct campaign *campaign, struct chunk *chunk) {
    static struct simulator s;
    static struct run_watch watch;
    static struct sequence_watch sequences;
    if (s.cluster == NULL) {
        supervisor_simulator_new(&s, campaign->impl, campaign->enabled, &chunk->place);
        s.watch = campaign->check_determinism ? &watch : NULL;
        if (campaign->has_sequences) s.cluster->observer = &sequences.observer;
    }
    const struct finding *finding;
    do finding = add_run(campaign, &s, campaign->has_sequences ? &sequences : NULL, chunk);
    while (chunk_advance(campaign, chunk, finding));
}
