#include "timed_tears.h"

#include <stdlib.h>

#include "timed_scenario.h"
#include "timed_statement.h"

constexpr int KINDS_MAX = 32;
constexpr int LEADER = 1;
constexpr int ELECTION_TIMEOUTS = 6;

struct tear_kind {
    struct statement tear;
    uint64_t kept; /* The writes that survive its crash. */
    size_t count, first;
};

/* ---- the tears of the recording ---- */

static bool is_same(const struct tear_kind *a, const struct tear_kind *b) {
    return a->tear.form == b->tear.form && a->tear.nth == b->tear.nth &&
           a->tear.count == b->tear.count && a->tear.has_option == b->tear.has_option &&
           a->kept == b->kept;
}

static int compare_kinds(const void *first, const void *second) {
    const struct tear_kind *a = first, *b = second;
    if (a->count != b->count) return a->count > b->count ? -1 : 1;
    return a->first < b->first ? -1 : 1;
}

static size_t find_kinds(const struct scenario *s, struct tear_kind kinds[KINDS_MAX]) {
    const struct statement *end = s->statements + s->statement_count;
    size_t count = 0;
    for (const struct statement *tear = s->statements; tear < end; tear++) {
        if (tear->form != FORM_TEAR_FILE && tear->form != FORM_TEAR_END) continue;
        const struct statement *crash = tear;
        while (crash < end &&
               !(statement_effect(crash) == EFFECT_DOWN && crash->node == tear->node))
            crash++;
        if (crash == end) continue;
        const struct tear_kind kind = {*tear, crash->count, .first = count};
        size_t i = 0;
        while (i < count && !is_same(&kinds[i], &kind)) i++;
        if (i == KINDS_MAX) continue;
        if (i == count) kinds[count++] = kind;
        kinds[i].count++;
    }
    qsort(kinds, count, sizeof kinds[0], compare_kinds);
    return count;
}

/* ---- the scenario ---- */

struct builder {
    struct scenario *out;
    uint64_t at_us, timeout_us, puts;
    bool awaits_leader; /* The next statement waits for an election. */
};

static void add_tear(struct builder *b, struct statement s) {
    s.clause = CLAUSE_AT;
    s.clause_us = b->at_us;
    s.leader = b->awaits_leader ? LEADER : 0;
    b->awaits_leader = false;
    scenario_add(b->out, &s);
}

static void await_leader(struct builder *b) {
    b->at_us += ELECTION_TIMEOUTS * b->timeout_us;
    b->awaits_leader = true;
}

static void add_put(struct builder *b) {
    add_tear(b, (struct statement){FORM_KV_PUT, .node = LEADER, .key = 1, .written = ++b->puts});
}

static void add_torn_crashes(struct builder *b, const struct tear_kind *kind, node_set victims) {
    const uint64_t wait_us = b->timeout_us / 2;
    FOR_EACH_NODE (id, victims)
        add_tear(b,
                 (struct statement){FORM_SYNC_HANG, .node = id, .time_us = b->at_us + wait_us + 1});
    add_put(b);
    b->at_us += wait_us;
    FOR_EACH_NODE (id, victims) {
        add_tear(b, (struct statement){kind->tear.form, .node = id, .nth = kind->tear.nth,
                                       .count = kind->tear.count,
                                       .has_option = kind->tear.has_option});
        add_tear(b, (struct statement){FORM_CRASH, .node = id, .count = kind->kept});
    }
    b->at_us += wait_us;
    FOR_EACH_NODE (id, victims) add_tear(b, (struct statement){FORM_RESTART, .node = id});
}

bool timed_tears_isolate(const struct recording *recording, const char *node, size_t index,
                         struct scenario *out) {
    struct tear_kind kinds[KINDS_MAX];
    const struct cluster_config *config = &recording->config;
    if (index >= find_kinds(&recording->scenario, kinds)) return false;
    if (!timed_scenario_copy_head(&recording->scenario, config, node, out)) return false;
    const node_set all = node_set_up_to((node_id)config->nodes);
    const node_set torn = config->nodes == 1 ? all : all & ~node_bit(LEADER);
    struct builder b = {out, .timeout_us = config->election_us_min};
    await_leader(&b);
    add_put(&b);
    await_leader(&b);
    add_torn_crashes(&b, &kinds[index], torn);
    await_leader(&b);
    add_put(&b);
    b.at_us += b.timeout_us;
    FOR_EACH_NODE (id, all) {
        const bool is_needed = node_set_has(torn, id) || config->nodes == 2;
        add_tear(&b, (struct statement){is_needed ? FORM_CRASH : FORM_STOP, .node = id});
    }
    add_tear(&b, (struct statement){.form = FORM_LIVENESS});
    return true;
}
