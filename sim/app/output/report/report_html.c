/* report_html.c - replays up to four runs, and writes the HTML report that shows them: the shrunk
 * scenario, the original run, for a mutant the shrunk
 * scenario on the correct node, and an example of the violated rule. */
#include "report_html.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/embedded_text.h"
#include "base/common/store.h"
#include "base/os/os_error.h"
#include "base/os/shared_memory.h"
#include "base/os/terminal/output.h"
#include "node/catalog/nodes.h"
#include "node/catalog/programs.h"
#include "reports/page.h"
#include "run/scenario/file_list.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "search/triage/repro_command.h"

/* One of the runs of a page. */
struct view {
    struct report_about about;
    struct timeline *timeline;
    char *scenario; /* Its canonical text. */
    char title[200 + OPTION_VALUES_TEXT_SIZE], replay[OUTPUT_COMMAND_MAX];
};

/* ---- replaying ---- */

/* Returns the current line in the canonical text, which has one line per statement. */
static uint32_t line_of(const void *context) {
    const struct report_run *r = context;
    return (uint32_t)r->result->play.statement + 1;
}

/* Of a longer run, a report shows only this many steps from the start and from the end. */
constexpr int STEPS_HEAD = 20000;
constexpr int STEPS_TAIL = 180000;

/* A stall cites steps from long before its end, so the head grows to include them if it can. */
static void leave_gap(struct timeline *t, uint64_t steps, const struct violation *v) {
    constexpr int KEPT = STEPS_HEAD + STEPS_TAIL;
    constexpr int MARGIN = 1000;
    if (steps <= KEPT) return;
    uint64_t head = STEPS_HEAD;
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++) {
        bool is_left_out = e->step > head && e->step <= steps - (KEPT - head);
        if (is_left_out && e->step + MARGIN <= KEPT - MARGIN) head = e->step + MARGIN;
    }
    t->gap_from = head + 1;
    t->gap_to = steps - (KEPT - head);
}

static const char *title_of(const struct shrink_input *run, char *text, size_t size) {
    const struct statement *title =
        run->scenario != nullptr ? scenario_find(run->scenario, FORM_TITLE) : nullptr;
    const char *words = title != nullptr ? scenario_text(run->scenario, title->name) : run->title;
    struct text t = text_begin(text, size);
    text_add(&t, "%.199s", words);
    if (run->scenario == nullptr) option_values_print(&run->config.options, ", ", &t);
    return text;
}

/* The first replay measures the length of the run, and draws the picture if there is one. */
static bool record_view(struct report_run *r, struct picture *picture, struct view *view) {
    struct report_about *about = &view->about;
    if (picture != nullptr) picture_begin(picture);
    if (!report_run_replay(r, picture != nullptr ? &picture->source.observer : nullptr, about))
        return false;
    view->timeline = shared_memory_new(sizeof *view->timeline);
    about->machines = shared_memory_new(sizeof *about->machines);
    if (view->timeline == nullptr || about->machines == nullptr) {
        os_error_print("record the timeline");
        return false;
    }
    timeline_begin(view->timeline);
    /* A scenario that expects another violation has continued after this one. */
    const struct violation *v = &about->violation;
    if (v->is_found) view->timeline->end_step = about->step = v->step;
    leave_gap(view->timeline, about->step, &about->violation);
    if (r->run.scenario != nullptr) {
        view->timeline->names = (struct operation_names){job_name_of, r->run.scenario};
        view->timeline->line_of = line_of;
        view->timeline->line_context = r;
        about->scenario = view->scenario = scenario_to_text(r->run.scenario);
    }
    about->title = title_of(&r->run, view->title, sizeof view->title);
    about->node = r->run.impl->name;
    about->build = node_build_id(r->run.impl);
    return report_run_replay(r, &view->timeline->source.observer, about);
}

static void free_view(struct view *view) {
    free(view->scenario);
    shared_memory_free(view->about.machines, sizeof *view->about.machines);
    shared_memory_free(view->timeline, sizeof *view->timeline);
}

/* The command and the scenario have their paths as they were typed, so they need this directory. */
static void set_replay(const char *program, const char *file, struct view *view) {
    static char directory[PATH_MAX];
    struct text replay = text_begin(view->replay, sizeof view->replay);
    if (file == nullptr) return;
    text_add_quoted(&replay, program);
    text_add(&replay, " replay ");
    text_add_quoted(&replay, file);
    program_add_option(&replay);
    view->about.file = file;
    view->about.replay = view->replay;
    view->about.directory = getcwd(directory, sizeof directory);
}

