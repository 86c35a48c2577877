// page.js RAFTSIM FOLDER - opens reports in a browser, uses them as a reader does, and compares the states that
// they show with those of `raftsim replay --trace`.
import { chromium } from 'playwright-core';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readHostedFailures } from './evidence.js';
import { readFates } from './fates.js';
import { readLayouts } from './layout.js';

const [raftsim, work] = process.argv.slice(2);
const scenarios = resolve(dirname(fileURLToPath(import.meta.url)), '../../../scenarios');
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const flags = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
  '--disable-component-update', '--disable-sync'];
let failures = 0;

function check(isGood, what) {
  console.log(`${isGood ? 'ok    ' : 'FAILED'} ${what}`);
  if (!isGood) failures++;
}

// ---- reports ----

function report(file, ...options) {
  const page = join(work, `${file.replace(/.*\//, '')}.html`);
  rmSync(page, { force: true }); // An earlier page of that file may have more runs, or another format.
  execFileSync(raftsim, ['report', file, '-o', page, ...options]);
  return page;
}

// The saved run of a mutant's first failure.
function failingRun(mutant, ...options) {
  const folder = join(work, mutant + options.join(''));
  spawnSync(raftsim, ['run', '--node', `mutant:${mutant}`, '--no-shrink', '--seeds', '1..20000', '--out', folder, ...options]);
  return join(folder, readdirSync(folder).find(name => name.endsWith('.run')));
}

/**
 * The report of a campaign whose node is another implementation than the core, and forgets its vote in a crash.
 * @returns {string}
 */
function libraryReport() {
  const root = dirname(scenarios), library = join(work, 'forgetful.so'), folder = join(work, 'forgetful');
  const input = readFileSync(join(root, 'examples/minimal/minimal.c'), 'utf8').replace('disk->vote', '0');
  execFileSync('cc', ['-shared', '-fPIC', `-I${root}/include`, '-x', 'c', '-', '-o', library], { input });
  spawnSync(raftsim, ['run', '--node', library, '--nodes', '3', '--seeds', '1..20000', '--out', folder]);
  return join(folder, readdirSync(folder).find(name => name.endsWith('.html')));
}

/**
 * The report of a campaign with a state machine that has a patch of fuzz/machine_mutants.
 * @param {string} id
 */
function machineReport(id) {
  const root = dirname(scenarios), patches = join(root, 'fuzz/machine_mutants'), directory = join(work, id), library = join(directory, 'machine.so');
  const patch = readFileSync(join(patches, readdirSync(patches).find(name => name.startsWith(id))), 'utf8');
  const source = join(directory, 'machine.c');
  mkdirSync(directory);
  execFileSync('patch', ['-s', '-o', source, join(root, /^--- a\/(\S+)/m.exec(patch)[1])], { input: patch });
  execFileSync('cc', ['-shared', '-fPIC', `-I${root}/include`, source, '-o', library]);
  spawnSync(raftsim, ['run', '--machine', library, '--nodes', '3', '--out', directory]);
  return join(directory, readdirSync(directory).find(name => name.endsWith('.html')));
}

// The report of a node that aborts when it restarts with a vote.
function crashReport() {
  const root = dirname(scenarios), library = join(work, 'aborts.so'), directory = join(work, 'aborts');
  const input = readFileSync(join(root, 'examples/minimal/minimal.c'), 'utf8').replace('disk->vote', '(disk->vote ? __builtin_abort(), 0 : 0)');
  execFileSync('cc', ['-shared', '-fPIC', `-I${root}/include`, '-x', 'c', '-', '-o', library], { input });
  spawnSync(raftsim, ['run', '--node', library, '--nodes', '3', '--out', directory]);
  return join(directory, readdirSync(directory).find(name => name.endsWith('.html')));
}

