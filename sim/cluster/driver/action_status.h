/* action_status.h - the result of an action: it was performed, or why the state does not allow it. */
#ifndef ACTION_STATUS_H
#define ACTION_STATUS_H

/* ROW(status, the message of a scenario whose statement fails for this reason) */
#define ACTION_FAILURES(ROW)                                                                       \
    ROW(UNKNOWN_NODE, "the cluster has no such node")                                              \
    ROW(IN_THE_PAST, "that time has already passed")                                               \
    ROW(UNSUPPORTED, "the implementation does not support it")                                     \
    ROW(NODE_DOWN, "the node is down")                                                             \
    ROW(NODE_UP, "the node is not down")                                                           \
    ROW(NOT_PAUSED, "the node is not paused")                                                      \
    ROW(SHUTTING_DOWN, "the node is already shutting down")                                        \
    ROW(OWN_PEER, "a node has no connection to itself")                                            \
    ROW(NO_WORK, "the node has nothing more to do")                                                \
    ROW(UNRECOVERABLE, "its term and vote are permanently lost")                                   \
    ROW(NO_PACKET, "no such packet is in flight")                                                  \
    ROW(NETWORK_FULL, "the network has no room for another packet")                                \
    ROW(NOTHING_APPLIED, "it has applied nothing since its last snapshot")                         \
    ROW(AHEAD_OF_COMMIT, "its state machine is ahead of its commit index")                         \
    ROW(TOO_FEW_WRITES, "the node has too few pending writes")                                     \
    ROW(WRITE_RANGE, "the write must be from 1 to 32 for `tear`, and from 1 to 4 for `interrupt`") \
    ROW(TOO_MANY_TEARS, "a crash has at most 32 tears")                                            \
    ROW(NO_ENTRY, "its log has no such entry")                                                     \
    ROW(NO_SECTOR, "its disk has no such sector or bit")                                           \
    ROW(DISK_CORRUPT, "its disk is already corrupt")                                               \
    ROW(HAS_FILES, "its disk holds files, so the statement must name a sector")                    \
    ROW(NEEDS_FILES, "it needs `set disk files`")                                                  \
    ROW(NEEDS_HOSTED, "it needs a node of host.h")                                                 \
    ROW(NEEDS_MACHINE_FILES, "its state machine has no files")                                     \
    ROW(NEEDS_CHECK_QUORUM, "this cluster needs check-quorum on all nodes")                        \
    ROW(NEEDS_PRE_VOTE, "this cluster needs the same pre-vote on all nodes")                       \
    ROW(VALUE_USED, "each value can be written only once")                                         \
    ROW(WATCH_USED, "an earlier watch has that name")                                              \
    ROW(NO_WATCH, "no such watch is open at the node")                                             \
    ROW(KV_LIMIT, "the run has too many operations, keys or values")                               \
    ROW(CANNOT_LEAVE, "a node can leave only a cluster of three or more, after its first write")   \
    ROW(REPLACED, "only one node can leave in a run, and only once")                               \
    ROW(LEAVE_PENDING, "an earlier `leave` has no result yet")                                     \
    ROW(MAY_VOTE, "the node may be a voter, so a `leave` must succeed first")                      \
    ROW(NOT_WIPED, "the node must leave and be wiped first")                                       \
    ROW(WALL_RANGE, "the wall clock would be off by more than 50 years")

#define ACTION_STATUS_ID(status, text) ACTION_##status,
enum action_status { ACTION_OK, ACTION_FAILURES(ACTION_STATUS_ID) ACTION_STATUS_COUNT };

#endif
