/* completion.c - generates the shell completions. The values that an option completes are
 * derived from the `argument` and `expected` texts of its row. */
#include "completion.h"

#include <string.h>

#include "command_table.h"
#include "option_table.h"

/* ---- values ---- */

enum value_kind { VALUE_NONE, VALUE_OTHER, VALUE_FILE, VALUE_DIRECTORY, VALUE_NAMES, VALUE_WORDS };

struct value {
    enum value_kind kind;
    char names
        [64]; /* NAMES: the command whose lines begin with them. WORDS: the words, with blanks. */
};

/* "text, json" becomes "text json" if the row expects "text or json". */
static bool read_words(const struct option_row *row, char *words, size_t size) {
    char expected[64];
    struct text w = text_begin(words, size), e = text_begin(expected, sizeof expected);
    for (const char *at = row->argument; *at != 0;) {
        size_t length = strcspn(at, ",");
        text_add(&w, "%s%.*s", w.length > 0 ? " " : "", (int)length, at);
        text_add(&e, "%s%.*s", e.length > 0 ? " or " : "", (int)length, at);
        at += length;
        at += strspn(at, ", ");
    }
    return strchr(words, ' ') != nullptr && strcmp(expected, row->expected) == 0;
}

static struct value value_of(const struct option_row *row) {
    static const char program[] = "'raftsim ";
    struct value v = {.kind = VALUE_NONE};
    if (row->argument == nullptr) return v;
    if (row->kind == OPTION_NUMBER) return (struct value){.kind = VALUE_OTHER};
    const char *names = strstr(row->expected, "'raftsim list ");
    if (names != nullptr) {
        names += strlen(program);
        v.kind = VALUE_NAMES;
        snprintf(v.names, sizeof v.names, "%.*s", (int)strcspn(names, "'"), names);
    } else if (strcmp(row->argument, "FILE") == 0) v.kind = VALUE_FILE;
    else if (strcmp(row->argument, "DIR") == 0) v.kind = VALUE_DIRECTORY;
    else v.kind = read_words(row, v.names, sizeof v.names) ? VALUE_WORDS : VALUE_OTHER;
    return v;
}

/* ---- arguments ---- */

/* The arguments that are not files, in their order. A command that is listed here completes no files. */
static const struct argument_row {
    const char *command, *previous; /* The argument follows the word `previous`. */
    struct value value;
} arguments[] = {
    {"new-node", "new-node", {VALUE_WORDS, "c cpp rust go python java"}},
    {"adapters", "adapters", {VALUE_WORDS, "build"}},
    {"adapters", "build", {VALUE_NAMES, "adapters"}},
    {"line-coverage", "line-coverage", {VALUE_NAMES, "adapters"}},
    {"explain", "explain", {VALUE_NAMES, "list signatures"}},
    {"completions", "completions", {VALUE_WORDS, "bash zsh fish"}},
};
constexpr int ARGUMENT_COUNT = sizeof arguments / sizeof arguments[0];

/* Prints something for each such argument of the command. Returns true if it takes files instead. */
static bool print_arguments(FILE *out, const struct command_row *c,
                            void (*print)(FILE *, const struct argument_row *)) {
    bool takes_files = c->arguments_max > 0;
    for (const struct argument_row *a = arguments; a < arguments + ARGUMENT_COUNT; a++) {
        if (strcmp(a->command, c->name) != 0) continue;
        print(out, a);
        takes_files = false;
    }
    return takes_files;
}

/* ---- texts ---- */

/* Within single quotes of a shell. The characters in `special` get a backslash. */
static void print_quoted(FILE *out, const char *text, size_t length, const char *special) {
    for (size_t i = 0; i < length; i++) {
        if (text[i] == '\'') fputs("'\\''", out);
        else if (text[i] == '\n') fputc(' ', out);
        else fprintf(out, "%s%c", strchr(special, text[i]) != nullptr ? "\\" : "", text[i]);
    }
}

/* Prints something for each option of the command. */
static void print_options(FILE *out, const struct command_row *c,
                          void (*print)(FILE *, const struct command_row *,
                                        const struct option_row *)) {
    for (size_t i = 0; i < option_count; i++)
        if (option_is_of(&option_table[i], c->name)) print(out, c, &option_table[i]);
}

/* ---- bash ---- */

