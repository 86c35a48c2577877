// layout.js - tests that a report is readable for any cluster in any window, that its table of logs follows the reader, and that its
// controls do what they say. page.js runs these tests. All runs are short scenarios, so none needs a search.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { drawnTexts, HEAD, recordDrawing, selectedStep, visibleText } from './screen.js';

/**
 * @typedef {import('./screen.js').Harness} Harness
 * @typedef {import('./screen.js').Page} Page
 */

const WINDOWS = [{ width: 390, height: 844 }, { width: 1024, height: 768 }, { width: 1366, height: 768 }];

/** @param {string} node @param {string} name @param {number} count */
const proposals = (node, name, count) => Array.from({ length: count }, (_, i) => `propose ${node} "${name}=${i + 1}"\n`).join('');

/**
 * n12 keeps a command at index 12 that nobody else has, and commits it on the word of n14, whose log ends at index 27.
 * @param {Harness} harness @param {number} nodes
 */
function conflictReport({ work, report }, nodes) {
  const file = join(work, `conflict-${nodes}.scn`);
  writeFileSync(file, `cluster ${nodes}\nmode manual\ntimeout n12\nsettle\n${proposals('n12', 'x', 10)}settle\nisolate n12\npropose n12 "old"\n` +
    `timeout n14\nsettle\n${proposals('n14', 'y', 15)}settle\nheartbeat n14\nsettle\nheal\nread n14 r1\ndeliver n14 -> n12 append\n`);
  return report(file, '--node', 'hosted:C12');
}

/** @param {Page} page @param {string} hash */
async function navigate(page, hash) {
  await page.evaluate((/** @type {string} */ address) => new Promise(resolve => {
    addEventListener('hashchange', resolve, { once: true });
    location.hash = address;
  }), hash);
}

/** @param {Page} page @returns {Promise<number[]>} */
const shownIndexes = async page => (await page.locator('#logs-table thead th').allInnerTexts()).slice(1).map(Number);

