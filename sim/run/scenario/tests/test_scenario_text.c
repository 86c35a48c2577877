/* test_scenario_text.c - what is printed is read back as the same: every example of the grammar,
 * statements of all forms with random arguments, and whole files with their comments. */
#include <criterion/criterion.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/choice.h"
#include "base/common/setting.h"
#include "base/common/violation.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "run/scenario/syntax/argument.h"

/* ---- helpers ---- */

static uint64_t random_state;
static uint64_t below(uint64_t bound) { return random_next(&random_state) % bound; }

static bool is_same_text(const struct scenario *s, text_id a, const struct scenario *t, text_id b) {
    return strcmp(scenario_text(s, a), scenario_text(t, b)) == 0;
}

static bool is_same_item(const struct scenario *s, const struct scenario_item *a,
                         const struct scenario *t, const struct scenario_item *b) {
    return a->term == b->term && a->index == b->index && a->index_last == b->index_last &&
           a->voters == b->voters && a->count == b->count && is_same_text(s, a->name, t, b->name);
}

/* All but the place in the file. */
static bool is_same(const struct scenario *s, const struct statement *a, const struct scenario *t,
                    const struct statement *b) {
    bool has_same_numbers =
        a->form == b->form && a->clause == b->clause && a->clause_us == b->clause_us &&
        a->has_comment == b->has_comment && a->node == b->node && a->source == b->source &&
        a->word == b->word && a->has_option == b->has_option && a->nth == b->nth &&
        a->count == b->count && a->size_max == b->size_max && a->time_us == b->time_us &&
        a->set == b->set && a->other == b->other && a->set_aliases == b->set_aliases &&
        a->other_aliases == b->other_aliases && a->hold_us == b->hold_us &&
        a->ticked == b->ticked && a->is_negated == b->is_negated &&
        a->crash_kind == b->crash_kind && a->relation == b->relation &&
        a->item_count == b->item_count;
    if (!has_same_numbers || !is_same_text(s, a->comment, t, b->comment)) return false;
    if (!is_same_text(s, a->name, t, b->name) || !is_same_text(s, a->value, t, b->value))
        return false;
    for (uint32_t i = 0; i < a->item_count; i++)
        if (!is_same_item(s, &scenario_items(s, a)[i], t, &scenario_items(t, b)[i])) return false;
    return true;
}

/* Prints the statement, reads it, and compares both. */
static void check_round_trip(const struct scenario *s, const struct statement *a) {
    static char line[SCENARIO_LINE_MAX], again[SCENARIO_LINE_MAX];
    struct text t = text_begin(line, sizeof line);
    scenario_print_statement(s, a, &t);
    struct scenario back;
    struct scenario_error error;
    scenario_begin(&back);
    cr_assert(scenario_parse_line(&back, line, &error), "%s: column %u: %s", line, error.column,
              error.text);
    cr_assert_eq(back.statement_count, 1);
    t = text_begin(again, sizeof again);
    scenario_print_statement(&back, &back.statements[0], &t);
    cr_assert_str_eq(again, line);
    cr_assert(is_same(s, a, &back, &back.statements[0]), "%s", line);
    scenario_free(&back);
}

/* ---- the examples ---- */

Test(scenario_text, examples_are_in_canonical_form) {
    for (int form = 0; form < FORM_COUNT; form++) {
        const char *example = grammar_table[form].example;
        char line[200];
        struct scenario s;
        struct scenario_error error;
        scenario_begin(&s);
        cr_assert(scenario_parse_line(&s, example, &error), "%s: %s", example, error.text);
        cr_expect_eq((int)s.statements[0].form, form, "%s is read as another form", example);
        struct text t = text_begin(line, sizeof line);
        scenario_print_statement(&s, &s.statements[0], &t);
        cr_expect_str_eq(line, example);
        check_round_trip(&s, &s.statements[0]);
        scenario_free(&s);
    }
}

/* ---- random statements ---- */

