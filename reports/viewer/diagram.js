// diagram.js - the picture: time goes down, each node has a lane (lanes.js), and each event a row with its words.
// Only the rows that can be seen are drawn.

const HEIGHTS = [3, 6, 12, 18, 24, 32, 44];
const HEAD = 46, FOOT = 36, CAPTION_LINE = 19, CAPTION_PAD = 14;
const FONT = 'ui-sans-serif, system-ui, sans-serif', MONO = 'ui-monospace, "DejaVu Sans Mono", monospace';
const MAIN_ITEM = /^(becomes (leader|candidate)|commits|truncates|installs|answers|serves|n\d+ (loses|starts|leads|steps down|goes down|restarts|truncates)|panics|hands over|transfers leadership|switches to|compacts)/;
const ONE_LINE_MIN = 360; // With less room for its text, a row has its event in one line and the effects in another.
const BRACKETS_MAX = 3; // More of them would reach into the row above.
const LONG = 2000; // Messages that travel for more rows are looked for one by one.

class Diagram {
  // `onSelect` gets the row, or -1, and the node whose name was clicked, or 0.
  constructor(box, canvas, spacer, onSelect) {
    Object.assign(this, { box, canvas, spacer, onSelect, zoom: 4, selected: 0, node: 0, rowLines: 1, label: '', isActive: true, past: null, hits: new Set() });
    this.pen = canvas.getContext('2d');
    box.addEventListener('scroll', () => this.request());
    new ResizeObserver(() => {
      const { width } = this;
      this.resize();
      if (this.run && this.width !== width) this.select(this.selected, true); // Its rows may have other heights now.
    }).observe(box);
    canvas.addEventListener('click', event => {
      const y = event.offsetY - HEAD;
      if (y < 0) return this.onSelect(-1, this.lanes.nodeAt(event.offsetX));
      const row = this.rowAt(y + this.box.scrollTop);
      this.onSelect(this.foldAt(row)?.from ?? row, 0);
    });
  }

  get height() { return HEIGHTS[this.zoom] + (HEIGHTS[this.zoom] >= 18 ? (this.rowLines - 1) * (DETAIL_LINE - 1) : 0); }

  // The diagram hides events so that the rows of `focus` fit on one screen (focus.js).
  show(run, turns, citations, focus) {
    this.run = run;
    this.turns = turns;
    this.notes = new Map();
    for (const { row, text, isPlain } of turns) if (isPlain) this.notes.set(row, [...this.notes.get(row) ?? [], text]);
    this.marks = marksOf(run, citations);
    this.cited = new Set(citations.flatMap(citation => highlightedMessages(run, citation)));
    this.focus = focus;
    this.ranked = rankedNodes(run, citations);
    this.selected = Math.min(this.selected, run.lastRow);
    this.groups = []; // Of each cut that has been drawn. A long run has too many cuts to group them all.
    this.repeats = foldsOf(run, turns);
    this.folds = [];
    this.findLong();
    this.resize();
    const heightOf = row => 1 + this.captions.reduce((sum, caption) => sum + (caption.row === row ? caption.height : 0), 0) / this.height;
    const notes = turns.filter(turn => !turn.isMinor).map(turn => turn.row).sort((a, b) => a - b), room = (this.visible - HEAD - FOOT) / this.height;
    this.folds = focus.length > 0 ? focusFolds(focusRows(run, citations, focus, notes, heightOf, room), this.repeats) : this.repeats;
    this.placeCaptions();
  }

  // ---- places ----

  resize() {
    if (!this.run) return;
    const ratio = window.devicePixelRatio || 1;
    this.width = this.box.clientWidth;
    this.visible = this.box.clientHeight;
    this.canvas.width = Math.round(this.width * ratio);
    this.canvas.height = Math.round(this.visible * ratio);
    this.canvas.style.height = this.visible + 'px';
    this.pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.lanes = new Lanes(this.run, this.ranked, this.node, this.width, this.labelWidth());
    this.lane = this.lanes.width;
    this.textLeft = this.lanes.textLeft;
    this.rowLines = this.width - this.textLeft < ONE_LINE_MIN ? 2 : 1;
    this.placeCaptions();
    this.request();
  }

  // The width of the longest name or sign that a lane must hold.
  labelWidth() {
    const { pen, run } = this, term = Math.max(...run.nodes.map(node => run.state(node, run.lastRow).term));
    pen.font = `600 13px ${FONT}`;
    const name = pen.measureText(`n${run.about.nodes}`).width + 3;
    pen.font = `600 11px ${FONT}`;
    return Math.max(name, pen.measureText(run.about.hasRoles ? `C${term}` : run.about.isStore ? 'leader' : 'up').width + 9);
  }

