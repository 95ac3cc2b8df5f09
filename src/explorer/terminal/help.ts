import { UNDRAWN_NOTE } from '../../report/figure-content/table/undrawn-notes.js';
import { PLAN } from '../tour/ends.js';
import { NOTATION_NOTE } from '../views/step-words.js';
import { prose, type ScreenLine, SPACER } from './lines.js';

export const MAIN_KEYS = [
  '←→ part',
  '↓ open',
  '↑ close',
  'Space next link',
  'Tab views',
  '+ round',
  '? help',
  'q quit',
];

const KEYS: readonly (readonly [keys: string, meaning: string])[] = [
  ['← →', 'previous and next part of this row'],
  ['↓ ↑', 'open a ≈, close it'],
  ['Space b', 'next and previous link, at any depth'],
  ['Home End', 'first link, last link'],
  ['77 Enter', 'go to link 77'],
  ['e', 'go to the first error in a wrong proof'],
  ['Tab', 'compare two views, starting with the witness’s; Esc ends that'],
  ['+', 'add a round to both executions of a link, or remove it again'],
  ['[ ] < >', 'scroll up, down, left and right (also PgUp and PgDn)'],
  ['q', 'quit, and print the command that returns to this step'],
];

const TERMS =
  'A view is an input and the messages received, and a witness is such a correct process.';

export function helpLines(width: number): readonly ScreenLine[] {
  const undrawn = `In a diagram, ${UNDRAWN_NOTE}.`;
  return [
    ...KEYS.flatMap(([keys, meaning]) => prose(meaning, width, undefined, keys.padEnd(11))),
    ...[`${PLAN[1]} ${TERMS}`, NOTATION_NOTE, undrawn].flatMap((paragraph) => [
      SPACER,
      ...prose(paragraph, width),
    ]),
  ];
}
