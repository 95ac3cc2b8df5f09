import fc from 'fast-check';
import { expect } from 'vitest';
import { questionLines } from '../../src/draw/table/question-lines.js';
import type { TableCell } from '../../src/draw/table/table.js';
import { law } from '../law.js';

/** The fewest breaks at a blank, found by trying every way to wrap the cells from `start` on. */
function fewestRepeatedBlanks(blanks: readonly boolean[], capacity: number, start = 0): number {
  if (start + capacity >= blanks.length) return 0;
  const ends = [...blanks.keys()].filter((end) => end > start && end < start + capacity);
  return Math.min(
    ...ends.map((end) => Number(blanks[end]) + fewestRepeatedBlanks(blanks, capacity, end)),
  );
}

law([fc.array(fc.boolean(), { minLength: 2, maxLength: 10 }), fc.integer({ min: 2, max: 5 })])(
  'a line repeats the last cell above it, and avoids a blank there where it can',
  (blanks, capacity) => {
    const cells = blanks.map((isAnswer, i) => {
      const relation = i > 0 ? { kind: 'asked' } : undefined;
      return { name: `${i}`, isAnswer, relation } as TableCell;
    });
    const lines = questionLines({ role: 'segment', column: 0, cells }, capacity, false);

    const linked = lines.flatMap((line) => line.cells.filter((cell) => cell.relation));
    expect(linked).toEqual(cells.slice(1));
    for (const [i, line] of lines.entries()) {
      const above = lines[i - 1]?.cells.at(-1);
      expect(line.cells.length).toBeLessThanOrEqual(capacity);
      expect(line.isContinued).toBe(above !== undefined);
      expect(line.cells[0]?.name).toBe(above?.name ?? '0');
    }
    const repeatedBlanks = lines.slice(1).filter((line) => line.cells[0]?.isAnswer);
    expect(repeatedBlanks).toHaveLength(fewestRepeatedBlanks(blanks, capacity));
  },
);
