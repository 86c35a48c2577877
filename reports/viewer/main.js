// main.js - the state of the page: which run, which row, what is searched for. All of it is in the
// address, so that a link leads back to it.

// `diagram` shows the selected run. `beside` shows another one, or nothing; each click in it makes it the first.
const page = { runs: [], original: null, run: null, turns: [], citations: [], parting: null, row: 0, node: 0, hits: [], query: '', diagram: null, beside: null,
  logs: null, lastRows: new Map() }; // The row at which the reader has left each run.

// ---- moving ----

// `isJump`: the browser's back button returns from it. `isStill`: the reader has clicked the row, so the diagram does not move.
function selectRow(row, isJump = false, isStill = false) {
  page.row = Math.max(0, Math.min(page.run.lastRow, row));
  page.lastRows.set(page.run, page.row);
  page.diagram.select(page.row, isJump, isStill);
  page.logs.select(page.row, page.node);
  showEvent(page.run, page.row, page.turns);
  showNodes(page.run, page.row, page.node);
  showFlying(page.run, page.row);
  showScript(page.run, page.row);
  showCommands(page.run, page.run.step[page.row], page.original);
  showStory();
  byId('scrubber').value = page.row;
  byId('scrubber').setAttribute('aria-valuetext', `step ${page.run.step[page.row]}: ${page.run.words(page.row)}`);
  if (byId('past').checked && isJump) showPast();
  if (page.beside.run) page.beside.select(placeIn(page.run, page.row, page.beside.run), isJump);
  writeAddress(isJump);
}

// In a narrow window the panels are above and below the diagram, and the whole page scrolls.
const isStacked = () => getComputedStyle(byId('inspector')).display === 'contents';

// Scrolls a narrow window so that the diagram, the logs and the timeline are in view.
function revealDiagram() {
  const isInView = byId('bar').getBoundingClientRect().top >= 0 && byId('overview').getBoundingClientRect().bottom <= innerHeight;
  if (isStacked() && !isInView) byId('bar').scrollIntoView();
}

// Selects a row for a key, a button or a click in the diagram. The side panel scrolls to the event, unless the explanation is about it.
function goTo(row, isJump = false, isStill = false) {
  selectRow(row, isJump, isStill);
  if (!isStill) revealDiagram();
  const isExplained = page.row === startRow() || page.citations.some(citation => citation.row === page.row), panel = byId('inspector');
  const event = byId('event').getBoundingClientRect(), { top, bottom } = panel.getBoundingClientRect();
  if (!isExplained && (event.top < top || event.bottom > bottom)) panel.scrollTop += event.top - top;
}

function goToFailure() {
  goTo(page.run.lastRow, true);
  if (page.run.isBad) byId('inspector').scrollTop = 0;
}

// The node that the reader follows: Shift and an arrow go to its next event. 0: that of the present event.
function followNode(node) {
  page.node = page.run.nodes.includes(node) ? node : 0;
  page.diagram.follow(page.node);
  page.beside.follow(page.node);
}

function selectNode(node) {
  followNode(node);
  selectRow(page.row, false, true);
}

// ---- two runs side by side ----

// The same moment in another run: if both play the same scenario, the same event of the same statement; else
// as far from the end, where both fail.
function placeIn(run, row, other) {
  if (run.about.scenario !== other.about.scenario) return Math.max(0, other.lastRow - (run.lastRow - row));
  const line = run.line[row], first = run.line.indexOf(line), start = other.line.indexOf(line);
  if (start < 0) return Math.min(row, other.lastRow);
  const end = other.line.lastIndexOf(line);
  return Math.min(end, start + row - first);
}

// What is best compared: what a correct node does in the same story, or the run that was shrunk.
function partnerOf(run) {
  const others = page.runs.filter(other => other !== run);
  return others.find(other => other.about.scenario && other.about.scenario === run.about.scenario) ?? others[0];
}

function showBeside(run) {
  const isShown = Boolean(run);
  byId('stage').classList.toggle('pair', isShown);
  byId('beside').hidden = !isShown;
  byId('pair').setAttribute('aria-pressed', String(isShown));
  page.beside.run = null;
  page.beside.isActive = false;
  page.diagram.label = isShown ? page.run.about.label : '';
  if (isShown) {
    page.beside.label = run.about.label;
    page.beside.hits = new Set();
    page.beside.show(run, turnsOf(run), citationsOf(run), []);
  }
  // Two runs side by side must have the same rows.
  const cited = page.citations.map(citation => citation.row).filter(row => row >= 0);
  page.diagram.show(page.run, page.turns, page.citations, page.run.isBad && !isShown ? [...cited, startRow(), page.run.lastRow] : []);
}

