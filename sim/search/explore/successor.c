/* successor.c - looks up the events of many states, and writes their successors.
 *
 * A transition costs a few lookups in tables that exceed the CPU cache, and unpredictable branches.
 * About 30 states, with 120 events and 80 transitions, therefore pass each stage together:
 *
 *     list_events         writes a query for each event outside the sleep set
 *     look_up_events      finds the outcomes, and lists their transitions
 *     resolve_dependent   finds the outcomes that depend on other nodes    a quarter of them
 *     write_successors    copies the states, and changes the acting node
 *     apply_world         changes the world                                a fifth of them
 *     send_packets        adds the sent packets to the inboxes             less than half of them
 *
 * A stage selects the input of a later one without a branch: `list[count] = x; count +=
 * is_wanted`. */
#include "successor.h"

#include "sleep_set.h"

/* ---- one transition ---- */

/* The touched nodes and the first untouched one may act: see state_codec.h. */
static uint32_t active_nodes(const struct state_codec *codec, const struct state *s) {
    return s->touched < codec->nodes ? s->touched + 1u : codec->nodes;
}

/* True if the bounds allow another duplicate. */
static bool may_duplicate(const struct state_codec *codec, const struct state *s) {
    uint32_t most = codec->bounds.most[BOUND_DUPLICATES];
    return most > 0 && bound_used(s->used, BOUND_DUPLICATES) < most;
}

/* A request that names other nodes breaks the symmetry of all of them. */
static inline void apply_node(const struct state_codec *codec, const struct step_result *o,
                              struct state *to) {
    to->nodes[o->node - 1].part = o->part;
    to->used += bound_units[o->bound];
    if (to->touched == codec->nodes) return;
    bool is_about_others = o->bound == BOUND_CHANGES || o->bound == BOUND_TRANSFERS;
    uint32_t touched = is_about_others ? codec->nodes : o->node;
    if (to->touched < touched) to->touched = touched & NODE_MAX;
}

/* The nodes determine which leaders the world must still record. */
static void apply_world(const struct state_codec *codec, const struct step_result *o,
                        struct state *to) {
    for (uint32_t i = 0; o->scope == OUTCOME_ALL && i < codec->nodes; i++)
        to->nodes[i].part = o->words[o->sent_count + i];
    to->world = state_codec_prune_world(codec, o->world, to->nodes) & WORLD_MAX;
}

static bool apply_packets(struct state_codec *codec, const struct step_result *o,
                          struct state_node *nodes) {
    const uint32_t *packets = o->words;
    for (uint32_t i = 0; i < o->sent_count; i++) {
        uint32_t *inbox = &nodes[packet_target(packets[i]) - 1].inbox;
        const struct inbox_insertion *insertion = inbox_add(&codec->inboxes, *inbox, packets[i]);
        if (insertion == nullptr) return false;
        *inbox = insertion->inbox;
    }
    return true;
}

bool successor_apply(struct state_codec *codec, const struct step_result *o, struct state *to) {
    apply_node(codec, o, to);
    if (o->may_change_world) apply_world(codec, o, to);
    return apply_packets(codec, o, to->nodes);
}

/* ---- cache misses ---- */

/* `inbox` is that of the node before it sends. */
static bool compute_transition(struct transition_cache *p, const struct state *s,
                               const struct step_result *o, uint32_t inbox) {
    struct state_node nodes[NODE_MAX];
    if (outcome_is_dependent(o)) o = transition_cache_resolve(p, s, o);
    if (o == nullptr || o->sent_count == 0) return o != nullptr;
    memcpy(nodes, s->nodes, p->codec.nodes * sizeof nodes[0]);
    nodes[o->node - 1].inbox = inbox;
    return apply_packets(&p->codec, o, nodes);
}

