/* wire_terms.h - what the decoded messages have shown of each term, and of the logs that its leader has sent.
 *
 * A leader appends the entries of its term consecutively, so all logs form a tree with one branch for each term.
 * The last entry of a log therefore determines all of it (5.3), as far as the branches are known. */
#ifndef WIRE_TERMS_H
#define WIRE_TERMS_H

#include "base/common/node_set.h"
#include "base/common/wire/wire_log.h"
#include "check/log_tree/log_shadow.h"

/* An entry, with the message that has shown it. Without a message, the entry is the start of the log. */
struct shown_entry {
    struct log_key entry;
    wire_id message;
};

struct term_record {
    uint64_t term;

    /* The branch of this term in the tree. */
    uint64_t lowest;           /* The lowest index that is known to have this term. */
    struct shown_entry parent; /* The entry before its first one. */
    bool has_sent_entry;

    /* The leader of the term. */
    node_id leader;               /* 0: none has sent anything. */
    wire_id first_message;        /* The first one of that leader. */
    wire_id request;              /* Its request for votes; 0: its log may be longer than `tip`. */
    struct shown_entry tip;       /* The last entry that its log is known to have. */
    struct shown_entry committed; /* The last entry whose commit it was the first to announce. */

    /* The followers of that leader. */
    node_set reached;                          /* A message of the leader has arrived at these. */
    struct shown_entry promises[NODE_MAX + 1]; /* The last entry that each has acknowledged. */
    /* The highest acknowledgement of each follower that has reached the leader. */
    wire_id matches[NODE_MAX + 1];
};

/* The records are sorted by term. Adding one moves the others. */
struct wire_terms {
    struct sparse_array records;
};

static inline struct term_record *terms_at(const struct wire_terms *terms, uint32_t position) {
    return (struct term_record *)terms->records.items + position;
}
/* Returns the number of the records whose term is lower. */
uint32_t terms_below(const struct wire_terms *terms, uint64_t term);
struct term_record *terms_find(const struct wire_terms *terms,
                               uint64_t term); /* nullptr: there is none. */
struct term_record *terms_add(struct wire_terms *terms, uint64_t term);
/* Some log has this entry. A term of 0 is no term. */
void terms_note_entry(struct wire_terms *terms, struct log_key entry);

/* Returns the term at that index of the log that ends in `last`; 0: it is unknown, or the log has no such index. */
uint64_t terms_term_at(const struct wire_terms *terms, struct log_key last, uint64_t index);
/* True if the log that ends in `last` is known not to have the entry. */
bool terms_lack(const struct wire_terms *terms, struct log_key last, struct log_key entry);
/* Returns the last entry that is known to be in both logs. */
struct log_key terms_common(const struct wire_terms *terms, struct log_key a, struct log_key b);

#endif
