/* violation_table.h - every check, the messages that it can report, and the fields of the messages.
 *
 * CHECK(ID, name, section, group, example, traits, property)
 *   section   of the Raft paper; "D 4.1" is a section of the dissertation, "node.h" a header
 *   group     an enum check_group, without its prefix
 *   example   a file below scenarios/ that shows correct behaviour in the HTML report, or NULL
 *   traits    a set of enum check_trait
 *
 * MESSAGE(CHECK, ID, id, class, needs, template)
 *   id        CHECK-NAME/id is the signature of a finding. Users store signatures, so an id is never
 *             renamed or reused. A template may be reworded.
 *   class     an enum message_class, without its prefix
 *   needs     the facts of observable.h without which it is never reported. The level of a check and
 *             the list of the checks that are off follow from these, and findings.c asserts them.
 *   template  {name} stands for a field. A part in [brackets] has one field, and is omitted if that
 *             field is 0 or NULL. Where the facts may prove more, a template has several wordings:
 *             WHEN(field, wording) is used if the field is set, and the last one otherwise. Each of them
 *             names all the fields that the message had in a release; ~{name} does so without
 *             printing the field.
 *
 * The position of a check is its bit in stored masks, so new checks go at the end. If two checks
 * fail in one step, the earlier one is reported. */
#ifndef VIOLATION_TABLE_H
#define VIOLATION_TABLE_H

/* clang-format off */
#define VIOLATION_FIELDS(NODE, NUMBER, TEXT) \
    NODE(node) /* The node at fault, if there is one. */ \
    NODE(candidate) NODE(leader) NODE(other) NODE(peer) NODE(previous_vote) NODE(target) NODE(vote) \
    NODE(voter) TEXT(voters) TEXT(members) TEXT(other_members) TEXT(rule) NUMBER(repeats_kind) NUMBER(is_observed) \
    NUMBER(client) NUMBER(command) NUMBER(commit) NUMBER(commit_term) NUMBER(count) \
    NUMBER(declared_first) NUMBER(declared_last) NUMBER(disk_term) NUMBER(entry_term) \
    NUMBER(events) NUMBER(first) NUMBER(index) NUMBER(last) NUMBER(last_term) NUMBER(leader_commit) \
    NUMBER(leader_term) NUMBER(limit) NUMBER(match) NUMBER(new_term) NUMBER(next) NUMBER(observed) \
    NUMBER(offset) NUMBER(previous) NUMBER(size) NUMBER(snapshot) NUMBER(term) NUMBER(time_us) \
    NUMBER(value) \
    TEXT(actual) TEXT(event) TEXT(expected) TEXT(field) TEXT(function) TEXT(group) TEXT(reason) \
    TEXT(request) TEXT(role) TEXT(call) \
    TEXT(entry) TEXT(other_entry) /* A command or an entry, on each side of a contradiction. */ \
    NUMBER(node_step) NUMBER(other_step) /* When each side came about. */ \
    TEXT(stuck) TEXT(cycle) /* What does not advance in a stall, and what repeats. */ \
    TEXT(anomaly) /* Its usual name, such as "stale read". */ \
    TEXT(kind) /* Only panics have it. It is the third part of their signature. */ \
    TEXT(waiting_for) /* Only stalls have it. It is the third part of their signature. */

#define WORDING_SEPARATOR " | "
#define WHEN(field, wording) "if {" #field "}: " wording WORDING_SEPARATOR

#define AFTER_OUTAGE "[without any further fault, no put had succeeded for {count} election timeouts; then ]"

/* Who has brought the other side about, and when, as far as that is known. */
#define BY_OTHER "[ by {other}][ in step {other_step}]"

/* A correct node that discards an entry when it applies it gets these messages until it reports that. */
#define VOID_ENTRY "; if the entry is void, apply it with HOST_EXPIRED"

/* A node without a configuration has "0 of 0 voters", which would only confuse. */
#define NO_VOTERS "~{count}~{size}~{group}"

/* The messages for a rule of node.h, and of host.h. */
#define BREACH(rule) "{node} returned {field} = {value}, but node.h requires " rule
#define HOST_BREACH(rule) "{node} gave {field} = {value}, but host.h requires " rule

#define VIOLATION_TABLE(CHECK, MESSAGE) \
CHECK(CONTRACT, "contract", "node.h", INTERNAL, NULL, \
    0, "nodes and state machines do only what their interfaces allow") \
MESSAGE(CONTRACT, INVALID_ROLE, "invalid-role", INTERFACE, 0, BREACH("an enum node_role")) \
MESSAGE(CONTRACT, INVALID_VOTE, "invalid-vote", INTERFACE, 0, BREACH("a node id or 0")) \
MESSAGE(CONTRACT, INVALID_LEADER, "invalid-leader", INTERFACE, 0, BREACH("a node id or 0")) \
MESSAGE(CONTRACT, INVALID_TRANSFER_TARGET, "invalid-transfer-target", INTERFACE, 0, BREACH("a node id or 0")) \
MESSAGE(CONTRACT, TERM_JUMP, "term-jump", INTERFACE, 0, BREACH("at most 1 above the highest term of any node")) \
MESSAGE(CONTRACT, LOG_ENDS_BEFORE_SNAPSHOT, "log-ends-before-snapshot", INTERFACE, 0, \
    BREACH("at least snapshot.index")) \
MESSAGE(CONTRACT, LOG_TOO_LONG, "log-too-long", INTERFACE, 0, BREACH("at most snapshot.index + log_max")) \
MESSAGE(CONTRACT, UNEXPECTED_RECOVERY, "unexpected-recovery", INTERFACE, 0, \
    BREACH("false, except after a start from a corrupt disk")) \
MESSAGE(CONTRACT, INVALID_MEMBERS, "invalid-members", INTERFACE, 0, BREACH("sets of node ids, which start at 1")) \
MESSAGE(CONTRACT, INVALID_ENTRY_TYPE, "invalid-entry-type", INTERFACE, 0, BREACH("an enum node_entry_type")) \
MESSAGE(CONTRACT, WRITE_OUT_OF_SEQUENCE, "write-out-of-sequence", INTERFACE, 0, \
    BREACH("1 above the previous write or its own parts")) \
MESSAGE(CONTRACT, WRITE_MISSING, "write-missing", INTERFACE, 0, BREACH("a write number if anything is saved")) \
MESSAGE(CONTRACT, SAVE_WITHIN_SNAPSHOT, "save-within-snapshot", INTERFACE, 0, \
    BREACH("0 or an index above snapshot.index")) \
MESSAGE(CONTRACT, SAVE_LEAVES_GAP, "save-leaves-gap", INTERFACE, 0, \
    BREACH("at most 1 above the previous end of the log")) \
MESSAGE(CONTRACT, SAVE_BEYOND_LOG, "save-beyond-log", INTERFACE, 0, BREACH("at most view.last + 1")) \
MESSAGE(CONTRACT, WRITE_TOO_LONG, "write-too-long", INTERFACE, 0, \
    BREACH("at most NODE_WRITE_MAX entries in one write")) \
MESSAGE(CONTRACT, TOO_MANY_PARTS, "too-many-parts", INTERFACE, 0, BREACH("at most NODE_PARTS_MAX")) \
MESSAGE(CONTRACT, INVALID_PART_VOTE, "invalid-part-vote", INTERFACE, 0, BREACH("a node id or 0")) \
MESSAGE(CONTRACT, PART_TERM_TOO_HIGH, "part-term-too-high", INTERFACE, 0, BREACH("at most view.term")) \
MESSAGE(CONTRACT, PART_BEFORE_WRITE, "part-before-write", INTERFACE, 0, BREACH("0 or at least save_from")) \
MESSAGE(CONTRACT, PART_LEAVES_GAP, "part-leaves-gap", INTERFACE, 0, \
    BREACH("at most 1 above the previous end of the log")) \
MESSAGE(CONTRACT, INVALID_PART_RANGE, "invalid-part-range", INTERFACE, 0, BREACH("at least part.save_from - 1")) \
MESSAGE(CONTRACT, PART_BEYOND_LOG, "part-beyond-log", INTERFACE, 0, BREACH("at most view.last")) \
MESSAGE(CONTRACT, CHUNK_TOO_LONG, "chunk-too-long", INTERFACE, 0, BREACH("at most chunk.size")) \
MESSAGE(CONTRACT, CHUNK_BEYOND_SNAPSHOT, "chunk-beyond-snapshot", INTERFACE, 0, \
    BREACH("at most chunk.size - chunk.length")) \
MESSAGE(CONTRACT, TOO_MANY_PACKETS, "too-many-packets", INTERFACE, 0, BREACH("at most NODE_PACKETS_MAX")) \
MESSAGE(CONTRACT, INVALID_PACKET_SIZE, "invalid-packet-size", INTERFACE, 0, \
    BREACH("a multiple of 8 from 8 to NODE_PACKET_MAX")) \
MESSAGE(CONTRACT, INVALID_PACKET_TARGET, "invalid-packet-target", INTERFACE, 0, BREACH("the id of another node")) \
MESSAGE(CONTRACT, PACKET_AFTER_UNKNOWN_WRITE, "packet-after-unknown-write", INTERFACE, 0, \
    BREACH("0 or the number of an issued write")) \
