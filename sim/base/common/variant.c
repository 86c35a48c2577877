/* variant.c - expands the table of variants. */
#include "variant.h"

const struct variant_row variant_table[VARIANT_COUNT] = {
#define VARIANT(family, id, name, meaning)                                                         \
    [VARIANT_##family##_##id] = {FAMILY_##family, name, meaning},
#include "check/properties/properties.def"
};

bool variant_includes(enum variant_id whole, enum variant_id part) {
    if (part == VARIANT_MATCH_AT_COMMIT) return whole >= part && whole <= VARIANT_MATCH_ABSENT;
    if (part == VARIANT_DISRUPTION_SUCCESSOR && whole == VARIANT_DISRUPTION_EARLY) return true;
    return whole == part;
}
