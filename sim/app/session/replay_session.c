/* replay_session.c - replays the choices or the actions of a run, and compares the outcome with
 * the saved one. */
#include "replay_session.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "app/output/junit.h"
#include "app/output/last_line.h"
#include "base/os/clock.h"
#include "base/os/os_error.h"
#include "node/host/real_inputs.h"
#include "run/scenario/file_list.h"
#include "run/scenario/saved_run_source.h"
#include "search/campaign/job.h"
#include "search/triage/run_file.h"
#include "search/triage/tracing.h"

/* The replay of a saved run. */
struct replay {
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
static bool is_same(const struct replay *r, const char *outcome) {
    const struct saved_run *a = r->saved_run;
    const struct outcome *f = &r->end.outcome;
    if (r->options->has_checks) return true;
    if (a->is_bytes)
        return r->end.has_failed || strcmp(a->build, saved_run_present_build(a, r->run->impl)) == 0;
    if (strcmp(outcome, a->outcome) != 0) return false;
    if (r->run->scenario != NULL || r->end.has_died) return true;
    return f->result.steps == a->at_step && f->result.digest == a->digest;
}

/* Where neither choices nor actions lead to the end that was saved, suggests what to do. */
static void print_advice(const struct replay *r) {
    char scenario[PATH_MAX];
    path_beside(r->path, ".scn", scenario, sizeof scenario);
    if (r->run->scenario != NULL && !r->end.has_failed)
        fputs("the finding no longer reproduces; unless you have fixed it, ", stderr);
    else fputs("this build does not reproduce the run; ", stderr);
    if (access(scenario, R_OK) == 0) fprintf(stderr, "try its scenario: %s\n", scenario);
    else fputs("use the build that saved it, or search again with 'raftsim run'\n", stderr);
}

/* The run was saved from a fresh process, as it is replayed in one, so no earlier run is the cause. */
static void print_nondeterminism(const struct replay *r) {
    char causes[2 * OUTPUT_TEXT_MAX];
    struct text t = text_begin(causes, sizeof causes);
    nondeterminism_add_causes(&t, CAUSE_PROCESS, node_language_of(r->run->impl));
    fputs("nondeterminism: the same build gave two results\n", stderr);
    if (r->saved_run->text[0] != 0) output_line(stderr, "  the saved run: ", r->saved_run->text);
    output_line(stderr, "  ", causes);
}

/* Returns false, and prints nothing, if all real files of the saved run are as they were. */
static bool print_changed_inputs(const struct replay *r) {
    char lines[2 * PATH_MAX], scenario[PATH_MAX];
    struct text t = text_begin(lines, sizeof lines);
    const char *inputs = r->saved_run->inputs;
    if (inputs == NULL || real_inputs_add_changed(inputs, "\n  ", &t) == 0) return false;
    fprintf(stderr, "the run has read real files that have changed since:%s\n", lines);
    path_beside(r->path, ".scn", scenario, sizeof scenario);
    if (access(scenario, R_OK) == 0)
        fprintf(stderr, "restore them, or try its scenario: %s\n", scenario);
    else fputs("restore them, or search again with 'raftsim run'\n", stderr);
    return true;
}

static enum exit_code report_mismatch(const struct replay *r, const char *outcome) {
    const struct saved_run *a = r->saved_run;
    const struct run_result *now = &r->end.outcome.result;
    bool is_same_build = strcmp(a->build, saved_run_present_build(a, r->run->impl)) == 0;
    fprintf(stderr, "raftsim: %s: ", r->path);
    if (!a->is_bytes)
        fprintf(stderr, "saved as '%s' at step %" PRIu64 ", digest %016" PRIx64 "; ", a->outcome,
                a->at_step, a->digest);
    if (r->end.has_failed && r->end.outcome.kind == OUTCOME_NONDETERMINISTIC)
        fprintf(stderr, "in the replay, %s at step %" PRIu64, now->reason, now->steps);
    else
        fprintf(stderr, "replayed as '%s' at step %" PRIu64 ", digest %016" PRIx64, outcome,
                now->steps, now->digest);
    fputs(": ", stderr);
    if (is_same_build && print_changed_inputs(r)) return EXIT_UNREACHED;
    if (is_same_build) print_nondeterminism(r);
    else print_advice(r);
    return is_same_build ? EXIT_NONDETERMINISTIC : EXIT_UNREACHED;
}

static void describe(const struct replay *r, struct finding *f) {
    finding_begin(f, r->options, r->run->impl, r->saved_run->origin);
    f->outcome = r->end.outcome;
    f->node_options = r->run->config.options;
    finding_set(&f->saved_run, r->path);
    /* A replay that has left its recorded choices ends anywhere. */
    if (f->outcome.kind == OUTCOME_NONDETERMINISTIC) return;
    f->description = r->end.description;
    finding_set_trace(f, tracing_of_finding(&r->tracing, r->options));
}

static void show(const struct replay *r, const struct finding *f) {
    const struct common_options *o = r->options;
    const struct run_result *result = &r->end.outcome.result;
    if (r->end.has_failed) {
        finding_print(f);
        if (o->format == OUTPUT_TEXT && !o->is_quiet &&
            strcmp(outcome_describe(&r->end.outcome).outcome, r->saved_run->outcome) == 0)
            puts("reproduced the finding of the saved run");
    } else if (o->format == OUTPUT_TEXT) {
        printf("no violation: %" PRIu64 " steps, digest %016" PRIx64 "\n", result->steps,
               result->digest);
    } else {
        struct json_writer w = json_begin_line(stdout, "held");
        json_put_uint(&w, "step", result->steps);
        json_put_digest(&w, "digest", result->digest);
        json_end_line(&w);
    }
}

static bool save_junit(const struct replay *r, const struct finding *f, double seconds) {
    const struct common_options *o = r->options;
    struct junit junit;
    struct store_error error;
    if (o->junit == NULL) return true;
    junit_begin(&junit, "runs");
    junit_add_replay(&junit, r->path, r->end.has_failed ? f : NULL, seconds);
    return junit_end(&junit, o->junit, &error) || output_fail("--junit: %s", error.text);
}

static enum exit_code report_outcome(const struct replay *r, double seconds) {
    struct outcome_text text = outcome_describe(r->end.has_failed ? &r->end.outcome : NULL);
    if (r->end.outcome.kills > 0)
        fprintf(stderr, "raftsim: the run was killed externally, and restarted\n");
    if (!is_same(r, text.outcome)) return report_mismatch(r, text.outcome);
    struct finding f;
    describe(r, &f);
    show(r, &f);
    bool is_saved = save_junit(r, &f, seconds);
    finding_free(&f);
    if (r->options->format == OUTPUT_TEXT && !r->options->is_quiet)
        last_line_print(&(struct last_line){.passed = !r->end.has_failed,
                                            .failed = r->end.has_failed,
                                            .errors = !is_saved,
                                            .steps = r->end.outcome.result.steps,
                                            .seconds = seconds});
    if (!is_saved) return EXIT_INTERNAL;
    return r->end.has_failed ? exit_code_of(r->end.outcome.kind) : EXIT_PASSED;
}

static enum exit_code replay(const struct common_options *o, const char *path,
                             const struct run_file *file) {
    static struct replay r;
    r.options = o;
    r.path = path;
    r.saved_run = &file->saved_run;
    r.run = &file->run;
    tracing_begin(&r.tracing, o);
    double start = clock_seconds();
    struct job job = shrink_input_job(r.run);
    job.is_quiet = false;
    job.is_unforked = o->no_fork;
    job.trace = &r.tracing.trace;
    bool is_done = job_run(&job, &r.end);
    if (job.scenario != NULL) r.end.outcome.nodes = r.saved_run->config.nodes;
    tracing_end(&r.tracing, o);
    if (!is_done) os_error_print("replay the run");
    return is_done ? report_outcome(&r, clock_seconds() - start) : EXIT_INTERNAL;
}

enum exit_code replay_session_run(const struct common_options *o, const char *path) {
    struct run_file file;
    if (!run_file_open(&file, o, path)) return EXIT_USAGE;
    struct saved_run *a = &file.saved_run;
    if (a->is_bytes) snprintf(a->origin, sizeof a->origin, "%zu bytes", a->size);
    real_inputs_keep_list(a->inputs != NULL);
    enum exit_code code = replay(o, path, &file);
    real_inputs_keep_list(false);
    run_file_close(&file);
    return code;
}
