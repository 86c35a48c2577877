// why.js - the facts that clash, side by side. The fields of a violation (sim/base/violation_table.h) name the
// nodes, terms and entries; the rest is read from the run. A check without an entry in WHY gets generalWhy().

// A card: a heading, and lines. A line is a text, or a list of texts and buttons.
function card(title, ...lines) {
  return make('article', {}, make('h3', {}, title), lines.filter(Boolean).map(line => make('p', {}, line)));
}

// A card with the width of the panel.
function wideCard(title, ...lines) {
  const article = card(title, ...lines);
  article.classList.add('whole');
  return article;
}

const names = nodes => nodes.length === 0 ? 'none' : nodes.map(node => 'n' + node).join(' ');

function stepLink(run, row) { return jump(row, `step ${run.step[row]}`); }

// ---- questions about the run ----

// The first row up to `end` after which the state of the node is as asked; -1: there is none.
function firstRow(run, node, end, isSo) {
  const { rows } = run.cells[node];
  for (let at = 0; at < rows.length && rows[at] <= end; at++)
    if (isSo(run.stateAt(node, at), at > 0 ? run.stateAt(node, at - 1) : null)) return rows[at];
  return -1;
}

// The same is true of a leader that crashes as soon as it is elected.
function leadsFrom(run, node, term) {
  const row = firstRow(run, node, run.lastRow, state => state.alive && state.role === 3 && state.term === term);
  if (row >= 0) return row;
  return run.rowsOf[node].find(at => run.caused.get(at).includes(`becomes leader of term ${term}`)) ?? -1;
}

// The votes of a term, by candidate: the voter and the row. A node that crashes within the step in which it
// votes shows no vote behind it, but its reply does.
function votesOf(run, term) {
  const votes = [], m = run.messages, granted = `vote-reply granted term ${term}`;
  const add = (voter, candidate, row) => {
    if (!votes.some(known => known.voter === voter && known.candidate === candidate)) votes.push({ voter, candidate, row });
  };
  for (const node of run.nodes) run.cells[node].rows.forEach((row, at) => {
    const state = run.stateAt(node, at);
    if (state.term === term && state.vote !== 0) add(node, state.vote, row);
  });
  for (let i = 0; i < m.count; i++)
    if (m.text.startsWith(i, 'vote-reply granted') && m.text.get(i) === granted) add(m.source[i], m.target[i], m.row[i]);
  return votes.sort((a, b) => a.row - b.row);
}

function voteLine(run, votes) {
  return ['Votes: ', ...votes.flatMap((vote, i) => [`${i > 0 ? ', ' : ''}n${vote.voter} at `, stepLink(run, vote.row)])];
}

function votersOf(run, node, row) {
  const state = run.state(node, row);
  return idsOf(state.voters);
}

const isQuorum = (voters, set) => voters.filter(node => set.includes(node)).length * 2 > voters.length;

// The term of the entry that was first committed at the index; undefined: none was.
function committedTerm(run, index) {
  const first = committerOf(run, index);
  return first ? run.log(first.node, first.row).get(index)?.term : undefined;
}

// The nodes whose log or snapshot holds that entry; `isDurable`: on their disks.
function holdersOf(run, row, index, term, isDurable) {
  const isInSnapshots = term !== undefined && committedTerm(run, index) === term;
  return run.nodes.filter(node => {
    const state = run.state(node, row), entry = run.log(node, row).get(index);
    return (index <= state.snapshot ? isInSnapshots : entry?.term === term) && (!isDurable || state.durable >= index);
  });
}

// The node that first had the entry committed, and the row.
function committerOf(run, index) {
  let first = null;
  for (const node of run.nodes) {
    const row = firstRow(run, node, run.lastRow, state => state.alive && state.commit >= index);
    if (row >= 0 && (!first || row < first.row)) first = { node, row };
  }
  return first;
}

const lastOf = state => `${state.last_term}/${state.last}`;
const isBehind = (a, b) => a.last_term < b.last_term || (a.last_term === b.last_term && a.last < b.last);

// The voters that would vote for the node, judged by the logs alone (5.4.1).
function supporters(run, node, row) {
  const own = run.state(node, row);
  return votersOf(run, node, row).filter(voter => !isBehind(own, run.state(voter, row)));
}

// ---- cards that several checks need ----

