/// <reference path="dom.js" />
/// <reference path="run.js" />
/// <reference path="applies.js" />
/// <reference path="evidence.js" />
/// <reference path="why.js" />
// comparison.js - the logs of the nodes of a failure side by side, or below level 2 the commands that they applied.

const COMPARED_MAX = 4; // The number of columns that fit into the panel. Only a node that is involved gets the last one.
const CONTEXT = 2; // The number of indexes on each side of the one in question.

/**
 * The log of `nodes` after `row`. Entries up to `base` are in a snapshot, unless `entries` has them.
 * @typedef {{ term?: number, text: string }} Entry
 * @typedef {{ nodes: number[], row: number, entries: Map<number, Entry>, applies: Map<number, Apply>, base: number, last: number,
 *   commit: number, applied: number }} LogView
 */

// A user who lowers the level may not trust the logs that the node reports.
/** @param {Run} run */
const hasLogs = run => run.about.checkedLevel >= LEVEL_LOG;

/** @param {Run} run @param {number} node @param {number} row @returns {LogView} */
function logViewOf(run, node, row) {
  const { entries: applies, base, last } = run.applies.since(node, row), state = run.state(node, row), view = { nodes: [node], row, applies };
  if (hasLogs(run))
    return { ...view, entries: run.log(node, row), base: state.snapshot, last: state.last, commit: state.commit, applied: state.applied };
  /** @type {Map<number, Entry>} */
  const entries = new Map();
  for (let index = base + 1; index <= last; index++) entries.set(index, { text: 'no command' });
  for (const [index, { command, skipped }] of applies) entries.set(index, { text: command + (skipped && ` (skipped: ${skipped})`) });
  return { ...view, entries, base, last, commit: 0, applied: last };
}

/** @param {LogView} view @param {number} index */
function entryKey(view, index) {
  const entry = view.entries.get(index);
  return entry && `${entry.term} ${entry.text}`;
}

/**
 * Returns the first index at which two logs have different entries, or else at which one has ended and another has not, with a
 * sentence about it. Logs differ in length all the time, so an end after the index in question is no news.
 * @param {LogView[]} views
 */
function firstDifference(views, index = Infinity) {
  const indexes = [...new Set(views.flatMap(view => [...view.entries.keys()]))].sort((a, b) => a - b);
  const conflict = indexes.find(at => new Set(views.map(view => entryKey(view, at)).filter(Boolean)).size > 1);
  if (conflict !== undefined) return { index: conflict, text: `conflict at index ${conflict}` };
  const end = Math.min(...views.map(view => view.last)), shortest = views.filter(view => view.last === end);
  if (shortest.length === views.length || end >= index) return undefined;
  const nodes = [...new Set(shortest.flatMap(view => view.nodes))].sort((a, b) => a - b);
  return { index: end + 1, text: `${names(nodes)} ${nodes.length > 1 ? 'lack' : 'lacks'} index ${end + 1}` };
}

/**
 * A contradiction may span time. Returns for each node its log at the last cited step that shows something of the contradiction that
 * is gone at the failure: an entry, or a commit or applied index. An entry that a snapshot has replaced counts only if it conflicts.
 * @param {Run} run @param {Citation[]} citations @param {LogView[]} now @param {number | undefined} index
 */
function earlierViews(run, citations, now, index = Infinity) {
  const cited = citations.filter(({ node, row }) => run.nodes.includes(node) && row > 0);
  const past = cited.flatMap(({ node, row }) => [logViewOf(run, node, row - 1), logViewOf(run, node, row)]).reverse();
  /** @param {LogView} then @param {number} at */
  const conflicts = (then, at) => [...past, ...now].some(other => other.entries.has(at) && entryKey(other, at) !== entryKey(then, at));
  /** @param {LogView} then @param {LogView} view */
  const isGone = (then, view) => (then.commit >= index && then.commit > view.commit) || (then.applied >= index && then.applied > view.applied) ||
    [...then.entries.keys()].some(at => at <= index + CONTEXT && entryKey(then, at) !== entryKey(view, at) && (at > view.base || conflicts(then, at)));
  return now.map(view => past.find(then => then.nodes[0] === view.nodes[0] && isGone(then, view)));
}

/**
 * Nodes whose logs are equal at the failure share a column.
 * @param {LogView[]} views
 */
function mergeViews(views) {
  /** @type {Map<string, LogView>} */
  const merged = new Map();
  for (const view of views) {
    const key = JSON.stringify([view.row, view.base, view.last, view.commit, view.applied, [...view.entries].sort((a, b) => a[0] - b[0])]);
    merged.set(key, { ...merged.get(key) ?? view, nodes: [...merged.get(key)?.nodes ?? [], ...view.nodes].sort((a, b) => a - b) });
  }
  return [...merged.values()];
}

/** @param {Run} run @param {LogView} view */
function viewHeading(run, { nodes, row }) {
  const roles = nodes.map(node => {
    const state = run.state(node, row);
    return !state.alive ? 'down' : run.about.hasRoles ? `${state.roleText}, term ${state.term}` : '';
  });
  const lines = [...new Set(roles)].filter(Boolean).map(role => {
    const holders = nodes.filter((_, i) => roles[i] === role);
    return make('small', {}, holders.length < nodes.length && `${names(holders)}: `, role);
  });
  return make('th', { scope: 'col' }, names(nodes), row < run.lastRow && [' after ', stepLink(run, row)], lines);
}

