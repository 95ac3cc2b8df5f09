import fc from 'fast-check';
import { expect } from 'vitest';
import { proseWidth } from '../../../src/draw/table/prose-width.js';
import { layOutChain } from '../../../src/draw/table/table-figure.js';
import { excerpt } from '../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { sheetTable, stepCells } from '../../../src/topics/teaching/exercises/step-tables.js';
import { draws, law } from '../../law.js';
import { placed } from '../placed.js';

/** Words of many widths, some of which just fit above a cell. */
const anyOrigin = fc.integer({ min: 1, max: 40 }).map((length) => 'e'.repeat(length));

law([fc.integer({ min: 400, max: 700 }), fc.boolean(), anyOrigin], { numRuns: draws(200) })(
  'the words that say where an execution comes from stay clear of the boxes for witnesses',
  (width, hasLargeCells, origin) => {
    const chain = textbook({ n: 4, f: 2, rounds: 2 });
    const cells = stepCells(chain.model, excerpt(chain, 0n, 1n).steps, { links: 'asked' });
    const untitled = cells.map((cell) => ({ ...cell, name: undefined, origin }));
    const table = { ...sheetTable(chain.model, untitled), hasLargeCells, penCells: undefined };
    const items = placed(layOutChain(table, { width, legend: false }).items);

    const texts = items.filter((item) => item.kind === 'text');
    const boxes = items.filter((item) => item.kind === 'box');
    for (const words of texts.filter(({ text }) => text === origin)) {
      const y = words.origin.y + words.at.y;
      const beside = boxes.filter((box) => Math.abs(box.origin.y + box.at.y - y) < box.height / 2);
      const blanks = beside.filter(({ role }) => role === 'value');
      expect(blanks).toHaveLength(1);
      for (const box of blanks) {
        const distance = Math.abs(box.origin.x + box.at.x - words.origin.x - words.at.x);
        expect(distance).toBeGreaterThan((box.width + proseWidth(origin, words.size)) / 2);
      }
    }
  },
);
