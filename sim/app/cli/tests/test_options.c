/* test_options.c - the rows of the option table are consistent, their values are validated, and the
 * reproduction command holds every option that affects a result. */
#include <criterion/criterion.h>
#include <criterion/redirect.h>
#include <inttypes.h>
#include <string.h>

#include "app/cli/command_line.h"
#include "app/cli/option_table.h"
#include "base/os/cpu_count.h"
#include "reports/play/play_page.h"
#include "search/triage/repro_command.h"

constexpr int LINE_SIZE = 1024;
constexpr int WORDS_MAX = 64;

/* The options borrow from a buffer that the next call overwrites. */
static bool parse_line(struct options *o, const char *line) {
    static char words[LINE_SIZE], *argv[WORDS_MAX + 1];
    int argc = 0;
    snprintf(words, sizeof words, "raftsim %s", line);
    for (char *word = strtok(words, " "); word != nullptr; word = strtok(nullptr, " "))
        argv[argc++] = word;
    argv[argc] = nullptr;
    return command_line_parse(o, argc, argv);
}

static struct options parsed(const char *line) {
    struct options o;
    cr_assert(parse_line(&o, line), "%s", line);
    return o;
}

static const char *repro_of(const struct campaign *c, char out[LINE_SIZE]) {
    struct text t = text_begin(out, LINE_SIZE);
    repro_add_options(c, &t);
    cr_assert(!t.is_cut);
    return out;
}

Test(options, every_row_is_consistent) {
    for (const struct option_row *row = option_table; row < option_table + option_count; row++) {
        size_t named = 0, known = 0;
        for (const char *at = row->commands; at != nullptr; at = strchr(at + 1, ' ')) named++;
        for (size_t c = 0; c < command_count; c++) {
            if (!option_is_of(row, command_table[c].name)) continue;
            bool starts_run = strcmp(command_table[c].name, "lab") == 0 ||
                              strcmp(command_table[c].name, "line-coverage") == 0;
            bool is_inherited = starts_run && option_is_of(row, "run");
            known += !is_inherited;
            for (const struct option_row *other = option_table; other < row; other++) {
                if (!option_is_of(other, command_table[c].name)) continue;
                cr_expect_str_neq(row->name, other->name);
                cr_expect(row->letter == 0 || row->letter != other->letter, "-%c", row->letter);
            }
        }
        cr_expect(named == 0 || named == known, "--%s names an unknown command", row->name);
        bool is_in_campaign =
            row->offset - offsetof(struct options, common.campaign) < sizeof(struct campaign);
        if (row->is_reproduced) cr_expect(row->set != nullptr || is_in_campaign, "--%s", row->name);
        if (row->initial == 0) continue;
        char stated[40];
        snprintf(stated, sizeof stated, "(default %" PRIu64 "%s)", row->initial,
                 row->kind == OPTION_DURATION ? "s" : "");
        cr_expect(strstr(row->help, stated) != nullptr, "the help of --%s lacks %s", row->name,
                  stated);
    }
}

Test(options, defaults_belong_to_their_command) {
    struct options detect = parsed("detect"), explore = parsed("explore"), list = parsed("list");
    cr_expect(detect.trials == 30 && detect.common.campaign.seconds == 60);
    cr_expect(explore.explore_nodes == 3 && explore.bounds.most[BOUND_TIMEOUTS] == 2);
    cr_expect(list.common.campaign.seconds == 0 && list.common.campaign.workers == cpu_count());
    cr_expect(detect.common.campaign.workers == 1 && explore.common.campaign.workers == 1);
    cr_expect_eq(list.common.campaign.hang_seconds, CAMPAIGN_HANG_SECONDS);
}

Test(options, values_reach_fields_of_every_width) {
    struct options o = parsed("explore --timeouts 0 --reads 8 --depth 4294967295 --max-memory 2GB");
    cr_expect(o.bounds.most[BOUND_TIMEOUTS] == 0 && o.bounds.most[BOUND_PROPOSALS] == 1);
    cr_expect(o.bounds.most[BOUND_READS] == 8 && o.bounds.most[BOUND_CHANGES] == 0);
    cr_expect(o.explore_limits.depth == UINT32_MAX && o.explore_limits.memory == 2000000000);
    cr_expect_eq(parsed("explore --max-memory 500M").explore_limits.memory, 500 << 20);
    o = parsed("run --until 18446744073709551615 --time 1.5m --junit x.xml -q");
    cr_expect(o.common.trace_until == UINT64_MAX && o.common.campaign.seconds == 90 &&
              o.common.is_quiet);
    cr_expect_str_eq(o.common.junit, "x.xml");
}

Test(options, invalid_values_are_rejected, .init = cr_redirect_stderr) {
    static const char *const lines[] = {
        "run -j 0",      "run -j 257",          "run -j 2x",
        "run --jobs=",   "run -j -1",           "run --time 0.5s",
        "run --time 1d", "run --export=",       "run --time 999999999h",
        "run --quiet=1", "explore --reads 256", "explore --max-memory 4",
        "fmt x --jobs 2"};
    struct options o;
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
        cr_expect(!parse_line(&o, lines[i]), "%s", lines[i]);
}

