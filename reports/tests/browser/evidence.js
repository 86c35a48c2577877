// evidence.js - tests that the first screen of a report leads to the bug of a node of host.h. page.js runs these tests.
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { HEAD, recordDrawing, selectedStep, visibleText } from './screen.js';

/**
 * @typedef {import('./screen.js').Harness} Harness
 * @typedef {import('./screen.js').Drawn} Drawn
 * @typedef {{ step: number | null, node: number | null, text: string }} Evidence
 */

const SCREEN = { width: 1400, height: 900 };
const MARK = '#a84e00', ON_MARK = '#ffffff';

/** @param {Harness} harness @param {string} file @param {object} viewport */
async function firstScreen(harness, file, viewport = SCREEN) {
  const page = await harness.open(file, '', { viewport, before: recordDrawing });
  /** @type {{ texts: Drawn[], lines: Drawn[] }} */
  const drawn = await page.evaluate('drawn');
  const { height } = await page.locator('#diagram').boundingBox(), texts = drawn.texts.filter(({ y }) => y > HEAD + 8 && y < height);
  /** @type {Evidence[]} */
  const evidence = JSON.parse(await page.locator('#about').textContent())[0].violation.evidence;
  // Returns the texts in the row of a step, which follow its number.
  const rowOf = (/** @type {number} */ step) => {
    const number = texts.find(({ text, colour }) => text === String(step) && colour !== ON_MARK && colour !== MARK);
    return texts.filter(({ y }) => y === number?.y);
  };
  return { page, texts, rowOf, lines: drawn.lines.filter(({ colour }) => colour === MARK), cited: evidence.filter(item => item.step) };
}

/** @param {Harness} harness @param {string} name @param {string} statements */
function writeScenario({ work }, name, statements) {
  const file = join(work, `${name}.scn`);
  writeFileSync(file, `cluster 3\nmode manual\n${statements}`);
  return file;
}

/**
 * Builds the template of the C SDK with one change.
 * @param {Harness} harness @param {string} name @param {string} from @param {string} to
 */
function templateWith({ root, work }, name, from, to) {
  const library = join(work, `${name}.so`), source = readFileSync(join(root, 'sdk/c/template/node.c'), 'utf8');
  if (!source.includes(from)) throw new Error(`the template lacks "${from}"`);
  execFileSync('cc', ['-shared', '-fPIC', `-I${root}/include`, `-I${root}/sdk/c/include`, '-x', 'c', '-', '-o', library], { input: source.replace(from, to) });
  return library;
}

/**
 * Each item of the evidence is in the list and in the diagram, with the same number.
 * @param {Harness} harness @param {Awaited<ReturnType<typeof firstScreen>>} screen @param {string} name
 */
async function checkEvidence({ check }, { page, texts, cited }, name) {
  const list = (await visibleText(page, '#evidence')).replace(/\s+/g, ' ');
  const steps = (await page.locator('#evidence ol li').allInnerTexts()).map((/** @type {string} */ item) => Number(/step (\d+): /.exec(item)[1]));
  check(steps.length >= 2 && [...new Set(steps)].join() === [...new Set(cited.map(({ step }) => step))].join() && cited.every(({ text }) => list.includes(text)),
    `${name} lists its evidence: ${list}`);
  const unmarked = steps.filter((/** @type {number} */ step, /** @type {number} */ i) => {
    const badge = texts.find(({ text, colour }) => text === String(i + 1) && colour === ON_MARK);
    return !texts.some(other => other !== badge && other.text === String(step) && other.y === badge?.y);
  });
  check(unmarked.length === 0, `${name} marks each cited step on the first screen ${unmarked.join(' ')}`);
  await page.locator('#evidence .jump').first().click();
  check(await selectedStep(page) === steps[0], `${name} links to its first step`);
}

// n1 keeps a command that nobody else has, and commits it much later on the word of the next leader.
const STALE_COMMIT = `timeout n1\nsettle\nisolate n1\npropose n1 "<b>old</b>"\ntimeout n2\nsettle\npropose n2 "new"\nsettle\n${'heartbeat n2\nsettle\n'.repeat(12)}` +
  'heal\nread n2 r1\ndeliver n2 -> n1 append\n';

