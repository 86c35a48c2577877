/* performed_text.h - what happened, and what it led to, in words, for observers.
 *
 *     deliver n1 -> n2 append 2/4 prev 2/3 commit 3 term 2      and: appends 2/4, commits 3 */
#ifndef PERFORMED_TEXT_H
#define PERFORMED_TEXT_H

#include "base/common/text.h"
#include "cluster/world/cluster.h"

/* The names that a scenario gave the operations of clients, such as "x=1", s1 or r1. */
struct operation_names {
    const char *(*name_of)(const void *context,
                           uint64_t operation); /* nullptr: there are no names. */
    const void *context;
};

/* nullptr: the operation has no name. */
static inline const char *operation_name(const struct operation_names *n, uint64_t operation) {
    return n->name_of == nullptr ? nullptr : n->name_of(n->context, operation);
}

extern const char *const performed_role_names[]; /* By enum node_role. */

/* The action without its packet. A command or a query that no scenario has named is followed by
 * its text for the state machine. */
void performed_text_alone(const struct operation_names *names, const struct cluster *c,
                          const struct action *a, char *words, size_t size);
/* The packet in words: first the type of its message. */
void performed_text_packet(const struct cluster *c, const struct packet *packet, char *words,
                           size_t size);
/* The action, with what its packet says. */
void performed_text_action(const struct operation_names *names, const struct cluster *c,
                           const struct performed *p, struct text *out);
/* The results of the action, as a list with commas. The separator comes before the first item. */
void performed_text_caused(const struct operation_names *names, const struct cluster *c,
                           const struct performed *p, const char *separator, struct text *out);

/* The size of a buffer for the lines of one action. */
constexpr int PERFORMED_LOGS_MAX = 8192;
/* Adds the lines that a hosted node has logged in the action, and those of its panic, as
 * describe_lines() does. */
void performed_text_logs(const struct performed *p, struct text *out);
/* If the log line is a remark of raftsim or of a runtime, returns it without its mark; else nullptr. */
const char *performed_text_remark(const char *line);
/* If a runtime reports a delayed task in this log line, returns its end from " in PLACE" on, or else all
 * of it. Returns nullptr for any other line. */
const char *performed_text_delay(const char *line);
/* Adds what a crash, a corruption or a failed write has lost. False: the fact is of another type, or
 * has left the disk as the node saw it, and durable. */
bool performed_text_loss(const struct cluster *c, const struct fact *fact, struct text *out);
/* What the action has lost if it is an interrupted start; otherwise "". */
const char *performed_text_start_loss(const struct cluster *c, const struct action *a);

#endif