function entryCard(run, row, index, term, title) {
  const holders = holdersOf(run, row, index, term, true), first = committerOf(run, index);
  const text = holders.map(node => run.log(node, row).get(index)?.text).find(Boolean);
  return card(title, `Entry ${term}/${index}${text ? ' (' + text + ')' : ''}`,
    first && ['Committed by ', `n${first.node} at `, stepLink(run, first.row)],
    `Durable on ${names(holders)}`);
}

function nodeCard(run, node, row, title) {
  const state = run.state(node, row);
  const { level } = run.about, role = state.roleText, troubles = troublesOf(state).join(', ');
  return card(title || 'n' + node, level < LEVEL_ROLE ? role : `${role} in term ${state.term}, ${state.vote ? 'voted for n' + state.vote : 'no vote'}`,
    level < LEVEL_LOG ? `Applied ${state.applied}` : `Commit ${state.commit}, last entry ${state.last ? lastOf(state) : 'none'}`, troubles && make('span', { class: 'wrong' }, troubles));
}

// Its log around the index, entry by entry.
function logCard(run, row, node, index, title, ...more) {
  const log = run.log(node, row), state = run.state(node, row), lines = [];
  for (let at = Math.max(1, index - 2); at <= index + 1; at++) {
    const entry = log.get(at);
    if (entry) lines.push(`${entry.term}/${at}: ${entry.text}${at <= state.commit ? ', committed' : ''}`);
    else if (at === index) lines.push(at <= state.snapshot ? `Entry ${at} is in its snapshot` : `No entry ${at}: its log ends at ${state.last}`);
  }
  return card(title, ...lines, ...more);
}

function eventCard(run, row, title = 'Failing event') {
  return card(title, run.words(row), run.caused.get(row), ['At ', stepLink(run, row)]);
}

const beforeAndAfter = (run, row, node) =>
  [row > 0 && nodeCard(run, node, row - 1, `n${node} before`), nodeCard(run, node, row, `n${node} after`)];

// The rows up to `end` in which a message from `source`, which begins so, has reached the node.
function heardRows(run, node, source, end, beginning = '') {
  const m = run.messages;
  return run.rowsOf[node].filter(row => row <= end && run.message[row] >= 0 && !run.isLost(row) &&
    m.source[run.message[row]] === source && m.text.startsWith(run.message[row], beginning));
}

function sinceText(run, from, to) {
  return run.hasTime ? `, ${((run.time[to] - run.time[from]) / 1000).toFixed(1)} ms before` : '';
}

// ---- checks ----

