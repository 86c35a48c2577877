/* test_random.c - the node keeps its invariants under random events. */
#include <criterion/criterion.h>
#include <string.h>

#include "hammer.h"
#include "random_events.h"

/* Counts what happened: a test in which nothing happens proves nothing. */
struct tally {
    uint32_t elections, step_downs, leader_commits, follower_commits, truncations, compactions;
    uint32_t installs, acknowledgements, rejections, grants, pregrants, chunks_sent, full_logs;
    uint32_t refusals, changes, joints, removals, transfers, timeouts_sent, reads, leases;
    uint32_t refused_reads, duplicates, expired;
};

static void count_messages(struct tally *t, const struct raft_effects *e) {
    for (uint8_t i = 0; i < e->message_count; i++) {
        const struct raft_message *m = &e->messages[i].message;
        t->acknowledgements += m->type == RAFT_APPEND_REPLY && m->accepted;
        t->rejections += m->type == RAFT_APPEND_REPLY && !m->accepted;
        t->grants += m->type == RAFT_VOTE_REPLY && m->accepted;
        t->pregrants += m->type == RAFT_PREVOTE_REPLY && m->accepted;
        t->chunks_sent += m->type == RAFT_CHUNK;
        t->timeouts_sent += m->type == RAFT_TIMEOUT_NOW;
    }
}

static void count_answers(struct tally *t, const struct node *n) {
    const struct raft_effects *e = &n->effects;
    for (uint8_t i = 0; i < e->read_count; i++) {
        t->reads += e->reads[i].is_served;
        t->leases += e->reads[i].is_lease;
        t->refused_reads += !e->reads[i].is_served;
    }
    for (raft_index i = e->apply_from; i != 0 && i <= e->apply_to; i++) {
        t->duplicates += raft_verdict_at(&n->raft, i) == RAFT_DUPLICATE;
        t->expired += raft_verdict_at(&n->raft, i) == RAFT_EXPIRED;
    }
}

static void count_step(struct tally *t, const struct raft *b, const struct node *n) {
    const struct raft *r = &n->raft;
    bool led = b->role == RAFT_LEADER, leads = r->role == RAFT_LEADER,
         commits = r->commit > b->commit;
    t->elections += leads && !led;
    t->step_downs += led && !leads;
    t->leader_commits += commits && leads;
    t->follower_commits += commits && !leads && !n->effects.apply_snapshot;
    t->truncations += n->effects.save_from != 0 && n->effects.save_from <= b->last;
    t->compactions += n->effects.save_snapshot && !n->effects.apply_snapshot;
    t->installs += n->effects.apply_snapshot;
    t->full_logs += r->last - r->snapshot.index == RAFT_LOG_MAX;
    t->refusals += n->effects.refusal == RAFT_LOG_FULL;
    t->changes += led && leads && r->members_index > b->members_index;
    t->joints += leads && r->members.outgoing != 0 && b->members.outgoing == 0;
    t->removals += led && !leads && r->term == b->term && r->members_index <= r->commit &&
                   !(r->members.voters >> 1 & 1);
    t->transfers += r->transfer != 0 && b->transfer == 0;
    count_messages(t, &n->effects);
    count_answers(t, n);
}

/* Over many incarnations of a node, the invariants hold after each event, and the durable state
 * agrees with the node. */
Test(random, any_events_do_no_harm) {
    enum { EVENTS = 600000 };
    static struct hammer h = {.random_source = 1};
    static struct tally tally;
    hammer_restart(&h);
    for (uint32_t i = 0; i < EVENTS; i++) {
        if (roll(&h.random_source, 300) == 0) hammer_restart(&h);
        struct raft_message m;
        struct raft_event event = roll_event(&h.random_source, &h.node.raft, &m);
        const char *wrong = hammer_step(&h, &event);
        cr_assert_null(wrong, "event %u, of type %d: %s", i, event.type, wrong);
        count_step(&tally, &h.before, &h.node);
    }
    uint32_t counts[sizeof tally / sizeof(uint32_t)];
    memcpy(counts, &tally, sizeof counts);
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++)
        cr_expect_geq(counts[i], 20, "field %zu of the tally: %u", i, counts[i]);
}