  /** The followed node always has a lane. @param {number} node 0: none. */
  follow(node) {
    if (node === this.node) return;
    this.node = node;
    this.resize();
  }

  /** The height that the wrapped text of a marked row needs beyond the row. @param {number} row */
  overhang(row) { return Math.max(0, (this.marks.get(row)?.lines?.length ?? 0) - this.rowLines) * DETAIL_LINE; }

  // Each caption takes room above its row, and so do the further lines of the marked row before it. `captions` are sorted by row.
  placeCaptions() {
    const captions = [];
    for (const [row, mark] of this.marks) {
      mark.lines = mark.isWhole && this.height >= 18 ? wholeLines(this, row) : undefined;
      if (mark.lines) captions.push({ row, height: this.overhang(row), above: row + 1 });
    }
    if (this.height >= 18) for (const turn of this.turns) {
      if (turn.isPlain) continue;
      this.pen.font = `600 13px ${FONT}`;
      const lines = wrap(this.pen, turn.text, this.width - this.textLeft - 24);
      captions.push({ row: turn.row, end: turn.end, lines, height: lines.length * CAPTION_LINE + CAPTION_PAD, above: turn.above });
    }
    this.captions = captions.filter(caption => !this.foldAt(caption.row)).sort((a, b) => a.above - b.above);
    let extra = 0;
    for (const caption of this.captions) {
      caption.before = extra;
      extra += caption.height;
    }
    this.captionRows = this.captions.map(caption => caption.above);
    this.end = this.top(this.run.count); // Below all rows and captions.
    this.total = this.end + FOOT;
    this.spacer.style.height = Math.max(0, this.total + HEAD - this.visible) + 'px';
  }

  // The upper edge of the row; captions above it come before. The rows of a fold share one place.
  top(row) {
    const caption = this.captions[lastUpTo(this.captionRows, row)];
    let hidden = 0;
    for (const { from, to } of this.folds) if (row > from) hidden += Math.min(row - 1, to) - from + (row <= to ? 1 : 0);
    return (row - hidden) * this.height + (caption ? caption.before + caption.height : 0);
  }

  // The fold that the row is in; undefined: it is shown.
  foldAt(row) { return this.folds.find(({ from, to }) => from <= row && row <= to); }

  middle(row) { return this.top(row) + this.height / 2; }

  rowAt(y) {
    let low = 0, high = this.run.count - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.top(middle) <= y) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  x(node) { return this.lanes.x(node); }

  // A fold opens when the reader goes into it. `isStill`: the row is under the pointer, and must stay there.
  select(row, isCentred, isStill = false) {
    this.selected = row;
    const fold = this.isActive && this.foldAt(row);
    if (fold) {
      const inner = fold.isRepeat ? [] : this.repeats.map(other => ({ ...other, from: Math.max(other.from, fold.from + EDGE), to: Math.min(other.to, fold.to - EDGE) }));
      this.folds = [...this.folds.filter(other => other !== fold), ...inner.filter(({ from, to }) => from < to && (row < from || to < row))];
      this.placeCaptions();
    }
    this.request();
    if (isStill) return;
    const top = this.top(row), seen = this.visible - HEAD, now = this.box.scrollTop;
    const margin = Math.min(90, seen / 4);
    if (isCentred && this.focus.includes(row) && top >= this.total - seen) this.box.scrollTop = this.total;
    else if (isCentred && (top < now + margin || top > now + seen * 0.6)) this.box.scrollTop = top - seen * 0.25;
    else if (top < now + margin) this.box.scrollTop = top - margin;
    else if (top + this.height > now + seen - margin) this.box.scrollTop = top + this.height - seen + margin;
  }

  /** Scrolls to the events from `from` to `to` with their caption, or to the last ones that fit. @param {number} from @param {number} to */
  showRows(from, to) {
    const top = from > 0 ? this.top(from - 1) : 0;
    this.box.scrollTop = Math.max(top, this.top(to) + 2 * this.height - (this.visible - HEAD));
  }

  scale(change) {
    this.zoom = Math.max(0, Math.min(HEIGHTS.length - 1, this.zoom + change));
    this.placeCaptions();
    this.box.scrollTop = this.top(this.selected) - this.visible * 0.4;
    this.request();
  }

  // ---- messages ----

  // For each block of rows the first message that is in flight in it; long ones are apart.
  findLong() {
    const m = this.run.messages, blocks = Math.ceil(this.run.count / 256) + 1;
    this.firsts = new Int32Array(blocks).fill(m.count);
    this.long = [];
    for (let i = m.count - 1; i >= 0; i--) {
      const end = m.end[i] < 0 ? m.row[i] : m.end[i];
      if (end - m.origin[i] > LONG) this.long.push(i);
      else for (let block = m.origin[i] >> 8; block <= end >> 8; block++) this.firsts[block] = i;
    }
  }

