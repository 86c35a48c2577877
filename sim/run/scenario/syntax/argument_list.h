/* argument_list.h - arguments that are lists, for the table in argument.c. */
#ifndef ARGUMENT_LIST_H
#define ARGUMENT_LIST_H

#include "reader.h"

struct argument;

/* The names that `faults` accepts, from place 1 on; the list ends with nullptr. */
extern const char *const argument_faults[];

/* Reads a probability such as 2%. */
[[nodiscard]] bool argument_read_percent(struct reader *r, uint64_t *out);

[[nodiscard]] bool argument_read_names(struct reader *r, const struct argument *a,
                                       struct statement *s);
[[nodiscard]] bool argument_read_commands(struct reader *r, const struct argument *a,
                                          struct statement *s);
[[nodiscard]] bool argument_read_shares(struct reader *r, const struct argument *a,
                                        struct statement *s);
[[nodiscard]] bool argument_read_entries(struct reader *r, const struct argument *a,
                                         struct statement *s);
/* A single entry. */
[[nodiscard]] bool argument_read_entry(struct reader *r, const struct argument *a,
                                       struct statement *s);

void argument_print_commands(const struct scenario *scenario, const struct argument *a,
                             const struct statement *s, struct text *out);
void argument_print_names(const struct scenario *scenario, const struct argument *a,
                          const struct statement *s, struct text *out);
void argument_print_shares(const struct scenario *scenario, const struct argument *a,
                           const struct statement *s, struct text *out);
void argument_print_entries(const struct scenario *scenario, const struct argument *a,
                            const struct statement *s, struct text *out);
bool argument_has_items(const struct argument *a, const struct statement *s);

#endif
