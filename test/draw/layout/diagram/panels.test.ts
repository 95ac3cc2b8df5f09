import fc from 'fast-check';
import { expect, test } from 'vitest';
import { TIMED_AXIS } from '../../../../src/draw/layout/diagram/axes/timed-axis.js';
import { panels, slice } from '../../../../src/draw/layout/diagram/panels.js';
import { type Diagram, diagram } from '../../../../src/draw/model/diagram.js';
import { law } from '../../../law.js';
import { run } from '../../examples.js';

const column = fc.record({ width: fc.integer({ min: 1, max: 5 }), underway: fc.nat({ max: 3 }) });

function edgesOf(columns: readonly { readonly width: number }[]): readonly number[] {
  const edges = [0];
  for (const { width } of columns) edges.push(edges.at(-1)! + width);
  return edges;
}

/** The least number of panels from a column on: all possible ends are tried. */
function fewest(edges: readonly number[], room: number, from = 0): number {
  const last = edges.length - 1;
  if (from === last) return 0;
  const ends = edges
    .map((_, to) => to)
    .filter((to) => to > from && (to === from + 1 || edges[to]! - edges[from]! <= room));
  return 1 + Math.min(...ends.map((to) => fewest(edges, room, to)));
}

law([fc.array(column, { minLength: 1, maxLength: 10 }), fc.integer({ min: 3, max: 12 })])(
  'a wide diagram is split into the fewest panels that fit, and loses no column',
  (columns, room) => {
    const edges = edgesOf(columns);
    const underway = columns.map((it) => it.underway);
    const found = panels(edges, underway, room);
    expect(found.flatMap(([from, to]) => columns.slice(from, to))).toEqual(columns);
    for (const [from, to] of found)
      expect(to === from + 1 || edges[to]! - edges[from]! <= room).toBe(true);
    expect(found).toHaveLength(fewest(edges, room));
  },
);

test('a wide diagram is split where the fewest messages are in transit', () => {
  expect(panels([0, 1, 2, 3, 4, 5], [0, 2, 1, 2, 2], 4)).toEqual([
    [0, 2],
    [2, 5],
  ]);
});

test('the timed axis would rather cut a message than separate a step from its cause', () => {
  const at = { row: 0, column: 2, side: 'middle' } as const;
  const threeColumns = diagram(run('000', 3));
  const withStep: Diagram = { ...threeColumns, marks: [{ ...threeColumns.marks[0]!, at }] };
  expect(panels([0, 1, 2, 3], TIMED_AXIS.breakCosts(withStep, [0, 1, 0]), 2)).toEqual([
    [0, 1],
    [1, 3],
  ]);
});

test.each([
  { direction: 'downward', sender: 0, receiver: 2, cutRow: 1.5 },
  { direction: 'upward', sender: 2, receiver: 0, cutRow: 0.5 },
])(
  'the timed axis cuts $direction messages just before they reach the row of their receiver',
  ({ sender, receiver, cutRow }) => {
    const threeColumns = diagram(run('000', 3));
    const from = { row: sender, column: 0, side: 'middle' } as const;
    const to = { row: receiver, column: 2, side: 'middle' } as const;
    const arrows = [{ ...threeColumns.arrows[0]!, from, to }];
    const timed: Diagram = { ...threeColumns, isTimed: true, arrows };
    expect(slice(timed, 0, 1).arrows).toMatchObject([{ to: { row: cutRow } }]);
    expect(slice(timed, 1, 3).arrows).toMatchObject([{ from: { row: cutRow } }]);
  },
);
