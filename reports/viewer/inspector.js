/// <reference path="dom.js" />
/// <reference path="run.js" />
/// <reference path="diagram.js" />
/// <reference path="grounds.js" />
/// <reference path="packets.js" />
// inspector.js - beside the diagram: the event, each node and the scenario at the selected row.

/** @param {Run} run @param {number} row @param {{ row: number, end: number, text: string }[]} turns */
function showEvent(run, row, turns) {
  const message = run.message[row], cause = run.cause(row);
  const parts = [make('h2', {}, `Step ${run.step[row]}`, make('small', {}, `${run.hasTime ? ` ${run.seconds(row)} s,` : ''} event ${row + 1} of ${run.count}`))];
  const turn = turns.filter(turn => turn.row <= row && row <= turn.end).map(turn => turn.text).join(' · ');
  if (turn) parts.push(make('p', { class: 'caption' }, turn));
  parts.push(make('p', { class: 'words' }, run.words(row)));
  const items = run.items(row);
  if (items.length > 0) parts.push(make('ul', { class: 'caused' }, items.map(item => make('li', {}, item))));
  if (run.logged(row).length > 0) parts.push(make('pre', { class: 'logged', tabindex: 0 }, run.logged(row).join('\n')));
  parts.push(...groundsOf(run, row).map(line => make('p', { class: 'grounds' }, line)));
  const links = [];
  if (cause >= 0) links.push(make('span', {}, message >= 0 || run.trigger(row) !== row ? 'Caused by ' : `Previous event on n${run.node[row]}: `, jump(cause, `step ${run.step[cause]}: ${short(run.words(cause))}`)));
  if (message >= 0 && run.isLost(row)) links.push(make('span', { class: 'wrong' }, 'The packet is dropped.'));
  links.push(...requestLinks(run, row));
  links.push(sentPackets(run, row));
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

/** From a request to its answer, and back. @param {Run} run @param {number} row */
function requestLinks(run, row) {
  const links = [], place = (/** @type {number} */ at) => jump(at, `step ${run.step[at]}`);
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

/** @param {string} text */
function short(text) { return text.length > 46 ? text.slice(0, 45) + '…' : text; }

// ---- nodes ----

// Each field with its heading, and the level that reveals it.
/** @type {[string, string, number][]} */
const FIELDS = [['term', 'term', 1], ['vote', 'vote', 1], ['commit', 'commit', 2], ['applied', 'applied', 0], ['last', 'last entry', 2], ['durable', 'durable', 2]];

/** What is wrong with a node, beside a crash. @param {any} state */
function troublesOf(state) {
  return [state.paused && 'paused', state.hung && 'disk hangs', state.slow > 0 && `clock ${state.slow / 10} % slow`,
    state.slow < 0 && `clock ${-state.slow / 10} % fast`].filter(Boolean);
}

// The links that are cut after the row: as groups, or, if they do not part the nodes, one by one.
/** @param {Run} run @param {number} row */
function cutLine(run, row) {
  const cut = run.cuts.find(known => known.from <= row && row < known.to);
  if (!cut) return null;
  const { groups, isClean } = groupsOf(run, cut.sets);
  const sourcesOf = (/** @type {bigint} */ targets) => run.nodes.filter(node => cut.sets[node] === targets);
  const links = [...new Set(cut.sets)].filter(Boolean).map(targets => `${names(sourcesOf(targets))} → ${names(idsOf(targets))}`);
  return make('p', { class: 'wrong' }, isClean ? `Partitioned: ${groups.map(names).join(' | ')}` : `Cut links: ${links.join('; ')}`);
}

/** @param {Run} run @param {number} row @param {number} selected The node that the reader follows; 0: none. */
function showNodes(run, row, selected) {
  const fields = FIELDS.filter(([field, , level]) => (level <= run.about.level || field === 'term' && run.about.hasRoles)
    && !(run.about.isStore && field === 'applied'));
  const head = make('tr', {}, make('th', {}, 'node'), make('th', {}, run.about.hasRoles ? 'role' : 'state'), fields.map(([, name]) => make('th', {}, name)));
  const lines = run.nodes.map(node => {
    const now = run.state(node, row), before = row > 0 ? run.state(node, row - 1) : now;
    const role = [make('span', { class: 'role' }, now.roleText), ...troublesOf(now).map(trouble => `, ${trouble}`)];
    const cell = (/** @type {string | (Node | string)[]} */ text, /** @type {boolean} */ isNew) => make('td', { class: isNew && 'new' }, isNew ? make('b', {}, text) : text);
    return make('tr', { class: run.node[row] === node && 'now' },
      make('th', { scope: 'row' }, make('button', { type: 'button', class: 'node', 'data-node': node, 'aria-pressed': String(node === selected),
        title: 'Follow this node, and give it a lane' }, 'n' + node)),
      cell(role, before && (before.role !== now.role || before.alive !== now.alive)),
      fields.map(([field]) => cell(fieldText(now, field), before && fieldText(before, field) !== fieldText(now, field))));
  });
  byId('nodes-table').replaceChildren(head, ...lines);
  byId('nodes-notes').replaceChildren(cutLine(run, row) ?? '', ...groupLines(run, row, configurationText), ...groupLines(run, row, sessionsText), ...progressLines(run, row).filter(Boolean));
}

// What each node knows, once for all that agree on it.
/** @param {Run} run @param {number} row @param {(state: any, run: Run, node: number, row: number) => string} textOf */
function groupLines(run, row, textOf) {
  const groups = new Map();
  for (const node of run.nodes) {
    const state = run.state(node, row), text = textOf(state, run, node, row);
    if (state.alive && text) groups.set(text, [...(groups.get(text) ?? []), node]);
  }
  return [...groups].map(([text, nodes]) => make('p', { class: 'quiet' }, groups.size > 1 ? `On ${names(nodes)}: ${text}` : text));
}

// The sessions of clients that the node has opened, and still has in its log.
/** @param {any} state @param {Run} run @param {number} node @param {number} row */
function sessionsText(state, run, node, row) {
  const opened = [...run.log(node, row)].filter(([index, entry]) => entry.isSession && index <= state.applied).sort((a, b) => a[0] - b[0]);
  return opened.length > 0 && `sessions ${opened.map(([, entry]) => entry.text).join(' ')}${state.snapshot > 0 ? ' and those in its snapshot' : ''}`;
}

/** @param {any} state */
function configurationText(state) {
  if (!state.voters) return '';
  const more = [state.outgoing && `outgoing voters ${names(idsOf(state.outgoing))}`, state.learners && `learners ${names(idsOf(state.learners))}`];
  return ['voters ' + names(idsOf(state.voters)), ...more].filter(Boolean).join(', ');
}

/** @param {Run} run @param {number} row */
function progressLines(run, row) {
  return run.nodes.filter(node => run.state(node, row).role === 3).map(leader => {
    const state = run.state(leader, row), peers = idsOf(state.voters).concat(idsOf(state.learners)).filter(peer => peer !== leader);
    const known = peers.map(peer => ({ peer, ...run.progress(leader, peer, row) })).filter(({ match }) => match !== undefined);
    const text = known.map(({ peer, match, next }) => `n${peer} match ${match}${next > 0 ? `, next ${next}` : ''}`).join('; ');
    const target = state.transfer ? ` It is transferring leadership to n${state.transfer}.` : '';
    return (text || target) && make('p', { class: 'quiet' }, `Leader n${leader} tracks ${text || 'no peer yet'}.${target}`);
  });
}

/** @param {any} state @param {string} field */
function fieldText(state, field) {
  if (field === 'vote') return state.vote ? 'n' + state.vote : '–';
  if (field === 'last') return state.last ? `${state.last_term}/${state.last}` : '–';
  return String(state[field]);
}

// ---- the scenario ----

/** @param {Run} run @param {number} row */
function showScript(run, row) {
  /** @type {string} */
  const text = run.about.scenario;
  const section = /** @type {HTMLElement & { run?: Run }} */ (byId('script'));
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