static bool compute_event(struct transition_cache *p, const struct state *s, node_id id,
                          struct inbox_event event) {
    const struct outcomes *answer = transition_cache_get(p, s, id, event.packet);
    if (answer == nullptr) return false;
    const struct step_result *o = (const void *)answer->words;
    for (uint32_t i = 0; i < answer->count; i++, o = step_result_next(o, p->codec.nodes)) {
        if (!compute_transition(p, s, o, event.rest)) return false;
        if (may_duplicate(&p->codec, s) && !compute_transition(p, s, o, s->nodes[id - 1].inbox))
            return false;
    }
    return true;
}

bool successors_compute(struct transition_cache *p, const struct state *s) {
    struct sleep_bits bits;
    sleep_bits_begin(&bits, p->codec.nodes);
    for (node_id id = 1; id <= active_nodes(&p->codec, s); id++) {
        const struct inbox_event own = {.rest = s->nodes[id - 1].inbox};
        const struct inbox_events *events = inbox_get_events(&p->codec.inboxes, own.rest);
        if (events == nullptr) return false;
        for (uint32_t i = 0, bit = bits.first[id]; i <= events->count;
             i++, bit = sleep_next(&bits, id, bit))
            if (!(s->sleep_set & bit) &&
                !compute_event(p, s, id, i == 0 ? own : events->items[i - 1]))
                return false;
    }
    return !transition_cache_has_failed(p);
}

/* ---- many transitions ---- */

/* A state is copied in pieces of this many words. The last piece may extend beyond the state. */
constexpr int COPY_WORDS = 12;

/* A state that is being expanded. */
struct source {
    uint32_t self_loops, local; /* The events looked up so far: see sleep_set.h. */
    uint32_t count;             /* The successors that are written. */
    bool is_known, may_duplicate;
    const struct inbox_events *events[NODE_MAX]; /* By node, from 0; nullptr: not known. */
    uint32_t words[STATE_SIZE_MAX +
                   COPY_WORDS]; /* `parent` holds its own number, as its successors need it. */
};
static struct state *source_state(struct source *from) { return (void *)from->words; }

struct group_event {
    struct source *from;
    uint32_t bit, inbox; /* The node's inbox after the event. */
};

struct group_transition {
    const struct step_result *outcome;
    struct source *from;
    struct state *to;
    uint32_t sleep_set, inbox; /* INBOX_SAME: the delivered packet is duplicated. */
};
#define INBOX_SAME UINT32_MAX

/* The events and transitions that wait for their next stage. `queries` and `events` have the same
 * order. */
struct group {
    const struct transition_cache *cache;
    const struct state_codec *codec;
    const struct state_set *set;
    struct u32_list *out;
    struct sleep_bits bits;
    struct query queries[FIND_MAX];
    struct group_event events[FIND_MAX];
    struct group_transition transitions[FIND_MAX];
};

/* Replaces dependent outcomes by the actual ones. */
static void resolve_dependent(struct group *g, size_t transition_count) {
    static const struct step_result none = {.scope = OUTCOME_NONE};
    const struct transition_cache *p = g->cache;
    struct group_transition *dependent[FIND_MAX];
    uint32_t keys[FIND_MAX * DEPENDENT_KEY_MAX];
    const void *answers[FIND_MAX];
    size_t count = 0, size = p->dependent.key_size;
    for (struct group_transition *m = g->transitions; m < g->transitions + transition_count; m++) {
        dependent[count] = m;
        count += outcome_is_dependent(m->outcome);
    }
    for (size_t i = 0; i < count; i++)
        transition_cache_dependent_key(p, source_state(dependent[i]->from), dependent[i]->outcome,
                                       &keys[i * size]);
    u32_map_find_all(&p->dependent, keys, size, count, answers);
    for (size_t i = 0; i < count; i++) {
        const struct step_result *o = answers[i];
        if (o != nullptr && outcome_is_dependent(o))
            o = transition_cache_find_dependent(p, source_state(dependent[i]->from), o);
        if (o == nullptr) dependent[i]->from->is_known = false;
        dependent[i]->outcome = o != nullptr ? o : &none;
    }
}

/* Every transition sends its first packet, then those that have one send their second, and so
 * on. */
