/* variant.h - the part of a signature that distinguishes the causes of one message (properties.def). */
#ifndef VARIANT_H
#define VARIANT_H

#include "property_ids.h" /* See property_ids.in. */

/* It separates a variant from the rest of its signature. No other part of a violation's signature
 * contains it. */
#define VARIANT_SEPARATOR "@"
/* A blocked call takes the place of the variant's name: "blocked-in-Raft.leadershipTransfer". */
#define VARIANT_BLOCKED "blocked-in-"
#define VARIANT_BLOCKED_MEANING                                                                    \
    "the node that should act has nothing to do, and one of its tasks is blocked in that call"

enum family_id { IDS_OF_FAMILY, FAMILY_COUNT = ROWS_OF_FAMILY };

enum variant_id { VARIANT_NONE, IDS_OF_VARIANT, VARIANT_COUNT };

struct variant_row {
    enum family_id family;
    const char *name, *meaning;
};
/* The row of VARIANT_NONE is empty. */
extern const struct variant_row variant_table[VARIANT_COUNT];

/* True if `part` is `whole`, or a special case of it. To ignore `whole` is then to ignore `part` too. */
bool variant_includes(enum variant_id whole, enum variant_id part);

#endif
