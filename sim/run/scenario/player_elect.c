/* player_elect.c - repeats a node's election until it wins. The first attempts fire only its own timer.
 * The later ones are forced: they also end the leader stickiness of its peers. */
#include "player_elect.h"

#include "base/common/node_set.h"
#include "cluster/world/presumed_leader.h"
#include "cluster/world/wire/wire_traffic.h"
#include "missing_votes.h"
#include "player_action.h"
#include "player_settle.h"
#include "run/scenario/conditions/condition.h"

enum {
    ATTEMPTS_MAX = 12,
    /* In manual mode only. In timed mode, the timers of the peers are due after the first attempt. */
    UNFORCED_ATTEMPTS = 3,
    /* A node may be sticky for its longest election timeout, which is twice its shortest. */
    PEER_TIMEOUTS = 2
};

static void time_out(struct player *p, node_id id, int count) {
    for (int i = 0; i < count; i++) {
        player_finish_event(p, id);
        if (p->has_ended || cluster_view(p->simulator->cluster, id)->role == NODE_LEADER) return;
        player_time_out(p, id);
    }
}

static node_set running_peers(const struct cluster *c, node_id id) {
    node_set peers = 0;
    FOR_EACH_NODE (peer, cluster_ids(c) & ~node_bit(id)) {
        bool is_running =
            c->processes[peer].is_alive && c->processes[peer].resume_us <= c->clock_us;
        if (is_running && !network_is_cut(&c->network, id, peer)) peers |= node_bit(peer);
    }
    return peers;
}

/* The peers lose their packets, so that none of them wins. The candidate keeps its own, because an RPC
 * layer may send no further request until the last one is answered. */
static void start_election(struct player *p, node_id id, bool is_forced) {
    int peer_timeouts = is_forced ? PEER_TIMEOUTS : 0;
    FOR_EACH_NODE (peer, running_peers(p->simulator->cluster, id)) {
        time_out(p, peer, peer_timeouts);
        player_finish_event(p, peer);
        player_do_packets(p, ACTION_DROP, &(struct packet_name){.source = peer, .nth = 1});
    }
    time_out(p, id, peer_timeouts + 1); /* The last one is in a term in which no peer has voted. */
}

static void await_votes(struct player *p, const struct statement *leads) {
    const struct cluster *c = p->simulator->cluster;
    uint64_t until_us = c->clock_us + c->config.election_us_min;
    if (c->is_manual) player_settle(p, cluster_ids(c), leads);
    else
        while (!p->has_ended && (leads == nullptr || !condition_holds(p, leads)))
            if (!player_run_event(p, until_us)) return;
}

static const char *explain_defeat(struct player *p, node_id id) {
    struct text t = text_begin(p->refusals, sizeof p->refusals);
    text_add(&t, "the node wins none of its elections");
    missing_votes_add(&t, p->simulator->cluster, id);
    return p->refusals;
}

/* ---- nodes that only name their leader ---- */

static node_id named_leader(const struct cluster *c) { return leader_reported(c, cluster_ids(c)); }

static void await_name(struct player *p, node_id id, uint64_t time_us) {
    const struct cluster *c = p->simulator->cluster;
    const uint64_t until_us = c->clock_us + time_us;
    if (c->is_manual) player_settle(p, cluster_ids(c), nullptr);
    else
        while (!p->has_ended && named_leader(c) != id)
            if (!player_run_event(p, until_us)) return;
}

/* Nothing shows which timer starts an election, so they fire until the node forgets its leader, or has
 * lived through its longest timeout. */
static void hasten(struct player *p, node_id id) {
    constexpr int FIRINGS_MAX = 64;
    const struct cluster *c = p->simulator->cluster;
    const node_id before = leader_named_by(c, id).id;
    const uint64_t end_us = c->driver->event_clocks(c, id).monotonic_us + c->config.election_us_max;
    for (int i = 0; i < FIRINGS_MAX && !p->has_ended; i++) {
        if (player_time_out(p, id) != ACTION_OK || leader_named_by(c, id).id != before) return;
        if (c->driver->event_clocks(c, id).monotonic_us >= end_us) return;
    }
}

/* An executable needs its timers to start, and to stop being sticky. In mode manual, each peer therefore gets those
 * that are due within a heartbeat interval. */
static void let_peers_run(struct player *p, node_id id) {
    constexpr int FIRINGS_MAX = 64;
    const struct cluster *c = p->simulator->cluster;
    if (!c->is_manual || !node_facts(c->impl)->has_kernel) return;
    FOR_EACH_NODE (peer, running_peers(c, id)) {
        uint64_t passed_us = 0;
        for (int i = 0; i < FIRINGS_MAX && !p->has_ended &&
                        (passed_us += c->processes[peer].timer_us) <= c->config.heartbeat_us;
             i++)
            player_act(p, &(struct action){.type = ACTION_TIMER, .node = peer});
    }
}

/* A server repeats the packets that start_election() drops. Its leader is asked for a transfer instead,
 * or is paused until the followers are no longer sticky. A setup phase allows neither. */
static const char *elect_by_name(struct player *p, node_id id) {
    constexpr int ROUND = 4;
    const struct cluster *c = p->simulator->cluster;
    for (int attempt = 0; !p->has_ended && named_leader(c) != id; attempt++) {
        const node_id rival = c->setup_awaits == 0 ? named_leader(c) : 0;
        if (attempt == ROUND * ATTEMPTS_MAX) return explain_defeat(p, id);
        if (rival != 0 && attempt % ROUND == 0 && node_has(c->impl, HOST_TRANSFERS)) {
            player_act(p, &(struct action){.type = ACTION_TRANSFER, .source = rival, .node = id});
        } else if (rival != 0 && attempt % ROUND == 2 && !c->is_manual) {
            const uint64_t until_us = c->clock_us + c->config.election_us_max;
            player_act(
                p, &(struct action){.type = ACTION_PAUSE, .node = rival, .u.until_us = until_us});
            await_name(p, id, c->config.election_us_min / 2);
        } else {
            let_peers_run(p, id);
            hasten(p, id);
        }
        await_name(p, id, c->config.election_us_min / 2);
    }
    return nullptr;
}

const char *player_elect(struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    const struct statement leads = {.form = FORM_LEADER, .node = s->node};
    if (!c->processes[leads.node].is_alive) return player_status_texts[ACTION_NODE_DOWN];
    if (node_names_leader(c->impl) || wire_shows_roles(c)) return elect_by_name(p, leads.node);
    if (c->level < LEVEL_ROLE) {
        start_election(p, leads.node, true);
        await_votes(p, nullptr);
        return nullptr;
    }
    for (int attempt = 0; !p->has_ended && !condition_holds(p, &leads); attempt++) {
        if (attempt == ATTEMPTS_MAX) return explain_defeat(p, leads.node);
        start_election(p, leads.node, attempt >= (c->is_manual ? UNFORCED_ATTEMPTS : 1));
        await_votes(p, &leads);
    }
    return nullptr;
}
