/* explanation_words.h - explains the terms of the glossaries, the flags of host.h, and the words of scenarios. */
#ifndef EXPLANATION_WORDS_H
#define EXPLANATION_WORDS_H

#include "base/common/text.h"
#include "run/scenario/grammar.h"

/* Prints each meaning of the word, after an empty line if `follows_text`. Returns false if it has none. */
[[nodiscard]] bool explanation_print_word(const char *word, bool follows_text);
/* Adds the most similar word, if any is close. */
void explanation_suggest_word(const char *word, struct text *out);

/* Prints the pattern of the form, its example and its meaning. */
void explanation_print_form(const struct grammar_row *row);
/* Several arguments of one kind have names of their own in the patterns, but a reader needs only the
 * kind. Returns nullptr if the name is that of the kind. */
const char *explanation_argument_kind(const char *name, size_t length);

#endif
