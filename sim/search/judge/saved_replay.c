/* saved_replay.c - replays a saved run, and explains why it has not ended as it was saved. */
#include "saved_replay.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "node/host/real_inputs.h"
#include "run/scenario/file_list.h"
#include "run/scenario/saved_run_source.h"
#include "search/triage/outcome_text.h"
#include "search/triage/tracing.h"

/* The replay of a saved run. */
struct saved_replay {
    const struct common_options *options;
    const char *path;
    const struct saved_run *saved_run;
    const struct shrink_input *run; /* It has a scenario if the actions are replayed. */
    struct tracing tracing;
    struct job_result end;
};

/* True if the run has ended as saved. A process that has died leaves neither its step nor its
 * digest. Actions lead to the same failure, on a clock of their own. With other checks than those
 * of the run it may end anywhere. */
static bool is_same(const struct saved_replay *r, const char *outcome) {
    const struct saved_run *a = r->saved_run;
    const struct outcome *f = &r->end.outcome;
    if (r->options->has_checks) return true;
    if (a->is_bytes)
        return r->end.has_failed || strcmp(a->build, saved_run_present_build(a, r->run->impl)) == 0;
    if (strcmp(outcome, a->outcome) != 0) return false;
    if (r->run->scenario != nullptr || r->end.has_died) return true;
    return f->result.steps == a->at_step && f->result.digest == a->digest;
}

static void add_way_on(const struct saved_replay *r, const char *before, const char *otherwise,
                       struct text *t) {
    char scenario[PATH_MAX];
    path_beside(r->path, ".scn", scenario, sizeof scenario);
    if (access(scenario, R_OK) == 0) text_add(t, "%stry its scenario: %s", before, scenario);
    else text_add(t, "%s, or search again with 'raftsim run'", otherwise);
}

/* The run was saved from a fresh process, as it is replayed in one, so no earlier run is the cause of nondeterminism. */
static enum exit_code explain_mismatch(const struct saved_replay *r, struct text *t) {
    const struct saved_run *a = r->saved_run;
    char files[2 * PATH_MAX];
    struct text changed = text_begin(files, sizeof files);
    if (strcmp(a->build, saved_run_present_build(a, r->run->impl)) != 0) {
        text_add(t, r->run->scenario != nullptr && !r->end.has_failed
                        ? "the finding no longer reproduces; unless you have fixed it, "
                        : "this build does not reproduce the run; ");
        add_way_on(r, "", "use the build that saved it", t);
        return EXIT_UNREACHED;
    }
    if (a->inputs != nullptr && real_inputs_add_changed(a->inputs, " ", &changed) > 0) {
        text_add(t, "the run has read real files that have changed since:%s; ", files);
        add_way_on(r, "restore them, or ", "restore them", t);
        return EXIT_UNREACHED;
    }
    text_add(t, "nondeterminism: the same build gave two results; ");
    if (a->text[0] != 0) text_add(t, "the saved run: %s; ", a->text);
    nondeterminism_add_causes(t, CAUSE_PROCESS, node_language_of(r->run->impl));
    return EXIT_NONDETERMINISTIC;
}

static void report_mismatch(const struct saved_replay *r, const char *outcome, struct verdict *v) {
    const struct saved_run *a = r->saved_run;
    const struct run_result *now = &r->end.outcome.result;
    char words[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(words, sizeof words);
    if (!a->is_bytes)
        text_add(&t, "saved as '%s' at step %" PRIu64 ", digest %016" PRIx64 "; ", a->outcome,
                 a->at_step, a->digest);
    if (r->end.has_failed && r->end.outcome.kind == OUTCOME_NONDETERMINISTIC)
        text_add(&t, "in the replay, %s at step %" PRIu64 ": ", now->reason, now->steps);
    else
        text_add(&t, "replayed as '%s' at step %" PRIu64 ", digest %016" PRIx64 ": ", outcome,
                 now->steps, now->digest);
    const enum exit_code code = explain_mismatch(r, &t);
    verdict_add(v, code, "other-end", "%s: %s", r->path, words);
}

static void describe(const struct saved_replay *r, struct finding *f) {
    finding_begin(f, r->options, r->run->impl, r->saved_run->origin);
    f->outcome = r->end.outcome;
    f->node_options = r->run->config.options;
    finding_set(&f->saved_run, r->path);
    /* A replay that has left its recorded choices ends anywhere. */
    if (f->outcome.kind == OUTCOME_NONDETERMINISTIC) return;
    f->description = r->end.description;
    finding_set_trace(f, tracing_of_finding(&r->tracing, r->options));
}

static void judge(const struct saved_replay *r, struct verdict *v) {
    const struct outcome_text text =
        outcome_describe(r->end.has_failed ? &r->end.outcome : nullptr);
    if (r->end.outcome.kills > 0) output_remark("the run was killed externally, and restarted");
    if (!is_same(r, text.outcome)) report_mismatch(r, text.outcome, v);
    else if (r->end.has_failed) verdict_add_outcome(v, &r->end.outcome);
    else v->counts.passed++;
}

void saved_replay_run(const struct common_options *o, const char *path, struct run_file *file,
                      struct verdict *v, struct finding *out) {
    struct saved_run *a = &file->saved_run;
    struct saved_replay r = {.options = o, .path = path, .saved_run = a, .run = &file->run};
    if (a->is_bytes) snprintf(a->origin, sizeof a->origin, "%zu bytes", a->size);
    real_inputs_keep_list(a->inputs != nullptr);
    tracing_begin(&r.tracing, o);
    const double start = clock_seconds();
    struct job job = shrink_input_job(r.run);
    job.is_quiet = false;
    job.is_unforked = o->no_fork;
    job.trace = &r.tracing.trace;
    const bool is_done = job_run(&job, &r.end);
    if (job.scenario != nullptr) r.end.outcome.nodes = a->config.nodes;
    tracing_end(&r.tracing, o);
    v->counts.steps = r.end.outcome.result.steps;
    v->counts.seconds = clock_seconds() - start;
    if (is_done) judge(&r, v);
    else verdict_add_abort(v, "replay the run");
    real_inputs_keep_list(false);
    describe(&r, out);
    verdict_conclude(v, o->warnings_are_errors);
}
