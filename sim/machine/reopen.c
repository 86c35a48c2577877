/* reopen.c - crashes and restarts machines that have files. */
#include "reopen.h"

void reopen_crash(struct replicas *r, uint32_t node, struct directory_crash crash) {
    struct position *p = &r->positions[node];
    if (directory_crash(r->machines[node].directory, crash) && p->is_changing)
        p->finished = p->record;
    p->is_changing = false;
}

/* The index may also be that of a retry, which has no record. */
static uint32_t record_at(const struct history *h, uint64_t index) {
    uint32_t record = h->record_count - 1;
    while (h->records[record].entry.index > index) record--;
    return record;
}

static const char *last_crash(const struct directory *d) {
    const struct directory_crashes *crashes = d != NULL ? directory_crashes(d) : NULL;
    return crashes != NULL && crashes->count > 0 ? crashes->texts[crashes->count - 1]
                                                 : "a start without files";
}

/* A state that was only recovered need not be durable, because a kill leaves unsynced writes visible.
 * Only a completed apply() or load() makes a promise. */
void reopen_check(struct replicas *r, uint32_t node) {
    struct position *p = &r->positions[node];
    const char *event = last_crash(r->machines[node].directory);
    if (!comparison_start(r, node, event)) return;
    uint64_t index = replica_applied(comparison_machine(r, node));
    p->record = record_at(&r->history, index);
    if (index > r->last_index)
        REPORT(r, MESSAGE_RECOVERY_AHEAD, .node = node, .index = index, .last = r->last_index,
               .event = event);
    else if (!comparison_has_state(r, node))
        comparison_report_state(r, node, MESSAGE_RECOVERY_DIFFERS,
                                (struct violation_fields){.index = index, .event = event});
    else if ((r->impl->supports & MACHINE_IS_DURABLE) && p->record < p->finished)
        REPORT(r, MESSAGE_RECOVERY_BEHIND, .node = node, .index = index,
               .previous = r->history.records[p->finished].entry.index, .event = event);
    r->machines[node].libc.called = NULL;
}
