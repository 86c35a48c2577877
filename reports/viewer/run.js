// run.js - a run: its rows, messages, and the state of each node after each row.
//
// A row is an event: a message arrives, a timer fires, a node crashes. reports/timeline.h lists the
// columns that it is read from.

// A request to a key-value store, and an item that ends one: "put n1 k2 v3 succeeds".
const STORE_VERBS = ['put n', 'get n', 'local-get n', 'delete n', 'cas n', 'call n'];
const STORE_RESULT = new RegExp(`(?:^|, )((?:${STORE_VERBS.join('|')})[^,]+?) (succeeds|returns|finds a mismatch|is refused|has an unknown result)`, 'g');
const ROLES = ['follower', 'pre-candidate', 'candidate', 'leader'];
const LETTERS = ['F', 'P', 'C', 'L'];
const LEVEL_LOG = 2, LEVEL_NODE_H = 4; // What the nodes reveal (sim/base/violation.h).
const INTERVAL_COLUMNS = 4;
const FAULTS = { crash: 'crash', stop: 'crash', restart: 'crash', upgrade: 'crash', shutdown: 'crash', wipe: 'disk', corrupt: 'disk', tear: 'disk', disk: 'disk',
  interrupt: 'crash', pause: 'clock', resume: 'clock', clock: 'clock', drop: 'loss', duplicate: 'loss', disconnect: 'loss',
  partition: 'partition', cut: 'partition', heal: 'partition' };
const ARRIVED = 0, LOST = 64, TRIGGERED = 128; // Kinds of rows.

