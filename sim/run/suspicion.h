/* suspicion.h - predicts the verdict of a liveness phase that has stopped making progress. */
#ifndef SUSPICION_H
#define SUSPICION_H

#include "check.h"
#include "stall.h"

/* The parts of the limit (stall.h) without progress after which a stall is suspected. */
enum { SUSPICION_SCREEN_PARTS = 12 };

/* The message of a stall and what it waits for, which make up its signature. */
struct stall_kind {
    enum message_id message;
    const char *waiting_for; /* A literal of describe_waiting_for(). */
};

/* It begins as all zeros. */
struct suspicion {
    enum stall_limit limit; /* The limit that the run is expected to reach. */
    struct stall_kind kind; /* The violation that it would then have. */
    uint32_t parts;         /* The parts in a row that have ended with this prediction. */
};

/* Predicts again at the end of a part. Returns true if the run has made no progress for `parts`, and
 * the prediction has been the same for the last half of them. */
bool suspicion_update(struct suspicion *s, const struct stall_watch *w, struct checks *k,
                      const struct cluster *c, uint32_t parts);

#endif
