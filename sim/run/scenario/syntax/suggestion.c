/* suggestion.c - fills each form of the grammar with the words of the line, in any order.
 *
 * A suggestion must mean what the line says. So a form is out if it leaves a word of the line over, or needs
 * a word that the line does not imply. The others are ranked by how well their words fit. A new form
 * therefore needs nothing here. */
#include "suggestion.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "argument.h"
#include "base/common/config.h"
#include "loose_words.h"

enum {
    POINTS_FIRST_WORD = 2, /* In addition to those for its likeness. */
    POINTS_ARGUMENT = 3,
    POINTS_WEAK = 1, /* For a free name, a repaired argument, or a word of the form's meaning. */
    POINTS_IMPLIED = -1,
    LINE_SIZE = 200,
    SHOWN_MAX = 3
};

/* The attempt to write the line in one form. */
struct fit {
    struct reader *reader;
    statement_reader *read;
    const struct loose_words *words;
    enum form form;
    const struct grammar_row *row;
    uint32_t used; /* Bit i: word i has its place. */
    int points;
    int guesses;     /* The parts of the form that the line neither has nor implies. */
    bool is_for_all; /* The line says "all" where the form takes only one node. */
    /* The first argument, if the line has given it, and its place in the statement. */
    const struct argument *first;
    size_t first_from, first_to;
};

static bool is_free(const struct fit *f, uint32_t i) {
    return i < f->words->count && !(f->used >> i & 1);
}

static struct reader *reader_of(const struct fit *f, const char *text) {
    reader_begin(f->reader, f->reader->scenario, text);
    f->reader->is_brief = true;
    return f->reader;
}

static bool accepts(const struct fit *f, const struct argument *a, const char *text) {
    struct reader *r = reader_of(f, text);
    return a->read(r, a, &(struct statement){.form = f->form}) && reader_is_at_end(r);
}

/* ---- words ---- */

/* Takes the most similar word of the line, if any is similar. */
static enum likeness take_like(struct fit *f, const char *ours, size_t length,
                               enum likeness least) {
    enum likeness best = LIKENESS_NONE;
    uint32_t taken = 0;
    for (uint32_t i = 0; i < f->words->count; i++) {
        if (!is_free(f, i)) continue;
        const enum likeness likeness = loose_word_likeness(f->words->items[i], ours, length);
        if (likeness <= best || likeness < least) continue;
        best = likeness;
        taken = 1u << i;
    }
    f->used |= taken;
    return best;
}

static bool take_any(struct fit *f, const char *list) {
    const uint32_t before = f->used;
    for (uint32_t i = 0; i < f->words->count; i++)
        if (loose_word_is_in(f->words->items[i], list)) f->used |= 1u << i;
    return f->used != before;
}

/* Takes a time, and with `after` the word before it. Returns nullptr if there is none. */
static const char *take_time(struct fit *f, const char *after) {
    for (uint32_t i = after != nullptr; i < f->words->count; i++) {
        const char *word = f->words->items[i];
        if (!is_free(f, i) || !isdigit((unsigned char)*word)) continue;
        if (after != nullptr && !loose_word_is_in(f->words->items[i - 1], after)) continue;
        if (!accepts(f, argument_find("TIME", 4), word)) continue;
        f->used |= after != nullptr ? 3u << (i - 1) : 1u << i;
        return word;
    }
    return nullptr;
}

/* The words of the pattern come first, so that no argument takes one of them. */
static void take_keywords(struct fit *f) {
    for (const char *at = f->row->pattern; *at != 0; at += strspn(at, " ]")) {
        const size_t length = strcspn(at, *at == '[' ? "]" : " ");
        if (*at != '[' && !isupper((unsigned char)*at)) {
            const int likeness = (int)take_like(f, at, length, LIKENESS_SPELLING);
            char word[LOOSE_WORD_SIZE];
            snprintf(word, sizeof word, "%.*s", (int)length, at);
            const int extra = at == f->row->pattern ? POINTS_FIRST_WORD : 0;
            if (loose_word_is_in(word, "-> -- == = to")) f->points += likeness - 1;
            else if (likeness > 0) f->points += 1 + likeness + extra;
            else f->guesses += strcmp(word, "has") != 0;
        }
        at += length;
    }
}