// The report of the SQLite example without its syncs.
function storeReport() {
  const root = dirname(scenarios), library = join(work, 'unsynced.so'), directory = join(work, 'unsynced');
  const input = readFileSync(join(root, 'examples/sqlite/sqlite.c'), 'utf8').replace('synchronous = FULL', 'synchronous = OFF');
  execFileSync('cc', ['-shared', '-fPIC', `-I${root}/include`, `-I${root}/examples/sqlite`, '-x', 'c', '-', '-lsqlite3', '-o', library], { input });
  spawnSync(raftsim, ['run', '--machine', library, '--nodes', '3', '--out', directory]);
  return join(directory, readdirSync(directory).find(name => name.endsWith('.html')));
}

// One report for each check that the scenario of some mutant violates.
function reportOfEachCheck() {
  const directory = join(scenarios, '../fuzz/mutants/scenarios'), files = readdirSync(directory).map(name => join(directory, name));
  const byCheck = new Map(files.map(file => [/^expect violation (\S+)/m.exec(readFileSync(file, 'utf8'))?.[1], file]));
  return [...byCheck.values()].map(file => report(file));
}

// ---- the browser ----

const browser = await chromium.launch({ executablePath: process.env.BROWSER, args: flags });

// A page that notes each request but that for itself, and each error.
async function open(file, hash = '', options = {}) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, ...options });
  const page = await context.newPage();
  if (options.before) await page.addInitScript(options.before);
  page.problems = [];
  page.on('request', request => {
    if (!/^(file|data|blob):/.test(request.url())) page.problems.push(`request ${request.url()}`);
  });
  page.on('console', message => {
    if (['error', 'warning'].includes(message.type())) page.problems.push(message.text());
  });
  page.on('pageerror', error => page.problems.push(error.message));
  await page.goto(`file://${file}${hash}`);
  if (options.javaScriptEnabled !== false) await page.waitForSelector(options.ready ?? '#viewer:not([hidden])', { timeout: 60000 });
  return page;
}

const textOf = (page, selector) => page.locator(selector).innerText();
const stepOf = async page => Number(/Step (\d+)/.exec(await textOf(page, '#event'))[1]);

async function close(page, name) {
  check(page.problems.length === 0, `${name}: no request and no error ${page.problems.slice(0, 3).join('; ')}`);
  if (process.env.SHOTS) await page.screenshot({ path: join(process.env.SHOTS, `${name}.png`) });
  await page.context().close();
}

// ---- what it shows ----

// The nodes after each step, as the trace has them: [role, term, vote, commit, last].
function traceOf(file) {
  const { stdout } = spawnSync(raftsim, ['replay', file, '--trace', '--format', 'json'], { maxBuffer: 1 << 30, encoding: 'utf8' });
  const steps = new Map();
  for (const line of stdout.split('\n')) {
    if (!line.startsWith('{"type":"action"')) continue;
    const { step, nodes } = JSON.parse(line);
    steps.set(step, nodes.map(n => [n.role, n.term, n.vote ? `n${n.vote}` : '–', n.commit, n.last ? `${n.last_term}/${n.last}` : '–'].join(' ')));
  }
  return steps;
}

async function shownNodes(page) {
  return page.$$eval('#nodes tr', lines => lines.slice(1).map(line => {
    const [role, term, vote, commit, , last] = [...line.querySelectorAll('td')].map(cell => cell.textContent);
    return [role.replace(/, .*/, ''), term, vote, commit, last].join(' ');
  }));
}

async function compareStates(name, file, page, run) {
  const trace = traceOf(file), steps = [...trace.keys()], different = [];
  for (let i = 0; i < 10; i++) {
    const step = steps[Math.floor(((i + 0.5) * steps.length) / 10)];
    await page.evaluate(hash => { location.hash = hash; }, `step=${step}&run=${run}`);
    await page.waitForFunction(wanted => document.querySelector('#event').textContent.startsWith(`Step ${wanted} `), step);
    const shown = await shownNodes(page), expected = trace.get(step);
    if (shown.join() !== expected.join()) different.push(`step ${step}: ${shown} instead of ${expected}`);
  }
  check(different.length === 0, `${name}: 10 states are those of the trace ${different[0] ?? ''}`);
}

// ---- what a reader does ----