static void bash_offer(FILE *out, struct value v) {
    switch (v.kind) {
    case VALUE_NONE:
    case VALUE_OTHER: fputs("COMPREPLY=()", out); break;
    case VALUE_FILE: fputs("mapfile -t COMPREPLY < <(compgen -f -- \"$word\")", out); break;
    case VALUE_DIRECTORY: fputs("mapfile -t COMPREPLY < <(compgen -d -- \"$word\")", out); break;
    case VALUE_WORDS: fprintf(out, "_raftsim_words \"%s\"", v.names); break;
    case VALUE_NAMES:
        fprintf(out, "_raftsim_words \"$(\"$program\" %s | cut -d ' ' -f 1)\"", v.names);
        break;
    }
}

static void bash_value(FILE *out, const struct command_row *c, const struct option_row *row) {
    struct value v = value_of(row);
    if (v.kind == VALUE_NONE) return;
    fprintf(out, "    %s:--%s", c->name, row->name);
    if (row->letter != 0) fprintf(out, " | %s:-%c", c->name, row->letter);
    fputs(") ", out);
    bash_offer(out, v);
    fputs("; return ;;\n", out);
}

static void bash_argument(FILE *out, const struct argument_row *a) {
    fprintf(out, "    %s:%s) [[ $word == -* ]] || { ", a->command, a->previous);
    bash_offer(out, a->value);
    fputs("; return; } ;;\n", out);
}

static void bash_option(FILE *out, const struct command_row *c, const struct option_row *row) {
    (void)c;
    fprintf(out, "--%s ", row->name);
}

void completion_bash(FILE *out) {
    fputs("# bash completion of raftsim, generated by `raftsim completions bash`\n"
          "_raftsim_words() {\n"
          "    compopt +o filenames 2>/dev/null # These would get a backslash before a colon.\n"
          "    mapfile -t COMPREPLY < <(compgen -W \"$1\" -- \"$word\")\n"
          "    # bash takes mutant:C01 for three words, and completes the last one.\n"
          "    [[ $COMP_WORDBREAKS != *:* ]] || "
          "COMPREPLY=(\"${COMPREPLY[@]#\"${word%\"${word##*:}\"}\"}\")\n"
          "}\n"
          "_raftsim() {\n"
          "    local words=() part program=${COMP_WORDS[0]}\n"
          "    for part in \"${COMP_WORDS[@]:0:COMP_CWORD+1}\"; do\n"
          "        if [[ $part == : || ${words[*]: -1} == *: ]]; then words[-1]+=$part\n"
          "        else words+=(\"$part\"); fi\n"
          "    done\n"
          "    local word=${words[-1]}\n"
          "    if [ \"$COMP_CWORD\" -eq 1 ]; then\n"
          "        _raftsim_words \"",
          out);
    for (size_t i = 0; i < command_count; i++) fprintf(out, "%s ", command_table[i].name);
    fputs("--help --version\"\n"
          "        return\n"
          "    fi\n"
          "    case ${words[1]}:${words[-2]} in\n",
          out);
    for (const struct command_row *c = command_table; c < command_table + command_count; c++) {
        print_options(out, c, bash_value);
        print_arguments(out, c, bash_argument);
    }
    fputs("    esac\n"
          "    case $word in\n"
          "    -*) ;;\n"
          "    *) mapfile -t COMPREPLY < <(compgen -f -- \"$word\"); return ;;\n"
          "    esac\n"
          "    case ${COMP_WORDS[1]} in\n",
          out);
    for (const struct command_row *c = command_table; c < command_table + command_count; c++) {
        fprintf(out, "    %s) _raftsim_words \"", c->name);
        print_options(out, c, bash_option);
        fputs("\" ;;\n", out);
    }
    fputs("    esac\n"
          "}\n"
          "complete -o filenames -F _raftsim raftsim\n",
          out);
}

/* ---- zsh ---- */

static void zsh_offer(FILE *out, struct value v) {
    switch (v.kind) {
    case VALUE_NONE:
    case VALUE_OTHER: break;
    case VALUE_FILE: fputs("_files", out); break;
    case VALUE_DIRECTORY: fputs("_files -/", out); break;
    case VALUE_WORDS: fprintf(out, "(%s)", v.names); break;
    case VALUE_NAMES: fprintf(out, " _raftsim_names %s", v.names); break;
    }
}

