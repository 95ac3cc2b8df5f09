import fc from 'fast-check';
import { expect, test } from 'vitest';
import { firstDifference } from '../../../src/draw/model/viewport.js';
import {
  listedRow,
  type ProofRow,
  rowOf,
  shownPart,
} from '../../../src/explorer/rows/proof-row.js';
import { arrangeRow, rowZoom } from '../../../src/explorer/rows/row-arrangement.js';
import { type RowCells, rowCells } from '../../../src/explorer/rows/row-cells.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { ProofLevel } from '../../../src/proof/levels/level.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { compare } from '../../../src/similarity/link/comparison.js';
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

function cellsOf(level: ProofLevel, width: number, hasAllMessages = false): RowCells {
  return cellsOfRow(rowOf(level, names), level.chain.model, width, hasAllMessages);
}

function cellsOfRow(row: ProofRow, model: Model, width: number, hasAllMessages = false): RowCells {
  const zoom = rowZoom(model, width);
  const drawing = {
    model,
    names,
    zoom,
    hasAllMessages,
    viewer: undefined,
    decisionIn: () => undefined,
  };
  return rowCells(shownPart(row), drawing);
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

function drawnRounds({ cells }: RowCells): readonly number[] {
  return cells[0]!.diagram.columns.flatMap((it) => (it.kind === 'round' ? [it.round] : []));
}

/** This level silences p0 from round 4, and then loses its messages in round 3. */
const LATE = new ProofLevel(textbook({ n: 6, f: 4 })).descend([0, 0, 0, 0]);

slowLaw([anyLevel], { numRuns: draws(400), examples: [[LATE]] })(
  'on a phone, a row includes the round in which each of its steps starts',
  (level) => {
    const executions = shownPart(rowOf(level, names)).executions.map((it) => it.execution);
    const starts = executions
      .slice(1)
      .map((after, i) => firstDifference(compare(level.chain.model, executions[i]!, after)));
    expect(drawnRounds(cellsOf(level, 345))).toEqual(expect.arrayContaining(starts));
  },
);

test('a row whose steps are in distant rounds draws all of them, even on a phone', () => {
  const executions = [[], [5], [2]].map((rounds) => ({
    name: undefined,
    execution: {
      inputs: [0, 0, 0],
      crashes: rounds.map((round) => ({ process: 0, round, reaches: [] })),
    },
  }));
  const sign = { isLink: false, words: '' };
  const row = listedRow({ executions, signs: [sign, sign] });
  expect(drawnRounds(cellsOfRow(row, { n: 3, f: 1, rounds: 6 }, 345))).toEqual([2, 3, 4, 5]);
});
