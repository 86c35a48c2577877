/* manual.c - commands and options in roff, with the macros of man(7). */
#include "manual.h"

#include "command_table.h"
#include "option_table.h"

/* A hyphen that a reader may copy is a minus in roff. A line must not begin with a dot or a quote,
 * which would make it a request. */
static void print_words(FILE *out, const char *text) {
    bool begins_line = true;
    for (; *text != 0; text++) {
        if (begins_line && (*text == '.' || *text == '\'')) fputs("\\&", out);
        if (*text == '-') fputs("\\-", out);
        else if (*text == '\\') fputs("\\e", out);
        else fputc(*text, out);
        begins_line = *text == '\n';
    }
}

/* An empty line of the text begins a paragraph. */
static void print_paragraphs(FILE *out, const char *text) {
    for (const char *line = text; *line != 0;) {
        const char *end = line;
        while (*end != 0 && *end != '\n') end++;
        char words[256];
        snprintf(words, sizeof words, "%.*s", (int)(end - line), line);
        if (end == line) fputs(".PP\n", out);
        else print_words(out, words), fputc('\n', out);
        line = *end == 0 ? end : end + 1;
    }
}

static void print_manual_heading(FILE *out, const char *heading) {
    fprintf(out, ".PP\n%s:\n", heading);
}

static void print_manual_option(FILE *out, const struct option_row *row) {
    fputs(".TP\n\\fB", out);
    if (row->letter != 0) fprintf(out, "\\-%c\\fR, \\fB", row->letter);
    fputs("\\-\\-", out);
    print_words(out, row->name);
    fputs("\\fR", out);
    if (row->argument != nullptr) {
        fputs(" \\fI", out);
        print_words(out, row->argument);
        fputs("\\fR", out);
    }
    fputc('\n', out);
    print_words(out, row->help);
    fputc('\n', out);
}

static void print_command(FILE *out, const struct command_row *command) {
    fputs(".SS raftsim ", out);
    print_words(out, command->name);
    fputc(' ', out);
    print_words(out, command->arguments);
    fputc('\n', out);
    print_paragraphs(out, command->about);
    option_list(out, command->name, print_manual_heading, print_manual_option);
    if (command->examples[0] == 0) return;
    fputs(".PP\nExamples:\n.PP\n.nf\n", out);
    print_words(out, command->examples);
    fputs(".fi\n", out);
}

void manual_print(FILE *out) {
    for (size_t i = 0; i < command_count; i++) print_command(out, &command_table[i]);
}
