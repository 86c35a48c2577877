/* test_least_amounts.c - only amounts are lowered, and never to 0. */
#include "search/shrink/record/least_amounts.h"

#include <criterion/criterion.h>

#include "node/catalog/declared_options.h"
#include "node/catalog/node_facts.h"

Test(least_amounts, each_option_gets_its_least_value_other_than_0) {
    static const struct {
        struct host_option option;
        uint32_t before, after;
    } rows[] = {{{"batch", 3, {64, 4, 16}}, 64, 4},   {{"batch", 3, {64, 4, 16}}, 16, 4},
                {{"batch", 3, {64, 4, 16}}, 4, 4},    {{"batch", 2, {1, 64}}, 64, 1},
                {{"interval", 3, {50, 0, 5}}, 50, 5}, {{"interval", 3, {50, 0, 5}}, 0, 0},
                {{"switch", 2, {1, 0}}, 1, 1},        {{"switch", 2, {0, 1}}, 0, 0}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct host_option *option = &rows[i].option;
        const struct node_facts facts = {.option_count = 1, .options = option};
        const struct node_impl impl = {.facts = &facts};
        struct option_values values = {0};
        if (rows[i].before != option->values[0])
            cr_assert_null(option_values_set(&values, option->name, rows[i].before));
        cr_expect_eq(least_amounts_choose(&impl, &values), rows[i].after != rows[i].before,
                     "row %zu", i);
        cr_expect_eq(declared_option_value(option, &values), rows[i].after, "row %zu", i);
    }
}
