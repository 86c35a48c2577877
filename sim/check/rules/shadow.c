/* shadow.c - clears each part of a node's shadow when its lifetime begins. */
#include "shadow.h"

#include <stddef.h>
#include <string.h>

static void clear_between(struct node_shadow *n, size_t first, size_t end) {
    memset((char *)n + first, 0, end - first);
}

void shadow_begin_run(struct node_shadow *n) {
    clear_between(n, 0, offsetof(struct node_shadow, history.packets));
    n->config_index = INDEX_NONE;
    shadow_clear(&n->memory);
    shadow_clear(&n->disk);
}

void shadow_begin_incarnation(struct node_shadow *n) {
    clear_between(n, offsetof(struct node_shadow, has_known_voters),
                  offsetof(struct node_shadow, history));
}

/* The votes that have left before still count, unless the wipe is safe: their terms are then decided. A node of host.h gets the first configuration at each
 * start, whereas one of node.h has it only on its disk. */
void shadow_wipe(struct checks *k, node_id id) {
    struct node_shadow *n = &k->nodes[id];
    n->has_lost_first_members = sees(k, SEES_EFFECTS);
    if (k->cluster->wipe.node == id)
        n->promised_term = n->votes.voteless_term = n->votes.cast_term = 0;
    n->is_recovering = false;
    n->votes.durable_term = n->election_config_index = n->term = 0;
    n->vote = 0;
    n->snapshot = (struct node_snapshot){0};
    n->pending = 0;
    shadow_clear(&n->disk);
}

static bool is_empty(const struct checks *k, const struct node_shadow *n) {
    if (!sees(k, SEES_DISK)) return n->memory.last == 0;
    return n->disk.last == 0 && n->pending == 0 && (!n->is_alive || n->memory.last == 0);
}

/* The entry tree keeps what the logs of all nodes hold, and recent entries: a node that is empty, or
 * will lose its log, gets a snapshot that has been under way for a while. If older entries do reach
 * it, the run ends undecided. */
void shadow_forget_compacted(struct checks *k) {
    constexpr int RECENT = TREE_INDEXES_MAX / 2;
    if (k->tree.top <= RECENT) return;
    uint64_t base = k->tree.top - RECENT;
    k->found.reach |= REACH_PARTS;
    for (node_id id = 1; id <= k->node_count; id++) {
        const struct node_shadow *n = &k->nodes[id];
        uint64_t its_base = sees(k, SEES_DISK) ? n->disk.base : n->memory.base;
        if (!is_empty(k, n) && its_base < base) base = its_base;
    }
    if (base > k->tree.base) tree_forget(&k->tree, base);
}
