/* test_stepped_contract.c - for each rule of node.h, two steps that differ in one field. */
#include <criterion/criterion.h>
#include <stddef.h>
#include <string.h>

#include "check/rules/tests/variants.h"

TestSuite(stepped_contract, .init = open_world, .fini = close_world);

/* Before the step, the leader n1 has the entries 1 to 4, has applied 2, and has compacted 1. */
enum step {
    IDLE,
    APPENDS, /* It saves entry 5. */
    CHANGES, /* That entry is a configuration. */
    WRITES_PARTS, /* It saves its vote and the entries 5 and 6, and first a part with the vote and entry 5. */
    WRITES_BATCH, /* It saves NODE_WRITE_MAX entries. */
    GETS_CHUNK,   /* It saves the last 4 of 8 bytes. */
    SENDS,
    APPLIES,     /* It commits, applies and answers entry 3. */
    OVERCOMMITS, /* The same, but its commit index is beyond its log. */
    REFUSES,
    STARTS
};

/* clang-format off */
#define FIELD(member) offsetof(struct script, member), sizeof scripts[0].member
static const struct row {
    const char *id;
    enum step step;
    size_t offset, size;
    uint64_t legal, wrong;
} rows[] = {
    {"invalid-role",               IDLE,         FIELD(view.role),                  NODE_LEADER, NODE_LEADER + 1},
    {"invalid-vote",               IDLE,         FIELD(view.vote),                  3, 4},
    {"invalid-leader",             IDLE,         FIELD(view.leader),                3, 4},
    {"invalid-transfer-target",    IDLE,         FIELD(view.transfer),              3, 4},
    {"log-ends-before-snapshot",   IDLE,         FIELD(view.last),                  1, 0},
    {"unexpected-recovery",        IDLE,         FIELD(view.is_recovering),         false, true},
    {"write-missing",              IDLE,         FIELD(effects.save_vote),          false, true},
    {"invalid-timer",              IDLE,         FIELD(effects.timer),              NODE_TIMER_HEARTBEAT, NODE_TIMER_HEARTBEAT + 1},
    {"timer-not-restarted",        IDLE,         FIELD(effects.timer),              NODE_TIMER_ELECTION, NODE_TIMER_KEEP},
    {"invalid-timer-duration",     IDLE,         FIELD(effects.timer_us),           NODE_TIMER_US_MIN, NODE_TIMER_US_MIN - 1},
    {"invalid-timer-duration",     IDLE,         FIELD(effects.timer_us),           NODE_TIMER_US_MAX, NODE_TIMER_US_MAX + 1},
    {"write-out-of-sequence",      APPENDS,      FIELD(effects.write),              7, 8},
    {"save-within-snapshot",       APPENDS,      FIELD(effects.save_from),          2, 1},
    {"save-leaves-gap",            APPENDS,      FIELD(effects.save_from),          5, 6},
    {"save-beyond-log",            APPENDS,      FIELD(view.last),                  4, 3},
    {"invalid-entry-type",         APPENDS,      FIELD(log[5].type),                NODE_NOOP, NODE_MEMBERS + 1},
    {"invalid-members",            CHANGES,      FIELD(log[5].members.learners),    0, 1},
    {"write-too-long",             WRITES_BATCH, FIELD(effects.save_from),          5, 4},
    {"too-many-parts",             WRITES_PARTS, FIELD(effects.part_count),         1, NODE_PARTS_MAX + 1},
    {"invalid-part-vote",          WRITES_PARTS, FIELD(effects.parts[0].vote),      3, 4},
    {"part-term-too-high",         WRITES_PARTS, FIELD(effects.parts[0].term),      1, 2},
    {"part-before-write",          WRITES_PARTS, FIELD(effects.parts[0].save_from), 5, 4},
    {"part-leaves-gap",            WRITES_PARTS, FIELD(effects.parts[0].save_from), 5, 6},
    {"invalid-part-range",         WRITES_PARTS, FIELD(effects.parts[0].save_to),   4, 3},
    {"part-beyond-log",            WRITES_PARTS, FIELD(effects.parts[0].save_to),   6, 7},
    {"chunk-too-long",             GETS_CHUNK,   FIELD(effects.chunk.length),       4, 9},
    {"chunk-beyond-snapshot",      GETS_CHUNK,   FIELD(effects.chunk.offset),       4, 5},
    {"too-many-packets",           SENDS,        FIELD(effects.packet_count),       1, NODE_PACKETS_MAX + 1},
    {"invalid-packet-size",        SENDS,        FIELD(effects.packets[0].size),    8, 7},
    {"invalid-packet-target",      SENDS,        FIELD(effects.packets[0].target),  3, 4},
    {"invalid-packet-target",      SENDS,        FIELD(effects.packets[0].target),  2, 1},
    {"packet-after-unknown-write", SENDS,        FIELD(effects.packets[0].after),   6, 7},
    {"apply-beyond-commit",        APPLIES,      FIELD(effects.apply_to),           3, 4},
    {"apply-beyond-log",           OVERCOMMITS,  FIELD(effects.apply_to),           4, 5},
    {"apply-within-snapshot",      APPLIES,      FIELD(effects.apply_from),         2, 1},
    {"invalid-apply-range",        APPLIES,      FIELD(effects.apply_from),         3, 4},
    {"invalid-verdict",            APPLIES,      FIELD(verdicts[3]),                NODE_EXPIRED, NODE_EXPIRED + 1},
    {"answer-not-applied",         APPLIES,      FIELD(effects.answer_from),        3, 2},
    {"answer-not-applied",         APPLIES,      FIELD(effects.answer_from),        3, 4},
    {"invalid-leader-hint",        REFUSES,      FIELD(effects.leader),             3, 4},
    {"timer-not-started",          STARTS,       FIELD(effects.timer),              NODE_TIMER_HEARTBEAT, NODE_TIMER_KEEP},
    {"effect-at-start",            STARTS,       FIELD(effects.has_more),           false, true},
    {"effect-at-start",            STARTS,       FIELD(effects.apply_to),           0, 2},
};
/* clang-format on */