static void send_packets(const struct group *g, const struct group_transition **transitions,
                         size_t count) {
    for (uint32_t sent = 0; count > 0; sent++) {
        struct insertion_key keys[FIND_MAX];
        const void *insertions[FIND_MAX];
        size_t left = 0;
        for (size_t i = 0; i < count; i++) {
            uint32_t packet = transitions[i]->outcome->words[sent];
            keys[i] = (struct insertion_key){
                transitions[i]->to->nodes[packet_target(packet) - 1].inbox, packet};
        }
        u32_map_find_all(&g->codec->inboxes.insertions, keys, INSERTION_KEY_SIZE, count,
                         insertions);
        for (size_t i = 0; i < count; i++) {
            const struct group_transition *m = transitions[i];
            const struct inbox_insertion *insertion = insertions[i];
            node_id id = packet_target(keys[i].packet);
            if (insertion == nullptr) {
                m->from->is_known = false;
                continue;
            }
            m->to->nodes[id - 1].inbox = insertion->inbox;
            m->to->sleep_set = sleep_insert(&g->bits, m->to->sleep_set, id, insertion->event);
            transitions[left] = m;
            left += sent + 1 < m->outcome->sent_count;
        }
        count = left;
    }
}

static void write_state(const struct group *g, const struct group_transition *m) {
    struct state *to = m->to;
    const uint32_t *from = m->from->words;
    size_t size = g->set->state_size;
    memcpy(to, from, COPY_WORDS * sizeof from[0]);
    for (size_t i = COPY_WORDS; i < size; i += COPY_WORDS)
        memcpy((uint32_t *)to + i, from + i, COPY_WORDS * sizeof from[0]);
    apply_node(g->codec, m->outcome, to);
    to->sleep_set = m->sleep_set;
    if (m->inbox == INBOX_SAME) to->used += bound_units[BOUND_DUPLICATES];
    else to->nodes[m->outcome->node - 1].inbox = m->inbox;
}

static void write_successors(struct group *g, size_t count) {
    const struct group_transition *world_changers[FIND_MAX], *senders[FIND_MAX];
    size_t world_changer_count = 0, sender_count = 0, stride = 1 + g->set->state_size;
    uint32_t *begin = u32_list_next(g->out, count * stride + COPY_WORDS), *end = begin;
    if (begin == nullptr) return;
    resolve_dependent(g, count);
    for (struct group_transition *m = g->transitions; m < g->transitions + count; m++) {
        if (m->outcome->scope == OUTCOME_NONE) continue;
        world_changers[world_changer_count] = senders[sender_count] = m;
        world_changer_count += m->outcome->may_change_world;
        sender_count += m->outcome->sent_count > 0;
        m->from->count++;
        m->to = candidate_state(end);
        end += stride;
        write_state(g, m);
    }
    for (size_t i = 0; i < world_changer_count; i++)
        apply_world(g->codec, world_changers[i]->outcome, world_changers[i]->to);
    send_packets(g, senders, sender_count);
    for (uint32_t *candidate = begin; candidate < end; candidate += stride)
        candidate_hash(g->set, candidate);
    g->out->count = (size_t)(end - g->out->items);
}

/* Appends the transitions of an event to the `count` listed ones, and returns the new count. */
static size_t list_transitions(struct group *g, size_t count, size_t event,
                               const struct outcomes *answer) {
    struct source *from = g->events[event].from;
    const struct step_result *o = (const void *)answer->words;
    for (uint32_t left = answer->count;; o = step_result_next(o, g->codec->nodes)) {
        uint32_t sleep_set = sleep_after(&g->bits, o, from->self_loops, from->local);
        g->transitions[count++] =
            (struct group_transition){o, from, nullptr, sleep_set, g->events[event].inbox};
        if (from->may_duplicate && g->queries[event].node == 0)
            g->transitions[count++] =
                (struct group_transition){o, from, nullptr, sleep_set, INBOX_SAME};
        if (count + 2 > FIND_MAX) {
            write_successors(g, count);
            count = 0;
        }
        if (--left == 0) return count;
    }
}

