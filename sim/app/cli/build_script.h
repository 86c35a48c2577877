/* build_script.h - runs a script that builds a node, and shows its progress on a terminal.
 *
 * The script's standard error passes through this process, which erases the progress line before
 * each message. Its standard output is kept for the caller. There, a line "step: TEXT" says what
 * the script is doing, which the progress line then shows.
 *
 * The script and its descendants form a process group. It gets SIGTERM when this process is
 * interrupted or dies, so that the script can remove its temporary files. */
#ifndef BUILD_SCRIPT_H
#define BUILD_SCRIPT_H

#include "base/os/exit_code.h"

constexpr int BUILD_OUTPUT_SIZE = 4096; /* The scripts print only a few short lines. */

/* `words` has the script's path first, and nullptr last. `subject` names the build in the progress
 * line; nullptr: no such line is shown. Returns the script's exit status, or EXIT_INTERRUPTED. */
enum exit_code build_script_run(const char *const *words, const char *subject,
                                char output[BUILD_OUTPUT_SIZE]);

#endif
