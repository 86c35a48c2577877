/* test_network.c - the shapes of partitions by their definitions; slots and held packets against a
 * naive twin. */
#include "cluster/world/network.h"
#include "short_actions.h"

#include <criterion/criterion.h>
#include <string.h>

#include "base/common/choice.h"

static struct network network;

/* ---- partitions ---- */

struct shape {
    enum partition_shape shape;
    uint32_t nodes, first, second;
    bool side[NODE_MAX + 1];
};

static void apply(const struct shape *p) {
    node_set side = 0;
    for (uint32_t id = 0; id <= NODE_MAX; id++)
        if (p->side[id]) side |= node_bit((node_id)id);
    cut_shape(&network, p->shape, (node_id)p->nodes, (node_id)p->first, (node_id)p->second, side);
}

/* The distance between two nodes on a ring of all nodes. */
static uint32_t distance(const struct shape *p, uint32_t from, uint32_t to) {
    return (to + p->nodes - from) % p->nodes;
}

static bool in_minority(const struct shape *p, uint32_t id) {
    return distance(p, p->first, id) < (p->nodes - 1) / 2;
}

/* The definition of each shape: true if the link from `source` to `target` is cut. */
static bool cuts(const struct shape *p, uint32_t source, uint32_t target) {
    if (source == target || source < 1 || target < 1) return false;
    if (source > p->nodes || target > p->nodes) return false;
    bool from_first = source == p->first, to_first = target == p->first;
    switch (p->shape) {
    case PARTITION_HALVES: return p->side[source] != p->side[target];
    case PARTITION_MINORITY: return in_minority(p, source) != in_minority(p, target);
    case PARTITION_ISOLATE: return from_first || to_first;
    case PARTITION_BRIDGE: return !from_first && !to_first && p->side[source] != p->side[target];
    case PARTITION_RING: return distance(p, source, target) > 1 && distance(p, target, source) > 1;
    case PARTITION_LINK:
        return (from_first && target == p->second) || (to_first && source == p->second);
    case PARTITION_MUTE: return from_first;
    case PARTITION_ONE_WAY: return from_first && target == p->second;
    case PARTITION_SHAPE_COUNT: break;
    }
    cr_assert(false);
    return false;
}

/* Draws a partition, whose side may contain unknown nodes. */
static struct shape any_partition(uint64_t *random, enum partition_shape shape, uint32_t nodes) {
    struct shape p = {.shape = shape, .nodes = nodes};
    p.first = 1 + random_below(random, nodes);
    p.second = 1 + random_below(random, nodes);
    uint32_t kind = random_below(random, 8);
    for (uint32_t id = 0; id <= NODE_MAX; id++)
        p.side[id] = kind == 0 || (kind != 1 && random_below(random, 2) != 0);
    return p;
}

static bool is_cut(uint32_t source, uint32_t target) {
    return network_is_cut(&network, (node_id)source, (node_id)target);
}

/* Goal: each shape of partition cuts the links of its definition, for any number of nodes. Method:
 * every pair of ids, also unused ones, with random nodes and sides. */
Test(network, shapes_are_as_defined) {
    uint64_t random = 1;
    for (uint32_t n = 1; n <= NODE_MAX; n++)
        for (uint32_t i = 0; i < 30 * PARTITION_SHAPE_COUNT; i++) {
            struct shape p =
                any_partition(&random, (enum partition_shape)(i % PARTITION_SHAPE_COUNT), n);
            network_clear(&network);
            apply(&p);
            for (uint32_t s = 0; s <= NODE_MAX; s++)
                for (uint32_t t = 0; t <= NODE_MAX; t++)
                    cr_assert(is_cut(s, t) == cuts(&p, s, t), "shape %d(%u, %u) of %u: %u to %u",
                              (int)p.shape, p.first, p.second, n, s, t);
        }
}

/* Goal: the sides of partitions have the right sizes. Method: the number of nodes that the first
 * node still reaches, for each size of cluster: in a minority the largest possible one, in a bridge
 * all, in a ring two. */
