import { expect, test } from 'vitest';
import { PLAIN } from '../../src/report/style.js';
import { columns } from '../../src/report/table.js';

test('a column is as wide as its widest text, not counting style markup', () => {
  const style = { ...PLAIN, bad: (words: string) => `<b>${words}</b>` };
  const rows = [
    ['p0', { words: 'decides 0', meaning: 'bad' }, 'x'],
    ['p100', 'nothing', ''],
  ] as const;
  expect(columns(rows, style)).toBe('  p0    <b>decides 0</b>  x\n  p100  nothing\n');
});
