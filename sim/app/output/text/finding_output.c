/* finding_output.c - prints a finding for a terminal. */
#include "finding_output.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "app/output/backtrace_places.h"
#include "app/output/finding_advice.h"
#include "app/output/finding_details.h"
#include "app/output/format.h"
#include "base/os/exit_code.h"
#include "base/os/path.h"
#include "last_line.h"
#include "node/catalog/nodes.h"
#include "node/catalog/programs.h"
#include "node/machine/shared_object.h"
#include "search/triage/finding_known.h"

void finding_print_known(const char *indent, const struct finding_known *known) {
    struct output_buffer unmet;
    FILE *out = output_buffer_begin(&unmet);
    for (const char *line = known->unmet; *line != 0;) {
        int length = (int)strcspn(line, "\n");
        fprintf(out, "%snot the known finding: %.*s\n", indent, length, line);
        line += length + (line[length] != 0);
    }
    output_buffer_print(&unmet, stdout);
    if (known->line[0] == 0) return;
    fputs(indent, stdout);
    output_unbroken(stdout, "to accept it, add this line to a --known file: ", known->line);
}

static const char *skip_lines(const char *text, size_t count) {
    for (; count > 0; count--) text = strchr(text, '\n') + 1;
    return text;
}

/* The head has the settings, and the last actions cause the failure. */
char *finding_abridge(const char *scenario) {
    constexpr int LINES_MAX = 40;
    constexpr int FIRST = 15;
    constexpr int LAST = LINES_MAX - FIRST - 1;
    size_t lines = 0;
    for (const char *c = scenario; *c != 0; c++) lines += *c == '\n';
    if (lines <= LINES_MAX) return exit_if_null(strdup(scenario));
    char *abridged;
    int size = asprintf(&abridged, "%.*s# ... %zu lines omitted; the file has all of them ...\n%s",
                        (int)(skip_lines(scenario, FIRST) - scenario), scenario,
                        lines - FIRST - LAST, skip_lines(scenario, lines - LAST));
    return exit_if_null(size < 0 ? nullptr : abridged);
}

void finding_print_scenario(const char *scenario) {
    if (scenario == nullptr) return;
    char *abridged = finding_abridge(scenario);
    output_lines(stdout, "shrunk scenario", abridged);
    free(abridged);
}

static const char origin_mark[] = "# Shrunk from ";

static bool is_omitted(const char *line) {
    static const char *const starts[] = {"\n",
                                         "title ",
                                         "reference ",
                                         "node ",
                                         "kept ",
                                         "expect no violation",
                                         "# The original run ",
                                         origin_mark};
    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++)
        if (strncmp(line, starts[i], strlen(starts[i])) == 0) return true;
    return false;
}

char *finding_actions(const char *scenario) {
    char *kept = exit_if_null(calloc(strlen(scenario) + 1, 1)), *end = kept;
    bool is_continued = false; /* The sentence of an omitted comment has not ended. */
    for (const char *line = scenario; *line != 0;) {
        const size_t length = strcspn(line, "\n"), size = length + (line[length] != 0);
        const bool omits = is_omitted(line) || (is_continued && line[0] == '#');
        is_continued = omits && line[0] == '#' && line[length - 1] != '.';
        if (!omits) end = mempcpy(end, line, size);
        line += size;
    }
    char *abridged = finding_abridge(kept);
    free(kept);
    return abridged;
}

static void print_actions(const char *scenario) {
    char *actions = finding_actions(scenario);
    output_lines(stdout, "shrunk scenario", actions);
    free(actions);
}

/* Such a line belongs to the frame above it. */
static bool is_inlined(const char *line) {
    return strncmp(line, BACKTRACE_INLINED, strlen(BACKTRACE_INLINED)) == 0;
}

/* Languages differ in which end of a backtrace is the innermost call, so both ends are kept. So is
 * each cause of a Java exception, with the call that has thrown it. */
