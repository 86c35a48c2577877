/// <reference path="run.js" />
/// <reference path="why.js" />
// grounds.js - what a node went by as it decided: the votes and copies that it counted, both last entries, its
// configuration, and when it had last heard from others. It is read from what every implementation shows.

// "n2 n5: 2 of the voters n1 n2 n3 n4 n5, needs 3"; a joint configuration needs a majority of both sets.
/** @param {any} state @param {number[]} nodes */
function countText(state, nodes) {
  /** @type {[string, number[]][]} */
  const halves = [['voters', idsOf(state.voters)], ['outgoing voters', idsOf(state.outgoing)]];
  return `${names(nodes)}: ${halves.filter(([, voters]) => voters.length > 0).map(([name, voters]) =>
    `${nodes.filter(node => voters.includes(node)).length} of the ${name} ${names(voters)}, needs ${Math.floor(voters.length / 2) + 1}`).join('; ')}`;
}

// The rows in which such a message has reached the node, from one row to another.
/** @param {Run} run @param {number} node @param {number} from @param {number} to @param {RegExp} pattern */
function arrivals(run, node, from, to, pattern) {
  return run.rowsOf[node].filter(row => row >= from && row <= to && run.message[row] >= 0 && !run.isLost(row) &&
    pattern.test(run.messages.text.get(run.message[row])));
}

/** @param {Run} run @param {number} row */
const sourceOf = (run, row) => run.messages.source[run.message[row]];

// Where the node began to ask for votes, or for pre-votes.
/** @param {Run} run @param {number} node @param {number} row */
function campaignStart(run, node, row) {
  const { rows } = run.cells[node], { role, term } = run.state(node, row - 1);
  let at = lastUpTo(rows, row - 1);
  while (at > 0 && run.stateAt(node, at - 1).role === role && run.stateAt(node, at - 1).term === term) at--;
  return rows[at];
}

/** @param {Run} run @param {number} row @param {number} node @param {any} now @param {any} before */
function electionGrounds(run, row, node, now, before) {
  const isElected = now.role === 3 && before.role !== 3, isPreElected = now.role === 2 && before.role === 1;
  if (!isElected && !isPreElected) return [];
  const pattern = isElected ? new RegExp(`^vote-reply granted term ${now.term}$`) : /^pre-vote-reply granted/;
  const from = arrivals(run, node, campaignStart(run, node, row), row, pattern).map(at => sourceOf(run, at));
  const twice = [...new Set(from.filter((source, i) => from.indexOf(source) < i))];
  return [`Its ${isElected ? 'votes' : 'pre-votes'} came from ${countText(before, [...new Set([node, ...from])])}`,
    twice.length > 0 && `Duplicates came from ${names(twice)}`];
}

/** @param {Run} run @param {number} row @param {number} node @param {any} now @param {any} before */
function commitGrounds(run, row, node, now, before) {
  if (now.role !== 3 || now.commit <= before.commit) return [];
  const index = now.commit, term = run.log(node, row).get(index)?.term;
  const holders = run.nodes.filter(peer => peer === node ? now.durable >= index : run.progress(node, peer, row)?.match >= index);
  return [`n${node} counts copies of entry ${term ?? '?'}/${index} on ${countText(now, holders)}`,
    term !== undefined && term !== now.term && `The entry is from term ${term}, but n${node} leads term ${now.term}`];
}

/** @param {Run} run @param {number} row @param {number} node @param {any} before */
function voteGrounds(run, row, node, before) {
  const text = run.message[row] < 0 ? '' : run.messages.text.get(run.message[row]);
  const [, pre, last, term] = /^(pre-)?vote last (\S+) .*?term (\d+)$/.exec(text) ?? [];
  if (!last) return [];
  const entries = `The last entry of n${sourceOf(run, row)} is ${last}, and that of n${node} is ${lastOf(before)}`;
  if (pre) return [entries, before.role === 3 ? `n${node} itself leads term ${before.term}` : leaderGrounds(run, row, node)];
  return [entries, before.term === Number(term) && before.vote ? `n${node} had voted for n${before.vote} in term ${term}` : `n${node} had no recorded vote in term ${term}`];
}

