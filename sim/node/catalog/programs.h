/* programs.h - implementations that are executable files, which speak the pipe protocol, or the
 * descriptions of servers.
 *
 * A data file never starts a program. A scenario or a saved run may name one, but gets it only if
 * the command line has already opened the same file. */
#ifndef PROGRAMS_H
#define PROGRAMS_H

#include "base/common/text.h"
#include "node_pair.h"

/* True if the file is a script or a binary, or at least cannot be a shared library. */
bool program_is_meant(const char *path);
/* Returns the implementation, whose name is the path. Unless `is_on_command_line`, it must already be
 * open. nullptr: `problem` has the reason, and the program's output has gone to stderr. */
const struct node_impl *program_open(const char *path, bool is_on_command_line,
                                     struct node_problem *problem);
/* True if all of the user's code runs in programs that keep running between runs, and none in raftsim's process. */
bool program_holds_all_code(const struct node_impl *impl);
/* Adds " --node PATH" if the command line names a program, because a command that replays a file
 * needs that option too. */
void program_add_option(struct text *command);
/* Keeps that option as it is when more programs are opened. */
void program_fix_option(void);

#endif
