/* option_table.c - one row for each option, at the end of the file. The functions before the table
 * parse the values that are not a flag, a number, a duration or a path. */
#include "option_table.h"

#include <assert.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "app/output/report/report_formats.h"
#include "base/common/parse.h"
#include "base/common/setting.h"
#include "base/os/warning.h"
#include "search/bench/detect.h"
#include "search/campaign/shard.h"

constexpr int NAME_SIZE = 64;

/* Copies the text up to the first of the `ends`. Returns false if that part is too long. */
static bool copy_name(const char *text, const char *ends, char name[NAME_SIZE]) {
    size_t length = strcspn(text, ends);
    if (length >= NAME_SIZE) return false;
    memcpy(name, text, length);
    name[length] = 0;
    return true;
}

/* ---- seeds and the size of a run ---- */

static bool set_seeds(struct options *o, const char *value) {
    o->common.has_seeds = true;
    o->has_bare_seeds = strstr(value, "..") == nullptr;
    return parse_range(value, UINT64_MAX / 2, &o->common.campaign.first, &o->common.campaign.last);
}

static bool set_seed(struct options *o, const char *value) {
    bool is_valid = set_seeds(o, value) && o->common.campaign.first == o->common.campaign.last;
    o->has_bare_seeds = false;
    return is_valid;
}

static bool set_after(struct options *o, const char *value) {
    return seed_list_parse(value, &o->common.campaign.after);
}

static bool set_shard(struct options *o, const char *value) {
    uint64_t shard, shards;
    if (strcmp(value, "auto") == 0) {
        struct text problem = text_begin(o->problem, sizeof o->problem);
        return shard_find(&o->common.campaign.shard, &o->common.campaign.shards, &problem);
    }
    const char *end = parse_number(value, UINT32_MAX, &shard);
    if (end == nullptr || *end != '/') return false;
    end = parse_number(end + 1, UINT32_MAX, &shards);
    if (end == nullptr || *end != 0 || shard < 1 || shard > shards) return false;
    o->common.campaign.shard = (uint32_t)shard;
    o->common.campaign.shards = (uint32_t)shards;
    return true;
}

static bool set_nodes(struct options *o, const char *value) {
    uint64_t min, max;
    if (!parse_range(value, NODE_MAX, &min, &max) || min < 1) return false;
    o->common.campaign.request.nodes_min = (uint32_t)min;
    o->common.campaign.request.nodes_max = (uint32_t)max;
    o->common.has_sizes = true;
    return true;
}

static bool set_steps(struct options *o, const char *value) {
    uint64_t min, max;
    if (!parse_range(value, UINT32_MAX, &min, &max) || (min == 0 && max > 0)) return false;
    o->common.campaign.request.steps = (uint32_t)max;
    o->common.campaign.request.steps_min = min < max ? (uint32_t)min : 0;
    return true;
}

static bool set_profile(struct options *o, const char *value) {
    return profile_find(value, &o->common.campaign.request.profile);
}

/* A field that is set twice keeps its place and gets the last value. */
static void add_override(struct campaign *c, const struct config_field *field, uint32_t value) {
    uint32_t i = 0;
    while (i < c->override_count && c->overrides[i].field != field) i++;
    c->overrides[i] = (struct campaign_override){field, value};
    if (i == c->override_count) c->override_count++;
}

/* --node may follow, so command_line.c checks later that the node declares the option. */
static bool set_node_option(struct options *o, const char *name, const char *argument,
                            struct text *problem) {
    if (!option_name_is_valid(name)) {
        text_add(problem, "unknown setting '%s'; see 'raftsim list config'", name);
        return false;
    }
    const char *value = argument + strlen(name) + 1;
    if (option_values_parse(&o->common.campaign.option_overrides, name, value) != nullptr)
        o->malformed_option = argument;
    return true;
}

