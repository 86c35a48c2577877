/// <reference path="run.js" />
/// <reference path="evidence.js" />
// focus.js - hides events between the steps that a violation cites, so that all of those steps fit on one screen.

const FOCUS_NOTES_MAX = 3; // More of them would displace the events around the cited steps.
const SHORT_GAP = 4; // Folds of up to so many rows save little, and chop up the diagram.

/** @typedef {{ from: number, to: number, isRepeat?: boolean }} Fold */

/**
 * Returns the stretches between these rows. A single row takes no more room than a fold, so it stays.
 * @param {Set<number>} shown @returns {Fold[]}
 */
function gapsOf(shown) {
  const rows = [...shown].sort((a, b) => a - b);
  return rows.slice(1).map((row, i) => ({ from: rows[i] + 1, to: row - 1 })).filter(({ from, to }) => to > from);
}

/**
 * Chooses the rows of the first screen: the required ones, and then as many as fit of the events that the cited steps work on, the
 * sendings of their packets, the last notes, the short gaps, and the neighbours of all these.
 * @param {Run} run @param {Citation[]} citations @param {number[]} required @param {number[]} notes Rows, in order.
 * @param {(row: number) => number} heightOf In rows, with its captions. @param {number} room In rows.
 */
function focusRows(run, citations, required, notes, heightOf, room) {
  const shown = new Set(required);
  const height = () => [...shown].sort((a, b) => a - b).reduce((sum, row, i, rows) => {
    const gap = i > 0 ? row - rows[i - 1] - 1 : 0;
    return sum + heightOf(row) + (gap === 1 ? heightOf(row - 1) : Math.min(gap, 1));
  }, 0);
  // Adds all of the rows or none, and returns whether they are shown.
  const offer = (/** @type {number[]} */ ...rows) => {
    const added = rows.filter(row => !shown.has(row));
    if (added.length === 0 || added.some(row => row < 0 || row > run.lastRow)) return added.length === 0;
    added.forEach(row => shown.add(row));
    if (height() <= room) return true;
    added.forEach(row => shown.delete(row));
    return false;
  };
  for (const { trigger } of citations) offer(trigger);
  for (const citation of citations) for (const message of highlightedMessages(run, citation)) offer(run.messages.origin[message]);
  const first = Math.min(...shown), stallRow = isStall(run) && run.about.calmRow || Infinity;
  // The last event of a stall is arbitrary, and so are the notes of its repetitions.
  const centres = [...shown].filter(row => row < run.lastRow || !isStall(run) || citations.length === 0).sort((a, b) => b - a);
  notes.filter(row => row > first && row < stallRow).slice(-FOCUS_NOTES_MAX).reverse().forEach(row => offer(row));
  for (const { from, to } of gapsOf(shown).sort((a, b) => (a.to - a.from) - (b.to - b.from)))
    if (to - from < SHORT_GAP) offer(...Array.from({ length: to - from + 1 }, (_, i) => from + i));
  for (let distance = 1; distance < room; distance++) {
    for (const row of centres) {
      if (row - distance > first && shown.has(row - distance + 1)) offer(row - distance);
      if (shown.has(row + distance - 1)) offer(row + distance);
    }
  }
  for (let row = first - 1; offer(row);) row--;
  return shown.add(Math.min(stallRow - 1, first)); // The repetitions before the cited ones are hidden too.
}

/**
 * Returns the folds of a diagram that shows these rows. Before the first of them, only repetitions are folded.
 * @param {Set<number>} shown @param {Fold[]} repeats
 */
function focusFolds(shown, repeats) {
  const first = Math.min(...shown);
  return [...repeats.map(fold => ({ ...fold, to: Math.min(fold.to, first - 1) })).filter(({ from, to }) => to > from), ...gapsOf(shown)];
}

/**
 * A fold names the last notes that it hides.
 * @param {Fold} fold @param {{ row: number, text: string, isPlain?: boolean }[]} turns
 */
function foldText({ from, to, isRepeat }, turns) {
  const count = to - from + 1, notes = turns.filter(turn => turn.isPlain && from <= turn.row && turn.row <= to).map(turn => turn.text);
  if (isRepeat) return `${count} repeated events; click to show them`;
  if (notes.length === 0) return `${count} events hidden; click to show them`;
  return `${count} events hidden: ${notes.length > 2 ? '… ' : ''}${notes.slice(-2).join(', ')}`;
}
