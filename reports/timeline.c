/* timeline.c - follows a run, and notes what is new in each row. */
#include "timeline.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/common/node_set.h"
#include "check/describe/action_text.h"
#include "cluster/world/command.h"
#include "cluster/world/presumed_leader.h"
#include "cluster/world/wire/wire_traffic.h"

#define NAME_OF(name) #name,
const char *const timeline_column_names[] = {TIMELINE_COLUMNS(NAME_OF)};
const char *const timeline_field_names[] = {TIMELINE_FIELDS(NAME_OF)};
static_assert((int)TIMELINE_COLUMN_COUNT <= (int)COLUMNS_MAX, "");

#define ADD(t, name, value) column_add(&(t)->columns, TIMELINE_##name, (uint64_t)(value))
#define CHANGE(t, name, value) column_add_change(&(t)->columns, TIMELINE_##name, (int64_t)(value))
#define TEXT(t, name, text) column_add_text(&(t)->columns, TIMELINE_##name, TIMELINE_phrases, text)

/* ---- nodes ---- */

static void read_sent_role(const struct sent_role *shown, int64_t cell[]) {
    cell[TIMELINE_FIELD_role] = shown->role;
    cell[TIMELINE_FIELD_term] = (int64_t)shown->term;
}

static void read_alive(const struct cluster *c, node_id id, int64_t cell[]) {
    const struct node_view *v = cluster_view(c, id);
    struct node_members members;
    c->impl->members(cluster_node(c, id), &members);
    cell[TIMELINE_FIELD_alive] = 1;
    /* A deposed leader that still names itself is what a stale read needs, so it keeps its role. */
    const bool leads = id == leader_acting(c) || c->processes[id].named.id == id;
    cell[TIMELINE_FIELD_role] = !node_takes_commands(c->impl) && leads ? NODE_LEADER : v->role;
    cell[TIMELINE_FIELD_term] = (int64_t)v->term;
    if (wire_shows_roles(c)) read_sent_role(&c->processes[id].sent_role, cell);
    cell[TIMELINE_FIELD_vote] = v->vote;
    cell[TIMELINE_FIELD_commit] = (int64_t)v->commit;
    cell[TIMELINE_FIELD_last] = (int64_t)v->last;
    cell[TIMELINE_FIELD_last_term] = (int64_t)v->last_term;
    cell[TIMELINE_FIELD_snapshot] = (int64_t)v->snapshot.index;
    cell[TIMELINE_FIELD_applied] = (int64_t)c->processes[id].applied;
    cell[TIMELINE_FIELD_durable] = (int64_t)c->disk_driver->durable_last(c, id);
    cell[TIMELINE_FIELD_voters] = (int64_t)members.voters;
    cell[TIMELINE_FIELD_outgoing] = (int64_t)members.outgoing;
    cell[TIMELINE_FIELD_learners] = (int64_t)members.learners;
    cell[TIMELINE_FIELD_paused] = c->processes[id].resume_us > c->clock_us;
    cell[TIMELINE_FIELD_hung] = c->processes[id].hung_us > c->clock_us;
    cell[TIMELINE_FIELD_transfer] = v->transfer;
}

/* A node that is down is what its disk holds. */
static void read_down(const struct cluster *c, node_id id, int64_t cell[]) {
    const struct disk *d = &c->disks[id];
    bool has_entries = d->entry_count > 0;
    cell[TIMELINE_FIELD_alive] = cell[TIMELINE_FIELD_role] = cell[TIMELINE_FIELD_paused] = 0;
    cell[TIMELINE_FIELD_hung] = cell[TIMELINE_FIELD_transfer] = 0;
    cell[TIMELINE_FIELD_term] = (int64_t)d->term;
    cell[TIMELINE_FIELD_vote] = d->vote;
    cell[TIMELINE_FIELD_commit] = cell[TIMELINE_FIELD_snapshot] = (int64_t)d->snapshot.index;
    cell[TIMELINE_FIELD_applied] = (int64_t)d->snapshot.index;
    cell[TIMELINE_FIELD_last] = cell[TIMELINE_FIELD_durable] = (int64_t)disk_last(d);
    cell[TIMELINE_FIELD_last_term] =
        (int64_t)(has_entries ? d->entries[d->entry_count - 1].term : d->snapshot.term);
}

