/* simplify_cluster.c - reduces the nodes that take part in a scenario. */
#include "simplify.h"

#include "base/common/node_set.h"

/* ---- fewer nodes ---- */

/* The number of a node after `removed` is gone. */
static node_id renumber_node(node_id id, node_id removed) {
    return id > removed && id != SCENARIO_LEADER ? (node_id)(id - 1) : id;
}

static node_set renumber_set(node_set set, node_id removed) {
    node_set below = node_bit(removed) - 1;
    return (set & below) | ((set >> 1) & ~below);
}

/* Returns false if the statement is meaningless without that node. */
static bool renumber_statement(struct statement *s, node_id removed, bool is_voter) {
    bool had_set = s->set != 0, had_other = s->other != 0;
    if (s->node == removed || s->source == removed || s->ticked == removed) return false;
    if (s->form == FORM_CLUSTER) {
        s->size -= is_voter;
        s->size_max = s->size;
        return true;
    }
    s->leader = s->leader == removed ? 0 : renumber_node(s->leader, removed);
    s->node = renumber_node(s->node, removed);
    s->source = renumber_node(s->source, removed);
    s->ticked = renumber_node(s->ticked, removed);
    s->set = renumber_set(s->set, removed);
    s->other = renumber_set(s->other, removed);
    bool is_links = s->form == FORM_PARTITION || s->form == FORM_CUT_SETS;
    return !(had_set && s->set == 0) && !(is_links && had_other && s->other == 0);
}

void simplify_remove_node(struct shrinker *k, node_id id, bool is_voter) {
    for (struct statement *s = k->candidate; s < k->candidate + k->scenario.statement_count; s++)
        if (!renumber_statement(s, id, is_voter)) s->form = FORM_REMOVED;
}

/* `second` is a voter with a lower number, or 0. */
static bool drop_nodes(struct shrinker *k, node_id first, bool is_voter, node_id second) {
    shrink_copy(k);
    simplify_remove_node(k, first, is_voter);
    if (second != 0) simplify_remove_node(k, second, true);
    return shrink_try_copy(k);
}

void simplify_nodes(struct shrinker *k) {
    const struct statement *cluster = scenario_find(&k->scenario, FORM_CLUSTER);
    const struct statement *spare = scenario_find(&k->scenario, FORM_SPARE);
    uint32_t spares = spare == nullptr ? 0 : node_set_count(spare->set);
    /* In a mixed cluster, a number stands for an implementation. */
    if (cluster == nullptr || scenario_find(&k->scenario, FORM_NODE_ONE) != nullptr) return;
    for (uint32_t id = (uint32_t)cluster->count + spares; id > 0; id--) {
        cluster = scenario_find(&k->scenario, FORM_CLUSTER);
        bool is_voter = id <= cluster->count;
        if (is_voter && (cluster->count <= k->options.voters_min || cluster->count == 1)) continue;
        if (is_voter && k->keeps_odd_voters && cluster->count % 2 == 1) {
            for (node_id second = 1; second < id; second++)
                if (drop_nodes(k, (node_id)id, true, second)) return;
        } else {
            drop_nodes(k, (node_id)id, is_voter, 0);
        }
    }
}

/* ---- one node for a state machine ---- */

/* Appends to the candidate. A count that reaches that of the scenario means that it is too long. */
static void append(struct shrinker *k, size_t *count, struct statement s) {
    if (*count < k->scenario.statement_count) k->candidate[(*count)++] = s;
}

static void append_election(struct shrinker *k, size_t *count, node_id id) {
    append(k, count, (struct statement){.form = FORM_TIMEOUT, .node = id});
    append(k, count, (struct statement){.form = FORM_SETTLE});
}

static bool affects_machine(const struct statement *s) {
    return s->form == FORM_CRASH || s->form == FORM_STORE_KILL ||
           s->form == FORM_STORE_POWER_LOSS || s->form == FORM_RESTART || s->form == FORM_SNAPSHOT;
}

/* The node leads, gets all requests, and keeps its own crashes and snapshots. Nothing else happens. */
static bool try_as_leader(struct shrinker *k, node_id id) {
    size_t count = 0;
    bool leads = false, is_down = false;
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        struct statement s = k->scenario.statements[i];
        if (statement_effect(&s) == EFFECT_DOWN)
            s = (struct statement){.form = FORM_CRASH, .node = s.node};
        bool is_request = s.form == FORM_PROPOSE || s.form == FORM_OPEN || s.form == FORM_READ;
        if (grammar_table[s.form].kind == KIND_HEAD) {
            append(k, &count, s);
        } else if (is_request && !is_down) {
            if (!leads) append_election(k, &count, id);
            leads = true;
            s.node = id;
            append(k, &count, s);
            append(k, &count, (struct statement){.form = FORM_SETTLE});
        } else if (s.node == id && affects_machine(&s)) {
            append(k, &count, s);
            if (s.form == FORM_CRASH) leads = false;
            if (s.form == FORM_CRASH || s.form == FORM_RESTART) is_down = s.form == FORM_CRASH;
        }
    }
    return count < k->scenario.statement_count && shrink_try(k, count);
}

/* A state machine sees only commands, snapshots and crashes. The elections and membership changes that
 * have brought them to its node depend on each other, and cannot be removed one by one. */
void simplify_machine(struct shrinker *k) {
    if (k->failure.signal_number != 0 || check_table[k->failure.check].group != CHECK_GROUP_MACHINE)
        return;
    uint64_t voters = scenario_find(&k->scenario, FORM_CLUSTER)->count;
    for (node_id id = 1; id <= voters; id++)
        if (try_as_leader(k, id)) return;
}