// For each check, the cards for the fields and the message id of a violation.
const WHY = {
  'contract': (run, row, { node, field, value }) => field && [
    card(`n${node} returns`, `${field} = ${value}`, 'The adapter or the library violates the contract of its interface.'), ...beforeAndAfter(run, row, node), eventCard(run, row)],

  'election-safety': (run, row, { other: first, node, term, count, size, group }) => {
    const votes = votesOf(run, term);
    const leader = id => {
      const since = leadsFrom(run, id, term), own = votes.filter(vote => vote.candidate === id);
      return card(`n${id} leads term ${term}`, since >= 0 && ['Since ', stepLink(run, since)], voteLine(run, own),
        `Voters in its configuration: ${names(votersOf(run, id, Math.max(0, since)))}`);
    };
    if (first === undefined) return [leader(node), card('Too few votes', `Only ${count} of ${size} ${group} voted for it`,
      'Another candidate could win the other votes and lead the same term.'), eventCard(run, row)];
    return [leader(first), leader(node), ...doubleVotes(run, votes)];
  },

  'leader-append-only': (run, row, { node, term, index }) => [
    logCard(run, Math.max(0, row - 1), node, index, `Log of n${node} before`, `It leads term ${term}`),
    logCard(run, row, node, index, 'Log after'), eventCard(run, row)],

  'log-matching': (run, row, { node, index, entry_term: entryTerm }) => {
    const rivals = run.nodes.filter(other => other !== node && run.log(other, row).get(index)?.term === entryTerm);
    return [logCard(run, row, node, index, `Log of n${node}`),
      ...rivals.slice(0, 2).map(other => logCard(run, row, other, index, `Log of n${other}`)),
      rivals.length === 0 && card('Another log', `A node had entry ${entryTerm}/${index} with different content or predecessors, and has since overwritten it`),
      eventCard(run, row)];
  },

  'leader-completeness': (run, row, { node: actor, candidate, leader, term, index }, message) => {
    const node = candidate ?? leader ?? actor;
    if (message === 'vote-for-stale-log') return [nodeCard(run, actor, row, `n${actor} votes for n${node}`), nodeCard(run, node, row),
      card('Why that is wrong', `n${node} may lack entries that are committed, and would overwrite them as leader.`), eventCard(run, row)];
    const first = committerOf(run, index), at = first?.row ?? row, entry = first && run.log(first.node, at).get(index);
    const since = leadsFrom(run, node, term), votes = votesOf(run, term).filter(vote => vote.candidate === node);
    const own = run.state(node, Math.max(0, since - 1));
    const odd = votes.filter(vote => vote.voter !== node && isBehind(own, run.state(vote.voter, vote.row)));
    return [
      entry ? entryCard(run, at, index, entry.term, 'Committed') : card('Committed', `Entry ${index}`),
      card(`n${node} leads term ${term} without it`, since >= 0 && ['Since ', stepLink(run, since)], `Its last entry was ${lastOf(own)}`,
        voteLine(run, votes)),
      odd.length > 0 && card('Invalid votes', ...odd.map(vote =>
        [`n${vote.voter} has ${lastOf(run.state(vote.voter, vote.row))}, later than ${lastOf(own)}, and voted for n${node} at `, stepLink(run, vote.row)])),
    ];
  },

  'state-machine-safety': (run, row, { node, index, previous, leader_commit, snapshot, actual: verdict, expected: other }) => {
    const first = committerOf(run, index), before = previous ?? leader_commit ?? snapshot, isEarlier = first && first.row < row;
    return [
      isEarlier && logCard(run, first.row, first.node, index, `Log of n${first.node}`, [`It committed entry ${index} at `, stepLink(run, first.row)]),
      logCard(run, row, node, index, `Log of n${node}`, ['At ', stepLink(run, row)]),
      isEarlier && lostWriteCard(run, row, node, index, first),
      verdict && card('Different results', `n${node}: ${verdict}`, `Another node, earlier: ${other}`),
      before !== undefined && card('Out of order', `It moves from index ${before} to ${index}`),
      eventCard(run, row),
    ];
  },

  'commit-quorum': (run, row, { node, term, index, entry_term: entryTerm, group: kind }) => {
    const entry = run.log(node, row).get(index), own = entry?.term ?? entryTerm, holders = holdersOf(run, row, index, own, true);
    const state = run.state(node, row), voters = idsOf(kind === 'outgoing voters' ? state.outgoing : state.voters);
    const knowers = holdersOf(run, row, index, own, false); // Also those whose disk does not hold it yet.
    const rivals = run.nodes.filter(other => !knowers.includes(other) && isQuorum(votersOf(run, other, row), supporters(run, other, row)));
    const first = committerOf(run, index), wasCommitted = first && first.row < row && committedTerm(run, index) === own;
    const risk = rivals.length > 0 ? `${names(rivals)} could now be elected without it.`
      : wasCommitted ? ['In this run the entry is safe, because ', `n${first.node} had already committed it at `, stepLink(run, first.row), `. n${node} broke the rule all the same.`]
        : 'With the present logs, no node that lacks it could be elected.';
    return [
      card(`n${node} commits up to ${index}`, `It leads term ${term}, with the ${kind ?? 'voters'} ${names(voters)}`, ['At ', stepLink(run, row)]),
      card(`Entry ${own}/${index}`, entry?.text, `Durable on ${names(holders)}: ${holders.filter(id => voters.includes(id)).length} of ${voters.length} voters`),
      card('Why that is wrong', entryTerm !== undefined
        ? `The entry is from term ${entryTerm}, not from the leader's term ${term}. In general, a node with a later last entry can overwrite such an entry even if a majority has it (figure 8 of the Raft paper).`
        : 'The entry is not durable on a quorum, so crashes can lose it after a client has received its reply.', (entryTerm !== undefined || rivals.length > 0) && risk),
    ];
  },

  'committed-durability': (run, row, { node, index }) => {
    const first = committerOf(run, index), entry = first && run.log(first.node, first.row).get(index);
    return [
      entry ? entryCard(run, row, index, entry.term, 'Committed') : card('Committed', `Entry ${index}`),
      card(`n${node} lacks it`, `Its last entry is ${lastOf(run.state(node, row))}`, nodeLine(run, node, row)),
      card(`n${node} could be elected`, `${names(supporters(run, node, row))} of ${names(votersOf(run, node, row))} have no later entry, and would vote for it`,
        'As leader it would overwrite the committed entry.'),
    ];
  },

  'vote-once': (run, row, { node, previous_vote: first, vote: second, term }) => {
    const votes = votesOf(run, term).filter(vote => vote.voter === node);
    const given = id => votes.find(vote => vote.candidate === id);
    const vote = id => card(`n${node} votes for n${id}`, `In term ${term}`, ['At ', stepLink(run, given(id)?.row ?? row)]);
    if (second === undefined) return [vote(first), card(`n${node} forgets its vote`, ['At ', stepLink(run, row)],
      'It could now vote for another node in the same term.'), eventCard(run, row)];
    return [vote(first), vote(second), card('Between the votes', crashesOf(run, node, [...votes, { voter: node, row }]) ?? 'It did not crash', 'If a node votes twice, a term can have two leaders.'),
      eventCard(run, row)];
  },

  'promise-durable': (run, row, { node, candidate, index, entry_term: entryTerm, term, disk_term: before }, message) => {
    if (message === 'entry-not-from-leader') return [
      logCard(run, row, node, index, `n${node} acknowledges entry ${entryTerm}/${index}`),
      card(`The leader of term ${term}`, 'It has a different entry at that index, or none, but counts the acknowledgement as a copy of its own entry.'), eventCard(run, row)];
    if (before !== undefined) return [
      card(`n${node} acknowledges entries`, `To the leader of term ${term}`, ['At ', stepLink(run, row)]),
      card('Durable state', `Term ${before}`),
      card('Why that is wrong', 'If it crashed now, it could help a deposed leader to commit.'), eventCard(run, row)];
    const state = run.state(node, row), synced = run.rowsOf[node].filter(at => at <= row && run.action.startsWith(at, 'sync ')).pop();
    return [
      card(`n${node} sends`, candidate ? `Its vote for n${candidate} in term ${term}` : `An acknowledgement of entry ${entryTerm}/${index} to the leader of term ${term}`, ['At ', stepLink(run, row)]),
      card('Durable state', candidate ? 'The vote is missing' : `The log up to ${state.durable}`, synced === undefined ? 'No write is durable yet' : ['Its last fsync completed at ', stepLink(run, synced)]),
      card('Why that is wrong', candidate ? 'If it crashed now, it could vote for another node in the same term.' : 'If it crashed now, it would lose an entry that the leader counts as durable.'),
      eventCard(run, row)];
  },

  'monotonic': (run, row, { node, peer, previous: before, value: after }) => before === undefined ? null : [
    card(peer ? `Match index of n${node} for n${peer}` : `A value decreases on n${node}`, `Before: ${before}`, `Now: ${after}`), ...beforeAndAfter(run, row, node), eventCard(run, row)],

  'next-above-match': (run, row, { node, peer, next, match }) => [
    card(`Indexes of n${node} for n${peer}`, `Match index ${match}`, `Next index ${next}`),
    logCard(run, row, peer, match, `Log of n${peer}`), eventCard(run, row)],

  'match-truth': (run, row, { node, term, peer, index }) => [
    logCard(run, row, node, index, `n${node} leads term ${term}`, `Its match index for n${peer} is ${index}`),
    logCard(run, row, peer, index, `Entry ${index} is not durable on n${peer}`, `Durable up to ${run.state(peer, row).durable}`), eventCard(run, row), sentCard(run, row)],

  'configuration': (run, row, { node }) => {
    const log = run.log(node, row), state = run.state(node, row);
    const changes = [...log].filter(([, entry]) => entry.text.startsWith('members ')).sort((a, b) => b[0] - a[0]);
    return [
      card(`Configuration of n${node}`, configurationText(state) || 'no configuration', nodeLine(run, node, row)),
      card('Configurations in its log', ...changes.slice(0, 3).map(([index, entry]) => `${entry.term}/${index}: ${entry.text}${index <= state.commit ? ', committed' : ''}`),
        changes.length === 0 && (state.snapshot > 0 ? 'None: that of its snapshot applies' : 'None: the initial configuration applies')),
      eventCard(run, row),
    ];
  },

  'recovery': (run, row, { node }) => {
    const { rows } = run.cells[node], down = rows.findLast((at, i) => at < row && !run.stateAt(node, i).alive) ?? row;
    return [nodeCard(run, node, Math.max(0, down - 1), `n${node} before it went down`), nodeCard(run, node, row, 'Recovered state'), eventCard(run, row)];
  },

  'acknowledged': (run, row, { node, index }) => [
    card('A client gets a reply', 'The reply implies that its command is committed', ['By ', `n${node} at `, stepLink(run, row)]),
    logCard(run, row, node, index, `Log of n${node}`, `Commit ${run.state(node, row).commit}`),
    card(`Entry ${index}`, `Durable on ${names(holdersOf(run, row, index, run.log(node, row).get(index)?.term, true))}`), eventCard(run, row)],

  'client-order': (run, row, { node, command: number, client, index, previous: before }) => [
    card(`Client ${client}`, `It sent command ${number} before command ${before}`),
    logCard(run, row, node, index, `n${node} executes them in the opposite order`, ['At ', stepLink(run, row)]), eventCard(run, row)],

  'exactly-once': (run, row, { node, index }) => {
    const log = run.log(node, row), entry = log.get(index);
    const before = [...log].filter(([at, other]) => at < index && entry && other.text === entry.text);
    return [
      ...before.slice(-2).map(([at, other]) => card(`${other.text} is executed`, `Entry ${other.term}/${at}`,
        ['Applied at ', stepLink(run, firstRow(run, node, row, state => state.applied >= at))])),
      card(`${entry?.text ?? 'The command'} is retried`, entry && `Entry ${entry.term}/${index}`, ['At ', stepLink(run, row)],
        'A client retries a command that got no reply. Its session must identify the duplicate.'),
      eventCard(run, row),
    ];
  },

  'machine-reply': machineWhy,
  'machine-state': machineWhy,
  'machine-snapshot': machineWhy,
  'machine-query': machineWhy,
  'machine-invariant': machineWhy,

  'linearizable-reads': (run, row, { node, index, observed: shown }) => {
    const state = run.state(node, row), newest = run.nodes.map(id => ({ id, state: run.state(id, row) }))
      .filter(other => other.state.alive && other.state.role === 3).sort((a, b) => b.state.term - a.state.term)[0];
    const first = committerOf(run, shown);
    return [
      card(`n${node} serves a read`, `It returns the state at entry ${index}`, `It is ${ROLES[state.role]} in term ${state.term}`, ['At ', stepLink(run, row)]),
      card(`Entry ${shown} was already observed`, first && ['Committed by ', `n${first.node} at `, stepLink(run, first.row)],
        'A client observed it before this read began, so the read must reflect it.'),
      askedCard(run, row, node),
      newest && newest.id !== node && card(`n${newest.id} leads term ${newest.state.term}`, `n${node} is not the current leader.`),
    ];
  },

  'pre-vote': (run, row, { node, candidate, term }) => {
    if (!candidate) return [nodeCard(run, node, row, `n${node} starts an election in term ${term}`),
      card('Last entries', ...run.nodes.map(id => `n${id}: ${lastOf(run.state(id, row))}`)), eventCard(run, row)];
    const m = run.messages, granted = run.sentBy(node, candidate, row).filter(i => m.text.startsWith(i, 'pre-vote-reply granted')).pop();
    const at = granted === undefined ? row : m.row[granted], state = run.state(node, at);
    const leader = run.nodes.find(id => run.state(id, at).role === 3 && run.state(id, at).term === state.term);
    const heard = leader && leader !== node ? heardRows(run, node, leader, at).pop() : undefined;
    return [
      card(`n${node} grants n${candidate} a pre-vote`, ['At ', stepLink(run, at)], `It is ${ROLES[state.role]} in term ${state.term}, last entry ${lastOf(state)}`,
        leader === node ? 'It is the leader itself' : heard !== undefined && ['It heard from its leader at ', stepLink(run, heard), sinceText(run, heard, at)]),
      card(`n${node} then refuses the vote`, ['At ', stepLink(run, row)], `n${candidate} has disrupted the cluster with a new term for nothing`),
      nodeCard(run, candidate, row), eventCard(run, row)];
  },

  'shadow': (run, row, { node, last }) => [logCard(run, Math.max(0, row - 1), node, last, `Log of n${node} before`), logCard(run, row, node, last, 'Log after'), eventCard(run, row)],

  'contact': (run, row, { node, leader, new_term: newTerm }) => {
    if (newTerm !== undefined) return [nodeCard(run, node, row, `n${node} serves a read under its lease`),
      card(`n${leader} leads term ${newTerm}`, ['Since ', stepLink(run, Math.max(0, leadsFrom(run, leader, newTerm)))],
        `n${node} does not see its commits, so the read may be stale.`), askedCard(run, row, node)];
    const heard = leader !== undefined ? heardRows(run, node, leader, row).pop() : undefined;
    return [nodeCard(run, node, Math.max(0, row - 1), `n${node} before`), leader !== undefined && nodeCard(run, leader, row),
      heard !== undefined && card(`n${node} had heard from n${leader}`, ['At ', stepLink(run, heard), sinceText(run, heard, row)]), eventCard(run, row)];
  },

  'transfer': (run, row, { node, target }) => {
    const asked = run.rowsOf[node].concat(run.rowsOf[target] ?? []).filter(at => at <= row && run.action.startsWith(at, 'transfer ')).sort((a, b) => a - b).pop();
    return [nodeCard(run, node, row), nodeCard(run, target, row, `n${target}, the target`), asked !== undefined && eventCard(run, asked, 'Transfer request'), eventCard(run, row)];
  },

  'stability': (run, row, { node, leader }) => {
    const heard = heardRows(run, node, leader, row), full = heard.filter(at => /^append \d/.test(run.messages.text.get(run.message[at])));
    return [
      nodeCard(run, node, row), nodeCard(run, leader, row),
      card(`n${node} had heard from n${leader}`, heard.length > 0 ? ['At ', stepLink(run, heard[heard.length - 1]), sinceText(run, heard[heard.length - 1], row)] : 'Never',
        full.length > 0 && ['With entries at ', stepLink(run, full[full.length - 1]), sinceText(run, full[full.length - 1], row)],
        'Every message from the leader must reset the election timer.'),
      eventCard(run, row)];
  },

  'log-retention': (run, row, { node, index }) => [
    logCard(run, Math.max(0, row - 1), node, index, `Log of n${node} before`), logCard(run, row, node, index, 'Log after'), eventCard(run, row)],

  'progress': (run, row, { node, target }) => {
    const leader = run.nodes.filter(id => run.state(id, row).role === 3);
    return [...[...new Set([node, target, ...leader].filter(Boolean))].slice(0, 3).map(id => nodeCard(run, id, row)),
      leader.length === 0 && card('No leader', ...run.nodes.map(id => `n${id}: ${nodeLine(run, id, row)}, last entry ${lastOf(run.state(id, row))}`)),
      eventCard(run, row, 'Last event before the failure')];
  },
};

