/* seed_campaign.c - runs the seeds, and concludes with the reasons other than findings for
 * which a campaign fails. */
#include "seed_campaign.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <string.h>

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "base/os/threaded_library.h"
#include "base_comparison.h"
#include "conclusion.h"
#include "idle_test.h"
#include "node/catalog/nodes.h"
#include "search/campaign/resume_file.h"
#include "search/triage/known_policy.h"
#include "search/triage/printer.h"
#include "search/triage/repro_command.h"
#include "search/triage/run_file.h"
#include "search/triage/seed_findings.h"
#include "server_trial.h"

/* A finding at the end of a timed campaign may be repeated, saved and shrunk for this much longer. */
constexpr int FINDING_GRACE_SECONDS = 5;

static void on_killed(void *context, uint64_t seed, int signal_number) {
    progress_line_clear(&((struct triage *)context)->line);
    fprintf(stderr,
            "raftsim: seed %" PRIu64 ": its worker was killed externally by %s; restarting it\n",
            seed, crash_signal_name(signal_number));
}

/* The seconds that the campaign will still take; negative: unknown. */
static double time_left(const struct campaign *c, const struct tally *tally, double seconds) {
    if (c->seconds > 0 && seconds >= (double)c->seconds) return 0; /* The last seeds are ending. */
    double left = c->seconds > 0 ? (double)c->seconds - seconds : -1;
    if (tally->runs == 0 || seconds <= 0) return left;
    double of_seeds = (double)(campaign_seeds(c) - tally->runs) * seconds / (double)tally->runs;
    return left < 0 || of_seeds < left ? of_seeds : left;
}

static void on_progress(void *context, const struct campaign *c, const struct tally *tally,
                        double seconds) {
    struct triage *s = context;
    char words[OUTPUT_TEXT_MAX];
    struct text t = text_begin(words, sizeof words);
    if (s->options->is_quiet || !progress_line_is_due(&s->line)) return;
    double left = time_left(c, tally, seconds);
    text_add(&t, "%" PRIu64, tally->runs);
    if (c->seconds == 0 || s->options->has_seeds) text_add(&t, " of %" PRIu64, campaign_seeds(c));
    const double rate = seconds > 0 ? (double)tally->runs / seconds : 0;
    text_add(&t, " seeds");
    if (rate >= 1) text_add(&t, ", %.0f/s", rate);
    else if (rate > 0) text_add(&t, ", %.1f s each", 1 / rate);
    if (tally->failures > 0) text_add(&t, ", %" PRIu64 " failed", tally->failures);
    if (left >= 0) text_add(&t, ", %.0f s left", left);
    progress_line_show(&s->line, "%s", words);
}

/* Runs the one seed of the campaign with a trace. The campaign runs it again for the verdict. */
static bool trace_seed(struct triage *s, const struct campaign *c) {
    static struct job_result result;
    struct job job = job_of_seed(c, c->first, nullptr);
    if (config_problem(&job.config) != nullptr) return true; /* The campaign reports it. */
    job.trace = &s->tracing.trace;
    bool is_done = job_run(&job, &result);
    /* The process dies of SIGPIPE if the reader of the trace has left. */
    if (is_done && result.has_failed && result.outcome.signal != SIGPIPE)
        s->verdict->failed_option = "--trace";
    tracing_end(&s->tracing, s->options);
    s->tracing.trace.ring = s->tracing.ring = nullptr; /* It was printed. */
    if (!is_done) os_error_print("trace the run");
    return is_done || interrupt_signal;
}

static bool export_seed(const struct common_options *o, struct verdict *v) {
    const struct campaign *c = &o->campaign;
    struct shrink_input run = repetition_input(c, c->first);
    if (config_problem(&run.config) != nullptr) return true; /* The campaign reports it. */
    return run_file_export(o, run, v) || interrupt_signal;
}

