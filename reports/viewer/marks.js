/// <reference path="run.js" />
/// <reference path="diagram.js" />
/// <reference path="evidence.js" />
// marks.js - draws the evidence and the notes into the diagram. A cited row has the number of its item in a filled circle. The rows
// in which its packet was sent and delivered have that number in an empty one.

const BADGE = 20; // The width of a number, with the space after it.
const NOTE_FONT = `600 12px ${FONT}`;
const DETAIL_LINE = 17, DETAIL_LINES_MAX = 4; // The maximum is for each line of a row.

/**
 * `isWhole`: the text of the row is wrapped instead of cut off, because a packet's label often shows the bug.
 * @typedef {{ number: number, isCited: boolean, isWhole: boolean, lines?: Piece[][] }} Mark
 * @typedef {{ text: string, font: string, x: number }} Piece
 */

/** @param {Run} run @param {Citation[]} citations @returns {Map<number, Mark>} */
function marksOf(run, citations) {
  /** @type {Map<number, Mark>} */
  const marks = new Map();
  /** @param {number} row @param {number} number @param {boolean} isCited @param {boolean} isWhole */
  const add = (row, number, isCited, isWhole) => marks.has(row) || marks.set(row, { number, isCited, isWhole });
  const shown = citations.filter(citation => citation.row >= 0);
  for (const { row, number } of shown) add(row, number, true, true);
  for (const { trigger, number } of shown) add(trigger, number, false, true);
  for (const citation of shown) for (const message of highlightedMessages(run, citation)) add(run.messages.origin[message], citation.number, false, false);
  return marks;
}

/**
 * Breaks the event of a marked row and its effects into lines.
 * @param {Diagram} diagram @param {number} row
 */
function wholeLines(diagram, row) {
  const { pen, width, textLeft } = diagram, linesMax = DETAIL_LINES_MAX * diagram.rowLines, note = noteOf(diagram, row).size;
  const left = BADGE, right = width - 10 - textLeft;
  const words = diagram.labelOf(row).split(' ').map((/** @type {string} */ text) => ({ text, font: `12px ${MONO}`, gap: 7 }));
  const items = drawnItems(diagram, row).flatMap(item => {
    const font = pen.font = itemFont(item);
    return wrap(pen, item, right - left).map(text => ({ text, font, gap: 12 }));
  });
  /** @type {Piece[][]} */
  const lines = [[]];
  let x = left;
  for (const { text, font, gap } of [...words, ...items]) {
    pen.font = font;
    const fitted = clip(pen, text, right - left), size = pen.measureText(fitted).width;
    if (x > left) x += gap;
    if (x + size > right - (lines.length === 1 ? note : 0)) {
      lines.push([]);
      x = left;
    }
    lines[lines.length - 1].push({ text: fitted, font, x });
    x += size;
  }
  if (lines.length > linesMax) lines[linesMax - 1].push({ text: '…', font: `13px ${FONT}`, x: right - 4 });
  return lines.slice(0, linesMax);
}

/**
 * Draws the number of a marked row, and its text if that is wrapped.
 * @param {Diagram} diagram @param {Mark} mark @param {number} y
 */
function drawMark({ pen, ink, textLeft, rowLines }, mark, y) {
  const x = textLeft + 6, number = String(mark.number), top = rowLines > 1 && mark.lines?.length > 1 ? y - DETAIL_LINE / 2 : y;
  pen.fillStyle = mark.isCited ? ink.mark : ink.paper;
  pen.strokeStyle = ink.mark;
  pen.lineWidth = 1.2;
  circle(pen, x, y, 8.5);
  pen.stroke();
  pen.fillStyle = mark.isCited ? ink['on-accent'] : ink.mark;
  pen.font = `700 11px ${FONT}`;
  pen.fillText(number, x - pen.measureText(number).width / 2, y + 4);
  pen.fillStyle = ink.ink;
  mark.lines?.forEach((pieces, i) => {
    for (const piece of pieces) {
      pen.font = piece.font;
      pen.fillText(piece.text, textLeft + piece.x, top + 4 + i * DETAIL_LINE);
    }
  });
}

/**
 * Returns the notes of the row as one text, with the room that it takes at the right end. A narrow diagram has no such room.
 * @param {Diagram} diagram @param {number} row
 */
function noteOf({ pen, notes, width, textLeft, rowLines }, row) {
  if (!notes.has(row) || rowLines > 1) return { text: '', size: 0 };
  pen.font = NOTE_FONT;
  const text = clip(pen, notes.get(row).join(', '), (width - textLeft) / 2);
  return { text, size: pen.measureText(text).width + 18 };
}

/** @param {Diagram} diagram @param {number} row @param {number} y */
function drawNote(diagram, row, y) {
  const { pen, ink, width } = diagram, { text, size } = noteOf(diagram, row);
  pen.fillStyle = row === diagram.selected ? ink.paper : ink.tint;
  pen.beginPath();
  pen.roundRect(width - 4 - size, y - 9, size - 4, 18, 9);
  pen.fill();
  pen.fillStyle = ink.ink;
  pen.fillText(text, width + 3 - size, y + 4);
}

/**
 * Returns the effects of the row, without one that its note repeats. The numbers of a node's syncs would displace what Raft does, so
 * only a row that is wrapped has them, and the inspector. In a narrow diagram, the notes come first.
 * @param {Diagram} diagram @param {number} row @returns {string[]}
 */
function drawnItems({ run, notes, marks, rowLines }, row) {
  const isRepeated = (/** @type {string} */ item) => notes.has(row) && /^(becomes leader|truncates from) /.test(item);
  const isFolded = (/** @type {string} */ item) => !marks.get(row)?.isWhole && /^(begins|durable:) sync /.test(item);
  const items = run.items(row).filter((/** @type {string} */ item) => !isRepeated(item) && !isFolded(item)).map(withoutLongLists);
  return rowLines > 1 ? [...notes.get(row) ?? [], ...items] : items;
}

/**
 * The names of a whole cluster would displace the rest of a row, so the diagram counts them. The inspector lists them.
 * @param {string} text
 */
function withoutLongLists(text) {
  return text.replace(/\bn\d+( \(cut\))?( n\d+( \(cut\))?){5,}/g, list => {
    const cut = list.split('(cut)').length - 1;
    return `${list.match(/n\d+/g).length} nodes${cut > 0 ? ` (${cut} cut)` : ''}`;
  });
}

/** @param {string} item */
const itemFont = item => `${MAIN_ITEM.test(item) ? 650 : 400} 13px ${FONT}`;