static void add_option(struct text *command, const char *option, const char *value) {
    if (value == nullptr) return;
    text_add(command, " %s ", option);
    text_add_quoted(command, value);
}

/* The options of the command line beside the file. The name of a node includes its machine. */
static void add_options(const struct html_report *r, struct view *view) {
    const struct common_options *o = r->run.options;
    if (o == nullptr) return;
    size_t length = strlen(view->replay);
    struct text replay = text_begin(view->replay + length, sizeof view->replay - length);
    if (r->run.has_node && !node_facts(r->run.run.impl)->is_program) {
        add_option(&replay, "--node", r->run.run.impl->name);
    } else {
        add_option(&replay, "--machine", o->machine);
        add_option(&replay, "--model", o->model);
    }
    if (r->run.has_seed) text_add(&replay, " --seed %llu", (unsigned long long)r->run.run.seed);
    if (o->has_checks) repro_add_checks(&o->campaign, &replay);
    repro_add_relaxations(o, &o->campaign.ignored, &replay);
    shrink_add_known(&replay, r->run.run.known);
}

/* ---- the page ---- */

/* reports/page.c begins the JSON object of each run with its role. */
size_t html_report_count_runs(const char *path) { return store_count(path, "{\"role\":\""); }

bool html_report_has_shrunk_run(const char *path) {
    return store_count(path, "{\"role\":\"shrunk\"") > 0;
}

static bool is_finding_page(const char *path) {
    return store_count(path, "\"isOfFinding\":true") > 0;
}

const char *html_report_why_kept(const char *path) {
    return is_finding_page(path) ? "it is the report of a finding"
                                 : "it has more runs than the new report";
}

static bool save_page(struct html_report *r, const char *path, const struct page_run *runs,
                      size_t count) {
    struct store store;
    struct store_error error;
    r->run.has_kept_page =
        !r->is_of_finding && (is_finding_page(path) || html_report_count_runs(path) > count);
    if (r->run.has_kept_page) return true;
    FILE *out = store_open(&store, path, STORE_REPORT, &error);
    bool is_saved =
        out != nullptr && store_close(&store, out, page_write(out, runs, count, r->place), &error);
    return is_saved || output_fail("%s", error.text);
}

static bool read_shrunk(const char *text, struct scenario *scenario) {
    static struct scenario_errors errors;
    if (text == nullptr) return false;
    if (scenario_parse(text, strlen(text), scenario, &errors)) return true;
    fprintf(stderr, "raftsim: cannot parse the shrunk scenario: line %u: %s\n",
            errors.items[0].line, errors.items[0].text);
    return false;
}

/* Replays the scenario with that implementation. */
static bool record_scenario(const struct html_report *r, const struct scenario *scenario,
                            const struct node_impl *impl, struct view *view) {
    struct report_run run = {.run = r->run.run,
                             .is_lenient = impl != r->run.run.impl,
                             .search = r->run.search,
                             .knows_end = true};
    run.run.passes_warnings &= !run.is_lenient;
    run.run.scenario = scenario;
    run.run.seed = setup_seed(scenario);
    run.run.impl = impl;
    return record_view(&run, nullptr, view);
}

/* The example scenarios of the checks, named as in check_table. */
extern const struct embedded_text rule_scenarios[];

/* Replays the scenario that illustrates the rule of the check. Returns false if there is none, or if it fails because the implementation is broken. */
static bool record_rule(const struct html_report *r, enum check_id check, struct view *view) {
    static struct scenario_errors errors;
    const struct node_impl *correct = r->run.run.reference;
    const struct embedded_text *example = rule_scenarios;
    struct scenario scenario;
    const char *path = check_table[check].example;
    if (path == nullptr || r->place != nullptr) return false; /* A gallery has its own examples. */
    while (strcmp(example->name, path) != 0) example++;
    if (!scenario_parse(example->text, strlen(example->text), &scenario, &errors)) return false;
    bool is_recorded =
        record_scenario(r, &scenario, correct != nullptr ? correct : r->run.run.impl, view) &&
        !view->about.has_failed;
    scenario_free(&scenario);
    return is_recorded;
}

/* A mutant differs from the core only by its bug, so the first event in which their runs differ is
 * the bug at work. Two independent implementations differ in legal ways from their first packet on,
 * and a fault of the user's state machine is no difference between nodes at all. */
