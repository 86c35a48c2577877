/* words.h - reads the words of a history (history.h). A function advances only past what it has recognized. */
#ifndef WORDS_H
#define WORDS_H

#include "raftsim/host.h"
#include "raftsim/node.h"

struct words {
    const char *at;
};

/* The text may have several words, or be a comma or a colon. */
bool words_take(struct words *w, const char *text);
/* Takes a word such as "c3", for the prefix "c". */
bool words_take_number(struct words *w, const char *prefix, uint64_t *number);
/* Takes a word such as "n13", which stands for n1 and n3. "n0" is the empty set. */
bool words_take_nodes(struct words *w, node_set *nodes);
/* Takes any of "voters NODES", "outgoing NODES" and "learners NODES", in that order. */
bool words_take_members(struct words *w, struct host_members *members);
bool words_are_over(const struct words *w);

/* These fail the test if the next word is something else. */
uint64_t words_number(struct words *w, const char *prefix);
node_set words_nodes(struct words *w);
node_id words_node(struct words *w);
uint64_t words_time_us(struct words *w);
/* Reads INDEX/TERM. */
uint64_t words_entry(struct words *w, uint64_t *term);
/* The result is valid until the next call. */
const char *words_any(struct words *w);
[[noreturn]] void words_reject(const struct words *w);

#endif
