/* known_bug_session.c - prints the verdict on each scenario of scenarios/bugs. */
#include "known_bug_session.h"

#include "app/output/results.h"
#include "search/triage/repro_command.h"

static const char *typed_name; /* Of the node. */
static bool has_printed;

static const struct {
    const char *label, *json;
    enum output_style style;
} bug_verdicts[BUG_VERDICT_COUNT] = {
    [BUG_NOT_REPRODUCED] = {"not reproduced", "not here", STYLE_GOOD},
    [BUG_REPRODUCED] = {"reproduced", "HERE", STYLE_BAD},
    [BUG_INCONCLUSIVE] = {"inconclusive", "cannot be told", STYLE_PLAIN}};

/* The scenario of a known bug, and its result. */
struct known_bug {
    const struct scenario *scenario;
    const struct known_bug_result *result;
    const struct known_entry
        *known; /* The entry of --known that accepts its failure, or nullptr. */
    char reason[OUTPUT_COMMAND_MAX];  /* For verdicts other than BUG_NOT_REPRODUCED. */
    char command[OUTPUT_COMMAND_MAX]; /* Replays the scenario. */
};

static void explain_bug(const struct common_options *o, const char *node_name,
                        struct known_bug *bug) {
    const struct known_bug_result *r = bug->result;
    struct text reason = text_begin(bug->reason, sizeof bug->reason);
    struct text command = text_begin(bug->command, sizeof bug->command);
    struct batch_result result = {.failure = &r->played};
    struct scenario_report report = {.path = bug->result->path, .job = &r->job, .result = &result};
    if (r->missing != nullptr) text_add(&reason, "needs %s", r->missing);
    if (r->is_early) text_add(&reason, "an earlier failure intervened: ");
    if (r->has_other_bug) text_add(&reason, "another failure intervened: ");
    if (r->assumption != nullptr) text_add(&reason, "needs %s: ", r->assumption);
    if (r->missing == nullptr) scenario_explain(&report, &reason);
    text_add_quoted(&command, o->program);
    text_add(&command, " replay ");
    text_add_quoted(&command, bug->result->path);
    text_add(&command, " --node ");
    text_add_quoted(&command, node_name);
    repro_add_relaxations(o, &command);
    text_add(&command, " --trace");
}

static const char *text_of(const struct scenario *s, enum form form) {
    const struct statement *line = scenario_find(s, form);
    return line == nullptr ? "" : scenario_text(s, line->name);
}

static void print_bug(const struct known_bug *bug) {
    const struct scenario *s = bug->scenario;
    enum known_bug_verdict verdict = bug->result->verdict;
    printf("%s%-14s%s  %s\n", output_style(stdout, bug_verdicts[verdict].style),
           bug_verdicts[verdict].label, output_style(stdout, STYLE_PLAIN), text_of(s, FORM_TITLE));
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *found = &s->statements[i];
        if (found->form == FORM_FOUND)
            printf("%16s%s, %llu: %s\n", "", scenario_text(s, found->name),
                   (unsigned long long)found->count, scenario_text(s, found->value));
    }
    if (verdict != BUG_NOT_REPRODUCED) output_line(stdout, "                ", bug->reason);
    if (known_bug_has_failed(bug->result)) printf("%16sreproduce: %s\n", "", bug->command);
    if (bug->known != nullptr) output_line(stdout, "                known: ", bug->known->reason);
}

static void print_bug_json(const char *node_name, const struct known_bug *bug) {
    const struct scenario *s = bug->scenario;
    enum known_bug_verdict verdict = bug->result->verdict;
    struct json_writer w = json_begin_line(stdout, "known-bug");
    json_put_string(&w, "bug", text_of(s, FORM_TITLE));
    json_put_string(&w, "section", text_of(s, FORM_REFERENCE));
    json_put_string(&w, "answer", bug_verdicts[verdict].json);
    json_put_string(&w, "known", bug->known != nullptr ? bug->known->reason : nullptr);
    json_put_string(&w, "reason", verdict == BUG_NOT_REPRODUCED ? nullptr : bug->reason);
    scenario_put_signature(&w, verdict == BUG_NOT_REPRODUCED ? nullptr : &bug->result->played);
    json_put_string(&w, "scenario", bug->result->path);
    json_put_string(&w, "again", bug->command);
    json_put_string(&w, "node", node_name);
    json_begin_array(&w, "found");
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *found = &s->statements[i];
        if (found->form != FORM_FOUND) continue;
        json_begin_object(&w, nullptr);
        json_put_uint(&w, "year", found->count);
        json_put_string(&w, "system", scenario_text(s, found->name));
        json_put_string(&w, "address", scenario_text(s, found->value));
        json_close(&w);
    }
    json_end_line(&w);
}

static void report_bug(const struct node_check *c, const struct scenario *s,
                       const struct known_bug_result *r, const struct known_entry *known) {
    const struct common_options *o = c->options;
    struct known_bug bug = {.scenario = s, .result = r, .known = known};
    const bool is_shown = o->is_verbose || known_bug_has_failed(r);
    explain_bug(o, typed_name, &bug);
    if (o->format == OUTPUT_JSON) print_bug_json(typed_name, &bug);
    else if (is_shown) print_bug(&bug);
    has_printed |= is_shown;
    fflush(stdout);
}

void known_bug_session_run(struct node_check *c, const char *node_name) {
    const uint32_t *n = c->bugs;
    typed_name = node_name;
    c->print_bug = report_bug;
    node_check_known_bugs(c);
    results_add_notices(c->options, &c->verdict);
    if (c->options->format == OUTPUT_TEXT)
        printf("%s%u known bugs: %u reproduced, %u not reproduced, %u inconclusive\n",
               has_printed ? "\n" : "",
               n[BUG_REPRODUCED] + n[BUG_NOT_REPRODUCED] + n[BUG_INCONCLUSIVE], n[BUG_REPRODUCED],
               n[BUG_NOT_REPRODUCED], n[BUG_INCONCLUSIVE]);
    results_print_last_line(c->options, &c->verdict);
}
