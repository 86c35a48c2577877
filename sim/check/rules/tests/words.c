/* words.c - splits a history at blanks and punctuation. */
#include "words.h"

#include <criterion/criterion.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/setting.h"

static const char *next_word(const struct words *w) { return w->at + strspn(w->at, " "); }

static bool ends_word(char c) { return strchr(" ,:/", c) != nullptr; }

bool words_take(struct words *w, const char *text) {
    const char *word = next_word(w);
    const size_t size = strlen(text);
    if (strncmp(word, text, size) != 0 || !(ends_word(*text) || ends_word(word[size])))
        return false;
    w->at = word + size;
    return true;
}

bool words_take_number(struct words *w, const char *prefix, uint64_t *number) {
    const char *word = next_word(w);
    const size_t size = strlen(prefix);
    if (strncmp(word, prefix, size) != 0 || !isdigit(word[size])) return false;
    char *end;
    *number = strtoull(word + size, &end, 10);
    w->at = end;
    return true;
}

bool words_take_nodes(struct words *w, node_set *nodes) {
    uint64_t digits;
    if (!words_take_number(w, "n", &digits)) return false;
    for (*nodes = 0; digits != 0; digits /= 10) *nodes |= node_bit((node_id)(digits % 10));
    return true;
}

bool words_take_members(struct words *w, struct host_members *members) {
    if (!words_take(w, "voters")) return false;
    *members = (struct host_members){.voters = words_nodes(w)};
    if (words_take(w, "outgoing")) members->outgoing = words_nodes(w);
    if (words_take(w, "learners")) members->learners = words_nodes(w);
    return true;
}

bool words_are_over(const struct words *w) { return *next_word(w) == 0; }

uint64_t words_number(struct words *w, const char *prefix) {
    uint64_t number;
    if (!words_take_number(w, prefix, &number)) words_reject(w);
    return number;
}

node_set words_nodes(struct words *w) {
    node_set nodes;
    if (!words_take_nodes(w, &nodes)) words_reject(w);
    return nodes;
}

node_id words_node(struct words *w) { return (node_id)words_number(w, "n"); }

uint64_t words_time_us(struct words *w) {
    uint64_t time_us;
    const char *end = setting_parse_time(next_word(w), UINT32_MAX, &time_us);
    if (end == nullptr) words_reject(w);
    w->at = end;
    return time_us;
}

uint64_t words_entry(struct words *w, uint64_t *term) {
    const uint64_t index = words_number(w, "");
    *term = words_number(w, "/");
    return index;
}

const char *words_any(struct words *w) {
    static char word[100];
    const char *start = next_word(w);
    w->at = start + strcspn(start, " ,");
    snprintf(word, sizeof word, "%.*s", (int)(w->at - start), start);
    return word;
}

void words_reject(const struct words *w) {
    cr_assert_fail("a history cannot continue with '%s'", w->at);
    abort();
}
