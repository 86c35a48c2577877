/* test_scenario_migration.c - only a scenario that is recognisably of an earlier release is migrated. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "base/common/violation.h"
#include "run/scenario/scenario_parse.h"

static struct scenario parse(const char *head, const char *end) {
    static struct scenario_errors errors;
    char text[1000];
    struct scenario s;
    snprintf(text, sizeof text, "%s\nrun 1s\nexpect %s\n", head, end);
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s", errors.items[0].text);
    return s;
}

#define FEW_COPIES                                                                                 \
    "title \"leader n2 of term 3 committed entry 4, but it is durable on only 1 of 3\"\n"
#define OWN_VOTE "title \"n2 sent a vote for n2 in term 3, but could forget it\"\n"
#define KEPT(version) "kept \"commit-quorum\" by " version

Test(scenario_migration, a_kept_test_is_known_by_its_version_comment_or_title) {
    static const struct {
        const char *head;
        enum scenario_ending ending;
        enum symptom_kind symptom;
    } rows[] = {
        {"title \"A leader is elected\"", ENDING_AT_ONCE, SYMPTOM_NONE},
        {"# Faults needed: none.", ENDING_NEEDS_EFFECTS, SYMPTOM_NONE},
        {"# Not fully shrunk, so some of its faults may be unnecessary", ENDING_NEEDS_EFFECTS,
         SYMPTOM_NONE},
        {FEW_COPIES, ENDING_NEEDS_EFFECTS, SYMPTOM_EARLY_COMMIT},
        {FEW_COPIES "# Faults in this scenario: none.", ENDING_AT_ONCE, SYMPTOM_NONE},
        {FEW_COPIES KEPT("0.7.0"), ENDING_CONCLUDES, SYMPTOM_EXPOSED_COMMIT},
        {FEW_COPIES KEPT("0.8.0"), ENDING_AT_ONCE, SYMPTOM_FEW_COPIES},
        {FEW_COPIES KEPT("0.12.0"), ENDING_AT_ONCE, SYMPTOM_NONE},
        {"title \"leader n2 of term 3 committed entry 4, but it is durable on only 1 of 2 voters\"",
         ENDING_NEEDS_EFFECTS, SYMPTOM_FEW_COPIES},
        {"title \"leader n2 of term 3 announced the commit of entry 4\"\n" KEPT("0.11.0"),
         ENDING_AT_ONCE, SYMPTOM_FEW_COPIES},
        {"title \"n2 acknowledged a write, but only 1 of 2\"\n" KEPT("0.11.0"), ENDING_AT_ONCE,
         SYMPTOM_FEW_COPIES},
        {"title \"n1 panicked: open is not simulated; all nodes would share the real "
         "files\"\n" KEPT("0.12.0"),
         ENDING_AT_ONCE, SYMPTOM_DENIED_CALL},
        {"title \"n1 panicked: socket is not simulated; give the library a transport\"\n" KEPT(
             "0.12.0"),
         ENDING_AT_ONCE, SYMPTOM_DENIED_CALL},
        {FEW_COPIES KEPT("1.0.0"), ENDING_AT_ONCE, SYMPTOM_NONE},
        {OWN_VOTE KEPT("0.9.0"), ENDING_AT_ONCE, SYMPTOM_EARLY_REQUEST},
        {OWN_VOTE KEPT("0.10.0"), ENDING_AT_ONCE, SYMPTOM_NONE},
        {"title \"n2 sent a vote for n1 in term 3, but could forget it\"", ENDING_AT_ONCE,
         SYMPTOM_NONE},
        {"title \"n99 sent a vote for n99 in term 3, but could forget it\"", ENDING_AT_ONCE,
         SYMPTOM_NONE},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct scenario s = parse(rows[i].head, "no violation");
        cr_expect_eq(s.ending, rows[i].ending, "%s", rows[i].head);
        cr_expect_eq(s.symptom.kind, rows[i].symptom, "%s", rows[i].head);
        if (s.symptom.kind != SYMPTOM_NONE && s.symptom.kind != SYMPTOM_DENIED_CALL)
            cr_expect_eq(s.symptom.node, 2);
        scenario_free(&s);
    }
}

Test(scenario_migration, the_scenario_of_a_finding_is_no_kept_test) {
    struct scenario s = parse(FEW_COPIES "# Faults needed: none.", "violation commit-quorum");
    cr_expect_eq(s.ending, ENDING_AT_ONCE);
    cr_expect_eq(s.symptom.kind, SYMPTOM_NONE);
    scenario_free(&s);
}

#define TWO_LEADERS                                                                                \
    "title \"n1 was stopped by raftsim (server: two leaders in one term): n1, n2\"\n"

Test(scenario_migration, the_verdict_of_a_driver_is_expected_by_its_check) {
    static const struct {
        const char *head;
        enum check_id check;
    } rows[] = {{TWO_LEADERS, CHECK_ELECTION_SAFETY},
                {TWO_LEADERS "check panic", CHECK_PANIC},
                {"title \"n1 panicked: server: cannot start\"", CHECK_PANIC}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct scenario s = parse(rows[i].head, "violation panic");
        cr_expect_eq(scenario_find(&s, FORM_VIOLATION)->word, rows[i].check + 1, "%s",
                     rows[i].head);
        scenario_free(&s);
    }
}
