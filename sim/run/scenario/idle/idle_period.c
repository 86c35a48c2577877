/* idle_period.c - samples the nodes in the windows of growth.h, and selects the growth that counts.
 *
 * Most clusters are steady, and cost only an eighth of the period. Each further window runs only if something has
 * gained in the one before. */
#include "idle_period.h"

#include "check/describe/node_text.h"
#include "cluster/workload/client.h"
#include "growth.h"

enum {
    WINDOWS_MIN = 5,
    OPTIONAL_WINDOWS = 3,
    /* The samples of a window lie a sixteenth of it apart, at its end. The lowest one counts. */
    SAMPLES = 4,
    SAMPLE_SHARE = 16,
    NODE_EVENTS_MAX = 4096 /* In each election timeout. More are a storm. */
};

/* The node 0 stands for the heap that libraries share with the simulator. */
struct idle_period {
    struct observer observer; /* First: the observer is this. */
    struct player *player;
    struct cluster *cluster;
    uint32_t windows_left;
    uint64_t timeouts; /* The length of the present window. */
    struct usage lowest[NODE_MAX + 1];
    uint64_t packets[NODE_MAX + 1], bytes[NODE_MAX + 1];
    struct growth nodes[NODE_MAX + 1];
};

/* ---- measuring ---- */

/* The simulated TCP repeats more and more bytes on a cut link, so only the packets that arrive count. */
static void count_traffic(struct observer *self, const struct cluster *c,
                          const struct performed *p) {
    struct idle_period *idle = (struct idle_period *)self;
    (void)c;
    if (p->action->type != ACTION_DELIVER || p->fact_count == 0) return;
    idle->packets[p->packet->source]++;
    idle->bytes[p->packet->source] += p->packet->whole_size;
}

static struct usage measure(const struct idle_period *idle, node_id id) {
    const struct cluster *c = idle->cluster;
    uint64_t (*allocated_bytes)(void) = idle->player->options->allocated_bytes;
    struct usage u = {0};
    if (id == 0 && allocated_bytes != nullptr && node_facts(c->impl)->shares_heap)
        u.amounts[RESOURCE_HEAP] = allocated_bytes();
    if (id == 0 || !c->processes[id].is_alive) return u;
    const struct files *files = c->disk_driver->files(c, id);
    if (files != nullptr) files_measure(files, &u);
    if (c->driver->measure != nullptr) c->driver->measure(c, id, &u);
    return u;
}

static void take_sample(struct idle_period *idle, bool is_first) {
    for (node_id id = 0; id <= cluster_count(idle->cluster); id++) {
        const struct usage now = measure(idle, id);
        uint64_t *lowest = idle->lowest[id].amounts;
        for (enum resource r = 0; r < RESOURCE_COUNT; r++)
            if (is_first || now.amounts[r] < lowest[r]) lowest[r] = now.amounts[r];
    }
}

static void end_window(struct idle_period *idle) {
    for (node_id id = 0; id <= cluster_count(idle->cluster); id++) {
        uint64_t *amounts = idle->lowest[id].amounts;
        amounts[RESOURCE_PACKETS] = idle->packets[id] * TRAFFIC_TIMEOUTS / idle->timeouts;
        amounts[RESOURCE_BYTES] = idle->bytes[id] * TRAFFIC_TIMEOUTS / idle->timeouts;
        idle->packets[id] = idle->bytes[id] = 0;
        growth_add(&idle->nodes[id], &idle->lowest[id]);
    }
}

/* Returns false after a storm, which it describes. */
static bool run_window(struct idle_period *idle, struct text *t) {
    struct cluster *c = idle->cluster;
    const uint64_t from_us = c->clock_us, length_us = idle->timeouts * c->config.election_us_min;
    const uint64_t events = NODE_EVENTS_MAX * idle->timeouts * cluster_count(c);
    const uint64_t events_max = c->events + events;
    client_pause(c, length_us);
    for (uint32_t i = 1; i <= SAMPLES; i++) {
        const uint64_t until_us = from_us + length_us - (SAMPLES - i) * length_us / SAMPLE_SHARE;
        while (c->events < events_max && player_run_event(idle->player, until_us)) continue;
        if (idle->player->has_ended) return true;
        if (c->events >= events_max) {
            text_add(t, "the nodes have a storm of %llu events in %s", (unsigned long long)events,
                     seconds_text(c->clock_us - from_us).text);
            return false;
        }
        take_sample(idle, i == 1);
    }
    end_window(idle);
    return true;
}

/* ---- judging ---- */

static node_set find_down(const struct cluster *c) {
    node_set down = 0;
    FOR_EACH_NODE (id, cluster_ids(c))
        if (!cluster_listens(c, id)) down |= node_bit(id);
    return down;
}

static node_set find_isolated(const struct cluster *c) {
    node_set isolated = 0;
    FOR_EACH_NODE (id, cluster_ids(c))
        if ((c->network.cut[id] | node_bit(id)) == cluster_ids(c) && cluster_count(c) > 1)
            isolated |= node_bit(id);
    return isolated;
}

static bool is_disturbed(const struct cluster *c) {
    FOR_EACH_NODE (id, cluster_ids(c))
        if (c->network.cut[id] != 0) return true;
    return find_down(c) != 0;
}

