/* triage.c - takes a failed run through each step, and reports its findings. */
#include "triage.h"

#include <stdlib.h>
#include <string.h>

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "finding_files.h"
#include "later_failure.h"
#include "outcome_text.h"
#include "printer.h"
#include "search/campaign/pattern.h"
#include "shrink_progress.h"
#include "test.h"

/* A node's panic messages could make every signature distinct. */
constexpr int SHRUNK_SIGNATURES_MAX = 100;

void triage_begin(struct triage *t, const struct common_options *o, struct verdict *verdict) {
    *t = (struct triage){.options = o, .verdict = verdict};
    t->repetition = (struct repetition){.tracing = &t->tracing, .start_time = clock_seconds()};
    tracing_begin(&t->tracing, o);
    progress_line_begin(&t->line);
}

void triage_free(struct triage *t) {
    finding_table_free(&t->groups);
    finding_table_free(&t->saved);
    repetition_free(&t->repetition);
}

static void count_time(struct triage *t, enum time_purpose purpose, double start) {
    t->time_use.seconds[purpose] += clock_seconds() - start;
}

static struct run_end end_of_finding(const struct finding *f) {
    return outcome_run_end(&f->outcome, true);
}

/* ---- the run ---- */

static bool is_accepted_as_known(struct triage *t, struct finding *f) {
    struct known_entry *entry = known_find(f->run.known, &f->outcome);
    if (entry == nullptr) return false;
    entry->count++;
    t->verdict->counts.known++;
    if (f->test != nullptr) f->test->known = entry;
    return true;
}

void triage_repeat(struct triage *t, struct finding *f, bool needs_files) {
    const double start = clock_seconds();
    if (!repetition_run(&t->repetition, f, needs_files))
        t->verdict->code = exit_code_worse(t->verdict->code, EXIT_INTERNAL);
    count_time(t, TIME_REPETITIONS, start);
}

/* The trace of --trace has ended at the warning, so it resumes there. */
static void trace_past_warning(struct triage *t, struct job job, uint64_t warning_step) {
    static struct job_result end;
    struct trace *trace = &t->tracing.trace;
    trace->is_resumed = t->tracing.ring == nullptr;
    if (trace->is_resumed) trace->from = warning_step;
    job.trace = trace;
    (void)job_run(&job, &end);
}

/* Only a traced run has the packets of its evidence, so this run has a trace even if the user's is printed. */
static void continue_past_warning(struct triage *t, struct finding *f) {
    static struct job_result first, end;
    static struct tracing own;
    if (!outcome_may_lead_to_harm(&f->outcome)) return;
    if (own.ring == nullptr)
        tracing_begin(&own, &(struct common_options){.printer = t->options->printer});
    first = (struct job_result){
        .seed = f->job.first, .has_failed = true, .outcome = f->outcome, .play = f->play};
    if (!later_failure_follow(&f->job, &first, f->run.known, &own.trace, &end)) return;
    const struct job past = later_failure_job(&f->job, &end);
    finding_set_run(f, &past, &end);
    f->warnings.first = first.outcome.result.violation;
    if (t->options->has_trace) trace_past_warning(t, f->job, first.play.steps);
    else finding_set_trace(f, own.ring);
}

/* ---- its files ---- */

void triage_save(struct triage *t, struct finding *f) {
    if (finding_save(f)) return;
    t->verdict->code = exit_code_worse(t->verdict->code, EXIT_INTERNAL);
    t->has_lost_run = true;
    f->stem[0] = 0;
}

void triage_shrink(struct triage *t, struct finding *f, struct shrink_input run) {
    const double start = clock_seconds();
    if (interrupt_signal || !finding_can_shrink(f) || f->shrunk.state != nullptr) return;
    finding_shrink(f, run);
    count_time(t, TIME_SHRINKING, start);
}

