import fc from 'fast-check';
import { expect } from 'vitest';
import { questionLines } from '../../src/draw/table/question-lines.js';
import type { TableCell } from '../../src/draw/table/table.js';
import { law } from '../law.js';

/** The fewest breaks at a blank, found by trying every way to wrap the cells after `shown`. */
function fewestUnrepeated(blanks: readonly boolean[], capacity: number, shown = -1): number {
  const last = blanks.length - 1;
  const start = shown < 0 || blanks[shown] ? shown + 1 : shown;
  if (start + capacity > last) return 0;
  const ends = [...blanks.keys()].filter((end) => end > shown && end < start + capacity);
  return Math.min(
    ...ends.map((end) => Number(blanks[end]) + fewestUnrepeated(blanks, capacity, end)),
  );
}

law([fc.array(fc.boolean(), { minLength: 2, maxLength: 10 }), fc.integer({ min: 2, max: 5 })])(
  'a line repeats the last cell above it unless that is blank, which it avoids where it can',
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
      expect(line.after?.name).toBe(above?.isAnswer ? above.name : undefined);
      expect(line.cells[0]!.name === above?.name).toBe(above?.isAnswer === false);
    }
    expect(lines.filter((line) => line.after)).toHaveLength(fewestUnrepeated(blanks, capacity));
  },
);
