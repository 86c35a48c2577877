/* breach.h - a value that node.h or host.h does not allow, and the rule that it breaks. */
#ifndef BREACH_H
#define BREACH_H

#include "violation.h"

struct contract_breach {
    const char *field; /* A literal. */
    enum message_id rule;
    bool is_full; /* The log is longer than the simulator allows. */
    uint64_t value;
    /* Only some rules of host.h name these. */
    uint64_t limit, index;
    const char *request; /* A literal. */
};

/* The fields of the rule's message. */
static inline struct violation_fields breach_fields(const struct contract_breach *b,
                                                    uint32_t node) {
    return (struct violation_fields){.node = node,
                                     .field = b->field,
                                     .value = b->value,
                                     .limit = b->limit,
                                     .index = b->index,
                                     .request = b->request};
}

#endif