static void print_frames(const char *backtrace, bool is_verbose) {
    constexpr int END = 6;
    constexpr int CAUSE_LINES = 2;
    static const char cause[] = "Caused by: ";
    size_t lines = 0;
    for (const char *c = backtrace; *c != 0; c++) lines += *c == '\n' && !is_inlined(c + 1);
    if (is_verbose || lines <= 2 * END + 1) {
        output_lines(stdout, "backtrace", backtrace);
        return;
    }
    char *abridged;
    size_t size, omitted = 0, kept_until = END;
    FILE *out = exit_if_null(open_memstream(&abridged, &size));
    for (size_t i = 0; *backtrace != 0; i++) {
        size_t length = strcspn(backtrace, "\n");
        while (backtrace[length] != 0 && is_inlined(backtrace + length + 1))
            length += 1 + strcspn(backtrace + length + 1, "\n");
        if (strncmp(backtrace, cause, strlen(cause)) == 0 && kept_until < i + CAUSE_LINES)
            kept_until = i + CAUSE_LINES;
        bool is_kept = i < kept_until || i >= lines - END;
        if (is_kept && omitted > 0)
            fprintf(out, "... %zu line%s omitted; -v prints them ...\n", omitted,
                    omitted == 1 ? "" : "s");
        if (is_kept) fprintf(out, "%.*s\n", (int)length, backtrace);
        omitted = is_kept ? 0 : omitted + 1;
        backtrace += length + (backtrace[length] != 0);
    }
    output_lines(stdout, "backtrace", exit_if_null(fclose(out) == 0 ? abridged : nullptr));
    free(abridged);
}

void finding_print_backtrace(const char *backtrace, bool is_verbose) {
    char *located = backtrace_with_places(backtrace);
    print_frames(located, is_verbose);
    free(located);
}

