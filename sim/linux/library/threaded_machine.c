/* threaded_machine.c - each call of machine.h is a new thread in the machine's process. The call ends
 * when that thread has returned and all others wait. Between calls, no thread runs. */
#include "threaded_machine.h"

#include <signal.h>
#include <stdlib.h>

#include "linux/kernel/threads/scheduler.h"
#include "machine_proxy.h"
#include "simulated_process.h"

/* The memory that raftsim reserves for a machine. */
struct machine {
    struct machine_environment environment;
    struct simulated_process *process;
};

static const struct machine_impl *inner;
static struct machine_impl outer;

static void *state;                    /* The memory that the library has asked for. */
static struct machine_host *own_files; /* nullptr: the process is no store. */
static const struct machine_environment *own_environment;

/* ---- calls ---- */

enum function {
    START,
    OPEN,
    APPLY,
    QUERY,
    QUERY_BYTES,
    SAVE,
    LOAD,
    INVARIANT,
    DESCRIBE,
    APPLIED,
    DRAW,
    DRAW_BYTES
};

struct call {
    enum function function;
    const void *input;
    size_t input_size;
    void *output;
    size_t output_max;
    struct machine_host *files;
    struct machine_dice *dice;
    bool is_question;
    uint64_t result;
    const char *error;
};

static uint64_t call_inner(struct call *c) {
    switch (c->function) {
    case START: inner->start(state); return 0;
    case OPEN: c->error = inner->open(state, c->files); return 0;
    case APPLY: return inner->apply(state, c->input, c->output, c->output_max);
    case QUERY: return inner->query(state, c->input, c->output, c->output_max);
    case QUERY_BYTES:
        return inner->query_bytes(state, c->input, c->input_size, c->output, c->output_max);
    case SAVE: return inner->save(state, c->output, c->output_max);
    case LOAD: return inner->load(state, c->input, c->input_size);
    case INVARIANT: return inner->invariant(state, c->output, c->output_max);
    case DESCRIBE: return inner->describe(state, c->output, c->output_max);
    case APPLIED: return inner->applied(state);
    case DRAW: inner->draw(c->dice, c->is_question, c->output, c->output_max); return 0;
    case DRAW_BYTES: return inner->draw_bytes(c->dice, c->is_question, c->output, c->output_max);
    }
    __builtin_trap();
}

static void call_main(void *argument) {
    struct call *c = argument;
    machine_proxy_note_caller();
    if (c->function == START || c->function == OPEN) state = calloc(1, inner->size);
    c->result = call_inner(c);
}

/* Returns the result of the function, or 0 if the process has failed. */
static uint64_t run(struct machine *m, struct call *c) {
    simulated_process_enter(m->process);
    if (simulated_process_failure() != nullptr) return 0;
    machine_proxy_begin_call(&m->environment);
    scheduler_wake_expired();
    if (simulated_process_call(call_main, c)) return c->result;
    const struct process_failure *failure = simulated_process_failure();
    kernel_host->log(kernel_host, failure->text);
    m->environment.failed(m->environment.context, failure->kind, failure->text);
    return 0;
}

/* ---- the life of a machine ---- */

static void start_process(struct machine *m, struct machine_host *files) {
    m->process = simulated_process_start(m->environment.node, m->environment.seed);
    machine_proxy_start(&m->environment, files);
    own_files = files;
    own_environment = &m->environment;
}

bool threaded_machine_note_range_sync(int file) {
    if (own_files == nullptr) return false;
    scheduler_enter_host();
    own_environment->calls->note_range_sync(own_files, file);
    scheduler_leave_host();
    return true;
}

static void start(void *machine) {
    start_process(machine, nullptr);
    run(machine, &(struct call){.function = START});
}

static const char *open_files(void *machine, struct machine_host *files) {
    struct call call = {.function = OPEN, .files = files};
    start_process(machine, files);
    run(machine, &call);
    return call.error;
}

static void stop(void *machine) { simulated_process_drop(((struct machine *)machine)->process); }

/* ---- its functions ---- */

static size_t apply(void *machine, const struct machine_command *command, char *reply, size_t max) {
    return run(machine,
               &(struct call){APPLY, .input = command, .output = reply, .output_max = max});
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    return run(machine,
               &(struct call){QUERY, .input = question, .output = reply, .output_max = max});
}

static size_t query_bytes(void *machine, const void *question, size_t size, char *reply,
                          size_t max) {
    return run(machine, &(struct call){QUERY_BYTES, .input = question, .input_size = size,
                                       .output = reply, .output_max = max});
}

static size_t save(void *machine, void *bytes, size_t max) {
    return run(machine, &(struct call){SAVE, .output = bytes, .output_max = max});
}

static bool load(void *machine, const void *bytes, size_t size) {
    return run(machine, &(struct call){LOAD, .input = bytes, .input_size = size}) != 0;
}

static size_t invariant(void *machine, char *text, size_t max) {
    return run(machine, &(struct call){INVARIANT, .output = text, .output_max = max});
}

static size_t describe(void *machine, char *text, size_t max) {
    return run(machine, &(struct call){DESCRIBE, .output = text, .output_max = max});
}

static uint64_t applied(void *machine) { return run(machine, &(struct call){.function = APPLIED}); }

/* ---- the workload ---- */

/* No machine could take the blame, so raftsim's own process aborts, as for any other library. */
static void abort_program(void *context, const char *kind, const char *text) {
    (void)context, (void)kind, (void)text;
    const long process = REAL(getpid, 0);
    const long thread = REAL(gettid, 0);
    REAL(tgkill, process, thread, SIGABRT);
}

/* Traces draw commands again, which must not move the allocations of any machine. So each command is
 * drawn in a process of its own. */
static size_t draw_in_new_process(struct call *call) {
    struct machine m = {.environment = {.failed = abort_program}};
    start_process(&m, nullptr);
    const size_t size = run(&m, call);
    stop(&m);
    return size;
}

static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    draw_in_new_process(&(struct call){DRAW, .output = text, .output_max = max, .dice = dice,
                                       .is_question = is_question});
}

static size_t draw_bytes(struct machine_dice *dice, bool is_question, void *bytes, size_t max) {
    return draw_in_new_process(&(struct call){DRAW_BYTES, .output = bytes, .output_max = max,
                                              .dice = dice, .is_question = is_question});
}

const struct machine_impl *threaded_machine_wrap(const struct machine_impl *impl) {
    inner = impl;
    outer =
        (struct machine_impl){.version = impl->version,
                              .supports = impl->supports,
                              .size = sizeof(struct machine),
                              .start = impl->start != nullptr ? start : nullptr,
                              .stop = stop,
                              .apply = impl->apply != nullptr ? apply : nullptr,
                              .query = impl->query != nullptr ? query : nullptr,
                              .save = impl->save != nullptr ? save : nullptr,
                              .load = impl->load != nullptr ? load : nullptr,
                              .draw = impl->draw != nullptr ? draw : nullptr,
                              .invariant = impl->invariant != nullptr ? invariant : nullptr,
                              .describe = impl->describe != nullptr ? describe : nullptr,
                              .draw_bytes = impl->draw_bytes != nullptr ? draw_bytes : nullptr,
                              .query_bytes = impl->query_bytes != nullptr ? query_bytes : nullptr,
                              .open = impl->open != nullptr ? open_files : nullptr,
                              .applied = impl->applied != nullptr ? applied : nullptr};
    return &outer;
}
