/* harmless.c - decides which findings a run continues past. */
#include "harmless.h"

const struct outcome *harmless_loop_run(const struct harmless_loop *loop) {
    for (;;) {
        const struct outcome *outcome = loop->run(loop->context);
        if (outcome == nullptr || (!outcome_breaks_rule(outcome->kind) &&
                                   (outcome->kind != OUTCOME_STALLED || loop->ignores_all)))
            return outcome;
        const struct known_entry *entry =
            loop->ignores_all ? nullptr : known_find_harmless(loop->known, outcome);
        if (loop->ignores_all ? !ignored_may_be_automatic(outcome->result.violation.message)
                              : entry == nullptr)
            return outcome;
        if (!ignored_add(loop->ignored, &outcome->result.violation)) return outcome;
        if (loop->on_ignored != nullptr && !loop->on_ignored(loop->context, entry)) return outcome;
    }
}