// A click in the other run: it becomes the selected one, and keeps its place on the screen.
function enterBeside(row) {
  const { run } = page, other = page.beside.run;
  [page.diagram, page.beside] = [page.beside, page.diagram];
  page.diagram.isActive = true;
  selectRun(page.runs.indexOf(other), run);
  goTo(row, true, true);
}

function selectRun(index, beside = null) {
  const partner = beside ?? (page.beside.run && page.beside.run !== page.runs[index] ? page.beside.run : page.beside.run && page.run);
  page.run = page.runs[index];
  page.turns = turnsOf(page.run);
  page.citations = citationsOf(page.run);
  page.row = page.run.lastRow;
  page.diagram.past = null;
  byId('past').checked = false;
  byId('faults').setAttribute('aria-pressed', String(page.query === FAULT_QUERY));
  byId('scrubber').max = page.run.count - 1;
  byId('runs').querySelectorAll('button').forEach((button, i) => button.setAttribute('aria-pressed', i === index));
  byId('to-violation').hidden = !page.run.isBad;
  byId('story').hidden = page.turns.length === 0;
  showVerdict(page.run);
  showTimelineLabels(page.run);
  const reference = page.run.isBad && page.runs.find(run => run.about.role === 'reference' && run.about.scenario === page.run.about.scenario);
  page.parting = reference ? partingOf(page.run, reference) : null;
  showParting(page.run, reference, page.parting);
  showWhy(page.run, page.citations);
  showNotice(page.run);
  page.logs.show(page.run, page.citations);
  byId('inspector').scrollTop = 0;
  showBeside(partner);
  search(page.query);
}

// A run opens where the reader has left it, or else at the same point of the same scenario.
function showRun(run) {
  const same = run.about.scenario && run.about.scenario === page.run.about.scenario ? placeIn(page.run, page.row, run) : undefined;
  selectRun(page.runs.indexOf(run));
  goTo(page.lastRows.get(run) ?? same ?? startRow(), true);
}

// ---- the address ----

function writeAddress(isJump) {
  const { run, row } = page, parts = [`step=${run.step[row]}`], nth = run.rowOfStep(run.step[row]) - row;
  if (nth > 0) parts.push(`before=${nth}`); // So many events before the last one of the step.
  if (page.runs.indexOf(run) > 0) parts.push(`run=${page.runs.indexOf(run)}`);
  if (page.beside.run) parts.push(`beside=${page.runs.indexOf(page.beside.run)}`);
  if (page.node > 0) parts.push(`node=n${page.node}`);
  if (page.query) parts.push(`q=${encodeURIComponent(page.query)}`);
  const address = '#' + parts.join('&');
  if (address === location.hash) return;
  if (isJump) history.pushState(null, '', address);
  else history.replaceState(null, '', address);
}

function readAddress() {
  const values = new URLSearchParams(location.hash.slice(1));
  const numberOf = name => /^n?\d+$/.test(values.get(name) ?? '') ? Number(values.get(name).replace('n', '')) : undefined;
  const index = Math.min(page.runs.length - 1, numberOf('run') ?? 0);
  page.query = values.get('q') ?? '';
  byId('query').value = page.query;
  if (page.run !== page.runs[index]) selectRun(index);
  else search(page.query);
  const beside = page.runs[numberOf('beside')] ?? null, step = numberOf('step');
  if (beside !== page.beside.run && beside !== page.run) showBeside(beside);
  followNode(numberOf('node'));
  if (step === undefined) selectRow(startRow());
  else goTo(page.run.rowOfStep(step) - (numberOf('before') ?? 0));
  page.diagram.select(page.row, true); // High up, where also a small window shows it.
}

// A failure is shown where a correct node does otherwise, or where it breaks the rule, a stall at its repeating exchange, a story from its beginning.
function startRow() {
  const exchange = isStall(page.run) ? page.citations.findLast(citation => citation.row >= 0) : undefined;
  return page.parting?.row ?? exchange?.row ?? (page.run.isBad ? page.run.lastRow : 0);
}