static text_id add_word(struct scenario *s, const char *before, const char *after) {
    static const char letters[] = "abcxyz0189-_";
    char word[40];
    struct text t = text_begin(word, sizeof word);
    text_add(&t, "%s", before);
    for (uint64_t i = below(8); i > 0; i--) text_add(&t, "%c", letters[below(12)]);
    text_add(&t, "%s", after);
    return scenario_add_text(s, word, t.length);
}

static text_id add_command(struct scenario *s) {
    if (below(4) > 0) return add_word(s, "\"x=", "\"");
    char word[40];
    int length = snprintf(word, sizeof word, "c%u.%u", (unsigned)below(9), (unsigned)below(99));
    return scenario_add_text(s, word, (size_t)length);
}

static node_id draw_node(void) {
    return (node_id)(below(5) == 0 ? SCENARIO_LEADER + below(3) : 1 + below(NODE_MAX));
}

static node_set draw_set(void) {
    return random_next(&random_state) & random_next(&random_state) & ~(node_set)1;
}

static alias_set draw_roles(void) { return below(2) * below(alias_bit(SCENARIO_LISTED)); }

/* Times are whole numbers of some unit. */
static uint64_t draw_time(void) {
    static const uint64_t units[] = {1, 1000, 1000000};
    return (1 + below(100000)) * units[below(3)];
}

static uint8_t draw_word(const char *const *words) {
    uint8_t count = 0;
    while (words[count + 1] != NULL) count++;
    return (uint8_t)(1 + below(count));
}

static text_id draw_setting(struct scenario *s) {
    size_t count = 0;
    while (config_fields[count].name != NULL) count++;
    const char *name = config_fields[below(count)].name;
    return scenario_add_text(s, name, strlen(name));
}

static struct scenario_item draw_entry(struct scenario *s, bool is_alone) {
    struct scenario_item item = {.term = below(1000), .index = below(1000)};
    item.index_last = item.index;
    uint64_t which = is_alone ? 0 : below(4);
    if (which == 1) item.index_last += 1 + below(9);
    if (which == 2) item.name = add_command(s);
    if (which == 3) item.voters = draw_set() & ~(node_set)1;
    return item;
}

/* An element of the list of that argument. */
static struct scenario_item draw_item(struct scenario *s, const char *argument) {
    if (strcmp(argument, "ENTRY") == 0) return draw_entry(s, true);
    if (strcmp(argument, "ENTRIES") == 0) return draw_entry(s, false);
    if (strcmp(argument, "COMMANDS") == 0) return (struct scenario_item){.name = add_command(s)};
    if (strcmp(argument, "NAMES") == 0) return (struct scenario_item){.name = add_word(s, "a", "")};
    const char *fault = argument_faults[draw_word(argument_faults)];
    return (struct scenario_item){.name = scenario_add_text(s, fault, strlen(fault)),
                                  .count = below(101)};
}

static void draw_items(struct scenario *s, struct statement *out, const char *argument) {
    out->item_count = strcmp(argument, "ENTRY") == 0 ? 1 : (uint32_t)(1 + below(5));
    for (uint32_t i = 0; i < out->item_count; i++) {
        struct scenario_item item = draw_item(s, argument);
        uint32_t place = scenario_add_item(s, &item);
        if (i == 0) out->item_first = place;
    }
}

static void draw_commands(struct scenario *s, struct statement *out) {
    draw_items(s, out, "COMMANDS");
    out->name = scenario_command(s, out, 0);
    if (out->item_count == 1) out->item_count = 0;
}

