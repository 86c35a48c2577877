/* contract.c - the rules of node.h, one line each: the field, its value, and the message that
 * states the rule (properties.def).
 *
 * The rules are checked at every step, and so they are cheap: comparisons that nearly always hold,
 * and loops only over the entries and packets of the effects. */
#include "contract.h"

static bool __attribute__((cold)) breaks(struct contract_breach *out, const char *field,
                                         uint64_t value, enum message_id rule) {
    *out = (struct contract_breach){.field = field, .rule = rule, .value = value};
    return false;
}

/* A log may be too long only by a limit of the simulator. */
static bool __attribute__((cold)) exceeds(struct contract_breach *out, const char *field,
                                          uint64_t value, enum message_id rule) {
    breaks(out, field, value, rule);
    out->is_full = true;
    return false;
}

/* ---- the view ---- */

/* Finds the rule that is broken. */
static bool __attribute__((cold)) view_breaks(const struct cluster *c, const struct node_view *v,
                                              struct contract_breach *out) {
    uint32_t count = cluster_count(c);
    if (v->role > NODE_LEADER) return breaks(out, "view.role", v->role, MESSAGE_INVALID_ROLE);
    if (v->vote > count) return breaks(out, "view.vote", v->vote, MESSAGE_INVALID_VOTE);
    if (v->leader > count) return breaks(out, "view.leader", v->leader, MESSAGE_INVALID_LEADER);
    if (v->transfer > count)
        return breaks(out, "view.transfer", v->transfer, MESSAGE_INVALID_TRANSFER_TARGET);
    if (v->term > c->term_max + 1) return breaks(out, "view.term", v->term, MESSAGE_TERM_JUMP);
    if (v->last < v->snapshot.index)
        return breaks(out, "view.last", v->last, MESSAGE_LOG_ENDS_BEFORE_SNAPSHOT);
    return exceeds(out, "view.last", v->last, MESSAGE_LOG_TOO_LONG);
}

/* All rules share one branch. If `last` is below the snapshot, the difference wraps around and
 * exceeds log_max. */
static inline bool check_view(const struct cluster *c, node_id id, const struct node_view *v,
                              struct contract_breach *out) {
    uint32_t count = cluster_count(c);
    bool is_broken = (v->role > NODE_LEADER) | (v->vote > count) | (v->leader > count) |
                     (v->transfer > count) | (v->term > c->term_max + 1) |
                     (v->last - v->snapshot.index > c->log_max[id]);
    return !is_broken || view_breaks(c, v, out);
}

bool contract_view(const struct cluster *c, node_id id, const struct node_view *view,
                   struct contract_breach *out) {
    return check_view(c, id, view, out);
}

/* ---- the effects, in their order ---- */

static bool check_members(const struct node_members *m, const char *field,
                          struct contract_breach *out) {
    node_set all = node_members_all(m);
    return !(all & 1) || breaks(out, field, all, MESSAGE_INVALID_MEMBERS);
}

static bool check_entries(const struct cluster *c, node_id id, uint64_t from,
                          struct contract_breach *out) {
    uint64_t last = cluster_view(c, id)->last;
    for (uint64_t i = from; i <= last; i++) {
        struct node_entry e = c->impl->entry(cluster_node(c, id), i);
        if (e.type > NODE_MEMBERS)
            return breaks(out, "entry.type", e.type, MESSAGE_INVALID_ENTRY_TYPE);
        if (e.type != NODE_MEMBERS) continue;
        if (!check_members(&e.members, "entry.members", out)) return false;
    }
    return true;
}

/* Checks where the write begins to replace the log. */
static bool check_save_from(const struct cluster *c, node_id id, uint64_t from,
                            struct contract_breach *out) {
    const struct node_view *v = cluster_view(c, id), *before = &c->before;
    uint64_t end = before->last > v->snapshot.index ? before->last : v->snapshot.index;
    if (from <= v->snapshot.index)
        return breaks(out, "save_from", from, MESSAGE_SAVE_WITHIN_SNAPSHOT);
    if (from > end + 1) return breaks(out, "save_from", from, MESSAGE_SAVE_LEAVES_GAP);
    if (from > v->last + 1) return breaks(out, "save_from", from, MESSAGE_SAVE_BEYOND_LOG);
    if (v->last + 1 - from > NODE_WRITE_MAX)
        return exceeds(out, "save_from", from, MESSAGE_WRITE_TOO_LONG);
    return check_entries(c, id, from, out);
}

