/* state_codec.c - decodes a state into the simulator, performs a transition, and encodes the parts
 * that have changed. */
#include "state_codec.h"

#include <assert.h>
#include <string.h>

#include "check/rules/stepped/check_checkpoint.h"

/* ---- packets ---- */

/* The interned form of a packet: its link in one word, and then its payload. */
struct encoded_packet {
    uint64_t link;
    alignas(8) unsigned char bytes[NODE_PACKET_MAX];
};
constexpr int LINK_SIZE = offsetof(struct encoded_packet, bytes);

static struct encoded_packet encode_packet(const struct packet *p) {
    struct encoded_packet s = {.link = (uint64_t)p->source << 8 | p->target};
    memcpy(s.bytes, p->bytes, p->size);
    return s;
}

/* A packet's id combines the number of its interned bytes with its target. */
static uint32_t packet_number(uint32_t packet) { return packet / (NODE_MAX + 1); }

uint32_t state_codec_find_packet(const struct state_codec *s, const struct cluster *c,
                                 uint32_t packet) {
    uint32_t number = packet_number(packet);
    size_t size = intern_size(&s->packets, number);
    uint32_t slot;
    for (uint64_t order = 0; (slot = network_after(&c->network, order)) != 0;) {
        const struct packet *p = &c->network.packets[slot];
        struct encoded_packet string = encode_packet(p);
        order = p->order;
        if (p->size + (size_t)LINK_SIZE != size) continue;
        if (memcmp(&string, intern_at(&s->packets, number), size) == 0) return slot;
    }
    return 0;
}

/* Puts the packet into flight, and returns its slot. The implementation states its promise again.
 */
static uint32_t inject_packet(struct state_codec *s, uint32_t packet) {
    struct cluster *c = s->simulator->cluster;
    uint32_t number = packet_number(packet);
    const struct encoded_packet *string = intern_at(&s->packets, number);
    uint16_t size = (uint16_t)(intern_size(&s->packets, number) - LINK_SIZE);
    uint32_t slot = network_put(&c->network, (node_id)(string->link >> 8), (node_id)string->link,
                                string->bytes, size);
    struct packet *p = network_packet(&c->network, slot);
    p->has_promise = c->impl->promise(p->bytes, p->size, &p->promise);
    network_fly(&c->network, slot);
    return slot;
}

/* Takes all packets in flight out of the network, and writes their numbers in ascending order.
 * Returns how many there are. */
static uint32_t collect_packets(struct state_codec *s, uint32_t *out) {
    struct network *n = &s->simulator->cluster->network;
    uint32_t count = 0;
    for (uint32_t slot = 1; slot <= n->used; slot++) {
        const struct packet *p = network_packet(n, slot);
        if (p->order == 0) continue;
        struct encoded_packet string = encode_packet(p);
        uint32_t number = intern_add(&s->packets, &string, LINK_SIZE + (size_t)p->size);
        uint32_t packet = number * (NODE_MAX + 1) + p->target;
        uint32_t position = count++;
        for (; position > 0 && out[position - 1] > packet; position--)
            out[position] = out[position - 1];
        out[position] = packet;
        network_free(n, slot);
    }
    return count;
}

/* ---- parts ---- */

#define PART_NONE UINT32_MAX
constexpr int PART_SIZE_MAX = 1 << 17;

static void invalidate_parts(struct state_codec *s) { memset(s->loaded, 0xff, sizeof s->loaded); }

void state_codec_invalidate(struct state_codec *s) {
    struct simulator *sim = s->simulator;
    invalidate_parts(s);
    network_drop_all(&sim->cluster->network);
    checks_reset(sim->checks, sim->enabled, &s->config);
}

/* The tree of entries, with which the world begins, and to which all parts refer. */
static bool has_same_tree(const struct state_codec *s, uint32_t world, uint32_t other) {
    uint32_t size = part_info(s, world)->tree_size;
    return size == part_info(s, other)->tree_size &&
           memcmp(intern_at(&s->parts, world), intern_at(&s->parts, other), size) == 0;
}

static void decode_world(struct state_codec *s, uint32_t number) {
    struct cluster *c = s->simulator->cluster;
    struct checks *k = s->simulator->checks;
    struct bytes_reader r =
        bytes_open(intern_at(&s->parts, number), intern_size(&s->parts, number));
    bool is_loaded = true;
    if (s->loaded[0] != PART_NONE && has_same_tree(s, s->loaded[0], number)) {
        r.position = part_info(s, number)->tree_size;
    } else {
        invalidate_parts(s);
        is_loaded = checks_load_part(k, c, 0, &r);
    }
    is_loaded = is_loaded && cluster_load_part(c, 0, &r) &&
                checks_load_part(k, c, (node_id)(checks_parts(c) - 1), &r);
    assert(is_loaded);
    s->loaded[0] = number;
}

