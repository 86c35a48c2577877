/* command_table.h - the commands of the program. Dispatch, --help, the man page and the shell
 * completions all read this table. */
#ifndef COMMAND_TABLE_H
#define COMMAND_TABLE_H

#include "options.h"

struct command_row {
    const char *name;
    enum exit_code (*run)(const struct options *o);
    const char *arguments; /* The words after the name in the command's usage line. */
    int arguments_min, arguments_max;
    const char *heading;  /* Starts a group of commands in `raftsim --help`; or nullptr. */
    const char *summary;  /* Its line in `raftsim --help`. */
    const char *about;    /* Whole lines that describe the command. */
    const char *examples; /* Whole lines; may be empty. */
};

extern const struct command_row command_table[];
extern const size_t command_count;

/* Returns nullptr if there is no such command. */
const struct command_row *command_find(const char *name);

#endif
