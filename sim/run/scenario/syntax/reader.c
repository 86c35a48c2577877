/* reader.c - words, and what was expected instead of them. */
#include "reader.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/common/spelling.h"
#include "loose_words.h"

void reader_begin(struct reader *r, struct scenario *scenario, const char *line) {
    r->line = r->at = r->furthest = line;
    r->scenario = scenario;
    r->is_brief = false;
    r->missing_node = 0;
    r->expected.count = r->meant.count = 0;
    r->complaint[0] = 0;
}

/* ---- words ---- */

void reader_skip_blanks(struct reader *r) {
    while (*r->at == ' ' || *r->at == '\t') r->at++;
}

bool reader_is_at_end(struct reader *r) {
    reader_skip_blanks(r);
    return *r->at == 0 || *r->at == '#';
}

/* Letters, digits and what may stand between them in a name. */
static bool is_of_word(char c) { return isalnum((unsigned char)c) || c == '-' || c == '_'; }

size_t reader_word_length(const char *at) {
    size_t length = 0;
    while (at[length] != 0 && strchr(" \t#{}()=,", at[length]) == nullptr) length++;
    return length == 0 && *at != 0 ? 1 : length;
}

/* False: what is missing here does not matter, since another pattern fitted further. */
static bool is_furthest(struct reader *r) {
    if (r->is_brief || r->at < r->furthest) return false;
    if (r->at > r->furthest) r->expected.count = r->meant.count = 0;
    r->furthest = r->at;
    return true;
}

/* Most words differ in their first letter: comparing it first makes reading twice as fast. */
static bool begins_with(const char *text, const char *word, size_t length) {
    return *text == *word && strncmp(text, word, length) == 0;
}

static void add_once(struct reader_words *list, const char *text, size_t length) {
    for (uint32_t i = 0; i < list->count; i++)
        if (list->words[i].length == length && begins_with(list->words[i].text, text, length))
            return;
    if (list->count == READER_WORDS_MAX) return;
    list->words[list->count].text = text;
    list->words[list->count++].length = length;
}

bool reader_take_part(struct reader *r, const char *word, size_t length) {
    reader_skip_blanks(r);
    bool is_here = begins_with(r->at, word, length);
    if (is_here && is_of_word(word[length - 1]) && is_of_word(r->at[length])) is_here = false;
    if (is_here) {
        r->at += length;
        return true;
    }
    if (is_furthest(r)) {
        add_once(&r->expected, word, length);
        add_once(&r->meant, word, length);
    }
    return false;
}

bool reader_take(struct reader *r, const char *word) {
    return reader_take_part(r, word, strlen(word));
}

bool reader_number(struct reader *r, uint64_t max, const char *what, uint64_t *out) {
    const char *at = r->at;
    uint64_t number = 0;
    if (!isdigit((unsigned char)*at)) return reader_expect(r, what);
    for (; isdigit((unsigned char)*at); at++) {
        uint64_t digit = (uint64_t)(*at - '0');
        if (digit > max || number > (max - digit) / 10)
            return reader_complain(r, r->at, "the number is above %llu", (unsigned long long)max);
        number = number * 10 + digit;
    }
    r->at = at;
    *out = number;
    return true;
}

/* ---- errors ---- */

bool reader_expect(struct reader *r, const char *what) {
    reader_skip_blanks(r);
    if (is_furthest(r)) add_once(&r->expected, what, strlen(what));
    return false;
}

void reader_suggest(struct reader *r, const char *word) {
    if (is_furthest(r)) add_once(&r->meant, word, strlen(word));
}

bool reader_complain(struct reader *r, const char *at, const char *format, ...) {
    if (r->complaint[0] != 0) return false;
    va_list args;
    va_start(args, format);
    vsnprintf(r->complaint, sizeof r->complaint, format, args);
    va_end(args);
    r->complaint_at = at;
    return false;
}

void reader_add_meant(const struct reader *r, struct text *out) {
    char word[LOOSE_WORD_SIZE];
    const size_t length = reader_word_length(r->furthest);
    snprintf(word, sizeof word, "%.*s", (int)length, r->furthest);
    for (char *at = word; *at != 0; at++) *at = (char)tolower((unsigned char)*at);
    /* A set of nodes is no misspelling of a role. */
    if (scenario_find_alias(r->scenario, r->furthest, length) != 0) return;
    uint32_t best = r->meant.count, least = UINT32_MAX;
    for (uint32_t i = 0; i < r->meant.count; i++) {
        const char *ours = r->meant.words[i].text;
        const size_t size = r->meant.words[i].length;
        const enum likeness likeness = loose_word_likeness(word, ours, size);
        const uint32_t distance =
            likeness == LIKENESS_SPELLING ? spelling_distance(word, strlen(word), ours, size) : 0;
        if (likeness == LIKENESS_NONE || distance >= least) continue;
        least = distance;
        best = i;
    }
    if (best < r->meant.count)
        text_add_bytes(out, r->meant.words[best].text, r->meant.words[best].length);
}