/* Appends the option with a value that differs from the default. */
static void add_example(struct text *line, const struct option_row *row) {
    static const char *const examples[][2] = {{"seed", "43"},
                                              {"seeds", "2..9"},
                                              {"shard", "2/3"},
                                              {"nodes", "3..7"},
                                              {"steps", "77..99"},
                                              {"profile", "crashy"},
                                              {"node", "naive"},
                                              {"upgrade", "raft"},
                                              {"machine", "kv"},
                                              {"model", "bank"},
                                              {"check", "all,-progress"},
                                              {"set", "window=3"},
                                              {"format", "json"},
                                              {"trace-nodes", "n1,n3"},
                                              {"ignore", "pre-vote/too-few-pre-votes@on-timer"}};
    text_add(line, " --%s", row->name);
    if (row->argument == nullptr) return;
    for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++) {
        if (strcmp(row->name, examples[i][0]) != 0) continue;
        text_add(line, " %s", examples[i][1]);
        return;
    }
    text_add(line, " %" PRIu64 "%s", row->initial + 1, row->kind == OPTION_DURATION ? "s" : "");
}

/* These change the campaign, but only select seeds or decide how they are scheduled and counted. */
static bool leaves_results_alone(const struct option_row *row) {
    char word[64];
    snprintf(word, sizeof word, " %s ", row->name);
    return strstr(" seed seeds time until-covered jobs shard keep-going max-undecided sequences ",
                  word) != nullptr;
}

/* Goal: no option that affects a result is missing from the reproduction command. Method: each
 * option of `run` is set alone. It must be printed as given, or leave the campaign unchanged. */
Test(options, every_option_that_changes_a_campaign_is_reproduced) {
    char given[LINE_SIZE], line[2 * LINE_SIZE], printed[LINE_SIZE];
    for (const struct option_row *row = option_table; row < option_table + option_count; row++) {
        if (!option_is_of(row, "run") || leaves_results_alone(row)) continue;
        struct text t = text_begin(given, sizeof given);
        add_example(&t, row);
        struct options o = parsed("run");
        cr_expect(strstr(repro_of(&o.common.campaign, printed), given) == nullptr, "%s", given);
        if (row->is_reproduced) {
            bool needs_machine = strcmp(row->name, "model") == 0;
            snprintf(line, sizeof line, "run%s%s", needs_machine ? " --machine kv" : "", given);
            o = parsed(line);
            cr_expect(strstr(repro_of(&o.common.campaign, printed), given) != nullptr, "%s", given);
            continue;
        }
        if (strcmp(row->name, "level") ==
            0) { /* It is printed as the setting that it stands for. */
            o = parsed("run --level 1");
            cr_expect(strstr(repro_of(&o.common.campaign, printed), " --set observe=role") !=
                      nullptr);
            continue;
        }
        unsigned char before[sizeof o.common.campaign];
        memcpy(before, &o.common.campaign, sizeof before);
        cr_assert(option_set(row, &o, strrchr(given, ' ') + 1), "%s", given);
        cr_expect_arr_eq(before, &o.common.campaign, sizeof before, "--%s needs is_reproduced",
                         row->name);
    }
}

/* Goal: the printed options mean the same campaign. Method: all of them are given at once, except
 * --upgrade, which the node naive does not support; the printed text is parsed and printed again. */
Test(options, the_reproduction_options_read_back) {
    char line[2 * LINE_SIZE], first[LINE_SIZE], second[LINE_SIZE];
    struct text t = text_begin(line, sizeof line);
    text_add(&t, "run");
    for (const struct option_row *row = option_table; row < option_table + option_count; row++)
        if (row->is_reproduced && strcmp(row->name, "upgrade") != 0) add_example(&t, row);
    struct options o = parsed(line);
    snprintf(line, sizeof line, "run%s", repro_of(&o.common.campaign, first));
    o = parsed(line);
    cr_expect_str_eq(repro_of(&o.common.campaign, second), first);
}

Test(options, settings_are_reproduced_in_readable_form) {
    char printed[LINE_SIZE];
    struct options o = parsed("run --set latency-max=7 --set check-quorum=255 --set pre-vote=10 "
                              "--set latency=1ms..1.5s --set snapshot=200000 --set disk=auto");
    cr_expect_str_eq(strstr(repro_of(&o.common.campaign, printed), " --set"),
                     " --set latency-max=1500ms --set check-quorum=on --set pre-vote=n1,n3"
                     " --set latency-min=1ms --set snapshot=200KB");
}

Test(options, a_mask_that_misses_the_cluster_is_a_warning, .init = cr_redirect_stderr) {
    parsed("run --set pre-vote=1 --nodes 3..8");
    parsed("run --set pre-vote=1 --set spares=3");
    parsed("run --set pre-vote=1 --set pre-vote=off");
    parsed("run --set pre-vote=1");
    fflush(stderr);
    cr_expect_stderr_eq_str(
        "raftsim: warning: --set pre-vote selects only n8, but the cluster ends "
        "at n5; 'on' selects all nodes\n");
}

Test(options, options_from_a_data_file_load_no_library) {
    char words[] = "--node './a --nodes 9.so' --machine ./none.so --set lease=1000 --hang-after 7s";
    struct campaign c = {0};
    cr_assert(option_read_repro(words, &c));
    cr_expect(c.impl == nullptr && c.request.nodes_max == 0 && c.hang_seconds == 7);
    cr_expect(c.override_count == 1 && c.overrides[0].value == 1000);
    char truncated[] = "--nodes", invalid[] = "--nodes 0";
    cr_expect(!option_read_repro(truncated, &c) && !option_read_repro(invalid, &c));
}
