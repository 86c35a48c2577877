/* loose_words.h - the words of a line that is no statement, and what each may have meant. Only
 * suggestions use them: the language has no synonyms. */
#ifndef LOOSE_WORDS_H
#define LOOSE_WORDS_H

#include <stddef.h>
#include <stdint.h>

constexpr int LOOSE_WORDS_MAX = 16;
constexpr int LOOSE_WORD_SIZE = 64;

struct loose_words {
    uint32_t count;
    char items[LOOSE_WORDS_MAX][LOOSE_WORD_SIZE];
};

/* Splits the line, and gives nodes, sets, times and commands the notation of the language. Returns false
 * if the line has too many words, too long a word, or one that is not in ASCII. */
[[nodiscard]] bool loose_words_read(const char *line, struct loose_words *out);

enum likeness { LIKENESS_NONE, LIKENESS_SPELLING, LIKENESS_MEANING, LIKENESS_SAME };
/* Compares a written word with the first `length` letters of a word of the language. */
enum likeness loose_word_likeness(const char *word, const char *ours, size_t length);
/* True if the word is one of those in the text, which blanks separate. */
bool loose_word_is_in(const char *word, const char *text);
/* True for a word such as "is", which says nothing about the statement. */
bool loose_word_is_filler(const char *word);

#endif