/** @param {Harness} harness @param {string} observed */
async function readStaleCommit(harness, observed) {
  const { check } = harness, name = `a wrong commit, observing ${observed}`, hasLogs = ['log', 'all'].includes(observed);
  const file = writeScenario(harness, `stale-commit-${observed}`, `set observe ${observed}\n${STALE_COMMIT}`);
  const screen = await firstScreen(harness, harness.report(file, '--node', 'hosted:C12')), { page, texts } = screen;
  const table = await visibleText(page, '#logs'), difference = (await page.locator('#logs-table .difference').allInnerTexts()).join();
  check(difference.startsWith(hasLogs ? '2,1 "<b>old</b>",2 no-op' : '2,"<b>old</b>",no command'), `${name} shows the first difference: ${difference}`);
  check((hasLogs ? /^Logs.*conflict at index 2.*n1.*n2/s : /^Applied commands.*conflict at index 2.*n1.*n2/s).test(table), `${name} shows both nodes`);
  if (hasLogs) check(await page.locator('#logs-table tbody tr:first-child .committed').count() === 2, `${name} shows what n1 has committed`);
  check(await page.locator('#viewer b', { hasText: /^old$/ }).count() === 0, `${name} keeps a command as text`);
  check(texts.some(({ text }) => /^\d+ events hidden/.test(text)), `${name} hides the events between the cited steps`);
  const last = /at step (\d+)/.exec(await visibleText(page, '#place'))?.[1];
  check((await visibleText(page, '#runs button')).endsWith(` ${last} steps`), `${name} counts steps in its tab`);
  await checkEvidence(harness, screen, name);
  await harness.close(page, `stale-commit-${observed}`);
}

/** @param {Harness} harness */
async function readStaleRead(harness) {
  const screen = await firstScreen(harness, harness.report(join(harness.root, 'fuzz/mutants/scenarios/RD12.scn'), '--node', 'hosted:RD12'));
  const packet = await visibleText(screen.page, '#evidence ol li:last-child .packet'), sent = Number(/sent in step (\d+)/.exec(packet)?.[1]);
  const row = screen.rowOf(sent);
  harness.check(/from n2: append-reply/.test(packet) && await selectedStep(screen.page) - sent > 10, `a stale read names the old reply: ${packet}`);
  harness.check(row.length > 0 && screen.lines.some(({ y }) => y === row[0].y - 4), 'and highlights it from its sending');
  await checkEvidence(harness, screen, 'a stale read');
  await harness.close(screen.page, 'stale-read');
}

/**
 * Returns the lines of evidence that the terminal prints, each with the line about its packet.
 * @param {Harness} harness @param {string} file @param {string[]} options
 */
function printedEvidence({ raftsim }, file, ...options) {
  const { stdout } = spawnSync(raftsim, ['replay', file, '--expect', 'pass', ...options], { encoding: 'utf8' });
  return [...stdout.matchAll(/^ {4}(?:step (\d+): |before step 1, )(.*)(?:\n {6}(.*packet from .*))?/gm)].map(([, step, text, packet]) => ({ step: Number(step ?? 0), text, packet }));
}

// The acknowledgement of n3 waits for a sync.
/** @param {Harness} harness */
async function readHeldPacket(harness) {
  const file = join(harness.root, 'fuzz/mutants/scenarios/R09.scn'), { page } = await firstScreen(harness, harness.report(file));
  const [printed] = /sent in step \d+/.exec(printedEvidence(harness, file).filter(item => item.packet).at(-1).packet), line = page.locator('#evidence .packet').last();
  harness.check((await line.innerText()).includes(printed), `a held packet was ${printed}, as in the terminal: ${await line.innerText()}`);
  await line.locator('.jump').click();
  const sent = await page.locator('#sent').innerText();
  harness.check(sent.includes(`held until step ${await selectedStep(page) + 1}`), `and that step lists it: ${sent}`);
  await harness.close(page, 'held-packet');
}