/* ---- arguments ---- */

/* Writes two or more words from `i` on as a set, or as a list. Returns their number. */
static uint32_t join_words(const struct fit *f, const struct argument *a, uint32_t i,
                           struct text *out) {
    const char *pattern = f->row->pattern;
    const bool is_only_node = strcmp(a->name, "NODE") == 0 &&
                              strstr(pattern, "SOURCE") == nullptr &&
                              strstr(pattern, "ROLE") == nullptr;
    const bool is_set = is_only_node || loose_word_is_in(a->name, "SET OTHER");
    const bool is_list = a->offset == 0 || strcmp(a->name, "COMMANDS") == 0;
    uint32_t count = 0;
    while (is_free(f, i + count) && !loose_word_is_in(f->words->items[i + count], "all rest"))
        count++;
    for (; count > 1 && (is_set || is_list); count--) {
        *out = text_begin(out->out, out->size);
        for (uint32_t j = 0; j < count; j++)
            text_add(out, "%s%s", j > 0 ? " " : is_set ? "{" : "", f->words->items[i + j]);
        if (is_set) text_add(out, "}");
        if (accepts(f, a, out->out)) return count;
    }
    return 0;
}

/* Adds the prefix, the sign or the quotes that the word lacks, or translates it. A digit is no node where
 * the form takes a number, and only an action makes a command of a word. A time gets no unit. */
static bool repair_word(const struct fit *f, const struct argument *a, const char *word,
                        struct text *out) {
    static const char *const affixes[][2] = {{"n", ""}, {"", "%"}, {"\"", "\""}};
    const bool takes_number = f->row->kind == KIND_CONDITION && strstr(f->row->pattern, "COUNT");
    const bool applies[] = {strlen(word) == 1 && !takes_number &&
                                !strstr(f->row->pattern, "NODE COUNT"),
                            true, f->row->kind == KIND_ACTION && isalpha((unsigned char)*word)};
    for (size_t i = 0; i < sizeof affixes / sizeof affixes[0]; i++) {
        *out = text_begin(out->out, out->size);
        text_add(out, "%s%s%s", affixes[i][0], word, affixes[i][1]);
        if (applies[i] && accepts(f, a, out->out)) return true;
    }
    *out = text_begin(out->out, out->size);
    for (size_t i = 1; a->words != nullptr && a->words[i] != nullptr && out->length == 0; i++)
        if (loose_word_likeness(word, a->words[i], strlen(a->words[i])) != LIKENESS_NONE)
            text_add(out, "%s", a->words[i]);
    return out->length > 0;
}

static bool has_free_set(const struct fit *f) {
    for (uint32_t i = 0; i < f->words->count; i++)
        if (is_free(f, i) && f->words->items[i][0] == '{') return true;
    return false;
}

/* True if the word would change its meaning as that argument: a duration would become a latency, any word
 * the name of a read, a receiver the sender, or the node that is asked for a configuration that configuration. */
static bool has_other_role(const struct fit *f, const struct argument *a, uint32_t i) {
    const char *word = f->words->items[i], *before = i > 0 ? f->words->items[i - 1] : "";
    if (strcmp(a->name, "TIMES") == 0) return strcmp(before, "for") == 0;
    if (strcmp(a->name, "READ") == 0) return strpbrk(word, "0123456789") == nullptr;
    if (f->first_to != 0) return false;
    if (f->form == FORM_RECONFIGURE) return word[0] != '{' && has_free_set(f);
    const bool is_sender =
        loose_word_is_in(a->name, "SOURCE FROM") || strstr(f->row->pattern, "->") != nullptr;
    return is_sender && loose_word_is_in(before, "to -> =>");
}

