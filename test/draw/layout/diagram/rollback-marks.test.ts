import { expect } from 'vitest';
import { recoveryLine } from '../../../../src/draw/layout/diagram/layers/rollback-marks.js';
import { METRICS } from '../../../../src/draw/layout/diagram/metrics.js';
import { panelsOf } from '../../../../src/draw/layout/diagram/standalone-diagram.js';
import type { Point } from '../../../../src/draw/layout/figure.js';
import { recover, withCrashes } from '../../../../src/topics/rollback-recovery/index.js';
import { recoveryFigure } from '../../../../src/topics/rollback-recovery/report/picture.js';
import { always } from '../../../topics/rollback-recovery/runs.js';

function isLeftTurn(a: Point, b: Point, c: Point): boolean {
  return (b.x - a.x) * (c.y - a.y) > (b.y - a.y) * (c.x - a.x);
}

always('no message crosses the recovery line twice, and every event keeps its mark', (given) => {
  const run = withCrashes(given.run, given.crashed);
  const names = run.events.map((_, p) => `p${p}`);
  for (const logged of [new Set<number>(), given.logged]) {
    const { diagram } = recoveryFigure({ run, names }, recover(run, logged), false).cells[0]!;
    const marked = run.events.flat().filter((it) => !('message' in it) && it.kind !== 'init');
    expect(diagram.marks.map(({ kind }) => kind)).toEqual(marked.map(({ kind }) => kind));
    const geometry = panelsOf(diagram, METRICS.full, 10_000)[0]!;
    const segments = recoveryLine(geometry).filter((it) => it.kind === 'line');
    for (const arrow of diagram.arrows) {
      const [a, b] = [geometry.point(arrow.from), geometry.tip(arrow)];
      const crossed = segments.filter(
        ({ from, to }) =>
          isLeftTurn(a, b, from) !== isLeftTurn(a, b, to) &&
          isLeftTurn(from, to, a) !== isLeftTurn(from, to, b),
      );
      expect(crossed.length).toBeLessThan(2);
    }
  }
});
