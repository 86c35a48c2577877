/* fuzz_scenario.c - libFuzzer over scenarios: any text is read or has errors; what is read can be
 * printed, read back and played. A violation is no failure here: a scenario may demand what Raft
 * forbids. docs/contributing/recipes.md builds it:
 *
 *     build-targets/fuzz/fuzz_scenario NEW-CORPUS fuzz/corpus/scenario -max_len=2000 */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz.h"
#include "lines.h"
#include "node/catalog/nodes.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"
#include "run/scenario/scenario_print.h"

static struct simulator simulator;
static struct player player;

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    (void)argc;
    (void)argv;
    bool is_good = simulator_new(&simulator, &node_raft, CHECK_ALL);
    assert(is_good);
    return 0;
}

/* ---- mutations ---- */

/* Leaves a line out, repeats one elsewhere, or inserts an example of the grammar: most changes of
 * single bytes only lead to errors. */
size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed) {
    constexpr int LINE_MAX_SIZE = 200;
    char line[LINE_MAX_SIZE];
    uint64_t random = seed;
    size_t at = line_find(data, size, random_next(&random));
    size_t length = line_length(data, size, at);
    size_t to = line_find(data, size, random_next(&random));
    switch (random_next(&random) % 5) {
    case 0: return line_remove(data, size, at, length);
    case 1: return line_insert(data, size, size_max, to, data + at, length);
    case 2:
    case 3: {
        const char *example = grammar_table[random_next(&random) % FORM_COUNT].example;
        int count = snprintf(line, sizeof line, "%s\n", example);
        return line_insert(data, size, size_max, to, line, (size_t)count);
    }
    default: return LLVMFuzzerMutate(data, size, size_max);
    }
}

/* ---- one input ---- */

static void check_errors(const struct scenario_errors *errors) {
    assert(errors->count >= 1 && errors->count <= SCENARIO_ERRORS_MAX);
    for (uint32_t i = 0; i < errors->count; i++) {
        const struct scenario_error *e = &errors->items[i];
        assert(e->line >= 1 && e->column >= 1 && e->text[0] != 0);
    }
}

/* To be freed. */
static char *format(const struct scenario *s, size_t *size) {
    char *text = nullptr;
    FILE *out = open_memstream(&text, size);
    assert(out != nullptr);
    scenario_print(s, out);
    int status = fclose(out);
    assert(status == 0);
    return text;
}

/* The canonical form is read, and is its own canonical form. */
static void check_format(const struct scenario *s) {
    static struct scenario_errors errors;
    size_t size, size_again;
    struct scenario back;
    char *text = format(s, &size);
    bool is_read = scenario_parse(text, size, &back, &errors);
    if (!is_read)
        fprintf(stderr, "%u:%u: %s\n", errors.items[0].line, errors.items[0].column,
                errors.items[0].text);
    assert(is_read);
    char *again = format(&back, &size_again);
    assert(size == size_again && memcmp(text, again, size) == 0);
    scenario_free(&back);
    free(text);
    free(again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    constexpr int EVENTS_MAX = 3000;
    static struct scenario_errors errors;
    static struct play_result result;
    struct scenario s;
    if (!scenario_parse((const char *)data, size, &s, &errors)) {
        check_errors(&errors);
        return 0;
    }
    check_format(&s);
    struct play_options options = {
        .seed = setup_seed(&s), .is_lenient = size % 2 == 0, .events_max = EVENTS_MAX};
    scenario_play(&player, &simulator, &s, &options, &result);
    scenario_free(&s);
    return 0;
}