Test(network, shapes_leave_what_they_promise) {
    for (uint32_t n = 1; n <= NODE_MAX; n++)
        for (uint32_t shape = 0; shape < PARTITION_SHAPE_COUNT; shape++) {
            struct shape p = {.shape = (enum partition_shape)shape, .nodes = n, .first = 1};
            p.second = n;
            for (uint32_t id = 1; id <= n; id++) p.side[id] = id % 2 != 0;
            network_clear(&network);
            apply(&p);
            uint32_t reached = 0; /* The number of nodes that node 1 reaches, which is the first
                                     node of each shape. */
            for (uint32_t id = 2; id <= n; id++) reached += !is_cut(1, id);
            uint32_t minority = (n - 1) / 2; /* 0 for one or two nodes: no link is cut. */
            const uint32_t expected[PARTITION_SHAPE_COUNT] = {
                [PARTITION_HALVES] = (n + 1) / 2 - 1,
                [PARTITION_MINORITY] = minority > 0 ? minority - 1 : n - 1,
                [PARTITION_ISOLATE] = 0,
                [PARTITION_BRIDGE] = n - 1,
                [PARTITION_RING] = n < 3 ? n - 1 : 2,
                [PARTITION_LINK] = n < 2 ? 0 : n - 2,
                [PARTITION_MUTE] = 0,
                [PARTITION_ONE_WAY] = n < 2 ? 0 : n - 2,
            };
            cr_assert(reached == expected[shape], "shape %d of %u: reaches %u", (int)p.shape, n,
                      reached);
        }
}

/* Goal: partitions accumulate until the network heals. Method: several random partitions. The union
 * of their links is cut, and no link after healing. */
Test(network, partitions_pile_up_until_healed) {
    enum { PILE = 4 };
    uint64_t random = 2;
    network_clear(&network);
    for (uint32_t round = 0; round < 1000; round++) {
        uint32_t n = 1 + random_below(&random, NODE_MAX);
        struct shape pile[PILE];
        for (uint32_t i = 0; i < PILE; i++) {
            enum partition_shape shape =
                (enum partition_shape)random_below(&random, PARTITION_SHAPE_COUNT);
            pile[i] = any_partition(&random, shape, n);
            apply(&pile[i]);
        }
        for (uint32_t s = 0; s <= NODE_MAX; s++)
            for (uint32_t t = 0; t <= NODE_MAX; t++) {
                bool is_expected = false;
                for (uint32_t i = 0; i < PILE; i++) is_expected |= cuts(&pile[i], s, t);
                cr_assert(is_cut(s, t) == is_expected, "round %u: %u to %u", round, s, t);
            }
        network_heal(&network);
        for (uint32_t s = 0; s <= NODE_MAX; s++) cr_assert(network.cut[s] == 0);
    }
}

/* ---- slots and held packets ---- */

/* The naive twin: the state of each slot, and one list of all held packets, the oldest first. */
enum slot_state { SLOT_FREE, SLOT_TRAVELS, SLOT_HELD };
static struct twin {
    uint32_t taken;
    enum slot_state states[NETWORK_PACKETS_MAX + 1];
    uint64_t numbers[NETWORK_PACKETS_MAX + 1]; /* The first word of each packet. */
    uint16_t sizes[NETWORK_PACKETS_MAX + 1];
    node_id sources[NETWORK_PACKETS_MAX + 1];
    uint32_t held_count;
    struct {
        uint32_t slot;
        uint64_t after;
    } held[NETWORK_PACKETS_MAX];
} twin;
static uint64_t number; /* The number of the last packet. */
static uint32_t refusals;

static void clear_both(void) {
    network_clear(&network);
    memset(&twin, 0, sizeof twin);
}

/* The position of the oldest held packet of `source` in the list; `held_count`: there is none. */
static uint32_t twin_oldest(node_id source) {
    uint32_t i = 0;
    while (i < twin.held_count && twin.sources[twin.held[i].slot] != source) i++;
    return i;
}

