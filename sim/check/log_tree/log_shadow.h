/* log_shadow.h - a log as its declared changes have made it, in memory or on disk: records of the
 * entry tree. */
#ifndef LOG_SHADOW_H
#define LOG_SHADOW_H

#include "entry_tree.h"

struct log_shadow {
    uint64_t base; /* Index of the snapshot. */
    uint64_t last;
    tree_id base_record;
    tree_id records[NODE_LOG_MAX]; /* By index modulo NODE_LOG_MAX. */
};

static inline void shadow_clear(struct log_shadow *s) {
    s->base = s->last = 0;
    s->base_record = TREE_ROOT;
}

/* True for the entries of the log and for the last one that its snapshot covers. */
static inline bool shadow_holds(const struct log_shadow *s, uint64_t index) {
    return index >= s->base && index <= s->last;
}
/* REQUIRES: shadow_holds. */
static inline tree_id shadow_at(const struct log_shadow *s, uint64_t index) {
    return index == s->base ? s->base_record : s->records[index % NODE_LOG_MAX];
}

/* How up-to-date a log is (5.4.1). */
struct log_key {
    uint64_t term, index; /* The last entry of the log. */
};

static inline struct log_key shadow_key(const struct entry_tree *t, const struct log_shadow *s) {
    return (struct log_key){t->records[shadow_at(s, s->last)].term, s->last};
}
static inline bool is_below(struct log_key a, struct log_key b) {
    return a.term != b.term ? a.term < b.term : a.index < b.index;
}

#endif
