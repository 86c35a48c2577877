/* findings.c - keeps the first violation of a run, the first postponed one and the first minor one. */
#include "findings.h"

#include <assert.h>
#include <stddef.h>

#include "base/common/limit.h"
#include "node/host/real_inputs.h"

/* Returns where a violation belongs, or NULL if it is not recorded. */
static struct violation *claim_result(struct findings *f, enum check_id check) {
    struct violation *slot = &f->violation;
    if (f->postponing >> check & 1) {
        f->postponed_checks |= check_bit(check);
        slot = &f->postponed;
        if (slot->is_found && slot->step < f->step) return NULL;
    }
    return slot->is_found && slot->check <= check ? NULL : slot;
}

static struct violation *claim_slot(struct findings *f, enum message_id message) {
    enum check_id check = message_table[message].check;
    /* Otherwise the summary of the campaign would say that this message is off. */
    assert((message_table[message].needs & ~f->observables) == 0);
    if (!(f->enabled >> check & 1)) return NULL;
    if (message_is_minor(message)) return f->minor.is_found ? NULL : &f->minor;
    return claim_result(f, check);
}

void findings_report_minor(struct findings *f) {
    assert(f->minor.is_found);
    struct violation *slot = f->violation.is_found ? NULL : claim_result(f, f->minor.check);
    if (slot != NULL) *slot = f->minor;
}

static void pass_over(struct findings *f, enum message_id message) {
    const struct violation_message *m = &message_table[message];
    if (ignored_keeps_rules(message) || !(f->enabled >> m->check & 1)) return;
    if (m->class == CLASS_AVAILABILITY) {
        f->skips_stages = true;
        return;
    }
    if (f->lost_track == NULL) f->is_lost_on_request = true;
    findings_lose_track(f,
                        "an ignored warning, which a node of node.h can pass only with --level 3");
}

void findings_settle(struct findings *f) {
    if (!f->pending.is_found) return;
    const bool is_ignored = ignored_has(&f->ignored, &f->pending);
    struct violation *slot = is_ignored ? NULL : claim_slot(f, f->pending.message);
    if (is_ignored) pass_over(f, f->pending.message);
    if (slot != NULL) *slot = f->pending;
    f->pending.is_found = false;
    f->latest = NULL;
}

static struct violation *begin_report(struct findings *f, enum message_id message) {
    findings_settle(f);
    bool may_be_ignored = f->ignored.count > 0 && ignored_allows(message);
    f->latest = may_be_ignored ? &f->pending : claim_slot(f, message);
    return f->latest;
}

void findings_add(struct findings *f, const struct violation *violation) {
    struct violation *slot = begin_report(f, violation->message);
    if (slot == NULL) return;
    *slot = *violation;
    slot->step = f->step;
    limit_append(slot->text, sizeof slot->text, limit_noted());
    real_inputs_cite(slot);
}

void findings_report(struct findings *f, enum message_id message) {
    struct violation *slot = begin_report(f, message);
    f->arguments.index_origin = f->index_origin;
    if (slot == NULL) return;
    *slot = violation_make(message, f->step, &f->arguments);
    limit_append(slot->text, sizeof slot->text, limit_noted());
    real_inputs_cite(slot);
}

void check_variant(struct findings *f, enum variant_id variant) {
    if (f->latest == NULL) return;
    assert(variant == VARIANT_NONE || variant_is_of(variant, f->latest->message));
    f->latest->variant = variant;
}
