/* layer.c - moves items through the layers, holds them, and keeps the notes of a layer. */
#include <assert.h>

#include "dialect.h"

/* ---- passing ---- */

static bool is_event(const struct item *item) { return item->type < CALL_SEND; }

static void release_due(struct layer *l);

void layer_enter(struct wrapper *w, int position, struct item *item) {
    if (w->has_exited) return;
    if (position < 0 || position == (int)w->combination->count) {
        wrapper_deliver(w, item);
        return;
    }
    struct layer *l = &w->layers[position];
    if (item->type == EVENT_ALARM && item->id == l->position) {
        if (l->hooks->alarm != nullptr) l->hooks->alarm(l);
        else release_due(l);
    } else if (item->type == EVENT_ALARM || l->hooks->take == nullptr || !l->hooks->take(l, item)) {
        layer_pass(l, item);
    }
    if (is_event(item) && l->hooks->after != nullptr && !w->has_exited) l->hooks->after(l, item);
}

void layer_pass(struct layer *l, struct item *item) {
    layer_enter(l->wrapper, (int)l->position + (is_event(item) ? -1 : 1), item);
}

void layer_inject(struct layer *l, struct raft_message message) {
    message.target = (raft_id)config_of(l)->id;
    layer_pass(l, &(struct item){EVENT_PACKET, message.source, .bytes = &message,
                                 .size = raft_message_size(&message)});
}

void layer_send(struct layer *l, struct raft_message message, const void *bytes, size_t size) {
    message.source = (raft_id)config_of(l)->id;
    raftsim_buffer_set(&l->buffer, &message, raft_message_size(&message));
    raftsim_buffer_add(&l->buffer, bytes, size);
    layer_pass(l, &(struct item){CALL_SEND, message.target, .bytes = l->buffer.bytes,
                                 .size = l->buffer.size});
}

void layer_take_office(struct layer *l) {
    struct raft *r = raft_of(l);
    r->role = RAFT_CANDIDATE;
    r->granted = r->members.voters | r->members.outgoing;
    layer_inject(
        l, (struct raft_message){RAFT_VOTE_REPLY, any_peer(r), .accepted = true, .term = r->term});
}

/* ---- appends that no leader has sent ---- */

/* No leader counts its rounds this far. The reply repeats the tag. */
static const uint64_t INJECTED_TAG = (uint64_t)1 << 62;

/* The core takes the append as a follower, and then forgets the sender. */
void layer_inject_append(struct layer *l, struct raft_message m) {
    struct raft *r = raft_of(l);
    enum raft_role role = r->role;
    raft_id leader = r->leader;
    bool has_live_leader = r->has_live_leader;
    uint64_t loyal_until_us = r->loyal_until_us;
    m.type = RAFT_APPEND;
    m.source = any_peer(r);
    m.tag = INJECTED_TAG;
    l->keeps_timer = role == RAFT_LEADER;
    r->role = RAFT_FOLLOWER;
    layer_inject(l, m);
    l->keeps_timer = false;
    r->role = role;
    r->leader = leader;
    r->has_live_leader = has_live_leader;
    r->loyal_until_us = loyal_until_us;
}

void layer_commit(struct layer *l, raft_index index) {
    const struct raft *r = raft_of(l);
    layer_inject_append(
        l, (struct raft_message){
               .term = r->term, .index = index, .index_term = term_at(r, index), .commit = index});
}

bool layer_drops_injected(struct layer *l, struct item *item) {
    const struct raft_message *m = message_of(item, CALL_SEND, RAFT_APPEND_REPLY);
    return m != nullptr ? m->tag == INJECTED_TAG : item->type == CALL_SET_TIMER && l->keeps_timer;
}

/* The core ignores the packet, but a leader ends each step by committing and sending what it can. */
void layer_wake_leader(struct layer *l) {
    struct raft *r = raft_of(l);
    r->is_news = true;
    r->open = ~(raft_set)0;
    layer_inject(l, (struct raft_message){RAFT_READ_REPLY, any_peer(r), .term = r->term});
}

/* ---- configurations ---- */

