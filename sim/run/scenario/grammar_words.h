/* grammar_words.h - describes the words of scenarios that are no forms: clauses and roles. */
#ifndef GRAMMAR_WORDS_H
#define GRAMMAR_WORDS_H

#include "grammar.h"

/* Only the pattern, the example and the meaning are set. The last row has none. */
extern const struct grammar_row grammar_words[];

#endif
