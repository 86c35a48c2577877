/* half_done.c - marks a finding that cites a status read in the middle of an update. No rule uses it. */
#include "half_done.h"

void half_done_follow(struct checks *k, const struct observation *o) {
    struct node_history *h = &k->nodes[o->node].history;
    if (o->is_first_of_incarnation) return;
    if (cluster_may_have_delayed_task(o->cluster, o->node) ||
        o->cluster->disks[o->node].pending > 0)
        h->waiting_steps[h->waiting_count++ % HISTORY_WAITS_MAX] = k->found.step;
}

/* The other rules decide by calls, packets, files or time, which no status can falsify. */
static bool compares_statuses(enum message_id message) {
    switch (message_table[message].check) {
    case CHECK_ELECTION_SAFETY:
    case CHECK_LEADER_APPEND_ONLY:
    case CHECK_LOG_MATCHING:
    case CHECK_LEADER_COMPLETENESS:
    case CHECK_STATE_MACHINE_SAFETY:
    case CHECK_COMMIT_QUORUM:
    case CHECK_COMMITTED_DURABILITY:
    case CHECK_VOTE_ONCE:
    case CHECK_MONOTONIC:
    case CHECK_CONFIGURATION:
    case CHECK_LOG_RETENTION: return (message_table[message].needs & (SEES_ROLE | SEES_LOG)) != 0;
    default: return message == MESSAGE_HOST_INVALID_LAST;
    }
}

static bool rests_on(const struct violation *v, node_id id, uint64_t step) {
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (e->node == id && e->step == step && !e->is_fault) return true;
    return step == v->step;
}

void half_done_find(const struct checks *k, struct violation *v) {
    if (!compares_statuses(v->message)) return;
    for (node_id id = 1; id <= k->node_count; id++) {
        const struct node_history *h = &k->nodes[id].history;
        for (uint64_t i = 0; i < h->waiting_count && i < HISTORY_WAITS_MAX; i++) {
            uint64_t step = h->waiting_steps[i];
            if (step <= v->half_done_step || !rests_on(v, id, step)) continue;
            v->half_done_step = step;
            v->half_done_node = id;
        }
    }
}
