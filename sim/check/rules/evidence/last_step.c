/* last_step.c - compares the term of the packet that a node was handling with its own. */
#include "last_step.h"

#include <inttypes.h>

#include "base/common/clue.h"
#include "check/rules/hosted/unseen.h"

static bool is_start(const struct checks *k, node_id id) {
    const struct node_history *h = &k->nodes[id].history;
    const struct history_event *last = &h->events[(h->event_count - 1) % HISTORY_EVENTS_MAX];
    return h->event_count == 0 || (last->type == HISTORY_START && last->step == k->found.step);
}

/* A packet is marked by the last status of its sender, which may have entered a later term in that very event. */
static bool is_term_certain(const struct checks *k, const struct cause *input) {
    const struct node_history *h = &k->nodes[input->source].history;
    for (uint64_t i = 0; i < HISTORY_EVENTS_MAX && i < h->event_count; i++) {
        const struct history_event *e = &h->events[i];
        if (e->type == HISTORY_CHANGE && e->term > input->led_term &&
            e->cause_step <= input->sent_step)
            return false;
    }
    return unseen_has_view(k, input->source) ||
           cluster_view(k->cluster, input->source)->term > input->led_term;
}

void last_step_describe(const struct checks *k, const struct step_record *record,
                        struct violation *v) {
    const node_id id = record->node;
    const struct cause *input = &record->cause;
    if (!k->has_history || record->effects == nullptr || v->step != k->found.step) return;
    if (clue_is_in(v, CLUE_RUNNING) || is_start(k, id)) return;
    clue_add(v, CLUE_RUNNING);
    if (input->source == 0 || !node_set_has(violation_nodes(v), id)) return;
    const uint64_t term = record->before->term;
    if (input->led_term != 0 && input->led_term < term && is_term_certain(k, input)) {
        clue_add(v, CLUE_OLD_LEADER);
        violation_add_evidence(v, input->step, id,
                               "n%u was in term %" PRIu64
                               ", but n%u had sent this packet as leader of term %" PRIu64,
                               id, term, input->source, input->led_term);
    } else if (input->answered_term != 0 && input->answered_term < term &&
               record->before->role == NODE_LEADER) {
        clue_add(v, CLUE_OLD_REPLY);
        violation_add_evidence(v, input->step, id,
                               "n%u led term %" PRIu64
                               ", but this packet answers one of its term %" PRIu64,
                               id, term, input->answered_term);
    }
}
