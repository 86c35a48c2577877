/* evidence_cases.c - runs each script, and compares its violation with the expected output. */
#include "evidence_cases.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "base/common/text.h"
#include "scripted.h"

static uint64_t marks['z' + 1];

void mark(char letter) { marks[(int)letter] = cluster->steps; }

static void add_expected(struct text *t, const char *output) {
    for (const char *at = output; *at != 0; at++)
        if (*at == '$') text_add(t, "%llu", (unsigned long long)marks[(int)*++at]);
        else text_add(t, "%c", *at);
}

/* The report draws each item at its node, so the text must be about that node. */
static void add_actual(struct text *t, const struct violation *v) {
    text_add(t, "%s\n%s\n", outcome(), v->text);
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++) {
        char name[8];
        snprintf(name, sizeof name, "n%u", e->node);
        cr_expect(e->step == 0 || strstr(e->text, name) != nullptr, "%s", e->text);
        evidence_add_line(t, e);
        text_add(t, "\n");
    }
}

void evidence_cases_run(const struct evidence_case *cases, size_t count) {
    for (size_t i = 0; i < count; i++) {
        char expected[4096], actual[4096];
        struct text e = text_begin(expected, sizeof expected),
                    a = text_begin(actual, sizeof actual);
        memset(marks, 0, sizeof marks);
        has_forgetful_start = has_panicking_probe = false;
        cases[i].script();
        mark('z');
        const struct violation *v = checks_violation(scripted_checks());
        cr_assert_not_null(v, "case %zu", i);
        add_expected(&e, cases[i].output);
        add_actual(&a, v);
        cr_expect_str_eq(actual, expected, "case %zu:\n%sinstead of\n%s", i, actual, expected);
    }
}