// ---- what stands above ----

// The title of a shrunk scenario states the violation, which the correct node does not have.
function headlineOf({ about, isBad }) {
  if (isBad) return about.text;
  if (about.role === 'reference') return 'The same scenario on the correct node, without the injected bug';
  return about.role === 'rule' ? `Example of the rule: ${about.title}` : about.title || about.file;
}

function showVerdict(run) {
  const { about, isBad } = run;
  byId('verdict').className = isBad ? 'bad' : 'good';
  const section = about.section && !(about.isStore && about.section === 'host.h') ? ` (${about.section})` : ''; // A server never sees host.h.
  byId('outcome').textContent = about.check ? about.outcome.replace(/^violation |^stalled (?=progress)/, '') + section : about.outcome;
  const row = run.lastRow;
  byId('place').textContent = `at step ${run.step[row]}${run.hasTime ? `, ${run.seconds(row)} s` : ''}`;
  byId('sentence').textContent = headlineOf(run);
  byId('sentence').classList.toggle('long', headlineOf(run).length > 120);
  const reference = /^reference "(.*)"/m.exec(about.scenario)?.[1];
  const example = isBad && page.runs.find(other => other.about.role === 'rule');
  const note = about.role === 'rule' ? `This scenario illustrates the check ${page.original.about.check}. It is unrelated to the failing run.` : reference;
  byId('rule').replaceChildren(about.holds ? `Rule: ${about.holds}. ` : note ?? '',
    example ? make('button', { type: 'button', class: 'jump', onclick: () => showRun(example) }, 'See an example of the rule (not this bug)') : '');
  byId('cause').textContent = about.cause;
  byId(about.cause ? 'rule-aside' : 'reason').append(byId('rule'));
  // A shrunk run may stem from another seed than the original one.
  const title = page.original.about.title.replace(/^A run of/, about.role === 'original' ? '$&' : 'First found in');
  byId('origin').textContent = `${isBad && title && title !== about.text ? title + ' · ' : ''}${about.nodes} node${about.nodes === 1 ? '' : 's'} · ${about.node}${about.checkedLevel < LEVEL_NODE_H ? ` · level ${about.checkedLevel}` : ''} · build ${about.build}`;
}

function showTimelineLabels(run) {
  const named = run.nodes.length <= 3 ? run.nodes : [1, run.nodes.length];
  byId('overview-nodes').replaceChildren(...named.map(node => make('span', {}, `n${node}`)));
  byId('overview-candidate').hidden = !run.about.hasRoles;
  byId('overview-first').textContent = `step ${run.step[0]}`;
  byId('overview-last').textContent = `step ${run.step[run.lastRow]}`;
}

function showNotice(run) {
  const notes = [], { gapRow, isCut } = run.about;
  if (gapRow > 0) notes.push(`Steps ${run.step[gapRow - 1] + 1} to ${run.step[gapRow] - 1} of this long run are omitted. Use replay --trace to see them.`);
  if (isCut) notes.push('This run is too long for a report, so its end is incomplete. Use replay --trace to see all of it.');
  // The shrinker's note on its starting point names seeds and searches that the report does not show.
  byId('remark').textContent = splitScenario(run).remark.replace(/Shrunk from [^.]*\./, run === page.original ? '' :
    'This scenario was shrunk from another run with the same finding, so its events differ from those of the original run.').trim();
  byId('notice').hidden = notes.length === 0;
  byId('notice').textContent = notes.join(' ');
}

// Notes that end in the same row are read together, so they count as one.
function showStory() {
  const stops = [...new Set(page.turns.map(turn => turn.end))];
  byId('story-count').textContent = `note ${stops.filter(row => row <= page.row).length} of ${stops.length}`;
}

// A note describes the state after its last event, so the reader stops there.
function moveStory(direction) {
  const turns = page.turns.toSorted((a, b) => a.end - b.end);
  const next = direction > 0 ? turns.find(turn => turn.end > page.row) : turns.findLast(turn => turn.end < page.row);
  if (!next) return;
  goTo(next.end, true);
  if (next.end > next.row) page.diagram.showRows(next.row, next.end);
}

