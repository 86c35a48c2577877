/* test_loaded_checks.c - checks that are saved and loaded between any two steps judge as the originals do. */
#include <criterion/criterion.h>
#include <string.h>

#include "check/rules/stepped/check_checkpoint.h"
#include "cluster/world/command.h"
#include "variants.h"

TestSuite(loaded_checks, .init = open_world, .fini = close_world);

struct saved {
    size_t size;
    unsigned char bytes[1 << 12];
};

static struct saved save(const struct world *w) {
    struct saved s;
    struct bytes_writer writer = bytes_begin(s.bytes, sizeof s.bytes);
    checks_save(w->checks, w->cluster, CHECKPOINT_STATE, &writer);
    s.size = writer.size;
    return s;
}

static struct saved project(const struct world *w) {
    struct saved s;
    struct bytes_writer writer = bytes_begin(s.bytes, sizeof s.bytes);
    FOR_EACH_NODE (id, cluster_ids(w->cluster))
        checks_save_projection(w->checks, w->cluster, id, &writer);
    s.size = writer.size;
    return s;
}

static bool is_same(struct saved a, struct saved b) {
    return a.size == b.size && memcmp(a.bytes, b.bytes, a.size) == 0;
}

static bool load(struct world *w, const struct saved *s, size_t size) {
    struct bytes_reader reader = bytes_open(s->bytes, size);
    return checks_load(w->checks, CHECK_ALL, w->cluster, &reader);
}

/* The first half of the bytes is no checkpoint, and leaves nothing behind that a whole one does not replace. */
static void reload(struct world *w) {
    cr_assert_not(w->is_over, "%s", verdict_text(w));
    const struct saved state = save(w), projections = project(w);
    cr_assert_not(load(w, &state, state.size / 2));
    cr_assert(load(w, &state, state.size));
    cr_assert(is_same(save(w), state) && is_same(project(w), projections));
}

enum { RIGHT, WRONG };

/* The vote and the entry are pending when the checks are saved, and a crash keeps the first or both. */
static void run_pending_writes(struct world *w, uint32_t variant) {
    agree(w, 1);
    appends(w, 1, 2, 1);
    syncs(w, 1);
    saves_vote(w, 3, 1, 0);
    steps(w, 3);
    saves_entry(w, 3, 1, 1);
    saves_entry(w, 3, 2, 1);
    steps(w, 3);
    reload(w);
    crashes(w, 3, variant == RIGHT ? 2 : 1);
    reload(w);
    restarts(w, 3);
    reload(w);
    commits(w, 1, 2);
}

Test(loaded_checks, know_the_pending_writes) {
    PASSES(3, run_pending_writes, RIGHT);
    run_pending_writes(begin_run(3, CHECK_ALL), WRONG);
    EXPECT_FINDING("commit-quorum/too-few-copies");
}

/* n1 compacts what it has applied, including a no-op, and n2 then compacts to the same state or to another. */
static void run_snapshots(struct world *w, uint32_t variant) {
    agree(w, 2);
    saves_command(w, 1, 3, (struct node_entry){.term = 1, .type = NODE_NOOP});
    steps(w, 1);
    syncs(w, 1);
    copies(w, 2, 1, 3);
    commits(w, 1, 3);
    compacts(w, 1);
    reload(w);
    syncs(w, 1);
    commits(w, 2, 3);
    reload(w);
    struct node_snapshot snapshot = scripts[1].view.snapshot;
    snapshot.state += variant == WRONG;
    takes_snapshot(w, 2, snapshot);
}

Test(loaded_checks, know_the_states_of_the_applied_entries) {
    PASSES(3, run_snapshots, RIGHT);
    run_snapshots(begin_run(3, CHECK_ALL), WRONG);
    EXPECT_FINDING("state-machine-safety/snapshot-wrong-state");
}

/* Term 2 has had no leader. n3 still has term 0, so it may yet claim any of the three. */
static void run_leaders(struct world *w, uint32_t variant) {
    reload(w);
    agree(w, 1);
    elects(w, 1, 3, nodes(1, 2));
    reload(w);
    saves_entry(w, 3, 1, 1);
    saves_vote(w, 3, variant == RIGHT ? 2 : 1, 3);
    steps(w, 3);
    syncs(w, 3);
    leads(w, 3, variant == RIGHT ? 2 : 1);
}

Test(loaded_checks, know_the_leaders_of_the_terms_that_are_still_open) {
    run_leaders(begin_run(3, CHECK_ALL), WRONG);
    EXPECT_FINDING("election-safety/two-leaders");
}

/* A client has the reply to entry 1 before the read begins, or only afterwards. n2 has applied nothing. */
static void run_read(struct world *w, uint32_t variant) {
    const uint64_t read = command_of(1, 1);
    elects(w, 1, 1, nodes(1, 2));
    saves_command(
        w, 1, 1, (struct node_entry){.term = 1, .type = NODE_COMMAND, .command = command_of(0, 1)});
    steps(w, 1);
    syncs(w, 1);
    copies(w, 2, 1, 1);
    if (variant == RIGHT) begins_read(w, read);
    answers(w, 1, 1);
    reload(w);
    if (variant == WRONG) begins_read(w, read);
    reload(w);
    serves(w, 2, read);
    steps(w, 2);
    if (variant == RIGHT) reload(w);
}

Test(loaded_checks, know_what_a_pending_read_must_see) {
    PASSES(3, run_read, RIGHT);
    run_read(begin_run(3, CHECK_ALL), WRONG);
    EXPECT_FINDING("linearizable-reads/stale-read");
}

/* A sole voter leads two terms that are not durable. After a crash it appends another entry in the first one, which
 * is harmless unless a packet of that term has left. */
static void run_tentative(struct world *w, uint32_t variant) {
    for (uint64_t term = 1; term <= 2; term++) {
        saves_vote(w, 1, term, 1);
        saves_entry(w, 1, term, term);
        if (term == 2 || variant == WRONG)
            script_send(&scripts[1], 2, &(uint64_t){0}, sizeof(uint64_t),
                        variant == RIGHT ? scripts[1].written : 0);
        leads(w, 1, term);
        reload(w);
    }
    crashes(w, 1, 0);
    restarts(w, 1);
    saves_vote(w, 1, 1, 1);
    saves_command(w, 1, 1, (struct node_entry){.term = 1, .type = NODE_NOOP});
    leads(w, 1, 1);
}

Test(loaded_checks, know_a_leadership_that_a_crash_can_undo, .init = open_world_with_spares) {
    PASSES(1, run_tentative, RIGHT);
    run_tentative(begin_run(1, CHECK_ALL), WRONG);
    EXPECT_FINDING("log-matching/logs-differ");
}

/* The leader may lower the match index of a peer that has lost entries in its term. */
static void run_corruption(struct world *w, uint32_t variant) {
    share(w, 2);
    learns(w, 1, 2, 2);
    if (variant == RIGHT) loses(w, 2, 1);
    reload(w);
    learns(w, 1, 2, 1);
}

Test(loaded_checks, know_the_match_indexes_and_the_corrupted_peers) {
    PASSES(3, run_corruption, RIGHT);
    run_corruption(begin_run(3, CHECK_ALL), WRONG);
    EXPECT_FINDING("monotonic/match-decreased");
}