/** @param {Harness} harness @param {Page} page @param {number} nodes @param {string} name */
async function checkReadable({ check }, page, nodes, name) {
  const texts = await drawnTexts(page), { width, height } = await page.locator('#diagram canvas').boundingBox();
  const heads = texts.filter(({ y, text }) => y < HEAD / 2 && /^(n|\+)\d+$/.test(text)).sort((a, b) => a.left - b.left), names = heads.map(({ text }) => text);
  check(names.includes('n12') && names.includes('n14') && names.length - 1 + Number(names.at(-1)) === nodes, `${name}: the failing nodes have lanes, and all others are counted: ${names}`);
  check(heads.every((head, i) => i === 0 || head.left >= heads[i - 1].right + 2), `${name}: no names overlap`);
  const rows = texts.filter(({ y }) => y > HEAD && y < height), events = rows.filter(({ text }) => / -> /.test(text));
  check(events.length >= 5 && events.every(({ text }) => /n\d+ -> n\d+ (nth \d+ )?append(-reply)?\b(?!-)/.test(text)), `${name}: each event has its link and type: ${events[0]?.text}`);
  check(rows.every(({ left, right }) => left >= 0 && right <= width), `${name}: all text is within the diagram`);
  check(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name}: the page is no wider than its window`);
  const parts = await Promise.all(['#diagram', '#logs', '#overview'].map(selector => page.locator(selector).boundingBox()));
  check(parts.every(box => box.y >= 0 && box.y + box.height <= page.viewportSize().height + 1), `${name}: the diagram, the logs and the timeline are in view`);
}

/** @param {Harness} harness @param {string} file @param {number} nodes */
async function readLargeCluster(harness, file, nodes) {
  const page = await harness.open(file, '', { before: recordDrawing }), last = await selectedStep(page);
  for (const [i, size] of WINDOWS.entries()) {
    const name = `${nodes} nodes at ${size.width} px`, step = last - 100 - i;
    await page.setViewportSize(size);
    await page.waitForFunction(() => document.querySelector('canvas').width === document.querySelector('#diagram').clientWidth);
    await navigate(page, `step=${step}`);
    await checkReadable(harness, page, nodes, name);
    harness.check(await visibleText(page, '#logs-title') === `Logs after step ${step}`, `${name}: the logs are those of the selected step`);
    await page.keyboard.press('v');
    const cells = await page.locator('#logs-table .difference').allInnerTexts();
    harness.check(/^12,.*1 "old".*2 no-op/.test(cells.join()) && await visibleText(page, '#logs-difference') === 'conflict at index 12', `${name}: the conflict is shown: ${cells}`);
  }
  await page.locator('button.node', { hasText: /^n9$/ }).click();
  harness.check((await drawnTexts(page)).some(({ text, y }) => text === 'n9' && y < HEAD / 2) && /\bn9\b/.test(await page.locator('#logs-table').innerText()),
    'a followed node gets a lane and a log');
  await harness.close(page, `nodes-${nodes}`);
}

/** @param {Harness} harness @param {string} file */
async function pageThroughLogs({ open, check, close }, file) {
  const page = await open(file, '', { viewport: WINDOWS[2] }), seen = new Set();
  await page.locator('#logs-slider').press('Home');
  for (let turn = 0; turn < 27 && !seen.has(27); turn++) {
    for (const index of await shownIndexes(page)) seen.add(index);
    await page.locator('#logs-next').click();
  }
  check(seen.size === 27 && await page.locator('table', { hasText: 'no-op' }).count() <= 1, `one table reaches all 27 indexes: ${[...seen]}`);
  await page.locator('#logs-difference').click();
  check((await shownIndexes(page)).includes(12), 'its heading leads back to the conflict');
  await page.locator('#logs-follow').click();
  await page.locator('#query').fill('appends "y=15"');
  await page.locator('#query').press('Enter');
  check((await shownIndexes(page)).includes(27) && /2 "y=15"/.test(await page.locator('#logs-table .now').innerText()), 'and its columns follow the events');
  await close(page, 'logs');
}

/** @param {Harness} harness @param {string} file */
async function useControls({ open, check, close }, file) {
  const page = await open(file, '#run=-1&step=x&beside=0.5', { viewport: { width: 1366, height: 600 }, before: recordDrawing });
  check(await selectedStep(page) > 1, 'a malformed address opens the failure');
  page.once('dialog', (/** @type {any} */ dialog) => dialog.accept('step 333'));
  await page.keyboard.press('g');
  check(await selectedStep(page) === 333, 'g takes "step 333"');
  const { x, y, height } = await page.locator('#diagram').boundingBox(), scrolled = () => page.evaluate(() => document.querySelector('#diagram').scrollTop);
  const before = await scrolled();
  await page.mouse.click(x + 500, y + height - 20);
  const clicked = await selectedStep(page);
  check(clicked > 333 && await scrolled() === before, 'a click leaves the diagram where it is');
  check((await visibleText(page, '#event h2')).startsWith(`Step ${clicked} `), 'and brings its event into view');
  await page.locator('#runs button').last().click();
  await page.locator('#runs button').first().click();
  check(await selectedStep(page) === clicked, 'a run keeps its step while another one is shown');
  for (const [query, count] of [['term:(', 0], ['index:[', 0], ['"n14 leads"', 1], ['leads node:n14', 1], ['step:1 n12', 1], ['step:1 n1', 0]]) {
    await page.locator('#query').fill(query);
    check(parseInt(await page.locator('#hits').innerText()) === count, `a search for ${query} finds ${count}`);
  }
  await page.locator('#help-open').click();
  check(await page.locator('#help').evaluate((/** @type {Element} */ help) => help.scrollHeight > help.clientHeight && help.scrollTop === 0), 'the keys open at their beginning');
  await page.keyboard.press('Escape');
  await page.clock.install();
  await page.locator('#copy-link').dblclick();
  await page.getByText('Copied').waitFor();
  await page.clock.runFor(5000);
  check(await page.locator('#copy-link').innerText() === 'Copy link', 'a button that was clicked twice gets its label back');
  await page.locator('#theme').click();
  await page.setViewportSize({ width: 683, height: 768 });
  await page.reload();
  await page.waitForSelector('#viewer:not([hidden])');
  check(await page.evaluate(() => document.documentElement.dataset.theme) === 'dark', 'the theme outlasts a reload');
  check(await visibleText(page, '#logs-title') === `Logs after step ${clicked}`, 'a link to a step scrolls a narrow window to it');
  const top = await page.evaluate(() => scrollY);
  await page.keyboard.press('PageDown');
  await page.waitForFunction((/** @type {number} */ old) => scrollY > old, top);
  await close(page, 'controls');
}

// The report is written in one directory, and its commands run in another. The crash comes before the first step.
/** @param {Harness} harness */
async function runCommands({ raftsim, work, open, check, close }) {
  const cwd = join(work, 'it\'s here');
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'a.scn'), 'cluster 3\nmode manual\ncrash n3\ntimeout n1\nsettle\nisolate n1\npropose n1 "put a 1"\ntimeout n2\nrestart n3\ntimeout n2\nsettle\n');
  execFileSync(raftsim, ['report', 'a.scn', '--machine', 'kv', '--check', 'all,-progress'], { cwd });
  const page = await open(join(cwd, 'a.html'), '', {}), commands = await page.locator('#commands code').allInnerTexts();
  const statuses = commands.map((/** @type {string} */ command) => spawnSync('sh', ['-c', command], { cwd: work }).status);
  check(await selectedStep(page) === 0 && statuses.join() === '0,0', `the commands of step 0 work in any directory: ${commands[1]}`);
  check(/--machine kv/.test(commands[0]) && /--check \S*-progress/.test(commands[0]), 'and have the options of the report');
  await close(page, 'commands');
}

/** @param {Harness} harness */
async function followNotes({ root, report, open, check, close }) {
  const page = await open(report(join(root, 'scenarios/paper/figure-8.scn')), '', { viewport: WINDOWS[2], before: recordDrawing });
  await page.keyboard.press('s');
  await page.keyboard.press('s');
  const logs = (await page.locator('#logs-table tbody tr').allInnerTexts()).map((/** @type {string} */ row) => row.match(/no-op|"x=1"/g).length);
  check((await visibleText(page, '#event .caption')).startsWith('(a) ') && logs.join() === '3,2,1,1,1', `note (a) of figure 8 stops at the logs of (a): ${logs}`);
  check((await drawnTexts(page)).some(({ text, y }) => text.startsWith('(a) ') && y > HEAD), 'and stands above its events');
  await page.keyboard.press('Home');
  const [first, total] = (await page.locator('#story-count').innerText()).match(/\d+/g).map(Number), counts = [];
  for (let i = first; i < total; i++) {
    await page.keyboard.press('s');
    counts.push(await page.locator('#story-count').innerText());
  }
  check(counts.length > 3 && counts.every((text, i) => text === `note ${first + i + 1} of ${total}`), `each next note counts as one: ${counts}`);
  await close(page, 'figure-8');
}

/**
 * n1 commits entry 12 of an earlier term. n4 has another entry 2, and n5 has none at all.
 * @param {Harness} harness
 */
async function readHint({ work, report, open, check, close }) {
  const file = join(work, 'hint.scn');
  writeFileSync(file, `cluster 5\nmode manual\nset batch-max 1\n${['n1', 'n2'].map(node => `start ${node} term 3 log 1/1 3/2..3/12\n`).join('')}` +
    'start n3 term 3 log 1/1 3/2..3/11\nstart n4 term 3 log 1/1 2/2\npartition {n1 n2 n3} {n4 n5}\ntimeout n1\nsettle\n');
  const page = await open(report(file, '--node', 'mutant:C01'), '', {}), hint = await visibleText(page, '#logs-difference');
  check(/entry 12\b/.test(await visibleText(page, 'h1')) && hint === 'failure at index 12', `the hint is about the index of the failure: ${hint}`);
  await close(page, 'hint');
}

/** @param {Harness} harness */
async function readPreloaded({ root, report, open, check, close }) {
  const page = await open(report(join(root, 'scenarios/paper/figure-7.scn')), '', { viewport: WINDOWS[2] });
  const rows = await page.locator('#logs-table tbody tr').allInnerTexts(), last = rows.at(-1).replace(/\s+/g, ' ').trim();
  check((await shownIndexes(page)).includes(12) && last.endsWith(' 1 1 1 2 2 2 3 3 3 3 3'), `the logs of figure 7 are whole: ${last}`);
  await close(page, 'figure-7');
  const applied = await open(report(join(root, 'fuzz/mutants/scenarios/C01.scn')), '#step=17', {});
  check(/answers 2\/2/.test(await applied.locator('#event').innerText()), 'an effect names a preloaded entry by its term and index');
  await close(applied, 'preloaded');
}

/** @param {Harness} harness */
async function followLogRows({ work, report, open, check, close }) {
  const file = join(work, 'rows.scn');
  writeFileSync(file, 'cluster 7\nmode manual\ntimeout n7\nsettle\n' + proposals('n7', 'x', 12) + 'timeout n1\ntimeout n6\nheartbeat n7\n');
  const page = await open(report(file), '', { viewport: { width: 1366, height: 500 } }), hidden = [];
  for (const key of ['End', 'ArrowUp', 'ArrowUp']) {
    await page.keyboard.press(key);
    const [box, head, row] = await Promise.all(['#logs-box', '#logs thead th >> nth=0', '#logs .now'].map(selector => page.locator(selector).boundingBox()));
    if (row.y < head.y + head.height - 1 || row.y + row.height > box.y + box.height + 1) hidden.push(await page.locator('#logs .now th').innerText());
  }
  check(hidden.length === 0, `a low window shows the log of each event's node ${hidden}`);
  await close(page, 'log-rows');
}