MESSAGE(CONTRACT, INVALID_TIMER, "invalid-timer", INTERFACE, 0, BREACH("an enum node_timer")) \
MESSAGE(CONTRACT, TIMER_NOT_RESTARTED, "timer-not-restarted", INTERFACE, 0, \
    BREACH("a new timer after NODE_TIMEOUT")) \
MESSAGE(CONTRACT, TIMER_NOT_STARTED, "timer-not-started", INTERFACE, 0, BREACH("a timer at a start")) \
MESSAGE(CONTRACT, INVALID_TIMER_DURATION, "invalid-timer-duration", INTERFACE, 0, \
    BREACH("0 or NODE_TIMER_US_MIN to NODE_TIMER_US_MAX")) \
MESSAGE(CONTRACT, APPLY_BEYOND_COMMIT, "apply-beyond-commit", INTERFACE, 0, BREACH("at most view.commit")) \
MESSAGE(CONTRACT, APPLY_BEYOND_LOG, "apply-beyond-log", INTERFACE, 0, BREACH("at most view.last")) \
MESSAGE(CONTRACT, APPLY_WITHIN_SNAPSHOT, "apply-within-snapshot", INTERFACE, 0, \
    BREACH("an index above snapshot.index")) \
MESSAGE(CONTRACT, INVALID_APPLY_RANGE, "invalid-apply-range", INTERFACE, 0, BREACH("at most apply_to")) \
MESSAGE(CONTRACT, INVALID_VERDICT, "invalid-verdict", INTERFACE, 0, BREACH("an enum node_verdict")) \
MESSAGE(CONTRACT, ANSWER_NOT_APPLIED, "answer-not-applied", INTERFACE, 0, \
    BREACH("0 or the index of an entry applied in this step")) \
MESSAGE(CONTRACT, TOO_MANY_READS, "too-many-reads", INTERFACE, 0, BREACH("at most NODE_READS_MAX")) \
MESSAGE(CONTRACT, INVALID_LEADER_HINT, "invalid-leader-hint", INTERFACE, 0, BREACH("a node id or 0")) \
MESSAGE(CONTRACT, EFFECT_AT_START, "effect-at-start", INTERFACE, 0, \
    BREACH("0 at a start, which only sets a timer")) \
MESSAGE(CONTRACT, INVALID_PROMISE_TYPE, "invalid-promise-type", INTERFACE, 0, BREACH("an enum promise_type")) \
MESSAGE(CONTRACT, INVALID_PROMISE_CANDIDATE, "invalid-promise-candidate", INTERFACE, 0, BREACH("a node id")) \
MESSAGE(CONTRACT, VOTE_WHILE_RECOVERING, "vote-while-recovering", INTERFACE, 0, \
    "{node} sent a vote or a pre-vote ({field} = {value}), but a node may not vote while it reports is_recovering") \
MESSAGE(CONTRACT, MACHINE_OVERFLOW, "machine-result-too-long", INTERFACE, 0, \
    "{function}() of the state machine returned {size} bytes, but machine.h allows at most {limit}") \
MESSAGE(CONTRACT, MACHINE_DRAW, "machine-invalid-draw", INTERFACE, 0, \
    "draw() generated \"{request}\", but machine.h requires at least one byte, and in version 1 printable characters without quotation marks") \
MESSAGE(CONTRACT, QUERY_UNSTABLE, "machine-query-not-repeatable", INTERFACE, 0, \
    "{node} answered query \"{request}\" first with \"{expected}\" and then with \"{actual}\"") \
MESSAGE(CONTRACT, QUERY_WRITES, "machine-query-changed-state", INTERFACE, 0, \
    "a query changed the state of {node} from \"{expected}\" to \"{actual}\" (output of {function}()[ from byte {offset}])") \
MESSAGE(CONTRACT, HOST_INVALID_ENUM, "host-invalid-enum", INTERFACE, 0, \
    HOST_BREACH("a value of its enum")) \
MESSAGE(CONTRACT, HOST_INVALID_NODE, "host-invalid-node", INTERFACE, 0, \
    HOST_BREACH("the id of a node, which is at most {limit}")) \
MESSAGE(CONTRACT, HOST_INVALID_PEER, "host-invalid-peer", INTERFACE, 0, \
    HOST_BREACH("the id of another node, from 1 to {limit}")) \
MESSAGE(CONTRACT, HOST_INVALID_MEMBERS, "host-invalid-members", INTERFACE, 0, \
    HOST_BREACH("sets of node ids, in which only the bits 1 to {limit} may be set")) \
MESSAGE(CONTRACT, HOST_INVALID_LAST, "host-invalid-last", INTERFACE, 0, \
    HOST_BREACH("at least status.base, which is {limit}")) \
MESSAGE(CONTRACT, HOST_INVALID_REQUEST, "host-invalid-request", INTERFACE, 0, \
    HOST_BREACH("the id of a request that a node has received")) \
MESSAGE(CONTRACT, HOST_INVALID_OUTCOME, "host-invalid-outcome", INTERFACE, 0, \
    HOST_BREACH("an outcome that a request of {request} can have")) \
MESSAGE(CONTRACT, HOST_INVALID_SESSION, "host-invalid-session", INTERFACE, 0, \
    HOST_BREACH("the id of the new session, which is not 0")) \
MESSAGE(CONTRACT, HOST_NO_REVISION, "host-no-revision", INTERFACE, 0, \
    HOST_BREACH("the revision of the change, which is not 0")) \
MESSAGE(CONTRACT, HOST_PACKET_TOO_LONG, "host-packet-too-long", INTERFACE, 0, \
    HOST_BREACH("at most 1 MiB")) \
MESSAGE(CONTRACT, HOST_INVALID_COMMAND, "host-invalid-command", INTERFACE, 0, \
    "{node} applied {value} bytes that no client has proposed, at index {index}[; the command with that id has {limit} bytes]") \
MESSAGE(CONTRACT, HOST_TOO_MANY_TIMERS, "host-too-many-timers", INTERFACE, 0, \
    "{node} has set {value} timers at once, more than raftsim can hold") \
MESSAGE(CONTRACT, HOST_FLOOD, "host-flood", INTERFACE, 0, \
    "{node} made more calls in one event than raftsim can hold ({value}), probably in an endless loop") \
MESSAGE(CONTRACT, HOST_CALL_IN_STATUS, "host-call-in-status", INTERFACE, 0, \
    "{node} called {field}() outside of an event, but status() and entry() may only read files, log and panic") \
MESSAGE(CONTRACT, HOST_NO_SYNCED, "host-no-synced", INTERFACE, 0, \
    "{node} called {field}(), but has no function synced()") \
MESSAGE(CONTRACT, HOST_UNDECLARED_CALL, "host-undeclared-call", INTERFACE, 0, \
    "{node} called {field}(), but does not declare HOST_EXTENDED_FILES") \
MESSAGE(CONTRACT, HOST_INVALID_INDEX, "host-invalid-index", INTERFACE, 0, \
    "{node} gave {field} = {value}, which is no index of a log that starts at {limit}; it may have kept an index in too few bits") \
MESSAGE(CONTRACT, HOST_NO_NODE, "host-no-node", INTERFACE, 0, \
    "start() returned no node for {node}") \
MESSAGE(CONTRACT, HOST_DEFERRED_START, "host-deferred-start", INTERFACE, 0, \
    HOST_BREACH("the recovered state in the first status after a start")) \
MESSAGE(CONTRACT, HOST_REPLY_ELSEWHERE, "host-reply-from-other-node", INTERFACE, 0, \
    "no client gets a reply: {node} replied to a request that only {target} had received, but does not declare HOST_FORWARDS") \
\
CHECK(ELECTION_SAFETY, "election-safety", "5.2", INTERNAL, "paper/figure-3-election-safety.scn", \
    0, "each term has at most one leader, which a quorum elected") \
MESSAGE(ELECTION_SAFETY, TWO_LEADERS, "two-leaders", OUTCOME, SEES_LEADERS, \
    "{other} and {node} were both elected leader in term {term}[, and {voter} voted for both][; no quorum has voted for {candidate}][: {rule}]") \
MESSAGE(ELECTION_SAFETY, TOO_FEW_VOTES, "too-few-votes", EARLY_WARNING, SEES_ROLE, \
    WHEN(rule, "{node} became leader in term {term} although it has no configuration: {rule}" NO_VOTERS) \
    "{node} became leader in term {term} with votes from only {count} of {size} {group}[: {voter} had voted for it, but has forgotten that vote in a crash]") \
MESSAGE(ELECTION_SAFETY, UNELECTED_LEADER, "follows-unelected-node", RETIRED, SEES_ROLE, \
    "{node} accepted {peer} as the leader of term {term}, which {peer} has not won[; {leader} has]") \
MESSAGE(ELECTION_SAFETY, WIRE_TWO_LEADERS, "two-send-as-leader", EARLY_WARNING, SEES_MESSAGES, \
    "{other} and {node} have both sent messages as the leader of term {term}") \