  messagesIn(first, last) {
    const m = this.run.messages, found = this.long.filter(i => m.origin[i] <= last && m.end[i] >= first);
    for (let i = this.firsts[first >> 8]; i < m.count && m.row[i] <= last + LONG; i++) {
      const end = m.end[i] < 0 ? m.row[i] : m.end[i];
      if (m.origin[i] <= last && end >= first && end - m.origin[i] <= LONG) found.push(i);
    }
    return found;
  }

  // A message of an older term than its target has by then.
  isLate(i) {
    const m = this.run.messages;
    if (m.end[i] < 1) return false;
    const sender = this.run.state(m.source[i], m.origin[i]), target = this.run.state(m.target[i], m.end[i] - 1);
    return target.alive && target.term > sender.term;
  }

  // ---- drawing ----

  // Draws once when the present task is done. A browser without a screen may never ask for a frame.
  request() {
    if (this.isRequested || !this.run) return;
    this.isRequested = true;
    queueMicrotask(() => {
      this.isRequested = false;
      this.draw();
    });
  }

  readColours() {
    const style = getComputedStyle(document.documentElement);
    const colour = name => style.getPropertyValue('--' + name).trim();
    /** @type {Record<string, string>} */
    this.ink = {};
    for (const name of ['ink', 'quiet', 'line', 'paper', 'panel', 'accent', 'tint', 'wrong', 'wrong-tint', 'cut', 'on-accent', 'caption', 'mark', 'mark-tint'])
      this.ink[name] = colour(name);
  }

  draw() {
    const { pen, run } = this;
    this.readColours();
    const scroll = this.box.scrollTop, height = this.visible - HEAD;
    const top = this.rowAt(scroll), first = this.foldAt(top)?.from ?? top, last = this.rowAt(scroll + height);
    pen.clearRect(0, 0, this.width, this.visible);
    pen.save();
    pen.beginPath();
    pen.rect(0, HEAD, this.width, height);
    pen.clip();
    pen.translate(0, HEAD - scroll);
    this.drawBands(first, last);
    if (run.nodes.includes(this.node)) this.drawFollowed(scroll, height);
    this.drawCuts(first, last);
    for (const node of this.lanes.shown) this.drawLane(node, first, last);
    if (this.lanes.folded.length > 0) this.drawSharedLane(scroll, height);
    this.drawMessages(first, last);
    if (run.hasClients) this.drawOperations(first, last);
    for (const fold of this.folds) if (fold.from <= last && fold.to >= first) this.drawFold(fold);
    if (this.height >= 6) for (const i of this.cited) this.drawMessage(i, true);
    for (let row = first; row <= last; row++) {
      const fold = this.foldAt(row);
      if (!fold) this.drawRow(row);
      row = fold?.to ?? row;
    }
    this.drawCaptions(first, last);
    pen.restore();
    this.drawHead();
    this.range = [first, last];
    this.onDraw?.(first, last);
  }

  band(row, colour) {
    this.pen.fillStyle = colour;
    this.pen.fillRect(0, this.top(row), this.width, this.height + (this.foldAt(row) ? 0 : this.overhang(row)));
  }

  drawBands(first, last) {
    const { run, ink } = this;
    if (run.isBad && last === run.lastRow) this.band(last, ink['wrong-tint']);
    for (const [row, mark] of this.marks) if (mark.isCited) this.band(row, ink['mark-tint']);
    if (this.selected >= first && this.selected <= last) this.band(this.selected, ink.tint);
    if (!this.hits.size || this.height < 6) return;
    this.pen.fillStyle = ink.accent;
    for (let row = first; row <= last; row++)
      if (this.hits.has(row)) this.pen.fillRect(0, this.top(row) + 2, 3, this.height - 4);
  }

  drawFollowed(top, height) {
    const { pen, ink } = this, x = this.x(this.node);
    pen.strokeStyle = ink.accent;
    pen.setLineDash([1, 3]);
    line(pen, x - this.lane / 2 + 1, top, x - this.lane / 2 + 1, top + height);
    line(pen, x + this.lane / 2 - 1, top, x + this.lane / 2 - 1, top + height);
    pen.setLineDash([]);
  }

