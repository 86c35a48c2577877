/* loose_words.c - reads a line as a person or another tool would write it. */
#include "loose_words.h"

#include <ctype.h>
#include <string.h>

#include "base/common/encoding/text_file.h"
#include "base/common/spelling.h"
#include "base/common/text.h"
#include "run/scenario/grammar_words.h"

/* ---- meanings ---- */

/* Our word, and those that other projects or everyday English have for it. */
static const char *const translations[][2] = {
    {"timeout", "campaign election tick-election"},
    {"heartbeat", "tick-heartbeat"},
    {"settle", "stabilize drain quiesce"},
    {"deliver", "replicate send deliver-msgs"},
    {"run", "tick wait await sleep advance step"},
    {"crash", "fail"},
    {"restart", "recover reboot revive start"},
    {"pause", "freeze suspend"},
    {"resume", "unpause unfreeze"},
    {"isolate", "disconnect"},
    {"partition", "split"},
    {"cut", "block disconnect"},
    {"heal", "connect reconnect rejoin unblock"},
    {"loss", "drop lose"},
    {"latency", "delay slow"},
    {"propose", "append submit put write"},
    {"read", "get"},
    {"sync", "fsync flush"},
    {"snapshot", "compact"},
    {"transfer", "transfer-leadership"},
    {"reconfigure", "propose-conf-change"},
    {"clock", "skew drift"},
    {"add", "join"},
    {"cluster", "add-nodes nodes servers"},
    {"expect", "assert check verify require"},
    {"any", "one exists elected"},
    {"no", "none"},
    {"all", "every everything everyone packets messages"},
    {"leader", "leads"},
    {"acknowledged", "ack acked"},
    {"served", "ok succeeds answered"},
    {"refused", "rejected"},
    {"role", "state"},
    {"has", "contains"},
    {"alive", "up running"},
    {"down", "dead crashed"},
    {"config", "members voters"},
    {"converged", "consistent agree"},
    {"vote", "requestvote msgvote"},
    {"append", "appendentries msgapp"},
    {"snapshot", "installsnapshot msgsnap"},
    {"==", "= equal equals same"},
    {">=", "least"},
    {"->", "to =>"},
    {"--", "<-> between"},
};

bool loose_word_is_in(const char *word, const char *text) {
    const size_t length = strlen(word);
    for (const char *at = text; length > 0 && (at = strstr(at, word)) != nullptr; at++)
        if ((at == text || at[-1] == ' ') && (at[length] == 0 || at[length] == ' ')) return true;
    return false;
}

bool loose_word_is_filler(const char *word) {
    return loose_word_is_in(word,
                            "a an the is are be was has have of on in to from for by with and "
                            "as that node nodes server set faults = == |");
}

/* A word that has a meaning of its own is no misspelling: `learner` is none of `leader`. */
static bool has_meaning(const char *word) {
    for (size_t i = 0; i < sizeof translations / sizeof translations[0]; i++)
        if (loose_word_is_in(word, translations[i][1])) return true;
    for (const struct grammar_row *row = grammar_words; row->pattern != nullptr; row++)
        if (loose_word_is_in(word, row->example)) return true;
    for (int form = 0; form < FORM_COUNT; form++)
        if (loose_word_is_in(word, grammar_table[form].pattern)) return true;
    return false;
}

enum likeness loose_word_likeness(const char *word, const char *ours, size_t length) {
    constexpr int STEM_MIN = 4;
    constexpr int LONG_WORD = 6;
    const size_t own = strlen(word), shorter = own < length ? own : length;
    if (own == length && memcmp(word, ours, length) == 0) return LIKENESS_SAME;
    for (size_t i = 0; i < sizeof translations / sizeof translations[0]; i++) {
        const char *const *row = translations[i];
        if (row[0][0] == ours[0] && strncmp(row[0], ours, length) == 0 && row[0][length] == 0 &&
            loose_word_is_in(word, row[1]))
            return LIKENESS_MEANING;
    }
    if (shorter < 3 || word[0] != ours[0]) return LIKENESS_NONE;
    if (shorter >= STEM_MIN && memcmp(word, ours, shorter) == 0) return LIKENESS_SPELLING;
    const uint32_t most = shorter >= LONG_WORD ? 2 : 1;
    const bool is_close = spelling_distance(word, own, ours, length) <= most;
    return is_close && !has_meaning(word) ? LIKENESS_SPELLING : LIKENESS_NONE;
}

/* ---- splitting ---- */

static const char operators[] = "<>=!|-";

