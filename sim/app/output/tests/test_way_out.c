/* test_way_out.c - a finding prints the option --ignore only for a warning that a design makes safe. */
#include "app/output/finding_advice.h"

#include <criterion/criterion.h>
#include <string.h>

#include "base/common/ignored.h"

Test(way_out, only_a_harmless_warning_with_a_safe_design_names_its_option) {
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
        struct violation v = {.is_found = true, .message = m};
        struct ignored ignored = {0};
        char line[512];
        struct text t = text_begin(line, sizeof line);
        advice_add_way_out(&t, &v);
        const char *option = strstr(line, "--ignore ");
        if (message_is_suspect(m) && strstr(line, "if your design ") == line) option = nullptr;
        const bool has_design = m == MESSAGE_STALE_LEASE || m == MESSAGE_VOTE_WITHIN_LEASE ||
                                m == MESSAGE_PREVOTE_WITHIN_LEASE ||
                                m == MESSAGE_VOTE_FOR_STALE_LOG;
        cr_assert_eq(option != nullptr, has_design, "%s", message_table[m].id);
        if (option == nullptr) continue;
        cr_expect_null(ignored_parse(&ignored, option + strlen("--ignore ")), "%s", line);
        cr_expect(ignored_has(&ignored, &v), "%s", line);
    }
}

Test(way_out, every_suspect_names_an_option_that_accepts_it) {
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
        const struct violation v = {.is_found = true, .message = m};
        struct ignored ignored = {0};
        char line[512];
        struct text t = text_begin(line, sizeof line);
        if (!message_is_suspect(m)) continue;
        advice_add_way_out(&t, &v);
        const char *option = strstr(line, "--ignore ");
        cr_assert_not_null(option, "%s", message_table[m].id);
        cr_expect_null(ignored_parse(&ignored, option + strlen("--ignore ")), "%s", line);
        cr_expect(ignored_has(&ignored, &v), "%s", line);
    }
}
