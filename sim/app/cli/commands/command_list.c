/* command_list.c - raftsim list: the names that other commands take. */
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "app/cli/completion.h"
#include "app/cli/manual.h"
#include "app/output/explain/explanation_words.h"
#include "app/output/json_fields.h"
#include "app/output/report/report_formats.h"
#include "base/common/exemption.h"
#include "base/common/setting.h"
#include "base/os/path.h"
#include "base/os/terminal/output.h"
#include "check/rules/observables.h"
#include "commands.h"
#include "node/catalog/declared_options.h"
#include "node/catalog/node_dialect.h"
#include "node/catalog/node_facts.h"
#include "node/catalog/nodes.h"
#include "node/host/host_flags.h"
#include "run/scenario/client_history.h"
#include "run/scenario/fault_table.h"
#include "run/scenario/grammar.h"
#include "run/scenario/grammar_words.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/syntax/argument.h"

static void list_checks(void) {
    static const char *const levels[] = {"level 0", "level 1", "level 2", "level 3", "node.h"};
    for (enum check_id i = 0; i < CHECK_COUNT; i++)
        printf("%-22s %-9s %-8s %s\n", check_table[i].name, check_table[i].section,
               levels[check_level(i)], check_table[i].holds);
}

static void list_signatures(void) {
    constexpr int WIDTH = 49; /* The longest signature. */
    FOR_EACH_MESSAGE (id) {
        const struct violation_message *m = &message_table[id];
        const char *check = check_table[m->check].name;
        printf("%s/%-*s %s\n", check, WIDTH - 1 - (int)strlen(check), m->id, m->template);
    }
}

/* Messages with the same variants are listed together. */
static void list_family(enum variant_id first) {
    constexpr int WIDTH = 28; /* The longest name. */
    bool may_be_blocked = false;
    FOR_EACH_MESSAGE (i) {
        if (!variant_is_of(first, i)) continue;
        puts(message_signature(i).text);
        may_be_blocked = message_has(i, MAY_BE_BLOCKED);
    }
    if (may_be_blocked)
        printf("  " VARIANT_SEPARATOR "%-*s %s\n", WIDTH, VARIANT_BLOCKED "CALL",
               VARIANT_BLOCKED_MEANING);
    for (const struct variant_row *v = &variant_table[first];
         v < variant_table + VARIANT_COUNT && v->family == variant_table[first].family; v++)
        printf("  " VARIANT_SEPARATOR "%-*s %s\n", WIDTH, v->name, v->meaning);
}

static void list_variants(void) {
    for (enum family_id family = 0; family < FAMILY_COUNT; family++) {
        enum variant_id first = VARIANT_NONE + 1;
        while (variant_table[first].family != family) first++;
        list_family(first);
    }
}

static void list_ignorable(void) {
    FOR_EACH_MESSAGE (i)
        if (ignored_allows(i)) puts(message_signature(i).text);
}

static void list_exemptions(void) {
    static const char *const effects[] = {
        [EFFECT_SAFE] = "none, because the case is safe",
        [EFFECT_POSTPONED] = "the check is postponed",
        [EFFECT_OFF] = "the rule is off for that case, and the summary of 'run -v' says so"};
    for (const struct exemption *e = exemption_table; e < exemption_table + EXEMPTION_COUNT; e++) {
        printf("%s: %s\n  effect: %s\n  needed by: %s\n  signatures:", e->name, e->argument,
               effects[e->effect], e->node);
        for (uint32_t i = 0; i < e->message_count; i++)
            printf(" %s", message_signature(e->messages[i]).text);
        putchar('\n');
    }
}

static void list_nodes(void) {
    printf("%-14s %s\n", node_raft.name, "the built-in Raft core");
    printf("%-14s %s\n", node_naive.name, "a second built-in Raft, simple and slow");
    for (size_t i = 0; i < mutant_count; i++)
        printf("%-14s %s\n", mutant_name(&mutant_table[i]), mutant_table[i].title);
    for (const struct mutant *m = mutant_table; m <= mutant_table + mutant_count; m++)
        if (m->hosted_name != nullptr && m->stepped_name != nullptr)
            printf("%-14s %s as a node of host.h\n", m->hosted_name, m->stepped_name);
}

static void list_machines(void) {
    for (size_t i = 0; i < MACHINE_COUNT; i++)
        printf("%-8s %s\n", machine_table[i].name, machine_table[i].holds);
}

/* Before its title, each line has the checks that may find the mutant. */
static void list_mutants(void) {
    for (size_t i = 0; i < mutant_count; i++)
        printf("%-11s %s - %s\n", mutant_name(&mutant_table[i]), mutant_table[i].checks,
               mutant_table[i].title);
}

static enum exit_code list_dialects(void) {
    struct node_problem problem;
    const struct dialect_library *dialects = dialects_load(&problem);
    if (dialects == nullptr) {
        output_remark("%s", problem.text);
        return EXIT_USAGE;
    }
    dialects->print(stdout);
    return EXIT_PASSED;
}