MESSAGE(ELECTION_SAFETY, WIRE_TOO_FEW_VOTES, "leads-without-votes", EARLY_WARNING, SEES_MESSAGES | SEES_VOTERS, \
    "{node} sends as the leader of term {term}, but has got only {count} of {size} votes, those of {voters}") \
MESSAGE(ELECTION_SAFETY, WIRE_UNREQUESTED_VOTE, "unrequested-vote", EARLY_WARNING, SEES_MESSAGES, \
    "{node} granted {candidate} its vote in term {term}, although no request of that term had reached it from {candidate}") \
\
CHECK(LEADER_APPEND_ONLY, "leader-append-only", "5.3", INTERNAL, "paper/figure-3-leader-append-only.scn", \
    SHOWS_LOGS, \
    "a leader never overwrites or deletes entries in its log") \
MESSAGE(LEADER_APPEND_ONLY, LOG_TRUNCATED, "log-truncated", EARLY_WARNING, SEES_LOG, \
    "leader {node} of term {term} truncated its log from index {index} to {last}[, and so deleted {entry}][, which it had held since step {node_step}]") \
MESSAGE(LEADER_APPEND_ONLY, ENTRY_OVERWRITTEN, "entry-overwritten", EARLY_WARNING, SEES_LOG, \
    "leader {node} of term {term} overwrote its entry {index} with {entry}; it had held {other_entry} there[ since step {node_step}]") \
MESSAGE(LEADER_APPEND_ONLY, WIRE_LEADER_REWRITES, "sends-two-logs", EARLY_WARNING, SEES_MESSAGES, \
    "leader {node} of term {term} has sent two logs that differ at index {index}") \
MESSAGE(LEADER_APPEND_ONLY, WIRE_LATER_ENTRY, "sends-later-term", EARLY_WARNING, SEES_MESSAGES, \
    "{node} sent entry {index} of term {entry_term} as the leader of the earlier term {term}") \
\
CHECK(LOG_MATCHING, "log-matching", "5.3", INTERNAL, "paper/figure-3-log-matching.scn", \
    SHOWS_LOGS, \
    "logs with an entry of the same index and term are identical up to that entry") \
MESSAGE(LOG_MATCHING, LOGS_DIFFER, "logs-differ", EARLY_WARNING, SEES_LOG, \
    WHEN(snapshot, "{node} kept entry {index} of term {entry_term} after installing a snapshot at index {snapshot}[ in step {node_step}], although its log conflicts with that snapshot: at index {first} it had {entry}, but {other_entry} was committed there" BY_OTHER) \
    WHEN(last, "{node} replaced {other_entry} at index {first} with {entry}, but kept entry {index} of term {entry_term}, which came after the old entry; its log ends at index {last}") \
    WHEN(other, "{node} has entry {index} of term {entry_term}, as {other} had[ in step {other_step}], but their logs differ at index {first}: {node} has {entry} there, and {other} had {other_entry}") \
    "{node} has entry {index} of term {entry_term}, as an earlier log had[ in step {other_step}], but the logs differ at index {first}: {node} has {entry} there, and that log had {other_entry}") \
MESSAGE(LOG_MATCHING, WIRE_ENTRIES_DIFFER, "appends-differ", EARLY_WARNING, SEES_MESSAGES, \
    "{node} sent entry {index} of term {entry_term}, but that term has also been sent {reason}") \
\
CHECK(LEADER_COMPLETENESS, "leader-completeness", "5.4", INTERNAL, "paper/figure-3-leader-completeness.scn", \
    SHOWS_LOGS, \
    "a leader's log contains every entry that was committed in an earlier term") \
MESSAGE(LEADER_COMPLETENESS, LEADER_LACKS_ENTRY, "elected-without-entry", EARLY_WARNING, SEES_LOG, \
    "{node} became leader in term {term} without entry {index} ({entry}), which was committed in term {commit_term}" BY_OTHER "[; of its voters, {reason}]") \
MESSAGE(LEADER_COMPLETENESS, LATE_COMMIT, "commit-after-election", EARLY_WARNING, SEES_LOG, \
    "{node} committed entry {index} ({entry}) in term {commit_term}, but {leader} was already elected in term {term} without it[, in step {other_step}]") \
MESSAGE(LEADER_COMPLETENESS, VOTE_FOR_STALE_LOG, "vote-for-stale-log", EARLY_WARNING, SEES_LOG, \
    "in term {term}, {node} voted for {candidate}, whose log (last entry {last} of term {last_term}) is less up-to-date than its own (last entry {index} of term {entry_term})") \
MESSAGE(LEADER_COMPLETENESS, WIRE_INCOMPLETE_LEADER, "leads-without-entry", EARLY_WARNING, SEES_MESSAGES, \
    "{node} leads term {term} without entry {index} of term {entry_term}, whose commit was announced in term {commit_term}") \
MESSAGE(LEADER_COMPLETENESS, WIRE_STALE_VOTE, "grants-stale-log", EARLY_WARNING, SEES_MESSAGES, \
    "in term {term}, {node} granted its vote to {candidate}, whose log (last entry {last} of term {last_term}) is less up-to-date than its own, which has entry {index} of term {entry_term}") \
\
CHECK(STATE_MACHINE_SAFETY, "state-machine-safety", "5.4.3", CLIENT, "paper/figure-3-state-machine-safety.scn", \
    SHOWS_LOGS, \
    "all nodes commit and apply the same entries, in order and without gaps") \
MESSAGE(STATE_MACHINE_SAFETY, APPLY_RESULT, "apply-result-differs", OUTCOME, 0, \
    WHEN(other, "{other} applied entry {index} as {expected}[ in step {other_step}], but {node} applied it ({entry}) as {actual}") \
    "{node} applied entry {index} ({entry}) as {actual}, but another node applied it as {expected}") \
MESSAGE(STATE_MACHINE_SAFETY, APPLY_ORDER, "apply-out-of-order", OUTCOME, 0, \
    WHEN(snapshot, "{node} applied entry {index} ({entry}) directly after restoring a snapshot at index {previous}[ in step {node_step}]") \
    "{node} applied entry {index} ({entry}) directly after entry {previous}[, which it had applied in step {node_step}]") \
MESSAGE(STATE_MACHINE_SAFETY, VALUE_CHANGED, "stored-value-changed", OUTCOME, 0, \
    "the stored values have changed at {node}: {reason}") \
MESSAGE(STATE_MACHINE_SAFETY, POSITION_SHARED, "two-values-at-position", OUTCOME, 0, \
    "two values have one position at {node}: {reason}") \
MESSAGE(STATE_MACHINE_SAFETY, VALUE_CORRUPT, "stored-value-corrupt", OUTCOME, 0, \
    "a value is corrupt at {node}: {reason}") \
MESSAGE(STATE_MACHINE_SAFETY, CHECKSUM_DIFFERS, "checksum-differs", OUTCOME, 0, \
    "~{node}one index has two states: {other_entry}, but {entry}") \
MESSAGE(STATE_MACHINE_SAFETY, APPLY_UNCOMMITTED, "apply-uncommitted-entry", EARLY_WARNING, SEES_APPLIED_ENTRIES, \
    WHEN(other_entry, "{node} applied entry {index} of term {entry_term}, but {other_entry} was committed there" BY_OTHER) \
    "{node} applied entry {index} of term {entry_term}, but no leader has committed beyond index {leader_commit}") \
MESSAGE(STATE_MACHINE_SAFETY, COMMIT_AHEAD, "commit-ahead-of-leader", EARLY_WARNING, SEES_LOG, \
    "{node} advanced its commit index to {index}, but no leader has committed beyond {leader_commit}") \
MESSAGE(STATE_MACHINE_SAFETY, COMMIT_WRONG_ENTRY, "commit-wrong-entry", EARLY_WARNING, SEES_LOG, \
    WHEN(entry_term, "term {entry_term} has two different entries at index {first}: {other_entry} was committed" BY_OTHER ", but {node} has {entry} there, and treats index {index} as committed") \
    "{node} treats index {index} as committed, but has {entry} at index {first}, where {other_entry} was committed" BY_OTHER) \
MESSAGE(STATE_MACHINE_SAFETY, COMMIT_AT_START, "commit-at-start", EARLY_WARNING, SEES_DISK, \
    "{node} started with commit index {index}, beyond its snapshot at index {snapshot}") \
MESSAGE(STATE_MACHINE_SAFETY, SNAPSHOT_ROLLBACK, "snapshot-rollback", EARLY_WARNING, 0, \
    "{node} rolled back to a snapshot at index {index}[ in step {node_step}], after applying entry {previous}[, and has not applied that entry again within {time_us}]") \
MESSAGE(STATE_MACHINE_SAFETY, SNAPSHOT_INCOMPLETE, "snapshot-incomplete", OUTCOME, 0, \
    "{node} installed an incomplete snapshot at index {index}: {reason}") \
