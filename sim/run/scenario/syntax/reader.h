/* reader.h - reads one line of a scenario word by word, and explains why it cannot be read.
 *
 * A line is compared with several patterns, so that a word that does not fit is no error yet: the
 * reader remembers the furthest place where something else was expected, and all that was. */
#ifndef READER_H
#define READER_H

#include "base/common/text.h"
#include "run/scenario/scenario.h"

constexpr int READER_WORDS_MAX = 160;

/* Words that were expected; they are borrowed. */
struct reader_words {
    uint32_t count;
    struct {
        const char *text;
        size_t length;
    } words[READER_WORDS_MAX];
};

struct reader {
    const char *line, *at; /* The line ends with a 0; borrowed. */
    struct scenario *scenario;
    node_id node_count; /* Nodes that exist: n1, n2, ... */
    bool is_manual;     /* No time passes. */
    bool is_brief;      /* Nothing that was expected is noted, which takes most of the time. */
    const char *furthest;
    struct reader_words expected;   /* There: words, or what they stand for. */
    struct reader_words meant;      /* Words that may have been meant there. */
    const char *name_at, *value_at; /* The positions of these two arguments in the line. */
    node_id missing_node; /* The line names this node, which the cluster lacks; 0: none. */
    const char *complaint_at;
    char complaint[160]; /* An error at `complaint_at`, which comes before expected words; "": none.
                          */
};

void reader_begin(struct reader *r, struct scenario *scenario, const char *line);

void reader_skip_blanks(struct reader *r);
/* True at the end of the statement: at a comment, or at the end of the line. */
bool reader_is_at_end(struct reader *r);
/* True if the line goes on with that word, which is taken. Otherwise it is noted as expected. */
bool reader_take(struct reader *r, const char *word);
/* The same with the first `length` letters of the word. */
bool reader_take_part(struct reader *r, const char *word, size_t length);
/* Notes what was expected here. Returns false. */
[[nodiscard]] bool reader_expect(struct reader *r, const char *what);
/* Notes a word that may have been meant here. */
void reader_suggest(struct reader *r, const char *word);
/* Notes what is wrong at `at`, which no other pattern can fix. Returns false. */
__attribute__((format(printf, 3, 4))) bool reader_complain(struct reader *r, const char *at,
                                                           const char *format, ...);
/* The length of the word that begins at `at`. */
size_t reader_word_length(const char *at);

/* Digits, at most `max`. False, noting `what`: there are none, or the number is too high. */
bool reader_number(struct reader *r, uint64_t max, const char *what, uint64_t *out);

/* Returns the place of a word in a list that ends with nullptr, from 1; 0: it is not there. */
uint8_t reader_find_word(const char *const *words, const char *word, size_t length);
/* Reads a node that exists. */
bool reader_node(struct reader *r, const char *what, node_id *out);
/* Takes the `length` bytes at `from` as a text of the scenario. Returns true. */
bool reader_keep_text(struct reader *r, const char *from, size_t length, text_id *out);
/* Returns the length of the next text in quotes, including them; 0: there is none. */
size_t reader_quoted_length(struct reader *r);
/* Reads a command in quotes, or one of a recorded run, such as c1.3. */
bool reader_command(struct reader *r, const char *what, text_id *out);

/* Writes the expected word that is most like the one at `furthest`, if any is close. */
void reader_add_meant(const struct reader *r, struct text *out);
/* Writes what is wrong, and the word `meant` or, if that is empty, what was expected. Returns the column,
 * from 1. */
uint32_t reader_explain(const struct reader *r, const char *meant, struct text *out);

#endif
