/* help.c - the list of commands, and the help of each one, from their tables. */
#include "help.h"

#include <assert.h>
#include <string.h>

#include "base/os/terminal/line_wrap.h"
#include "option_table.h"

static const char help_end[] =
    "\n"
    "See 'raftsim COMMAND --help' for options and examples.\n"
    "\n"
    "Exit status:\n"
    "  0    passed\n"
    "  1    a violation or an unmet expectation, or a node crashed or hung\n"
    "  2    invalid arguments, or an unreadable or malformed input file\n"
    "  3    a stall or a suspect, or the result is incomplete or inconclusive\n"
    "  4    nondeterminism: the same run gave two different results\n"
    "  5    internal or I/O error\n"
    "  130  interrupted\n";

static void print_help_row(FILE *out, int name_width, const char *name, const char *text) {
    char line[OUTPUT_TEXT_MAX];
    snprintf(line, sizeof line, "  %-*s %s", name_width, name, text);
    line_wrap_print(out, line, (size_t)name_width + 3, line_wrap_width(out));
}

/* The table's paragraphs are broken for 100 columns, so a narrower terminal gets them filled again. */
static void print_usage(FILE *out, const struct command_row *command) {
    constexpr int TABLE_WIDTH = 100;
    const size_t width = line_wrap_width(out);
    char about[OUTPUT_COMMAND_MAX];
    snprintf(about, sizeof about, "%s", command->about);
    for (char *at = about + 1; width < TABLE_WIDTH && (at = strchr(at, '\n')) != nullptr; at++)
        if (at[-1] != '\n' && at[1] > ' ') *at = ' ';
    fprintf(out, "usage: raftsim %s %s\n\n", command->name, command->arguments);
    for (char *rest = about; rest != nullptr && *rest != 0;) {
        const char *line = strsep(&rest, "\n");
        line_wrap_print(out, line, strspn(line, " "), width);
    }
}

static void print_commands(FILE *out) {
    fputs("raftsim - deterministic simulation testing and fuzzing for Raft\n\n"
          "usage: raftsim COMMAND [ARGUMENT]... [OPTION]...\n"
          "       raftsim --version\n"
          "\n"
          "Three ways to connect your Raft:\n"
          "  a library, through an adapter:  raftsim new-node LANGUAGE DIR\n"
          "  a server's executable:          raftsim new-node server DIR\n"
          "  a solution of MIT's lab:        raftsim lab DIR\n",
          out);
    const struct command_row *c = command_table;
    for (; c < command_find("bench"); c++) {
        if (c->heading != nullptr) fprintf(out, "\n%s:\n", c->heading);
        print_help_row(out, 14, c->name, c->summary);
    }
    fprintf(out, "\n%s:", c->heading);
    for (; c < command_table + command_count; c++)
        fprintf(out, "%s %s", c->heading != nullptr ? "" : ",", c->name);
    fputc('\n', out);
    fputs(help_end, out);
}

static void print_help_heading(FILE *out, const char *heading) { fprintf(out, "\n%s:\n", heading); }

static void print_option(FILE *out, const struct option_row *row) {
    char left[64];
    struct text t = text_begin(left, sizeof left);
    if (row->letter != 0) text_add(&t, "-%c, ", row->letter);
    text_add(&t, "--%s", row->name);
    if (row->argument != nullptr) text_add(&t, " %s", row->argument);
    assert(!t.is_cut);
    print_help_row(out, 20, left, row->help);
}

void help_print(FILE *out, const struct command_row *command) {
    if (command == nullptr) {
        print_commands(out);
        return;
    }
    print_usage(out, command);
    option_list(out, command->name, print_help_heading, print_option);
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
    print_usage(out, command);
    print_help_heading(out, "Common options");
    for (size_t i = 0; i < sizeof common / sizeof common[0]; i++)
        print_option(out, option_named("run", common[i]));
    fprintf(out, "\nExample:\n%.*s\n\nSee 'raftsim run --help' for all options.\n",
            (int)strcspn(command->examples, "\n"), command->examples);
}
