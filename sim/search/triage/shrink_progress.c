/* shrink_progress.c - shows the progress of the shrinker, and saves its results. */
#include "shrink_progress.h"

#include <inttypes.h>
#include <string.h>

#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "base/os/terminal/output.h"
#include "base/os/terminal/progress_line.h"
#include "node/catalog/programs.h"
#include "search/campaign/known.h"

struct watch {
    const char *path;
    const struct shrink_input *input;
    struct progress_line line;
    uint32_t saved_version;
    double saved_at;
};

static bool save_text(const struct watch *w, const struct shrink_result *r) {
    const enum store_kind kind = w->input->is_recorded_only ? STORE_EXPORT : STORE_SCENARIO;
    struct store_error error;
    return store_file(w->path, kind, r->text, r->size, &error) || output_fail("%s", error.text);
}

/* The number of replays is not known in advance, so only a limit bounds what remains. */
static void show_progress(struct watch *w, const struct shrink_result *r) {
    char words[OUTPUT_TEXT_MAX];
    struct text t = text_begin(words, sizeof words);
    const struct shrink_state *state = r->state;
    const uint64_t budget = w->input->budget, work = state->work < budget ? state->work : budget;
    const char *signature = w->input->signature;
    if (signature[0] != 0) text_add(&t, "found %.*s; ", (int)strcspn(signature, "/"), signature);
    if (state->length_first == 0) text_add(&t, "recording the run");
    else if (state->is_continuing) text_add(&t, "searching for its harm");
    else text_add(&t, "shrinking: %zu of %zu statements", state->length, state->length_first);
    if (state->is_confirming)
        text_add(&t, ", confirming the %s%s", state->is_stall ? "stall" : "failure",
                 r->is_interrupted ? " (Ctrl-C skips that)" : "");
    else if (state->is_continuing) text_add(&t, ", %" PRIu64 " runs", (uint64_t)state->replays);
    else if (state->is_searching) text_add(&t, ", looking for a better run that fails too");
    else if (state->length_first > 0) {
        text_add(&t, ", %" PRIu64 " replays", (uint64_t)state->replays);
        if (budget > 0) text_add(&t, ", %" PRIu64 "%% of the budget", 100 * work / budget);
        if (w->input->seconds > r->seconds)
            text_add(&t, ", at most %.0f s left", w->input->seconds - r->seconds);
    }
    progress_line_show(&w->line, "%s", words);
}

/* A better text is saved at most once a second, so that little is lost if raftsim is killed. */
static void on_progress(void *context, const struct shrink_result *r) {
    struct watch *w = context;
    if (progress_line_is_due(&w->line)) show_progress(w, r);
    if (w->path == nullptr || r->version == w->saved_version || r->seconds <= w->saved_at + 1)
        return;
    w->saved_version = r->version;
    w->saved_at = r->seconds;
    if (!store_is_stream(w->path)) save_text(w, r);
}

static void print_problem(const struct shrink_input *input, const struct shrink_result *r) {
    const char *assertion = r->state->progress.crash.assertion;
    if (input->further != nullptr && !r->has_died) return;
    if (r->has_died) /* The best text so far remains valid. */
        output_remark("the shrinker crashed: %s", assertion[0] != 0 ? assertion : "unknown cause");
    else if (r->text == nullptr && r->is_interrupted && !interrupt_is_external())
        output_remark("the run was not written as a scenario, because of the time limit");
    else if (r->text == nullptr && r->is_interrupted)
        output_remark("shrinking was interrupted before it had a scenario");
    else if (r->text == nullptr && r->is_late)
        output_remark("cannot shrink the run: its replay exceeded the time limit");
    else if (r->text == nullptr && r->state->is_too_long)
        output_remark("cannot write the run as a scenario: it would have more than %d MiB",
                      SHRINK_TEXT_MAX >> 20);
    else if (r->text == nullptr && r->state->has_failure && !r->is_cut_short)
        output_remark(
            "cannot shrink the run: its actions do not reproduce the failure as a scenario; "
            "unless 'raftsim run --check-determinism' blames the node, that is an internal error "
            "of raftsim, so please report it");
}

bool shrink_and_save(const struct shrink_input *input, const char *path,
                     struct shrink_result *out) {
    struct watch w = {.path = path, .input = input};
    progress_line_begin(&w.line);
    bool has_run = shrink_driver_run(input, on_progress, &w, out);
    progress_line_clear(&w.line);
    if (!has_run) {
        os_error_print("start the shrinker");
        return false;
    }
    print_problem(input, out);
    return out->text == nullptr || path == nullptr || save_text(&w, out);
}

void shrink_add_command(struct text *t, const char *program, const char *from, const char *to) {
    text_add_quoted(t, program);
    text_add(t, " shrink ");
    text_add_quoted(t, from);
    text_add(t, " -o ");
    text_add_quoted(t, to);
    program_add_option(t);
}

void shrink_add_known(struct text *t, const struct known_list *known) {
    if (known == nullptr || known->path == nullptr) return;
    text_add(t, " --known ");
    text_add_quoted(t, known->path);
}

void shrink_print_resume(const struct shrink_input *input, const char *program, const char *from,
                         const char *to) {
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    shrink_add_command(&t, program, from, to);
    shrink_add_known(&t, input->known);
    fprintf(stderr, "raftsim: shrinking was cut short; continue with: %s\n", command);
}
