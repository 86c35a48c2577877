/* job_pool.c - splits jobs into chunks, runs them in child processes, and merges the results. */
#include "job_pool.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "clock.h"
#include "interrupt.h"
#include "shared_memory.h"

/* Consecutive seeds of a job. */
struct chunk {
    size_t job;
    uint64_t first, last;
    bool is_done;
    double seconds; /* Its start time; once it is done, its duration. */
    uint64_t runs, steps, clock_us;
    struct scenario_job_result *failure; /* Owned; NULL: none. */
    guarantee_set broken;
    size_t broken_at;
};

struct slot {
    struct scenario_job_process run;
    struct chunk *chunk; /* NULL: the slot is free. */
};

struct state {
    const struct job_pool *pool;
    struct chunk *chunks;
    size_t chunk_count, next, reported; /* The next chunk to start, and to report. */
    struct slot *slots;
    uint32_t slot_count;
    bool has_failed;
};

/* ---- chunks ---- */

enum { CHUNKS_PER_WORKER = 4 }; /* So that no process waits long for the last one. */

static uint64_t chunk_seeds(const struct job_pool *pool, const struct scenario_job *job) {
    uint64_t seeds = job->last - job->first + 1;
    uint64_t chunks = pool->workers <= 1 ? 1 : (uint64_t)pool->workers * CHUNKS_PER_WORKER;
    return seeds / chunks + (seeds % chunks != 0);
}

static bool add_chunk(struct state *s, const struct chunk *chunk) {
    struct chunk *grown = reallocarray(s->chunks, s->chunk_count + 1, sizeof *grown);
    if (grown == NULL) return os_fail_allocation();
    s->chunks = grown;
    s->chunks[s->chunk_count++] = *chunk;
    return true;
}

static bool split_jobs(struct state *s) {
    for (size_t i = 0; i < s->pool->count; i++) {
        const struct scenario_job *job = &s->pool->jobs[i];
        uint64_t size = chunk_seeds(s->pool, job);
        for (uint64_t first = job->first;; first += size) {
            bool is_last = job->last - first < size;
            struct chunk chunk = {
                .job = i, .first = first, .last = is_last ? job->last : first + size - 1};
            if (!add_chunk(s, &chunk)) return false;
            if (is_last) break;
        }
    }
    return true;
}

/* ---- results ---- */

static void finish_chunk(struct state *s, struct chunk *chunk,
                         const struct scenario_job_result *r) {
    chunk->is_done = true;
    chunk->seconds = clock_seconds() - chunk->seconds;
    chunk->runs = r->runs;
    chunk->steps = r->steps;
    chunk->clock_us = r->clock_us;
    chunk->broken = r->play.broken;
    chunk->broken_at = r->play.broken_at;
    if (!scenario_job_has_failed(r)) return;
    chunk->failure = malloc(sizeof *r);
    if (chunk->failure != NULL) memcpy(chunk->failure, r, sizeof *r);
    else s->has_failed = !os_fail_allocation();
}

/* Reports the next job if its result is known: its chunks are done, at least up to the first one
 * that failed. */
static bool report_job(struct state *s) {
    struct job_pool_result result = {0};
    size_t job = s->chunks[s->reported].job, i = s->reported;
    for (; i < s->chunk_count && s->chunks[i].job == job && result.failure == NULL; i++) {
        const struct chunk *chunk = &s->chunks[i];
        if (!chunk->is_done) return false;
        result.runs += chunk->runs;
        result.steps += chunk->steps;
        result.clock_us += chunk->clock_us;
        result.seconds += chunk->seconds;
        result.failure = chunk->failure;
        result.broken = chunk->broken;
        result.broken_at = chunk->broken_at;
    }
    while (i < s->chunk_count && s->chunks[i].job == job) i++;
    s->reported = i;
    if (s->next < i) s->next = i; /* Seeds after a failure need not be run. */
    s->pool->finished(s->pool->context, job, &result);
    return true;
}

