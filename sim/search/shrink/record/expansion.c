/* expansion.c - decides whether a liveness phase hides anything, and records it. */
#include "expansion.h"

static bool depends_on_seed(struct trials *t, struct budget *budget, const struct scenario *s,
                            const struct signature *failure) {
    constexpr int SEEDS = 4;
    for (uint64_t i = 1; i <= SEEDS; i++) {
        const struct signature varied = recording_try_seed(t->simulator, s, setup_seed(s) + i);
        trials_count(t, budget, t->simulator->cluster->steps);
        if (!varied.is_found || varied.check != failure->check) return true;
    }
    return false;
}

bool expansion_record(struct trials *t, struct budget *budget, const struct scenario *s,
                      const struct signature *failure, struct recording *out) {
    if (scenario_find(s, FORM_LIVENESS) == nullptr) return false;
    if (scenario_find(s, FORM_FINALLY_ROUND) == nullptr && !depends_on_seed(t, budget, s, failure))
        return false;
    recording_with_liveness_actions(t->simulator, s, out);
    trials_count(t, budget, t->simulator->cluster->steps);
    scenario_remove(&out->scenario, FORM_FINALLY_ROUND);
    scenario_remove(&out->scenario, FORM_FINALLY_AWAY);
    scenario_remove(&out->scenario, FORM_FINALLY_BURSTS);
    return true;
}
