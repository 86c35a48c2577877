// fates.js - tests that a report says what becomes of each packet. page.js runs these tests.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {import('./screen.js').Harness} Harness
 * @typedef {import('./screen.js').Page} Page
 */

/** @param {Harness} harness @param {string} name @param {string} text */
function openScenario({ work, open, report }, name, text, node = 'hosted:raft') {
  const file = join(work, `${name}.scn`);
  writeFileSync(file, text);
  return open(report(file, '--node', node), '', {});
}

/**
 * Selects the next event that the query finds, and returns what it sends and what is then in flight.
 * @param {Page} page @param {string} query
 */
async function packetsAt(page, query) {
  await page.locator('#query').fill(query);
  await page.locator('#query').press('Enter');
  return { step: /Step (\d+)/.exec(await page.locator('#event h2').innerText())[1], sent: await page.locator('#sent ul li').allInnerTexts(),
    flying: await page.locator('#flying li').allTextContents() };
}

/** @param {Harness} harness */
async function readEachFate(harness) {
  const { check } = harness, page = await openScenario(harness, 'fates', 'cluster 6\nmode manual\ncrash n5\ncut n1 -> n6\ntimeout n1\n' +
    'deliver n1 -> n2 vote\ndrop n1 -> n3 vote\ndeliver n1 -> n5 vote\ntimeout n4\ndrop all\ntimeout n3\n');
  const request = await packetsAt(page, '"sends vote to n2"'), ends = [];
  for (const query of ['"deliver n1 -> n2"', '"drop n1 -> n3"', '"deliver n1 -> n5"', '"drop all"']) ends.push(await packetsAt(page, query));
  const expected = [`to n2: delivered at step ${ends[0].step}`, `to n3: dropped at step ${ends[1].step}`, `to n4: dropped at step ${ends[3].step}`,
    `to n5: dropped at step ${ends[2].step}`, `to n6: dropped at step ${request.step}`];
  const fates = request.sent.flatMap((/** @type {string} */ line) => line.match(/n\d/g).map(node => `to ${node}:${line.split(':')[1]}`)).sort();
  check(fates.join() === expected.join(), `a packet is delivered, or dropped with its step: ${request.sent.join('; ')}`);
  check(ends[2].flying.some((/** @type {string} */ line) => line.startsWith('n1 → n4 vote')) && ends[3].flying.length === 0, 'it is in flight until `drop all`');
  const last = await packetsAt(page, '"sends vote to n1 n2 n4"');
  check(last.sent.join() === 'to n1 n2 n4 n5 n6: still in flight at the end' && last.flying.length === 5, `or still in flight at the end: ${last.sent}`);
  await harness.close(page, 'fates');
}

// The first append finds the link cut, which breaks the connection and loses the second one.
/** @param {Harness} harness */
async function readBrokenConnection(harness) {
  const page = await openScenario(harness, 'connection', 'cluster 3\nset links tcp\nrun until leader any within 2s\nlet old = leader\nrun 100ms\n' +
    'propose old "a"\npropose old "b"\nisolate old\nrun 30ms\ncrash n1\ncrash n2\ncrash n3\nrun 1s\n');
  const { sent } = await packetsAt(page, 'propose "b" sends');
  await page.locator('#last').click();
  harness.check(sent.length > 0 && sent.every((/** @type {string} */ line) => /: dropped at step \d+$/.test(line)) &&
    await page.locator('#flying-count').innerText() === 'In flight: 0', `the packets of a broken connection are dropped: ${sent}`);
  await harness.close(page, 'connection');
}

// A delivery makes n1 the leader, and two of its appends meet the partition.
/** @param {Harness} harness */
async function readCutLinks(harness) {
  const page = await openScenario(harness, 'cut', 'cluster 5\nmode manual\npartition {n1 n2 n3} {n4 n5}\ntimeout n1\nsettle\n');
  const { step, sent } = await packetsAt(page, '"becomes leader"');
  harness.check(sent.slice(2).join() === `to n4: dropped at step ${step},to n5: dropped at step ${step}`, `a delivery lists all packets that it sends into a partition: ${sent}`);
  await page.keyboard.press('Escape');
  await page.keyboard.press('ArrowDown');
  harness.check(/^lost n1 -> n4/.test(await page.locator('#event .words').innerText()) && await page.locator('#sent').count() === 0, 'and a loss sends none');
  await harness.close(page, 'cut');
}

// The built-in node holds its requests until its vote is durable.
/** @param {Harness} harness */
async function readHeldPackets(harness) {
  const page = await openScenario(harness, 'held', 'cluster 5\nmode manual\npartition {n1 n2 n3} {n4 n5}\ntimeout n1\nsettle\n', 'raft');
  const { sent } = await packetsAt(page, '"becomes candidate"');
  harness.check(/^to n2: delivered.*,to n3: delivered.*,to n4 n5: never enters the network$/.test(sent.join()), `an event lists all packets that it holds: ${sent}`);
  await harness.close(page, 'held');
}

/** @param {Harness} harness */
export async function readFates(harness) {
  await readHeldPackets(harness);
  await readCutLinks(harness);
  await readEachFate(harness);
  await readBrokenConnection(harness);
}
