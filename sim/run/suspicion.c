/* suspicion.c - asks the checks what they would report if the limit were reached now. */
#include "suspicion.h"

/* The parts without progress before a suspicion. Elections succeed by chance, and clients may wait
 * for a long timer of a node, so these get longer: correct runs of libraft have been without a leader
 * for 55 parts. Such stalls have few packets, and are cheap. */
static const struct {
    uint32_t parts, long_parts;
    uint32_t guess_parts; /* From then on, the prediction need not be steady. */
} patiences[] = {[PATIENCE_SCREEN] = {12, 16, 32}, [PATIENCE_CAMPAIGN] = {32, 72, UINT32_MAX}};

static struct stall_kind predict(const struct stall_watch *w, const struct exchange *e,
                                 struct checks *k, const struct cluster *c,
                                 enum stall_limit limit) {
    struct stall_kind kind = {MESSAGE_COUNT, describe_waiting(c), VARIANT_NONE};
    struct stall_report report;
    if (limit == STALL_NO_LIMIT) return kind;
    stall_report_predict(c, w, e, limit, &report);
    kind.message = checks_predict_stall(k, c, &report, &kind.variant);
    return kind;
}

bool stall_kind_equals(struct stall_kind a, struct stall_kind b) {
    return a.message == b.message && a.waiting_for == b.waiting_for && a.variant == b.variant;
}

/* A cluster that keeps losing its leader waits for different things in turn. Its signature depends
 * on the moment of the limit, so only a steady prediction becomes a suspicion. */
bool suspicion_update(struct suspicion *s, const struct stall_watch *w, const struct exchange *e,
                      struct checks *k, const struct cluster *c, enum patience patience) {
    uint32_t steady_parts = patiences[patience].parts / 2;
    if (w->parts <= steady_parts) {
        *s = (struct suspicion){0};
        return false;
    }
    enum stall_limit limit = stall_expected_limit(w, c);
    struct stall_kind kind = predict(w, e, k, c, limit);
    if (!stall_kind_equals(kind, s->kind)) *s = (struct suspicion){.kind = kind};
    s->limit = limit;
    bool is_steady = ++s->parts >= steady_parts || w->parts >= patiences[patience].guess_parts;
    if (!is_steady || s->is_raised || kind.message == MESSAGE_COUNT) return false;
    bool is_long = limit == STALL_TIME_LIMIT &&
                   (kind.waiting_for == WAITING_ELECTION || kind.waiting_for == WAITING_CLIENTS);
    if (is_long && w->parts < patiences[patience].long_parts) return false;
    s->is_raised = true;
    return true;
}

bool suspicion_is_right(const struct suspicion *s, const struct stall_watch *w,
                        const struct checks *k, const struct cluster *c) {
    const struct violation *v = checks_violation(k);
    bool has_recovered = w->parts == 0;
    return s->is_raised && !has_recovered && v != NULL &&
           stall_kind_equals(s->kind,
                             (struct stall_kind){v->message, describe_waiting(c), v->variant});
}