async function useStory(file) {
  const page = await open(file);
  check((await textOf(page, 'h1')).startsWith('Figure 8'), 'a story begins with its title');
  check(await stepOf(page) === 1, 'and at its first step');
  await page.keyboard.press('ArrowDown');
  check(await stepOf(page) === 2, 'an arrow goes on by one event');
  await page.keyboard.press('s');
  await page.keyboard.press('s');
  const caption = await textOf(page, '#event .caption');
  check(caption.startsWith('(a) n1 leads term 2'), 's goes to the next comment of the scenario');
  const [step, address] = [await stepOf(page), page.url()];
  await page.keyboard.press('End');
  check(await stepOf(page) > step, 'End goes to the end');
  await page.goBack();
  await page.waitForFunction(wanted => document.querySelector('#event').textContent.startsWith(`Step ${wanted} `), step);
  check(await stepOf(page) === step, 'the back button returns');
  await page.keyboard.press('/');
  await page.keyboard.type('type:vote-reply granted');
  const found = parseInt(await textOf(page, '#hits'));
  await page.keyboard.press('Enter');
  check(found > 3 && (await textOf(page, '#event .words')).includes('granted'), 'a search finds events');
  await page.locator('#event .links .jump').first().focus();
  await page.keyboard.press('Enter');
  check(!(await textOf(page, '#event .words')).includes('granted'), 'an event leads to its cause');
  check(await page.evaluate(() => document.activeElement.id) === 'event', 'and the focus stays in its panel');
  await page.keyboard.press('?');
  check(await page.locator('#help').isVisible(), '? shows the keys');
  await page.keyboard.press('Escape');
  await page.locator('#theme').click();
  const dark = await page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  check(dark === 'rgb(20, 24, 31)', 'a button makes it dark');
  await close(page, 'story');
  const linked = await open(file, new URL(address).hash, { colorScheme: 'dark' });
  check(await stepOf(linked) === step, 'a link leads to its step');
  await close(linked, 'story-dark');
}

// A browser without a screen, which makes a picture of a page, may never ask for a frame.
async function drawWithoutFrames(file) {
  const page = await open(file, '', { before: () => { window.requestAnimationFrame = () => 1; } });
  const isDrawn = await page.evaluate(() => {
    const canvas = document.querySelector('#diagram canvas');
    return canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.some(value => value > 0);
  });
  check(isDrawn, 'the diagram is there without a frame');
  await close(page, 'no-frames');
}

// A failure begins where a correct node does otherwise, with what the node went by.
async function readFailure(file, sentence, grounds) {
  const page = await open(file, '', { viewport: { width: 1100, height: 900 } }), name = file.replace(/.*\/|-.*/g, '');
  const told = await textOf(page, '#parting'), [, step] = /^At step (\d+)/.exec(told) ?? [];
  check(sentence.test(told) && Number(step) === await stepOf(page), `${name} begins where a correct node does otherwise ${told}`);
  check(grounds.test(told) && grounds.test(await textOf(page, '#event')), `${name} tells what the node went by`);
  check(await page.$$eval('#why article', cards => cards.every(card => card.scrollHeight <= card.clientHeight)), `${name} has no card that is cut off`);
  const rows = parseInt(await textOf(page, '#runs [aria-pressed=true] small')), height = await page.$eval('#diagram', box => box.scrollHeight);
  check(height < 5000, `${name} folds what repeats: ${rows} steps in ${height} pixels`);
  await page.keyboard.press('v');
  check(await stepOf(page) >= Number(step), 'v goes to the failure');
  await page.locator('#rule button').click();
  check(await textOf(page, '#outcome') === 'passed' && await page.locator('#event .caption, #script .comment').count() > 0, `an example shows the rule: ${await textOf(page, 'h1')}`);
  check(/^Example of the rule: /.test(await textOf(page, 'h1')) && /unrelated to the failing run/.test(await textOf(page, '#rule')), 'and is labelled as one');
  await close(page, `first-${name}`);
}

/**
 * Independent implementations differ from their first packet on, so such a report opens at the failure.
 * @param {string} file
 */
