// why.js - the panel "Why the run failed". The checks supply the explanation as evidence (evidence.js); the cards here add what
// the run shows beyond it.

// A card: a heading, and lines. A line is a text, or a list of texts and buttons.
function card(title, ...lines) {
  return make('article', {}, make('h3', {}, title), lines.filter(Boolean).map(line => make('p', {}, line)));
}

// A card with the width of the panel.
function wideCard(title, ...lines) {
  const article = card(title, ...lines);
  article.classList.add('whole');
  return article;
}

const names = nodes => nodes.length === 0 ? 'none' : nodes.map(node => 'n' + node).join(' ');

function stepLink(run, row) { return jump(row, `step ${run.step[row]}`); }

const lastOf = state => `${state.last_term}/${state.last}`;

// The rows up to `end` in which a message from `source`, which begins so, has reached the node.
function heardRows(run, node, source, end, beginning = '') {
  const m = run.messages;
  return run.rowsOf[node].filter(row => row <= end && run.message[row] >= 0 && !run.isLost(row) &&
    m.source[run.message[row]] === source && m.text.startsWith(run.message[row], beginning));
}

function sinceText(run, from, to) {
  return run.hasTime ? `, ${((run.time[to] - run.time[from]) / 1000).toFixed(1)} ms before` : '';
}

// The last crashes that have taken unsynced changes of files, or have left some to a later one. Shrinking has kept only crashes that
// matter, but a long run has many, so there only those of the nodes involved are listed.
function lostWritesCard(run) {
  const LINES_MAX = 4, lines = [], involved = involvedNodes(run);
  for (let row = run.lastRow; row >= 0 && lines.length < LINES_MAX; row--) {
    if (run.isLost(row) || !run.caused.has(row, ' loses ') || !(run.about.scenario || involved.includes(run.node[row]))) continue;
    const item = run.items(row).find(item => /^n\d+ loses (\d+ writes? \(|(?!\d+ writes?$))/.test(item));
    if (item) lines.unshift(['At ', stepLink(run, row), `, ${item}`]);
  }
  return lines.length > 0 && wideCard('Unsynced writes in the last crashes', ...lines);
}

function showWhy(run, citations) {
  const { check, violation, waits, backtrace, observation, logLines } = run.about;
  byId('explanation').hidden = !run.isBad || run.count === 0;
  if (byId('explanation').hidden) return;
  const stack = backtrace && make('article', { class: 'backtrace' }, make('h3', {}, isStall(run) ? 'Stacks of the tasks' : 'Backtrace'),
    make('pre', { class: 'logged', tabindex: 0 }, backtrace));
  const logged = logLines && make('article', { id: 'log-lines', class: 'whole' }, make('h3', {}, 'Last log lines'),
    make('pre', { class: 'logged', tabindex: 0 }, logLines));
  const observed = observation && make('strong', { id: 'observation' }, observation);
  const cards = check.startsWith('machine-') ? [evidenceCard(run, citations), ...machineWhy(run, run.lastRow, violation.fields, violation.message), stack, logged]
    : [(waits || observed) && wideCard(waits ? 'What the cluster waits for' : 'Variant', observed, ...waits.trim().split('\n')), intervalsCard(run),
      evidenceCard(run, citations),
      !isStall(run) && stack, lostWritesCard(run), logged, isStall(run) && stack];
  byId('why').replaceChildren(...cards.filter(Boolean));
}
