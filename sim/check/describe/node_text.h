/* node_text.h - nodes, votes, configurations and panics in the words of messages.
 *
 * The results are values, so a call can be an argument: check_cite(..., "%s", nodes_text(set).text).
 * The text then lives until the end of that full expression. */
#ifndef NODE_TEXT_H
#define NODE_TEXT_H

#include "raftsim/node.h"

struct text;

struct node_text {
    char text[128]; /* A longer text is cut off. */
};

/* "n1, n2 and n3", or "none". A long list has ranges, and may end early: "n1..n9, n11 and 20 others". */
struct node_text nodes_text(node_set set);
/* An operation without a name: "c1.3", or "2/7" for the entry that the statement `start` writes like that. */
struct node_text unnamed_text(uint64_t operation);
/* "a vote for n2", or "no vote". */
struct node_text vote_text(node_id vote);
/* "{voters n1 n2 n3, outgoing n1 n2, learners n4}", or "{}". */
struct node_text members_text(const struct node_members *members);
/* "0.25 s" */
struct node_text seconds_text(uint64_t time_us);
const char *role_text(enum node_role role);
/* Adds "n1 crashed, and lost LOST", or the number of lost writes if `lost` is empty. */
void crash_add_text(struct text *t, node_id id, bool is_exit, uint64_t count, const char *lost);
/* True if the kind of a panic adds nothing to its message: it is the start of that message, perhaps
 * after a prefix as in "lib.rs: cannot start", or the format string from which the message was made. */
bool panic_repeats_kind(const char *kind, const char *message);

#endif
