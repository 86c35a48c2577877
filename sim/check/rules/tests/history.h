/* history.h - plays a history in a cluster of puppets (puppet.h), under all checks.
 *
 * Semicolons separate the statements. "n12" means n1 and n2. The first statements describe the run:
 *
 *     level 2 tasks membership    The level, and flags of host.h. Further words are "decoder [some-voters]", "store",
 *                                 "watches", "repeats-writes", "names-leader" and "quorums VOTERS ELECTION COMMIT".
 *     created: ACTS               The first start of each node performs these.
 *     set nodes 5, ignore SIGNATURE, await CHECK, without CHECK, without exemption NAME
 *     pass a warning              The run continues past its first one. The verdict then begins with "after SIGNATURE: ".
 *     machine [with files] [with a model]
 *
 * "NODES EVENT: ACTS" lets each of the nodes handle an event. Without a name, that means nothing to the rules.
 *
 *     from n1                     The newest packet of n1 arrives.
 *     hears n1                    n1 sends a packet, which arrives.
 *     after 10ms                  The node sets its alarm, that time passes, and the alarm fires.
 *     start, restart              A restart begins with a power loss.
 *     propose c1 [quoted] [session 1], read, change MEMBERS, transfer n2, shutdown, disconnect n2
 *
 * These statements are about the cluster:
 *
 *     elect n1 [in 2] [by n12]    The voters store their votes and send them, and n1 becomes the leader. With a
 *                                 decoder, "last 1/1" may follow.
 *     n1 > n2 MESSAGE             A decoded message is sent, and arrives.
 *     put v1, get, local, delete, cas [if v1] v2, watch [@5], checksum
 *                                 A request to n1, for k1 unless a key follows the verb. It ends in its RESULT
 *                                 (puppet.h), or in "pending".
 *     crash, kill, wipe, corrupt, sync, pause, stall or isolate NODES
 *     lose NODES, fail NODES      The disk is lost for good; its next sync fails.
 *     drop all, wait 10ms, break FUNCTION WAY
 *     x5 STATEMENT & STATEMENT    The statements are repeated, and # stands for 100, 101 and so on.
 *
 * These do the work of the engine and of a scenario, which a cluster in manual mode lacks:
 *
 *     assume live n12, stage stay    They set fields of the cluster and its goal; see assume().
 *     final reads: get v1, current get v2
 *     conclude, time out [in a storm], end scenario, heal for the handover */
#ifndef HISTORY_H
#define HISTORY_H

/* Returns the verdict (pairs.h), and after a colon any text of the finding. It is valid until the next call. */
const char *history_play(const char *history);

#endif
