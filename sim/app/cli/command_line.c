/* command_line.c - parses the command line.
 *
 * The first word selects a row of command_table.c. getopt_long() then gets that command's rows of
 * option_table.c, and each value is stored as it is read. complete() checks what depends on several
 * options, because they may come in any order. */
#include "command_line.h"

#include <assert.h>
#include <ctype.h>
#include <getopt.h>
#include <inttypes.h>
#include <stdarg.h>
#include <string.h>
#include <unistd.h>

#include "app/output/project_note.h"
#include "base/common/setting.h"
#include "base/common/store.h"
#include "base/os/cpu_count.h"
#include "base/os/dependencies.h"
#include "base/os/warning.h"
#include "help.h"
#include "node/catalog/node_facts.h"
#include "node/catalog/node_mixed.h"
#include "node/catalog/programs.h"
#include "option_table.h"
#include "run/scenario/file_list.h"
#include "search/bench/detect_trial.h"
#include "search/judge/asked_settings.h"
#include "search/triage/named_outputs.h"

__attribute__((format(printf, 1, 2))) static bool fail(const char *format, ...) {
    va_list args;
    fputs("raftsim: ", stderr);
    va_start(args, format);
    vfprintf(stderr, format, args);
    va_end(args);
    fputc('\n', stderr);
    return false;
}

constexpr int SEEDS_DEFAULT = 1000;

/* These are the defaults of custom options; the other rows hold their own. Every command gets the
 * defaults of `run`, because several of them run campaigns or save files. */
static void set_defaults(struct options *o) {
    *o = (struct options){
        .common.campaign = {.impl = &node_raft,
                            .request = PROFILE_REQUEST_DEFAULT,
                            .first = 1,
                            .last = SEEDS_DEFAULT,
                            .hang_seconds = CAMPAIGN_HANG_SECONDS,
                            .shard = 1,
                            .shards = 1},
        .common.out_dir = "raftsim-out",
        .methods = 1u << PROFILE_SWARM | 1u << PROFILE_MIXED | 1u << METHOD_EXPLORE,
        .bounds = {.command_first = 1},
        .explore_limits = {.memory = (size_t)4 << 30},
    };
    option_set_defaults(o, "run");
}

/* A mask gets a warning if it misses the nodes that the options ask for; the spares that only some seeds
 * draw do not count. */
static void note_masks(const struct campaign *c) {
    struct cluster_config given = {.nodes = c->request.nodes_max};
    for (uint32_t i = 0; i < c->override_count; i++)
        config_set(&given, c->overrides[i].field, c->overrides[i].value);
    uint32_t voters = given.nodes > given.voters_min ? given.nodes : given.voters_min;
    for (uint32_t i = 0; i < c->override_count; i++) {
        const struct campaign_override *set = &c->overrides[i];
        char warning[160];
        struct text t = text_begin(warning, sizeof warning);
        if (setting_misses_nodes(set->field, set->value, voters + given.spares, &t))
            warning_print("options", "--set %s", warning);
    }
}

/* The sizes that a description states replace the default ones. */
static bool fit_sizes(struct common_options *o) {
    const struct node_impl *impl = o->campaign.impl;
    const struct node_facts *facts = node_facts(impl);
    struct profile_request *r = &o->campaign.request;
    if (facts->nodes_max == 0) return true;
    if (facts->nodes_min > facts->nodes_max)
        return fail("the descriptions have no cluster size in common");
    if (!o->has_sizes) {
        r->nodes_min = facts->nodes_min;
        r->nodes_max = facts->nodes_max;
    }
    if (node_fits_cluster(impl, r->nodes_min) && node_fits_cluster(impl, r->nodes_max)) return true;
    return fail("--nodes: '%s' states another size, in its line 'nodes = ...'", impl->name);
}

static bool check_profile(const struct campaign *c) {
    const struct profile_request request = campaign_request(c);
    const char *need = profile_unmet_need(&request, request.profile).text;
    return need == nullptr ||
           fail("--profile %s needs %s", profile_table[request.profile].name, need);
}

/* The argument is NAME=VALUE, with a name that option_table.c has found valid. */
static bool check_node_option(const struct node_impl *impl, const char *argument, uint64_t value) {
    char name[OPTION_NAME_SIZE], problem[DECLARED_OPTIONS_TEXT_SIZE];
    struct text t = text_begin(problem, sizeof problem);
    snprintf(name, sizeof name, "%.*s", (int)strcspn(argument, "="), argument);
    if (declared_option_find(impl, name) == nullptr)
        text_add(&t, "unknown setting '%s' (see 'raftsim list config'), and ", name);
    return declared_options_accept(impl, name, value, &t) ||
           fail("--set '%s': %s", argument, problem);
}

