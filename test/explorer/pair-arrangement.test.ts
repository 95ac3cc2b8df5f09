import fc from 'fast-check';
import { expect, test } from 'vitest';
import { diagram } from '../../src/draw/model/diagram.js';
import { arrange } from '../../src/explorer/pair-arrangement.js';
import { run } from '../draw/examples.js';
import { draws, slowLaw } from '../law.js';

const drawn = (rows: number, rounds: number) => diagram(run('0'.repeat(rows), rounds));
const shape = fc.tuple(fc.integer({ min: 2, max: 12 }), fc.integer({ min: 1, max: 8 }));
const room = fc.record({
  width: fc.integer({ min: 280, max: 3000 }),
  height: fc.integer({ min: 0, max: 2000 }),
});

slowLaw([shape, room], { numRuns: draws(100) })(
  'no text of a diagram is smaller than 11 pixels',
  (size, space) => {
    const { scale, metrics } = arrange(drawn(...size), space);
    expect(scale * Math.min(metrics.font, metrics.labelFont)).toBeGreaterThanOrEqual(11);
  },
);

test.each([
  { rows: 3, rounds: 1, width: 1100, isBeside: true },
  { rows: 8, rounds: 3, width: 733, isBeside: true },
  { rows: 8, rounds: 3, width: 500, isBeside: false },
])(
  'two $rounds-round diagrams are side by side only if they fit in $width px ($isBeside)',
  ({ width, ...link }) => {
    expect(arrange(drawn(link.rows, link.rounds), { width, height: 500 }).isBeside).toBe(
      link.isBeside,
    );
  },
);
