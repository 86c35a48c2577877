// main.js - the page of a played run: its parts around the board, its buttons and its keys.

const STORY_LINES = 400; // Lines of a long run that are shown, around the present one.
const EVENTS = 100; // Events of a long statement that are shown, the last ones.

const session = new Session(null);
let source = null; // The text, or the request of a seed, that the page began with.

// ---- showing ----

const seconds = time => (time / 1e6).toFixed(6);

function showVerdict() {
  const { state, lines } = session, isWrong = state.outcome !== 'held';
  const title = lines.find(line => line.words.startsWith('title '))?.words.slice('title "'.length, -1) || 'Untitled scenario';
  byId('verdict').classList.toggle('bad', isWrong);
  byId('outcome').textContent = state.check ? `violation ${state.check}` : isWrong ? state.outcome : 'no violation';
  byId('place').textContent = `at step ${state.steps}${state.time_us > 0 ? `, ${seconds(state.time_us)} s` : ''}`;
  byId('sentence').textContent = isWrong && state.text ? state.text : title;
  byId('rule').textContent = state.check ? `${state.holds} (${state.section})` : '';
}

// The comments that belong to the last statement: beside it, and in the lines above.
function captionOf(place) {
  const { lines } = session, words = [lines[place - 1]?.comment];
  for (let i = place - 2; i >= 0 && lines[i].kind === 'none' && lines[i].comment; i--) words.unshift(lines[i].comment);
  return words.filter(Boolean).join(' ');
}

function eventItem(event) {
  return make('li', {}, make('code', {}, event.action, event.packet && make('span', { class: 'quiet' }, ' ' + event.packet)), event.caused && make('ul', { class: 'caused' }, event.caused.split(/, (?!or )/).map(item => make('li', {}, item))));
}

function showEvent() {
  const { state, lines, place } = session, last = lines[place - 1], caption = captionOf(place);
  const isBegin = place === session.begin, events = isBegin ? [] : state.events.slice(-EVENTS);
  const note = events.length < state.events.length && !isBegin && ` the last ${EVENTS} of ${state.events.length} events`;
  byId('event').replaceChildren(
    make('h2', {}, isBegin ? 'Nothing has happened yet' : last.words || 'Nothing', note && make('small', {}, note)),
    caption && make('p', { class: 'caption' }, caption),
    make('ul', { class: 'events', tabindex: events.length > 6 && 0 }, events.map(eventItem)));
}

function storyLine(line, i) {
  const place = i + 1, isStop = session.isStop(place);
  const names = [place === session.place && 'now', place > session.place && 'later', line.kind === 'none' && line.comment && 'caption'];
  const words = [line.words, line.comment && '# ' + line.comment].filter(Boolean).join('  ');
  return make('li', { value: place, class: names.filter(Boolean).join(' ') || null, 'data-place': isStop && place, 'aria-current': place === session.place && 'step' },
    line.kind === 'none' ? line.comment || ' ' : words);
}

function showStory() {
  const { lines, place } = session, from = Math.max(0, place - STORY_LINES / 2), to = Math.min(lines.length, from + STORY_LINES);
  const list = make('ol', { class: 'script', start: from + 1, tabindex: 0, 'aria-label': 'Scenario' }, lines.slice(from, to).map((line, i) => storyLine(line, from + i)));
  const note = to - from < lines.length ? ` lines ${from + 1} to ${to} of ${lines.length}` : ` line ${place} of ${lines.length}`;
  byId('script').replaceChildren(make('h2', {}, 'Scenario', make('small', {}, note)), list);
  const now = list.querySelector('.now');
  if (now) list.scrollTop = now.offsetTop - list.clientHeight / 2;
}

function showAll() {
  const { state, place, begin, lines } = session;
  showVerdict();
  showBoard(session);
  showEvent();
  showStory();
  byId('first').disabled = byId('undo').disabled = place <= begin;
  byId('next').disabled = byId('last').disabled = place >= lines.length || state.has_ended;
  byId('settle').disabled = state.has_ended;
  byId('restore').hidden = session.text === source.text;
  const hash = new URLSearchParams(source.seed ? { seed: source.seed } : {});
  if (session.text === source.text) hash.set('at', place);
  history.replaceState(null, '', '#' + hash);
}

// ---- doing ----

function attempt(act) {
  const problem = byId('problem');
  problem.hidden = true;
  try {
    act();
  } catch (error) {
    problem.textContent = error.message;
    problem.hidden = false;
  }
  if (session.state) showAll();
  return problem.hidden;
}

const go = place => attempt(() => session.go(place));
const take = line => attempt(() => session.take(line));

