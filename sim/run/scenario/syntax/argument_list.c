/* argument_list.c - arguments that are lists: names, commands, shares of faults, log entries. Each
 * element is an item of the scenario. */
#include "argument_list.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "argument_node.h"
#include "base/common/choice_table.h"
#include "base/common/migration/name_migration.h"
#include "run/scenario/client_history.h"

typedef unsigned long long ull; /* For printf. */

/* The items of a statement lie side by side. */
static void keep_item(struct reader *r, struct statement *s, const struct scenario_item *item) {
    uint32_t place = scenario_add_item(r->scenario, item);
    if (s->item_count++ == 0) s->item_first = place;
}

/* Reads elements until the end of the statement, or until `within` or the `for` of a condition. */
static bool read_list(struct reader *r, struct statement *s,
                      bool (*read)(struct reader *, struct scenario_item *)) {
    do {
        struct scenario_item item = {0};
        if (!read(r, &item)) return false;
        keep_item(r, s, &item);
    } while (!reader_is_at_end(r) && strncmp(r->at, "within ", 7) != 0 &&
             (s->clause == CLAUSE_PLAIN || strncmp(r->at, "for ", 4) != 0));
    return true;
}

static bool read_item_name(struct reader *r, struct scenario_item *item) {
    reader_skip_blanks(r);
    size_t length = reader_word_length(r->at);
    if (!isalpha((unsigned char)*r->at)) return reader_expect(r, "a name such as quorum-commits");
    return reader_keep_text(r, r->at, length, &item->name);
}

bool argument_read_names(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    return read_list(r, s, read_item_name);
}

static bool read_item_command(struct reader *r, struct scenario_item *item) {
    return reader_command(r, "a command such as \"x=1\"", &item->name);
}

/* "x=1".."x=9": the two ends differ only in one number. The first end is the statement's last item. */
static bool read_range(struct reader *r, struct statement *s) {
    char first[SCENARIO_LINE_MAX + 1], name[SCENARIO_LINE_MAX + 1], *suffix;
    struct scenario_item end = {0};
    const char *begin = r->at;
    const uint32_t place = s->item_first + s->item_count - 1;
    if (!read_item_command(r, &end) || r->scenario->has_failed) return false;
    snprintf(first, sizeof first, "%s", scenario_text(r->scenario, r->scenario->items[place].name));
    const char *last = scenario_text(r->scenario, end.name);
    int prefix = 0;
    while (first[prefix] != 0 && first[prefix] == last[prefix]) prefix++;
    while (prefix > 0 && isdigit((unsigned char)first[prefix - 1])) prefix--;
    const ull from = strtoull(first + prefix, &suffix, 10);
    const ull to = strtoull(last + prefix, nullptr, 10);
    const int width = (int)(suffix - first) - prefix;
    snprintf(name, sizeof name, "%.*s%0*llu%s", prefix, first, width, to, suffix);
    if (!isdigit((unsigned char)first[prefix]) || from >= to || strcmp(name, last) != 0)
        return reader_complain(r, begin,
                               "the ends of a range differ only in one rising number, as in "
                               "\"x=1\"..\"x=9\"");
    if (to - from > CLIENT_HISTORY_COMMANDS_MAX ||
        s->item_count + (to - from) > CLIENT_HISTORY_COMMANDS_MAX)
        return reader_complain(r, begin, "a scenario has at most %u named commands",
                               (unsigned)CLIENT_HISTORY_COMMANDS_MAX);
    r->scenario->items[place].count = to - from;
    for (ull number = from; number++ < to;) {
        snprintf(name, sizeof name, "%.*s%0*llu%s", prefix, first, width, number, suffix);
        end.name = scenario_add_text(r->scenario, name, strlen(name));
        keep_item(r, s, &end);
    }
    return true;
}

static bool is_at_command(struct reader *r) {
    r->at += *r->at == ',';
    reader_skip_blanks(r);
    return r->at[0] == '"' || (r->at[0] == 'c' && isdigit((unsigned char)r->at[1]));
}

bool argument_read_commands(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    s->has_option = grammar_table[s->form].kind == KIND_CONDITION &&
                    statement_has(s, TRAIT_EACH_COMMAND) && reader_take(r, "all");
    if (s->has_option) return true;
    do {
        struct scenario_item item = {0};
        if (!read_item_command(r, &item)) return false;
        const bool is_range = !reader_is_at_end(r) && *r->at == '.' && reader_take(r, "..");
        if (s->name == 0) s->name = item.name;
        if (s->item_count == 0 && !is_range && !is_at_command(r)) return true;
        keep_item(r, s, &item);
        if (is_range && !read_range(r, s)) return false;
    } while (is_at_command(r));
    return true;
}

void argument_print_commands(const struct scenario *scenario, const struct argument *a,
                             const struct statement *s, struct text *out) {
    if (s->item_count > 0) argument_print_names(scenario, a, s, out);
    else text_add(out, "%s", s->has_option ? "all" : scenario_text(scenario, s->name));
}

