/* command_completions.c - raftsim completions: prints the completion script of a shell. */
#include <string.h>

#include "app/cli/completion.h"
#include "commands.h"

enum exit_code command_completions(const struct options *o) {
    const char *shell = o->file != nullptr ? o->file : "";
    if (strcmp(shell, "bash") == 0) completion_bash(stdout);
    else if (strcmp(shell, "zsh") == 0) completion_zsh(stdout);
    else if (strcmp(shell, "fish") == 0) completion_fish(stdout);
    else {
        output_remark("completions needs a shell: bash, zsh or fish");
        return EXIT_USAGE;
    }
    return EXIT_PASSED;
}
