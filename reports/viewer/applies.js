/// <reference path="columns.js" />
/// <reference path="run.js" />
// applies.js - what the state machine of each node has got. Below level 2, this is all that is known of a node's log. From
// level 2 on, it has only the commands that were skipped or that differ from the log.

const VERDICTS = ['', 'duplicate command', 'its session has expired']; // By enum node_verdict.

/**
 * @typedef {{ row: number, index: number, command: string, skipped: string }} Apply
 * The node has applied the indexes between `beforeGap` and `afterGap` in steps that the page omits.
 * @typedef {{ entries: Map<number, Apply>, base: number, last: number, beforeGap: number, afterGap: number }} Applied
 */

class Applies {
  /**
   * @param {Columns} columns @param {Map<string, string>} names The names that a scenario gave its commands.
   * @param {number} origin The index before the first entry of the nodes. @param {number} gapRow
   */
  constructor(columns, names, origin, gapRow) {
    this.gapRow = gapRow;
    this.names = names;
    this.rows = columns.changes('apply_row');
    this.kinds = columns.numbers('apply_kind');
    this.indexes = columns.changes('apply_index').map(index => origin + index);
    this.clients = columns.changes('apply_client');
    this.numbers = columns.changes('apply_number');
    let count = 0;
    // For each apply, the position of its client and number, or -1 if the entry is a no-op or a configuration.
    this.commands = Int32Array.from(this.kinds, kind => [1, 2].includes((kind >> 2) & 3) ? count++ : -1);
    this.loads = { rows: columns.changes('load_row'), nodes: columns.numbers('load_node'),
      indexes: columns.numbers('load_index').map(index => index && origin + index) };
    /** @type {number[][]} By node: the rows in which it applies an entry, starts or restores a snapshot. */
    this.changes = [];
    this.rows.forEach((row, at) => (this.changes[this.kinds[at] >> 4] ??= []).push(row));
    this.loads.rows.forEach((row, at) => (this.changes[this.loads.nodes[at] >> 1] ??= []).push(row));
    this.changes.forEach(rows => rows.sort((a, b) => a - b));
    /** @type {{ row: number, applied: Applied }[]} By node: the last result of since(). */
    this.known = [];
  }

  /** @param {number} at @returns {Apply} */
  get(at) {
    const place = this.commands[at], client = this.clients[place], number = this.numbers[place];
    const command = place < 0 ? '' : this.names.get(`${client}.${number}`) ?? commandName(client, number);
    return { row: this.rows[at], index: this.indexes[at], command, skipped: VERDICTS[this.kinds[at] & 3] };
  }

  /** @param {number} row */
  inRow(row) {
    const found = [];
    for (let at = lastUpTo(this.rows, row - 1) + 1; this.rows[at] === row; at++) found.push(this.get(at));
    return found;
  }

  /**
   * Returns what the node has applied since its last start, by index, with the index of the last snapshot that it restored.
   * @param {number} node @param {number} row
   */
  since(node, row) {
    const changed = this.changes[node]?.[lastUpTo(this.changes[node], row)] ?? -1;
    if (this.known[node]?.row !== changed) this.known[node] = { row: changed, applied: this.collect(node, row) };
    return this.known[node].applied;
  }

  /** @param {number} node @param {number} row @returns {Applied} */
  collect(node, row) {
    const { rows, nodes, indexes } = this.loads, restores = [];
    let start = 0;
    for (let at = lastUpTo(rows, row); at >= 0 && start === 0; at--) {
      if (nodes[at] === 2 * node) start = rows[at];
      if (nodes[at] === 2 * node + 1) restores.push({ row: rows[at], index: indexes[at] });
    }
    /** @type {Map<number, Apply>} */
    const entries = new Map();
    const base = restores[0]?.index ?? 0;
    let last = base, beforeGap = base, afterGap = Math.max(start, restores[0]?.row ?? 0) >= this.gapRow ? base : Infinity;
    for (let at = lastUpTo(this.rows, start - 1) + 1; this.rows[at] <= row; at++) {
      // A restore discards what the state machine had applied beyond the snapshot.
      if (this.kinds[at] >> 4 !== node || restores.some(restore => restore.row > this.rows[at] && restore.index < this.indexes[at])) continue;
      entries.set(this.indexes[at], this.get(at));
      last = Math.max(last, this.indexes[at]);
      if (this.rows[at] < this.gapRow) beforeGap = last;
      else afterGap = Math.min(afterGap, this.indexes[at]);
    }
    return { entries, base, last, beforeGap, afterGap };
  }
}
