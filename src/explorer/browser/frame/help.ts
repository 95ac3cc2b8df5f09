import { NOTATION_NOTE } from '../../views/step-words.js';
import { each, h, label } from '../dom.js';
import { listenTo } from '../keys.js';
import { button, textButton } from '../widgets/controls.js';

type KeyRow = readonly [keys: string, meaning: string];

const CHAIN_KEYS: readonly KeyRow[] = [
  ['→ ←', 'next and previous stop of the tour, like Next and Back'],
  ['↓ ↑', 'step into the highlighted part, step out'],
  ['t', 'return to the start of the tour'],
  [', .', 'previous link, next link'],
  ['⇧← ⇧→', 'previous α^i, next α^i'],
  ['Home End', 'first link, last link'],
  ['space', 'play, pause'],
  ['/', 'jump to a link number, α^2 or 50%'],
  ['w', 'show the witness’s view'],
  ['v', 'switch between the executions and one process’s view'],
  ['p', 'presentation mode, in which PageDown and PageUp follow the tour'],
  ['b .', 'when presenting, blank the screen until the next key or click'],
];

const RUN_KEYS: readonly KeyRow[] = [
  ['← →', 'previous step, next step'],
  ['⇧← ⇧→', 'skip back or forward by 5%'],
  ['Home End', 'first step, last step'],
  ['space', 'play, pause'],
  ['/', 'jump to a step number or 50%'],
];

const LESSON_KEYS: readonly KeyRow[] = [
  ['Tab Enter', 'select an input or a message, change it'],
  ['← →', 'previous scene, next scene'],
  ['PageDown', 'show a move, then the next scene (also → when presenting)'],
  ['PageUp', 'take back one PageDown (also ← when presenting)'],
  ['s u r', 'show a move, undo, restart the scene'],
  ['p', 'presentation mode, in which moves are not saved'],
  ['b', 'blank the screen until the next key or click'],
];

const ON_EVERY_PAGE: readonly KeyRow[] = [
  ['g', 'glossary'],
  ['?', 'this help'],
];

const CHAIN_NOTES = [
  'With n ≥ f+2, two processes remain at the bottom of the recursion: one that notices the ' +
    'change, and a witness.',
  NOTATION_NOTE,
];

const SCROLLING_NOTE =
  'If a stop is taller than the window, ↓, PageDown, space and End first scroll to its end, and ' +
  '↑, PageUp and Home to its start.';

const KEYS = { chain: CHAIN_KEYS, run: RUN_KEYS, lesson: LESSON_KEYS } as const;

/** The pages that have their own keyboard shortcuts. */
export type HelpPage = keyof typeof KEYS;

/** The button that lists a page's keyboard shortcuts. Pressing ? also opens the list. */
export function helpButton(page: HelpPage): HTMLElement {
  const it = button('?', 'Help (?)', () => openHelp(page));
  listenTo(it, { '?': () => openHelp(page) });
  return it;
}

function openHelp(page: HelpPage): void {
  const onclose = (): void => dialog.remove();
  const dialog = h('dialog', { class: 'help', 'aria-label': 'Help', onclose });
  dialog.append(
    ...(page === 'chain' ? [h('h2', {}, 'Reading the proof'), ...each('p', CHAIN_NOTES)] : []),
    h('h2', {}, 'Keyboard shortcuts'),
    h('dl', {}, [...KEYS[page], ...ON_EVERY_PAGE].map(keyRow)),
    ...(page === 'chain' ? [h('p', { class: 'minor' }, SCROLLING_NOTE)] : []),
    h('p', { class: 'minor' }, 'The URL always records your position.'),
    textButton('Close', () => dialog.close()),
  );
  document.body.append(dialog);
  dialog.showModal();
  dialog.scrollTop = 0;
}

function keyRow([keys, meaning]: KeyRow): HTMLElement {
  return h('div', {}, h('dt', {}, each('kbd', keys.split(' '))), h('dd', {}, label(meaning)));
}
