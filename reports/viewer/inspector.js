// inspector.js - beside the picture: the event, each node, the logs and the scenario at the selected row.

const LOG_COLUMNS = 14;

function showEvent(run, row, turns) {
  const message = run.message[row], cause = run.cause(row);
  const parts = [make('h2', {}, `Step ${run.step[row]}`, make('small', {}, `${run.hasTime ? ` ${run.seconds(row)} s,` : ''} event ${row + 1} of ${run.count}`))];
  const turn = turns.filter(turn => turn.row === row).map(turn => turn.text).join(' · ');
  if (turn) parts.push(make('p', { class: 'caption' }, turn));
  parts.push(make('p', { class: 'words' }, run.words(row)));
  const items = run.items(row);
  if (items.length > 0) parts.push(make('ul', { class: 'caused' }, items.map(item => make('li', {}, item))));
  if (run.logged(row).length > 0) parts.push(make('pre', { class: 'logged', tabindex: 0 }, run.logged(row).join('\n')));
  parts.push(...groundsOf(run, row).map(line => make('p', { class: 'grounds' }, line)));
  const links = [];
  if (cause >= 0) links.push(make('span', {}, message >= 0 || run.trigger(row) !== row ? 'Caused by ' : `Previous event on n${run.node[row]}: `, jump(cause, `step ${run.step[cause]}: ${short(run.words(cause))}`)));
  if (message >= 0 && run.isLost(row)) links.push(make('span', { class: 'wrong' }, 'The packet was lost.'));
  links.push(...requestLinks(run, row));
  links.push(...sentLinks(run, row));
  byId('event').replaceChildren(...parts, make('div', { class: 'links' }, links));
}

/**
 * Finds the event in which the node ends the request of the row without a success.
 * @param {Run} run @param {number} request @param {string} name
 */
function refusalOf(run, request, name) {
  if (run.store.refused.has(name)) return { row: run.store.refused.get(name), verb: 'refuses' };
  if (run.items(request).includes('refuses')) return { row: request, verb: 'refuses' };
  for (const row of run.rowsOf[run.node[request]]) {
    if (row < request || run.isLost(row) || !run.caused.has(row, name)) continue;
    const verb = ['refuses', 'refuses the read', 'gives up on'].find(words => `${run.caused.get(row)},`.includes(`${words} ${name},`));
    if (verb) return { row, verb };
  }
  return undefined;
}

// From a request to its answer, and back.
function requestLinks(run, row) {
  const links = [], place = at => jump(at, `step ${run.step[at]}`);
  if (run.isRequest(row)) {
    const name = run.requestName(row), answer = run.operations.get(name).answered[0];
    const refusal = refusalOf(run, row, name);
    if (refusal) links.push(make('span', {}, `n${run.node[row]} ${refusal.verb} ${name}`, refusal.row !== row && [' at ', place(refusal.row)]));
    if (answer === undefined && !refusal) links.push(make('span', {}, `The client gets no reply to ${name}`));
    if (answer !== undefined && answer !== row) links.push(make('span', {}, `The client gets the reply to ${name} at `, place(answer)));
  }
  for (const name of run.isAnswer(row) ? run.answeredNames(row) : []) {
    const asked = run.operations.get(name).asked[0];
    if (asked !== undefined && asked !== row) links.push(make('span', {}, `The client sent ${name} at `, place(asked)));
  }
  return links;
}

// "sends vote to n1 n2, applies 1" has two items.
function splitItems(text) { return text.split(/, (?!or )/); }

function short(text) { return text.length > 46 ? text.slice(0, 45) + '…' : text; }

// The messages that the row has sent; those that say the same and never arrive are one line.
function sentLinks(run, row) {
  const m = run.messages, links = [], flying = new Map();
  for (const i of run.sent(row)) {
    const text = (m.isCopy[i] ? 'a copy of ' : '') + short(m.text.get(i)), end = m.end[i];
    if (end < 0) flying.set(text, [...(flying.get(text) ?? []), 'n' + m.target[i]]);
    else links.push(make('span', {}, 'Sends ', jump(end, `${text} to n${m.target[i]}`), run.isLost(end) ? ': lost' : `: arrives at step ${run.step[end]}`));
  }
  for (const [text, targets] of flying) links.push(make('span', {}, `Sends ${text} to ${targets.join(' ')}: in flight at the end`));
  return links;
}

