/* player_action.c - performs statements: most are one action, some are several. */
#include "player_action.h"

#include <assert.h>
#include <string.h>

#include "base/common/node_set.h"
#include "base/common/stall_place.h"
#include "cluster/world/link_quality.h"
#include "cluster/world/presumed_leader.h"
#include "key_value/scenario/kv_commands.h"
#include "key_value/scenario/kv_statement.h"
#include "player_alias.h"
#include "player_settle.h"
#include "run/scenario/packets/packet_origin.h"

#define STATUS_TEXT(status, text) [ACTION_##status] = (text),
const char *const player_status_texts[ACTION_STATUS_COUNT] = {ACTION_FAILURES(STATUS_TEXT)};

static const char no_leader[] = "there is no leader";
static const char no_copies[] = "with links=tcp no packet arrives twice";
static const char is_ruled_out[] = "the node or a setting rules it out";

/* ---- one action ---- */

/* The sets without the nodes that are in both: these keep their links, as a bridge does. */
static void set_links(const struct statement *s, struct action *a) {
    a->u.links.side = s->set & ~s->other;
    a->u.links.other = s->other & ~s->set;
}

static const char *set_sync(const struct player *p, const struct statement *s, struct action *a) {
    uint32_t pending = p->simulator->cluster->disks[a->node].pending;
    a->u.count = s->count == 0 ? pending : (uint32_t)s->count;
    return pending == 0 || s->count > pending ? player_status_texts[ACTION_TOO_FEW_WRITES]
                                              : nullptr;
}

static const char *set_packet(struct player *p, const struct statement *s, struct action *a) {
    const struct cluster *c = p->simulator->cluster;
    struct packet_name name = {a->source, a->node, s->word, s->nth == 0 ? 1 : s->nth};
    bool is_noted = p->options->played != nullptr;
    if (is_noted && s->origin.line != 0) a->slot = origin_find(p, &name, s->origin);
    if (a->slot == 0) a->slot = packet_find(c, &name);
    if (a->slot == 0) return player_status_texts[ACTION_NO_PACKET];
    if (is_noted) origin_note(p, &name, &c->network.packets[a->slot]);
    return nullptr;
}

/* A node has one timer: a leader that for heartbeats, all others that for elections. */
static const char *check_timer(const struct player *p, enum form form, node_id id) {
    const struct process *process = &p->simulator->cluster->processes[id];
    const struct node_impl *impl = p->simulator->cluster->impl;
    bool is_heartbeat = node_facts(impl)->has_own_timers ? process->view.role == NODE_LEADER
                                                         : process->timer == NODE_TIMER_HEARTBEAT;
    if (!process->is_alive) return player_status_texts[ACTION_NODE_DOWN];
    if (cluster_reported_level(p->simulator->cluster) < LEVEL_ROLE) return nullptr;
    if (form == FORM_HEARTBEAT) return is_heartbeat ? nullptr : "it does not lead";
    return is_heartbeat ? "it leads, and has no election timer" : nullptr;
}

static void set_corruption(const struct statement *s, struct action *a) {
    a->nth = s->nth;
    if (s->form == FORM_CORRUPT) a->u.index = s->index;
    if (s->form == FORM_CORRUPT_SECTOR) a->u.sector.bit = (uint32_t)s->count;
    if (s->form == FORM_CORRUPT_PLACE) a->u.sector.from = (uint32_t)s->sector;
    if (s->form == FORM_CORRUPT_FOREIGN) a->u.sector.is_foreign = true;
}

/* A planned crash cannot count the writes yet, so it asks for the most that a disk can have. */
static uint32_t count_kept(const struct cluster *c, const struct statement *s) {
    if (s->crash_kind != CRASH_KIND_KILL) return (uint32_t)s->count;
    if (s->form == FORM_CRASH_BEFORE)
        return node_facts(c->impl)->has_own_files ? UINT16_MAX : DISK_WRITES_MAX;
    return c->processes[s->node].is_alive ? c->disk_driver->unsynced(c, s->node) : 0;
}

static const char *set_request(struct player *p, const struct statement *s, struct action *a) {
    if (s->form == FORM_PROPOSE) return client_history_propose(&p->history, p->scenario, s, a);
    if (s->form == FORM_OPEN) return client_history_open(&p->history, p->scenario, s, a);
    if (s->form == FORM_READ) return client_history_read(&p->history, p->scenario, s, a);
    return client_history_read_again(&p->history, p->scenario, s, a);
}

