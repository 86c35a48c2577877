/// <reference path="run.js" />
/// <reference path="diagram.js" />
/// <reference path="evidence.js" />
// marks.js - draws the evidence and the notes into the diagram. A cited row has the number of its item in a filled circle. The rows
// in which its packet was sent and delivered have that number in an empty one.

const BADGE = 20; // The width of a number, with the space after it.
const DETAIL_LINE = 17, DETAIL_LINES_MAX = 4;

/**
 * `isWhole`: the text of the row is wrapped instead of cut off, because a packet's label often shows the bug.
 * @typedef {{ badges: { number: number, isCited: boolean }[], isWhole: boolean, lines?: Piece[][] }} Mark
 * @typedef {{ text: string, font: string, x: number }} Piece
 */

/** @param {Run} run @param {Citation[]} citations @returns {Map<number, Mark>} */
function marksOf(run, citations) {
  /** @type {Map<number, Mark>} */
  const marks = new Map();
  /** @param {number} row @param {number} number @param {boolean} isCited @param {boolean} isWhole */
  const add = (row, number, isCited, isWhole) => {
    const mark = marks.get(row) ?? { badges: [], isWhole };
    if (isCited || mark.badges.length === 0) mark.badges.push({ number, isCited });
    marks.set(row, mark);
  };
  const shown = citations.filter(citation => citation.row >= 0);
  for (const { row, number } of shown) add(row, number, true, true);
  for (const { trigger, number } of shown) add(trigger, number, false, true);
  for (const { messages, number } of shown) for (const message of messages) add(run.messages.row[message], number, false, false);
  return marks;
}

/**
 * Breaks the event of a marked row and its effects into lines.
 * @param {Diagram} diagram @param {number} row @param {Mark} mark
 */
function wholeLines({ pen, run, width, textLeft }, row, mark) {
  const left = mark.badges.length * BADGE, right = width - 10 - textLeft;
  const words = run.words(row).split(' ').map((/** @type {string} */ text) => ({ text, font: `12px ${MONO}`, gap: 7 }));
  const items = run.items(row).map((/** @type {string} */ text) => ({ text, font: `${MAIN_ITEM.test(text) ? 650 : 400} 13px ${FONT}`, gap: 12 }));
  /** @type {Piece[][]} */
  const lines = [[]];
  let x = left;
  for (const { text, font, gap } of [...words, ...items]) {
    pen.font = font;
    const fitted = clip(pen, text, right - left), size = pen.measureText(fitted).width;
    if (x > left) x += gap;
    if (x > left && x + size > right) {
      lines.push([]);
      x = left;
    }
    lines[lines.length - 1].push({ text: fitted, font, x });
    x += size;
  }
  if (lines.length > DETAIL_LINES_MAX) lines[DETAIL_LINES_MAX - 1].push({ text: '…', font: `13px ${FONT}`, x: right });
  return lines.slice(0, DETAIL_LINES_MAX);
}

/**
 * Draws the numbers of a marked row, and its text if that is wrapped.
 * @param {Diagram} diagram @param {Mark} mark @param {number} y
 */
function drawMark({ pen, ink, textLeft }, mark, y) {
  mark.badges.forEach(({ number, isCited }, i) => {
    const x = textLeft + i * BADGE + 6;
    pen.fillStyle = isCited ? ink.mark : ink.paper;
    pen.strokeStyle = ink.mark;
    pen.lineWidth = 1.2;
    circle(pen, x, y, 8.5);
    pen.stroke();
    pen.fillStyle = isCited ? ink['on-accent'] : ink.mark;
    pen.font = `700 11px ${FONT}`;
    pen.fillText(String(number), x - pen.measureText(String(number)).width / 2, y + 4);
  });
  pen.fillStyle = ink.ink;
  mark.lines?.forEach((pieces, i) => {
    for (const { text, font, x } of pieces) {
      pen.font = font;
      pen.fillText(text, textLeft + x, y + 4 + i * DETAIL_LINE);
    }
  });
}

/**
 * Draws a note at the right end of the row in which it happened, and returns its width.
 * @param {Diagram} diagram @param {string} note @param {number} y
 */
function drawNote({ pen, ink, width, textLeft }, note, y) {
  pen.font = `600 12px ${FONT}`;
  const text = clip(pen, note, (width - textLeft) / 2), size = pen.measureText(text).width + 14;
  pen.fillStyle = ink.tint;
  pen.beginPath();
  pen.roundRect(width - 8 - size, y - 9, size, 18, 9);
  pen.fill();
  pen.fillStyle = ink.ink;
  pen.fillText(text, width - 1 - size, y + 4);
  return size + 4;
}
