/* kv_audit.h - the final reads of a key-value store. Once the final put has succeeded, every key is read
 * at every live member, the local copies must come to agree, and the watches must catch up. The
 * checker judges each reply; what never happens is a stall. */
#ifndef KV_AUDIT_H
#define KV_AUDIT_H

#include "cluster/world/cluster.h"

void kv_audit_begin(struct cluster *c, kv_id put);
/* Sends at most one request. Returns true if it has. */
bool kv_audit_next(struct cluster *c);
/* The members that have not finished. REQUIRES: the audit has begun. */
node_set kv_audit_unfinished(const struct cluster *c);

/* The newest get of the key that began after the final put, and has succeeded; 0: there is none. */
kv_id kv_audit_reference(const struct cluster *c, uint32_t key);
/* An open watch at the node that has yet to report the final put; 0: there is none. */
uint32_t kv_audit_lagging_watch(const struct cluster *c, node_id id);

#endif