async function readLibraryFailure(file) {
  const page = await open(file), failed = Number(/at step (\d+)/.exec(await textOf(page, '#place'))[1]);
  check(await stepOf(page) === failed, `the report of a library opens at its failure, step ${failed}`);
  check(await page.locator('#parting').isHidden() && !/correct/i.test(await textOf(page, '#runs')), 'and compares it with no other node');
  check(await page.locator('#why article').count() > 0, 'and shows the facts of the violation');
  await close(page, 'library');
}

// The shrunk run of C01 commits an entry that an earlier leader had committed. No part of the report may deny that.
async function readHarmlessCommit() {
  const file = join(work, 'harmless.scn');
  writeFileSync(file, 'title "n2 commits an old entry"\ncluster 3\nnode mutant:C01\nmode manual\nset disk manual\n\n' +
    'timeout n1\nsettle\ntimeout n2\nsettle\n\nexpect violation commit-quorum\n');
  const page = await open(report(file));
  check(!/harm at|could/.test(await textOf(page, '#why')), 'no harm is claimed for a commit that has had none');
  await page.locator('#runs button', { hasText: 'Correct node' }).click();
  check(!/old entry/.test(await textOf(page, 'h1')), 'the correct node does not have the violation as its headline');
  await close(page, 'harmless');
}

/**
 * The report of a scenario of three nodes, in which n1 is elected first.
 * @param {string} name
 * @param {string} statements
 * @param {string[]} options
 */
function scenarioReport(name, statements, ...options) {
  const file = join(work, `${name}.scn`);
  writeFileSync(file, `cluster 3\nmode manual\n\ntimeout n1\nsettle\n${statements}`);
  return report(file, ...options);
}

/**
 * The report of a scenario in which the machine that machineReport('B02') has built loads a snapshot.
 * @param {string} name
 * @param {string} before Statements before the snapshot.
 * @param {string} after
 */
function loadReport(name, before, after) {
  return scenarioReport(name, `${before}propose n1 "transfer a b 1"\nsettle\nsnapshot n1\nsettle\n${after}`, '--machine', join(work, 'B02/machine.so'));
}

/**
 * @param {string} id
 * @param {RegExp | null} cause The restart or snapshot that the report must name; null: the bug needs none.
 */
async function readMachineFailure(id, cause, file = machineReport(id)) {
  const page = await open(file), why = await textOf(page, '#why');
  const states = await page.locator('#machines code').allInnerTexts(), rows = await page.locator('#machines th[scope]').allInnerTexts();
  check(rows[0] === 'reference' && rows.length > 1 && states.length === rows.length, `${id} shows the state of each machine: ${states.join(' | ')}`);
  check((cause ?? /No snapshot is involved/).test(why), `${id} names the cause`);
  if (cause) {
    await page.locator('#why article', { hasText: 'Likely cause' }).locator('.jump').click();
    check(cause.test(await textOf(page, '#event .caption')) && /restart|installs/.test(await textOf(page, '#event')), 'and links to its event');
  }
  await close(page, `machine-${id}`);
  return file;
}

/**
 * The visible part of the diagram has half the height of a laptop's window, in each run of each report.
 * @param {string[]} files
 */
async function fitSmallWindow(files) {
  const page = await open(files[0], '', { viewport: { width: 1366, height: 650 } });
  check(/Timeline.*leader.*n1.*step 1.*step \d+/s.test(await textOf(page, '#overview')), 'the timeline is labelled');
  for (const file of files) {
    await page.goto('about:blank');
    await page.goto(`file://${file}`);
    await page.waitForSelector('#viewer:not([hidden])');
    const outcome = await textOf(page, '#outcome');
    const heights = await page.evaluate(() => [...document.querySelectorAll('#runs button')].map(button => {
      button.click();
      const { top, bottom } = document.querySelector('#diagram').getBoundingClientRect();
      const isCutOff = [...document.querySelectorAll('#verdict, #parting')].some(box => box.scrollHeight > box.clientHeight + 1);
      return isCutOff ? 0 : Math.round(Math.min(bottom, innerHeight) - top);
    }));
    check(heights.length > 0 && Math.min(...heights) >= 325, `${outcome}: the diagram has ${heights.join(', ')} of 650 pixels`);
  }
  await close(page, 'small-window');
}

