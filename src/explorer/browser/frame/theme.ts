/* The reader's colour scheme: one setting for all pages from the same origin. */

const THEMES = ['auto', 'light', 'dark'] as const;

export type Theme = (typeof THEMES)[number];

const KEY = 'sameview-theme';

/** The setting, if the browser does not allow storing it. */
let unsaved: Theme = 'auto';

export function currentTheme(): Theme {
  try {
    return THEMES.find((it) => it === localStorage.getItem(KEY)) ?? unsaved;
  } catch {
    return unsaved;
  }
}

/** Applies the setting, and calls `onChange`, now and whenever any page changes it. */
export function followTheme(onChange: (theme: Theme) => void): void {
  const apply = (): void => {
    const [root, theme] = [document.documentElement, currentTheme()];
    if (theme === 'auto') root.removeAttribute('data-theme');
    else root.setAttribute('data-theme', theme);
    onChange(theme);
  };
  for (const event of ['storage', KEY]) window.addEventListener(event, apply);
  apply();
}

export function switchTheme(): void {
  unsaved = THEMES[THEMES.indexOf(currentTheme()) + 1] ?? 'auto';
  try {
    localStorage.setItem(KEY, unsaved);
  } catch {
    // The setting then lasts until the page is closed.
  }
  // The storage event only reaches the other pages.
  window.dispatchEvent(new Event(KEY));
}
