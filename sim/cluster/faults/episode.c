/* episode.c - the steps of the episodes. A step waits for a condition, and then acts at a tick of its own,
 * because a step record has room for only one step of a node. */
#include "episode.h"

#include "cluster/workload/client.h"
#include "cluster/world/perform.h"
#include "cluster/world/schedule.h"
#include "cluster/world/wipe.h"
#include "fault.h"
#include "key_value/requests/kv_state.h"
#include "operator.h"

struct episode_step {
    bool (*is_due)(const struct cluster *c);
    void (*act)(struct cluster *c);
};

/* Many libraries keep some entries behind a snapshot, for followers that are not far behind. A follower
 * that lacks this many needs the snapshot. */
constexpr int LAG_ENTRIES = 24;

static node_id newest_leader(const struct cluster *c) { return cluster_leader(c, cluster_ids(c)); }

/* The other voters of the leader that are up and hold an entry of its term. */
static node_set followers_of(const struct cluster *c, node_id leader) {
    node_set set = cluster_members(c, leader).voters & cluster_electors(c) & ~node_bit(leader);
    FOR_EACH_NODE (id, set)
        if (!cluster_listens(c, id) ||
            cluster_view(c, id)->last_term != cluster_view(c, leader)->term)
            set &= ~node_bit(id);
    return set;
}

static bool is_quorum(const struct cluster *c, node_set nodes) {
    struct node_members m = cluster_members(c, c->episode.leader);
    return cluster_is_working_quorum(c, &m, nodes);
}

/* ---- conditions ---- */

static bool has_passed(const struct cluster *c, uint64_t us) {
    return c->clock_us >= c->episode.step_us + us;
}

static bool at_once(const struct cluster *c) { return has_passed(c, 0); }
static bool after_heartbeat(const struct cluster *c) {
    return has_passed(c, c->config.heartbeat_us);
}
static bool after_heartbeats(const struct cluster *c) {
    return has_passed(c, 3 * (uint64_t)c->config.heartbeat_us);
}
static bool after_elections(const struct cluster *c) {
    return has_passed(c, 3 * (uint64_t)c->config.election_us_max);
}

/* A voter that does not catch up is left to the liveness phase. */
static bool is_calm(const struct cluster *c) {
    node_id leader = newest_leader(c);
    if (leader == 0 || !cluster_listens(c, leader) || cluster_members(c, leader).outgoing != 0)
        return false;
    node_set all = cluster_members(c, leader).voters & cluster_electors(c) & ~node_bit(leader);
    node_set followers = followers_of(c, leader);
    return followers != 0 && (followers == all || after_elections(c));
}

static bool has_commits(const struct cluster *c) {
    return cluster_view(c, c->episode.leader)->commit >= c->episode.index;
}

static bool has_later_term(const struct cluster *c) {
    return !node_has(c->impl, HOST_TRANSFERS) ||
           cluster_view(c, c->episode.follower)->term > c->episode.term;
}

static bool has_successor(const struct cluster *c) {
    return newest_leader(c) != 0 && cluster_view(c, newest_leader(c))->term > c->episode.term;
}

static bool has_answered(const struct cluster *c) { return c->episode.has_answer; }

static bool may_propose(const struct cluster *c) {
    return cluster_listens(c, c->episode.proposer) && client_may_ask(c, c->episode.proposer);
}

static bool has_settled(const struct cluster *c) {
    const struct node_view *v = cluster_view(c, newest_leader(c));
    return after_heartbeat(c) && has_successor(c) && v->commit == v->last;
}

static bool has_rejoined(const struct cluster *c) {
    const struct node_view *old = cluster_view(c, c->episode.leader);
    const struct node_view *v = cluster_view(c, newest_leader(c));
    return has_successor(c) && old->last_term == v->term && old->last == v->last;
}

static bool leads_again(const struct cluster *c) {
    return has_settled(c) && newest_leader(c) == c->episode.leader;
}

static bool has_stepped_down(const struct cluster *c) {
    return cluster_view(c, c->episode.leader)->role != NODE_LEADER;
}

/* By then the leases that a crashed node has promised have expired, and its peers have synced. */
static bool may_wipe(const struct cluster *c) {
    return c->config.lease_us == 0 ? after_heartbeats(c) : has_passed(c, c->config.election_us_max);
}

static bool is_repaired(const struct cluster *c) { return c->wipe.behind == 0 && is_calm(c); }

/* ---- acts ---- */

static void note_calm(struct cluster *c) {
    struct episode *e = &c->episode;
    e->leader = newest_leader(c);
    e->term = cluster_view(c, e->leader)->term;
    node_set followers = followers_of(c, e->leader);
    if (!node_set_has(followers, e->follower)) e->follower = node_set_first(followers);
}

