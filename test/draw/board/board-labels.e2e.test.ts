import { expect, test } from 'vitest';
import { type Board, boardMessages } from '../../../src/draw/board/board.js';
import { BoardLayout } from '../../../src/draw/board/board-layout.js';
import { minimumSize } from '../../../src/draw/board/board-size.js';
import type { CentredBox } from '../../../src/draw/layout/figure.js';
import { moved } from '../../../src/draw/layout/plane.js';
import { compare } from '../../../src/similarity/link/comparison.js';

/** The first `faulty` processes are Byzantine, and the first `senders` have handles. */
function boardOf(n: number, faulty: number, senders: number, label: string): Board {
  const model = { n, f: n - 1, rounds: 2, failures: 'send-omission' } as const;
  const omissions = Array.from({ length: faulty }, (_, process) => {
    return { process, round: 1, kind: 'send', peers: [] } as const;
  });
  const run = { inputs: new Array<number>(n).fill(0), crashes: [], omissions };
  const board: Board = {
    comparison: compare(model, run, run),
    marks: 'none',
    decisions: [],
    tampering: ({ process }) => (process < faulty ? { label } : undefined),
  };
  return { ...board, handles: boardMessages(board).filter((it) => it.process < senders) };
}

function coversSomething(board: Board): boolean {
  const { width, height } = minimumSize(board);
  const layout = new BoardLayout(board.comparison.model, 16 * width, 16 * height, board);
  const messages = boardMessages(board);
  const boxes = messages.flatMap((it) => layout.box(it) ?? []);
  const heads = messages.map((it) => ({
    at: moved(layout.ends(it)[1], -8),
    width: 20,
    height: 20,
  }));
  const overlap = (a: CentredBox, b: CentredBox) =>
    Math.abs(a.at.x - b.at.x) < (a.width + b.width) / 2 &&
    Math.abs(a.at.y - b.at.y) < (a.height + b.height) / 2;
  expect(boxes.length).toBeGreaterThan(0);
  return boxes.some((a) => [...boxes, ...heads].some((b) => a !== b && overlap(a, b)));
}

test.each([2, 3, 4, 5, 6, 7, 8, 9, 10])(
  'in the smallest interactive diagram for n=%d, labels, buttons and arrowheads stay uncovered',
  (n) => {
    const cases = [0, 1, 2, 3].flatMap((faulty) =>
      [faulty, n].flatMap((senders) =>
        ['1', '{0}', '[0,1,1,0…'].map((label) => ({ faulty, senders, label })),
      ),
    );
    const crowded = cases
      .filter(({ faulty, senders }) => faulty < n && senders > 0)
      .filter(({ faulty, senders, label }) => coversSomething(boardOf(n, faulty, senders, label)));
    expect(crowded).toEqual([]);
  },
);
