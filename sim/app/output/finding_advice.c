/* finding_advice.c - prints what the tables of checks and explanations say about a finding. */
#include "finding_advice.h"

#include <string.h>

#include "base/os/terminal/output.h"
#include "explanation.h"
#include "node/catalog/programs.h"

void advice_print_line(enum wording wording, const char *label, const char *text) {
    char line[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(line, sizeof line);
    wording_add(&t, wording, text);
    output_line(stdout, label, line);
}

void advice_print_lines(enum wording wording, const char *heading, const char *lines) {
    char reworded[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(reworded, sizeof reworded);
    wording_add(&t, wording, lines);
    output_lines(stdout, heading, reworded);
}

const char *advice_cause(const struct violation *v) {
    const struct explanation *cause = explanation_cause(v);
    return cause != nullptr ? cause->text : nullptr;
}

void advice_print_log_lines(enum wording wording, const char *lines) {
    char reworded[OUTPUT_COMMAND_MAX], head[64];
    struct text t = text_begin(reworded, sizeof reworded);
    for (const char *line = lines; line != nullptr && *line != 0;) {
        const int length = (int)strcspn(line, "\n"), head_length = (int)strcspn(line, ":\n");
        snprintf(head, sizeof head, "%.*s", head_length, line);
        wording_add(&t, wording, head);
        text_add(&t, "%.*s\n", length - head_length, line + head_length);
        line += length + (line[length] != 0);
    }
    output_lines(stdout, "last log lines", reworded);
}

void advice_add_observation(struct text *t, const struct violation *v) {
    if (v->blocked_call[0] != 0) text_add(t, "observed: a task is blocked in %s", v->blocked_call);
    else if (v->is_found && v->variant != VARIANT_NONE &&
             (violation_waiting_for(v) != nullptr || explanation_design(v->variant) != nullptr))
        text_add(t, "observed: %s", variant_table[v->variant].meaning);
}

static void print_observation(const struct violation *v) {
    char line[OUTPUT_TEXT_MAX];
    struct text t = text_begin(line, sizeof line);
    advice_add_observation(&t, v);
    if (t.length > 0) output_line(stdout, "  ", line);
}

/* The SDKs for Java and Rust declare the variation themselves, and have no name for it. */
static const char *way_to_defer(enum wording wording) {
    if (wording == WORDING_JAVA) return "return a null status meanwhile";
    if (wording == WORDING_RUST) return "use DEFERS_STATUS";
    if (wording != WORDING_PIPE) return "use HOST_DEFERRED_STATUS";
    return "use HOST_DEFERRED_STATUS. With asyncio, override defers_status()";
}

static void print_half_done(enum wording wording, const struct violation *v) {
    char words[OUTPUT_TEXT_MAX], note[OUTPUT_TEXT_MAX];
    snprintf(
        words, sizeof words,
        "the status of n%u in step %llu was taken while a task may have been delayed, or waited "
        "for a sync. If that task was in the middle of a change, this finding may be false. Let "
        "the status take the lock that guards the change, which defers it in a node with "
        "goroutines or threads, or %s",
        v->half_done_node, (unsigned long long)v->half_done_step, way_to_defer(wording));
    struct text t = text_begin(note, sizeof note);
    wording_add(&t, wording, words);
    output_wrapped(stdout, "  note: ", note);
}

/* Returns the known design in which the step would be safe, or nullptr. */
static const char *safe_design(const struct violation *v) {
    const bool lacks_votes =
        v->variant == VARIANT_VOTES_TOO_FEW || v->variant == VARIANT_VICTORY_EARLY;
    if (lacks_votes && advice_cause(v) == nullptr)
        return "the winner of an election may appoint another node as leader";
    return explanation_message_design(v->message);
}

/* Most findings are bugs, so an option without its condition would talk users out of them. A suspect always has one. */
void advice_add_way_out(struct text *t, const struct violation *v) {
    if (v->is_final) text_add(t, "whatever is ignored, the final requests must succeed");
    else if (explanation_design(v->variant) != nullptr)
        text_add(t, "if %s, run with --ignore %s" VARIANT_SEPARATOR "%s",
                 explanation_design(v->variant), message_signature(v->message).text,
                 variant_table[v->variant].name);
    else if (safe_design(v) != nullptr)
        text_add(t, "if %s, run with --ignore %s", safe_design(v),
                 message_signature(v->message).text);
    else if (message_is_suspect(v->message))
        text_add(t, "if your design %s, run with --ignore %s",
                 message_warns_early(v->message) ? "makes this step safe" : "allows this",
                 message_signature(v->message).text);
}

void advice_print_way_out(enum wording wording, const char *label, const struct violation *v) {
    char words[OUTPUT_TEXT_MAX];
    struct text t = text_begin(words, sizeof words);
    advice_add_way_out(&t, v);
    if (t.length > 0 && wording != WORDING_LAB) advice_print_line(wording, label, words);
}

/* Nobody needs to be told why something matters that clients notice, such as an outage. */
static bool is_noticed_by_clients(enum message_id message) {
    const struct check *check = &check_table[message_table[message].check];
    if (message_warns_early(message)) return false;
    return check->group == CHECK_GROUP_CLIENT ||
           ((check->traits & NEEDS_TIMING) && !message_has(message, IS_MINOR));
}

/* A safe design has its own note. */
static void print_class(const struct advice_context *advice, const struct violation *v) {
    const char *note = explanation_of_class(v->message);
    if (advice->follows_warning || note == nullptr || is_noticed_by_clients(v->message)) return;
    if (explanation_design(v->variant) == nullptr) output_line(stdout, "  note: ", note);
    if (!advice->may_lead_to_harm || advice->wording == WORDING_LAB) return;
    if (advice->with_paper != nullptr)
        output_line(stdout, "  to search further, run: ", advice->with_paper);
    else puts("  to search further, run a campaign");
}

void advice_print_cause(const struct advice_context *advice, const struct violation *v) {
    const char *rule = explanation_rule(advice->signature);
    if (rule == nullptr && v->is_found) rule = check_table[v->check].holds;
    if (v->variant == VARIANT_VICTORY_EARLY) rule = check_table[CHECK_ELECTION_SAFETY].holds;
    const char *cause = advice_cause(v);
    print_observation(v);
    output_line(stdout, "  " CAUSE_LABEL, cause);
    if ((cause == nullptr && !advice->follows_warning) || advice->is_verbose)
        output_line(stdout, "  rule: ", rule);
    if (v->variant == VARIANT_VICTORY_EARLY)
        output_line(
            stdout, "  note: ",
            "despite the name of this check, the votes are missing, and not merely unsaved");
    if (cause == nullptr && advice->wording == WORDING_LAB)
        output_line(stdout,
                    "  note: ", "with -v, the explain command lists possible causes in this lab");
    if (!v->is_found) return;
    print_class(advice, v);
    advice_print_way_out(advice->wording, "  note: ", v);
    if (advice->wording != WORDING_LAB && v->half_done_node != 0)
        print_half_done(advice->wording, v);
}

void advice_print_creation_crash(enum wording wording, const struct circumstances *run) {
    const node_set involved = run->involved != 0 ? run->involved : ~(node_set)0;
    if ((run->met[MET_CREATION_CRASH] & involved) == 0 || wording == WORDING_LAB) return;
    advice_print_line(wording, "  note: ",
                      "a crash interrupted a start on an empty disk; make that start atomic, or "
                      "declare HOST_NO_CREATION_CRASH");
}

/* "peer 0" is four columns wider than "n1", so the rows that begin otherwise need as much room. */
void advice_print_logs(enum wording wording, const char *logs) {
    if (wording != WORDING_LAB || logs == nullptr) {
        output_lines(stdout, "logs", logs);
        return;
    }
    char table[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(table, sizeof table);
    for (const char *row = logs; *row != 0;) {
        int length = (int)strcspn(row, "\n"), first = (int)strcspn(row, " \n");
        bool is_of_node = row[0] == 'n' && row[1] >= '1' && row[1] <= '9';
        text_add(&t, "%.*s%s%.*s\n", first, row, is_of_node ? "" : "    ", length - first,
                 row + first);
        row += length + (row[length] != 0);
    }
    advice_print_lines(wording, "logs", table);
}

void advice_print_peer_names(enum wording wording) {
    if (wording == WORDING_LAB)
        puts("  in scenarios, traces and reports, n1 is peer 0, n2 is peer 1, and so on");
}

/* The place of a crash and the line of a scenario add nothing to the explanation of their kind. */
void advice_print_explain(const char *program, const char *signature) {
    const struct explanation *kind = explanation_of_kind(signature);
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    text_add_quoted(&t, program);
    text_add(&t, " explain ");
    text_add_quoted(&t, kind != nullptr ? kind->name : signature);
    printf("  explain:   %s\n", command);
}

void advice_print_keep(const char *indent, const char *program, const char *path) {
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    text_add_quoted(&t, program);
    text_add(&t, " keep ");
    text_add_quoted(&t, path);
    program_add_option(&t);
    if (!t.is_cut) printf("%skeep:      %s\n", indent, command);
}