// The last place in a sorted array whose value is at most `value`; -1: there is none.
function lastUpTo(values, value) {
  let low = 0, high = values.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (values[middle] <= value) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

// The ids in a set of nodes, whose bit i stands for node i.
/** @param {bigint} set @returns {number[]} */
function idsOf(set) {
  const ids = [];
  for (let id = 0; set > 0n; id++, set >>= 1n) if (set & 1n) ids.push(id);
  return ids;
}

// An entry that the statement `start` does not name has this client, and its term and index as its number (scenario_play.c).
const PRELOADED_CLIENT = 65535, PRELOADED_INDEXES = 2 ** 24, PRELOADED_NAME = /\bc65535\.(\d+)/g;

// The name of a command for which the scenario has none. A preloaded one is written as in `start`.
/** @param {number} client @param {number} number */
function commandName(client, number) {
  return client === PRELOADED_CLIENT ? `${Math.floor(number / PRELOADED_INDEXES)}/${number % PRELOADED_INDEXES}` : `c${client}.${number}`;
}

class Run {
  constructor(about, columns) {
    this.about = about;
    for (const { evidence, evidenceDetails } of [about.violation, ...about.warnings]) evidence.forEach((item, i) => Object.assign(item, evidenceDetails[i]));
    /** @type {number} The columns count entries from 1, and the nodes from 1 + origin. */
    this.origin = about.indexOrigin ?? 0;
    const phrases = readPhrases(columns);
    this.readRows(columns, phrases);
    this.readMessages(columns, phrases);
    this.readCells(columns);
    const names = this.readNames(columns);
    this.readLogs(columns, names);
    this.readProgress(columns);
    this.readCuts(columns);
    this.applies = new Applies(columns, names, this.origin, about.gapRow);
    this.loads = this.applies.loads;
    this.printed = { rows: columns.changes('printed_row'), lines: columns.lines('printed_text') };
    this.nodes = Array.from({ length: about.nodes }, (_, i) => i + 1);
    this.markPanic();
  }

  // ---- reading ----

  readRows(columns, phrases) {
    this.step = columns.changes('row_step');
    this.time = columns.changes('row_time');
    const kinds = columns.numbers('row_kind'), distances = columns.numbers('trigger_distance');
    let next = 0;
    this.kind = Uint8Array.from(kinds, kind => kind % TRIGGERED);
    this.triggerDistance = Uint32Array.from(kinds, kind => kind >= TRIGGERED ? distances[next++] : 0);
    this.line = columns.changes('row_line');
    this.count = this.step.length;
    const nodes = columns.numbers('row_nodes');
    this.node = Uint8Array.from(nodes, value => value / (this.about.nodes + 1));
    this.peer = Uint8Array.from(nodes, value => value % (this.about.nodes + 1));
    this.action = columns.texts('row_text', phrases);
    this.caused = columns.texts('row_caused', phrases);
    this.hasClients = phrases.some(phrase => /^(propose|open|read) /.test(phrase[0]) || STORE_VERBS.some(verb => phrase[0].startsWith(verb)));
    this.rowsOf = Array.from({ length: this.about.nodes + 1 }, () => []);
    for (let row = 0; row < this.count; row++) this.rowsOf[this.node[row]]?.push(row);
  }

  readMessages(columns, phrases) {
    const ids = columns.changes('message_id'), links = columns.numbers('message_link');
    const count = ids.length, rows = columns.changes('message_row');
    // The row in which the node sent the packet, as the evidence counts it. It enters the network later if it waits for a write, or
    // if it is a copy.
    const held = columns.numbers('message_held');
    const origin = rows.map((row, i) => held[i] > 0 ? this.rowsAt(this.step[row] - held[i], links[i] >> 7)[0] ?? row : row);
    this.messages = {
      count,
      row: rows,
      origin,
      source: Uint8Array.from(links, link => link >> 7),
      target: Uint8Array.from(links, link => (link >> 1) & 63),
      isCopy: Uint8Array.from(links, link => link & 1),
      end: new Int32Array(count).fill(-1),
      text: columns.texts('message_text', phrases),
    };
    const originals = columns.changes('message_original');
    for (let i = 0, next = 0; i < count; i++) {
      if (!this.messages.isCopy[i]) continue;
      const id = originals[next++], original = lastUpTo(ids, id);
      if (ids[original] === id) origin[i] = origin[original];
    }
    this.readEnds(columns, ids);
  }

  /**
   * A packet ends in the row that names it, in a `drop all`, or in a step that the page omits. For those, `end` is the first row after the gap.
   * @param {Columns} columns @param {Float64Array} ids
   */
  readEnds(columns, ids) {
    const m = this.messages, ended = columns.changes('row_message'), omitted = columns.numbers('omitted_message'), ends = columns.numbers('omitted_end');
    this.message = new Int32Array(this.count).fill(-1);
    /** @type {Map<number, { step: number, isDelivered: boolean }>} */
    this.omittedEnds = new Map();
    let oldest = 0; // All packets before this one have ended.
    const flyingBefore = (/** @type {number} */ row) => {
      const flying = [];
      for (; oldest < m.count && m.row[oldest] < row; oldest++) if (m.end[oldest] < 0) flying.push(oldest);
      return flying;
    };
    for (let row = 0, next = 0; row < this.count; row++) {
      if (row === this.about.gapRow) omitted.forEach((id, at) => {
        for (const i of id > 0 ? [id - 1] : flyingBefore(row)) {
          m.end[i] = row;
          this.omittedEnds.set(i, { step: Math.floor(ends[at] / 2), isDelivered: ends[at] % 2 === 1 });
        }
      });
      if (this.action.startsWith(row, 'drop all')) for (const i of flyingBefore(row)) m.end[i] = row;
      if (this.kind[row] !== ARRIVED && this.kind[row] < LOST) continue;
      const id = ended[next++], index = ids[id - 1] === id ? id - 1 : lastUpTo(ids, id);
      if (ids[index] !== id) continue; // It was sent in steps that the page leaves out.
      this.message[row] = index;
      m.end[index] = row;
    }
  }

  // A panic ends the run before the simulator takes the node down, so the columns still have it as up.
  markPanic() {
    for (let row = this.lastRow; row >= 0 && this.step[row] === this.step[this.lastRow]; row--) {
      const node = this.node[row];
      if (node === 0 || !splitItems(this.caused.get(row)).includes('panics')) continue;
      const { rows, values } = this.cells[node], at = lastUpTo(rows, row);
      rows.splice(at + 1, Infinity, row);
      values.splice(at + 1, Infinity, values[at].map((value, i) => ['alive', 'role'].includes(this.about.fields[i]) ? 0 : value));
      this.cells[node].panicAt = at + 1;
    }
  }

  readCells(columns) {
    const rows = columns.changes('cell_row'), nodes = columns.numbers('cell_node');
    const sets = columns.numbers('cell_fields'), values = columns.words('cell_values');
    const fields = this.about.fields, zeros = fields.map(field => ['voters', 'outgoing', 'learners'].includes(field) ? 0n : 0);
    this.cells = Array.from({ length: this.about.nodes + 1 }, () => ({ rows: [], values: [], panicAt: -1, knownAt: -1, known: null }));
    const now = this.cells.map(() => zeros.slice());
    let at = 0;
    for (let i = 0; i < rows.length; i++) {
      const cell = now[nodes[i]];
      for (let field = 0; field < fields.length; field++) {
        if (!((sets[i] >> field) & 1)) continue;
        const change = values[at++];
        cell[field] = zeros[field] === 0n ? changedWord(cell[field], change) : cell[field] + signed(Number(change));
      }
      this.cells[nodes[i]].rows.push(rows[i]);
      this.cells[nodes[i]].values.push(cell.slice());
    }
    // A node that has not started yet is all zeros, which is no change.
    for (const { rows, values } of this.cells) {
      if (rows[0] === 0) continue;
      rows.unshift(0);
      values.unshift(zeros);
    }
  }

  readLogs(columns, names) {
    const rows = columns.changes('log_row'), nodes = columns.numbers('log_node');
    const from = columns.changes('log_from'), counts = columns.numbers('log_count');
    const types = columns.numbers('entry_type'), terms = columns.changes('entry_term');
    const a = columns.wordChanges('entry_a'), b = columns.wordChanges('entry_b');
    this.logs = Array.from({ length: this.about.nodes + 1 }, () => []);
    this.longestEntry = 0; // In letters, with its term. Configurations do not count.
    let entry = 0, extra = 0;
    const contents = new Set();
    for (let i = 0; i < rows.length; i++) {
      const entries = [];
      for (let j = 0; j < counts[i]; j++, entry++) {
        const e = { term: terms[entry], text: 'no-op', isSession: types[entry] === 2 };
        if (types[entry] !== 0) {
          const client = a[extra], number = b[extra++];
          e.text = types[entry] === 3 ? membersText(client, number)
            : names.get(client + '.' + number) ?? commandName(Number(client), Number(number));
          e.isPreloaded = types[entry] !== 3 && Number(client) === PRELOADED_CLIENT;
          contents.add(e.isPreloaded);
        }
        if (types[entry] !== 3 && !e.isPreloaded) this.longestEntry = Math.max(this.longestEntry, `${e.term} ${e.text}`.length);
        entries.push(e);
      }
      this.logs[nodes[i]].push({ row: rows[i], from: this.origin + from[i], entries });
    }
    this.hasOnlyPreloaded = contents.has(true) && !contents.has(false); // No-ops do not count.
    this.logRows = this.logs.map(changes => changes.map(change => change.row));
    this.knownLogs = [];
  }

  // For each leader and peer the rows in which what it takes the peer to hold has changed.
  readProgress(columns) {
    const rows = columns.changes('progress_row'), links = columns.numbers('progress_link');
    const match = columns.changes('progress_match'), next = columns.changes('progress_next');
    this.progressOf = new Map();
    for (let i = 0; i < rows.length; i++) {
      if (!this.progressOf.has(links[i])) this.progressOf.set(links[i], { rows: [], match: [], next: [] });
      const known = this.progressOf.get(links[i]);
      known.rows.push(rows[i]);
      known.match.push(this.origin + match[i]);
      known.next.push(next[i] && this.origin + next[i]);
    }
  }

  readNames(columns) {
    const clients = columns.changes('name_client'), numbers = columns.changes('name_number');
    const texts = columns.lines('name_text');
    return new Map(texts.map((text, i) => [clients[i] + '.' + numbers[i], text]));
  }

  // The links that are cut, from one row to another.
  readCuts(columns) {
    const rows = columns.changes('cut_row'), sources = columns.numbers('cut_source');
    const targets = columns.words('cut_targets');
    const now = new BigUint64Array(this.about.nodes + 1);
    this.cuts = [];
    for (let i = 0; i < rows.length; i++) {
      now[sources[i]] = targets[i];
      if (rows[i + 1] === rows[i]) continue;
      const last = this.cuts[this.cuts.length - 1];
      if (last && last.to === Infinity) last.to = rows[i];
      if (now.some(set => set !== 0n)) this.cuts.push({ from: rows[i], to: Infinity, sets: now.slice() });
    }
  }

  // ---- questions ----

  // The state of the node after the row, by the names of the fields.
  state(node, row) { return this.stateAt(node, Math.max(0, lastUpTo(this.cells[node].rows, row))); }

  /** @returns {any} */
  stateAt(node, at) {
    const cells = this.cells[node];
    if (cells.knownAt === at) return cells.known;
    const values = cells.values[at], state = cells.known = {};
    cells.knownAt = at;
    this.about.fields.forEach((name, i) => { state[name] = values[i]; });
    for (const name of ['commit', 'last', 'applied', 'durable', 'snapshot']) state[name] &&= this.origin + state[name];
    state.letter = state.alive ? LETTERS[state.role] : '-';
    // At level 0, only a message shows the role, so a node that has just started has none.
    const hasRole = this.about.hasRoles && (this.about.level > 0 || state.term > 0);
    state.roleText = at === cells.panicAt ? 'panicked' : !state.alive ? 'down' : hasRole || state.role === 3 ? ROLES[state.role] : 'up';
    state.sign = hasRole ? state.letter + state.term : state.roleText;
    return state;
  }

  /** Returns the last row in which the state of the node changed while it led, or -1. @param {number} node */
  lastLedRow(node) {
    const { rows, values } = this.cells[node], role = this.about.fields.indexOf('role');
    return rows[values.findLastIndex(cell => cell[role] === 3)] ?? -1;
  }

  /** The lines that the node has logged in the row. @param {number} row @returns {string[]} */
  logged(row) { return this.printed.lines.slice(lastUpTo(this.printed.rows, row - 1) + 1, lastUpTo(this.printed.rows, row) + 1); }

  // { match, next } of the peer at that leader after the row; null: there was no such leader.
  progress(leader, peer, row) {
    const known = this.progressOf.get(leader * 64 + peer), at = known ? lastUpTo(known.rows, row) : -1;
    return at < 0 ? null : { match: known.match[at], next: known.next[at] };
  }

  // The entries of the node's log after the row, by index; those in its snapshot are missing. Callers share the result.
  log(node, row) {
    const state = this.state(node, row), changes = this.logs[node], newest = lastUpTo(this.logRows[node], row);
    const key = [newest, state.snapshot, state.last].join();
    if (this.knownLogs[node]?.key === key) return this.knownLogs[node].entries;
    const entries = new Map();
    this.knownLogs[node] = { key, entries };
    let last = state.last;
    for (let i = newest; i >= 0 && last > state.snapshot; i--) {
      const change = changes[i];
      if (change.from > last) continue;
      for (let index = Math.max(change.from, state.snapshot + 1); index <= last; index++) {
        const entry = change.entries[index - change.from];
        if (entry) entries.set(index, entry);
      }
      last = change.from - 1;
    }
    return entries;
  }

  // The row in which the run ended; of a failed run, that of the failure.
  get lastRow() { return this.count - 1; }

  get isBad() { return Boolean(this.about.check || this.about.failed); }

  // The last row of that step, or of the last step before it.
  rowOfStep(step) { return Math.max(0, lastUpTo(this.step, step)); }

  words(row) {
    const message = this.message[row];
    return this.action.get(row) + (message < 0 ? '' : ' ' + this.messages.text.get(message));
  }

  // The words for the diagram. A node that has waited for its disk acts when the sync ends, so that row names the event that it continues.
  label(row) {
    const trigger = this.trigger(row), message = this.message[trigger];
    if (trigger === row || !this.action.startsWith(row, 'sync ') || this.fault(row)) return this.words(row);
    const event = message < 0 ? this.action.get(trigger) : this.messages.text.get(message);
    return `sync: ${event.split(' ')[0]}`;
  }

  // A client asks a node for something.
  isRequest(row) {
    return !this.isLost(row) && (['propose ', 'open ', 'read '].some(word => this.action.startsWith(row, word)) || this.store.asked.has(row));
  }

  // The operations on a store, by the rows of their requests, answers and refusals. Equal requests get numbers, and are taken to
  // end in order, unless one ends at once.
  get store() {
    if (this.knownStore) return this.knownStore;
    const store = this.knownStore = { asked: new Map(), answered: new Map(), refused: new Map() }, requests = new Map();
    for (let row = 0; row < this.count; row++) {
      const isAsked = STORE_VERBS.some(verb => this.action.startsWith(row, verb)), text = isAsked ? this.action.get(row) : '';
      if (isAsked) {
        if (!requests.has(text)) requests.set(text, { count: 0, open: [] });
        const same = requests.get(text), name = ++same.count === 1 ? text : `${text} (no. ${same.count})`;
        same.open.push(name);
        store.asked.set(row, name);
      }
      if (requests.size === 0 || !STORE_VERBS.some(verb => this.caused.has(row, verb))) continue;
      for (const [, request, result] of this.caused.get(row).matchAll(STORE_RESULT)) {
        const open = requests.get(request)?.open, name = request === text ? open.pop() : open?.shift();
        if (name === undefined || result === 'has an unknown result') continue;
        if (result === 'is refused') store.refused.set(name, row);
        else store.answered.set(row, [...store.answered.get(row) ?? [], name]);
      }
    }
    return store;
  }

  // propose n1 "x=1" session s1: "x=1"; read n2 c1.4: c1.4.
  requestName(row) { return this.store.asked.get(row) ?? /^\w+ \w+ ("[^"]*"|\S+)/.exec(this.action.get(row))?.[1]; }

  answeredNames(row) {
    return this.store.answered.get(row) ?? [...this.caused.get(row).matchAll(/(?:answers|serves the read) ("[^"]*"|[^\s,]+)/g)].map(match => match[1]);
  }

  // The rows in which each operation of a client was asked for, and was answered.
  get operations() {
    if (this.known) return this.known;
    this.known = new Map();
    const note = (name, list, row) => {
      if (!this.known.has(name)) this.known.set(name, { asked: [], answered: [] });
      this.known.get(name)[list].push(row);
    };
    for (let row = 0; row < this.count; row++) {
      if (this.isRequest(row)) note(this.requestName(row), 'asked', row);
      if (this.isAnswer(row)) for (const name of this.answeredNames(row)) note(name, 'answered', row);
    }
    return this.known;
  }

  isAnswer(row) {
    return !this.isLost(row) && (this.caused.has(row, 'answers ') || this.caused.has(row, 'serves the read ') || this.store.answered.has(row));
  }

  // The operations as intervals, sorted by their first row. Those that overlap are in different columns.
  // `to` is -1 if the client never had an answer.
  get intervals() {
    if (this.knownIntervals) return this.knownIntervals;
    const ends = new Array(INTERVAL_COLUMNS).fill(-1);
    this.knownIntervals = [...this.operations].filter(([, { asked }]) => asked.length > 0).map(([name, { asked, answered }]) =>
      ({ name, from: asked[0], to: answered.find(row => row >= asked[0]) ?? -1, lastAsked: asked[asked.length - 1] })).sort((a, b) => a.from - b.from);
    for (const interval of this.knownIntervals) {
      const free = ends.findIndex(end => end < interval.from);
      interval.column = free < 0 ? INTERVAL_COLUMNS - 1 : free;
      ends[interval.column] = Math.max(interval.to, interval.lastAsked);
    }
    this.columnOf = new Map(this.knownIntervals.map(({ name, column }) => [name, column]));
    return this.knownIntervals;
  }

  // What the row has led to, as items: also the value of a read, commands that are not executed, a vote that a node no
  // longer knows, and the configuration that it now acts on.
  items(row) {
    const caused = this.caused.get(row).replace(PRELOADED_NAME, (_, number) => commandName(PRELOADED_CLIENT, Number(number)));
    const items = caused ? splitItems(caused) : [], node = this.node[row];
    const told = items.map(item => item.startsWith('serves the read ') && node > 0 ? `${item}: ${this.valueText(node, row)}` : item);
    for (const { index, skipped } of this.applies.inRow(row)) if (skipped) told.push(`skips entry ${index}: ${skipped}`);
    if (node === 0 || row === 0) return told;
    const before = this.state(node, row - 1), now = this.state(node, row);
    const [, write, cause] = /^interrupt \S+ write (\d+) (\S+)/.exec(this.action.get(row)) ?? [];
    if (write && !now.alive) told.unshift(`n${node} starts, and ${cause === 'kill' ? 'is killed' : 'the power fails'} before it syncs write ${write}`);
    if (now.term === before.term && !now.vote && before.vote) told.push(`forgets its vote for n${before.vote}`);
    if (now.voters && before.voters && ['voters', 'outgoing', 'learners'].some(set => now[set] !== before[set])) told.push(`switches to ${configurationText(now)}`);
    return told;
  }

  // What the state machine of the node shows: the last command that it has executed.
  valueText(node, row) {
    const { applied } = this.state(node, row), log = this.log(node, row);
    for (let index = applied; log.has(index); index--)
      if (!/^(no-op|members )/.test(log.get(index).text)) return `the latest write is ${log.get(index).text} (entry ${index})`;
    return `the state at entry ${applied}`;
  }

  // What kind of fault happens in the row; null: none.
  fault(row) {
    if (this.isLost(row)) return 'loss';
    const [word, , next] = this.action.get(row).split(' ', 3);
    return word === 'sync' ? (next === 'hang' ? 'disk' : null) : FAULTS[word] ?? null;
  }

  // The messages from one node to another, up to the row.
  sentBy(source, target, row) {
    const m = this.messages, found = [];
    for (let i = 0; i < m.count && m.row[i] <= row; i++) if (m.source[i] === source && m.target[i] === target) found.push(i);
    return found;
  }

  isLost(row) { return this.kind[row] >= LOST; }

  // Manual scenarios know no time.
  get hasTime() { return this.time[this.lastRow] > 0; }

  seconds(row) { return (this.time[row] / 1e6).toFixed(6); }

  // The messages that the row has sent, and the copies that appear in it.
  sent(row) {
    const m = this.messages, found = [];
    for (let i = lastUpTo(m.row, row - 1) + 1; i < m.count; i++) if ((m.isCopy[i] ? m.row[i] : m.origin[i]) === row) found.push(i);
    return found;
  }

  // The messages that enter the network in the row.
  leaving(row) {
    const found = [];
    for (let i = lastUpTo(this.messages.row, row); i >= 0 && this.messages.row[i] === row; i--) found.unshift(i);
    return found;
  }

  // The row before it, or behind it, in which the same node takes part; -1: there is none.
  neighbour(row, node, direction) {
    const rows = this.rowsOf[node], at = lastUpTo(rows, row);
    const next = direction > 0 ? at + 1 : rows[at] === row ? at - 1 : at;
    return rows[next] ?? -1;
  }

  // The row of the event that the row works on, which is the row itself unless the node had to wait (triggers.h).
  trigger(row) {
    if (!this.triggerDistance[row]) return row;
    const [earlier] = this.rowsAt(this.step[row] - this.triggerDistance[row], this.node[row]);
    return earlier === undefined ? row : this.trigger(earlier);
  }

  // The events of the node that have this step number: the step itself, if the node took it, and then the faults that follow it.
  rowsAt(step, node) {
    const rows = [];
    for (let row = lastUpTo(this.step, step - 1) + 1; this.step[row] === step; row++) if (this.node[row] === node && !this.isLost(row)) rows.push(row);
    const own = rows.find(row => this.fault(row) === null);
    return own === undefined ? rows : [own, ...rows.filter(row => row !== own)];
  }

  // The row that the event follows from: the one that sent its message, its trigger, or the last one of its node.
  cause(row) {
    const message = this.message[row], node = this.node[row];
    if (message >= 0) return this.messages.origin[message];
    if (this.trigger(row) !== row) return this.trigger(row);
    let before = node > 0 ? this.neighbour(row, node, -1) : -1;
    while (before >= 0 && this.isLost(before)) before = this.neighbour(before, node, -1);
    return before;
  }
}

// "sends vote to n1 n2, applies 1" has two items.
/** @param {string} text */
function splitItems(text) { return text.split(/, (?!or )/); }

function membersText(voters, outgoing) {
  const names = set => idsOf(set).map(id => 'n' + id).join(' ');
  return 'members ' + names(voters) + (outgoing ? ' and ' + names(outgoing) : '');
}
