#include "benchmark_file.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/store.h"
#include "repro_command.h"
#include "run/scenario/scenario_print.h"
#include "search/compare/benchmark_scenario.h"

/* Adds the path of the file to the command. */
static bool save_benchmark_run(const struct common_options *o, struct benchmark_choice run,
                               bool is_checked, struct text *command) {
    char path[PATH_MAX];
    struct scenario scenario;
    struct store_error error;
    if (!benchmark_scenario(&o->campaign, run.index, run.seed, is_checked, &scenario)) return false;
    char *text = exit_if_null(scenario_to_text(&scenario));
    snprintf(path, sizeof path, "%s/%s-%s", o->out_dir, benchmark_name(run.index).text,
             is_checked ? "failure" : "slow-recovery");
    const bool is_saved = store_scenario(path, text, &error);
    free(text);
    scenario_free(&scenario);
    text_add(command, " ");
    text_add_quoted(command, path);
    return is_saved;
}

char *benchmark_save(const struct common_options *o, const struct benchmark_choice *runs,
                     size_t count, bool is_checked) {
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    text_add_quoted(&t, o->program);
    text_add(&t, " replay");
    for (size_t i = 0; i < count; i++)
        if (!save_benchmark_run(o, runs[i], is_checked, &t)) return nullptr;
    repro_add_node(o->campaign.impl, &t);
    /* Only a single scenario can be traced. */
    text_add(&t, "%s %s", is_checked ? " --expect pass" : "", count == 1 ? "--trace" : "-v");
    return t.is_cut ? nullptr : exit_if_null(strdup(command));
}
