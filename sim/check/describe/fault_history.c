/* fault_history.c - puts each fault into words as it happens. */
#include "fault_history.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/world/presumed_leader.h"
#include "key_value/requests/kv_state.h"
#include "node/files/lost_files.h"
#include "node_text.h"
#include "performed_text.h"

static struct past_fault *newest(struct fault_history *h, enum past_kind kind) {
    struct past_faults *list = &h->kinds[kind];
    return &list->ring[(list->count - 1) % PAST_FAULTS_MAX];
}

static struct past_fault *append(struct fault_history *h, const struct cluster *c,
                                 enum past_kind kind, node_id id, const char *text) {
    struct past_fault *fault = newest(h, kind);
    if (kind == PAST_CALL && fault->number == h->count && strcmp(fault->text, text) == 0) {
        fault->repeats++;
        return fault;
    }
    h->kinds[kind].count++;
    fault = newest(h, kind);
    *fault = (struct past_fault){
        .number = ++h->count, .step = c->steps, .at_us = c->clock_us, .node = id};
    struct text t = text_begin(fault->text, sizeof fault->text);
    text_add_printable(&t, text);
    return fault;
}

/* ---- faults that are actions ---- */

static void add_duration(struct text *t, const struct action *a) {
    if (a->u.until_us != UINT64_MAX && a->u.until_us > a->at_us)
        text_add(t, " for up to %s", seconds_text(a->u.until_us - a->at_us).text);
}

static void add_clock_fault(struct text *t, const struct action *a) {
    if (a->type == ACTION_WALL)
        text_add(t, "the wall clock of n%u jumped %s by %s", a->node,
                 a->u.wall_us < 0 ? "back" : "forward",
                 seconds_text((uint64_t)llabs(a->u.wall_us)).text);
    else if (a->type == ACTION_JUMP)
        text_add(t, "the clock of n%u jumped forward by %s", a->node,
                 seconds_text(a->u.jump_us).text);
    else if (a->u.slow != 0)
        text_add(t, "the clock of n%u began to run %s", a->node, a->u.slow < 0 ? "fast" : "slow");
}

/* The liveness phase stops the nodes that it has removed, which a reader must not take for a crash. */
static bool is_retirement(const struct cluster *c, const struct action *a) {
    return a->type == ACTION_STOP && c->is_liveness_phase;
}

static void add_node_fault(struct text *t, const struct cluster *c, const struct performed *p) {
    const struct action *a = p->action;
    switch (a->type) {
    case ACTION_PAUSE:
    case ACTION_HANG:
        text_add(t, a->type == ACTION_HANG ? "the disk of n%u hung" : "n%u was paused", a->node);
        add_duration(t, a);
        return;
    case ACTION_CORRUPT:
        text_add(t, "the disk of n%u was corrupted", a->node);
        performed_text_caused(&(struct operation_names){0}, c, p, ": ", t);
        return;
    case ACTION_INTERRUPT:
        if (!c->processes[a->node].is_alive) text_add(t, "a start of n%u was interrupted", a->node);
        return;
    case ACTION_STOP:
        if (is_retirement(c, a)) text_add(t, "n%u was shut down for good", a->node);
        return;
    case ACTION_WIPE: text_add(t, "n%u lost its whole disk", a->node); return;
    case ACTION_FAIL: text_add(t, "a write of n%u failed", a->node); return;
    case ACTION_UPGRADE: text_add(t, "n%u changed to its other build", a->node); return;
    case ACTION_SHUTDOWN: text_add(t, "n%u was asked to shut down", a->node); return;
    default: return;
    }
}

/* A shrunk scenario counts these requests among its faults. */
static void add_requested_fault(struct text *t, const struct cluster *c, const struct action *a) {
    if (a->type == ACTION_SNAPSHOT) text_add(t, "n%u was asked to take a snapshot", a->node);
    if (a->type == ACTION_TRANSFER)
        text_add(t, "n%u was asked to transfer its leadership to n%u", a->source, a->node);
    if (a->type != ACTION_RECONFIGURE) return;
    const struct node_members wanted = {.voters = a->u.wanted.voters,
                                        .learners = a->u.wanted.learners};
    text_add(t, "n%u %s the configuration %s", a->node,
             c->effects.refused ? "refused" : "was asked for", members_text(&wanted).text);
}

static void add_packet_fault(struct text *t, const struct cluster *c, const struct performed *p) {
    char label[EVIDENCE_LABEL_SIZE];
    performed_text_packet(c, p->packet, label, sizeof label);
    text_add(t, "a packet from n%u to n%u was %s: %s", p->packet->source, p->packet->target,
             p->action->type == ACTION_DROP ? "lost" : "duplicated", label);
}

