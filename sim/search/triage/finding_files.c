/* finding_files.c - chooses the names of a finding's files, and writes them. */
#include "finding_files.h"

#include <errno.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>

#include "base/common/store.h"
#include "base/os/path.h"
#include "run/scenario/file_list.h"
#include "shrink_progress.h"
#include "stored_scenario.h"

const char *finding_file(const struct finding *f) {
    if (f->shrunk_path != nullptr) return f->shrunk_path;
    return f->saved_run != nullptr ? f->saved_run : f->scenario;
}

/* ---- the scenario ---- */

static void name_scenario(struct finding *f, const char *scenario, bool is_saved) {
    char command[OUTPUT_COMMAND_MAX];
    struct text again = text_begin(command, sizeof command);
    shrink_add_command(&again, f->options->program, is_saved ? scenario : finding_file(f),
                       scenario);
    shrink_add_known(&again, f->run.known);
    if (f->shrunk.is_cut_short && !again.is_cut) finding_set(&f->shrink_again, command);
    if (is_saved) finding_set(&f->scenario, scenario);
}

void finding_shrink(struct finding *f, struct shrink_input run) {
    char scenario[PATH_MAX];
    const char *file = finding_file(f);
    if (run.budget == 0) run.budget = SHRINK_BUDGET;
    if (file != nullptr) path_beside(file, ".scn", scenario, sizeof scenario);
    const bool is_done = shrink_and_save(&run, file != nullptr ? scenario : nullptr, &f->shrunk);
    if (file != nullptr) name_scenario(f, scenario, is_done && f->shrunk.text != nullptr);
    if (f->shrunk.failure != nullptr && !f->shrunk.is_of_other_run)
        f->shrunk_circumstances = f->shrunk.failure->circumstances;
}

static void save_shrunk_scenario(struct finding *f) {
    char path[PATH_MAX];
    struct store_error error;
    path_beside(finding_file(f), ".scn", path, sizeof path);
    const bool is_saved =
        f->shrunk.text != nullptr &&
        (store_file(path, STORE_SCENARIO, f->shrunk.text, f->shrunk.size, &error) ||
         output_fail("%s", error.text));
    name_scenario(f, path, is_saved);
}

/* ---- the run ---- */

static bool stem_has_file(const struct finding *f, const char *stem) {
    static const char *const suffixes[] = {".run", ".scn", ".html"};
    for (size_t i = 0; i < sizeof suffixes / sizeof suffixes[0]; i++) {
        char path[2 * PATH_MAX];
        struct stat status;
        snprintf(path, sizeof path, "%s/%s%s", f->options->out_dir, stem, suffixes[i]);
        if (lstat(path, &status) == 0) return true;
    }
    return false;
}

static void choose_stem(const struct finding *f, char stem[NAME_MAX + 20]) {
    snprintf(stem, NAME_MAX + 20, "%s", f->stem);
    for (uint32_t number = 2; f->is_irreplaceable && stem_has_file(f, stem); number++)
        snprintf(stem, NAME_MAX + 20, "%s-%u", f->stem, number);
}

static bool save_as_scenario(struct finding *f, const char *stem) {
    char path[PATH_MAX], command[OUTPUT_COMMAND_MAX];
    struct store_error error;
    struct text again = text_begin(command, sizeof command);
    if (snprintf(path, sizeof path, "%s/%s", f->options->out_dir, stem) >= PATH_MAX)
        return output_fail("--out: the path is too long");
    if (!store_scenario(path, f->unsaved_scenario, &error))
        return output_fail("--out: %s", error.text);
    const bool names_node = scenario_find(f->run.scenario, FORM_NODE) != nullptr;
    stored_scenario_add_command(f->options, path, names_node ? nullptr : f->run.impl, &again);
    finding_set(&f->scenario, path);
    finding_set(&f->again, again.is_cut ? nullptr : command);
    return true;
}

static bool save_as_run(struct finding *f, const char *stem) {
    char path[PATH_MAX];
    struct saved_run_error error;
    snprintf(path, sizeof path, "%s/", f->options->out_dir);
    if (!store_make_directories(path))
        return output_fail("cannot create %s: %s", path, strerror(errno));
    if (!saved_run_path(f->options->out_dir, stem, &f->unsaved, path, sizeof path, &error) ||
        !saved_run_save(path, &f->unsaved, &error))
        return output_fail("%s", error.text);
    finding_set(&f->saved_run, path);
    return true;
}

bool finding_save(struct finding *f) {
    char stem[NAME_MAX + 20];
    if (f->stem[0] == 0 || finding_file(f) != nullptr) return true;
    choose_stem(f, stem);
    if (!(f->unsaved_scenario != nullptr ? save_as_scenario : save_as_run)(f, stem)) return false;
    if (f->shrunk.state != nullptr) save_shrunk_scenario(f);
    return true;
}
