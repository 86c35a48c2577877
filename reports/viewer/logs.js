/// <reference path="dom.js" />
/// <reference path="run.js" />
/// <reference path="comparison.js" />
/// <reference path="lanes.js" />
// logs.js - the table of logs after the selected event, with a row for each node and a column for each index, as in the Raft paper.
// It has as many columns as fit. They show the end of the log of the event's node, until the reader moves them.

const UNMERGED_MAX = 7; // In a larger cluster, nodes with equal logs share a row, except for the most important ones.
const OWN_ROWS = 4;
const NAME_COLUMN = 88, TERM_COLUMN = 30, ENTRY_COLUMN_MIN = 58, ENTRY_COLUMN_MAX = 116, ENTRY_LETTER = 6.3; // In pixels.

/** @param {Run} run @param {LogView} view @param {number} selected */
function logHeading(run, { nodes, row }, selected) {
  const node = nodes.includes(run.node[selected]) ? run.node[selected] : nodes[0];
  if (nodes.length > 1) {
    const text = nodes.length > 2 ? `n${node} +${nodes.length - 1} more` : names(nodes);
    return make('th', { scope: 'row', class: 'shared', title: names(nodes) }, text);
  }
  if (row < selected) return make('th', { scope: 'row' }, `n${node} `, make('small', {}, 'after ', stepLink(run, row)));
  const state = run.state(node, row), title = state.alive && run.about.hasRoles ? `${state.roleText}, term ${state.term}` : null;
  return make('th', { scope: 'row' }, `n${node} `, make('span', { class: `sign ${state.roleText}`, title }, state.alive ? state.sign : state.roleText));
}

// A preloaded command follows from its term and index. Logs with no other commands show only their terms, as the paper's figures do.
/** @param {Run} run */
const showsOnlyTerms = run => hasLogs(run) && run.hasOnlyPreloaded;

/** @param {Run} run @param {LogView} view @param {number} index @param {Entry | undefined} usual The entry that most nodes have there. */
function entryBox(run, view, index, usual) {
  const entry = view.entries.get(index), command = view.applies.get(index)?.command;
  if (!entry) return index <= view.last && make('i', { class: 'entry snapshot' }, index <= view.base ? 'snapshot' : 'omitted');
  const marks = [index <= view.commit && ['committed', 'committed'], index > view.durable && ['pending', 'not yet durable'],
    usual && !isSameEntry(entry, usual) && ['other', 'differs from most logs'], index === view.applied && ['applied', 'last applied']].filter(Boolean);
  const hasTerm = entry.term !== undefined, title = [`${hasTerm ? `${entry.term}/` : ''}${index}: ${entry.text}`, ...marks.map(([, text]) => text)].join(', ');
  const text = !entry.isPreloaded && !showsOnlyTerms(run) && [hasTerm && ' ', entry.text];
  return [make('i', { class: ['entry', ...marks.map(([name]) => name)].join(' '), title }, hasTerm && make('b', {}, entry.term), text),
    hasTerm && command && command !== entry.text ? make('small', { class: 'wrong' }, `but applied ${command}`) : null];
}

/** Without this note, a log that ends before the first column would look empty. @param {LogView} view */
const endNote = ({ last }) => make('small', { class: 'quiet' }, last > 0 ? `ends at ${last}` : 'empty');

/** @param {LogView[]} views @param {number} index */
function usualEntry(views, index) {
  /** @type {{ entry: Entry, count: number }[]} */
  const tallies = [];
  for (const entry of entriesAt(views, index)) {
    const tally = tallies.find(other => isSameEntry(other.entry, entry));
    if (tally) tally.count++;
    else tallies.push({ entry, count: 1 });
  }
  return tallies.sort((a, b) => b.count - a.count || b.entry.term - a.entry.term)[0]?.entry;
}

/**
 * Says if a client has got a reply for one of the commands that conflict at the index.
 * @param {Run} run @param {LogView[]} views @param {number} index @param {number} row
 */