static void draw_finding(struct triage *t, struct finding *f) {
    const double start = clock_seconds();
    if (finding_file(f) == nullptr || f->shrunk_path != nullptr || f->shrunk.state == nullptr)
        return;
    t->options->printer->draw(f);
    count_time(t, TIME_SHRINKING, start);
}

void triage_save_example(struct triage *t, struct finding *f) {
    triage_save(t, f);
    draw_finding(t, f);
}

/* A suggested entry and a merge need the result of the test of conditions. The scenario is that result unless it comes from
 * another run, or the smaller budget would have ended its search, which begins no new attempt after a third. */
static void shrink_as_if_known(struct triage *t, struct finding *f) {
    const struct common_options *o = t->options;
    if (!f->is_of_seed || o->no_shrink || (!o->printer->shows_conditions && o->known == nullptr))
        return;
    if (interrupt_signal || !pattern_is_about_safety(end_of_finding(f).signature)) return;
    if (!f->is_listed &&
        (f->shrunk.failure == nullptr ||
         (!f->shrunk.is_of_other_run && f->shrunk.state->work < CONDITIONS_BUDGET / 3)))
        return;
    const double start = clock_seconds();
    struct shrink_input run = f->run;
    struct shrink_result own;
    run.campaign = nullptr;
    run.budget = CONDITIONS_BUDGET;
    if (shrink_and_save(&run, nullptr, &own) && own.failure != nullptr)
        f->shrunk_circumstances = own.failure->circumstances;
    shrink_result_free(&own);
    count_time(t, TIME_SHRINKING, start);
}

/* ---- the search after a warning ---- */

/* Returns the failure that it has found, which is shrunk for its own signature, or nullptr. */
static struct later_failure *search_further(struct triage *t, struct finding *warning) {
    const struct common_options *o = t->options;
    const double start = clock_seconds();
    o->printer->search(warning);
    struct later_failure *later =
        later_failure_search(warning, t->old != nullptr ? t->old : warning->run.known, &t->tracing);
    count_time(t, TIME_SHRINKING, start);
    if (later == nullptr) return nullptr;
    struct finding *f = &later->finding;
    if (t->is_old == nullptr) triage_save(t, f);
    if (!o->no_shrink) triage_shrink(t, f, later->original);
    if (t->is_old != nullptr && t->is_old(t->context, f)) {
        later_failure_free(later);
        return nullptr;
    }
    outcome_signature(&f->outcome, warning->search.found);
    f->search = warning->search;
    warning->is_listed = passed_warnings_have(&finding_account(f).warnings->list,
                                              warning->outcome.result.violation.message);
    triage_save_example(t, f);
    finding_set(&warning->later_scenario, f->scenario);
    return later;
}

/* ---- the report ---- */

/* The files of a listed warning are those of the finding that lists it. */
static void describe_row(struct finding_row *row, const struct finding *f,
                         const struct finding *with_files) {
    const struct account account = finding_account(f);
    row->kind = f->outcome.kind;
    row->search = f->search;
    row->violation = exit_if_null(malloc(sizeof *row->violation));
    *row->violation = *account.violation;
    finding_set(&row->message, account.text);
    finding_set(&row->again, f->again);
    finding_set(&row->report, with_files->report);
    finding_set(&row->scenario, with_files->shrunk.text);
}

static void add_to_groups(struct triage *t, struct finding *f, const struct finding *with_files) {
    const struct run_end end = end_of_finding(f);
    struct finding_row *row =
        (f->found_after != nullptr ? finding_table_add_later
                                   : finding_table_add)(&t->groups, end.signature, f->outcome.seed);
    if (row != nullptr) describe_row(row, f, with_files);
    f->is_repeat = row == nullptr && finding_file(f) == nullptr;
    if (f->is_repeat && f->found_after == nullptr)
        f->search = finding_table_find(&t->groups, end.signature)->search;
}