static void look_up_events(struct group *g, size_t count) {
    const void *answers[FIND_MAX];
    size_t effective[FIND_MAX], effective_count = 0, transition_count = 0;
    u32_map_find_all(&g->cache->known, g->queries, QUERY_SIZE, count, answers);
    for (size_t i = 0; i < count; i++) {
        const struct outcomes *answer = answers[i];
        const struct group_event e = g->events[i];
        if (answer == nullptr) {
            e.from->is_known = false;
            continue;
        }
        e.from->self_loops |= e.bit * (answer->count == 0);
        e.from->local |= e.bit * answer->is_local;
        effective[effective_count] = i;
        effective_count += answer->count > 0;
    }
    for (size_t i = 0; i < effective_count; i++)
        transition_count =
            list_transitions(g, transition_count, effective[i], answers[effective[i]]);
    write_successors(g, transition_count);
}

/* Adds the events of a node to the `count` that are listed, and returns their new number. */
static size_t list_node(struct group *g, size_t count, struct source *from, uint32_t id,
                        const struct inbox_events *events) {
    const struct state *s = source_state(from);
    struct query query = query_of_node(s, id);
    uint32_t bit = g->bits.first[id], inbox = s->nodes[id - 1].inbox, sleep_set = s->sleep_set;
    for (const struct inbox_event *e = events->items, *end = e + events->count;; e++) {
        g->queries[count] = query;
        g->events[count] = (struct group_event){from, bit, inbox};
        count += !(sleep_set & bit);
        if (count == FIND_MAX) {
            look_up_events(g, count);
            count = 0;
        }
        if (e == end) return count;
        query.node = 0;
        query.detail = e->packet;
        inbox = e->rest;
        bit = sleep_next(&g->bits, id, bit);
    }
}

/* Appends the events of a state. They are looked up together, or always in the same portions,
 * because its sleep sets must not depend on the states before it. */
static size_t list_events(struct group *g, size_t count, struct source *from) {
    const struct state *s = source_state(from);
    uint32_t active = active_nodes(g->codec, s);
    size_t most = count + active;
    for (uint32_t i = 0; i < active; i++) {
        if (from->events[i] == nullptr) return count;
        most += from->events[i]->count;
    }
    if (most > FIND_MAX) {
        look_up_events(g, count);
        count = 0;
    }
    from->is_known = true;
    for (uint32_t i = 0; i < active; i++) count = list_node(g, count, from, i + 1, from->events[i]);
    return count;
}

static void load_source(const struct group *g, uint32_t number, struct source *out) {
    const struct state *s = state_get(g->set, number, out->words);
    source_state(out)->parent = number;
    out->self_loops = s->sleep_set;
    out->local = out->count = 0;
    out->is_known = false;
    out->may_duplicate = may_duplicate(g->codec, s);
    for (uint32_t i = 0; i < g->codec->nodes; i++) {
        out->events[i] = inbox_find_events(&g->codec->inboxes, s->nodes[i].inbox);
        __builtin_prefetch(out->events[i]);
    }
}

void successors_look_up(const struct transition_cache *p, const struct state_set *set,
                        uint32_t first, uint32_t count, struct u32_list *out,
                        struct successor_list *lists) {
    constexpr int SOURCES_MAX = 28; /* With three nodes, their events seldom exceed FIND_MAX. */
    struct group g = {.cache = p, .codec = &p->codec, .set = set, .out = out};
    sleep_bits_begin(&g.bits, p->codec.nodes);
    for (uint32_t i = 0; i < count;) {
        struct source sources[SOURCES_MAX], *end = sources;
        size_t events = 0, begin = out->count;
        for (; i < count && end < sources + SOURCES_MAX; i++)
            if (lists[i].begin == SUCCESSORS_UNKNOWN) load_source(&g, first + i, end++);
        for (struct source *from = sources; from < end; from++)
            events = list_events(&g, events, from);
        look_up_events(&g, events);
        for (struct source *from = sources; from < end; from++) {
            if (from->is_known)
                lists[source_state(from)->parent - first] =
                    (struct successor_list){(uint32_t)begin, from->count};
            begin += from->count * (1 + set->state_size);
        }
    }
}
