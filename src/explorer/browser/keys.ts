import { isShown } from './dom.js';

/** What each key does; `ShiftArrowLeft` is the left arrow with Shift. */
export type Keys = Readonly<Record<string, (event: KeyboardEvent) => void>>;

/** A listener for these keys. It ignores browser shortcuts and events that are already handled. */
export function onKeys(keys: Keys): (event: KeyboardEvent) => void {
  return (event) => {
    const { key, shiftKey, defaultPrevented, target } = event;
    const act = (shiftKey && keys[`Shift${key}`]) || keys[key];
    if (act === undefined || defaultPrevented || isBrowserShortcut(event)) return;
    // A section is focused so that the arrow keys can scroll it, so keep the default action.
    if ((target as Element).localName !== 'section') event.preventDefault();
    act(event);
  };
}

export function isBrowserShortcut({ altKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  return altKey || ctrlKey || metaKey;
}

/** Binds the left and right arrow keys to one step back and one step forward. */
export function arrowKeys(step: (by: -1 | 1) => void): Keys {
  return { ArrowLeft: () => step(-1), ArrowRight: () => step(1) };
}

/** Listens for keys on the whole page while `element`, one of the page's modes, is visible. */
export function listenTo(element: HTMLElement, keys: Keys): void {
  const listener = onKeys(keys);
  document.addEventListener('keydown', (event) => {
    if (isShown(element) && !isUsed(event)) listener(event);
  });
}

/** Whether the focused element needs the key itself. */
function isUsed({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof Element)) return false;
  if (document.querySelector('dialog[open]') !== null) return true;
  // A slider needs only the keys that move it, and in a presentation those belong to the presenter.
  if (target.matches('[type=range]'))
    return /^(?:Arrow|Page|Home|End)/.test(key) && !target.closest('[data-presented]');
  if (target.matches('[type=checkbox]')) return key === ' ';
  if (target.matches('input, select, textarea, .editor')) return true;
  return (
    (key === 'Enter' && target.matches('button, summary, a')) ||
    (key === ' ' && target.matches('button, summary'))
  );
}
