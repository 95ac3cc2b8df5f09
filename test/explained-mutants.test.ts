import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { beginning, EXPLAINED } from '../tools/mutation/explained.js';

test('the list of mutation-testing survivors refers only to lines that still exist', () => {
  const gone = EXPLAINED.flatMap(({ changes }) =>
    Object.entries(changes).flatMap(([file, lines]) => {
      const code = new Set(readFileSync(file, 'utf8').split('\n').map(beginning));
      return Object.keys(lines).filter((line) => !code.has(line));
    }),
  );
  expect(gone).toEqual([]);
});
