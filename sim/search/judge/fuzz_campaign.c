/* fuzz_campaign.c - starts the fuzz targets, and reports their findings.
 *
 * A target leaves the input of a failure in a file. handle_input() replays that file to get the signature,
 * and reports the finding if it is neither known nor a repeat. A target survives the violations that are
 * known, and with --keep-going all of them. After a crash it restarts from its corpus, with a list of the
 * signatures that were accepted or reported. */
#include "fuzz_campaign.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/hash.h"
#include "base/common/store.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/terminal/progress_line.h"
#include "base/os/warning.h"
#include "node/catalog/node_facts.h"
#include "search/campaign/claims/notes.h"
#include "search/campaign/pattern.h"
#include "search/fuzzing/corpus.h"
#include "search/fuzzing/counters.h"
#include "search/fuzzing/near_corpus.h"
#include "search/triage/failing_input.h"
#include "search/triage/known_policy.h"
#include "search/triage/printer.h"
#include "search/triage/test.h"
#include "summary.h"

enum {
    SECONDS_DEFAULT = 60,
    SIGNATURES_MAX = 100 /* A node's panic messages could make every signature distinct. */
};

struct fuzzing {
    const struct common_options *options;
    const struct fuzz_starts *starts;
    char corpus[PATH_MAX];
    uint64_t seed, random; /* Each process draws its own seed from `random`. */
    uint32_t seconds;
    double begin;
    /* The first `workers` fuzzers edit the named scenarios, and the next one runs plans for a share of their
     * time. Without named scenarios, the workers run plans, and the next one edits the bundled scenarios. */
    struct fuzzer fuzzers[CAMPAIGN_WORKERS_MAX + 1];
    uint32_t started;
    bool has_starts;        /* They are in the corpus. */
    bool has_worker_passed; /* One of the first `workers` fuzzers has passed a run. */
    bool is_stopping;

    struct verdict *verdict;
    struct fuzzer_totals earlier; /* The totals of the processes that were replaced. */
    struct known_list known;
    struct triage triage;
    uint64_t failed, known_runs;
    bool has_error;
};

/* ---- before fuzzing ---- */

static bool is_near(const struct fuzzing *f) { return f->starts->files.count > 0; }

/* An input names its node, so each node has its own corpus. */
static void name_corpus(const struct common_options *o, struct text *out) {
    text_add(out, "%s/corpus/", o->out_dir);
    for (const char *c = o->campaign.impl->name; *c != 0; c++)
        text_add(out, "%c", isalnum((unsigned char)*c) ? *c : '-');
}

static bool prepare_corpus(struct fuzzing *f, const char *directory) {
    struct text corpus = text_begin(f->corpus, sizeof f->corpus);
    struct store_error error;
    uint32_t count;
    if (directory != nullptr) text_add(&corpus, "%s", directory);
    else name_corpus(f->options, &corpus);
    if (is_near(f)) text_add(&corpus, "/near-%08x", (uint32_t)f->starts->hash);
    if (corpus.is_cut) return output_fail("the path of the corpus is too long");
    if (!store_probe(f->options->out_dir, &error)) return output_fail("--out: %s", error.text);
    if (!corpus_adopt(f->corpus, &count))
        return output_fail("cannot link inputs into %s/choices: %s", f->corpus, strerror(errno));
    if (count > 0)
        output_remark("linked %u input%s of an older corpus into %s/choices", count, plural(count),
                      f->corpus);
    return true;
}

static void warn_without_counters(const struct node_impl *impl) {
    struct node_name parts;
    if (!node_name_parse(impl->name, &parts)) return;
    const char *const paths[] = {parts.node, parts.upgrade, parts.machine};
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++)
        if (shared_is_meant(paths[i]) && !counters_are_in(paths[i]))
            warning_print("counters",
                          "%s has no coverage counters, so its code does not guide the "
                          "fuzzer; docs/topics/fuzzing.md lists the compiler flags",
                          paths[i]);
}

