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
#include "search/triage/finding_known.h"
#include "search/triage/later_failure.h"
#include "search/triage/outcome_text.h"
#include "search/triage/printer.h"
#include "search/triage/test.h"
#include "search/triage/tracing.h"
#include "search/triage/triage.h"
#include "summary.h"

/* The replay of a saved run. */
struct saved_replay {
    const struct common_options *options;
    const char *path;
    const struct saved_run *saved_run;
    const struct shrink_input *run; /* It has a scenario if the actions are replayed. */
    bool may_differ;                /* It has other checks, or ignores more, than the saved one. */
    struct job_result end;
};

/* The first word follows from the rule, which may have had another one when the run was saved. */
static const char *without_word(const char *outcome) {
    const char *blank = strchr(outcome, ' ');
    return blank != nullptr ? blank : outcome;
}

/* True if the run has ended as saved. A process that has died leaves neither its step nor its
 * digest. Actions lead to the same failure, on a clock of their own. With other checks than those
 * of the run it may end anywhere. */
static bool is_same(const struct saved_replay *r, const char *outcome) {
    const struct saved_run *a = r->saved_run;
    const struct outcome *f = &r->end.outcome;
    if (r->may_differ) return true;
    if (a->is_bytes)
        return r->end.has_failed || strcmp(a->build, saved_run_present_build(a, r->run->impl)) == 0;
    if (strcmp(without_word(outcome), without_word(a->outcome)) != 0) return false;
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

/* The finding gets the run. Returns false after Ctrl-C, or with os_error set. */
static bool play_saved_run(struct saved_replay *r, const struct run_file *file, struct triage *t,
                           struct finding *f) {
    static struct job_result later;
    const struct common_options *o = r->options;
    struct job job = shrink_input_job(r->run);
    job.named = o->campaign.named;
    job.is_unforked = o->no_fork;
    job.passes_warnings = run_file_may_continue(file);
    if (job.passes_warnings) {
        struct job to_warning = job;
        struct tracing own;
        tracing_begin(&own, &(struct common_options){.printer = o->printer});
        to_warning.passes_warnings = to_warning.is_unforked = false;
        to_warning.trace = &own.trace;
        if (!job_run(&to_warning, &r->end)) return false;
        f->warnings.first = r->end.outcome.result.violation;
        const bool is_known = known_find(o->campaign.known, &r->end.outcome) != nullptr;
        job.passes_warnings =
            !is_known && later_failure_follow(&job, &r->end, o->campaign.known, nullptr, &later);
        r->may_differ |= !job.passes_warnings && (is_known || r->end.outcome.is_named ||
                                                  finding_has_known_file(o->campaign.known));
    }
    job.is_quiet = false;
    job.trace = &t->tracing.trace;
    const bool is_done = job_run(&job, &r->end);
    tracing_end(&t->tracing, o);
    finding_set_run(f, &job, &r->end);
    finding_set_trace(f, tracing_of_finding(&t->tracing, o));
    finding_set(&f->saved_run, r->path);
    f->outcome.seed = 0;
    f->is_final = true;
    return is_done;
}

static void judge(const struct saved_replay *r, struct triage *t, struct finding *f) {
    const struct outcome_text text =
        outcome_describe(r->end.has_failed ? &r->end.outcome : nullptr);
    struct test test = {.kind = TEST_SAVED_RUN,
                        .path = r->path,
                        .result = &r->end,
                        .is_as_saved = strcmp(without_word(text.outcome),
                                              without_word(r->saved_run->outcome)) == 0};
    if (r->end.outcome.kills > 0) output_remark("the run was killed externally, and restarted");
    if (!is_same(r, text.outcome)) {
        report_mismatch(r, text.outcome, t->verdict);
        return;
    }
    if (r->end.has_failed) {
        f->test = &test;
        test.finding = f;
        triage_take(t, f);
        test.end = test.known != nullptr ? TEST_KNOWN : TEST_FAILED;
    } else {
        t->verdict->counts.passed++;
    }
    r->options->printer->test(&test);
    f->test = nullptr;
}

enum exit_code saved_replay_run(const struct common_options *o, const char *path,
                                struct verdict *v) {
    static struct saved_replay r;
    static struct triage t;
    static struct finding f;
    struct run_file file;
    if (!run_file_open(&file, o, path)) return EXIT_USAGE;
    struct saved_run *a = &file.saved_run;
    if (a->is_bytes) snprintf(a->origin, sizeof a->origin, "%zu bytes", a->size);
    const double start = clock_seconds();
    run_file_relax(&file, o);
    r = (struct saved_replay){.options = o,
                              .path = path,
                              .saved_run = a,
                              .run = &file.run,
                              .may_differ = o->has_checks || file.is_relaxed};
    real_inputs_keep_list(a->inputs != nullptr);
    triage_begin(&t, o, v);
    finding_begin(&f, o, file.run.impl, a->origin);
    const bool is_done = play_saved_run(&r, &file, &t, &f);
    f.run.config.options = a->config.options;
    v->counts.steps = r.end.outcome.result.steps;
    v->counts.seconds = r.end.seconds = clock_seconds() - start;
    if (is_done) judge(&r, &t, &f);
    else verdict_add_abort(v, "replay the run");
    real_inputs_keep_list(false);
    verdict_conclude(v, o->warnings_are_errors);
    o->printer->summary(&(struct summary){.kind = SUMMARY_SAVED_RUN, .campaign = &o->campaign}, v);
    finding_free(&f);
    triage_free(&t);
    run_file_close(&file);
    return v->code;
}
