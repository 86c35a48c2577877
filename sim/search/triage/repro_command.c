/* repro_command.c - makes commands and names for runs from the options of their campaign. */
#include "repro_command.h"

#include <inttypes.h>
#include <string.h>

#include "base/common/setting.h"
#include "node/catalog/node_mixed.h"
#include "node/catalog/node_name.h"
#include "node/catalog/node_pair.h"
#include "test.h"

/* ---- options ---- */

static void add_after(const struct campaign *c, struct text *out) {
    if (c->after.range_count > 0) text_add(out, " --after ");
    seed_list_print(&c->after, out);
}

static void add_nodes(const struct campaign *c, struct text *out) {
    text_add(out, " --nodes %u", c->request.nodes_min);
    if (c->request.nodes_max != c->request.nodes_min) text_add(out, "..%u", c->request.nodes_max);
}

static void add_steps(const struct campaign *c, struct text *out) {
    text_add(out, " --steps ");
    if (c->request.steps_min > 0) text_add(out, "%u..", c->request.steps_min);
    text_add(out, "%u", c->request.steps);
}

static void add_profile(const struct campaign *c, struct text *out) {
    text_add(out, " --profile %s", profile_table[c->request.profile].name);
}

static void add_part(const char *option, const char *part, struct text *out) {
    if (part[0] == 0) return;
    text_add(out, " --%s ", option);
    text_add_quoted(out, part);
}

/* The parts come from the name alone, because `merge` loads no library. */
void repro_add_node(const struct node_impl *impl, struct text *out) {
    struct node_name parts = {0};
    (void)node_name_parse(impl->name, &parts);
    add_part("node", parts.node, out);
    add_part("upgrade", parts.upgrade, out);
    add_part("machine", parts.machine, out);
    add_part("model", parts.model, out);
}

static void add_check_names(check_set set, const char *before, struct text *out) {
    for (int i = 0; i < CHECK_COUNT; i++)
        if (set >> i & 1) text_add(out, "%s%s", before, check_table[i].name);
}

/* The checks that are named, and "all" without the disabled ones if those are not the only ones. */
void repro_add_checks(const struct campaign *c, struct text *out) {
    const check_set named = c->named & c->enabled;
    if (c->enabled == CHECK_ALL && named == 0) return;
    const check_set first = c->enabled == named ? named & -named : 0;
    text_add(out, " --check %s", first != 0 ? check_table[__builtin_ctzll(first)].name : "all");
    if (first == 0) add_check_names(CHECK_ALL & ~c->enabled, ",-", out);
    add_check_names(named & ~first, ",", out);
}

static void add_ignored_list(const struct ignored *list, struct text *out) {
    for (const struct ignored_signature *s = list->items; s < list->items + list->count; s++) {
        text_add(out, s->message == IGNORED_OUTSIDE_PAPER ? " --check paper" : " --ignore ");
        if (s->message != IGNORED_OUTSIDE_PAPER) ignored_add_signature(out, *s);
    }
}

static void add_overrides(const struct campaign *c, struct text *out) {
    for (uint32_t i = 0; i < c->override_count; i++)
        text_add(out, " --set %s=%s", c->overrides[i].field->name,
                 setting_show(c->overrides[i].field, c->overrides[i].value));
    option_values_print(&c->option_overrides, " --set ", out);
}

void repro_add_relaxations(const struct common_options *o, const struct ignored *ignored,
                           struct text *out) {
    if (o->observe != OBSERVE_ALL) text_add(out, " --level %u", o->observe - OBSERVE_CALLS);
    add_ignored_list(ignored, out);
}

/* The order must not change, because the name of the list of --recheck is a hash of this text. */
void repro_add_options(const struct campaign *c, struct text *out) {
    add_after(c, out);
    add_nodes(c, out);
    add_steps(c, out);
    add_profile(c, out);
    repro_add_node(c->impl, out);
    repro_add_checks(c, out);
    add_ignored_list(&c->ignored, out);
    add_overrides(c, out);
    if (c->check_determinism) text_add(out, " --check-determinism");
    if (c->hang_seconds != CAMPAIGN_HANG_SECONDS)
        text_add(out, " --hang-after %us", c->hang_seconds);
}

static void add_unusual_request(const struct campaign *c, struct text *out) {
    const struct profile_request usual = PROFILE_REQUEST_DEFAULT;
    const struct profile_request *given = &c->request;
    if (given->nodes_min != usual.nodes_min || given->nodes_max != usual.nodes_max)
        add_nodes(c, out);
    if (given->steps_min != usual.steps_min || given->steps != usual.steps) add_steps(c, out);
    if (given->profile != usual.profile) add_profile(c, out);
}

void repro_add_selection(const struct campaign *c, struct text *out) {
    add_unusual_request(c, out);
    add_overrides(c, out);
}

