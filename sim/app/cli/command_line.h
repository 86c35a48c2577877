/* command_line.h - turns the command line into struct options,. */
#ifndef COMMAND_LINE_H
#define COMMAND_LINE_H

#include "command_table.h"

/* Returns false if the command line is invalid, after one line on stderr that says why. */
[[nodiscard]] bool command_line_parse(struct options *o, int argc, char **argv);

#endif
