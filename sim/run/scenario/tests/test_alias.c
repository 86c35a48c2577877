/* test_alias.c - a role or a name may stand wherever a node or a set may, and means the same as its ids. */
#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"
#include "run/scenario/scenario_print.h"

static struct play_result play(const char *head, const char *lines) {
    static struct simulator simulator;
    static struct player player;
    static const struct play_options options = {.seed = 1};
    char text[2000];
    struct scenario s;
    struct scenario_errors errors;
    struct play_result result;
    snprintf(text, sizeof text, "%s%s\n", head, lines);
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s: %s", lines,
              errors.items[0].text);
    if (simulator.cluster == nullptr) cr_assert(simulator_new(&simulator, &node_raft, CHECK_ALL));
    scenario_play(&player, &simulator, &s, &options, &result);
    scenario_free(&s);
    return result;
}

/* ---- every form ---- */

#define NAMES "let a = n1\nlet b = n2\nlet pair = {n1 n2}\nlet others = {n3 n4 n5}\n"
#define BEGINNING                                                                                  \
    "cluster 5\nelect n1\nopen n1 s1\nload n1 1\npropose n1 \"x=1\"\npropose n1 \"y=2\"\n"

/* Three ways to write the same nodes. */
static const char *const spellings[][4] = {{"n1", "n2", "{n1 n2}", "{n3 n4 n5}"},
                                           {"a", "b", "pair", "others"},
                                           {"leader", "follower", "{leader n2}", "rest"}};

static struct statement read_line(struct scenario *s, const char *verb, const char *rest) {
    char line[200];
    struct scenario_error error;
    snprintf(line, sizeof line, "%s%s", verb, rest);
    cr_assert(scenario_parse_line(s, line, &error), "%s: %s", line, error.text);
    return s->statements[s->statement_count - 1];
}

/* Prints the form's example with all its nodes and sets, even the optional ones, in that spelling. */
static void write_example(enum form form, const char *const *spelling, struct text *out) {
    static const char *const lets[] = {"a = n1", "b = n2", "pair = {}", "others = {}"};
    struct scenario s;
    scenario_begin(&s);
    for (size_t i = 0; i < sizeof lets / sizeof lets[0]; i++) read_line(&s, "let ", lets[i]);
    struct statement line = read_line(&s, "", grammar_table[form].example);
    const struct statement set = read_line(&s, "settle ", spelling[2]),
                           other = read_line(&s, "settle ", spelling[3]);
    const bool has_set = strstr(grammar_table[form].pattern, "SET") != nullptr;
    line.source = read_line(&s, "crash ", spelling[0]).node;
    line.node = read_line(&s, "crash ", spelling[has_set || form == FORM_LET ? 0 : 1]).node;
    line.set = set.set;
    line.set_aliases = set.set_aliases;
    line.other = other.set;
    line.other_aliases = other.set_aliases;
    scenario_print_statement(&s, &line, out);
    scenario_free(&s);
}

static bool names_nodes(const char *pattern) {
    return strstr(pattern, "NODE") || strstr(pattern, "SOURCE") || strstr(pattern, "SET") ||
           strstr(pattern, "FROM");
}

static struct play_result play_example(enum form form, size_t spelling, bool is_down) {
    char lines[400];
    struct text t = text_begin(lines, sizeof lines);
    text_add(&t, is_down ? "crash n2\n" : "");
    write_example(form, spellings[spelling], &t);
    char *session = form == FORM_OPEN ? strstr(lines, "s1") : nullptr;
    if (session != nullptr) session[1] = '2';
    if (form == FORM_HOLD) text_add(&t, "\nsettle");
    else if (strncmp(lines, "finally", 7) == 0 || strncmp(lines, "outside", 7) == 0)
        text_add(&t, "\nliveness");
    else if (form != FORM_LIVENESS) text_add(&t, "\nrun 300ms");
    return play(form == FORM_HOLD ? "mode manual\n" BEGINNING NAMES : BEGINNING NAMES, lines);
}

/* A role stands only for a live node, so the actions of crashed nodes take only names. */
Test(alias, every_form_does_the_same_with_ids_names_and_roles) {
    for (enum form form = FORM_NONE; form < FORM_COUNT; form++) {
        const struct grammar_row *row = &grammar_table[form];
        if (row->kind == KIND_HEAD || !names_nodes(row->pattern)) continue;
        const bool is_down =
            row->action != ACTION_TYPE_COUNT && action_table[row->action].needs_down;
        const struct play_result ids = play_example(form, 0, is_down);
        for (size_t i = 1; i < (is_down ? 2 : 3); i++) {
            const struct play_result r = play_example(form, i, is_down);
            const bool says_same = strncmp(r.text, ids.text, strlen(ids.text)) == 0;
            cr_expect(r.outcome == ids.outcome && r.digest == ids.digest && says_same,
                      "%s, with %s: '%s' instead of '%s'", row->pattern, spellings[i][1], r.text,
                      ids.text);
        }
    }
}

/* ---- the choice of a node ---- */

Test(alias, a_role_chooses_its_node) {
    static const struct {
        const char *name, *lines, *problem;
    } cases[] = {
        {"a live one", "crash follower\ncrash follower\nexpect down n1\nexpect down n3", ""},
        {"no spare", "crash n1\ncrash n3\ncrash follower", "there is no follower"},
        {"no learner", "add learner n4\nsettle\ncrash n1\ncrash n3\ncrash follower",
         "there is no follower"},
        {"no deposed leader", "isolate n2\nelect n1\ncrash follower\nexpect down n3", ""},
        {"one without a name", "let a = follower\ncrash follower\nexpect alive a", ""},
        {"a named one at last", "let a = n1\ncrash n3\ncrash follower\nexpect down a", ""},
        {"never two names", "let a = follower\nlet b = follower\nlet c = follower",
         "there is no further follower"},
        {"two in a statement", "timeout n1\nexpect waiting follower -> follower vote 1", ""},
        {"a candidate", "timeout n3\ncrash candidate\nexpect down n3", ""},
        {"no candidate", "tick candidate until no leader", "there is no candidate"},
        {"no leader", "heartbeat n2\ncrash n2\ndrop leader -> n1 all", "there is no leader"},
        {"a name stays", "let a = leader\nelect n1\nexpect leader a", "n1 leads term 2 (a is n2)"},
        {"after tick", "let a = follower\ntick a until leader a\nexpect leader n1", ""},
        {"in an entry", "remove n3\nexpect log n2 1/1 1/2={leader follower}", ""},
        {"a skipped let", "let a = candidate\ncrash a\nexpect alive n1\nexpect no violation", ""},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct play_result r =
            play("spare n4\nmode manual\nelect n2\nsettle\n", cases[i].lines);
        cr_expect_str_eq(r.text, cases[i].problem, "%s: %s", cases[i].name, r.text);
    }
}

Test(alias, a_path_that_begins_like_a_role_stays_a_path) {
    struct scenario s;
    scenario_begin(&s);
    cr_expect_eq(read_line(&s, "node ", "candidate.so").form, FORM_NODE);
    cr_expect_eq(read_line(&s, "node ", "follower/node.so").form, FORM_NODE);
    scenario_free(&s);
}
