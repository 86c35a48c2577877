/* hosted.c - turns the recorded calls of a hosted node into packets, writes and facts.
 *
 * The node's view describes the end of its event, so it is shown only with the event's last calls,
 * and not at all if a crash comes first. Until then the view is behind, and others may already act on
 * what the node has sent. The checks allow for that: see `is_behind` and `unreported_commit`. */
#include "hosted.h"

#include <string.h>

#include "count.h"
#include "guarantee.h"
#include "hash.h"
#include "instance.h"
#include "machine.h"
#include "probe.h"
#include "replies.h"
#include "schedule.h"
#include "transport.h"
#include "writes.h"

/* ---- the calls of one step ---- */

/* A node that starts is not blocked, because its downtime already includes that. */
static bool has_slow_restore(const struct cluster *c, node_id id) {
    return c->config.install_us != 0 && c->processes[id].has_started;
}

/* Returns the end of the calls that one step carries out. Log lines do not count, because a traced
 * run must take the same steps. */
static uint32_t find_end(const struct instance *in, bool is_restore_slow) {
    enum { STEP_CALLS_MAX = NODE_LOG_MAX }; /* Their facts fit into a step record. */
    uint32_t end = in->next, calls = 0, packets = 0, replies = 0;
    while (end < in->calls.count) {
        const struct call *call = &in->calls.items[end];
        if (call->type != CALL_LOG && ++calls > STEP_CALLS_MAX) break;
        if (call->type == CALL_SEND && ++packets > NODE_PACKETS_MAX) break;
        if (call->type == CALL_REPLY && request_type(call->u.reply.request) == REQUEST_READ &&
            ++replies > NODE_READS_MAX)
            break;
        end++;
        if (call->type == CALL_SYNC && call->u.sync.is_blocking) break;
        if (call->type == CALL_RESTORE && is_restore_slow) break;
    }
    return end;
}

static bool ends_event(const struct instance *in, uint32_t end) {
    const struct call *last = end > in->next ? &in->calls.items[end - 1] : NULL;
    bool blocks = last != NULL && last->type == CALL_SYNC && last->u.sync.is_blocking;
    return end == in->calls.count && !blocks;
}

static enum crash_point point_of(const struct call *call) {
    switch (call->type) {
    case CALL_FILE:
    case CALL_SYNC: return CRASH_SAVE;
    case CALL_SEND: return CRASH_SEND;
    case CALL_APPLY:
    case CALL_RESTORE: return CRASH_APPLY;
    case CALL_REPLY: return CRASH_ANSWER;
    default: return CRASH_NONE;
    }
}

/* Returns the call before which the node crashes, or `end`. A crash that was planned by its number
 * gets the name under which a scenario repeats it. */
static uint32_t find_crash(struct process *p, const struct instance *in, uint32_t end) {
    struct action *plan = &p->crash_plan;
    uint32_t counts[CRASH_END] = {0}, total = 0;
    if (p->crash_before == 0 && plan->u.crash.point == CRASH_NONE && p->recovery_calls == 0)
        return end;
    for (uint32_t i = in->next; i < end; i++) {
        enum crash_point point = point_of(&in->calls.items[i]);
        if (point == CRASH_NONE) continue;
        counts[point]++;
        total++;
        if (point == CRASH_SAVE && p->recovery_calls > 0 && --p->recovery_calls == 0)
            p->crash_before = total;
        bool is_named = point == plan->u.crash.point && counts[point] == plan->nth;
        if (p->crash_before > 0 ? total != p->crash_before : !is_named) continue;
        plan->u.crash.point = point;
        plan->nth = counts[point];
        return i;
    }
    if (p->crash_before > 0) *plan = (struct action){.nth = 1, .u.crash.point = CRASH_END};
    return end;
}

/* ---- the view ---- */

/* Keeps c->committed_members, which a hosted node does not report once its log has a later one. */
static void note_commit(struct cluster *c, const struct status *r) {
    const struct node_view *v = &r->view;
    if (v->commit <= c->commit_max) return;
    bool has_later = false;
    uint64_t base = v->snapshot.index;
    for (uint64_t i = (c->commit_max > base ? c->commit_max : base) + 1; i <= v->last; i++) {
        const struct node_entry *e = status_entry(r, i);
        if (e->type == NODE_MEMBERS && i <= v->commit) c->committed_members = e->members;
        has_later = has_later || (e->type == NODE_MEMBERS && i > v->commit);
    }
    if (!has_later && r->members.voters != 0) c->committed_members = r->members;
    c->commit_max = v->commit;
}