/* Fills the field of an argument, by its name. */
static void draw_argument(struct scenario *s, struct statement *out, const struct argument *a) {
#define IS(text) (strcmp(a->name, (text)) == 0)
    if (IS("NODE")) out->node = draw_node();
    else if (IS("SOURCE")) out->source = draw_node();
    else if (IS("SET") || IS("FROM")) out->set = draw_set(), out->set_aliases = draw_roles();
    else if (IS("OTHER") || IS("TO")) out->other = draw_set(), out->other_aliases = draw_roles();
    else if (IS("LABEL")) out->name = scenario_add_text(s, "old-leader", 10);
    else if (IS("PERCENT")) out->count = below(101);
    else if (IS("TIMES")) out->count = below(99999), out->size_max = out->count + below(2) * 1000;
    else if (IS("NODES"))
        out->set = node_bit((node_id)(1 + below(NODE_MAX))) | (draw_set() & ~1ull);
    else if (IS("COUNT")) out->count = below(3) == 0 ? below(UINT64_MAX / 2) : 1 + below(9);
    else if (IS("NTH")) out->nth = (uint32_t)(1 + below(UINT16_MAX));
    else if (IS("KEY") || IS("WATCH")) out->nth = (uint32_t)(1 + below(KV_NUMBER_MAX));
    else if (IS("WRITTEN")) out->count = 1 + below(KV_NUMBER_MAX);
    else if (IS("STORED")) out->size_max = below(3);
    else if (IS("REVISION")) out->word = (uint8_t)(1 + below(3)), out->count = 1 + below(INT64_MAX);
    else if (IS("SIZE")) out->count = 1 + below(9), out->size_max = out->count + below(9);
    else if (IS("RATE")) out->size_max = 1 + below(10000);
    else if (IS("TIME")) out->time_us = draw_time();
    else if (IS("CHECK")) out->word = (uint8_t)(1 + below(CHECK_COUNT));
    else if (IS("CRASH")) out->crash_kind = draw_word(a->words);
    else if (IS("RELATION")) out->relation = draw_word(a->words);
    else if (a->words != NULL) out->word = draw_word(a->words);
    else if (IS("JOINT") || IS("STEADY") || IS("REDIRECTED") || IS("GARBAGE") || IS("SHORT") ||
             IS("MACHINE"))
        out->has_option = true;
    else if (IS("QUOTED")) out->name = add_word(s, "Two ", " # words");
    else if (IS("ANSWER")) out->value = add_word(s, "The ", " answer");
    else if (IS("COMMAND")) out->name = add_command(s);
    else if (IS("SETTING")) out->name = draw_setting(s);
    else if (IS("NAME") || IS("OPERATION")) out->name = add_word(s, "max-", "");
    else if (IS("SIGNATURE")) out->value = add_word(s, "pre-vote/", "@on-timer");
    else if (IS("COMMANDS")) draw_commands(s, out);
    else if (IS("VALUE") || IS("AMOUNT")) out->value = add_word(s, "1ms..", "");
    else if (IS("SESSION")) out->value = add_word(s, below(2) > 0 ? "s" : "7", "");
    else if (IS("READ")) out->value = add_word(s, "r", "");
    else if (a->offset == 0) draw_items(s, out, a->name);
    else cr_assert(false, "the test does not know %s", a->name);
#undef IS
}

/* Each optional part is there or not. */
static void draw_arguments(struct scenario *s, struct statement *out) {
    const char *pattern = grammar_table[out->form].pattern;
    bool is_left_out = false;
    while (*pattern != 0) {
        if (*pattern == '[') is_left_out = below(2) == 0;
        pattern += *pattern == '[';
        size_t length = strcspn(pattern, " ]");
        if (isupper((unsigned char)*pattern) && !is_left_out)
            draw_argument(s, out, argument_find(pattern, length));
        pattern += length;
        if (*pattern == ']') is_left_out = false;
        pattern += strspn(pattern, " ]");
    }
}

