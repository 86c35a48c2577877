#include "benchmark_file.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/store.h"
#include "repro_command.h"
#include "run/scenario/scenario_print.h"
#include "search/compare/benchmark_scenario.h"

char *benchmark_save(const struct common_options *o, size_t index, uint64_t seed, bool is_checked) {
    char path[PATH_MAX], command[OUTPUT_COMMAND_MAX];
    struct scenario scenario;
    struct store_error error;
    if (!benchmark_scenario(&o->campaign, index, seed, is_checked, &scenario)) return NULL;
    char *text = exit_if_null(scenario_to_text(&scenario));
    snprintf(path, sizeof path, "%s/%s-%s", o->out_dir, benchmark_texts[index].name,
             is_checked ? "failure" : "slow-recovery");
    const bool is_saved = store_scenario(path, text, &error);
    free(text);
    scenario_free(&scenario);
    struct text t = text_begin(command, sizeof command);
    text_add_quoted(&t, o->program);
    text_add(&t, " replay ");
    text_add_quoted(&t, path);
    repro_add_node(o->campaign.impl, &t);
    text_add(&t, "%s --trace", is_checked ? " --expect pass" : "");
    return is_saved && !t.is_cut ? exit_if_null(strdup(command)) : NULL;
}
