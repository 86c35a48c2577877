/* timed_variant.c - moves statements in time, and from one node to another. */
#include "timed_variant.h"

#include "base/common/node_set.h"

bool timed_has_end(const struct statement *s) {
    return s->time_us != 0 &&
           (s->form == FORM_DELAY_LINK || s->form == FORM_DELAY_RESET || s->form == FORM_PAUSE ||
            s->form == FORM_SYNC_HANG || s->form == FORM_SYNC_FULL);
}

void timed_move(struct statement *s, uint64_t at_us) {
    if (timed_has_end(s) && s->time_us > s->clause_us) s->time_us += at_us - s->clause_us;
    s->clause_us = at_us;
}

void timed_skip(struct shrinker *k, size_t first, uint64_t saved_us, uint64_t until_us) {
    for (struct statement *s = k->candidate + first; s < k->candidate + k->scenario.statement_count;
         s++) {
        if (s->clause != CLAUSE_AT) continue;
        if (s->clause_us < until_us) s->clause_us = until_us;
        timed_move(s, s->clause_us - saved_us);
    }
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

void timed_loosen(struct shrinker *k, size_t first) {
    uint64_t resume_us[NODE_MAX + 1] = {0};
    for (struct statement *s = k->candidate + first; s < k->candidate + k->scenario.statement_count;
         s++) {
        if (s->form == FORM_STALL) timed_name_place(s);
        if (s->form == FORM_PAUSE) resume_us[s->node] = s->time_us;
        if (timed_is_event(s) && s->clause_us + 1 == resume_us[s->node]) s->form = FORM_REMOVED;
    }
}

/* A crash must often fall between two ticks or syncs, so each moves by up to a heartbeat interval, and takes the
 * statements up to the next one with it. So does the first statement. Another seed may change the first leader, so
 * only some variants have one. */
size_t timed_vary(struct shrinker *k, size_t first, size_t variant) {
    enum { HALVINGS = 6, SEEDS = 1000, RESEEDED_ONE_IN = 4 };
    if (variant != 0) timed_loosen(k, first);
    const size_t count = shrink_close_gaps(k, k->scenario.statement_count);
    const int64_t heartbeat_us = k->simulator->cluster->config.heartbeat_us;
    uint64_t random = (uint64_t)variant << 32 | count, last_us = 0;
    const int64_t all_us = random_below(&random, (uint64_t)heartbeat_us);
    int64_t shift_us = all_us;
    for (struct statement *s = k->candidate; variant != 0 && s < k->candidate + count; s++) {
        if (s < k->candidate + first) {
            if (s->clause == CLAUSE_AT) last_us = s->clause_us;
            continue;
        }
        if (s->form == FORM_SEED && (variant + 1) % RESEEDED_ONE_IN == 0)
            s->seed = 1 + random_below(&random, SEEDS);
        if (s->clause != CLAUSE_AT) continue;
        if (timed_is_crash(s)) {
            const int64_t most_us = heartbeat_us >> random_below(&random, HALVINGS);
            shift_us = all_us + random_below(&random, 2 * (uint64_t)most_us + 1) - most_us;
        }
        const int64_t at_us = (int64_t)s->clause_us + shift_us;
        timed_move(s, at_us > (int64_t)last_us ? (uint64_t)at_us : last_us);
        last_us = s->clause_us;
    }
    return count;
}