// The packets that are under way after the row, oldest first.
function showFlying(run, row, diagram) {
  const m = run.messages, FLYING_MAX = 60;
  const flying = diagram.messagesIn(row, row).filter(i => m.row[i] <= row && (m.end[i] < 0 || m.end[i] > row));
  const lines = flying.slice(0, FLYING_MAX).map(i => make('li', {}, jump(m.row[i], `n${m.source[i]} → n${m.target[i]}`), ' ' + short(m.text.get(i)),
    m.end[i] >= 0 && [', until ', jump(m.end[i], `step ${run.step[m.end[i]]}`)], m.end[i] >= 0 && run.isLost(m.end[i]) && ' (lost)'));
  const isOpen = byId('flying').querySelector('details')?.open;
  byId('flying').replaceChildren(make('details', { open: isOpen }, make('summary', {}, `In flight: ${flying.length}`), make('ul', {}, lines)));
}

// ---- nodes ----

// Each field with its heading, and the level that reveals it.
const FIELDS = [['term', 'term', 1], ['vote', 'vote', 1], ['commit', 'commit', 2], ['applied', 'applied', 0], ['last', 'last entry', 2], ['durable', 'durable', 2]];

// What is wrong with a node, beside a crash.
function troublesOf(state) {
  return [state.paused && 'paused', state.hung && 'disk hangs', state.slow > 0 && `clock ${state.slow / 10} % slow`,
    state.slow < 0 && `clock ${-state.slow / 10} % fast`].filter(Boolean);
}

// The links that are cut after the row: as groups, or, if they do not part the nodes, one by one.
function cutLine(run, row) {
  const cut = run.cuts.find(known => known.from <= row && row < known.to);
  if (!cut) return null;
  const { groups, isClean } = groupsOf(run, cut.sets);
  const links = run.nodes.flatMap(node => idsOf(cut.sets[node]).map(other => `n${node} → n${other}`));
  return make('p', { class: 'wrong' }, isClean ? `Partitioned: ${groups.map(names).join(' | ')}` : `Cut links: ${links.join(', ')}`);
}

// `selected`: the node that the reader follows; 0: none.
function showNodes(run, row, selected) {
  const fields = FIELDS.filter(([field, , level]) => (Number(level) <= run.about.level || field === 'term' && run.about.hasRoles)
    && !(run.about.isStore && field === 'applied'));
  const head = make('tr', {}, make('th', {}, 'node'), make('th', {}, run.about.hasRoles ? 'role' : 'state'), fields.map(([, name]) => make('th', {}, name)));
  const lines = run.nodes.map(node => {
    const now = run.state(node, row), before = row > 0 ? run.state(node, row - 1) : now;
    const role = [now.roleText, ...troublesOf(now)].join(', ');
    const cell = (text, isNew) => make('td', { class: isNew && 'new' }, isNew ? make('b', {}, text) : text);
    return make('tr', { class: run.node[row] === node && 'now' },
      make('th', { scope: 'row' }, make('button', { type: 'button', class: 'node', 'data-node': node, 'aria-pressed': String(node === selected),
        title: 'Follow this node' }, 'n' + node)),
      cell(role, before && (before.role !== now.role || before.alive !== now.alive)),
      fields.map(([field]) => cell(fieldText(now, field), before && fieldText(before, field) !== fieldText(now, field))));
  });
  byId('nodes').replaceChildren(make('h2', {}, 'Nodes', make('small', {}, ' after this event; changes in bold')), make('table', {}, head, lines),
    cutLine(run, row) ?? '', ...groupLines(run, row, configurationText), ...groupLines(run, row, sessionsText), ...progressLines(run, row).filter(Boolean));
}

// What each node knows, once for all that agree on it.
function groupLines(run, row, textOf) {
  const groups = new Map();
  for (const node of run.nodes) {
    const state = run.state(node, row), text = textOf(state, run, node, row);
    if (state.alive && text) groups.set(text, [...(groups.get(text) ?? []), node]);
  }
  return [...groups].map(([text, nodes]) => make('p', { class: 'quiet' }, groups.size > 1 ? `On ${names(nodes)}: ${text}` : text));
}

// The sessions of clients that the node has opened, and still has in its log.
function sessionsText(state, run, node, row) {
  const opened = [...run.log(node, row)].filter(([index, entry]) => entry.isSession && index <= state.applied).sort((a, b) => a[0] - b[0]);
  return opened.length > 0 && `sessions ${opened.map(([, entry]) => entry.text).join(' ')}${state.snapshot > 0 ? ' and those in its snapshot' : ''}`;
}

function configurationText(state) {
  if (!state.voters) return '';
  const more = [state.outgoing && `outgoing voters ${names(idsOf(state.outgoing))}`, state.learners && `learners ${names(idsOf(state.learners))}`];
  return ['voters ' + names(idsOf(state.voters)), ...more].filter(Boolean).join(', ');
}

