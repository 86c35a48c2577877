// sentences.js - what the checks say (sim/check/check_*.c), with names for what varies: the panel reads the
// facts by these names. The test sentences fails if a check says something else.

const SENTENCES = [
  // contract
  'n{node} answers {field} {value}; node.h says: {rule}',
  // election-safety
  'n{first} and n{node} both lead term {term}',
  'n{node} leads term {term} with the votes of only {count} of {size} {kind}',
  // leader-append-only
  'n{node} leads term {term} and dropped entries: its log ended at {index}, now at {last}',
  'n{node} leads term {term} and changed its entry {index}',
  // log-matching
  'n{node} has entry {index} of term {entryTerm} with another past or content than a log before it',
  // leader-completeness
  'n{node} leads term {term} without entry {index}, which was committed in term {since}',
  'n{committer} committed entry {index} in term {since}, but n{node} was elected in term {term} without it',
  'n{voter} votes in term {term} for n{node}, whose log (last {last} of term {lastTerm}) is worse than its own',
  // state-machine-safety
  'n{node} applies entry {index} as {verdict}, another node before it as {other}',
  'n{node} applies entry {index} after entry {before}',
  'n{node} applies at {index} an entry of term {entryTerm} that is not what was committed there',
  'n{node} goes back to a snapshot at {index} after applying entry {before}',
  'n{node} installs a snapshot at {index} of which bytes are missing',
  'n{node} commits up to {index}, but leaders committed only up to {before}',
  'n{node} has commit {index}, but its log holds no such entry or not the one committed',
  'n{node} has a snapshot at {index} with another configuration than was committed there',
  'n{node} has a snapshot at {index} of term {entryTerm} that is not what was committed there',
  'n{node} has a snapshot at {index} of term {entryTerm} as committed, but the log that it kept holds another entry there, or none',
  'n{node} starts with commit {index} above its snapshot at {before}',
  // commit-quorum
  'n{node} leads term {term} and commits up to entry {index}, which is of term {entryTerm}',
  'n{node} leads term {term} and commits entry {index}, which only {count} of {size} {kind} have synced',
  // committed-durability
  'n{node} lacks committed entry {index}, and a quorum would elect its log (last {last} of term {lastTerm})',
  // vote-once
  'n{node} voted for n{first} in term {term} and now saves n{second}',
  'n{node} lets a vote for n{second} in term {term} leave, and one for n{first} has left before',
  'n{node} voted for n{first} in term {term} and has forgotten it',
  // promise-durable
  'n{node} lets a vote for n{candidate} in term {term} leave that its disk does not hold',
  'n{node} acknowledges entries in term {term}, and its disk holds term {before}',
  'n{node} acknowledges entry {index} of term {entryTerm} in term {term} before it is durable',
  'n{node} acknowledges entry {index} of term {entryTerm}, which the leader of term {leaderTerm} does not have',
  // monotonic
  'n{node} lowered its commit index from {before} to {after}',
  'n{node} saves term {after} where its disk holds term {before}',
  'n{node} went back from term {before} to {after}',
  'n{node} starts with term {after} and commit {commit}, below its disk\'s {before} and {base}',
  'n{node} lowered match of n{peer} from {before} to {after}',
  // next-above-match
  'n{node} has next {next} for n{peer}, not above match {match}',
  // match-truth
  'n{node} leads term {term} and takes n{peer} to hold entry {index}, which is not durable there',
  // configuration
  'n{node} has a configuration at {index}, while the one at {before} is not committed',
  'n{node} has configurations at {before} and {index} whose quorums need not meet',
  'n{node} leads term {term} with entries up to {commit} committed, and has no vote in the configuration at {index}',
  'n{node} acts on another configuration than its log ({first}..{last}) says',
  'n{node} acts on another configuration than it has applied up to {last}',
  'n{node} changes the voters at {index}, and has committed no entry of its own term {term}',
  // recovery
  'n{node} reads back term {term}, vote {vote} and a log up to {last}: not what it had saved',
  'the disk of n{node} is not what was synced',
  // acknowledged
  'n{node} acknowledges command {command} at {index}, where it is not committed',
  // client-order
  'n{node} executes command {number} of client {client} at {index}, after its command {before}',
  // exactly-once
  'n{node} executes command {number} of client {client} at {index}, which was executed before',
  'n{node} takes command {number} of client {client} at {index} for one that was executed before',
  // linearizable-reads
  'n{node} serves a read of client {client} at {index}, but {shown} had been shown before it began',
  // pre-vote
  'n{node} campaigns in term {term}, but only {count} of {size} {kind} would vote for its log then',
  'n{node} refuses n{candidate} its vote in term {term}, having just granted the pre-vote for it',
  // shadow
  'n{node} holds {first}..{last}, but by what it declared its log is {declaredFirst}..{declaredLast}',
  'n{node} has a log that differs from what it declared ({first}..{last})',
  // machine-reply, machine-state, machine-snapshot, machine-query, machine-invariant, contract
  'n{node} answers {command} at {index}{again} with {own}, the reference with {reference}',
  'n{node} {event}: its state{place} is {own}, that of the reference {reference}',
  'n{node} answers {question} with {own}, {other} with {reference}',
  'the machine of n{node} says after entry {index}: {own}',
  'the machine of n{node} refuses the snapshot that has arrived',
  'the machine of n{node} refuses the snapshot with which it starts',
  'a new machine that loads what a machine has saved after entry {index} {does}',
  'a machine answers {function}() with {size} bytes; machine.h says: at most {most}',
  'draw() writes {text}; machine.h says: a line of printable characters without quotation marks',
  // contact
  'n{node} stops following in term {term}, though a message of n{leader}, which leads that term, should have restarted its timer',
  'n{node} steps down in term {term}, though a majority has answered since its last heartbeat',
  'n{node} serves a read by its lease of term {term}, though n{leader} leads term {newTerm}',
  // transfer
  'n{node} leads term {term} and refuses to hand over to n{target}, which has all its entries',
  'n{node} of term {term} hands over to n{target}, but n{candidate} campaigns in term {newTerm}',
  'n{node} does not lead and hands over to n{target}',
  'n{node} leads term {term} and hands over to n{target} without a vote',
  'n{node} of term {term} was asked to hand over to n{target}, which has all its entries, but does not lead at {time} us',
  // stability
  'n{node} {does} term {term}, though n{leader} leads term {leaderTerm} and nothing is wrong with it',
  // progress
  'n{node} leads term {term} up to entry {last}, and sends n{target}, which has acknowledged entry {match}, no more until its next heartbeat',
  'n{node} leads term {term} and has not learned that n{target} has all its entries at {time} us',
  'no leader but n{node}, whose disk hangs, in the calm phase at {time} us',
  'no leader in the calm phase at {time} us',
  'n{node} does not advance under load: it has commit {commit}, and the leader n{leader} has commit {last} at {time} us',
  'n{node} leads term {term} with commit {commit} of {last}{task}, but the core has not converged at {time} us',
];

// { node: 3, term: 7, ... }; null: no check says that.
function factsOf(text) {
  for (const sentence of SENTENCES) {
    const plain = sentence.replace(/[.*+?^$()|[\]\\]/g, '\\$&').replace(/\{(\w+)\}/g, '(?<$1>.*?)');
    const found = new RegExp(`^${plain}$`).exec(text);
    if (found) return Object.fromEntries(Object.entries(found.groups).map(([name, value]) => [name, /^\d+$/.test(value) ? Number(value) : value]));
  }
  return null;
}
