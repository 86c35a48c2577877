/* result_counts.h - how often each named operation of a server has succeeded and failed, and why. */
#ifndef RESULT_COUNTS_H
#define RESULT_COUNTS_H

#include <stdint.h>

/* Further operations are not counted. A further error replaces the rarest one. */
enum { RESULT_OPERATIONS_MAX = 48, RESULT_ERRORS_MAX = 6 };
enum { RESULT_NAME_SIZE = 40, RESULT_ERROR_SIZE = 120 };

struct result_count {
    char name[RESULT_NAME_SIZE];
    uint64_t successes, failures;
    /* The commonest comes first. Errors that differ only in words with digits count as one. */
    struct result_error {
        uint64_t count;
        char text[RESULT_ERROR_SIZE];
    } errors[RESULT_ERRORS_MAX];
};

struct result_counts {
    uint32_t count;
    struct result_count items[RESULT_OPERATIONS_MAX]; /* They are sorted by name. */
};

/* `error` is NULL for a success. Both texts are made printable. */
void result_counts_note(struct result_counts *counts, const char *name, const char *error);
void result_counts_add(struct result_counts *sum, const struct result_count *item);
void result_counts_merge(struct result_counts *sum, const struct result_counts *counts);

#endif
