/* player_load.c - proposes commands one after the other, and keeps the logs short. */
#include "player_load.h"

#include "cluster/world/command.h"
#include "cluster/world/node_options.h"
#include "key_value/scenario/kv_commands.h"
#include "player_action.h"
#include "player_settle.h"

/* Its number is above those of sessions and of named commands (client_history.c). */
constexpr int LOAD_CLIENT = 99;

static bool may_take_snapshot(const struct cluster *c, node_id id) {
    if (!c->processes[id].is_alive) return false;
    if (node_facts(c->impl)->has_own_snapshots) return node_has(c->impl, HOST_SNAPSHOTS);
    return cluster_may_compact(c, id);
}

static void offer_snapshots(struct player *p) {
    const struct cluster *c = p->simulator->cluster;
    FOR_EACH_NODE (id, cluster_ids(c)) {
        bool is_due = p->loaded % node_options_compact_after(c, id) == 0;
        if (is_due && !p->has_ended && may_take_snapshot(c, id))
            player_act(p, &(struct action){.type = ACTION_SNAPSHOT, .node = id});
    }
}

const char *player_load(struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    const char *problem = nullptr;
    for (uint64_t i = 0; i < s->count && problem == nullptr && !p->has_ended; i++) {
        struct action propose = {.type = ACTION_PROPOSE, .node = s->node};
        propose.u.request.command = command_of(LOAD_CLIENT, ++p->loaded);
        problem = player_status_texts[kv_commands_translates(c, s) ? kv_commands_send(p, s)
                                                                   : player_act(p, &propose)];
        if (problem == nullptr) problem = player_settle(p, cluster_ids(c), nullptr);
        if (problem == nullptr) offer_snapshots(p);
        if (problem == nullptr) problem = player_settle(p, cluster_ids(c), nullptr);
    }
    return problem;
}