// The client has a reply for the entry that was committed first, and the node has another entry in its place.
function lostWriteCard(run, row, node, index, first) {
  const lost = run.log(first.node, first.row).get(index), other = run.log(node, row).get(index);
  const answered = lost && run.operations.get(lost.text)?.answered[0];
  if (answered === undefined || !other || other.term === lost.term || run.state(node, row).commit < index) return null;
  return card(`An acknowledged write is lost on n${node}`, [`The client got the reply to ${lost.text} at `, stepLink(run, answered),
    `, but n${node} has committed another entry (${other.text}) at the same index.`]);
}

// Where the message of the event is from: an old one may come from another time.
function sentCard(run, row) {
  const message = run.message[row], m = run.messages;
  if (message < 0 || row - m.row[message] < 8) return null;
  const then = run.state(m.source[message], m.row[message]), now = run.state(m.target[message], row);
  return card('Delayed message', ['Sent at ', stepLink(run, m.row[message]), sinceText(run, m.row[message], row)],
    `n${m.source[message]} was in term ${then.term} then; n${m.target[message]} is in term ${now.term} now`);
}

// Before a leader serves a read, it must hear from a quorum that it still leads, or hold a lease.
function askedCard(run, row, node) {
  const asked = answeredNames(run.caused.get(row)).map(name => run.operations.get(name)?.asked[0]).find(at => at !== undefined);
  if (asked === undefined) return null;
  const heard = run.rowsOf[node].filter(at => at > asked && at <= row && run.message[at] >= 0 && !run.isLost(at));
  const sources = [...new Set(heard.map(at => run.messages.source[run.message[at]]))];
  return card('Leadership confirmation', ['The read arrived at ', stepLink(run, asked), asked === row ? ' and was served at once' : ''],
    `Since then it heard from ${sources.length > 0 ? names(sources) : 'nobody'}`,
    'A leader needs a lease, or replies from a quorum after the read arrived.');
}