async function readFacts(file, selector, expected, what, key = '') {
  const page = await open(file);
  if (key) await page.keyboard.press(key);
  const text = await textOf(page, selector);
  check(expected.test(text), `${what} ${text}`);
  await close(page, 'facts');
}

// n1 sends to n2 in row 0, n3 does something in row 1, all are parted in row 2, and n2 gets the message in row 3.
function followCauses() {
  const script = ['run', 'causes'].map(name => readFileSync(join(scenarios, `../reports/viewer/${name}.js`), 'utf8')).join('\n');
  const pastOf = new Function(`${script}; return pastOf;`)();
  const run = { count: 5, about: { nodes: 3 }, node: [1, 3, 0, 2, 2], message: [-1, -1, -1, 0, 1], isLost: row => row === 4, messages: { source: [1, 3], row: [0, 1] } };
  check([...pastOf(run, [3])].join('') === '10110', 'causes are what a node could know of, and what befalls all');
  check([...pastOf(run, [4])].join('') === '01101', 'a lost packet is caused by its sender alone');
  check([...pastOf(run, [3, 1])].join('') === '11110', 'a failure has the causes of all its facts');
}

async function readWithoutScripts(file) {
  const page = await open(file, '', { javaScriptEnabled: false });
  const text = await textOf(page, '#summary');
  check(/leader-completeness/.test(text) && /expect no violation/.test(text) && /last events/i.test(text),
    'without scripts it tells verdict, scenario and last events');
  await close(page, 'no-scripts');
}

// A reader takes over figure 8 and the run of a mutant (reports/play).
async function takeOver(story, failure) {
  const page = await open(story);
  check(await textOf(page, '#event h2') === 'Nothing has happened yet', 'a played story waits for its reader');
  await page.keyboard.press('ArrowRight');
  check(await textOf(page, '#event h2') === 'timeout n5', 'an arrow does what comes next');
  await page.keyboard.press('1');
  check(await textOf(page, '#event h2') === 'deliver n5 -> n1 vote', 'a number delivers a packet');
  check(await page.locator('#nodes .new', { hasText: 'n5' }).count() === 1, 'what has changed is marked');
  await page.keyboard.press('s');
  await page.locator('button[data-line^="propose n5"]').click();
  await page.keyboard.press('Enter');
  check(await textOf(page, '#event h2') === 'propose n5 "x=2"', 'the focus stays on the same action');
  await page.keyboard.press('ArrowLeft');
  check(await textOf(page, '#event h2') === 'propose n5 "x=1"', 'the other arrow undoes');
  await page.locator('#statement').fill('restart n5');
  await page.keyboard.press('Enter');
  check(await textOf(page, '#problem') === 'the node is not down', 'what is not possible is told');
  await page.locator('#restore').click();
  check(await page.locator('#restore').isHidden(), 'the story comes back');
  await page.keyboard.press('?');
  await page.locator('#licences summary').click();
  check(/parts of musl.*Rich Felker/.test(await textOf(page, '#licences')), 'the licences of what the page holds are in it');
  await page.keyboard.press('Escape');
  await close(page, 'play-story');
  const seed = await open(story, '#seed=7');
  await seed.keyboard.press('End');
  check(await textOf(seed, '#outcome') === 'no violation', 'the address names a seed');
  await close(seed, 'play-seed');
  const broken = await open(failure);
  check((await textOf(broken, '#outcome')).startsWith('violation '), 'a failing run is played up to its violation');
  await broken.keyboard.press('ArrowLeft');
  check(await textOf(broken, '#outcome') === 'no violation', 'and goes on from before');
  await close(broken, 'play-failure');
}

