/* clients.c - dialects that apply commands and reply to clients in other ways. */
#include "hooks.h"

static bool changes_machine(const struct item *item) {
    return item->type == CALL_APPLY || item->type == CALL_RESTORE;
}

/* Both see the state machine, which must therefore have caught up. */
static void catch_up_for(struct layer *l, const struct item *item) {
    if (item->type == CALL_SNAPSHOT || is_served_read(item)) layer_release(l, UINT64_MAX);
}

/* ---- applying ---- */

static bool delay_apply(struct layer *l, struct item *item) {
    catch_up_for(l, item);
    bool is_result = item->type == CALL_REPLY && !item->is_read && item->outcome != HOST_REFUSED;
    return (changes_machine(item) || is_result) && layer_delay(l, item, layer_short_us(l));
}
const struct hooks late_apply = {.take = delay_apply};

static bool reply_before_apply(struct layer *l, struct item *item) {
    catch_up_for(l, item);
    return changes_machine(item) && layer_delay(l, item, layer_short_us(l));
}
const struct hooks replies_at_commit = {.take = reply_before_apply};

static bool drop_unexecuted(struct layer *l, struct item *item) {
    (void)l;
    return item->type == CALL_APPLY && item->value != HOST_EXECUTED;
}
const struct hooks drops_retries = {.take = drop_unexecuted};

/* ---- replying ---- */

static bool delay_reply(struct layer *l, struct item *item) {
    return item->type == CALL_REPLY && item->outcome != HOST_BY_LEASE &&
           layer_delay(l, item, layer_short_us(l));
}
const struct hooks late_replies = {.take = delay_reply};

static bool delay_lease_reply(struct layer *l, struct item *item) {
    return item->type == CALL_REPLY && item->outcome == HOST_BY_LEASE &&
           layer_delay(l, item, layer_short_us(l));
}
const struct hooks late_lease_replies = {.take = delay_lease_reply};

static bool reply_as_follower(struct layer *l, struct item *item) {
    if (item->type != CALL_APPLY || item->value != HOST_EXECUTED) return false;
    if (l->wrapper->core == nullptr || raft_of(l)->role == RAFT_LEADER) return false;
    layer_pass(l, item);
    layer_pass(l, &(struct item){CALL_REPLY, .id = raftsim_command_header(item->bytes).id});
    return true;
}
const struct hooks replies_everywhere = {.take = reply_as_follower};

/* `flag` is set while the node handles a proposal. */
static bool hide_refusal(struct layer *l, struct item *item) {
    if (item->type < CALL_SEND) l->flag = item->type == EVENT_PROPOSE;
    if (item->type != CALL_REPLY || item->outcome != HOST_REFUSED) return false;
    if (!l->flag || item->is_read || !layer_one_in(l, 2)) return false;
    item->outcome = HOST_UNKNOWN;
    item->value = 0;
    return false;
}
const struct hooks unknown_outcomes = {.take = hide_refusal};

/* The core has one outcome for an overtaken command and an expired session. `flag` is set if the last
 * command that it has applied was void, although its session is alive. */
static bool hide_overtaken(struct layer *l, struct item *item) {
    if (item->type == CALL_APPLY && l->wrapper->core != nullptr) {
        const uint64_t session = raftsim_command_header(item->bytes).session;
        l->flag = false;
        for (uint32_t i = 0; i < RAFT_SESSIONS_MAX && item->value == HOST_EXPIRED; i++)
            l->flag |= session != 0 && raft_of(l)->sessions[i].id == session;
    }
    if (item->type == CALL_REPLY && item->outcome == HOST_NO_SESSION && l->flag)
        item->outcome = HOST_UNKNOWN;
    return false;
}
const struct hooks forgets_overtaken = {.take = hide_overtaken};

static bool refuse_read(struct layer *l, struct item *item) {
    if (item->type != EVENT_READ || raft_of(l)->role == RAFT_LEADER) return false;
    layer_pass(l, &(struct item){CALL_REPLY, .id = item->id, .value = raft_of(l)->leader,
                                 .outcome = HOST_REFUSED, .is_read = true});
    return true;
}
const struct hooks leader_reads = {.take = refuse_read};

/* ---- reads that outlive a leadership ----
 *
 * `term` and `index` identify the last round of a leader, for which its first `peer` reads wait. It needs
 * `count` more replies from the voters in `set`. `buffer` has the reads that the core has given up. */

static void note_round(struct layer *l) {
    const struct raft *r = raft_of(l);
    if (r->role != RAFT_LEADER || r->members.outgoing != 0 || r->reads_sent == 0) return;
    int quorum = __builtin_popcountll(r->members.voters) / 2 + 1;
    int answers = __builtin_popcountll(r->members.voters & r->answered);
    l->term = r->term;
    l->index = r->round;
    l->peer = r->reads_sent;
    l->count = answers < quorum ? (uint64_t)(quorum - answers) : 1;
    l->set = r->members.voters & ~r->answered;
}

/* A core that has stepped down has not erased its reads. */
static bool waits_for_round(const struct layer *l, uint64_t handle) {
    const struct raft *r = raft_of(l);
    if (r->role == RAFT_LEADER || r->round != l->index || r->round_done == r->round) return false;
    for (uint32_t i = 0; i < l->peer; i++)
        if (r->reads[i].handle == handle && r->reads[i].source == r->config.self) return true;
    return false;
}

static void end_reads(struct layer *l, enum host_outcome outcome) {
    for (size_t at = 0; at < l->buffer.size; at += sizeof(uint64_t)) {
        struct item reply = {CALL_REPLY, .outcome = outcome, .is_read = true};
        memcpy(&reply.id, l->buffer.bytes + at, sizeof reply.id);
        layer_pass(l, &reply);
    }
    l->buffer.size = 0;
}

static void refuse_reads(struct layer *l) { end_reads(l, HOST_REFUSED); }

static bool keep_reads(struct layer *l, struct item *item) {
    if (item->type == CALL_REPLY && item->is_read && item->outcome == HOST_REFUSED &&
        waits_for_round(l, item->id)) {
        raftsim_buffer_add(&l->buffer, &item->id, sizeof item->id);
        layer_set_alarm(l, config_of(l)->heartbeat_us);
        return true;
    }
    if (item->type == EVENT_START || item->type >= CALL_SEND) return false;
    const struct raft_message *m = message_of(item, EVENT_PACKET, RAFT_APPEND_REPLY);
    l->peer = 0;
    if (l->buffer.size == 0) {
        note_round(l);
    } else if (m != nullptr && m->term == l->term && m->tag == l->index &&
               l->set & bit_of(m->source)) {
        l->set &= ~bit_of(m->source);
        if (--l->count == 0) end_reads(l, HOST_OK);
    }
    return false;
}
const struct hooks finishes_reads = {.take = keep_reads, .alarm = refuse_reads};