static void list_profiles(void) {
    for (int i = 0; i < PROFILE_COUNT; i++)
        printf("%-14s %s\n", profile_table[i].name, profile_table[i].help);
}

static void list_choices(void) {
    for (int i = 0; i < CHOICE_LABEL_COUNT; i++) puts(choice_label_name((enum choice_label)i));
}

static void list_faults(void) {
    for (int i = 0; i < CHOICE_LABEL_COUNT; i++) {
        const struct fault_row *f = &fault_table[i];
        if (choice_table[i].kind != CHOICE_KIND_FAULT) continue;
        printf("%-9s  %-22s  %-18s  %s\n", choice_table[i].name, f->statement, f->chance,
               f->effect);
    }
}

/* Programs read the second column, which is the default in scenarios or else the valid values. */
static void list_setting_rows(bool has_defaults) {
    struct settings defaults = setting_defaults();
    for (const struct config_field *field = config_fields; field->name != nullptr; field++) {
        char initial[64], values[64];
        struct text t = text_begin(initial, sizeof initial);
        setting_print(field, &defaults.config, &t);
        t = text_begin(values, sizeof values);
        setting_print_valid(field, &t);
        printf("%-17s ", field->name);
        if (has_defaults) printf("%-13s ", initial);
        printf("%-18s %s\n", values, field->help);
    }
}

static void list_config(void) { list_setting_rows(false); }
static void list_settings(void) { list_setting_rows(true); }
static void list_values(void) { fputs(setting_help, stdout); }

static void list_flags(void) {
    static const char *const headings[] = {
        [FLAG_CAPABILITY] = "Capabilities, which raftsim uses only if the node declares them",
        [FLAG_REQUIREMENT] = "Requirements, which remove faults that the node is not designed for",
        [FLAG_VARIATION] = "Variations, which are correct deviations from the paper"};
    puts("C and C++ spell a flag as below. The others drop HOST_ and follow their own\n"
         "convention: HOST_PRE_VOTE is PreVote in Go and Rust, PRE_VOTE in Java, and\n"
         "\"pre_vote\" in Python and the pipe protocol. Go writes FreshIDs. Rust has the later\n"
         "flags in its enum Extension.");
    for (const struct host_flag *flag = host_flags; flag->bit != 0; flag++) {
        if (flag == host_flags || flag->kind != flag[-1].kind)
            printf("\n%s:\n", headings[flag->kind]);
        printf("  %-23s  %s\n", flag->name, flag->meaning);
    }
}

static void list_json(void) { json_fields_print(stdout); }

/* Prints the name, the default and the values, like the first columns of the settings. */
static enum exit_code list_options(const struct options *o) {
    if (!o->common.has_node) {
        fputs("raftsim: list options needs --node NODE; for the options of a command, see "
              "'raftsim COMMAND --help'\n",
              stderr);
        return EXIT_USAGE;
    }
    const struct node_facts *node = node_facts(o->common.campaign.impl);
    const uint32_t count = node->option_count;
    if (count == 0) fputs("raftsim: the node declares no options\n", stderr);
    for (const struct host_option *option = node->options; option < node->options + count;
         option++) {
        char values[HOST_OPTION_VALUES_MAX * sizeof "4294967295|"];
        struct text t = text_begin(values, sizeof values);
        declared_option_print_values(option, &t);
        printf("%-31s %-10" PRIu64 " %s\n", option->name, option->values[0], values);
    }
    return EXIT_PASSED;
}

static void list_coverage(void) {
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++)
        puts(coverage_point_label((enum coverage_point)i));
}

/* The keys of the JSON member "sometimes". */
static void list_coverage_keys(void) {
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++)
        puts(coverage_point_name((enum coverage_point)i));
}

static void list_forms(enum form_kind kind, const char *heading) {
    printf("%s\n", heading);
    for (int i = FORM_NONE + 1; i < FORM_COUNT; i++)
        if (grammar_table[i].kind == kind) explanation_print_form(&grammar_table[i]);
    putchar('\n');
}

static void list_arguments(void) {
    puts("arguments");
    for (const struct argument *a = argument_table; a->name != nullptr; a++)
        if (explanation_argument_kind(a->name, strlen(a->name)) == nullptr)
            printf("  %-9s %s\n", a->name, a->what);
    printf("\npacket types\n ");
    for (int i = 1; argument_types[i] != nullptr; i++) printf(" %s", argument_types[i]);
    printf("\n\nfaults\n ");
    for (int i = 1; argument_faults[i] != nullptr; i++) printf(" %s", argument_faults[i]);
    putchar('\n');
}

