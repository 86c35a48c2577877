/* test_covers.c - the scenarios of scenarios/ and the rules of raft/ (raft/mark.h) hold each other
 * to their word. */
#include <criterion/criterion.h>
#include <string.h>

#include "base/os/crash.h"
#include "node/catalog/nodes.h"
#include "run/scenario/file_list.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"
#include "search/campaign/crash_trap.h"

/* A scenario that covers rules, and how it is played. */
struct covering {
    const char *path;
    struct scenario scenario;
    struct play_result result;
};

static struct simulator simulator;
static struct covering coverings[1000];
static size_t covering_count;

static void load_coverings(void) {
    char *directory = (char[]){SCENARIOS};
    static struct file_list files;
    cr_assert(file_list_make(&files, &directory, 1));
    for (size_t i = 0; i < files.count; i++) {
        struct covering *s = &coverings[covering_count];
        s->path = files.paths[i] + strlen(SCENARIOS) + 1;
        cr_assert(scenario_load(files.paths[i], &s->scenario, stderr));
        if (scenario_find(&s->scenario, FORM_COVERS) != nullptr) covering_count++;
        else scenario_free(&s->scenario);
    }
    cr_assert(covering_count > 0);
    cr_assert(simulator_new(&simulator, node_find("raft"), CHECK_ALL));
}

static void play(void *context) {
    static struct player player;
    struct covering *s = context;
    struct play_options options = {.seed = setup_seed(&s->scenario)};
    scenario_play(&player, &simulator, &s->scenario, &options, &s->result);
}

/* A node that dies, or hangs, fails the scenario, too. */
static bool passes(struct covering *s) {
    constexpr int SECONDS_MAX = 20;
    static struct crash crash;
    crash_keep(&crash); /* Where a rule is broken, it is expected. */
    return crash_trap_call(play, s, SECONDS_MAX) == 0 && s->result.outcome == PLAY_PASSED;
}

/* The rule that the n-th name of a scenario means; nullptr: there is none. */
static struct node_mark *find_rule(const char *name) {
    for (struct node_mark *m = node_raft.marks(); m->name[0] != 0; m++)
        if (strcmp(m->name, name) == 0) return m;
    return nullptr;
}

static bool covers(const struct covering *s, const char *rule) {
    const struct statement *line = scenario_find(&s->scenario, FORM_COVERS);
    const struct scenario_item *items = scenario_items(&s->scenario, line);
    for (uint32_t i = 0; i < line->item_count; i++)
        if (strcmp(scenario_text(&s->scenario, items[i].name), rule) == 0) return true;
    return false;
}

/* Goal: a scenario is about the rules that it names. Method: while it is played, each of them
 * decides. */
Test(covers, reach_the_rules_that_they_cover) {
    load_coverings();
    for (size_t i = 0; i < covering_count; i++) {
        struct covering *s = &coverings[i];
        const struct statement *line = scenario_find(&s->scenario, FORM_COVERS);
        const struct scenario_item *items = scenario_items(&s->scenario, line);
        for (struct node_mark *m = node_raft.marks(); m->name[0] != 0; m++) m->count = 0;
        cr_expect(passes(s), "%s: %s", s->path, s->result.text);
        for (uint32_t j = 0; j < line->item_count; j++) {
            const char *name = scenario_text(&s->scenario, items[j].name);
            const struct node_mark *m = find_rule(name);
            cr_expect(m != nullptr, "%s covers '%s', which is no rule of raft/mark.h", s->path,
                      name);
            if (m != nullptr) cr_expect(m->count > 0, "%s never reaches %s", s->path, name);
        }
    }
}

/* Rules that no scenario covers, each with the reason. */
static const char *const uncovered[] = {nullptr};

static bool is_uncovered(const char *rule) {
    for (size_t i = 0; uncovered[i] != nullptr; i++)
        if (strcmp(uncovered[i], rule) == 0) return true;
    return false;
}

/* Goal: each rule has a scenario that needs it. Method: without the rule, every scenario that covers it
 * fails: an expectation is not met, a check fires, or the node dies. */
Test(covers, fail_without_the_rule) {
    load_coverings();
    for (struct node_mark *m = node_raft.marks(); m->name[0] != 0; m++) {
        size_t count = 0;
        m->is_broken = true;
        for (size_t i = 0; i < covering_count; i++) {
            if (!covers(&coverings[i], m->name)) continue;
            cr_expect(!passes(&coverings[i]), "%s passes without %s", coverings[i].path, m->name);
            count++;
        }
        m->is_broken = false;
        cr_expect((count == 0) == is_uncovered(m->name), "%zu scenarios cover %s", count, m->name);
    }
}
