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

const char *reopen_last_crash(const struct replicas *r, uint32_t node) {
    const struct directory *d = r->machines[node].directory;
    const struct directory_crashes *crashes = d != nullptr ? directory_crashes(d) : nullptr;
    return crashes != nullptr && crashes->count > 0 ? crashes->texts[crashes->count - 1] : nullptr;
}

/* A state that was only recovered need not be durable, because a kill leaves unsynced writes visible.
 * Only a completed apply() or load() makes a promise. */
static void check_recovery(struct replicas *r, uint32_t node) {
    struct position *p = &r->positions[node];
    const char *crash = reopen_last_crash(r, node);
    const char *event = crash != nullptr ? crash : "a start without files";
    comparison_count(r, CASE_MACHINE_RECOVERY);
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
    r->machines[node].libc.called = nullptr;
}

void reopen_check(struct replicas *r, uint32_t node) {
    check_recovery(r, node);
    if (r->violation.is_found && directory_is_half_created(r->machines[node].directory))
        violation_add_evidence(&r->violation, 0, node,
                               "a crash interrupted the open() that created the store; create it "
                               "under another name and rename it, or declare "
                               "MACHINE_NO_CREATION_CRASH");
}