// The same story by two nodes, a node that is followed, and faults.
async function compareRuns(file) {
  const page = await open(file);
  await page.keyboard.press('b');
  check(await page.locator('#beside').isVisible(), 'b shows another run beside the first one');
  await page.keyboard.press('2');
  await page.keyboard.press('Home');
  await page.keyboard.press('Shift+ArrowDown');
  check((await textOf(page, '#nodes .now')).startsWith('n2'), 'Shift follows the node that was chosen');
  const [address, step] = [new URL(page.url()).hash, await stepOf(page)];
  await page.locator('#beside canvas').click({ position: { x: 300, y: 200 } });
  check(/run=\d/.test(page.url()), 'a click in the other run selects it');
  await close(page, 'side-by-side');
  const linked = await open(file, address);
  check(await linked.locator('#beside').isVisible() && await linked.locator('button.node[aria-pressed=true]').innerText() === 'n2' &&
    await stepOf(linked) === step, 'a link restores step, node and the run beside it');
  await linked.emulateMedia({ media: 'print' });
  check(await linked.locator('#why').isVisible() && !await linked.locator('#bar').isVisible(), 'on paper there are facts and no buttons');
  await close(linked, 'print');
}

async function markFaults(file) {
  const page = await open(file);
  await page.keyboard.press('f');
  check(parseInt(await textOf(page, '#hits')) > 0, 'f marks faults');
  check(/^(crash|restart|drop|partition|cut|heal)/.test(await textOf(page, '#event .words')), 'and goes to one');
  await close(page, 'faults');
}

async function readGallery() {
  const site = join(work, 'site'), start = Date.now();
  execFileSync(raftsim, ['report', scenarios, '-o', site]);
  const seconds = (Date.now() - start) / 1000;
  console.log(`       the gallery took ${seconds.toFixed(1)} s`);
  check(seconds < 60, 'the gallery is made in a minute');
  for (const colorScheme of ['light', 'dark']) {
    const page = await open(join(site, 'index.html'), '', { colorScheme, ready: 'main' });
    await judgePage(page, `the gallery, ${colorScheme}`);
    await close(page, `gallery-${colorScheme}`);
  }
  const page = await open(join(site, 'index.html'), '', { ready: 'main' }), seen = () => page.locator('ol li:visible').count();
  const all = await seen();
  await page.keyboard.press('/');
  await page.keyboard.type('figure 8');
  const found = await seen();
  check(all > 100 && found > 1 && found < 10, 'a search finds stories');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  await page.waitForSelector('#viewer:not([hidden])');
  check((await textOf(page, 'h1')).startsWith('Figure 8'), 'and leads to one');
  await page.keyboard.press(']');
  await page.waitForFunction(() => document.querySelector('h1')?.textContent.startsWith('Figure 8 (e)'));
  await page.locator('#stories [rel=up]').click();
  await page.waitForSelector('ol li');
  check(await seen() === all, 'a story leads to the next one, and back to all');
  await close(page, 'gallery');
}

// One story that cannot be read does not keep the others from having their pages.
function passOverUnreadable() {
  const folder = join(work, 'told'), site = join(work, 'told-site');
  mkdirSync(folder);
  for (const name of ['a', 'c']) writeFileSync(join(folder, `${name}.scn`), `title "Story ${name}"\ncluster 3\nmode manual\n\ntimeout n1\n`);
  writeFileSync(join(folder, 'b.scn'), 'cluster of three\n');
  const { status, stderr } = spawnSync(raftsim, ['report', folder, '-o', site], { encoding: 'utf8' });
  const pages = existsSync(site) ? readdirSync(site).sort().join(' ') : '';
  check(pages === 'a.html c.html index.html' && status === 2 && /b\.scn.*1 of 3 scenarios could not be read/s.test(stderr),
    `a gallery goes on behind a story that cannot be read, and tells ${pages || stderr}`);
}

async function judgePage(page, name) {
  await page.evaluate(axe);
  const faults = await page.evaluate(async () => (await window.axe.run()).violations
    .filter(fault => ['serious', 'critical'].includes(fault.impact)).map(fault => `${fault.id}: ${fault.nodes[0].html.slice(0, 120)}`));
  check(faults.length === 0, `axe finds no serious fault: ${name} ${faults.join('; ')}`);
}

async function judgeAccess(file, name) {
  for (const colorScheme of ['light', 'dark']) {
    const page = await open(file, '', { colorScheme });
    await judgePage(page, `${name}, ${colorScheme}`);
    await close(page, `${name}-${colorScheme}`);
  }
}

