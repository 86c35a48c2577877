/* check_step_down.c - a leader steps down without a quorum (check-quorum). */
#include "check/rules/rules.h"

#include "cluster/world/node_options.h"
#include "contact_report.h"

/* "A leader in Raft steps down if an election timeout elapses without a successful round of heartbeats
 * to a majority of its cluster" (D 6.2). Any packet from a voter counts as contact, so the check needs no
 * packet contents. Libraries count the replies once per election timeout, which takes up to two timeouts
 * to notice a loss. The check allows three of the longest. */
constexpr int TIMEOUTS_MAX = 3;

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

    count_case(k, CASE_QUORUM_TIMER);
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