static bool add_starts(const struct fuzzing *f) {
    if (!is_near(f)) return near_corpus_add_bundled(f->corpus, &f->options->campaign);
    for (size_t i = 0; i < f->starts->files.count; i++) {
        const struct fuzz_start *s = &f->starts->items[i];
        if (s->missing == nullptr && !near_corpus_add(f->corpus, s->input)) return false;
    }
    return true;
}

/* ---- counting ---- */

static void add_totals(struct fuzzer_totals *sum, const struct fuzzer_totals *totals) {
    sum->passed += totals->passed;
    sum->undecided += totals->undecided;
    sum->steps += totals->steps;
    case_counts_add(&sum->cases, &totals->cases);
}

static struct fuzzer_totals count_totals(const struct fuzzing *f) {
    struct fuzzer_totals sum = f->earlier;
    for (uint32_t i = 0; i < f->started; i++) add_totals(&sum, &f->fuzzers[i].totals);
    return sum;
}

static bool is_worker(const struct fuzzing *f, uint32_t index) {
    return index < f->options->campaign.workers;
}

static enum fuzzer_target target_of(const struct fuzzing *f, uint32_t index) {
    return is_worker(f, index) == is_near(f) ? FUZZER_ACTIONS : FUZZER_PLANS;
}

/* Fuzzers with the same target share a corpus, which each of them reloads from time to time. */
static uint64_t count_inputs(const struct fuzzing *f) {
    uint64_t inputs[FUZZER_TARGETS] = {0};
    for (uint32_t i = 0; i < f->started; i++) {
        uint64_t *most = &inputs[target_of(f, i)];
        if (f->fuzzers[i].inputs > *most) *most = f->fuzzers[i].inputs;
    }
    return inputs[FUZZER_PLANS] + inputs[FUZZER_ACTIONS];
}

/* Counts a failed run that is not reported: as known if `entry` is not nullptr, and otherwise for its signature. */
static void count_failure(struct fuzzing *f, const char *signature, struct known_entry *entry) {
    if (entry != nullptr) {
        entry->count++;
        f->known_runs++;
        return;
    }
    struct finding_row *row = finding_table_add(&f->triage.groups, signature, f->failed++);
    if (row != nullptr) row->kind = pattern_kind(signature);
}

/* The entries of the file come first in the list of start_fuzzer(). */
static void on_accepted(void *context, size_t index, const char *signature, bool has_ended) {
    struct fuzzing *f = context;
    struct known_entry *entry = index < f->known.count ? &f->known.entries[index] : nullptr;
    if (has_ended) count_failure(f, signature, entry);
    else if (entry != nullptr) entry->count++;
}

/* ---- fuzzing ---- */

/* The verdict has the cause. */
static void stop_with_error(struct fuzzing *f) { f->has_error = f->is_stopping = true; }

static double seconds_left(const struct fuzzing *f) {
    return f->begin + f->seconds - clock_seconds();
}

static void start_fuzzer(struct fuzzing *f, uint32_t index) {
    struct fuzzer_accepted accepted[KNOWN_ENTRIES_MAX + SIGNATURES_MAX];
    size_t count = 0;
    for (size_t i = 0; i < f->known.count; i++)
        accepted[count++] =
            (struct fuzzer_accepted){f->known.entries[i].pattern, &f->known.entries[i].conditions,
                                     f->known.entries[i].is_harmless};
    for (size_t i = 0; i < f->triage.groups.count && i < SIGNATURES_MAX; i++)
        accepted[count++] =
            (struct fuzzer_accepted){f->triage.groups.rows[i].signature, nullptr, false};
    struct fuzzer_options options = {.target = target_of(f, index),
                                     .campaign = &f->options->campaign,
                                     .corpus = f->corpus,
                                     .keeps_going = f->options->campaign.keep_going,
                                     .other_fuzzers =
                                         is_worker(f, index) ? 0 : f->options->campaign.workers,
                                     .has_named_starts = is_near(f),
                                     .seed = 1 + random_below(&f->random, INT32_MAX),
                                     .accepted = accepted,
                                     .accepted_count = count,
                                     .on_accepted = on_accepted,
                                     .context = f};
    add_totals(&f->earlier, &f->fuzzers[index].totals);
    const bool needs_starts = options.target == FUZZER_ACTIONS && !f->has_starts;
    f->has_starts |= needs_starts;
    if ((!needs_starts || add_starts(f)) && fuzzer_start(&f->fuzzers[index], &options)) return;
    verdict_add(f->verdict, EXIT_INTERNAL, "worker", "cannot start the fuzzer: %s: %s",
                os_error.operation, os_error_cause(&os_error));
    stop_with_error(f);
}