MESSAGE(STATE_MACHINE_SAFETY, SNAPSHOT_MEMBERS, "snapshot-wrong-configuration", EARLY_WARNING, SEES_DISK, \
    "{node} has a snapshot at index {index} with the configuration {actual}, but the committed one is {expected}") \
MESSAGE(STATE_MACHINE_SAFETY, SNAPSHOT_UNCOMMITTED, "snapshot-wrong-state", EARLY_WARNING, SEES_LOG, \
    "{node} has a snapshot at index {index} of term {entry_term}, but {reason}") \
MESSAGE(STATE_MACHINE_SAFETY, SNAPSHOT_LOG_CONFLICT, "snapshot-conflicts-with-log", EARLY_WARNING, SEES_DISK, \
    "{node} has a snapshot at index {index} of term {entry_term}, but kept its log up to index {last}, which has {entry} there") \
MESSAGE(STATE_MACHINE_SAFETY, APPLY_BEFORE_COMMIT, "applied-uncommitted-command", EARLY_WARNING, SEES_CALLS | SEES_LOG, \
    WHEN(other_entry, "{node} applied {entry} at index {index}[ in step {node_step}], but {other_entry} was committed there" BY_OTHER) \
    "{node} applied {entry} at index {index}, but no leader has committed beyond index {leader_commit}") \
MESSAGE(STATE_MACHINE_SAFETY, APPLY_DIFFERENT, "applied-different-command", OUTCOME, SEES_CALLS, \
    WHEN(commit, "{node} applied {entry} at index {index}, but {other_entry} is committed there, and {other} applied it[ in step {other_step}]") \
    WHEN(other_entry, "{other} applied {other_entry} at index {index}[ in step {other_step}], but {node} applied {entry} there") \
    "{node} applied {entry} at index {index}, but {other} executed no command there: it passed that index[ in step {other_step}]") \
MESSAGE(STATE_MACHINE_SAFETY, APPLY_SKIPPED, "skipped-command", OUTCOME, SEES_CALLS, \
    WHEN(observed, "{node} moved its state machine back from index {observed} to {snapshot} by restoring a snapshot[ in step {node_step}]; it then applied index {index} directly after {previous}, and skipped {entry} at index {last}") \
    WHEN(entry_term, "{node} skipped {entry} of term {entry_term} at index {last}, which {other} applied[ in step {other_step}]: it applied index {index} directly after {previous}") \
    "{other} applied {entry} at index {last}[ in step {other_step}], but {node} has no command there: it applied index {index} directly after {previous}") \
MESSAGE(STATE_MACHINE_SAFETY, RESTORE_WRONG, "restored-wrong-state", OUTCOME, SEES_CALLS, \
    WHEN(last, "the snapshot that {node} restored for index {index}[ on a packet from {peer}] {reason} {entry}, which {other} applied at index {last}[ in step {other_step}]") \
    "the snapshot that {node} restored for index {index}[ on a packet from {peer}] has a state that no node has reached by applying commands") \
MESSAGE(STATE_MACHINE_SAFETY, COMMAND_NOT_APPLIED, "committed-command-not-applied", EARLY_WARNING, SEES_CALLS | SEES_LOG, \
    "{node} passed index {index}[ in step {node_step}] without applying {entry}, which was committed there" BY_OTHER VOID_ENTRY) \
\
CHECK(COMMIT_QUORUM, "commit-quorum", "5.4.2", INTERNAL, "commit/old-term-waits.scn", \
    IS_IGNORABLE | SHOWS_LOGS, \
    "an entry is committed only if it is of the committing term and durable on a quorum") \
MESSAGE(COMMIT_QUORUM, OLD_TERM_ENTRY, "old-term-entry", EARLY_WARNING, SEES_LOG, \
    WHEN(other, "leader {node} of term {term} committed up to entry {index}, which is from term {entry_term}, unless {other} has applied it without that commit") \
    "leader {node} of term {term} committed up to entry {index}, which is from term {entry_term}") \
MESSAGE(COMMIT_QUORUM, TOO_FEW_COPIES, "too-few-copies", EARLY_WARNING, SEES_LOG, \
    WHEN(other, "leader {node} of term {term} committed entry {index} ({entry})~{peer}, unless {other} has applied it without that commit; it is durable on only {count} of {size} {group}: {reason}") \
    "leader {node} of term {term} committed entry {index} ({entry})[ on a packet from {peer}], but it is durable on only {count} of {size} {group}: {reason}") \
MESSAGE(COMMIT_QUORUM, WIRE_OLD_TERM_COMMIT, "announces-old-term", EARLY_WARNING, SEES_MESSAGES | SEES_VOTERS, \
    "leader {node} of term {term} announced the commit of entry {index}, which is from term {entry_term}, before a majority had acknowledged an entry of its own term") \
MESSAGE(COMMIT_QUORUM, WIRE_EARLY_COMMIT, "announces-too-early", EARLY_WARNING, SEES_MESSAGES | SEES_VOTERS, \
    "leader {node} of term {term} announced the commit of entry {index}, but knows of it on only {count} of {size} voters") \
\
CHECK(COMMITTED_DURABILITY, "committed-durability", "5.4.1", INTERNAL, "paper/figure-8-safe.scn", \
    IS_IGNORABLE | SHOWS_LOGS, \
    "a node that lacks a committed entry cannot win an election") \
MESSAGE(COMMITTED_DURABILITY, ELECTABLE, "electable-without-entry", EARLY_WARNING, SEES_LOG, \
    "entry {index} ({entry}) was committed" BY_OTHER ", but {node} could win an election without it, with last entry {last} of term {last_term}: {reason}") \
\
CHECK(VOTE_ONCE, "vote-once", "5.2", INTERNAL, "election/double-vote.scn", \
    0, "a node votes for at most one candidate per term, and remembers its vote") \
MESSAGE(VOTE_ONCE, VOTE_OVERWRITTEN, "vote-overwritten", EARLY_WARNING, SEES_DISK, \
    "{node} voted for {previous_vote} in term {term}, then overwrote that vote on disk with {vote}") \
MESSAGE(VOTE_ONCE, SECOND_VOTE_SENT, "second-vote-sent", EARLY_WARNING, SEES_REPLICATION, \
    "{node} sent a vote for {vote} in term {term} after sending one for {previous_vote}") \
MESSAGE(VOTE_ONCE, VOTE_FORGOTTEN, "vote-forgotten", EARLY_WARNING, SEES_ROLE, \
    WHEN(last_term, "{node} carried its vote for {previous_vote} from term {last_term} into term {term}, and cleared it only later[, when it became {role}]") \
    "{node} forgot its vote for {previous_vote} in term {term}[ when it became {role}]") \
MESSAGE(VOTE_ONCE, VOTE_CHANGED, "vote-changed", EARLY_WARNING, SEES_STATUS | SEES_ROLE, \
    WHEN(last_term, "{node} carried its vote for {previous_vote} from term {last_term} into term {term}, and then replaced it with one for {vote}") \
    "{node} changed its vote in term {term} from {previous_vote} to {vote}") \
MESSAGE(VOTE_ONCE, VOTE_NEVER_CAST, "vote-never-cast", EARLY_WARNING, SEES_PROBES | SEES_ROLE, \
    "{node} restarted with a vote for {vote} in term {term} that it had never cast: {reason}") \
MESSAGE(VOTE_ONCE, WIRE_TWO_VOTES, "votes-twice", EARLY_WARNING, SEES_MESSAGES, \
    "in term {term}, {node} gave its vote to {previous_vote}, and then to {vote}") \
\
CHECK(PROMISE_DURABLE, "promise-durable", "5.2", INTERNAL, "storage/vote-is-durable.scn", \
    IS_IGNORABLE | SHOWS_LOGS_AT_INDEX, \
    "a node sends a vote or acknowledges a leader's entry only after it is durable") \
MESSAGE(PROMISE_DURABLE, VOTE_NOT_DURABLE, "vote-not-durable", EARLY_WARNING, SEES_REPLICATION, \
    "{node} sent a vote for {candidate} in term {term}, but could forget it in a crash: {node} {reason}") \
MESSAGE(PROMISE_DURABLE, TERM_NOT_DURABLE, "term-not-durable", EARLY_WARNING, SEES_REPLICATION, \
    "{node} acknowledged entries in term {term} while its durable term was {disk_term}: it {reason}") \
MESSAGE(PROMISE_DURABLE, ENTRY_NOT_DURABLE, "entry-not-durable", EARLY_WARNING, SEES_REPLICATION, \
    "{node} acknowledged entry {index} of term {entry_term} to the leader of term {term} before the entry was durable: {node} {reason}") \
MESSAGE(PROMISE_DURABLE, ENTRY_NOT_OF_LEADER, "entry-not-from-leader", EARLY_WARNING, SEES_REPLICATION, \
    "{node} acknowledged entry {index} of term {entry_term}, which leader {leader} of term {term} does not have") \
MESSAGE(PROMISE_DURABLE, VOTES_NOT_DURABLE, "elected-by-volatile-votes", EARLY_WARNING, SEES_PROBES | SEES_ROLE, \
    WHEN(voters, "{node} became leader in term {term} without a quorum: of {size} {group}, only the votes of {voters} can have reached it~{count}") \
    "{node} became leader in term {term}, but only {count} of {size} {group} would remember their vote after a crash[: {voter} ][{reason}]") \