/* Returns nullptr, or why the state does not allow the action. */
static const char *set_operand(struct player *p, const struct statement *s, struct action *a) {
    if (s->form == FORM_TIMEOUT || s->form == FORM_HEARTBEAT)
        return check_timer(p, s->form, a->node);
    if (s->form == FORM_SYNC) return set_sync(p, s, a);
    if (s->form == FORM_SHUFFLE && s->seed > UINT32_MAX) return "the seed must be below 2^32";
    switch (action_table[a->type].operand) {
    case OPERAND_NONE: return nullptr;
    case OPERAND_PACKET: return set_packet(p, s, a);
    case OPERAND_NTH: a->nth = s->nth; return nullptr;
    case OPERAND_COUNT: a->u.count = (uint32_t)s->count; return nullptr;
    case OPERAND_UNTIL:
        a->u.until_us = s->time_us == 0 ? UINT64_MAX : player_us(p, s->time_us);
        a->u.stops_machine = s->has_option;
        a->nth = s->nth;
        return nullptr;
    case OPERAND_REQUEST: return set_request(p, s, a);
    case OPERAND_KV: a->u.kv = kv_statement_request(p->scenario, s); return nullptr;
    case OPERAND_MEMBERS:
        a->u.wanted.voters = s->set;
        a->u.wanted.learners = s->other;
        a->u.wanted.is_joint = s->has_option;
        return nullptr;
    case OPERAND_KEPT: a->u.crash.kept = count_kept(p->simulator->cluster, s); return nullptr;
    case OPERAND_POINT:
        a->u.crash.point = (enum crash_point)s->word;
        a->nth = s->nth == 0 ? 1 : s->nth;
        a->u.crash.kept = count_kept(p->simulator->cluster, s);
        return nullptr;
    case OPERAND_RATE:
        a->u.slow = s->form == FORM_CLOCK_FAST ? -(int32_t)s->per_mille : (int32_t)s->per_mille;
        return nullptr;
    case OPERAND_JUMP: a->u.jump_us = player_us(p, s->time_us); return nullptr;
    case OPERAND_STALL:
        a->u.stall_us = player_us(p, s->time_us);
        a->u.place = s->name != 0 ? scenario_text(p->scenario, s->name) : nullptr;
        if (a->u.place != nullptr && strlen(a->u.place) >= STALL_PLACE_SIZE)
            return "the place is too long";
        a->nth = s->nth == 0 ? 1 : s->nth;
        return nullptr;
    case OPERAND_SILENCE:
        a->nth = s->nth == 0 ? 1 : s->nth;
        a->u.silence_us = player_us(p, s->time_us);
        return nullptr;
    case OPERAND_WALL:
        a->u.wall_us = (int64_t)player_us(p, s->time_us) * (s->form == FORM_WALL_BACK ? -1 : 1);
        return nullptr;
    case OPERAND_STORE:
        a->u.store = (struct directory_crash){.undone = (uint32_t)s->count,
                                              .seed = (uint16_t)s->nth,
                                              .is_power_loss = s->form == FORM_STORE_POWER_LOSS,
                                              .is_short = s->has_option};
        return nullptr;
    case OPERAND_LINKS: set_links(s, a); return nullptr;
    case OPERAND_CORRUPTION: set_corruption(s, a); return nullptr;
    case OPERAND_TEAR:
        a->nth = s->nth;
        a->u.tear.sector = s->sector < UINT32_MAX ? (uint32_t)s->sector : UINT32_MAX;
        a->u.tear.kind = s->form == FORM_TEAR_END    ? FILES_TEAR_END
                         : s->form == FORM_TEAR_KILL ? FILES_TEAR_KILL
                         : s->has_option             ? FILES_TEAR_GARBAGE
                                                     : FILES_TEAR_OLD;
        return nullptr;
    case OPERAND_OPTION: a->u.option = (enum node_option)s->word; return nullptr;
    case OPERAND_INTERRUPT:
        a->nth = s->nth;
        a->u.is_power_loss = s->form == FORM_POWER_LOSS;
        return nullptr;
    }
    assert(false);
    return nullptr;
}

/* The node that is asked for a configuration: the leader, unless the statement names one. */
static node_id asked_node(const struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    return s->source != 0 ? s->source : leader_presumed(c, cluster_ids(c));
}

static const char *do_action(struct player *p, const struct statement *s) {
    struct action a = {.type = grammar_table[s->form].action, .node = s->node, .source = s->source};
    if (s->form == FORM_RECONFIGURE) {
        a.node = asked_node(p, s);
        a.source = 0;
        if (a.node == 0) return no_leader;
    }
    const char *problem = set_operand(p, s, &a);
    if (problem != nullptr) return problem;
    if (player_broken_by(p, &a) & p->enforced)
        return a.type == ACTION_DELIVER ? "with links=tcp packets arrive in order" : is_ruled_out;
    if (s->form == FORM_PROPOSE || s->form == FORM_READ)
        player_name(p, a.u.request.command, s->name);
    if (s->form == FORM_TIMEOUT && p->is_portable)
        return player_status_texts[player_time_out(p, a.node)];
    return player_status_texts[player_act(p, &a)];
}

