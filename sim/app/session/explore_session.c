/* explore_session.c - sets up the initial state, runs or resumes the search, and prints its result. */
#include "explore_session.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/output/finding_output.h"
#include "app/output/results.h"
#include "base/common/json_writer.h"
#include "base/common/store.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/terminal/progress_line.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/setup.h"
#include "search/explore/counterexample.h"
#include "search/explore/explore_file.h"
#include "search/explore/initial_state.h"
#include "search/judge/other_verdicts.h"
#include "search/triage/node_choice.h"
#include "search/triage/repro_command.h"
#include "search/triage/shrink_progress.h"

struct session {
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

static enum exit_code fail(enum exit_code code, const char *what, const char *why) {
    output_remark("%s: %s", what, why);
    return code;
}

/* ---- the initial state ---- */

static enum exit_code open_simulator(struct session *s, const char *name) {
    if (node_facts(s->impl)->has_own_files)
        return fail(
            EXIT_USAGE, name,
            "cannot explore a node of host.h, because the model checker must copy the state "
            "of a node; use 'raftsim run' instead");
    if (s->impl->save == nullptr || s->impl->load == nullptr)
        return fail(EXIT_USAGE, name,
                    "cannot explore this node: the model checker needs save() and load() of "
                    "node.h, which it does not implement; use 'raftsim run' instead");
    if ((s->options->campaign.enabled & ~CHECK_OF_READ_HISTORY) == 0)
        return fail(EXIT_USAGE, "--check",
                    "the model checker cannot run these checks, because its states do not hold the "
                    "history of packets; use 'raftsim run' instead");
    if (!simulator_new(&s->simulator, s->impl, s->options->campaign.enabled))
        return fail(EXIT_INTERNAL, name, "cannot allocate the simulator: out of memory");
    return EXIT_PASSED;
}

/* Brings the simulator into the initial state of the search. */
static enum exit_code open_start(struct session *s) {
    const struct common_options *o = s->options;
    const char *path = s->own->scenario;
    struct scenario file;
    s->impl = o->campaign.impl;
    if (path != nullptr && !scenario_load(path, &file, stderr)) return EXIT_USAGE;
    if (path != nullptr) s->impl = node_of_scenario(o, path, &file);
    enum exit_code code = s->impl == nullptr ? EXIT_USAGE : open_simulator(s, s->impl->name);
    if (code == EXIT_PASSED && path != nullptr &&
        setup_read(&file, 1).settings.config.observe != OBSERVE_ALL)
        code = fail(EXIT_USAGE, path,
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
    if (s->verdict.code != EXIT_PASSED) return results_end_without_counts(o, &s->verdict);
    if (s->simulator.cluster->config.lease_us == 0) return EXIT_PASSED;
    return fail(EXIT_USAGE, path,
                "cannot explore lease reads: the model checker does not model time");
}

/* ---- progress ---- */

static void show_explore_progress(void *context, const struct explorer *x) {
    struct session *s = context;
    if (s->options->is_quiet || !progress_line_is_due(&s->line)) return;
    progress_line_show(&s->line, "depth %u, %zu states, %.0f transitions/s, %zu MB", x->depth,
                       x->states.count, (double)x->transitions / (clock_seconds() - s->begin),
                       explore_memory(x) >> 20);
}

/* ---- results ---- */

static void add_bounds(const struct session *s, struct text *t) {
    const struct bounds *bounds = &s->own->bounds;
    for (int i = 0; i < BOUND_COUNT; i++)
        if (bounds->most[i] > 0)
            text_add(t, ", %u %s", bounds->most[i],
                     bounds->most[i] == 1 ? bound_names[i].one : bound_names[i].several);
}

static const char *verdict_of(enum explore_end end) {
    switch (end) {
    case EXPLORE_COMPLETE: return "passed: no check fails in any state within these bounds";
    case EXPLORE_DEPTH: return "passed: no check fails in any state up to this depth";
    case EXPLORE_TIME: return "incomplete: the search reached its time limit";
    case EXPLORE_MEMORY: return "incomplete: the search reached its memory limit";
    case EXPLORE_INTERRUPTED: return "incomplete: interrupted";
    case EXPLORE_UNDECIDED: return "undecided: a state exceeds the capacity of the checks";
    case EXPLORE_VIOLATED:
    case EXPLORE_DIED: return "failed: no counterexample has fewer transitions";
    }
    return "";
}

/* These are the values of the JSON field `end`. */
static const char *json_end_of(enum explore_end end) {
    switch (end) {
    case EXPLORE_COMPLETE: return "every check held in every state within these bounds";
    case EXPLORE_DEPTH: return "every check held in every state of that depth";
    case EXPLORE_TIME: return "the time is over: not every state was reached";
    case EXPLORE_MEMORY: return "the memory is full: not every state was reached";
    case EXPLORE_INTERRUPTED: return "interrupted";
    case EXPLORE_UNDECIDED: return "the checks can judge no further";
    case EXPLORE_VIOLATED:
    case EXPLORE_DIED: return "no failure has fewer moves";
    }
    return "";
}

static void print_explore_summary(const struct session *s, enum explore_end end, double seconds) {
    const struct explorer *x = &s->explorer;
    char bounds[OUTPUT_TEXT_MAX];
    struct text t = text_begin(bounds, sizeof bounds);
    add_bounds(s, &t);
    if (s->options->format == OUTPUT_JSON) {
        struct json_writer w = json_begin_line(stdout, "exploration");
        json_put_bool(&w, "complete", end == EXPLORE_COMPLETE);
        json_put_uint(&w, "nodes", cluster_count(s->simulator.cluster));
        for (int i = 0; i < BOUND_COUNT; i++)
            json_put_uint(&w, bound_names[i].key, s->own->bounds.most[i]);
        json_put_uint(&w, "depth", x->depth);
        json_put_uint(&w, "states", x->states.count);
        json_put_uint(&w, "scenes", explore_count_without_packets(x));
        json_put_uint(&w, "moves", x->transitions);
        json_put_uint(&w, "performed", x->cache.codec.performed);
        json_put_uint(&w, "memory", explore_memory(x));
        json_put_double(&w, "seconds", seconds, 3);
        json_put_string(&w, "node", s->impl->name);
        json_put_string(&w, "end", json_end_of(end));
        json_end_line(&w);
        return;
    }
    uint32_t nodes = cluster_count(s->simulator.cluster);
    printf("\n%u node%s%s, node %s\n", nodes, plural(nodes), bounds, s->impl->name);
    printf("%zu state%s, depth %u, %zu MB\n", x->states.count, plural(x->states.count), x->depth,
           explore_memory(x) >> 20);
    printf("%" PRIu64 " transition%s in %.1f s, %.0f/s: %" PRIu64 " computed, the rest cached\n",
           x->transitions, plural(x->transitions), seconds,
           seconds > 0 ? (double)x->transitions / seconds : 0, x->cache.codec.performed);
    printf("%s\n", verdict_of(end));
}

/* ---- a failure ---- */

/* The files of a failure: the counterexample as it was found, and its shrunk form. */
struct failure_scenarios {
    char path[PATH_MAX], shrunk_path[PATH_MAX];
};

static bool name_files(const struct session *s, const struct outcome *outcome,
                       struct failure_scenarios *out, struct store_error *error) {
    static const struct store_name names[] = {
        {".scn", STORE_SCENARIO}, {"-shrunk.scn", STORE_SCENARIO}, {0}};
    char stem[PATH_MAX];
    struct text t = text_begin(stem, sizeof stem);
    text_add(&t, "%s/", s->options->out_dir);
    repro_node_name(s->impl, &t);
    text_add(&t, "-explored-%s", outcome_name(outcome));
    const bool is_chosen = store_choose_stem(stem, names, error);
    t = text_begin(out->path, sizeof out->path);
    text_add(&t, "%s%s", stem, names[0].suffix);
    t = text_begin(out->shrunk_path, sizeof out->shrunk_path);
    text_add(&t, "%s%s", stem, names[1].suffix);
    return is_chosen;
}

static void shrink_counterexample(const struct session *s, const char *path, struct finding *f) {
    struct shrink_input reduction = {.impl = s->impl,
                                     .reference = shrink_reference_for(s->impl),
                                     .enabled = s->simulator.enabled,
                                     .named = s->options->campaign.named,
                                     .harm = HARM_IS_SOUGHT,
                                     .further = &s->options->campaign,
                                     .scenario = &s->start,
                                     .seed = 1,
                                     .budget = SHRINK_BUDGET,
                                     .workers = s->options->shrink_workers};
    finding_shrink(f, &reduction, path);
}

static void report_failure(struct session *s, enum explore_end end, struct outcome *out) {
    static struct failure_scenarios files;
    static struct finding f;
    char *text = nullptr;
    finding_begin(&f, s->options, s->impl, "");
    snprintf(f.origin, sizeof f.origin, "found by the model checker at depth %u",
             s->explorer.depth + 1);
    f.outcome = counterexample_finding(&s->explorer, &s->place, &s->crash);
    violation_name(&f.outcome.result.violation, s->options->campaign.named);
    if (end == EXPLORE_VIOLATED) describe_cluster(s->simulator.cluster, &f.description);
    f.description.waits_for[0] = 0;
    struct store_error error;
    mkdir(s->options->out_dir, 0777); /* If this fails, so does the next call. */
    const bool is_saved =
        name_files(s, &f.outcome, &files, &error) &&
        counterexample_save(&s->explorer, &f.outcome, &s->start, files.path, &text, &error);
    if (is_saved) finding_set(&f.saved_run, files.path);
    else verdict_add(&s->verdict, EXIT_INTERNAL, "output", "%s", error.text);
    /* Each trial of a hang would wait for its time limit, and the path is a shortest one already. */
    const bool has_hung = f.outcome.kind == OUTCOME_HUNG;
    if (is_saved && !has_hung) shrink_counterexample(s, files.shrunk_path, &f);
    if (f.shrunk.text == nullptr) f.shrunk.text = text;
    *out = f.outcome;
    finding_print(&f);
    finding_free(&f);
    free(text);
    if (has_hung && interrupt_signal) verdict_add_abort(&s->verdict, "explore");
}

/* ---- saved searches ---- */

/* Resumes from the file, if it exists. */
static enum exit_code open_saved(struct session *s) {
    const char *path = s->own->resume_path;
    struct store_error error = {.text = "out of memory"};
    if (path == nullptr) return EXIT_PASSED;
    s->about = explore_describe(&s->explorer, &s->start);
    bool is_good = s->about != nullptr && store_probe_file(path, STORE_UPDATE, &error) &&
                   (access(path, F_OK) != 0 || explore_load(&s->explorer, s->about, path, &error));
    return is_good ? EXIT_PASSED : fail(EXIT_USAGE, "--continue", error.text);
}

/* Returns true if it has saved a search that has stopped before its end. */
static bool save_search(struct session *s, enum explore_end end) {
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

static enum exit_code explore(struct session *s) {
    const struct common_options *o = s->options;
    if (!explore_begin(&s->explorer, &s->simulator, &s->own->bounds,
                       initial_state_is_symmetric(&s->start)))
        return fail(EXIT_INTERNAL, "explore", "cannot start the search: out of memory");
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
    double seconds = s->explorer.seconds = clock_seconds() - s->begin;
    progress_line_clear(&s->line);
    static struct outcome failure;
    if (end == EXPLORE_VIOLATED || end == EXPLORE_DIED) report_failure(s, end, &failure);
    verdict_add_exploration(&s->verdict, end, &failure);
    const bool is_saved = save_search(s, end);
    code = results_end_without_counts(o, &s->verdict);
    if (!o->is_quiet) print_explore_summary(s, end, seconds);
    if (is_saved && !o->is_quiet && o->format == OUTPUT_TEXT)
        printf("saved %s; run the same command to resume\n", s->own->resume_path);
    return code;
}

enum exit_code explore_session_run(const struct common_options *o,
                                   const struct explore_options *own) {
    static struct session s;
    struct store_error error;
    s.options = o;
    s.own = own;
    if (!store_probe(o->out_dir, &error)) return fail(EXIT_USAGE, "--out", error.text);
    enum exit_code code = open_start(&s);
    if (code == EXIT_PASSED) code = explore(&s);
    explore_free(&s.explorer);
    free(s.about);
    scenario_free(&s.start);
    simulator_free(&s.simulator);
    return code;
}