static bool take_argument(struct fit *f, const struct argument *a, bool may_repair,
                          struct text *out) {
    const bool is_setting = strcmp(a->name, "SETTING") == 0;
    for (uint32_t i = 0; i < f->words->count; i++) {
        char value[LINE_SIZE];
        struct text t = text_begin(value, sizeof value);
        const char *word = f->words->items[i];
        if (!is_free(f, i) || has_other_role(f, a, i)) continue;
        if (loose_word_is_filler(word) && strcmp(a->name, "RELATION") != 0) continue;
        if (is_setting && config_find(word) == nullptr) continue;
        uint32_t count = join_words(f, a, i, &t);
        const bool is_exact = count == 0 && accepts(f, a, word);
        if (count == 0) count = is_exact || (may_repair && repair_word(f, a, word, &t));
        if (count == 0) continue;
        text_add(out, "%s", is_exact ? word : value);
        f->used |= ((1u << count) - 1) << i;
        const bool is_weak = may_repair || (!is_setting && accepts(f, a, "anything"));
        f->points += is_weak ? POINTS_WEAK : POINTS_ARGUMENT;
        if (is_setting || a->words != nullptr) f->points += POINTS_FIRST_WORD;
        /* "n2 is a follower" and "kill n2" need no verb. */
        const bool names_form = loose_word_is_in(a->name, "ROLE CRASH") && f->form != FORM_STOP;
        if (names_form && f->guesses == 1 && f->form != FORM_CRASH_BEFORE) f->guesses = 0;
        return true;
    }
    return false;
}

/* A new read gets the next number, and a condition is about the last read. */
static void add_read(const struct fit *f, struct text *out) {
    const struct scenario *s = f->reader->scenario;
    uint32_t count = 0;
    text_id last = 0;
    for (size_t i = 0; i < s->statement_count; i++)
        if (s->statements[i].form == FORM_READ) count++, last = s->statements[i].value;
    if (f->form == FORM_READ || last == 0) text_add(out, "r%u", count + 1);
    else text_add(out, "%s", scenario_text(s, last));
}

/* A request goes to the leader, and a node is cut off from all others. */
static void add_implied(struct fit *f, const struct argument *a, struct text *out) {
    const bool is_first_node = f->first_to == 0 && loose_word_is_in(a->name, "NODE SOURCE");
    const bool is_request =
        f->form == FORM_PROPOSE || f->form == FORM_READ || f->form == FORM_TRANSFER;
    f->points += POINTS_IMPLIED;
    if (is_first_node && f->row->kind == KIND_ACTION && take_any(f, "all every")) {
        f->is_for_all = true;
        text_add(out, "n1");
    } else if (is_first_node && is_request) {
        text_add(out, "leader");
    } else if (loose_word_is_in(a->name, "OTHER TO") && strstr(f->row->pattern, "->") == nullptr) {
        text_add(out, "rest");
    } else if (strcmp(a->name, "READ") == 0) {
        add_read(f, out);
    } else {
        f->guesses = FORM_COUNT; /* No later word makes up for it. */
    }
}

/* An optional part is added only if the line has all of it, but a node beside a configuration needs no "via". */
static void add_option(struct fit *f, const char *at, struct text *out) {
    char part[LINE_SIZE];
    struct text t = text_begin(part, sizeof part);
    struct fit trial = *f;
    for (size_t length; *at != ']'; at += length + (at[length] == ' ')) {
        length = strcspn(at, " ]");
        text_add(&t, " ");
        if (isupper((unsigned char)*at)) {
            const struct argument *a = argument_find(at, length);
            if (!take_argument(&trial, a, a->words != nullptr, &t)) return;
        } else {
            const bool is_implied = f->form == FORM_RECONFIGURE && strncmp(at, "via ", 4) == 0 &&
                                    strchr(out->out, '{') != nullptr;
            if (take_like(&trial, at, length, LIKENESS_MEANING) == LIKENESS_NONE && !is_implied)
                return;
            text_add(&t, "%.*s", (int)length, at);
            trial.points += POINTS_ARGUMENT;
        }
    }
    *f = trial;
    text_add(out, "%s", part);
}

static void add_pattern(struct fit *f, struct text *out) {
    take_keywords(f);
    for (const char *at = f->row->pattern; *at != 0; at += strspn(at, " ]")) {
        const size_t length = strcspn(at, *at == '[' ? "]" : " ");
        if (at != f->row->pattern && *at != '[') text_add(out, " ");
        if (*at == '[') {
            add_option(f, at + 1, out);
        } else if (isupper((unsigned char)*at)) {
            const struct argument *a = argument_find(at, length);
            const size_t from = out->length;
            const bool is_given = take_argument(f, a, false, out) || take_argument(f, a, true, out);
            if (!is_given) add_implied(f, a, out);
            if (f->first_to == 0) {
                f->first = is_given ? a : nullptr;
                f->first_from = from;
                f->first_to = out->length;
            }
        } else {
            text_add(out, "%.*s", (int)length, at);
        }
        at += length;
    }
}

