/// <reference path="dom.js" />
/// <reference path="run.js" />
/// <reference path="evidence.js" />
// intervals.js - draws each cited operation on a key-value store from its request to its reply.

/**
 * @typedef {{ type: string, result: string, first_step: number, last_step: number | null }} Operation
 * @typedef {{ step: number, node: number, text: string, operation: Operation }} CitedOperation
 */

/**
 * An operation with an unknown result may take effect after its reply.
 * @param {Operation} operation
 */
const hasOpenEnd = ({ type, result }) => result === 'pending' || (result === 'unknown' && type !== 'watch');

/**
 * Only the order of the steps matters, so each one gets a column of the same width.
 * @param {Run} run
 */
function intervalsCard(run) {
  /** @type {CitedOperation[]} */
  const items = run.about.violation.evidence.filter((/** @type {CitedOperation} */ item) => item.operation);
  if (items.length < 2) return false;
  items.sort((a, b) => a.operation.first_step - b.operation.first_step);
  const steps = [...new Set(items.flatMap(item => [item.operation.first_step, item.step]))].sort((a, b) => a - b);
  const percent = (/** @type {number} */ step) => 100 * (steps.indexOf(step) + 0.5) / steps.length;
  const lanes = items.map(item => {
    const { operation, step } = item, row = citedRow(run, item), text = item.text.replace(/; it was sent in step \d+$/, '');
    const from = percent(operation.first_step), to = hasOpenEnd(operation) ? 100 : percent(step);
    const kind = hasOpenEnd(operation) ? 'open' : operation.result;
    return make('li', {}, row >= 0 ? jump(row, text) : text, make('span', { class: `interval ${kind}`, style: `left: ${from}%; width: ${to - from}%` }));
  });
  return make('article', { id: 'intervals', class: 'whole' },
    make('p', { class: 'quiet' }, 'Each bar spans the steps from a request to its reply.', items.some(item => hasOpenEnd(item.operation)) && ' A striped one has no known end.'),
    make('ul', { style: `--columns: ${steps.length}` }, lanes), make('p', { class: 'axis quiet' }, steps.map(step => make('span', {}, step))));
}