static void list_limits(void) {
    static const struct {
        const char *what;
        unsigned most;
    } limits[] = {{"bytes of a file", SCENARIO_FILE_MAX},
                  {"lines", SCENARIO_LINES_MAX},
                  {"bytes of a line", SCENARIO_LINE_MAX},
                  {"nodes, with the spare ones", CONFIG_NODES_MAX},
                  {"named commands", CLIENT_HISTORY_COMMANDS_MAX},
                  {"named sessions", CLIENT_HISTORY_SESSIONS_MAX},
                  {"named reads", CLIENT_HISTORY_READS_MAX},
                  {"bytes of the name of a node, a session or a read", SCENARIO_NAME_MAX},
                  {"names of `let`", SCENARIO_NAMES_MAX},
                  {"entries in a log at the start", SCENARIO_START_MAX},
                  {"clients of the workload", CONFIG_CLIENTS_MAX},
                  {"errors reported at once", SCENARIO_ERRORS_MAX}};
    puts("limits");
    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++)
        printf("  %-9u %s\n", limits[i].most, limits[i].what);
    putchar('\n');
}

static void list_statements(void) {
    list_forms(KIND_HEAD, "header statements, which come first");
    list_forms(KIND_ACTION, "actions; `at TIME` or `after TIME` may precede them");
    list_forms(
        KIND_CONDITION,
        "conditions, after `expect`, `run until` or, in manual mode, `tick NODE until`; `not` may "
        "precede them, and in timed mode `within TIME` and `for TIME` may follow");
    puts("clauses, and roles; a role or a name of `let` may stand for a node or a set");
    for (const struct grammar_row *row = grammar_words; row->pattern != nullptr; row++)
        explanation_print_form(row);
    putchar('\n');
    list_limits();
    list_arguments();
}

static void list_formats(void) {
    for (size_t i = 0; i < report_format_count; i++)
        printf("%-10s %s\n", report_formats[i].name, report_formats[i].help);
}

static void list_paths(void) {
    static const char *const directories[][2] = {{"manual", "docs"},
                                                 {"scenarios", "scenarios"},
                                                 {"examples", "examples"},
                                                 {"adapters", "adapters"},
                                                 {"headers", "include"}};
    for (size_t i = 0; i < sizeof directories / sizeof directories[0]; i++) {
        char path[PATH_MAX];
        const char *directory = installed_directory(directories[i][1]);
        bool is_found = directory != nullptr && realpath(directory, path) != nullptr;
        printf("%-10s %s\n", directories[i][0], is_found ? path : "(not installed)");
    }
}

static void list_manual(void) { manual_print(stdout); }
static void list_bash(void) { completion_bash(stdout); }
static void list_zsh(void) { completion_zsh(stdout); }
static void list_fish(void) { completion_fish(stdout); }

struct topic {
    const char *name;
    void (*list)(void);
};

static const struct topic topics[] = {
    {"checks", list_checks},         {"nodes", list_nodes},
    {"mutants", list_mutants},       {"profiles", list_profiles},
    {"choices", list_choices},       {"config", list_config},
    {"coverage", list_coverage},     {"statements", list_statements},
    {"settings", list_settings},     {"formats", list_formats},
    {"machines", list_machines},     {"signatures", list_signatures},
    {"variants", list_variants},     {"ignorable", list_ignorable},
    {"exemptions", list_exemptions}, {"paths", list_paths},
    {"values", list_values},         {"faults", list_faults},
    {"flags", list_flags},           {"json", list_json},
};
constexpr int TOPIC_COUNT = sizeof topics / sizeof topics[0];

/* The help omits these: the keys of the JSON summary, and the files that sim/app/manual/meson.build
 * generates. It also omits the dialects, which test raftsim itself. */
static const struct topic unlisted[] = {
    {"sometimes", list_coverage_keys}, {"manual", list_manual},
    {"completions-bash", list_bash},   {"completions-zsh", list_zsh},
    {"completions-fish", list_fish},
};
constexpr int UNLISTED_COUNT = sizeof unlisted / sizeof unlisted[0];

static bool list_topic(const struct topic *table, size_t count, const char *name) {
    for (size_t i = 0; i < count; i++) {
        if (strcmp(name, table[i].name) != 0) continue;
        table[i].list();
        return true;
    }
    return false;
}

enum exit_code command_list(const struct options *o) {
    if (o->file != nullptr && strcmp(o->file, "options") == 0) return list_options(o);
    if (o->common.has_node) {
        fputs("raftsim: --node applies only to 'raftsim list options'\n", stderr);
        return EXIT_USAGE;
    }
    if (o->file != nullptr && strcmp(o->file, "dialects") == 0) return list_dialects();
    for (size_t i = 0; o->file == nullptr && i < TOPIC_COUNT; i++) {
        printf("%s%s:\n", i > 0 ? "\n" : "", topics[i].name);
        topics[i].list();
    }
    if (o->file == nullptr || list_topic(topics, TOPIC_COUNT, o->file) ||
        list_topic(unlisted, UNLISTED_COUNT, o->file))
        return EXIT_PASSED;
    fprintf(stderr, "raftsim: unknown topic '%s'; see 'raftsim list --help'\n", o->file);
    return EXIT_USAGE;
}