static void decode_node(struct state_codec *s, node_id id, uint32_t number) {
    struct cluster *c = s->simulator->cluster;
    struct bytes_reader r =
        bytes_open(intern_at(&s->parts, number), intern_size(&s->parts, number));
    s->node_calls++;
    bool is_loaded =
        cluster_load_part(c, id, &r) && checks_load_part(s->simulator->checks, c, id, &r);
    s->node_calls++;
    assert(is_loaded);
    s->loaded[id] = number;
}

void state_codec_decode(struct state_codec *s, const struct state *state) {
    if (s->loaded[0] != state->world) decode_world(s, state->world);
    for (node_id id = 1; id <= s->nodes; id++)
        if (s->loaded[id] != state->nodes[id - 1].part)
            decode_node(s, id, state->nodes[id - 1].part);
}

static uint32_t encode_projection(struct state_codec *s, node_id id) {
    unsigned char bytes[PART_SIZE_MAX];
    struct bytes_writer w = bytes_begin(bytes, sizeof bytes);
    checks_save_projection(s->simulator->checks, s->simulator->cluster, id, &w);
    assert(!w.is_full);
    return intern_add(&s->projections, bytes, w.size);
}

/* Interns the part of that node, or of the world if `id` is 0. Most parts do not change, so the
 * loaded one is compared first. */
static uint32_t add_part(struct state_codec *s, node_id id, const struct bytes_writer *w) {
    uint32_t old = s->loaded[id];
    assert(!w->is_full);
    if (old != PART_NONE && w->size == intern_size(&s->parts, old) &&
        memcmp(w->data, intern_at(&s->parts, old), w->size) == 0)
        return old;
    return intern_add(&s->parts, w->data, w->size);
}

/* `parts` and `part_infos` have the same order. */
constexpr int INFO_SIZE = sizeof(struct part_info) / sizeof(uint32_t);
static bool has_info(const struct state_codec *s, uint32_t part) {
    return part < s->part_infos.count / INFO_SIZE || s->part_infos.has_failed;
}

/* The term is written, too, since it depends on the tree as well. */
static uint32_t encode_node(struct state_codec *s, node_id id) {
    unsigned char bytes[PART_SIZE_MAX];
    const struct simulator *sim = s->simulator;
    uint64_t term = checks_electing_term(sim->checks, id);
    struct bytes_writer w = bytes_begin(bytes, sizeof bytes);
    s->node_calls++;
    cluster_save_part(sim->cluster, id, &w);
    s->node_calls++;
    checks_save_part(sim->checks, sim->cluster, id, &w);
    bytes_put(&w, term);
    uint32_t number = add_part(s, id, &w);
    if (!has_info(s, number)) {
        struct part_info info = {.term = term, .projection = encode_projection(s, id)};
        u32_list_add(&s->part_infos, &info, INFO_SIZE);
    }
    return s->part_infos.has_failed ? 0 : number;
}

/* Without the leaders of terms before `oldest`. */
static uint32_t encode_world(struct state_codec *s, uint64_t oldest) {
    unsigned char bytes[PART_SIZE_MAX];
    const struct simulator *sim = s->simulator;
    struct bytes_writer w = bytes_begin(bytes, sizeof bytes);
    checks_save_part(sim->checks, sim->cluster, 0, &w);
    struct part_info info = {.term = checks_next_leader(sim->checks, oldest),
                             .tree_size = (uint32_t)w.size};
    cluster_save_part(sim->cluster, 0, &w);
    checks_save_rest(sim->checks, oldest, &w);
    uint32_t number = add_part(s, 0, &w);
    if (!has_info(s, number)) {
        u32_list_add(&s->part_infos, &info, INFO_SIZE);
        uint32_t rest = info.term != UINT64_MAX ? encode_world(s, info.term + 1) : 0;
        if (!s->part_infos.has_failed) part_info(s, number)->rest = rest;
    }
    return s->part_infos.has_failed ? 0 : number;
}

uint32_t state_codec_prune_world(const struct state_codec *s, uint32_t world,
                                 const struct state_node *nodes) {
    uint64_t oldest = UINT64_MAX;
    if (part_info(s, world)->term == UINT64_MAX) return world;
    for (uint32_t i = 0; i < s->nodes; i++) {
        uint64_t term = part_info(s, nodes[i].part)->term;
        if (term < oldest) oldest = term;
    }
    while (part_info(s, world)->term < oldest) world = part_info(s, world)->rest;
    return world;
}