static bool set_override(struct options *o, const char *value) {
    char name[NAME_SIZE];
    if (!copy_name(value, "=", name) || value[strlen(name)] == 0) return false;
    const struct config_field *field = config_find(name);
    struct text problem = text_begin(o->problem, sizeof o->problem);
    struct settings given = {0};
    if (field == nullptr) return set_node_option(o, name, value, &problem);
    if (!setting_apply(field, 0, value + strlen(name) + 1, &given, &problem)) return false;
    if (given.is_disk_manual)
        warning_print("options", "--set disk=manual has no effect outside manual mode");
    for (field = config_fields; field < config_fields + CONFIG_FIELD_COUNT; field++)
        if (config_get(&given.assigned, field))
            add_override(&o->common.campaign, field, config_get(&given.config, field));
    return true;
}

/* Level 3 is all that a hosted node can report, and a node of node.h reveals more. */
static bool set_level(struct options *o, const char *value) {
    if (value[0] < '0' || value[0] > '3' || value[1] != 0) return false;
    uint32_t observe = value[0] == '3' ? OBSERVE_ALL : OBSERVE_CALLS + (uint32_t)(value[0] - '0');
    add_override(&o->common.campaign, config_find("observe"), observe);
    o->common.observe = observe;
    return true;
}

/* ---- implementations ---- */

static bool set_node(struct options *o, const char *value) {
    o->common.has_node = true;
    o->common.campaign.impl = node_open_argument(value, &o->node_problem);
    return o->common.campaign.impl != nullptr;
}

/* Parses a list such as "n1,n3". */
static bool set_trace_nodes(struct options *o, const char *text) {
    node_set nodes = 0;
    for (;;) {
        uint64_t id;
        if (*text != 'n') return false;
        const char *end = parse_number(text + 1, NODE_MAX, &id);
        if (end == nullptr || id == 0 || (*end != 0 && *end != ',')) return false;
        nodes |= node_bit((node_id)id);
        if (*end == 0) break;
        text = end + 1;
    }
    o->common.trace_nodes = nodes;
    return true;
}

/* --node may follow, so command_line.c combines the two builds after the last option. */
static bool set_upgrade(struct options *o, const char *value) {
    o->upgrade = node_open_argument(value, &o->node_problem);
    return o->upgrade != nullptr;
}

/* command_line.c opens it after the last option. */
static bool set_base(struct options *o, const char *value) {
    o->base_name = value;
    return true;
}

static bool set_machine(struct options *o, const char *value) {
    struct shared_error error = {""};
    o->common.machine = value;
    if (machine_open(value, &error) != nullptr) return true;
    snprintf(o->node_problem.text, sizeof o->node_problem.text, "%s", error.text);
    return false;
}

static bool set_model(struct options *o, const char *value) {
    struct shared_error error = {""};
    o->common.model = value;
    if (machine_open_model(value, &error) != nullptr) return true;
    snprintf(o->node_problem.text, sizeof o->node_problem.text, "%s", error.text);
    return false;
}

/* ---- checks ---- */

/* "NAME", "-NAME", "all" or "-all". */
static bool add_check(const char *name, bool is_first, struct campaign *c) {
    check_set *enabled = &c->enabled;
    if (strcmp(name, "paper") == 0) {
        if (is_first) *enabled = CHECK_ALL;
        return ignored_parse(&c->ignored, IGNORED_OUTSIDE_PAPER_NAME) == nullptr;
    }
    bool is_without = *name == '-';
    enum check_id check;
    check_set bits = CHECK_ALL;
    if (strcmp(name + is_without, "all") != 0) {
        if (!check_find(name + is_without, &check)) return false;
        bits = check_bit(check);
        if (!is_without) c->named |= bits;
    }
    if (is_without && is_first) *enabled = CHECK_ALL;
    *enabled = is_without ? *enabled & ~bits : *enabled | bits;
    return true;
}

/* Several names with commas between them. A list that begins by leaving a check out starts with all
 * checks. */
static bool set_check(struct options *o, const char *value) {
    char name[NAME_SIZE];
    for (;;) {
        if (!copy_name(value, ",", name)) return false;
        if (!add_check(name, !o->common.has_checks, &o->common.campaign)) return false;
        o->common.has_checks = true;
        value += strlen(name);
        if (*value == 0) return true;
        value++;
    }
}

static bool set_named_checks(struct options *o, const char *value) {
    return set_check(o, value) && !ignored_selects_paper(&o->common.campaign.ignored);
}

static bool set_paper(struct options *o, const char *value) {
    return strcmp(value, "paper") == 0 && set_check(o, value);
}

