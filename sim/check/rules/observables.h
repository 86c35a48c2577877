/* observables.h - the facts that an implementation offers to the checks, and the rules that are off
 * because it lacks others. Each message declares what it needs in properties.def. */
#ifndef OBSERVABLES_H
#define OBSERVABLES_H

#include "base/common/violation.h"
#include "raftsim/node.h"

/* `level` is that of the run, which may be below that of the implementation. */
observable_set observables_of(const struct node_impl *impl, enum level level);
/* The facts that remain if no status of the node can be trusted. */
observable_set observables_without_status(const struct node_impl *impl);

/* The lowest level at which a node of host.h can get the message, or some message of the check. */
enum level message_level(enum message_id message);
enum level check_level(enum check_id check);
/* True if some rule of the check judges the decoded messages of that node. */
bool check_judges_messages(enum check_id check, const struct node_impl *impl);
/* What a node must declare, or must not, to get the message; nullptr: nothing. */
const char *message_declarations(enum message_id message);

/* The messages that no run of a node can report. */
struct rules_off {
    enum level level;
    bool has_messages; /* The messages of the nodes are decoded. */
    bool is_off[MESSAGE_COUNT];
};
/* The rules for decoded messages are neither on nor off for another node. */
static inline bool rules_off_applies(const struct rules_off *off, enum message_id message) {
    return off->has_messages || !message_is_of_wire(message);
}
struct rules_off rules_off_for(const struct node_impl *impl, enum level level);
/* The checks of which all messages are off. */
check_set rules_off_checks(const struct rules_off *off);
/* What the node needs next for a message or a check that is off: a level, node.h, or a declaration.
 * Equal answers have the same address. */
const char *rules_off_message_needs(const struct rules_off *off, enum message_id message);
const char *rules_off_check_needs(const struct rules_off *off, enum check_id check);

#endif
