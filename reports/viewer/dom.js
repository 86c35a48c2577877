// dom.js - elements in a line.

const byId = id => document.getElementById(id);

// make('button', { class: 'jump', onclick: f }, 'step 7'); false and null children are left out.
function make(name, properties, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(properties || {})) {
    if (value === null || value === undefined || value === false) continue;
    if (key.startsWith('on')) element.addEventListener(key.slice(2), value);
    else element.setAttribute(key, value === true ? '' : value);
  }
  element.append(...children.flat(2).filter(child => child !== null && child !== undefined && child !== false));
  return element;
}

// A button that goes to a row.
function jump(row, text) {
  return make('button', { type: 'button', class: 'jump', 'data-row': row }, text);
}

async function copyText(button, text) {
  button.dataset.label ??= button.textContent; // After a second click, the button already says "Copied".
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    // A page from a file may not be allowed to: the old way works there.
    const area = make('textarea', {}, text);
    document.body.append(area);
    area.select();
    document.execCommand('copy');
    area.remove();
  }
  button.textContent = 'Copied';
  setTimeout(() => { button.textContent = button.dataset.label; }, 1200);
}
