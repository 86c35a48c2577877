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

void timed_follow(struct player *p, struct statement *next) {
    enum { WAITS_MAX = 50 }; /* Each lasts a fifth of an election timeout. */
    const struct cluster *c = p->simulator->cluster;
    const struct statement *end = p->scenario->statements + p->scenario->statement_count;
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