void argument_print_names(const struct scenario *scenario, const struct argument *a,
                          const struct statement *s, struct text *out) {
    (void)a;
    const struct scenario_item *items = scenario_items(scenario, s);
    for (uint64_t i = 0; i < s->item_count; i += 1 + items[i].count) {
        text_add(out, "%s%s", i == 0 ? "" : " ", scenario_text(scenario, items[i].name));
        if (items[i].count > 0)
            text_add(out, "..%s", scenario_text(scenario, items[i + items[i].count].name));
    }
}

/* Selects the names of the rows of the kind FAULT. */
#define NAME_IF_PARAMETER(name)
#define NAME_IF_DISTURBANCE(name)
#define NAME_IF_FAULT(name) (name),
#define NAME_IF(name, kind, ...) NAME_IF_##kind(name)
#define FAULT_NAME(label, ...) NAME_IF(__VA_ARGS__, )
const char *const argument_faults[] = {"", CHOICE_ROWS(FAULT_NAME) nullptr};

bool argument_read_percent(struct reader *r, uint64_t *out) {
    static const char what[] = "a probability such as 2%";
    reader_skip_blanks(r);
    const char *begin = r->at;
    if (reader_number(r, 100, what, out) && !reader_is_at_end(r) && *r->at == '%') {
        r->at++;
        return true;
    }
    r->at = begin;
    return reader_expect(r, what);
}

/* "loss 2%" */
static bool read_share(struct reader *r, struct scenario_item *item) {
    reader_skip_blanks(r);
    size_t length = reader_word_length(r->at);
    char word[24];
    snprintf(word, sizeof word, "%.*s", (int)length, r->at);
    const char *name = name_migrate_choice(word);
    if (reader_find_word(argument_faults, name, strlen(name)) == 0) {
        for (uint8_t i = 1; argument_faults[i] != nullptr; i++)
            reader_suggest(r, argument_faults[i]);
        return reader_expect(r, "a fault such as loss, crash or partition");
    }
    item->name = scenario_add_text(r->scenario, name, strlen(name));
    r->at += length;
    return argument_read_percent(r, &item->count);
}

bool argument_read_shares(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    return read_list(r, s, read_share);
}

void argument_print_shares(const struct scenario *scenario, const struct argument *a,
                           const struct statement *s, struct text *out) {
    (void)a;
    const struct scenario_item *items = scenario_items(scenario, s);
    for (uint32_t i = 0; i < s->item_count; i++)
        text_add(out, "%s%s %llu%%", i == 0 ? "" : " ", scenario_text(scenario, items[i].name),
                 (ull)items[i].count);
}

/* ---- log entries ---- */

static const char entry_what[] = "an entry as term/index, such as 2/4";

static bool read_term_index(struct reader *r, uint64_t *term, uint64_t *index) {
    const uint64_t most = UINT32_MAX;
    const char *begin = r->at;
    if (!reader_number(r, most, entry_what, term)) return false;
    if (*r->at == '/') {
        r->at++;
        if (reader_number(r, most, entry_what, index)) return true;
    }
    r->at = begin;
    return reader_expect(r, entry_what);
}

/* "1/3", "1/3..1/5", "1/3="x"" or "1/3={n1 n2}" */
static bool read_entry_item(struct reader *r, struct scenario_item *item) {
    reader_skip_blanks(r);
    if (!read_term_index(r, &item->term, &item->index)) return false;
    item->index_last = item->index;
    if (strncmp(r->at, "..", 2) == 0) {
        r->at += 2;
        const char *begin = r->at;
        uint64_t term;
        if (!read_term_index(r, &term, &item->index_last)) return false;
        if (term != item->term)
            return reader_complain(r, begin, "a range of entries must have a single term");
        if (item->index_last > item->index) return true;
        return reader_complain(r, begin, "a range must end after its first entry");
    }
    if (*r->at != '=') return true;
    r->at++;
    if (*r->at == '{' || scenario_find_alias(r->scenario, r->at, reader_word_length(r->at)) != 0)
        return argument_read_set(r, "a set of nodes", &item->voters, &item->voter_aliases);
    return read_item_command(r, item);
}

bool argument_read_entries(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    return read_list(r, s, read_entry_item);
}

bool argument_read_entry(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    struct scenario_item item = {0};
    reader_skip_blanks(r);
    if (!read_term_index(r, &item.term, &item.index)) return false;
    item.index_last = item.index;
    keep_item(r, s, &item);
    return true;
}

void argument_print_entries(const struct scenario *scenario, const struct argument *a,
                            const struct statement *s, struct text *out) {
    (void)a;
    const struct scenario_item *items = scenario_items(scenario, s);
    for (uint32_t i = 0; i < s->item_count; i++) {
        const struct scenario_item *e = &items[i];
        text_add(out, "%s%llu/%llu", i == 0 ? "" : " ", (ull)e->term, (ull)e->index);
        if (e->index_last > e->index)
            text_add(out, "..%llu/%llu", (ull)e->term, (ull)e->index_last);
        if (e->name != 0) text_add(out, "=%s", scenario_text(scenario, e->name));
        if (e->voters == 0 && e->voter_aliases == 0) continue;
        text_add(out, "=");
        argument_print_set(scenario, e->voters, e->voter_aliases, out);
    }
}

bool argument_has_items(const struct argument *a, const struct statement *s) {
    (void)a;
    return s->item_count > 0;
}
