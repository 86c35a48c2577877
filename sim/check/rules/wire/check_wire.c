/* check_wire.c - gives the facts of nodes whose messages are decoded to wire_checker.h. */
#include "check/rules/rules.h"

#include "cluster/world/wire/wire_traffic.h"
#include "wire_checker.h"

static enum crashed_disk disk_after_crash(const struct cluster *c, node_id id) {
    if (c->config.file_corruption != 0) return DISK_MAY_BE_CORRUPT;
    const struct files *files = c->disk_driver->files(c, id);
    return files_unsynced(files, UINT64_MAX) > 0 ? DISK_HAS_UNSYNCED : DISK_IS_DURABLE;
}

void check_wire_fact(struct checks *k, const struct observation *o) {
    struct wire_checker *w = &k->wire;
    const struct cluster *c = o->cluster;
    const enum fact_type type = o->fact->type;
    if (type == FACT_WRITE) wire_checker_begin_sync(w, o->node);
    if (type == FACT_DURABLE || type == FACT_GONE) wire_checker_end_sync(w, o->node);
    if (type == FACT_CRASH) wire_checker_crash(w, o->node, disk_after_crash(c, o->node));
    if (type == FACT_WIPE) wire_checker_crash(w, o->node, DISK_IS_WIPED);
    if (type != FACT_SENT && type != FACT_ARRIVED) return;
    wire_checker_set_voters(w, sees(k, SEES_VOTERS) && wire_knows_voters(c) ? c->config.nodes : 0);
    const struct wire_range messages = o->fact->u.messages;
    for (wire_id id = messages.first; id < messages.first + messages.count; id++)
        (type == FACT_SENT ? wire_checker_send : wire_checker_arrive)(w, id);
}
