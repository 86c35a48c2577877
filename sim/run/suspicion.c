/* suspicion.c - asks the checks what they would report if the limit were reached now. */
#include "suspicion.h"

#include "describe.h"

bool suspicion_update(struct suspicion *s, const struct stall_watch *w, struct checks *k,
                      const struct cluster *c, uint32_t parts) {
    if (w->parts <= parts / 2) {
        s->parts = 0;
        return false;
    }
    s->limit = stall_expected_limit(w, c);
    struct stall_kind kind = {MESSAGE_COUNT, describe_waiting_for(c)};
    if (s->limit != STALL_NO_LIMIT)
        kind.message =
            checks_stall_message(k, c, s->limit == STALL_EVENT_LIMIT ? w->node_events : 0);
    bool is_same = kind.message == s->kind.message && kind.waiting_for == s->kind.waiting_for;
    s->parts = is_same ? s->parts + 1 : 1;
    s->kind = kind;
    return kind.message != MESSAGE_COUNT && s->parts >= parts / 2;
}