static bool check_image(const struct cluster *c, node_id id, struct contract_breach *out) {
    struct node_image image;
    c->impl->image(cluster_node(c, id), &image);
    return check_members(&image.members, "image.members", out);
}

/* The number of the newest write before this step. */
static uint64_t newest_write(const struct cluster *c, node_id id) {
    return c->processes[id].durable + c->disks[id].pending;
}

/* A part holds entries that the write itself holds, too. */
static bool check_part_log(const struct cluster *c, node_id id, const struct node_part *part,
                           struct contract_breach *out) {
    uint64_t from = c->effects.save_from;
    if (part->save_from == 0) return true;
    if (from == 0 || part->save_from < from)
        return breaks(out, "part.save_from", part->save_from, MESSAGE_PART_BEFORE_WRITE);
    if (part->save_to + 1 < part->save_from)
        return breaks(out, "part.save_to", part->save_to, MESSAGE_INVALID_PART_RANGE);
    if (part->save_to > cluster_view(c, id)->last)
        return breaks(out, "part.save_to", part->save_to, MESSAGE_PART_BEYOND_LOG);
    return true;
}

static bool __attribute__((cold)) check_parts(const struct cluster *c, node_id id,
                                              struct contract_breach *out) {
    const struct node_effects *e = &c->effects;
    uint64_t end = c->before.last; /* The end of the log on the disk, part by part. */
    if (e->part_count > NODE_PARTS_MAX)
        return breaks(out, "part_count", e->part_count, MESSAGE_TOO_MANY_PARTS);
    for (const struct node_part *part = e->parts; part < e->parts + e->part_count; part++) {
        if (part->save_vote && part->vote > cluster_count(c))
            return breaks(out, "part.vote", part->vote, MESSAGE_INVALID_PART_VOTE);
        if (part->save_vote && part->term > cluster_view(c, id)->term)
            return breaks(out, "part.term", part->term, MESSAGE_PART_TERM_TOO_HIGH);
        if (!check_part_log(c, id, part, out)) return false;
        if (part->save_from == 0) continue;
        if (part->save_from > end + 1)
            return breaks(out, "part.save_from", part->save_from, MESSAGE_PART_LEAVES_GAP);
        end = part->save_to;
    }
    return true;
}

static bool check_write(const struct cluster *c, node_id id, struct contract_breach *out) {
    const struct node_effects *e = &c->effects;
    if (e->part_count > 0 && !check_parts(c, id, out)) return false;
    if (e->write != newest_write(c, id) + e->part_count + 1)
        return breaks(out, "write", e->write, MESSAGE_WRITE_OUT_OF_SEQUENCE);
    if (e->save_from != 0 && !check_save_from(c, id, e->save_from, out)) return false;
    return !e->save_snapshot || check_image(c, id, out);
}

static inline bool check_no_write(const struct node_effects *e, struct contract_breach *out) {
    bool is_saving = e->save_vote | e->save_snapshot | (e->save_from != 0) | (e->part_count != 0) |
                     e->save_words;
    return !is_saving || breaks(out, "write", 0, MESSAGE_WRITE_MISSING);
}

static bool check_chunk(const struct cluster *c, struct contract_breach *out) {
    const struct node_effects *e = &c->effects;
    if (e->chunk.length > e->chunk.size)
        return breaks(out, "chunk.length", e->chunk.length, MESSAGE_CHUNK_TOO_LONG);
    if (e->chunk.offset > e->chunk.size - e->chunk.length)
        return breaks(out, "chunk.offset", e->chunk.offset, MESSAGE_CHUNK_BEYOND_SNAPSHOT);
    return true;
}

