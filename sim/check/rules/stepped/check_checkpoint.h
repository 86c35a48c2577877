/* check_checkpoint.h - what the checks remember of a run, as bytes, and back.
 *
 * The bytes are canonical, as those of the cluster are (checkpoint.h). They hold what a check may
 * still ask for: records of the entry tree above its base, the committed chain there, the leaders
 * of terms in which somebody can still be elected. What only saves time is found anew. They do not hold
 * the state of CHECK_OF_READ_HISTORY, so loading disables those checks until the next reset. */
#ifndef CHECK_CHECKPOINT_H
#define CHECK_CHECKPOINT_H

#include "check/rules/check.h"
#include "cluster/driver/stepped/checkpoint.h"

/* Writes what the checks know of the cluster, between two steps.
 * REQUIRES: all steps were observed; nothing was found, and the checks are not undecided. */
void checks_save(const struct checks *k, const struct cluster *c, enum checkpoint_detail detail,
                 struct bytes_writer *w);
/* Replaces what the checks know. The cluster is the one that was saved with them, loaded before.
 * False: the bytes are not those of checks, which must be reset, or loaded again, before they are
 * used. */
[[nodiscard]] bool checks_load(struct checks *k, check_set enabled, const struct cluster *c,
                               struct bytes_reader *r);

/* ---- In parts: see checkpoint.h. ---- */

/* Part 0 is the tree of entries, which all others refer to; then come the nodes, by id, and the
 * rest. */
static inline node_id checks_parts(const struct cluster *c) {
    return (node_id)(cluster_count(c) + 2);
}
void checks_save_part(const struct checks *k, const struct cluster *c, node_id part,
                      struct bytes_writer *w);
/* Replaces that part. After part 0, all others must be loaded. The cluster has the state that it
 * was saved with. */
[[nodiscard]] bool checks_load_part(struct checks *k, const struct cluster *c, node_id part,
                                    struct bytes_reader *r);
/* The projection of a node is all that the checks read of it in the steps of other nodes. */
void checks_save_projection(const struct checks *k, const struct cluster *c, node_id id,
                            struct bytes_writer *w);
/* The last part leaves out leaders of terms below the least of these, of all nodes. */
uint64_t checks_electing_term(const struct checks *k, node_id id);
/* The last part, without the leaders of terms before `oldest`. */
void checks_save_rest(const struct checks *k, uint64_t oldest, struct bytes_writer *w);
/* The first term from that one on that had a leader; UINT64_MAX: none is known. */
uint64_t checks_next_leader(const struct checks *k, uint64_t term);

#endif
