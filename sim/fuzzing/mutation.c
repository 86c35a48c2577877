/* mutation.c - changes knobs and phases at random. */
#include "mutation.h"

#include "input.h"

static uint32_t below(uint64_t *random, uint32_t bound) {
    return (uint32_t)(random_next(random) % bound);
}

static bool has_setting(uint32_t index, uint32_t option_count) {
    if (index < PLAN_OPTIONS_FIRST) return plan_has_setting(index);
    return index - PLAN_OPTIONS_FIRST < option_count;
}

void mutation_turn_knobs(struct plan *plan, uint32_t option_count, uint64_t *random) {
    enum { KNOBS_MAX = 15 };
    for (uint32_t left = 1 + below(random, KNOBS_MAX); left > 0;) {
        uint32_t index = below(random, PLAN_SETTINGS_MAX + CHOICE_LABELS_MAX);
        bool is_setting = index < PLAN_SETTINGS_MAX;
        if (!is_setting) index -= PLAN_SETTINGS_MAX;
        if (!(is_setting ? has_setting(index, option_count) : plan_has_rate(index))) continue;
        (is_setting ? plan->settings : plan->rates)[index] = (uint8_t)random_next(random);
        left--;
    }
}

uint32_t mutation_branch(struct plan *plan, uint64_t *random) {
    /* The new phase has 40 to 640 steps, with the same probability for each doubling. */
    enum { TAIL_MIN = 40, DOUBLINGS = 4, STEP_MAX = INPUT_STEPS_MAX - (TAIL_MIN << DOUBLINGS) };
    enum { CHANGES_MAX = 3 };
    uint32_t step = below(random, (plan->steps < STEP_MAX ? plan->steps : STEP_MAX) + 1);
    uint32_t kept = 0;
    while (kept < plan->phase_count && plan->phases[kept].step < step) kept++;
    if (kept == CHOICE_PHASES_MAX) step = plan->phases[--kept].step;
    plan->phase_count = kept;
    plan_add_phase(plan, step, below(random, CHANGES_MAX + 1), random);
    uint32_t least = (uint32_t)TAIL_MIN << below(random, DOUBLINGS);
    plan->steps = step + least + below(random, least);
    return step;
}