static bool set_ignore(struct options *o, const char *value) {
    const char *problem = ignored_parse(&o->common.campaign.ignored, value);
    if (problem != nullptr) snprintf(o->problem, sizeof o->problem, "%s", problem);
    return problem == nullptr;
}

/* "pass", or the name of a check. */
static bool set_expect(struct options *o, const char *value) {
    bool is_held = strcmp(value, "pass") == 0;
    o->verdict = is_held ? JOB_PASSED : JOB_VIOLATED;
    return is_held || check_find(value, &o->verdict_check);
}

/* ---- detect and explore ---- */

/* "C01" or "mutant:C01"; several names with commas between them. */
static bool set_mutants(struct options *o, const char *value) {
    assert(mutant_count <= MUTANTS_MAX);
    char name[NAME_SIZE];
    for (;; value++) {
        size_t i = 0;
        if (!copy_name(value, ",", name)) return false;
        while (i < mutant_count && strcmp(mutant_table[i].id, name) != 0 &&
               strcmp(mutant_name(&mutant_table[i]), name) != 0)
            i++;
        if (i == mutant_count) return false;
        o->has_mutants = o->mutants[i] = true;
        value += strlen(name);
        if (*value == 0) return true;
    }
}

static bool set_interface(struct options *o, const char *value) {
    o->is_node_h = strcmp(value, "node.h") == 0;
    return o->is_node_h || strcmp(value, "host.h") == 0;
}

static bool set_methods(struct options *o, const char *value) {
    char name[NAME_SIZE];
    for (o->methods = 0;; value++) {
        uint32_t method;
        if (!copy_name(value, ",", name) || !method_find(name, &method)) return false;
        o->methods |= 1u << method;
        value += strlen(name);
        if (*value == 0) return true;
    }
}

static bool set_explore_time(struct options *o, const char *value) {
    uint32_t seconds;
    if (!parse_duration(value, &seconds)) return false;
    o->explore_limits.seconds = seconds;
    return true;
}

/* M and G are binary units, as in ulimit and Slurm. A plain number is rejected as ambiguous. */
static bool set_max_memory(struct options *o, const char *value) {
    static const struct unit units[] = {{"M", 1 << 20},
                                        {"MiB", 1 << 20},
                                        {"MB", 1000000},
                                        {"G", 1 << 30},
                                        {"GiB", 1 << 30},
                                        {"GB", 1000000000},
                                        {0}};
    uint64_t bytes = 0;
    const char *end = parse_quantity(value, units, (uint64_t)1 << 50, &bytes);
    o->explore_limits.memory = (size_t)bytes;
    return end != nullptr && *end == 0 && bytes > 0;
}

/* ---- lab: command_lab.c passes the values on, so they are only validated ---- */

static bool check_part(struct options *o, const char *value) {
    (void)o;
    return value[0] >= 'A' && value[0] <= 'D' && value[1] == 0;
}

static bool check_field(struct options *o, const char *value) {
    static const char *const prefixes[] = {"vote=", "log=", "commit=", "base=", "base-term="};
    (void)o;
    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++)
        if (strncmp(value, prefixes[i], strlen(prefixes[i])) == 0)
            return value[strlen(prefixes[i])] != 0;
    return false;
}

/* ---- output ---- */

static bool set_checkout(struct options *o, const char *value) {
    o->checkout = value;
    return value[0] != 0;
}

static bool set_library(struct options *o, const char *value) {
    o->library = value;
    return value[0] != 0;
}

/* The program prints commands with files of this directory, which must not look like options. */
static bool set_out(struct options *o, const char *value) {
    static char path[PATH_MAX];
    int length = snprintf(path, sizeof path, "%s%s", value[0] == '-' ? "./" : "", value);
    o->common.out_dir = path;
    return length > 0 && (size_t)length < sizeof path;
}

static bool set_format(struct options *o, const char *value) {
    o->printing.format = strcmp(value, "json") == 0 ? OUTPUT_JSON : OUTPUT_TEXT;
    return strcmp(value, "json") == 0 || strcmp(value, "text") == 0;
}

static bool set_report(struct options *o, const char *value) {
    o->report = report_format_find(value);
    return o->report != nullptr;
}