function doubleVotes(run, votes) {
  const twice = run.nodes.filter(node => new Set(votes.filter(vote => vote.voter === node).map(vote => vote.candidate)).size > 1);
  return twice.map(node => card(`n${node} voted for both`, ...votes.filter(vote => vote.voter === node).map(vote =>
    [`For n${vote.candidate} at `, stepLink(run, vote.row)]), crashesOf(run, node, votes)));
}

function nodeLine(run, node, row) {
  const state = run.state(node, row);
  return state.alive ? `${ROLES[state.role]} in term ${state.term}` : 'down (state on disk)';
}

// The crashes of a node between its two votes.
function crashesOf(run, node, votes) {
  const rows = votes.filter(vote => vote.voter === node).map(vote => vote.row);
  const { rows: changes } = run.cells[node];
  const crash = changes.find((row, at) => at > 0 && row >= Math.min(...rows) && !run.stateAt(node, at).alive);
  return crash < Math.max(...rows) ? ['It crashed at ', stepLink(run, crash), ' and lost its first vote'] : null;
}

// The nodes that the failure is about, before and after the last event.
function generalWhy(run, row) {
  const nodes = [...new Set([...run.about.violation.nodes, run.about.crashedNode])].filter(node => run.nodes.includes(node));
  const before = nodes.length === 1 && row > 0 ? nodeCard(run, nodes[0], row - 1, `n${nodes[0]} before`) : null;
  return [before, ...nodes.slice(0, 4).map(node => nodeCard(run, node, row, before ? `n${node} after` : null)),
    eventCard(run, row, run.about.check ? 'Failing event' : 'Last event before the failure')];
}