/* A seed reproduces the run without any file, so its command comes first. */
static void print_reproduction(FILE *out, const struct finding *f) {
    char replay[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(replay, sizeof replay);
    if (f->again == nullptr && f->saved_run == nullptr) return;
    if (f->again == nullptr) {
        text_add_quoted(&t, f->options->program);
        text_add(&t, " replay ");
        text_add_quoted(&t, f->saved_run);
        program_add_option(&t);
    }
    fprintf(out, "  reproduce: %s\n", f->again != nullptr ? f->again : replay);
}

static void print_node_options(FILE *out, const struct option_values *options) {
    char line[OPTION_VALUES_TEXT_SIZE];
    if (options->count == 0) return;
    struct text t = text_begin(line, sizeof line);
    option_values_print(options, " ", &t);
    fprintf(out, "    options:%s\n", line);
}

/* The finding cites the steps of its scenario, which the run of its seed does not have. */
static void print_trace(const struct finding *f) {
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    if (f->scenario == nullptr) return;
    text_add_quoted(&t, f->options->program);
    text_add(&t, " replay ");
    text_add_quoted(&t, f->scenario);
    program_add_option(&t);
    if (!t.is_cut) printf("  trace:     %s --trace\n", command);
}

/* A hang, a run that differs each time and a crash after its end have no actions that could be kept. */
static void print_keep(const struct finding *f) {
    const char *path = f->scenario != nullptr ? f->scenario : f->saved_run;
    if (path == nullptr ||
        (!outcome_violation(&f->outcome)->is_found && f->outcome.kind != OUTCOME_ABORTED))
        return;
    if (f->outcome.place.event == CLUSTER_PLACE_STOP && f->scenario == nullptr) return;
    advice_print_keep("  ", f->options->program, path);
}

static void print_heading(FILE *out, const struct outcome *f, enum wording wording, bool has_step) {
    fprintf(out, "\n%s%s%s", output_style(out, STYLE_BAD), outcome_describe(f).outcome,
            output_style(out, STYLE_PLAIN));
    const char *section = finding_section(&f->result.violation);
    bool is_of_paper = section != nullptr && strstr(section, ".h") == nullptr;
    if (is_of_paper) fprintf(out, " (Raft %s)", section);
    else if (section != nullptr && wording != WORDING_LAB &&
             f->result.violation.check != CHECK_KEY_VALUE)
        fprintf(out, " (%s)", section);
    if (has_step && f->result.steps > 0) fprintf(out, " at step %" PRIu64, f->result.steps);
    fputc('\n', out);
}

struct advice_context finding_advice_of(const struct finding *f, const char *signature) {
    return (struct advice_context){.wording = wording_of(f->run.impl->name),
                                   .signature = signature,
                                   .with_paper = f->with_paper,
                                   .follows_warning = finding_account(f).warnings->list.count > 0,
                                   .may_lead_to_harm = outcome_may_lead_to_harm(&f->outcome),
                                   .is_verbose = printing.is_verbose};
}

void finding_print_details(const struct finding *f, const char *indent) {
    static char details[DETAILS_SIZE];
    struct text t = text_begin(details, sizeof details);
    const struct account run = finding_account(f);
    finding_add_details(&t, f, &run, printing.is_verbose);
    for (char *rest = details + (t.length > 0), *line;
         t.length > 0 && (line = strsep(&rest, "\n")) != nullptr;) {
        char label[32];
        const int depth = (int)strspn(line, " ");
        snprintf(label, sizeof label, "%s%*s", indent, depth, "");
        advice_print_line(wording_of(f->run.impl->name), label, line + depth);
    }
}

void finding_print_nondeterminism(const struct finding *f) {
    char lines[2 * OUTPUT_COMMAND_MAX];
    struct text t = text_begin(lines, sizeof lines);
    if (finding_nondeterminism(f) == nullptr) return;
    nondeterminism_add_lines(&t, finding_nondeterminism(f), "\n  ");
    struct output_buffer wrapped;
    fputs(lines + 1, output_buffer_begin(&wrapped));
    output_buffer_print(&wrapped, stdout);
}

/* True if the text has only one line, and the sentence contains it. */
static bool is_repeated(const char *text, const char *sentence) {
    const size_t length = strcspn(text, "\n");
    return strlen(text) <= length + 1 &&
           memmem(sentence, strlen(sentence), text, length) != nullptr;
}

/* The stacks of a stall are long, and seldom matter unless a task is blocked. Those of a server are condensed. */
static void print_shrunk_run(const struct finding *f, const struct advice_context *advice) {
    const struct signature *shrunk = f->shrunk.failure;
    const struct description *d = f->shrunk.description;
    const struct violation *v = &shrunk->violation;
    advice_print_line(advice->wording, "  ", shrunk->sentence);
    finding_print_details(f, "  ");
    if (!is_repeated(d->waits_for, shrunk->sentence))
        advice_print_lines(advice->wording, "waits for", d->waits_for);
    if (v->check != CHECK_PROGRESS || v->blocked_call[0] != 0 || printing.is_verbose ||
        path_has_suffix(f->run.impl->name, SERVER_SUFFIX))
        finding_print_backtrace(d->backtrace, printing.is_verbose);
    advice_print_log_lines(advice->wording, d->log_lines);
    advice_print_cause(advice, v);
    if (f->shrink_again == nullptr)
        advice_print_creation_crash(advice->wording, &shrunk->circumstances);
    advice_print_peer_names(advice->wording);
    print_actions(f->shrunk.text);
    if (!printing.is_verbose) return;
    const char *origin = strstr(f->shrunk.text, origin_mark);
    if (origin != nullptr) printf("    %.*s\n", (int)strcspn(origin, "\n"), origin);
    advice_print_logs(advice->wording, d->logs);
}

static void print_violation(const struct finding *f, const struct advice_context *advice) {
    advice_print_line(advice->wording, "  ", outcome_describe(&f->outcome).message);
    finding_print_details(f, "  ");
    advice_print_log_lines(advice->wording, f->description.log_lines);
    advice_print_cause(advice, &f->outcome.result.violation);
    advice_print_peer_names(advice->wording);
    advice_print_logs(advice->wording, f->description.logs);
}

/* Shrinking changes node numbers and indexes, so the original run then has its own message. */
static void print_original_run(FILE *out, const struct finding *f, enum wording wording) {
    bool is_shrunk = f->shrunk.failure != nullptr;
    const char *label =
        f->shrunk.is_of_other_run ? "first found in: " : "before shrinking (other node numbers): ";
    fprintf(out, "  %s%s, %u node%s, node %s, build %s\n", is_shrunk ? label : "", f->origin,
            f->outcome.nodes, plural(f->outcome.nodes), f->run.impl->name,
            node_build_id(f->run.impl));
    print_node_options(out, &f->run.config.options);
    if (is_shrunk) {
        fputs("    ", out);
        if (f->outcome.result.steps > 0)
            fprintf(out, "step %" PRIu64 ": ", f->outcome.result.steps);
        advice_print_line(wording, "", outcome_describe(&f->outcome).message);
    }
    finding_print_backtrace(f->description.backtrace, printing.is_verbose);
    if (printing.is_verbose && f->trace != nullptr) {
        fprintf(out, "  last actions (replay --trace prints all of them):\n");
        trace_ring_print(f->trace, out);
    }
    if (printing.is_verbose ||
        !is_repeated(f->description.waits_for, outcome_describe(&f->outcome).message))
        advice_print_lines(wording, "waits for", f->description.waits_for);
    if (printing.is_verbose) advice_print_lines(wording, "state", f->description.state);
    if (!is_shrunk && f->shrunk.text != nullptr && !f->options->no_shrink)
        print_actions(f->shrunk.text);
}

/* Shrinking may have renumbered the nodes since. */
static void print_changes(FILE *out, const struct finding *f) {
    if (f->is_random_run) fputs("  found in: a random run of the fuzzer\n", out);
    if (f->start == nullptr) return;
    output_line(out,
                f->changes[0] != 0 ? "  found near: " : "  found without any edit in: ", f->start);
    output_lines(out, "differences from it (with its node numbers)", f->changes);
}

/* The last lines are those that a reader of a long log sees first, so they lead towards a fix. */
void finding_print(const struct finding *f) {
    FILE *out = stdout;
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(&f->outcome, signature);
    const struct advice_context advice = finding_advice_of(f, signature);
    const enum wording wording = advice.wording;
    const bool is_shrunk = f->shrunk.failure != nullptr;
    const bool shows_original = !is_shrunk || printing.is_verbose;
    print_heading(out, &f->outcome, wording, !is_shrunk);
    output_line(out, "  ", finding_preface(f));
    if (is_shrunk) print_shrunk_run(f, &advice);
    else print_violation(f, &advice);
    if (shows_original) print_original_run(out, f, wording);
    print_changes(out, f);
    const struct mutant *mutant = mutant_find(f->run.impl->name);
    if (mutant != nullptr) output_line(out, "  injected bug: ", mutant->title);
    if (finding_has_known_file(f->campaign.known) ||
        (printing.is_verbose && wording != WORDING_LAB)) {
        struct finding_known known;
        finding_relate_in(f, &known);
        finding_print_known("  ", &known);
    }
    output_line(out, "  shrinking was cut short; continue with: ", f->shrink_again);
    output_line(out, "  scenario:  ", f->scenario);
    output_line(out, "  report:    ", f->report);
    if (shows_original) output_line(out, "  saved run: ", f->saved_run);
    finding_print_nondeterminism(f);
    print_reproduction(out, f);
    print_trace(f);
    advice_print_explain(f->options->program, signature);
    /* Only `lab` builds a solution again, and it keeps its failures by itself. */
    if (wording == WORDING_LAB)
        puts("  after a fix: raftsim lab, which replays this finding first");
    else print_keep(f);
}
