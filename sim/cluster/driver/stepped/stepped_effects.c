/* stepped_effects.c - write, send, set the timer, apply, answer. The node can crash between any two. */
#include "stepped_effects.h"

#include <string.h>

#include "applier.h"
#include "cluster/world/crash_point.h"
#include "cluster/world/log_members.h"
#include "cluster/world/process.h"
#include "cluster/world/schedule.h"
#include "cluster/world/transport.h"
#include "cluster/world/writes.h"

/* ---- writes ---- */

static void copy_entries(struct cluster *c, node_id id, uint64_t from, struct disk_write *w) {
    uint64_t last = cluster_view(c, id)->last;
    assert(from <= last + 1 && last + 1 - from <= NODE_WRITE_MAX);
    log_members_truncate(c, id, from);
    w->entry_count = (uint32_t)(last + 1 - from);
    for (uint32_t i = 0; i < w->entry_count; i++) {
        w->entries[i] = c->impl->entry(cluster_node(c, id), from + i);
        if (w->entries[i].type == NODE_MEMBERS)
            log_members_add(c, id, from + i, &w->entries[i].members);
    }
}

static void write_part(struct cluster *c, node_id id, const struct node_part *part,
                       uint64_t sequence) {
    struct disk_write *w = writes_add(c, id, sequence);
    w->has_vote = part->save_vote;
    w->term = part->term;
    w->vote = part->vote;
    w->from = part->save_from;
    if (part->save_from == 0) return;
    w->entry_count = (uint32_t)(part->save_to + 1 - part->save_from);
    for (uint32_t i = 0; i < w->entry_count; i++)
        w->entries[i] = c->impl->entry(cluster_node(c, id), part->save_from + i);
}

static void issue_writes(struct cluster *c, node_id id) {
    const struct node_effects *e = &c->effects;
    const struct node_view *view = cluster_view(c, id);
    for (uint32_t i = 0; i < e->part_count; i++)
        write_part(c, id, &e->parts[i], e->write - e->part_count + i);
    struct disk_write *w = writes_add(c, id, e->write);
    w->has_vote = e->save_vote;
    w->term = view->term;
    w->vote = view->vote;
    w->has_snapshot = e->save_snapshot;
    w->snapshot = view->snapshot;
    if (e->save_snapshot) c->impl->image(cluster_node(c, id), &w->image);
    w->has_words = e->save_words;
    if (e->save_words) memcpy(w->words, e->words, sizeof w->words);
    w->from = e->save_from;
    if (e->save_from != 0) copy_entries(c, id, e->save_from, w);
    writes_submit(c, id);
}

/* ---- all effects ---- */

/* Finds the effect before which the node crashes. `due` counts the effects from 1 in their order; a
 * higher number means the end of the step. */
static void find_crash_point(const struct node_effects *e, uint32_t due, struct action *planned) {
    struct {
        enum crash_point point;
        uint32_t count;
    } points[] = {{CRASH_SAVE, e->write != 0},
                  {CRASH_SEND, e->packet_count},
                  {CRASH_APPLY, e->apply_snapshot || e->apply_to != 0},
                  {CRASH_ANSWER, e->answer_from != 0 || e->read_count > 0}};
    planned->nth = 1;
    for (size_t i = 0; i < sizeof points / sizeof points[0]; i++) {
        planned->u.crash.point = points[i].point;
        if (due <= points[i].count) {
            planned->nth = due;
            return;
        }
        due -= points[i].count;
    }
    planned->u.crash.point = CRASH_END;
}

static enum coverage_point crash_count_before_send(const struct node_effects *e, uint32_t i) {
    bool is_first = i == 0 && e->write != 0;
    return is_first ? COVERAGE_CRASH_BEFORE_SEND : COVERAGE_CRASH_MIDST_SEND;
}

void stepped_effects_carry_out(struct cluster *c, node_id id) {
    const struct node_effects *e = &c->effects;
    struct process *p = &c->processes[id];
    if (p->crash_before > 0) find_crash_point(e, p->crash_before, &p->planned_crash);
    if (e->save_chunk) applier_stage_chunk(c, id); /* A crash before it would change nothing. */
    if (e->write != 0) {
        if (crash_point_reach(c, id, CRASH_SAVE, 1, COVERAGE_CRASH_BEFORE_SAVE)) return;
        issue_writes(c, id);
    }
    for (uint32_t i = 0; i < e->packet_count; i++) {
        if (crash_point_reach(c, id, CRASH_SEND, i + 1, crash_count_before_send(e, i))) return;
        if (!transport_send(c, id, &e->packets[i],
                            (struct packet_content){.size = e->packets[i].size}))
            return;
    }
    if (e->timer != NODE_TIMER_KEEP) schedule_timer(c, id, e->timer, e->timer_us);
    if (e->apply_snapshot || e->apply_to != 0) {
        if (crash_point_reach(c, id, CRASH_APPLY, 1, COVERAGE_CRASH_BEFORE_APPLY)) return;
        if (e->apply_snapshot) applier_restore(c, id);
        if (e->apply_to != 0) applier_apply(c, id);
    }
    if (e->answer_from != 0 || e->read_count > 0) {
        if (crash_point_reach(c, id, CRASH_ANSWER, 1, COVERAGE_CRASH_BEFORE_ANSWER)) return;
        applier_answer(c, id);
    }
    if (!crash_point_survives_step(c, id)) return;
    if (e->has_more) process_continue_later(c, id);
    if (e->wants_snapshot) applier_want_snapshot(c, id);
    else if (e->apply_to != 0 || e->apply_snapshot) applier_compact_if_due(c, id);
}
