/* help.h - prints the text of --help and -h. */
#ifndef HELP_H
#define HELP_H

#include <stdio.h>

#include "command_table.h"

/* Prints the help of the command, or of the whole program if it is nullptr. */
void help_print(FILE *out, const struct command_row *command);
/* The same for -h, which has only the common options of `run`. REQUIRES: there is a command. */
void help_print_brief(FILE *out, const struct command_row *command);

#endif