/* Keeps c->command_index. `from` is the node's commit index before its event. */
static void note_commands(struct cluster *c, const struct status *r, uint64_t from) {
    if (from < r->view.snapshot.index) from = r->view.snapshot.index;
    if (from < c->command_index) from = c->command_index;
    for (uint64_t i = from + 1; i <= r->view.commit && i <= r->view.last; i++) {
        const struct node_entry *e = status_entry(r, i);
        if (e->type == NODE_COMMAND && !cluster_may_drop_command(c, e->command))
            c->command_index = i;
    }
}

static void show_view(struct cluster *c, node_id id, struct instance *in) {
    struct process *p = &c->processes[id];
    const struct status *r = &in->status;
    if (!instance_report(in)) return;
    c->effects.save_from = r->changed_from;
    c->effects.save_snapshot = r->view.snapshot.index != p->view.snapshot.index;
    if (c->level >= LEVEL_LOG) note_commands(c, r, p->view.commit);
    p->view = r->view;
    probe_follow_recovery(c, id);
    p->is_behind = false;
    p->unreported_successors = 0;
    if (r->view.term > c->term_max) c->term_max = r->view.term;
    c->disks[id].term = r->view.term; /* The operator asks whether a node has taken part. */
    if (r->changed_from != 0) writes_note_members(c, id, r->changed_from);
    /* A single voter may append a configuration and compact it within one event. */
    if (r->view.role == NODE_LEADER) guarantee_note_members(c, &r->members);
    if (c->has_changed) note_commit(c, r);
}

/* A node that has halted reports no status, so its calls must bound what it may have committed: a
 * leader has announced at most its last entry, and has committed what it applies. Only a sole voter
 * can win an election and commit in one event. */
static uint64_t commit_before_halt(const struct process *p, const struct instance *in) {
    bool is_leader = p->view.role == NODE_LEADER;
    if (!is_leader && in->status.members.voters != node_bit((node_id)in->config.id)) return 0;
    uint64_t commit = 0;
    for (const struct call *call = in->calls.items; call < in->calls.items + in->calls.count;
         call++) {
        if (call->type == CALL_SEND && is_leader && commit < p->view.last) commit = p->view.last;
        if (call->type == CALL_APPLY && commit < call->u.apply.index) commit = call->u.apply.index;
    }
    return commit;
}

/* The packets of a leader may announce a commit or a leadership transfer before its view does. */
static void hold_view(struct cluster *c, node_id id, struct instance *in) {
    struct process *p = &c->processes[id];
    const struct host_status *s = &in->status.given;
    p->is_behind = true;
    if (c->level < LEVEL_LOG) return;
    if (in->calls.has_halted && commit_before_halt(p, in) > c->unreported_commit) {
        c->unreported_commit = commit_before_halt(p, in);
        c->unreported_term = p->view.term + (p->view.role != NODE_LEADER);
    }
    if (!instance_read_status(in)) return;
    if (p->view.role == NODE_LEADER && s->term == p->view.term)
        p->unreported_successors =
            s->role == HOST_LEADER ? node_bit((node_id)s->transfer) : cluster_ids(c);
    uint64_t commit = s->commit > s->base ? s->commit : s->base;
    if (commit <= c->unreported_commit || (s->role != HOST_LEADER && p->view.role != NODE_LEADER))
        return;
    c->unreported_commit = commit;
    c->unreported_term = s->role == HOST_LEADER ? s->term : p->view.term;
}

/* ---- single calls ---- */

/* The content of packets is left out, because C structs have undefined padding. */
static void digest_call(struct cluster *c, uint64_t word) {
    c->digest = (c->digest ^ word) * 0x9e3779b97f4a7c15u + 1;
}

static void send_packet(struct cluster *c, node_id id, const struct instance *in,
                        const struct call *call) {
    const void *bytes = in->calls.data.bytes + call->u.send.at;
    uint32_t size = call->u.send.size;
    struct node_packet *packet = &c->effects.packets[c->effects.packet_count++];
    *packet =
        (struct node_packet){.bytes = bytes,
                             .size = size < NODE_PACKET_MAX ? (uint16_t)size : NODE_PACKET_MAX,
                             .target = call->u.send.target};
    digest_call(c, (uint64_t)((const struct envelope *)bytes)->size << 8 | packet->target);
    transport_send(c, id, packet, size);
}

