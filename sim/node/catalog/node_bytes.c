/* node_bytes.c - entries, configurations and snapshots as bytes. */
#include "node_bytes.h"

void node_put_members(struct bytes_writer *w, const struct node_members *m) {
    bytes_put(w, m->voters);
    bytes_put(w, m->outgoing);
    bytes_put(w, m->learners);
}

static node_set get_set(struct bytes_reader *r) {
    node_set set = bytes_get(r, UINT64_MAX);
    return set & 1 ? bytes_fail(r) : set; /* There is no node 0. */
}

void node_get_members(struct bytes_reader *r, struct node_members *m) {
    m->voters = get_set(r);
    m->outgoing = get_set(r);
    m->learners = get_set(r);
}

/* A command has its client in the highest 16 bits (client.h): in the lowest ones they make the
 * number shorter. */
static uint64_t turn_left(uint64_t word) { return word << 16 | word >> 48; }
static uint64_t turn_right(uint64_t word) { return word >> 16 | word << 48; }

void node_put_entry(struct bytes_writer *w, const struct node_entry *e) {
    bytes_put(w, e->type);
    bytes_put(w, e->term);
    if (e->type == NODE_MEMBERS) {
        node_put_members(w, &e->members);
        return;
    }
    bytes_put(w, turn_left(e->command));
    bytes_put(w, e->session);
    bytes_put(w, e->serial);
}

void node_get_entry(struct bytes_reader *r, struct node_entry *e) {
    e->type = bytes_get(r, NODE_MEMBERS);
    e->term = bytes_get(r, NODE_BYTES_MAX);
    if (e->type == NODE_MEMBERS) {
        node_get_members(r, &e->members);
        return;
    }
    e->command = turn_right(bytes_get(r, UINT64_MAX));
    e->session = bytes_get(r, UINT64_MAX);
    e->serial = bytes_get(r, UINT64_MAX);
}

void node_put_snapshot(struct bytes_writer *w, const struct node_snapshot *s) {
    bytes_put(w, s->index);
    bytes_put(w, s->term);
    bytes_put_word(w, s->state);
}

void node_get_snapshot(struct bytes_reader *r, struct node_snapshot *s) {
    s->index = bytes_get(r, NODE_BYTES_MAX);
    s->term = bytes_get(r, NODE_BYTES_MAX);
    s->state = bytes_get_word(r);
}

/* The extra words up to the last one that is not 0. */
void node_put_image(struct bytes_writer *w, const struct node_image *image) {
    uint32_t count = NODE_EXTRA_MAX;
    while (count > 0 && image->extra[count - 1] == 0) count--;
    bytes_put(w, image->size);
    node_put_members(w, &image->members);
    bytes_put(w, count);
    for (uint32_t i = 0; i < count; i++) bytes_put(w, image->extra[i]);
}

void node_get_image(struct bytes_reader *r, struct node_image *image) {
    *image = (struct node_image){.size = bytes_get(r, UINT64_MAX)};
    node_get_members(r, &image->members);
    uint32_t count = (uint32_t)bytes_get(r, NODE_EXTRA_MAX);
    for (uint32_t i = 0; i < count; i++) image->extra[i] = bytes_get(r, UINT64_MAX);
}