void state_codec_encode(struct state_codec *s, struct state *out) {
    uint32_t packets[NETWORK_PACKETS_MAX], world;
    invalidate_parts(s);
    world = encode_world(s, 0);
    for (node_id id = 1; id <= s->nodes; id++)
        out->nodes[id - 1] = (struct state_node){encode_node(s, id), inbox_empty(id)};
    out->world = state_codec_prune_world(s, world, out->nodes) & WORLD_MAX;
    uint32_t count = collect_packets(s, packets);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t *inbox = &out->nodes[packet_target(packets[i]) - 1].inbox;
        const struct inbox_insertion *insertion = inbox_add(&s->inboxes, *inbox, packets[i]);
        if (insertion != nullptr) *inbox = insertion->inbox;
    }
}

bool state_codec_begin(struct state_codec *s, struct simulator *simulator,
                       const struct bounds *bounds, bool is_symmetric, struct state *out) {
    *s = (struct state_codec){
        .simulator = simulator, .config = simulator->cluster->config, .bounds = *bounds};
    s->nodes = cluster_count(simulator->cluster);
    u32_list_grow(&s->part_infos, INFO_SIZE); /* The first part has a note in any case. */
    if (!intern_begin(&s->parts) || !intern_begin(&s->packets) || !intern_begin(&s->projections) ||
        !inboxes_begin(&s->inboxes, s->nodes) || s->part_infos.has_failed)
        return false;
    *out = (struct state){.touched = is_symmetric ? 0 : s->nodes & NODE_MAX};
    state_codec_encode(s, out);
    return !state_codec_has_failed(s);
}

void state_codec_free(struct state_codec *s) {
    intern_free(&s->parts);
    intern_free(&s->packets);
    intern_free(&s->projections);
    inboxes_free(&s->inboxes);
    u32_list_free(&s->part_infos);
}

size_t state_codec_memory(const struct state_codec *s) {
    return intern_memory(&s->parts) + intern_memory(&s->packets) + intern_memory(&s->projections) +
           inboxes_memory(&s->inboxes) + s->part_infos.count * sizeof s->part_infos.items[0];
}

/* ---- transitions ---- */

uint32_t state_codec_enabled(struct state_codec *s, const struct state *from, node_id id,
                             struct transition transitions[TRANSITIONS_MAX]) {
    state_codec_decode(s, from);
    return transitions_enabled(s->simulator->cluster, id, &s->bounds, from->used, transitions);
}

/* Encodes the changes of a transition. The checks' history of other nodes may have changed, too,
 * because it refers to the tree of entries, or because a check has updated it. */
static void encode_outcome(struct state_codec *s, const struct state *from, node_id id,
                           struct step_result *out) {
    uint32_t first = 1, last = s->nodes;
    bool has_changed = false;
    out->world = encode_world(s, 0);
    if (s->reach != REACH_PARTS) first = last = id;
    for (uint32_t i = first; i <= last; i++) {
        s->loaded[i] = encode_node(s, (node_id)i);
        has_changed |= s->loaded[i] != from->nodes[i - 1].part;
    }
    out->part = s->loaded[id];
    out->sent_count = collect_packets(s, out->words);
    memcpy(&out->words[out->sent_count], &s->loaded[1], s->nodes * sizeof s->loaded[0]);
    has_changed |= out->world != from->world || out->sent_count > 0;
    if (has_changed) out->scope = out->world == from->world ? OUTCOME_LOCAL : OUTCOME_NODE;
    if (has_changed && s->reach == REACH_PARTS) out->scope = OUTCOME_ALL;
    out->may_change_world =
        out->scope != OUTCOME_LOCAL ||
        part_info(s, out->part)->term != part_info(s, from->nodes[id - 1].part)->term;
    s->loaded[0] = out->world;
    s->loaded[id] =
        PART_NONE; /* Data outside the checkpoint must not affect the next transition. */
}

bool state_codec_perform(struct state_codec *s, const struct state *from, node_id id,
                         const struct explore_step *step, struct step_result *out) {
    const struct simulator *sim = s->simulator;
    struct transition transition = step->transition;
    state_codec_decode(s, from);
    if (step->is_delivery)
        transition = (struct transition){.action = {.type = ACTION_DELIVER, .node = id},
                                         .bound = BOUND_COUNT};
    if (step->is_delivery) transition.action.slot = inject_packet(s, step->packet);
    *out = (struct step_result){.node = id, .bound = (uint8_t)transition.bound};
    s->performed++;
    checks_reach(sim->checks);
    s->node_calls++;
    bool is_possible = transition_perform(s->simulator, &transition);
    if (is_possible) checks_compare_node(sim->checks, sim->cluster, id);
    s->node_calls++;
    if (checks_violation(sim->checks) != nullptr || checks_undecided(sim->checks) != nullptr)
        return false;
    s->reach = checks_reach(sim->checks);
    if (is_possible) encode_outcome(s, from, id, out);
    else state_codec_invalidate(s);
    return true;
}
