/// <reference path="run.js" />
// folds.js - a run that stalls repeats the same events until its time is over: they are shown as one row.

const SEEN_MIN = 3; // An event is nothing new if the calm phase had it so often.
const FOLD_MIN = 60, EDGE = 10; // Rows of a fold, and those that stay in front of it and behind.

// What happens in the row, without its numbers: terms may rise while the same repeats.
/** @param {Run} run @param {number} row */
function kindOf(run, row) { return [run.action.ids[row], run.caused.ids[row], run.node[row], run.peer[row]].join(); }

// Stretches { from, to } of the calm phase in which nothing is new. A turn of the story always is.
/** @param {Run} run @param {any[]} turns */
function foldsOf(run, turns) {
  /** @type {{ from: number, to: number, isRepeat: boolean }[]} */
  const folds = [];
  const counts = new Map(), told = new Set(turns.filter(turn => !turn.isPlain).flatMap(turn => [turn.row, turn.above]));
  if (!run.about.calmRow) return folds;
  for (let row = run.about.calmRow, from = row; row <= run.count; row++) {
    const kind = row < run.count && !told.has(row) ? kindOf(run, row) : '', seen = counts.get(kind) ?? 0;
    counts.set(kind, seen + 1);
    if (kind && seen >= SEEN_MIN) continue;
    if (row - from >= FOLD_MIN + 2 * EDGE) folds.push({ from: from + EDGE, to: row - 1 - EDGE, isRepeat: true });
    from = row + 1;
  }
  return folds;
}