/* Notes the fields of the node that have changed. */
static void note_cell(struct timeline *t, node_id id, const int64_t now[]) {
    int64_t *known = t->cells[id];
    uint64_t changed = 0;
    for (unsigned i = 0; i < TIMELINE_FIELD_COUNT; i++)
        changed |= (uint64_t)(now[i] != known[i]) << i;
    if (changed == 0) return;
    CHANGE(t, cell_row, t->row_count);
    ADD(t, cell_node, id);
    ADD(t, cell_fields, changed);
    for (unsigned i = 0; i < TIMELINE_FIELD_COUNT; i++) {
        if (now[i] == known[i]) continue;
        int64_t step = (int64_t)((uint64_t)now[i] - (uint64_t)known[i]); /* Sets use all bits. */
        ADD(t, cell_values, (uint64_t)step << 1 ^ (uint64_t)(step >> 63));
        known[i] = now[i];
    }
}

static void note_progress(struct timeline *t, const struct cluster *c, node_id leader) {
    struct node_members members;
    const void *node = cluster_node(c, leader);
    c->impl->members(node, &members);
    FOR_EACH_NODE (peer, node_members_all(&members) & ~node_bit(leader)) {
        struct node_progress now = c->impl->progress(node, peer),
                             *known = &t->progress[leader][peer];
        if (now.match == known->match && now.next == known->next) continue;
        CHANGE(t, progress_row, t->row_count);
        ADD(t, progress_link, (unsigned)leader << 6 | peer);
        CHANGE(t, progress_match, now.match);
        CHANGE(t, progress_next, now.next);
        *known = now;
    }
}

/* ---- logs ---- */

static struct node_entry *known_entry(struct timeline *t, node_id id, uint64_t index) {
    return &t->logs[id][index % NODE_LOG_MAX];
}

static struct node_entry entry_at(const struct cluster *c, node_id id, uint64_t index) {
    const struct disk *d = &c->disks[id];
    if (c->processes[id].is_alive) return c->impl->entry(cluster_node(c, id), index);
    return d->entries[index - d->snapshot.index - 1];
}

/* The name that a scenario gave the command, once. */
static void note_name(struct timeline *t, uint64_t command) {
    const char *name =
        t->names.name_of == nullptr ? nullptr : t->names.name_of(t->names.context, command);
    if (name == nullptr) return;
    CHANGE(t, name_client, client_of(command));
    CHANGE(t, name_number, number_of(command));
    column_add_bytes(&t->columns, TIMELINE_name_text, name, strcspn(name, "\n"));
    column_add_bytes(&t->columns, TIMELINE_name_text, "\n", 1);
}

static void note_entry(struct timeline *t, const struct node_entry *e) {
    bool is_members = e->type == NODE_MEMBERS, is_command = !is_members && e->type != NODE_NOOP;
    ADD(t, entry_type, e->type);
    CHANGE(t, entry_term, e->term);
    if (is_members) {
        CHANGE(t, entry_a, e->members.voters);
        CHANGE(t, entry_b, e->members.outgoing);
    } else if (is_command) {
        CHANGE(t, entry_a, client_of(e->command));
        CHANGE(t, entry_b, number_of(e->command));
    }
}

/* The log of the node has other entries from `from` on, or ends before it. */
static void note_log(struct timeline *t, const struct cluster *c, node_id id, uint64_t from,
                     uint64_t last) {
    CHANGE(t, log_row, t->row_count);
    ADD(t, log_node, id);
    CHANGE(t, log_from, from);
    ADD(t, log_count, last + 1 - from);
    for (uint64_t i = from; i <= last; i++) {
        struct node_entry entry = entry_at(c, id, i);
        bool is_named = entry.type == NODE_COMMAND || entry.type == NODE_SESSION;
        if (is_named && t->cells[id][TIMELINE_FIELD_role] == NODE_LEADER)
            note_name(t, entry.command);
        note_entry(t, &entry);
        *known_entry(t, id, i) = entry;
    }
}

static bool is_same_entry(const struct node_entry *a, const struct node_entry *b) {
    if (a->term != b->term || a->type != b->type) return false;
    return a->type == NODE_MEMBERS ? a->members.voters == b->members.voters
                                   : a->command == b->command;
}

/* Finds the first entry that differs from the known log, which ended at `known_last`. */
static void compare_log(struct timeline *t, const struct cluster *c, node_id id, uint64_t base,
                        uint64_t known_base, uint64_t known_last) {
    uint64_t last = (uint64_t)t->cells[id][TIMELINE_FIELD_last], from = base + 1;
    if (base < known_base || base > known_last) known_last = 0;
    for (; from <= last && from <= known_last; from++) {
        struct node_entry entry = entry_at(c, id, from);
        if (!is_same_entry(&entry, known_entry(t, id, from))) break;
    }
    if (from <= last || last != known_last) note_log(t, c, id, from, last);
}