static void twin_unhold(uint32_t i, enum slot_state state) {
    twin.states[twin.held[i].slot] = state;
    twin.held_count--;
    memmove(&twin.held[i], &twin.held[i + 1], (twin.held_count - i) * sizeof twin.held[0]);
}

/* Puts a packet of that size into the network and the twin; 0: both are full. */
static uint32_t put_both(node_id source, node_id target, uint16_t size) {
    uint64_t words[NODE_PACKET_MAX / 8];
    number++;
    for (uint32_t i = 0; i < NODE_PACKET_MAX / 8; i++) words[i] = number * 1000 + i;
    uint32_t slot = network_put(&network, source, target, words, size);
    cr_assert((slot == 0) == (twin.taken == NETWORK_PACKETS_MAX), "%u taken", twin.taken);
    refusals += slot == 0;
    if (slot == 0) return 0;
    cr_assert(slot <= NETWORK_PACKETS_MAX && twin.states[slot] == SLOT_FREE, "slot %u", slot);
    const struct packet *p = network_packet(&network, slot);
    cr_assert(p->source == source && p->target == target);
    twin.states[slot] = SLOT_TRAVELS;
    twin.numbers[slot] = number;
    twin.sizes[slot] = size;
    twin.sources[slot] = source;
    twin.taken++;
    return slot;
}

static void check_packet(uint32_t slot) {
    const struct packet *p = network_packet(&network, slot);
    cr_assert(p->size == twin.sizes[slot] && p->source == twin.sources[slot], "slot %u", slot);
    for (uint32_t i = 0; i < p->size / 8u; i++) {
        uint64_t word;
        memcpy(&word, p->bytes + 8 * (size_t)i, sizeof word);
        cr_assert(word == twin.numbers[slot] * 1000 + i, "slot %u, word %u", slot, i);
    }
}

static void free_both(uint32_t slot) {
    check_packet(slot);
    network_free(&network, slot);
    twin.states[slot] = SLOT_FREE;
    twin.taken--;
}

static void hold_both(uint32_t slot, uint64_t after) {
    network_hold(&network, slot, after);
    twin.states[slot] = SLOT_HELD;
    twin.held[twin.held_count].slot = slot;
    twin.held[twin.held_count++].after = after;
}

static uint32_t release_both(node_id source, uint64_t durable) {
    uint32_t i = twin_oldest(source), expected = 0;
    if (i < twin.held_count && twin.held[i].after <= durable) {
        expected = twin.held[i].slot;
        twin_unhold(i, SLOT_TRAVELS);
    }
    uint32_t slot = network_release(&network, source, durable);
    cr_assert(slot == expected, "slot %u, expected %u", slot, expected);
    return slot;
}

static void forget_both(node_id source) {
    uint32_t expected = 0;
    for (uint32_t i; (i = twin_oldest(source)) < twin.held_count; expected++) {
        twin_unhold(i, SLOT_FREE);
        twin.taken--;
    }
    uint32_t count = network_forget(&network, source);
    cr_assert(count == expected, "forgot %u, expected %u", count, expected);
}

static void free_any(uint64_t *random) {
    uint32_t slot = 1 + random_below(random, network.used);
    if (twin.states[slot] == SLOT_TRAVELS) free_both(slot);
}

/* Puts a packet, and holds back every second one, mostly until a later write than those before. */
static void put_any(uint64_t *random, uint32_t sources, uint64_t *after) {
    node_id source = (node_id)(1 + random_below(random, sources));
    uint32_t slot = put_both(source, (node_id)(1 + random_below(random, NODE_MAX)),
                             (uint16_t)(8 * random_below(random, NODE_PACKET_MAX / 8 + 1)));
    if (slot == 0 || random_below(random, 2) == 0) return;
    *after += random_below(random, 3);
    hold_both(slot,
              random_below(random, 8) != 0 ? *after : random_below(random, (uint32_t)*after + 1));
}

static void release_some(uint64_t *random, node_id source, uint64_t after) {
    uint32_t lag = random_below(random, 40);
    uint64_t durable = after < lag ? 0 : after - lag;
    for (uint32_t slot = 1; slot != 0;) slot = release_both(source, durable);
}