function replyLine(run, views, index, row) {
  const texts = [...new Set(entriesAt(views, index).map(entry => entry.text))];
  const text = texts.length > 1 && texts.find(name => run.operations.get(name)?.answered[0] <= row);
  return text ? make('p', {}, `A client got the reply to ${text} at `, stepLink(run, run.operations.get(text).answered[0]), '.') : '';
}

class LogTable {
  constructor() {
    this.first = 1; // The first index that is shown.
    this.count = 1; // The number of columns.
    this.isHeld = false; // The reader has chosen `first`.
    this.slider = /** @type {HTMLInputElement} */ (byId('logs-slider'));
    this.slider.addEventListener('input', () => this.hold(Number(this.slider.value)));
    byId('logs-back').addEventListener('click', () => this.hold(this.first - this.count));
    byId('logs-next').addEventListener('click', () => this.hold(this.first + this.count));
    byId('logs-difference').addEventListener('click', () => this.hold(this.difference.index - (this.count >> 1)));
    byId('logs-follow').addEventListener('click', () => {
      this.isHeld = false;
      this.draw();
    });
    new ResizeObserver(() => this.run && this.count !== this.columnCount() && this.draw()).observe(byId('logs-box'));
  }

  /** @param {Run} run @param {Citation[]} citations */
  show(run, citations) {
    this.run = run;
    this.citations = citations;
    this.ranked = rankedNodes(run, citations);
    this.row = run.lastRow;
    this.first = 1;
    this.isHeld = false;
    const letters = hasLogs(run) ? run.longestEntry : 'no command'.length + 1;
    this.columnWidth = showsOnlyTerms(run) ? TERM_COLUMN : Math.max(ENTRY_COLUMN_MIN, Math.min(ENTRY_COLUMN_MAX, letters * ENTRY_LETTER + 15));
    byId('logs').hidden = !hasLogs(run) && run.about.isStore;
    byId('logs-legend').hidden = !hasLogs(run);
  }

  /** @param {number} row @param {number} followed */
  select(row, followed) {
    this.row = row;
    this.followed = followed;
    this.draw();
    this.revealRow();
  }

  // Scrolls only the table, whose heading covers its top, to the log of the event's node.
  revealRow() {
    const box = byId('logs-box'), row = box.querySelector('.now')?.getBoundingClientRect();
    if (!row) return;
    const top = box.querySelector('thead th').getBoundingClientRect().bottom, { bottom } = box.getBoundingClientRect();
    box.scrollTop += Math.min(row.top - top, Math.max(0, Math.ceil(row.bottom - bottom)));
  }

  /** @param {number} first */
  hold(first) {
    this.first = first;
    this.isHeld = true;
    this.draw();
  }

  columnCount() { return Math.max(2, Math.floor((byId('logs-box').clientWidth - NAME_COLUMN) / this.columnWidth)); }

  /**
   * Only a step of the failure has an index in question. There, a log that is too short is news, and so is one that was overwritten.
   * @param {LogView[]} now
   */
  compare(now) {
    const { run, row, citations } = this, hasFailed = run.isBad && row >= run.lastRow, involved = involvedNodes(run);
    const isCited = hasFailed || (run.isBad && citations.some(citation => citation.row === row)), asked = isCited ? indexInQuestion(run) : undefined;
    const isAboutLogs = isCited && (asked !== undefined || ['progress', 'panic', ''].includes(run.about.check));
    const earlier = isAboutLogs && hasFailed && !isStall(run) ? earlierViews(run, citations, now, asked) : [], all = [...earlier, ...now];
    const difference = isAboutLogs ? failureDifference(all, involved, asked)
      : firstConflict(all.filter(view => involved.includes(view.nodes[0]))) ?? firstConflict(all);
    return { asked, earlier, difference, isAboutLogs };
  }

