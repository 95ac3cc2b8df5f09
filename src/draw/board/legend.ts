import { count } from '../../words/count.js';
import { type Board, boardMessages, lineEnd } from './board.js';
import { arrow, caption, circle, cross, stub, tag } from './signs.js';

/** The signs that are on a board, and no others, as items of an HTML list. */
export function boardLegend(board: Board): string {
  const { model, processes, second } = board.comparison;
  const messages = boardMessages(board);
  const signs = processes.map((p) => lineEnd(board, p).sign);
  const { length } = second.execution.crashes;
  const [left, middle, right] = [
    [0, 8],
    [11, 8],
    [21, 8],
  ] as const;
  const entries: readonly (readonly [boolean | undefined, string, string])[] = [
    [
      board.handles?.some(({ kind }) => kind === 'message'),
      circle('bead solid', middle, 5),
      'tap to take away or give back',
    ],
    [messages.every(({ arrives }) => arrives), arrow(left, right), 'message'],
    [messages.some(({ arrives }) => !arrives), stub(left, right), 'lost'],
    [length > 0, cross(middle), `${length} of ${count(model.f, 'crash', 'crashes')}`],
    [
      messages.some(({ isNews }) => isNews),
      tag('g', { class: 'differs' }, arrow(left, right, 12)),
      board.marks === 'zero' ? 'brings the 0' : 'differs from before',
    ],
    [signs.includes('='), caption('equal mid', middle, '='), 'sees the same'],
    [signs.includes('≠'), caption('unequal mid', middle, '≠'), 'notices'],
    [board.wrong && true, caption('unequal mid', middle, '≠'), `must be ${board.wrong?.demanded}`],
    [board.decisions.includes('?'), caption('name mid', middle, '?'), 'unknown'],
  ];
  const frame = { class: 'signs', viewBox: '0 0 22 16', 'aria-hidden': 'true' };
  return entries
    .map(([isShown, sign, words]) => (isShown ? tag('li', {}, tag('svg', frame, sign), words) : ''))
    .join('');
}
