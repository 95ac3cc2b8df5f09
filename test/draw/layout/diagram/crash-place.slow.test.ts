import fc from 'fast-check';
import { expect } from 'vitest';
import { squareAround } from '../../../../src/draw/layout/diagram/crash-place.js';
import { isCrossed } from '../../../../src/draw/layout/diagram/crossing.js';
import { flattened } from '../../../../src/draw/layout/plane.js';
import { layOutChain } from '../../../../src/draw/table/table-figure.js';
import type { Execution } from '../../../../src/kernel/model/execution.js';
import { composeExcerpt } from '../../../../src/report/figure-content/compose-excerpt.js';
import { runToEnd } from '../../../../src/support/work.js';
import { draws, law } from '../../../law.js';

/** Executions of two rounds in which one or two processes crash. */
function executions(n: number): fc.Arbitrary<Execution> {
  const processes = [...Array(n).keys()];
  const crash = fc.nat(n - 1).chain((process) =>
    fc.record({
      process: fc.constant(process),
      round: fc.integer({ min: 1, max: 2 }),
      reaches: fc.subarray(processes.filter((other) => other !== process)),
    }),
  );
  const crashes = fc.uniqueArray(crash, {
    minLength: 1,
    maxLength: 2,
    selector: ({ process }) => process,
  });
  return crashes.map((chosen) => ({
    inputs: processes.map(() => 0),
    crashes: chosen.toSorted((a, b) => a.process - b.process),
  }));
}

const rows = fc.integer({ min: 4, max: 9 }).chain((n) =>
  fc.array(executions(n), { minLength: 2, maxLength: 9 }).map((row) => ({
    model: { n, f: 2, rounds: 2 },
    steps: row.map((execution, i) => ({
      execution,
      index: BigInt(i),
      name: undefined,
      witness: undefined,
    })),
  })),
);

law([rows, fc.boolean(), fc.integer({ min: 345, max: 900 })], { numRuns: draws(300) })(
  'an arrow close to a crash passes behind it, and only among many arrows does one cross it',
  (excerpt, drawsAll, width) => {
    const options = { marks: false, messages: drawsAll ? 'all' : undefined } as const;
    const table = runToEnd(composeExcerpt(excerpt, 'strip', options));
    const items = flattened(layOutChain(table, { width, legend: false }).items);
    const arrows = items.flatMap((item) =>
      item.kind === 'line' && ['message', 'lost', 'crowded'].includes(item.role) ? item : [],
    );

    for (const [i, item] of items.entries()) {
      if (item.kind !== 'cross') {
        continue;
      }
      // An arrowhead may come close on the process's own line, where it is between two arms.
      const passing = arrows.filter(({ to }) => Math.abs(to.y - item.at.y) > item.radius);
      const hasArrowWithin = (radii: number, among = arrows): boolean =>
        among.some((arrow) => isCrossed(squareAround(item.at, radii * item.radius), arrow));
      const isBacked = items[i - 1]?.role === 'paper';
      expect(hasArrowWithin(isBacked ? 1.401 : 1.399, passing)).toBe(isBacked);
      expect(hasArrowWithin(0.99) && (!isBacked || excerpt.model.n <= 5)).toBe(false);
    }
  },
);