static bool is_digit(char c) { return isdigit((unsigned char)c) != 0; }

static size_t word_length(const char *at) {
    size_t length = 0;
    for (;; length++) {
        const char c = at[length];
        if (isalnum((unsigned char)c) || c == '%' || c == '/') continue;
        if (c == '-' && length > 0 && isalnum((unsigned char)at[length + 1])) continue;
        if (c != '.' || length == 0 || !(is_digit(at[0]) || is_digit(at[length + 1])))
            return length;
    }
}

/* Adds the next word to `t`, or nothing for punctuation. Returns the rest of the line. */
static const char *take_word(const char *at, struct text *t) {
    const bool is_quote = *at == '"' || *at == '\'';
    const char *end = is_quote                   ? strchr(at + 1, *at)
                      : *at == '{' || *at == '[' ? strpbrk(at, "}]")
                                                 : nullptr;
    if (end != nullptr) {
        text_add(t, is_quote ? "\"" : "{");
        for (at++; at < end; at++) {
            if (!is_quote && is_digit(*at) && !isalnum((unsigned char)at[-1])) text_add(t, "n");
            text_add(t, "%c", !is_quote && *at == ',' ? ' ' : *at);
        }
        text_add(t, is_quote ? "\"" : "}");
        return end + 1;
    }
    if (*at == '*') text_add(t, "rest");
    const size_t length = word_length(at) > 0 ? word_length(at) : strspn(at, operators);
    for (size_t i = 0; i < length; i++) text_add(t, "%c", tolower((unsigned char)at[i]));
    return at + (length > 0 ? length : 1);
}

/* Writes "node2" as n2, and "5sec" as 5s. Returns false if the word is neither a node nor a time. */
static bool respell(const char *word, struct text *out) {
    static const char *const units[][2] = {{"s", "s sec secs second seconds"},
                                           {"ms", "ms msec millis milliseconds"},
                                           {"%", "% percent"}};
    const int digits = (int)strspn(word, "0123456789.");
    for (size_t i = 0; digits > 0 && i < sizeof units / sizeof units[0]; i++)
        if (loose_word_is_in(word + digits, units[i][1]))
            text_add(out, "%.*s%s", digits, word, units[i][0]);
    const char *number = word + strcspn(word, "0123456789");
    if (!is_digit(number[0]) || number[1] != 0) return out->length > 0;
    if (strncmp(word, "node", 4) == 0 || strncmp(word, "server", 6) == 0)
        text_add(out, "n%s", number);
    /* The lab counts its peers from 0. */
    if (strncmp(word, "peer", 4) == 0) text_add(out, "n%d", number[0] - '0' + 1);
    return out->length > 0;
}

/* Joins the last words if they are one node, time or command. */
static void respell_last(struct loose_words *w) {
    char joined[2 * LOOSE_WORD_SIZE], result[LOOSE_WORD_SIZE];
    struct text both = text_begin(joined, sizeof joined), t = text_begin(result, sizeof result);
    const char *last = w->items[w->count - 1], *before = w->count > 1 ? w->items[w->count - 2] : "";
    const char *key = w->count > 2 ? w->items[w->count - 3] : "";
    text_add(&both, "%s%s", before, last);
    const bool is_part = is_digit(*before)
                             ? !is_digit(*last)
                             : loose_word_is_in(before, "node server peer") && is_digit(*last);
    if (strlen(key) == 1 && loose_word_is_in(before, "= ==") && is_digit(*last)) {
        text_add(&t, "\"%s=%s\"", key, last);
        w->count -= 2;
    } else if (is_part && respell(joined, &t)) {
        w->count--;
    } else if (!respell(last, &t)) {
        return;
    }
    memcpy(w->items[w->count - 1], result, t.length + 1);
}

bool loose_words_read(const char *line, struct loose_words *out) {
    out->count = 0;
    while (*line != 0 && *line != '#') {
        /* A word in another script, or a sign that is no ASCII, must not be dropped like punctuation. */
        const bool is_foreign = (unsigned char)*line >= 0xc0 && !text_is_typographic(line);
        if (out->count == LOOSE_WORDS_MAX || is_foreign) return false;
        struct text t = text_begin(out->items[out->count], LOOSE_WORD_SIZE);
        line = take_word(line, &t);
        if (strncmp(line, "..\"", 3) == 0) { /* A range of commands is one word. */
            text_add(&t, "..");
            line = take_word(line + 2, &t);
        }
        if (t.is_cut) return false;
        if (t.length == 0) continue;
        out->count++;
        respell_last(out);
    }
    return true;
}
