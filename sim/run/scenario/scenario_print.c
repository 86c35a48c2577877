/* scenario_print.c - prints statements by the patterns of their forms. */
#include "scenario_print.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/setting.h"
#include "run/scenario/syntax/argument.h"
#include "run/scenario/syntax/argument_node.h"

/* ---- a statement ---- */

static const struct argument *argument_at(const char *element) {
    return isupper((unsigned char)*element) ? argument_find(element, strcspn(element, " ]"))
                                            : nullptr;
}

/* True if an argument of the optional part at `pattern` is given. */
static bool is_part_given(const char *pattern, const struct statement *s) {
    while (*pattern != ']') {
        const struct argument *a = argument_at(pattern);
        if (a != nullptr) return a->is_given(a, s);
        pattern += strcspn(pattern, " ]");
        pattern += *pattern == ' ';
    }
    return false;
}

static void print_pattern(const struct scenario *scenario, const struct statement *s,
                          const char *pattern, struct text *out) {
    const char *separator = "";
    while (*pattern != 0) {
        if (*pattern == '[' && !is_part_given(pattern + 1, s)) {
            pattern = strchr(pattern, ']');
        } else {
            pattern += *pattern == '[';
            size_t length = strcspn(pattern, " ]");
            const struct argument *a = argument_at(pattern);
            text_add(out, "%s", separator);
            if (a != nullptr) a->print(scenario, a, s, out);
            else text_add(out, "%.*s", (int)length, pattern);
            separator = " ";
            pattern += length;
        }
        pattern += strspn(pattern, " ]");
    }
}

static void print_clause(const struct scenario *scenario, const struct statement *s,
                         struct text *out) {
    switch (s->clause) {
    case CLAUSE_PLAIN: return;
    case CLAUSE_AT: text_add(out, "at "); break;
    case CLAUSE_AFTER: text_add(out, "after "); break;
    case CLAUSE_EXPECT: text_add(out, "expect "); return;
    case CLAUSE_UNTIL:
        text_add(out, s->ticked != 0 ? "tick " : "run");
        if (s->ticked != 0) argument_print_node(scenario, s->ticked, out);
        text_add(out, " until ");
        return;
    }
    setting_print_time(s->clause_us, out);
    if (s->form != FORM_NONE) text_add(out, " ");
}

void scenario_print_statement(const struct scenario *s, const struct statement *statement,
                              struct text *out) {
    print_clause(s, statement, out);
    if (statement->is_negated) text_add(out, "not ");
    print_pattern(s, statement, grammar_table[statement->form].pattern, out);
    bool is_until = statement->clause == CLAUSE_UNTIL && statement->ticked == 0;
    bool has_time = statement->clause_us != 0 && (is_until || statement->clause == CLAUSE_EXPECT);
    const bool is_implied =
        is_until && statement->omits_within && statement->clause_us == SCENARIO_WAIT_US;
    if (!is_implied && (has_time || (is_until && scenario_find(s, FORM_MANUAL) == nullptr))) {
        text_add(out, " within ");
        setting_print_time(statement->clause_us, out);
    }
    if (statement->hold_us == 0) return;
    text_add(out, " for ");
    setting_print_time(statement->hold_us, out);
}

/* ---- all lines ---- */

static bool is_statement(const struct statement *s) {
    return s->form != FORM_NONE || s->clause != CLAUSE_PLAIN;
}

/* The width of the statements from `first` on whose comments stand below each other; at least 1.
 * The comment of a long statement stands behind it. */
static int column_of(const struct scenario *s, size_t first) {
    constexpr int WIDTH_MAX = 60;
    char line[SCENARIO_LINE_MAX + 100];
    int width = 1;
    for (size_t i = first; i < s->statement_count; i++) {
        const struct statement *statement = &s->statements[i];
        if (!is_statement(statement) || !statement->has_comment) break;
        struct text t = text_begin(line, sizeof line);
        scenario_print_statement(s, statement, &t);
        if ((int)t.length > width && t.length <= WIDTH_MAX) width = (int)t.length;
    }
    return width;
}

static bool is_blank(const struct statement *s) { return !is_statement(s) && !s->has_comment; }

/* One blank line separates what belongs together; there is none at the beginning and at the end. */
static bool is_needless(const struct scenario *s, size_t i) {
    if (!is_blank(&s->statements[i])) return false;
    if (i == 0 || is_blank(&s->statements[i - 1])) return true;
    while (i < s->statement_count && is_blank(&s->statements[i])) i++;
    return i == s->statement_count;
}

void scenario_print(const struct scenario *s, FILE *out) {
    char line[SCENARIO_LINE_MAX + 100];
    int width = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *statement = &s->statements[i];
        if (is_needless(s, i)) continue;
        struct text t = text_begin(line, sizeof line);
        scenario_print_statement(s, statement, &t);
        bool has_both = is_statement(statement) && statement->has_comment;
        if (!has_both) width = 0;
        else if (width == 0) width = column_of(s, i);
        fputs(line, out);
        if (has_both)
            fprintf(out, "%*s", width > (int)t.length ? width + 2 - (int)t.length : 2, "");
        const char *comment = scenario_text(s, statement->comment);
        if (statement->has_comment) fprintf(out, comment[0] != 0 ? "# %s" : "#", comment);
        fputc('\n', out);
    }
}

char *scenario_to_text(const struct scenario *s) {
    char *text = nullptr;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    if (out == nullptr) return nullptr;
    scenario_print(s, out);
    if (fclose(out) == 0) return text;
    free(text);
    return nullptr;
}