static bool is_comparable(const struct node_impl *impl, const char *check) {
    const struct node_pair *pair = node_pair_find(impl);
    enum check_id id;
    if (check == nullptr || !check_find(check, &id)) return false;
    if (pair != nullptr && (id == CHECK_CONTRACT || (CHECK_OF_MACHINES >> id & 1))) return false;
    const struct node_impl *node = pair != nullptr ? pair->node : impl;
    const struct mutant *mutant = mutant_find(node->name);
    return mutant != nullptr && mutant->stepped_name != nullptr &&
           node_find(mutant->stepped_name) == node;
}

constexpr int RUNS_MAX = 4;

/* The report opens with the run that was added first. */
static void add_run(struct page_run runs[], size_t *count, enum page_role role, struct view *view) {
    runs[(*count)++] = (struct page_run){role, &view->about, view->timeline};
}

bool html_report_save(struct html_report *r, const char *path) {
    static struct view views[RUNS_MAX];
    struct view *original = &views[0], *shrunk = &views[1], *reference = &views[2],
                *rule = &views[3];
    const struct node_impl *impl = r->run.run.impl, *correct = r->run.run.reference;
    struct scenario scenario;
    struct page_run runs[RUNS_MAX];
    size_t count = 0;
    memset(views, 0, sizeof views);
    bool is_saved = false, is_shrunk = read_shrunk(r->shrunk.text, &scenario);
    if (is_shrunk && record_scenario(r, &scenario, impl, shrunk)) {
        set_replay(r->run.program, r->shrunk_file, shrunk);

        add_run(runs, &count, PAGE_SHRUNK, shrunk);
    }
    if (record_view(&r->run, r->picture, original)) {
        set_replay(r->run.program, r->run.file, original);
        add_options(r, original);
        original->about.is_of_finding = r->is_of_finding;

        add_run(runs, &count, PAGE_ORIGINAL, original);
        const struct scenario *shortest = is_shrunk ? &scenario : r->run.run.scenario;
        const char *check = original->about.check;
        bool is_compared = shortest != nullptr && correct != nullptr && is_comparable(impl, check);
        if (is_compared && record_scenario(r, shortest, correct, reference))
            add_run(runs, &count, PAGE_REFERENCE, reference);
        if (check != nullptr && record_rule(r, original->about.violation.check, rule))
            add_run(runs, &count, PAGE_RULE, rule);
        snprintf(r->outcome, sizeof r->outcome, "%s", check != nullptr ? check : "");
        is_saved = path == nullptr || save_page(r, path, runs, count);
    }
    for (size_t i = 0; i < RUNS_MAX; i++) free_view(&views[i]);
    if (is_shrunk) scenario_free(&scenario);
    return is_saved;
}

/* ---- the command ---- */

/* Shrinks the run within the budget, if a check has fired. A handwritten scenario is left as it is. */
static bool shrink_run(const struct report_run *run, struct shrink_result *result) {
    struct shrink_input input = run->run;
    struct report_about about = {0};
    struct report_run first = *run;
    bool is_handwritten = run->run.scenario != nullptr && !run->is_lenient;
    if (!run->may_shrink || is_handwritten) return true;
    if (!report_run_replay(&first, nullptr, &about)) return false;
    if (!about.has_failed) return true;
    input.budget = SHRINK_BUDGET;

    return shrink_and_save(&input, nullptr, result);
}

/* A campaign saves the scenario beside the run. nullptr: it is not there, or is another one. */
static const char *find_shrunk(const char *file, const struct shrink_result *r, char *path,
                               size_t size) {
    path_beside(file, ".scn", path, size);
    return r->text != nullptr && store_holds(path, STORE_SCENARIO, r->text, r->size) ? path
                                                                                     : nullptr;
}

bool report_html(struct report_run *run, const char *path) {
    struct shrink_result result = {0};
    struct html_report report = {.run = *run};
    /* A campaign searches further seeds for the harm, so the saved run alone cannot repeat its page. */
    run->has_kept_page = is_finding_page(path);
    if (run->has_kept_page) return true;
    if (!shrink_run(run, &result)) return false;
    char shrunk_file[PATH_MAX];
    report.shrunk = result;
    report.shrunk_file = find_shrunk(run->file, &result, shrunk_file, sizeof shrunk_file);
    bool is_saved = html_report_save(&report, path);
    run->has_kept_page = report.run.has_kept_page;
    if (result.is_cut_short) shrink_print_resume(&run->run, run->program, run->file, "shrunk.scn");
    shrink_result_free(&result);
    return is_saved;
}
