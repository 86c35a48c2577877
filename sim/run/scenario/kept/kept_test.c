/* kept_test.c - writes and reads the line `kept`. */
#include "kept_test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/ignored.h"
#include "node/catalog/build_id.h"
#include "run/scenario/scenario_print.h"

/* ---- writing ---- */

/* The line follows the title and the reference. A text of a scenario has no quotes in it. */
static void insert_kept(struct scenario *s, const char *signature, uint32_t seeds) {
    struct statement line = {.form = FORM_KEPT, .seeds = seeds > 1 ? seeds : 0};
    line.name = scenario_add_text(s, signature, strlen(signature));
    line.value = scenario_add_text(s, build_version, strlen(build_version));
    if (s->has_failed) return;
    for (char *c = s->text + line.name; (c = strchr(c, '"')) != nullptr;) *c = '\'';
    size_t position = 0;
    for (size_t i = 0; i < s->statement_count; i++)
        if (s->statements[i].form == FORM_TITLE || s->statements[i].form == FORM_REFERENCE)
            position = i + 1;
    scenario_insert(s, position, &line);
}

void kept_test_make(struct scenario *s, const char *signature, uint32_t seeds) {
    scenario_remove(s, FORM_KEPT);
    insert_kept(s, signature, seeds);
    if (scenario_is_regression_test(s)) return;
    scenario_remove(s, FORM_VIOLATION);
    scenario_remove(s, FORM_DEATH);
    scenario_add(s, &(struct statement){.form = FORM_NO_VIOLATION, .clause = CLAUSE_EXPECT});
}

/* The copy shares only its items, which do not change. */
char *kept_test_text(const struct scenario *s, const char *signature) {
    struct scenario copy = *s;
    copy.statements = nullptr;
    copy.text = nullptr;
    copy.statement_count = copy.statement_capacity = copy.text_size = copy.text_capacity = 0;
    scenario_add_text(&copy, s->text, s->text_size - 1);
    for (size_t i = 0; i < s->statement_count; i++) scenario_add(&copy, &s->statements[i]);
    kept_test_make(&copy, signature, 1);
    char *text = copy.has_failed ? nullptr : scenario_to_text(&copy);
    free(copy.statements);
    free(copy.text);
    return text;
}

/* ---- reading ---- */

const char *kept_test_signature(const struct scenario *s) {
    const struct statement *kept = scenario_find(s, FORM_KEPT);
    return kept != nullptr ? scenario_text(s, kept->name) : nullptr;
}

bool kept_test_covers(const char *beginning, const char *signature) {
    const size_t length = strlen(beginning);
    return strncmp(signature, beginning, length) == 0 &&
           strchr("/" VARIANT_SEPARATOR, signature[length]) != nullptr;
}

bool kept_test_check(const struct scenario *s, enum check_id *out) {
    char name[IGNORED_SIGNATURE_SIZE];
    const char *signature = kept_test_signature(s);
    if (signature == nullptr) return false;
    snprintf(name, sizeof name, "%.*s", (int)strcspn(signature, "/"), signature);
    return check_find(name, out);
}

bool scenario_find_subject(const struct scenario *s, enum check_id *out) {
    const struct statement *end = scenario_find(s, FORM_VIOLATION);
    if (end == nullptr) return kept_test_check(s, out);
    *out = (enum check_id)(end->word - 1);
    return true;
}