static void stop_fuzzers(struct fuzzing *f) {
    f->is_stopping = true;
    for (uint32_t i = 0; i < f->started; i++) fuzzer_stop(&f->fuzzers[i]);
}

/* The failing input is deleted if a report or an earlier finding stands for it. An input of the corpus
 * stays in `failing`. */
static void handle_finding(struct fuzzing *f, struct failing_input *input) {
    const struct outcome *outcome = &input->result.outcome;
    const struct run_end end = outcome_run_end(outcome, true);
    struct known_entry *entry = known_find(&f->known, outcome);
    const struct finding_table *groups = &f->triage.groups;
    if (entry == nullptr && !f->options->campaign.keep_going) stop_fuzzers(f);
    if (entry == nullptr && !finding_table_has(groups, end.signature) &&
        groups->count < SIGNATURES_MAX) {
        f->failed++;
        failing_input_report(input, &f->triage);
    } else {
        count_failure(f, end.signature, entry);
        if (entry == nullptr) verdict_add_failure(f->verdict, exit_code_of(outcome));
    }
    if (f->triage.has_lost_run) {
        verdict_add(f->verdict, EXIT_INTERNAL, "output", "cannot save the finding of %s",
                    input->path);
        stop_with_error(f);
    } else if (f->is_stopping || !corpus_remove_copies(f->corpus, input->path)) {
        unlink(input->path);
    }
}

/* True if the replay has ended in a known finding, but the target's run in a signature that no entry has. */
static bool hides_failure(const struct fuzzing *f, const struct fuzzer *fuzzer,
                          const struct outcome *replayed) {
    return fuzzer->signature[0] != 0 && !known_has_signature(&f->known, fuzzer->signature) &&
           known_find(&f->known, replayed) != nullptr;
}

static void handle_unreproduced(struct fuzzing *f, const char *path, const char *end) {
    f->failed++;
    verdict_add(f->verdict, EXIT_NONDETERMINISTIC, "unreproduced",
                "nondeterminism: the fuzz target failed at %s, but its replay %s", path, end);
    if (!f->options->campaign.keep_going) f->is_stopping = true;
}

static void handle_input(struct fuzzing *f, uint32_t index) {
    static struct failing_input found;
    const struct fuzzer *fuzzer = &f->fuzzers[index];
    struct stat status;
    if (stat(fuzzer->finding, &status) == 0 && status.st_size == 0) {
        verdict_add(f->verdict, EXIT_INTERNAL, "output",
                    "cannot replay %s: it is empty, perhaps because the disk is full; failed "
                    "check: %s",
                    fuzzer->finding,
                    fuzzer->check < CHECK_COUNT ? check_table[fuzzer->check].name : "none");
        stop_with_error(f);
        return;
    }
    found = (struct failing_input){
        .target = target_of(f, index), .path = fuzzer->finding, .has_named_start = is_near(f)};
    const enum fuzz_replay replay = failing_input_replay(&found, f->options);
    progress_line_clear(&f->triage.line);
    if (replay == FUZZ_REPRODUCED || replay == FUZZ_NOT_REPRODUCED)
        failing_input_compare(&found, f->options, fuzzer);
    switch (replay) {
    case FUZZ_REPRODUCED:
        if (hides_failure(f, fuzzer, &found.result.outcome))
            handle_unreproduced(f, fuzzer->finding, "ended in a known finding");
        else handle_finding(f, &found);
        break;
    case FUZZ_NOT_REPRODUCED: handle_unreproduced(f, fuzzer->finding, "passed"); break;
    case FUZZ_RULED_OUT:
        f->earlier.undecided++;
        corpus_remove_copies(f->corpus, fuzzer->finding);
        break;
    case FUZZ_REPLAY_FAILED:
        if (interrupt_signal) break;
        verdict_add(f->verdict, EXIT_INTERNAL, "worker", "the failing input %s was not replayed",
                    fuzzer->finding);
        stop_with_error(f);
        break;
    }
    failing_input_close(&found);
}