function showPast() {
  // A failure is about all that its facts name, also where no message led from there.
  const isFailure = page.run.isBad && page.row === page.run.lastRow;
  const facts = [...isFailure ? document.querySelectorAll('#why [data-row]') : []].map(fact => Number(fact.dataset.row)).filter(row => row <= page.row);
  page.diagram.past = byId('past').checked ? pastOf(page.run, [page.row, ...facts]) : null;
  page.diagram.request();
}

// ---- searching ----

const FAULT_QUERY = 'fault:any';

function search(query) {
  page.query = query;
  page.hits = findRows(page.run, page.turns, query);
  page.diagram.hits = new Set(page.hits);
  byId('faults').setAttribute('aria-pressed', String(query === FAULT_QUERY));
  byId('hits').textContent = query ? `${page.hits.length} found: ${explainQuery(query)}` : '';
  page.diagram.request();
}

function moveHit(direction) {
  const next = direction > 0 ? page.hits.find(row => row > page.row) : page.hits.filter(row => row < page.row).pop();
  const row = next ?? page.hits[direction > 0 ? 0 : page.hits.length - 1];
  if (row !== undefined) goTo(row, true);
}

// ---- keys and buttons ----

// Shows all faults, and goes to the next one; or shows them no more.
function toggleFaults() {
  byId('query').value = page.query === FAULT_QUERY ? '' : FAULT_QUERY;
  search(byId('query').value);
  if (page.query) moveHit(1);
  else selectRow(page.row);
}

function moveRow(direction, isSameNode) {
  const node = isSameNode && page.node || page.run.node[page.row];
  if (!isSameNode || node === 0) goTo(page.row + direction);
  else {
    const row = page.run.neighbour(page.row, node, direction);
    if (row >= 0) goTo(row);
  }
}

function askStep() {
  const step = /\d+/.exec(prompt('Go to step')?.replaceAll(',', '') ?? '')?.[0];
  if (step) goTo(page.run.rowOfStep(Number(step)), true);
}

const KEYS = {
  ArrowDown: event => moveRow(1, event.shiftKey), ArrowRight: event => moveRow(1, event.shiftKey),
  ArrowUp: event => moveRow(-1, event.shiftKey), ArrowLeft: event => moveRow(-1, event.shiftKey),
  PageDown: () => goTo(page.row + 20), PageUp: () => goTo(page.row - 20),
  Home: () => goTo(0, true), End: () => goTo(page.run.lastRow, true),
  v: goToFailure,
  s: () => moveStory(1), S: () => moveStory(-1),
  n: () => moveHit(1), N: () => moveHit(-1),
  c: () => { const row = page.run.cause(page.row); if (row >= 0) goTo(row, true); },
  g: askStep,
  f: toggleFaults,
  b: () => byId('pair').click(),
  '[': () => document.querySelector('#stories [rel=prev]')?.click(),
  ']': () => document.querySelector('#stories [rel=next]')?.click(),
  '/': () => byId('query').focus(),
  '+': () => page.diagram.scale(1), '=': () => page.diagram.scale(1), '-': () => page.diagram.scale(-1),
  '?': () => byId('help').showModal(),
};

for (let node = 1; node <= 9; node++) KEYS[node] = () => selectNode(page.node === node ? 0 : node);

function onKey(event) {
  const isIn = selector => event.target instanceof Element && event.target.matches(selector);
  const isTyping = isIn('input[type=search], textarea'), key = KEYS[event.key];
  if (isTyping && event.key === 'Escape') event.target.blur();
  if (isTyping || !key || event.ctrlKey || event.metaKey || event.altKey || byId('help').open) return;
  if (isIn('input[type=range]') && event.key.startsWith('Arrow') && !event.shiftKey) return;
  if (isIn('#logs-slider') && ['Home', 'End', 'PageUp', 'PageDown'].includes(event.key)) return;
  if (isStacked() && event.key.startsWith('Page') && !isIn('#diagram, #beside')) return;
  event.preventDefault();
  key(event);
}

