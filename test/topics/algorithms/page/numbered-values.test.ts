import { expect, test } from 'vitest';
import type { Board } from '../../../../src/draw/board/board.js';
import { boardDiagram, boardLegend } from '../../../../src/draw/board/board-diagram.js';
import { BoardLayout } from '../../../../src/draw/board/board-layout.js';
import { compare } from '../../../../src/similarity/link/comparison.js';
import { withValuesFitting } from '../../../../src/topics/algorithms/page/numbered-values.js';

const PHONE = 350;
const model = { n: 3, f: 1, rounds: 2 };
const execution = { inputs: [0, 1, 1], crashes: [] };

function boardWith(zero: string, one: string): Board {
  return {
    comparison: compare(model, execution, execution),
    marks: 'none',
    names: { first: 0, values: [zero, one] },
    decisions: [one, zero, '?'],
  };
}

test('long names that leave no room for a round move into the legend', () => {
  const board = withValuesFitting(boardWith('retreat-now', 'attack-dawn'), PHONE);
  const diagram = boardDiagram(board, new BoardLayout(model, PHONE, 240, board));
  expect(diagram.rows.map(({ value }) => value)).toEqual(['0', '1', '1']);
  expect(board.decisions).toEqual(['1', '0', '?']);
  expect(boardLegend(board, diagram).slice(0, 2)).toMatchObject([
    { words: 'retreat-now' },
    { words: 'attack-dawn' },
  ]);
});

test('names stay in their discs if there is room', () => {
  const long = boardWith('retreat-now', 'attack-dawn');
  expect(withValuesFitting(long, 900)).toBe(long);

  const short = boardWith('no', 'yes');
  expect(withValuesFitting(short, PHONE)).toBe(short);
});
