/* suggestion.c - fills each form of the grammar with the words of the line, in any order.
 *
 * A form gains points for each word that it can use. It loses points for each word that is left over, and
 * for each part that it must take from its example. A new form therefore needs nothing here. */
#include "suggestion.h"

#include <ctype.h>
#include <string.h>

#include "argument.h"
#include "base/common/config.h"
#include "loose_words.h"

enum {
    POINTS_FIRST_WORD = 2, /* In addition to those for its likeness. */
    POINTS_ARGUMENT = 3,
    POINTS_WEAK = 1, /* For a free name, a repaired argument, or a word of the form's meaning. */
    POINTS_MISSING = -2,
    POINTS_LEFT_OVER = -2,
    LINE_SIZE = 200,
    SHOWN_MAX = 3
};

/* The attempt to write the line in one form. */
struct fit {
    struct reader *reader;
    statement_reader *read;
    const struct loose_words *words;
    const struct grammar_row *row;
    node_id node_count;
    uint32_t used; /* Bit i: word i has its place. */
    int points;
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
    return a->read(r, a, &(struct statement){0}) && reader_is_at_end(r);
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

/* Takes a time, and with `after` the word before it. Returns NULL if there is none. */
static const char *take_time(struct fit *f, const char *after) {
    for (uint32_t i = after != NULL; i < f->words->count; i++) {
        const char *word = f->words->items[i];
        if (!is_free(f, i) || !isdigit((unsigned char)*word)) continue;
        if (after != NULL && !loose_word_is_in(f->words->items[i - 1], after)) continue;
        if (!accepts(f, argument_find("TIME", 4), word)) continue;
        f->used |= after != NULL ? 3u << (i - 1) : 1u << i;
        return word;
    }
    return NULL;
}

/* The words of the pattern come first, so that no argument takes one of them. */
static void take_keywords(struct fit *f) {
    for (const char *at = f->row->pattern; *at != 0; at += strspn(at, " ]")) {
        const size_t length = strcspn(at, *at == '[' ? "]" : " ");
        if (*at != '[' && !isupper((unsigned char)*at)) {
            const int likeness = (int)take_like(f, at, length, LIKENESS_SPELLING);
            const int extra = at == f->row->pattern ? POINTS_FIRST_WORD : 0;
            const bool is_minor = !isalpha((unsigned char)*at) || strncmp(at, "to ", 3) == 0;
            if (is_minor) f->points += likeness > 0 ? likeness - 1 : -1;
            else f->points += likeness > 0 ? 1 + likeness + extra : POINTS_MISSING;
        }
        at += length;
    }
}

/* ---- arguments ---- */

/* Writes the words from `i` on as a set, or as a list. Returns their number. */
static uint32_t join_words(const struct fit *f, const struct argument *a, uint32_t i,
                           struct text *out) {
    const bool is_set = loose_word_is_in(a->name, "SET OTHER");
    uint32_t count = 0;
    while (is_free(f, i + count)) count++;
    for (; count > 0 && (is_set || a->offset == 0); count--) {
        *out = text_begin(out->out, out->size);
        for (uint32_t j = 0; j < count; j++)
            text_add(out, "%s%s", j > 0 ? " " : is_set ? "{" : "", f->words->items[i + j]);
        if (is_set) text_add(out, "}");
        if (accepts(f, a, out->out)) return count;
    }
    return 0;
}

/* Adds the prefix, the unit or the quotes that the word lacks, or translates it. A digit is no node where
 * the form needs a number, and only an action makes up a command. */
static bool repair_word(const struct fit *f, const struct argument *a, const char *word,
                        struct text *out) {
    static const char *const affixes[][2] = {{"n", ""}, {"", "ms"}, {"", "%"}, {"\"", "\""}};
    const bool is_action = f->row->kind == KIND_ACTION;
    const bool may_be_node = strlen(word) == 1 && strstr(f->row->pattern, "NODE COUNT") == NULL &&
                             strstr(f->row->pattern, "= ") == NULL;
    for (size_t i = may_be_node ? 0 : 1; i < sizeof affixes / sizeof affixes[0] - !is_action; i++) {
        *out = text_begin(out->out, out->size);
        text_add(out, "%s%s%s", affixes[i][0], word, affixes[i][1]);
        if (accepts(f, a, out->out)) return true;
    }
    *out = text_begin(out->out, out->size);
    for (size_t i = 1; a->words != NULL && a->words[i] != NULL && out->length == 0; i++)
        if (loose_word_likeness(word, a->words[i], strlen(a->words[i])) != LIKENESS_NONE)
            text_add(out, "%s", a->words[i]);
    return out->length > 0;
}

static bool has_free_set(const struct fit *f) {
    for (uint32_t i = 0; i < f->words->count; i++)
        if (is_free(f, i) && f->words->items[i][0] == '{') return true;
    return false;
}

/* True if the word would change its meaning as that argument: a receiver would become the sender, or the
 * node that is asked for a configuration would become that configuration. */
static bool has_other_role(const struct fit *f, const struct argument *a, uint32_t i) {
    if (f->first_to != 0) return false;
    if (f->row == &grammar_table[FORM_RECONFIGURE])
        return f->words->items[i][0] != '{' && has_free_set(f);
    const bool is_sender =
        loose_word_is_in(a->name, "SOURCE FROM") || strstr(f->row->pattern, "->") != NULL;
    return is_sender && i > 0 && loose_word_is_in(f->words->items[i - 1], "to -> =>");
}

static bool take_argument(struct fit *f, const struct argument *a, bool may_repair,
                          struct text *out) {
    const bool is_setting = strcmp(a->name, "SETTING") == 0;
    for (uint32_t i = 0; i < f->words->count; i++) {
        char value[LINE_SIZE];
        struct text t = text_begin(value, sizeof value);
        const char *word = f->words->items[i];
        if (!is_free(f, i) || loose_word_is_filler(word)) continue;
        if (has_other_role(f, a, i)) continue;
        if (is_setting && config_find(word) == NULL) continue;
        const bool is_exact = accepts(f, a, word);
        const uint32_t count = is_exact     ? 1
                               : may_repair ? repair_word(f, a, word, &t)
                                            : join_words(f, a, i, &t);
        if (count == 0) continue;
        text_add(out, "%s", is_exact ? word : value);
        f->used |= ((1u << count) - 1) << i;
        const bool is_weak = may_repair || (!is_setting && accepts(f, a, "anything"));
        f->points += is_weak ? POINTS_WEAK : POINTS_ARGUMENT;
        if (is_setting || a->words != NULL) f->points += POINTS_FIRST_WORD;
        return true;
    }
    return false;
}

static void add_example(struct fit *f, const struct argument *a, struct text *out) {
    struct statement example = {0};
    const bool is_node = loose_word_is_in(a->name, "NODE SOURCE");
    const bool is_request = f->row->action == ACTION_PROPOSE || f->row->action == ACTION_READ ||
                            f->row->action == ACTION_TRANSFER;
    f->points += POINTS_MISSING;
    if (loose_word_is_in(a->name, "OTHER TO")) text_add(out, "rest");
    else if (is_node && take_any(f, "followers")) text_add(out, "follower");
    else if (is_node && is_request && f->first_to == 0) text_add(out, "leader");
    else if (f->read(reader_of(f, f->row->example), &example))
        a->print(f->reader->scenario, a, &example, out);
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
            if (!take_argument(&trial, a, a->words != NULL, &t)) return;
        } else {
            const bool is_implied = f->row == &grammar_table[FORM_RECONFIGURE] &&
                                    strncmp(at, "via ", 4) == 0 && strchr(out->out, '{') != NULL;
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
            if (!is_given) add_example(f, a, out);
            if (f->first_to == 0) {
                f->first = is_given ? a : NULL;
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

static void add_condition(struct fit *f, bool is_expected, struct text *out) {
    const bool is_negated = take_any(f, "not != never");
    const bool waits = take_any(f, "wait await until eventually") && !is_negated;
    const bool lasts = take_any(f, "always stays remains") || is_negated;
    if (waits) take_any(f, "run");
    f->points += is_expected || waits ? POINTS_WEAK : POINTS_MISSING;
    text_add(out, waits ? "run until " : is_negated ? "expect not " : "expect ");
    const char *hold = waits ? NULL : take_time(f, "for"), *time = take_time(f, NULL);
    take_any(f, "within");
    add_pattern(f, out);
    if (f->reader->is_manual) return;
    if (waits || (time != NULL && !lasts)) text_add(out, " within %s", time != NULL ? time : "5s");
    else if (hold == NULL) hold = time;
    if (hold != NULL) text_add(out, " for %s", hold);
}

/* Further nodes or sets get a line each, as do the nodes of "all", and a further time becomes `run`. */
static void add_further_lines(struct fit *f, const char *line, struct text *out) {
    const int points = f->points;
    const bool is_partition = f->row == &grammar_table[FORM_PARTITION];
    const bool repeats = f->first != NULL && (is_partition || strcmp(f->first->name, "NODE") == 0);
    while (repeats && f->row->kind == KIND_ACTION) {
        char value[LINE_SIZE];
        struct text t = text_begin(value, sizeof value);
        if (!take_argument(f, f->first, false, &t)) break;
        text_add(out, "%.*s%s%s\n", (int)f->first_from, line, value,
                 is_partition ? " rest" : line + f->first_to);
    }
    f->points = points;
    const bool is_for_all =
        f->first == NULL && strncmp(line + f->first_from, "n1", 2) == 0 && take_any(f, "all every");
    for (node_id id = 2; is_for_all && id <= f->node_count; id++)
        text_add(out, "%.*sn%u%s\n", (int)f->first_from, line, id, line + f->first_to);
    const char *time =
        f->row->kind == KIND_ACTION && !f->reader->is_manual ? take_time(f, "for") : NULL;
    if (time != NULL) text_add(out, "run %s\n", time);
}

/* Returns the points of the form, or 0 if it cannot be meant. */
static int write_form(struct fit f, enum form form, struct text *out) {
    char line[LINE_SIZE];
    struct text t = text_begin(line, sizeof line);
    f.row = &grammar_table[form];
    const bool is_condition = f.row->kind == KIND_CONDITION;
    const bool is_check = form == FORM_CHECK || form == FORM_CHECK_NOT;
    const bool is_expected =
        !is_check && take_like(&f, "expect", strlen("expect"), LIKENESS_MEANING) != LIKENESS_NONE;
    if (is_expected && !is_condition) return 0;
    const char *at = take_time(&f, "at"), *time = at != NULL ? at : take_time(&f, "after");
    if (time != NULL && f.row->kind != KIND_HEAD)
        text_add(is_condition ? out : &t, "%s %s%s", at != NULL ? "at" : "after", time,
                 is_condition ? "\n" : " ");
    if (is_condition) add_condition(&f, is_expected, &t);
    else add_pattern(&f, &t);
    struct statement s = {0};
    if (t.is_cut || !f.read(reader_of(&f, line), &s) || s.form != form) return 0;
    if (s.hold_us != 0 && statement_has(&s, TRAIT_ENDING)) return 0;
    if (form == FORM_NO_GROWTH && (s.clause != CLAUSE_EXPECT || s.clause_us == 0 || s.hold_us != 0))
        return 0;
    if (f.reader->is_manual ? statement_needs_time(&s) : form == FORM_HOLD) return 0;
    text_add(out, "%s  # %s%s\n", line, s.clause == CLAUSE_REFUTE ? "not: " : "", f.row->meaning);
    add_further_lines(&f, line, out);
    for (uint32_t i = 0; i < f.words->count; i++) {
        const char *word = f.words->items[i];
        if (is_free(&f, i) && !loose_word_is_filler(word))
            f.points += loose_word_is_in(word, f.row->meaning) ? POINTS_WEAK : POINTS_LEFT_OVER;
    }
    return out->is_cut ? 0 : f.points;
}

void suggestion_add(const struct reader *r, statement_reader *read, bool allows_head,
                    struct text *out) {
    enum { POINTS_MIN = 2 };
    struct reader scratch = {
        .scenario = r->scenario, .node_count = NODE_MAX, .is_manual = r->is_manual};
    struct loose_words words;
    const struct fit fit = {
        .reader = &scratch, .read = read, .words = &words, .node_count = r->node_count};
    int points[FORM_COUNT] = {0}, best = POINTS_MIN, shown = 0;
    if (!loose_words_read(r->line, &words)) return;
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