/* Crashes or restarts the nodes of a set. The statement is possible if that is for one of them. */
static const char *do_each(struct player *p, const struct statement *s) {
    const char *problem = "the set has no node";
    struct statement one = *s;
    FOR_EACH_NODE (id, s->set) {
        if (p->has_ended) break;
        one.node = id;
        const char *own = do_action(p, &one);
        if (problem != nullptr) problem = own;
    }
    return problem;
}

/* A candidate of the shrinker may have lost the setting that allows this in mode manual. */
static const char *do_pause(struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    return c->is_manual && c->config.pause_model == 0 ? "it needs 'mode timed'" : do_action(p, s);
}

/* ---- several packets ---- */

void player_do_packets(struct player *p, enum action_type type, const struct packet_name *name) {
    const struct cluster *c = p->simulator->cluster;
    uint64_t newest = network_newest(&c->network);
    uint32_t slot;
    for (uint64_t order = 0; (slot = network_after(&c->network, order)) != 0 && !p->has_ended;) {
        const struct packet *packet = &c->network.packets[slot];
        order = packet->order;
        if (order >= newest) return;
        if (!packet_is_named(c, packet, name)) continue;
        player_act(
            p, &(struct action){
                   .type = type, .slot = slot, .source = packet->source, .node = packet->target});
    }
}

static const char *do_all(struct player *p, const struct statement *s) {
    struct packet_name name = {s->source, s->node, s->word, 1};
    if (packet_find(p->simulator->cluster, &name) == 0)
        return player_status_texts[ACTION_NO_PACKET];
    player_do_packets(p, grammar_table[s->form].action, &name);
    return nullptr;
}

static const char *hold_back(struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    struct packet_name name = {s->source, s->node, 0, 1};
    if (packet_find(c, &name) == 0) return player_status_texts[ACTION_NO_PACKET];
    p->held[name.source][name.target] = network_newest(&c->network);
    return nullptr;
}

static const char *plan_fault(struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    if (c->setup_awaits != 0 && (p->enforced & guarantee_bit(GUARANTEE_SETUP_PHASE)))
        return is_ruled_out;
    return planned_faults_add(&p->planned, c, s, player_us(p, s->time_us));
}

/* ---- links ---- */

static const char *do_links(struct player *p, const struct statement *s) {
    node_id source = s->source, node = s->node;
    node_set others = cluster_ids(p->simulator->cluster) & ~node_bit(node);
    struct action a = {.type = grammar_table[s->form].action};
    a.u.links.side = node_bit(s->form == FORM_ISOLATE ? node : source);
    a.u.links.other = s->form == FORM_ISOLATE ? others : node_bit(node);
    player_act(p, &a);
    return nullptr;
}

static uint32_t latency_us(const struct player *p, uint64_t written_us) {
    const uint64_t us = player_us(p, written_us);
    return us < CONFIG_TIME_MAX_US ? (uint32_t)us : CONFIG_TIME_MAX_US;
}

static void set_quality(struct player *p, const struct statement *s, node_set from, node_set to) {
    struct cluster *c = p->simulator->cluster;
    if (s->form < FORM_LATENCY) link_quality_set_loss(c, from, to, (uint32_t)s->share);
    else
        link_quality_set_latency(
            c, from, to,
            (struct latency_range){latency_us(p, s->least_us), latency_us(p, s->most_us)});
}

static const char *do_quality(struct player *p, const struct statement *s) {
    const node_set all = cluster_ids(p->simulator->cluster);
    if (p->simulator->cluster->is_manual) return "it needs 'mode timed'";
    if (s->form == FORM_LOSS || s->form == FORM_LATENCY) {
        set_quality(p, s, all, all);
        return nullptr;
    }
    if (s->set == 0 || s->other == 0 || node_set_count(s->set | s->other) == 1)
        return "there is no such link";
    set_quality(p, s, s->set, s->other);
    if (s->form == FORM_LOSS_BOTH_WAYS || s->form == FORM_LATENCY_BOTH_WAYS)
        set_quality(p, s, s->other, s->set);
    return nullptr;
}