/* Finds the rule that is broken. */
static bool __attribute__((cold)) packet_breaks(const struct cluster *c, node_id id,
                                                const struct node_packet *p,
                                                struct contract_breach *out) {
    if (p->size == 0 || p->size > NODE_PACKET_MAX || p->size % 8 != 0)
        return breaks(out, "packet.size", p->size, MESSAGE_INVALID_PACKET_SIZE);
    if (p->target == 0 || p->target > cluster_count(c) || p->target == id)
        return breaks(out, "packet.target", p->target, MESSAGE_INVALID_PACKET_TARGET);
    return breaks(out, "packet.after", p->after, MESSAGE_PACKET_AFTER_UNKNOWN_WRITE);
}

static bool check_packets(const struct cluster *c, node_id id, struct contract_breach *out) {
    const struct node_effects *e = &c->effects;
    uint32_t count = cluster_count(c);
    if (e->packet_count > NODE_PACKETS_MAX)
        return breaks(out, "packet_count", e->packet_count, MESSAGE_TOO_MANY_PACKETS);
    for (const struct node_packet *p = e->packets; p < e->packets + e->packet_count; p++) {
        /* A value below the lowest allowed one wraps around to a value above the highest. */
        bool is_broken = (p->size - 8u > NODE_PACKET_MAX - 8u) | (p->size % 8 != 0) |
                         (p->target - 1u >= count) | (p->target == id);
        if (is_broken || (p->after != 0 && p->after > newest_write(c, id) && p->after > e->write))
            return packet_breaks(c, id, p, out);
    }
    return true;
}

static inline bool check_timer_us(const struct node_effects *e, struct contract_breach *out) {
    bool is_range = e->timer_us >= NODE_TIMER_US_MIN && e->timer_us <= NODE_TIMER_US_MAX;
    return e->timer_us == 0 || is_range ||
           breaks(out, "timer_us", e->timer_us, MESSAGE_INVALID_TIMER_DURATION);
}

static inline bool check_timer(const struct node_effects *e, const struct node_event *event,
                               struct contract_breach *out) {
    if (e->timer > NODE_TIMER_HEARTBEAT)
        return breaks(out, "timer", e->timer, MESSAGE_INVALID_TIMER);
    if (e->timer == NODE_TIMER_KEEP)
        return event->type != NODE_TIMEOUT ||
               breaks(out, "timer", e->timer, MESSAGE_TIMER_NOT_RESTARTED);
    return check_timer_us(e, out);
}

static bool check_verdicts(const struct cluster *c, node_id id, struct contract_breach *out) {
    for (uint64_t i = c->effects.apply_from; i <= c->effects.apply_to; i++) {
        enum node_verdict verdict = c->impl->verdict(cluster_node(c, id), i);
        if (verdict > NODE_EXPIRED) return breaks(out, "verdict", verdict, MESSAGE_INVALID_VERDICT);
    }
    return true;
}

static bool check_apply(const struct cluster *c, node_id id, struct contract_breach *out) {
    const struct node_effects *e = &c->effects;
    const struct node_view *v = cluster_view(c, id);
    if (e->apply_to > v->commit)
        return breaks(out, "apply_to", e->apply_to, MESSAGE_APPLY_BEYOND_COMMIT);
    if (e->apply_to > v->last)
        return breaks(out, "apply_to", e->apply_to, MESSAGE_APPLY_BEYOND_LOG);
    if (e->apply_from <= v->snapshot.index)
        return breaks(out, "apply_from", e->apply_from, MESSAGE_APPLY_WITHIN_SNAPSHOT);
    if (e->apply_from > e->apply_to)
        return breaks(out, "apply_from", e->apply_from, MESSAGE_INVALID_APPLY_RANGE);
    return check_verdicts(c, id, out);
}

