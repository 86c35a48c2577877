/* timed_variant.c - skips time in a candidate, and shifts its statements. */
#include "timed_variant.h"

void timed_skip(struct shrinker *k, size_t first, uint64_t saved_us, uint64_t until_us) {
    for (struct statement *s = k->candidate + first; s < k->candidate + k->scenario.statement_count;
         s++) {
        if (s->clause != CLAUSE_AT) continue;
        if (s->clause_us < until_us) s->clause_us = until_us;
        timed_move(s, s->clause_us - saved_us);
    }
}

void timed_loosen(struct shrinker *k, size_t first) {
    uint64_t resume_us[NODE_MAX + 1] = {0};
    for (struct statement *s = k->candidate + first; s < k->candidate + k->scenario.statement_count;
         s++) {
        if (s->form == FORM_STALL) timed_name_place(s);
        if (s->form == FORM_PAUSE) resume_us[s->node] = s->time_us;
        if (statement_effect(s) == EFFECT_EVENT && s->clause_us + 1 == resume_us[s->node])
            s->form = FORM_REMOVED;
    }
}

/* The next statement takes over the wait of one that is removed. Waits must not add up to an election timeout. */
static void pass_on_gaps(struct shrinker *k) {
    for (struct statement *s = k->candidate; s + 1 < shrink_copy_end(k); s++) {
        if (s->form != FORM_REMOVED || s->clause != CLAUSE_AFTER || s[1].clause != CLAUSE_AFTER)
            continue;
        const uint64_t sum_us = s->clause_us + s[1].clause_us;
        if (sum_us <= 2 * (uint64_t)k->simulator->cluster->config.heartbeat_us)
            s[1].clause_us = sum_us;
        else if (s->clause_us > s[1].clause_us) s[1].clause_us = s->clause_us;
    }
}

/* An outline has no fixed times. Some of its waits become shorter or longer instead. */
static void vary_gap(struct statement *s, uint64_t *random, uint64_t heartbeat_us) {
    constexpr int VARIED_ONE_IN = 2;
    constexpr int DOUBLINGS = 4;
    if (s->clause != CLAUSE_AFTER || random_below(random, VARIED_ONE_IN) != 0) return;
    const uint32_t doublings = random_below(random, DOUBLINGS);
    s->clause_us = doublings == 0 ? 0 : heartbeat_us << doublings >> 1;
}

/* A crash must often fall between two ticks or syncs, so each moves by up to a heartbeat interval, and takes the
 * statements up to the next one with it. So does the first statement. Another seed may change the first leader, so
 * only some variants have one. */
size_t timed_vary(struct shrinker *k, size_t first, size_t variant) {
    constexpr int HALVINGS = 6;
    constexpr int SEEDS = 1000;
    constexpr int RESEEDED_ONE_IN = 4;
    constexpr int VARIED_GAPS = 3;
    if (variant != 0) timed_loosen(k, first);
    pass_on_gaps(k);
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
        if (s < k->candidate + first + VARIED_GAPS) vary_gap(s, &random, (uint64_t)heartbeat_us);
        if (s->clause != CLAUSE_AT) continue;
        if (statement_effect(s) == EFFECT_DOWN) {
            const int64_t most_us = heartbeat_us >> random_below(&random, HALVINGS);
            shift_us = all_us + random_below(&random, 2 * (uint64_t)most_us + 1) - most_us;
        }
        const int64_t at_us = (int64_t)s->clause_us + shift_us;
        timed_move(s, at_us > (int64_t)last_us ? (uint64_t)at_us : last_us);
        last_us = s->clause_us;
    }
    return count;
}
