/* simplify_commands.c - replaces one word in all commands at a time, and replays the scenario. */
#include "simplify_commands.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/common/text.h"
#include "drawn_texts.h"
#include "node/catalog/node_pair.h"

constexpr int WORDS_MAX = 64;
constexpr int WORD_SIZE = 32;
constexpr int COMMANDS_MAX = 100;

/* ---- names ---- */

static bool is_taken(const struct scenario *s, const text_id *names, size_t count,
                     const char *name) {
    for (size_t i = 0; i < count; i++)
        if (strcmp(scenario_text(s, names[i]), name) == 0) return true;
    return false;
}

/* The length of a name without its closing quote and the number that make_name() has added. */
static size_t command_length(const char *name) {
    size_t length = strlen(name);
    if (length > 0 && name[length - 1] == '"') length--;
    size_t digits = length;
    while (digits > 0 && isdigit((unsigned char)name[digits - 1])) digits--;
    bool is_numbered = digits >= 2 && digits < length && memcmp(name + digits - 2, " #", 2) == 0;
    return is_numbered ? digits - 2 : length;
}

/* The text in quotes, and a number if another command has that name. A text that itself ends like
 * such a number always gets one, because the player removes the last. */
static void make_name(const struct scenario *s, const text_id *taken, size_t count,
                      const char *text, char name[COMMAND_NAME_SIZE]) {
    snprintf(name, COMMAND_NAME_SIZE, "\"%.*s\"", REQUEST_NOTATION_SIZE, text);
    if (command_length(text) < strlen(text))
        snprintf(name, COMMAND_NAME_SIZE, "\"%.*s #1\"", REQUEST_NOTATION_SIZE, text);
    for (unsigned number = 2; is_taken(s, taken, count, name); number++)
        snprintf(name, COMMAND_NAME_SIZE, "\"%.*s #%u\"", REQUEST_NOTATION_SIZE, text, number);
}

/* Writes what draw() gave a recorded operation in the last replay. False: the name is that of no recorded one, or
 * draw() breaks its contract. */
static bool draw_text(const struct shrinker *k, text_id recorded, bool is_query,
                      char text[REQUEST_NOTATION_SIZE]) {
    uint64_t operation = client_history_recorded(scenario_text(&k->scenario, recorded));
    if (operation == 0) return false;
    if (checks_text(k->simulator->checks, operation, is_query, text, REQUEST_NOTATION_SIZE))
        return true;
    /* With its checks off the machine has not run, so there are no earlier replies. */
    const struct cluster *c = k->simulator->cluster;
    const struct machine_impl *impl = node_machine(c->impl);
    struct request_random source = request_random(c->config.node_seed, operation, is_query);
    struct request request;
    request_draw(impl, &source.random_source, is_query, &request);
    request_print(&request, text);
    return request.size > 0;
}

bool simplify_commands_query(struct shrinker *k, text_id recorded, char text[COMMAND_NAME_SIZE]) {
    return draw_text(k, recorded, true, text);
}

bool simplify_commands_name(struct shrinker *k, text_id recorded, const text_id *taken,
                            size_t count, char name[COMMAND_NAME_SIZE]) {
    char text[REQUEST_NOTATION_SIZE];
    if (!draw_text(k, recorded, false, text)) return false;
    make_name(&k->scenario, taken, count, text, name);
    return true;
}

/* ---- words ---- */

struct words {
    uint32_t count;
    char words[WORDS_MAX][WORD_SIZE];
};

static bool is_letter(char c) { return isalnum((unsigned char)c) || c == '_'; }
static size_t word_length(const char *at) {
    size_t length = 0;
    while (is_letter(at[length])) length++;
    return length;
}

static bool has_text(const struct scenario *s, const struct statement *statement) {
    bool is_command = statement->form == FORM_PROPOSE;
    if (!is_command && statement->form != FORM_READ) return false;
    const char *name = scenario_text(s, statement->name);
    return is_command ? name[0] == '"' : name[0] != 0;
}

static void add_word(struct words *w, const char *at, size_t length) {
    for (uint32_t i = 0; i < w->count; i++)
        if (strlen(w->words[i]) == length && memcmp(w->words[i], at, length) == 0) return;
    if (w->count == WORDS_MAX || length >= WORD_SIZE) return;
    memcpy(w->words[w->count], at, length);
    w->words[w->count++][length] = 0;
}

