/* engine_wasm.c - the functions that a page calls. Texts go through memory:
 *
 *     engine_input(size) --> the page writes a text there, which ends with a 0
 *     engine_...()       --> 1: done; 0: not possible, and the answer says why
 *     engine_answer()    --> the page reads the answer, which ends with a 0
 *
 * A node that fails an assertion ends the instance, as it would end a process. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/confinement/temporary_state.h"
#include "node/catalog/node_dialect.h"
#include "node/catalog/own_library.h"
#include "node/catalog/programs.h"
#include "node/machine/shared_object.h"
#include "play.h"

#define EXPORT(type, name, ...)                                                                    \
    __attribute__((export_name(#name))) type name(__VA_ARGS__);                                    \
    type name(__VA_ARGS__)

static struct play play;
static char *input;

EXPORT(char *, engine_input, size_t size) {
    free(input);
    input = malloc(size);
    return input;
}
EXPORT(const char *, engine_answer, void) { return play.answer != NULL ? play.answer : ""; }

EXPORT(int, engine_open, void) { return play_open(&play, input, strlen(input)); }
EXPORT(int, engine_open_seed, void) { return play_open_seed(&play, input); }
EXPORT(int, engine_digest, void) { return play_digest(&play, input); }

EXPORT(void, engine_go, size_t place) { play_go(&play, place); }
EXPORT(int, engine_take, void) { return play_take(&play, input); }

EXPORT(void, engine_lines, void) { play_lines(&play); }
EXPORT(void, engine_enabled, void) { play_enabled(&play); }
EXPORT(void, engine_state, void) { play_state(&play); }
EXPORT(void, engine_text, void) { play_text(&play); }

/* engine.js links the mutant, and returns the address of the symbol. NULL: the page lacks that mutant. */
__attribute__((import_module("page"), import_name("mutant_symbol"))) const void *
page_mutant_symbol(const char *id, const char *symbol);

const void *own_library_symbol(const char *directory, const char *name, const char *symbol,
                               struct node_problem *problem) {
    (void)directory;
    const void *address = page_mutant_symbol(name, symbol);
    if (address == NULL)
        snprintf(problem->text, sizeof problem->text,
                 "this page lacks mutant:%s; write a page for it with raftsim report --play", name);
    return address;
}

/* A page runs no node of host.h. */
const struct node_impl *node_with_dialects(const struct host_impl *core, const char *name,
                                           struct node_problem *problem) {
    (void)core, (void)name, (void)problem;
    return NULL;
}

/* A page has no real files. */
void temporary_state_forget(void) {}

const char *temporary_state_after_event(bool is_start) {
    (void)is_start;
    return NULL;
}

/* A page has no shared libraries of users. */
bool shared_is_meant(const char *name) {
    (void)name;
    return false;
}

bool shared_exists(const char *name) { return shared_is_meant(name); }

const char *shared_name_advice(const char *name) {
    (void)name;
    return "";
}

bool shared_open(const char *path, const char *symbol, const char *alternative,
                 struct shared_object *out, struct shared_error *error) {
    (void)path, (void)symbol, (void)alternative, (void)out, (void)error;
    return false;
}

bool shared_renew(struct shared_object *object) {
    (void)object;
    return false;
}

bool shared_fail(struct shared_error *error, const char *format, ...) {
    (void)error, (void)format;
    return false;
}

/* Nor has it programs. */
bool program_is_meant(const char *path) { return shared_is_meant(path); }

const struct node_impl *program_open(const char *path, bool is_on_command_line,
                                     struct node_problem *problem) {
    (void)path, (void)is_on_command_line, (void)problem;
    return NULL;
}
