/* pairs.h - tests the rules with pairs of histories that differ in one place.
 *
 *     {"A node votes once in a term (5.2).", LEGAL, "vote-once/vote-changed",
 *      "level 1; n3: term 1, vote n1; n3: [term 2|term 1], vote n2"}
 *
 * The first choice of every bracket makes the base history, which has the first verdict. Each other
 * choice, taken alone, makes a history with the second verdict, or with its own after " => ". Only the
 * last statement of a history may end the run. history.h describes the statements.
 *
 * A verdict is LEGAL, a signature with or without its variant, or the first words of "undecided: REASON" or
 * "lost track: REASON". It may end in " + TEXT" or " - TEXT", which the finding has or lacks. */
#ifndef PAIRS_H
#define PAIRS_H

#include <criterion/criterion.h>

#define LEGAL "legal"

/* ---- how histories begin ---- */

/* The messages of the nodes are decoded, and all nodes are known to vote. */
#define DECODED "level 0 decoder; assume written; "
/* Then n1 leads term 1, and n2 has acknowledged the entry 1/1. */
#define DECODED_ENTRY                                                                              \
    DECODED "elect n1 by n2; n1 > n2 append 1 entries 1; n2: store; n2 > n1 accepted 1 index 1; "
/* n1 leads term 1. All three nodes store the entry 1/1, and know that it is committed. */
#define SETTLED "elect n1; n123: append 1, store; n123: commit 1; "

struct pairs {
    const char *claim, *base_verdict, *other_verdict, *history;
};

void pairs_check(const struct pairs *rows, size_t count);

#define TEST_PAIRS(suite, rows)                                                                    \
    Test(suite, rows) { pairs_check(rows, sizeof(rows) / sizeof(rows)[0]); }

#endif
