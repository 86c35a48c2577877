/* suspicion.h - predicts the verdict of a liveness phase that has stopped making progress.
 *
 * A correct node may need the whole limit, so a suspicion is no verdict. It is confirmed if the run
 * reaches the limit with the predicted signature. */
#ifndef SUSPICION_H
#define SUSPICION_H

#include "check.h"
#include "describe.h"
#include "stall_report.h"

/* What makes up the signature of a stall. */
struct stall_kind {
    enum message_id message; /* MESSAGE_COUNT: no violation is expected. */
    enum waiting_for waiting_for;
    enum variant_id variant; /* A blocked call is known only at the end of a run. */
};

bool stall_kind_equals(struct stall_kind a, struct stall_kind b);

enum patience {
    PATIENCE_SCREEN,  /* A few correct runs in a thousand are suspected. */
    PATIENCE_CAMPAIGN /* Hardly any is. */
};

/* It begins as all zeros. */
struct suspicion {
    enum stall_limit limit; /* The limit that the run is expected to reach. */
    struct stall_kind kind; /* The violation that it would then have. */
    uint32_t parts;         /* The parts in a row that have ended with this prediction. */
    bool is_raised;         /* The prediction has lasted long enough to be a suspicion. */
};

/* Predicts again at the end of a part (stall.h). Returns true if that raises the suspicion. */
bool suspicion_update(struct suspicion *s, const struct stall_watch *w, const struct exchange *e,
                      struct checks *k, const struct cluster *c, enum patience patience);
/* True if the stall that the checks have just reported was suspected, and predicted ever since. */
bool suspicion_is_right(const struct suspicion *s, const struct stall_watch *w,
                        const struct checks *k, const struct cluster *c);

#endif