/* Only the statement restores the quality of links, because random faults heal their partitions, too. */
static const char *do_heal(struct player *p, const struct statement *s) {
    struct cluster *c = p->simulator->cluster;
    const node_set ends =
        s->form == FORM_HEAL_LINK ? node_bit(s->source) | node_bit(s->node) : cluster_ids(c);
    link_quality_restore(c, ends, ends);
    return do_action(p, s);
}

/* ---- members ---- */

/* Asks for the configuration of that node with one member more or less. */
static const char *do_member(struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    struct action a = {.type = ACTION_RECONFIGURE, .node = asked_node(p, s)};
    node_id id = s->node;
    if (a.node == 0) return no_leader;
    if (!c->processes[a.node].is_alive) return player_status_texts[ACTION_NODE_DOWN];
    struct node_members m = cluster_members(c, a.node);
    node_set one = node_bit(id);
    bool is_voter = s->form == FORM_ADD || s->form == FORM_PROMOTE;
    a.u.wanted.voters = is_voter ? m.voters | one : m.voters & ~one;
    a.u.wanted.learners = s->form == FORM_ADD_LEARNER ? m.learners | one : m.learners & ~one;
    player_act(p, &a);
    return nullptr;
}

/* ---- the liveness phase, before it begins ---- */

static const char *place_outside(struct player *p, const struct statement *s) {
    node_id id = s->node;
    p->liveness.outside |= node_bit(id);
    p->liveness.links[id] = s->source;
    p->liveness.places[id] = s->form == FORM_OUTSIDE_LINKED ? OUTSIDE_LINKED
                             : s->form == FORM_OUTSIDE_HUNG ? OUTSIDE_HUNG
                                                            : OUTSIDE_CUT_OFF;
    return nullptr;
}

const char *player_do(struct player *p, const struct statement *s) {
    bool is_doubled = grammar_table[s->form].action == ACTION_DUPLICATE;
    if (kv_commands_translates(p->simulator->cluster, s))
        return player_status_texts[kv_commands_send(p, s)];
    if (setup_capability(p->scenario, s) & ~node_facts(p->simulator->cluster->impl)->capabilities)
        return player_status_texts[ACTION_UNSUPPORTED];
    if (is_doubled && p->simulator->cluster->config.links == LINKS_TCP) return no_copies;
    if (statement_has(s, TRAIT_LINK_QUALITY)) return do_quality(p, s);
    switch (s->form) {
    case FORM_LET:
    case FORM_LET_SET: player_let(p, s); return nullptr;
    case FORM_HEAL:
    case FORM_HEAL_LINK:
    case FORM_END_FAULTS: return do_heal(p, s);
    case FORM_DELIVER_LINK:
    case FORM_DELIVER_TO:
    case FORM_DELIVER_ALL:
    case FORM_DROP_LINK:
    case FORM_DROP_TO:
    case FORM_DUPLICATE_LINK: return do_all(p, s);
    case FORM_DROP_NEXT:
    case FORM_DUPLICATE_NEXT:
    case FORM_DELAY_NEXT:
    case FORM_DELAY_RESET:
    case FORM_DELAY_LINK: return plan_fault(p, s);
    case FORM_CRASH_SET:
    case FORM_RESTART_SET: return do_each(p, s);
    case FORM_PAUSE:
    case FORM_RESUME: return do_pause(p, s);
    case FORM_HOLD: return hold_back(p, s);
    case FORM_SETTLE: return player_settle(p, cluster_ids(p->simulator->cluster), nullptr);
    case FORM_SETTLE_SOME: return player_settle(p, s->set, nullptr);
    case FORM_ISOLATE:
    case FORM_CUT_ONE_WAY:
    case FORM_CUT: return do_links(p, s);
    case FORM_ADD:
    case FORM_ADD_LEARNER:
    case FORM_PROMOTE:
    case FORM_REMOVE: return do_member(p, s);
    case FORM_OUTSIDE_LINKED:
    case FORM_OUTSIDE_HUNG:
    case FORM_OUTSIDE: return place_outside(p, s);
    case FORM_FINALLY_SLOW:
    case FORM_FINALLY_REMOVE:
    case FORM_FINALLY_ROUND:
    case FORM_FINALLY_AWAY:
    case FORM_FINALLY_IDLE:
    case FORM_FINALLY_BURSTS: return liveness_script_add(&p->liveness, s, s->node);
    case FORM_FINALLY_WORKLOAD: return nullptr; /* It applies from the start. */
    case FORM_DUE_PACKET:
    case FORM_DUE:
    case FORM_DUE_CLIENT:
    case FORM_CLIENT: /* pending_release() reads these. */
        return p->simulator->cluster->is_manual ? nullptr : "it needs 'mode manual'";
    default: return do_action(p, s);
    }
}