/* The first word of a text names the operation, so it is never replaced. */
static void find_words(const struct scenario *s, struct words *w) {
    w->count = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        if (!has_text(s, &s->statements[i])) continue;
        const char *at = scenario_text(s, s->statements[i].name), *end = at + command_length(at);
        at += strcspn(at, " ");
        for (; at < end; at += is_letter(*at) ? word_length(at) : 1)
            if (is_letter(*at)) add_word(w, at, word_length(at));
    }
}

static bool is_number(const char *word) { return isdigit((unsigned char)word[0]); }

/* A number may become a smaller one, and a word one that comes before it. */
static bool is_simpler(const char *a, const char *b) {
    if (is_number(a) != is_number(b)) return false;
    size_t length_a = strlen(a), length_b = strlen(b);
    return length_a != length_b ? length_a < length_b : strcmp(a, b) < 0;
}

/* ---- replacing ---- */

static void replace_word(const char *text, const char *word, const char *by, char *out,
                         size_t size) {
    struct text t = text_begin(out, size);
    while (*text != 0) {
        size_t length = is_letter(*text) ? word_length(text) : 1;
        bool is_it = strlen(word) == length && memcmp(text, word, length) == 0;
        if (is_it) text_add(&t, "%s", by);
        else text_add(&t, "%.*s", (int)length, text);
        text += length;
    }
}

/* The commands of the scenario by their names, before and after a replacement. */
struct command_renaming {
    size_t count;
    text_id old[COMMANDS_MAX], new[COMMANDS_MAX];
};

/* Writes the command or the query of the statement with the word replaced. False: that is a new
 * text, which draw() is not known to generate. */
static bool replace_text(const struct shrinker *k, const struct statement *statement,
                         const char *word, const char *by, char text[COMMAND_NAME_SIZE]) {
    bool is_query = statement->form == FORM_READ;
    const char *name = scenario_text(&k->scenario, statement->name);
    char before[COMMAND_NAME_SIZE];
    if (!is_query) name++; /* The name of a command includes its quotes. */
    size_t length = is_query ? strlen(name) : command_length(name);
    snprintf(before, sizeof before, "%.*s", (int)length, name);
    replace_word(before, word, by, text, COMMAND_NAME_SIZE);
    return strcmp(text, before) == 0 ||
           drawn_texts_include(node_machine(k->simulator->cluster->impl), is_query, text);
}

static text_id rename_command(struct scenario *s, struct command_renaming *r, text_id name,
                              const char *text) {
    char renamed[COMMAND_NAME_SIZE];
    for (size_t i = 0; i < r->count; i++)
        if (strcmp(scenario_text(s, r->old[i]), scenario_text(s, name)) == 0) return r->new[i];
    if (r->count == COMMANDS_MAX) return name;
    make_name(s, r->new, r->count, text, renamed);
    r->old[r->count] = name;
    return r->new[r->count++] = scenario_add_text(s, renamed, strlen(renamed));
}

static bool try_word(struct shrinker *k, const char *word, const char *by) {
    struct scenario *s = &k->scenario;
    struct command_renaming r = {0};
    char text[COMMAND_NAME_SIZE];
    for (size_t i = 0; i < s->statement_count; i++) {
        struct statement *c = &k->candidate[i];
        *c = s->statements[i];
        if (!has_text(s, c)) continue;
        if (!replace_text(k, c, word, by, text)) return false;
        if (c->form == FORM_PROPOSE) c->name = rename_command(s, &r, c->name, text);
        else c->name = scenario_add_text(s, text, strlen(text));
    }
    return shrink_try(k, s->statement_count);
}

/* The simplest replacements come first, so that the fewest distinct words remain. */
static bool replace_one(struct shrinker *k, const struct words *w, const char *word) {
    if (is_number(word) && strcmp(word, "0") != 0 && try_word(k, word, "0")) return true;
    if (is_number(word) && is_simpler("1", word) && try_word(k, word, "1")) return true;
    for (uint32_t i = 0; i < w->count; i++)
        if (is_simpler(w->words[i], word) && try_word(k, word, w->words[i])) return true;
    return false;
}

bool simplify_commands_run(struct shrinker *k) {
    struct words words;
    bool has_changed = false;
    if (!shrink_has_machine(k)) return false;
    find_words(&k->scenario, &words);
    for (uint32_t i = 0; i < words.count && !shrink_is_over(k); i++)
        if (replace_one(k, &words, words.words[i])) has_changed = true;
    if (words.count > 0) try_word(k, "", ""); /* Commands get the lowest numbers again. */
    return has_changed;
}