static void request(struct cluster *c, enum action_type type, node_id id) {
    c->workload->send(c, type, cluster_listens(c, id) ? id : 0);
}

static void read_at_leader(struct cluster *c) { request(c, ACTION_READ, c->episode.leader); }

static void plan_burst(struct cluster *c, node_id id, uint32_t count) {
    c->episode.proposer = id;
    c->episode.proposals = count;
}

/* This step repeats until the burst is complete. */
static void propose(struct cluster *c) {
    request(c, ACTION_PROPOSE, c->episode.proposer);
    if (--c->episode.proposals != 0) c->episode.step--;
}

static void heal(struct cluster *c) { action_perform(c, &(struct action){.type = ACTION_HEAL}); }

static void join(struct cluster *c, node_id source, node_id target) {
    action_perform(c, &(struct action){.type = ACTION_JOIN, .source = source, .node = target});
}

static void cut_off(struct cluster *c, node_set side) {
    node_id first = node_set_first(side);
    fault_partition(c, &(struct partition){PARTITION_HALVES, first, first, side});
}

/* Returns false if the leader refuses at once. */
static bool transfer(struct cluster *c, node_id leader, node_id target) {
    struct action a = {.type = ACTION_TRANSFER, .source = leader, .node = target};
    if (!cluster_listens(c, leader)) return true;
    action_perform(c, &a);
    return !c->effects.refused;
}

/* After a transfer the successor comes long before the old leader's check-quorum can depose it. */
static void depose(struct cluster *c) {
    const struct episode *e = &c->episode;
    if (!is_quorum(c, followers_of(c, e->leader))) episode_end(c);
    else if (node_has(c->impl, HOST_TRANSFERS)) transfer(c, e->leader, e->follower);
}

static void isolate_leader(struct cluster *c) {
    cluster_cover(c, COVERAGE_SUCCESSION);
    fault_isolate(c, c->episode.leader);
}

static void turn_to_successor(struct cluster *c) {
    c->episode.has_answer = false;
    client_redirect_all(c, newest_leader(c));
}

/* The first rejection deposes a correct leader, so the read must come before any other packet. */
static void read_among_later_terms(struct cluster *c) {
    node_id old = c->episode.leader;
    FOR_EACH_NODE (id, cluster_ids(c) & ~node_bit(old) & ~node_bit(newest_leader(c)))
        if (cluster_view(c, id)->term > c->episode.term) join(c, old, id);
    read_at_leader(c);
}

/* Further commands would keep the old leader's log behind those of its voters. */
static void reconnect_leader(struct cluster *c) {
    c->episode.pauses_clients = true;
    heal(c);
    if (c->episode.second != 0) fault_isolate(c, c->episode.second);
}

/* The successor may refuse a transfer, because it does not know yet that the old leader has caught up. */
static void bring_back(struct cluster *c) {
    const node_id old = c->episode.leader, successor = newest_leader(c);
    cluster_cover(c, COVERAGE_REELECT);
    if (!node_has(c->impl, HOST_TRANSFERS) || !transfer(c, successor, old))
        fault_favour_candidate(c, old, successor);
}

/* episode_observe() keeps the clients busy until then. */
static void write_entries(struct cluster *c, uint64_t count) {
    c->episode.index = cluster_view(c, c->episode.leader)->last + count;
    client_redirect_all(c, c->episode.leader);
}

static void write_a_few(struct cluster *c) { write_entries(c, 3); }

static void fail_write(struct cluster *c) {
    action_perform(c, &(struct action){.type = ACTION_FAIL_WRITE, .node = c->episode.follower});
    write_a_few(c);
}

static void keep_down(struct cluster *c, node_id id) {
    fault_crash(c, id);
    queue_remove(&c->queue, event_key(EVENT_RESTART, id));
}

static void bring_up(struct cluster *c, node_id id) {
    if (!c->processes[id].is_alive && !node_set_has(c->gone, id))
        schedule_again(c, id, EVENT_RESTART, 0);
}

static void leave_behind(struct cluster *c) {
    struct episode *e = &c->episode;
    node_set others = followers_of(c, e->leader) & ~node_bit(e->follower);
    if (!is_quorum(c, others | node_bit(e->leader))) {
        episode_end(c);
        return;
    }
    keep_down(c, e->follower);
    node_id second = others != 0 ? node_set_first(others) : 0;
    if (second != 0 && is_quorum(c, (others & ~node_bit(second)) | node_bit(e->leader))) {
        e->second = second;
        keep_down(c, second);
    }
    write_entries(c, LAG_ENTRIES);
}

static void crash_holder(struct cluster *c) {
    struct episode *e = &c->episode;
    node_set holders = followers_of(c, e->leader);
    if (holders == 0) {
        episode_end(c);
        return;
    }
    e->second = node_set_first(holders);
    keep_down(c, e->second);
}