// Several faults share each step number here, and n1 finally counts a late reply from before its restart.
const FAULTS = 'set disk manual\ncut n3 -> n2\ntimeout n1\nsync n1\ndeliver n1 -> n2 vote\nsync n2\ndeliver n2 -> n1 vote-reply\n' +
  'deliver n1 -> n3 append\nsync n3\ndeliver n1 -> n3 vote\ndrop n1 -> n2 append\ncut n2 -> n3\ntransfer n1 -> n2\nheal\ncrash n1\nrestart n1\n' +
  'timeout n1\nsync n1\ndeliver n1 -> n2 vote\nsync n2\ndeliver n2 -> n1 vote-reply\ndeliver n3 -> n1 append-reply\n';

/** @param {Harness} harness */
async function readFaults(harness) {
  const { check } = harness, file = writeScenario(harness, 'faults', FAULTS), printed = printedEvidence(harness, file, '--node', 'mutant:R09');
  const { page, texts } = await firstScreen(harness, harness.report(file, '--node', 'mutant:R09'), { width: 1400, height: 1200 });
  const items = await page.locator('#evidence ol li').allInnerTexts(), numberOf = (/** @type {string} */ text) => 1 + items.findIndex((/** @type {string} */ item) => item.includes(text));
  const missing = printed.filter(({ text, packet }) => numberOf(text) === 0 || (packet && numberOf(/sent in [^:]*/.exec(packet)[0]) === 0));
  check(printed.length > 8 && missing.length === 0, `the report has the evidence of the terminal ${JSON.stringify(missing)}`);
  for (const [words, action] of [['from n3 to n2 were cut', 'cut'], ['late packet', 'deliver'], ['was lost', 'drop'], ['from n2 to n3 were cut', 'cut'],
    ['to transfer', 'transfer'], ['were healed', 'heal'], ['crashed', 'crash']]) {
    const badge = texts.find(({ text, colour }) => text === String(numberOf(words)) && colour === ON_MARK);
    check(texts.some(({ text, y }) => text === action && y === badge?.y), `"${words}" marks its own row, which is not folded`);
  }
  await harness.close(page, 'cited-faults');
}

// The second append waits in the inbox of n2 during a sync, and n2 panics over it after another one.
/** @param {Harness} harness */
async function readPanic(harness) {
  const library = templateWith(harness, 'panics', 'if (reply.accepted) commit_to(',
    'if (last(n) == 2) n->sim.host->panic(n->sim.host, "Boom", "<i>why</i>\\n<img src=x> inner()\\nouter()");\n    if (reply.accepted) commit_to(');
  const file = writeScenario(harness, 'panics', 'set disk manual\ntimeout n1\nsync n1\ndeliver n1 -> n3 vote\nsync n3\nsync n3\ndeliver n3 -> n1 vote-reply\nsync n1\n' +
    'propose n1 "x=1"\nsync n1\ndeliver n1 -> n2 vote\ndeliver n1 -> n2 append nth 2\ndeliver n1 -> n3 append\nsync n2\nsync n2\ncontinue n2\nsync n2\n');
  const { page, texts } = await firstScreen(harness, harness.report(file, '--node', library));
  const event = await page.locator('#event').innerText(), delivered = Number(/Caused by step (\d+): deliver n1 -> n2 nth 2 append/.exec(event)?.[1]);
  harness.check(await selectedStep(page) - delivered > 2 && /from n1: append.*panics/s.test(await visibleText(page, '#evidence')), 'a panic names the packet that had waited');
  harness.check(/<img src=x> inner\(\)\nouter\(\)/.test(await visibleText(page, '#why .backtrace')), 'and shows its backtrace as text');
  harness.check(texts.some(({ text }) => text === 'panics'), 'and its effects');
  harness.check(/^n2\s+panicked/m.test(await page.locator('#nodes').innerText()), 'and the node is no longer up');
  await harness.close(page, 'panic');
}