  /**
   * Only the first shared rows are in view, so they are that of the event's node, and those on the rarer side of the conflict.
   * @param {LogView[]} now @param {LogView[]} earlier @param {number | undefined} conflict
   */
  rowsOf(now, earlier, conflict) {
    const own = now.length <= UNMERGED_MAX ? this.run.nodes : leadingNodes(this.ranked, this.followed, OWN_ROWS);
    const isOwn = (/** @type {LogView} */ view) => own.includes(view.nodes[0]) || earlier.some(then => then.nodes[0] === view.nodes[0]);
    const usual = usualEntry(now, conflict), isOdd = (/** @type {LogView} */ { entries }) => entries.has(conflict) && !isSameEntry(entries.get(conflict), usual);
    const weight = (/** @type {LogView} */ view) => view.nodes.includes(this.run.node[this.row]) ? 2 : Number(isOdd(view));
    const shared = mergeViews(now.filter(view => !isOwn(view))).sort((a, b) => weight(b) - weight(a));
    return [...[...earlier, ...now.filter(isOwn)].sort((a, b) => a.nodes[0] - b.nodes[0]), ...shared];
  }

  /**
   * Moves the columns no further than `wanted` requires, and returns their indexes. `extra` gets a column even if it is far away.
   * @param {number} end @param {number} wanted @param {number | undefined} extra
   */
  placeColumns(end, wanted, extra) {
    const count = this.count = this.columnCount(), start = this.run.origin + 1, margin = count > 3 ? 1 : 0;
    if (!this.isHeld) this.first = Math.min(wanted - margin, Math.max(this.first, wanted + margin - count + 1));
    this.first = Math.max(start, Math.min(this.first, end - count + 1));
    const indexes = Array.from({ length: count }, (_, i) => this.first + i);
    if (this.isHeld || extra === undefined || indexes.includes(extra)) return indexes;
    const spare = wanted - this.first < indexes[count - 1] - wanted ? count - 1 : 0;
    return indexes.map((index, i) => i === spare ? extra : index).sort((a, b) => a - b);
  }

  draw() {
    const { run, row } = this;
    if (byId('logs').hidden) return;
    const now = run.nodes.map(node => logViewOf(run, node, row)), { asked, earlier, difference, isAboutLogs } = this.compare(now);
    const views = this.rowsOf(now, earlier, difference?.index), end = Math.max(run.origin, asked ?? 0, ...views.map(view => view.last));
    const named = isAboutLogs ? difference?.index : undefined, own = run.isLost(row) ? undefined : now[run.node[row] - 1]?.last;
    const indexes = this.placeColumns(end, asked ?? named ?? own ?? end, named);
    const classes = indexes.map((index, i) => [index === difference?.index ? 'difference' : index === asked && 'asked',
      i > 0 && indexes[i - 1] < index - 1 && 'apart'].filter(Boolean).join(' ') || null);
    const usual = indexes.map(index => usualEntry(now, index));
    this.difference = difference;
    byId('logs-title').replaceChildren(hasLogs(run) ? 'Logs' : 'Applied commands', make('small', {}, ` after step ${run.step[row]}`));
    byId('logs-difference').hidden = !difference;
    byId('logs-difference').textContent = difference?.text ?? '';
    byId('logs-table').replaceChildren(
      make('thead', {}, make('tr', {}, make('th', { scope: 'col', style: `width: ${NAME_COLUMN}px` }, 'index'),
        indexes.map((index, i) => make('th', { scope: 'col', class: classes[i] }, index)))),
      make('tbody', {}, views.map(view => make('tr', { class: view.row < row ? 'earlier' : view.nodes.includes(run.node[row]) && 'now' },
        logHeading(run, view, row), indexes.map((index, i) => make('td', { class: classes[i] },
          i === 0 && view.last < index ? endNote(view) : entryBox(run, view, index, usual[i])))))));
    byId('logs-reply').replaceChildren(difference ? replyLine(run, views, difference.index, row) : '');
    this.drawPager(end);
  }

  /** @param {number} end */
  drawPager(end) {
    const start = this.run.origin + 1;
    byId('logs-pager').hidden = end - start < this.count;
    byId('logs-follow').hidden = !this.isHeld;
    byId('logs-end').textContent = `last index ${end}`;
    Object.assign(this.slider, { min: start, max: end - this.count + 1, value: this.first });
  }
}