static void emit_finding(struct triage *t, struct finding *f) {
    t->verdict->code = exit_code_worse(t->verdict->code, exit_code_of(&f->outcome));
    if (f->is_of_seed) recheck_add(&t->recheck, f->outcome.seed, f->scenario);
    if (f->test == nullptr) t->options->printer->finding(f);
}

void triage_report(struct triage *t, struct finding *f) {
    const bool is_refined = f->stem[0] != 0 && t->groups.count < SHRUNK_SIGNATURES_MAX;
    const bool is_searched = is_refined && !t->skips_search && !interrupt_signal &&
                             outcome_may_lead_to_harm(&f->outcome);
    struct later_failure *later = is_searched ? search_further(t, f) : nullptr;
    const bool was_shrunk = f->shrunk.state != nullptr;
    if (!f->is_listed) {
        triage_save(t, f);
        if (is_refined && finding_file(f) != nullptr && !t->options->no_shrink)
            triage_shrink(t, f, f->run);
        draw_finding(t, f);
    }
    if (!was_shrunk) shrink_as_if_known(t, f);

    t->count++;
    t->verdict->counts.failed++;
    add_to_groups(t, f, later != nullptr && f->is_listed ? &later->finding : f);
    if (!f->is_listed) emit_finding(t, f);
    if (later == nullptr) return;
    add_to_groups(t, &later->finding, &later->finding);
    emit_finding(t, &later->finding);
    later_failure_free(later);
}

/* The later seeds with a signature most likely show the same bug, so they get no files. The repetition of a crash may have
 * another site, and then stands for both signatures. */
static void repeat_seed(struct triage *t, struct finding *f) {
    const struct run_end first = end_of_finding(f);
    triage_repeat(t, f, !finding_table_has(&t->saved, first.signature));
    if (f->stem[0] == 0) return;
    finding_table_add(&t->saved, first.signature, f->outcome.seed);
    finding_table_add(&t->saved, end_of_finding(f).signature, f->outcome.seed);
}

void triage_take(struct triage *t, struct finding *f) {
    progress_line_clear(&t->line);
    if (is_accepted_as_known(t, f)) return;
    if (f->is_of_seed) repeat_seed(t, f);
    else if (!f->is_final) triage_repeat(t, f, false);
    if (f->test != nullptr && !f->is_final) continue_past_warning(t, f);
    triage_report(t, f);
}

/* ---- tests ---- */

static void sum_test(struct test *test, const struct job_result *r) {
    const struct play_result *end = test->finding != nullptr ? &test->finding->play : &r->play;
    test->steps = r->steps - r->play.steps + end->steps;
    test->clock_us =
        r->clock_us + (end->clock_us > r->play.clock_us ? end->clock_us - r->play.clock_us : 0);
}

void triage_take_test(struct triage *t, struct test *test) {
    static struct finding f;
    const struct job_result *r = test->result;
    struct verdict_counts *counts = &t->verdict->counts;
    const bool has_failure = r != nullptr && r->has_failed;
    progress_line_clear(&t->line);
    if (r != nullptr) job_count_known(r, t->options->campaign.known);
    if (has_failure) {
        finding_begin(&f, t->options, test->job->impl, "");
        finding_set_run(&f, test->job, r);
        f.test = test;
        f.is_final = test->reason != nullptr;
        test->finding = &f;
    }
    if (test->end == TEST_SKIPPED) {
        counts->skipped++;
    } else if (has_failure) {
        triage_take(t, &f);
        test->end = test->known != nullptr ? TEST_KNOWN : TEST_FAILED;
    } else {
        test->known = r != nullptr ? r->known : nullptr;
        test->end = test->known != nullptr ? TEST_KNOWN : TEST_PASSED;
        ++*(test->known != nullptr ? &counts->known : &counts->passed);
    }
    if (r != nullptr) sum_test(test, r);
    if (t->options->has_trace) tracing_end(&t->tracing, t->options);
    t->options->printer->test(test);
    test->finding = nullptr;
    if (has_failure) finding_free(&f);
}
