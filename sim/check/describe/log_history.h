/* log_history.h - the last distinct lines that each node has logged. A node often says there why it
 * fails. Two lines count as one if they differ only in words with digits, such as times and ids. */
#ifndef LOG_HISTORY_H
#define LOG_HISTORY_H

#include "base/common/violation.h"
#include "describe.h"

constexpr int LOG_HISTORY_LINES = 24;
constexpr int LOG_HISTORY_TEXT_SIZE = 320;

struct log_history {
    struct observer observer; /* First: the observer is this. */
    uint64_t line_count;      /* Of the run. The lines are numbered from 1. */
    struct past_line {
        uint64_t hash, count;
        uint64_t first, last; /* The numbers of its first and its last occurrence; 0: unused. */
        uint64_t step;        /* The step and the text are those of the last one. */
        char text[LOG_HISTORY_TEXT_SIZE];
    } lines[NODE_MAX + 1][LOG_HISTORY_LINES];
};

/* Returns the observer that fills the history. REQUIRES: the history is all zeros. */
struct observer *log_history_begin(struct log_history *h, struct observer *next);
/* Writes `log_lines`, for the node that the violation blames, or else for the one that has crashed the
 * process. If there is neither, the lines are those of all nodes. */
void log_history_describe(const struct log_history *h, const struct violation *v, node_id crashed,
                          struct description *out);

#endif
