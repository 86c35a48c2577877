/* server_trial.c - runs the trial, and reports the mistakes of a description that it shows. */
#include "server_trial.h"

#include <string.h>

#include "base/os/interrupt.h"
#include "base/os/shared_memory.h"
#include "base/os/terminal/output.h"
#include "key_value/requests/kv_state.h"
#include "node/server/server_client.h"
#include "node/server/server_node.h"
#include "run/seed/trial_phase.h"
#include "search/campaign/job.h"

/* The job's child writes it. */
struct server_trial {
    struct observer observer; /* First: the observer is this. */
    struct job_result result;
    bool has_written;
    char long_error[CLIENT_ERROR_SIZE];
    uint64_t decoded[WIRE_KIND_COUNT];
};

/* The nodes keep their output only in an observed run. */
static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    (void)p;
    ((struct server_trial *)self)->has_written = c->kv->write_count > 0;
}

static void conclude_trial(struct observer *self, const struct cluster *c,
                           const struct run_result *r) {
    struct server_trial *t = (struct server_trial *)self;
    (void)r;
    FOR_EACH_NODE (id, cluster_ids(c))
        if (server_long_error_of(id)[0] != 0)
            snprintf(t->long_error, sizeof t->long_error, "%s", server_long_error_of(id));
    memcpy(t->decoded, c->wire.totals, sizeof t->decoded);
}

static void report_decoded(const struct server_trial *t) {
    char counts[OUTPUT_TEXT_MAX];
    struct text text = text_begin(counts, sizeof counts);
    wire_add_counts(&text, t->decoded);
    if (text.length > 0) output_line(stderr, "decoded in a trial run: ", counts);
}

/* An election takes one or two timeouts, and a few more if the votes are split. */
static void check_failover(uint64_t took_us, uint64_t timeout_us, struct verdict *verdict) {
    constexpr int TIMEOUTS_USUAL_MAX = 8;
    const bool is_short = took_us < timeout_us / 2;
    if (took_us == 0 || (!is_short && took_us <= TIMEOUTS_USUAL_MAX * timeout_us)) return;
    verdict_add(verdict, EXIT_PASSED, "election-timeout",
                "replacing a leader took %s %.2f s, but election-timeout is %.3g s; faults and "
                "deadlines are scaled by that value, so correct it if it is wrong%s",
                is_short                                     ? "at most"
                : took_us >= TRIAL_TIMEOUTS_MAX * timeout_us ? "over"
                                                             : "about",
                (double)took_us / 1e6, (double)timeout_us / 1e6,
                is_short ? "" : "; if it is right, a bug of the server may delay the failover");
}

/* A list of peers may be written for a smaller cluster. */
static const char *advice_on_sizes(const struct campaign *c) {
    const bool is_large = c->request.nodes_max > profile_usual_nodes(&c->request);
    return is_large && node_facts(c->impl)->nodes_max == 0
               ? ", or state the server's sizes with 'nodes = ...'"
               : "";
}

static void report_no_write(const struct campaign *c, const struct server_trial *t,
                            struct verdict *verdict) {
    const struct violation *v = &t->result.outcome.result.violation;
    fputs("in a run without faults:\n", stderr);
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (e->step == 0 && !e->is_detail) output_line(stderr, "  ", e->text);
    if (t->long_error[0] != 0) output_line(stderr, "  in full, ", t->long_error);
    output_lines(stderr, "last output", t->result.description.log_lines);
    verdict_add(verdict, EXIT_UNREACHED, "no-write",
                "no write succeeds even without faults; check the description and the client%s",
                advice_on_sizes(c));
}

static void note_failure(const struct campaign *c, const struct server_trial *t,
                         struct verdict *verdict) {
    const struct violation *v = &t->result.outcome.result.violation;
    verdict_note(verdict, "a cluster of %u fails in its trial (seed %d), so check %s%s%s%s",
                 t->result.outcome.nodes, CAMPAIGN_TRIAL_SEED,
                 v->is_found && message_is_of_wire(v->message) ? "the decoder, and then the server"
                                                               : "the description and the client",
                 advice_on_sizes(c), t->long_error[0] != 0 ? "; in full, " : "", t->long_error);
}

/* A single seed usually reproduces a finding, and needs no trial. */
bool server_trial_run(const struct campaign *c, struct campaign_watcher *watcher,
                      struct verdict *verdict, struct campaign_result *result) {
    if (!node_facts(c->impl)->has_description || c->first == c->last) return true;
    struct job job = job_of_seed(c, CAMPAIGN_TRIAL_SEED, nullptr);
    if (config_problem(&job.config) != nullptr) return true;
    struct server_trial *t = exit_if_null(shared_memory_new(sizeof *t));
    t->observer.observe = observe;
    job.observer = &t->observer;
    job.conclude = conclude_trial;
    const bool has_run = job_run_shared(&job, &t->result);
    result->is_failed = !has_run && !interrupt_signal;
    result->error = os_error;
    const bool has_failed = has_run && t->result.has_failed;
    const bool is_stuck =
        has_failed && t->result.outcome.kind == OUTCOME_STALLED && !t->has_written;
    report_decoded(t);
    check_failover(t->result.outcome.result.failover_us, node_facts(c->impl)->election_min_us,
                   verdict);
    if (is_stuck) report_no_write(c, t, verdict);
    else if (has_failed) note_failure(c, t, verdict);
    const bool is_among_seeds = c->first + c->shard - 1 == CAMPAIGN_TRIAL_SEED;
    watcher->begins_with_trial = has_failed && !is_stuck && !is_among_seeds;
    shared_memory_free(t, sizeof *t);
    return !is_stuck && !result->is_failed;
}

void server_trial_conclude(const struct campaign_watcher *watcher,
                           const struct campaign_result *result, struct verdict *verdict) {
    if (!watcher->begins_with_trial || result->has_failed_trial || result->is_interrupted) return;
    verdict_add(verdict, EXIT_UNREACHED, "trial",
                "the trial has failed, but its repetition has passed or was cut off; run it alone "
                "with --seed %d",
                CAMPAIGN_TRIAL_SEED);
}
