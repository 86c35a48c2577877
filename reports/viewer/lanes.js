/// <reference path="run.js" />
/// <reference path="evidence.js" />
// lanes.js - divides the width of the diagram between the nodes and the text of the events. Names and text keep their size, so in a
// large cluster or a narrow window, only the nodes that matter most get a lane. All others share one.

const LANE_MIN = 30, LANE_USUAL = 44, LANE_MAX = 66; // From LANE_USUAL on, commit indexes fit between the lanes.
const TEXT_MIN = 190, TEXT_USUAL = 420, TEXT_AMPLE = 520; // The text gets half of the width, within the first two.
const STEP_DIGIT = 7; // The width of a digit in the column of steps.

/**
 * Returns all nodes, the most important first: those that the failure names, those of its cited packets and faults, the leaders
 * from the last to the first, and then the busiest.
 * @param {Run} run @param {Citation[]} citations @returns {number[]}
 */
function rankedNodes(run, citations) {
  const cited = citations.filter(({ row }) => row >= 0).reverse();
  const senders = cited.flatMap(({ messages }) => messages.map(message => run.messages.source[message]));
  const ledUntil = run.nodes.map(node => run.lastLedRow(node));
  const others = [...run.nodes].sort((a, b) => ledUntil[b - 1] - ledUntil[a - 1] || run.rowsOf[b].length - run.rowsOf[a].length);
  const named = run.isBad ? run.about.violation.nodes : [];
  const involved = involvedNodes(run), actors = cited.map(({ row }) => run.node[row]);
  const ranked = [...named, ...actors.filter(node => involved.includes(node)), ...involved, ...senders, ...actors, ...others];
  return [...new Set(ranked)].filter(node => run.nodes.includes(node));
}

/**
 * Returns the first nodes of the ranking and the followed one, by id.
 * @param {number[]} ranked @param {number} followed 0: none. @param {number} count
 */
function leadingNodes(ranked, followed, count) {
  return [...new Set([followed, ...ranked])].filter(node => ranked.includes(node)).slice(0, count).sort((a, b) => a - b);
}

class Lanes {
  /**
   * @param {Run} run @param {number[]} ranked @param {number} followed
   * @param {number} width That of the diagram. @param {number} labelWidth That of the widest name or sign.
   */
  constructor(run, ranked, followed, width, labelWidth) {
    const isNarrow = width < 560, margin = isNarrow ? 6 : 14, count = run.nodes.length;
    this.stepRight = margin + STEP_DIGIT * Math.max(isNarrow ? 3 : 4, String(run.step[run.lastRow]).length);
    this.left = this.stepRight + margin;
    this.clientsWidth = !run.hasClients ? 0 : isNarrow ? 20 : LANE_USUAL;
    const free = width - this.left - this.clientsWidth - 14, narrowest = Math.max(LANE_MIN, labelWidth + 3);
    const room = free - Math.max(TEXT_MIN, Math.min(TEXT_USUAL, width / 2));
    const laneCount = Math.min(count, Math.max(3, Math.floor(room / narrowest)));
    this.shown = leadingNodes(ranked, followed, laneCount < count ? laneCount - 1 : count);
    this.folded = run.nodes.filter(node => !this.shown.includes(node));
    this.width = Math.min(LANE_MAX, Math.max(narrowest, Math.min(LANE_USUAL, room / laneCount), (free - TEXT_AMPLE) / laneCount));
    this.clientsX = this.left + this.width * laneCount + this.clientsWidth / 2;
    this.textLeft = this.left + this.width * laneCount + this.clientsWidth + 14;
    /** The position of each node's lane, by id. The shared lane is the last one. */
    this.places = Array.from({ length: count + 1 }, (_, node) => this.shown.includes(node) ? this.shown.indexOf(node) : this.shown.length);
  }

  /** @param {number} node */
  isFolded(node) { return this.places[node] === this.shown.length; }

  /** @param {number} node */
  x(node) { return this.left + (this.places[node] + 0.5) * this.width; }

  /** Returns the node whose own lane is there, or 0. @param {number} x */
  nodeAt(x) { return this.shown[Math.floor((x - this.left) / this.width)] ?? 0; }
}
