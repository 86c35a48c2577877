// search.js - searches the index of MkDocs for literal words. The search library of MkDocs reads the hyphens of an option, and the colon
// of a node's name, as operators.

/** @typedef {{location: string, title: string, text: string}} Section */

/**
 * Returns the sections that contain all words, with the best first.
 * @param {Section[]} sections
 * @param {string} query
 * @returns {Section[]} Each has the name of its page in its title, and an excerpt as its text.
 */
function search(sections, query) {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  const pages = new Map(sections.filter((s) => !s.location.includes('#')).map((s) => [s.location, s.title]));
  const found = [];
  // The entry of a whole page repeats the text of its sections.
  for (const { location, title, text } of sections.filter((s) => s.location.includes('#'))) {
    const page = pages.get(location.split('#')[0]) ?? title;
    const heading = page === title ? title : `${page}: ${title}`;
    const [head, body] = [heading.toLowerCase(), text.toLowerCase()];
    if (words.length === 0 || !words.every((word) => head.includes(word) || body.includes(word))) continue;
    // A word in the heading outweighs any number in the text, and the changelog describes the past.
    const hits = words.reduce((sum, word) => sum + (head.includes(word) ? 10 : 0) + Math.min(body.split(word).length - 1, 5), 0);
    const start = Math.max(0, body.indexOf(words[0]) - 60);
    const excerpt = (start > 0 ? '…' : '') + text.slice(start, start + 200) + (start + 200 < text.length ? '…' : '');
    found.push({ location, title: heading, text: excerpt, score: location.startsWith('CHANGELOG') ? 0 : hits });
  }
  return found.sort((a, b) => b.score - a.score);
}

/**
 * The index may have tags and entities.
 * @param {string} html
 */
function plainText(html) {
  return new DOMParser().parseFromString(html, 'text/html').body.textContent ?? '';
}

async function main() {
  const input = /** @type {HTMLInputElement} */ (document.getElementById('search-query'));
  const [status, results] = ['search-status', 'search-results'].map((id) => document.getElementById(id));
  input.value = new URLSearchParams(location.search).get('q') ?? '';
  if (location.protocol === 'file:') {
    status.textContent = 'A browser cannot read the index from a local file. Run "python3 -m http.server" in this directory.';
    return;
  }
  /** @type {{docs: Section[]}} */
  const index = await (await fetch('search/search_index.json')).json();
  const sections = index.docs.map((s) => ({ location: s.location, title: plainText(s.title), text: plainText(s.text) }));
  const show = () => {
    const found = search(sections, input.value);
    status.textContent = found.length === 0 && input.value.trim() !== '' ? 'No page has these words.' : '';
    results.replaceChildren();
    for (const section of found.slice(0, 50)) {
      const link = Object.assign(document.createElement('a'), { href: section.location, textContent: section.title });
      results.appendChild(document.createElement('h3')).append(link);
      results.appendChild(document.createElement('p')).append(section.text);
    }
  };
  input.addEventListener('input', show);
  show();
}

if (typeof document !== 'undefined') main();