static bool check_answer(const struct cluster *c, struct contract_breach *out) {
    const struct node_effects *e = &c->effects;
    if (e->apply_to != 0 && e->answer_from >= e->apply_from && e->answer_from <= e->apply_to)
        return true;
    return breaks(out, "answer_from", e->answer_from, MESSAGE_ANSWER_NOT_APPLIED);
}

static inline bool check_refusal(const struct cluster *c, const struct node_event *event,
                                 struct contract_breach *out) {
    const struct node_effects *e = &c->effects;
    if (e->leader <= cluster_count(c)) return true; /* `leader` may be undefined. */
    bool is_request =
        event->type == NODE_PROPOSE || event->type == NODE_CHANGE || event->type == NODE_TRANSFER;
    if (!is_request || !e->refused) return true;
    return breaks(out, "leader", e->leader, MESSAGE_INVALID_LEADER_HINT);
}

/* The checks excuse a node that recovers from votes and from entries that it has lost. It may say so
 * at a start, if it claims the ability, and then until it has caught up. After torn writes only the
 * node itself knows whether it has: the end of its recovery may be lost, although later writes are
 * there. */
static inline bool check_recovery(const struct node_view *v, bool could,
                                  struct contract_breach *out) {
    return !v->is_recovering || could ||
           breaks(out, "view.is_recovering", 1, MESSAGE_UNEXPECTED_RECOVERY);
}

bool contract_step(const struct cluster *c, node_id id, const struct node_event *event,
                   struct contract_breach *out) {
    const struct node_effects *e = &c->effects;
    if (!check_view(c, id, cluster_view(c, id), out)) return false;
    if (!check_recovery(cluster_view(c, id), c->before.is_recovering, out)) return false;
    if (e->save_chunk && !check_chunk(c, out)) return false;
    if (e->write == 0 ? !check_no_write(e, out) : !check_write(c, id, out)) return false;
    if (!check_packets(c, id, out)) return false;
    if (!check_timer(e, event, out)) return false;
    if (e->apply_to != 0 && !check_apply(c, id, out)) return false;
    if (e->answer_from != 0 && !check_answer(c, out)) return false;
    if (e->read_count > NODE_READS_MAX)
        return breaks(out, "read_count", e->read_count, MESSAGE_TOO_MANY_READS);
    return check_refusal(c, event, out);
}

/* ---- a start ---- */

bool contract_start(const struct cluster *c, node_id id, struct contract_breach *out) {
    const struct node_effects *e = &c->effects;
    if (!check_view(c, id, &c->processes[id].view, out)) return false;
    bool can_recover = node_has(c->impl, HOST_RECOVERY);
    if (!check_recovery(&c->processes[id].view, can_recover, out)) return false;
    if (e->save_chunk) return breaks(out, "save_chunk", 1, MESSAGE_EFFECT_AT_START);
    if (e->write != 0) return breaks(out, "write", e->write, MESSAGE_EFFECT_AT_START);
    if (!check_no_write(e, out)) return false;
    if (e->packet_count != 0)
        return breaks(out, "packet_count", e->packet_count, MESSAGE_EFFECT_AT_START);
    if (e->apply_snapshot) return breaks(out, "apply_snapshot", 1, MESSAGE_EFFECT_AT_START);
    if (e->apply_to != 0) return breaks(out, "apply_to", e->apply_to, MESSAGE_EFFECT_AT_START);
    if (e->answer_from != 0)
        return breaks(out, "answer_from", e->answer_from, MESSAGE_EFFECT_AT_START);
    if (e->read_count != 0)
        return breaks(out, "read_count", e->read_count, MESSAGE_EFFECT_AT_START);
    if (e->timer != NODE_TIMER_ELECTION && e->timer != NODE_TIMER_HEARTBEAT)
        return breaks(out, "timer", e->timer, MESSAGE_TIMER_NOT_STARTED);
    if (e->has_more) return breaks(out, "has_more", 1, MESSAGE_EFFECT_AT_START);
    if (e->shut_down) return breaks(out, "shut_down", 1, MESSAGE_EFFECT_AT_START);
    return check_timer_us(e, out);
}

/* ---- a packet ---- */
