/* command_lab.c - raftsim lab: builds a solution of the Raft lab with sdk/lab/build.sh, and then
 * becomes `raftsim run`. The options are validated here, before the build takes its time. */
#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "app/cli/build_script.h"
#include "app/cli/option_table.h"
#include "base/os/path.h"
#include "commands.h"

/* The given options, and room for the words that this file and the builder add. */
constexpr int WORDS_MAX = OPTIONS_GIVEN_MAX + 16;

struct words {
    char *items[WORDS_MAX + 1]; /* Owned, up to a nullptr. */
    size_t count;
};

__attribute__((format(printf, 2, 3))) static void add(struct words *w, const char *format, ...) {
    char *word;
    va_list args;
    va_start(args, format);
    int length = vasprintf(&word, format, args);
    va_end(args);
    assert(w->count < WORDS_MAX);
    w->items[w->count++] = exit_if_null(length < 0 ? nullptr : word);
}

static void add_option(struct words *w, const struct given_option *given) {
    if (given->row->argument == nullptr) add(w, "--%s", given->row->name);
    else add(w, "--%s=%s", given->row->name, given->value);
}

static void free_words(struct words *w) {
    for (size_t i = 0; i < w->count; i++) free(w->items[i]);
}

static bool is_among(const struct given_option *given, const char *const *names) {
    while (*names != nullptr && strcmp(*names, given->row->name) != 0) names++;
    return *names != nullptr;
}

/* `output` receives the options with which `raftsim run` tests the node, one in each line. */
static enum exit_code build_lab(const struct options *o, const char *sdk, const char *directory,
                                char output[BUILD_OUTPUT_SIZE]) {
    struct words w = {0};
    add(&w, "%s/lab/build.sh", sdk);
    add(&w, "%s", o->common.program);
    add(&w, "%s", directory);
    for (size_t i = 0; i < o->given_count; i++) add_option(&w, &o->given[i]);
    if (!o->common.is_quiet && !path_is_directory("build/lab"))
        fputs("preparing the build; the first one can take a few minutes\n", stderr);
    enum exit_code code = build_script_run((const char *const *)w.items,
                                           o->common.is_quiet ? nullptr : "the lab", output);
    free_words(&w);
    return code;
}

/* The user's options come last, so that they override the others. */
static enum exit_code become_run(const struct options *o, char *output) {
    static const char *const of_builder[] = {"part", "field", nullptr};
    static const char *const of_seeds[] = {"seed",  "seeds",        "continue",
                                           "shard", "update-rates", nullptr};
    struct words w = {0};
    add(&w, "%s", o->common.program);
    add(&w, "run");
    for (const char *line; (line = strsep(&output, "\n")) != nullptr;)
        if (line[0] == '-') add(&w, "%s", line);
    bool selects_seeds = false;
    for (size_t i = 0; i < o->given_count; i++) {
        selects_seeds = selects_seeds || is_among(&o->given[i], of_seeds);
        if (!is_among(&o->given[i], of_builder)) add_option(&w, &o->given[i]);
    }
    if (!selects_seeds) add(&w, "--recheck");
    execvp(o->common.program, w.items);
    output_remark("cannot execute %s: %s", o->common.program, strerror(errno));
    free_words(&w);
    return EXIT_INTERNAL;
}

enum exit_code command_lab(const struct options *o) {
    const char *sdk = installed_directory("sdk"), *directory = o->file_count > 0 ? o->file : ".";
    if (sdk == nullptr) {
        output_remark("cannot find the directory sdk: it is not installed");
        return EXIT_INTERNAL;
    }
    if (o->given_count > OPTIONS_GIVEN_MAX) {
        output_remark("lab takes at most %d options", OPTIONS_GIVEN_MAX);
        return EXIT_USAGE;
    }
    DIR *readable = opendir(directory);
    if (readable == nullptr) {
        output_remark("cannot read the directory '%s': %s", directory, strerror(errno));
        return EXIT_USAGE;
    }
    closedir(readable);
    char output[BUILD_OUTPUT_SIZE];
    enum exit_code code = build_lab(o, sdk, directory, output);
    return code == EXIT_PASSED ? become_run(o, output) : code;
}
