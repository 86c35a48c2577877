/* report_play.c - gives the page a scenario: the file as it is, or a recording of the run. */
#include "report_play.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/common/store.h"
#include "base/os/exit_code.h"
#include "base/os/terminal/output.h"
#include "node/catalog/node_pair.h"
#include "reports/play/play_page.h"
#include "run/scenario/scenario_print.h"

static bool save_play_page(const char *path, const char *title, const char *text) {
    struct store store;
    struct store_error error;
    FILE *out = store_open(&store, path, STORE_PLAY, &error);
    bool is_saved =
        out != nullptr && store_close(&store, out, play_page_write(out, title, text), &error);
    return is_saved || output_fail("%s", error.text);
}

static bool play_scenario(const struct scenario *s, const char *path) {
    const struct statement *title = scenario_find(s, FORM_TITLE);
    char *text = exit_if_null(scenario_to_text(s));
    bool is_saved = save_play_page(
        path, title != nullptr ? scenario_text(s, title->name) : "Untitled scenario", text);
    free(text);
    return is_saved;
}

/* The recording gets comments at its turning points. */
static bool play_recording(const struct shrink_input *run, const char *path) {
    struct shrink_input input = *run;
    struct shrink_result recorded;
    input.is_recorded_only = input.is_explained = true;
    bool is_saved = shrink_and_save(&input, nullptr, &recorded) && recorded.text != nullptr &&
                    save_play_page(path, input.title, recorded.text);
    shrink_result_free(&recorded);
    return is_saved;
}

/* Only a node that is or includes a shared library is strict, and only such a machine has a hash. */
const char *report_play_refusal(const struct report_run *run) {
    const struct node_impl *impl = run->run.impl;
    if (!impl->is_strict && machine_hash(node_machine(impl)) == 0 &&
        machine_hash(node_model(impl)) == 0)
        return nullptr;
    return "--play runs the simulator in the browser, which cannot load a node or a state machine "
           "from a shared library or a program; omit --play for an HTML report of this run";
}

bool report_play(struct report_run *run, const char *path) {
    if (play_engine_size == 0)
        return output_fail("cannot write %s: this build lacks the WebAssembly simulator; install "
                           "clang, lld, wasi-libc and compiler-rt for wasm32, and then raftsim "
                           "again (in a checkout: './dev play FILE'), or omit --play",
                           path);
    /* The text does not say what options have changed. */
    bool is_text = run->run.scenario != nullptr && !run->has_seed && !run->has_node;
    return is_text ? play_scenario(run->run.scenario, path) : play_recording(&run->run, path);
}
