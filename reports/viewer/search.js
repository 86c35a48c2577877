/// <reference path="run.js" />
// search.js - finds events by words and by node:, type:, term:, index:, step: and fault:.

const SEARCH_KEYS = ['node', 'type', 'term', 'index', 'step', 'fault'];
const HITS_MAX = 100000;

/**
 * Words in quotes stay together.
 * @param {string} text
 */
function readQuery(text) {
  const words = [], filters = [];
  for (const [, quoted, plain] of text.toLowerCase().matchAll(/"([^"]*)"|(\S+)/g)) {
    const [, key, value] = /^(\w+):(.+)$/.exec(plain ?? '') ?? [];
    if (SEARCH_KEYS.includes(key)) filters.push([key, value]);
    else if (quoted || plain) words.push(quoted ?? plain);
  }
  return { words, filters };
}

/** @type {Record<string, string>} */
const SEARCH_WORDS = { node: 'at', type: 'message', term: 'term', index: 'entry', step: 'step', fault: 'fault' };

/**
 * "vote node:n2" is: "vote", at n2.
 * @param {string} text
 */
function explainQuery(text) {
  const { words, filters } = readQuery(text);
  return [...words.map(word => `"${word}"`), ...filters.map(([key, value]) => `${SEARCH_WORDS[key]} ${value}`)].join(', ');
}

/** @type {WeakMap<Run, string[]>} */
const searchedTexts = new WeakMap();

/**
 * Returns all that the diagram can show of each row: its event and effects, and in a second line its label and notes.
 * @param {Run} run @param {{ row: number, text: string }[]} turns
 */
function textsOf(run, turns) {
  if (searchedTexts.has(run)) return searchedTexts.get(run);
  const texts = Array.from({ length: run.count }, (_, row) =>
    `${run.words(row)} ${run.items(row).join(', ')}\n${run.triggerDistance[row] ? run.label(row) : ''}`.toLowerCase());
  for (const { row, text } of turns) texts[row] += ` ${text.toLowerCase()}`;
  searchedTexts.set(run, texts);
  return texts;
}

/**
 * @param {Run} run @param {string[]} filter @param {(row: number) => string} textOf
 * @returns {(row: number) => boolean}
 */
function testOf(run, [key, value], textOf) {
  const number = Number(value.replace(/^n/, ''));
  const matches = (/** @type {string} */ pattern) => {
    const expression = new RegExp(`^.*(${pattern})`);
    return (/** @type {number} */ row) => expression.test(textOf(row));
  };
  switch (key) {
    case 'node': return row => run.node[row] === number || run.peer[row] === number;
    case 'type': return row => textOf(row).split('\n')[0].split(' ').includes(value);
    case 'term': return matches(`\\bterm ${number}\\b|\\b${number}/\\d`);
    case 'index': return matches(`\\b\\d+/${number}\\b|\\b(commits|applies) ${number}\\b`);
    case 'fault': return row => value === 'any' ? run.fault(row) !== null : run.fault(row) === value;
    default: return row => run.step[row] === number;
  }
}

/**
 * Returns the rows that the query finds, in order.
 * @param {Run} run @param {{ row: number, text: string }[]} turns @param {string} query
 */
function findRows(run, turns, query) {
  const { words, filters } = readQuery(query), found = [], textOf = (/** @type {number} */ row) => textsOf(run, turns)[row];
  const tests = [...filters.map(filter => testOf(run, filter, textOf)), ...words.map(word => {
    const name = /^n\d+$/.test(word) && new RegExp(`\\b${word}\\b`); // "n1" does not find n12.
    return (/** @type {number} */ row) => name ? name.test(textOf(row)) : textOf(row).includes(word);
  })];
  for (let row = 0; tests.length > 0 && row < run.count && found.length < HITS_MAX; row++) if (tests.every(test => test(row))) found.push(row);
  return found;
}
