/* chunk.c - runs the seeds of a chunk in a worker. */
#include "chunk.h"

#include <stdio.h>

#include "known.h"
#include "supervisor.h"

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
    s->watch->is_repeat = true;
    subprocess_set_quiet(true);
    run_seed(campaign, s, finding->seed, &again);
    subprocess_set_quiet(false);
    s->watch->is_repeat = false;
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
    struct finding *finding = &chunk->findings[chunk->finding_count];
    *finding = (struct finding){0};
    subprocess_beat();
    if (sequences != NULL) sequence_watch_begin(sequences);
    run_seed(campaign, s, chunk->seed, finding);
    if (sequences != NULL)
        tally_add_sequences(&chunk->tally, sequences->completions, sequences->most);
    bool is_found = finding_classify(finding);
    tally_add_run(&chunk->tally, &finding->result, is_found);
    if (campaign->check_determinism && differs_when_repeated(campaign, s, finding)) {
        chunk->tally.failures += !is_found;
        is_found = true;
    }
    chunk->finding_count += is_found;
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
