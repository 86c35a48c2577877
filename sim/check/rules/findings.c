/* findings.c - keeps the first violation of a run, the first postponed one and the first minor one. */
#include "findings.h"

#include <assert.h>
#include <stddef.h>

#include "base/common/limit.h"
#include "node/host/real_inputs.h"

/* Of the violations of one step, any other is graver than one of availability. Otherwise the order of the
 * checks decides, so that a wrong decision is not replaced by its own outcome. */
static bool is_graver(enum message_id message, enum message_id other) {
    const struct violation_message *a = &message_table[message], *b = &message_table[other];
    if ((a->class == CLASS_AVAILABILITY) != (b->class == CLASS_AVAILABILITY))
        return b->class == CLASS_AVAILABILITY;
    return a->check < b->check;
}

/* Returns where a violation belongs, or nullptr if it is not recorded. */
static struct violation *claim_result(struct findings *f, enum message_id message) {
    const enum check_id check = message_table[message].check;
    struct violation *slot = &f->violation;
    if (f->postponing >> check & 1) {
        f->postponed_checks |= check_bit(check);
        slot = &f->postponed;
        if (slot->is_found && slot->step < f->step) return nullptr;
    }
    return slot->is_found && !is_graver(message, slot->message) ? nullptr : slot;
}

static struct violation *claim_slot(struct findings *f, enum message_id message) {
    enum check_id check = message_table[message].check;
    /* Otherwise the summary of the campaign would say that this message is off. */
    assert((message_table[message].needs & ~f->observables) == 0);
    if (!(f->enabled >> check & 1)) return nullptr;
    if (message_has(message, IS_MINOR)) return f->minor.is_found ? nullptr : &f->minor;
    return claim_result(f, message);
}

void findings_report_minor(struct findings *f) {
    assert(f->minor.is_found);
    struct violation *slot = f->violation.is_found ? nullptr : claim_result(f, f->minor.message);
    if (slot != nullptr) *slot = f->minor;
}

/* ---- runs that continue past an early warning ---- */

bool findings_have_passed(const struct findings *f) {
    return f->passed != nullptr && f->passed->count > 0;
}

static bool passes(const struct findings *f, enum message_id message) {
    if (findings_have_passed(f)) return message_table[message].basis == BASIS_USUAL;
    return f->passed != nullptr && message_warns_early(message) &&
           (f->enabled & check_bit(message_table[message].check));
}

/* Of the warnings of one step, the list gets the one that would have ended the run. */
static void keep_warning(struct findings *f, const struct violation *v) {
    struct passed_warnings *list = f->passed;
    if (!message_warns_early(v->message) || !(f->enabled & check_bit(v->check))) return;
    const bool was_misled = f->is_misled;
    f->is_misled |= !ignored_keeps_rules(v->message);
    f->skips_stages = true;
    if (passed_warnings_have(list, v->message)) return;
    struct passed_warning *next = &list->items[list->count], warning = passed_warning_of(v);
    warning.is_overtaken = f->violation.is_found && !is_graver(v->message, f->violation.message);
    if (list->count > 0 && next[-1].step == v->step) {
        if (is_graver(v->message, next[-1].message)) next[-1] = warning;
    } else if (list->count < PASSED_WARNINGS_MAX && !was_misled) {
        *next = warning;
        list->count++;
    }
}

/* A warning in the step of the failure is listed only if it is the first of its run. A later one would be a symptom. */
void findings_end_warning(struct findings *f, const struct circumstances *run) {
    struct passed_warnings *list = f->passed;
    struct passed_warning *last = &list->items[list->count - 1];
    last->circumstances = circumstances_of_nodes(run, last->circumstances.involved);
    if (!f->violation.is_found) return;
    last->is_overtaken |= is_graver(f->violation.message, last->message);
    list->count -= list->count > 1;
}

/* ---- ignored violations ---- */

bool findings_ignore(const struct findings *f, enum message_id message, enum variant_id variant) {
    return ignored_covers(&f->ignored, message, variant) || passes(f, message);
}

static void pass_over(struct findings *f, enum message_id message) {
    const struct violation_message *m = &message_table[message];
    if (!(f->enabled >> m->check & 1)) return;
    if (m->class == CLASS_OUTCOME) f->has_ignored_harm = true;
    if (ignored_keeps_rules(message)) return;
    if (m->class == CLASS_AVAILABILITY) {
        f->skips_stages = true;
        return;
    }
    /* The rules of the paper rest on nothing else but the configurations, which node.h prescribes. */
    const bool is_basis = m->check == CHECK_CONFIGURATION && (f->observables & SEES_STATUS);
    const bool is_of_design = ignored_is_outside_paper(&f->ignored, message) ||
                              (findings_have_passed(f) && m->basis == BASIS_USUAL);
    if (is_of_design && !is_basis) return;
    if (f->lost_track == nullptr) f->is_lost_on_request = true;
    findings_lose_track(f,
                        "an ignored warning, which a node of node.h can pass only with --level 3");
}

void findings_settle(struct findings *f) {
    if (!f->pending.is_found) return;
    const bool is_ignored = findings_ignore(f, f->pending.message, f->pending.variant);
    struct violation *slot = is_ignored ? nullptr : claim_slot(f, f->pending.message);
    if (is_ignored && !ignored_has(&f->ignored, &f->pending)) keep_warning(f, &f->pending);
    if (is_ignored) pass_over(f, f->pending.message);
    if (slot != nullptr) *slot = f->pending;
    f->pending.is_found = false;
    f->latest = nullptr;
}

static struct violation *begin_report(struct findings *f, enum message_id message) {
#ifdef ASSERTS_CASES /* Only tests do, because a wrong count must not hide a user's finding. */
    assert(case_count_of(&f->cases, message) > 0);
#endif
    findings_settle(f);
    bool may_be_ignored = (f->ignored.count > 0 || f->passed != nullptr) && ignored_allows(message);
    f->latest = may_be_ignored ? &f->pending : claim_slot(f, message);
    return f->latest;
}

/* A library may survive a refused call, so that is evidence, and no part of the message. */
static void add_surroundings(struct violation *v) {
    const char *advice = limit_advice(limit_noted());
    if (advice != nullptr) violation_add_evidence(v, 0, 0, "%s", advice);
    else limit_append(v->text, sizeof v->text, limit_noted());
    real_inputs_cite(v);
}

void findings_add(struct findings *f, const struct violation *violation) {
    struct violation *slot = begin_report(f, violation->message);
    if (slot == nullptr) return;
    *slot = *violation;
    slot->step = f->step;
    add_surroundings(slot);
}

void findings_report(struct findings *f, enum message_id message) {
    struct violation *slot = begin_report(f, message);
    f->arguments.index_origin = f->index_origin;
    if (slot == nullptr) return;
    *slot = violation_make(message, f->step, &f->arguments);
    add_surroundings(slot);
}

void check_variant(struct findings *f, enum variant_id variant) {
    if (f->latest == nullptr) return;
    assert(variant == VARIANT_NONE || variant_is_of(variant, f->latest->message));
    f->latest->variant = variant;
}