/* Goal: slots and held packets are never mixed up. Method: random operations and crashes, compared
 * with the twin, with few packets and with a network that is mostly full. */
Test(network, does_as_the_twin) {
    uint64_t random = 3;
    for (uint32_t weather = 0; weather < 4; weather++) {
        uint32_t sources = weather % 2 == 0 ? 3 : NODE_MAX, put_weight = weather < 2 ? 2 : 8;
        uint64_t after = 1;
        clear_both();
        for (uint32_t n = 0; n < 100000; n++) {
            node_id source = (node_id)(1 + random_below(&random, sources));
            uint32_t kind = random_below(&random, put_weight + 4);
            if (kind < put_weight) put_any(&random, sources, &after);
            else if (kind == put_weight) release_some(&random, source, after);
            else if (random_below(&random, 400) == 0) forget_both(source);
            else free_any(&random);
        }
        for (uint32_t slot = 1; slot <= NETWORK_PACKETS_MAX; slot++)
            if (twin.states[slot] != SLOT_FREE) check_packet(slot);
        cr_assert(weather < 2 ? refusals == 0 : refusals > 1000, "%u refusals", refusals);
    }
}

/* Goal: the network holds NETWORK_PACKETS_MAX packets. Method: a full network has no slot for
 * another packet; then exactly the slots that were freed are used again. */
Test(network, full_gives_no_slot) {
    clear_both();
    for (uint32_t i = 0; i < NETWORK_PACKETS_MAX; i++) cr_assert(put_both(1, 2, 8) != 0);
    uint64_t random = 4;
    for (uint32_t round = 0; round < 200; round++) {
        cr_assert(put_both(1, 2, 8) == 0);
        uint32_t freed = 0;
        for (uint32_t i = 0; i < 20; i++) {
            uint32_t slot = 1 + random_below(&random, NETWORK_PACKETS_MAX);
            if (twin.states[slot] == SLOT_FREE) continue;
            free_both(slot);
            freed++;
        }
        for (uint32_t i = 0; i < freed; i++) cr_assert(put_both(3, 4, 16) != 0);
    }
}

/* Goal: a packet leaves when its write is durable, not earlier, and in the order of sending.
 * Method: packets that wait for the writes 1, 1, 2 and 5, and then one for an older write, which
 * must not overtake. */
Test(network, held_packets_wait_for_their_write) {
    static const uint64_t after[] = {1, 1, 2, 5, 3};
    clear_both();
    uint32_t slots[5];
    for (uint32_t i = 0; i < 5; i++) {
        slots[i] = put_both(7, 8, 8);
        hold_both(slots[i], after[i]);
    }
    cr_assert(network_release(&network, 7, 0) == 0);
    cr_assert(network_release(&network, 8, UINT64_MAX) == 0);
    cr_assert(network_release(&network, 7, 1) == slots[0]);
    cr_assert(network_release(&network, 7, 1) == slots[1]);
    cr_assert(network_release(&network, 7, 1) == 0);
    cr_assert(network_release(&network, 7, 4) == slots[2]);
    cr_assert(network_release(&network, 7, 4) == 0);
    cr_assert(network_release(&network, 7, 5) == slots[3]);
    cr_assert(network_release(&network, 7, 5) == slots[4]);
    cr_assert(network_release(&network, 7, UINT64_MAX) == 0);
}

/* Goal: network_clear() leaves nothing of a run. Method: a network with cut links, held packets and
 * free slots is cleared. No link is cut, no packet is held, and each slot is free once. */
Test(network, clear_leaves_it_as_new) {
    clear_both();
    uint64_t random = 5, after = 1;
    for (uint32_t i = 0; i < 3000; i++) put_any(&random, NODE_MAX, &after);
    for (uint32_t i = 0; i < 3000; i++) free_any(&random);
    cut_shape(&network, PARTITION_ISOLATE, NODE_MAX, 5, 5, 0);
    clear_both();
    for (uint32_t id = 0; id <= NODE_MAX; id++) {
        cr_assert(network.cut[id] == 0);
        cr_assert(network_release(&network, (node_id)id, UINT64_MAX) == 0);
    }
    for (uint32_t i = 0; i < NETWORK_PACKETS_MAX; i++) cr_assert(put_both(1, 2, 8) != 0);
    cr_assert(put_both(1, 2, 8) == 0);
}