// No node restarts in this run, so only a probe meets the panic.
/** @param {Harness} harness */
async function readProbePanic(harness) {
  const library = templateWith(harness, 'probed', '    recover(n);', '    recover(n);\n    if (n->term > 0) host->panic(host, "Boom", "why\\nrecover()\\nstart()");');
  const file = writeScenario(harness, 'probed', 'timeout n1\nsettle\npropose n1 "x=1"\nsettle\n');
  const { page } = await firstScreen(harness, harness.report(file, '--node', library));
  harness.check(/would panic after a power loss/.test(await visibleText(page, 'h1')) && /recover\(\)\nstart\(\)/.test(await visibleText(page, '#why .backtrace')),
    'the backtrace of a probe is shown');
  await harness.close(page, 'probe');
}

// A crash and a restart have the number of the step before them. The second vote leaves when a sync completes.
/** @param {Harness} harness */
async function readForgottenVote(harness) {
  const { page, texts } = await firstScreen(harness, harness.report(join(harness.root, 'fuzz/mutants/scenarios/P02.scn'), '--node', 'hosted:P02'));
  const items = await page.locator('#evidence ol li').allInnerTexts();
  for (const [verb, action] of [['crashed', 'crash'], ['started', 'restart']]) {
    const number = String(1 + items.findIndex((/** @type {string} */ item) => item.includes(`n3 ${verb}`)));
    const badge = texts.find(({ text, colour }) => text === number && colour === ON_MARK);
    harness.check(texts.some(({ text, y }) => text === action && y === badge?.y), `"n3 ${verb}" marks the ${action}`);
  }
  harness.check(/sync n3.*Caused by step \d+: deliver n2 -> n3 vote/s.test(await page.locator('#event').innerText()), 'a sync leads to the packet that began it');
  harness.check(await page.locator('#logs-table .asked, #logs-table .difference').count() === 0, 'a vote marks no index of the logs');
  await harness.close(page, 'forgotten-vote');
}

// The duplicate of an old append makes n2 delete an entry.
/** @param {Harness} harness */
async function readDeletedEntry(harness) {
  const { page } = await firstScreen(harness, harness.report(join(harness.root, 'fuzz/mutants/scenarios/R01.scn'), '--node', 'hosted:R01'));
  const table = await visibleText(page, '#logs-table .earlier'), cells = await page.locator('#logs-table :is(.earlier, .earlier + tr) .difference').allInnerTexts();
  harness.check(/^n2\s+after step \d+/.test(table) && /"x=2",$/.test(cells.join()), `a deleted entry is shown in the earlier log of its node: ${table}`);
  await page.locator('#evidence .packet', { hasText: 'a duplicate' }).locator('.jump').click();
  harness.check(/propose n1 "x=1"/.test(await page.locator('#event .words').innerText()), 'a duplicate leads to the sending of its original');
  await harness.close(page, 'deleted-entry');
}

/** @param {Harness} harness */
async function readStall(harness) {
  const screen = await firstScreen(harness, harness.report(join(harness.root, 'fuzz/mutants/scenarios/L05.scn'), '--node', 'hosted:L05')), { page, cited } = screen;
  const waits = await visibleText(page, '#why article');
  harness.check(/^What the cluster waits for\s+\S/.test(waits), `a stall that its scenario expects shows what the cluster waits for: ${waits}`);
  harness.check(await selectedStep(page) === cited.at(-1)?.step, 'and opens at its repeating exchange');
  await checkEvidence(harness, screen, 'a stall');
  await harness.close(page, 'stall');
}

