/* trial_process.c - starts a trial through the shell, and shares an anonymous file with it. */
#include "trial_process.h"

#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/parse.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/subprocess.h"
#include "base/os/terminal/progress_line.h"
#include "node/catalog/nodes.h"

static const char variable[] = "RAFTSIM_TRIAL_FILE";

static struct trial_memory *map_memory(int file) {
    void *memory =
        mmap(nullptr, sizeof(struct trial_memory), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    return memory != MAP_FAILED ? memory : nullptr;
}

/* ---- in the parent ---- */

struct trials {
    const struct trial_subject *subject;
    int file;
    struct trial_memory *memory;
    uint32_t count;
    struct progress_line line;
};

static void inherit_file(void *context) {
    fcntl(((const struct trials *)context)->file, F_SETFD, 0);
}

static void wait_for_trial(struct trials *trials, struct subprocess *child, double deadline) {
    uint32_t pause_us = 0;
    while (subprocess_poll(child) == SUBPROCESS_RUNNING) {
        if (progress_line_is_due(&trials->line))
            progress_line_show(&trials->line, "%s nondeterminism: trial %u, at most %.0f s left",
                               trials->subject->divergence != nullptr ? "diagnosing" : "ruling out",
                               trials->count, deadline - clock_seconds());
        if (interrupt_signal || clock_seconds() > deadline) subprocess_kill(child);
        else subprocess_backoff(&pause_us);
    }
}

static bool run_trial(void *context, const struct trial_request *request,
                      struct trial_result *out) {
    struct trials *trials = context;
    struct trial_memory *memory = trials->memory;
    char command[OUTPUT_COMMAND_MAX], program[40], file[16];
    snprintf(program, sizeof program, "/proc/%ld/exe", (long)getpid());
    snprintf(file, sizeof file, "%d", trials->file);
    struct text t = text_begin(command, sizeof command);
    text_add(&t, "exec ");
    trials->subject->add_command(trials->subject->context, program, request->after, &t);
    if (request->is_traced) text_add(&t, " --trace --last 1");
    if (t.is_cut || interrupt_signal) return false;

    struct subprocess child;
    const struct subprocess_program shell = {
        .arguments = (const char *[]){"/bin/sh", "-c", command, nullptr},
        .variable = variable,
        .value = file,
        .prepare = inherit_file,
        .context = trials};
    memory->is_done = memory->watch.has_difference = false;
    memory->result = (struct trial_result){0};
    memory->watch.is_repeat = trials->count++ > 0;
    if (!subprocess_start_program(&child, shell, nullptr)) return false;
    wait_for_trial(trials, &child, request->deadline);
    *out = memory->result;
    if (memory->watch.has_difference) /* The start of the nodes counts as the first step. */
        out->difference_step = memory->watch.step > 0 ? memory->watch.step : 1;
    return memory->is_done;
}

/* To repeat the earlier seeds takes about as long as they have taken, and a few trials need to. */
static double time_limit(double seconds_so_far) {
    static const double least = 30, most = 300, factor = 8;
    double seconds = factor * seconds_so_far;
    return seconds < least ? least : seconds > most ? most : seconds;
}

static bool open_trials(struct trials *t, const struct trial_subject *subject) {
    *t = (struct trials){.subject = subject, .file = memfd_create("trial", MFD_CLOEXEC)};
    if (t->file >= 0 && ftruncate(t->file, sizeof *t->memory) == 0) t->memory = map_memory(t->file);
    progress_line_begin(&t->line);
    return t->memory != nullptr;
}

static void close_trials(struct trials *t) {
    progress_line_clear(&t->line);
    if (t->memory != nullptr) munmap(t->memory, sizeof *t->memory);
    if (t->file >= 0) close(t->file);
}

bool trial_process_passes(const struct trial_subject *subject, struct run_end *out) {
    const struct trial_request request = {.after = subject->earlier,
                                          .deadline = clock_seconds() +
                                                      time_limit(subject->seconds_so_far)};
    struct trials trials;
    struct trial_result result = {0};
    const bool has_run = open_trials(&trials, subject) && run_trial(&trials, &request, &result) &&
                         strcmp(trials.memory->build, node_build_id(subject->impl)) == 0;
    close_trials(&trials);
    *out = result.first;
    return has_run && out->signature[0] == 0;
}

static void diagnose(const struct trial_subject *subject, struct diagnosis *out) {
    struct trials trials;
    if (open_trials(&trials, subject)) {
        divergence_diagnose(
            &(struct diagnosis_input){.divergence = subject->divergence,
                                      .earlier = subject->earlier,
                                      .seconds = time_limit(subject->seconds_so_far),
                                      .run_trial = run_trial,
                                      .context = &trials},
            out);
    } else {
        os_fail("memfd_create");
        os_error_print("diagnose the nondeterminism");
        out->is_cut_short = true;
    }
    close_trials(&trials);
}

void trial_process_diagnose(const struct trial_subject *subject, struct nondeterminism *out) {
    *out = (struct nondeterminism){.divergence = *subject->divergence,
                                   .diagnosis.after = *subject->earlier,
                                   .language = node_language_of(subject->impl)};
    if (subject->has_trials) diagnose(subject, &out->diagnosis);
    struct text t = text_begin(out->command, sizeof out->command);
    subject->add_command(subject->context, subject->program, &out->diagnosis.after, &t);
    if (t.is_cut) out->command[0] = 0;
}

/* ---- in the trial ---- */

struct trial_memory *trial_process_memory(void) {
    const char *value = getenv(variable);
    uint64_t file;
    struct stat status;
    if (value == nullptr || parse_number(value, INT_MAX, &file) == nullptr) return nullptr;
    unsetenv(variable); /* The node must see the environment of a user's command. */
    if (fstat((int)file, &status) != 0 || status.st_size != sizeof(struct trial_memory))
        return nullptr;
    struct trial_memory *memory = map_memory((int)file);
    close((int)file);
    return memory;
}