static void handle_exit(struct fuzzing *f, uint32_t index) {
    struct fuzzer *fuzzer = &f->fuzzers[index];
    if (fuzzer->finding[0] != 0) {
        handle_input(f, index);
        fuzzer->finding[0] = 0;
        if (!f->is_stopping && !interrupt_signal && seconds_left(f) > 0) start_fuzzer(f, index);
    } else if (fuzzer->process.state == SUBPROCESS_DIED && !interrupt_signal) {
        const enum exit_code code =
            fuzzer->process.exit_status == EXIT_USAGE ? EXIT_USAGE : EXIT_INTERNAL;
        if (fuzzer->process.signal != 0)
            verdict_add(f->verdict, code, "worker", "the fuzz target was killed by %s",
                        crash_signal_name(fuzzer->process.signal));
        else
            verdict_add(f->verdict, code, "worker", "the fuzz target exited with status %d: %s",
                        fuzzer->process.exit_status,
                        fuzzer->line[0] != 0 ? fuzzer->line : "no output");
        stop_with_error(f);
    }
}

static bool poll_fuzzer(struct fuzzing *f, uint32_t index) {
    const bool has_more = fuzzer_poll(&f->fuzzers[index]);
    f->has_worker_passed |= is_worker(f, index) && f->fuzzers[index].totals.passed > 0;
    return has_more;
}

/* Returns true if a fuzzer is running. */
static bool poll_fuzzers(struct fuzzing *f) {
    bool is_running = false;
    for (uint32_t i = 0; i < f->started && !f->is_stopping; i++) {
        struct fuzzer *fuzzer = &f->fuzzers[i];
        if (fuzzer->output == nullptr) continue;
        if (!poll_fuzzer(f, i)) handle_exit(f, i);
        else if (fuzzer->has_continued) handle_input(f, i);
        is_running |= fuzzer->output != nullptr;
    }
    return is_running;
}

/* A fuzzer may have failed just before it was stopped. */
static void read_last_output(struct fuzzing *f, uint32_t index) {
    struct fuzzer *fuzzer = &f->fuzzers[index];
    for (bool has_more = fuzzer->output != nullptr; has_more;) {
        has_more = poll_fuzzer(f, index);
        const bool is_wanted = f->failed == 0 || f->options->campaign.keep_going;
        if (is_wanted && fuzzer->finding[0] != 0 && !interrupt_signal && !f->has_error)
            handle_input(f, index);
    }
}

static void show_fuzz_progress(struct fuzzing *f) {
    char words[OUTPUT_TEXT_MAX];
    struct text t = text_begin(words, sizeof words);
    struct fuzzer_totals totals = count_totals(f);
    uint64_t runs = totals.passed + totals.undecided + f->failed + f->known_runs;
    text_add(&t, "%" PRIu64 " runs, %.0f/s, %" PRIu64 " inputs", runs,
             (double)runs / (clock_seconds() - f->begin), count_inputs(f));
    if (f->failed > 0) text_add(&t, ", %" PRIu64 " failed", f->failed);
    if (f->known_runs > 0) text_add(&t, ", %" PRIu64 " known", f->known_runs);
    progress_line_show(&f->triage.line, "%s, %.0f s left", words,
                       seconds_left(f) > 0 ? seconds_left(f) : 0);
}