static bool set_play(struct options *o, const char *value) {
    (void)value;
    return set_report(o, "play");
}

/* ---- the table ---- */

#define OPTION(group_, name_, commands_, help_, ...)                                               \
    {.group = GROUP_##group_,                                                                      \
     .name = (name_),                                                                              \
     .commands = (commands_),                                                                      \
     .help = (help_),                                                                              \
     __VA_ARGS__}

/* _Generic makes a field of the wrong type a compile error. */
#define MEMBER(field) ((struct options *)nullptr)->field
#define FLAG(field)                                                                                \
    .kind = OPTION_FLAG, .offset = _Generic(MEMBER(field), bool: offsetof(struct options, field))
#define PATH(field)                                                                                \
    .kind = OPTION_PATH, .argument = "FILE", .expected = "a file",                                 \
    .offset = _Generic(MEMBER(field), const char *: offsetof(struct options, field))
#define INTEGER(argument_, field, min_, max_)                                                      \
    .argument = (argument_), .offset = offsetof(struct options, field), .min = (min_),             \
    .max = (max_), .size = _Generic(MEMBER(field), uint8_t: 1, uint32_t: 4, uint64_t: 8)
#define NUMBER(argument, field, min, max) .kind = OPTION_NUMBER, INTEGER(argument, field, min, max)
#define DURATION(argument, field)                                                                  \
    .kind = OPTION_DURATION, .expected = a_duration, INTEGER(argument, field, 0, 0)
#define CUSTOM(argument_, set_, expected_)                                                         \
    .kind = OPTION_CUSTOM, .argument = (argument_), .set = (set_), .expected = (expected_)
#define BOUND(bound) NUMBER("N", bounds.most[bound], 0, BOUND_MAX)

static const char a_duration[] = "a time such as 60s, 5m or 2h";
static const char a_seed[] = "a number below 2^63";
static const char a_seed_range[] = "A..B with A <= B, both below 2^63";
static const char a_node[] = "one of 'raftsim list nodes', a shared library or a program";
static const char a_check_list[] =
    "all or names from 'raftsim list checks', separated by commas; -NAME disables a check";