static void wipe_holder(struct cluster *c) {
    if (fault_wipe_if_safe(c, c->episode.second)) bring_up(c, c->episode.second);
    else episode_end(c);
}

/* The nodes that are down all lack the new entries, and will hear only each other. */
static void restart_apart(struct cluster *c) {
    node_set side = node_bit(c->episode.second);
    FOR_EACH_NODE (id, cluster_ids(c))
        if (!c->processes[id].is_alive) side |= node_bit(id);
    cut_off(c, side);
    FOR_EACH_NODE (id, side) bring_up(c, id);
}

static void demote_follower(struct cluster *c) {
    operator_demote(c, c->episode.leader, c->episode.follower);
}

static void isolate_with_learners(struct cluster *c) {
    cut_off(c, node_bit(c->episode.leader) | cluster_members(c, c->episode.leader).learners);
}

/* The first part of a tail is longer than what later leaders append before the old one leads again. */
constexpr int TAIL_ENTRIES = 8;

/* If the others can elect a successor without the follower, that one keeps acknowledging the entries that
 * the leader will lose. Otherwise the first of those entries is a membership change. */
static void begin_tail(struct cluster *c) {
    struct episode *e = &c->episode;
    node_set followers = followers_of(c, e->leader);
    if (!is_quorum(c, followers)) {
        episode_end(c);
        return;
    }
    if (is_quorum(c, followers & ~node_bit(e->follower))) e->second = e->follower;
    e->pauses_clients = true;
    plan_burst(c, e->leader, TAIL_ENTRIES);
    cut_off(c, node_bit(e->leader) | (e->second != 0 ? node_bit(e->second) : 0));
    if (e->second == 0) demote_follower(c);
}

/* The replies to the rest of the tail are held until their leader has been elected again. */
static void extend_tail(struct cluster *c) {
    constexpr int HOLD_ELECTIONS = 8;
    c->episode.held_us = c->clock_us + (uint64_t)HOLD_ELECTIONS * c->config.election_us_max;
    plan_burst(c, c->episode.leader, LAG_ENTRIES);
}

static void write_at_successor(struct cluster *c) {
    plan_burst(c, newest_leader(c), c->episode.compacts ? LAG_ENTRIES : 1);
}

static void compact_if_chosen(struct cluster *c) {
    const node_id id = newest_leader(c);
    if (!c->episode.compacts || !cluster_listens(c, id) || c->processes[id].is_compacting) return;
    if (fault_may_compact(c, id))
        action_perform(c, &(struct action){.type = ACTION_SNAPSHOT, .node = id});
}

/* The log regains its length on one voter too few, so only the old replies could commit it. */
static void write_to_minority(struct cluster *c) {
    const struct episode *e = &c->episode;
    node_set side = node_bit(e->leader);
    FOR_EACH_NODE (id, followers_of(c, e->leader))
        if (!is_quorum(c, side | node_bit(id))) side |= node_bit(id);
    plan_burst(c, e->leader, TAIL_ENTRIES + LAG_ENTRIES);
    if (e->second != 0) cut_off(c, side);
    else episode_end(c);
}

static void release_replies(struct cluster *c) {
    cluster_cover(c, COVERAGE_REPLIES_HELD);
    c->episode.held_us = 0;
    join(c, c->episode.second, c->episode.leader);
    fault_expedite(c, c->episode.leader);
}

/* ---- the episodes ---- */

/* clang-format off */
/* A deposed leader gets a read after its successor has acknowledged a command, and hears only from nodes
 * that reject it. Later it leads again. The first read lets a node that needs one in each term do its
 * preparation. */
static const struct episode_step deposed_read[] = {
    {is_calm, note_calm}, {at_once, read_at_leader}, {after_heartbeats, depose},
    {has_later_term, isolate_leader}, {has_successor, turn_to_successor},
    {has_answered, read_among_later_terms}, {after_heartbeats, reconnect_leader},
    {has_rejoined, bring_back}, {leads_again, read_at_leader}, {after_heartbeats, episode_end}};

/* A leader loses a long uncommitted tail to its successor's entries or snapshot, and leads again before its
 * log has regained that length. All that it remembers of the tail is wrong by then. */
static const struct episode_step lost_tail[] = {
    {is_calm, note_calm}, {at_once, begin_tail}, {may_propose, propose},
    {after_heartbeat, extend_tail}, {may_propose, propose},
    {has_successor, write_at_successor}, {may_propose, propose}, {has_settled, compact_if_chosen},
    {after_heartbeat, reconnect_leader}, {has_rejoined, bring_back},
    {leads_again, write_to_minority}, {may_propose, propose},
    {after_heartbeat, release_replies}, {after_heartbeats, episode_end}};

