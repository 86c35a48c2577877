/* passed_warnings.h - the early warnings that a run has continued past.
 *
 * That a warning precedes a failure does not prove that it has caused it. A finding therefore only lists them. */
#ifndef PASSED_WARNINGS_H
#define PASSED_WARNINGS_H

#include "base/common/ignored.h"
#include "base/common/violation.h"
#include "cluster/world/circumstances.h"

constexpr int PASSED_WARNINGS_MAX = 6;

/* Each trial of the shrinker carries these, so they have no evidence. */
struct passed_warning {
    enum message_id message;
    enum variant_id variant;
    uint64_t step, clues;
    char signature[IGNORED_SIGNATURE_SIZE], text[VIOLATION_TEXT_SIZE];
    struct circumstances circumstances;
    bool is_overtaken; /* A graver failure of its step ends even a run that passes no warning. */
};

/* The first warning of each message, in the order of their steps. Each step has at most one. */
struct passed_warnings {
    uint32_t count;
    struct passed_warning items[PASSED_WARNINGS_MAX];
};

/* The warnings as a finding shows them. */
struct cited_warnings {
    struct passed_warnings list;
    struct violation first; /* The end of the same run if it passes no warning; may be empty. */
};

/* Of its circumstances, only the involved nodes are set. */
struct passed_warning passed_warning_of(const struct violation *v);

/* Returns the warning as a violation, which has evidence only if it is the first one of its run. */
struct violation cited_warning(const struct cited_warnings *cited, uint32_t index);

bool passed_warnings_have(const struct passed_warnings *list, enum message_id message);

#endif
