/* command_shrink.c - raftsim shrink: finds the shortest scenario that fails in the same way. */
#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "commands.h"
#include "search/triage/known_policy.h"
#include "search/triage/run_file.h"
#include "search/triage/shrink_progress.h"

/* Without a result, shrinking can only begin again from the input. */
static void report_cut(const struct options *o, const struct shrink_input *input,
                       const struct shrink_result *r) {
    const bool has_file = o->output != nullptr && !store_is_stream(o->output);
    const char *output = has_file ? o->output : "shrunk.scn";
    if (r->text != nullptr && !has_file)
        fprintf(stderr, "raftsim: save the scenario on %s as %s\n",
                o->output != nullptr ? o->output : "standard output", output);
    /* A file that the user saves is the user's, so it cannot be shrunk in place. */
    shrink_print_resume(input, o->common.program, r->text != nullptr ? output : o->file,
                        r->text != nullptr && !has_file ? "shorter.scn" : output);
}

static enum exit_code show(const struct options *o, const struct shrink_result *r) {
    if (!r->state->has_failure && !r->is_cut_short)
        fprintf(stderr, "raftsim: %s: no check fires, so there is nothing to shrink\n", o->file);
    if (!r->state->has_failure || r->text == nullptr) return EXIT_UNREACHED;
    if (o->output == nullptr) fwrite(r->text, 1, r->size, stdout);
    fprintf(stderr, "%zu statements instead of %zu, after %llu replays in %.1f s%s%s\n",
            r->state->length, r->state->length_first, (unsigned long long)r->state->replays,
            r->seconds, o->output != nullptr ? ": " : "", o->output != nullptr ? o->output : "");
    return EXIT_PASSED;
}

static bool probe_output(const struct options *o) {
    struct store_error error;
    return o->output == nullptr || store_probe_file(o->output, STORE_SCENARIO, &error) ||
           output_fail("--output: %s", error.text);
}

enum exit_code command_shrink(const struct options *o) {
    struct run_file file;
    struct shrink_result result;
    if (!run_file_open(&file, &o->common, o->file)) return EXIT_USAGE;
    struct known_list known;
    if (!known_policy_load(&o->common, &known) || !probe_output(o)) {
        known_free(&known);
        run_file_close(&file);
        return EXIT_USAGE;
    }
    struct common_options common = o->common;
    common.campaign.known = &known;
    file.run.seconds = o->common.campaign.seconds;
    interrupt_catch();
    run_file_find_end(&file, &common);
    bool is_done = shrink_and_save(&file.run, o->output, &result);
    enum exit_code code = is_done ? show(o, &result) : EXIT_INTERNAL;
    if (is_done && result.is_cut_short) report_cut(o, &file.run, &result);
    if (is_done && result.is_interrupted) code = EXIT_INTERRUPTED;
    shrink_result_free(&result);
    known_free(&known);
    run_file_close(&file);
    return code;
}