/** @param {LogView} view @param {number} index */
function entryCell(view, index) {
  const entry = view.entries.get(index), command = view.applies.get(index)?.command;
  if (!entry) return make('td', { class: 'quiet' }, index <= view.base ? 'in snapshot' : '–');
  if (entry.term === undefined) return make('td', { class: !command && 'quiet' }, entry.text);
  return make('td', {}, make('i', { class: index <= view.commit ? 'entry committed' : 'entry' }, entry.term), ' ',
    make('span', { class: entry.text.startsWith('members ') && 'tag' }, entry.text),
    command && command !== entry.text ? make('span', { class: 'wrong' }, ` but applied ${command}`) : index === view.applied && make('span', { class: 'tag' }, ' applied'));
}

/** @param {LogView[]} views @param {number | undefined} index @param {number | undefined} difference */
function entryRows(views, index, difference) {
  const end = Math.max(index ?? 0, ...views.map(view => view.last)), centre = index ?? difference ?? end, shown = new Set();
  for (let at = centre - CONTEXT; at <= centre + CONTEXT; at++) shown.add(at);
  if (difference !== undefined) shown.add(difference - 1).add(difference);
  return [...shown].filter(at => at >= 1 && at <= end).sort((a, b) => a - b).flatMap((at, i, all) => [
    i > 0 && all[i - 1] < at - 1 && make('tr', {}, make('td', { class: 'quiet' }, '⋮')),
    make('tr', { class: at === difference ? 'difference' : at === index && 'asked' },
      make('th', { scope: 'row' }, at, at === difference && ' ≠'), views.map(view => entryCell(view, at)))]);
}

/** @param {Run} run @param {LogView[]} views */
function summaryRows(run, views) {
  /** @type {[string, 'last' | 'commit' | 'applied' | 'base'][]} */
  const fields = hasLogs(run) ? [['last', 'last'], ['commit', 'commit'], ['applied', 'applied']] : [['applied', 'applied']];
  if (views.some(view => view.base > 0)) fields.push(['snapshot', 'base']);
  return fields.map(([name, field]) => make('tr', {}, make('th', { scope: 'row' }, name), views.map(view => make('td', {}, view[field]))));
}

/**
 * Says if a client got a reply for one of the commands that conflict at the index.
 * @param {Run} run @param {LogView[]} views @param {number} index
 */
function replyLine(run, views, index) {
  const texts = [...new Set(views.map(view => view.entries.get(index)?.text).filter(Boolean))];
  const text = texts.find(name => run.operations.get(name)?.answered.length > 0);
  return texts.length > 1 && text && make('p', {}, `A client got the reply to ${text} at `, stepLink(run, run.operations.get(text).answered[0]), '.');
}

/**
 * Returns nothing if the failure is not about an index, unless it is a stall, a panic or a crash in which the logs differ.
 * @param {Run} run @param {Citation[]} citations
 */
function comparisonCard(run, citations) {
  const { check, violation: { message, fields } } = run.about, involved = involvedNodes(run);
  const index = (message === 'commit-decreased' && fields.previous) || fields.observed || fields.index || fields.match || (isStall(run) ? undefined : fields.last);
  if (index === undefined && !['progress', 'panic', ''].includes(check)) return null;
  const now = [...new Set([...involved, ...run.nodes])].map(node => logViewOf(run, node, run.lastRow));
  const earlier = earlierViews(run, isStall(run) ? [] : citations, now, index);
  const merged = mergeViews(now.flatMap((view, i) => earlier[i] ? [earlier[i], view] : view));
  const isInvolved = (/** @type {LogView} */ view) => view.nodes.some(node => involved.includes(node));
  const count = Math.min(COMPARED_MAX, Math.max(COMPARED_MAX - 1, merged.filter(isInvolved).length));
  const views = merged.slice(0, count).sort((a, b) => Math.min(...a.nodes) - Math.min(...b.nodes) || a.row - b.row);
  if (views.every(view => view.last === 0) || (index === undefined && views.length < 2)) return null;
  const difference = firstDifference(views.filter(isInvolved), index) ?? firstDifference(views, index);
  const omitted = run.nodes.filter(node => !views.some(view => view.nodes.includes(node)));
  const title = hasLogs(run) ? 'Logs' : 'Commands applied since the last start';
  return make('article', { id: 'comparison', class: 'whole' },
    make('h3', {}, title, difference && [': ', make('span', { class: 'wrong' }, difference.text)]),
    make('table', {}, make('thead', {}, make('tr', {}, make('th', { scope: 'col' }, make('small', {}, 'index')), views.map(view => viewHeading(run, view)))),
      make('tbody', {}, entryRows(views, index, difference?.index)), make('tfoot', {}, summaryRows(run, views))),
    make('p', { class: 'quiet' }, hasLogs(run) && 'A box holds the term, and is filled if that node has committed the entry. ', omitted.length > 0 && `Not shown: ${names(omitted)}.`),
    difference && replyLine(run, views, difference.index));
}
