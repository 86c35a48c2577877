/* history_record.c - appends to the histories of the nodes (node_history.h). */
#include "check/rules/rules.h"

#include "history_cite.h"

static void append(struct checks *k, node_id id, struct history_event event) {
    struct node_history *h = &k->nodes[id].history;
    event.step = k->found.step;
    h->events[h->event_count++ % HISTORY_EVENTS_MAX] = event;
}

static struct history_event of_view(enum history_type type, const struct node_view *v) {
    return (struct history_event){.type = type, .role = v->role, .vote = v->vote, .term = v->term};
}

void history_record_change(struct checks *k, const struct observation *o, bool has_cast_vote) {
    const struct files *files = o->cluster->disk_driver->files(o->cluster, o->node);
    bool is_known = !sees(k, SEES_EFFECTS) && !o->step->cause.has_written;
    struct history_event event = of_view(HISTORY_CHANGE, o->after);
    event.is_new_term = o->after->term != o->before->term;
    event.is_new_role = o->after->role != o->before->role;
    event.cause_step = history_input(k, o)->step;
    event.has_cast_vote = has_cast_vote;
    event.written_before = is_known ? files_last(files) : UINT64_MAX;
    event.members = *shadow_acting(k, o->node);
    append(k, o->node, event);
}

void history_record_transfer(struct checks *k, const struct observation *o) {
    struct node_history *h = &k->nodes[o->node].history;
    struct history_transfer *t = &h->transfer;
    const uint64_t step = k->found.step;
    const enum node_event_type event = o->step->cause.event;
    if (step == h->transfer_step) *t = (struct history_transfer){0};
    if (t->timer_step == 0 && event == NODE_TIMEOUT) t->timer_step = step;
    if (t->command_step == 0 && event == NODE_PROPOSE && o->after->last > o->before->last)
        t->command_step = step;
    if (t->end_step == 0 && o->before->transfer != 0 && o->after->transfer == 0) t->end_step = step;
}

void history_record_start(struct checks *k, const struct observation *o) {
    append(k, o->node, of_view(HISTORY_START, o->after));
}

void history_record_loss(struct checks *k, const struct observation *o) {
    k->nodes[o->node].history.input.step = 0;
    if (o->fact->type == FACT_WIPE)
        append(k, o->node, (struct history_event){.type = HISTORY_WIPE});
    else
        append(k, o->node,
               (struct history_event){.type = HISTORY_CRASH,
                                      .is_exit = record_is_exit(o->step, o->node),
                                      .lost_count = o->fact->u.write});
}

void history_record_vote(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    const struct node_shadow *n = &k->nodes[o->node];
    if (p->term == n->promised_term && p->candidate == n->promised_candidate) return;
    append(
        k, o->node,
        (struct history_event){.type = HISTORY_VOTE_SENT, .vote = p->candidate, .term = p->term});
}

/* The first grant of a term is kept: if no grant of that term is valid, it shows why. */
void history_record_prevote(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    struct node_history *h = &k->nodes[p->candidate].history;
    if (node_set_has(h->prevoters, o->node) && h->prevotes[o->node].term >= p->term) return;
    h->prevoters |= node_bit(o->node);
    h->prevotes[o->node] = (struct history_prevote){.term = p->term,
                                                    .step = k->found.step,
                                                    .voter_term = o->before->term,
                                                    .voter_last = o->before->last,
                                                    .voter_last_term = o->before->last_term,
                                                    .voter_vote = o->before->vote};
}
