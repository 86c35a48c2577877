/* repro_command.c - makes commands and names for runs from the options of their campaign. */
#include "repro_command.h"

#include <inttypes.h>
#include <string.h>

#include "node_pair.h"
#include "option_table.h"

void repro_command(const struct campaign *campaign, const char *program, uint64_t seed,
                   struct text *out) {
    text_add_quoted(out, program);
    text_add(out, " run --seed %" PRIu64, seed);
    option_print_repro(campaign, out);
}

/* A later option replaces an earlier setting of `observe`. */
void repro_at_level_0(const struct campaign *campaign, const char *program, struct text *out) {
    text_add_quoted(out, program);
    text_add(out, " run");
    option_print_repro(campaign, out);
    text_add(out, " --level 0");
}

const char *repro_options(const struct campaign *campaign) {
    static char options[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(options, sizeof options);
    option_print_repro(campaign, &t);
    return t.is_cut ? NULL : options + strspn(options, " ");
}

char *repro_sampling(const struct campaign *campaign) {
    char options[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(options, sizeof options);
    const struct campaign defaults = {
        .impl = campaign->impl, .request = PROFILE_REQUEST_DEFAULT, .enabled = CHECK_ALL};
    option_print_sampling(campaign, &defaults, &t);
    return exit_if_null(strdup(options + strspn(options, " ")));
}

void repro_node_name(const struct node_impl *impl, struct text *out) {
    enum { NAME_MAX_LENGTH = 40 };
    static const char mutant[] = "mutant:";
    struct node_name parts;
    char without_model[NODE_NAME_SIZE];
    const char *name = impl->name;
    if (node_model(impl) != NULL && node_name_parse(name, &parts)) {
        parts.model[0] = 0;
        if (node_name_format(&parts, without_model)) name = without_model;
    }
    const char *directory_end = strrchr(name, '/');
    if (directory_end != NULL) name = directory_end + 1;
    if (strncmp(name, mutant, strlen(mutant)) == 0) name += strlen(mutant);
    size_t length = strcspn(name, "\""); /* A quoted path ends at its closing quote. */
    text_add_file_name(out, name, length < NAME_MAX_LENGTH ? length : NAME_MAX_LENGTH);
}

void repro_file_stem(const struct campaign *campaign, const struct finding *finding,
                     struct text *out) {
    repro_node_name(campaign->impl, out);
    if (campaign->request.profile != PROFILE_DEFAULT)
        text_add(out, "-%s", profile_table[campaign->request.profile].name);
    text_add(out, "-seed-%" PRIu64 "-%s", finding->seed, finding_name(finding));
}