static void check_slow_seed(struct triage *s, const struct slow_seed *slow) {
    const struct common_options *o = s->options;
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    repro_command(&o->campaign, o->program, slow->seed, &t);
    verdict_add(s->verdict, EXIT_PASSED, "slow-seed",
                "seed %" PRIu64 " was cut off without a verdict after %.1f s, at step %" PRIu64
                "%s%s",
                slow->seed, slow->seconds, slow->steps,
                t.is_cut ? "" : "; run it with: ", t.is_cut ? "" : command);
}

static void check_preemption(struct verdict *v) {
    const char *library = threaded_library_without_preemption();
    if (library == nullptr) return;
    verdict_add(v, EXIT_PASSED, "preemption",
                "the threads of %s offer almost no preemption points, so their races stay hidden; "
                "compile it with -fsanitize-coverage=trace-pc, or in Rust with "
                "-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=3 "
                "-Cllvm-args=-sanitizer-coverage-trace-pc",
                library);
}

/* Adds the reasons, other than findings, for which the campaign does not pass. */
static void check_result(struct triage *s, const struct campaign_result *r) {
    const struct campaign *c = &s->options->campaign;
    struct verdict *v = s->verdict;
    bool is_stopped = r->findings > 0 && !c->keep_going;
    verdict_check_faults(v, c, &r->tally);
    check_preemption(v);
    verdict_check_packet_bytes(v, r);
    for (uint32_t i = 0; i < r->slow_seed_count; i++) check_slow_seed(s, &r->slow_seeds[i]);
    if (r->is_failed && r->error.number == ENOMEM)
        verdict_add(v, EXIT_INTERNAL, "worker", "a worker of raftsim is out of memory: %s",
                    r->error.operation);
    else if (r->is_failed && r->error.number == OS_ERROR_DESCRIPTION)
        verdict_add(v, EXIT_USAGE, "worker", "%s", r->error.operation);
    else if (r->is_failed && r->error.number == OS_ERROR_INTERNAL)
        verdict_add(v, EXIT_INTERNAL, "worker", "%s: %s", r->error.operation,
                    os_error_cause(&r->error));
    else if (r->is_failed)
        verdict_add(v, EXIT_INTERNAL, "worker", "cannot start worker: %s: %s", r->error.operation,
                    strerror(r->error.number));
    else if (r->is_interrupted)
        verdict_add(v, EXIT_INTERRUPTED, "interrupted", "the campaign was interrupted");
    else if (r->has_invalid_seed && !is_stopped)
        verdict_add(v, EXIT_USAGE, "setting", "--set conflicts with seed %" PRIu64 ": %s",
                    r->invalid_seed, r->invalid_reason);
    else if (r->tally.runs == 0 && campaign_seeds(c) > 0 && v->code == EXIT_PASSED)
        verdict_add(v, EXIT_UNREACHED, "time", "no seed finished within the time limit");
    else if (c->until_covered > 0 && !r->is_covered && !is_stopped)
        verdict_add(
            v, EXIT_UNREACHED, "coverage",
            "too few seeds: a coverage point was never hit, or the last seeds added coverage");
}

/* `differential` is nullptr without --base. */
static void report_result(struct triage *s, const struct campaign_result *result,
                          const struct differential *differential, double seconds) {
    const struct common_options *o = s->options;
    /* The time limit is that of the seeds. It would leave the conditions of known findings untested. */
    if (o->campaign.seconds > 0) interrupt_after(0);
    known_policy_apply_rates(o, &o->campaign, result, s->verdict, seed_findings_investigate, s);
    seed_findings_test_conditions(s);
    check_result(s, result);
    recheck_end(&s->recheck, s->verdict);
    finding_table_sort(&s->groups);
    struct summary summary = {
        .kind = SUMMARY_SEEDS,
        .campaign = &o->campaign,
        .result = result,
        .groups = &s->groups,
        .differential = differential,
        .build = node_build_id(o->campaign.impl),
        .options = repro_options(&o->campaign),
        .seconds = seconds,
        /* If the first seed already has an invalid setting, the error is all there is to print. */
        .is_empty = result->has_invalid_seed && result->tally.runs == 0};
    conclusion_draw(o, &summary, s->verdict);
    o->printer->summary(&summary, s->verdict);
}

