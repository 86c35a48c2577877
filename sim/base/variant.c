/* variant.c - expands the table of variants. */
#include "variant.h"

#include <string.h>

#include "violation.h"

#define X(family, id, name, meaning) [VARIANT_##family##_##id] = {#family, name, meaning},
const struct variant_row variant_table[VARIANT_COUNT] = {VARIANT_TABLE(X, VIOLATION_SKIP)};
#undef X

#define X(message, family) [MESSAGE_##message] = #family,
static const char *const families[MESSAGE_COUNT] = {VARIANT_TABLE(VIOLATION_SKIP, X)};
#undef X

bool variant_is_of(enum variant_id variant, unsigned message) {
    return variant != VARIANT_NONE && families[message] != NULL &&
           strcmp(families[message], variant_table[variant].family) == 0;
}

bool variant_may_be_blocked(unsigned message) {
    return variant_is_of(VARIANT_STALL_REFUSED, message) || message == MESSAGE_TRANSFER_REFUSED;
}
