import fc from 'fast-check';
import { expect } from 'vitest';
import { type ProofRow, rowOf, shownPart } from '../../../src/explorer/rows/proof-row.js';
import { arrangeRow, rowZoom } from '../../../src/explorer/rows/row-arrangement.js';
import { rowCells } from '../../../src/explorer/rows/row-cells.js';
import { ProofLevel } from '../../../src/proof/levels/level.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { DEFAULT_NAMES as names } from '../../../src/support/text/names.js';
import { draws, law, slowLaw } from '../../law.js';

law([fc.integer({ min: 1, max: 2000 }), fc.nat()])(
  'a row keeps its ends and its focus, and a sign for hidden steps opens one of them',
  (size, seed) => {
    const row: ProofRow = {
      size,
      execution: (i) => ({ execution: { inputs: [], crashes: [] }, name: String(i) }),
      sign: (i) => ({ isLink: true, words: String(i) }),
    };
    const wanted = seed % size;
    const { executions, signs } = shownPart(row, wanted);
    const positions = executions.map((it) => Number(it.name));
    expect([positions[0], positions.at(-1)]).toEqual([0, size]);
    expect(signs.length).toBeLessThanOrEqual(5);
    expect(signs.map((it) => it.words)).toContain(String(wanted));
    for (const [i, { hides }] of signs.entries())
      if (hides !== undefined)
        expect(hides > positions[i]! - 1 && hides < positions[i + 1]!).toBe(true);
  },
);

law([fc.integer({ min: 1, max: 2000 }), fc.nat(), fc.nat()])(
  'a row with one change of input shows that step, wherever its focus is',
  (size, change, focus) => {
    const row: ProofRow = {
      size,
      execution: (i) => ({
        execution: { inputs: [Number(i > change % size)], crashes: [] },
        name: undefined,
      }),
      sign: (i) => ({ isLink: true, words: String(i) }),
    };
    expect(shownPart(row, focus % size).signs).toContainEqual(row.sign(change % size));
  },
);

const anyLevel = fc
  .tuple(fc.integer({ min: 1, max: 9 }), fc.nat(3), fc.array(fc.nat(), { maxLength: 6 }))
  .map(([f, more, path]) => {
    let level = new ProofLevel(textbook({ n: f + 2 + more, f }));
    for (const index of path)
      if (!level.part(index % level.size).isLink) level = level.part(index % level.size);
    return level;
  });

function cellsOf(level: ProofLevel, width: number, hasAllMessages = false) {
  const { model } = level.chain;
  const zoom = rowZoom(model, width);
  const drawing = {
    model,
    names,
    zoom,
    hasAllMessages,
    viewer: undefined,
    decisionIn: () => undefined,
  };
  return rowCells(shownPart(rowOf(level, names)), drawing);
}

/** At this width, seven rounds only just fail to fit. */
const TIGHT: [ProofLevel, number] = [new ProofLevel(textbook({ n: 9, f: 7 })), 595];

slowLaw([anyLevel, fc.integer({ min: 330, max: 1800 })], {
  numRuns: draws(400),
  examples: [TIGHT],
})('a row wraps until it fits, with two executions on each line of a phone', (level, width) => {
  const { cells } = cellsOf(level, width);
  const { lines, scale } = arrangeRow(cells, { width, height: 450 });
  expect(Math.max(...lines.map((it) => it.width * scale))).toBeLessThanOrEqual(width + 0.5);
  expect(scale).toBeGreaterThanOrEqual(1);
  expect(lines.flatMap((it) => it.signs)).toHaveLength(cells.length - 1);
  if (width < 500) expect(lines).toHaveLength(cells.length - 1);
});

slowLaw([anyLevel], { numRuns: draws(400) })(
  'a row leaves out only messages that arrive and do not change, and says so',
  (level) => {
    const [few, all] = [cellsOf(level, 1000), cellsOf(level, 1000, true)];
    const omitted = all.cells.flatMap(({ diagram }, i) => {
      const drawn = new Set(few.cells[i]!.diagram.arrows.map((it) => it.message));
      return diagram.arrows.filter((it) => !drawn.has(it.message));
    });
    expect(omitted.filter((it) => it.fate === 'lost' || it.changed)).toEqual([]);
    if (omitted.length > 0) expect(few.omitsMessages).toBe(true);
  },
);
