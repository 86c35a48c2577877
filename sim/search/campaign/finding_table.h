/* finding_table.h - findings grouped by signature, because one bug fails many seeds. */
#ifndef FINDING_TABLE_H
#define FINDING_TABLE_H

#include <stddef.h>
#include <stdint.h>

#include "base/common/violation.h"
#include "outcome.h"

/* The one search for the harm of an early warning's signature. */
struct harm_search {
    uint64_t runs, steps;              /* 0: there was none. */
    char found[OUTCOME_SIGNATURE_MAX]; /* The signature of its finding; empty: it has none. */
};

/* An empty table is all zeros. */
struct finding_table {
    size_t count;
    struct finding_row {
        char *signature;   /* Owned, like the other texts. */
        uint64_t findings; /* 0: only the search after `first_seed` has had it. */
        uint64_t first_seed;
        enum outcome_kind kind;
        struct harm_search search;
        /* For a summary, these describe the first finding. Each pointer may be nullptr. */
        struct violation *violation;
        char *message;
        char *again;    /* The command that reproduces it. */
        char *report;   /* The path of its HTML report. */
        char *scenario; /* The text of its shrunk scenario. */
    } *rows;
};

/* Returns the new row for the first finding with that signature (see outcome_signature), and else nullptr. */
struct finding_row *finding_table_add(struct finding_table *t, const char *signature,
                                      uint64_t seed);
/* The same for the finding of a search, which counts as no run. */
struct finding_row *finding_table_add_later(struct finding_table *t, const char *signature,
                                            uint64_t seed);

/* Returns nullptr if no finding has the signature. */
struct finding_row *finding_table_find(const struct finding_table *t, const char *signature);
bool finding_table_has(const struct finding_table *t, const char *signature);
/* Returns the number of findings with that signature. */
uint64_t finding_table_count(const struct finding_table *t, const char *signature);
/* Copies only the signatures and the numbers. */
struct finding_table finding_table_copy(const struct finding_table *t);
/* Puts the largest group first. */
void finding_table_sort(struct finding_table *t);
void finding_table_free(struct finding_table *t);

#endif