static bool check_node_options(const struct options *o) {
    const struct option_values *given = &o->common.campaign.option_overrides;
    for (const struct option_value *v = given->items; v < given->items + given->count; v++) {
        char argument[OPTION_NAME_SIZE + sizeof "=4294967295"];
        struct text t = text_begin(argument, sizeof argument);
        text_add(&t, "%s=%u", v->name, v->value);
        if (!check_node_option(o->common.campaign.impl, argument, v->value)) return false;
    }
    return o->malformed_option == nullptr ||
           check_node_option(o->common.campaign.impl, o->malformed_option, UINT64_MAX);
}

/* A bare number selects one seed, as in all releases, but users often mean a count. `lab` leaves the
 * note to the `run` that it starts. */
static void note_single_seed(const struct options *o) {
    const uint64_t seed = o->common.campaign.first;
    if (!o->has_bare_seeds || seed < 2 || strcmp(o->command->name, "lab") == 0) return;
    output_remark("note: --seeds %" PRIu64 " runs only that seed; for %" PRIu64
                  " seeds, write --seeds 1..%" PRIu64,
                  seed, seed, seed);
}

/* Without --node, `replay` and `fuzz` take the node from each file, and --machine is meant for the built-in one. */
static void note_project(const struct options *o) {
    struct node_name base;
    bool is_campaign = strcmp(o->command->name, "run") == 0;
    if (o->common.has_node) project_note_print(o->common.campaign.impl->name);
    else if (strcmp(o->command->name, "check-node") == 0) project_note_print(o->file);
    else if (o->base != nullptr && node_name_parse(o->base->name, &base) &&
             shared_is_meant(base.node))
        warning_print("options",
                      "this compares the built-in Raft with %s; for your new build, add --node",
                      base.node);
    else if (is_campaign && o->common.machine == nullptr) project_note_print(nullptr);
}

/* Both builds share a process, in which the dynamic linker would give the base the node's library. */
static bool check_dependencies(const struct node_impl *node, const struct node_impl *base) {
    struct node_name a, b;
    char library[SHARED_PATH_SIZE];
    if (!node_name_parse(node->name, &a) || !node_name_parse(base->name, &b) ||
        !dependencies_conflict(a.node, b.node, library, sizeof library))
        return true;
    return fail("--base '%s': the builds need different files of %s, but a process loads only one; "
                "link them statically",
                base->name, library);
}

static bool open_base(struct options *o) {
    struct campaign base = o->common.campaign;
    program_fix_option();
    o->base = node_open_argument(o->base_name, &o->node_problem);
    if (o->base != nullptr && o->common.machine != nullptr)
        o->base =
            node_with_machine(o->base, o->common.machine,
                              o->common.model != nullptr ? o->common.model : "", &o->node_problem);
    if (o->base == nullptr) return fail("--base '%s': %s", o->base_name, o->node_problem.text);
    campaign_set_node(&base, o->base);
    return check_dependencies(o->common.campaign.impl, o->base) && asked_settings_check(&base);
}

/* Completes and checks what depends on several options. */
static bool complete(struct options *o) {
    struct campaign *c = &o->common.campaign;
    if (o->upgrade != nullptr) {
        c->impl = node_with_upgrade(c->impl, o->upgrade, &o->node_problem);
        if (c->impl == nullptr)
            return fail("--upgrade '%s': %s", o->upgrade->name, o->node_problem.text);
    }
    if (o->common.machine != nullptr) {
        c->impl =
            node_with_machine(c->impl, o->common.machine,
                              o->common.model != nullptr ? o->common.model : "", &o->node_problem);
        if (c->impl == nullptr)
            return fail("--machine '%s': %s", o->common.machine, o->node_problem.text);
    }
    if (o->common.model != nullptr && o->common.machine == nullptr && o->file == nullptr &&
        o->file_count == 0)
        return fail("--model needs a state machine; add --machine");
    if ((c->seconds > 0 || c->until_covered > 0) && !o->common.has_seeds) c->last = UINT64_MAX / 2;
    if (!o->common.has_checks) c->enabled = CHECK_ALL;
    campaign_set_node(c, c->impl);
    if (!fit_sizes(&o->common)) return false;
    if (c->enabled == 0) return fail("--check: all checks are disabled");
    /* `fuzz` may take its node from a scenario, and checks the settings once it has read that. */
    const bool knows_node = strcmp(o->command->name, "fuzz") != 0;
    if (!check_node_options(o) || (knows_node && !asked_settings_check(c)) || !check_profile(c))
        return false;
    note_masks(c);
    if (o->base_name != nullptr && !open_base(o)) return false;
    note_single_seed(o);
    note_project(o);
    if (o->common.trace_until > 0 || o->common.trace_last > 0 || o->common.trace_nodes != 0 ||
        o->common.trace_logs)
        o->common.has_trace = true;
    if (c->last - c->first >= c->shard - 1) return true;
    return fail("--shard %u/%u: none of the seeds %" PRIu64 "..%" PRIu64 " is in this shard",
                c->shard, c->shards, c->first, c->last);
}

