/* failure_files.c - shrinks a failing run and writes its HTML report. */
#include "failure_files.h"

#include "app/output/report/report_html.h"
#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "run/scenario/file_list.h"

static void name_scenario(struct failure_files *files, const struct known_list *known,
                          const char *program, const char *path, bool is_saved,
                          struct finding_context *about) {
    if (is_saved) about->scenario = files->scenario;
    struct text again = text_begin(files->shrink_again, sizeof files->shrink_again);
    shrink_add_command(&again, program, is_saved ? files->scenario : path, files->scenario);
    shrink_add_known(&again, known);
    if (files->result.is_cut_short && !again.is_cut) about->shrink_again = files->shrink_again;
}

void failure_files_shrink(struct failure_files *files, const struct shrink_input *run,
                          const char *program, const char *path, struct finding_context *about) {
    struct shrink_input shrunk = *run;
    if (shrunk.budget == 0) shrunk.budget = SHRINK_BUDGET;
    shrunk.confirms_witness = true;
    if (path != NULL) path_beside(path, ".scn", files->scenario, sizeof files->scenario);
    const bool is_shrunk =
        shrink_and_save(&shrunk, path != NULL ? files->scenario : NULL, &files->result) &&
        files->result.text != NULL;
    if (is_shrunk) {
        about->scenario_text = files->result.text;
        about->scenario_failure = files->result.failure;
        about->scenario_description = files->result.description;
        about->continuation = files->result.continuation;
        about->has_other_scenario = files->result.is_of_other_run;
    }
    if (path != NULL) name_scenario(files, run->known, program, path, is_shrunk, about);
}

void failure_files_save(struct failure_files *files, const struct known_list *known,
                        const char *program, const char *path, struct finding_context *about) {
    const struct shrink_result *r = &files->result;
    struct store_error error;
    path_beside(path, ".scn", files->scenario, sizeof files->scenario);
    const bool is_saved =
        r->text != NULL && (store_file(files->scenario, STORE_SCENARIO, r->text, r->size, &error) ||
                            output_fail("%s", error.text));
    name_scenario(files, known, program, path, is_saved, about);
}

void failure_files_report(struct failure_files *files, const struct shrink_input *run,
                          const char *program, const char *path, struct finding_context *about) {
    struct html_report report = {.run = {.run = *run, .program = program, .file = path},
                                 .shrunk = files->result,
                                 .shrunk_file = about->scenario};
    path_beside(path, ".html", files->report, sizeof files->report);
    if (!interrupt_signal && html_report_save(&report, files->report))
        about->report = files->report;
}

void failure_files_free(struct failure_files *files) { shrink_result_free(&files->result); }
