/* player_alias.c - resolves first what is fixed, then the roles that choose one of several nodes, and last
 * `rest`. No choice is random, so a role stays with its node while the cluster does not change. */
#include "player_alias.h"

#include <string.h>

#include "base/common/node_set.h"
#include "cluster/world/presumed_leader.h"

enum pass { PASS_FIXED, PASS_CHOSEN, PASS_REST, PASS_COUNT };

struct resolver {
    const struct player *player;
    const struct cluster *cluster;
    enum pass pass;
    node_set named; /* By the lines `let` so far. */
    node_set taken; /* By this statement so far; for `let`, this includes `named`. */
    const char *problem;
};

static enum pass pass_of(node_id alias) {
    if (alias == SCENARIO_FOLLOWER || alias == SCENARIO_CANDIDATE) return PASS_CHOSEN;
    return alias == SCENARIO_REST ? PASS_REST : PASS_FIXED;
}

static node_set live_voters_with_role(const struct cluster *c, node_id role, node_id leader) {
    node_set voters = c->has_changed ? cluster_ids(c) : cluster_voters(c), found = 0;
    if (leader != 0 && cluster_reported_level(c) >= LEVEL_LOG) {
        const struct node_members m = cluster_members(c, leader);
        voters = (m.voters | m.outgoing) & cluster_ids(c);
    }
    FOR_EACH_NODE (id, voters & ~node_bit(leader)) {
        if (!c->processes[id].is_alive || cluster_view(c, id)->role == NODE_LEADER) continue;
        if (role == SCENARIO_FOLLOWER || cluster_view(c, id)->role != NODE_FOLLOWER)
            found |= node_bit(id);
    }
    return found;
}

static node_set choose(struct resolver *r, node_id role, node_id leader) {
    const node_set all = live_voters_with_role(r->cluster, role, leader), left = all & ~r->taken;
    if (left != 0) return node_bit(node_set_first(left & ~r->named ? left & ~r->named : left));
    if (role == SCENARIO_FOLLOWER)
        r->problem = all == 0 ? "there is no follower" : "there is no further follower";
    else r->problem = all == 0 ? "there is no candidate" : "there is no further candidate";
    return 0;
}

static node_set nodes_of(struct resolver *r, node_id alias) {
    const node_set all = cluster_ids(r->cluster);
    const node_id leader = leader_presumed(r->cluster, all);
    switch (alias) {
    case SCENARIO_LEADER:
        if (leader == 0) r->problem = "there is no leader";
        return all & node_bit(leader);
    case SCENARIO_FOLLOWER:
    case SCENARIO_CANDIDATE: return choose(r, alias, leader);
    case SCENARIO_FOLLOWERS: return all & ~node_bit(leader);
    case SCENARIO_EVERY_NODE: return all;
    case SCENARIO_REST: return all & ~r->taken;
    default: break;
    }
    if (r->player->given & alias_bit(alias)) return r->player->named[alias - SCENARIO_FIRST_NAME];
    r->problem = "the line 'let' of that name was skipped";
    return 0;
}

static void resolve_node(struct resolver *r, node_id *id) {
    if (*id > NODE_MAX && *id != SCENARIO_LISTED && pass_of(*id) == r->pass) {
        const node_set one = nodes_of(r, *id);
        if (one == 0 && r->problem == nullptr) r->problem = "the set has no node";
        *id = one == 0 ? 0 : node_set_first(one);
    }
    if (*id <= NODE_MAX) r->taken |= node_bit(*id);
}

/* `all` leaves the roles their choice, as in `loss follower -> all 50%`. */
static void resolve_set(struct resolver *r, node_set *ids, alias_set aliases) {
    if (r->pass == PASS_FIXED) r->taken |= *ids;
    for (; aliases != 0; aliases &= aliases - 1) {
        const node_id alias = alias_first(aliases);
        if (pass_of(alias) != r->pass) continue;
        const node_set nodes = nodes_of(r, alias);
        *ids |= nodes;
        if (alias != SCENARIO_EVERY_NODE) r->taken |= nodes;
    }
}

static const char *resolve_aliases(const struct player *p, struct statement *s) {
    struct resolver r = {.player = p, .cluster = p->simulator->cluster};
    for (uint32_t i = 0; i < p->scenario->name_count; i++) r.named |= p->named[i];
    if (statement_has(s, TRAIT_LET)) r.taken = r.named;
    for (r.pass = PASS_FIXED; r.pass < PASS_COUNT && r.problem == nullptr; r.pass++) {
        resolve_node(&r, &s->source);
        resolve_node(&r, &s->node);
        resolve_set(&r, &s->set, s->set_aliases);
        resolve_set(&r, &s->other, s->other_aliases);
    }
    s->set_aliases = s->other_aliases = 0;
    return r.problem;
}

const char *player_resolve(const struct player *p, struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    const char *problem = statement_aliases(p->scenario, s) != 0 ? resolve_aliases(p, s) : nullptr;
    if (problem != nullptr) return problem;
    s->set &= cluster_ids(c);
    s->other &= cluster_ids(c);
    if (s->node == SCENARIO_LISTED && s->set == 0) return "the set has no node";
    if (s->node == SCENARIO_LISTED) s->node = node_set_first(s->set);
    const bool exist = s->node <= cluster_count(c) && s->source <= cluster_count(c);
    return exist ? nullptr : "there is no such node";
}

node_set player_each_node(const struct player *p, const struct statement *s) {
    if (!scenario_is_set(p->scenario, s->node)) return node_bit(0);
    struct statement as_set = *s;
    as_set.node = 0;
    if (s->node != SCENARIO_LISTED) {
        as_set.set = 0;
        as_set.set_aliases = alias_bit(s->node);
    }
    return player_resolve(p, &as_set) == nullptr && as_set.set != 0 ? as_set.set : node_bit(0);
}

struct statement player_for_node(const struct statement *s, node_id id) {
    struct statement one = *s;
    if (id != 0) one.node = id;
    if (id != 0 && s->node == SCENARIO_LISTED) one.set = one.set_aliases = 0;
    return one;
}

text_id player_next_command(const struct player *p, const struct statement *s,
                            struct command_cursor *at) {
    const struct scenario *scenario = p->scenario;
    for (; at->line < (s->has_option ? p->next : 1); at->line++, at->item = 0) {
        const struct statement *list = s->has_option ? &scenario->statements[at->line] : s;
        if (s->has_option && list->form != FORM_PROPOSE) continue;
        if (at->item < statement_command_count(list))
            return scenario_command(scenario, list, at->item++);
    }
    return 0;
}

struct statement player_for_command(const struct statement *s, text_id name) {
    struct statement one = *s;
    one.name = name;
    one.item_count = 0;
    one.has_option = false;
    return one;
}

void player_let(struct player *p, const struct statement *s) {
    const char *name = scenario_text(p->scenario, s->name);
    const node_id alias = scenario_find_alias(p->scenario, name, strlen(name));
    p->named[alias - SCENARIO_FIRST_NAME] = s->form == FORM_LET ? node_bit(s->node) : s->set;
    p->given |= alias_bit(alias);
}