constexpr int KEY_FIRST = 256;

/* The number that getopt_long returns for a row: its letter, or a number above all letters. */
static int option_key(size_t row) {
    char letter = option_table[row].letter;
    return letter != 0 ? letter : KEY_FIRST + (int)row;
}

/* The options of one command, as getopt_long wants them. */
struct getopt_tables {
    struct option options[64];
    char letters[64];
};

static void make_tables(const char *command, struct getopt_tables *out) {
    *out = (struct getopt_tables){.letters = ""};
    struct text letters = text_begin(out->letters, sizeof out->letters);
    size_t count = 0;
    text_add(&letters, ":"); /* This distinguishes a missing value from an unknown option. */
    for (size_t i = 0; i < option_count; i++) {
        const struct option_row *row = &option_table[i];
        if (!option_is_of(row, command)) continue;
        bool has_argument = row->argument != nullptr;
        assert(count + 1 < sizeof out->options / sizeof out->options[0]); /* The last one is 0. */
        out->options[count++] = (struct option){
            row->name, has_argument ? required_argument : no_argument, nullptr, option_key(i)};
        if (row->letter != 0) text_add(&letters, "%c%s", row->letter, has_argument ? ":" : "");
    }
    assert(!letters.is_cut);
}

static const struct option_row *find_option(int key) {
    for (size_t i = 0; i < option_count; i++)
        if (option_key(i) == key) return &option_table[i];
    return nullptr;
}

static bool set_option(struct options *o, int key, const char *value) {
    const struct option_row *row = find_option(key);
    assert(row != nullptr);
    if (o->given_count < OPTIONS_GIVEN_MAX)
        o->given[o->given_count] = (struct given_option){row, value};
    o->given_count++;
    o->node_problem.text[0] = o->problem[0] = 0; /* An accepted option may have left a text. */
    bool is_set = option_set(row, o, value);
    if (strcmp(row->name, "jobs") == 0) o->common.shrink_workers = o->common.campaign.workers;
    if (is_set) return true;
    if (o->node_problem.text[0] != 0)
        return fail("--%s '%s': %s", row->name, value, o->node_problem.text);
    if (o->problem[0] != 0) return fail("--%s '%s': %s", row->name, value, o->problem);
    if (row->expected != nullptr)
        return fail("--%s '%s': expected %s", row->name, value, row->expected);
    return fail("--%s '%s': expected %" PRIu64 "..%" PRIu64, row->name, value, row->min, row->max);
}

/* `detect` measures times, which further workers would disturb, and the threads of `explore` each need
 * memory for their states. */
static void set_default_workers(struct options *o) {
    const char *name = o->command->name;
    const bool is_serial = strcmp(name, "detect") == 0 || strcmp(name, "explore") == 0;
    const uint32_t cpus = is_serial ? 1 : cpu_count();
    o->common.campaign.workers = cpus < CAMPAIGN_WORKERS_MAX ? cpus : CAMPAIGN_WORKERS_MAX;
}

/* Users expect --node wherever a node is tested, and getopt_long() would take it for --nodes. With a
 * number, it is that abbreviation. */
static bool check_no_stray_node(const char *command, int argc, char **argv) {
    if (option_named(command, "node") != nullptr) return true;
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
        const bool has_value = strncmp(argv[i], "--node=", strlen("--node=")) == 0;
        if (!has_value && strcmp(argv[i], "--node") != 0) continue;
        const char *value = has_value ? strchr(argv[i], '=') + 1 : i + 1 < argc ? argv[i + 1] : "";
        if (option_named(command, "nodes") != nullptr && isdigit((unsigned char)value[0])) continue;
        if (strcmp(command, "check-node") == 0)
            return fail("unknown option '--node'; name the node without it: raftsim check-node %s",
                        value[0] != 0 ? value : "LIBRARY");
        if (strcmp(command, "lab") == 0 || strcmp(command, "line-coverage") == 0)
            return fail("unknown option '--node'; %s builds the node from its source", command);
        return fail("unknown option '--node'; see 'raftsim %s --help'", command);
    }
    return true;
}

static const char *needed_argument(const char *command) {
    static const char *const needs[][2] = {
        {"new-node", "a language (c, cpp, rust, go, python, java or server) and a new directory"},
        {"check-node", "a node, such as ./libnode.so"},
        {"check-machine", "a state machine, such as ./libstore.so"},
        {"explain", "a check or the signature of a finding, such as commit-quorum"}};
    for (size_t i = 0; i < sizeof needs / sizeof needs[0]; i++)
        if (strcmp(command, needs[i][0]) == 0) return needs[i][1];
    return "a file";
}