// The shrinker's comment on a `settle` sums up many steps.
/** @param {Harness} harness */
async function readNotes(harness) {
  const file = join(harness.work, 'notes.scn'), original = writeScenario(harness, 'long-notes', `node hosted:C12\n${STALE_COMMIT}`);
  spawnSync(harness.raftsim, ['shrink', original, '-o', file]);
  appendFileSync(file, '# Shrunk from seed 11, in which this finding has a witness.\n# Shrinking was cut short.\n');
  const { page, texts } = await firstScreen(harness, harness.report(file), { width: 1400, height: 1600 });
  const notes = texts.filter(({ text }) => /leads term|steps down|(at|includes|after) step|[Ss]hrinking was/.test(text));
  const signOf = (/** @type {Drawn} */ note) => texts.find(({ text, y }) => y === note.y && /^[LF]\d$/.test(text))?.text;
  harness.check(/#.*leads term 2/.test(readFileSync(file, 'utf8')) && notes.map(signOf).join() === 'L1,L2,F2',
    `notes stand in the rows in which roles change: ${notes.map(note => `${note.text} (${signOf(note)})`).join(', ')}`);
  harness.check(await visibleText(page, '#remark') === 'Shrinking was cut short.' && !/Shrinking/.test(await page.locator('#event').innerText()),
    'a remark on the file is no caption of a step');
  await harness.close(page, 'notes');
}

// A vote takes the template two syncs, and its effects show in the row of the second one.
/** @param {Harness} harness */
async function readSyncs(harness) {
  const library = templateWith(harness, 'syncs', '', ''), file = writeScenario(harness, 'syncs', 'timeout n1\nsettle\n');
  const { page, texts } = await firstScreen(harness, harness.report(file, '--node', library));
  harness.check(texts.some(({ text }) => text === 'sends vote-reply to n1') && !texts.some(({ text }) => /^(begins|durable:) sync/.test(text)),
    'the numbers of syncs do not displace the effects of a row');
  harness.check(texts.some(({ text }) => text === 'sync: timeout'), 'a sync names the event that it continues');
  await harness.close(page, 'syncs');
}

// The run continues in search of the violation that the scenario expects.
/** @param {Harness} harness */
async function readEarlierViolation(harness) {
  const file = writeScenario(harness, 'earlier', `${STALE_COMMIT}heartbeat n2\nsettle\nexpect violation election-safety\n`);
  const { page } = await firstScreen(harness, harness.report(file, '--node', 'hosted:C12'), { width: 600, height: 900 });
  harness.check(await visibleText(page, '#evidence') !== '', 'a narrow window begins with the evidence');
  await page.keyboard.press('v');
  harness.check(/n2 -> n1 append/.test(await page.locator('#event .words').innerText()), 'a report ends at its violation');
  await harness.close(page, 'narrow');
}

// n3 votes twice in term 1, and later both candidates lead it.
/** @param {Harness} harness */
async function readHarm(harness) {
  const file = writeScenario(harness, 'harm', 'timeout n1\ntimeout n2\ndeliver n2 -> n3 vote\ncrash n3\nrestart n3\ndeliver n1 -> n3 vote\nsettle\n');
  const { page } = await firstScreen(harness, harness.report(file, '--node', 'mutant:P02'));
  await page.keyboard.press('End');
  const last = await selectedStep(page), place = await visibleText(page, '#place');
  await page.keyboard.press('Home');
  await page.locator('#to-violation').click();
  harness.check(place === `at step ${last}` && await selectedStep(page) === last, `the header and the button name the step of the failure: ${place}`);
  harness.check(/suspect vote-once/.test(await page.locator('body').innerText()), 'the report lists the earlier warning');
await harness.close(page, 'harm');
}

// n2 refuses a command, and n3 logs markup instead of committing.
/** @param {Harness} harness */
async function readLoggedStall(harness) {
  const library = templateWith(harness, 'logs', 'if (reply.accepted) commit_to(',
    'if (n->sim.config.id == 3) raftsim_log(&n->sim, "<img src=x> removed");\n    else if (reply.accepted) commit_to(');
  const file = writeScenario(harness, 'logs', 'set stall-limit 2\npropose n2 "x=1"\ntimeout n1\nsettle\nliveness\n');
  const { page } = await firstScreen(harness, harness.report(file, '--node', library));
  harness.check(/^observed: /.test(await visibleText(page, '#observation')), 'a stall shows what was observed');
  harness.check(/n3: <img src=x> removed/.test(await page.locator('#log-lines').innerText()), 'and its log lines as text');
  await page.keyboard.press('Home');
  const event = await page.locator('#event').innerText();
  harness.check(/n2 refuses "x=1"/.test(event) && !/no reply/.test(event), 'a refusal is a reply');
  await harness.close(page, 'logged-stall');
}

