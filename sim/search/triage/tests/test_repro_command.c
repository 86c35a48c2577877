/* test_repro_command.c - the reproduction command is complete for any node, checks and settings,
 * and the names of saved runs distinguish the runs. */
#include "search/triage/repro_command.h"

#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "reports/play/play_page.h"

static struct campaign plain(const struct node_impl *impl) {
    return (struct campaign){
        .impl = impl,
        .request = {.profile = PROFILE_DEFAULT,
                    .nodes_min = 3,
                    .nodes_max = 3,
                    .steps = 300,
                    .log_max = impl->log_max,
                    .has_node_seed = impl->is_strict},
        .enabled = CHECK_ALL,
        .shard = 1,
        .shards = 1,
        .workers = 1,
        .hang_seconds = CAMPAIGN_HANG_SECONDS,
    };
}

static const char *command(const struct campaign *c, const char *program, uint64_t seed) {
    static char out[1 << 14];
    struct text t = text_begin(out, sizeof out);
    repro_command(c, program, seed, &t);
    cr_assert(!t.is_cut);
    return out;
}

Test(again, names_what_affects_the_result) {
    struct campaign c = plain(&node_raft);
    cr_expect_str_eq(
        command(&c, "build/raftsim", 42),
        "build/raftsim run --seed 42 --nodes 3 --steps 300 --profile mixed --node raft");
    c.request.nodes_max = 7;
    c.request.steps_min = 100;
    c.named = c.enabled = check_bit(CHECK_RECOVERY) | check_bit(CHECK_VOTE_ONCE);
    c.overrides[c.override_count++] = (struct campaign_override){config_find("lease"), 1000};
    c.overrides[c.override_count++] = (struct campaign_override){config_find("spares"), 0};
    c.check_determinism = true;
    c.hang_seconds = 7;
    cr_expect_str_eq(
        command(&c, "./a b/raftsim", 42),
        "'./a b/raftsim' run --seed 42 --nodes 3..7 --steps 100..300 --profile mixed --node "
        "raft --check vote-once,recovery --set lease=1ms --set spares=0 "
        "--check-determinism --hang-after 7s");
    c.named = 0;
    c.enabled = CHECK_ALL & ~check_bit(CHECK_PROGRESS) & ~check_bit(CHECK_MONOTONIC);
    cr_expect(strstr(command(&c, "x", 42), "--check all,-monotonic,-progress --set") != nullptr);
}

/* ---- limits ---- */

/* Goal: a command that is too long is cut off, and writes nothing beyond its memory. Method: a name
 * of 5,000 bytes, all settings, all checks but one or half of them, into memory of every size with
 * a guard behind. */
Test(again, is_cut_where_it_does_not_fit) {
    static char name[5001];
    memset(name, 'x', sizeof name - 1);
    struct node_impl impl = node_raft;
    impl.name = name;
    struct campaign c = plain(&impl);
    c.named = 0;
    c.enabled = CHECK_ALL & ~check_bit(CHECK_CONTRACT);
    for (uint32_t i = 0; i < CONFIG_FIELD_COUNT; i++)
        c.overrides[c.override_count++] =
            (struct campaign_override){&config_fields[i], config_fields[i].max};
    cr_expect(strstr(command(&c, name, 42), name) != nullptr);
    for (uint32_t i = 0; i < CHECK_COUNT; i += 2) c.enabled &= ~check_bit(i);
    for (size_t size = 1; size < 12000; size += 97) {
        static char out[12000];
        memset(out, '#', sizeof out);
        struct text t = text_begin(out, size);
        repro_command(&c, "raftsim", 1, &t);
        cr_assert(strlen(out) < size && out[size] == '#');
    }
}

static const char *stem(const struct campaign *c, const struct outcome *outcome) {
    static char out[256];
    struct text t = text_begin(out, sizeof out);
    repro_file_stem(c, outcome, &t);
    cr_assert(!t.is_cut);
    return out;
}

Test(again, names_saved_runs) {
    struct node_impl impl = node_raft;
    impl.name = "mutant:C01";
    struct campaign c = plain(&impl);
    struct outcome outcome = {.seed = 3, .kind = OUTCOME_VIOLATED};
    outcome.result.violation = (struct violation){.is_found = true, .check = CHECK_COMMIT_QUORUM};
    cr_expect_str_eq(stem(&c, &outcome), "C01-seed-3-commit-quorum");
    c.request.profile = PROFILE_SPLIT;
    outcome = (struct outcome){.seed = 4, .kind = OUTCOME_ABORTED};
    impl.name = "../my raft";
    cr_expect_str_eq(stem(&c, &outcome), "my_raft-split-seed-4-aborted");
}
