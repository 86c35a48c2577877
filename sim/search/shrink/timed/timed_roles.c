/* timed_roles.c - another seed elects other nodes, so only a scenario with roles fails with most seeds. */
#include "timed_passes.h"

#include "timed_variant.h"

static node_set all_nodes(const struct shrinker *k) {
    return node_set_up_to((node_id)scenario_find(&k->scenario, FORM_CLUSTER)->size);
}

/* The larger side of a cut becomes `rest`, which needs no role. */
static void shorten_cut(struct statement *s, node_set all) {
    if ((s->set | s->other) != all || statement_effect(s) != EFFECT_LINKS) return;
    const bool is_first = node_set_count(s->set) > node_set_count(s->other);
    *(is_first ? &s->set : &s->other) = 0;
    *(is_first ? &s->set_aliases : &s->other_aliases) = alias_bit(SCENARIO_REST);
    if (s->form == FORM_PARTITION && node_set_count(s->set | s->other) == 1)
        *s = (struct statement){FORM_ISOLATE, s->clause, s->clause_us,
                                .node = node_set_first(s->set | s->other)};
}

void timed_join_nodes(struct shrinker *k) {
    node_set down = 0, group = 0;
    shrink_copy(k);
    for (struct statement *s = k->candidate; s + 1 < shrink_copy_end(k); s++) {
        const bool restarts = s->form == FORM_RESTART;
        shorten_cut(s, all_nodes(k));
        if (statement_effect(s) == EFFECT_DOWN) down |= node_bit(s->node);
        if (!restarts && s->form != FORM_CRASH) continue;
        group |= node_bit(s->node);
        if (restarts) down &= ~group;
        if (s[1].form == s->form && s[1].count == s->count) continue;
        if (restarts ? down == 0 : group == all_nodes(k)) {
            for (uint32_t i = 1; i < node_set_count(group); i++) (s - i)->form = FORM_REMOVED;
            s->form = restarts ? FORM_RESTART_SET : FORM_CRASH_SET;
            s->set_aliases = alias_bit(SCENARIO_EVERY_NODE);
            s->node = 0;
        }
        group = 0;
    }
    shrink_try_copy(k);
}

static node_set nodes_of(const struct statement *s) {
    return grammar_table[s->form].kind == KIND_HEAD
               ? 0
               : (node_bit(s->node) | node_bit(s->source) | s->set | s->other) & ~node_bit(0);
}

/* True if a later statement about the node cannot call it the leader, and comes before it leads anew. */
static bool needs_name(const struct shrinker *k, size_t position, node_id id) {
    for (bool leads = k->played[position].leader == id; ++position < k->scenario.statement_count;) {
        leads &= k->played[position].leader == id;
        if (!leads && node_set_has(nodes_of(&k->scenario.statements[position]), id))
            return k->played[position].leader != id;
    }
    return false;
}

static void replace_node(struct statement *s, node_id id, node_id alias) {
    if (s->node == id) s->node = alias;
    if (s->source == id) s->source = alias;
    if (node_set_has(s->set, id)) s->set_aliases |= alias_bit(alias);
    if (node_set_has(s->other, id)) s->other_aliases |= alias_bit(alias);
    s->set &= ~node_bit(id);
    s->other &= ~node_bit(id);
}

constexpr int ROLE_NAMES_MAX = 4;

/* `follower` may stand for another node than before, so the candidates differ in their seeds. */
static size_t edit_roles(struct shrinker *k, const void *context, size_t index) {
    (void)context;
    node_id aliases[NODE_MAX + 1] = {0}, name_count = 0, leader = 0;
    size_t count = 0;
    for (size_t i = 0; i < k->scenario.statement_count - ROLE_NAMES_MAX; i++) {
        struct statement s = k->scenario.statements[i];
        if (s.form == FORM_SEED) s.seed += index;
        if (k->played[i].leader != leader) leader = 0;
        FOR_EACH_NODE (id, nodes_of(&k->scenario.statements[i])) {
            if (k->played[i].leader == id && leader == 0) aliases[leader = id] = SCENARIO_LEADER;
            else if (aliases[id] == 0) aliases[id] = SCENARIO_FOLLOWER;
            if (aliases[id] < SCENARIO_FIRST_NAME && needs_name(k, i, id)) {
                if (name_count == ROLE_NAMES_MAX) return 0;
                k->candidate[count++] =
                    (struct statement){FORM_LET, s.clause, s.clause_us, .node = aliases[id],
                                       .name = k->scenario.names[name_count]};
                aliases[id] = (node_id)(SCENARIO_FIRST_NAME + name_count++);
            }
            replace_node(&s, id, aliases[id]);
        }
        if (index == 0 || !shrink_is_setting(k, &s, "node-seed")) k->candidate[count++] = s;
    }
    return count;
}

/* The idle statements at the end are room for the lines `let`. */
void timed_use_roles(struct shrinker *k) {
    constexpr int SEEDS = 3;
    if (node_set_count(all_nodes(k)) == 1) return;
    timed_join_nodes(k);
    k->options.follows_leaders = false;
    for (int i = 0; i < ROLE_NAMES_MAX; i++) {
        const text_id name = scenario_add_text(&k->scenario, &"abcd"[i], 1);
        scenario_add_name(&k->scenario, &(struct statement){FORM_LET, .name = name});
        if (!shrink_grow(k)) return;
    }
    shrink_search(k, edit_roles, nullptr, 0, SEEDS);
}
