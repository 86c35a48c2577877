/* puppet.h - a node of host.h that does in each event what a history (history.h) says.
 *
 * Commas separate the acts of an event. These change its status:
 *
 *     term 2                   It becomes a follower of that term, without a vote.
 *     vote n1                  It becomes a candidate if that is itself, and otherwise a follower. n0 is no vote.
 *     follower, pre-candidate, candidate, leader, role 4, follows n1, transfer n2, match n2 3
 *     append 2 [c1] [x5]       It appends entries of term 2: no-ops, a command, or MEMBERS.
 *     truncate 1               Its log ends at that index.
 *     commit 1, commit all
 *     compact 3/2 [MEMBERS]    Its snapshot ends with that INDEX/TERM, or with "all". A log without it is discarded.
 *     uses MEMBERS             It reports these instead of the members in its log, until "uses log".
 *     defer                    It defers the status of this event.
 *     recovered                Its recovery ends. That begins with a start on a corrupt file.
 *     brittle                  A start from this state panics.
 *
 * MEMBERS is "voters n12 [outgoing n123] [learners n4]". The other acts are calls:
 *
 *     write                    It writes its status and its log to its file.
 *     store                    It also syncs, and the sync ends.
 *     block, flush             The sync stays pending. "block" waits for it.
 *     send n2, tell n2 MESSAGE
 *     grant n2 [for n1] [in 3], pre-vote n2 [for n1] [in 3], acknowledge n1 3/2
 *                              A packet with a promise, by default for its target and in the node's term.
 *     apply 3 c1 [void|duplicate], snapshot, restore 3, reply c1 [refused], serve [by-lease] [at 3]
 *     refuse                   It refuses the last request for a transfer.
 *     halt                     It panics over a sync that fails.
 *     alarm 10ms, timers 5, stat, exit, panic KIND */
#ifndef PUPPET_H
#define PUPPET_H

#include "cluster/world/cluster.h"
#include "raftsim/machine.h"
#include "words.h"

/* Returns the declaration of a new cluster, in which only the functions are set. */
struct host_impl puppet_reset(void);

/* The next event performs these acts, as does every start that is no probe. They are borrowed. */
void puppet_direct(const char *acts);
/* True if a node has performed them. */
bool puppet_has_acted(void);
/* True if the acts had "store". */
bool puppet_awaits_sync(void);

/* ---- puppet_messages.c ----
 *
 * A MESSAGE is a type, its term, and then its further fields. It may end in "resent".
 *
 *     vote 2 last 1/1, pre-vote 2 last 1/1, granted 2, refused 2, pre-granted 2, pre-refused 2
 *     append 2 after 1/1 entries 2 2' commit 1      The entry with a prime has other data.
 *     heartbeat 2 commit 1, snapshot 2 last 1/1, accepted 2 index 1, rejected 2 index 3 hint 1 */

void puppet_tell(struct host *host, node_id target, struct words *w);
const struct wire_decoder *puppet_decoder(bool has_all_voters);

/* ---- puppet_store.c ----
 *
 * "answer 2 RESULT" ends the second request of the history, and "report 2 RESULT" reports to it if it is a watch.
 * Without a number they mean the last request. A RESULT has any of these words, in this order:
 *
 *     k2, garbage or progress    The key of a report, a key that no client has, or no change.
 *     v1 or absent               The value that was read, or is reported.
 *     @5 of 7                    The revision, and that of the store.
 *     mismatch, refused or unknown
 *     hash a                     A checksum, whose revision is its index. */

void puppet_declare_store(struct host_impl *impl);
void puppet_note_request(const struct host_kv_request *request);
bool puppet_answer(struct host *host, struct words *w);

/* ---- puppet_machine.c ----
 *
 * "break apply reply in call 2" makes one call of a function of machine.h go wrong, by default the next. The ways are
 * its "reply", "state", "size" or "result", and for open() also "empty" and "index". */

const struct machine_impl *puppet_machine(bool has_files);
void puppet_break_machine(struct words *w);

#endif
