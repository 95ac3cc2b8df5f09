import { expect, test } from 'vitest';
import { Geometry } from '../../../src/draw/layout/diagram/geometry.js';
import { band } from '../../../src/draw/layout/diagram/layers/background.js';
import { METRICS } from '../../../src/draw/layout/diagram/metrics.js';
import { linkDiagrams } from '../../../src/draw/model/link-diagrams.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { linkReason } from '../../../src/similarity/link/link-reason.js';

test.each([
  ['is faulty', 0, 0],
  ['is a witness', 1, 1],
  ['notices the change', 2, 0],
])('a viewer that %s (p%d) has a band count of %d in both diagrams', (_, viewer, bands) => {
  const before = { inputs: [0, 0, 0], crashes: [] };
  const after = { ...before, crashes: [{ process: 0, round: 1, reaches: [1] }] };
  const comparison = compare({ n: 3, f: 1, rounds: 1 }, before, after);
  const diagrams = linkDiagrams({
    comparison,
    reason: linkReason(comparison),
    viewer,
    viewport: { processes: [0, 1, 2], from: 1, to: 1 },
    messages: 'all',
  });
  for (const diagram of diagrams) {
    const geometry = new Geometry(diagram, METRICS.full);
    expect(diagram.rows.flatMap((row, i) => band(geometry, row, i))).toHaveLength(bands);
  }
});