// The overview of a campaign fits a phone, and leads to a report that names the cause.
async function readCampaign() {
  const directory = join(work, 'campaign');
  spawnSync(raftsim, ['run', '--node', 'hosted:R01', '--nodes', '3', '--check', 'leader-completeness', '--out', directory]);
  execFileSync(raftsim, ['report', directory]);
  const page = await open(join(directory, 'index.html'), '', { ready: '#findings', viewport: { width: 390, height: 800 } });
  for (const summary of await page.locator('summary').all()) await summary.click();
  check(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'campaign: the page fits a phone');
  await judgePage(page, 'campaign');
  const cause = await page.textContent('.cause');
  await page.click('#theme');
  await page.click('text=Open the report');
  await page.waitForSelector('#viewer:not([hidden])');
  check(await page.getAttribute('html', 'data-theme') === 'dark', 'campaign: it shares its theme with the reports');
  await page.setViewportSize({ width: 1440, height: 800 });
  check((await page.locator('#stage').boundingBox()).y <= 100, 'campaign: the headers and controls of its report take an eighth of the screen');
  check(await page.textContent('#verdict #cause') === cause, 'campaign: its report has the same cause');
  await close(page, 'campaign');
}

// A set with n63 does not fit into a number of JavaScript.
async function readLargestIds() {
  const file = join(work, 'ids.scn'), spares = Array.from({ length: 60 }, (_, i) => `spare n${i + 4}\n`).join('');
  writeFileSync(file, `cluster 3\n${spares}mode manual\ntimeout n1\nsettle\nreconfigure {n1 n2 n3 n63} via n1\nsettle\nisolate n2\nheartbeat n1\n`);
  const page = await open(report(file));
  await page.keyboard.press('End');
  const text = await textOf(page, '#nodes');
  check(/voters n1 n2 n3 n63/.test(text) && /Partitioned: n1 n3 .* n63 \| n2/.test(text), 'sets with the largest id are exact');
  await close(page, 'ids');
}

async function openLong(run, steps) {
  const file = report(run, '--no-shrink'), start = Date.now();
  const page = await open(file), opened = Date.now() - start;
  const frames = await page.evaluate(async () => {
    const box = document.querySelector('#diagram'), times = [];
    for (let i = 0, last = performance.now(); i < 60; i++) {
      box.scrollTop = i * 9000;
      const now = await new Promise(requestAnimationFrame);
      times.push(now - last);
      last = now;
    }
    return times.sort((a, b) => a - b)[30];
  });
  const size = statSync(file).size / 1e6;
  console.log(`       ${steps} steps: ${size.toFixed(2)} MB, opened in ${opened} ms, ${frames.toFixed(1)} ms a frame`);
  check(size < 3 && opened < 15000, `${steps} steps fit into a page`);
  const notice = await page.locator('#notice').isVisible();
  check(notice === steps > 200000, notice ? 'it tells which steps it leaves out' : 'it leaves nothing out');
  await page.keyboard.press('End');
  const { gapRow } = JSON.parse(await page.locator('#about').textContent())[0];
  const senders = await page.$$eval('#flying li > .jump', links => links.map(link => Number(link.dataset.row)));
  check(senders.every(row => row >= gapRow), 'no packet that ends in omitted steps stays in flight');
  await close(page, `steps-${steps}`);
}

// Below level 2, an index without an apply has no command, unless it was applied in the omitted steps.
async function readAcrossGap() {
  const file = join(work, 'gap.scn');
  writeFileSync(file, 'cluster 5\nset observe calls\nfaults loss 1%\nworkload rate 200/s clients 4\nrun 60s\n');
  const page = await open(report(file, '--node', 'hosted:raft'));
  await page.keyboard.press('End');
  check(await page.locator('#notice').isVisible() && await page.locator('#logs-difference').isHidden(), 'omitted steps cause no conflict of the logs');
  await close(page, 'gap');
}

