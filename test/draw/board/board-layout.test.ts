import { expect, test } from 'vitest';
import { type Board, boardMessages } from '../../../src/draw/board/board.js';
import { BoardLayout } from '../../../src/draw/board/board-layout.js';
import { minimumSize } from '../../../src/draw/board/board-size.js';
import { distance } from '../../../src/draw/layout/plane.js';
import { compare } from '../../../src/similarity/link/comparison.js';

test('no two beads cover each other on a board with five processes', () => {
  const model = { n: 5, f: 3, rounds: 3 };
  const execution = { inputs: [0, 0, 0, 0, 0], crashes: [] };
  const comparison = compare(model, execution, execution);
  const board: Board = { comparison, marks: 'none', decisions: [] };
  const handles = boardMessages(board);
  const { width, height } = minimumSize({ ...board, handles });
  const layout = new BoardLayout(model, 16 * width, 16 * height);
  const points = handles.map((it) => layout.handlePoint(it));
  const gaps = points.flatMap((a, i) => points.slice(0, i).map((b) => distance(a, b)));
  expect(Math.min(...gaps)).toBeGreaterThan(14);
});