/* ---- statements ---- */

/* A read that fails is one that is never served. */
static void add_condition(struct fit *f, bool is_expected, struct text *out) {
    const bool compares = strstr(f->row->pattern, "!=") || strstr(f->row->pattern, "RELATION");
    const bool fails = f->form == FORM_READ_SERVED && take_any(f, "fails fail unanswered");
    const bool never = take_any(f, "never") || fails;
    const bool is_negated = never != take_any(f, compares ? "not" : "not !=");
    const bool waits = take_any(f, "wait await until eventually");
    const bool lasts = take_any(f, "always stays remains") || never;
    if (waits) take_any(f, "run");
    f->points += is_expected || waits ? POINTS_WEAK : POINTS_IMPLIED;
    f->guesses -= fails;
    text_add(out, "%s %s", waits ? "run until" : "expect", is_negated ? "not " : "");
    const char *hold = waits ? nullptr : take_time(f, "for"), *time = take_time(f, nullptr);
    take_any(f, "within");
    add_pattern(f, out);
    if (lasts && hold == nullptr) hold = time, time = nullptr;
    if (lasts && (waits || (hold == nullptr && !f->reader->is_manual))) f->guesses++;
    if (time != nullptr) text_add(out, " within %s", time);
    if (hold != nullptr) text_add(out, " for %s", hold);
}

/* A fault "for 2s" becomes `run`, and the statement that ends the fault. A role may move to another node
 * in that time. */
static void add_end_of_fault(struct fit *f, const struct statement *s, const char *line,
                             struct text *out) {
    const bool is_of_links = f->row->effect == EFFECT_LINKS || statement_has(s, TRAIT_LINK_QUALITY);
    const bool is_crash = s->form == FORM_CRASH || s->form == FORM_CRASH_SET;
    const bool has_role =
        statement_aliases(f->reader->scenario, s) & (alias_bit(SCENARIO_EVERY_NODE) - 1);
    if (f->reader->is_manual ||
        !(is_of_links || ((is_crash || s->form == FORM_PAUSE) && !has_role)))
        return;
    const char *time = take_time(f, "for");
    if (time == nullptr) return;
    if (is_of_links) text_add(out, "run %s\nheal\n", time);
    else
        text_add(out, "run %s\n%s %.*s\n", time, is_crash ? "restart" : "resume",
                 (int)(f->first_to - f->first_from), line + f->first_from);
}

/* Further nodes or sets get a line each, as do the nodes of "all". */
static void add_further_lines(struct fit *f, const char *line, struct text *out) {
    const int points = f->points;
    const bool is_partition = f->form == FORM_PARTITION;
    const bool repeats =
        f->first != nullptr && (is_partition || strcmp(f->first->name, "NODE") == 0);
    while (repeats && f->row->kind == KIND_ACTION && strstr(f->row->pattern, "SOURCE") == nullptr) {
        char value[LINE_SIZE];
        struct text t = text_begin(value, sizeof value);
        if (!take_argument(f, f->first, false, &t)) break;
        text_add(out, "%.*s%s%s\n", (int)f->first_from, line, value,
                 is_partition ? " rest" : line + f->first_to);
    }
    f->points = points;
    for (node_id id = 2; f->is_for_all && id <= f->reader->node_count; id++)
        text_add(out, "%.*sn%u%s\n", (int)f->first_from, line, id, line + f->first_to);
}

/* A word of the form's description only repeats what the form does, unless it is a node or limits that. */
static bool is_redundant(const struct fit *f, const char *word) {
    return loose_word_is_in(word, f->row->meaning) &&
           !loose_word_is_in(word, "n1 n2 leader follower no not or if until before next nth");
}

