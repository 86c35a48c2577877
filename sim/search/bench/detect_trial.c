/* detect_trial.c - runs a trial in a child process, and continues it in another if the child dies. */
#include "detect_trial.h"

#include <string.h>

#include "base/os/clock.h"
#include "base/os/shared_memory.h"
#include "bound_schedule.h"

const char *method_name(uint32_t method) {
    if (method == METHOD_EXPLORE) return "explore";
    return method == METHOD_FUZZ ? "fuzz" : profile_table[method].name;
}

bool method_find(const char *name, uint32_t *out) {
    for (*out = 0; *out < METHOD_COUNT; ++*out)
        if (strcmp(name, method_name(*out)) == 0) return true;
    return false;
}

/* ---- profiles ---- */

static void add_run(struct detect_sample *s, uint64_t steps) {
    s->runs++;
    s->steps += steps;
    s->last_steps = steps;
}

/* An undecided run says nothing about the node. */
static void run_trial_seed(const struct detect_trial *t, struct simulator *s,
                           struct detect_sample *out) {
    struct cluster_config config;
    struct choices choices;
    struct run_result result;
    campaign_draw(&t->experiment->campaign, out->seed, nullptr, &config, &choices);
    run_execute(s, &config, &choices, &result);
    add_run(out, result.steps);
    out->seconds = t->seconds_before + clock_cpu_seconds(0);
    out->is_detected = result.violation.is_found;
    out->check = result.violation.check;
}

static void run_seeds(const struct detect_trial *t, struct simulator *s,
                      struct detect_sample *out) {
    for (;; out->seed++) {
        run_trial_seed(t, s, out);
        if (out->is_detected || out->seconds >= t->experiment->campaign.seconds) break;
    }
}

/* ---- model checking ---- */

static void run_searches(const struct detect_trial *t, struct simulator *s,
                         struct detect_sample *out) {
    struct bound_schedule schedule = {.simulator = s,
                                      .nodes =
                                          profile_usual_nodes(&t->experiment->campaign.request),
                                      .seconds = t->experiment->campaign.seconds};
    bound_schedule_run(&schedule);
    if (schedule.has_no_memory) {
        os_fail_allocation();
        subprocess_fail();
    }
    out->runs = schedule.searches;
    out->steps = schedule.performed;
    out->seconds = clock_cpu_seconds(0);
    out->is_detected = schedule.is_found;
    out->check = schedule.check;
}

/* ---- the child of either method ---- */

/* The core's assertions, and the contract of node.h, see more than any level of host.h does. A
 * user's Raft need not have such assertions, so they would overstate what raftsim finds. */
static bool sees_internals(const struct detect_trial *t) {
    return t->oracle == ORACLE_ANY && campaign_level(&t->experiment->campaign) == LEVEL_NODE_H;
}

static void run_in_child(void *context) {
    const struct detect_trial *t = context;
    check_set enabled = t->experiment->campaign.enabled;
    if (t->oracle == ORACLE_CLIENT) enabled &= CHECK_OF_CLIENTS;
    if (!t->experiment->is_hosted && !sees_internals(t)) enabled &= ~check_bit(CHECK_CONTRACT);
    struct simulator s;
    supervisor_simulator_new(&s, t->experiment->campaign.impl, enabled, &t->shared->place);
    if (t->experiment->method == METHOD_EXPLORE) run_searches(t, &s, &t->shared->sample);
    else run_seeds(t, &s, &t->shared->sample);
    simulator_free(&s);
}

static bool start_child(struct detect_trial *t) {
    t->seconds_before = t->shared->sample.seconds;
    t->shared->place = (struct cluster_place){0};
    t->child = (struct subprocess){.work = run_in_child,
                                   .context = t,
                                   .progress = &t->shared->progress,
                                   .hang_seconds = t->experiment->campaign.hang_seconds,
                                   .is_quiet = true};
    return supervisor_start(&t->child);
}

/* If the child was killed from outside, its seed is run again. */
static void record_crash(struct detect_trial *t) {
    struct detect_sample *s = &t->shared->sample;
    s->seconds = t->seconds_before + subprocess_cpu_seconds(&t->child);
    if (supervisor_was_killed_externally(&t->child)) return;
    add_run(s, t->shared->place.step);
    s->is_detected = sees_internals(t);
    s->check = CHECK_COUNT;
    if (!s->is_detected) s->seed++;
}