const figure = join(scenarios, 'paper/figure-8.scn'), failure = failingRun('E08', '--nodes', '3..5', '--check', 'leader-completeness');
await useStory(report(figure));
const page = report(failure);
await readWithoutScripts(page);
await drawWithoutFrames(page);
followCauses();
await readFailure(page, /A correct n\d refuses n\d its vote/, /The last entry of n\d is \d\/\d, and that of n\d is \d\/\d/);
await readFailure(report(failingRun('T03', '--nodes', '3')), /keeps transferring leadership to n\d. A correct n\d does not/, /had last heard/);
const twice = report(failingRun('CS01', '--nodes', '3'));
await readFacts(twice, '#parting', /A correct n\d skips entry \d+: duplicate command/, 'a command that is executed twice');
await readFacts(twice, '#nodes', /^.*sessions /m, 'the sessions that a node knows');
await readFacts(report(failingRun('P03', '--nodes', '2', '--check', 'commit-quorum')), '#why', /^(?!.*could be elected without it)/s, 'both of two nodes have the entry');
await readFacts(report(failingRun('C01')), '#side', /step \d+: .*Logs after step.*committed/s, 'a commit shows its step and the logs');
await readHarmlessCommit();
const lostWrite = scenarioReport('lost', 'propose n1 "x=1"\ndeliver n1 -> n2 append\nheartbeat n1\ntimeout n3\nsettle\n',
  '--node', 'mutant:R01', '--check', 'state-machine-safety');
await readFacts(lostWrite, '#logs', /conflict at index 2.*A client got the reply to "x=1" at step \d+/s, 'a lost write is named', 'v');
const killed = report(join(scenarios, '../fuzz/mutants/scenarios/ST09.scn'));
await readFacts(killed, '#why', /Unsynced writes.*At step \d+, n3 loses data\/marks bytes/s, 'lost writes to files are named');
await readFacts(killed, '#event', /n3 starts, and the power fails before it syncs write 2/, 'an interrupted start is explained');
await readFacts(storeReport(), '#why', /Recovery of n\d.*The restart at step \d+ follows a power loss.* lost .*stock\.db/s, 'the lost writes of a store are named');
const library = libraryReport();
await readLibraryFailure(library);
const harness = { raftsim, root: dirname(scenarios), work, open, close, check, report };
await readHostedFailures(harness);
await readLayouts(harness);
await readFates(harness);
machineReport('B02');
const machines = [await readMachineFailure('install', /n3 installed the leader's snapshot of entry 2/,
    loadReport('install', 'isolate n3\n', 'heal\nheartbeat n1\nsettle\nheartbeat n1\nsettle\n')),
  await readMachineFailure('restart', /n1 restarted from its snapshot of entry 2/, loadReport('restart', '', 'crash n1\nrestart n1\n')),
  await readMachineFailure('K01', /n\d installed the leader's snapshot of entry \d+/), await readMachineFailure('O03', null)];
if (process.env.FULL) {
  await judgeAccess(machines[0], 'machine');
  await judgeAccess(page, 'failure');
  await fitSmallWindow([page, twice, lostWrite, library, ...machines, report(failingRun('T03', '--nodes', '7', '--check', 'progress')), report(figure),
    crashReport(), ...reportOfEachCheck()]);
}
await readLargestIds();
await readCampaign();
await compareRuns(page);
await markFaults(report(figure));
const [playedStory, playedFailure] = [figure, failure].map(file => report(file, '--play'));
await takeOver(playedStory, playedFailure);
passOverUnreadable();
const told = await open(report(figure));
await compareStates('figure-8.scn', figure, told, 0);
await close(told, 'states');
if (process.env.FULL) {
  await judgeAccess(playedStory, 'play');
  await readGallery();
  for (const run of [failure, failingRun('C01'), failingRun('P03', '--nodes', '3'), failingRun('S02', '--nodes', '3..5')]) {
    const opened = await open(report(run, '--no-shrink'));
    await compareStates(run.replace(/.*\//, ''), run, opened, 0);
    await close(opened, 'states');
  }
  await readAcrossGap();
  for (const steps of [100000, 1000000])
    await openLong(failingRun('T03', '--check', 'progress', '--steps', String(steps)), steps);
}
await browser.close();
console.log(failures === 0 ? 'all is well' : `${failures} failed`);
process.exitCode = failures === 0 ? 0 : 1;
