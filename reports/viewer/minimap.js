// minimap.js - the whole run in one strip: a line for each node, with its role, and the turns above.

function drawMinimap(canvas, run, turns, citations, range, selected) {
  const ratio = window.devicePixelRatio || 1, width = canvas.clientWidth, height = canvas.clientHeight;
  if (width === 0) return;
  const style = getComputedStyle(document.documentElement), colour = name => style.getPropertyValue('--' + name).trim();
  const key = [width, height, ratio, colour('accent')].join();
  if (run.strips?.key !== key) run.strips = drawStrips(run, turns, width, height, ratio, colour, key);
  const pen = canvas.getContext('2d'), x = row => ((row + 0.5) / run.count) * width;
  canvas.width = Math.round(width * ratio);
  canvas.height = Math.round(height * ratio);
  pen.setTransform(ratio, 0, 0, ratio, 0, 0);
  pen.fillStyle = colour('tint');
  pen.fillRect(x(range[0]) - 1, 0, Math.max(3, x(range[1]) - x(range[0]) + 2), height);
  pen.drawImage(run.strips.canvas, 0, 0, width, height);
  pen.fillStyle = colour('mark');
  for (const { row } of citations) if (row >= 0) circle(pen, Math.min(x(row), width - 4), 4, 4);
  pen.fillStyle = colour('accent');
  pen.fillRect(x(selected) - 1, 0, 2, height);
}

// What does not change while the reader moves.
function drawStrips(run, turns, width, height, ratio, colour, key) {
  const canvas = document.createElement('canvas'), pen = canvas.getContext('2d');
  const x = row => ((row + 0.5) / run.count) * width, lane = (height - 12) / run.about.nodes;
  canvas.width = Math.round(width * ratio);
  canvas.height = Math.round(height * ratio);
  pen.setTransform(ratio, 0, 0, ratio, 0, 0);
  for (const node of run.nodes) drawStrip(pen, run, node, 9 + (node - 1) * lane, lane, width, colour);
  pen.fillStyle = colour('quiet');
  for (const turn of turns) pen.fillRect(x(turn.row) - 1, 1, 2, 5);
  pen.fillStyle = colour('wrong');
  if (run.about.gapRow > 0) pen.fillRect(x(run.about.gapRow) - 1, 0, 2, height);
  if (run.isBad) pen.fillRect(width - 3, 0, 3, height);
  return { key, canvas };
}

// One pixel column after the other shows the last state within it.
function drawStrip(pen, run, node, top, height, width, colour) {
  const { rows } = run.cells[node], size = Math.max(2, height - 2);
  const colours = { leader: colour('accent'), other: colour('line'), candidate: colour('quiet') };
  let at = -1, from = 0, last = '';
  const flush = to => {
    if (last && to > from && (last !== 'other' || height >= 2)) { // Denser lines of followers would hide the leaders.
      const part = last === 'leader' ? size : last === 'candidate' ? size * 0.7 : 1;
      pen.fillStyle = colours[last];
      pen.fillRect(from, top + (size - part) / 2, to - from, part);
    }
    from = to;
  };
  for (let pixel = 0; pixel <= width; pixel++) {
    const row = ((pixel + 1) / width) * run.count - 0.5;
    while (at + 1 < rows.length && rows[at + 1] <= row) at++;
    const state = run.stateAt(node, Math.max(0, at));
    const kind = !state.alive ? '' : state.role === 3 ? 'leader' : state.role === 0 ? 'other' : 'candidate';
    if (kind === last) continue;
    flush(pixel);
    last = kind;
  }
  flush(width);
}
