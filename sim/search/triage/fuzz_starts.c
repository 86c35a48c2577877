/* fuzz_starts.c - reads the scenarios, and finds their node. */
#include "fuzz_starts.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/hash.h"
#include "base/os/os_error.h"
#include "node_choice.h"
#include "run/scenario/scenario_parse.h"
#include "search/fuzzing/near_corpus.h"

static bool has_directory(const char *parent, const char *name) {
    char path[PATH_MAX];
    struct text t = text_begin(path, sizeof path);
    text_add(&t, "%s/%s", parent, name);
    return path_is_directory(path);
}

bool fuzz_starts_are_meant(char *path) {
    struct file_list files;
    if (!path_is_directory(path)) return path_has_suffix(path, ".scn") || access(path, F_OK) == 0;
    if (has_directory(path, "choices") || has_directory(path, "actions")) return false;
    if (!file_list_make(&files, &path, 1)) return false;
    bool has_scenario = false;
    for (size_t i = 0; i < files.count; i++) has_scenario |= !path_is_directory(files.paths[i]);
    file_list_free(&files);
    return has_scenario;
}

/* The fuzz target opens its node by one name, which a mixed cluster does not have. */
static const struct node_impl *find_node(const struct common_options *o, const char *path,
                                         const char *input) {
    static struct scenario_errors errors;
    struct scenario s;
    const struct node_impl *impl = nullptr;
    if (!scenario_parse(input, strlen(input), &s, &errors)) {
        output_remark("%s: %s", path, errors.items[0].text);
        return nullptr;
    }
    if (o->has_node || scenario_find(&s, FORM_NODE_ONE) == nullptr)
        impl = node_of_scenario(o, path, &s);
    else output_remark("%s: cannot fuzz a mixed cluster; add --node", path);
    scenario_free(&s);
    return impl;
}

bool fuzz_starts_read(struct common_options *o, char **paths, size_t count,
                      struct fuzz_starts *out) {
    const struct common_options given = *o;
    if (!file_list_make(&out->files, paths, count)) {
        os_error_print("list the scenarios");
        return false;
    }
    out->items = exit_if_null(calloc(out->files.count, sizeof *out->items));
    for (size_t i = 0; i < out->files.count; i++) {
        const char *path = out->files.paths[i];
        struct fuzz_start *s = &out->items[i];
        if (path_has_suffix(path, ".run"))
            return output_fail("%s: expected a scenario; 'raftsim shrink' makes one of a saved run",
                               path);
        s->input = near_corpus_read(path, stderr);
        const struct node_impl *impl =
            s->input != nullptr ? find_node(&given, path, s->input) : nullptr;
        if (impl == nullptr) return false;
        if (out->fitting == 0) campaign_set_node(&o->campaign, impl);
        s->missing = strcmp(impl->name, o->campaign.impl->name) == 0
                         ? near_corpus_missing(s->input, &o->campaign, true)
                         : "another node or state machine than the first scenario";
        if (s->missing != nullptr) continue;
        out->fitting++;
        out->hash += XXH3_64bits(s->input, strlen(s->input));
    }
    return true;
}

void fuzz_starts_free(struct fuzz_starts *starts) {
    for (size_t i = 0; starts->items != nullptr && i < starts->files.count; i++)
        free(starts->items[i].input);
    free(starts->items);
    file_list_free(&starts->files);
}
