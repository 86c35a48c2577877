/* member_fault.c - lets the clients replace a member of a store (kv_operator.h), and adds the faults that make this
 * hard: another node is away meanwhile, and returns under a leader that it has never heard of. */
#include "fault.h"

#include "cluster/world/perform.h"
#include "cluster/world/presumed_leader.h"
#include "key_value/requests/kv_state.h"
#include "key_value/requests/replacement.h"

static bool chooses(struct cluster *c, enum choice_label label) {
    return choice_take(c->choices, label, 0, 2) != 0;
}

static void wait_elections(struct cluster *c, uint32_t count) {
    c->member_fault.due_us = c->clock_us + (uint64_t)count * c->config.election_us_max;
}

bool fault_may_replace(const struct cluster *c) {
    return node_facts(c->impl)->replaces_members && c->config.nodes >= REPLACEMENT_NODES_MIN &&
           c->kv->replaced == 0 && c->kv->replacement.step == REPLACEMENT_NONE;
}

constexpr int ELECTIONS_MAX = 3;

void fault_begin_replacement(struct cluster *c, node_id id) {
    struct member_fault *f = &c->member_fault;
    assert(fault_may_replace(c));
    c->kv->replaced = id;
    *f = (struct member_fault){0};
    const uint32_t distance = choice_take(c->choices, CHOICE_REPLACE_AWAY, id, c->config.nodes);
    if (distance != 0) f->away = (node_id)((id - 1 + distance) % c->config.nodes + 1);
    f->misses_leave = chooses(c, CHOICE_REPLACE_EARLY);
    f->elections = chooses(c, CHOICE_REPLACE_ELECT) ? ELECTIONS_MAX : 0;
    f->extends_faults = chooses(c, CHOICE_REPLACE_WHOLE);
}

static void restart(struct cluster *c, node_id *id) {
    if (*id != 0 && node_set_has(c->gone, *id))
        action_perform(c, &(struct action){.type = ACTION_RESTART, .node = *id});
    *id = 0;
}

static void bring_back_member(struct cluster *c, struct member_fault *f) {
    if (f->is_away) restart(c, &f->away);
    restart(c, &f->deposed);
    f->away = 0;
    f->is_away = false;
}

/* A change in a small cluster may need all other nodes, so the absence ends if the change takes too long. */
static void keep_away(struct cluster *c, struct member_fault *f) {
    constexpr int PATIENCE_ELECTIONS = 4;
    const enum replacement_step first = f->misses_leave ? REPLACEMENT_NONE : REPLACEMENT_LEFT;
    if (f->is_away && c->clock_us >= f->due_us) bring_back_member(c, f);
    if (f->is_away || f->away == 0 || c->kv->replacement.step < first) return;
    fault_stop(c, f->away);
    f->is_away = true;
    wait_elections(c, PATIENCE_ELECTIONS);
}

/* The new member first gets the time to catch up, because it could not win without the log. A rival then misses
 * some writes, and the leader is stopped. Returns false once the new member leads, or has had its chances. */
static bool favour_new_member(struct cluster *c, struct member_fault *f, node_id id) {
    constexpr int CATCH_UP_ELECTIONS = 1;
    constexpr int RESULT_ELECTIONS = 2;
    const node_id leader = leader_presumed(c, cluster_ids(c));
    if (leader == id && f->is_away) cluster_cover(c, COVERAGE_NEW_MEMBER_LEADS);
    if (leader == id) cluster_cover(c, COVERAGE_NEW_MEMBER_ELECTED);
    if (leader == id) return false;
    if (c->clock_us <
            c->kv->replacement.step_us + (uint64_t)CATCH_UP_ELECTIONS * c->config.election_us_max ||
        c->clock_us < f->due_us)
        return true;
    restart(c, &f->deposed);
    if (f->elections == 0) return false;
    action_perform(c, &(struct action){.type = ACTION_HEAL});
    f->has_stale_rival = !f->has_stale_rival && !f->is_away && leader != 0;
    if (f->has_stale_rival) {
        fault_isolate(c, node_set_first(cluster_ids(c) & ~node_bit(leader) & ~node_bit(id)));
        f->due_us = c->clock_us + c->config.election_us_min / 2;
        return true;
    }
    f->elections--;
    if (leader != 0) fault_stop(c, leader);
    f->deposed = leader;
    fault_delay_other_timers(c, id);
    wait_elections(c, RESULT_ELECTIONS);
    return true;
}

/* A request that meets a fault often fails only at the client's timeout, so each step gets few attempts. */
bool fault_replacement_is_overdue(const struct cluster *c) {
    constexpr int PATIENCE_ELECTIONS = 2;
    const struct kv_replacement *r = &c->kv->replacement;
    return c->kv->replaced != 0 && c->member_fault.extends_faults &&
           replacement_is_between_members(r->step) &&
           c->clock_us >= r->step_us + (uint64_t)PATIENCE_ELECTIONS * c->config.election_us_max;
}

void fault_continue_replacement(struct cluster *c) {
    struct member_fault *f = &c->member_fault;
    if (c->kv->replaced == 0) return;
    if (c->kv->replacement.step < REPLACEMENT_JOINED) {
        keep_away(c, f);
    } else if (f->is_over || !favour_new_member(c, f, c->kv->replaced)) {
        bring_back_member(c, f);
        f->is_over = true;
        return;
    }
    const uint64_t next_us = c->clock_us + 2 * (uint64_t)c->config.fault_us;
    if (f->extends_faults && c->aftermath_us < next_us) c->aftermath_us = next_us;
}
