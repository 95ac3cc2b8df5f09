import { button, textButton } from './controls.js';
import { each, h, label } from './dom.js';
import { listenTo } from './keys.js';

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
];

const RUN_KEYS: readonly KeyRow[] = [
  ['← →', 'previous step, next step'],
  ['⇧← ⇧→', 'a twentieth of all steps back, or on'],
  ['Home End', 'to the first step, to the last one'],
  ['space', 'play, pause'],
  ['/', 'jump to a number, to 50%'],
];

const LESSON_KEYS: readonly KeyRow[] = [
  ['Tab Enter', 'choose a value or a message, change it'],
  ['← →', 'previous scene, next scene'],
  ['PageDown', 'show a step, then the next scene; also → while presenting'],
  ['s u r', 'show a step, undo, restart the scene'],
  ['p', 'present: one picture and one sentence'],
  ['b', 'hide the picture, show it again'],
];

const ON_EVERY_PAGE: readonly KeyRow[] = [
  ['g', 'what the words mean'],
  ['?', 'this help'],
];

const KEYS = { chain: CHAIN_KEYS, run: RUN_KEYS, lesson: LESSON_KEYS } as const;

/** The pages that have keys of their own. */
export type HelpPage = keyof typeof KEYS;

const OUTLINE_HELP =
  'In the outline, the arrow keys go through the tree, and Enter goes to the first link of a ' +
  'part. ';

/** The button that says what the keys do on a page. The key ? does the same. */
export function helpButton(page: HelpPage): HTMLElement {
  const it = button('?', 'Keys (?)', () => openHelp(page));
  listenTo(it, { '?': () => openHelp(page) });
  return it;
}

function openHelp(page: HelpPage): void {
  const outline = page === 'chain' ? OUTLINE_HELP : '';
  const onclose = (): void => dialog.remove();
  const dialog = h('dialog', { class: 'help', 'aria-label': 'Keys', onclose });
  dialog.append(
    h('h2', {}, 'Keys'),
    h('dl', {}, [...KEYS[page], ...ON_EVERY_PAGE].map(keyRow)),
    h(
      'p',
      { class: 'minor' },
      `${outline}The address of the page always leads back to where you are.`,
    ),
    textButton('Close', () => dialog.close()),
  );
  document.body.append(dialog);
  dialog.showModal();
}

function keyRow([keys, meaning]: KeyRow): HTMLElement {
  return h('div', {}, h('dt', {}, each('kbd', keys.split(' '))), h('dd', {}, label(meaning)));
}
