/* shrink_driver.c - starts the child (shrink_child.h), polls for its results, and kills it if it
 * does not stop in time. */
#include "shrink_driver.h"

#include "base/os/clock.h"
#include "base/os/cpu_count.h"
#include "base/os/interrupt.h"
#include "base/os/shared_memory.h"
#include "node/catalog/nodes.h"
#include "shrink_child.h"

struct shrink_driver {
    struct shrink_input input;
    struct shrink_state *state;
    struct subprocess process;
};

static void run_in_child(void *context) {
    struct shrink_driver *r = context;
    interrupt_signal = 0; /* Only `stops` ends the session, so that its final trials still run. */
    shrink_child_run(&r->input, r->state);
}

static bool start_child(struct shrink_driver *r) {
    constexpr int SHRINK_HANG_SECONDS = 60;
    const uint32_t hang_seconds = r->input.hang_seconds;
    r->process =
        (struct subprocess){.work = run_in_child,
                            .context = r,
                            .progress = &r->state->progress,
                            .hang_seconds = hang_seconds != 0 ? hang_seconds : SHRINK_HANG_SECONDS,
                            .is_quiet = true};
    return supervisor_start(&r->process);
}

static void take_text(struct shrink_result *r) {
    uint32_t version = r->state->version;
    if (version == 0) return;
    r->version = version;
    r->text = r->state->texts[version % 2];
    r->size = r->state->sizes[version % 2];
    r->is_of_other_run = r->state->is_of_other_run[version % 2];
    r->failure = &r->state->failures[version % 2];
    r->description = &r->state->descriptions[version % 2];
    r->warnings = &r->state->warnings[version % 2];
    if (!r->failure->is_found) r->failure = nullptr;
}

/* The child was killed before it could confirm its best scenario, which is still worth more than the recording.
 * REQUIRES: the process has exited. */
static void take_draft(struct shrink_state *state) {
    const struct shrink_draft *draft = &state->drafts[state->draft_version % 2];
    const uint32_t slot = ++state->version % 2;
    struct text t = text_begin(state->texts[slot], SHRINK_TEXT_MAX);
    text_add(&t, "%s# No replay with the full limit of a stall has confirmed this scenario.\n",
             draft->text);
    state->sizes[slot] = t.length;
    state->failures[slot] = (struct signature){0};
    state->is_of_other_run[slot] = false;
    state->length = draft->length;
}

/* The note travels with the scenario into saved files, JUnit, merged results and HTML reports.
 * REQUIRES: the process has exited, so that the text no longer changes. */
static void note_cut(struct shrink_result *r, const struct shrink_input *input) {
    const char *reason = r->is_interrupted    ? "was interrupted"
                         : r->has_died        ? "failed"
                         : input->seconds > 0 ? "reached its time limit"
                                              : "used up its budget";
    uint32_t slot = r->state->version % 2;
    char *end = r->state->texts[slot] + r->state->sizes[slot];
    struct text t = text_begin(end, SHRINK_TEXT_MAX - r->state->sizes[slot]);
    text_add(&t, "# Shrinking %s. To continue, run 'raftsim shrink' on this file.\n", reason);
    if (t.is_cut) *end = 0;
    else r->state->sizes[slot] += t.length;
}

/* The child checks the time limit and Ctrl-C between two replays. It never gets there from a step
 * that does not end, so it is killed once it should have stopped and its heartbeat stands still for
 * longer than its replays take. After
 * a signal, heartbeats earn it no more time, unless it must confirm a stall after a single Ctrl-C. */
static enum subprocess_state wait_for_child(struct shrink_driver *driver,
                                            void (*progress)(void *context,
                                                             const struct shrink_result *),
                                            void *context, struct shrink_result *r) {
    const double patience_seconds = 2;
    double begin = clock_seconds(), heartbeat_at = 0, longest_gap = 0;
    uint64_t heartbeat = 0;
    uint32_t limit = driver->input.seconds, pause_us = 0;
    bool has_one_sigint = false;
    enum subprocess_state state;
    while ((state = subprocess_poll(&driver->process)) == SUBPROCESS_RUNNING) {
        r->seconds = clock_seconds() - begin;
        if (interrupt_signal == SIGINT && !r->is_interrupted) {
            interrupt_signal = 0; /* So that a second one shows. */
            has_one_sigint = true;
        }
        if (interrupt_signal || has_one_sigint) r->state->stops = r->is_interrupted = true;
        bool may_finish = !r->is_interrupted ||
                          ((r->state->has_stall || r->state->is_confirming) && !interrupt_signal);
        if (heartbeat != r->state->progress.heartbeat && may_finish) {
            if (r->seconds - heartbeat_at > longest_gap) longest_gap = r->seconds - heartbeat_at;
            heartbeat_at = r->seconds;
        }
        heartbeat = r->state->progress.heartbeat;
        bool should_stop = r->is_interrupted || (limit > 0 && r->seconds > limit);
        r->is_late = should_stop && r->seconds > heartbeat_at + patience_seconds +
                                                     (may_finish ? 2 * longest_gap : 0);
        if (r->is_late) break;
        if (r->version != r->state->version) take_text(r);
        progress(context, r);
        subprocess_backoff(&pause_us);
    }
    subprocess_kill(&driver->process);
    if (has_one_sigint && !interrupt_signal) interrupt_signal = SIGINT;
    r->seconds = clock_seconds() - begin;
    return r->is_late ? SUBPROCESS_DONE : state;
}

bool shrink_driver_run(const struct shrink_input *input,
                       void (*progress)(void *context, const struct shrink_result *), void *context,
                       struct shrink_result *out) {
    *out = (struct shrink_result){.state = shared_memory_new(sizeof *out->state)};
    struct shrink_driver driver = {.input = *input, .state = out->state};
    if (input->workers == 0) driver.input.workers = cpu_count();
    if (out->state == nullptr || !start_child(&driver)) return false;
    enum subprocess_state state = wait_for_child(&driver, progress, context, out);
    if (state == SUBPROCESS_FAILED) return false;
    bool has_stopped = out->is_late || out->is_interrupted || out->state->has_failure;
    out->has_died = state != SUBPROCESS_DONE;
    out->is_cut_short = !input->is_recorded_only && input->further == nullptr && has_stopped &&
                        !out->state->is_complete;
    if (out->is_cut_short && out->state->draft_version != 0) take_draft(out->state);
    if (out->is_cut_short && out->state->version != 0) note_cut(out, input);
    take_text(out);
    return true;
}

void shrink_result_free(struct shrink_result *r) {
    shared_memory_free(r->state, sizeof *r->state);
    *r = (struct shrink_result){0};
}

void shrink_input_expect(struct shrink_input *input, const struct outcome *outcome) {
    struct text t = text_begin(input->signature, sizeof input->signature);
    const struct violation *violation = outcome_violation(outcome);
    if (violation->is_found) violation_add_signature(&t, violation);
}

const struct node_impl *shrink_reference_for(const struct node_impl *impl) {
    const struct node_impl *raft = node_find("raft");
    return impl != raft ? raft : nullptr;
}

struct job shrink_input_job(const struct shrink_input *input) {
    return (struct job){.impl = input->impl,
                        .config = input->config,
                        .choices = input->choices,
                        .scenario = input->scenario,
                        .verdict = JOB_PASSED,
                        .first = input->seed,
                        .last = input->seed,
                        .enabled = input->enabled,
                        .passes_warnings = input->passes_warnings,
                        .hang_seconds = CAMPAIGN_HANG_SECONDS,
                        .is_quiet = true};
}
