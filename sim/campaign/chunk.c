/* chunk.c - runs the seeds of a chunk in a worker. */
#include "chunk.h"

#include <stdio.h>
#include <string.h>

#include "clock.h"
#include "known.h"
#include "probe.h"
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
    chunk_current(chunk)->ignored = chunk->harmless[next->tally.runs].ignored = chunk->ignored;
    tally_add_run(&next->tally, &chunk_current(chunk)->result, has_failed);
    if (!has_failed)
        recovery_times_add(&next->tally.recovery, chunk->seed, &chunk_current(chunk)->result);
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
    if (finding != NULL && !campaign->keep_going && known_find(campaign->known, finding) == NULL &&
        !campaign_tolerates(campaign, &finding->result))
        return false;
    chunk->seed += campaign->shards;
    return true;
}

/* ---- descriptions ---- */

static void add_text(struct chunk *chunk, const char *text) {
    size_t size = strlen(text) + 1;
    memcpy(chunk->texts + chunk->texts_size, text, size);
    chunk->texts_size += (uint32_t)size;
}

/* A report usually comes from a second run of the seed. In case that run does not fail, the worker
 * keeps its own description. Once a quarter of the space is used, the states of the nodes are left
 * out, so that later findings have room for their backtraces. */
static void keep_description(const struct campaign *campaign, struct chunk *chunk,
                             const struct description *d) {
    if (chunk->texts_size + sizeof *d > CHUNK_TEXTS_SIZE) return;
    if (!campaign->check_determinism && known_find(campaign->known, chunk_current(chunk)) != NULL)
        return;
    uint32_t offset = chunk->texts_size;
    add_text(chunk, offset < CHUNK_TEXTS_SIZE / 4 ? d->state : "");
    add_text(chunk, d->waits_for);
    add_text(chunk, d->backtrace);
    chunk->details[chunk_results(chunk)->finding_count].texts = offset + 1;
}

/* Returns the offset of the next text. The node may have overwritten the terminators. */
static size_t take_text(const struct chunk *chunk, size_t offset, char *out, size_t size) {
    if (offset >= CHUNK_TEXTS_SIZE) return offset;
    size_t length = strnlen(chunk->texts + offset, CHUNK_TEXTS_SIZE - offset);
    snprintf(out, size, "%.*s", (int)length, chunk->texts + offset);
    return offset + length + 1;
}

void chunk_explain(const struct campaign *campaign, const struct chunk *chunk, uint32_t index,
                   struct finding_origin *out) {
    const struct chunk_details *details = &chunk->details[index];
    *out = (struct finding_origin){0};
    /* A process that began in the middle of the chunk has replaced a dead worker, so it has not run
     * that worker's earlier seeds. */
    out->earlier = details->from == chunk->first ? chunk->earlier : campaign->after;
    for (uint64_t seed = details->from; seed >= chunk->first && seed < chunk->findings[index].seed;
         seed += campaign->shards)
        seed_list_add(&out->earlier, seed);
    if (details->texts == 0) return;
    struct description *d = &out->description;
    size_t offset = take_text(chunk, details->texts - 1, d->state, sizeof d->state);
    offset = take_text(chunk, offset, d->waits_for, sizeof d->waits_for);
    take_text(chunk, offset, d->backtrace, sizeof d->backtrace);
}

/* ---- time ---- */

static double execution_start, probe_seconds; /* Of the run in progress in this worker. */

static void time_probe(bool is_begin) {
    probe_seconds += is_begin ? -clock_seconds() : clock_seconds();
}

static void begin_timing(const struct chunk *chunk) {
    if (!chunk->is_timed) return;
    execution_start = clock_seconds();
    probe_seconds = 0;
}

static void end_timing(struct chunk *chunk, enum time_purpose purpose) {
    if (!chunk->is_timed) return;
    double probes = purpose == TIME_RUNS ? probe_seconds : 0;
    chunk->time_use.seconds[TIME_PROBES] += probes;
    chunk->time_use.seconds[purpose] += clock_seconds() - execution_start - probes;
}

/* ---- runs ---- */

static void run_seed(const struct campaign *campaign, struct simulator *s, uint64_t seed,
                     const struct ignored *ignored, struct finding *out) {
    struct choices choices;
    struct cluster_config config;
    campaign_draw(campaign, seed, NULL, &config, &choices);
    config.ignored = *ignored;
    if (s->description != NULL) s->description->backtrace[0] = 0;
    run_execute(s, &config, &choices, &out->result);
    out->seed = seed;
    out->nodes = config.nodes;
    real_files_look();
    checks_stop_machines(s->checks); /* The parent kills this process after its last run. */
}

/* The second run must produce the same sequence of digests as the first. */
static bool differs_when_repeated(const struct campaign *campaign, struct simulator *s,
                                  struct chunk *chunk, bool has_failed) {
    struct finding *finding = chunk_current(chunk);
    struct finding again = {0};
    struct observer *observer = s->cluster->observer;
    s->cluster->observer = NULL; /* Sequences are counted in the first run only. */
    s->watch->is_repeat = true;
    subprocess_set_quiet(true);
    begin_timing(chunk);
    run_seed(campaign, s, finding->seed, &chunk->ignored, &again);
    end_timing(chunk, TIME_REPETITIONS);
    subprocess_set_quiet(false);
    s->watch->is_repeat = false;
    s->cluster->observer = observer;
    if (again.result.digest == finding->result.digest && !s->watch->has_difference) return false;
    bool has_failed_again = finding_classify(&again);
    finding_diverge(finding, has_failed, &again, has_failed_again);
    finding->divergence.is_in_one_process = true;
    finding->divergence.step = s->watch->has_difference ? s->watch->step : again.result.steps;
    if (!has_failed && has_failed_again) keep_description(campaign, chunk, s->description);
    return true;
}

