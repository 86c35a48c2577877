/* guarantee.c - compares the configuration and single actions with the guarantees in force. */
#include "guarantee.h"

#include "wipe.h"

static guarantee_set bit_if(bool condition, enum guarantee g) {
    return condition ? guarantee_bit(g) : 0;
}

/* needs_apply() has turned the first three requirements into settings. */
guarantee_set guarantees_in_force(const struct cluster *c) {
    uint32_t required = node_facts(c->impl)->requirements;
    return bit_if(c->config.links == LINKS_TCP, GUARANTEE_ORDERED_LINKS) |
           bit_if(c->config.ids == IDS_ONCE, GUARANTEE_FRESH_IDS) |
           bit_if(c->config.voters_min > 1, GUARANTEE_VOTERS_MIN) |
           bit_if(required & HOST_EQUAL_OPTIONS, GUARANTEE_CHECK_QUORUM) |
           bit_if(required & HOST_NO_POWER_LOSS, GUARANTEE_NO_POWER_LOSS) |
           bit_if(required & HOST_NO_CRASHES, GUARANTEE_NO_CRASHES) |
           bit_if(required & HOST_EQUAL_PRE_VOTE, GUARANTEE_EQUAL_PRE_VOTE) |
           bit_if(required & HOST_ALWAYS_PRE_VOTE, GUARANTEE_ALWAYS_PRE_VOTE) |
           bit_if(required & HOST_NO_CREATION_CRASH, GUARANTEE_NO_CREATION_CRASH) |
           bit_if(required & HOST_SETUP_PHASE, GUARANTEE_SETUP_PHASE) |
           bit_if(wipe_is_declared(c) && c->config.wipe_same_id == 0, GUARANTEE_SAFE_WIPES);
}

/* ---- the configuration ---- */

/* The nodes for which a setting of the kind CONFIG_NODES is on. Its bits repeat every 8 ids. */
static node_set nodes_with(const struct cluster *c, uint32_t option) {
    node_set set = 0;
    for (node_id id = 1; id <= cluster_count(c); id++)
        if (option >> id % 8 & 1) set |= node_bit(id);
    return set;
}

guarantee_set guarantees_broken_by_config(const struct cluster *c) {
    node_set all = cluster_ids(c), pre_vote = nodes_with(c, c->config.pre_vote);
    guarantee_set broken =
        bit_if(c->config.nodes < c->config.voters_min, GUARANTEE_VOTERS_MIN) |
        bit_if(nodes_with(c, c->config.check_quorum) != all, GUARANTEE_CHECK_QUORUM) |
        bit_if(pre_vote != all && pre_vote != 0, GUARANTEE_EQUAL_PRE_VOTE) |
        bit_if(nodes_with(c, c->config.creation_crash) != 0, GUARANTEE_NO_CREATION_CRASH) |
        bit_if(nodes_with(c, c->config.creation_crash) != 0, GUARANTEE_SETUP_PHASE) |
        bit_if(pre_vote != all, GUARANTEE_ALWAYS_PRE_VOTE);
    return broken & guarantees_in_force(c);
}

/* ---- actions ---- */

/* A packet that finds its target down or its link cut is lost, so it overtakes nothing. */
static bool overtakes(const struct cluster *c, const struct action *a) {
    uint32_t slot = a->slot != 0 ? a->slot : network_find(&c->network, a->source, a->node, a->nth);
    if (slot == 0) return false;
    const struct packet *p = &c->network.packets[slot];
    if (!c->processes[p->target].is_alive || network_is_cut(&c->network, p->source, p->target))
        return false;
    return network_age(&c->network, slot) > 1;
}

static node_set incoming(const struct node_members *m) { return m->voters | m->learners; }

/* The members that the node will still have when it handles a request that is made now. It may have
 * appended a removal that is not in force yet, or have one in its inbox. */
static node_set staying_members(const struct cluster *c, node_id id) {
    const void *node = cluster_node(c, id);
    const struct node_view *v = cluster_view(c, id);
    uint64_t newest = c->processes[id].members_index;
    struct node_members m = cluster_members(c, id);
    node_set staying = incoming(&m);
    if (newest > v->snapshot.index && newest <= v->last) {
        const struct node_entry entry = c->impl->entry(node, newest);
        if (entry.type == NODE_MEMBERS) staying &= incoming(&entry.members);
    }
    bool is_busy = cluster_backlog(c, id) > 0 || cluster_may_have_delayed_task(c, id);
    return is_busy ? staying & incoming(&c->reports.requested_members) : staying;
}

static bool reuses_id(const struct cluster *c, const struct action *change) {
    if (c->config.ids != IDS_ONCE || !c->processes[change->node].is_alive) return false;
    node_set wanted = change->u.wanted.voters | change->u.wanted.learners;
    return (wanted & ~staying_members(c, change->node) & (c->used_ids | cluster_voters(c))) != 0;
}

