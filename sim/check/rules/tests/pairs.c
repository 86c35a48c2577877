/* pairs.c - expands the brackets of a row, and compares the verdicts. */
#include "pairs.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "base/common/text.h"
#include "history.h"

constexpr int HISTORY_SIZE = 2000;
constexpr int VERDICT_SIZE = 200;

struct variation {
    char history[HISTORY_SIZE], verdict[VERDICT_SIZE];
};

/* The choices after the first of each bracket are numbered from 1, and 0 selects the base history. Returns
 * false if the row has no such number. */
static bool vary(const struct pairs *row, uint32_t number, struct variation *out) {
    struct text history = text_begin(out->history, sizeof out->history);
    const char *verdict = number == 0 ? row->base_verdict : row->other_verdict;
    size_t verdict_size = strlen(verdict);
    uint32_t passed = 0;
    for (const char *at = row->history; *at != 0; at++) {
        const char *chosen = at;
        size_t size = 1;
        if (*at == '[') {
            chosen = at + 1;
            for (at += strcspn(at, "|]"); *at == '|'; at += 1 + strcspn(at + 1, "|]"))
                if (++passed == number) chosen = at + 1;
            cr_assert_eq(*at, ']', "a bracket is open: %s", row->claim);
            size = strcspn(chosen, "=|]");
            if (chosen[size] == '=') {
                verdict = chosen + size + strlen("=> ");
                verdict_size = strcspn(verdict, "|]");
                size--; /* The blank before the arrow is no part of the history. */
            }
        }
        text_add(&history, "%.*s", (int)size, chosen);
    }
    cr_assert(passed > 0 && !history.is_cut, "it is no pair, or too long: %s", row->claim);
    snprintf(out->verdict, sizeof out->verdict, "%.*s", (int)verdict_size, verdict);
    return number <= passed;
}

static bool is_expected(const char *found, const char *expected) {
    const char *wanted = strstr(expected, " + "), *unwanted = strstr(expected, " - ");
    const char *detail = wanted != nullptr ? wanted : unwanted;
    const size_t size = detail != nullptr ? (size_t)(detail - expected) : strlen(expected);
    if (strncmp(found, expected, size) != 0 || strchr("/@:, ", found[size]) == nullptr)
        return false;
    return detail == nullptr ||
           (strstr(found, detail + strlen(" + ")) != nullptr) == (wanted != nullptr);
}

void pairs_check(const struct pairs *rows, size_t count) {
    for (const struct pairs *row = rows; row < rows + count; row++) {
        struct variation v;
        for (uint32_t number = 0; vary(row, number, &v); number++) {
            const char *found = history_play(v.history);
            cr_expect(is_expected(found, v.verdict),
                      "%s\n  history %u: %s\n  expected: %s\n  found: %s", row->claim, number,
                      v.history, v.verdict, found);
        }
    }
}