/* Returns true if the finding is harmless, so that its seed must run again without it. `ignored` then
 * has its signature, and `h` its entry. To start again repeats the beginning of the run, but it is then exactly the run that a later finding
 * reproduces. */
static bool ignore_if_harmless(const struct campaign *campaign, const struct finding *finding,
                               struct ignored *ignored, struct chunk_harmless *h) {
    if (campaign->is_survey)
        return finding->kind == FINDING_VIOLATED &&
               ignored_add(ignored, &finding->result.violation);
    const struct known_entry *entry = known_find_harmless(campaign->known, finding);
    if (entry == NULL || !ignored_add(ignored, &finding->result.violation)) return false;
    uint32_t index = (uint32_t)(entry - campaign->known->entries), i = 0;
    while (i < h->count && h->entries[i] != index) i++;
    h->entries[i] = index;
    if (i == h->count) h->count++;
    return true;
}

/* Runs the chunk's current seed, as often as its findings require. Returns true if it has one. */
static bool decide_seed(const struct campaign *campaign, struct simulator *s,
                        struct sequence_watch *sequences, struct chunk *chunk) {
    struct finding *finding = chunk_current(chunk);
    struct chunk_harmless *harmless = &chunk->harmless[chunk_results(chunk)->tally.runs];
    harmless->count = 0;
    chunk->ignored = campaign->ignored;
    for (;;) {
        *finding = (struct finding){0};
        subprocess_beat();
        if (sequences != NULL) sequence_watch_begin(sequences);
        begin_timing(chunk);
        run_seed(campaign, s, chunk->seed, &chunk->ignored, finding);
        bool has_failed = finding_classify(finding);
        if (has_failed && ignore_if_harmless(campaign, finding, &chunk->ignored, harmless)) {
            end_timing(chunk, TIME_REPETITIONS);
            continue;
        }
        end_timing(chunk, finding->result.outcome == RUN_STALLED ? TIME_STALLS : TIME_RUNS);
        return has_failed;
    }
}

/* Returns the finding of the chunk's current seed, or NULL. `sequences` observes the run; it may be
 * NULL. */
static const struct finding *add_run(const struct campaign *campaign, struct simulator *s,
                                     struct sequence_watch *sequences, struct chunk *chunk,
                                     uint64_t from) {
    struct finding *finding = chunk_current(chunk);
    chunk->details[chunk_results(chunk)->finding_count] = (struct chunk_details){.from = from};
    chunk->start_time = clock_seconds();
    bool is_found = decide_seed(campaign, s, sequences, chunk);
    if (is_found) keep_description(campaign, chunk, s->description);
    if (campaign->check_determinism) {
        chunk->is_repeating = true;
        is_found |= differs_when_repeated(campaign, s, chunk, is_found);
    }
    if (real_files_found()[0] != 0)
        memcpy(chunk->real_file, real_files_found(), REAL_FILE_PATH_SIZE);
    chunk_add_run(chunk, is_found, sequences);
    return is_found ? finding : NULL;
}

void chunk_run_after(const struct campaign *campaign, struct simulator *s, uint64_t *seed) {
    uint64_t count = seed_list_count(&campaign->after);
    for (uint64_t i = 0; i < count; i++) {
        struct finding unused;
        *seed = seed_list_at(&campaign->after, i);
        subprocess_beat();
        run_seed(campaign, s, *seed, &campaign->ignored, &unused);
        if (campaign->check_determinism) run_seed(campaign, s, *seed, &campaign->ignored, &unused);
    }
}

/* A worker keeps its simulator, because starting the program of a node can take seconds. */
void chunk_run(const struct campaign *campaign, struct chunk *chunk) {
    static struct simulator s;
    static struct run_watch watch;
    static struct sequence_watch sequences;
    static struct description description;
    static struct seed_list earlier;
    if (s.cluster == NULL) {
        real_files_begin();
        supervisor_simulator_new(&s, campaign->impl, campaign->enabled, &chunk->place);
        s.description = &description;
        chunk->is_before_first = true;
        chunk_run_after(campaign, &s, &chunk->early_seed);
        chunk->is_before_first = false;
        earlier = campaign->after;
        if (chunk->is_timed) probes_watch(s.cluster, time_probe);
        s.watch = campaign->check_determinism ? &watch : campaign->watch;
        if (campaign->has_sequences) s.cluster->observer = &sequences.observer;
    }
    const uint64_t from = chunk->seed;
    if (from == chunk->first) chunk->earlier = earlier;
    const struct finding *finding;
    do {
        finding = add_run(campaign, &s, campaign->has_sequences ? &sequences : NULL, chunk, from);
        seed_list_add(&earlier, chunk->seed);
    } while (chunk_advance(campaign, chunk, finding));
}