static void apply_command(struct cluster *c, node_id id, const struct call *call) {
    struct process *p = &c->processes[id];
    struct fact *fact = record_add(c, FACT_APPLY, id);
    fact->u.applied.index = p->applied = call->u.apply.index;
    fact->u.applied.verdict = call->u.apply.verdict;
    fact->u.applied.entry = call->u.apply.entry;
    if (c->effects.apply_to == 0) c->effects.apply_from = p->applied;
    c->effects.apply_to = p->applied;
    switch (call->u.apply.verdict) {
    case NODE_EXECUTED: p->state = hash_apply(p->state, 0, call->u.apply.entry.command); break;
    case NODE_DUPLICATE: cluster_cover(c, COVERAGE_DUPLICATE_COMMAND); break;
    case NODE_EXPIRED: cluster_cover(c, COVERAGE_SESSION_EXPIRED); break;
    }
}

/* If each restore outlasts an election timeout or the leader's next compaction, a correct follower may
 * always need another snapshot. In the liveness phase, only its first few different snapshots are
 * therefore slow, however often it restores them. The stages after convergence have no time for any. */
static bool may_block(struct cluster *c, struct process *p) {
    enum { SNAPSHOTS_MAX = 4 };
    if (c->is_liveness_phase && p->applied != p->install_index) p->install_count++;
    p->install_index = p->applied;
    return !c->is_manual && !c->goal.has_settled && p->install_count <= SNAPSHOTS_MAX;
}

/* A leader may send a snapshot with each heartbeat or command until one is acknowledged. If each took
 * the full time, a correct follower could need longer for that backlog than any limit of the liveness
 * phase. A packet that has waited through a whole restore is late enough, and costs no more time. */
static void block_for_restore(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    if (c->disks[id].instance->handled_order < p->install_order) return;
    p->install_order = network_newest(&c->network);
    if (may_block(c, p)) p->resume_us = c->clock_us + c->config.install_us;
}

static void restore_snapshot(struct cluster *c, node_id id, const struct call *call) {
    struct process *p = &c->processes[id];
    struct fact *fact = record_add(c, FACT_RESTORE, id);
    p->applied = p->compacted = call->u.restore.index;
    p->state = call->u.restore.state;
    fact->u.restore.snapshot = (struct node_snapshot){.index = p->applied, .state = p->state};
    fact->u.restore.is_whole = call->u.restore.is_whole;
    c->effects.apply_snapshot = true;
    if (p->has_started) cluster_cover(c, COVERAGE_SNAPSHOT_INSTALLED);
    if (has_slow_restore(c, id)) block_for_restore(c, id);
}

static void end_read(struct cluster *c, node_id id, uint64_t handle, enum host_outcome outcome) {
    struct node_read read = {.handle = handle,
                             .is_served = outcome == HOST_OK || outcome == HOST_BY_LEASE,
                             .is_lease = outcome == HOST_BY_LEASE};
    if (replies_reach_client(c, id, handle)) c->effects.reads[c->effects.read_count++] = read;
    machine_end_read(c, id, &read);
}