/* The seeds of an executable last only seconds, in which no leak reaches a limit. The test costs as much as a few of
 * them, and has no part in the time limit. */
static void test_idle_cluster(const struct common_options *o, const struct campaign_result *r,
                              struct verdict *v) {
    constexpr int RUNS_MIN = 10;
    if (!node_facts(o->campaign.impl)->has_description || o->campaign.shard > 1) return;
    if (r->tally.runs < RUNS_MIN || r->is_failed || v->code != EXIT_PASSED || interrupt_signal)
        return;
    if (o->campaign.seconds > 0) interrupt_after(0);
    if (!idle_test_run(o, v)) verdict_add_abort(v, "run the test of an idle cluster");
}

static bool begin_resume(struct resume_file *f, const char *path, struct campaign *c) {
    bool is_ok = resume_file_begin(f, path, c);
    if (!is_ok) fprintf(stderr, "raftsim: --continue: %s\n", f->error);
    else if (f->was_killed)
        fprintf(stderr,
                "raftsim: --continue: the previous campaign exited without saving its next seed; "
                "restarting at seed %" PRIu64 "\n",
                c->first);
    return is_ok;
}

enum exit_code seed_campaign_run(struct common_options options, const struct campaign_options *own,
                                 struct verdict *verdict) {
    const struct common_options *o = &options;
    struct resume_file resume;
    if (!begin_resume(&resume, own->resume_path, &options.campaign)) return EXIT_USAGE;
    interrupt_catch();
    struct triage s;
    triage_begin(&s, o, verdict);
    struct campaign_watcher watcher = {.failed = seed_findings_take,
                                       .killed = on_killed,
                                       .progress = on_progress,
                                       .context = &s,
                                       .time_use =
                                           o->printer->shows_time_use ? &s.time_use : nullptr};
    struct paired_campaign paired = {.result.seed_next = o->campaign.first};
    const bool has_seeds = server_trial_run(&o->campaign, &watcher, verdict, &paired.result);
    if (own->rechecks && has_seeds) recheck_begin(&s.recheck, &options, verdict);
    if (o->campaign.seconds > 0 && own->base == nullptr)
        interrupt_after(o->campaign.seconds + FINDING_GRACE_SECONDS);
    double start = clock_seconds();
    struct common_options of_seed = options;
    if (o->has_trace || o->export != nullptr)
        of_seed.campaign.ignored = known_policy_ignored(&o->campaign, o->campaign.first, nullptr);
    if (o->has_trace && !trace_seed(&s, &of_seed.campaign)) return EXIT_INTERNAL;
    if (o->export != nullptr && !export_seed(&of_seed, verdict)) return EXIT_INTERNAL;
    const bool has_base = has_seeds && own->base != nullptr;
    if (has_base) base_comparison_run(&s, own->base, &watcher, &paired);
    else if (has_seeds) campaign_run(&o->campaign, &watcher, &paired.result);
    progress_line_clear(&s.line);
    server_trial_conclude(&watcher, &paired.result, verdict);
    if (!resume_file_end(&resume, &paired.result)) {
        fprintf(stderr,
                "raftsim: --continue: %s; the next campaign starts at seed %" PRIu64 " again\n",
                resume.error, o->campaign.first);
        verdict_add(s.verdict, EXIT_INTERNAL, "output", "--continue: the next seed was not saved");
    }
    const double seconds = clock_seconds() - start;
    if (!has_base) test_idle_cluster(o, &paired.result, verdict);
    report_result(&s, &paired.result, has_base ? &paired.differential : nullptr, seconds);
    triage_free(&s);
    paired_campaign_free(&paired);
    return verdict->code;
}
