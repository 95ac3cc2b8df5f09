import { expect, test } from 'vitest';
import { parseWidth, pixels } from '../../../src/draw/output/width.js';

test.each([
  ['560', { kind: 'plain', value: 560 }],
  ['307pt', { kind: 'length', points: 307 }],
  ['0.8\\textwidth', { kind: 'tex', length: '0.8\\textwidth' }],
  ['\\linewidth', { kind: 'tex', length: '\\linewidth' }],
])('"%s" is parsed as a figure width', (text, width) => {
  expect(parseWidth(text)).toEqual(width);
});

test('an inch is 25.4 mm, 2.54 cm, 96 pixels and 72.27 points', () => {
  for (const text of ['1in', '25.4mm', '2.54cm', '96px', '72.27pt']) {
    const width = parseWidth(text);
    expect(width?.kind === 'length' && width.points, text).toBeCloseTo(72.27, 6);
  }
  expect(pixels(72.27)).toBe(96);
});

test.each(['', '0', '-3cm', '12 cm', '12em', 'textwidth', '\\textwidth}\\input{x}', '1e9'])(
  '"%s" is rejected as a figure width',
  (text) => {
    expect(parseWidth(text)).toBeUndefined();
  },
);