/* The effects say what a step does to the log. Whatever else happens is compared. */
static void note_node(struct timeline *t, const struct cluster *c, const struct performed *p,
                      node_id id) {
    int64_t now[TIMELINE_FIELD_COUNT];
    const int64_t *known = t->cells[id];
    uint64_t known_base = (uint64_t)known[TIMELINE_FIELD_snapshot];
    uint64_t known_last = (uint64_t)known[TIMELINE_FIELD_last];
    bool was_alive = known[TIMELINE_FIELD_alive] != 0, is_step = false, restores = false;
    memcpy(now, known, sizeof now);
    if (c->processes[id].is_alive) read_alive(c, id, now);
    else read_down(c, id, now);
    now[TIMELINE_FIELD_slow] = c->clocks[id].slowness;
    note_cell(t, id, now);
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->node != id) continue;
        is_step = is_step || f->type == FACT_STEP;
        restores = restores || f->type == FACT_RESTORE || f->type == FACT_START ||
                   f->type == FACT_CRASH || f->type == FACT_FILL || f->type == FACT_WIPE ||
                   f->type == FACT_CORRUPTION;
    }
    uint64_t base = (uint64_t)now[TIMELINE_FIELD_snapshot];
    if (restores || t->is_resuming || was_alive != (now[TIMELINE_FIELD_alive] != 0))
        compare_log(t, c, id, base, known_base, known_last);
    else if (is_step && c->effects.save_from != 0)
        note_log(t, c, id, c->effects.save_from, (uint64_t)now[TIMELINE_FIELD_last]);
    if (is_step && now[TIMELINE_FIELD_role] == NODE_LEADER && t->level >= LEVEL_REPLICATION)
        note_progress(t, c, id);
}

/* Where the log and the applied index say the same, a record would only make the page larger. */
static bool is_implied(struct timeline *t, const struct fact *apply) {
    if (t->checked_level < LEVEL_LOG || apply->u.applied.verdict != NODE_EXECUTED) return false;
    const struct node_entry *e = &apply->u.applied.entry;
    return e->type != NODE_COMMAND ||
           e->command == known_entry(t, apply->node, apply->u.applied.index)->command;
}

static void note_applies(struct timeline *t, const struct performed *p) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->type != FACT_APPLY || is_implied(t, f)) continue;
        const struct node_entry *e = &f->u.applied.entry;
        CHANGE(t, apply_row, t->row_count);
        ADD(t, apply_kind, (unsigned)f->node << 4 | (unsigned)e->type << 2 | f->u.applied.verdict);
        CHANGE(t, apply_index, f->u.applied.index);
        if (e->type != NODE_COMMAND && e->type != NODE_SESSION) continue;
        CHANGE(t, apply_client, client_of(e->command));
        CHANGE(t, apply_number, number_of(e->command));
        if (t->level < LEVEL_LOG) note_name(t, e->command); /* No log has named it. */
    }
}

/* Returns true if the step works on an earlier event. */
static bool note_trigger(struct timeline *t, const struct cluster *c, const struct performed *p) {
    uint64_t trigger = triggers_follow(&t->triggers, c, p);
    if (trigger != c->steps) ADD(t, trigger_distance, c->steps - trigger);
    return trigger != c->steps;
}

static void note_loads(struct timeline *t, const struct performed *p) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->type != FACT_START && f->type != FACT_RESTORE) continue;
        CHANGE(t, load_row, t->row_count);
        ADD(t, load_node, (unsigned)f->node << 1 | (f->type == FACT_RESTORE));
        ADD(t, load_index, f->type == FACT_RESTORE ? f->u.restore.snapshot.index : 0);
    }
}

static void note_printed(struct timeline *t, const struct performed *p) {
    char lines[PERFORMED_LOGS_MAX];
    struct text text = text_begin(lines, sizeof lines);
    performed_text_logs(p, &text);
    column_add_bytes(&t->columns, TIMELINE_printed_text, lines, strlen(lines));
    for (const char *at = lines; (at = strchr(at, '\n')) != nullptr; at++)
        CHANGE(t, printed_row, t->row_count);
}

static void note_cuts(struct timeline *t, const struct cluster *c) {
    for (node_id id = 1; id <= t->node_count; id++) {
        if (c->network.cut[id] == t->cuts[id]) continue;
        t->cuts[id] = c->network.cut[id];
        CHANGE(t, cut_row, t->row_count);
        ADD(t, cut_source, id);
        ADD(t, cut_targets, t->cuts[id]);
    }
}

/* ---- rows ---- */