  // Nodes that cannot reach the largest group stand on a darker ground. Where the links are cut, a bracket joins the
  // nodes of each group.
  drawCuts(first, last) {
    const { pen, run, ink } = this;
    run.cuts.forEach((cut, i) => {
      if (cut.from > last || cut.to < first) return;
      const from = Math.max(cut.from, first), to = Math.min(cut.to, last + 1, run.count);
      const top = this.middle(from), bottom = to < run.count ? this.middle(to) : this.total;
      pen.fillStyle = ink.cut;
      this.groups[i] ??= groupsOf(run, cut.sets);
      const { groups, apart, isClean } = this.groups[i], { shown, folded } = this.lanes;
      const isSharedApart = folded.length > 0 && folded.every(node => apart.includes(node));
      for (const node of [...shown.filter(own => apart.includes(own)), ...isSharedApart ? [folded[0]] : []])
        pen.fillRect(this.x(node) - this.lane / 2 + 2, top, this.lane - 4, bottom - top);
      if (cut.from >= first && isClean && this.height >= 12 && !this.foldAt(cut.from)) this.drawBrackets(groups, top);
    });
  }

  // Groups that do not overlap share a level.
  drawBrackets(groups, top) {
    const { pen, ink, lanes } = this, side = this.lane * 0.36, levels = [];
    const spans = groups.map(group => group.filter(node => !lanes.isFolded(node)).map(node => this.x(node))).filter(xs => xs.length > 0);
    for (const xs of spans.sort((a, b) => a[0] - b[0])) {
      const level = levels.find(others => others.at(-1).at(-1) < xs[0]);
      if (level) level.push(xs);
      else levels.push([xs]);
    }
    if (levels.length > BRACKETS_MAX) return;
    pen.strokeStyle = ink.wrong;
    pen.lineWidth = 1.5;
    levels.forEach((level, i) => level.forEach(xs => {
      const y = top - 3 - 4 * i;
      line(pen, xs[0] - side, y, xs.at(-1) + side, y);
      for (const x of xs) {
        line(pen, x - side, y, x - side, y + 4);
        line(pen, x + side, y, x + side, y + 4);
      }
    }));
  }

  /** @param {number} top @param {number} height */
  drawSharedLane(top, height) {
    const { pen, ink } = this, x = this.x(this.lanes.folded[0]), bottom = Math.min(top + height, this.total);
    pen.strokeStyle = ink.quiet;
    pen.lineWidth = 1;
    pen.globalAlpha = 0.4;
    for (const offset of [-4, 0, 4]) line(pen, x + offset, top, x + offset, bottom);
    pen.globalAlpha = 1;
  }

  // A joint configuration is hatched; a line beside the lane tells of a clock or a disk that is not as it should be.
  drawTroubles(x, top, bottom, state) {
    const { pen, ink } = this, troubles = troublesOf(state).filter(text => text !== 'paused');
    if (state.alive && state.outgoing) {
      pen.fillStyle = this.hatching();
      pen.fillRect(x - 12, top, 24, bottom - top);
    }
    if (troubles.length === 0 || this.lane < 30) return;
    const side = x + Math.min(20, this.lane / 2 - 4);
    pen.strokeStyle = pen.fillStyle = ink.wrong;
    pen.lineWidth = 1;
    pen.setLineDash([2, 3]);
    line(pen, side - 4, top, side - 4, bottom);
    pen.setLineDash([]);
    const text = troubles.join(', '), from = Math.max(top, this.box.scrollTop);
    pen.font = `11px ${FONT}`;
    if (bottom - from < pen.measureText(text).width + 12 || this.lane < 44) return;
    pen.save();
    pen.translate(side, from + 8);
    pen.rotate(Math.PI / 2);
    pen.fillText(text, 0, 0);
    pen.restore();
  }

  hatching() {
    if (this.hatched?.colour === this.ink.accent) return this.hatched.pattern;
    const tile = document.createElement('canvas'), pen = tile.getContext('2d');
    tile.width = tile.height = 6;
    pen.strokeStyle = this.ink.accent;
    pen.globalAlpha = 0.55;
    for (const x of [-6, 0, 6]) line(pen, x, 6, x + 6, 0);
    this.hatched = { colour: this.ink.accent, pattern: this.pen.createPattern(tile, 'repeat') };
    return this.hatched.pattern;
  }

  drawLane(node, first, last) {
    const { rows } = this.run.cells[node];
    let at = Math.max(0, lastUpTo(rows, first - 1));
    for (; at < rows.length && rows[at] <= last; at++) {
      const from = Math.max(rows[at], first - 1), to = at + 1 < rows.length ? Math.min(rows[at + 1], last + 1) : last + 1;
      const top = from < first ? this.top(first) : this.middle(from);
      const bottom = to > last ? this.top(last) + this.height + this.overhang(last) + 60 : this.middle(to);
      const state = this.run.stateAt(node, at);
      this.drawTroubles(this.x(node), top, bottom, state);
      this.drawRole(this.x(node), top, bottom, state);
    }
  }