static guarantee_set broken_by_change(const struct cluster *c, const struct action *change) {
    uint32_t voters = node_set_count(change->u.wanted.voters);
    return bit_if(voters < c->config.voters_min, GUARANTEE_VOTERS_MIN) |
           bit_if(reuses_id(c, change), GUARANTEE_FRESH_IDS) |
           bit_if(wipe_is_unrepaired(c), GUARANTEE_SAFE_WIPES);
}

static guarantee_set broken_by_upgrade(enum node_option option) {
    return bit_if(option == OPTION_CHECK_QUORUM, GUARANTEE_CHECK_QUORUM) |
           bit_if(option == OPTION_PRE_VOTE, GUARANTEE_EQUAL_PRE_VOTE) |
           bit_if(option == OPTION_PRE_VOTE, GUARANTEE_ALWAYS_PRE_VOTE);
}

/* A run sets the clocks before the nodes start, and a start resets connections. */
static bool disturbs_setup(enum action_type type) {
    switch (type) {
    case ACTION_CRASH:
    case ACTION_CRASH_BEFORE:
    case ACTION_STOP:
    case ACTION_SHUTDOWN:
    case ACTION_FAIL:
    case ACTION_FULL:
    case ACTION_HANG:
    case ACTION_PAUSE:
    case ACTION_SUSPEND:
    case ACTION_SILENCE:
    case ACTION_PARTITION:
    case ACTION_CUT:
    case ACTION_RECONFIGURE:
    case ACTION_TRANSFER: return true;
    default: return false;
    }
}

guarantee_set guarantees_broken_by(const struct cluster *c, const struct action *a) {
    guarantee_set in_force = guarantees_in_force(c);
    if (in_force == 0) return 0;
    if (c->setup_awaits != 0 && disturbs_setup(a->type))
        return guarantee_bit(GUARANTEE_SETUP_PHASE);
    switch (a->type) {
    case ACTION_DELIVER: return in_force & bit_if(overtakes(c, a), GUARANTEE_ORDERED_LINKS);
    case ACTION_DUPLICATE: return in_force & guarantee_bit(GUARANTEE_ORDERED_LINKS);
    case ACTION_RECONFIGURE: return in_force & broken_by_change(c, a);
    case ACTION_UPGRADE: return in_force & broken_by_upgrade(a->u.option);
    case ACTION_WIPE:
        return in_force & bit_if(!wipe_is_safe(c, a->node) || wipe_has_old_votes(c, a->node),
                                 GUARANTEE_SAFE_WIPES);
    case ACTION_CORRUPT: return in_force & bit_if(wipe_is_unrepaired(c), GUARANTEE_SAFE_WIPES);
    case ACTION_TEAR_FILE:
        return in_force & bit_if(a->u.tear.kind != FILES_TEAR_KILL, GUARANTEE_NO_POWER_LOSS);
    case ACTION_CRASH:
    case ACTION_CRASH_BEFORE:
    case ACTION_STOP:
    case ACTION_SHUTDOWN:
    case ACTION_FAIL: /* A failed write ends the process, too. */
    case ACTION_FULL: return in_force & guarantee_bit(GUARANTEE_NO_CRASHES);
    default: return 0;
    }
}

/* Any other change is legal, whether joint or not: the operator may ask for any set of voters, and
 * repeats a request at later leaders. It also transfers leadership to any node. */
guarantee_set guarantees_broken_by_request(const struct cluster *c, const struct action *a) {
    if (a->type != ACTION_RECONFIGURE) return 0;
    const struct node_members wanted = {.voters = a->u.wanted.voters};
    if (wanted.voters == 0) return guarantee_bit(GUARANTEE_SOME_VOTER);
    return bit_if(!cluster_is_working_quorum(c, &wanted, cluster_electors(c)),
                  GUARANTEE_WORKING_VOTERS);
}

const char *guarantees_rule_out(guarantee_set set) {
    static const char *const texts[GUARANTEE_COUNT] = {
        [GUARANTEE_ORDERED_LINKS] = "reordered or duplicated packets",
        [GUARANTEE_FRESH_IDS] = "a removed node that rejoins",
        [GUARANTEE_VOTERS_MIN] = "fewer voters than `voters-min`",
        [GUARANTEE_CHECK_QUORUM] = "a node without check-quorum",
        [GUARANTEE_NO_POWER_LOSS] = "a power loss",
        [GUARANTEE_NO_CRASHES] = "crashes",
        [GUARANTEE_EQUAL_PRE_VOTE] = "pre-vote on some nodes only",
        [GUARANTEE_ALWAYS_PRE_VOTE] = "a node without pre-vote",
        [GUARANTEE_SAFE_WIPES] = "a wipe that is not safe",
        [GUARANTEE_NO_CREATION_CRASH] = "a crash during a first start",
        [GUARANTEE_SETUP_PHASE] = "a fault before the first write is seen at every voter",
        [GUARANTEE_SOME_VOTER] = "a configuration without voters",
        [GUARANTEE_WORKING_VOTERS] = "a configuration that can elect no leader",
        [GUARANTEE_PENDING_READS] = "a repetition of a read that has ended"};
    assert(set != 0);
    return texts[__builtin_ctz(set)];
}
