/* test_sequence.c - scenarios that are known to contain a sequence are recognized, and no others. */
#include "run/seed/sequence.h"

#include <criterion/criterion.h>
#include <stdio.h>

#include "node/catalog/nodes.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/scenario_play.h"

static void play_file(struct simulator *s, const char *path, struct sequence_watch *watch) {
    static struct player player;
    struct scenario scenario;
    struct play_result result;
    cr_assert(scenario_load(path, &scenario, stderr));
    struct play_options options = {.seed = setup_seed(&scenario)};
    sequence_watch_begin(watch);
    s->cluster->observer = &watch->observer;
    scenario_play(&player, s, &scenario, &options, &result);
    s->cluster->observer = nullptr;
    scenario_free(&scenario);
}

/* Goal: a sequence is recognized where it occurs, and nowhere else. Method: for each sequence, a
 * scenario that contains it once, and none of the others. */
Test(sequence, is_found_in_its_scenario) {
    static const char *const paths[SEQUENCE_COUNT] = {
        "read/read-index-partition.scn", "paper/figure-8.scn", "membership/rival-changes.scn",
        "storage/vote-survives.scn", "replication/late-acknowledgement.scn"};
    struct simulator s;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    for (int sequence = 0; sequence < SEQUENCE_COUNT; sequence++) {
        char path[1000];
        struct sequence_watch w;
        snprintf(path, sizeof path, "%s/%s", SCENARIOS, paths[sequence]);
        play_file(&s, path, &w);
        for (int i = 0; i < SEQUENCE_COUNT; i++) {
            cr_expect_eq(w.completions[i], i == sequence, "%s: '%s' %u times", paths[sequence],
                         sequence_table[i].name, (unsigned)w.completions[i]);
            cr_expect(w.completions[i] == 0 || w.most[i] == sequence_length(&sequence_table[i]));
        }
    }
    simulator_free(&s);
}
