/// <reference path="dom.js" />
/// <reference path="run.js" />
/// <reference path="why.js" />
// packets.js - what becomes of each packet: it is delivered, dropped, or still in flight when the run ends.

const FLYING_MAX = 60;

/**
 * `row` is -1 if the packet is still in flight, or if it ends in a step that the report omits.
 * @param {Run} run @param {number} message
 * @returns {{ kind: 'delivered' | 'dropped' | 'in flight', row: number, step?: number }}
 */
function fateOf(run, message) {
  const row = run.messages.end[message], omitted = run.omittedEnds.get(message);
  if (omitted) return { kind: omitted.isDelivered ? 'delivered' : 'dropped', row: -1, step: omitted.step };
  if (row < 0) return { kind: 'in flight', row };
  return { kind: run.message[row] === message && !run.isLost(row) ? 'delivered' : 'dropped', row, step: run.step[row] };
}

/** @param {Run} run @param {ReturnType<typeof fateOf>} fate */
function fateText(run, { kind, row, step }) {
  if (kind === 'in flight') return make('span', { class: 'quiet' }, 'still in flight at the end');
  return make('span', {}, make('span', { class: kind === 'dropped' && 'wrong' }, kind), ' at ', row < 0 ? `step ${step} (omitted)` : stepLink(run, row));
}

/**
 * The report has no packet that stays held, or that a crash or a cut link takes before it enters the network. Only the effects of its
 * event name it.
 * @param {Run} run @param {number} row @param {number[]} sent
 */
function unreleasedPackets(run, row, sent) {
  const m = run.messages, released = sent.filter(message => !m.isCopy[message] && m.row[message] !== row);
  return run.items(row).flatMap((/** @type {string} */ item) => {
    const [, type, list] = /^holds (\S+) for write \d+ to (.*)/.exec(item) ?? [];
    const targets = (list?.match(/\d+/g) ?? []).map(Number).filter(target => {
      const at = released.findIndex(message => m.target[message] === target && m.text.get(message).split(' ')[0] === type);
      if (at >= 0) released.splice(at, 1);
      return at < 0;
    });
    return targets.length === 0 ? [] : make('li', {}, 'Holds ', make('code', {}, type),
      make('ul', {}, make('li', {}, `to ${names(targets)}: `, make('span', { class: 'quiet' }, 'never enters the network'))));
  });
}

/**
 * Lists the packets that the row has sent. Those with the same label and the same fate share a line.
 * @param {Run} run @param {number} row
 */
function sentPackets(run, row) {
  const m = run.messages, sent = run.sent(row);
  /** @type {Map<string, Map<string, number[]>>} */
  const byLabel = new Map();
  for (const message of sent) {
    const label = `${m.isCopy[message]} ${m.source[message]} ${m.row[message]} ${m.text.get(message)}`, fate = JSON.stringify(fateOf(run, message));
    const byFate = byLabel.get(label) ?? new Map();
    byLabel.set(label, byFate.set(fate, [...byFate.get(fate) ?? [], message]));
  }
  const items = [...byLabel.values()].map(byFate => {
    const groups = [...byFate.values()];
    const [[first]] = groups, verb = m.isCopy[first] ? `The network duplicates a packet from n${m.source[first]}: ` : 'Sends ';
    const wait = m.row[first] !== row && [', held until ', stepLink(run, m.row[first])];
    return make('li', {}, verb, make('code', {}, m.text.get(first)), wait, make('ul', {}, groups.map(messages =>
      make('li', {}, `to ${names(messages.map(message => m.target[message]))}: `, fateText(run, fateOf(run, messages[0]))))));
  }).concat(unreleasedPackets(run, row, sent));
  return items.length > 0 && make('ul', { id: 'sent', tabindex: 0, 'aria-label': 'Packets sent' }, items);
}

/**
 * Lists the packets that are in flight after the row, oldest first.
 * @param {Run} run @param {number} row
 */
function showFlying(run, row) {
  const m = run.messages, flying = [];
  for (let i = 0; i < m.count && m.row[i] <= row; i++) if (m.end[i] < 0 || m.end[i] > row) flying.push(i);
  byId('flying-count').textContent = `In flight: ${flying.length}`;
  byId('flying-list').replaceChildren(...flying.slice(0, FLYING_MAX).map(i =>
    make('li', {}, jump(m.origin[i], `n${m.source[i]} → n${m.target[i]}`), ' ', make('code', {}, m.text.get(i)),
      m.isCopy[i] ? ' (a duplicate): ' : ': ', fateText(run, fateOf(run, i)))),
  flying.length > FLYING_MAX ? make('li', { class: 'quiet' }, `and ${flying.length - FLYING_MAX} more`) : '');
}
