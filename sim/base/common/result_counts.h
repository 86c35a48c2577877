/* result_counts.h - how often each named operation of a server has succeeded and failed, and why. */
#ifndef RESULT_COUNTS_H
#define RESULT_COUNTS_H

#include <stdint.h>

struct text;

/* Further operations are not counted. A further error replaces the rarest one. */
constexpr int RESULT_OPERATIONS_MAX = 48;
constexpr int RESULT_ERRORS_MAX = 6;
constexpr int RESULT_NAME_SIZE = 40;
constexpr int RESULT_ERROR_SIZE = 120;

/* These names belong to no operation. They have only failures, and a single one causes a warning. */
#define RESULT_UNCOPIED_CLIENT "copy of the client"
#define RESULT_UNCOUNTED_ASSERTION "uncounted assertion"
#define RESULT_FINAL_CALL "own operation after the faults"
constexpr int RESULT_WARNING_COUNT = 3;
constexpr int RESULT_WARNING_SIZE = 280;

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

/* `error` is nullptr for a success. Both texts are made printable. */
void result_counts_note(struct result_counts *counts, const char *name, const char *error);
void result_counts_add(struct result_counts *sum, const struct result_count *item);
void result_counts_merge(struct result_counts *sum, const struct result_counts *counts);

/* True if the texts differ only in words with digits. */
bool result_errors_are_alike(const char *a, const char *b);

/* One item for each kind of warning. An unused one has no failures. */
struct result_warnings {
    struct result_count items[RESULT_WARNING_COUNT];
};

/* Adds those of the items that are warnings. */
void result_warnings_add(struct result_warnings *sum, const struct result_count *items,
                         uint32_t count);
bool result_is_warning(const struct result_count *item);
/* Adds the warning as one line, without a newline. REQUIRES: result_is_warning(item). */
void result_add_warning(struct text *t, const struct result_count *item);

#endif
