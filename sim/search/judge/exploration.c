/* exploration.c - sets up the initial state, runs or resumes the search, and reports its result. */
#include "exploration.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/json_writer.h"
#include "base/common/store.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/terminal/progress_line.h"
#include "other_verdicts.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/setup.h"
#include "search/explore/counterexample.h"
#include "search/explore/explore_file.h"
#include "search/explore/initial_state.h"
#include "search/triage/node_choice.h"
#include "search/triage/printer.h"
#include "search/triage/repro_command.h"
#include "search/triage/shrink_progress.h"
#include "search/triage/triage.h"
#include "summary.h"

struct explore_session {
    const struct common_options *options;
    const struct explore_options *own;
    const struct node_impl *impl;
    struct simulator simulator;
    struct scenario start; /* The search begins where this scenario ends. */
    struct explorer explorer;
    struct cluster_place place; /* The last call of a node. */
    struct crash crash;         /* The crash that has ended it. */
    double begin;               /* The time at which the search began. */
    char *about;                /* --continue: all that the states depend on. */
    struct progress_line line;
    struct verdict verdict;
};

static enum exit_code refuse_exploration(enum exit_code code, const char *what, const char *why) {
    output_remark("%s: %s", what, why);
    return code;
}

/* The exploration is nullptr if the search has not begun. */
static enum exit_code conclude_exploration(struct explore_session *s,
                                           const struct exploration *exploration) {
    const struct summary summary = {.kind = SUMMARY_EXPLORATION,
                                    .is_empty = exploration == nullptr,
                                    .exploration = exploration};
    s->options->printer->summary(&summary, &s->verdict);
    verdict_free(&s->verdict);
    return s->verdict.code;
}

/* ---- the initial state ---- */

static enum exit_code open_simulator(struct explore_session *s, const char *name) {
    if (node_facts(s->impl)->has_own_files)
        return refuse_exploration(
            EXIT_USAGE, name,
            "cannot explore a node of host.h, because the model checker must copy the state "
            "of a node; use 'raftsim run' instead");
    if (s->impl->save == nullptr || s->impl->load == nullptr)
        return refuse_exploration(
            EXIT_USAGE, name,
            "cannot explore this node: the model checker needs save() and load() of "
            "node.h, which it does not implement; use 'raftsim run' instead");
    if ((s->options->campaign.enabled & ~CHECK_OF_READ_HISTORY) == 0)
        return refuse_exploration(
            EXIT_USAGE, "--check",
            "the model checker cannot run these checks, because its states do not hold the "
            "history of packets; use 'raftsim run' instead");
    if (!simulator_new(&s->simulator, s->impl, s->options->campaign.enabled))
        return refuse_exploration(EXIT_INTERNAL, name,
                                  "cannot allocate the simulator: out of memory");
    return EXIT_PASSED;
}

/* Brings the simulator into the initial state of the search. */
static enum exit_code open_start(struct explore_session *s) {
    const struct common_options *o = s->options;
    const char *path = s->own->scenario;
    struct scenario file;
    s->impl = o->campaign.impl;
    if (path != nullptr && !scenario_load(path, &file, stderr)) return EXIT_USAGE;
    if (path != nullptr) s->impl = node_of_scenario(o, path, &file);
    enum exit_code code = s->impl == nullptr ? EXIT_USAGE : open_simulator(s, s->impl->name);
    if (code == EXIT_PASSED && path != nullptr &&
        setup_read(&file, 1).settings.config.observe != OBSERVE_ALL)
        code = refuse_exploration(
            EXIT_USAGE, path,
            "cannot explore at a lowered level, because the model checker's states do not "
            "hold what those checks remember; remove `set observe`");
    bool is_good = code == EXIT_PASSED &&
                   (path != nullptr ? initial_state_record(&s->simulator, &file, &s->start)
                                    : initial_state_new(&s->simulator, s->own->nodes, &s->start));
    if (path != nullptr) scenario_free(&file);
    if (code != EXIT_PASSED) return code;
    double hang_seconds = o->campaign.hang_seconds, limit = s->own->limits.seconds;
    if (limit > 0 && limit < hang_seconds) hang_seconds = limit;
    enum initial_state_outcome outcome =
        is_good ? initial_state_reach(&s->simulator, &s->start, hang_seconds)
                : INITIAL_STATE_FAILED;
    verdict_add_initial_state(&s->verdict, outcome, s->impl->name, path);
    if (s->verdict.code != EXIT_PASSED) return conclude_exploration(s, nullptr);
    if (s->simulator.cluster->config.lease_us == 0) return EXIT_PASSED;
    return refuse_exploration(EXIT_USAGE, path,
                              "cannot explore lease reads: the model checker does not model time");
}

/* ---- progress ---- */

static void show_explore_progress(void *context, const struct explorer *x) {
    struct explore_session *s = context;
    if (s->options->is_quiet || !progress_line_is_due(&s->line)) return;
    progress_line_show(&s->line, "depth %u, %zu states, %.0f transitions/s, %zu MB", x->depth,
                       x->states.count, (double)x->transitions / (clock_seconds() - s->begin),
                       explore_memory(x) >> 20);
}

/* ---- a failure ---- */

/* The files of a failure: the counterexample as it was found, and its shrunk form. */
struct failure_scenarios {
    char path[PATH_MAX], shrunk_path[PATH_MAX];
};