static void report(struct state *s) {
    while (s->reported < s->chunk_count && !interrupt_signal && !s->has_failed)
        if (!report_job(s)) return;
}

/* ---- processes ---- */

static struct scenario_job job_of(const struct state *s, const struct chunk *chunk) {
    struct scenario_job job = s->pool->jobs[chunk->job];
    job.first = chunk->first;
    job.last = chunk->last;
    return job;
}

static void start_chunks(struct state *s) {
    for (uint32_t i = 0; i < s->slot_count && s->next < s->chunk_count; i++) {
        struct slot *slot = &s->slots[i];
        if (slot->chunk != NULL) continue;
        slot->chunk = &s->chunks[s->next++];
        slot->chunk->seconds = clock_seconds();
        slot->run.job = job_of(s, slot->chunk);
        slot->run.kills = 0;
        if (scenario_job_start(&slot->run)) continue;
        slot->chunk = NULL;
        s->has_failed = true;
        return;
    }
}

/* Returns true if a child has ended. */
static bool poll_slots(struct state *s) {
    bool has_ended = false;
    for (uint32_t i = 0; i < s->slot_count; i++) {
        struct slot *slot = &s->slots[i];
        if (slot->chunk == NULL || !scenario_job_poll(&slot->run)) continue;
        s->has_failed = s->has_failed || slot->run.child.state == SUBPROCESS_FAILED;
        finish_chunk(s, slot->chunk, slot->run.result);
        slot->chunk = NULL;
        has_ended = true;
    }
    return has_ended;
}

static bool make_slots(struct state *s) {
    s->slots = calloc(s->pool->workers, sizeof *s->slots);
    if (s->slots == NULL) return os_fail_allocation();
    for (; s->slot_count < s->pool->workers; s->slot_count++) {
        struct scenario_job_process *run = &s->slots[s->slot_count].run;
        run->result = shared_memory_new(sizeof *run->result);
        if (run->result == NULL) return false;
    }
    return true;
}

static void run_forked(struct state *s) {
    uint32_t pause_us = 0;
    s->has_failed = !make_slots(s);
    while (s->reported < s->chunk_count && !interrupt_signal && !s->has_failed) {
        start_chunks(s);
        if (poll_slots(s)) pause_us = 0;
        else subprocess_backoff(&pause_us);
        report(s);
    }
    for (uint32_t i = 0; i < s->slot_count; i++) {
        struct slot *slot = &s->slots[i];
        subprocess_kill(&slot->run.child);
        if (slot->chunk != NULL) finish_chunk(s, slot->chunk, slot->run.result);
        shared_memory_free(slot->run.result, sizeof *slot->run.result);
    }
    free(s->slots);
}

static void run_unforked(struct state *s) {
    static struct scenario_job_result result;
    while (s->next < s->chunk_count && !interrupt_signal && !s->has_failed) {
        struct chunk *chunk = &s->chunks[s->next++];
        struct scenario_job job = job_of(s, chunk);
        chunk->seconds = clock_seconds();
        s->has_failed = !scenario_job_run_unforked(&job, &result);
        finish_chunk(s, chunk, &result);
        report(s);
    }
}

/* Counts the work of the jobs that were not reported. */
static void count_rest(const struct state *s, struct job_pool *pool) {
    for (size_t i = s->reported; i < s->chunk_count; i++) {
        pool->rest_runs += s->chunks[i].runs;
        pool->rest_steps += s->chunks[i].steps;
    }
}

bool job_pool_run(struct job_pool *pool) {
    assert(pool->workers <= CAMPAIGN_WORKERS_MAX);
    struct state s = {.pool = pool};
    s.has_failed = !split_jobs(&s);
    if (!s.has_failed && pool->workers == 0) run_unforked(&s);
    else if (!s.has_failed) run_forked(&s);
    count_rest(&s, pool);
    for (size_t i = 0; i < s.chunk_count; i++) free(s.chunks[i].failure);
    free(s.chunks);
    return !s.has_failed;
}
