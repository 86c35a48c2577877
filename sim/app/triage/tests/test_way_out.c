/* test_way_out.c - a finding prints the option --ignore if and only if that option accepts it. */
#include "app/output/finding_advice.h"

#include <criterion/criterion.h>
#include <string.h>

#include "base/common/ignored.h"

Test(way_out, every_unconfirmed_message_names_the_option_that_accepts_it) {
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
        struct violation v = {.is_found = true, .message = m};
        struct ignored ignored = {0};
        char line[512];
        struct text t = text_begin(line, sizeof line);
        advice_add_way_out(&t, &v);
        const char *option = strstr(line, "--ignore ");
        cr_assert_eq(option != NULL, ignored_allows(m), "%s", message_table[m].id);
        if (option == NULL) continue;
        cr_expect_null(ignored_parse(&ignored, option + strlen("--ignore ")), "%s", line);
        cr_expect(ignored_has(&ignored, &v), "%s", line);

        v.confirmation = CONFIRMED;
        t = text_begin(line, sizeof line);
        advice_add_way_out(&t, &v);
        cr_expect_eq(t.length, 0, "%s", line);
    }
}
