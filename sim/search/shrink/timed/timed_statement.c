#include "timed_statement.h"

#include "base/common/node_set.h"

bool timed_has_end(const struct statement *s) {
    return s->time_us != 0 && statement_has(s, TRAIT_UNTIL);
}

void timed_move(struct statement *s, uint64_t at_us) {
    if (timed_has_end(s) && s->time_us > s->clause_us) s->time_us += at_us - s->clause_us;
    s->clause_us = at_us;
}

static node_id swap_node(node_id id, node_id a, node_id b) {
    return id == a ? b : id == b ? a : id;
}

static node_set swap_set(node_set set, node_id a, node_id b) {
    return node_set_has(set, a) == node_set_has(set, b) ? set : set ^ node_bit(a) ^ node_bit(b);
}

void timed_swap_nodes(struct statement *s, const struct statement *end, node_id a, node_id b) {
    for (; s < end && a != 0 && b != 0; s++) {
        s->leader = swap_node(s->leader, a, b);
        s->cause.source = swap_node(s->cause.source, a, b);
        s->node = swap_node(s->node, a, b);
        s->source = swap_node(s->source, a, b);
        s->set = swap_set(s->set, a, b);
        s->other = swap_set(s->other, a, b);
    }
}

void timed_name_place(struct statement *stall) {
    if (stall->value == 0) return;
    stall->name = stall->value;
    stall->value = stall->nth = 0;
}