/* Declares the files that the command reads, and checks the outputs that several commands share. `shrink`
 * may continue in place, which the seal of its input allows or not. */
static bool check_outputs(const struct options *o) {
    static const char *const readers[] = {"node", "base", "upgrade", "machine", "model", "known"};
    for (size_t i = 0; i < o->given_count && i < OPTIONS_GIVEN_MAX; i++)
        for (size_t k = 0; k < sizeof readers / sizeof readers[0]; k++)
            if (strcmp(o->given[i].row->name, readers[k]) == 0) store_spare(o->given[i].value);
    for (size_t i = 0; i < o->file_count && strcmp(o->command->name, "shrink") != 0; i++)
        store_spare(o->files[i]);
    struct file_list files; /* The command reports a failure, when it lists them again. */
    const bool has_outputs = o->common.junit != nullptr || o->common.export != nullptr;
    if (has_outputs && file_list_make(&files, o->files, o->file_count)) {
        for (size_t i = 0; i < files.count; i++) store_spare(files.paths[i]);
        file_list_free(&files);
    }
    return named_outputs_probe(&o->common);
}

static bool parse_command(struct options *o, int argc, char **argv) {
    const struct command_row *command = o->command;
    option_set_defaults(o, command->name);
    set_default_workers(o);
    struct getopt_tables tables;
    make_tables(command->name, &tables);
    if (!check_no_stray_node(command->name, argc, argv)) return false;
    int key, long_index = -1;
    opterr = 0;
    optind = 1;
    while ((key = getopt_long(argc, argv, tables.letters, tables.options, &long_index)) != -1) {
        const char *word = argv[optind - 1];
        if (key == '?' && optopt > 0 && optopt < KEY_FIRST &&
            strchr(tables.letters, optopt) == nullptr)
            return fail("unknown option '-%c'; see 'raftsim %s --help'", optopt, command->name);
        if (key == '?')
            return fail("unknown option '%s'; see 'raftsim %s --help'", word, command->name);
        if (key == ':') return fail("option '%s' needs a value", word);
        if (!set_option(o, key, optarg)) return false;
        o->is_brief = o->is_help && long_index < 0;
        if (o->is_help) return true;
        long_index = -1;
    }
    int arguments = argc - optind;
    if (arguments == 1 && strcmp(command->name, "run") == 0 && !o->common.has_node &&
        access(argv[optind], F_OK) == 0)
        return fail("unexpected argument '%s'; name a node with --node, or replay a file with "
                    "'raftsim replay'",
                    argv[optind]);
    if (arguments > command->arguments_max)
        return fail("unexpected argument '%s'; see 'raftsim %s --help'",
                    argv[optind + command->arguments_max], command->name);
    static char *installed[] = {nullptr};
    bool is_missing = arguments < command->arguments_min;
    if (strcmp(command->name, "replay") == 0 && arguments == 0) {
        installed[0] = installed_directory("scenarios");
        is_missing = installed[0] == nullptr;
        o->file = installed[0];
        o->files = installed;
        o->file_count = 1;
        if (!is_missing && !o->common.has_node) project_note_print_bundled();
    }
    if (is_missing)
        return fail("%s needs %s; see 'raftsim %s --help'", command->name,
                    needed_argument(command->name), command->name);
    if (arguments > 0) {
        o->file = argv[optind];
        o->files = argv + optind;
        o->file_count = (size_t)arguments;
    }
    if (!check_outputs(o)) return false;
    /* Its node is not built yet, so only the `run` that it starts knows the node's own options. */
    return strcmp(command->name, "line-coverage") == 0 || complete(o);
}

bool command_line_parse(struct options *o, int argc, char **argv) {
    set_defaults(o);
    o->common.program = argc > 0 ? argv[0] : "raftsim";
    if (argc < 2) {
        help_print(stderr, nullptr);
        return false;
    }
    const char *name = argv[1];
    if (strcmp(name, "--help") == 0 || strcmp(name, "-h") == 0 || strcmp(name, "help") == 0) {
        o->is_help = true;
        if (argc > 2) o->command = command_find(argv[2]);
        if (argc > 2 && o->command == nullptr)
            return fail("unknown command '%s'; see 'raftsim --help'", argv[2]);
        return argc <= 3 || fail("unexpected argument '%s'; see 'raftsim --help'", argv[3]);
    }
    if (strcmp(name, "--version") == 0) {
        if (argc > 2) return fail("unexpected argument '%s'; see 'raftsim --help'", argv[2]);
        o->is_version = true;
        return true;
    }
    o->command = command_find(name);
    if (o->command != nullptr) return parse_command(o, argc - 1, argv + 1);
    return fail("unknown command '%s'; see 'raftsim --help'", name);
}
