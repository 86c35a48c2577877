/* check_wire.c - gives the facts of nodes whose messages are decoded to wire_checker.h. */
#include "check/rules/rules.h"

#include "cluster/world/wire/wire_traffic.h"
#include "key_value/requests/kv_state.h"
#include "wire_checker.h"

static enum crashed_disk disk_after_crash(const struct cluster *c, node_id id) {
    if (c->config.file_corruption != 0) return DISK_MAY_BE_CORRUPT;
    const struct files *files = c->disk_driver->files(c, id);
    return files_unsynced(files, UINT64_MAX) > 0 ? DISK_HAS_UNSYNCED : DISK_IS_DURABLE;
}

/* A cluster that is being set up may have fewer voters, unless an election has involved every node. So may one whose
 * new member has not served a request yet. */
static bool knows_voters(const struct checks *k, const struct cluster *c) {
    const enum replacement_step step = c->kv->replacement.step;
    if (!sees(k, SEES_VOTERS) || c->has_changed || c->config.spares > 0) return false;
    if (c->hides_members && step < REPLACEMENT_JOINED) return false;
    if (k->wire.asked == cluster_ids(c)) return true;
    return step != REPLACEMENT_JOINED && c->setup_awaits == 0 && c->acknowledged_count > 0;
}

/* A new member may serve requests before it votes, and a late request may remove it again. */
static void follow_voters(struct checks *k, const struct cluster *c) {
    if (knows_voters(k, c))
        wire_checker_set_voters(&k->wire, c->config.nodes, c->config.nodes - c->hides_members);
    else wire_checker_set_voters(&k->wire, 0, 0);
}

static void follow_reply(struct checks *k, const struct cluster *c, kv_id id) {
    const struct kv_operation *o = kv_at(&c->kv_history, id);
    if (o->type != KV_PUT || o->result != KV_OK || c->config.nodes == 1) return;
    k->cases->decoded[DECODED_WRITES]++;
    follow_voters(k, c);
    wire_checker_acknowledge(&k->wire, (node_id)o->node, o->begun.step);
}

void check_wire_fact(struct checks *k, const struct observation *o) {
    struct wire_checker *w = &k->wire;
    const struct cluster *c = o->cluster;
    const enum fact_type type = o->fact->type;
    if (type == FACT_WRITE) wire_checker_begin_sync(w, o->node);
    if (type == FACT_DURABLE || type == FACT_GONE)
        wire_checker_end_sync(w, o->node, files_data_syncs(c->disk_driver->files(c, o->node)));
    if (type == FACT_CRASH) wire_checker_crash(w, o->node, disk_after_crash(c, o->node));
    if (type == FACT_WIPE) wire_checker_crash(w, o->node, DISK_IS_WIPED);
    if (type == FACT_KV) follow_reply(k, c, o->fact->u.operation);
    if (type != FACT_SENT && type != FACT_ARRIVED) return;
    follow_voters(k, c);
    wire_checker_set_failed_read(w, o->node, c->processes[o->node].failed_read_step);
    const struct wire_range messages = o->fact->u.messages;
    for (wire_id id = messages.first; id < messages.first + messages.count; id++)
        (type == FACT_SENT ? wire_checker_send : wire_checker_arrive)(w, id);
}