  // The thickness of the lane tells the role, also without colours.
  drawRole(x, top, bottom, state) {
    const { pen, ink } = this;
    pen.setLineDash(!state.alive ? [1, 6] : state.paused ? [8, 5] : []);
    pen.lineWidth = 1.5;
    pen.strokeStyle = ink.quiet;
    if (state.alive && state.role === 3) {
      pen.fillStyle = ink.accent;
      pen.fillRect(x - 4, top, 8, bottom - top);
    } else {
      line(pen, x, top, x, bottom);
    }
    if (state.alive && (state.role === 1 || state.role === 2)) {
      pen.setLineDash([3, 3]);
      pen.strokeStyle = ink.accent;
      line(pen, x - 4, top, x - 4, bottom);
      line(pen, x + 4, top, x + 4, bottom);
    }
    pen.setLineDash([]);
  }

  drawMessages(first, last) {
    const { pen, run } = this;
    if (this.height < 6) return;
    const related = new Set(run.sent(this.selected));
    if (run.message[this.selected] >= 0) related.add(run.message[this.selected]);
    const m = run.messages, isHidden = i => this.foldAt(m.origin[i]) && (fateOf(run, i).kind !== 'delivered' || this.foldAt(m.end[i]));
    // Hundreds of packets may pass the screen on their way to or from the shared lane.
    const isPassing = i => m.origin[i] < first && m.end[i] > last && (this.lanes.isFolded(m.source[i]) || this.lanes.isFolded(m.target[i]));
    const found = this.messagesIn(Math.max(0, first - 1), last).filter(i => !this.cited.has(i) && !isPassing(i) && !isHidden(i));
    for (const i of found) if (!related.has(i)) this.drawMessage(i, false);
    for (const i of found) if (related.has(i)) this.drawMessage(i, true);
    pen.globalAlpha = 1;
    pen.setLineDash([]);
  }

  drawMessage(i, isRelated) {
    const { pen, run, ink, lanes } = this, m = run.messages, { kind, row: end } = fateOf(run, i);
    const foldedEnds = Number(lanes.isFolded(m.source[i])) + Number(lanes.isFolded(m.target[i]));
    if (foldedEnds === 2) return;
    const isLost = kind === 'dropped', isDim = this.past && !this.past[end < 0 ? m.row[i] : end];
    const from = this.x(m.source[i]), to = this.x(m.target[i]), side = Math.sign(to - from);
    const offset = m.isCopy[i] ? 3 : 0;
    const top = this.middle(m.origin[i]) + offset;
    const bottom = (end < 0 ? this.total : this.middle(end)) + offset;
    pen.globalAlpha = isDim ? 0.12 : isRelated ? 1 : end < 0 || foldedEnds > 0 ? 0.25 : 0.62;
    pen.strokeStyle = pen.fillStyle = this.cited.has(i) ? ink.mark : isRelated ? ink.accent : isLost ? ink.wrong : ink.ink;
    pen.lineWidth = isRelated && (foldedEnds === 0 || this.cited.has(i)) ? 2.2 : 1;
    if (isLost || end < 0) {
      const x = from + (to - from) * 0.4, y = top + Math.min(this.height, (bottom - top) * 0.45);
      pen.setLineDash([4, 3]);
      line(pen, from + side * 5, top, x, y);
      pen.setLineDash([]);
      if (isLost) cross(pen, x, y, 4);
      return;
    }
    pen.setLineDash(this.isLate(i) ? [6, 4] : []);
    line(pen, from + side * 5, top, to - side * 6, bottom);
    pen.setLineDash([]);
    arrow(pen, from, top, to - side * 5, bottom);
  }

  drawRow(row) {
    const { pen, run, ink } = this, y = this.middle(row), node = run.node[row];
    pen.globalAlpha = this.past && !this.past[row] ? 0.25 : 1;
    if (this.height >= 12) {
      if (run.hasClients && node > 0) this.drawClient(row, node, y);
      if (node > 0 && !run.isLost(row)) this.lanes.isFolded(node) ? this.drawName(row, node, y) : this.drawEvent(row, node, y);
      if (row === 0 || run.step[row] !== run.step[row - 1] || row === this.selected || this.marks.get(row)?.isCited) {
        pen.font = `11px ${MONO}`;
        pen.fillStyle = row === this.selected ? ink.accent : ink.quiet;
        pen.textAlign = 'right';
        pen.fillText(run.step[row], this.lanes.stepRight, y + 4);
        pen.textAlign = 'left';
      }
    }
    const mark = this.marks.get(row);
    if (mark && this.height >= 12) drawMark(this, mark, y);
    if (this.height >= 18 && this.notes.has(row) && this.rowLines === 1) drawNote(this, row, y);
    if (this.height >= 18 && !mark?.lines) this.drawWords(row, y);
    pen.globalAlpha = 1;
  }