/* Each group of --help lists the options in this order. */
const struct option_row option_table[] = {
    OPTION(RUNNING, "seed", "run", "run one seed", CUSTOM("S", set_seed, a_seed)),
    OPTION(RUNNING, "seeds", "run", "run a range of seeds (default 1..1000)",
           CUSTOM("A..B", set_seeds, a_seed_range)),
    OPTION(RUNNING, "seed", "replay", "use this seed for a scenario (default: its own, or 1)",
           CUSTOM("S", set_seed, a_seed)),
    OPTION(RUNNING, "seeds", "replay", "run each scenario with these seeds, until one fails",
           CUSTOM("A..B", set_seeds, a_seed_range)),
    OPTION(DEBUGGING, "after", "run replay",
           "first run these seeds in the same process, and ignore their results",
           CUSTOM("SEEDS", set_after, "seeds and ranges such as 3,10..20,31..39/2"),
           .is_reproduced = true),
    OPTION(RUNNING, "time", "run", "run for this time (s, m or h), or until --seeds are done",
           DURATION("60s", common.campaign.seconds)),
    OPTION(RUNNING, "mutants", "detect",
           "test only these mutants (default: all, and the correct node)",
           CUSTOM("A,B", set_mutants, "one of 'raftsim list mutants', or a comma-separated list")),
    OPTION(RUNNING, "method", "detect",
           "use these profiles, explore or fuzz (default swarm,mixed,explore)",
           CUSTOM("A,B", set_methods,
                  "one of 'raftsim list profiles', explore or fuzz, or a comma-separated list")),
    OPTION(RUNNING, "interface", "detect", "run the mutants through host.h (default) or node.h",
           CUSTOM("NAME", set_interface, "host.h or node.h")),
    OPTION(RUNNING, "trials", "detect", "run N trials per mutant and method (default 30)",
           NUMBER("N", trials, 1, DETECT_TRIALS_MAX), .initial = 30),
    OPTION(RUNNING, "budget", "detect", "limit the CPU time of a trial (default 60s)",
           DURATION("60s", common.campaign.seconds), .initial = 60),
    OPTION(OUTPUT, "client", "detect",
           "also measure the time to a violation that a client can observe", FLAG(has_client)),
    OPTION(OUTPUT, "shrink", "detect", "shrink the first N trials of each profile",
           NUMBER("N", shrunk_trials, 1, DETECT_TRIALS_MAX)),
    OPTION(RUNNING, "until-covered", "run",
           "stop once every coverage point is hit and N more seeds add no coverage",
           NUMBER("N", common.campaign.until_covered, 1, UINT32_MAX)),
    OPTION(RUNNING, "time", "fuzz", "stop after this time, or at the first finding (default 60s)",
           DURATION("60s", common.campaign.seconds)),
    OPTION(RUNNING, "seed", "fuzz", "seed the search (default: a random seed)",
           CUSTOM("S", set_seed, a_seed)),
    OPTION(OUTPUT, "output", "shrink report",
           "write to FILE (default: shrink to stdout, report next to its input)", PATH(output),
           .letter = 'o'),
    OPTION(OUTPUT, "output", "keep", "write to this file or directory (default scenarios/)",
           PATH(output), .letter = 'o'),
    OPTION(CLUSTER, "node", "keep", "run the finding with this implementation; a program needs it",
           CUSTOM("NAME", set_node, a_node)),
    OPTION(CLUSTER, "node", "list", "list the options of this implementation",
           CUSTOM("NAME", set_node, a_node)),
    OPTION(RUNNING, "time", "shrink", "stop after this time (default: when no reduction succeeds)",
           DURATION("60s", common.campaign.seconds)),
    OPTION(OUTPUT, "format", "report", "write a format from 'raftsim list formats' (default html)",
           CUSTOM("NAME", set_report, "one of 'raftsim list formats'")),
    OPTION(OUTPUT, "play", "report",
           "embed the simulator in the HTML report; same as --format play", .kind = OPTION_CUSTOM,
           .set = set_play),
    OPTION(OUTPUT, "no-shrink", "report", "omit the shrunk run, which takes seconds to compute",
           FLAG(common.no_shrink)),
    OPTION(RUNNING, "seed", "shrink report",
           "use this seed for a scenario (default: its own, or 1)", CUSTOM("S", set_seed, a_seed)),
    OPTION(CLUSTER, "node", "shrink report",
           "run a scenario with this implementation instead of its own",
           CUSTOM("NAME", set_node, a_node)),
    OPTION(DEBUGGING, "export", "run replay",
           "save the run as a scenario, which is independent of seed and build",
           PATH(common.export)),
    OPTION(DEBUGGING, "explain", "run replay",
           "add comments on the key events to the exported scenario", FLAG(common.is_explained)),
    OPTION(RUNNING, "jobs", "run replay shrink report detect explore fuzz check-node",
           "use N workers (default: all usable CPUs; 1 for detect and explore)",
           NUMBER("N", common.campaign.workers, 1, CAMPAIGN_WORKERS_MAX), .letter = 'j'),
    OPTION(RUNNING, "shard", "run",
           "run shard I of N; auto reads both from Slurm, Kubernetes or CI",
           CUSTOM("I/N, auto", set_shard, "I/N with 1 <= I <= N, or auto")),
    OPTION(RUNNING, "continue", "run", "resume from the next seed recorded in FILE, and update it",
           PATH(progress)),
    OPTION(RUNNING, "recheck", "run",
           "first replay earlier failures, then start at the last seed that failed",
           FLAG(rechecks)),
    OPTION(CLUSTER, "nodes", "run detect fuzz",
           "set the number of voters, or a range (default 1..5; in a lab, 3 or 5)",
           CUSTOM("5, 3..7", set_nodes, "a number of nodes or a range in 1..63"),
           .is_reproduced = true),
    OPTION(CLUSTER, "steps", "run detect",
           "set the number of steps before the liveness phase (default 250..2000)",
           CUSTOM("N, 9..99", set_steps,
                  "a number up to 4294967295 or a range that starts at 1 or above"),
           .is_reproduced = true),
    OPTION(CLUSTER, "profile", "run",
           "select the faults, from 'raftsim list profiles' (default mixed)",
           CUSTOM("NAME", set_profile, "one of 'raftsim list profiles'"), .is_reproduced = true),
    OPTION(CLUSTER, "node", "run", "test raft (default), mutant:ID, a library or a program",
           CUSTOM("NAME", set_node, a_node), .is_reproduced = true, .loads_code = true),
    OPTION(CHECKS, "base", "run", "fail only for findings that this earlier build does not have",
           CUSTOM("NAME", set_base, a_node), .loads_code = true),
    OPTION(CLUSTER, "upgrade", "run explore fuzz",
           "test rolling upgrades from --node to this build, and rollbacks",
           CUSTOM("NAME", set_upgrade, a_node), .is_reproduced = true, .loads_code = true),
    OPTION(CLUSTER, "machine", "run replay shrink report bench fuzz",
           "replicate this state machine: kv, bank, objects or ./libstore.so",
           CUSTOM("NAME", set_machine, "one of 'raftsim list machines', or a shared library"),
           .is_reproduced = true, .loads_code = true),
    OPTION(CLUSTER, "model", "run replay shrink report bench fuzz check-machine",
           "compare the state machine's replies with those of this one",
           CUSTOM("NAME", set_model, "one of 'raftsim list machines', or a shared library"),
           .is_reproduced = true, .loads_code = true),
    OPTION(CHECKS, "check", "run fuzz",
           "enable only these checks; paper has the rules that assume no design",
           CUSTOM("A,B  all,-A  paper", set_check, a_check_list), .is_reproduced = true),
    OPTION(CHECKS, "check", "replay", "enable only these checks; a scenario may disable more",
           CUSTOM("A,B  all,-A  paper", set_check, a_check_list)),
    OPTION(CHECKS, "check", "explore shrink report", "enable only these checks, or all except some",
           CUSTOM("A,B  all,-A", set_named_checks, a_check_list)),
    OPTION(CHECKS, "check", "check-node", "enable only the rules that assume no design",
           CUSTOM("paper", set_paper, "'paper'")),
    OPTION(CHECKS, "ignore", "run replay fuzz check-node shrink keep report",
           "continue past violations with this signature; may be repeated",
           CUSTOM("SIGNATURE", set_ignore, "one of 'raftsim list ignorable'"),
           .is_reproduced = true),
    OPTION(CHECKS, "level", "run fuzz detect replay check-node",
           "check only what a node of this level reports (sets 'observe')",
           CUSTOM("N", set_level, "0, 1, 2 or 3")),
    OPTION(CLUSTER, "set", "run fuzz",
           "fix a setting ('raftsim list config') or an option of the node",
           CUSTOM("NAME=VALUE", set_override,
                  "NAME=VALUE with a name and a value of 'raftsim list config'"),
           .is_reproduced = true),
    OPTION(CHECKS, "check-determinism", "run", "run each seed twice, and compare the results",
           FLAG(common.campaign.check_determinism), .is_reproduced = true),
    OPTION(RUNNING, "keep-going", "run fuzz", "continue after a finding",
           FLAG(common.campaign.keep_going)),
    OPTION(OUTPUT, "out", "run check-node explore fuzz merge",
           "save findings in DIR (default raftsim-out)", CUSTOM("DIR", set_out, "a directory")),
    OPTION(CHECKS, "hang-after", "run explore",
           "report a node as hung after this time without progress (default 30s)",
           DURATION("30s", common.campaign.hang_seconds), .initial = CAMPAIGN_HANG_SECONDS,
           .is_reproduced = true),
    OPTION(OUTPUT, "no-shrink", "run fuzz", "do not shrink findings or write their HTML reports",
           FLAG(common.no_shrink)),
    OPTION(OUTPUT, "coverage", "run merge",
           "print the hits of each coverage point and each kind of run",
           FLAG(printing.has_coverage)),
    OPTION(CHECKS, "known", "run replay fuzz merge check-node keep report",
           "accept the findings that FILE lists as known", PATH(common.known)),
    OPTION(CHECKS, "known", "shrink",
           "do not shrink a new finding into one that FILE lists as known", PATH(common.known)),
    OPTION(CHECKS, "update-rates", "run merge", "write the measured rates into the file of --known",
           FLAG(common.updates_rates)),
    OPTION(CHECKS, "max-undecided", "run merge",
           "allow this share of runs to end at a limit of raftsim (default 1)",
           NUMBER("PERCENT", common.campaign.undecided_percent, 0, 100), .initial = 1),
    OPTION(DEBUGGING, "verbose", "run replay explore fuzz",
           "print the last actions and node states of a failure, and what is off",
           FLAG(printing.is_verbose), .letter = 'v'),
    OPTION(OUTPUT, "verbose", "merge", "print the digest, and the checks and faults that are off",
           FLAG(printing.is_verbose), .letter = 'v'),
    OPTION(OUTPUT, "verbose", "explain", "add the exemptions, and the causes in the MIT 6.5840 lab",
           FLAG(printing.is_verbose), .letter = 'v'),
    OPTION(OUTPUT, "sequences", "run", "also count coverage of event sequences (slower)",
           FLAG(common.campaign.has_sequences)),
    OPTION(CLUSTER, "node", "replay",
           "use this implementation (saved runs: only a library or a program)",
           CUSTOM("NAME", set_node, a_node)),
    OPTION(CHECKS, "expect", "replay",
           "replace a scenario's expectations: no check fails, or CHECK does",
           CUSTOM("pass, CHECK", set_expect, "pass or one of 'raftsim list checks'")),
    OPTION(OUTPUT, "junit", "run fuzz replay merge check-node",
           "also write the results as JUnit XML", PATH(common.junit)),
    OPTION(OUTPUT, "github", "run fuzz replay merge check-node",
           "annotate failures for GitHub Actions (default if GITHUB_ACTIONS=true)",
           FLAG(printing.is_github)),
    OPTION(CHECKS, "warnings-as-errors", "run merge replay fuzz check-node",
           "fail for any warning; notes fail nothing", FLAG(common.warnings_are_errors)),
    OPTION(OUTPUT, "quiet", "run replay detect explore fuzz", "print only failures and warnings",
           FLAG(common.is_quiet), .letter = 'q'),
    OPTION(OUTPUT, "threads", "new-node",
           "create a sample with threads, blocking RPC and ordinary files (cpp and java)",
           FLAG(has_threads)),
    OPTION(OUTPUT, "write", "fmt", "rewrite the files instead of printing them", FLAG(is_written),
           .letter = 'w'),
    OPTION(OUTPUT, "check", "fmt",
           "list the files that would change, and exit with status 1 if any would",
           FLAG(is_checked)),
    OPTION(DEBUGGING, "no-fork", "replay", "run the nodes in this process, for a debugger",
           FLAG(common.no_fork)),
    OPTION(DEBUGGING, "dump", "replay",
           "save the nodes' last files, and core files of executables, in a new DIR",
           .kind = OPTION_PATH, .argument = "DIR", .expected = "a directory",
           .offset = offsetof(struct options, common.dump)),
    OPTION(DEBUGGING, "trace", "run replay", "print each action and its effects",
           FLAG(common.has_trace)),
    OPTION(DEBUGGING, "until", "run replay", "end the trace after this step",
           NUMBER("STEP", common.trace_until, 1, UINT64_MAX)),
    OPTION(DEBUGGING, "last", "run replay", "trace only the last N actions",
           NUMBER("N", common.trace_last, 1, TRACE_LAST_MAX)),
    OPTION(DEBUGGING, "trace-nodes", "run replay", "trace only the actions of these nodes",
           CUSTOM("n1,n3", set_trace_nodes, "nodes such as n1,n3")),
    OPTION(DEBUGGING, "logs", "run replay", "trace each node's Raft log whenever it changes",
           FLAG(common.trace_logs)),
    OPTION(CLUSTER, "nodes", "explore", "start a new cluster with N voters (default 3)",
           NUMBER("N", explore_nodes, 1, EXPLORE_NODES_MAX), .initial = 3),
    OPTION(BOUNDS, "timeouts", "explore", "allow N election timeouts (default 2)",
           BOUND(BOUND_TIMEOUTS), .initial = 2),
    OPTION(BOUNDS, "heartbeats", "explore", "allow N heartbeat timeouts", BOUND(BOUND_HEARTBEATS)),
    OPTION(BOUNDS, "proposals", "explore", "allow N proposed commands (default 1)",
           BOUND(BOUND_PROPOSALS), .initial = 1),
    OPTION(BOUNDS, "reads", "explore", "allow N reads", BOUND(BOUND_READS)),
    OPTION(BOUNDS, "changes", "explore", "allow N membership changes of one voter each",
           BOUND(BOUND_CHANGES)),
    OPTION(BOUNDS, "transfers", "explore", "allow N leadership transfers", BOUND(BOUND_TRANSFERS)),
    OPTION(BOUNDS, "snapshots", "explore", "allow N snapshots", BOUND(BOUND_SNAPSHOTS)),
    OPTION(BOUNDS, "crashes", "explore",
           "allow N crashes; a prefix of the pending writes survives, or all but one",
           BOUND(BOUND_CRASHES)),
    OPTION(BOUNDS, "corruptions", "explore",
           "allow N corrupt log entries, which a node finds when it restarts",
           BOUND(BOUND_CORRUPTIONS)),
    OPTION(BOUNDS, "duplicates", "explore", "allow N duplicated packets", BOUND(BOUND_DUPLICATES)),
    OPTION(RUNNING, "depth", "explore", "search only up to N transitions from the start",
           NUMBER("N", explore_limits.depth, 1, UINT32_MAX)),
    OPTION(RUNNING, "time", "explore", "stop after this time",
           CUSTOM("60s", set_explore_time, a_duration)),
    OPTION(RUNNING, "max-memory", "explore", "stop before using more memory than this (default 4G)",
           CUSTOM("4G", set_max_memory, "a size such as 500M or 4G")),
    OPTION(RUNNING, "continue", "explore",
           "resume the search from FILE, and save it there if it stops early", PATH(progress)),
    OPTION(CLUSTER, "node", "fuzz",
           "use this implementation (default: that of the scenarios, or raft)",
           CUSTOM("NAME", set_node, a_node)),
    OPTION(CLUSTER, "node", "bench explore", "use this implementation (default raft)",
           CUSTOM("NAME", set_node, a_node)),
    OPTION(RUNNING, "quick", "bench", "run fewer rounds, for a faster but less precise result",
           FLAG(quick)),
    OPTION(CLUSTER, "part", "lab",
           "test the lab up to this part (default: the last one that works)",
           CUSTOM("A, B, C, D", check_part, "A or B or C or D")),
    OPTION(CHECKS, "field", "lab", "read vote, log, commit, base or base-term from this field",
           CUSTOM("NAME=FIELD", check_field,
                  "vote, log, commit, base or base-term, then '=' and a field of the Raft struct")),
    OPTION(RUNNING, "path", "adapters line-coverage",
           "build with the checkout of the library in DIR",
           CUSTOM("DIR", set_checkout, "a directory")),
    OPTION(RUNNING, "fuzz", "adapters", "add the counters that guide 'raftsim fuzz' (Go and Rust)",
           FLAG(is_for_fuzzer)),
    OPTION(OUTPUT, "library", "line-coverage", "also report this Go module or crate of a registry",
           CUSTOM("NAME", set_library, "the path of a Go module, or the name of a crate")),
    OPTION(CHECKS, "known-bugs", "check-node",
           "try to reproduce the bugs reported in other Raft implementations",
           FLAG(common.campaign.has_known_bugs)),
    OPTION(DEBUGGING, "verbose", "check-node",
           "print every test, and the checks and faults that are off", FLAG(printing.is_verbose),
           .letter = 'v'),
    OPTION(CHECKS, "propose", "check-node",
           "try the flags that need no code, and print the declaration", FLAG(proposes)),
    OPTION(RUNNING, "seeds", "check-node", "with --propose: try these seeds (default 1..500)",
           CUSTOM("A..B", set_seeds, a_seed_range)),
    OPTION(OUTPUT, "format", "run replay bench detect explore fuzz merge check-node check-machine",
           "print text (default), or one JSON object per line",
           CUSTOM("text, json", set_format, "text or json")),
    OPTION(OUTPUT, "help", nullptr, "print this help", FLAG(is_help), .letter = 'h'),
};
const size_t option_count = sizeof option_table / sizeof option_table[0];
