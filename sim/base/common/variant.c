/* variant.c - expands the table of variants. */
#include "variant.h"

#define SKIP(...)
#define X(family, id, name, meaning) [VARIANT_##family##_##id] = {#family, name, meaning},
const struct variant_row variant_table[VARIANT_COUNT] = {VARIANT_TABLE(X, SKIP)};
#undef X
#undef SKIP
