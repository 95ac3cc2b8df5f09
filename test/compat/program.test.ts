import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as names from './names.js';
import { program } from './program.js';

test('a program of the first release finds out the same with all that it imports', async () => {
  // Written by this program with the library of commit be407ac.
  const expected = readFileSync(new URL('program.json', import.meta.url), 'utf8');
  // It counts the kinds of failures, and one has come since.
  const added = { failures: [...'012345'], omissions: 6 };
  const today = JSON.parse(expected, (_, it) => (it?.omissions === 5 ? { ...it, ...added } : it));
  expect(JSON.parse(JSON.stringify(await program()))).toEqual(today);
  expect(Object.values(names).filter((it) => it !== undefined)).toHaveLength(132);
});
