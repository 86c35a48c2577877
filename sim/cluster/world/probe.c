/* probe.c - starts, reads and stops copies of nodes, and caches the results. */
#include "probe.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/text.h"

/* Only the pages that are used cost memory. */
struct probes {
    node_set known; /* The nodes whose result is that of their durable files at `versions`. */
    uint64_t versions[NODE_MAX + 1];
    const struct probe *failure; /* See probe_last_failure(). */
    uint64_t failure_step;
    void (*watch)(bool is_begin);       /* May be nullptr. */
    struct probe results[NODE_MAX + 1]; /* Element 0 is not cached. */
};

struct probes *probes_new(void) { return calloc(1, sizeof(struct probes)); }

void probes_clear(struct cluster *c) {
    c->probes->known = 0;
    c->probes->failure = nullptr;
}

void probes_watch(struct cluster *c, void (*watch)(bool is_begin)) { c->probes->watch = watch; }

/* If the copy ends the process, only the place is left to say why it was started. */
static void note_power_loss(const struct cluster *c, node_id id) {
    struct text t = text_begin(c->place->losses, sizeof c->place->losses);
    c->place->is_probe = true;
    probe_add_losses(&t, c, id);
}

static void run_probe(const struct cluster *c, node_id id, enum probe_disk disk,
                      struct probe *out) {
    const void *node = cluster_node(c, 0);
    struct cluster_place place = c->place != nullptr ? *c->place : (struct cluster_place){0};
    if (c->probes->watch != nullptr) c->probes->watch(true);
    out->has_failed = out->has_exited = false;
    cluster_enter_node(c, CLUSTER_PLACE_START, id, 0);
    if (disk == PROBE_DURABLE && c->place != nullptr) note_power_loss(c, id);
    c->driver->start_probe(c, id, disk, out);
    c->impl->members(node, &out->members);
    uint64_t base = out->view.snapshot.index;
    for (uint64_t i = 0; i < out->view.last - base && i < NODE_LOG_MAX; i++)
        out->entries[i] = c->impl->entry(node, base + 1 + i);
    cluster_stop_node(c, 0);
    if (c->place != nullptr) *c->place = place;
    if (c->probes->watch != nullptr) c->probes->watch(false);
}

const struct probe *probe_durable(const struct cluster *c, node_id id) {
    struct probes *probes = c->probes;
    const uint64_t version = c->disk_driver->durable_version(c, id);
    const bool is_cacheable = version != DISK_VERSION_UNKNOWN;
    struct probe *result = &probes->results[is_cacheable ? id : 0];
    if (!is_cacheable || !node_set_has(probes->known, id) || probes->versions[id] != version)
        run_probe(c, id, PROBE_DURABLE, result);
    probes->known |= node_bit(id);
    probes->versions[id] = version;
    if (result->has_failed) {
        probes->failure = result;
        probes->failure_step = c->steps;
    }
    return result;
}

const struct probe *probe_written(const struct cluster *c, node_id id) {
    run_probe(c, id, PROBE_WRITTEN, &c->probes->results[0]);
    return &c->probes->results[0];
}

const struct probe *probe_empty(const struct cluster *c, node_id id) {
    run_probe(c, id, PROBE_EMPTY, &c->probes->results[0]);
    return &c->probes->results[0];
}

const struct probe *probe_last_failure(const struct cluster *c) {
    const struct probe *p = c->probes->failure;
    return p != nullptr && p->has_failed && c->probes->failure_step == c->steps ? p : nullptr;
}

void probe_add_losses(struct text *t, const struct cluster *c, node_id id) {
    const struct files *files = c->disk_driver->files(c, id);
    const uint32_t count = c->disk_driver->unsynced(c, id);
    /* The writes of node.h wait in a queue, and not in the files. */
    if (files != nullptr && count <= files_unsynced(files, UINT64_MAX))
        files_describe_unsynced(files, count, t);
    else if (count > 0) text_add(t, "%u pending write%s", count, count == 1 ? "" : "s");
}

void probe_fill_disk(struct cluster *c, node_id id) {
    struct probe *p = &c->probes->results[0];
    struct disk *disk = &c->disks[id];
    run_probe(c, id, PROBE_WRITTEN, p);
    disk->term = p->view.term;
    disk->vote = p->view.vote;
    disk->snapshot = p->view.snapshot;
    disk->image.members = p->members;
    disk->entry_count = (uint32_t)(p->view.last - p->view.snapshot.index);
    memcpy(disk->entries, p->entries, disk->entry_count * sizeof p->entries[0]);
}