/** @param {Run} run @param {number} row @param {number} node */
function leaderGrounds(run, row, node) {
  const heard = arrivals(run, node, 0, row - 1, /^(append|snapshot) /).pop();
  return heard === undefined ? `n${node} had never heard from a leader` : [`n${node} had last heard from a leader at `, stepLink(run, heard), sinceText(run, heard, row)];
}

// A leader that hears from no majority may have been replaced.
/** @param {Run} run @param {number} row @param {number} node @param {any} state */
function quorumGrounds(run, row, node, state) {
  const heard = idsOf(state.voters).filter(peer => peer !== node).map(peer => [peer, heardRows(run, node, peer, row - 1).pop()]);
  return [`n${node} had last heard `, ...heard.flatMap(([peer, at], i) => [`${i > 0 ? '; ' : ''}from n${peer} `, ...(at === undefined ? ['never'] : ['at ', stepLink(run, at), sinceText(run, at, row)])])];
}

/** @param {Run} run */
function leaseGrounds(run) {
  if (!run.about.scenario) return null; // A saved run does not tell its settings to the page.
  const [, lease] = /^set lease (.*[1-9].*)$/m.exec(run.about.scenario) ?? [];
  return lease ? `A lease lasts ${lease} from the sending of the last messages that a quorum acknowledged` : 'Leases are off, so a quorum must confirm the leader first';
}

/** @param {Run} run @param {number} row @param {number} node @param {any} before */
function logGrounds(run, row, node, before) {
  const message = run.message[row] < 0 ? '' : run.messages.text.get(run.message[row]), caused = run.caused.get(row);
  return [caused.includes('truncates from ') && `The log of n${node} ended at entry ${lastOf(before)}${message.startsWith('append prev ') ? ', and the message has no entries' : ''}`,
    caused.includes('installs the snapshot ') && `n${node} had committed up to ${before.commit}`];
}

/** @param {Run} run @param {number} row @param {number} node @param {any} before */
function changeGrounds(run, row, node, before) {
  const log = run.log(node, row - 1), indexes = [...log.keys()].sort((a, b) => a - b);
  const first = indexes.find(index => log.get(index).term === before.term);
  const pending = indexes.filter(index => index > before.commit && log.get(index).text.startsWith('members '));
  return [first > before.commit && `n${node} had not yet committed an entry of its term ${before.term}, which begins at entry ${first}`,
    pending.length > 0 && `The membership change at entry ${pending[0]} was not yet committed`];
}

// Lines, each a text or a list of texts and buttons.
/** @param {Run} run @param {number} row */
function groundsOf(run, row) {
  const node = run.node[row];
  if (run.about.level < LEVEL_NODE_H) return []; // The reasons rely on the labels of packets, and on one step for each event.
  if (node === 0 || row === 0 || run.isLost(row)) return [];
  const now = run.state(node, row), before = run.state(node, row - 1), [action] = run.action.get(row).split(' ');
  if (!now.alive || !before.alive) return [];
  const isLeader = before.role === 3, term = run.message[row] < 0 ? null : / term (\d+)$/.exec(run.messages.text.get(run.message[row]));
  return [...electionGrounds(run, row, node, now, before), ...commitGrounds(run, row, node, now, before), ...voteGrounds(run, row, node, before),
    action === 'timeout' && !isLeader && leaderGrounds(run, row, node),
    ...logGrounds(run, row, node, before),
    isLeader && (action === 'heartbeat' || action === 'read') && quorumGrounds(run, row, node, before),
    isLeader && action === 'read' && leaseGrounds(run),
    ...(isLeader && action === 'reconfigure' ? changeGrounds(run, row, node, before) : []),
    term && Number(term[1]) < before.term && `The message is from term ${term[1]}, but n${node} was in term ${before.term}`].filter(Boolean);
}
