/* racing_machine.c - a state machine without state, each of whose commands runs a race. */
#include <raftsim/machine.h>
#include <raftsim/threaded.h>
#include <stdio.h>

bool race(void);

static void start(void *machine) { (void)machine; }

static size_t apply(void *machine, const struct machine_command *command, char *reply, size_t max) {
    (void)machine, (void)command, (void)reply, (void)max;
    if (!race()) threaded_panic("two owners", "both threads have claimed it");
    return 0;
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    (void)machine, (void)question, (void)reply, (void)max;
    return 0;
}

static size_t save(void *machine, void *bytes, size_t max) {
    (void)machine, (void)bytes, (void)max;
    return 0;
}

static bool load(void *machine, const void *bytes, size_t size) {
    (void)machine, (void)bytes;
    return size == 0;
}

static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    (void)dice, (void)is_question;
    snprintf(text, max, "race");
}

THREADED_LIBRARY;

const struct machine_impl raftsim_machine = {.version = MACHINE_VERSION,
                                             .start = start,
                                             .apply = apply,
                                             .query = query,
                                             .save = save,
                                             .load = load,
                                             .draw = draw};