static void note_words(struct timeline *t, const struct cluster *c, const struct report_event *e) {
    char action[ACTION_TEXT_MAX], effects[1024];
    struct text caused = text_begin(effects, sizeof effects);
    struct timeline_line *line = &t->lines[t->row_count % TIMELINE_LINES_MAX];
    struct text all = text_begin(line->text, sizeof line->text);
    /* A packet that meets a cut link as it leaves is reported with the action that sent it. */
    if (e->kind == REPORT_LOSE && e->slot == 0 && e->performed->action->type != ACTION_DROP) {
        snprintf(action, sizeof action, "lost n%u -> n%u", e->peer, e->node);
    } else {
        performed_text_alone(&t->names, c, e->performed->action, action, sizeof action);
        performed_text_caused(&t->names, c, e->performed, "", &caused);
    }
    TEXT(t, row_text, action);
    TEXT(t, row_caused, effects);
    line->step = e->step;
    line->time_us = e->time_us;
    text_add(&all, "%s%s%s", action, e->message != 0 ? " " : "", e->message != 0 ? e->words : "");
    if (caused.length > 0) text_add(&all, " => %s", effects);
}

static void note_row(struct timeline *t, const struct cluster *c, const struct report_event *e) {
    const struct action *a = e->performed->action;
    bool is_lost = e->kind == REPORT_LOSE;
    /* A crash within a step is reported before the step, which sends the packets. */
    bool is_before = a->type == ACTION_CRASH_BEFORE || e->performed->is_early;
    bool has_trigger = !is_before && !is_lost && note_trigger(t, c, e->performed);
    CHANGE(t, row_step, e->step);
    CHANGE(t, row_time, e->time_us);
    ADD(t, row_kind, (unsigned)a->type | (is_lost ? 64u : 0u) | (has_trigger ? 128u : 0u));
    ADD(t, row_nodes, e->node * (t->node_count + 1) + e->peer);
    if (e->message != 0) CHANGE(t, row_message, e->message);
    CHANGE(t, row_line, t->line_of == nullptr ? 0 : t->line_of(t->line_context));
    note_words(t, c, e);
    /* A loss without a slot is a part of the action before it, which may have sent more. */
    if (!(is_lost && e->slot == 0)) t->sender = t->row_count + is_before;
    if (a->type == ACTION_END_FAULTS) t->liveness_row = t->row_count + 1;
    for (node_id id = 1; id <= t->node_count && !is_before; id++) note_node(t, c, e->performed, id);
    if (!is_before && !is_lost) {
        note_applies(t, e->performed);
        note_loads(t, e->performed);
        note_printed(t, e->performed);
    }
    if (!is_before) note_cuts(t, c);
    if (!is_before) t->is_resuming = false;
    t->last_step = e->step;
    t->last_time_us = e->time_us;
    t->row_count++;
}

static void note_message(struct timeline *t, const struct report_event *e) {
    CHANGE(t, message_id, e->message);
    CHANGE(t, message_row, t->sender);
    ADD(t, message_held, e->held_steps);
    ADD(t, message_link, (unsigned)e->node << 7 | (unsigned)e->peer << 1 | e->is_copy);
    if (e->is_copy)
        CHANGE(t, message_original, e->original != 0 ? t->source.holders[e->original].message : 0);
    TEXT(t, message_text, e->words);
    t->message_count++;
}

/* The steps of the gap have no rows, but they may end packets that the rows before them have sent. */
static void note_omitted(struct timeline *t, const struct report_event *e) {
    const bool ends_all = e->kind == REPORT_ACTION && e->performed->action->type == ACTION_DROP_ALL;
    const bool ends_one = e->message != 0 && e->message <= t->message_count;
    t->is_resuming = true;
    if (!ends_all && !ends_one) return;
    ADD(t, omitted_message, e->message);
    ADD(t, omitted_end, e->step << 1 | (e->kind == REPORT_RECEIVE));
}

static void note_event(void *context, const struct cluster *c, const struct report_event *e) {
    struct timeline *t = context;
    t->node_count = cluster_count(c);
    t->level = cluster_reported_level(c);
    t->checked_level = c->level;
    t->has_roles = t->level >= LEVEL_ROLE || wire_shows_roles(c);
    t->is_store = !node_takes_commands(c->impl);
    t->index_origin = node_facts(c->impl)->index_origin;
    if (t->end_step != 0 && e->step > t->end_step) return;
    if (e->step >= t->gap_from && e->step <= t->gap_to && t->gap_to != 0) {
        note_omitted(t, e);
        return;
    }
    if (t->gap_row == 0 && t->gap_to != 0 && e->step > t->gap_to) {
        t->gap_row = t->row_count;
        memset(&t->triggers, 0, sizeof t->triggers); /* A node may have restarted unseen. */
    }
    if (e->kind == REPORT_SEND) note_message(t, e);
    else note_row(t, c, e);
}

void timeline_begin(struct timeline *t) {
    event_source_begin(&t->source, note_event, t);
    t->is_resuming = true;
}