// A run that ends with a violation is shown from there.
function openText(text, place) {
  session.open(text);
  source = { text: session.text };
  const isFailure = session.lines.some(line => /^(expect violation|kept) /.test(line.words));
  if (place > session.begin) session.go(place);
  else if (isFailure && !place) session.go(session.lines.length);
}

// The implementation that the present run tests.
function nodeName() {
  const names = session.lines?.map(line => /^node (\S+)$/.exec(line.words)?.[1]);
  return names?.find(Boolean) || 'raft';
}

// "42", or "42 swarm 3..7 raft".
function openSeed(request, place) {
  const [seed, profile = 'swarm', nodes = '5..5', node = nodeName()] = request.trim().split(/\s+/);
  const range = nodes.includes('..') ? nodes : `${nodes}..${nodes}`;
  const words = `${seed} ${profile} ${range} ${node}`;
  const digest = session.openSeed(words).slice(words.length + 1);
  source = { text: session.text, seed: words, digest };
  byId('seed-number').value = seed;
  byId('seed-profile').value = profile;
  byId('seed-nodes').value = range.replace(/^(\d+)\.\.\1$/, '$1');
  if (place > session.begin) session.go(place);
}

// The address may name a seed (#seed=42) or hold a whole scenario (#play=...), and a line (&at=17).
function openAddress() {
  const hash = new URLSearchParams(location.hash.slice(1)), place = Number(hash.get('at') || 0);
  if (hash.has('seed')) openSeed(hash.get('seed'), place);
  else openText(hash.get('play') || JSON.parse(byId('story').textContent), place);
}

function copyLink() {
  const address = location.href.split('#')[0], hash = location.hash.slice(1);
  const isSame = session.text === source.text;
  return address + '#' + (isSame ? hash : new URLSearchParams({ play: session.text, at: session.place }));
}

function setTheme(theme) {
  document.documentElement.dataset.theme = theme;
  byId('theme').textContent = theme === 'dark' ? 'Light' : 'Dark';
}

const KEYS = {
  ArrowLeft: () => byId('undo').click(),
  ArrowRight: () => byId('next').click(),
  Home: () => byId('first').click(),
  End: () => byId('last').click(),
  s: () => byId('settle').click(),
  '/': () => byId('statement').focus(),
  '?': () => byId('help').showModal(),
};

function pressKey(event) {
  const isTyping = event.target.closest('input, select, dialog');
  if (isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
  const deliver = /^[1-9]$/.test(event.key) && document.querySelector(`button[data-key="${event.key}"]`);
  if (!deliver && !KEYS[event.key]) return;
  event.preventDefault();
  if (deliver) deliver.click();
  else KEYS[event.key]();
}

function listen() {
  const on = (id, act, type = 'click') => byId(id).addEventListener(type, act);
  on('first', () => go(session.begin));
  on('undo', () => go(session.near(-1)));
  on('next', () => go(session.near(1)));
  on('last', () => go(session.lines.length));
  on('settle', () => take('settle'));
  on('restore', () => attempt(() => {
    const place = session.place;
    session.open(source.text);
    session.go(Math.min(place, session.lines.length));
  }));
  on('board', event => {
    const line = event.target.closest('button')?.dataset.line;
    if (line) take(line);
  });
  on('script', event => {
    const place = event.target.closest('[data-place]')?.dataset.place;
    if (place) go(Number(place));
  });
  on('write', event => {
    event.preventDefault();
    if (take(byId('statement').value)) byId('statement').value = '';
  }, 'submit');
  on('seed', event => {
    event.preventDefault();
    attempt(() => openSeed(['number', 'profile', 'nodes'].map(name => byId('seed-' + name).value).join(' '), 0));
  }, 'submit');
  on('copy-text', event => copyText(event.target, session.copy()));
  on('copy-link', event => copyText(event.target, copyLink()));
  on('help-open', () => byId('help').showModal());
  on('theme', () => setTheme(document.documentElement.dataset.theme === 'dark' ? 'light' : 'dark'));
  document.addEventListener('keydown', pressKey);
  window.addEventListener('hashchange', () => attempt(openAddress));
}

// The module is compressed: gzip, then base64.
async function loadEngine() {
  const packed = Uint8Array.from(atob(byId('engine').textContent.trim()), letter => letter.charCodeAt(0));
  const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Engine(await new Response(stream).arrayBuffer());
}

loadEngine().then(engine => {
  session.engine = engine;
  byId('viewer').hidden = false;
  listen();
  setTheme(matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
  attempt(openAddress);
}).catch(error => {
  byId('failure').textContent = `Cannot start the simulator: ${error.message}`;
  byId('failure').hidden = false;
});
