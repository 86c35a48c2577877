/* option_values.h - values for the options that a node declares (host.h). They are kept by name, so
 * scenarios, saved runs and command lines are read and written without the node. An option that is
 * not listed has its default. declared_options.h compares them with the declarations. */
#ifndef OPTION_VALUES_H
#define OPTION_VALUES_H

#include <stdint.h>

#include "text.h"

constexpr int OPTION_VALUES_MAX = 32;
constexpr int OPTION_NAME_SIZE = 40;
constexpr int OPTION_VALUES_TEXT_SIZE =
    OPTION_VALUES_MAX * (OPTION_NAME_SIZE + sizeof "=4294967295, ");

/* The items are sorted by name, and unused bytes are 0, so equal lists have equal bytes. */
struct option_values {
    uint32_t count;
    struct option_value {
        char name[OPTION_NAME_SIZE];
        uint32_t value;
    } items[OPTION_VALUES_MAX];
};

/* A name starts with a lower-case letter, continues with those, digits and '-', and fits its array. */
bool option_name_is_valid(const char *name);

/* Adds or replaces a value. Returns nullptr, or why it cannot be stored. */
const char *option_values_set(struct option_values *list, const char *name, uint64_t value);
/* The same for a value that is given as text. */
const char *option_values_parse(struct option_values *list, const char *name, const char *value);
/* Returns false, and leaves `value` alone, if the option is not listed. */
bool option_values_get(const struct option_values *list, const char *name, uint32_t *value);

/* Appends `prefix` and "NAME=VALUE" for each option. */
void option_values_print(const struct option_values *list, const char *prefix, struct text *out);

#endif