MESSAGE(PROMISE_DURABLE, LEADER_TERM_NOT_DURABLE, "leader-term-not-durable", EARLY_WARNING, SEES_PROBES | SEES_LOG, \
    "{peer} has an entry of term {term} from {node}, whose durable term is {disk_term}: {node} {reason}, and so could lead that term again after a crash") \
MESSAGE(PROMISE_DURABLE, WIRE_UNSYNCED_VOTE, "vote-before-sync", EARLY_WARNING, SEES_MESSAGES | SEES_SYNCS, \
    "{node} granted {candidate} its vote in term {term}, but has completed no sync since the request arrived") \
MESSAGE(PROMISE_DURABLE, WIRE_UNSYNCED_ENTRY, "acceptance-before-sync", EARLY_WARNING, SEES_MESSAGES | SEES_SYNCS, \
    "{node} acknowledged entry {index} of term {entry_term}, but has completed no sync since that entry arrived") \
MESSAGE(PROMISE_DURABLE, WIRE_UNSENT_ENTRY, "accepts-unsent-entry", EARLY_WARNING, SEES_MESSAGES, \
    "{node} acknowledged entry {index} to leader {leader} of term {term}, but no message has brought it that entry") \
\
CHECK(MONOTONIC, "monotonic", "5.1", INTERNAL, "paper/figure-3-state-machine-safety.scn", \
    SHOWS_LOGS_AT_INDEX, \
    "terms, commit indexes and match indexes never decrease, and requests of an earlier term are rejected") \
MESSAGE(MONOTONIC, TERM_DECREASED, "term-decreased", EARLY_WARNING, SEES_ROLE, \
    "the term of {node} decreased from {previous} to {value}") \
MESSAGE(MONOTONIC, DISK_TERM_DECREASED, "durable-term-decreased", EARLY_WARNING, SEES_DISK, \
    "{node} wrote term {value} over its durable term {previous}") \
MESSAGE(MONOTONIC, COMMIT_DECREASED, "commit-decreased", AVAILABILITY, SEES_LOG, \
    "{node} lowered its commit index from {previous}[, which it had reached in step {node_step},] to {value}") \
MESSAGE(MONOTONIC, MATCH_DECREASED, "match-decreased", AVAILABILITY, SEES_REPLICATION, \
    "{node} lowered its match index for {peer} from {previous}[, which it had set in step {node_step},] to {value}") \
MESSAGE(MONOTONIC, DURABLE_TERM_LOST, "durable-term-lost", EARLY_WARNING, SEES_PROBES | SEES_ROLE, \
    "{node} restarted in term {term}, although its vote in term {previous} had been durable") \
MESSAGE(MONOTONIC, START_BELOW_DISK, "start-below-durable-state", EARLY_WARNING, SEES_DISK, \
    "{node} started with term {term} and commit index {commit}, but its disk has term {disk_term} and a snapshot at index {snapshot}") \
MESSAGE(MONOTONIC, OLD_LEADER_OBEYED, "obeys-deposed-leader", EARLY_WARNING, SEES_STATUS | SEES_LOG | SEES_WHOLE_EVENTS, \
    "{node} is in term {term}, but stored the uncommitted entry {index} from a packet that {leader} had sent as leader of term {leader_term}") \
MESSAGE(MONOTONIC, WIRE_OLD_TERM, "acts-in-old-term", EARLY_WARNING, SEES_MESSAGES, \
    "{node} acts in term {term}, although it had already voted, led or acknowledged entries in term {previous}") \
\
CHECK(NEXT_ABOVE_MATCH, "next-above-match", "5.3", INTERNAL, "replication/inaccurate-ack.scn", \
    IS_IGNORABLE, \
    "a leader's next index for a peer exceeds its match index") \
MESSAGE(NEXT_ABOVE_MATCH, NEXT_TOO_LOW, "next-too-low", AVAILABILITY, SEES_REPLICATION | SEES_NEXT, \
    "{node} has next index {next} for {peer}, which does not exceed match index {match}[ of step {node_step}]") \
\
CHECK(MATCH_TRUTH, "match-truth", "5.3", INTERNAL, "replication/late-acknowledgement.scn", \
    IS_IGNORABLE | SHOWS_LOGS, \
    "a peer's durable log matches the leader's log up to the match index") \
MESSAGE(MATCH_TRUTH, MATCH_NOT_DURABLE, "match-not-durable", EARLY_WARNING, SEES_REPLICATION, \
    WHEN(entry, "leader {node} of term {term} has match index {index} for {peer}[ since step {node_step}], but that entry ({entry}) is not durable there: {reason}") \
    "leader {node} of term {term} has match index {index} for {peer}, but its own log ends at index {last}") \
\
CHECK(CONFIGURATION, "configuration", "D 4.1", INTERNAL, "membership/one-at-a-time.scn", \
    SHOWS_LOGS_AT_INDEX, \
    "membership changes happen one at a time, keep quorums overlapping, and follow the log") \
MESSAGE(CONFIGURATION, CONCURRENT_CHANGE, "concurrent-change", EARLY_WARNING, SEES_LOG, \
    "{node} appended a configuration at index {index} before the one at index {previous} was committed: {members} follows {other_members}, but its commit index is {commit}") \
MESSAGE(CONFIGURATION, DISJOINT_QUORUMS, "disjoint-quorums", EARLY_WARNING, SEES_LOG, \
    "{node} has consecutive configurations at indexes {previous} and {index} that allow disjoint quorums: {other_members} and {members}") \
MESSAGE(CONFIGURATION, EARLY_CHANGE, "change-before-first-commit", EARLY_WARNING, SEES_LOG, \
    "leader {node} changed the voters at index {index} before committing an entry of its term {term}: {members} follows {other_members}, but its commit index {commit} is of term {commit_term}") \
MESSAGE(CONFIGURATION, LEADER_NOT_VOTER, "leader-not-voter", AVAILABILITY, SEES_LOG, \
    "{node} is still leader in term {term} at commit index {commit}, but is not a voter in the configuration at index {index}, {members}[: {rule}]") \
MESSAGE(CONFIGURATION, MEMBERS_NOT_OF_LOG, "differs-from-log", EARLY_WARNING, SEES_LOG, \
    "{node} uses the configuration {members}, but the latest one in its log ({first}..{last}) is {other_members}[, from index {index}]") \
MESSAGE(CONFIGURATION, MEMBERS_NOT_APPLIED, "differs-from-applied", EARLY_WARNING, SEES_LOG, \
    "{node} uses the configuration {members}, but the latest one that it applied up to index {index} is {other_members}") \
MESSAGE(CONFIGURATION, EARLY_ELECTION, "election-before-apply", EARLY_WARNING, SEES_LOG, \
    "{node} started an election in term {term} with the configuration {members}, before applying {other_members} at index {index} of its log; the two allow disjoint quorums") \
\
CHECK(RECOVERY, "recovery", "5.1", INTERNAL, "storage/vote-survives.scn", \
    0, "a restart recovers all synced writes and a prefix of the pending ones") \
MESSAGE(RECOVERY, RECOVERED_WRONG, "wrong-state-recovered", EARLY_WARNING, SEES_DISK, \
    "{node} recovered term {term}, vote {vote} and a log up to index {last}, which is not what it wrote: {reason}") \
MESSAGE(RECOVERY, FILES_UNUSABLE, "files-unusable", EARLY_WARNING, SEES_EFFECTS, \
    "{node} cannot use files that its format promises to recover: {reason}") \
MESSAGE(RECOVERY, DISK_DIFFERS, "disk-differs", EARLY_WARNING, SEES_DISK, \
    "the disk of {node} differs from its synced writes: {reason}") \
\
CHECK(ACKNOWLEDGED, "acknowledged", "8", CLIENT, "replication/majority.scn", \
    SHOWS_LOGS, \
    "a command is committed before it is acknowledged to its client") \
MESSAGE(ACKNOWLEDGED, ACK_UNCOMMITTED, "not-committed", EARLY_WARNING, SEES_APPLIED_ENTRIES, \
    WHEN(other_entry, "{node} acknowledged {entry} at index {index} of its log, but {other_entry} was committed there" BY_OTHER) \
    "{node} acknowledged {entry} at index {index} of its log, but no leader has committed beyond index {leader_commit}") \
MESSAGE(ACKNOWLEDGED, ACK_UNEXECUTED, "acknowledged-unexecuted", OUTCOME, SEES_CALLS, \
    WHEN(other_entry, "{node} acknowledged {entry}, which no node has executed: it was appended at index {index}, but {other_entry} is committed there") \
    WHEN(index, "{node} acknowledged {entry}, which no node has executed: it was appended at index {index}, but no leader has committed beyond index {leader_commit}") \
    "{node} acknowledged {entry}, which no node has executed") \
MESSAGE(ACKNOWLEDGED, REFUSED_EXECUTED, "refused-but-executed", OUTCOME, 0, \
    "{node} refused {entry}[ in step {node_step}], but it was executed at index {index}" BY_OTHER) \
