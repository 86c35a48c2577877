// theme.js - the button that switches between the light and the dark theme. The browser remembers the choice for all reports.

const THEME_KEY = 'raftsim-theme';

// A browser may deny storage to a page from a file. The choice then lasts until the page is closed.
/** @param {(storage: Storage) => string | null | void} use */
function withStorage(use) {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}

/** @param {() => void} [onChange] */
function connectTheme(onChange) {
  const button = document.getElementById('theme'), system = matchMedia('(prefers-color-scheme: dark)');
  let chosen = withStorage(storage => storage.getItem(THEME_KEY));
  const isDark = () => chosen ? chosen === 'dark' : system.matches;
  const apply = () => {
    document.documentElement.dataset.theme = isDark() ? 'dark' : 'light';
    button.textContent = isDark() ? 'Light' : 'Dark';
    onChange?.();
  };
  button.hidden = false;
  button.addEventListener('click', () => {
    const theme = chosen = isDark() ? 'light' : 'dark';
    withStorage(storage => storage.setItem(THEME_KEY, theme));
    apply();
  });
  system.addEventListener('change', apply);
  apply();
}
