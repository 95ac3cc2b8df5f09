import { h, label } from './dom.js';

type KeyRow = readonly [keys: string, meaning: string];

const CHAIN_KEYS: readonly KeyRow[] = [
  ['← →', 'previous link, next link'],
  ['⇧← ⇧→', 'to the α^i before, to the next one'],
  ['Home End', 'to the first link, to the last one'],
  ['space', 'play, pause'],
  ['/', 'jump to a number, to α^2, to 50%'],
  ['w', 'show what the witness sees'],
  ['v', 'both executions, or the view of one process'],
  ['p', 'present: one picture and one sentence'],
  ['g', 'what the words mean'],
  ['?', 'this help'],
];

const RUN_KEYS: readonly KeyRow[] = [
  ['← →', 'previous step, next step'],
  ['⇧← ⇧→', 'a twentieth of all steps back, or on'],
  ['Home End', 'to the first step, to the last one'],
  ['space', 'play, pause'],
  ['/', 'jump to a number, to 50%'],
  ['g', 'what the words mean'],
  ['?', 'this help'],
];

const LESSON_KEYS: readonly KeyRow[] = [
  ['Tab Enter', 'choose a value or a message, change it'],
  ['← →', 'previous scene, next scene'],
  ['PageDown', 'show a step, then the next scene; also → while presenting'],
  ['s u r', 'show a step, undo, restart the scene'],
  ['p', 'present: one picture and one sentence'],
  ['b', 'hide the picture, show it again'],
  ['g', 'what the words mean'],
  ['?', 'this help'],
];

const KEYS = { chain: CHAIN_KEYS, run: RUN_KEYS, lesson: LESSON_KEYS } as const;

/** The pages that have keys of their own. */
export type HelpPage = keyof typeof KEYS;

const OUTLINE_HELP =
  'In the outline, the arrow keys go through the tree, and Enter goes to the first link of a ' +
  'part. ';

/** Says in a dialog what the keys do on a page. */
export function openHelp(page: HelpPage): void {
  const outline = page === 'chain' ? OUTLINE_HELP : '';
  const onclose = (): void => dialog.remove();
  const dialog = h('dialog', { class: 'help', 'aria-label': 'Keys', onclose });
  dialog.append(
    h('h2', {}, 'Keys'),
    h('dl', {}, ...KEYS[page].map(keyRow)),
    h('p', {}, `${outline}The address of the page always leads back to where you are.`),
    h('button', { type: 'button', onclick: () => dialog.close() }, 'Close'),
  );
  document.body.append(dialog);
  dialog.showModal();
}

function keyRow([keys, meaning]: KeyRow): HTMLElement {
  const names = keys.split(' ').map((key) => h('kbd', {}, key));
  return h('div', {}, h('dt', {}, ...names), h('dd', {}, ...label(meaning)));
}

/** What each key does; `ShiftArrowLeft` is the left arrow with Shift. */
export type Keys = Readonly<Record<string, () => void>>;

/** Listens to keys on the whole page while `element`, a mode of the page, is shown. */
export function listenTo(element: HTMLElement, keys: Keys): void {
  document.addEventListener('keydown', (event) => {
    const { key, shiftKey } = event;
    if (
      !element.isConnected ||
      element.closest('[hidden]') !== null ||
      event.defaultPrevented ||
      event.altKey ||
      event.ctrlKey ||
      event.metaKey ||
      isUsed(event)
    )
      return;
    const act = keys[shiftKey && key.startsWith('Arrow') ? `Shift${key}` : key];
    if (act === undefined) return;
    event.preventDefault();
    act();
  });
}

/** Whether the focused element needs the key itself. */
function isUsed({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof Element)) return false;
  if (document.querySelector('dialog[open]') !== null) return true;
  if (target.matches('input, select, textarea, .editor')) return true;
  return (
    (key === 'Enter' && target.matches('button, summary, a')) ||
    (key === ' ' && target.matches('button, summary'))
  );
}
