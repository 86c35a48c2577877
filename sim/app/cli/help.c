/* help.c - the list of commands, and the help of each one, from their tables. */
#include "help.h"

#include <assert.h>
#include <string.h>

#include "option_table.h"

static const char help_end[] =
    "\n"
    "See 'raftsim COMMAND --help' for options and examples.\n"
    "\n"
    "Exit status:\n"
    "  0    passed\n"
    "  1    a check or an expectation failed, or a node crashed or hung\n"
    "  2    invalid arguments, or an unreadable or malformed input file\n"
    "  3    the cluster stalled, or the result is incomplete or inconclusive\n"
    "  4    nondeterminism: the same run gave two different results\n"
    "  5    internal or I/O error\n"
    "  130  interrupted\n";

static void print_commands(FILE *out) {
    fputs("raftsim - deterministic simulation testing and fuzzing for Raft\n\n"
          "usage: raftsim COMMAND [ARGUMENT]... [OPTION]...\n"
          "       raftsim --version\n",
          out);
    for (const struct command_row *c = command_table; c < command_table + command_count; c++) {
        if (c->heading != NULL) fprintf(out, "\n%s:\n", c->heading);
        fprintf(out, "  %-14s %s\n", c->name, c->summary);
    }
    fputs(help_end, out);
}

static void print_heading(FILE *out, const char *heading) { fprintf(out, "\n%s:\n", heading); }

static void print_option(FILE *out, const struct option_row *row) {
    char left[64];
    struct text t = text_begin(left, sizeof left);
    if (row->letter != 0) text_add(&t, "-%c, ", row->letter);
    text_add(&t, "--%s", row->name);
    if (row->argument != NULL) text_add(&t, " %s", row->argument);
    assert(!t.is_cut);
    fprintf(out, "  %-20s %s\n", left, row->help);
}

void help_print(FILE *out, const struct command_row *command) {
    if (command == NULL) {
        print_commands(out);
        return;
    }
    fprintf(out, "usage: raftsim %s %s\n\n%s", command->name, command->arguments, command->about);
    option_list(out, command->name, print_heading, print_option);
    if (command->examples[0] != 0) fprintf(out, "\nExamples:\n%s", command->examples);
}

/* The first example of `run` is the one with a user's node. */
void help_print_brief(FILE *out, const struct command_row *command) {
    static const char *const common[] = {"node",  "seeds", "time", "keep-going", "profile",
                                         "nodes", "known", "base", "jobs",       "verbose"};
    if (strcmp(command->name, "run") != 0) {
        help_print(out, command);
        return;
    }
    fprintf(out, "usage: raftsim run %s\n\n%s", command->arguments, command->about);
    print_heading(out, "Common options");
    for (size_t i = 0; i < sizeof common / sizeof common[0]; i++)
        print_option(out, option_named("run", common[i]));
    fprintf(out, "\nExample:\n%.*s\n\nSee 'raftsim run --help' for all options.\n",
            (int)strcspn(command->examples, "\n"), command->examples);
}
