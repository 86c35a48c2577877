/* What the host remembers of a node's reports depends on no earlier incarnation or run. */
#include <criterion/criterion.h>

#include "node/host/instance.h"

static uint64_t base, last;

static void *start(struct host *h, const struct host_config *config) {
    (void)config;
    return h;
}

static void stop(void *node) { (void)node; }

static void status(void *node, struct host_status *out) {
    (void)node;
    out->base = out->commit = base;
    out->last = last;
}

static void entry(void *node, uint64_t index, struct host_entry *out) {
    (void)node, (void)index;
    out->term = 1;
}

static void report(struct instance *in, uint64_t new_base, uint64_t new_last, uint64_t recorded) {
    base = new_base, last = new_last;
    in->calls.recorded = recorded;
    cr_assert(instance_report(in));
}

Test(status, entries_that_a_snapshot_skips_need_its_writes) {
    static const struct host_impl impl = {
        .level = 2, .start = start, .stop = stop, .status = status, .entry = entry};
    struct instance *in = instances_new(1);
    in->config = (struct host_config){.impl = &impl, .id = 1, .node_count = 3, .voters = 14};
    instance_start(in);
    report(in, 0, 8, 3);
    cr_assert_eq(status_written(&in->status, 5), 3);
    instance_stop(in);

    instance_start(in);
    report(in, 0, 0, 0);
    cr_assert_eq(status_written(&in->status, 5), UINT64_MAX);
    report(in, 5, 5, 7);
    report(in, 5, 6, 9);
    cr_assert_eq(status_written(&in->status, 5), 7);
    cr_assert_eq(status_written(&in->status, 6), 9);
    instance_stop(in);
    instances_free(in, 1);
}
