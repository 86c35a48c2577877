/* option_value.c - stores the value of an option as its row describes it. */
#include <assert.h>
#include <string.h>

#include "base/common/parse.h"
#include "option_table.h"

bool option_is_of(const struct option_row *row, const char *command) {
    if (row->commands == nullptr) return true;
    /* These pass their options on to `run`, and supply the code under test themselves. */
    bool starts_run = strcmp(command, "lab") == 0 || strcmp(command, "line-coverage") == 0;
    if (starts_run && !row->loads_code && option_is_of(row, "run")) return true;
    for (const char *at = row->commands; *at != 0; at += strspn(at, " ")) {
        size_t length = strcspn(at, " ");
        if (length == strlen(command) && memcmp(at, command, length) == 0) return true;
        at += length;
    }
    return false;
}

const struct option_row *option_named(const char *command, const char *name) {
    for (const struct option_row *row = option_table; row < option_table + option_count; row++)
        if (strcmp(row->name, name) == 0 && option_is_of(row, command)) return row;
    return nullptr;
}

void option_list(FILE *out, const char *command, void (*print_heading)(FILE *, const char *),
                 void (*print_row)(FILE *, const struct option_row *)) {
    constexpr int UNGROUPED_MAX = 12;
    static const char *const headings[GROUP_COUNT] = {[GROUP_RUNNING] = "Execution",
                                                      [GROUP_CLUSTER] = "Cluster",
                                                      [GROUP_BOUNDS] =
                                                          "Bounds (default 0 unless stated)",
                                                      [GROUP_CHECKS] = "Checks",
                                                      [GROUP_OUTPUT] = "Output",
                                                      [GROUP_DEBUGGING] = "Debugging"};
    size_t count = 0;
    for (size_t i = 0; i < option_count; i++) count += option_is_of(&option_table[i], command);
    const char *previous = nullptr;
    for (enum option_group group = 0; group < GROUP_COUNT; group++) {
        const char *heading = count > UNGROUPED_MAX ? headings[group] : "Options";
        for (const struct option_row *row = option_table; row < option_table + option_count;
             row++) {
            if (row->group != group || !option_is_of(row, command)) continue;
            if (previous == nullptr || strcmp(heading, previous) != 0) print_heading(out, heading);
            previous = heading;
            print_row(out, row);
        }
    }
}

/* ---- fields ---- */

static void *field_of(const struct option_row *row, struct options *o) {
    return (char *)o + row->offset;
}

static void store_integer(const struct option_row *row, void *field, uint64_t value) {
    if (row->size == sizeof(uint8_t)) *(uint8_t *)field = (uint8_t)value;
    else if (row->size == sizeof(uint32_t)) *(uint32_t *)field = (uint32_t)value;
    else *(uint64_t *)field = value;
}

void option_set_defaults(struct options *o, const char *command) {
    for (const struct option_row *row = option_table; row < option_table + option_count; row++)
        if (row->initial != 0 && option_is_of(row, command))
            store_integer(row, field_of(row, o), row->initial);
}

bool option_set(const struct option_row *row, struct options *o, const char *value) {
    void *field = field_of(row, o);
    switch (row->kind) {
    case OPTION_FLAG: *(bool *)field = true; return true;
    case OPTION_NUMBER: {
        uint64_t number;
        const char *end = parse_number(value, row->max, &number);
        if (end == nullptr || *end != 0 || number < row->min) return false;
        store_integer(row, field, number);
        return true;
    }
    case OPTION_DURATION: {
        uint32_t seconds;
        if (!parse_duration(value, &seconds)) return false;
        store_integer(row, field, seconds);
        return true;
    }
    case OPTION_PATH: *(const char **)field = value; return value[0] != 0;
    case OPTION_CUSTOM: return row->set(o, value);
    }
    assert(false);
    return false;
}

/* ---- reading a reproduction command back ---- */

/* Cuts the next shell word off the text, with its quotes. Returns nullptr at the end. */
static char *take_word(char **text) {
    char *word = *text + strspn(*text, " "), *at = word;
    for (; *at != 0 && *at != ' '; at++) {
        char *close = *at == '\'' || *at == '"' ? strchr(at + 1, *at) : nullptr;
        if (close != nullptr) at = close;
        else if (*at == '\\' && at[1] != 0) at++;
    }
    *text = at + (*at != 0);
    *at = 0;
    return *word != 0 ? word : nullptr;
}

static const struct option_row *find_reproduced(const char *word) {
    for (size_t i = 0; i < option_count && strncmp(word, "--", 2) == 0; i++)
        if (option_table[i].is_reproduced && strcmp(word + 2, option_table[i].name) == 0)
            return &option_table[i];
    return nullptr;
}

bool option_read_repro(char *words, struct campaign *c) {
    struct options o = {.common.campaign = *c};
    option_set_defaults(&o, "run");
    for (char *word = take_word(&words); word != nullptr; word = take_word(&words)) {
        const struct option_row *row = find_reproduced(word);
        if (row == nullptr) continue;
        const char *value = row->argument != nullptr ? take_word(&words) : "";
        if (value == nullptr || (!row->loads_code && !option_set(row, &o, value))) return false;
    }
    *c = o.common.campaign;
    return true;
}