static bool name_files(const struct explore_session *s, struct finding *f,
                       struct failure_scenarios *out, struct store_error *error) {
    static const struct store_name names[] = {
        {".scn", STORE_SCENARIO}, {"-shrunk.scn", STORE_SCENARIO}, {0}};
    char stem[PATH_MAX];
    struct text t = text_begin(f->stem, sizeof f->stem);
    repro_node_name(s->impl, &t);
    text_add(&t, "-explored-%s", outcome_name(&f->outcome));
    t = text_begin(stem, sizeof stem);
    text_add(&t, "%s/%s", s->options->out_dir, f->stem);
    const bool is_chosen = store_choose_stem(stem, names, error);
    t = text_begin(out->path, sizeof out->path);
    text_add(&t, "%s%s", stem, names[0].suffix);
    t = text_begin(out->shrunk_path, sizeof out->shrunk_path);
    text_add(&t, "%s%s", stem, names[1].suffix);
    return is_chosen;
}

static void report_counterexample(struct explore_session *s, enum explore_end end) {
    static struct failure_scenarios files;
    static struct finding f;
    static struct triage t;
    char *text = nullptr;
    finding_begin(&f, s->options, s->impl, "");
    snprintf(f.origin, sizeof f.origin, "found by the model checker at depth %u",
             s->explorer.depth + 1);
    f.is_final = true;
    f.run.scenario = &s->start;
    f.run.seed = 1;
    f.outcome = counterexample_finding(&s->explorer, &s->place, &s->crash);
    outcome_name_checks(&f.outcome, s->options->campaign.named);
    if (end == EXPLORE_VIOLATED) describe_cluster(s->simulator.cluster, &f.description);
    f.description.waits_for[0] = 0;
    struct store_error error;
    mkdir(s->options->out_dir, 0777); /* If this fails, so does the next call. */
    if (name_files(s, &f, &files, &error) &&
        counterexample_save(&s->explorer, &f.outcome, &s->start, files.path, &text, &error)) {
        finding_set(&f.saved_run, files.path);
        finding_set(&f.shrunk_path, files.shrunk_path);
    } else {
        verdict_add(&s->verdict, EXIT_INTERNAL, "output", "%s", error.text);
        f.stem[0] = 0;
    }
    f.shrunk.text = text; /* A hang is not shrunk, and its path is a shortest one already. */
    triage_begin(&t, s->options, &s->verdict);
    triage_take(&t, &f);
    if (f.outcome.kind == OUTCOME_HUNG && interrupt_signal)
        verdict_add_abort(&s->verdict, "explore");
    triage_free(&t);
    finding_free(&f);
    free(text);
}

/* ---- saved searches ---- */

/* Resumes from the file, if it exists. */
static enum exit_code open_saved(struct explore_session *s) {
    const char *path = s->own->resume_path;
    struct store_error error = {.text = "out of memory"};
    if (path == nullptr) return EXIT_PASSED;
    s->about = explore_describe(&s->explorer, &s->start);
    bool is_good = s->about != nullptr && store_probe_file(path, STORE_UPDATE, &error) &&
                   (access(path, F_OK) != 0 || explore_load(&s->explorer, s->about, path, &error));
    return is_good ? EXIT_PASSED : refuse_exploration(EXIT_USAGE, "--continue", error.text);
}

/* Returns true if it has saved a search that has stopped before its end. */
static bool save_search(struct explore_session *s, enum explore_end end) {
    const char *path = s->own->resume_path;
    struct store_error error;
    bool is_stopped = end == EXPLORE_DEPTH || end == EXPLORE_TIME || end == EXPLORE_MEMORY ||
                      end == EXPLORE_INTERRUPTED;
    if (path == nullptr || !is_stopped) return false;
    if (explore_save(&s->explorer, s->about, path, &error)) return true;
    verdict_add(&s->verdict, EXIT_INTERNAL, "output", "--continue: %s", error.text);
    return false;
}

/* ---- the command ---- */

static enum exit_code explore(struct explore_session *s) {
    const struct common_options *o = s->options;
    if (!explore_begin(&s->explorer, &s->simulator, &s->own->bounds,
                       initial_state_is_symmetric(&s->start)))
        return refuse_exploration(EXIT_INTERNAL, "explore",
                                  "cannot start the search: out of memory");
    enum exit_code code = open_saved(s);
    if (code != EXIT_PASSED) return code;
    s->explorer.progress = show_explore_progress;
    s->explorer.context = s;
    s->explorer.threads = o->campaign.workers;
    s->simulator.cluster->place = &s->place;
    s->begin = clock_seconds() - s->explorer.seconds;
    progress_line_begin(&s->line);
    crash_keep(&s->crash);
    interrupt_catch();
    struct explore_limits limits = s->own->limits;
    limits.hang_seconds = o->campaign.hang_seconds;
    enum explore_end end = explore_run(&s->explorer, &limits);
    crash_keep(nullptr);
    s->explorer.seconds = clock_seconds() - s->begin;
    progress_line_clear(&s->line);
    if (end == EXPLORE_VIOLATED || end == EXPLORE_DIED) report_counterexample(s, end);
    verdict_add_exploration(&s->verdict, end);
    const struct exploration exploration = {.explorer = &s->explorer,
                                            .bounds = &s->own->bounds,
                                            .impl = s->impl,
                                            .nodes = cluster_count(s->simulator.cluster),
                                            .end = end,
                                            .saved = save_search(s, end) ? s->own->resume_path
                                                                         : nullptr};
    return conclude_exploration(s, &exploration);
}

enum exit_code exploration_run(const struct common_options *o, const struct explore_options *own) {
    static struct explore_session s;
    struct store_error error;
    s.options = o;
    s.own = own;
    if (!store_probe(o->out_dir, &error))
        return refuse_exploration(EXIT_USAGE, "--out", error.text);
    enum exit_code code = open_start(&s);
    if (code == EXIT_PASSED) code = explore(&s);
    explore_free(&s.explorer);
    free(s.about);
    scenario_free(&s.start);
    simulator_free(&s.simulator);
    return code;
}
