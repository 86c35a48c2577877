/* network.c - dialects that send other packets than the core. */
#include "hooks.h"

constexpr int HEADER_SIZE = offsetof(struct raft_message, entries);

/* ---- forwarding ---- */

/* Returns true if it has taken the item. The leader replies to the client itself. The network may bring
 * it a second copy, so it must not refuse the first one for good: `flag` is set while it handles one. */
static bool forward(struct layer *l, struct item *item, enum item_type type, uint8_t packet_type) {
    if (item->type == CALL_REPLY && l->flag && item->id == l->index &&
        item->outcome == HOST_REFUSED) {
        item->outcome = HOST_UNKNOWN;
        item->value = 0;
    }
    if (item->type == type && raft_of(l)->role == RAFT_FOLLOWER && raft_of(l)->leader != 0) {
        layer_send(
            l, (struct raft_message){packet_type, .target = raft_of(l)->leader, .tag = item->id},
            item->bytes, item->size);
        return true;
    }
    const struct raft_message *m = message_of(item, EVENT_PACKET, packet_type);
    if (m == nullptr) return false;
    if (raft_of(l)->role != RAFT_LEADER) return true;
    l->flag = true;
    l->index = m->tag;
    layer_pass(l, &(struct item){type, .id = m->tag, .bytes = (const char *)m + HEADER_SIZE,
                                 .size = item->size - HEADER_SIZE});
    l->flag = false;
    return true;
}

static bool forward_proposal(struct layer *l, struct item *item) {
    return forward(l, item, EVENT_PROPOSE, PACKET_PROPOSAL);
}
const struct hooks forwards = {.take = forward_proposal};

/* The other reads take the core's way, in which a follower asks only for the index. */
static bool forward_read(struct layer *l, struct item *item) {
    if (item->type == EVENT_READ && layer_one_in(l, 2)) return false;
    return forward(l, item, EVENT_READ, PACKET_READ);
}
const struct hooks forwards_reads = {.take = forward_read};

/* ---- relays ---- */

/* Returns a peer that has answered lately, other than `target`, or 0. */
static raft_id find_relay(const struct raft *r, raft_id target) {
    raft_set peers = r->heard & ~bit_of(target) & ~bit_of(r->config.self);
    return peers != 0 ? (raft_id)__builtin_ctzll(peers) : 0;
}

/* The relay passes the packet on to its target, which takes it for one of the leader. */
static void receive_relayed(struct layer *l, const struct item *item) {
    struct raft_message m = {0};
    memcpy(&m, (const char *)item->bytes + HEADER_SIZE, HEADER_SIZE);
    if (m.target == config_of(l)->id) layer_inject(l, m);
    else layer_send(l, (struct raft_message){PACKET_RELAY, .target = m.target}, &m, HEADER_SIZE);
}

/* The heartbeats of the timer, during which `flag` is set, go directly, since a relay may be down. */
static bool relay_heartbeat(struct layer *l, struct item *item) {
    if (item->type < CALL_SEND) l->flag = item->type == EVENT_TIMER;
    if (message_of(item, EVENT_PACKET, PACKET_RELAY) != nullptr) {
        receive_relayed(l, item);
        return true;
    }
    const struct raft_message *m = message_of(item, CALL_SEND, RAFT_APPEND);
    if (m == nullptr || m->entry_count > 0 || l->flag || raft_of(l)->reads_sent == 0) return false;
    raft_id relay = find_relay(raft_of(l), m->target);
    if (relay == 0) return false;
    layer_send(l, (struct raft_message){PACKET_RELAY, .target = relay}, m, HEADER_SIZE);
    return true;
}
const struct hooks relays = {.take = relay_heartbeat};

/* ---- the core's packets ---- */

static bool send_twice(struct layer *l, struct item *item) {
    if (item->type == CALL_SEND && layer_one_in(l, 8)) layer_pass(l, item);
    return false;
}
const struct hooks duplicates = {.take = send_twice};

/* Large batches make up for some of the lost time. */
static bool hold_entries(struct layer *l, struct item *item) {
    if (item->type == EVENT_START) {
        config_of(l)->batch_max = RAFT_BATCH_MAX;
        config_of(l)->window = RAFT_LOG_MAX;
    }
    if (item->type == EVENT_TIMER) layer_release(l, 0);
    const struct raft_message *m = message_of(item, CALL_SEND, RAFT_APPEND);
    return m != nullptr && m->entry_count > 0 && layer_hold(l, item, 0);
}

/* A node that is no longer the leader has nothing to replicate. */
static void send_or_drop_entries(struct layer *l, const struct item *event) {
    if (raft_of(l)->role != RAFT_LEADER) layer_discard(l);
    else if (event->type == EVENT_TIMER) layer_release(l, 0);
}
const struct hooks replicates_at_heartbeats = {.take = hold_entries, .after = send_or_drop_entries};

static bool hide_promise(struct layer *l, struct item *item) {
    (void)l;
    item->hides_promise = true;
    return false;
}
const struct hooks no_promises = {.take = hide_promise};

static bool hide_pre_vote(struct layer *l, struct item *item) {
    return message_of(item, CALL_SEND, RAFT_PREVOTE_REPLY) != nullptr && hide_promise(l, item);
}
const struct hooks unmarked_pre_votes = {.take = hide_pre_vote};

static bool hide_label(struct layer *l, struct item *item) {
    (void)l;
    item->hides_label = true;
    return false;
}
const struct hooks no_labels = {.take = hide_label};