static void add_network_fault(struct text *t, const struct fault_history *h,
                              const struct cluster *c, const struct performed *p) {
    const struct action *a = p->action;
    switch (a->type) {
    case ACTION_DROP:
    case ACTION_DUPLICATE: add_packet_fault(t, c, p); return;
    case ACTION_DROP_ALL:
        if (h->has_packets) text_add(t, "all packets in flight were lost");
        return;
    case ACTION_PARTITION:
    case ACTION_CUT:
        if (a->u.links.side == 0 || a->u.links.other == 0) return;
        text_add(t,
                 a->type == ACTION_CUT ? "the links from %s to %s were cut"
                                       : "a partition separated %s from %s",
                 nodes_text(a->u.links.side).text, nodes_text(a->u.links.other).text);
        return;
    case ACTION_HEAL:
    case ACTION_END_FAULTS:
        if (h->has_cut) text_add(t, "all links were healed");
        return;
    case ACTION_JOIN:
        if (h->has_cut) text_add(t, "the link between n%u and n%u was healed", a->source, a->node);
        return;
    case ACTION_SILENCE:
        text_add(t, "a connection of n%u to n%u was silenced", a->node, a->source);
        if (a->u.silence_us != 0) text_add(t, " for %s", seconds_text(a->u.silence_us).text);
        return;
    case ACTION_SUSPEND:
        text_add(t, "all machines were suspended for %s", seconds_text(a->u.jump_us).text);
        return;
    case ACTION_DISCONNECT: /* Outside mode manual, each crash and start of the peer causes one. */
        if (p->fact_count > 0 && (c->is_manual || h->crashes[a->source].number == 0))
            text_add(t, "the connection of n%u to n%u was reset", a->node, a->source);
        return;
    default: return;
    }
}

/* Packets that are lost together share a line. Returns false if this loss is the first. */
static bool extend_loss(struct fault_history *h, const struct cluster *c, const struct action *a) {
    struct past_fault *last = newest(h, PAST_NETWORK);
    if (a->type != ACTION_DROP || last->action != ACTION_DROP || last->step != c->steps)
        return false;
    struct text t = text_begin(last->text, sizeof last->text);
    text_add(&t, "%llu packets were lost", (unsigned long long)++last->lost_count + 1);
    return true;
}

static void note_action(struct fault_history *h, const struct cluster *c,
                        const struct performed *p) {
    const struct action *a = p->action;
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    const bool is_clock = action_table[a->type].fault == FAULT_CLOCK;
    if (is_clock) add_clock_fault(&t, a);
    else add_node_fault(&t, c, p);
    if (!c->is_liveness_phase) add_requested_fault(&t, c, a);
    const enum past_kind kind = is_clock ? PAST_CLOCK : t.length > 0 ? PAST_NODE : PAST_NETWORK;
    if (kind == PAST_NETWORK) add_network_fault(&t, h, c, p);
    if (t.length == 0) return;
    struct past_fault *fault = append(h, c, kind, kind == PAST_NETWORK ? 0 : a->node, line);
    fault->action = a->type;
    fault->is_brief = (a->type == ACTION_HANG || a->type == ACTION_PAUSE) &&
                      a->u.until_us - a->at_us < c->config.heartbeat_us;
}

/* The random latencies of the liveness phase, and those of a scenario in mode timed, are no faults. */
static void note_late_packet(struct fault_history *h, const struct cluster *c,
                             const struct performed *p) {
    if (p->action->type != ACTION_DELIVER || p->fact_count == 0 || c->is_liveness_phase) return;
    const struct packet *packet = p->packet;
    const bool is_overtaken =
        (c->is_manual || !c->is_scripted) &&
        packet->sent_step < c->stamps.newest_step[packet->target][packet->source];
    const bool is_old_reply = packet->answered_term != 0 &&
                              packet->answered_term < c->record.before->term &&
                              c->record.before->role == NODE_LEADER;
    if (!is_overtaken && !is_old_reply) return;
    char label[EVIDENCE_LABEL_SIZE], line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    performed_text_packet(c, packet, label, sizeof label);
    text_add(&t, "n%u received a late packet, which n%u had sent in step %llu: %s", packet->target,
             packet->source, (unsigned long long)packet->sent_step, label);
    append(h, c, PAST_LATE_PACKET, packet->target, line);
}

/* ---- faults that show in facts ---- */

static void note_log_line(struct fault_history *h, const struct cluster *c, const struct fact *f) {
    const char *remark = performed_text_remark(f->u.text);
    const char *place = h->delays[f->node].count > 0 ? performed_text_delay(f->u.text) : nullptr;
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    if (remark != nullptr) {
        text_add(&t, "on n%u, %s", f->node, remark);
        append(h, c, PAST_CALL, f->node, line);
    } else if (place != nullptr) {
        text_add(&t, "a task of n%u was delayed%s%s", f->node, place == f->u.text ? ": " : "",
                 place);
        h->delays[f->node].fault = append(h, c, PAST_DELAYED_TASK, f->node, line)->number;
    }
}

