/* grammar.c - the table of forms. */
#include "grammar.h"

#include "node/catalog/node_facts.h"

#define HEAD .kind = KIND_HEAD
#define CONDITION .kind = KIND_CONDITION
#define DOES(type) .kind = KIND_ACTION, .action = ACTION_##type
#define ACTION DOES(TYPE_COUNT)

#define FORM(name, kind_fields, words, sample, ...)                                                \
    [FORM_##name] = {kind_fields, .pattern = (words), .example = (sample), .meaning = __VA_ARGS__},
const struct grammar_row grammar_table[FORM_COUNT] = {
#include "form_table.h"
};
