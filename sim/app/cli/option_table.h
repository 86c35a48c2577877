/* option_table.h - the options of all commands, one row each.
 *
 * The parser (command_line.c), --help (help.c), the man page (manual.c) and the shell completions
 * (completion.c) all read this table. A row declares the kind of its value and the field of
 * struct options that receives it, and option_value.c does the rest. Only a value with a syntax of
 * its own needs a function. */
#ifndef OPTION_TABLE_H
#define OPTION_TABLE_H

#include <stdio.h>

#include "options.h"

enum option_kind {
    OPTION_FLAG,     /* It takes no value, and sets a bool. */
    OPTION_NUMBER,   /* An integer from `min` to `max`. */
    OPTION_DURATION, /* A time such as 60s, 5m or 2h, stored in seconds. */
    OPTION_PATH,     /* A string that is not empty, borrowed from the command line. */
    OPTION_CUSTOM    /* The function `set` parses and stores it. */
};

/* --help and the man page list the options of a command in this order of groups. */
enum option_group {
    GROUP_RUNNING,
    GROUP_CLUSTER,
    GROUP_BOUNDS,
    GROUP_CHECKS,
    GROUP_OUTPUT,
    GROUP_DEBUGGING,
    GROUP_COUNT
};

struct option_row {
    const char *name;     /* Without the dashes. */
    const char *commands; /* The commands that take it, separated by spaces; nullptr: all. */
    const char *help;
    const char *argument; /* The value as --help shows it; nullptr: the option takes none. */
    const char *expected; /* The valid values, for error messages; nullptr: `min`..`max`. */
    size_t offset, size;  /* The field in struct options; only integers have a size. */
    uint64_t min, max;
    uint64_t initial; /* The default of a number or a duration. */
    /* Returns false if the value is invalid, and may explain why in o->problem. */
    bool (*set)(struct options *o, const char *value);
    enum option_kind kind;
    enum option_group group;
    char letter; /* The short form, as in -j; 0: there is none. */
    /* The option affects the result of a seed, so repro_add_options() must print it (test
     * `options`). Its field must be in struct campaign. */
    bool is_reproduced;
    bool loads_code; /* The value may name a shared library, so no data file may supply it. */
};

extern const struct option_row option_table[];
extern const size_t option_count;

bool option_is_of(const struct option_row *row, const char *command);
/* Returns nullptr if the command has no such option. */
const struct option_row *option_named(const char *command, const char *name);
/* Prints the options of a command with the two functions. A short list has a single heading. */
void option_list(FILE *out, const char *command, void (*print_heading)(FILE *, const char *),
                 void (*print_row)(FILE *, const struct option_row *));

/* Stores the default of each number and duration that the command takes. */
void option_set_defaults(struct options *o, const char *command);
/* Parses and stores the value, which a flag ignores. Returns false if it is invalid. */
[[nodiscard]] bool option_set(const struct option_row *row, struct options *o, const char *value);

/* Applies the options of repro_add_options() to the campaign, and overwrites `words`. It skips those that load a library,
 * because a data file must not run code and the library need not exist on this machine. Returns
 * false if a value is invalid. */
[[nodiscard]] bool option_read_repro(char *words, struct campaign *c);

#endif
