// causes.js - what events could know of: all that happened before them, on their nodes or on others from which a
// message had come.

// 1 for each row in the past of the given ones, which are included. What befalls all nodes, such as a partition, is in
// every past; a lost packet has told nobody anything.
function pastOf(run, rows) {
  const past = new Uint8Array(run.count), known = new Int32Array(run.about.nodes + 1).fill(-1), asked = new Set(rows);
  for (let at = Math.max(...rows); at >= 0; at--) {
    const node = run.node[at], message = run.message[at], isLost = run.isLost(at);
    if (!asked.has(at) && node > 0 && (at > known[node] || isLost)) continue;
    past[at] = 1;
    if (!isLost) known[node] = Math.max(known[node], at);
    if (message < 0) continue;
    const source = run.messages.source[message];
    known[source] = Math.max(known[source], run.messages.row[message]);
  }
  return past;
}

// The rows at which the story turns, each with a few words. A scenario tells them in its comments; of other runs and of failures
// they are leaders, crashes and what is overwritten. The comments are about the node that fails, and not about the correct one that
// plays the same scenario. The shrinker's comments only sum up a statement, so the events replace them, each at its own row.
function turnsOf(run) {
  const told = run.about.scenario && run.about.role !== 'reference' ? commentsOf(run) : [];
  const turns = told.length > 0 && !run.isBad ? told : [...told.map(withoutSummary).filter(turn => turn.text), ...eventsOf(run)];
  return [...turns, ...machineTurns(run)].map(turn => ({ end: turn.row, ...turn })).sort((a, b) => a.above - b.above);
}

// The clauses of sim/scenario/commenter.c.
const SUMMARY_CLAUSES = ['(n\\d+ )+(leads term|commits up to|appl(y|ies) up to|compacts up to|restores the snapshot at) \\d+', 'n\\d+ steps down',
  'n\\d+ \\w+ its log from \\d+ on', '(n\\d+ (loses|has lost its)|reported as durable,) .*', '\\.\\.\\.',
  '(after|includes|(fails|warning|breaks the rule|harm|stall) at) steps? \\d+(, \\d+)*'];
const SUMMARY = new RegExp(`(^|; )((${SUMMARY_CLAUSES.join('|')})(, |; |$))+$`);

const FAULT_LIST = /^(Faults in this scenario|The original run)\b/; // The shrinker writes this above the first statement.

function withoutSummary(turn) { return { ...turn, text: turn.text.replace(SUMMARY, '') }; }

// A failure ends its run, so the comments after the last statement are about the file, such as the notice that shrinking was cut short.
function splitScenario(run) {
  const lines = run.about.scenario.split('\n'), end = run.isBad ? lines.findLastIndex(line => /^\s*[^#\s]/.test(line)) + 1 : lines.length;
  return { lines: lines.slice(0, end), remark: lines.slice(end).map(line => line.trim().slice(1)).join('').trim() };
}

// A comment on lines of its own is shown above what the next line does; if the next line only looks at
// the state, or the comment stands behind a statement, it is shown below what happened last. `above` is
// the row that it is shown above. A comment above a paragraph describes all of its events, from `row` to `end`.
function commentsOf(run) {
  const { lines } = splitScenario(run), turns = [];
  let block = [];
  const add = (line, text, isAbove) => {
    const next = run.line.findIndex(at => at >= line + (isAbove ? 0 : 1));
    const above = next < 0 ? run.count : next;
    const row = isAbove && above < run.count ? above : Math.max(0, above - 1);
    const length = lines.slice(line).findIndex(other => /^\s*(#|$)/.test(other)), lastLine = length < 0 ? lines.length : line + length;
    turns.push({ row, end: isAbove && !FAULT_LIST.test(text) ? Math.max(row, lastUpTo(run.line, lastLine)) : row, above, text, line });
  };
  lines.forEach((text, i) => {
    const line = text.trim(), hash = commentStart(line);
    if (hash === 0) block.push(line.slice(1).trim());
    if (hash === 0 || line === '' || isHead(line)) return;
    if (block.length > 0) add(i + 1, block.join(' '), !/^(expect|run until|tick)\b/.test(line));
    if (hash > 0) add(i + 1, line.slice(hash + 1).trim(), false);
    block = [];
  });
  if (block.length > 0) add(lines.length, block.join(' '), false);
  return turns;
}

function isHead(line) {
  return /^(title|reference|covers|cluster|spare|node|mode|seed|set|start|faults|workload)\b/.test(line);
}

// Where the comment of a line begins, outside quotes; -1: it has none.
function commentStart(line) {
  let isQuoted = false;
  for (let i = 0; i < line.length; i++) {
    if (line[i] === '"') isQuoted = !isQuoted;
    else if (line[i] === '#' && !isQuoted) return i;
  }
  return -1;
}

const TURNS_MAX = 400;

function eventsOf(run) {
  const turns = [];
  for (const node of run.nodes) {
    let before = null;
    run.cells[node].rows.forEach((row, at) => {
      const state = run.stateAt(node, at);
      const text = before && turnText(node, before, state);
      if (text) turns.push({ row, above: row, text, isPlain: true, isMinor: before.role === 3 && state.alive && state.role !== 3 });
      before = state;
    });
  }
  for (let row = 0; row < run.count; row++) {
    const from = run.caused.has(row, 'truncates from ') && /truncates from (\d+)/.exec(run.caused.get(row))?.[1];
    if (from) turns.push({ row, above: row, text: `n${run.node[row]} truncates from ${from}`, isPlain: true });
  }
  turns.sort((a, b) => a.row - b.row);
  return turns.slice(-TURNS_MAX);
}

function turnText(node, before, state) {
  if (before.alive && !state.alive) return state.roleText === 'panicked' ? null : `n${node} goes down`;
  if (!before.alive && state.alive) return `n${node} restarts${state.term ? ` in term ${state.term}` : ''}`;
  if (state.role === 3 && (before.role !== 3 || before.term !== state.term)) return state.term === 0 ? `n${node} leads` : `n${node} leads term ${state.term}`;
  if (before.role === 3 && state.role !== 3 && state.term !== 0) return `n${node} steps down`;
  return null;
}