raft_index layer_find_members(const struct raft *r, raft_index index) {
    while (index > r->snapshot.index && r->log[index - r->snapshot.index - 1].type != RAFT_MEMBERS)
        index--;
    return index;
}

struct raft_members layer_members_at(const struct raft *r, raft_index index) {
    index = layer_find_members(r, index);
    return index > r->snapshot.index ? r->log[index - r->snapshot.index - 1].members
                                     : r->snapshot.members;
}

/* ---- holding ---- */

struct held_item {
    struct held_item *next;
    uint64_t key;
    struct item item;
    uint64_t bytes[]; /* The type aligns a message. */
};

bool layer_hold(struct layer *l, const struct item *item, uint64_t key) {
    struct held_item *held = malloc(sizeof *held + item->size);
    if (held == nullptr) abort();
    held->next = nullptr;
    held->key = key;
    held->item = *item;
    held->item.bytes = held->bytes;
    if (item->size > 0) memcpy(held->bytes, item->bytes, item->size);
    *(l->first != nullptr ? &l->last->next : &l->first) = held;
    l->last = held;
    return true;
}

/* Returns nullptr if no item is due. */
static struct held_item *unlink_due(struct layer *l, uint64_t key) {
    struct held_item *previous = nullptr, *held = l->first;
    for (; held != nullptr && held->key > key; held = held->next) previous = held;
    if (held == nullptr) return nullptr;
    *(previous != nullptr ? &previous->next : &l->first) = held->next;
    if (l->last == held) l->last = previous;
    return held;
}

/* An item may cause the layer to hold or release others, so each search starts from the front. */
void layer_release(struct layer *l, uint64_t key) {
    for (struct held_item *held; (held = unlink_due(l, key)) != nullptr; free(held))
        layer_pass(l, &held->item);
}

void layer_discard(struct layer *l) {
    for (struct held_item *held; (held = unlink_due(l, UINT64_MAX)) != nullptr;) free(held);
}

/* Timer 0 is that of the core. */
void layer_set_alarm(struct layer *l, uint64_t delay_us) {
    host_of(l)->set_timer(host_of(l), l->position + 1, delay_us);
}

static uint64_t earliest_key(const struct layer *l) {
    uint64_t key = UINT64_MAX;
    for (const struct held_item *held = l->first; held != nullptr; held = held->next)
        if (held->key < key) key = held->key;
    return key;
}

bool layer_delay(struct layer *l, const struct item *item, uint64_t delay_us) {
    uint64_t due_us = host_of(l)->now_us + delay_us;
    if (due_us < earliest_key(l)) layer_set_alarm(l, delay_us);
    return layer_hold(l, item, due_us);
}

static void release_due(struct layer *l) {
    layer_release(l, host_of(l)->now_us);
    if (l->first != nullptr) layer_set_alarm(l, earliest_key(l) - host_of(l)->now_us);
}

/* ---- notes ---- */

bool layer_load_note(struct layer *l, const char *name, void *out, size_t size) {
    struct record record;
    if (!raftsim_check(&l->wrapper->sim, record_log_open(&l->note, host_of(l), name), "open"))
        return false;
    if (!record_log_next(&l->note, &record) || record.size != size) return false;
    memcpy(out, record.bytes, size);
    return true;
}

void layer_store_note(struct layer *l, const void *bytes, size_t size) {
    assert(l->note.host != nullptr);
    raftsim_check(&l->wrapper->sim, record_log_rewrite(&l->note, &(struct record){bytes, size}, 1),
                  "write");
}

void layer_free(struct layer *l) {
    layer_discard(l);
    if (l->note.host != nullptr) record_log_close(&l->note);
    free(l->buffer.bytes);
}

/* ---- chance and time ---- */

bool layer_one_in(struct layer *l, uint32_t n) { return raftsim_random(&l->wrapper->sim) % n == 0; }

uint64_t layer_short_us(const struct layer *l) {
    constexpr int SHORT_MAX_US = 1000;
    constexpr int PER_HEARTBEAT = 32;
    uint64_t delay_us = config_of(l)->heartbeat_us / PER_HEARTBEAT;
    return delay_us < SHORT_MAX_US ? delay_us : SHORT_MAX_US;
}