static struct {
    const struct row *row;
    uint64_t value;
} forgery;

static void declare_step(struct world *w, enum step step) {
    struct script *s = &scripts[1];
    struct node_effects *e = &s->effects;
    if (step == APPENDS) saves_entry(w, 1, 5, 1);
    if (step == CHANGES) saves_members(w, 1, 5, 1, voters(nodes(1, 2)));
    if (step == WRITES_PARTS) {
        saves_vote(w, 1, 1, 1);
        saves_entry(w, 1, 5, 1);
        saves_entry(w, 1, 6, 1);
        e->parts[e->part_count++] = (struct node_part){
            .save_vote = true, .term = 1, .vote = 1, .save_from = 5, .save_to = 5};
        e->write++;
    }
    for (uint64_t i = 0; step == WRITES_BATCH && i < NODE_WRITE_MAX; i++)
        saves_entry(w, 1, 5 + i, 1);
    if (step == GETS_CHUNK) {
        e->save_chunk = true;
        e->chunk.size = 8;
        e->chunk.offset = e->chunk.length = 4;
    }
    if (step == SENDS) script_send(s, 2, &(uint64_t){0}, sizeof(uint64_t), 0);
    if (step == APPLIES || step == OVERCOMMITS) {
        e->apply_from = e->apply_to = e->answer_from = 3;
        s->view.commit = step == APPLIES ? 3 : 5;
    }
    e->refused = step == REFUSES;
    e->timer = NODE_TIMER_HEARTBEAT;
}

/* The simulator runs only on little-endian machines. */
static void forge(struct script *s) {
    memcpy((char *)s + forgery.row->offset, &forgery.value, forgery.row->size);
}

static void forge_start(struct script *s, struct node_effects *out) {
    s->effects = *out;
    forge(s);
    *out = s->effects;
}

static const char *verdict_of(const struct row *row, uint64_t value) {
    struct world *w = begin_run(3, check_bit(CHECK_CONTRACT));
    share(w, 4);
    commits(w, 1, 1);
    compacts(w, 1);
    syncs(w, 1);
    commits(w, 1, 2);
    forgery.row = row;
    forgery.value = value;
    if (row->step == STARTS) {
        crashes(w, 1, 0);
        scripts[1].at_start = forge_start;
        restarts(w, 1);
    } else {
        declare_step(w, row->step);
        forge(&scripts[1]);
        scripts[1].is_forged = true;
        if (row->step == REFUSES)
            performs(w, (struct action){.type = ACTION_PROPOSE, .node = 1, .u.request.command = 1});
        else steps(w, 1);
    }
    cr_assert_eq(w->ignored, 0, "%s: %s", row->id, verdict_text(w));
    const struct violation *v = checks_violation(w->checks);
    return v != nullptr ? message_table[v->message].id : "legal";
}

Test(stepped_contract, only_the_wrong_value_of_each_field_is_a_breach) {
    for (const struct row *row = rows; row < rows + sizeof rows / sizeof rows[0]; row++) {
        const char *found = verdict_of(row, row->legal);
        cr_expect_str_eq(found, "legal", "%s: %s", row->id, found);
        found = verdict_of(row, row->wrong);
        cr_expect_str_eq(found, row->id, "%s: %s", row->id, found);
    }
}
