#include "timed_follow.h"

#include "cluster/world/presumed_leader.h"
#include "key_value/requests/kv_state.h"
#include "timed_statement.h"

static node_id working_leader(const struct cluster *c) {
    return leader_has_signs(c, leader_acting(c)) ? leader_acting(c) : 0;
}

/* No fault may come before the end of the setup phase, which follows a few timeouts after the first write. */
static bool must_wait(const struct cluster *c, const struct statement *s) {
    const bool is_fault = statement_effect(s) == EFFECT_DOWN ||
                          statement_effect(s) == EFFECT_LINKS || s->form == FORM_SYNC_HANG;
    const bool is_early = c->setup_awaits != 0 && c->kv->write_count > 0 && is_fault;
    return is_early || (s->leader != 0 && working_leader(c) == 0);
}

static bool has_sent_cause(const struct wire_log *log, wire_id *seen, const struct statement *s) {
    while (*seen < log->last) {
        const struct wire_message *m = wire_at(log, ++*seen);
        if (m->source == s->cause.source && m->kind == s->cause.kind && timed_may_follow(m))
            return true;
    }
    return false;
}

/* A server's scenario is in its own time, so the wait needs no scaling. */
static void follow_message(struct player *p, struct statement *next) {
    const struct cluster *c = p->simulator->cluster;
    const uint64_t from_us = c->clock_us, until_us = from_us + c->config.election_us_min / 2;
    wire_id seen = c->wire.last;
    while (!has_sent_cause(&c->wire, &seen, next) && player_run_event(p, until_us)) continue;
    const uint64_t waited_us = p->has_ended ? until_us - from_us : c->clock_us - from_us;
    next->clause_us = 0;
    scenario_play_to(p, (size_t)(next - p->scenario->statements) + 1);
    next->clause_us = waited_us;
}

void timed_follow(struct player *p, struct statement *next) {
    constexpr int WAITS_MAX = 50; /* Each lasts a fifth of an election timeout. */
    const struct cluster *c = p->simulator->cluster;
    const struct statement *end = p->scenario->statements + p->scenario->statement_count;
    if (next->clause == CLAUSE_AFTER && next->cause.source != 0 && !p->has_ended)
        follow_message(p, next);
    if (next->clause != CLAUSE_AT || p->has_ended) return;
    if (player_us(p, next->clause_us) > c->clock_us) player_run(p, player_us(p, next->clause_us));
    for (int i = 0; i < WAITS_MAX && !p->has_ended && must_wait(c, next); i++) {
        for (struct statement *s = next; s < end; s++) {
            if (s->clause == CLAUSE_AT) timed_move(s, s->clause_us + p->written_us / 5);
            if (i == WAITS_MAX - 1) s->leader = 0; /* The run has diverged. */
        }
        player_run(p, player_us(p, next->clause_us));
    }
    timed_swap_nodes(next, end, next->leader, working_leader(c));
    next->leader = working_leader(c);
}
