/* kept_test.c - writes and reads the lines `kept`. */
#include "kept_test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/ignored.h"
#include "node/catalog/build_id.h"
#include "run/scenario/scenario_print.h"

/* ---- writing ---- */

/* A text of a scenario has no quotes in it. */
static text_id add_quoted_text(struct scenario *s, const char *text) {
    const text_id id = scenario_add_text(s, text, strlen(text));
    if (s->has_failed) return id;
    for (char *c = s->text + id; (c = strchr(c, '"')) != nullptr;) *c = '\'';
    return id;
}

/* These lines follow the title and the reference, in the order of their forms. */
static void insert_kept_line(struct scenario *s, struct statement line) {
    size_t position = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        const enum form form = s->statements[i].form;
        if (form == FORM_TITLE || form == FORM_REFERENCE ||
            (form >= FORM_KEPT && form <= line.form))
            position = i + 1;
    }
    if (!s->has_failed) scenario_insert(s, position, &line);
}

static void insert_kept(struct scenario *s, const char *signature, uint32_t seeds) {
    struct statement line = {.form = FORM_KEPT, .seeds = seeds > 1 ? seeds : 0};
    line.name = add_quoted_text(s, signature);
    line.value = scenario_add_text(s, build_version, strlen(build_version));
    insert_kept_line(s, line);
}

static void set_origin(struct scenario *s, const struct kept_origin *origin) {
    struct statement line = {.form = FORM_KEPT_FROM, .seeds = origin->seeds};
    scenario_remove(s, FORM_KEPT_FROM);
    if (origin->seeds == 0) return;
    line.value = scenario_add_text(s, origin->kind, strlen(origin->kind));
    if (origin->options[0] != 0) line.name = add_quoted_text(s, origin->options);
    insert_kept_line(s, line);
}

void kept_test_set_warnings(struct scenario *s, const struct passed_warnings *warnings) {
    scenario_remove(s, FORM_KEPT_AFTER);
    for (uint32_t i = 0; i < warnings->count; i++)
        insert_kept_line(
            s, (struct statement){.form = FORM_KEPT_AFTER,
                                  .name = add_quoted_text(s, warnings->items[i].signature)});
}

void kept_test_forget(struct scenario *s) {
    for (enum form form = FORM_KEPT; form <= FORM_KEPT_FROM; form++) scenario_remove(s, form);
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
char *kept_test_text(const struct scenario *s, const char *signature,
                     const struct passed_warnings *warnings, const struct kept_origin *origin) {
    struct scenario copy = *s;
    copy.statements = nullptr;
    copy.text = nullptr;
    copy.statement_count = copy.statement_capacity = copy.text_size = copy.text_capacity = 0;
    scenario_add_text(&copy, s->text, s->text_size - 1);
    for (size_t i = 0; i < s->statement_count; i++) scenario_add(&copy, &s->statements[i]);
    kept_test_make(&copy, signature, 1);
    kept_test_set_warnings(&copy, warnings);
    set_origin(&copy, origin);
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

static bool begins_signature(const char *beginning, size_t length, const char *signature) {
    return strncmp(signature, beginning, length) == 0 &&
           strchr("/" VARIANT_SEPARATOR, signature[length]) != nullptr;
}

bool kept_test_covers(const char *beginning, const char *signature) {
    return begins_signature(beginning, strlen(beginning), signature);
}

static bool find_check_of(const char *signature, enum check_id *out) {
    char name[IGNORED_SIGNATURE_SIZE];
    snprintf(name, sizeof name, "%.*s", (int)strcspn(signature, "/"), signature);
    return check_find(name, out);
}

bool kept_test_check(const struct scenario *s, enum check_id *out) {
    const char *signature = kept_test_signature(s);
    return signature != nullptr && find_check_of(signature, out);
}

struct kept_origin kept_test_origin(const struct scenario *s) {
    const struct statement *line = scenario_find(s, FORM_KEPT_FROM);
    struct kept_origin origin = {0};
    if (line == nullptr) return origin;
    origin.seeds = line->seeds;
    snprintf(origin.kind, sizeof origin.kind, "%s", scenario_text(s, line->value));
    snprintf(origin.options, sizeof origin.options, "%s", scenario_text(s, line->name));
    return origin;
}

/* One bug can have several variants. */
bool kept_test_is_for(const struct scenario *s, const char *signature) {
    for (const struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++) {
        if (line->form != FORM_KEPT && line->form != FORM_KEPT_AFTER) continue;
        const char *kept = scenario_text(s, line->name);
        if (begins_signature(kept, signature_base_length(kept), signature)) return true;
    }
    return false;
}

check_set kept_test_warning_checks(const struct scenario *s) {
    check_set checks = 0;
    enum check_id check;
    for (const struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++)
        if (line->form == FORM_KEPT_AFTER && find_check_of(scenario_text(s, line->name), &check))
            checks |= check_bit(check);
    return checks;
}

bool scenario_find_subject(const struct scenario *s, enum check_id *out) {
    const struct statement *end = scenario_find(s, FORM_VIOLATION);
    if (end == nullptr) return kept_test_check(s, out);
    *out = (enum check_id)(end->word - 1);
    return true;
}