/* Returns the points of the form, or 0 if it cannot be meant. */
static int write_form(struct fit f, enum form form, struct text *out) {
    char line[LINE_SIZE];
    struct text t = text_begin(line, sizeof line);
    f.form = form;
    f.row = &grammar_table[form];
    const bool is_condition = f.row->kind == KIND_CONDITION;
    const bool is_check = form == FORM_CHECK || form == FORM_CHECK_NOT;
    const bool is_expected =
        !is_check && take_like(&f, "expect", strlen("expect"), LIKENESS_MEANING) != LIKENESS_NONE;
    if (is_expected && !is_condition) return 0;
    const char *at = take_time(&f, "at"), *time = at != nullptr ? at : take_time(&f, "after");
    if (time != nullptr && f.row->kind == KIND_HEAD) return 0;
    if (time != nullptr)
        text_add(is_condition ? out : &t, "%s %s%s", at != nullptr ? "at" : "after", time,
                 is_condition ? "\n" : " ");
    if (is_condition) add_condition(&f, is_expected, &t);
    else add_pattern(&f, &t);
    struct statement s = {0};
    if (f.guesses > 0 || t.is_cut || !f.read(reader_of(&f, line), &s) || s.form != form) return 0;
    if (statement_conflict(&s) != nullptr) return 0;
    if (f.reader->is_manual ? statement_needs_time(&s) : form == FORM_HOLD) return 0;
    text_add(out, "%s  # %s%s\n", line, s.is_negated ? "not: " : "", f.row->meaning);
    const size_t length = out->length;
    add_further_lines(&f, line, out);
    if (out->length == length) add_end_of_fault(&f, &s, line, out);
    for (uint32_t i = 0; i < f.words->count; i++) {
        const char *word = f.words->items[i];
        if (!is_free(&f, i) || loose_word_is_filler(word)) continue;
        if (!is_redundant(&f, word)) return 0;
        f.points += POINTS_WEAK;
    }
    return out->is_cut ? 0 : f.points;
}

/* `for i in 1..9: propose n1 "x=$i"` becomes a range of commands. */
static bool add_loop(const struct fit *f, const char *line, struct text *out) {
    char name, from[8], to[8], before[LOOSE_WORD_SIZE], prefix[LOOSE_WORD_SIZE], used,
        range[LINE_SIZE];
    int rest = 0;
    if (sscanf(line, " for %c in %7[0-9]..%7[0-9]%*[: ]%63[^\"]\"%63[^$\"]$%c%n", &name, from, to,
               before, prefix, &used, &rest) != 6 ||
        used != name)
        return false;
    const char *suffix = line + rest;
    struct text t = text_begin(range, sizeof range);
    text_add(&t, "%s\"%s%s%.*s\"..\"%s%s%s", before, prefix, from, (int)strcspn(suffix, "\""),
             suffix, prefix, to, suffix);
    struct statement s = {0};
    if (!t.is_cut && strchr(suffix, '$') == nullptr && f->read(reader_of(f, range), &s))
        text_add(out, "%s\n", range);
    return true;
}

void suggestion_add(const struct reader *r, statement_reader *read, bool allows_head,
                    struct text *out) {
    constexpr int POINTS_MIN = 2;
    struct reader scratch = {
        .scenario = r->scenario, .node_count = r->node_count, .is_manual = r->is_manual};
    struct loose_words words;
    const struct fit fit = {.reader = &scratch, .read = read, .words = &words};
    int points[FORM_COUNT] = {0}, best = POINTS_MIN, shown = 0;
    if (add_loop(&fit, r->line, out) || !loose_words_read(r->line, &words)) return;
    for (int form = FORM_NONE + 1; form < FORM_COUNT; form++) {
        char lines[2 * LINE_SIZE];
        struct text t = text_begin(lines, sizeof lines);
        if (allows_head || grammar_table[form].kind != KIND_HEAD)
            points[form] = write_form(fit, (enum form)form, &t);
        if (points[form] > best) best = points[form];
    }
    for (int wanted = best; wanted >= best - 1 && wanted >= POINTS_MIN; wanted--)
        for (int form = FORM_NONE + 1; form < FORM_COUNT && shown < SHOWN_MAX; form++) {
            if (points[form] != wanted) continue;
            if (shown++ > 0) text_add(out, "\n");
            write_form(fit, (enum form)form, out);
        }
}