/* An input that hangs near the end must not pass unnoticed, so its target gets the time to reach its
 * own limit. */
static bool has_time(const struct fuzzing *f) {
    const double silence_seconds = 2;
    if (seconds_left(f) > 0) return true;
    if (seconds_left(f) < -((double)CAMPAIGN_HANG_SECONDS + silence_seconds)) return false;
    for (const struct fuzzer *fuzzer = f->fuzzers; fuzzer < f->fuzzers + f->started; fuzzer++)
        if (fuzzer->process.state == SUBPROCESS_RUNNING &&
            clock_seconds() > fuzzer->totals_time + silence_seconds)
            return true;
    return false;
}

/* A finding near the user's scenario says more than that of a random run, so the edits get the first fifth of
 * a short search to themselves. */
static double head_start_seconds(const struct fuzzing *f) {
    const double fifth = f->seconds / 5.0, seconds_max = 10;
    if (!is_near(f)) return FUZZER_HEAD_START_SECONDS;
    return fifth < seconds_max ? fifth : seconds_max;
}

static void run_fuzzers(struct fuzzing *f) {
    constexpr int POLL_US = 10 * 1000;
    const struct campaign *c = &f->options->campaign;
    /* Most settings govern timers and random faults, which the bundled starts do not have. */
    const bool has_overrides = c->override_count + c->option_overrides.count > 0;
    const uint32_t all = has_overrides && !is_near(f) ? c->workers : c->workers + 1;
    uint32_t wanted = c->workers;

    while (!f->is_stopping && !interrupt_signal && has_time(f)) {
        while (f->started < wanted && !f->is_stopping) start_fuzzer(f, f->started++);
        usleep(POLL_US);
        bool is_running = poll_fuzzers(f);
        if (!is_running && f->started == all) break;
        if (!is_running || clock_seconds() > f->begin + head_start_seconds(f)) wanted = all;
        if (!f->options->is_quiet && progress_line_is_due(&f->triage.line)) show_fuzz_progress(f);
    }
    stop_fuzzers(f);
    for (uint32_t i = 0; i < f->started; i++) read_last_output(f, i);
    progress_line_clear(&f->triage.line);
}

/* ---- the result ---- */

/* Adds the reasons, other than findings, for which fuzzing does not pass. */
static void check_fuzz_result(struct fuzzing *f, uint32_t lost) {
    struct store_error error;
    struct verdict *v = f->verdict;
    const struct fuzzer_totals totals = count_totals(f);
    if (lost > 0 && !store_probe(f->corpus, &error))
        verdict_add(v, EXIT_INTERNAL, "output", "%s: %u input%s lost", error.text, lost,
                    plural(lost));
    if (interrupt_signal) {
        output_remark("fuzzing was interrupted");
        verdict_add(v, EXIT_INTERRUPTED, "interrupted", "fuzzing was interrupted");
    }
    if (v->code != EXIT_PASSED || (is_near(f) ? f->has_worker_passed : totals.passed > 0)) return;
    verdict_add(v, EXIT_UNREACHED, "inconclusive", "inconclusive: %s",
                f->started == 0     ? "every scenario was skipped, so nothing was tested"
                : totals.passed > 0 ? "only random runs passed, and none near the scenarios"
                : f->known_runs > 0 ? "every run ended in a known finding"
                : totals.undecided > 0
                    ? "every run was undecided, or broke a requirement of the node"
                    : "no run was completed; try a longer --time");
}

