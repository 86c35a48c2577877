/* fault_summary.c - collects the kinds of faults of a run (FAULT_KINDS in action.h). Most kinds
 * follow from the row of an action. Crashes, partitions and reordering follow from its effects, and
 * delays and pauses also from what does not happen (implied_delays.h). Those of the runtimes follow
 * from their settings, which shrinking removes unless they are needed. */
#include "fault_summary.h"

static_assert((int)FAULT_KIND_COUNT <= 32, "a set of kinds is one word");

#define FAULT_KIND_NAME(kind, name) [FAULT_##kind] = (name),
static const char *const fault_kind_names[FAULT_KIND_COUNT] = {FAULT_KINDS(FAULT_KIND_NAME)};

/* The liveness phase stops removed nodes, which does not count as a crash. Neither does an exit that
 * loses no write. An interrupted start has no facts. */
static bool has_crash(const struct cluster *c, const struct performed *p) {
    if (p->action->type == ACTION_INTERRUPT && !c->processes[p->action->node].is_alive) return true;
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count && !c->is_liveness_phase;
         f++)
        if (f->type == FACT_CRASH && (f->u.write != 0 || !record_is_exit(&c->record, f->node)))
            return true;
    return false;
}

/* Returns true if a link between two live nodes is cut. */
static bool has_cut(const struct cluster *c) {
    node_set alive = 0, cut = 0;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        if (!c->processes[id].is_alive) continue;
        alive |= node_bit(id);
        cut |= c->network.cut[id];
    }
    return (alive & cut) != 0;
}

/* An action without an effect is no fault. A delivery without facts has reached no node. */
static enum fault_kind kind_of(const struct fault_summary *summary, const struct cluster *c,
                               const struct action *a, uint32_t fact_count) {
    bool is_request = a->type == ACTION_RECONFIGURE || a->type == ACTION_TRANSFER;
    if (is_request && c->effects.refused) return FAULT_NONE;
    if (a->type == ACTION_DROP_ALL && !summary->has_packets) return FAULT_NONE;
    if (a->type == ACTION_DISCONNECT && node_set_has(summary->crashed, a->source))
        return FAULT_NONE;
    if (a->type == ACTION_CLOCK && a->u.slow == 0) return FAULT_NONE;
    if (a->type == ACTION_DELIVER && fact_count == 0 && c->processes[a->node].is_alive &&
        network_is_cut(&c->network, a->source, a->node))
        return FAULT_PARTITION;
    if (a->type == ACTION_DELIVER && a->nth > 1 && fact_count > 0 && c->is_manual)
        return FAULT_REORDER;
    return action_table[a->type].fault;
}

/* These settings slow the liveness phase down, and no action shows that. */
static bool is_slow(const struct cluster *c, const struct performed *p) {
    const struct cluster_config *config = &c->config;
    if (c->is_manual) return false;
    if (p->action->type == ACTION_SYNC && config->sync_us_max > config->heartbeat_us) return true;
    return p->action->type == ACTION_DELIVER && config->latency_us_max > config->heartbeat_us;
}

/* With `install-time` or `byte-time`, a step may leave its node blocked. */
static bool is_blocked(const struct cluster *c, const struct performed *p) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++)
        if (f->type == FACT_STEP && c->processes[f->node].resume_us > c->clock_us) return true;
    return false;
}

static void add_kind(struct fault_summary *summary, enum fault_kind kind) {
    if (kind != FAULT_NONE) summary->seen |= 1u << kind;
}

static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct fault_summary *summary = (struct fault_summary *)self;
    add_kind(summary, kind_of(summary, c, p->action, p->fact_count));
    if (has_crash(c, p)) add_kind(summary, FAULT_CRASH);
    if (is_slow(c, p)) add_kind(summary, FAULT_DELAY);
    if (is_blocked(c, p)) add_kind(summary, FAULT_PAUSE);
    summary->seen |= implied_delays_observe(&summary->timing, c, p);
    /* A link that is cut and healed between two steps does not affect the run. */
    if (p->fact_count > 0 && has_cut(c)) add_kind(summary, FAULT_PARTITION);
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++)
        if (f->type == FACT_CRASH) summary->crashed |= node_bit(f->node);
    summary->has_packets = network_after(&c->network, 0) != 0;
}

void fault_summary_begin(struct fault_summary *summary) {
    *summary = (struct fault_summary){.observer.observe = observe};
}

void fault_summary_end(struct fault_summary *summary, const struct cluster *c) {
    if (c->config.range_syncs != 0) add_kind(summary, FAULT_RANGE_SYNC);
    if (c->config.directory_order != 0) add_kind(summary, FAULT_DIRECTORY_ORDER);
    if (c->config.split_writes != 0) add_kind(summary, FAULT_SPLIT);
    if (c->action.unfinished.type != ACTION_TYPE_COUNT)
        add_kind(summary, kind_of(summary, c, &c->action.unfinished, 1));
}

static void add_list(uint32_t set, struct text *out) {
    for (uint32_t i = 0; i < FAULT_KIND_COUNT; i++) {
        if (!(set >> i & 1)) continue;
        uint32_t before = set & ((1u << i) - 1);
        text_add(out, "%s%s", before == 0 ? "" : ", ", fault_kind_names[i]);
    }
}

void fault_summary_describe(uint32_t has, bool is_minimal, struct text *out) {
    text_add(out, is_minimal || has == 0
                      ? "Faults in this scenario: "
                      : "Not fully shrunk, so some of its faults may be unnecessary: ");
    if (has == 0) text_add(out, "none");
    add_list(has, out);
    text_add(out, ".");
}

void fault_summary_describe_removed(uint32_t has, uint32_t had, struct text *out) {
    /* A run may have had these settings without any call that they affect. */
    constexpr int OF_SETTINGS =
        1 << FAULT_RANGE_SYNC | 1 << FAULT_DIRECTORY_ORDER | 1 << FAULT_SPLIT;
    uint32_t removed = had & ~has & ~(uint32_t)OF_SETTINGS;
    if (removed == 0) return;
    text_add(out, "The original run also had: ");
    add_list(removed, out);
    text_add(out, ".");
}