  drawFold(fold) {
    const { pen, ink } = this, { from } = fold;
    pen.globalAlpha = 0.75; // The lanes show through.
    this.band(from, ink.caption);
    pen.globalAlpha = 1;
    if (this.height < 12) return;
    pen.fillStyle = ink.quiet;
    pen.font = `italic 12px ${FONT}`;
    pen.fillText('⋮', this.lanes.stepRight - 8, this.middle(from) + 4);
    pen.fillText(clip(pen, foldText(fold, this.turns), this.width - this.textLeft - 10), this.textLeft, this.middle(from) + 4);
  }

  // What clients have asked for, from the request to the answer; without an answer the line is dashed.
  drawOperations(first, last) {
    const { pen, run, ink } = this;
    if (this.height < 6) return;
    pen.lineWidth = 2;
    pen.strokeStyle = ink.quiet;
    for (const { from, to, lastAsked, column } of run.intervals) {
      if (from > last) break;
      const end = to < 0 ? Math.min(run.lastRow, lastAsked + 3) : to;
      if (end < first) continue;
      const x = this.clientX(column);
      pen.setLineDash(to < 0 ? [3, 4] : []);
      line(pen, x, this.middle(from), x, this.middle(end));
    }
    pen.setLineDash([]);
  }

  clientX(column) { return this.lanes.clientsX + (column - (INTERVAL_COLUMNS - 1) / 2) * this.lanes.clientsWidth / 5; }

  // The place of the operation that the row asks for, or answers.
  operationX(row) {
    const { run } = this, name = run.isRequest(row) ? run.requestName(row) : run.answeredNames(row)[0];
    return this.clientX(run.columnOf.get(name) ?? 0);
  }

  // A line from the clients for a request, and one back for an answer.
  drawClient(row, node, y) {
    const { pen, run, ink } = this, isRequest = run.isRequest(row), isAnswer = run.isAnswer(row);
    if (!isRequest && !isAnswer) return;
    const caused = run.caused.get(row), clients = this.operationX(row), x = this.x(node);
    const isRefused = caused.includes('refuses') || run.store.refused.get(run.store.asked.get(row)) === row;
    pen.strokeStyle = pen.fillStyle = isAnswer ? ink.accent : ink.quiet;
    pen.lineWidth = isAnswer ? 1.6 : 1;
    pen.setLineDash([2, 3]);
    line(pen, x + 6, y, clients - 5, y);
    pen.setLineDash([]);
    if (isRefused) cross(pen, x + 11, y, 3);
    else if (isAnswer) arrow(pen, x, y, clients - 4, y);
    else arrow(pen, clients, y, x + 6, y);
    circle(pen, clients, y, isAnswer ? 4 : 2.5);
  }

  // A dot, or where the role or the term has changed, a sign such as L3.
  drawEvent(row, node, y) {
    const { pen, run, ink } = this, x = this.x(node);
    const now = run.state(node, row), before = row > 0 ? run.state(node, row - 1) : null;
    if (!now.alive && before && !before.alive) return;
    if (!now.alive) {
      pen.strokeStyle = ink.wrong;
      pen.lineWidth = 2.5;
      cross(pen, x, y, 6);
      return;
    }
    const isNew = !before || before.letter !== now.letter || before.term !== now.term;
    if (isNew) this.drawSign(x, y, now);
    else {
      pen.fillStyle = now.role === 3 ? ink['on-accent'] : ink.ink;
      circle(pen, x, y, 2.5);
    }
    if (before && now.snapshot > before.snapshot && this.lane >= 40) this.drawSnapshot(x - (isNew ? 14 : 7), y, now.snapshot);
    if (!before || now.commit <= before.commit || this.lane < 40) return;
    pen.font = `600 11px ${FONT}`;
    pen.fillStyle = ink.ink;
    pen.strokeStyle = ink.paper; // An arrow may end here.
    pen.lineWidth = 3;
    pen.strokeText('✓' + now.commit, x + (isNew ? 15 : 8), y + 4);
    pen.fillText('✓' + now.commit, x + (isNew ? 15 : 8), y + 4);
  }

  /** An event in the shared lane is marked with the name of its node. @param {number} row @param {number} node @param {number} y */
  drawName(row, node, y) {
    const { alive, role } = this.run.state(node, row);
    this.drawSign(this.x(node), y, { alive, role, sign: `n${node}` }, `10px ${FONT}`);
  }

  // The log now begins behind a snapshot.
  drawSnapshot(right, y, index) {
    const { pen, ink } = this, text = 'S' + index;
    pen.font = `600 10px ${FONT}`;
    const width = pen.measureText(text).width + 6;
    pen.fillStyle = ink.ink;
    pen.fillRect(right - width, y - 7, width, 13);
    pen.fillStyle = ink.paper;
    pen.fillText(text, right - width + 3, y + 3.5);
  }

