/* test_excerpt.c - the excerpts of two texts that differ also differ. */
#include <criterion/criterion.h>
#include <string.h>

#include "node/machine/excerpt.h"

static struct excerpt_pair difference_of(const char *actual, const char *expected) {
    return excerpt_difference(actual, strlen(actual), expected, strlen(expected));
}

Test(excerpt, short_texts_are_shown_whole) {
    struct excerpt_pair pair =
        difference_of("a=1 b=2 c=3 d=4 e=5 f=6 g=7 h=8\n", "a=1 b=2 c=3 d=4 e=5 f=6 g=7 h=9");
    cr_expect_str_eq(pair.actual.text, "a=1 b=2 c=3 d=4 e=5 f=6 g=7 h=8\\x0a");
    cr_expect_str_eq(pair.expected.text, "a=1 b=2 c=3 d=4 e=5 f=6 g=7 h=9");
}

Test(excerpt, context_starts_with_a_word_or_a_character) {
    struct excerpt_pair pair = difference_of("table=accounts shard=seven replica=west rows=10",
                                             "table=accounts shard=seven replica=west rows=12");
    cr_expect_str_eq(pair.actual.text, "...replica=west rows=10");
    cr_expect_str_eq(pair.expected.text, "...replica=west rows=12");
    pair = difference_of("€€€€€€€€€€€€€€€1", "€€€€€€€€€€€€€€€2");
    cr_expect_str_eq(pair.actual.text, "...€€€€€€1");
}

Test(excerpt, is_valid_utf8) {
    struct excerpt_pair pair = difference_of("\x80€\xff\xe2\x82", "é\xa9");
    cr_expect_str_eq(pair.actual.text, "\\x80€\\xff\\xe2\\x82");
    cr_expect_str_eq(pair.expected.text, "é\\xa9");
    const char *euros = "€€€€€€€€€€€€€€€";
    cr_expect_str_eq(excerpt_of(euros, strlen(euros)).text, "€€€€€€€€€€€€€€...");
    cr_expect_str_eq(excerpt_of(euros, 4).text, "€\\xe2");
}

/* Method: every length and position, with printable and with escaped bytes, for a changed byte and
 * for a text that ends early. */
Test(excerpt, shows_a_difference_at_any_position) {
    constexpr int SIZE = 100;
    char actual[SIZE], expected[SIZE];
    for (int filler = 0; filler <= 2 * 'x'; filler += 'x')
        for (size_t size = 1; size <= SIZE; size++)
            for (size_t at = 0; at < size; at++) {
                memset(actual, filler, sizeof actual);
                memset(expected, filler, sizeof expected);
                expected[at] = '!';
                for (int ends = 0; ends < 2; ends++) {
                    struct excerpt_pair pair =
                        excerpt_difference(actual, ends ? at : size, expected, size);
                    const char *shown = pair.expected.text;
                    if (strchr(shown, '!') == nullptr || strlen(shown) + 1 >= EXCERPT_SIZE)
                        cr_assert_fail("byte %zu of %zu: %s", at, size, shown);
                }
            }
}
