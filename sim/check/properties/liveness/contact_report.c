/* contact_report.c - builds the findings of contact and check-quorum, with their evidence. */
#include "contact_report.h"

#include "check/rules/evidence/history_cite.h"
#include "check/rules/shadow_members.h"

void contact_report_timeout(struct checks *k, const struct observation *o, node_id leader) {
    check_fail(&k->found, MESSAGE_TIMER_NOT_RESET, .node = o->node, .term = o->before->term,
               .leader = leader,
               .time_us = o->step->cause.now_us - k->nodes[o->node].last_contact.at_us);
    check_cite(&k->found, k->nodes[o->node].last_contact.step, o->node,
               "n%u received a packet from leader n%u, and replied to it", o->node, leader);
    check_cite(&k->found, k->found.step, o->node, "a timer made n%u a %s in term %" PRIu64, o->node,
               role_text(o->after->role == NODE_FOLLOWER ? NODE_CANDIDATE : o->after->role),
               o->after->term);
    check_cite(&k->found, 0, 0, "the shortest election timeout is %s",
               seconds_text(o->cluster->config.election_us_min).text);
}

void contact_report_step_down(struct checks *k, const struct observation *o, node_set heard) {
    check_fail(&k->found, MESSAGE_NEEDLESS_STEP_DOWN, .node = o->node, .term = o->after->term,
               .voters = nodes_text(heard).text);
    history_cite_victory(k, o->node, o->after->term);
    history_cite_members(k, o->node);
    FOR_EACH_NODE (id, heard & ~node_bit(o->node)) history_cite_contact(k, o->node, id);
}

void contact_report_no_quorum(struct checks *k, const struct observation *o, node_set heard,
                              uint64_t limit_us) {
    const struct quorum_contact *contact = &k->nodes[o->node].contact;
    struct minority m = shadow_minority(&contact->members, heard);
    check_fail(&k->found, MESSAGE_LEADS_WITHOUT_QUORUM, .node = o->node, .term = o->after->term,
               .count = m.count, .size = m.size, .group = m.kind, .time_us = limit_us);
    history_cite_victory(k, o->node, o->after->term);
    history_cite_members(k, o->node);
    FOR_EACH_NODE (id, node_members_all(&contact->members) & ~node_bit(o->node))
        history_cite_contact(k, o->node, id);
}