/* The paths of libraries are left out, because they differ between machines. */
char *repro_sampling(const struct campaign *c) {
    char options[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(options, sizeof options);
    add_after(c, &t);
    add_unusual_request(c, &t);
    repro_add_checks(c, &t);
    add_ignored_list(&c->ignored, &t);
    add_overrides(c, &t);
    if (node_has(c->impl, HAS_TWO_BUILDS)) text_add(&t, " --upgrade");
    return exit_if_null(strdup(options + strspn(options, " ")));
}

/* ---- commands ---- */

/* The command has no --base, which would bound the warm-up. */
static void add_warm_up(const struct campaign *c, uint64_t seed, struct text *out) {
    struct cluster_config config;
    struct choices choices;
    campaign_draw(c, seed, nullptr, &config, &choices);
    if (config.warm_up > 0) text_add(out, " --set warm-up=%u", config.warm_up);
}

void repro_command(const struct campaign *campaign, const char *program, uint64_t seed,
                   struct text *out) {
    text_add_quoted(out, program);
    text_add(out, " run --seed %" PRIu64, seed);
    repro_add_options(campaign, out);
    if (campaign->request.bounds_warm_ups) add_warm_up(campaign, seed, out);
}

void repro_with_paper(const struct campaign *campaign, const char *program, struct text *out) {
    text_add_quoted(out, program);
    text_add(out, " run");
    repro_add_options(campaign, out);
    text_add(out, " --check paper --time 10m");
}

const char *repro_options(const struct campaign *campaign) {
    static char options[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(options, sizeof options);
    repro_add_options(campaign, &t);
    return t.is_cut ? nullptr : options + strspn(options, " ");
}

/* ---- file names ---- */

void repro_node_name(const struct node_impl *impl, struct text *out) {
    constexpr int NAME_MAX_LENGTH = 40;
    static const char mutant[] = "mutant:";
    struct node_name parts;
    char without_model[NODE_NAME_SIZE];
    const char *name = impl->name;
    if (node_model(impl) != nullptr && node_name_parse(name, &parts)) {
        parts.model[0] = 0;
        if (node_name_format(&parts, without_model)) name = without_model;
    }
    const char *directory_end = strrchr(name, '/');
    if (directory_end != nullptr) name = directory_end + 1;
    if (strncmp(name, mutant, strlen(mutant)) == 0) name += strlen(mutant);
    size_t length = strcspn(name, "\""); /* A quoted path ends at its closing quote. */
    text_add_file_name(out, name, length < NAME_MAX_LENGTH ? length : NAME_MAX_LENGTH);
}

void repro_file_stem(const struct campaign *campaign, const struct outcome *outcome,
                     struct text *out) {
    repro_node_name(campaign->impl, out);
    if (campaign->request.profile != PROFILE_DEFAULT)
        text_add(out, "-%s", profile_table[campaign->request.profile].name);
    text_add(out, "-seed-%" PRIu64 "-%s", outcome->seed, outcome_name(outcome));
}

/* ---- scenarios ---- */

static void add_option(struct text *out, const char *name, const char *value) {
    if (value == nullptr) return;
    text_add(out, " --%s ", name);
    text_add_quoted(out, value);
}

/* Adds the file, and the options that `replay` and `report` have in common. */
static void add_scenario(const struct finding *f, struct text *out) {
    const struct common_options *o = f->options;
    const struct job *job = f->test->job;
    text_add_quoted(out, f->test->path);
    if (o->has_node) {
        add_option(out, "node", job->impl->name);
    } else {
        add_option(out, "machine", o->machine);
        add_option(out, "model", o->model);
    }
    if (o->has_seeds || job->first != job->last) text_add(out, " --seed %" PRIu64, f->outcome.seed);
}

void repro_scenario(const struct finding *f, const char *program, const struct seed_list *after,
                    struct text *out) {
    const struct job *job = f->test->job;
    text_add_quoted(out, program);
    text_add(out, " replay ");
    add_scenario(f, out);
    if (after->range_count > 0) text_add(out, " --after ");
    seed_list_print(after, out);
    repro_add_checks(&f->campaign, out);
    repro_add_relaxations(f->options, &f->outcome.ignored, out);
    if (job->verdict == JOB_PASSED) text_add(out, " --expect pass");
    if (job->verdict == JOB_VIOLATED) text_add(out, " --expect %s", check_table[job->check].name);
}

const char *repro_scenario_report(const struct finding *f) {
    static char command[OUTPUT_COMMAND_MAX];
    const struct common_options *o = f->options;
    struct text t = text_begin(command, sizeof command);
    if (o->observe != OBSERVE_ALL || o->campaign.after.range_count > 0) return nullptr;
    text_add_quoted(&t, o->program);
    text_add(&t, " report ");
    add_scenario(f, &t);
    repro_add_checks(&o->campaign, &t);
    add_ignored_list(&f->outcome.ignored, &t);
    return t.is_cut ? nullptr : command;
}