static void add_expected(const struct reader_words *list, struct text *out) {
    constexpr int SHOWN_MAX = 8;
    if (list->count > SHOWN_MAX) {
        text_add(out, "one of 'raftsim list statements'");
        return;
    }
    for (uint32_t i = 0; i < list->count; i++) {
        const char *before = i == 0 ? "" : i + 1 == list->count ? " or " : ", ";
        text_add(out, "%s%.*s", before, (int)list->words[i].length, list->words[i].text);
    }
}

uint32_t reader_explain(const struct reader *r, const char *meant, struct text *out) {
    if (r->complaint[0] != 0) {
        text_add(out, "%s", r->complaint);
        return (uint32_t)(r->complaint_at - r->line) + 1;
    }
    const char *quote = *r->furthest == '"' ? strchr(r->furthest + 1, '"') : nullptr;
    const size_t length =
        quote != nullptr ? (size_t)(quote + 1 - r->furthest) : reader_word_length(r->furthest);
    /* Such a character may be invisible, or look like the expected one. */
    for (const char *at = r->furthest; quote == nullptr && at < r->furthest + length; at++) {
        if ((unsigned char)*at < 0x80) continue;
        text_add(out, "the character U+%04X is not valid here; statements are written in ASCII",
                 text_code_point(at));
        return (uint32_t)(at - r->line) + 1;
    }
    bool is_end = *r->furthest == 0 || *r->furthest == '#';
    if (is_end) text_add(out, "the statement is incomplete");
    else text_add(out, "'%.*s' is not valid here", (int)(length < 40 ? length : 40), r->furthest);
    if (meant[0] != 0) {
        text_add(out, "; did you mean '%s'?", meant);
    } else if (r->expected.count > 0) {
        text_add(out, "; expected ");
        add_expected(&r->expected, out);
    }
    return (uint32_t)(r->furthest - r->line) + 1;
}

/* ---- parts of several kinds of arguments ---- */

uint8_t reader_find_word(const char *const *words, const char *word, size_t length) {
    for (uint8_t i = 1; words[i] != nullptr; i++)
        if (strlen(words[i]) == length && memcmp(words[i], word, length) == 0) return i;
    return 0;
}

bool reader_node(struct reader *r, const char *what, node_id *out) {
    reader_skip_blanks(r);
    const char *begin = r->at;
    uint64_t id;
    if (*r->at != 'n' || !isdigit((unsigned char)r->at[1])) return reader_expect(r, what);
    r->at++;
    bool is_number = reader_number(r, UINT32_MAX, what, &id);
    if (!is_number || isalnum((unsigned char)*r->at)) {
        r->at = begin;
        return reader_expect(r, what);
    }
    if (id > r->node_count && id <= NODE_MAX) r->missing_node = (node_id)id;
    if (id == 0 || id > r->node_count)
        return reader_complain(r, begin, "there is no node n%llu; the cluster has n1 to n%u",
                               (unsigned long long)id, r->node_count);
    *out = (node_id)id;
    return true;
}

bool reader_keep_text(struct reader *r, const char *from, size_t length, text_id *out) {
    *out = scenario_add_text(r->scenario, from, length);
    r->at = from + length;
    return true;
}

size_t reader_quoted_length(struct reader *r) {
    if (*r->at != '"') return 0;
    size_t length = strcspn(r->at + 1, "\"");
    if (r->at[1 + length] == '"') return length + 2;
    reader_complain(r, r->at, "the text has no closing quotation mark");
    return 0;
}

/* "c1.3": number 3 of client 1, as recorded runs have it; 0: the text is something else. */
static size_t literal_length(const char *at) {
    if (*at != 'c') return 0;
    size_t length = 1 + strspn(at + 1, "0123456789");
    if (length == 1 || at[length] != '.') return 0;
    size_t digits = strspn(at + length + 1, "0123456789");
    return digits > 0 ? length + 1 + digits : 0;
}

/* A command keeps its quotes: they distinguish it from one of a recorded run. */
bool reader_command(struct reader *r, const char *what, text_id *out) {
    reader_skip_blanks(r);
    size_t length = reader_quoted_length(r);
    if (length == 0) length = literal_length(r->at);
    if (length == 0 || length == 2) return reader_expect(r, what);
    return reader_keep_text(r, r->at, length, out);
}