static void zsh_option(FILE *out, const struct command_row *c, const struct option_row *row) {
    (void)c;
    struct value v = value_of(row);
    fputs(" \\\n            ", out);
    if (row->letter != 0)
        fprintf(out, "'(-%c --%s)'{-%c,--%s}'[", row->letter, row->name, row->letter, row->name);
    else fprintf(out, "'*--%s[", row->name);
    print_quoted(out, row->help, strlen(row->help), "[]:\\");
    fputc(']', out);
    if (v.kind != VALUE_NONE) {
        fputc(':', out);
        print_quoted(out, row->argument, strlen(row->argument), ":\\");
        fputc(':', out);
    }
    zsh_offer(out, v);
    fputc('\'', out);
}

static void zsh_argument(FILE *out, const struct argument_row *a) {
    fputs(" \\\n            ':argument:", out);
    zsh_offer(out, a->value);
    fputc('\'', out);
}

void completion_zsh(FILE *out) {
    fputs("#compdef raftsim\n"
          "# zsh completion of raftsim, generated by `raftsim completions zsh`\n"
          "_raftsim_names() {\n"
          "    local -a names=(${(f)\"$(raftsim $@ | cut -d ' ' -f 1)\"})\n"
          "    compadd -a names\n"
          "}\n"
          "_raftsim() {\n"
          "    if (( CURRENT == 2 )); then\n"
          "        local -a commands=(",
          out);
    for (const struct command_row *c = command_table; c < command_table + command_count; c++) {
        fprintf(out, "\n            '%s:", c->name);
        print_quoted(out, c->summary, strlen(c->summary), ":\\");
        fputc('\'', out);
    }
    fputs(")\n"
          "        _describe command commands\n"
          "        return\n"
          "    fi\n"
          "    shift words\n"
          "    (( CURRENT-- ))\n"
          "    case $words[1] in\n",
          out);
    for (const struct command_row *c = command_table; c < command_table + command_count; c++) {
        fprintf(out, "    %s)\n        _arguments", c->name);
        print_options(out, c, zsh_option);
        fprintf(out, "%s ;;\n",
                print_arguments(out, c, zsh_argument) ? " \\\n            '*:file:_files'" : "");
    }
    fputs("    esac\n"
          "}\n"
          "# zsh either loads this file from its fpath as the function, or sources it.\n"
          "if [[ $funcstack[1] == _raftsim ]]; then _raftsim \"$@\"; else compdef _raftsim "
          "raftsim; fi\n",
          out);
}

/* ---- fish ---- */

static void fish_offer(FILE *out, struct value v) {
    switch (v.kind) {
    case VALUE_NONE: break;
    case VALUE_OTHER: fputs(" -x", out); break;
    case VALUE_FILE: fputs(" -r -F", out); break;
    case VALUE_DIRECTORY: fputs(" -x -a '(__fish_complete_directories)'", out); break;
    case VALUE_WORDS: fprintf(out, " -x -a '%s'", v.names); break;
    case VALUE_NAMES:
        fprintf(out, " -x -a '(raftsim %s | string split -f 1 \" \")'", v.names);
        break;
    }
}

static void fish_argument(FILE *out, const struct argument_row *a) {
    fprintf(out,
            "complete -c raftsim -n '__fish_seen_subcommand_from %s; and test (commandline "
            "-opc)[-1] = %s'",
            a->command, a->previous);
    fish_offer(out, a->value);
    fputc('\n', out);
}

static void fish_option(FILE *out, const struct command_row *c, const struct option_row *row) {
    fprintf(out, "complete -c raftsim -n '__fish_seen_subcommand_from %s' -l %s", c->name,
            row->name);
    if (row->letter != 0) fprintf(out, " -s %c", row->letter);
    fish_offer(out, value_of(row));
    fputs(" -d '", out);
    print_quoted(out, row->help, strlen(row->help), "\\");
    fputs("'\n", out);
}

void completion_fish(FILE *out) {
    fputs("# fish completion of raftsim, generated by `raftsim completions fish`\n"
          "complete -c raftsim -f\n",
          out);
    for (const struct command_row *c = command_table; c < command_table + command_count; c++) {
        fprintf(out, "complete -c raftsim -n __fish_use_subcommand -a %s -d '", c->name);
        print_quoted(out, c->summary, strlen(c->summary), "\\");
        fputs("'\n", out);
        if (print_arguments(out, c, fish_argument))
            fprintf(out, "complete -c raftsim -n '__fish_seen_subcommand_from %s' -F\n", c->name);
        print_options(out, c, fish_option);
    }
}