// The last crashes that have taken unsynced changes of files, or have left some to a later one.
function lostWritesCard(run) {
  const LINES_MAX = 4, lines = [];
  for (let row = run.lastRow; row >= 0 && lines.length < LINES_MAX; row--) {
    if (run.isLost(row) || !run.caused.has(row, ' loses ')) continue;
    const item = run.items(row).find(item => /^n\d+ loses (\d+ writes? \(|(?!\d+ writes?$))/.test(item));
    if (item) lines.unshift(['At ', stepLink(run, row), `, ${item}`]);
  }
  return lines.length > 0 && wideCard('Unsynced writes in the last crashes', ...lines);
}

// These violations are found in what a node applies, replies or reads back, and lack the fields of their check's cards.
const GENERAL_MESSAGES = ['applied-uncommitted-command', 'applied-different-command', 'skipped-command', 'restored-wrong-state',
  'elected-by-volatile-votes', 'acknowledged-unexecuted', 'refused-but-executed', 'not-applied', 'files-unusable',
  'committed-command-not-applied'];

const CARDS_MAX = 4;

// `isTold`: the sentence above the facts is about the last event.
function showWhy(run, isTold) {
  const { check, violation } = run.about, row = run.lastRow;
  byId('explanation').hidden = !run.isBad || run.count === 0;
  if (byId('explanation').hidden) return;
  let cards;
  try {
    cards = run.about.level < LEVEL_LOG || GENERAL_MESSAGES.includes(violation.message) ? null : WHY[check]?.(run, row, violation.fields, violation.message);
  } catch (error) {
    console.warn('why:', error); // The general form says less, but always something.
  }
  const waits = run.about.waits && card('Waiting for', ...run.about.waits.trim().split('\n').slice(0, 6));
  const backtrace = run.about.backtrace && make('article', { class: 'backtrace' }, make('h3', {}, 'Backtrace'),
    make('pre', { class: 'logged', tabindex: 0 }, run.about.backtrace));
  const isOfRaft = !check.startsWith('machine-');
  const shown = [backtrace, ...(cards ?? generalWhy(run, row)), isOfRaft && lostWritesCard(run), waits].filter(Boolean);
  // The event is in the picture, too: it gives way to facts that are not.
  const event = shown.findIndex(item => item.querySelector('h3').textContent === 'Failing event');
  if ((isTold || shown.length > CARDS_MAX) && event >= 0) shown.splice(event, 1);
  byId('why').replaceChildren(...shown);
}
