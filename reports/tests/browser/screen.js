// screen.js - what a reader sees of a report: the texts on the canvas of the diagram, and the elements within the window.

/**
 * @typedef {any} Page
 * @typedef {{ raftsim: string, root: string, work: string, open: (file: string, hash: string, options: object) => Promise<Page>,
 *   close: (page: Page, name: string) => Promise<void>, check: (isGood: boolean, what: string) => void,
 *   report: (file: string, ...options: string[]) => string }} Harness
 * @typedef {{ text: string, y: number, colour: string, left?: number, right?: number }} Drawn
 */

export const HEAD = 46; // The names of the nodes cover the top of the diagram.

// Runs in the page, and keeps the texts and the thick lines of the diagram's last frame.
export function recordDrawing() {
  const pen = /** @type {any} */ (CanvasRenderingContext2D.prototype), drawn = { texts: /** @type {Drawn[]} */ ([]), lines: /** @type {Drawn[]} */ ([]) };
  /** @param {string} name @param {(context: any, values: any[]) => void} record */
  const watch = (name, record) => {
    const original = pen[name];
    pen[name] = function (/** @type {any[]} */ ...values) {
      if (this.canvas.parentElement?.id === 'diagram') record(this, values);
      return original.apply(this, values);
    };
  };
  watch('clearRect', () => Object.assign(drawn, { texts: [], lines: [] }));
  watch('fillText', (context, [text, x, y]) => {
    const { e, f } = context.getTransform(), { actualBoundingBoxLeft, actualBoundingBoxRight } = context.measureText(text);
    drawn.texts.push({ text: String(text), y: y + f, colour: context.fillStyle, left: x + e - actualBoundingBoxLeft, right: x + e + actualBoundingBoxRight });
  });
  watch('moveTo', (context, [, y]) => context.lineWidth > 2 && drawn.lines.push({ text: '', y: y + context.getTransform().f, colour: context.strokeStyle }));
  Object.assign(window, { drawn });
}

/** @param {Page} page @returns {Promise<Drawn[]>} */
export const drawnTexts = page => page.evaluate('drawn.texts');

/** @param {Page} page @param {string} selector @returns {Promise<string>} The text of the element, if all of it is on the screen. */
export function visibleText(page, selector) {
  return page.evaluate((/** @type {string} */ wanted) => {
    const element = /** @type {HTMLElement | null} */ (document.querySelector(wanted)), box = element?.getBoundingClientRect();
    return element && box && box.top >= 0 && box.bottom <= innerHeight && box.right <= innerWidth ? element.innerText : '';
  }, selector);
}

/** @param {Page} page */
export const selectedStep = async page => Number(/Step (\d+)/.exec(await page.locator('#event h2').innerText())?.[1]);
