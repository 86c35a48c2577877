/// <reference path="run.js" />
/// <reference path="applies.js" />
/// <reference path="evidence.js" />
/// <reference path="why.js" />
// comparison.js - compares the logs of the nodes, or below level 2 the commands that they applied. logs.js shows the result.

const CONTEXT = 2; // The number of indexes after the one in question whose earlier entries matter.

/**
 * The log of `nodes` after `row`. Entries up to `base` are in a snapshot, unless `entries` has them.
 * @typedef {{ term?: number, text: string, isPreloaded?: boolean }} Entry
 * @typedef {{ nodes: number[], row: number, entries: Map<number, Entry>, applies: Map<number, Apply>, base: number, last: number,
 *   commit: number, applied: number, durable: number }} LogView
 * @typedef {{ index: number, text: string }} Difference
 */

// A user who lowers the level may not trust the logs that the node reports.
/** @param {Run} run */
const hasLogs = run => run.about.checkedLevel >= LEVEL_LOG;

/**
 * A log stays the same object until it changes, so whatever follows from it is computed once.
 * @template {object} K @template V @param {(key: K) => V} compute @returns {(key: K) => V}
 */
function remembered(compute) {
  const known = new WeakMap();
  return key => known.get(key) ?? known.set(key, compute(key)).get(key);
}

const appliedEntries = remembered((/** @type {Applied} */ { entries: applies, base, last, beforeGap, afterGap }) => {
  /** @type {Map<number, Entry>} */
  const entries = new Map();
  for (let index = base + 1; index <= last; index++) if (index <= beforeGap || index >= afterGap) entries.set(index, { text: 'no command' });
  for (const [index, { command, skipped }] of applies) entries.set(index, { text: (command || 'no command') + (skipped && ` (skipped: ${skipped})`) });
  return entries;
});

/** @param {Run} run @param {number} node @param {number} row @returns {LogView} */
function logViewOf(run, node, row) {
  const applied = run.applies.since(node, row), { base, last } = applied, view = { nodes: [node], row, applies: applied.entries };
  if (!hasLogs(run)) return { ...view, entries: appliedEntries(applied), base, last, commit: 0, applied: 0, durable: last };
  const state = run.state(node, row);
  return { ...view, entries: run.log(node, row), base: state.snapshot, last: state.last, commit: state.commit, applied: state.applied, durable: state.durable };
}

/** @param {Entry | undefined} a @param {Entry | undefined} b */
const isSameEntry = (a, b) => a?.term === b?.term && a?.text === b?.text;

/**
 * Returns the index that the violation is about, if there is one.
 * @param {Run} run @returns {number | undefined}
 */
function indexInQuestion(run) {
  const { message, fields } = run.about.violation;
  return (message === 'commit-decreased' && fields.previous) || fields.observed || fields.index || fields.match || (isStall(run) ? undefined : fields.last);
}

/**
 * Returns the first index at which two logs have different entries.
 * @param {LogView[]} views @returns {Difference | undefined}
 */
function firstConflict(views) {
  /** @type {Map<number, Entry>} */
  const seen = new Map();
  let index = Infinity;
  for (const { entries } of views) {
    for (const [at, entry] of entries) {
      if (at >= index) continue;
      const other = seen.get(at);
      if (!other) seen.set(at, entry);
      else if (!isSameEntry(other, entry)) index = at;
    }
  }
  return conflictAt(views, index);
}

/** @param {LogView[]} views @param {number | undefined} index */
const entriesAt = (views, index) => views.map(view => view.entries.get(index)).filter(Boolean);

/** @param {LogView[]} views @param {number | undefined} index @returns {Difference | undefined} */
function conflictAt(views, index) {
  const entries = entriesAt(views, index);
  return entries.some(entry => !isSameEntry(entry, entries[0])) ? { index, text: `conflict at index ${index}` } : undefined;
}

/**
 * Names the logs that end before the index, unless all or none do.
 * @param {LogView[]} views @param {number} index @returns {Difference | undefined}
 */
function lackAt(views, index) {
  const shorter = views.filter(view => view.last < index);
  if (shorter.length === 0 || shorter.length === views.length) return undefined;
  const nodes = [...new Set(shorter.flatMap(view => view.nodes))].sort((a, b) => a - b);
  return { index, text: `${nodes.length > 3 ? `${nodes.length} nodes` : names(nodes)} ${nodes.length > 1 ? 'lack' : 'lacks'} index ${index}` };
}

/**
 * Returns the difference that bears on a failure. Some node of a large cluster always lags or has an old conflict, so the other nodes
 * count only if they conflict at the index in question. Without one, the shortest log of an involved node is compared with all others.
 * @param {LogView[]} all @param {number[]} involved @param {number | undefined} asked
 */
function failureDifference(all, involved, asked) {
  const own = involved.length > 0 ? all.filter(view => involved.includes(view.nodes[0])) : all;
  const index = asked ?? Math.min(...own.map(view => view.last)) + 1;
  const difference = firstConflict(own) ?? lackAt(own, index);
  if (asked === undefined) return difference ?? firstConflict(all) ?? lackAt(all, index);
  return difference ?? conflictAt(all, asked) ?? { index, text: `failure at index ${index}` };
}

/**
 * A contradiction may span time. Returns for each node its log at the last cited step that shows something of the contradiction that
 * is gone now: an entry, or a commit or applied index. An entry that a snapshot has replaced counts only if it conflicts.
 * @param {Run} run @param {Citation[]} citations @param {LogView[]} now @returns {LogView[]}
 */
function earlierViews(run, citations, now, index = Infinity) {
  const involved = involvedNodes(run), cited = citations.filter(({ node, row }) => involved.includes(node) && row > 0 && row <= now[0].row);
  const past = cited.flatMap(({ node, row }) => [logViewOf(run, node, row - 1), logViewOf(run, node, row)]).reverse();
  /** @param {LogView} then @param {LogView} other @param {number} at */
  const differs = (then, other, at) => !isSameEntry(then.entries.get(at), other.entries.get(at));
  /** @param {LogView} then @param {number} at */
  const conflicts = (then, at) => [...past, ...now].some(other => other.entries.has(at) && differs(then, other, at));
  /** @param {LogView} view */
  const applied = view => hasLogs(run) ? view.applied : view.last;
  /** @param {LogView} then @param {LogView} view */
  const isGone = (then, view) => (then.commit >= index && then.commit > view.commit) || (applied(then) >= index && applied(then) > applied(view)) ||
    [...then.entries.keys()].some(at => at <= index + CONTEXT && differs(then, view, at) && (at > view.base || conflicts(then, at)));
  return now.map(view => past.find(then => then.nodes[0] === view.nodes[0] && isGone(then, view))).filter(Boolean);
}

const entriesKey = remembered((/** @type {Map<number, Entry>} */ entries) =>
  [...entries].sort((a, b) => a[0] - b[0]).map(([, { term, text }]) => `${term} ${text}`).join('\n'));

/**
 * Nodes whose logs are equal share a view.
 * @param {LogView[]} views
 */
function mergeViews(views) {
  /** @type {LogView[]} */
  const merged = [];
  /** @type {('base' | 'last' | 'commit' | 'applied' | 'durable')[]} */
  const fields = ['base', 'last', 'commit', 'applied', 'durable'];
  for (const view of views) {
    const same = merged.find(other => fields.every(field => other[field] === view[field]) && entriesKey(other.entries) === entriesKey(view.entries));
    if (same) same.nodes.push(...view.nodes);
    else merged.push({ ...view, nodes: [...view.nodes] });
  }
  return merged;
}
