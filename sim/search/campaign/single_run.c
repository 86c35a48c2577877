/* single_run.c - executes one run, and repeats it if its process was killed from outside. */
#include "single_run.h"

#include "base/os/interrupt.h"
#include "base/os/shared_memory.h"
#include "slice.h"
#include "supervisor.h"

struct single_run single_run_of_seed(const struct campaign *c, uint64_t seed,
                                     struct choice_list *record) {
    struct single_run run = {.impl = c->impl,
                             .enabled = c->enabled,
                             .hang_seconds = c->hang_seconds,
                             .is_quiet = true,
                             .campaign = c};
    campaign_draw(c, seed, record, &run.config, &run.choices);
    return run;
}

static void execute(const struct single_run *run, struct simulator *s, struct run_result *out) {
    struct trace trace;
    struct choices choices = run->choices;
    s->cluster->observer = run->observer;
    if (run->trace != NULL) {
        trace = *run->trace;
        trace.observer.next = run->observer;
        s->cluster->observer = &trace.observer;
    }
    run_execute(s, &run->config, &choices, out);
    if (run->trace != NULL && s->description != NULL)
        trace_explain(&trace, s->cluster, &out->violation, s->description);
    if (run->conclude != NULL) run->conclude(run->observer, s->cluster, out);
    if (run->machines != NULL) checks_describe_machines(s->checks, run->machines);
    simulator_free(s);
}

struct shared_run {
    const struct single_run *run; /* Also valid in the child, which is a copy of the parent. */
    struct subprocess_progress progress;
    struct cluster_place place;
    struct run_result result;
    struct description description;
};

static void clear_result(void *context) {
    struct shared_run *shared = context;
    const struct single_run *run = shared->run;
    *shared = (struct shared_run){.run = run};
    if (run->choices.record != NULL) run->choices.record->count = 0;
}

static void execute_in_child(void *context) {
    struct shared_run *shared = context;
    struct simulator s;
    supervisor_simulator_new(&s, shared->run->impl, shared->run->enabled, &shared->place);
    s.description = &shared->description;
    if (shared->run->campaign != NULL) slice_run_after(shared->run->campaign, &s, &(uint64_t){0});
    execute(shared->run, &s, &shared->result);
}

bool single_run_execute(const struct single_run *run, struct finding *out, bool *has_finding) {
    struct shared_run *shared = shared_memory_new(sizeof *shared);
    if (shared == NULL) return false;
    struct subprocess child = {.work = execute_in_child,
                               .context = shared,
                               .progress = &shared->progress,
                               .hang_seconds = run->hang_seconds,
                               .is_quiet = run->is_quiet};
    shared->run = run;
    uint32_t kills = supervisor_run(&child, clear_result);
    *out = (struct finding){.nodes = run->config.nodes, .result = shared->result, .kills = kills};
    if (run->description != NULL) *run->description = shared->description;
    *has_finding = child.state != SUBPROCESS_DONE || finding_classify(out);
    if (child.state != SUBPROCESS_DONE) supervisor_report(&child, &shared->place, out);
    shared_memory_free(shared, sizeof *shared);
    return child.state != SUBPROCESS_FAILED && !interrupt_signal;
}

bool single_run_execute_unforked(const struct single_run *run, struct finding *out,
                                 bool *has_finding) {
    struct simulator s;
    if (!simulator_new(&s, run->impl, run->enabled)) return os_fail_allocation();
    s.description = run->description;
    *out = (struct finding){.nodes = run->config.nodes};
    execute(run, &s, &out->result);
    *has_finding = finding_classify(out);
    return true;
}