/* The client oracle resumes at the seed of the first detection, because no check fired before it.
 * Returns false if there was no detection, so that nothing is left to run. */
static bool switch_to_client_oracle(struct detect_trial *t) {
    struct detect_sample *s = &t->shared->sample;
    if (!s->is_detected) {
        t->samples[ORACLE_CLIENT] = *s;
        return false;
    }
    s->runs--;
    s->steps -= s->last_steps;
    s->is_done = s->is_detected = false;
    t->oracle = ORACLE_CLIENT;
    return true;
}

/* If this returns TRIAL_RESTARTED, the caller must start the next child. */
static enum detect_trial_state poll_child(struct detect_trial *t) {
    struct detect_sample *s = &t->shared->sample;
    enum subprocess_state state = subprocess_poll(&t->child);
    if (state == SUBPROCESS_RUNNING) return TRIAL_RUNNING;
    if (state == SUBPROCESS_FAILED) return TRIAL_FAILED;
    if (state != SUBPROCESS_DONE) record_crash(t);
    bool has_time = s->seconds < t->experiment->campaign.seconds;
    if (state != SUBPROCESS_DONE && !s->is_detected && has_time) return TRIAL_RESTARTED;
    s->is_done = true;
    t->samples[t->oracle] = *s;
    if (t->oracle == ORACLE_ANY && t->has_client && switch_to_client_oracle(t))
        return TRIAL_RESTARTED;
    return TRIAL_DONE;
}

/* ---- fuzzers ---- */

static enum detect_trial_state poll_fuzzers(struct detect_trial *t) {
    bool is_running = fuzz_trial_poll(&t->fuzz);
    bool has_time = t->fuzz.cpu_seconds < t->experiment->campaign.seconds;
    if (is_running && has_time) return TRIAL_RUNNING;
    bool is_detected = t->fuzz.finder != nullptr;
    if (!is_detected && has_time) return TRIAL_FAILED;
    t->samples[ORACLE_ANY] =
        (struct detect_sample){.is_done = true,
                               .is_detected = is_detected,
                               .seed = t->shared->sample.seed,
                               .seconds = t->fuzz.cpu_seconds,
                               .check = is_detected ? t->fuzz.finder->check : CHECK_COUNT};
    fuzz_trial_stop(&t->fuzz);
    return TRIAL_DONE;
}

/* ---- trials ---- */

bool detect_trial_new(struct detect_trial *t) {
    *t = (struct detect_trial){.shared = shared_memory_new(sizeof *t->shared)};
    return t->shared != nullptr;
}

void detect_trial_free(struct detect_trial *t) {
    subprocess_kill(&t->child);
    fuzz_trial_stop(&t->fuzz);
    shared_memory_free(t->shared, sizeof *t->shared);
}

bool detect_trial_start(struct detect_trial *t, const struct detect_experiment *experiment,
                        uint32_t number, struct detect_sample samples[ORACLE_COUNT],
                        bool has_client) {
    constexpr int SEEDS_SHIFT = 32; /* No trial uses this many seeds. */
    bool is_campaign = experiment->method < PROFILE_COUNT;
    t->experiment = experiment;
    t->samples = samples;
    t->has_client = has_client && is_campaign;
    t->oracle = ORACLE_ANY;
    t->shared->sample = (struct detect_sample){.seed = number + 1};
    if (experiment->method == METHOD_FUZZ)
        return fuzz_trial_start(&t->fuzz, &experiment->campaign, number + 1);
    if (is_campaign) t->shared->sample.seed <<= SEEDS_SHIFT;
    return start_child(t);
}

enum detect_trial_state detect_trial_poll(struct detect_trial *t) {
    enum detect_trial_state state =
        t->experiment->method == METHOD_FUZZ ? poll_fuzzers(t) : poll_child(t);
    if (state == TRIAL_DONE) t->experiment = nullptr;
    if (state == TRIAL_RESTARTED && !start_child(t)) return TRIAL_FAILED;
    return state;
}