\
CHECK(CLIENT_ORDER, "client-order", "D 6.3", CLIENT, "session/overtaken.scn", \
    SHOWS_LOGS, \
    "a client's commands are executed in the order in which it sent them") \
MESSAGE(CLIENT_ORDER, COMMAND_REORDERED, "out-of-order", OUTCOME, SEES_CLIENT_ORDER, \
    "{node} executed command {command} of client {client} ({entry}) at index {index}, after its command {previous} ({other_entry})[, which was executed at index {first}]" BY_OTHER) \
\
CHECK(EXACTLY_ONCE, "exactly-once", "D 6.3", CLIENT, "session/retry.scn", \
    SHOWS_LOGS, \
    "no command is executed twice, and only an executed command counts as a duplicate") \
MESSAGE(EXACTLY_ONCE, EXECUTED_TWICE, "executed-twice", OUTCOME, SEES_REPETITIONS, \
    "{node} executed command {command} of client {client} ({entry}) a second time at index {index}[; it was first executed at index {first}]" BY_OTHER "[; {rule}]") \
MESSAGE(EXACTLY_ONCE, FALSE_DUPLICATE, "false-duplicate", OUTCOME, 0, \
    "{node} skipped command {command} of client {client} ({entry}) at index {index} as a duplicate, but it was never executed[; the highest executed one of that client is command {previous}]" VOID_ENTRY) \
\
CHECK(LINEARIZABLE_READS, "linearizable-reads", "D 6.4", CLIENT, "read/read-index-partition.scn", \
    IS_IGNORABLE, \
    "a read reflects every write that a client observed before the read began") \
MESSAGE(LINEARIZABLE_READS, STALE_READ, "stale-read", OUTCOME, 0, \
    WHEN(entry, "{node} served client {client} a stale read ({request}) with the commands up to index {index}~{observed}: it lacks {entry}, which had been acknowledged" BY_OTHER ", before the read began[ in step {node_step}]") \
    "{node} served client {client} a stale read ({request}) with the commands up to index {index}: a client had been shown index {observed}" BY_OTHER ", before the read began[ in step {node_step}]") \
MESSAGE(LINEARIZABLE_READS, READ_LACKS_VALUE, "shown-value-missing", OUTCOME, 0, \
    "a linearizable read lacks a value at {node}: {reason}") \
MESSAGE(LINEARIZABLE_READS, OLD_READ_INDEX, "old-read-index", EARLY_WARNING, SEES_CALLS | SEES_READ_INDEXES, \
    "{node} served a read of client {client} with the read index {index}, although a client had been shown index {observed} before the read began") \
\
CHECK(PREVOTE, "pre-vote", "D 9.6", INTERNAL, "election/pre-vote.scn", \
    IS_IGNORABLE, \
    "an election needs pre-votes from a quorum, and a node grants one only if it would vote") \
MESSAGE(PREVOTE, TOO_FEW_PREVOTES, "too-few-pre-votes", AVAILABILITY, SEES_REPLICATION, \
    WHEN(rule, "{node} started an election in term {term} although it has no configuration: {rule}" NO_VOTERS) \
    "{node} started an election in term {term} with valid pre-votes from only {count} of {size} {group}[: {reason}]") \
MESSAGE(PREVOTE, VOTE_REFUSED, "vote-refused", AVAILABILITY, SEES_REPLICATION | SEES_PROMPT_STEPS, \
    "{node} refused {candidate} its vote in term {term} directly after granting the pre-vote") \
MESSAGE(PREVOTE, WIRE_STALE_PRE_VOTE, "grants-stale-log", AVAILABILITY, SEES_MESSAGES, \
    "{node} granted {candidate} a pre-vote for term {term}, although that log (last entry {last} of term {last_term}) is less up-to-date than its own, which has entry {index} of term {entry_term}") \
\
CHECK(SHADOW, "shadow", "5.3", INTERNAL, "replication/divergence.scn", \
    0, "a node's log changes only as its effects declare") \
MESSAGE(SHADOW, UNDECLARED_RANGE, "log-range-differs", INTERFACE, SEES_DISK, \
    "{node} has log {first}..{last}, but its effects declared {declared_first}..{declared_last}") \
MESSAGE(SHADOW, UNDECLARED_CONTENT, "log-content-differs", INTERFACE, SEES_DISK, \
    "the log of {node} differs from the log that its effects declared ({first}..{last}): {reason}") \
\
CHECK(MACHINE_REPLY, "machine-reply", "machine.h", MACHINE, "machines/retry.scn", \
    0, "a command gets the same reply as from a reference state machine that never crashes") \
MESSAGE(MACHINE_REPLY, WRONG_REPLY, "wrong-reply", OUTCOME, 0, \
    "{node}[ called {call}() and] answered \"{request}\" at index {index} with \"{actual}\", but the reference with \"{expected}\"") \
MESSAGE(MACHINE_REPLY, WRONG_RETRY_REPLY, "wrong-reply-to-retry", OUTCOME, 0, \
    "{node} answered the retry of \"{request}\" at index {index} with \"{actual}\", but the original with \"{expected}\"") \
MESSAGE(MACHINE_REPLY, MODEL_REPLY, "differs-from-model", OUTCOME, 0, \
    "the state machine answered \"{request}\" at index {index} with \"{actual}\", but the model with \"{expected}\"") \
\
CHECK(MACHINE_STATE, "machine-state", "machine.h", MACHINE, "machines/upload.scn", \
    0, "state machines that executed the same commands save the same bytes") \
MESSAGE(MACHINE_STATE, STATE_DIVERGED, "diverged", OUTCOME, 0, \
    "after \"{request}\" at index {index}[ and a call of {call}()], {node} has state \"{actual}\", but the reference has \"{expected}\" (output of {function}()[ from byte {offset}])") \
MESSAGE(MACHINE_STATE, RETRY_WRITES, "changed-by-retry", OUTCOME, 0, \
    "the retry of \"{request}\" at index {index} changed the state of {node} from \"{expected}\" to \"{actual}\" (output of {function}()[ from byte {offset}])") \
MESSAGE(MACHINE_STATE, RECOVERY_FAILED, "recovery-failed", OUTCOME, 0, \
    "open() failed[ on {node}] with \"{reason}\" after {event}") \
MESSAGE(MACHINE_STATE, MACHINE_PANICKED, "panicked", OUTCOME, 0, \
    "the state machine[ of {node}] panicked with {kind}: {reason}") \
MESSAGE(MACHINE_STATE, RECOVERY_DIFFERS, "wrong-state-recovered", OUTCOME, 0, \
    "{node} recovered \"{actual}\", but index {index} has \"{expected}\" (output of {function}()[ from byte {offset}]), after {event}") \
MESSAGE(MACHINE_STATE, RECOVERY_BEHIND, "durable-command-lost", OUTCOME, 0, \
    "{node} had completed index {previous}, but recovered only index {index} after {event}") \
MESSAGE(MACHINE_STATE, RECOVERY_AHEAD, "unknown-index-recovered", OUTCOME, 0, \
    "{node} recovered index {index}, although no machine has got more than index {last}, after {event}") \
\
CHECK(MACHINE_SNAPSHOT, "machine-snapshot", "machine.h", MACHINE, "machines/snapshot.scn", \
    0, "loading a snapshot restores the state that was saved") \
MESSAGE(MACHINE_SNAPSHOT, LOAD_FAILED, "load-failed", OUTCOME, 0, \
    "load() failed for the state at index {index} during {event}[ on {node}]") \
MESSAGE(MACHINE_SNAPSHOT, LOAD_DIFFERS, "wrong-state-loaded", OUTCOME, 0, \
    "during {event}[ on {node}], load()[ called {call}() and] restored \"{actual}\" instead of \"{expected}\", the state at index {index} (output of {function}()[ from byte {offset}])") \
\
CHECK(MACHINE_QUERY, "machine-query", "machine.h", MACHINE, "machines/upload.scn", \
    0, "a query gets the same reply as from the reference state machine in the same state") \
MESSAGE(MACHINE_QUERY, WRONG_QUERY_REPLY, "wrong-reply", OUTCOME, 0, \
    "{node}[ called {call}() and] answered query \"{request}\" with \"{actual}\", but the reference with \"{expected}\"") \
MESSAGE(MACHINE_QUERY, MODEL_QUERY_REPLY, "differs-from-model", OUTCOME, 0, \
    "after index {index}, the state machine answered query \"{request}\" with \"{actual}\", but the model with \"{expected}\"") \
\
CHECK(MACHINE_INVARIANT, "machine-invariant", "machine.h", MACHINE, "machines/upload.scn", \
    0, "a state machine's own invariant holds after every command") \
MESSAGE(MACHINE_INVARIANT, INVARIANT_FAILED, "failed", OUTCOME, 0, \
    "the state machine invariant failed on {node} after entry {index}: {reason}") \
\
CHECK(CONTACT, "contact", "5.2", INTERNAL, NULL, \
    IS_IGNORABLE, \
    "messages from a leader and replies to it reset timeouts, and no lease outlasts an election") \
