import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Board } from '../../../src/draw/board/board.js';
import { boardDiagram } from '../../../src/draw/board/board-diagram.js';
import { BoardLayout } from '../../../src/draw/board/board-layout.js';
import { drawnPart } from '../../../src/draw/layout/diagram/drawn-part.js';
import { Geometry } from '../../../src/draw/layout/diagram/geometry.js';
import { METRICS } from '../../../src/draw/layout/diagram/metrics.js';
import { type Diagram, diagram } from '../../../src/draw/model/diagram.js';
import { executionDiagram } from '../../../src/draw/model/execution-diagram.js';
import { single } from '../../../src/draw/model/picture.js';
import { render } from '../../../src/draw/output/render.js';
import { tableText } from '../../../src/draw/table/table-text.js';
import type { Execution, Model } from '../../../src/kernel/index.js';
import { unfold } from '../../../src/model/events/unfold.js';
import { composeExcerpt } from '../../../src/report/figure-content/compose-excerpt.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { runToEnd } from '../../../src/support/work.js';
import { pairs, smallVariant } from '../../arbitraries.js';
import { draws, law } from '../../law.js';
import { x } from '../../notation.js';
import { excerptOf, run } from '../examples.js';

/** An execution as a run, as a cell that draws no messages at all, and on a board. */
function diagramsOf(model: Model, execution: Execution): readonly Diagram[] {
  const comparison = compare(model, execution, execution);
  const viewport = { processes: comparison.processes, from: 1, to: model.rounds };
  const shown = comparison.second;
  const board: Board = { comparison, marks: 'none', decisions: [] };
  return [
    diagram(unfold(execution, model.rounds), { isComplete: true }),
    { ...executionDiagram({ model, shown, viewport, isDrawn: () => false }), isCell: true },
    boardDiagram(board, new BoardLayout(model, 900, 400)),
  ];
}

law(
  [pairs(smallVariant.filter(({ n }) => n > 1)), fc.constantFrom(METRICS.full, METRICS.compact)],
  { numRuns: draws(300) },
)(
  'a cross is at the start of its round exactly if no message reaches a running process',
  ({ model, a: execution }, metrics) => {
    const { messages, events } = unfold(execution, model.rounds);
    const received = events
      .flat()
      .flatMap((event) => (event.kind === 'receive' ? (messages[event.message] ?? []) : []));

    for (const drawn of diagramsOf(model, execution)) {
      const geometry = new Geometry(drawnPart(drawn), metrics);
      for (const { process, round } of execution.crashes) {
        const isHeard = received.some((it) => it.from === process && it.round === round);
        const cross = geometry.crash({ row: process, column: round - 1, side: 'start' });
        const left = geometry.endOf(round - 2);
        const share = (cross.x - left) / (geometry.endOf(round - 1) - left);

        expect(share).toBeGreaterThan(0);
        expect(share > 0.3).toBe(isHeard);
      }
    }
  },
);

test('the lost messages of a process that reaches nobody leave from its cross', () => {
  const geometry = new Geometry(diagram(run('000 p1@1', 1)), METRICS.full);
  const cross = geometry.crash({ row: 1, column: 0, side: 'start' });
  const lost = geometry.diagram.arrows.filter(({ fate }) => fate === 'lost');

  expect(lost).toHaveLength(2);
  for (const arrow of lost) {
    expect(geometry.tail(arrow).x).toBeGreaterThan(cross.x);
  }
});

test('in text, a process that reaches nobody crashes before anything is sent', () => {
  const model = { n: 3, f: 1, rounds: 1 };
  const excerpt = excerptOf(model, [x('000 p1@1:p0'), x('000 p1@1')]);
  const table = tableText(runToEnd(composeExcerpt(excerpt, 'strip', {})), {});
  expect(table).toMatch(/^ *p1 │0 ─●X│ +│0 X {2}│$/m);

  const picture = single({ run: run('000 p1@1', 1) });
  expect(render(picture, { format: 'text' })).toMatch(/^p1 0 +──X /m);
  expect(render(picture, { format: 'mermaid' })).toMatch(/round 1\n +Note over p1: crashes/);
});
