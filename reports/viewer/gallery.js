/// <reference path="theme.js" />
// gallery.js - searches the scenarios. Without it the page is complete.

const byId = id => document.getElementById(id);
const stories = [...document.querySelectorAll('ol li')].map(item =>
  ({ item, words: (item.textContent + ' ' + item.dataset.words).toLowerCase() }));

function search(query) {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  let count = 0;
  for (const { item, words: text } of stories) {
    item.hidden = !words.every(word => text.includes(word));
    if (!item.hidden) count++;
  }
  for (const section of document.querySelectorAll('section')) section.hidden = !section.querySelector('li:not([hidden])');
  byId('hits').textContent = words.length > 0 ? `${count} found` : '';
}

connectTheme();
byId('query').addEventListener('input', event => search(event.target.value));
byId('search').addEventListener('submit', event => {
  event.preventDefault();
  document.querySelector('ol li:not([hidden]) a')?.focus();
});
document.addEventListener('keydown', event => {
  if (event.key !== '/' || event.target === byId('query')) return;
  event.preventDefault();
  byId('query').focus();
});
search(byId('query').value);
