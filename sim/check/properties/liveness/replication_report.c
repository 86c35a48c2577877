/* replication_report.c - builds the findings of slow and of endless replication, with their evidence. */
#include "replication_report.h"

#include "check/rules/evidence/history_cite.h"

static void cite_replica_log(struct checks *k, node_id id) {
    const struct node_view *v = cluster_view(k->cluster, id);
    check_cite(&k->found, 0, id,
               "the log of n%u begins after index %" PRIu64 " and ends with entry %" PRIu64
               " of term %" PRIu64 "; its commit index is %" PRIu64,
               id, cluster_own_index(k->cluster, v->snapshot.index),
               cluster_own_index(k->cluster, v->last), v->last_term,
               cluster_own_index(k->cluster, v->commit));
}

static void cite_progress(struct checks *k, const struct observation *o, node_id peer) {
    if (!sees(k, SEES_REPLICATION)) return;
    struct node_progress p = o->cluster->impl->progress(observed_node(o), peer);
    if (sees(k, SEES_NEXT))
        check_cite(&k->found, 0, o->node,
                   "n%u has match index %" PRIu64 " and next index %" PRIu64 " for n%u", o->node,
                   cluster_own_index(k->cluster, p.match), cluster_own_index(k->cluster, p.next),
                   peer);
    else
        check_cite(&k->found, 0, o->node, "n%u has match index %" PRIu64 " for n%u", o->node,
                   cluster_own_index(k->cluster, p.match), peer);
}

/* Files of known findings name the rule by another signature for nodes of node.h. */
void replication_report_slow(struct checks *k, const struct observation *o, node_id peer,
                             uint64_t index) {
    if (sees(k, SEES_EVERY_STEP))
        check_fail(&k->found, MESSAGE_REPLICATION_IDLE, .node = o->node, .term = o->after->term,
                   .last = index, .target = peer, .match = k->nodes[o->node].match[peer]);
    else
        check_fail(&k->found, MESSAGE_SLOW_CATCH_UP, .node = o->node, .term = o->after->term,
                   .target = peer, .index = index,
                   .count = k->nodes[o->node].catch_up.late_heartbeats[peer]);
    check_cite(&k->found, k->nodes[o->node].catch_up.late_step[peer], o->node,
               "n%u sent a heartbeat on an idle link, while n%u already lacked entries", o->node,
               peer);
    history_cite_contact(k, peer, o->node);
    history_cite_contact(k, o->node, peer);
    cite_replica_log(k, o->node);
    cite_replica_log(k, peer);
    cite_progress(k, o, peer);
}

void replication_report_endless(struct checks *k, const struct observation *o, uint64_t last) {
    const struct log_growth *g = &k->nodes[o->node].growth;
    uint64_t requests = k->request_count - g->request_count;
    check_fail(&k->found, MESSAGE_ENDLESS_ENTRIES, .node = o->node, .term = g->term,
               .count = last - g->last, .value = requests, .events = g->timer_count);
    history_cite_victory(k, o->node, g->term);
    history_cite_cause(k, o);
    check_cite(&k->found, 0, o->node, "the log of n%u has grown from index %" PRIu64 " to %" PRIu64,
               o->node, cluster_own_index(k->cluster, g->last),
               cluster_own_index(k->cluster, last));
}