/* `asked` is the request that the node has got in this very step, or NULL. */
static void reply(struct cluster *c, node_id id, const struct call *call,
                  const struct node_event *asked) {
    enum request_type type = request_type(call->u.reply.request);
    enum host_outcome outcome = call->u.reply.outcome;
    uint64_t operation = request_operation(call->u.reply.request);
    c->record.has_answers = true;
    if (type == REQUEST_READ) {
        end_read(c, id, operation, outcome);
        return;
    }
    bool is_asked = asked != NULL &&
                    (type == REQUEST_OPERATOR
                         ? asked->type == NODE_CHANGE || asked->type == NODE_TRANSFER
                         : asked->type == NODE_PROPOSE && asked->u.propose.command == operation);
    node_id leader = outcome == HOST_REFUSED ? (node_id)call->u.reply.value : 0;
    bool is_refused_at_once = is_asked && outcome == HOST_REFUSED;
    if (is_refused_at_once) {
        c->effects.refused = true;
        c->effects.leader = leader;
    }
    if (type == REQUEST_OPERATOR) return;
    if (outcome == HOST_REFUSED || outcome == HOST_UNKNOWN) {
        record_add(c, FACT_REFUSE, id)->u.refusal =
            (struct refusal){operation, leader, outcome == HOST_REFUSED, !is_refused_at_once};
        return;
    }
    struct fact *fact = record_add(c, FACT_ANSWER, id);
    fact->u.applied.index = type == REQUEST_SESSION ? call->u.reply.value : 0;
    fact->u.applied.verdict = outcome == HOST_NO_SESSION ? NODE_EXPIRED : NODE_EXECUTED;
    fact->u.applied.entry =
        (struct node_entry){.type = type == REQUEST_SESSION ? NODE_SESSION : NODE_COMMAND};
    fact->u.applied.entry.command = operation;
    fact->u.applied.is_misdirected = !replies_reach_client(c, id, operation);
    c->effects.answer_from = c->effects.apply_from;
}

/* Only observers get log lines, and only as many as leave room for the facts that matter. */
static void note_text(struct cluster *c, node_id id, const char *text) {
    if (c->observer == NULL || c->record.fact_count >= NODE_LOG_MAX) return;
    record_add(c, FACT_LOG, id)->u.text = text;
    c->record.unhashed_count++;
}

static void fail(struct cluster *c, node_id id, const struct instance *in,
                 const struct call *call) {
    if (call->type == CALL_PANIC) {
        struct fact *fact = record_add(c, FACT_PANIC, id);
        fact->u.panic.kind = calls_text(&in->calls, call->u.text.kind_at);
        fact->u.panic.text = calls_text(&in->calls, call->u.text.at);
        return;
    }
    record_add(c, FACT_CONTRACT, id)->u.breach =
        (struct contract_breach){.field = call->u.breach.field,
                                 .rule = call->u.breach.rule,
                                 .value = call->u.breach.value,
                                 .is_full = call->u.breach.rule == MESSAGE_LOG_TOO_LONG};
}

static void carry_out(struct cluster *c, node_id id, struct instance *in,
                      const struct node_event *asked) {
    const struct call *call = &in->calls.items[in->next++];
    switch (call->type) {
    case CALL_SEND: send_packet(c, id, in, call); return;
    case CALL_FILE:
        in->issued = call->u.file;
        digest_call(c, in->issued);
        return;
    case CALL_SYNC:
        writes_make_room(c, id);
        c->effects.write = instance_begin_sync(in, &call->u.sync);
        writes_issue_sync(c, id, c->effects.write);
        return;
    case CALL_APPLY: apply_command(c, id, call); return;
    case CALL_SNAPSHOT:
        c->processes[id].compacted = c->processes[id].applied;
        cluster_cover(c, COVERAGE_SNAPSHOT_TAKEN);
        return;
    case CALL_RESTORE: restore_snapshot(c, id, call); return;
    case CALL_REPLY: reply(c, id, call, asked); return;
    case CALL_LOG: note_text(c, id, calls_text(&in->calls, call->u.text.at)); return;
    case CALL_EXIT: c->processes[id].wants_exit = true; return;
    case CALL_PANIC:
    case CALL_BREACH: fail(c, id, in, call); return;
    }
    assert(false);
}

/* ---- the end of a step ---- */

/* The queue holds one timer of each node, the earliest. `has_fired`: it may have left the queue. */
static void schedule_next_timer(struct cluster *c, node_id id, const struct instance *in,
                                bool has_fired) {
    struct process *p = &c->processes[id];
    uint64_t due_us = instance_timer_us(in);
    if (due_us == p->timer_due_us && !has_fired) return;
    p->timer_due_us = due_us;
    digest_call(c, due_us);
    if (due_us != UINT64_MAX) {
        schedule_timer(c, id, NODE_TIMER_ELECTION,
                       due_us > in->clock_us ? due_us - in->clock_us : 1);
        return;
    }
    p->timer = NODE_TIMER_KEEP;
    queue_remove(&c->queue, event_key(EVENT_TIMER, id));
}

