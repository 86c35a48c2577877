/// <reference path="dom.js" />
/// <reference path="run.js" />
/// <reference path="why.js" />
/// <reference path="inspector.js" />
/// <reference path="grounds.js" />
// parting.js - the first event in which a node does something else than a correct one, which plays the same scenario.
// Most often that is the bug.

// What the event has led to, in three lists: what it is seen to do, what it knows then, and what it says to others. A packet counts
// when it leaves, because one run may end while it is still held.
/** @param {Run} run @param {number} row */
function deedsOf(run, row) {
  const node = run.node[row], state = node > 0 ? run.state(node, row) : null, m = run.messages;
  const held = state?.role === 3 ? run.nodes.map(peer => [peer, run.progress(node, peer, row)?.match]) : [];
  const granted = run.leaving(row).filter(i => m.text.startsWith(i, 'pre-vote-reply granted')).map(i => `grants n${m.target[i]} its pre-vote`);
  return [[...run.items(row), ...granted, state?.transfer && `keeps transferring leadership to n${state.transfer}`].filter(Boolean),
    [state && `has ${configurationText(state) || 'no voters'}`, ...held.map(([peer, match]) => match !== undefined && `has match index ${match} for n${peer}`)].filter(Boolean),
    run.leaving(row).map(i => `messages n${m.target[i]} with "${m.text.get(i)}"`)];
}

/** @type {[RegExp, string][]} */
const CLAUSES = [[/^no vote for (n\d+)/, 'refuses $1 its vote'], [/^durable: /, 'completes '], [/^holds (\S+) for write (\d+) to (.*)/, 'sends its $1 to $3 only when write $2 is durable'],
  [/^truncates from /, 'truncates its log from entry '], [/^commits /, 'commits up to entry ']];
const ROUTINE = /^(sends|holds|durable:|applies|stores) /; // Told only where nothing else differs.

// What a node does, without its name in front.
/** @param {number} node @param {string[]} items */
function clausesText(node, items) {
  const clauses = items.slice(0, 3).map(item => CLAUSES.reduce((text, [from, to]) => text.replace(from, to), item).replace(new RegExp(`^n${node} `), ''));
  return clauses.join(', ');
}

/** @param {number} node @param {string[]} here @param {string[]} there */
function partingText(node, here, there) {
  const name = node > 0 ? `n${node}` : 'cluster', isNews = [...here, ...there].some(item => !ROUTINE.test(item));
  const [own, correct] = [here, there].map(items => clausesText(node, items.filter(item => !isNews || !ROUTINE.test(item))));
  if (!own) return `A correct ${name} ${correct}. This one does not.`;
  return `${name} ${own}. A correct ${name} ${correct || 'does not'}.`;
}

// { row, text }; null: nothing that is shown differs.
/** @param {Run} run @param {Run} reference */
function partingOf(run, reference) {
  const count = Math.min(run.count, reference.count);
  for (let row = 0; row < count; row++) {
    const [here, there] = [run.words(row), reference.words(row)];
    if (here !== there) return { row, text: `The next event is "${here}". With a correct node it is "${there}".` };
    const others = deedsOf(reference, row);
    for (const [i, deeds] of deedsOf(run, row).entries()) {
      if (deeds.join() === others[i].join()) continue;
      return { row, text: partingText(run.node[row], deeds.filter(deed => !others[i].includes(deed)), others[i].filter(deed => !deeds.includes(deed))) };
    }
  }
  return null;
}

// The sentence above the facts, and what the node went by.
/** @param {Run} run @param {Run} reference @param {{ row: number, text: string } | null} parting */
function showParting(run, reference, parting) {
  byId('parting').hidden = !reference;
  if (!reference) return;
  byId('parting').replaceChildren(...parting
    ? [make('p', { class: 'told' }, 'At ', stepLink(run, parting.row), ': ', parting.text),
      make('p', {}, 'Event: ', make('code', {}, run.words(parting.row)), '. ', groundsOf(run, parting.row).flatMap(line => [line, '. '].flat()))]
    : [make('p', { class: 'told' }, 'Up to the failure, the correct node shows no visible difference.')]);
}
