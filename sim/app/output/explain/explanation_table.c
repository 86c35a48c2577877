/* explanation_table.c - collects the rows of the files TOPIC_causes.def.
 *
 * DETAILS(scope, text)          What exactly is required, and what is allowed. Each item ends with a newline.
 * DESIGN(clause, scope...)      A design in which the step is safe.
 * CAUSE(text, scope...)         A mistake in a Raft implementation that `explain` lists.
 * NAMED_CAUSE(name, text, scope...)
 *                               One that a finding names too, if the facts of its run select it. The test `causes`
 *                               compares it with the real one of each mutant and wrong node. If it is wrong in more
 *                               than a tenth of its findings, it needs a narrower condition, or none.
 * ADAPTER_CAUSE, LAB_CAUSE      A mistake in the code that connects a Raft to raftsim, or one in the words of the lab.
 * FINDING(name, rule)           A finding that is no violation of a check, or a signature with a rule of its own. */
#include "app/output/explanation.h"

#include <stddef.h>

/* clang-format off */
#define IN_CHECK(id) {.kind = SCOPE_CHECK, .check = CHECK_##id}
#define IN_MESSAGE(id) {.kind = SCOPE_MESSAGE, .message = MESSAGE_##id}
#define IN_VARIANT(id) {.kind = SCOPE_VARIANT, .variant = VARIANT_##id}
#define IN_FINDING(prefix) {.kind = SCOPE_FINDING, .finding = (prefix)}
/* The violation has that message, variant and clue. NONE matches any. */
#define SELECTED_BY(m, v, c) {.kind = SCOPE_SELECTION, .message = MESSAGE_##m, .variant = VARIANT_##v, .clue = CLUE_##c}

#define ROW(part, name, text, ...) {part, name, text, (const struct scope[]){__VA_ARGS__, {0}}},
#define DETAILS(scope, text) ROW(PART_DETAILS, nullptr, text, scope)
#define DESIGN(...) ROW(PART_DESIGN, nullptr, __VA_ARGS__)
#define CAUSE(...) ROW(PART_CAUSE, nullptr, __VA_ARGS__)
#define NAMED_CAUSE(...) ROW(PART_CAUSE, __VA_ARGS__)
#define ADAPTER_CAUSE(...) ROW(PART_ADAPTER_CAUSE, nullptr, __VA_ARGS__)
#define LAB_CAUSE(...) ROW(PART_LAB_CAUSE, nullptr, __VA_ARGS__)
#define FINDING(name, rule) ROW(PART_RULE, name, rule, IN_FINDING(name))

const struct explanation explanation_table[] = {
#include "check/properties/election/election_causes.def"
#include "check/properties/log/log_causes.def"
#include "check/properties/commit/commit_causes.def"
#include "check/properties/storage/storage_causes.def"
#include "check/properties/members/members_causes.def"
#include "check/properties/apply/apply_causes.def"
#include "check/properties/clients/clients_causes.def"
#include "check/properties/reads/reads_causes.def"
#include "check/properties/liveness/liveness_causes.def"
#include "check/properties/machine/machine_causes.def"
#include "check/properties/contract/contract_causes.def"
#include "key_value/rules/key_value_causes.def"
    {0}};
/* clang-format on */
