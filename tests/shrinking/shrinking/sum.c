/* sum.c - a store that adds numbers from 5 to 9. It appends each text that draw() cannot have
 * generated to the real file `invented`. */
#include <raftsim/machine.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int number_in(const char *text, const char *verb) {
    if (strncmp(text, verb, strlen(verb)) == 0) {
        const char *digit = text + strlen(verb);
        if (digit[0] >= '5' && digit[0] <= '9' && digit[1] == '\0') return digit[0] - '0';
    }
    FILE *log = fopen("invented", "a");
    fprintf(log, "%s\n", text);
    fclose(log);
    return 0;
}

static void start(void *machine) {}

static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    int64_t *sum = machine;
    *sum += number_in(c->text, "add ");
    return 0;
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    number_in(question, "get ");
    return 0;
}

static size_t save(void *machine, void *bytes, size_t max) {
    if (sizeof(int64_t) <= max) memcpy(bytes, machine, sizeof(int64_t));
    return sizeof(int64_t);
}

static bool load(void *machine, const void *bytes, size_t size) {
    memcpy(machine, bytes, sizeof(int64_t));
    return true;
}

static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    snprintf(text, max, "%s %u", is_question ? "get" : "add", 5 + machine_roll(dice, 5));
}

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .size = sizeof(int64_t),
    .start = start,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
};
