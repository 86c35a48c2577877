/* explanation_words.c - looks a word up in the glossaries, which the program contains, and in the tables
 * of the flags and of the grammar. */
#include "explanation_words.h"

#include <ctype.h>
#include <string.h>

#include "base/common/embedded_text.h"
#include "base/common/spelling.h"
#include "base/os/terminal/line_wrap.h"
#include "base/os/terminal/output.h"
#include "node/host/host_flags.h"
#include "run/scenario/grammar_words.h"

extern const struct embedded_text glossary_texts[];

/* A search prints what matches, or else notes the most similar word. */
struct lookup {
    char word[64];
    bool follows_text, is_found;
    uint32_t distance;
    struct text *similar; /* May be nullptr. */
};

/* Words are compared without their case and their separators, so a flag matches in the spelling of
 * every SDK. */
static void normalize(const char *word, size_t length, struct text t) {
    for (size_t i = 0; i < length; i++)
        if (strchr(" -_", word[i]) == nullptr) text_add(&t, "%c", tolower((unsigned char)word[i]));
}

static bool matches(struct lookup *l, const char *term, size_t length) {
    char plain[sizeof l->word];
    normalize(term, length, text_begin(plain, sizeof plain));
    const uint32_t distance = spelling_distance(l->word, strlen(l->word), plain, strlen(plain));
    if (l->similar == nullptr) return distance == 0;
    if (distance >= l->distance) return false;
    l->distance = distance;
    *l->similar = text_begin(l->similar->out, l->similar->size);
    text_add_bytes(l->similar, term, length);
    return false;
}

static void begin_paragraph(struct lookup *l) {
    if (l->follows_text) putchar('\n');
    l->follows_text = l->is_found = true;
}

/* ---- the glossaries ---- */

/* Adds a cell of a Markdown table, without emphasis and the targets of links. */
static void add_cell(const char *at, struct text *out) {
    for (const char *end = at + strcspn(at, "|\n") - 1; at < end; at++) {
        if (strncmp(at, "](", 2) == 0) at += strcspn(at, ")\n");
        else if (*at != '[' && *at != '*') text_add(out, "%c", *at);
    }
}

/* A row is "| TERM | MEANING |". */
static void look_up_row(struct lookup *l, const char *row) {
    char line[2 * OUTPUT_TEXT_MAX];
    struct text t = text_begin(line, sizeof line);
    add_cell(row + strlen("| "), &t);
    if (!matches(l, line, t.length)) return;
    text_add(&t, ": ");
    add_cell(strchr(row + 1, '|') + strlen("| "), &t);
    begin_paragraph(l);
    output_wrapped(stdout, "", line);
}

static void look_up_terms(struct lookup *l) {
    for (const struct embedded_text *page = glossary_texts; page->name != nullptr; page++) {
        const char *at = strstr(page->text, "\n|---");
        while ((at = strstr(at, "\n| ")) != nullptr) look_up_row(l, ++at);
    }
}

/* ---- the flags of host.h ---- */

static void look_up_flag(struct lookup *l, const struct host_flag *flag) {
    static const char *const kinds[] = {[FLAG_CAPABILITY] = "capability",
                                        [FLAG_REQUIREMENT] = "requirement",
                                        [FLAG_VARIATION] = "variation"};
    const char *unprefixed = flag->name + strlen("HOST_");
    if (!matches(l, flag->name, strlen(flag->name)) && !matches(l, unprefixed, strlen(unprefixed)))
        return;
    char line[2 * OUTPUT_TEXT_MAX];
    snprintf(line, sizeof line, "%s, a %s that a node may declare: %s", flag->name,
             kinds[flag->kind], flag->meaning);
    begin_paragraph(l);
    output_wrapped(stdout, "", line);
}

/* ---- scenarios ---- */

const char *explanation_argument_kind(const char *name, size_t length) {
    static const char *const kinds[][2] = {
        {"SOURCE", "NODE"},   {"OTHER", "SET"},       {"JOINT", "joint"},
        {"STEADY", "steady"}, {"GARBAGE", "garbage"}, {"SHORT", "short"},
        {"AMOUNT", "VALUE"},  {"ANY", "any"},         {"CRASH", "power-loss|kill"}};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
        if (strlen(kinds[i][0]) == length && memcmp(kinds[i][0], name, length) == 0)
            return kinds[i][1];
    return nullptr;
}

static void print_pattern(const char *pattern) {
    printf("  ");
    while (*pattern != 0) {
        size_t length = strcspn(pattern, "[] ");
        const char *kind = explanation_argument_kind(pattern, length);
        if (kind != nullptr) printf("%s", kind);
        else printf("%.*s", (int)length, pattern);
        pattern += length;
        if (*pattern != 0) putchar(*pattern++);
    }
    putchar('\n');
}

void explanation_print_form(const struct grammar_row *row) {
    print_pattern(row->pattern);
    printf("    %-31s  # %s\n", row->example, row->meaning);
}

/* An argument may be printed as the words that it allows. */
static bool has_choice(struct lookup *l, const char *kind) {
    for (size_t length; kind != nullptr && islower((unsigned char)*kind);
         kind += length + (kind[length] == '|')) {
        length = strcspn(kind, "|");
        if (matches(l, kind, length)) return true;
    }
    return false;
}

/* A pattern matches by each of its words, and by its beginning, such as "run until". */
static bool has_word(struct lookup *l, const char *pattern) {
    for (const char *at = pattern; *at != 0; at += strspn(at, " []")) {
        const char *word = at;
        at += strcspn(at, " ]");
        if (has_choice(l, explanation_argument_kind(word, (size_t)(at - word)))) return true;
        if (!islower((unsigned char)*word)) continue;
        if (matches(l, word, (size_t)(at - word)) || matches(l, pattern, (size_t)(at - pattern)))
            return true;
    }
    return false;
}

static void look_up_form(struct lookup *l, const struct grammar_row *row, bool *has_heading) {
    constexpr int INDENT = 6;
    constexpr int WIDTH = 100;
    if (!has_word(l, row->pattern)) return;
    if (!*has_heading) {
        begin_paragraph(l);
        puts("In a scenario:");
    }
    *has_heading = true;
    char line[OUTPUT_TEXT_MAX];
    snprintf(line, sizeof line, "    %s  # %s", row->example, row->meaning);
    print_pattern(row->pattern);
    line_wrap_print(stdout, line, INDENT, WIDTH);
}

static bool look_up_word(struct lookup l, const char *word) {
    bool has_heading = false;
    normalize(word, strlen(word), text_begin(l.word, sizeof l.word));
    l.distance = strlen(l.word) < 6 ? 2 : 3;
    look_up_terms(&l);
    for (const struct host_flag *flag = host_flags; flag->bit != 0; flag++) look_up_flag(&l, flag);
    for (const struct grammar_row *row = grammar_words; row->pattern != nullptr; row++)
        look_up_form(&l, row, &has_heading);
    for (int form = FORM_NONE + 1; form < FORM_COUNT; form++)
        look_up_form(&l, &grammar_table[form], &has_heading);
    return l.is_found;
}

bool explanation_print_word(const char *word, bool follows_text) {
    return look_up_word((struct lookup){.follows_text = follows_text}, word);
}

void explanation_suggest_word(const char *word, struct text *out) {
    look_up_word((struct lookup){.similar = out}, word);
}