  drawSign(x, y, state, font = `600 11px ${FONT}`) {
    const { pen, ink } = this, text = state.sign;
    pen.font = font;
    const width = Math.max(20, pen.measureText(text).width + 9), isLeader = state.role === 3 && state.alive;
    pen.beginPath();
    pen.roundRect(x - width / 2, y - 8, width, 16, state.role === 0 ? 8 : 3);
    pen.fillStyle = isLeader ? ink.accent : ink.paper;
    pen.fill();
    pen.lineWidth = 1.2;
    pen.strokeStyle = !state.alive ? ink.wrong : state.role === 0 ? ink.quiet : ink.accent;
    pen.stroke();
    pen.fillStyle = isLeader ? ink['on-accent'] : ink.ink;
    pen.textAlign = 'center';
    pen.fillText(text, x, y + 4);
    pen.textAlign = 'left';
  }

  /** The arrow of a row shows that it is a delivery, so a narrow diagram omits that word. @param {number} row @returns {string} */
  labelOf(row) {
    const label = withoutLongLists(this.run.label(row));
    return this.width - this.textLeft < TEXT_AMPLE - 20 && !this.run.isLost(row) ? label.replace(/^deliver /, '') : label;
  }

  // What happened in quiet letters, what it caused in plain ones, and the turns of the run in bold.
  drawWords(row, y) {
    const { pen, ink } = this;
    const start = this.textLeft + (this.marks.has(row) ? BADGE : 0);
    const right = this.width - 10 - noteOf(this, row).size;
    pen.font = `12px ${MONO}`;
    pen.fillStyle = ink.quiet;
    const items = drawnItems(this, row), isStacked = this.rowLines > 1 && items.length > 0, shift = isStacked ? (DETAIL_LINE - 1) / 2 : 0;
    // The effects take room from the details of a packet, but never from its link and its type.
    const label = this.labelOf(row), essence = pen.measureText(/^.* -> \S+ (nth \d+ )?\S+ ?/.exec(label)?.[0] ?? '').width + 1;
    const words = clip(pen, label, items.length > 0 && !isStacked ? Math.max((right - start) * 0.62, Math.min(essence, right - start)) : right - start);
    pen.fillText(words, start, y + 4 - shift);
    let left = isStacked ? start : start + pen.measureText(words).width + 12;
    for (const item of items) {
      if (right - left < 24) return;
      pen.fillStyle = item.startsWith('durable: ') ? ink.quiet : ink.ink;
      pen.font = itemFont(item);
      const text = right - left < 60 && pen.measureText(item).width > right - left ? '…' : clip(pen, item, right - left);
      pen.fillText(text, left, y + 4 + shift);
      if (text !== item) return;
      left += pen.measureText(text).width + 12;
    }
  }

  drawCaptions(first, last) {
    const { pen, ink } = this;
    for (const caption of this.captions) {
      const isNow = caption.row <= this.selected && this.selected <= caption.end;
      pen.fillStyle = ink.accent;
      if (isNow && caption.above <= caption.end) pen.fillRect(this.textLeft - 8, this.top(caption.above) - 2, 3, this.top(caption.end) + this.height - this.top(caption.above));
      if (!caption.lines || caption.above < first || caption.above > last + 1) continue;
      const lowest = this.captions[lastUpTo(this.captionRows, caption.above)];
      const top = this.top(caption.above) - lowest.before - lowest.height + caption.before;
      pen.fillStyle = ink.caption;
      pen.beginPath();
      pen.roundRect(this.textLeft - 8, top + 4, this.width - this.textLeft, caption.height - 6, 4);
      pen.fill();
      pen.fillStyle = isNow ? ink.accent : ink.ink;
      pen.fillRect(this.textLeft - 8, top + 4, 3, caption.height - 6);
      pen.font = `600 13px ${FONT}`;
      caption.lines.forEach((text, i) => pen.fillText(text, this.textLeft + 4, top + 20 + i * CAPTION_LINE));
    }
    if (!this.run.isBad || last !== this.run.lastRow) return;
    const y = this.end;
    pen.fillStyle = ink.wrong;
    pen.fillRect(0, y, this.width, 2);
    pen.font = `600 13px ${FONT}`;
    const { check, outcome, text } = this.run.about, left = this.rowLines > 1 ? 8 : this.textLeft;
    pen.fillStyle = ink.paper;
    pen.fillRect(0, y + 2, this.width, this.visible); // The lanes end here.
    pen.fillStyle = ink.wrong;
    pen.fillText(clip(pen, `${check || outcome}: ${text}`, this.width - left - 10), left, y + 22);
  }

