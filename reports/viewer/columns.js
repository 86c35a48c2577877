// columns.js - the data of the page: base64, gzip, then columns of numbers (reports/columns.h).

async function unpackColumns(text) {
  const packed = atob(text.trim());
  const bytes = new Uint8Array(packed.length);
  for (let i = 0; i < packed.length; i++) bytes[i] = packed.charCodeAt(i);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

// The columns of one run, which begin at `start`.
class Columns {
  constructor(bytes, start, directory) {
    this.bytes = bytes;
    this.places = {};
    for (const [name, [size, count]] of Object.entries(directory)) {
      this.places[name] = { start, size, count };
      start += size;
    }
    this.end = start;
  }

  numbers(name) {
    const { start, count } = this.places[name];
    const bytes = this.bytes, values = new Float64Array(count);
    let at = start;
    for (let i = 0; i < count; i++) {
      let byte = bytes[at++], value = byte & 127, factor = 128;
      while (byte > 127) {
        byte = bytes[at++];
        value += (byte & 127) * factor;
        factor *= 128;
      }
      values[i] = value;
    }
    return values;
  }

  // Each number is the difference to the one before it.
  changes(name) {
    const values = this.numbers(name);
    let last = 0;
    for (let i = 0; i < values.length; i++) values[i] = last += signed(values[i]);
    return values;
  }

  /**
   * Like numbers(), with all 64 bits. A set of nodes needs them, and a number has only 53.
   * @param {string} name
   * @returns {BigUint64Array}
   */
  words(name) {
    const { start, count } = this.places[name];
    const words = new BigUint64Array(count);
    for (let i = 0, at = start; i < count; i++) {
      for (let shift = 0n, byte = 128; byte > 127; shift += 7n) {
        byte = this.bytes[at++];
        words[i] |= BigInt(byte & 127) << shift;
      }
    }
    return words;
  }

  /** @param {string} name @returns {BigUint64Array} Like changes(), with all 64 bits. */
  wordChanges(name) {
    let last = 0n;
    return this.words(name).map(change => last = changedWord(last, change));
  }

  lines(name) {
    const { start, size } = this.places[name];
    const text = new TextDecoder().decode(this.bytes.subarray(start, start + size));
    return text.split('\n').slice(0, -1);
  }

  texts(name, phrases) {
    return new Texts(phrases, this.numbers(name), this.numbers(name + '_numbers'));
  }
}

// 0, 1, 2, 3 ... are 0, -1, 1, -2 ...
function signed(value) {
  return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
}

/** @param {bigint} word @param {bigint} change As for signed(). @returns {bigint} */
function changedWord(word, change) {
  return BigInt.asUintN(64, word + (change >> 1n ^ -(change & 1n)));
}

// Texts that are phrases with numbers in them.
class Texts {
  constructor(phrases, ids, numbers) {
    this.phrases = phrases;
    this.ids = ids;
    this.numbers = numbers;
    this.starts = new Uint32Array(ids.length);
    const last = phrases.map(phrase => new Float64Array(phrase.length - 1));
    let at = 0;
    for (let i = 0; i < ids.length; i++) {
      this.starts[i] = at;
      if (ids[i] === 0) continue;
      const known = last[ids[i] - 1];
      for (let j = 0; j < known.length; j++, at++) {
        known[j] += signed(numbers[at]);
        numbers[at] = known[j];
      }
    }
  }

  // Without numbers in the beginning, which has none in the phrase.
  startsWith(i, beginning) { return this.ids[i] !== 0 && this.phrases[this.ids[i] - 1][0].startsWith(beginning); }

  // Whether the word is in the text; it has no numbers.
  has(i, word) {
    this.known ??= new Map();
    if (!this.known.has(word)) this.known.set(word, this.phrases.map(phrase => phrase.some(part => part.includes(word))));
    return this.ids[i] !== 0 && this.known.get(word)[this.ids[i] - 1];
  }

  get(i) {
    if (this.ids[i] === 0) return '';
    const phrase = this.phrases[this.ids[i] - 1];
    let text = phrase[0], at = this.starts[i];
    for (let j = 1; j < phrase.length; j++) text += this.numbers[at++] + phrase[j];
    return text;
  }
}

// The phrases, each cut where a number stands.
function readPhrases(columns) {
  return columns.lines('phrases').map(phrase => phrase.split('\x01'));
}