static void draw_clause(struct statement *out) {
    switch (grammar_table[out->form].kind) {
    case KIND_HEAD: return;
    case KIND_ACTION:
        out->clause = (enum clause[]){CLAUSE_PLAIN, CLAUSE_AT, CLAUSE_AFTER}[below(3)];
        if (out->form == FORM_NONE) out->clause = CLAUSE_AT;
        if (out->clause != CLAUSE_PLAIN) out->clause_us = below(3) == 0 ? 0 : draw_time();
        return;
    case KIND_CONDITION:
        out->clause = below(2) == 0 ? CLAUSE_EXPECT : CLAUSE_UNTIL;
        out->is_negated = below(2) == 0;
        if (out->clause == CLAUSE_UNTIL && below(2) == 0) out->ticked = draw_node();
        if (out->ticked != 0) return;
        out->hold_us = below(2) * draw_time();
        out->clause_us = below(3) == 0 ? 0 : draw_time();
        return;
    }
}

/* Goal: parse(format(x)) = x. Method: 500 statements of each form. */
Test(scenario_text, random_statements_are_read_back) {
    enum { ROUNDS = 500 };
    random_state = 1;
    for (int form = 0; form < FORM_COUNT; form++)
        for (int i = 0; i < ROUNDS; i++) {
            struct scenario s;
            struct statement statement = {.form = (enum form)form};
            scenario_begin(&s);
            draw_clause(&statement);
            draw_arguments(&s, &statement);
            check_round_trip(&s, &statement);
            scenario_free(&s);
        }
}

/* ---- files ---- */

/* The canonical form, to be freed. */
static char *format(const char *text) {
    struct scenario s;
    struct scenario_errors errors;
    char *out = NULL;
    size_t size;
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%u:%u: %s", errors.items[0].line,
              errors.items[0].column, errors.items[0].text);
    FILE *file = open_memstream(&out, &size);
    scenario_print(&s, file);
    fclose(file);
    scenario_free(&s);
    return out;
}

/* Goal: comments stay where they are, and formatting twice changes nothing. */
Test(scenario_text, files_keep_their_comments) {
    static const struct {
        const char *text, *canonical;
    } files[] = {
        {"", ""},
        {"\n\n \n", ""},
        {"heal", "heal\n"},
        {"  heal\t\r\n", "heal\n"},
        {"\n\nheal\n\n\n\n#a\n\n", "heal\n\n# a\n"},
        {"#\n#   two  words  \n", "#\n# two  words\n"},
        {"heal#1\ntimeout   n1 # 2\n\nheal #3", "heal        # 1\ntimeout n1  # 2\n\nheal  # 3\n"},
        {"at   20ms\nat 2000ms heal", "at 20ms\nat 2s heal\n"},
        {"run 500 ms\nloss 5 %\nlatency 1 ms..2 s", "run 500ms\nloss 5%\nlatency 1ms..2s\n"},
        {"set latency 1 ms..2 ms\nworkload rate 5 /s clients 1",
         "set latency 1ms..2ms\nworkload rate 5/s clients 1\n"},
        {"run until leader\nexpect term n1>1", "run until leader\nexpect term n1 > 1\n"},
        {"partition n1 {n2, n3}\npause {leader n1}", "partition {n1} {n2 n3}\npause {n1 leader}\n"},
        {"propose n1 \"a\", \"k08 v\" .. \"k11 v\" \"b\"\nexpect lost \"k09 v\"\nexpect not lost "
         "all",
         "propose n1 \"a\" \"k08 v\"..\"k11 v\" \"b\"\nexpect lost \"k09 v\"\nexpect not lost "
         "all\n"},
        {"title \"a # b\"  # c", "title \"a # b\"  # c\n"},
        {"cluster 9\nwipe n1#a\n"
         "partition {n1 n2 n3 n4 n5 n6 n7} {n1 n2 n3 n4 n5 n6 n7 n8 n9}  #long\nheal #b",
         "cluster 9\nwipe n1  # a\n"
         "partition {n1 n2 n3 n4 n5 n6 n7} {n1 n2 n3 n4 n5 n6 n7 n8 n9}  # long\nheal     # b\n"},
    };
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        char *once = format(files[i].text), *twice = format(once);
        cr_expect_str_eq(twice, once);
        cr_expect_str_eq(once, files[i].canonical);
        free(once);
        free(twice);
    }
}
