/// <reference path="dom.js" />
/// <reference path="run.js" />
/// <reference path="why.js" />
// machines.js - explains a finding in a state machine. The reference executes each command once and never loads a
// snapshot, so the cards show what happened to the node that did not happen to the reference.

/** @typedef {{ node: number, index: number, differs: boolean, isLatest: boolean, text: string }} MachineState */

// A failed round-trip test names no node, but it may have been started to explain a node whose state differs.
/** @param {Run} run */
function failingNode(run) {
  /** @type {MachineState[]} */
  const states = run.about.machines;
  return run.about.violation.fields.node ?? states.find(state => state.differs)?.node;
}

// Returns the last restart or snapshot installation of the node, which replaced its state, or null.
/** @param {Run} run @param {number} node */
function lastLoad(run, node) {
  let at = run.loads.rows.length - 1;
  while (at >= 0 && run.loads.nodes[at] >> 1 !== node) at--;
  if (at < 0) return null;
  const row = run.loads.rows[at], { snapshot } = run.state(node, row);
  const text = run.loads.nodes[at] % 2 === 1 ? `installed the leader's snapshot of entry ${snapshot}`
    : snapshot > 0 ? `restarted from its snapshot of entry ${snapshot}` : 'started with an empty state machine';
  return { row, text, hasSnapshot: snapshot > 0 };
}

// Returns the last restarts of the failing node in which its store opened its own files, with the crash before each.
/** @param {Run} run @returns {{ row: number, crash: string }[]} */
function reopenings(run) {
  /** @type {string[]} */
  const crashes = run.about.storeCrashes;
  const node = failingNode(run), rows = Array.from(run.loads.rows).filter((_, at) => run.loads.nodes[at] === node << 1);
  return crashes.map((crash, i) => ({ row: rows[rows.length - crashes.length + i], crash })).filter(({ row }) => row !== undefined);
}

// Returns captions for those restarts, and for the event in which the failing node last loaded a snapshot.
/** @param {Run} run */
function machineTurns(run) {
  if (!run.about.check.startsWith('machine-')) return [];
  const node = failingNode(run), load = lastLoad(run, node);
  const turns = reopenings(run).map(({ row, crash }) => ({ row, text: `The store of n${node} opens its files after ${crash}.` }));
  if (load?.hasSnapshot && !turns.some(({ row }) => row === load.row)) turns.push({ row: load.row, text: `n${node} ${load.text}.` });
  return turns.map(turn => ({ ...turn, above: turn.row + 1 }));
}

/** @param {Run} run */
function storeCrashesCard(run) {
  const lines = reopenings(run).map(({ row, crash }) => ['The restart at ', stepLink(run, row), ` follows ${crash}.`]);
  return lines.length > 0 && wideCard(`Last crashes of the store of n${failingNode(run)}`, ...lines);
}

/** @param {Run} run */
function statesCard(run) {
  /** @type {MachineState[]} */
  const states = run.about.machines;
  const lines = [0, ...run.nodes].map(node => {
    const state = states.find(other => other.node === node), name = make('th', { scope: 'row' }, node > 0 ? `n${node}` : 'reference');
    const isDown = node > 0 && !run.state(node, run.lastRow).alive, load = lastLoad(run, node);
    if (!state) return make('tr', {}, name, make('td', { colspan: 3 }, isDown ? 'down' : 'no valid state'));
    const note = [state.differs && 'saved bytes differ', isDown && 'before it went down'].filter(Boolean).join(', ');
    return make('tr', { class: node === failingNode(run) && 'wrong' }, name, make('td', {}, state.index || '–'),
      make('td', {}, make('code', {}, state.text.endsWith('"') ? state.text : `${state.text}…`), note && ` (${note})`),
      make('td', {}, load?.hasSnapshot ? stepLink(run, load.row) : '–'));
  });
  const head = ['', 'last executed entry', 'state', 'loaded a snapshot'].map(name => make(name ? 'th' : 'td', {}, name));
  return make('article', { id: 'machines' }, make('h3', {}, 'State machines at the failure'), make('table', {}, make('tr', {}, head), lines));
}

/** @param {Run} run @param {number} node @param {string} message */
function causeCard(run, node, message) {
  /** @type {MachineState[]} */
  const states = run.about.machines;
  const load = lastLoad(run, node), state = states.find(other => other.node === node);
  // The reference cannot go back, so a query about an earlier state goes to a copy that has loaded that state.
  const isCopyAsked = run.about.check === 'machine-query' && state && !state.isLatest && state.index > 0;
  const lines = [
    load?.hasSnapshot && [`n${node} ${load.text} at `, stepLink(run, load.row), '. Check that save() and load() cover all of the state.'],
    isCopyAsked && `The expected reply came from a copy of the reference that loaded the state of entry ${state.index}, so that reply may be the wrong one.`,
    message.endsWith('retry') && 'The command is a retry, which must get its original reply and change nothing.'].filter(Boolean);
  if (lines.length > 0) return card('Likely cause', ...lines);
  if (reopenings(run).length > 0) return card('Likely cause', 'The store recovered from its files. Check that save() covers all that they hold.');
  return card('No snapshot is involved', load && [`n${node} ${load.text} at `, stepLink(run, load.row), '.'],
    run.about.check === 'machine-invariant' ? 'Look at the last command that it executed.'
      : 'Look for state outside the machine, nondeterminism, or an earlier retry or query that changed it.');
}

/** @type {Record<string, (fields: Record<string, any>) => (string | (string | Node)[])[]>} */
const RECOVERIES = {
  'recovery-failed': ({ reason }) => ['open() failed', reason],
  'wrong-state-recovered': ({ index, actual, expected }) => [`applied() returned ${index}`, ['Got ', make('code', {}, `"${actual}"`)],
    ['Expected ', make('code', {}, `"${expected}"`)], 'The state and its index must become durable together.'],
  'durable-command-lost': ({ index, previous }) => [`applied() returned ${index}`, `Entry ${previous} was complete, and MACHINE_IS_DURABLE promises to keep it.`],
  'unknown-index-recovered': ({ index, last }) => [`applied() returned ${index}`, `No machine has got an entry after ${last}.`] };

/** @param {Run} run @param {number} row @param {Record<string, any>} fields @param {string} message */
function machineWhy(run, row, fields, message) {
  const { node, request, event, index, actual, expected, reason } = fields;
  if (message === 'panicked') {
    return [card(node ? `Panic on n${node}` : 'Panic of a machine of the checks', reason, 'A replay prints the stacks of its threads on standard error.'),
      storeCrashesCard(run), statesCard(run)];
  }
  if (message in RECOVERIES) return [card(node ? `Recovery of n${node}` : 'First start', ...RECOVERIES[message](fields)), storeCrashesCard(run), statesCard(run)];
  const subject = request !== undefined ? `"${request}"${index ? `, entry ${index}` : ''}` : event ? `During ${event}` : `After entry ${index}`;
  const result = reason ?? (actual === undefined ? 'load() failed' : ['Got ', make('code', {}, `"${actual}"`)]);
  const failing = failingNode(run);
  return [card(node ? `Result on n${node}` : 'Result of save(), then load()', subject, result, expected !== undefined && ['Expected ', make('code', {}, `"${expected}"`)]),
    failing ? causeCard(run, failing, message) : card('Cause', 'raftsim loaded the output of save() into a new machine, and did not get the saved state back.'),
    storeCrashesCard(run), statesCard(run)];
}
