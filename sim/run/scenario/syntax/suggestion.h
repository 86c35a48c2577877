/* suggestion.h - finds the statements that a wrong line may have meant. */
#ifndef SUGGESTION_H
#define SUGGESTION_H

#include "reader.h"

/* Reads the statement on the reader's line. */
typedef bool statement_reader(struct reader *r, struct statement *s);

/* Adds up to three alternatives that mean what the reader's line says, each of lines that `read` accepts. An
 * empty line separates them. The head of a scenario is left out unless
 * `allows_head`. Texts may be added to the reader's scenario. */
void suggestion_add(const struct reader *r, statement_reader *read, bool allows_head,
                    struct text *out);

#endif
