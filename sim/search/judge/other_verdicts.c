/* other_verdicts.c - turns the ends of tests and searches without seeds into exit codes. */
#include "other_verdicts.h"

#include "base/os/interrupt.h"

void verdict_add_machine_test(struct verdict *v, const char *missing,
                              const struct machine_test_result *result) {
    if (missing != nullptr) v->counts.skipped++;
    else if (result->has_failed) verdict_add_failure(v, EXIT_VIOLATED);
    else v->counts.passed++;
}

/* ---- explore ---- */

void verdict_add_initial_state(struct verdict *v, enum initial_state_outcome outcome,
                               const char *node, const char *path) {
    if (outcome == INITIAL_STATE_HUNG || outcome == INITIAL_STATE_CRASHED)
        verdict_add(v, EXIT_VIOLATED, "start", "%s: a node %s before the search begins", node,
                    outcome == INITIAL_STATE_HUNG ? "hangs" : "crashes");
    if (outcome == INITIAL_STATE_FAILED)
        verdict_add(v, EXIT_USAGE, "start", "%s: the scenario fails before the search begins",
                    path != nullptr ? path : "start");
}

void verdict_add_exploration(struct verdict *v, enum explore_end end) {
    switch (end) {
    case EXPLORE_COMPLETE:
    case EXPLORE_DEPTH:
    case EXPLORE_VIOLATED:
    case EXPLORE_DIED: return;
    case EXPLORE_TIME:
    case EXPLORE_MEMORY:
    case EXPLORE_UNDECIDED:
        verdict_add(v, EXIT_UNREACHED, "inconclusive", "the search has not reached every state");
        return;
    case EXPLORE_INTERRUPTED: verdict_add_abort(v, "explore"); return;
    }
}

/* ---- detect and bench ---- */

/* True if a method has found the bug of the mutant in every trial. */
static bool is_always_found(const struct detection *d, const struct mutant *mutant) {
    for (uint32_t row = 0; row < d->row_count; row++) {
        struct detect_summary s;
        if (d->rows[row].mutant != mutant) continue;
        detect_summarize(d, row, ORACLE_ANY, &s);
        if (s.detected == s.trials) return true;
    }
    return false;
}

void verdict_add_detection(struct verdict *v, const struct detection *d) {
    bool is_missed = false, is_false = false;
    for (uint32_t row = 0; row < d->row_count; row++) {
        const struct mutant *mutant = d->rows[row].mutant;
        struct detect_summary s;
        detect_summarize(d, row, ORACLE_ANY, &s);
        if (mutant_is_correct(mutant)) is_false |= s.detected > 0;
        else is_missed |= !is_always_found(d, mutant);
    }
    if (interrupt_signal) verdict_add_abort(v, "detect");
    else if (is_false)
        verdict_add(v, EXIT_VIOLATED, "own-failure", "a check has failed on the correct node");
    else if (is_missed)
        verdict_add(v, EXIT_UNREACHED, "inconclusive",
                    "no method has detected some mutant in every trial");
}

void verdict_add_step_measure(struct verdict *v, const struct step_measure *m) {
    if (m->violation.is_found)
        verdict_add(v, exit_code_of_kind(outcome_kind_of(m->violation.message), false),
                    "own-failure", "a measured run of %u nodes has failed the check %s: %s",
                    m->nodes, check_table[m->violation.check].name, m->violation.text);
}
