/* kv_checker.h - checks each reply of a key-value store against the history before it.
 *
 * A local get or a watch may lag without limit, and may also run ahead of a linearizable get. So they only
 * show that a change was made, and with which revision, but take no part in the order of a key. */
#ifndef KV_CHECKER_H
#define KV_CHECKER_H

#include "base/common/violation.h"
#include "key_value/history/kv_history.h"
#include "register.h"

struct kv_verdict {
    const char *limit; /* nullptr, or a literal that says why there is no verdict. */
    enum message_id message;
    enum variant_id variant; /* VARIANT_ANOMALY_UNDECIDED: a stale read would explain it. */
    bool fits_repeat;        /* With that variant: so would a second execution of a write. */
    bool has_compared;       /* The state of another replica could have differed. */
    uint32_t count;          /* 0: nothing is wrong. */
    kv_id cited
        [REGISTER_CALLS_MAX]; /* The operations that contradict each other; the first is blamed. */
};

/* It must be all 0 at first. */
struct kv_checker {
    /* By value: the first operation that has shown it, or the first that has also shown its revision. */
    struct sparse_array sightings;
    /* With watches: for each known revision, in their order, the first operation that has shown it. */
    struct sparse_array changes;
    struct sparse_array deletions;     /* By key: the number of its deletes among those changes. */
    struct sparse_array first_reports; /* By watch. */
    bool allows_repeats;               /* The caller may set it; see register_search. */
    struct register_search *search;
    struct kv_verdict verdict;
};

void kv_checker_reset(struct kv_checker *k);
void kv_checker_free(struct kv_checker *k);
/* Call this for each operation, in the order in which they end. The result is borrowed until the next call. */
const struct kv_verdict *kv_checker_observe(struct kv_checker *k, const struct kv_history *h,
                                            kv_id id, bool has_watches);

/* Compares a checksum with the earlier ones, of all nodes and incarnations (5.4.3). The result is borrowed as above. */
const struct kv_verdict *kv_checker_compare(struct kv_checker *k, const struct kv_history *h,
                                            kv_id id);

/* Compares a successful get after the final put with the values that local gets of its key have shown. The result is borrowed
 * as above. */
const struct kv_verdict *kv_checker_compare_copies(struct kv_checker *k, const struct kv_history *h,
                                                   kv_id get);

/* In both functions, `get` has succeeded, and began after a verdict with VARIANT_ANOMALY_UNDECIDED.
 *
 * kv_checker_find_loss() assumes that all other reads of the key may be stale. It returns the variant of the
 * contradiction that remains, or VARIANT_NONE. */
enum variant_id kv_checker_find_loss(struct kv_checker *k, const struct kv_history *h, kv_id get);
/* True if the get has found a value that precedes `read`, and that `read` has missed. */
bool kv_checker_shows_stale(struct kv_checker *k, const struct kv_history *h, kv_id get,
                            kv_id read);

#endif
