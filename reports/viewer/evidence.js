/// <reference path="dom.js" />
/// <reference path="run.js" />
/// <reference path="why.js" />
// evidence.js - finds the events that a violation cites (struct violation), and the packets that led to them.

/**
 * `row` is -1 if the page does not have the step. `trigger` is the row of the event that the step works on (triggers.h), and
 * `messages` are the packets that were delivered in either row, or that an item names. `texts` are the items that cite the row.
 * @typedef {{ number: number, step: number, node: number, texts: string[], row: number, trigger: number, messages: number[] }} Citation
 * No rule has cited an item that is aside, such as a fault. Its packet arrived in `receivedStep`, after the node `restarted` had done so.
 * @typedef {{ step: number, node: number, text: string, isAside?: boolean, receivedStep?: number, restarted?: number }} Item
 */

// Faults and restarts do not count as steps, so they share their number with the step before them. Their words (fault_history.c)
// distinguish them. A crash within a step is drawn in the row of that step, and a duplication has no row.
/** @type {[RegExp, RegExp][]} */
const UNCOUNTED = [[/^n\d+ (crashed|stopped|lost power|was killed|went down|was shut down)/, /^(crash|stop|interrupt) (?!\S+ before )/],
  [/^n\d+ (restarted|recovered|started(?! an? ))/, /^(restart|upgrade|start|join) /],
  [/^(a partition|the links from) /, /^(partition|isolate|cut) /], [/^(all links were|the link between .* was) healed/, /^(heal|end faults)/],
  [/^(a packet from n\d+ to n\d+ was|\d+ packets were) lost/, /^drop n/], [/^all packets in flight were lost/, /^drop all/],
  [/^a packet from n\d+ to n\d+ was duplicated/, /^duplicate /], [/^the (wall )?clock of /, /^clock /], [/^n\d+ was paused/, /^pause /],
  [/^the disk of n\d+ hung/, /^sync \S+ hang/], [/^the disk of n\d+ was corrupted/, /^corrupt /], [/^n\d+ lost its whole disk/, /^wipe /],
  [/^a start of n\d+ was interrupted/, /^interrupt /], [/^a write of n\d+ failed/, /^disk \S+ fail/], [/^n\d+ changed to its other build/, /^upgrade /],
  [/^a connection of .* was silenced/, /^silence /], [/^the connection of .* was reset/, /^disconnect /], [/^all machines were suspended/, /^suspend /]];

const BEFORE_FIRST_STEP = /^before step 1, /, LATE_PACKET = /^n\d+ received a late packet/;

/** @param {string} text */
const uncountedAction = text => UNCOUNTED.find(([words]) => words.test(text))?.[1];

/** @param {Run} run @param {{ step: number, node: number, text: string }} item */
function citedRow(run, { step, node, text }) {
  const own = node ? run.rowsAt(step, node) : [], action = uncountedAction(text), first = lastUpTo(run.step, step - 1) + 1;
  // A fault of the network is cited without a node, although its row may have one.
  const rows = !node ? Array.from({ length: lastUpTo(run.step, step) + 1 - first }, (_, i) => first + i) : own;
  return rows.filter(row => action?.test(run.action.get(row))).pop() ?? own[0] ?? (run.step[first] === step ? first : -1);
}

/** @param {Run} run */
const isStall = run => run.about.check === 'progress';

/** The other items are facts of the state. @param {Item} item */
const hasPlace = item => item.step > 0 || BEFORE_FIRST_STEP.test(item.text);

/** Returns the packet that was delivered in the step, or -1. @param {Run} run @param {number} step */
function receivedIn(run, step) {
  for (let row = lastUpTo(run.step, step - 1) + 1; run.step[row] === step; row++) if (run.kind[row] === ARRIVED) return run.message[row];
  return -1;
}

/**
 * Returns the evidence that has a step, in time order. A panic, a breach of contract and a failure without such evidence also
 * cite the last event. The early warnings that the run has continued past are cited too, with their own evidence.
 * @param {Run} run @returns {Citation[]}
 */