/** @param {Harness} harness */
async function readIntervals(harness) {
  const { root, work } = harness, library = join(work, 'store.so'), includes = ['include', 'sdk/c/include', 'sdk/c/template'].map(path => `-I${root}/${path}`);
  execFileSync('cc', ['-shared', '-fPIC', ...includes, '-DBUG="stale-get"', join(root, 'tests/data/kv_store.c'), '-o', library]);
  const { page } = await firstScreen(harness, harness.report(join(root, 'tests/checks/key_value/deposed.scn'), '--node', library));
  const text = await visibleText(page, '#intervals');
  harness.check(/k1 v2 succeeds.*k1 v4 succeeds.*k1 returns v2/s.test(text), `a store's finding draws its operations: ${text}`);
  const [old, newer, get] = await Promise.all([0, 1, 2].map(nth => page.locator('.interval').nth(nth).boundingBox()));
  harness.check(old.x + old.width < newer.x && newer.x + newer.width < get.x, 'one after the other');
  await page.locator('#evidence li', { hasText: 'a partition' }).locator('.jump').click();
  harness.check(/(isolate|partition) /.test(await page.locator('#event').innerText()), 'a partition is cited in its own row');
  await page.locator('#intervals li').first().locator('a, button').click();
  harness.check(/The client sent put n1 k1 v2 at/.test(await page.locator('#event').innerText()), 'the reply to a put links to its request');
  await harness.close(page, 'intervals');
}

/** @param {Harness} harness */
async function readDeposedServer(harness) {
  const project = join(harness.work, 'server'), bug = join(harness.root, 'tests/executables/bugs/local_read');
  execFileSync(harness.raftsim, ['new-node', 'server', project]);
  execFileSync('patch', ['-s', '-p1', '-d', project, '-i', `${bug}.patch`]);
  const { page } = await firstScreen(harness, harness.report(`${bug}.scn`, '--node', join(project, 'sample.server')));
  const roles = await page.locator('#nodes').innerText();
  harness.check(roles.match(/^n\d\s+leader/gm)?.length === 2, `a deposed server is drawn as a leader while it names itself: ${roles}`);
  await harness.close(page, 'deposed-server');
}

// The first node that starts an election raises an exception.
/** @param {Harness} harness */
async function readPanickedServer(harness) {
  const project = join(harness.work, 'panicking'), source = join(project, 'server.py'), file = join(project, 'panic.scn');
  execFileSync(harness.raftsim, ['new-node', 'server', project]);
  writeFileSync(source, readFileSync(source, 'utf8').replace('self.begin_term(self.term + 1, self.name)', 'raise KeyError("term")'));
  writeFileSync(file, 'cluster 3\nrun 3s\n');
  const { page } = await firstScreen(harness, harness.report(file, '--node', join(project, 'sample.server')));
  const [name] = /n\d/.exec(await visibleText(page, 'h1')), states = await page.locator('#nodes').innerText();
  harness.check(new RegExp(`^${name}\\s+panicked`, 'm').test(states) && await visibleText(page, '#outcome') === 'panic', `a server that has panicked is not up: ${states}`);
  await harness.close(page, 'panicked-server');
}

/** @param {Harness} harness */
export async function readHostedFailures(harness) {
  for (const observed of ['calls', 'role', 'log', 'all']) await readStaleCommit(harness, observed);
  for (const read of [readStaleRead, readHeldPacket, readFaults, readPanic, readProbePanic, readForgottenVote, readDeletedEntry, readNotes, readSyncs,
    readEarlierViolation, readHarm, readStall, readLoggedStall])
    await read(harness);
  await readIntervals(harness);
  if (process.arch === 'x64') for (const read of [readDeposedServer, readPanickedServer]) await read(harness);
}