function connect() {
  const on = (id, action) => byId(id).addEventListener('click', action);
  on('first', KEYS.Home);
  on('last', KEYS.End);
  on('back', () => moveRow(-1));
  on('next', () => moveRow(1));
  on('to-violation', KEYS.v);
  on('story-next', KEYS.s);
  on('story-back', KEYS.S);
  on('help-open', KEYS['?']);
  on('faults', toggleFaults);
  on('pair', () => {
    showBeside(page.beside.run ? null : partnerOf(page.run));
    selectRow(page.row, true);
  });
  byId('scrubber').addEventListener('click', event => goTo(Number(event.target.value), true));
  on('copy-link', () => copyText(byId('copy-link'), location.href));
  byId('past').addEventListener('change', showPast);
  byId('scrubber').addEventListener('input', event => goTo(Number(event.target.value)));
  byId('query').addEventListener('input', event => search(event.target.value));
  byId('search').addEventListener('submit', event => {
    event.preventDefault();
    moveHit(1);
  });
  document.addEventListener('click', event => {
    const section = event.target.closest?.('section');
    const row = event.target.closest?.('[data-row]')?.dataset.row;
    if (row !== undefined) {
      selectRow(Number(row), true);
      revealDiagram();
    }
    const node = Number(event.target.closest?.('[data-node]')?.dataset.node);
    if (node) selectNode(node === page.node ? 0 : node);
    // The panel has been written anew: the keyboard goes on from the same place.
    if (section && !event.target.isConnected) (section.querySelector(`[data-node="${node}"]`) ?? section).focus({ preventScroll: true });
  });
  document.addEventListener('keydown', onKey);
  window.addEventListener('popstate', readAddress);
  history.scrollRestoration = 'manual';
  connectTheme(() => [page.diagram, page.beside].forEach(diagram => diagram.request()));
  matchMedia('print').addEventListener('change', () => page.diagram.draw()); // Paper has the light colours.
}

const LEGEND = ['filled circle with a number: a step that the failure cites; empty circle: its packet is sent or delivered',
  'thick lane: leader (L3: leader of term 3)', 'dashed lane: candidate (C) or pre-candidate (P)',
  'thin lane: follower (F); dotted lane: the node is down', 'dashed arrow: a message from an older term than its receiver is in', 'line that ends in ✕: a dropped packet; faint stub: still in flight at the end',
  'lane "+12 more": all nodes that have no room for a lane; click one in the table Nodes to give it its own',
  '✓3: the commit index advances to 3', 'shaded lane: partitioned from the largest group; brackets join nodes that can reach each other',
  'S4: the log is compacted into a snapshot up to entry 4', 'hatched lane: a joint configuration, which needs two majorities',
  'line in the clients lane: from a request to its reply; dashed if there was no reply', '2/5: the entry of term 2 at index 5',
  'box in the logs: the term and the command of an entry. Below level 2, the table has the commands that each node has applied since its last start'];

async function start() {
  const abouts = JSON.parse(byId('about').textContent), bytes = await unpackColumns(byId('columns').textContent);
  byId('columns').remove();
  let end = 0;
  for (const about of abouts) {
    const columns = new Columns(bytes, end, about.columns);
    end = columns.end;
    const run = new Run(about, columns);
    if (run.count > 0) page.runs.push(run);
  }
  if (page.runs.length === 0) return; // It ended before its first event: the summary says all.
  page.original = page.runs.find(run => run.about.role === 'original') ?? page.runs[0];
  byId('summary').hidden = true;
  byId('viewer').hidden = false;
  const [first, second] = ['diagram', 'beside'].map(id => {
    const box = byId(id), diagram = new Diagram(box, box.querySelector('canvas'), box.querySelector('div'), (row, node) => {
      if (diagram !== page.diagram) enterBeside(Math.max(0, row));
      else if (row >= 0) goTo(row, true, true);
      else selectNode(node === page.node ? 0 : node);
    });
    diagram.onDraw = (from, to) => diagram === page.diagram && drawMinimap(byId('minimap'), page.run, page.turns, page.citations, [from, to], page.row);
    return diagram;
  });
  Object.assign(page, { diagram: first, beside: second, logs: new LogTable() });
  byId('pair').hidden = page.runs.length < 2;
  byId('runs').hidden = page.runs.length < 2;
  byId('runs').replaceChildren(...page.runs.map(run => make('button', { type: 'button', onclick: () => showRun(run) }, `${run.about.label}`, make('small', {}, ` ${run.step[run.lastRow]} step${run.step[run.lastRow] === 1 ? '' : 's'}`))));
  byId('legend').replaceChildren(...LEGEND.map(text => make('li', {}, text)));
  connect();
  readAddress();
}

start();