MESSAGE(CONTACT, TIMER_NOT_RESET, "election-timer-not-reset", AVAILABILITY, SEES_LOG | SEES_TIMER, \
    "{node} timed out in term {term}, although a message from leader {leader} should have reset its election timer {time_us} earlier") \
MESSAGE(CONTACT, NEEDLESS_STEP_DOWN, "step-down-despite-quorum", AVAILABILITY, SEES_LOG | SEES_TIMER, \
    "leader {node} stepped down in term {term}, although a quorum ({voters}) had replied since its last heartbeat") \
MESSAGE(CONTACT, STALE_LEASE, "stale-lease", EARLY_WARNING, SEES_LOG | SEES_CONTACT, \
    "{node} served a read under its lease from term {term} after {leader} became leader in term {new_term}") \
\
CHECK(TRANSFER, "transfer", "D 3.10", INTERNAL, "transfer/ok.scn", \
    0, "only a leader transfers leadership, and without faults the target wins the next term") \
MESSAGE(TRANSFER, TRANSFER_REFUSED, "refused", AVAILABILITY, SEES_ROLE, \
    "leader {node} of term {term} refused to transfer leadership to {target}, whose log is up to date") \
MESSAGE(TRANSFER, TRANSFER_DISRUPTED, "unexpected-election", AVAILABILITY, SEES_ROLE, \
    "{candidate} became {role} in term {new_term} while leader {node} of term {term} was transferring leadership to {target}") \
MESSAGE(TRANSFER, TRANSFER_BY_NON_LEADER, "not-leader", AVAILABILITY, SEES_REPLICATION, \
    "{node} is transferring leadership to {target}, but is not the leader: it is {role} in term {term}") \
MESSAGE(TRANSFER, TRANSFER_TO_NON_VOTER, "target-not-voter", AVAILABILITY, SEES_REPLICATION, \
    "leader {node} of term {term} is transferring leadership to {target}, which is not a voter in {members}") \
MESSAGE(TRANSFER, TRANSFER_TIMED_OUT, "timed-out", AVAILABILITY, SEES_ROLE, \
    "leader {node} of term {term} was asked to transfer leadership to {target}, whose log is up to date, but {target} is not leader at {time_us}") \
\
CHECK(STABILITY, "stability", "5.2", INTERNAL, "election/heartbeats.scn", \
    NEEDS_TIMING, \
    "without faults, a converged cluster keeps its leader") \
MESSAGE(STABILITY, LEADER_DISRUPTED, "leader-disrupted", AVAILABILITY, SEES_ROLE, \
    "{node} became {role} in term {term}, although {leader} was a healthy leader in term {leader_term}") \
MESSAGE(STABILITY, RESTART_DISRUPTED, "election-after-restart", AVAILABILITY, SEES_ROLE | SEES_RECONNECTS, \
    "{node} started an election in term {term} after its restart, although {leader} was a healthy leader in term {leader_term}") \
MESSAGE(STABILITY, ELECTION_AFTER_TRANSFER, "election-after-transfer", AVAILABILITY, SEES_ROLE, \
    "{node} entered term {term}, although the leadership had just been transferred to {leader}, which was a healthy leader in term {leader_term}") \
MESSAGE(STABILITY, ELECTION_AFTER_REMOVAL, "election-after-removal", AVAILABILITY, SEES_LOG, \
    "{node} entered term {term} after the request to remove {target}, although {leader} was a healthy leader in term {leader_term}") \
MESSAGE(STABILITY, ELECTION_STORM, "election-storm", AVAILABILITY, SEES_LOG, \
    WHEN(role, "without any fault, {leader} has stepped down and won term {leader_term} again {count} times, and is now {role}~{node}~{term}") \
    "without any fault, {count} leaders in a row were deposed after all nodes had followed them; the last was {leader} in term {leader_term}, when {node} entered term {term}") \
\
CHECK(PROGRESS, "progress", "5.2", INTERNAL, "liveness/partial-partition.scn", \
    NEEDS_TIMING, \
    "liveness: once faults stop, the cluster elects a leader, commits and converges") \
MESSAGE(PROGRESS, REPLICATION_IDLE, "replication-waits-for-heartbeat", AVAILABILITY, SEES_EVERY_STEP | SEES_PROMPT_REPLICATION, \
    "leader {node} of term {term} has entries up to {last}, but waits for a heartbeat to send them to {target}, which has acknowledged {match}") \
MESSAGE(PROGRESS, NO_LEADER, "no-leader", AVAILABILITY, SEES_ROLE, \
    "the live quorum has no leader at {time_us} (waiting for {waiting_for})[; {stuck}][; {cycle}]") \
MESSAGE(PROGRESS, LEADER_DISK_HUNG, "leader-disk-hung", AVAILABILITY, SEES_ROLE, \
    "the only leader at {time_us} is {node}, whose disk hangs (waiting for {waiting_for})") \
MESSAGE(PROGRESS, MATCH_UNKNOWN, "match-not-updated", AVAILABILITY, SEES_ROLE, \
    "leader {node} of term {term} has not learned by {time_us} that the log of {target} is up to date (waiting for {waiting_for})") \
MESSAGE(PROGRESS, STARVED, "starved-under-load", AVAILABILITY, SEES_LOG, \
    "{node} is stuck under load at commit index {commit}, while leader {leader} has reached {leader_commit} at {time_us} (waiting for {waiting_for})[; {stuck}][; {cycle}]") \
MESSAGE(PROGRESS, NOT_CONVERGED, "not-converged", AVAILABILITY, SEES_LOG, \
    "the live quorum has not converged at {time_us} (waiting for {waiting_for}); leader {node} of term {term} has committed {commit} of {last} entries[; {stuck}][; {cycle}]") \
MESSAGE(PROGRESS, STORM, "message-storm", AVAILABILITY, 0, \
    "message storm: the live quorum has not converged after {events} events per node, at {time_us} (waiting for {waiting_for})[; {stuck}][; {cycle}]") \
MESSAGE(PROGRESS, NOT_APPLIED, "not-applied", AVAILABILITY, 0, \
    "at {time_us}, long after the last fault, the cluster is still waiting for {waiting_for}[; {stuck}][; {cycle}]") \
MESSAGE(PROGRESS, SLOW_CATCH_UP, "catch-up-waits-for-heartbeats", AVAILABILITY, SEES_STATUS | SEES_LOG | SEES_PROMPT_REPLICATION, \
    "leader {node} of term {term} does not bring {target} up to date: after {count} heartbeats on an idle link it still lacks entry {index}, although the node declares that a leader sends missing entries at once") \
MESSAGE(PROGRESS, ENDLESS_ENTRIES, "endless-entries", AVAILABILITY, SEES_STATUS | SEES_LOG, \
    "leader {node} has appended {count} entries in term {term}, for only {value} requests and {events} timers") \
MESSAGE(PROGRESS, REMOVAL_NOT_MADE, "voter-not-removed", AVAILABILITY, SEES_LOG, \
    "leader {node} of term {term} was asked {count} times to remove {target}, but has not done so at {time_us}[: {reason}]") \
\
CHECK(READ_QUORUM, "read-quorum", "D 6.4", INTERNAL, "read/read-index-partition.scn", \
    IS_IGNORABLE, \
    "after a read without a lease began, enough nodes confirm the term to rule out another leader") \
MESSAGE(READ_QUORUM, LEADER_UNCONFIRMED, "leader-not-confirmed", EARLY_WARNING, SEES_LOG | SEES_DIRECT_REPLIES, \
    "leader {node} of term {term} served a read of client {client}, but only {count} of {size} {group} have confirmed its leadership since the read began") \
MESSAGE(READ_QUORUM, FOLLOWER_UNCONFIRMED, "follower-not-confirmed", EARLY_WARNING, SEES_LOG | SEES_DIRECT_REPLIES, \
    WHEN(leader, "{node} served a read of client {client} in term {term} after hearing from leader {leader}, which no quorum had confirmed since the read began") \
    "{node} served a read of client {client} in term {term}, but is not the leader and has heard from no leader that a quorum confirmed since the read began") \
\
CHECK(LEADER_LEASE, "leader-lease", "D 6.4.1", INTERNAL, "read/lease.scn", \
    IS_IGNORABLE, \
    "a lease needs a recent round trip to a quorum, and ends with a leadership transfer") \
MESSAGE(LEADER_LEASE, LEASE_EXPIRED, "expired", EARLY_WARNING, SEES_LOG | SEES_DIRECT_REPLIES, \
    "leader {node} of term {term} served a read under its lease, but no quorum has replied to a message that it sent in the last {time_us}") \
MESSAGE(LEADER_LEASE, LEASE_AFTER_TRANSFER, "used-after-transfer", EARLY_WARNING, SEES_REPLICATION | SEES_TIMER, \
    "leader {node} of term {term} served a read under its lease after {target} started an election at its request") \
MESSAGE(LEADER_LEASE, LEASE_DISABLED, "leases-disabled", INTERFACE, SEES_LOG, \
    "leader {node} of term {term} served a read under a lease, but node_config.lease_us is 0") \
