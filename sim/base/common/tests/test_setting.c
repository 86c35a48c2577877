/* test_setting.c - the syntax of settings: what is accepted, what is rejected, and that printed
 * values read back exactly. */
#include "base/common/setting.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

static char problem[200];

static uint32_t count_assigned(const struct settings *s) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < CONFIG_FIELD_COUNT; i++)
        count += config_get(&s->assigned, &config_fields[i]);
    return count;
}

static bool apply(const char *name, const char *value, struct settings *out) {
    struct text t = text_begin(problem, sizeof problem);
    bool is_valid = setting_apply(config_find(name), 0, value, out, &t);
    cr_assert(!t.is_cut);
    return is_valid;
}

Test(setting, values_have_their_meaning_and_one_printed_form) {
    static const struct {
        const char *name, *given, *printed;
        uint32_t value;
    } cases[] = {
        {"heartbeat", "20ms", "20ms", 20000},
        {"heartbeat", "20000", "20ms", 20000},
        {"heartbeat", "1.5s", "1500ms", 1500000},
        {"heartbeat", "0.101ms", "101us", 101},
        {"slack", "4294.967295s", "4294967295us", UINT32_MAX},
        {"lease", "0", "0us", 0},
        {"snapshot", "200KB", "200KB", 200000},
        {"snapshot", "1000KB", "1MB", 1000000},
        {"chunk", "1.5KiB", "1536", 1536},
        {"chunk", "64B", "64", 64},
        {"drift", "25", "2.5%", 25},
        {"drift", "10%", "10%", 100},
        {"pre-vote", "on", "on", 255},
        {"pre-vote", "0", "off", 0},
        {"pre-vote", "1", "n8", 1},
        {"pre-vote", "n8,n3,n1", "n1,n3,n8", 11},
        {"links", "1", "tcp", LINKS_TCP},
        {"disk", "sectors", "sectors", DISK_SECTORS},
        {"wipe-same-id", "1", "on", 1},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct config_field *field = config_find(cases[i].name);
        struct settings s = setting_defaults();
        cr_assert(apply(cases[i].name, cases[i].given, &s), "%s", problem);
        cr_expect_eq(config_get(&s.config, field), cases[i].value, "%s", cases[i].given);
        cr_expect(count_assigned(&s) == 1 && config_get(&s.assigned, field));
        cr_expect_str_eq(setting_show(field, cases[i].value), cases[i].printed);
    }
}

/* The error must name the setting and its valid values, and the settings must stay as they were. */
static void expect_rejected(const char *name, const char *value) {
    struct settings before = setting_defaults(), s = before;
    char valid[64];
    struct text t = text_begin(valid, sizeof valid);
    setting_print_valid(config_find(name), &t);
    cr_expect(!apply(name, value, &s), "%s=%s", name, value);
    cr_expect(strstr(problem, name) != nullptr && strstr(problem, valid) != nullptr, "%s", problem);
    cr_expect(count_assigned(&s) == 0 && memcmp(&s.config, &before.config, sizeof s.config) == 0);
}

Test(setting, malformed_values_are_rejected_by_every_setting) {
    static const char *const values[] = {"",
                                         "-1",
                                         "+1",
                                         " 1",
                                         "1 ",
                                         "1.",
                                         ".5",
                                         "1.5",
                                         "1e3",
                                         "0x1",
                                         "yes",
                                         "ms",
                                         "1..",
                                         "..1",
                                         "4294967296",
                                         "18446744073709551617",
                                         "18446744073710s",
                                         "1.0000000001s",
                                         "2ms..1ms"};
    for (const struct config_field *field = config_fields; field->name != nullptr; field++)
        for (size_t i = 0; i < sizeof values / sizeof values[0]; i++)
            expect_rejected(field->name, values[i]);
}

Test(setting, wrong_units_and_values_out_of_range_are_rejected) {
    static const char *const cases[][2] = {
        {"heartbeat", "20KB"},       {"heartbeat", "99us"},
        {"heartbeat", "60.000001s"}, {"heartbeat", "100.5us"},
        {"heartbeat", "1ms..2ms"},   {"snapshot", "20ms"},
        {"snapshot", "8001KB"},      {"snapshot", "0KB"},
        {"drift", "0.05%"},          {"drift", "11%"},
        {"window", "1KB"},           {"pre-vote", "n0"},
        {"pre-vote", "n9"},          {"pre-vote", "n1,"},
        {"pre-vote", "256"},         {"links", "2"},
        {"links", "manual"},         {"latency", "5ms"},
        {"latency", "1ms..61s"},     {"election-timeout", "60s..60s"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        expect_rejected(cases[i][0], cases[i][1]);
}

/* Method: every small value of each field, then steps of a tenth, each also as a plain number. */
Test(setting, printed_values_and_plain_numbers_read_back) {
    for (const struct config_field *f = config_fields; f < config_fields + CONFIG_FIELD_COUNT; f++)
        for (uint64_t value = f->min; value <= f->max;
             value += value < 300 ? 1 : value / 1000 * 100 + 50) {
            char plain[16];
            snprintf(plain, sizeof plain, "%u", (unsigned)value);
            struct settings a = {0}, b = {0};
            bool is_read =
                apply(f->name, setting_show(f, (uint32_t)value), &a) && apply(f->name, plain, &b);
            if (!is_read || config_get(&a.config, f) != value || config_get(&b.config, f) != value)
                cr_assert_fail("%s=%s: %s", f->name, plain, problem);
        }
}

Test(setting, a_range_sets_both_ends) {
    struct settings s = {0};
    cr_assert(apply("latency", "1..2ms", &s) && apply("sync-time", "3ms..3ms", &s));
    cr_assert(apply("election-timeout", "1s..1s", &s));
    cr_expect(s.config.latency_us_min == 1 && s.config.latency_us_max == 2000);
    cr_expect(s.config.sync_us_min == 3000 && s.config.sync_us_max == 3000);
    cr_expect(s.config.election_us_min == 1000000 && s.config.election_us_max == 1000001);
    cr_expect_eq(count_assigned(&s), 6);
}