function progressLines(run, row) {
  return run.nodes.filter(node => run.state(node, row).role === 3).map(leader => {
    const state = run.state(leader, row), peers = idsOf(state.voters).concat(idsOf(state.learners)).filter(peer => peer !== leader);
    const known = peers.map(peer => [peer, run.progress(leader, peer, row)]).filter(([, progress]) => progress);
    const text = known.map(([peer, { match, next }]) => `n${peer} match ${match}${next > 0 ? `, next ${next}` : ''}`).join('; ');
    const target = state.transfer ? ` It is transferring leadership to n${state.transfer}.` : '';
    return (text || target) && make('p', { class: 'quiet' }, `Leader n${leader} tracks ${text || 'no peer yet'}.${target}`);
  });
}

function fieldText(state, field) {
  if (field === 'vote') return state.vote ? 'n' + state.vote : '–';
  if (field === 'last') return state.last ? `${state.last_term}/${state.last}` : '–';
  return String(state[field]);
}

// ---- logs ----

// The entry that most nodes hold at the index, to mark the others.
function usualTerm(logs, index) {
  const counts = new Map();
  for (const log of logs) {
    const entry = log.get(index);
    if (entry) counts.set(entry.term, (counts.get(entry.term) || 0) + 1);
  }
  return [...counts].sort((a, b) => b[1] - a[1] || b[0] - a[0])[0]?.[0];
}

function showLogs(run, row) {
  byId('logs').hidden = run.about.level < LEVEL_LOG;
  const states = run.nodes.map(node => run.state(node, row)), logs = run.nodes.map(node => run.log(node, row));
  // The columns end where the longest log does, or somewhat behind the log of the node of this event.
  const end = Math.max(0, ...states.map(state => state.last)), own = states[run.node[row] - 1]?.last ?? end;
  const last = Math.min(end, Math.max(own + 4, run.origin + LOG_COLUMNS));
  const first = Math.max(run.origin + 1, last - LOG_COLUMNS + 1);
  const indexes = Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);
  const usual = new Map(indexes.map(index => [index, usualTerm(logs, index)]));
  const body = run.nodes.map((node, i) => make('tr', {}, make('th', { scope: 'row' }, 'n' + node),
    indexes.map(index => logCell(states[i], logs[i].get(index), index, usual.get(index)))));
  const note = ` term of each entry${first > run.origin + 1 ? `, from ${first}${last < end ? ` to ${last}` : ''}` : ''}`;
  byId('logs').replaceChildren(make('h2', {}, 'Logs', make('small', {}, note)),
    make('div', { class: 'wide', tabindex: 0 }, make('table', { class: 'log' }, make('tr', {}, make('th', {}), indexes.map(index => make('th', {}, index))), body)),
    make('p', { class: 'quiet signs' }, make('i', { class: 'entry committed' }, '2'), ' committed ', make('i', { class: 'entry' }, '2'), ' durable ',
      make('i', { class: 'entry pending' }, '2'), ' not yet durable ', make('i', { class: 'entry other' }, '3'), ' differs from most logs'));
}

function logCell(state, entry, index, usual) {
  if (index > state.last) return make('td', {});
  if (!entry) return make('td', {}, make('i', { class: 'entry snapshot', title: 'in the snapshot' }, '·'));
  const marks = ['entry'], isCommitted = index <= state.commit, isPending = index > state.durable;
  if (isCommitted) marks.push('committed');
  if (isPending) marks.push('pending');
  if (entry.term !== usual) marks.push('other');
  const title = `${entry.term}/${index}: ${entry.text}${isCommitted ? ', committed' : ''}${isPending ? ', not yet durable' : ''}`;
  return make('td', {}, make('i', { class: marks.join(' '), title }, entry.term));
}

// ---- the scenario ----

function showScript(run, row) {
  const text = run.about.scenario, section = byId('script');
  section.hidden = !text;
  if (!text) return;
  if (section.run !== run) {
    section.run = run;
    const lines = text.replace(/\n$/, '').split('\n').map((words, i) => {
      const at = run.line.indexOf(i + 1), isComment = words.trim().startsWith('#');
      return make('li', { 'data-row': at >= 0 && at, class: isComment ? 'comment' : at >= 0 && 'jump' }, words || ' ');
    });
    const copy = make('button', { type: 'button', onclick: () => copyText(copy, text) }, 'Copy');
    section.replaceChildren(make('h2', {}, 'Scenario ', copy), make('ol', { class: 'script', tabindex: 0 }, lines));
  }
  section.querySelector('.now')?.classList.remove('now');
  const item = section.querySelectorAll('li')[run.line[row] - 1];
  item?.classList.add('now');
  const list = section.querySelector('ol');
  if (item) list.scrollTop = item.offsetTop - list.offsetTop - list.clientHeight / 2;
}
