/* check_step_down.c - a leader steps down without a quorum (check-quorum), and after its removal
 * (configuration). */
#include "rules.h"

#include "check/rules/evidence/config_report.h"
#include "check/rules/evidence/contact_report.h"
#include "cluster/world/node_options.h"

/* "A leader in Raft steps down if an election timeout elapses without a successful round of heartbeats
 * to a majority of its cluster" (D 6.2). Any packet from a voter counts as contact, so the check needs no
 * packet contents. Libraries count the replies once per election timeout, which takes up to two timeouts
 * to notice a loss. The check allows three of the longest. */
enum { TIMEOUTS_MAX = 3 };

static uint64_t limit_us(const struct cluster_config *config) {
    uint32_t longest_us = config->election_us_max > config->heartbeat_us ? config->election_us_max
                                                                         : config->heartbeat_us;
    return (uint64_t)TIMEOUTS_MAX * longest_us;
}

static void restart_if_changed(struct checks *k, const struct observation *o) {
    struct quorum_contact *contact = &k->nodes[o->node].contact;
    bool is_same_term = contact->term == o->after->term,
         is_transfer = o->step->event == NODE_TRANSFER;
    if (is_same_term && !is_transfer && o->is_quiet && !shadow_acts_on_apply(&k->nodes[o->node]))
        return;
    const struct node_members *members = shadow_acting(k, o->node);
    bool has_changed = is_transfer || !same_members(&contact->members, members);
    contact->term = o->after->term;
    contact->members = *members;
    if (is_same_term &&
        !is_exempt(k, EXEMPTION_RESTARTED_WAIT, MESSAGE_LEADS_WITHOUT_QUORUM, has_changed))
        return;
    contact->idle = (struct idle_time){0};
    for (node_id id = 1; id <= k->node_count; id++) contact->heard_us[id] = 0;
}

void check_step_down(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    struct quorum_contact *contact = &k->nodes[o->node].contact;
    restart_if_changed(k, o);
    idle_time_step(&contact->idle, c, o->node);
    uint64_t now_us = contact->idle.total_us;
    contact->heard_us[o->step->source] = now_us;
    if (o->step->event != NODE_TIMEOUT || unseen_is_behind(k, o->node)) return;
    /* A leader that shuts down may hold its office until it exits. */
    if (c->processes[o->node].shutdown == SHUTDOWN_BEGUN) return;

    count_case(k, MESSAGE_LEADS_WITHOUT_QUORUM);
    node_set heard = node_bit(o->node);
    for (node_id id = 1; id <= k->node_count; id++)
        if (now_us - contact->heard_us[id] <= limit_us(&c->config)) heard |= node_bit(id);
    if (cluster_is_quorum(c, QUORUM_COMMIT, &contact->members, heard) ||
        cluster_is_quorum(c, QUORUM_ELECTION, &contact->members, heard) ||
        !node_options(c, o->node).check_quorum)
        return;
    if (is_exempt(k, EXEMPTION_UNKNOWN_VOTERS, MESSAGE_LEADS_WITHOUT_QUORUM,
                  !shadow_knows_voters(k)))
        return;
    contact_report_no_quorum(k, o, heard, limit_us(&c->config));
}

/* "The leader steps down once it has committed the C_new log entry" (6). A non-voter may be elected
 * because its log is the best; it leads until an entry of its term is committed, since from then on
 * a voter can be elected. A node without a configuration never leads. */
void check_step_down_removed(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const struct node_view *view = o->after;
    if (view->role != NODE_LEADER) return;
    const struct node_members *members = shadow_acting(k, o->node);
    uint64_t config_index = shadow_config_index(&k->nodes[o->node]);
    uint64_t index = record_of(k, shadow_at(log, config_index))->members_index;
    if (node_set_has(members_voting(members), o->node) || !shadow_holds(log, view->commit)) return;
    bool is_ready = record_of(k, shadow_at(log, view->commit))->term == view->term;
    if (members->voters != 0 && (view->commit < index || !is_ready)) return;
    struct handover *h = &k->nodes[o->node].handover;
    const bool exits = o->fact->type == FACT_STEP && o->step->effects->shut_down;
    if (exits || h->term == view->term) return;
    if (sees(k, SEES_EFFECTS) || members->voters == 0) config_report_outsider(k, o, index);
    else *h = (struct handover){.term = view->term, .index = index, .last = view->last};
}

/* Whatever the fault, the leader meets it as replies that do not come. */
static bool is_hindered(struct checks *k, const struct observation *o) {
    struct handover *h = &k->nodes[o->node].handover;
    const struct node_effects *e = o->step->effects;
    node_set targets = 0;
    for (uint32_t i = 0; i < e->packet_count; i++) targets |= node_bit(e->packets[i].target);
    if (o->step->event == NODE_TIMEOUT) h->overdue |= h->awaited & targets;
    h->overdue &= ~node_bit(o->step->source);
    h->awaited = (h->awaited & ~node_bit(o->step->source)) | targets;
    return !o->cluster->is_liveness_phase && !h->is_healed &&
           !cluster_is_quorum(o->cluster, QUORUM_COMMIT, shadow_acting(k, o->node), ~h->overdue);
}

/* Only node.h requires the step-down in the committing step. Another leader may first bring a voter up to date,
 * and then transfer leadership to it, which takes at most an election timeout (D 3.10). */
void check_step_down_handover(struct checks *k, const struct observation *o) {
    enum { TRANSFER_TIMEOUTS_MAX = 2 };
    struct handover *h = &k->nodes[o->node].handover;
    if (o->after->role != NODE_LEADER || o->after->term != h->term ||
        node_set_has(members_voting(shadow_acting(k, o->node)), o->node)) {
        h->term = 0;
        return;
    }
    if (o->after->commit < h->last) return;
    idle_time_step(&h->idle, o->cluster, o->node);
    if (is_hindered(k, o)) h->idle.until_us = 0;
    if (h->idle.total_us <= (uint64_t)TRANSFER_TIMEOUTS_MAX * o->cluster->config.election_us_max ||
        !unseen_has_view(k, o->node))
        return;
    config_report_outsider(k, o, h->index);
    h->term = 0;
}
