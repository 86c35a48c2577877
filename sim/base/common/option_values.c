/* option_values.c - a sorted list of names and values. */
#include "option_values.h"

#include <string.h>

#include "parse.h"

bool option_name_is_valid(const char *name) {
    size_t length = strnlen(name, OPTION_NAME_SIZE);
    return length < OPTION_NAME_SIZE && name[0] >= 'a' && name[0] <= 'z' &&
           strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-") == length;
}

const char *option_values_set(struct option_values *list, const char *name, uint64_t value) {
    if (!option_name_is_valid(name))
        return "the name of an option has up to 39 of a-z, 0-9 and '-', and starts with a letter";
    if (value > UINT32_MAX) return "the value of an option is a number below 2^32";
    struct option_value *item = list->items, *end = list->items + list->count;
    while (item < end && strcmp(item->name, name) < 0) item++;
    if (item == end || strcmp(item->name, name) != 0) {
        if (list->count == OPTION_VALUES_MAX) return "a node has at most 32 options";
        memmove(item + 1, item, (size_t)(end - item) * sizeof *item);
        list->count++;
    }
    *item = (struct option_value){.value = (uint32_t)value};
    memcpy(item->name, name, strlen(name) + 1);
    return nullptr;
}

const char *option_values_parse(struct option_values *list, const char *name, const char *value) {
    uint64_t number = 0;
    const char *end = parse_number(value, UINT32_MAX, &number);
    return option_values_set(list, name, end != nullptr && *end == 0 ? number : UINT64_MAX);
}

bool option_values_get(const struct option_values *list, const char *name, uint32_t *value) {
    for (uint32_t i = 0; i < list->count; i++) {
        if (strcmp(list->items[i].name, name) != 0) continue;
        *value = list->items[i].value;
        return true;
    }
    return false;
}

void option_values_print(const struct option_values *list, const char *prefix, struct text *out) {
    for (uint32_t i = 0; i < list->count; i++)
        text_add(out, "%s%s=%u", prefix, list->items[i].name, list->items[i].value);
}
