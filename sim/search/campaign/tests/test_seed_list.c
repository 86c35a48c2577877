/* test_seed_list.c - lists of seeds are compared with plain arrays. */
#include "search/campaign/seed_list.h"

#include <criterion/criterion.h>

static const char *text_of(const struct seed_list *list) {
    static char text[8192];
    struct text t = text_begin(text, sizeof text);
    seed_list_print(list, &t);
    return text;
}

static void expect_seeds(const struct seed_list *list, const uint64_t *seeds, uint64_t count) {
    cr_assert_eq(seed_list_count(list), count, "%s", text_of(list));
    for (uint64_t i = 0; i < count; i++) cr_assert_eq(seed_list_at(list, i), seeds[i]);
}

/* Goal: any sequence survives being added, sliced, printed and parsed, also with repeated seeds. */
Test(seed_list, keeps_any_sequence) {
    constexpr int COUNT = 40;
    for (uint64_t state = 1; state <= 200; state++) {
        uint64_t seeds[COUNT], bits = state * 0x9e3779b97f4a7c15;
        struct seed_list list = {0}, parsed;
        for (int i = 0; i < COUNT; i++, bits = bits * 6364136223846793005 + 1) {
            static const int64_t moves[] = {1, 1, 1, 2, 2, 2, 0, -5};
            seeds[i] = i == 0 ? 1000 : seeds[i - 1] + (uint64_t)moves[bits >> 61];
            seed_list_add(&list, seeds[i]);
        }
        expect_seeds(&list, seeds, COUNT);
        uint64_t begin = state % COUNT, end = begin + 1 + state / 3 % (COUNT - begin);
        const struct seed_list slice = seed_list_slice(&list, begin, end);
        cr_assert(seed_list_parse(text_of(&slice), &parsed));
        expect_seeds(&parsed, seeds + begin, end - begin);
    }
}

Test(seed_list, has_a_short_text) {
    struct seed_list list;
    cr_assert(seed_list_parse("1,2,3,10,12,14,20,30", &list));
    cr_expect_str_eq(text_of(&list), "1..3,10..14/2,20,30");
}

Test(seed_list, rejects_malformed_text) {
    static const char *const texts[] = {"",
                                        "1,",
                                        ",1",
                                        "3..1",
                                        "1..",
                                        "1..5/0",
                                        "1/2",
                                        "1 2",
                                        "1..5/",
                                        "-1",
                                        "9223372036854775808",
                                        "0..9223372036854775807,0..9223372036854775807"};
    struct seed_list list;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        cr_expect(!seed_list_parse(texts[i], &list), "%s", texts[i]);
}

Test(seed_list, drops_its_oldest_seeds_when_it_is_full) {
    struct seed_list list = {0};
    for (uint64_t range = 0; range <= SEED_LIST_RANGES_MAX; range++) {
        cr_expect(!list.has_overflowed);
        for (uint64_t i = 0; i < 3; i++) seed_list_add(&list, 10 * range + i);
    }
    cr_expect(list.has_overflowed);
    cr_expect_eq(seed_list_at(&list, 0), 10);
    cr_expect_eq(seed_list_count(&list), 3 * SEED_LIST_RANGES_MAX);
}
