/* checkpoint.h - the state of a cluster as bytes, and back.
 *
 *     cluster --> cluster_save() --> bytes --> cluster_load() --> a cluster that goes on the same
 *
 * The bytes are canonical: equal states give equal bytes. They hold no slots, addresses or unused
 * places. Packets in flight are sorted by link and age, writes are numbered from the last one that
 * was reported to the node as durable, and a time in the past counts as none. Choices, counts,
 * observers and the step record are left out. The files of disk=files are written anew from what
 * the disks hold, without their unsynced writes and planned interruptions. Only they allocate
 * memory. */
#ifndef CHECKPOINT_H
#define CHECKPOINT_H

#include "base/common/bytes.h"
#include "cluster/world/cluster.h"

enum checkpoint_detail {
    CHECKPOINT_STATE, /* The state that decides how the nodes go on. Two independent actions that
                         are performed in either order at the same time leave equal bytes. */
    CHECKPOINT_EXACT /* The state and its past: the numbers of steps and events, the digest, and the
                        last views of nodes that are down, which go into the digest. The cluster
                        that is loaded goes on with the digest of the saved one. */
};

/* True if the implementation can save and load its nodes. */
bool cluster_has_checkpoints(const struct cluster *c);

/* Writes the state between two steps. REQUIRES: cluster_has_checkpoints; no breach of the contract
 * has been found. */
void cluster_save(const struct cluster *c, enum checkpoint_detail detail, struct bytes_writer *w);

/* Replaces the state by the one that was saved from a cluster of the same implementation with that
 * configuration. The choices, which are borrowed, must be those of the saved run from there on; a
 * cluster that is driven by actions alone takes none. False: the bytes are no such state, and the
 * cluster must be reset, or loaded again, before it is used. REQUIRES: cluster_has_checkpoints; the
 * config is valid. */
[[nodiscard]] bool cluster_load(struct cluster *c, const struct cluster_config *config,
                                struct choices *choices, struct bytes_reader *r);

/* ---- In parts, for those who change one node after the other. ---- */

/* A part of the state of a cluster that is driven by actions alone: that of the node with that id;
 * or 0, what belongs to no node but for packets in flight. */
void cluster_save_part(const struct cluster *c, node_id part, struct bytes_writer *w);
/* Replaces that part, which was saved from a cluster with the same configuration. False: as for
 * cluster_load(). */
[[nodiscard]] bool cluster_load_part(struct cluster *c, node_id part, struct bytes_reader *r);

#endif