// The heading of a gallery is the name of its directory.
/** @param {Harness} harness */
async function readOnPhone({ raftsim, work, open, check, close }) {
  const name = 'scenarios_whose_directory_has_a_long_name', viewport = WINDOWS[0];
  mkdirSync(join(work, name));
  writeFileSync(join(work, name, 'a.scn'), `title "${name}"\ncluster 3\nset pre-vote on\nclock n1 slow 50\nisolate n1\nrun 2s\n`);
  execFileSync(raftsim, ['report', name, '-o', 'phone'], { cwd: work });
  const gallery = await open(join(work, 'phone/index.html'), '', { viewport, ready: 'main' });
  check(await gallery.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'a gallery fits a phone');
  await close(gallery, 'gallery-phone');
  const page = await open(join(work, 'phone/a.html'), '#step=9999', { viewport });
  const lines = await page.$$eval('#nodes tr:nth-child(2) td', (/** @type {Element[]} */ cells) => cells.slice(0, 2).flatMap(cell => {
    const range = document.createRange();
    range.selectNodeContents(document.createTreeWalker(cell, NodeFilter.SHOW_TEXT).nextNode());
    return [...range.getClientRects()].map(box => box.top);
  }));
  check(lines.length === 2 && lines[0] === lines[1], `a role stays in one line with its term: ${lines}`);
  await close(page, 'nodes-phone');
}

/** @param {Harness} harness */
export async function readLayouts(harness) {
  await readOnPhone(harness);
  await followLogRows(harness);
  await readPreloaded(harness);
  await readHint(harness);
  const fifteen = conflictReport(harness, 15);
  await readLargeCluster(harness, fifteen, 15);
  await readLargeCluster(harness, conflictReport(harness, 63), 63);
  await pageThroughLogs(harness, fifteen);
  await useControls(harness, fifteen);
  await runCommands(harness);
  await followNotes(harness);
}