/* ---- packets in flight, and their names ---- */

static uint32_t fly(node_id source, node_id target) {
    uint64_t word = 7;
    uint32_t slot = network_put(&network, source, target, &word, sizeof word);
    network_fly(&network, slot);
    return slot;
}

/* Goal: a packet in flight is named by its link and its age. A copy is younger than all packets
 * that leave in the same action, and older than those of the next one. Method: two packets on one
 * link, a copy of the first one made between them, a packet on another link, and one of a later
 * action. */
Test(network, a_copy_has_the_marks_of_its_original_and_not_of_its_slot) {
    for (int mark = 1; mark >= 0; mark--) {
        network_clear(&network);
        network_begin_action(&network);
        const uint32_t slot = fly(1, 2);
        network.packets[slot].is_of_timer = network.packets[slot].is_segment = mark;
        const struct packet *copy = &network.packets[network_copy(&network, slot)];
        cr_assert(copy->is_of_timer == mark && copy->is_segment == mark);
    }
}

Test(network, packets_in_flight_have_an_age) {
    network_clear(&network);
    network_begin_action(&network);
    uint32_t first = fly(1, 2), copy = network_copy(&network, first), other = fly(1, 3);
    uint32_t second = fly(1, 2);
    network_begin_action(&network);
    uint32_t later = fly(1, 2);
    const uint32_t in_order[] = {first, second, copy, later};
    for (uint32_t i = 0; i < 4; i++) {
        cr_assert(network_age(&network, in_order[i]) == i + 1);
        cr_assert(network_find(&network, 1, 2, i + 1) == in_order[i]);
    }
    cr_assert(network_age(&network, other) == 1 && network_find(&network, 1, 3, 1) == other);
    cr_assert(network_find(&network, 1, 2, 5) == 0 && network_find(&network, 2, 1, 1) == 0);
    network_free(&network, first);
    cr_assert(network_age(&network, later) == 3 && network_find(&network, 1, 2, 1) == second);
    network_drop_all(&network);
    cr_assert(network_find(&network, 1, 2, 1) == 0 && network_find(&network, 1, 3, 1) == 0);
}

/* Goal: a packet that is held back is not in flight. Method: one packet is held back, and all
 * packets in flight are dropped. */
Test(network, held_packets_are_not_in_flight) {
    uint64_t word = 7;
    network_clear(&network);
    uint32_t slot = network_put(&network, 1, 2, &word, sizeof word);
    network_hold(&network, slot, 5);
    cr_assert(network_find(&network, 1, 2, 1) == 0);
    network_drop_all(&network);
    cr_assert(network_release(&network, 1, 5) == slot);
}

/* Goal: packets of all sizes keep their bytes side by side, and one that is kept outlives its slot. */
Test(network, packets_of_all_sizes_keep_their_bytes) {
    enum { WORDS = NODE_PACKET_MAX / 8 };
    static uint64_t words[2 * WORDS + 1];
    static struct kept_packet kept;
    for (uint32_t i = 0; i <= 2 * WORDS; i++) words[i] = i;
    network_clear(&network);
    for (uint32_t i = 1; i <= WORDS; i++)
        for (int twice = 0; twice < 2; twice++)
            network_put(&network, 1, 2, &words[i], (uint16_t)(8 * i));
    for (uint32_t slot = 2 * WORDS; slot > 0; slot--) {
        size_t count = (slot + 1) / 2;
        packet_keep(network_packet(&network, slot), &kept);
        network_free(&network, slot);
        cr_assert_eq(network_put(&network, 1, 2, words, kept.packet.size), slot);
        cr_assert_arr_eq(kept.packet.bytes, &words[count], 8 * count, "%zu words", count);
    }
}
