/* variants.c - checks scenarios, and begins them. */
#include "variants.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "base/common/text.h"

struct world world;
void open_world(void) { world_open(&world); }
void open_world_with_spares(void) {
    open_world();
    world.spares = 2;
}
void close_world(void) { world_close(&world); }

const char *verdict_text(const struct world *w) {
    const struct violation *violation = checks_violation(w->checks);
    if (violation != nullptr) return violation->text;
    const char *undecided = checks_undecided(w->checks);
    return undecided != nullptr ? undecided : "nothing";
}

/* ---- how a scenario is checked ---- */

struct world *begin_run(uint32_t node_count, check_set enabled) {
    world_reset(&world, node_count, enabled);
    return &world;
}

void expect_pass(int line) {
    if (!world.is_over) checks_compare(world.checks, world.cluster);
    cr_assert_null(checks_violation(world.checks), "line %d: %s", line, verdict_text(&world));
    cr_assert_null(checks_undecided(world.checks), "line %d: %s", line, verdict_text(&world));
}

static const struct violation *violation_of_last_event(int line) {
    const struct violation *v = checks_violation(world.checks);
    cr_assert_not_null(v, "line %d: no violation; the checks say: %s", line, verdict_text(&world));
    cr_assert_eq(world.ignored, 0, "line %d: %u events early: %s", line, world.ignored, v->text);
    return v;
}

void expect_finding(int line, const char *signature) {
    char found[128];
    struct text t = text_begin(found, sizeof found);
    violation_add_signature(&t, violation_of_last_event(line));
    cr_expect_str_eq(found, signature, "line %d: found %s: %s", line, found, verdict_text(&world));
}

static enum check_id check_of(const char *signature) {
    char name[64];
    enum check_id check = CHECK_COUNT;
    snprintf(name, sizeof name, "%.*s", (int)strcspn(signature, "/"), signature);
    cr_assert(check_find(name, &check), "there is no check %s", name);
    return check;
}

void expect_failure_alone(int line, uint32_t node_count, scenario *run, uint32_t variant,
                          const char *signature) {
    run(begin_run(node_count, check_bit(check_of(signature))), variant);
    expect_finding(line, signature);
}

void expect_failure(int line, uint32_t node_count, scenario *run, uint32_t variant,
                    const char *signature) {
    expect_failure_alone(line, node_count, run, variant, signature);
    run(begin_run(node_count, CHECK_ALL), variant);
    /* Of several violations in one event, the first in the table of checks is reported. */
    const struct violation *v = violation_of_last_event(line);
    cr_assert_leq(v->check, check_of(signature), "line %d: with all checks: %s", line, v->text);
}

/* ---- how scenarios begin ---- */

void share(struct world *w, uint64_t last) {
    elects(w, 1, 1, nodes(1, 2));
    for (uint64_t i = 1; i <= last; i++) replicates(w, nodes(1, 2), i, 1);
}

void agree(struct world *w, uint64_t last) {
    share(w, last);
    learns(w, 1, 2, last);
    commits(w, 1, last);
}

void begin_change(struct world *w, struct node_members members) {
    agree(w, 2);
    reconfigures(w, 1, 3, 1, members);
    syncs(w, 1);
}

void catch_up(struct world *w, node_set targets) {
    const struct script *leader = &scripts[1];
    for (node_id id = 2; id <= 5; id++) {
        if (!(targets & node_bit(id))) continue;
        if (scripts[id].view.term < leader->view.term) follows(w, id, leader->view.term);
        for (uint64_t i = scripts[id].view.last + 1; i <= leader->view.last; i++)
            copies(w, id, 1, i);
    }
}

void shows_commit(struct world *w, node_id id, uint64_t commit) {
    scripts[id].view.commit = commit;
    steps(w, id);
}

void becomes_follower(struct world *w, node_id id, uint64_t term) {
    scripts[id].view.role = NODE_FOLLOWER;
    saves_vote(w, id, term, 0);
}

void write_batch(struct world *w, node_id id, uint64_t from, uint64_t term) {
    for (uint64_t i = 0; i < NODE_WRITE_MAX; i++) saves_entry(w, id, from + i, term);
    steps(w, id);
    syncs(w, id);
}