/* A leader hears only from learners, for longer than check-quorum may take. */
static const struct episode_step only_learners[] = {
    {is_calm, note_calm}, {at_once, demote_follower}, {after_heartbeats, isolate_with_learners},
    {has_stepped_down, episode_end}};

/* A follower fails to write one request while later ones are in flight. Any other fault would reset what
 * its leader believes about it. */
static const struct episode_step failed_write[] = {
    {is_calm, note_calm}, {at_once, write_a_few}, {has_commits, fail_write},
    {has_commits, episode_end}};

/* A harmless wipe shows whether the nodes report one. Then a bare quorum commits entries, and one of its
 * followers is wiped, whose vote would now elect a node that lacks them. */
static const struct episode_step empty_voter[] = {
    {is_calm, note_calm}, {at_once, crash_holder}, {may_wipe, wipe_holder},
    {is_repaired, note_calm}, {at_once, leave_behind}, {has_commits, crash_holder},
    {may_wipe, wipe_holder}, {at_once, restart_apart}, {after_elections, episode_end}};
/* clang-format on */

/* The answers to CHOICE_EPISODE. */
enum kind {
    NONE,
    READ,
    TRUNCATED_TAIL,
    REPLACED_TAIL,
    LEARNERS,
    FAILED_WRITE,
    EMPTY_VOTER,
    KIND_COUNT
};

/* Returns nullptr if the episode does not suit the node. */
static const struct episode_step *steps_of(const struct cluster *c, enum kind kind) {
    bool has_changes = operator_exists(c) && node_has(c->impl, HOST_MEMBERSHIP);
    bool may_crash = node_may_crash(c->impl);
    switch (kind) {
    case READ: return node_serves_reads(c->impl) ? deposed_read : nullptr;
    case TRUNCATED_TAIL: return lost_tail;
    case REPLACED_TAIL: return node_has_snapshots(c->impl) ? lost_tail : nullptr;
    case LEARNERS: return has_changes ? only_learners : nullptr;
    case FAILED_WRITE: return c->config.file_errors != 0 && may_crash ? failed_write : nullptr;
    case EMPTY_VOTER: return empty_voter;
    default: return nullptr;
    }
}

bool episode_begin(struct cluster *c) {
    if (c->level < LEVEL_LOG || !cluster_has_clients(c) || cluster_count(c) == 1) return false;
    bool has_wipes = wipe_candidates(c) != 0 && wipe_may_be_reported(c);
    enum kind kind =
        (enum kind)choice_take(c->choices, CHOICE_EPISODE, 0, has_wipes ? KIND_COUNT : EMPTY_VOTER);
    const struct episode_step *first = steps_of(c, kind);
    if (first == nullptr) return false;
    node_id follower =
        (node_id)(1 + choice_take(c->choices, CHOICE_EPISODE_NODE, 0, cluster_count(c)));
    c->episode = (struct episode){.step = first,
                                  .step_us = c->clock_us,
                                  .follower = follower,
                                  .compacts = kind == REPLACED_TAIL};
    c->operator.tries = 0;
    c->isolation = (struct isolation){0};
    c->rolling = 0;
    heal(c);
    FOR_EACH_NODE (id, cluster_ids(c)) bring_up(c, id);
    schedule_again(c, 0, EVENT_FAULT, 0);
    return true;
}

void episode_end(struct cluster *c) { c->episode = (struct episode){0}; }

void episode_tick(struct cluster *c) {
    constexpr int PATIENCE_ELECTIONS = 6;
    struct episode *e = &c->episode;
    const struct episode_step *step = e->step;
    schedule_event(c, 0, EVENT_FAULT, c->config.heartbeat_us);
    if (!step->is_due(c)) {
        if (has_passed(c, PATIENCE_ELECTIONS * (uint64_t)c->config.election_us_max)) episode_end(c);
        return;
    }
    e->step++;
    e->step_us = c->clock_us;
    step->act(c);
    if (episode_is_running(c) && e->step->is_due(c)) schedule_again(c, 0, EVENT_FAULT, 0);
}

void episode_observe(struct cluster *c) {
    struct episode *e = &c->episode;
    bool is_answer = false;
    for (uint32_t i = 0; i < c->record.fact_count; i++)
        is_answer = is_answer || c->record.facts[i].type == FACT_ANSWER ||
                    (c->record.facts[i].type == FACT_KV &&
                     c->record.facts[i].u.operation == c->kv->last_write);
    e->has_answer = e->has_answer || (is_answer && c->record.node != e->leader);
    if (e->step->is_due(c)) schedule_again(c, 0, EVENT_FAULT, 0);
    else if (e->step->is_due == has_commits && c->record.node == e->leader &&
             fault_has_committed_all(c))
        client_redirect_all(c, e->leader);
}
