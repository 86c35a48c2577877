/* mutation.c - appends a phase with new rates of faults. */
#include "mutation.h"

#include "input.h"

/* The new phase has 160 to 1,280 steps, with the same probability for each doubling. A shorter one would
 * not repay the time of its prefix. */
enum { TAIL_MIN = 160, DOUBLINGS = 3 };
static_assert(MUTATION_STEP_MAX + (TAIL_MIN << DOUBLINGS) <= INPUT_STEPS_MAX,
              "an input holds each branch");

static uint32_t phases_before(const struct plan *plan, uint32_t step) {
    uint32_t count = 0;
    while (count < plan->phase_count && plan->phases[count].step < step) count++;
    return count;
}

bool mutation_may_branch(const struct plan *plan, uint32_t step) {
    return step <= MUTATION_STEP_MAX && phases_before(plan, step) < CHOICE_PHASES_MAX;
}

/* The rates that led to a rare state seldom lead on from it. Those that decide who leads, and who falls
 * behind, are therefore always drawn again, and others at random. */
void mutation_branch(struct plan *plan, uint32_t step, uint32_t busy_steps, uint64_t *random) {
    static const uint8_t labels[] = {CHOICE_CRASH, CHOICE_PARTITION, CHOICE_HEAL, CHOICE_TRANSFER};
    assert(mutation_may_branch(plan, step) && busy_steps <= step);
    plan->phase_count = phases_before(plan, step);
    plan_add_phase(plan, step, CHOICE_PHASE_CHANGES_MAX, random);
    for (size_t i = 0; i < sizeof labels; i++)
        plan->phases[plan->phase_count - 1].changes[i].label = labels[i];
    const uint32_t least = (uint32_t)TAIL_MIN << random_below(random, DOUBLINGS);
    plan->steps = busy_steps + least + random_below(random, least);
}