/* With several stalls, it is unknown which of them still lasts. */
static void note_interrupted_task(struct fault_history *h, const struct cluster *c, node_id id) {
    struct past_fault *ring = h->kinds[PAST_DELAYED_TASK].ring;
    if (h->delays[id].fault == 0 || !cluster_may_have_delayed_task(c, id)) return;
    for (struct past_fault *delay = ring; delay < ring + PAST_FAULTS_MAX; delay++) {
        if (delay->number != h->delays[id].fault) continue;
        const size_t length = strlen(delay->text);
        struct text t = text_begin(delay->text + length, sizeof delay->text - length);
        const uint64_t placed_us = h->delays[id].placed_us;
        const bool is_over = placed_us != 0 && c->clock_us >= delay->at_us + placed_us;
        if (h->delays[id].count == 1 && !is_over) text_add(&t, ", until its process ended");
        h->kinds[PAST_INTERRUPTED_TASK].count++;
        *newest(h, PAST_INTERRUPTED_TASK) = *delay;
        delay->number = 0;
    }
}

static void note_crash(struct fault_history *h, const struct cluster *c, const struct fact *f) {
    const struct files *files = c->disk_driver->files(c, f->node);
    note_interrupted_task(h, c, f->node);
    struct past_fault *fault =
        append(h, c, PAST_CRASH, f->node, files != nullptr ? files_lost(files) : "");
    fault->is_exit = record_is_exit(&c->record, f->node);
    fault->crash = files != nullptr ? lost_files_last_crash(files) : 0;
    fault->lost_count = f->u.write;
    struct past_faults *copies = node_set_has(h->tearing, f->node) ? &h->tears : &h->losses;
    if (fault->lost_count > 0) copies->ring[copies->count++ % PAST_FAULTS_MAX] = *fault;
    h->tearing &= ~node_bit(f->node);
    h->crashes[f->node] = (struct last_crash){c->steps, fault->number};
    h->delays[f->node] = (struct delays){0};
    if (h->leader == f->node) h->leader = 0;
}

/* A guess from the traffic counts only at a write that succeeds. */
static void note_leader(struct fault_history *h, const struct cluster *c) {
    const node_id id = leader_acting(c);
    const bool is_sure = id == leader_reported(c, cluster_ids(c));
    const bool has_written =
        c->kv->last_write != 0 && kv_at(&c->kv_history, c->kv->last_write)->ended.step == c->steps;
    if (id == 0 || id == h->leader || cluster_count(c) == 1) return;
    if (!has_written && !(is_sure && leader_named_by(c, id).step == c->record.number)) return;
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    text_add(&t, "by now, n%u %s the leader", id, is_sure ? "was" : "seemed to be");
    if (h->leader != 0) text_add(&t, " instead of n%u", h->leader);
    append(h, c, PAST_LEADER, h->leader = id, line);
}

static void follow_state(struct fault_history *h, const struct cluster *c,
                         const struct performed *p) {
    const node_id id = p->fact_count > 0 && c->record.effects != nullptr ? c->record.node : 0;
    if (id != 0 && !cluster_may_have_delayed_task(c, id) && cluster_backlog(c, id) == 0 &&
        c->record.event != NODE_SAVED && c->record.event != NODE_CONTINUE)
        h->delays[id] = (struct delays){0};
    h->has_packets = network_after(&c->network, 0) != 0;
    h->has_cut = false;
    FOR_EACH_NODE (node, cluster_ids(c)) h->has_cut |= c->network.cut[node] != 0;
}

void fault_history_add(struct fault_history *h, const struct cluster *c,
                       const struct performed *p) {
    const struct action *a = p->action;
    if (a->type == ACTION_STALL) {
        h->delays[a->node].count++;
        h->delays[a->node].placed_us = a->u.place != nullptr ? a->u.stall_us : 0;
    }
    if (a->type == ACTION_TEAR_FILE) h->tearing |= node_bit(a->node);
    const bool is_store = !node_takes_commands(c->impl);
    /* In a random run, these would push a store's partitions out of the history. */
    const bool is_minor =
        is_store && !c->is_scripted && (p->packet != nullptr || a->type == ACTION_DISCONNECT);
    if (!is_minor && !extend_loss(h, c, p->action)) note_action(h, c, p);
    if (is_store) note_leader(h, c);
    note_late_packet(h, c, p);
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->type == FACT_LOG) note_log_line(h, c, f);
        if (f->type == FACT_CRASH && !is_retirement(c, a)) note_crash(h, c, f);
    }
    follow_state(h, c, p);
}