static void conclude_fuzzing(struct fuzzing *f) {
    const struct common_options *o = f->options;
    const struct fuzzer_totals totals = count_totals(f);
    struct verdict *v = f->verdict;
    v->counts = (struct verdict_counts){.passed = totals.passed,
                                        .failed = f->failed,
                                        .known = f->known_runs,
                                        .skipped = totals.undecided,
                                        .steps = totals.steps,
                                        .seconds = clock_seconds() - f->begin};
    verdict_check_decoder(v, &totals.cases, is_near(f) ? 0 : totals.passed);
    notes_add_options(v, &o->campaign, &f->known);
    v->claims =
        claims_make(&(struct claimed_runs){.campaign = &o->campaign,
                                           .violated = known_violated_checks(&f->known),
                                           .counts = &totals.cases,
                                           .has_passed = v->code == EXIT_PASSED,
                                           .has_other_runs = f->known_runs + totals.undecided > 0,
                                           .is_store = node_is_store(o->campaign.impl)});
    const struct omissions omissions = omissions_of(&o->campaign);
    omissions_add(&v->claims, &omissions, o->campaign.impl->name);
    verdict_conclude(v, o->warnings_are_errors);
}

static void report_skipped_starts(const struct fuzzing *f) {
    const struct job job = {.impl = f->options->campaign.impl};
    for (size_t i = 0; i < f->starts->files.count; i++) {
        const struct test start = {.end = TEST_SKIPPED,
                                   .path = f->starts->files.paths[i],
                                   .job = &job,
                                   .missing = f->starts->items[i].missing};
        if (start.missing != nullptr) f->options->printer->test(&start);
    }
}

static void fuzz(struct fuzzing *f) {
    const struct common_options *o = f->options;
    warn_without_counters(o->campaign.impl);
    f->seconds = o->campaign.seconds > 0 ? o->campaign.seconds : SECONDS_DEFAULT;
    f->begin = clock_seconds();
    const uint32_t drawn =
        (uint32_t)XXH3_64bits_withSeed(&f->begin, sizeof f->begin, (uint64_t)getpid());
    f->seed = f->random = o->has_seeds ? o->campaign.first : drawn;
    report_skipped_starts(f);
    if (!is_near(f) || f->starts->fitting > 0) run_fuzzers(f);
    uint32_t lost = corpus_clean(f->corpus);
    check_fuzz_result(f, lost);
    conclude_fuzzing(f);
    finding_table_sort(&f->triage.groups);
    const struct fuzz_summary fuzzing = {
        .starts = f->starts,
        .corpus = f->corpus,
        .seed = f->seed,
        .inputs = count_inputs(f) > lost ? count_inputs(f) - lost : 0,
        .has_random_runs = !is_near(f) || f->started > o->campaign.workers,

        .cases = count_totals(f).cases};
    const struct summary summary = {.kind = SUMMARY_FUZZING,
                                    .campaign = &o->campaign,
                                    .groups = &f->triage.groups,
                                    .is_empty = f->verdict->code == EXIT_USAGE,
                                    .fuzzing = &fuzzing};
    o->printer->summary(&summary, f->verdict);
}

enum exit_code fuzz_campaign_run(const struct common_options *given, const char *corpus,
                                 const struct fuzz_starts *starts) {
    static struct common_options options;
    const struct common_options *o = &options;
    struct verdict v = {0};
    static struct fuzzing f;
    options = *given;
    options.campaign.known = &f.known;
    f.options = o;
    f.starts = starts;

    f.verdict = &v;
    if (!prepare_corpus(&f, corpus)) return EXIT_USAGE;
    interrupt_catch();
    if (!known_policy_load(o, &f.known)) return EXIT_USAGE;
    const enum exit_code of_known = known_policy_replay(o, &f.known, o->campaign.impl, &v);
    triage_begin(&f.triage, o, &v);
    if (of_known == EXIT_PASSED) fuzz(&f);
    const enum exit_code code = exit_code_worse(of_known, v.code);
    verdict_free(&v);
    f.verdict = nullptr;
    known_free(&f.known);
    triage_free(&f.triage);
    return code;
}
