/* unset_fields.c - notes which fields of level 3 a run has shown, and reports one that is missing. */
#include "unset_fields.h"

#include "check/rules/hosted/unseen.h"

void unset_fields_note_transfer(struct checks *k, const struct observation *o) {
    if (o->after->transfer != 0) k->unseen.has_shown_transfer = true;
    const node_id target = o->step->target;
    if (target == 0 || o->before->role != NODE_LEADER || record_is_refusal(o->step)) return;
    k->nodes[target].unseen.chosen =
        (struct transfer_request){o->node, o->before->term, k->found.step};
}

/* A finding that would not end the run is not replaced, and neither is one by a check that is off. */
static bool may_replace(const struct checks *k, enum message_id message) {
    const check_set needed = check_bit(CHECK_CONTRACT) | check_bit(message_table[message].check);
    return (k->found.enabled & needed) == needed &&
           !findings_ignore(&k->found, message, VARIANT_NONE);
}

bool unset_fields_report_transfer(struct checks *k, enum message_id message, node_id candidate,
                                  uint64_t term) {
    const struct transfer_request *r = &k->nodes[candidate].unseen.chosen;
    if (r->leader == 0 || r->term + 1 != term || k->unseen.has_shown_transfer) return false;
    /* A status that was deferred may have had the field. */
    if (unseen_may_have_transferred(k, r->term, 0) || !may_replace(k, message)) return false;
    check_fail(&k->found, MESSAGE_HOST_TRANSFER_UNSET, .node = r->leader, .term = r->term,
               .target = candidate, .field = "status.transfer");
    check_cite(&k->found, r->step, r->leader, "n%u did not refuse the request for a transfer",
               r->leader);
    check_cite(&k->found, 0, 0, "without a transfer, this step breaks the rule %s",
               message_signature(message).text);
    return true;
}

bool unset_fields_report_match(struct checks *k, const struct goal *g) {
    if (!sees(k, SEES_CALLS | SEES_REPLICATION) || k->unseen.has_shown_match) return false;
    if (!may_replace(k, MESSAGE_MATCH_UNKNOWN)) return false;
    check_fail(&k->found, MESSAGE_HOST_MATCH_UNSET, .node = g->leader, .term = g->term,
               .target = g->transfer.target, .field = "status.match");
    return true;
}
