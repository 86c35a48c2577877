/* error_series.h - each error of a disk hits an executable twice: in service, and at a start after a crash.
 *
 * An executable gets too few seeds for random errors to reach all of these. The series has no other fault, and after
 * each error it waits until the node serves again, because the next crash would revive a node that is stuck. */
#ifndef ERROR_SERIES_H
#define ERROR_SERIES_H

#include "cluster/world/cluster.h"

struct error_series {
    enum { SERIES_RECOVERING, SERIES_CRASHED, SERIES_FAILING } stage;
    uint32_t first_call, count; /* `count` errors have been planned. */
    node_id node;               /* The one that gets the latest error; 0: there is none yet. */
    /* While the error is planned: the end of the present wait, the waits that may follow, and COVERAGE_FILE_ERROR before. */
    uint64_t until_us;
    uint32_t waits_left;
    uint64_t error_count;
    /* While the node recovers: the cluster's successful writes, and the changes of the node's files, that do not count. */
    uint64_t write_count, file_changes;
};

enum error_series_state {
    SERIES_WAITS,     /* The cluster's next event is due. */
    SERIES_HAS_ACTED, /* The checks must observe the cluster's record. */
    SERIES_IS_DONE
};

/* Chooses whether the run has a series. */
[[nodiscard]] bool error_series_begin(struct error_series *s, struct cluster *c);
/* Precedes each event. */
enum error_series_state error_series_continue(struct error_series *s, struct cluster *c);

#endif