static void end_step(struct cluster *c, node_id id, struct instance *in, bool has_fired) {
    struct process *p = &c->processes[id];
    if (in->config.impl->requirements & HOST_NO_POWER_LOSS)
        files_write_back(in->calls.files, in->issued);
    else files_limit(in->calls.files, in->issued);
    schedule_next_timer(c, id, in, has_fired);
    p->has_started = p->has_started || !in->is_in_event;
    c->effects.has_more = in->awaited == 0 && instance_is_busy(in);
    c->effects.shut_down = p->wants_exit && !in->is_in_event;
}

/* ---- starts and steps ---- */

/* A cluster begins with its files in place, as one of node.h begins with its disks. */
static void create_files(struct cluster *c, node_id id, struct instance *in) {
    while (in->next < in->calls.count) {
        const struct call *call = &in->calls.items[in->next];
        if (call->type == CALL_SYNC && call->u.sync.is_blocking) {
            files_complete(in->calls.files, &call->u.sync.what);
            in->next++;
        } else if (call->type == CALL_FILE || call->type == CALL_LOG) {
            carry_out(c, id, in, NULL);
        } else {
            return;
        }
    }
}

void hosted_start(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    struct instance *in = c->disks[id].instance;
    node_effects_begin(&c->effects);
    p->is_behind = true;
    p->timer_due_us = UINT64_MAX;
    record_add(c, FACT_START, id);
    if (p->start_count == 1) create_files(c, id, in);
    while (in->next < in->calls.count && in->calls.items[in->next].type == CALL_LOG)
        carry_out(c, id, in, NULL);
    if (in->next == in->calls.count) show_view(c, id, in);
    if (!in->is_in_event && in->next < in->calls.count) carry_out(c, id, in, NULL); /* A failure. */
    end_step(c, id, in, false);
}

/* A timer that does nothing, and an event that only enters the inbox, are not progress of a run. */
static bool is_idle(const struct cluster *c, node_id id, const struct instance *in, uint32_t first,
                    const struct node_event *event) {
    const struct node_view *before = &c->before, *after = cluster_view(c, id);
    for (uint32_t i = first; i < in->next; i++)
        if (in->calls.items[i].type != CALL_LOG) return false;
    if (event->type != NODE_TIMEOUT && in->awaited == 0) return false;
    return before->role == after->role && before->term == after->term;
}

/* The node may have appended the configuration long before its view shows it. */
static void note_change(struct cluster *c, const struct instance *in,
                        const struct node_event *event) {
    if (event->type != NODE_CHANGE || c->effects.refused) return;
    c->has_changed = true;
    c->requested_members = (struct node_members){.voters = event->u.change.voters,
                                                 .outgoing = in->status.members.voters,
                                                 .learners = event->u.change.learners};
}

/* A node that cannot read or sync its files may exit before it has any state to report. */
static bool abandons_start(const struct process *p, const struct instance *in) {
    for (uint32_t i = 0; !p->has_started && i < in->calls.count; i++)
        if (in->calls.items[i].type == CALL_EXIT) return true;
    return false;
}

bool hosted_step(struct cluster *c, node_id id, const struct node_event *event, bool was_busy) {
    struct instance *in = c->disks[id].instance;
    bool may_run = in->is_in_event && in->awaited == 0;
    uint32_t first = in->next, end = may_run ? find_end(in, has_slow_restore(c, id)) : first;
    uint32_t stop = find_crash(&c->processes[id], in, end);
    bool is_whole = stop == end;
    node_effects_begin(&c->effects);
    c->record.cause = may_run ? in->handled : (struct cause){.event = NODE_CONTINUE};
    bool is_last = may_run && is_whole && ends_event(in, end);
    if (is_last && abandons_start(&c->processes[id], in)) {
        in->is_in_event = false;
    } else if (is_last && in->calls.has_halted) {
        hold_view(c, id, in);
        in->is_in_event = false;
    } else if (is_last) {
        show_view(c, id, in);
        stop = in->calls.count; /* Reading the status may have failed. */
    } else if (may_run) {
        hold_view(c, id, in);
    }
    record_add(c, FACT_STEP, id);
    while (in->next < stop) carry_out(c, id, in, was_busy ? NULL : event);
    note_change(c, in, event);
    end_step(c, id, in, event->type == NODE_TIMEOUT);
    if (is_idle(c, id, in, first, event)) c->idle_steps++;
    count_step(c, id, &c->before);
    if (!was_busy) count_attempt(c, id, &c->before, event);
    return is_whole;
}