static bool has_growing_disk(const struct idle_period *idle, node_set nodes) {
    FOR_EACH_NODE (id, nodes)
        if (growth_judge(&idle->nodes[id], RESOURCE_DISK, idle->windows_left) != GROWTH_NONE)
            return true;
    return false;
}

/* The simulator keeps each unsynced write in its heap, even if it overwrites an earlier one. */
static bool has_many_unsynced(const struct cluster *c) {
    constexpr int WRITES_MAX = 32;
    FOR_EACH_NODE (id, cluster_ids(c))
        if (c->disk_driver->unsynced(c, id) > WRITES_MAX) return true;
    return false;
}

/* Without a peer, a node may log each failed attempt, and store the term of each election. Its files also take memory:
 * its own if it maps or caches them, and that of the simulator. */
static enum growth_state judge(const struct idle_period *idle, node_id id, enum resource r) {
    const struct cluster *c = idle->cluster;
    if (r == RESOURCE_DISK && is_disturbed(c)) return GROWTH_NONE;
    if (id == 0 && has_many_unsynced(c)) return GROWTH_NONE;
    if (r >= RESOURCE_HEAP && r <= RESOURCE_COLLECTED &&
        has_growing_disk(idle, id == 0 ? cluster_ids(c) : node_bit(id)))
        return GROWTH_NONE;
    return growth_judge(&idle->nodes[id], r, idle->windows_left);
}

/* Returns the nodes whose resource has at least that state. */
static node_set find_growing(const struct idle_period *idle, enum resource r,
                             enum growth_state least) {
    node_set nodes = 0;
    for (node_id id = 0; id <= cluster_count(idle->cluster); id++)
        if (judge(idle, id, r) >= least) nodes |= (node_set)1 << id;
    return nodes;
}

/* Returns RESOURCE_COUNT if no resource has at least that state. */
static enum resource find_resource(const struct idle_period *idle, enum growth_state least) {
    enum resource r = 0;
    while (r < RESOURCE_COUNT && find_growing(idle, r, least) == 0) r++;
    return r;
}

/* ---- words ---- */

static void add_idle_condition(struct text *t, node_set nodes, const char *condition) {
    if (nodes == 0) return;
    text_add(t, ", while %s %s %s", nodes_text(nodes).text,
             node_set_count(nodes) == 1 ? "is" : "are", condition);
}

/* A level dates from the first sample of its window, and a rate from the middle. The newest window is eight times as long
 * as the oldest, and ends seven of its quarters later. */
static uint64_t span_us(const struct idle_period *idle, enum resource r) {
    const uint64_t length_us = idle->timeouts * idle->cluster->config.election_us_min;
    const uint64_t lag_us =
        r >= RESOURCE_PACKETS ? length_us / 2 : (SAMPLES - 1) * length_us / SAMPLE_SHARE;
    return 7 * length_us / 4 - 7 * lag_us / 8;
}

/* A leak in a node explains the growth of the heap, so the first resource is the most telling one. */
static void describe_idle_period(const struct idle_period *idle, struct text *t) {
    const struct cluster *c = idle->cluster;
    const enum resource r = find_resource(idle, GROWTH_STEADY);
    const node_set nodes = find_growing(idle, r, GROWTH_STEADY) & cluster_ids(c);
    const node_id id = nodes != 0 ? node_set_first(nodes) : 0;
    text_add(t, "the %s of %s went ", growth_noun(r),
             id != 0 ? nodes_text(node_bit(id)).text : "all nodes together");
    growth_add_text(t, &idle->nodes[id], r, span_us(idle, r), c->config.election_us_min);
    if (node_set_count(nodes) > 1)
        text_add(t, " (also growing: %s)", nodes_text(nodes & ~node_bit(id)).text);
    add_idle_condition(t, find_down(c), "down or paused");
    add_idle_condition(t, find_isolated(c) & ~find_down(c), "cut off");
}

/* ---- the period ---- */

static bool watch(struct idle_period *idle, struct text *t) {
    for (uint32_t window = 1;; window++) {
        idle->windows_left--;
        if (!run_window(idle, t)) return false;
        if (idle->player->has_ended) return true;
        const enum growth_state enough = idle->windows_left == 0 ? GROWTH_STEADY : GROWTH_LARGE;
        if (window >= WINDOWS_MIN && find_resource(idle, enough) != RESOURCE_COUNT) {
            describe_idle_period(idle, t);
            return false;
        }
        if (idle->windows_left == 0) return true;
        if (idle->windows_left <= OPTIONAL_WINDOWS && window >= WINDOWS_MIN &&
            find_resource(idle, GROWTH_POSSIBLE) == RESOURCE_COUNT)
            return true;
        if (window > 1) idle->timeouts *= 2;
    }
}

bool idle_period_run(struct player *p, uint64_t time_us, struct text *growth) {
    struct cluster *c = p->simulator->cluster;
    struct idle_period idle = {.observer = {count_traffic, c->observer},
                               .player = p,
                               .cluster = c,
                               .windows_left = WINDOWS_MIN,
                               .timeouts = 1};
    while (time_us / c->config.election_us_min >> idle.windows_left != 0) idle.windows_left++;
    c->observer = &idle.observer;
    const bool is_steady = watch(&idle, growth);
    c->observer = idle.observer.next;
    return is_steady;
}
