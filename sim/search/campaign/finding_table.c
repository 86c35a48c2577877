/* finding_table.c - counts the findings of each signature. */
#include "finding_table.h"

#include <stdlib.h>
#include <string.h>

#include "base/os/exit_code.h"

struct finding_row *finding_table_find(const struct finding_table *t, const char *signature) {
    for (size_t i = 0; i < t->count; i++)
        if (strcmp(t->rows[i].signature, signature) == 0) return &t->rows[i];
    return nullptr;
}

struct finding_row *finding_table_add(struct finding_table *t, const char *signature,
                                      uint64_t seed) {
    struct finding_row *row = finding_table_find(t, signature);
    if (row != nullptr) {
        if (row->findings++ == 0) row->first_seed = seed;
        return nullptr;
    }
    t->rows = exit_if_null(realloc(t->rows, (t->count + 1) * sizeof t->rows[0]));
    t->rows[t->count] = (struct finding_row){
        .signature = exit_if_null(strdup(signature)), .findings = 1, .first_seed = seed};
    return &t->rows[t->count++];
}

struct finding_row *finding_table_add_later(struct finding_table *t, const char *signature,
                                            uint64_t seed) {
    if (finding_table_has(t, signature)) return nullptr;
    struct finding_row *row = finding_table_add(t, signature, seed);
    row->findings = 0;
    return row;
}

uint64_t finding_table_count(const struct finding_table *t, const char *signature) {
    const struct finding_row *row = finding_table_find(t, signature);
    return row != nullptr ? row->findings : 0;
}

bool finding_table_has(const struct finding_table *t, const char *signature) {
    return finding_table_find(t, signature) != nullptr;
}

struct finding_table finding_table_copy(const struct finding_table *t) {
    struct finding_table copy = {0};
    for (size_t i = 0; i < t->count; i++) {
        finding_table_add(&copy, t->rows[i].signature, t->rows[i].first_seed);
        copy.rows[i].findings = t->rows[i].findings;
        copy.rows[i].kind = t->rows[i].kind;
    }
    return copy;
}

/* Groups of equal size are ordered by their first seeds. */
static int compare_rows(const void *a, const void *b) {
    const struct finding_row *x = a, *y = b;
    if (x->findings != y->findings) return x->findings < y->findings ? 1 : -1;
    return (x->first_seed > y->first_seed) - (x->first_seed < y->first_seed);
}

void finding_table_sort(struct finding_table *t) {
    if (t->count > 0) qsort(t->rows, t->count, sizeof t->rows[0], compare_rows);
}

void finding_table_free(struct finding_table *t) {
    for (size_t i = 0; i < t->count; i++) {
        const struct finding_row *r = &t->rows[i];
        char *texts[] = {r->signature, r->message, r->again, r->report, r->scenario};
        for (size_t j = 0; j < sizeof texts / sizeof texts[0]; j++) free(texts[j]);
        free(r->violation);
    }
    free(t->rows);
}