function citationsOf(run) {
  /** @param {Item[]} list */
  const locate = list => list.filter(hasPlace).map(item => ({ ...item, step: item.step ?? 0, text: item.text.replace(BEFORE_FIRST_STEP, '') }))
    .map(item => ({ ...item, row: citedRow(run, item) }));
  const items = locate(run.about.violation.evidence), ofRule = items.filter(item => !item.isAside);
  for (const { evidence, step, signature, text, cause } of run.about.warnings) {
    const lines = [`An earlier step that may explain the failure: suspect ${signature}: ${text}`, ...cause ? [`Its usual cause: ${cause}`] : []];
    items.push(...locate([...evidence, ...lines.map(line => ({ step, node: 0, text: line }))]));
  }
  const lacksEnd = ofRule.length === 0 || (['panic', 'contract'].includes(run.about.check) && ofRule.every(item => item.step < run.step[run.lastRow]));
  if (lacksEnd && run.isBad && !isStall(run) && !run.about.check.startsWith('machine-')) {
    let row = run.lastRow;
    while (row > 0 && run.isLost(row)) row--;
    const effects = run.items(row).join(', '), text = run.words(row) + (effects && `: ${effects}`);
    items.push({ step: run.step[row], node: run.node[row], row, text: run.about.check ? text : `The last ${run.about.crashedNode ? 'complete ' : ''}event: ${text}` });
  }
  /** @type {Citation[]} */
  const citations = [];
  for (const { step, node, row, text, isAside, receivedStep } of items.sort((a, b) => a.step - b.step || a.row - b.row)) {
    const last = citations.at(-1);
    if (last?.step !== step || last.row !== row) citations.push({ number: citations.length + 1, step, node, row, texts: [], trigger: run.trigger(row), messages: [] });
    const citation = citations[citations.length - 1];
    if (!citation.texts.includes(text)) citation.texts.push(text);
    const isHandled = row >= 0 && (!node || run.node[row] === node) && (isAside ? LATE_PACKET.test(text) : !uncountedAction(text));
    const messages = [receivedStep ? receivedIn(run, receivedStep) : -1, ...isHandled ? [run.message[citation.trigger], run.message[row]] : []];
    citation.messages = [...new Set([...citation.messages, ...messages])].filter(message => message >= 0);
  }
  return citations;
}

/**
 * Returns the packets that the diagram highlights. A reply confirms a read only if the packet that it answers left after the read
 * began, so for a read these include that packet.
 * @param {Run} run @param {Citation} citation
 */
function highlightedMessages(run, { messages }) {
  if (!['linearizable-reads', 'read-quorum', 'leader-lease'].includes(run.about.check)) return messages;
  const m = run.messages;
  return messages.flatMap(reply => {
    const request = run.message[run.trigger(m.origin[reply])];
    return request >= 0 && m.source[request] === m.target[reply] && m.target[reply] === run.about.violation.fields.node ? [reply, request] : reply;
  });
}

/**
 * Returns the nodes that the failure names, in its message or in the evidence of its rule.
 * @param {Run} run @returns {number[]}
 */
function involvedNodes(run) {
  const { violation, crashedNode } = run.about;
  const cited = violation.evidence.map((/** @type {Item} */ item) => !item.isAside && item.node);
  return [...new Set([...violation.nodes, crashedNode, ...cited])].filter(node => run.nodes.includes(node));
}

/** @param {Run} run @param {Citation} citation @param {number} message */
function packetLine(run, citation, message) {
  const m = run.messages, sent = m.origin[message], end = m.end[message];
  const restarted = run.about.violation.evidence.find((/** @type {Item} */ item) => item.receivedStep === run.step[end])?.restarted;
  return make('p', { class: 'packet' }, `packet from n${m.source[message]}: `, make('code', {}, m.text.get(message)), m.isCopy[message] === 1 && ' (a duplicate)',
    ', sent in ', stepLink(run, sent), restarted > 0 && `, before n${restarted} restarted`, end !== citation.row && [', received in ', stepLink(run, end)]);
}

/** @param {Run} run @param {Citation[]} citations */
function evidenceCard(run, citations) {
  const listed = new Set();
  const items = citations.map(citation => {
    const { number, step, row, texts } = citation;
    // The evidence of a stall or a late packet quotes the labels itself, and the age of a repeated packet says nothing.
    const isQuoted = (isStall(run) && run.message[row] >= 0) || texts.every(text => LATE_PACKET.test(text));
    const messages = isQuoted ? [] : citation.messages.filter(message => !listed.has(message));
    const place = step > 0 ? `step ${step}` : 'before step 1';
    for (const message of messages) listed.add(message);
    return make('li', {}, make('b', { class: 'badge' }, number), make('p', {}, row >= 0 ? jump(row, place) : place, ': ', texts[0]),
      texts.slice(1).map(text => make('p', {}, text)), messages.map(message => packetLine(run, citation, message)));
  });
  const facts = run.about.violation.evidence.filter((/** @type {Item} */ item) => !hasPlace(item))
    .map((/** @type {Item} */ item) => make('li', {}, item.text));
  if (run.about.search) facts.push(make('li', {}, run.about.search));
  return items.length + facts.length > 0 &&
    make('article', { id: 'evidence', class: 'whole' }, items.length > 0 && make('ol', {}, items), facts.length > 0 && make('ul', {}, facts));
}