  // The names of the nodes, with their state at the selected row, stay above the lanes.
  drawHead() {
    const { pen, run, ink } = this;
    pen.fillStyle = ink.paper;
    pen.fillRect(0, 0, this.width, HEAD);
    pen.fillStyle = ink.line;
    pen.fillRect(0, HEAD - 1, this.width, 1);
    pen.fillStyle = ink.quiet;
    pen.font = `11px ${FONT}`;
    pen.textAlign = 'right';
    pen.fillText('step', this.lanes.stepRight, 18);
    pen.textAlign = 'center';
    for (const node of this.lanes.shown) {
      const state = run.state(node, this.selected);
      pen.font = `600 13px ${FONT}`;
      pen.fillStyle = ink.ink;
      if (node === this.node) pen.fillStyle = ink.accent;
      pen.fillText('n' + node, this.x(node), 18);
      if (state.alive) this.drawSign(this.x(node), 33, state);
      else {
        pen.fillStyle = state.roleText === 'down' ? ink.quiet : ink.wrong;
        pen.font = `11px ${FONT}`;
        pen.fillText(state.roleText === 'down' ? 'down' : 'panic', this.x(node), 37, this.lane - 3);
      }
      pen.textAlign = 'center';
    }
    pen.fillStyle = ink.quiet;
    pen.font = `11px ${FONT}`;
    const { folded, clientsX, clientsWidth } = this.lanes;
    if (folded.length > 0) {
      pen.fillText(`+${folded.length}`, this.x(folded[0]), 18);
      pen.fillText('more', this.x(folded[0]), 37);
    }
    if (run.hasClients) {
      pen.save();
      pen.translate(clientsX, 18);
      if (clientsWidth < LANE_USUAL) pen.transform(0, -1, 1, 0, 4, 5); // It reads upwards.
      pen.fillText('clients', 0, 0);
      pen.restore();
    }
    pen.textAlign = 'left';
    pen.fillText('event and effects', this.textLeft, 18);
    if (!this.label) return;
    pen.font = `650 13px ${FONT}`;
    pen.fillStyle = this.isActive ? ink.accent : ink.quiet;
    pen.fillText(this.label, this.textLeft, 36);
    if (this.isActive) pen.fillRect(0, 0, this.width, 3);
  }
}

// ---- shapes ----

function line(pen, x0, y0, x1, y1) {
  pen.beginPath();
  pen.moveTo(x0, y0);
  pen.lineTo(x1, y1);
  pen.stroke();
}

function circle(pen, x, y, radius) {
  pen.beginPath();
  pen.arc(x, y, radius, 0, 2 * Math.PI);
  pen.fill();
}

function cross(pen, x, y, size) {
  line(pen, x - size, y - size, x + size, y + size);
  line(pen, x - size, y + size, x + size, y - size);
}

function arrow(pen, x0, y0, x1, y1) {
  const angle = Math.atan2(y1 - y0, x1 - x0), size = 7;
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(x1 - size * Math.cos(angle - 0.42), y1 - size * Math.sin(angle - 0.42));
  pen.lineTo(x1 - size * Math.cos(angle + 0.42), y1 - size * Math.sin(angle + 0.42));
  pen.fill();
}

// ---- texts ----

function clip(pen, text, width) {
  if (pen.measureText(text).width <= width) return text;
  let length = Math.max(0, Math.floor((text.length * width) / pen.measureText(text).width) - 1);
  while (length > 0 && pen.measureText(text.slice(0, length) + '…').width > width) length--;
  return text.slice(0, length) + '…';
}

function wrap(pen, text, width) {
  const lines = [];
  let now = '';
  for (const word of text.split(' ')) {
    const longer = now ? now + ' ' + word : word;
    if (now && pen.measureText(longer).width > width) {
      lines.push(now);
      now = word;
    } else now = longer;
  }
  return [...lines, now];
}

// ---- partitions ----

// The nodes that reach each other both ways, as groups; `apart` are those outside the largest one.
function groupsOf(run, sets) {
  const unreached = Array.from(sets, set => new Set(idsOf(set)));
  const reaches = (a, b) => !unreached[a].has(b) && !unreached[b].has(a);
  const groups = [];
  for (const node of run.nodes) {
    const group = groups.find(members => members.every(other => reaches(node, other)));
    if (group) group.push(node);
    else groups.push([node]);
  }
  groups.sort((a, b) => b.length - a.length);
  // Whether no link leads from one group to another.
  const isCut = (a, b) => unreached[a].has(b) && unreached[b].has(a);
  const isClean = groups.every(group => run.nodes.every(node => group.includes(node) || group.every(other => isCut(node, other))));
  return { groups, apart: groups.slice(1).flat(), isClean };
}