\
CHECK(LEASE_PROMISE, "lease-promise", "D 6.4.1", INTERNAL, "read/lease-restart.scn", \
    IS_IGNORABLE, \
    "a node supports no other candidate while its leader's lease may last, even after a restart") \
MESSAGE(LEASE_PROMISE, VOTE_WITHIN_LEASE, "vote-within-lease", EARLY_WARNING, SEES_REPLICATION | SEES_CONTACT, \
    "{node} voted for {candidate} in term {term} only {time_us} after replying to leader {leader} of term {leader_term}, whose lease may still be valid") \
MESSAGE(LEASE_PROMISE, PREVOTE_WITHIN_LEASE, "pre-vote-within-lease", EARLY_WARNING, SEES_REPLICATION | SEES_CONTACT, \
    "{node} granted {candidate} a pre-vote for term {term} only {time_us} after replying to leader {leader} of term {leader_term}, whose lease may still be valid") \
\
CHECK(READ_COMPLETION, "read-completion", "D 6.4", INTERNAL, "read/follower-read.scn", \
    IS_IGNORABLE | NEEDS_TIMING, \
    "liveness: without faults, every member serves or refuses a read") \
MESSAGE(READ_COMPLETION, READ_PENDING, "never-ends", AVAILABILITY, SEES_ROLE, \
    "{node} has neither served nor refused a read after {time_us}, although {leader} is a healthy leader in term {term}") \
MESSAGE(READ_COMPLETION, EARLY_READ_PENDING, "dropped-by-new-leader", AVAILABILITY, SEES_ROLE, \
    "{node} got a read as it became leader in term {term}, and has neither served nor refused it after {time_us}") \
MESSAGE(READ_COMPLETION, REMOVAL_READ_PENDING, "dropped-by-removal", AVAILABILITY, SEES_ROLE, \
    "leader {node} of term {term} got a read while it removed {target}, and has neither served nor refused it after {time_us}") \
\
CHECK(PANIC, "panic", "host.h", CLIENT, NULL, \
    0, "a node raises no exception and fails no assertion") \
MESSAGE(PANIC, PANICKED, "panicked", OUTCOME, 0, \
    WHEN(is_observed, "{node} was stopped by raftsim ({kind}): {reason}") \
    WHEN(repeats_kind, AFTER_OUTAGE "{node} panicked~{kind}: {reason}") \
    AFTER_OUTAGE "{node} panicked with {kind}: {reason}") \
MESSAGE(PANIC, PROBE_PANICKED, "after-power-loss", EARLY_WARNING, SEES_PROBES | SEES_ROLE, \
    WHEN(repeats_kind, "{node} would panic after a power loss~{kind}: {reason}") \
    "{node} would panic after a power loss, with {kind}: {reason}") \
MESSAGE(PANIC, LEAK, "leak", OUTCOME, SEES_CALLS, \
    "{node} has grown to a limit while it applied {count} commands in a healthy cluster~{kind}: {reason}") \
MESSAGE(PANIC, NEEDLESS_EXIT, "needless-exit", AVAILABILITY, SEES_CALLS | SEES_ROLE, \
    "{node} exited as {role} in term {term}, although it is a member, has a working disk, and was not asked to shut down") \
\
CHECK(CHECK_QUORUM, "check-quorum", "D 6.2", INTERNAL, NULL, \
    IS_IGNORABLE, \
    "a leader with check-quorum steps down if it hears from no quorum") \
MESSAGE(CHECK_QUORUM, LEADS_WITHOUT_QUORUM, "leads-without-quorum", AVAILABILITY, SEES_ROLE | SEES_CHECK_QUORUM | SEES_DIRECT_REPLIES, \
    "{node} still leads term {term} with check-quorum, although it has had contact with only {count} of {size} {group} for more than {time_us}") \
\
CHECK(LOG_RETENTION, "log-retention", "5.3", INTERNAL, "replication/divergence.scn", \
    IS_IGNORABLE | SHOWS_LOGS, \
    "a node never deletes an entry that was committed in its term or an earlier one") \
MESSAGE(LOG_RETENTION, COMMITTED_DROPPED, "committed-entry-deleted", EARLY_WARNING, SEES_STATUS | SEES_LOG, \
    "{node} deleted entry {index} ({entry}), which was committed in term {commit_term}" BY_OTHER "; its log now ends at index {last}") \
MESSAGE(LOG_RETENTION, WIRE_SHORTER_LOG, "asks-with-shorter-log", EARLY_WARNING, SEES_MESSAGES, \
    "{node} asks for votes with last entry {last} of term {last_term}, but must still have entry {index} of term {entry_term}") \
MESSAGE(LOG_RETENTION, WIRE_ENTRY_DENIED, "denies-accepted-entry", EARLY_WARNING, SEES_MESSAGES, \
    "{node} replies that its log matches at most up to index {last}, but must still have entry {index} of term {entry_term}") \
\
CHECK(REQUEST_COMPLETION, "request-completion", "host.h", CLIENT, NULL, \
    IS_IGNORABLE | NEEDS_TIMING, \
    "liveness: a node that stays up replies to its requests") \
MESSAGE(REQUEST_COMPLETION, APPLIED_UNANSWERED, "applied-command", AVAILABILITY, SEES_CALLS | SEES_ROLE, \
    "{node} has applied a command that it got as the leader of term {term} and still leads that term, but has not replied to it after {time_us}") \
MESSAGE(REQUEST_COMPLETION, COMMAND_UNANSWERED, "command", AVAILABILITY, SEES_CALLS | SEES_COMMANDS_END, \
    "{node} has not replied to a command after {time_us}, although it declares that it ends each one") \
MESSAGE(REQUEST_COMPLETION, READ_UNANSWERED, "read", AVAILABILITY, SEES_CALLS | SEES_READS_END, \
    "{node} has not replied to a read after {time_us}, although it declares that it ends each one") \
MESSAGE(REQUEST_COMPLETION, TRANSFER_UNANSWERED, "transfer", AVAILABILITY, SEES_CALLS | SEES_TRANSFERS_END, \
    "{node} has not replied to a request for a leadership transfer after {time_us}, although it declares that it ends each one") \
MESSAGE(REQUEST_COMPLETION, CHANGE_UNANSWERED, "change", AVAILABILITY, SEES_CALLS | SEES_CHANGES_END, \
    "{node} has not replied to a request for a membership change after {time_us}, although it declares that it ends each one") \
\
CHECK(KEY_VALUE, "key-value", "host.h", CLIENT, NULL, \
    IS_IGNORABLE, \
    "each key of a store is linearizable, its revisions agree with that order, and a watch reports each change once and in order") \
MESSAGE(KEY_VALUE, KV_NOT_LINEARIZABLE, "not-linearizable", OUTCOME, 0, \
    WHEN(other_entry, "[{anomaly}: ]~{node}{entry}, although it was sent after {other_entry}") \
    "[{anomaly}: ]~{node}{entry}, and no order of the operations on that key explains all of their results") \
MESSAGE(KEY_VALUE, KV_UNWRITTEN, "never-written", OUTCOME, 0, \
    "~{node}{entry}, which no client has written there") \
MESSAGE(KEY_VALUE, KV_FAILED_WRITE, "failed-write-seen", OUTCOME, 0, \
    "[{anomaly}: ]~{node}{entry}, but {other_entry}") \
MESSAGE(KEY_VALUE, KV_TWO_REVISIONS, "two-revisions", OUTCOME, 0, \
    "~{node}one write has two revisions: {other_entry}, and {entry}") \
MESSAGE(KEY_VALUE, KV_REVISION_ORDER, "revision-order", OUTCOME, 0, \
    "~{node}{entry}, and the revisions of that key grow in no order that explains all results") \
MESSAGE(KEY_VALUE, KV_REVISION_BACK, "revision-goes-back", OUTCOME, 0, \
    "~{node}{entry}, although it was sent after {other_entry}") \
MESSAGE(KEY_VALUE, KV_REVISION_REUSED, "revision-reused", OUTCOME, 0, \
    "~{node}two changes have one revision: {other_entry}, and {entry}") \
MESSAGE(KEY_VALUE, KV_MISSING_CHANGE, "read-lacks-change", OUTCOME, 0, \
    "~{node}{entry}, so it lacks a change up to that revision: {other_entry}") \
MESSAGE(KEY_VALUE, KV_EXTRA_DELETE, "extra-delete", OUTCOME, 0, \
    "~{node}{entry}, so the key has been deleted more often than clients have asked for") \
MESSAGE(KEY_VALUE, KV_WATCH_ORDER, "watch-goes-back", OUTCOME, 0, \
    "~{node}{entry}, although the watch was already past that revision") \
MESSAGE(KEY_VALUE, KV_WATCH_GAP, "watch-skips-change", OUTCOME, 0, \
    "~{node}{entry}, but has skipped an earlier change: {other_entry}") \
MESSAGE(KEY_VALUE, KV_ASSERTION, "client-assertion", OUTCOME, 0, \
    "the client of {node} reports a violation: {reason}")
/* clang-format on */

#endif
